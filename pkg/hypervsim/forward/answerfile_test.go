package forward

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"guestclustering.io/operator/pkg/hostagent"
	"guestclustering.io/operator/pkg/hostagent/session"
	"guestclustering.io/operator/pkg/hyperv"
	"guestclustering.io/operator/pkg/hyperv/cmdlet"
	"guestclustering.io/operator/pkg/hypervsim"
	"guestclustering.io/operator/pkg/hypervsim/windows"
)

func putAnswer(disk, text string) hostagent.Call {
	return cmdlet.SetAnswerFile("answer", disk, hostagent.NewSecret(text))
}

// prompt returns an administrator's PowerShell on a host.
func (f fixture) prompt(host string) *hypervsim.Prompt {
	f.Helper()
	p, err := f.Prompt(host, `C:\`, hostagent.LogonNetwork)
	f.ok(err)
	f.Cleanup(func() { f.ok(p.Close()) })
	return p
}

// ask runs a cmdlet that must succeed.
func (f fixture) ask(p *hypervsim.Prompt, cmdlet string, parameters map[string]any) []any {
	f.Helper()
	values, failures, err := p.Invoke(f.Context(), cmdlet, parameters)
	f.ok(err)
	if len(failures) > 0 {
		f.Fatalf("%s: %v", cmdlet, failures)
	}
	return values
}

// mount mounts a disk, as an administrator may.
func (f fixture) mount(host, disk string) {
	f.Helper()
	f.ask(f.prompt(host), "Mount-VHD", map[string]any{"Path": []any{disk}})
}

// mounted returns how many virtual disks are mounted on a host.
func (f fixture) mounted(host string) int {
	f.Helper()
	disks := f.ask(f.prompt(host), "Get-CimInstance", map[string]any{"Namespace": "root/Microsoft/Windows/Storage", "ClassName": "MSFT_Disk", "Filter": "BusType = 15"})
	return len(slices.DeleteFunc(disks, func(d any) bool { return d.(hypervsim.Live).Properties["number"] == nil }))
}

// answerIn returns the text of the answer file on a disk that is not in use, read on a host without mounted disks.
func (f fixture) answerIn(host, disk string) string {
	f.Helper()
	p := f.prompt(host)
	f.ask(p, "Mount-VHD", map[string]any{"Path": []any{disk}})
	defer f.ask(p, "Dismount-VHD", map[string]any{"Path": []any{disk}})
	return f.ask(p, "Get-Content", map[string]any{"LiteralPath": []any{`E:\Windows\Panther\Unattend\Unattend.xml`}, "Raw": true})[0].(string)
}

// osDisks creates copies of an image, in folders with stamps.
func (f fixture) osDisks(n int) []string {
	f.Helper()
	var disks []string
	for i := range n {
		folder := fmt.Sprintf(`%s\prod.sql-%d.0a1b2c3d`, gold, i)
		disks = append(disks, folder+`\os.vhdx`)
		f.run(f.hosts()[1], cmdlet.NewStampedFolder("folder", folder, stamp), cmdlet.StartCopy("copy", fmt.Sprint("id", i), "h", image, disks[i]))
	}
	f.until(func() bool {
		folders, _ := f.outcome()
		done := 0
		for i := range folders {
			if w, ok := folders[i].WorkFor(folders[i].Path + `\os.vhdx`); ok && w.State == hyperv.WorkCompleted {
				done++
			}
		}
		return done == n
	})
	return disks
}

// swept opens a session of the shipped executor, which has finished its search for mounted disks.
func (f fixture) swept(host string) hostagent.Agent {
	f.Helper()
	before := len(f.Journal(0))
	agent, err := sessions{f, session.Options{}}.Open(f.Context(), hostagent.Target{Host: host})
	f.ok(err)
	f.until(func() bool {
		return slices.ContainsFunc(f.Journal(0)[before:], func(e hypervsim.Entry) bool {
			return e.Host == host && e.Call != nil && e.Call.Cmdlet == "Get-CimInstance"
		})
	})
	return agent
}

// run1 runs one call in a session.
func run1(t *testing.T, agent hostagent.Agent, call hostagent.Call) error {
	t.Helper()
	results, err := agent.Run(t.Context(), hostagent.Batch{OnError: hostagent.Stop, Calls: []hostagent.Call{call}})
	if err != nil {
		return err
	}
	return results.Err()
}

// All cases use one session, because each session starts a PowerShell. At the end, its process is killed.
func TestAnswerFiles(t *testing.T) {
	f := newFixture(t, ownNames)
	host, disk := f.hosts()[1], f.osDisks(1)[0]
	agent := f.swept(host)
	for name, test := range map[string]func(fixture, hostagent.Agent, string, string){
		"are written unchanged": fixture.answerFilesArrive, "fail": fixture.answerFilesFail, "are interrupted": fixture.answerFilesAreInterrupted,
	} {
		t.Run(name, func(t *testing.T) {
			f := f
			f.T = t
			test(f, agent, host, disk)
		})
	}
	f.answerFileIsLeftMounted(agent, host, disk)
}

// The disk gets every answer file unchanged, and the journal has no secrets from it.
func (f fixture) answerFilesArrive(agent hostagent.Agent, host, disk string) {
	const mark = "hunter2"
	for _, password := range []string{
		mark, `$(` + mark + `)`, "`" + mark + "`$env:TEMP", `'` + mark + `'';"`, `%` + mark + `%`, mark + "\r\n\tnext\nline\n", ` ` + mark + ` `,
		"@{x=1};" + mark + " -Force", "\u043f\u0430\u0440\u043e\u043b\u044c " + mark + " \U0001F600 \u2019", `<a b="c">&lt;]]>` + mark + `</a>`, strings.Repeat(mark, 1000),
	} {
		f.ok(run1(f.T, agent, putAnswer(disk, password)))
		if got := f.answerIn(host, disk); got != password {
			f.Errorf("%q is read as %q", password, got)
		}
		if got := f.Texts()[disk+" "+windows.AnswerFile]; got != password {
			f.Errorf("%q is on the disk as %q", password, got)
		}
	}
	if raw, err := json.Marshal(f.Journal(0)); err != nil || strings.Contains(string(raw), mark) {
		f.Errorf("the journal has the password: %v", err)
	}
	if n := f.mounted(host); n != 0 {
		f.Errorf("%d disks are mounted", n)
	}
}

