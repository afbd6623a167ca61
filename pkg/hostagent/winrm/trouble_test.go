package winrm

import (
	"bytes"
	"context"
	"crypto/x509"
	"encoding/base64"
	"errors"
	"strings"
	"sync"
	"testing"
	"time"

	"guestclustering.io/operator/pkg/hostagent"
	"guestclustering.io/operator/pkg/hostagent/session"
	"guestclustering.io/operator/pkg/hypervsim/wsman"
)

const folderPath = `C:\ClusterStorage\Gold\trouble`

func change() hostagent.Batch {
	return hostagent.Batch{OnError: hostagent.Stop, Calls: []hostagent.Call{{
		ID: "new", Cmdlet: "New-StampedFolder", Parameters: hostagent.Parameters{"Path": hostagent.Text(folderPath), "Stamp": hostagent.Text("{}")},
	}}}
}

func reading() hostagent.Batch {
	return hostagent.Batch{OnError: hostagent.Stop, Calls: []hostagent.Call{{ID: "host", Cmdlet: "Get-VMHost", Select: []string{"Name"}}}}
}

// A connection is lost, or an answer is broken, during a changing call, at every stage and with every login. The class must be
// correct, the change must run at most once, the next session must work, and no shell must remain.
func TestFaultsDuringAChange(t *testing.T) {
	a := newAuthority(t)
	kinds := []wsman.FaultKind{wsman.DropBefore, wsman.DropAfter, wsman.Half, wsman.Garbage, wsman.Oversize, wsman.Empty}
	for _, name := range []string{"Basic", "NTLM", "NTLM sealed"} {
		for _, kind := range kinds {
			for _, action := range []wsman.Action{wsman.Send, wsman.Receive} {
				t.Run(name+"/"+string(action)+"/"+string(kind), func(t *testing.T) {
					r := newCluster(t, a, modes(a)[name](t), wsman.Limits{})
					d := r.driver(t)
					agent := r.open(t, d, "hv01")
					r.hosts["hv01"].AddFault(wsman.Fault{Kind: kind, Action: action, Count: 1, Bytes: 64 << 20})
					// The fault does not affect the Receive that is already waiting, so this batch gets an answer first.
					if action == wsman.Receive {
						_, _ = agent.Run(t.Context(), reading())
					}
					_, err := agent.Run(t.Context(), change())
					wantHonest(t, err, r.changes.Load())
					_ = agent.Close()
					again := r.open(t, d, "hv01")
					if _, err := again.Run(t.Context(), reading()); err != nil {
						t.Errorf("the next session: %v", err)
					}
					if ran := r.changes.Load(); ran > 1 {
						t.Errorf("the change ran %d times", ran)
					}
					if err := again.Close(); err != nil {
						t.Error(err)
					}
					if n := r.shells(); n != 0 {
						t.Errorf("%d shells left", n)
					}
				})
			}
		}
	}
}

// wantHonest checks that the class of an error matches what happened to the change. The result can arrive despite the failure.
func wantHonest(t *testing.T, err error, ran int32) {
	t.Helper()
	switch class := hostagent.ClassOf(err); class {
	case "":
		if ran != 1 {
			t.Errorf("success, and it ran %d times", ran)
		}
	case hostagent.OutcomeUnknown:
	case hostagent.Unreachable, hostagent.Protocol:
		if ran != 0 {
			t.Errorf("%v, and it ran", err)
		}
	default:
		t.Errorf("class %s (%v)", class, err)
	}
}

