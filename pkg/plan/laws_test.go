package plan_test

import (
	"errors"
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"pgregory.net/rapid"

	"guestclustering.io/operator/api/v1alpha1"
	"guestclustering.io/operator/pkg/hostagent"
	"guestclustering.io/operator/pkg/hyperv"
	"guestclustering.io/operator/pkg/hyperv/surface"
	"guestclustering.io/operator/pkg/plan"
)

// most is the maximum number of events between two snapshots.
const most = 6

// A scene takes microseconds, so the tests try many. The flag -rapid.checks overrides the number.
func TestMain(m *testing.M) {
	if err := flag.Set("rapid.checks", "3000"); err != nil {
		panic(err)
	}
	os.Exit(m.Run())
}

// If nothing differs, nothing is planned.
func TestLawNothingDiffersNothingIsPlanned(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		s := scenes(foreignEvents, most).Draw(t, "scene")
		for name, p := range s.plans() {
			if !p.Empty() {
				t.Fatalf("%s: %s", name, strings.Join(show(p), "\n"))
			}
		}
	})
}

// No disruptive step is planned while a fact that it depends on is unknown.
func TestLawNothingDisruptiveOnUnknownFacts(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		s := scenes(events, most).Draw(t, "scene")
		for name, p := range s.plans() {
			for _, step := range p.Steps {
				if err := reliesOnKnown(s, step); err != nil {
					t.Fatalf("%s: %v\n%s", name, err, strings.Join(show(p), "\n"))
				}
			}
		}
	})
}

// disruptive are the calls that may interrupt a user.
var disruptive = []string{
	"Stop-VM", "Stop-ClusterGroup", "Stop-ClusterResource", "Remove-VM", "Remove-ClusterGroup", "Remove-VMHardDiskDrive", "Remove-StampedFolder", "Move-ClusterVirtualMachineRole",
}

// isUnused reports whether certainly no VM has the disk. No one can attach a file that was never a readable disk, so the operator's own VMs
// are proof enough for it.
func isUnused(s *scene) bool {
	if s.seen.IsBroken(s.disk.Path) && s.disk.RecordedIdentifier == "" && s.disk.Deletion == plan.NotDeleting {
		return s.seen.DrivesSeen() && len(s.seen.AttachedTo(s.disk.Path)) == 0
	}
	return s.seen.EveryDriveSeen() && s.seen.ForeignHiddenRole() == nil
}

func reliesOnKnown(s *scene, step plan.Step) error {
	var vm *hyperv.Machine
	for _, c := range step.Batch.Calls {
		if id, ok := c.Parameters["Id"].(hostagent.Text); ok && c.Cmdlet == "Get-VM" {
			vm, _ = s.seen.Machine(string(id))
		}
		if !slices.Contains(disruptive, c.Cmdlet) {
			continue
		}
		switch {
		case c.Cmdlet == "Move-ClusterVirtualMachineRole" && !s.seen.Complete():
			return fmt.Errorf("%s: some hosts do not respond", c.Cmdlet)
		case c.Cmdlet == "Remove-StampedFolder" && vm == nil && !s.seen.Complete():
			return fmt.Errorf("%s: a VM may have its files there", c.Cmdlet)
		case c.Cmdlet == "Remove-StampedFolder" && step.Key == "disk" && !isUnused(s):
			return fmt.Errorf("%s: a VM may have the disk", c.Cmdlet)
		case vm != nil && vm.Configuration == nil:
			return fmt.Errorf("%s: the configuration of %s is unknown", c.Cmdlet, vm.Name)
		case s.seen.Cluster == nil || !s.seen.Cluster.Quorate && c.Cmdlet != "Remove-VMHardDiskDrive":
			if _, presence := s.seen.GroupOf(idOf(vm)); presence == hyperv.Unknown {
				return fmt.Errorf("%s: the roles are unknown", c.Cmdlet)
			}
		}
	}
	return nil
}

func idOf(vm *hyperv.Machine) string {
	if vm == nil {
		return ""
	}
	return vm.ID
}

