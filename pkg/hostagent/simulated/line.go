package simulated

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"
	"time"

	"guestclustering.io/operator/pkg/hostagent"
)

// line is a session's connections to the simulator.
type line struct {
	client    *http.Client
	transport *http.Transport
}

func newLine() *line {
	t := &http.Transport{
		DialContext:            (&net.Dialer{Timeout: 5 * time.Second}).DialContext,
		MaxConnsPerHost:        64,
		MaxIdleConnsPerHost:    8,
		IdleConnTimeout:        90 * time.Second,
		MaxResponseHeaderBytes: 64 << 10,
		DisableCompression:     true,
	}
	return &line{
		transport: t,
		client: &http.Client{
			Transport: t,
			// A redirect would send a batch a second time, to an address that is not configured.
			CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
		},
	}
}

func (l *line) close() { l.transport.CloseIdleConnections() }

// stage is the point at which an exchange failed.
type stage int

const (
	// misdirected: the address is not valid.
	misdirected stage = iota
	// unsent: there was no connection, so nothing was sent.
	unsent
	// lost: something may have been sent, and no complete answer arrived.
	lost
	// unreadable: the answer is not in the expected form.
	unreadable
)

// brokenError is an exchange without an answer.
type brokenError struct {
	stage   stage
	changes bool
	err     error
}

func (e *brokenError) Error() string { return e.err.Error() }
func (e *brokenError) Unwrap() error { return e.err }

func (e *brokenError) class(ctx context.Context) hostagent.Class {
	switch {
	case e.stage == misdirected:
		return hostagent.Invalid
	case e.stage != unsent && e.changes:
		return hostagent.OutcomeUnknown
	case e.stage == unreadable:
		return hostagent.Protocol
	case errors.Is(ctx.Err(), context.DeadlineExceeded):
		return hostagent.Timeout
	case ctx.Err() != nil:
		return hostagent.Canceled
	default:
		return hostagent.Unreachable
	}
}

// exchange sends the request once and reads its answer into out. It returns the simulator's own *hostagent.Error, or a
// *brokenError.
func (l *line) exchange(ctx context.Context, r request, out any) error {
	req, err := r.http(ctx)
	if err != nil {
		return &brokenError{stage: misdirected, err: fmt.Errorf("write the simulator's address as host:port, such as 127.0.0.1:7100: %w", err)}
	}
	resp, err := l.client.Do(req)
	if err != nil {
		return &brokenError{stage: stageOf(err), changes: r.changes, err: withoutURL(err)}
	}
	defer resp.Body.Close()
	body := &answerBody{rest: io.LimitedReader{R: resp.Body, N: MaxBytes + 1}}
	err = decode(resp, body, out)
	_, _ = io.Copy(io.Discard, body) // body keeps the error
	switch {
	case body.err != nil:
		return &brokenError{stage: lost, changes: r.changes, err: fmt.Errorf("reading the answer: %w", body.err)}
	case body.rest.N == 0:
		return &brokenError{stage: unreadable, changes: r.changes, err: fmt.Errorf("the answer is larger than %d MiB", MaxBytes>>20)}
	case err == nil:
		return nil
	}
	if said, ok := errors.AsType[*hostagent.Error](err); ok {
		return said
	}
	return &brokenError{stage: unreadable, changes: r.changes, err: err}
}

// answerBody keeps the error of the connection, which a decoder would mix up with a mistake in the answer.
type answerBody struct {
	rest io.LimitedReader
	err  error
}

func (b *answerBody) Read(p []byte) (int, error) {
	n, err := b.rest.Read(p)
	if err != nil && !errors.Is(err, io.EOF) {
		b.err = err
	}
	return n, err
}

// decode reads an answer into out. If the answer is a failure, it returns the *hostagent.Error.
func decode(resp *http.Response, body io.Reader, out any) error {
	dec := json.NewDecoder(body)
	dec.UseNumber()
	if resp.StatusCode/100 != 2 {
		var f Failure
		if err := dec.Decode(&f); err != nil || f.Class == "" {
			return fmt.Errorf("the answer is %s without an error class; check that this is the simulator's address", resp.Status)
		}
		return f.Err()
	}
	if out == nil {
		return nil
	}
	if err := dec.Decode(out); err != nil {
		return fmt.Errorf("decoding the answer: %w", err)
	}
	return nil
}

// stageOf distinguishes a connection that was never made from one that was lost. Only after a failure to dial is it certain
// that nothing was sent: net/http dials again only if it wrote nothing to the previous connection.
func stageOf(err error) stage {
	if op, ok := errors.AsType[*net.OpError](err); ok && op.Op == "dial" {
		return unsent
	}
	return lost
}

// withoutURL removes the prefix that net/http adds to every cause: the error already has the operation and the target.
func withoutURL(err error) error {
	if u, ok := errors.AsType[*url.Error](err); ok {
		return u.Err
	}
	return err
}