func TestFaultsWhileOpening(t *testing.T) {
	a := newAuthority(t)
	tests := map[string]struct {
		fault wsman.Fault
		class hostagent.Class
		text  string
		left  int
	}{
		"no shell left":            {wsman.Fault{Kind: wsman.NoShells, Action: wsman.Create, Count: 1}, hostagent.Throttled, "raise MaxShellsPerUser", 0},
		"no operation left":        {wsman.Fault{Kind: wsman.NoOperations, Action: wsman.Command, Count: 1}, hostagent.Throttled, "raise MaxConcurrentOperationsPerUser", 0},
		"Create cut before":        {wsman.Fault{Kind: wsman.DropBefore, Action: wsman.Create, Count: 1}, hostagent.Unreachable, "the connection was lost", 0},
		"Create cut after":         {wsman.Fault{Kind: wsman.DropAfter, Action: wsman.Create, Count: 1}, hostagent.Unreachable, "the connection was lost", 0},
		"Create answered by half":  {wsman.Fault{Kind: wsman.Half, Action: wsman.Create, Count: 1}, hostagent.Unreachable, "the connection was lost", 0},
		"Create answered huge":     {wsman.Fault{Kind: wsman.Oversize, Action: wsman.Create, Count: 1, Bytes: 64 << 20}, hostagent.Protocol, "at most 500 KiB", 0},
		"Create answered late":     {wsman.Fault{Kind: wsman.LateTimeout, Action: wsman.Create, Count: 1}, hostagent.Timeout, "did not finish the request in time", 0},
		"Create answered garbage":  {wsman.Fault{Kind: wsman.Garbage, Action: wsman.Create, Count: 1}, hostagent.Protocol, "not a WS-Man message", 0},
		"Create answered empty":    {wsman.Fault{Kind: wsman.Empty, Action: wsman.Create, Count: 1}, hostagent.Protocol, "500 Internal Server Error", 0},
		"Command cut after":        {wsman.Fault{Kind: wsman.DropAfter, Action: wsman.Command, Count: 1}, hostagent.Unreachable, "the connection was lost", 0},
		"Command answered by half": {wsman.Fault{Kind: wsman.Half, Action: wsman.Command, Count: 1}, hostagent.Unreachable, "the connection was lost", 0},
		"Command answered garbage": {wsman.Fault{Kind: wsman.Garbage, Action: wsman.Command, Count: 1}, hostagent.Protocol, "not a WS-Man message", 0},
		"Send cut":                 {wsman.Fault{Kind: wsman.DropBefore, Action: wsman.Send, Count: 1}, hostagent.Unreachable, "the connection was lost", 0},
		"Receive cut":              {wsman.Fault{Kind: wsman.DropAfter, Action: wsman.Receive, Count: 1}, hostagent.Unreachable, "the connection was lost", 0},
		"Receive huge":             {wsman.Fault{Kind: wsman.Oversize, Action: wsman.Receive, Count: 1, Bytes: 64 << 20}, hostagent.Protocol, "the host may send at most 500 KiB", 0},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			r := newCluster(t, a, modes(a)["NTLM"](t), wsman.Limits{})
			d := r.driver(t)
			r.hosts["hv01"].AddFault(test.fault)
			_, err := d.Open(t.Context(), hostagent.Target{Host: "hv01"})
			if hostagent.ClassOf(err) != test.class || !strings.Contains(err.Error(), test.text) {
				t.Errorf("got %v, want %s with %q", err, test.class, test.text)
			}
			if err := r.open(t, d, "hv01").Close(); err != nil {
				t.Error(err)
			}
			if n := r.shells(); n != test.left {
				t.Errorf("%d shells left", n)
			}
		})
	}
}

func TestAHostThatHangs(t *testing.T) {
	a := newAuthority(t)
	r := newCluster(t, a, modes(a)["NTLM"](t), wsman.Limits{})
	d := r.driver(t)
	r.hosts["hv01"].AddFault(wsman.Fault{Kind: wsman.Hang, Action: wsman.Create, Count: 1})
	ctx, cancel := context.WithTimeout(t.Context(), 100*time.Millisecond)
	defer cancel()
	_, err := d.Open(ctx, hostagent.Target{Host: "hv01"})
	if hostagent.ClassOf(err) != hostagent.Timeout || !strings.Contains(err.Error(), "open a shell on hv01: "+d.config.Hosts[0].Address+" did not answer in time") {
		t.Errorf("got %v, want Timeout, and who did not answer", err)
	}
	// No one else waits for it.
	r.open(t, d, "hv02")
	r.hosts["hv01"].ClearFaults() // on a busy computer, the time is over before the request arrives
	agent := r.open(t, d, "hv01")
	r.hosts["hv01"].AddFault(wsman.Fault{Kind: wsman.Hang, Action: wsman.Send, Count: 1})
	ctx, cancel = context.WithTimeout(t.Context(), 100*time.Millisecond)
	defer cancel()
	if _, err := agent.Run(ctx, change()); hostagent.ClassOf(err) != hostagent.OutcomeUnknown {
		t.Errorf("got %v, want OutcomeUnknown", err)
	}
}