// No step changes an object without the stamp and the recorded ID.
func TestLawOnlyOursIsTouched(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		s := scenes(events, most).Draw(t, "scene")
		for name, p := range s.plans() {
			for _, step := range p.Steps {
				o := ownership{scene: s, step: step}
				for _, c := range step.Batch.Calls {
					if err := o.check(c); err != nil {
						t.Fatalf("%s: %s: %v\n%s", name, c.Cmdlet, err, strings.Join(show(p), "\n"))
					}
				}
			}
		}
	})
}

// ownership checks independently of the plan what the operator owns.
type ownership struct {
	scene *scene
	step  plan.Step
	// vm is the VM that the batch changes.
	vm string
}

func (o *ownership) check(c hostagent.Call) error {
	var errs []error
	for name, v := range c.Parameters {
		text, ok := v.(hostagent.Text)
		if !ok {
			continue
		}
		switch s := string(text); {
		case name == "VMId" || c.Cmdlet == "Get-VM" && name == "Id":
			errs = append(errs, o.machine(s))
			o.vm = s
		case name == "Name" && strings.HasSuffix(c.Cmdlet, "-ClusterGroup"):
			errs = append(errs, o.group(s))
		case name == "Name" && strings.HasSuffix(c.Cmdlet, "-ClusterResource"):
			errs = append(errs, o.resource(s))
		case name == "Path" || name == "VHDPath" || name == "Destination":
			errs = append(errs, o.path(c.Cmdlet, s))
		case name == "Stamp":
			errs = append(errs, o.stamp(s))
		}
	}
	if c.Cmdlet == "Get-VMHardDiskDrive" {
		errs = append(errs, o.drive(c))
	}
	return errors.Join(errs...)
}

// path checks the path that a cmdlet changes or uses.
func (o *ownership) path(cmdlet, path string) error {
	switch cmdlet {
	case "Add-VMHardDiskDrive":
		return o.attachable(path)
	case "Grant-StampedFolderAccess":
		if !slices.ContainsFunc(o.scene.guestCluster.Disks, func(d plan.AttachedDisk) bool { return d.Ready && hyperv.DirName(d.Path) == path }) {
			return fmt.Errorf("%s is not the folder of a disk of the guest cluster", path)
		}
		return nil
	default:
		return o.folder(path)
	}
}

// machine reports whether the operator owns a VM: it is in a folder with a member's stamp, and has the recorded ID or none is recorded.
// If no host reports the VM, the recorded ID and the folder prove ownership.
func (o *ownership) machine(id string) error {
	vm, presence := o.scene.seen.Machine(id)
	for _, m := range o.scene.guestCluster.Members {
		if !o.carries(m.Folder, m.Stamp) || m.RecordedID != "" && !strings.EqualFold(m.RecordedID, id) {
			continue
		}
		if presence == hyperv.Known && hyperv.Within(m.Folder, vm.Location) || presence == hyperv.Absent && m.RecordedID != "" {
			return nil
		}
		if role, stopped := o.scene.seen.StoppedRole(id, m.Folder); stopped && (role.Location == "" || hyperv.Within(m.Folder, role.Location)) {
			return nil
		}
	}
	// Rules and Admit also refer to VMs of other objects. A stamp shows that the operator owns them.
	if o.step.Key == "class-name" || strings.HasPrefix(o.step.Key, "move/") {
		location, located := o.scene.seen.LocationOf(id)
		for _, f := range o.scene.seen.Folders {
			if located == hyperv.Known && f.Readable && f.Stamp.Kind == hyperv.KindGuestCluster && hyperv.Within(f.Path, location) {
				return nil
			}
		}
	}
	return fmt.Errorf("the operator does not own VM %s", id)
}

func (o *ownership) group(name string) error {
	for _, g := range o.scene.seen.Groups {
		if strings.EqualFold(g.Name, name) {
			return o.machine(g.VMID)
		}
	}
	made := slices.ContainsFunc(o.step.Batch.Calls, func(c hostagent.Call) bool {
		return c.Cmdlet == "Add-ClusterVirtualMachineRole" && c.Parameters["Name"] == hostagent.Text(name)
	})
	if !made {
		return fmt.Errorf("there is no role %s", name)
	}
	return nil
}

func (o *ownership) resource(name string) error {
	for _, g := range o.scene.seen.Groups {
		if g.Resource == name || g.Configuration == name {
			return o.machine(g.VMID)
		}
	}
	return fmt.Errorf("there is no resource %s", name)
}

