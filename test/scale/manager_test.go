package scale_test

import (
	"context"
	"fmt"
	"log/slog"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	kruntime "k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/wait"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"guestclustering.io/operator/api/v1alpha1"
	"guestclustering.io/operator/pkg/hypervsim"
	"guestclustering.io/operator/pkg/hypervsim/endpoint"
	"guestclustering.io/operator/test/controlplane"
)

// speed is that of the simulators. The manager and the API server run in real time.
const speed = 20

// BenchmarkManager builds a fleet with the manager as a process and a real API server. It reports the manager's processor time without that of
// its start, and its peak memory. The environment variable MANAGER may name another program, such as an older release.
func BenchmarkManager(b *testing.B) {
	if runtime.GOOS != "linux" {
		b.Skip("the figures come from /proc")
	}
	name, program := filepath.Base(os.Getenv("MANAGER")), os.Getenv("MANAGER")
	if program == "" {
		name, program = "current", filepath.Join(b.TempDir(), "manager")
		if out, err := exec.CommandContext(b.Context(), "go", "build", "-o", program, "../../cmd/manager").CombinedOutput(); err != nil {
			b.Fatalf("building the manager: %v\n%s", err, out)
		}
	}
	b.Run(name, func(b *testing.B) {
		forEachFleet(b, func(b *testing.B, f fleet) {
			for b.Loop() {
				report(b, buildInRealTime(b, f, program))
			}
		})
	})
}

// realFleet is a fleet with a real API server.
type realFleet struct {
	fleet
	b   *testing.B
	api client.Client
}

func buildInRealTime(b *testing.B, f fleet, program string) map[string]float64 {
	b.Helper()
	plane := controlplane.ForTest(b, controlplane.Options{})
	scheme := kruntime.NewScheme()
	must(b, clientgoscheme.AddToScheme(scheme))
	must(b, v1alpha1.AddToScheme(scheme))
	api, err := client.New(plane.Config, client.Options{Scheme: scheme})
	must(b, err)
	r := realFleet{f, b, api}
	r.createPlatform()
	running, manager := startProcess(b, program, plane.Kubeconfig)
	r.until(running, "the host clusters", r.racksAreReady)
	began, atStart := time.Now(), manager.processorTime()
	for i := range int(f) {
		must(b, api.Create(running, f.guestCluster(i)))
	}
	r.awaitGuestClusters(running)
	return map[string]float64{
		"real-s/ready": time.Since(began).Seconds(), "peak-MiB": manager.peakMiB(),
		"cpu-ms/gc": float64((manager.processorTime() - atStart).Milliseconds()) / float64(f),
	}
}

// createPlatform also starts a simulator for each rack.
func (r realFleet) createPlatform() {
	rack := 0
	for _, o := range r.platform() {
		if hc, ok := o.(*v1alpha1.HostCluster); ok {
			hosts, err := hypervsim.New(rackModel(rack), hypervsim.NewRealClock(speed))
			must(r.b, err)
			server := httptest.NewServer(endpoint.Handler(hosts, nil, slog.New(slog.DiscardHandler)))
			r.b.Cleanup(server.Close)
			r.b.Cleanup(hosts.Close)
			// The API accepts only whole seconds.
			hc.Spec.Agent.Simulated.Address, hc.Spec.PollInterval.Duration = server.Listener.Addr().String(), (pollInterval / speed).Round(time.Second)
			rack++
		}
		must(r.b, r.api.Create(r.b.Context(), o))
	}
}

func (r realFleet) until(running context.Context, what string, ready wait.ConditionWithContextFunc) {
	if err := wait.PollUntilContextTimeout(running, time.Second, longestBuild, false, ready); err != nil {
		r.b.Fatalf("waiting for %s: %v; the manager: %v", what, err, context.Cause(running))
	}
}

func (r realFleet) racksAreReady(ctx context.Context) (bool, error) {
	var list v1alpha1.HostClusterList
	err := r.api.List(ctx, &list)
	return !slices.ContainsFunc(list.Items, func(hc v1alpha1.HostCluster) bool { return !isReady(hc.Status.Conditions) }), err
}

// awaitGuestClusters reads one guest cluster at a time, because lists of all would take processor time from the manager.
func (r realFleet) awaitGuestClusters(running context.Context) {
	ready := 0
	r.until(running, "the guest clusters", func(ctx context.Context) (bool, error) {
		for ; ready < int(r.fleet); ready++ {
			var gc v1alpha1.GuestCluster
			if err := r.api.Get(ctx, client.ObjectKey{Namespace: fleetNamespace, Name: guestClusterName(ready)}, &gc); err != nil || !isReady(gc.Status.Conditions) {
				return false, err
			}
		}
		return true, nil
	})
}

// process is a manager that runs.
type process struct {
	b   *testing.B
	pid int
}

// startProcess starts a manager, which ends with the benchmark. The context ends with the manager, and has the end of its log as the cause.
func startProcess(b *testing.B, program, kubeconfig string) (context.Context, process) {
	b.Helper()
	cmd := exec.CommandContext(b.Context(), program, "--operator-namespace=default", "--metrics-bind-address=0", "--health-probe-bind-address=0",
		"--guest-start-delay="+(startDelay/speed).String())
	var log strings.Builder
	cmd.Env, cmd.Stderr = append(os.Environ(), "KUBECONFIG="+kubeconfig), &log
	must(b, cmd.Start())
	running, end := context.WithCancelCause(context.WithoutCancel(b.Context()))
	go func() {
		err := cmd.Wait()
		end(fmt.Errorf("ended with %w:\n%s", err, log.String()[max(0, log.Len()-4000):]))
	}()
	b.Cleanup(func() { <-running.Done() })
	return running, process{b, cmd.Process.Pid}
}

// processorTime adds the fields utime and stime, which count hundredths of a second.
func (p process) processorTime() time.Duration {
	return time.Duration(p.number("stat", ") ", 11)+p.number("stat", ") ", 12)) * 10 * time.Millisecond
}

// peakMiB does not come from getrusage, which includes the memory of the parent at the start.
func (p process) peakMiB() float64 { return float64(p.number("status", "VmHWM:", 0)) / 1024 }

// number returns one of the fields that follow a text in a file of the process.
func (p process) number(file, after string, field int) int {
	text, err := os.ReadFile(fmt.Sprintf("/proc/%d/%s", p.pid, file))
	must(p.b, err)
	_, rest, _ := strings.Cut(string(text), after)
	fields := strings.Fields(rest)
	if len(fields) <= field {
		p.b.Fatalf("the manager's file %s has no field %d after %q", file, field, after)
	}
	n, err := strconv.Atoi(fields[field])
	must(p.b, err)
	return n
}
