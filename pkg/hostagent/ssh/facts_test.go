package ssh

import (
	"errors"
	"io"
	"log/slog"
	"strings"
	"testing"
	"time"

	clocktesting "k8s.io/utils/clock/testing"

	"guestclustering.io/operator/pkg/hostagent"
	"guestclustering.io/operator/pkg/hostagent/session"
	"guestclustering.io/operator/pkg/hypervsim/forward"
	"guestclustering.io/operator/test/powershell"
)

func TestFacts(t *testing.T) {
	t.Run("ssh-command-length", func(t *testing.T) {
		for _, arguments := range []string{session.StreamedArguments, session.InstalledArguments} {
			line := session.PowerShell + " " + arguments
			if len(line) >= 1000 || commandLine(line) != line {
				t.Errorf("the command line has %d characters: %s", len(line), line)
			}
		}
		if long := strings.Repeat("x", 2000); commandLine(long) == long {
			t.Error("a long command line reaches the host whole")
		}
	})

	t.Run("ssh-streams-stay-open", func(t *testing.T) {
		s := newServers(t)
		s.serve = func(_ greeting, _ io.Reader, stdout io.Writer) { _, _ = io.WriteString(stdout, "the last words") }
		clock := clocktesting.NewFakeClock(time.Now())
		s.config.Clock = clock
		p := s.raw(s.driver())
		said := make(chan string)
		go func() {
			all, err := io.ReadAll(p)
			if err != nil {
				t.Error(err)
			}
			said <- string(all)
		}()
		until(t, func() bool {
			_, err := p.Write([]byte("x"))
			return errors.Is(err, session.ErrNotSent)
		})
		select {
		case <-said:
			t.Fatal("the streams ended with the process")
		default:
		}
		clock.Step(linger)
		if got := <-said; got != "the last words" {
			t.Errorf("it said %q", got)
		}
		ok(t, p.Kill(t.Context()))
	})

	// The first pause is before the first byte, so PowerShell starts to read before the executor arrives.
	t.Run("ssh-empty-stdin-read", func(t *testing.T) {
		engine := powershell.Path(t)
		s := newServers(t)
		server, err := forward.Serve(quick(t, haveOwnNames), t.TempDir(), slog.New(slog.DiscardHandler))
		ok(t, err)
		t.Cleanup(func() { ok(t, server.Close()) })
		s.becomePowerShell(server, engine)
		agent, err := s.driver().Open(t.Context(), hostagent.Target{Host: s.config.Hosts[0].Name})
		ok(t, err)
		_, err = agent.Run(t.Context(), reading)
		ok(t, err)
		ok(t, agent.Close())
	})
}

// An agent that was not used for an hour still works.
func TestSessionSurvivesAPause(t *testing.T) {
	s, _ := newRack(t)
	clock := clocktesting.NewFakeClock(time.Now())
	s.config.Clock = clock
	agent, err := s.driver().Open(t.Context(), hostagent.Target{Host: s.config.Hosts[0].Name})
	ok(t, err)
	_, err = agent.Run(t.Context(), reading)
	ok(t, err)
	clock.Step(time.Hour)
	results, err := agent.Run(t.Context(), reading)
	ok(t, err)
	ok(t, results.Err())
	ok(t, agent.Close())
}