// folder reports whether the operator owns a folder: it has the operator's stamp, or does not exist yet.
func (o *ownership) folder(path string) error {
	for _, m := range o.scene.guestCluster.Members {
		if hyperv.Within(m.Folder, path) && (o.carries(m.Folder, m.Stamp) || o.absent(m.Folder)) {
			return nil
		}
	}
	if d := o.scene.disk; hyperv.Within(d.Folder, path) && (o.carries(d.Folder, d.Stamp) || o.absent(d.Folder)) {
		return nil
	}
	return fmt.Errorf("%s is changed although the operator does not own it", path)
}

func (o *ownership) carries(folder string, stamp hyperv.Stamp) bool {
	f, presence := o.scene.seen.Folder(folder)
	return presence == hyperv.Known && f.Readable && f.Stamp == stamp
}

func (o *ownership) absent(folder string) bool {
	_, presence := o.scene.seen.Folder(folder)
	return presence == hyperv.Absent
}

func (o *ownership) stamp(text string) error {
	stamps := []hyperv.Stamp{o.scene.disk.Stamp}
	for _, m := range o.scene.guestCluster.Members {
		stamps = append(stamps, m.Stamp)
	}
	if !slices.ContainsFunc(stamps, func(s hyperv.Stamp) bool { return s.Encode() == text }) {
		return fmt.Errorf("the operator does not own stamp %s", text)
	}
	return nil
}

func (o *ownership) attachable(path string) error {
	for _, d := range o.scene.guestCluster.Disks {
		if d.Path == path && d.Ready {
			return nil
		}
	}
	return fmt.Errorf("%s is not the guest cluster's to attach", path)
}

// drive checks that a detached drive is a disk of the guest cluster, unless the whole VM is deleted.
func (o *ownership) drive(c hostagent.Call) error {
	if o.scene.guestCluster.Deletion == plan.Remove {
		return nil
	}
	vm, presence := o.scene.seen.Machine(o.vm)
	if presence != hyperv.Known {
		return fmt.Errorf("VM %q does not exist", o.vm)
	}
	controller, _ := c.Parameters["ControllerNumber"].(hostagent.Int)
	location, _ := c.Parameters["ControllerLocation"].(hostagent.Int)
	d := vm.DriveIn(int32(controller), int32(location))
	if d == nil {
		return fmt.Errorf("location %d:%d is empty", controller, location)
	}
	own := d.Path == "" || slices.Contains(o.scene.guestCluster.Released, d.Path)
	for _, a := range o.scene.guestCluster.Disks {
		own = own || a.Path == d.Path && a.Ready
	}
	if !own {
		return fmt.Errorf("%s is detached although the operator does not own it", d.Path)
	}
	return nil
}

// One complete snapshot proves that something is absent. Only two prove that a VM is lost or deleted.
func TestLawAbsenceIsProven(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		s := scenes(events, most).Draw(t, "scene")
		for name, p := range s.plans() {
			if err := absenceProven(s, p); err != nil {
				t.Fatalf("%s: %v\n%s", name, err, strings.Join(show(p), "\n"))
			}
		}
	})
}

func absenceProven(s *scene, p plan.Plan) error {
	for _, b := range p.Blocks {
		switch {
		case b.Reason == v1alpha1.ReasonMemberLost && !slices.ContainsFunc(s.guestCluster.Members, func(m plan.Member) bool { return twiceAbsent(s, m) }):
			return fmt.Errorf("a loss is reported without proof: %s", b.Message)
		case b.Reason == v1alpha1.ReasonDiskLost && s.seen.Memory.AbsentFor(s.disk.Path) < 2:
			return fmt.Errorf("a loss is reported without proof: %s", b.Message)
		}
	}
	for _, step := range p.Steps {
		what, name, _ := strings.Cut(step.Key, "/")
		i := slices.IndexFunc(s.guestCluster.Members, func(m plan.Member) bool { return m.Name == name })
		if i < 0 {
			continue
		}
		m := s.guestCluster.Members[i]
		switch {
		case (what == "copy" || what == "create") && m.RecordedID != "":
			return fmt.Errorf("%s: an existing member is created again", step.Key)
		case (what == "copy" || what == "create") && !nothingIn(s, m.Folder) && !s.seen.HeldNoMachine(m.Folder):
			return fmt.Errorf("%s: the VM may already exist", step.Key)
		case what == "files" && m.RecordedID == "" && !nothingIn(s, m.Folder):
			return fmt.Errorf("%s: a VM may have its files there", step.Key)
		case what == "files" && m.RecordedID != "" && !twiceAbsent(s, m):
			return fmt.Errorf("%s: the VM may exist", step.Key)
		}
	}
	// The object is released once nothing is left.
	if s.guestCluster.Deletion == plan.Remove && plan.ForGuestCluster(s.guestCluster, s.seen).Empty() {
		for _, m := range s.guestCluster.Members {
			if m.RecordedID != "" && !twiceAbsent(s, m) {
				return fmt.Errorf("%s is released although it may exist", m.Name)
			}
		}
	}
	return nil
}