func TestAHostThatRestarts(t *testing.T) {
	a := newAuthority(t)
	for name, make := range modes(a) {
		t.Run(name, func(t *testing.T) {
			r := newCluster(t, a, make(t), wsman.Limits{})
			d := r.driver(t)
			agent := r.open(t, d, "hv01")
			r.hosts["hv01"].Restart()
			_, err := agent.Run(t.Context(), reading())
			if hostagent.ClassOf(err) != hostagent.Unreachable {
				// The session may already have restarted.
				if err != nil {
					t.Errorf("got %v, want Unreachable", err)
				}
			}
			_ = agent.Close()
			if _, err := r.open(t, d, "hv01").Run(t.Context(), reading()); err != nil {
				t.Errorf("after the restart: %v", err)
			}
		})
	}
}

// A wrong password is tried once, however many sessions open at the same time.
func TestWrongPasswords(t *testing.T) {
	a := newAuthority(t)
	for _, name := range []string{"Basic", "NTLM", "NTLM sealed"} {
		t.Run(name, func(t *testing.T) {
			m := modes(a)[name](t)
			m.config.Password = hostagent.NewSecret("wrong")
			r := newCluster(t, a, m, wsman.Limits{})
			d := r.driver(t)
			var group sync.WaitGroup
			for range 3 {
				for _, host := range hostNames {
					group.Go(func() {
						_, err := d.Open(t.Context(), hostagent.Target{Host: host})
						if !errors.Is(err, hostagent.Unauthenticated) || strings.Contains(err.Error(), "wrong") {
							t.Errorf("got %v, want Unauthenticated", err)
						}
					})
				}
			}
			group.Wait()
			tries := 0
			for _, s := range r.hosts {
				tries += s.Attempts("operator") + s.Attempts(`guests\operator`)
			}
			if tries != 1 {
				t.Errorf("%d tries", tries)
			}
			_, err := d.Open(t.Context(), hostagent.Target{})
			if err == nil || !strings.Contains(err.Error(), "does not try them again on any host") {
				t.Errorf("later: %v", err)
			}
		})
	}
}

func TestAnAccountWithoutRights(t *testing.T) {
	a := newAuthority(t)
	m := modes(a)["NTLM"](t)
	m.config.User = "limited"
	r := newCluster(t, a, m, wsman.Limits{})
	_, err := r.driver(t).Open(t.Context(), hostagent.Target{Host: "hv01"})
	if hostagent.ClassOf(err) != hostagent.Forbidden || !strings.Contains(err.Error(), "add it to the host's Administrators group") {
		t.Errorf("got %v, want Forbidden", err)
	}
}

func TestLoginsThatAreNotOffered(t *testing.T) {
	a := newAuthority(t)
	all := modes(a)
	tests := map[string]struct {
		accepts, config string
		text            string
	}{
		"NTLM":                     {"Basic", "NTLM", `does not offer Negotiate authentication (it offers Basic realm="WSMAN")`},
		"Basic":                    {"NTLM", "Basic", "does not offer Basic authentication (it offers Negotiate"},
		"certificates":             {"NTLM", "certificate", "refused the client certificate"},
		"Kerberos, but not NTLM":   {"Kerberos", "NTLM", "offers Negotiate but not NTLM"},
		"nothing but certificates": {"certificate", "NTLM", "does not offer Negotiate authentication (it offers nothing)"},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			m := all[test.accepts](t)
			m.config = all[test.config](t).config
			r := newCluster(t, a, m, wsman.Limits{})
			_, err := r.driver(t).Open(t.Context(), hostagent.Target{Host: "hv01"})
			if !errors.Is(err, hostagent.Unauthenticated) || !strings.Contains(err.Error(), test.text) {
				t.Errorf("got %v, want Unauthenticated with %q", err, test.text)
			}
		})
	}
}