// steps returns the cmdlets that one Set-AnswerFile runs, in order.
func (f fixture) steps(agent hostagent.Agent, disk string) []string {
	f.Helper()
	before := len(f.Journal(0))
	f.ok(run1(f.T, agent, putAnswer(disk, "<first/>")))
	var out []string
	for _, e := range f.Journal(0)[before:] {
		if e.Call != nil {
			out = append(out, e.Call.Cmdlet)
		}
	}
	return out
}

// changing returns the positions of the steps that change something. The result is the same if a process ends before a reading step
// or before the next change.
func changing(steps []string) []int {
	var out []int
	for i, step := range steps {
		if !strings.HasPrefix(step, "Get-") && step != "Test-Path" {
			out = append(out, i)
		}
	}
	return out
}

// Wherever a call is interrupted, the same call succeeds afterwards and leaves no disk mounted. All cmdlets fail from that step on, so the
// host is in the same state as after the end of the process.
func (f fixture) answerFilesAreInterrupted(agent hostagent.Agent, host, disk string) {
	steps := f.steps(agent, disk)
	leftMounted := 0
	for _, i := range changing(steps) {
		f.fault(hypervsim.Fault{Host: host, Skip: i, Kind: hypervsim.Error}, func() {
			if err := run1(f.T, agent, putAnswer(disk, "<half/>")); err == nil {
				f.Errorf("interrupted before %s, and no error is reported", steps[i])
			}
		})
		leftMounted += f.mounted(host)
		f.ok(run1(f.T, agent, putAnswer(disk, steps[i])))
		if got := f.answerIn(host, disk); got != steps[i] || f.mounted(host) != 0 {
			f.Errorf("after it was interrupted before %s, the file says %q, and %d disks are mounted", steps[i], got, f.mounted(host))
		}
	}
	if leftMounted == 0 {
		f.Error("no disk was ever left mounted, so this tested nothing")
	}
	f.nothingBeside(disk)
}

// answerFileIsLeftMounted kills the session's process while the disk is mounted. The next process dismounts it when it starts.
func (f fixture) answerFileIsLeftMounted(agent hostagent.Agent, host, disk string) {
	f.Helper()
	f.fault(hypervsim.Fault{Host: host, Cmdlet: "Dismount-VHD", Count: 1, Kind: hypervsim.DropBefore}, func() {
		if err := run1(f.T, agent, putAnswer(disk, "<half/>")); hostagent.ClassOf(err) != hostagent.OutcomeUnknown {
			f.Errorf("killed before Dismount-VHD: %v", err)
		}
	})
	_ = agent.Close() // it reports that the session is lost
	if n := f.mounted(host); n != 1 {
		f.Errorf("the killed process left %d disks mounted, want 1", n)
	}
	agent = f.swept(host)
	f.until(func() bool { return f.mounted(host) == 0 })
	f.ok(run1(f.T, agent, putAnswer(disk, "<whole/>")))
	if got := f.answerIn(host, disk); got != "<whole/>" {
		f.Errorf("after the process was killed, the file says %q", got)
	}
	f.ok(agent.Close())
	f.nothingBeside(disk)
}