func nothingIn(s *scene, folder string) bool {
	_, presence := s.seen.MachinesIn(folder)
	return presence == hyperv.Absent || outlived(s, "", folder)
}

// outlived reports whether a role exists without its VM.
func outlived(s *scene, id, folder string) bool {
	role, stopped := s.seen.StoppedRole(id, folder)
	return stopped && role.Unregistrable
}

func twiceAbsent(s *scene, m plan.Member) bool {
	_, presence := s.seen.Machine(m.RecordedID)
	return (presence == hyperv.Absent || outlived(s, m.RecordedID, m.Folder)) && s.seen.Memory.AbsentFor(m.RecordedID) >= 2
}

// The plan does not depend on the order of hosts, roles, folders and files in the snapshot.
func TestLawOrderMeansNothing(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		s := scenes(events, most).Draw(t, "scene")
		before := s.plans()
		shuffle(t, s)
		after := s.plans()
		for _, name := range []string{"guest cluster", "disk", "group", "admission"} {
			if diff := cmp.Diff(show(before[name]), show(after[name])); diff != "" {
				t.Fatalf("%s (-one order +another):\n%s", name, diff)
			}
		}
	})
}

func shuffle(t *rapid.T, s *scene) {
	dice := rand.New(rand.NewPCG(rapid.Uint64().Draw(t, "order"), 0))
	copied := *s.seen
	copied.Hosts = shuffled(dice, s.seen.Hosts)
	for i, h := range copied.Hosts {
		copied.Hosts[i].Machines = shuffled(dice, h.Machines)
	}
	copied.Groups, copied.Folders = shuffled(dice, s.seen.Groups), shuffled(dice, s.seen.Folders)
	copied.Disks, copied.Volumes = shuffled(dice, s.seen.Disks), shuffled(dice, s.seen.Volumes)
	s.seen = &copied
	s.proposals, s.rules = shuffled(dice, s.proposals), shuffled(dice, s.rules)
}

func shuffled[T any](dice *rand.Rand, in []T) []T {
	out := slices.Clone(in)
	dice.Shuffle(len(out), func(i, j int) { out[i], out[j] = out[j], out[i] })
	return out
}

// Every block has a person who can resolve it, every wait has a message, and every step states its effects and can run on its host.
func TestLawPlansCanBeReadAndRun(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		s := scenes(events, most).Draw(t, "scene")
		for name, p := range s.plans() {
			if err := errors.Join(readable(p), statesEffects(p), runnable(s, p)); err != nil {
				t.Fatalf("%s: %v\n%s", name, err, strings.Join(show(p), "\n"))
			}
		}
	})
}

func readable(p plan.Plan) error {
	for _, b := range p.Blocks {
		if !slices.Contains(resolvers, b.Reason.Actor()) || strings.TrimSpace(b.Message) == "" {
			return fmt.Errorf("block %s has actor %q and message %q", b.Reason, b.Reason.Actor(), b.Message)
		}
	}
	for _, w := range p.Waits {
		if w.Reason.Actor() == "" || strings.TrimSpace(w.Message) == "" {
			return fmt.Errorf("wait %q has actor %q and message %q", w.Reason, w.Reason.Actor(), w.Message)
		}
	}
	keys := map[string]bool{}
	for _, step := range p.Steps {
		if keys[step.Key] || step.Key == "" {
			return fmt.Errorf("two steps have the key %q", step.Key)
		}
		keys[step.Key] = true
		if step.Reason.Actor() != v1alpha1.ActorOperator || step.Describe == "" || strings.Contains(step.Describe, "\n") {
			return fmt.Errorf("step %s has actor %q and description %q", step.Key, step.Reason.Actor(), step.Describe)
		}
	}
	return nil
}