func TestUnknownCertificateIsRefused(t *testing.T) {
	a := newAuthority(t)
	m := modes(a)["certificate"](t)
	certificate, key := pemOf(t, a.issue("stranger", x509.ExtKeyUsageClientAuth, time.Now()))
	m.config.ClientCertificate, m.config.ClientKey = certificate, hostagent.NewSecret(string(key))
	r := newCluster(t, a, m, wsman.Limits{})
	d := r.driver(t)
	for range 2 {
		_, err := d.Open(t.Context(), hostagent.Target{Host: "hv01"})
		if !errors.Is(err, hostagent.Unauthenticated) || !strings.Contains(err.Error(), "map it to an account") {
			t.Errorf("got %v, want Unauthenticated", err)
		}
	}
}

func TestATargetWithoutAHost(t *testing.T) {
	a := newAuthority(t)
	r := newCluster(t, a, modes(a)["NTLM"](t), wsman.Limits{})
	d := r.driver(t)
	if err := r.hosts["hv01"].Close(); err != nil {
		t.Fatal(err)
	}
	for range 2 {
		agent := r.open(t, d, "")
		results, err := agent.Run(t.Context(), reading())
		if err != nil || results[0].Values[0].Text("Name") != "hv02" {
			t.Errorf("got %v, %v; want hv02", results, err)
		}
	}
	for _, name := range hostNames[1:] {
		if err := r.hosts[name].Close(); err != nil {
			t.Fatal(err)
		}
	}
	_, err := d.Open(t.Context(), hostagent.Target{})
	if !errors.Is(err, hostagent.Unreachable) || strings.Count(err.Error(), "nothing listens there") != 4 {
		t.Errorf("got %v, want Unreachable with what each host said", err)
	}
	if _, err := d.Open(t.Context(), hostagent.Target{VM: "4c4c"}); !errors.Is(err, hostagent.Unsupported) {
		t.Errorf("a guest: %v, want Unsupported", err)
	}
}

// The shells that a process left on a host are deleted after the next session has opened.
func TestLeftoverShellsAreDeleted(t *testing.T) {
	a := newAuthority(t)
	r := newCluster(t, a, modes(a)["NTLM sealed"](t), wsman.Limits{})
	d := r.driver(t)
	host := d.config.Hosts[0]
	p, err := d.starter(host, hostagent.Target{Host: "hv01"})(t.Context(), session.PowerShell, session.StreamedArguments)
	if err != nil {
		t.Fatal(err)
	}
	if err := p.Leave(); err != nil {
		t.Fatal(err)
	}
	if n := r.shells(); n != 1 {
		t.Fatalf("%d shells after Leave, want 1", n)
	}
	agent := r.open(t, d, "hv01")
	if n := r.shells(); n != 1 {
		t.Errorf("%d shells in addition to the new one", n-1)
	}
	if err := agent.Close(); err != nil {
		t.Error(err)
	}
	if n := r.shells(); n != 0 {
		t.Errorf("%d shells left", n)
	}
}

// No message contains the credentials or the secrets of a batch in plain text, except in the input of Send.
func TestSecretsOnTheWire(t *testing.T) {
	a := newAuthority(t)
	const guest = "the-guests-own-pa55word"
	for _, name := range []string{"Basic", "NTLM", "NTLM sealed"} {
		t.Run(name, func(t *testing.T) {
			r := newCluster(t, a, modes(a)[name](t), wsman.Limits{})
			agent := r.open(t, r.driver(t), "hv01")
			batch := change()
			batch.Calls[0].Parameters["Stamp"] = hostagent.NewSecret(guest)
			_, err := agent.Run(t.Context(), batch)
			if err != nil && strings.Contains(err.Error(), guest) {
				t.Errorf("the error contains the secret: %v", err)
			}
			r.traffic.mu.Lock()
			defer r.traffic.mu.Unlock()
			for _, e := range r.traffic.exchanges {
				for _, secret := range []string{password, guest, base64.StdEncoding.EncodeToString([]byte("operator:" + password))} {
					if bytes.Contains(e.Request, []byte(secret)) || bytes.Contains(e.Response, []byte(secret)) {
						t.Errorf("%s contains a secret", e.Action)
					}
				}
				if e.Sealed != (name == "NTLM sealed") {
					t.Errorf("%s was sealed: %t", e.Action, e.Sealed)
				}
				if e.Action == wsman.Command && bytes.Contains(e.Request, []byte("Stamp")) {
					t.Error("the command line holds data")
				}
			}
		})
	}
}