// The disk is dismounted at once after any failure. If dismounting fails, this happens before the next call.
func (f fixture) answerFilesFail(agent hostagent.Agent, host, disk string) {
	steps := f.steps(agent, disk)
	for i, step := range steps {
		var err error
		f.fault(hypervsim.Fault{Host: host, Cmdlet: step, Skip: count(steps[:i], step), Count: 1, Kind: hypervsim.Error}, func() {
			err = run1(f.T, agent, putAnswer(disk, "<half/>"))
		})
		// The executor retries these.
		if err == nil && !slices.Contains([]string{"Get-PSDrive", "Get-VHD", "Move-Item"}, step) {
			f.Errorf("%s fails, and no error is reported", step)
		}
		want := 0
		if step == "Dismount-VHD" {
			want = 1
		}
		if n := f.mounted(host); n != want {
			f.Errorf("after %s has failed %d disks are mounted, want %d", step, n, want)
		}
		if err := run1(f.T, agent, putAnswer(disk, "<whole/>")); err != nil {
			f.Errorf("after %s has failed: %v", step, err)
		}
		if got := f.answerIn(host, disk); got != "<whole/>" {
			f.Errorf("after %s has failed the file says %q", step, got)
		}
	}
	f.nothingBeside(disk)
}

// fault runs a function while a fault is active.
func (f fixture) fault(fault hypervsim.Fault, do func()) {
	f.Helper()
	id, err := f.AddFault(fault)
	f.ok(err)
	do()
	f.ok(f.RemoveFault(id))
}

// nothingBeside checks that the disk's folder has only its stamp and the record of its copy besides.
func (f fixture) nothingBeside(disk string) {
	f.Helper()
	folders, _ := f.outcome()
	var files []string
	for i := range folders {
		for _, file := range folders[i].Files {
			if hyperv.SamePath(folders[i].Path+`\os.vhdx`, disk) {
				files = append(files, file.Name)
			}
		}
	}
	if diff := cmp.Diff([]string{"guestclustering.json", "os.vhdx", "os.vhdx.work.json"}, files); diff != "" {
		f.Errorf("beside %s (-want +got):\n%s", disk, diff)
	}
}

func count(steps []string, step string) int {
	n := 0
	for _, s := range steps {
		if s == step {
			n++
		}
	}
	return n
}

// Only one disk is mounted at a time, even if many get answer files over many sessions.
func TestOneDiskIsMountedAtATime(t *testing.T) {
	f := newFixture(t, ownNames)
	host, disks := f.hosts()[1], f.osDisks(4)
	_, err := f.AddFault(hypervsim.Fault{Host: host, Cmdlet: "Set-Content", Object: "E:", Kind: hypervsim.Delay, Delay: 100 * time.Millisecond})
	f.ok(err)
	agents := []hostagent.Agent{f.swept(host), f.swept(host)}
	defer func() {
		for _, agent := range agents {
			f.ok(agent.Close())
		}
	}()
	var all sync.WaitGroup
	for i, disk := range disks {
		all.Go(func() {
			if err := run1(t, agents[i%len(agents)], putAnswer(disk, disk)); err != nil {
				t.Errorf("%s: %v", disk, err)
			}
		})
	}
	all.Wait()
	var effects []string
	for _, e := range f.Journal(0) {
		if verb, _, _ := strings.Cut(e.Effect, " "); verb == "mounted" || verb == "dismounted" {
			effects = append(effects, verb)
		}
	}
	if want := slices.Repeat([]string{"mounted", "dismounted"}, len(disks)); !slices.Equal(effects, want) {
		t.Errorf("disks were %v", effects)
	}
	for _, disk := range disks {
		if got := f.answerIn(host, disk); got != disk {
			t.Errorf("%s has the answer file of %s", disk, got)
		}
	}
}

// A disk that an administrator mounted stays mounted when the executor starts. Another copy of the same image still gets its answer file.
func TestDisksOfOthersStayMounted(t *testing.T) {
	f := newFixture(t, ownNames)
	host, disks := f.hosts()[1], f.osDisks(2)
	data := gold + `\data.vhdx`
	f.run(host, cmdlet.NewVHD("data", data, hypervsim.GiB, false))
	f.mount(host, data)
	agent := f.swept(host)
	defer func() { f.ok(agent.Close()) }()
	f.mount(host, disks[1])
	t.Run("Fact/vhd-read-only-copy", func(t *testing.T) {
		if err := run1(t, agent, putAnswer(disks[0], "x")); err != nil {
			t.Error(err)
		}
	})
	if err := run1(t, agent, putAnswer(disks[1], "x")); hostagent.ClassOf(err) != hostagent.Busy {
		t.Errorf("a disk that someone has mounted: %v", err)
	}
	if n := f.mounted(host); n != 2 {
		t.Errorf("%d disks are mounted, want the two of the administrator", n)
	}
}