// placesRoles are the cmdlets that influence where a role of the host cluster runs.
var placesRoles = []string{"Add-AntiAffinityClassName", "Add-ClusterVirtualMachineRole", "Move-ClusterVirtualMachineRole", "Remove-AntiAffinityClassName"}

func statesEffects(p plan.Plan) error {
	for _, step := range p.Steps {
		var attaches []string
		for _, c := range step.Batch.Calls {
			if c.Has(hostagent.PlacesRole) != slices.Contains(placesRoles, c.Cmdlet) {
				return fmt.Errorf("%s: %s states the effects %q", step.Key, c.Cmdlet, c.Effects)
			}
			if path, ok := c.Parameters["Path"].(hostagent.Text); ok && c.Cmdlet == "Add-VMHardDiskDrive" {
				attaches = append(attaches, string(path))
			}
		}
		if !slices.Equal(attaches, step.Attaches) {
			return fmt.Errorf("%s states that it attaches %q, want %q", step.Key, step.Attaches, attaches)
		}
	}
	return nil
}

func runnable(s *scene, p plan.Plan) error {
	for _, step := range p.Steps {
		if err := step.Batch.Validate(); err != nil {
			return fmt.Errorf("%s: %w", step.Key, err)
		}
		if !step.Batch.Changes() {
			return fmt.Errorf("%s changes nothing", step.Key)
		}
		for _, h := range s.seen.Hosts {
			target := step.Batch.Target.Host
			if h.Answered && (target == "" || strings.EqualFold(h.Name, target)) {
				if _, err := surface.BindBatch(step.Batch, h.Build); err != nil {
					return fmt.Errorf("%s on build %d: %w", step.Key, h.Build, err)
				}
			}
		}
	}
	return nil
}

// At most one move is admitted. The other members of its guest cluster are healthy, and it violates no rule.
func TestLawAdmission(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		s := scenes(events, most).Draw(t, "scene")
		// Most scenes need a move.
		if rapid.IntRange(0, 3).Draw(t, "together") > 0 {
			for _, h := range events {
				if h.name == "members share a host" {
					h.do(t, s)
				}
			}
		}
		admitted, why := plan.Admit(s.seen, s.rules, s.proposals, "payments/sql")
		if admitted == nil {
			if why == "" && len(s.proposals) > 0 {
				t.Fatal("nothing is admitted without a reason")
			}
			return
		}
		if err := admissible(s, admitted); err != nil {
			t.Fatalf("%s to %s: %v", admitted.VMID, admitted.To, err)
		}
	})
}

func admissible(s *scene, a *plan.Admission) error {
	to, ok := s.seen.Host(a.To)
	group, _ := s.seen.GroupOf(a.VMID)
	switch {
	case !s.seen.Complete():
		return errors.New("some hosts do not respond")
	case !ok || to.State != hyperv.HostUp || !to.Answered || a.To == a.From:
		return errors.New("the target cannot run VMs")
	case group == nil || !strings.EqualFold(group.OwnerNode, a.From):
		return errors.New("it does not come from its owner")
	}
	for _, g := range s.seen.Groups {
		for _, class := range g.ClassNames {
			if !strings.EqualFold(g.VMID, a.VMID) && strings.EqualFold(g.OwnerNode, a.To) && slices.Contains(group.ClassNames, class) {
				return fmt.Errorf("%s runs there with class %s", g.Name, class)
			}
		}
	}
	for _, r := range s.rules {
		for _, id := range r.VMIDs {
			vm, presence := s.seen.Machine(id)
			if presence == hyperv.Known && vm.Migrating() {
				return fmt.Errorf("%s is moving", id)
			}
			if slices.Contains(r.VMIDs, a.VMID) && (presence != hyperv.Known || !vm.Healthy()) {
				return fmt.Errorf("%s is not well", id)
			}
			if id != a.VMID && slices.Contains(r.NotUp, id) && !slices.Contains(r.Down, a.VMID) && slices.Contains(r.VMIDs, a.VMID) {
				return fmt.Errorf("%s cannot take over from it", id)
			}
		}
	}
	return nil
}
