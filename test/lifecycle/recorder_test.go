package lifecycle_test

import (
	"cmp"
	"context"
	"slices"
	"sync"

	"guestclustering.io/operator/pkg/hostagent"
	"guestclustering.io/operator/pkg/hostagent/direct"
	"guestclustering.io/operator/pkg/hypervsim"
)

// recorder is a driver that keeps a journal of the calls that it sends. With a real PowerShell, the world's own journal has neither batches
// nor named functions, only single cmdlets.
type recorder struct {
	hostagent.Driver
	// now returns the number of the last entry in the world's journal.
	now func() int

	mu      sync.Mutex
	batches int
	entries []hypervsim.Entry
}

func (r *recorder) Open(ctx context.Context, target hostagent.Target) (hostagent.Agent, error) {
	agent, err := r.Driver.Open(ctx, target)
	return recordingAgent{agent, r}, err
}

type recordingAgent struct {
	hostagent.Agent
	recorder *recorder
}

func (a recordingAgent) Run(ctx context.Context, b hostagent.Batch) (hostagent.Results, error) {
	r := a.recorder
	// A batch without a host may run on any.
	at := hypervsim.Entry{Seq: r.now() + 1, Host: cmp.Or(b.Target.Host, "hv01")}
	results, err := a.Agent.Run(ctx, b)
	r.mu.Lock()
	defer r.mu.Unlock()
	r.batches++
	at.Batch = r.batches
	r.entries = append(r.entries, entriesOf(at, b, results)...)
	return results, err
}

// entriesOf returns an entry for each call of a batch, after those of the calls that it may have carried to a VM.
func entriesOf(e hypervsim.Entry, b hostagent.Batch, results hostagent.Results) []hypervsim.Entry {
	var out []hypervsim.Entry
	for i, call := range b.Calls {
		result := hostagent.Result{State: hostagent.Unknown}
		if i < len(results) {
			result = results[i]
		}
		if nested, ok := call.Parameters["Batch"].(hostagent.Nested); ok {
			if carried, err := direct.Unwrap(nested.Batch, result); err == nil || hostagent.ClassOf(err) == hostagent.OutcomeUnknown {
				inVM := e
				inVM.VM = string(call.Parameters["VMId"].(hostagent.Text))
				out = append(out, entriesOf(inVM, nested.Batch, carried)...)
			}
		}
		e.Index, e.Logon, e.OnError, e.Call, e.State, e.Errors = i, b.Logon, b.OnError, &call, result.State, result.Errors
		out = append(out, e)
	}
	return out
}

// journal returns the calls that were sent after an entry of the world's journal.
func (r *recorder) journal(since int) []hypervsim.Entry {
	r.mu.Lock()
	defer r.mu.Unlock()
	return slices.DeleteFunc(slices.Clone(r.entries), func(e hypervsim.Entry) bool { return e.Seq <= since })
}
