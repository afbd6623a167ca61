package plan

import (
	"fmt"
	"slices"
	"strings"

	"guestclustering.io/operator/api/v1alpha1"
	"guestclustering.io/operator/internal/spelling"
	"guestclustering.io/operator/internal/step"
	"guestclustering.io/operator/pkg/hostagent"
	"guestclustering.io/operator/pkg/hyperv"
	"guestclustering.io/operator/pkg/hyperv/cmdlet"
)

// repair collects the changes for one VM into one batch on its host.
type repair struct {
	want  GuestCluster
	m     Member
	vm    *hyperv.Machine
	group *hyperv.Group
	host  *hyperv.Host
	seen  *hyperv.Snapshot

	plan  *Plan
	calls []hostagent.Call
	does  []string
	// incomplete is whether the VM lacks something that it needs before its first start.
	incomplete bool
	// unchecked is whether a part of the VM could not be compared with the spec.
	unchecked bool
	// lacksRole is whether an adopted VM has no role, and does not get one.
	lacksRole bool
	// starts is whether the batch starts the VM.
	starts bool
	// lacksMemory is whether the host has too little free memory for a start.
	lacksMemory bool
	// leaving are the paths of the drives that are detached, and attaching those of the disks that are attached.
	leaving, attaching []string
	// configured is whether a call changes the VM through Hyper-V cmdlets. The host cluster must then refresh its configuration.
	configured bool
	// folders are those of the private disks that the batch creates or deletes.
	folders []string
	deletes []step.Deletion
	impact  step.Impact
	needs   step.Reading
	// disk is the name of the disk whose removal causes the impact.
	disk string
	// reconnecting are the networks that clients would notice the adapters leave, and replacing the private disks that have lost their files.
	// Each gets a step of its own, so that the other repairs never wait for an approval.
	reconnecting []Network
	replacing    []PrivateDisk
	// revoking is the network on which the member loses the MAC address spoofing that its clients need, or nil. That gets its own step, too.
	revoking *Network
}

// forMachine plans an existing member: first missing or changed settings, then the start.
func forMachine(p *Plan, want GuestCluster, m Member, vm *hyperv.Machine, seen *hyperv.Snapshot) {
	group, groupPresence := seen.GroupOf(vm.ID)
	host, known := seen.Host(vm.HostName)
	switch {
	case vm.Configuration == nil || groupPresence == hyperv.Unknown || !known:
		p.wait(v1alpha1.ReasonObservationIncomplete, unread(m, groupPresence, seen))
		return
	case vm.BackingUp():
		duringBackup(p, want, m, vm, seen)
		return
	case m.KeepOff != nil && keepOff(p, m, vm, group, seen), awaitsRest(p, m, vm, group):
		return
	}
	r := &repair{want: want.forMember(m), m: m, vm: vm, group: group, host: host, seen: seen, plan: p}
	r.nameAndAdapters()
	r.settings()
	r.storage()
	r.role()
	r.keepRunning()
	r.grant()
	r.start()
	r.finish()
	r.reconnect()
	r.revokeSpoofing()
	r.replaceLostDisks()
	if len(r.calls) == 0 {
		forMedium(p, m, vm)
	}
}

// awaitsRest reports whether a VM is neither simply running nor off, and says so.
func awaitsRest(p *Plan, m Member, vm *hyperv.Machine, group *hyperv.Group) bool {
	switch {
	case vm.State == "Starting":
		awaitGuest(p, m, vm)
	case onTheMove(vm, group):
		p.wait(settling(vm, group), fmt.Sprintf("%s is %s on %s", m.Name, activity(vm, group), vm.HostName))
	case vm.State == "Saved" || vm.State == "Paused":
		// A cluster node that resumes from an old state endangers its failover cluster.
		p.block(v1alpha1.ReasonHostFailed, fmt.Sprintf("%s is %s on %s; discard its saved state (Remove-VMSavedState) or turn it off, and the operator starts it", m.Name, strings.ToLower(vm.State), vm.HostName))
	default:
		return false
	}
	return true
}

// forMember returns the guest cluster with the shared disks at their locations in one member.
func (want GuestCluster) forMember(m Member) GuestCluster {
	want.Disks = slices.Clone(want.Disks)
	for i, d := range want.Disks {
		want.Disks[i] = m.placed(d)
	}
	return want
}

func (r *repair) nameAndAdapters() {
	if r.m.Adopted {
		r.adoptedAdapters()
		return
	}
	r.name()
	if !r.awaits(hyperv.FactAdapters) {
		r.newAdapters()
		r.adapters()
	}
}

// storage corrects the controllers, drives and DVD drives, as far as they are known.
func (r *repair) storage() {
	knowsDrives := !r.awaits(hyperv.FactDrives)
	if !r.awaits(hyperv.FactControllers) {
		r.controller()
		if knowsDrives {
			r.disks()
		}
	}
	if knowsDrives {
		r.dvdDrive()
		r.privateDisks()
	}
}

func unread(m Member, group hyperv.Presence, seen *hyperv.Snapshot) string {
	if group == hyperv.Unknown && seen.Cluster != nil && seen.Cluster.Quorate {
		return cannotRead("the role of " + m.Name)
	}
	if group == hyperv.Unknown {
		return "the operator cannot read the host cluster, or the host cluster has no quorum"
	}
	return fmt.Sprintf("the operator has not read the configuration of %s yet", m.Name)
}

// onTheMove reports whether a VM is changing state, or its role is on another host than the VM.
func onTheMove(vm *hyperv.Machine, group *hyperv.Group) bool {
	return !vm.Settled() || group != nil && (group.Moving() || !strings.EqualFold(group.OwnerNode, vm.HostName))
}

func settling(vm *hyperv.Machine, group *hyperv.Group) v1alpha1.Reason {
	switch {
	case vm.Migrating():
		return v1alpha1.ReasonMigrating
	case group != nil && slices.Contains(group.Status, "Unmonitored"):
		return v1alpha1.ReasonRestarting
	default:
		return v1alpha1.ReasonStarting
	}
}

func activity(vm *hyperv.Machine, group *hyperv.Group) string {
	switch {
	case vm.Migrating():
		return "migrating"
	case vm.State == "PausedCritical":
		return "paused for lack of storage"
	case vm.State != "Running" && vm.State != "Off":
		return strings.ToLower(vm.State)
	case group != nil && group.Moving():
		return "changing state"
	default:
		return "busy"
	}
}

func (r *repair) add(does string, calls ...hostagent.Call) {
	if !slices.Contains(r.does, does) {
		r.does = append(r.does, does)
	}
	r.calls = append(r.calls, calls...)
	r.configured = true
}

// needsOff waits for the user to shut down the VM, because the change is only possible then.
func (r *repair) needsOff(what string) { r.plan.awaitOff(r.m, what, "", step.None) }

// awaitOff lists a change that waits until the user shuts down the VM. disk is the name of the disk that the change removes, if any.
func (p *Plan) awaitOff(m Member, what, disk string, impact step.Impact) {
	p.waitUntil(UntilOff, v1alpha1.ReasonWaitingForPowerOff, AppliesWhenOff(what, m.Name))
	p.Later = append(p.Later, Step{
		Key: "machine/" + m.Name, Reason: v1alpha1.ReasonWaitingForPowerOff, Describe: fmt.Sprintf("%s: apply %s once you shut the VM down", m.Name, what),
		Kind: step.ConfigureMachine, Subject: step.Subject{Member: m.Name, Disk: disk}, Impact: impact, AwaitsOff: what,
	})
}

// AppliesWhenOff is the message for a change that waits until the user shuts down the member. Conditions use the same words.
func AppliesWhenOff(what, member string) string {
	return fmt.Sprintf("%s for %s applies once you shut the VM down; the operator then starts it again", what, member)
}

// MendedWhenOff is the earlier name of AppliesWhenOff.
//
// Deprecated: use AppliesWhenOff.
func MendedWhenOff(what, member string) string { return AppliesWhenOff(what, member) }

// AdapterMAC is the AppliesWhenOff text for an adapter.
func AdapterMAC(adapter string) string { return "the new MAC address of adapter " + adapter }

// Attachment is the AppliesWhenOff text for a disk.
func Attachment(disk string) string { return "the correct attachment of disk " + disk }

func (r *repair) id(name string) string { return fmt.Sprintf("%s%d", name, len(r.calls)) }

func (r *repair) name() {
	if !r.awaits(hyperv.FactName) && r.vm.Name != r.m.VMName() {
		r.add("restore its name", cmdlet.RenameVM(r.id("name"), "vm", r.m.VMName()))
	}
}

// newAdapters removes the default adapter of "New-VM", in case the batch that created the VM was interrupted before it removed that
// adapter. The adapter has no switch and no address, and the VM has none of its own adapters yet.
func (r *repair) newAdapters() {
	if r.group != nil || !r.vm.Off() || len(r.vm.Adapters) == 0 {
		return
	}
	used := slices.ContainsFunc(r.vm.Adapters, func(a hyperv.Adapter) bool { return !a.Dynamic || a.MAC != 0 || a.SwitchName != "" || a.Err() != nil })
	if !used {
		r.add("remove the default adapter", cmdlet.RemoveNewAdapters(r.id("adapters"), "vm"))
	}
}

func (r *repair) adapters() {
	for _, n := range r.m.Networks {
		if n.Obstacle != nil {
			r.plan.blockOnce(n.Obstacle.Reason, n.Obstacle.Message)
		}
		if r.isAmbiguous(n.Name) || r.lacksSwitch(n) {
			continue
		}
		a := r.vm.Adapter(n.Name)
		if a == nil {
			r.addAdapter(n)
			continue
		}
		r.adapter(n, a)
	}
}

// adapter corrects the settings of an adapter that are known.
func (r *repair) adapter(n Network, a *hyperv.Adapter) {
	if a.Err() != nil {
		r.awaitAdapter(n.Name)
	}
	if a.Unread == nil && (a.MAC != n.MAC || a.Dynamic) {
		r.setMAC(n)
	}
	if r.isNoticed(n, a) {
		r.reconnecting = append(r.reconnecting, n)
	} else {
		r.connect(n, a)
	}
	r.spoofing(n, a)
}

// isAmbiguous reports whether several adapters have the same name. A change to one would change them all, so the operator changes none.
func (r *repair) isAmbiguous(name string) bool {
	count := 0
	for _, a := range r.vm.Adapters {
		if strings.EqualFold(a.Name, name) {
			count++
		}
	}
	if count < 2 {
		return false
	}
	r.plan.block(v1alpha1.ReasonNameTaken, fmt.Sprintf("%s has %d network adapters named %s; remove or rename the ones that were added by hand", r.m.Name, count, name))
	return true
}

// lacksSwitch reports whether the host has no switch for an adapter that must be connected. Someone may have renamed the switch.
func (r *repair) lacksSwitch(n Network) bool {
	a := r.vm.Adapter(n.Name)
	if a != nil && strings.EqualFold(a.SwitchName, n.SwitchName) || spelling.ContainsFold(r.host.Switches, n.SwitchName) {
		return false
	}
	if r.awaitsHost(hyperv.FactSwitches) {
		return true
	}
	r.plan.block(v1alpha1.ReasonNetworkMissing, fmt.Sprintf("%s has no virtual switch %s, which adapter %s of %s needs; ask the platform team to restore it", r.host.Name, n.SwitchName, n.Name, r.m.Name))
	return true
}

func (r *repair) addAdapter(n Network) {
	if r.host.Build == 0 && r.awaitsHost(hyperv.FactBuild) {
		return
	}
	r.add("add adapter "+n.Name, cmdlet.AddAdapter(r.id("adapter"), "vm", adapter(n, r.host)))
	if n.VLAN != 0 {
		r.setVLAN(n)
	}
}

func (r *repair) setMAC(n Network) {
	if !r.vm.Off() {
		r.needsOff(AdapterMAC(n.Name))
		return
	}
	got := r.id("adapter")
	r.add("set the MAC address of adapter "+n.Name, cmdlet.AdapterByName(got, "vm", n.Name), cmdlet.SetStaticMAC(r.id("mac"), got, n.MAC.String()))
}

func (r *repair) setVLAN(n Network) {
	if n.VLAN == 0 {
		r.add("remove adapter "+n.Name+" from its VLAN", cmdlet.SetUntagged(r.id("vlan"), "vm", n.Name))
		return
	}
	r.add("set the VLAN of adapter "+n.Name, cmdlet.SetVLAN(r.id("vlan"), "vm", n.Name, n.VLAN))
}

func (r *repair) settings() {
	r.awaits(hyperv.FactSettings)
	if r.host.Build == 0 {
		r.awaitsHost(hyperv.FactBuild)
	}
	wanted := r.want.Machine.configuration()
	if r.m.Adopted {
		wanted = r.want.Machine.adoptedConfiguration(r.vm)
	}
	for _, missing := range hyperv.MissingSettings(wanted, r.vm.Configuration, r.host.Build) {
		r.set(missing, wanted)
	}
}

// set changes the settings that can change now. The others wait until the VM is off.
func (r *repair) set(settings hyperv.SettingGroup, wanted *hyperv.Configuration) {
	if why := oversized(r.want.Machine, r.seen); why != "" && settings.LimitedByHosts {
		r.plan.blockOnce(v1alpha1.ReasonNotEnoughHosts, why)
		return
	}
	now := settings
	if !r.vm.Off() {
		now = settings.WhileRunning()
	}
	if len(now.Settings) < len(settings.Settings) {
		r.needsOff(settings.Change)
	}
	if len(now.Settings) > 0 {
		r.add(r.describe(now), cmdlet.SetSettings(r.id("settings"), "vm", now, wanted))
	}
}

func (r *repair) controller() {
	has := r.vm.Configuration.Controllers
	if slices.Contains(has, SharedController) || r.m.Adopted && (len(has) > 0 || len(r.m.Slots) == 0) {
		return
	}
	r.incomplete = true
	if !r.vm.Off() {
		r.needsOff("the new controller for shared disks")
		return
	}
	r.incomplete = false
	r.add("add the controller for shared disks", cmdlet.AddController(r.id("controller"), "vm"))
}

// disks detaches released and misplaced disks, then attaches the missing ones. Drives that someone else added stay.
func (r *repair) disks() {
	for _, path := range r.want.Released {
		wanted := slices.ContainsFunc(r.want.Disks, func(d AttachedDisk) bool { return hyperv.SamePath(d.Path, path) })
		if drive := r.vm.DriveWith(path); drive != nil && !wanted {
			r.losesSharedDisk(r.want.ReleasedNames[path])
			r.detach("detach "+hyperv.BaseName(path), *drive)
		}
	}
	for _, d := range r.want.Disks {
		if drive := r.vm.DriveWith(d.Path); drive != nil && !inPlace(*drive, d) {
			r.misplaced(d, *drive)
		}
	}
	r.emptyDrives()
	for _, d := range r.want.Disks {
		r.attach(d)
	}
}

// emptyDrives removes drives without a disk from the locations of shared disks. A failed attachment leaves such a drive.
func (r *repair) emptyDrives() {
	for _, d := range r.want.Disks {
		if drive := r.vm.DriveIn(d.Slot.Controller, d.Slot.Location); d.Ready && drive != nil && drive.Path == "" {
			r.detach("remove an empty drive", *drive)
		}
	}
}

func inPlace(drive hyperv.Drive, d AttachedDisk) bool {
	return drive.ControllerType == "SCSI" && drive.Controller == d.Slot.Controller && drive.Location == d.Slot.Location && drive.PersistentReservations
}

// misplaced detaches a disk only while the VM is off. Otherwise a running failover cluster would lose the disk.
func (r *repair) misplaced(d AttachedDisk, drive hyperv.Drive) {
	switch {
	case !d.Ready:
	case r.m.Adopted && !hyperv.SamePath(drive.Path, d.Path):
		r.plan.block(v1alpha1.ReasonNotSupported, fmt.Sprintf(
			"%s writes to a checkpoint of disk %s, which the other members do not see; merge it (Remove-VMSnapshot), and the operator attaches the disk as a shared one", r.m.Name, d.Name))
	case r.vm.Off():
		r.detach("detach disk "+d.Name+" from the wrong location", drive)
	default:
		r.needsOff(Attachment(d.Name))
	}
}

// attach attaches a disk to a location that is free, or that the same batch frees.
func (r *repair) attach(d AttachedDisk) {
	if d.Converts {
		r.converted(d)
	} else if drive := r.vm.DriveWith(d.Path); drive == nil || !inPlace(*drive, d) {
		r.attachMissing(d, drive)
	}
}

// attachMissing attaches a disk that is not in its place. drive is nil unless the VM has it elsewhere.
func (r *repair) attachMissing(d AttachedDisk, drive *hyperv.Drive) {
	other := r.vm.DriveIn(d.Slot.Controller, d.Slot.Location)
	switch {
	case !d.Ready,
		drive != nil && !r.leaves(*drive),
		!r.vm.Off() && !slices.Contains(r.vm.Configuration.Controllers, d.Slot.Controller):
		r.incomplete = true
	case other != nil && !r.leaves(*other):
		r.incomplete = true
		r.occupied(d, *other)
	default:
		r.attaching = append(r.attaching, d.Path)
		r.add("attach disk "+d.Name, cmdlet.AttachSharedDisk(r.id("attach"), "vm", d.Path, d.Slot))
	}
}

// occupied blocks on a drive in a disk's location. Another shared disk there is already reported: it waits for the VM to be off.
func (r *repair) occupied(d AttachedDisk, other hyperv.Drive) {
	if slices.ContainsFunc(r.want.Disks, func(own AttachedDisk) bool { return other.Holds(own.Path) }) {
		return
	}
	r.plan.block(v1alpha1.ReasonNameTaken, fmt.Sprintf("%s has %s in the location of disk %s (controller %d, location %d); detach it", r.m.Name, other.Path, d.Name, d.Slot.Controller, d.Slot.Location))
}

func (r *repair) leaves(drive hyperv.Drive) bool { return slices.Contains(r.leaving, drive.Path) }

// detach removes a drive. The operator attaches only SCSI drives, so someone else added a drive of another type.
func (r *repair) detach(does string, drive hyperv.Drive) {
	if drive.ControllerType != "SCSI" {
		r.plan.block(v1alpha1.ReasonNameTaken, fmt.Sprintf("%s has %s on a controller of type %s; detach it", r.m.Name, drive.Path, drive.ControllerType))
		return
	}
	r.leaving = append(r.leaving, drive.Path)
	got, driveAt := r.id("drive"), cmdlet.DriveAt
	if r.vm.Generation == 1 {
		driveAt = cmdlet.SCSIDriveAt
	}
	r.add(does, driveAt(got, "vm", cmdlet.Slot{Controller: drive.Controller, Location: drive.Location}), cmdlet.DetachDrive(r.id("detach"), got))
}

// role makes the VM a role of the host cluster, and ensures that the VM is shut down instead of saved.
func (r *repair) role() {
	switch {
	case r.m.Adopted:
		r.adoptedRole()
	case r.group == nil && groupNameTaken(r.plan, r.m, r.vm.ID, r.seen):
		r.incomplete = true
	case r.group == nil:
		r.add("make it a clustered role",
			cmdlet.MakeClustered(r.id("group"), r.vm.ID, r.m.VMName()),
			cmdlet.MachineResourceOf("resource", "vm"), cmdlet.SetOfflineAction(r.id("offline"), "resource", cmdlet.OfflineActionForceShutDown))
		if r.vm.Running() {
			// The VM already runs. This call makes the host cluster keep it running.
			r.calls = append(r.calls, r.startRole("online")...)
		}
	case r.group.Resource != "" && r.group.OfflineAction != cmdlet.OfflineActionForceShutDown:
		r.add("set it to shut down, not save, when its resource goes offline",
			cmdlet.MachineResource("resource", r.group.Resource), cmdlet.SetOfflineAction(r.id("offline"), "resource", cmdlet.OfflineActionForceShutDown))
	}
}

// keepRunning starts the role of a running VM, in case the batch that made the role was interrupted. Until someone starts the role, the host
// cluster does not keep the VM running.
func (r *repair) keepRunning() {
	if r.group != nil && r.group.State == "Online" && r.group.KeptOffline && r.vm.Running() {
		r.add("start its role", r.startRole("online")...)
	}
}

// startRole returns the calls that start the role that the VM has, or gets in this batch.
func (r *repair) startRole(id string) []hostagent.Call {
	switch {
	case r.m.Adopted:
		return []hostagent.Call{cmdlet.MachineGroup(r.id("role"), r.vm.ID), cmdlet.StartGroupOf(r.id(id), r.id("role"))}
	case r.group != nil:
		return []hostagent.Call{cmdlet.StartGroup(r.id(id), r.group.Name)}
	default:
		return []hostagent.Call{cmdlet.StartGroup(r.id(id), r.m.VMName())}
	}
}

func (r *repair) start() {
	if !r.vm.Off() || r.m.KeepOff != nil || r.lacksRole || r.isTooUncertainToStart() {
		return
	}
	if r.incomplete {
		r.plan.wait(v1alpha1.ReasonAttaching, fmt.Sprintf("%s starts once its shared disks can be attached", r.m.Name))
		return
	}
	if isKeptOffline(r.plan, r.m, r.group, r.seen) {
		return
	}
	if why := lacksMemory(r.want, r.m, r.vm.HostName, r.seen); why != "" {
		// The start may succeed nevertheless, because VMs with dynamic memory can return some.
		r.lacksMemory = true
		r.plan.waitUntil(UntilRoom, v1alpha1.ReasonWaitingForHost, why)
	} else if logged := r.seen.Logged[hyperv.Key(r.vm.ID)]; logged != "" && r.group != nil && r.group.State == "Failed" {
		r.plan.block(v1alpha1.ReasonHostFailed, fmt.Sprintf("%s did not start on %s, and the operator tries again; Windows logged there: %s", r.m.Name, r.vm.HostName, logged))
	}
	r.starts = true
	r.add("start it", r.startRole("start")...)
}

// isTooUncertainToStart reports whether the start waits for something unknown. Every start needs the shared disks, and the first one needs
// everything, because Windows sets itself up with the devices that it finds.
func (r *repair) isTooUncertainToStart() bool {
	return r.vm.Unread.Has(hyperv.FactDrives) || r.unchecked && !r.m.Adopted && (r.group == nil || r.group.KeptOffline)
}

// lacksMemory returns why a host has too little free memory to start a member that is off, or "".
func lacksMemory(want GuestCluster, m Member, hostName string, seen *hyperv.Snapshot) string {
	host, known := seen.Host(hostName)
	if !known || m.KeepOff != nil || host.Unread.Has(hyperv.FactFreeMemory) || host.FreeMemoryBytes >= want.Machine.MemoryBytes {
		return ""
	}
	return fmt.Sprintf("%s needs %s of memory to start, but %s has only %s of free memory; ask the platform team for room, or request less",
		m.Name, memory(want.Machine.MemoryBytes), host.Name, wholeGi(host.FreeMemoryBytes))
}

// withoutMemory ends the key of a step that starts a member without enough memory. Its back-off then does not delay the start once there is
// room.
const withoutMemory = "/without-memory"

func (r *repair) key() string {
	if r.lacksMemory {
		return "machine/" + r.m.Name + withoutMemory
	}
	return "machine/" + r.m.Name
}

func (r *repair) finish() {
	if len(r.calls) == 0 {
		if r.vm.Running() && !r.vm.Healthy() {
			awaitGuest(r.plan, r.m, r.vm)
		}
		return
	}
	r.plan.step(r.asStep(r.key(), fmt.Sprintf("%s on %s: %s", r.m.Name, r.vm.HostName, strings.Join(r.does, ", "))))
}

// asStep returns the step with the collected changes.
func (r *repair) asStep(key, describe string) Step {
	calls := append([]hostagent.Call{cmdlet.VMByID("vm", r.vm.ID)}, r.calls...)
	reason, optional := v1alpha1.ReasonRepairing, ""
	if r.vm.Off() {
		reason = r.m.reasonWhileOff()
	} else if r.group != nil && r.configured {
		// In a remote session, this call may report an error although it succeeded.
		optional = "refresh"
		calls = append(calls, cmdlet.RefreshConfiguration(optional, r.vm.ID))
	}
	return Step{
		Key: key, Reason: reason, Describe: describe, Subject: step.Subject{Member: r.m.Name, Disk: r.disk},
		Batch: change(r.vm.HostName, calls...), Attaches: r.attaching, Deletes: r.deletes, Optional: optional, Advice: r.advice(),
		Kind: step.ConfigureMachine, Touches: machine(r.vm.ID, r.folders...), Impact: r.impact, Needs: r.needs, Recovers: r.starts,
	}
}

// another returns an empty repair of the same VM.
func (r *repair) another() *repair {
	return &repair{want: r.want, m: r.m, vm: r.vm, group: r.group, host: r.host, seen: r.seen, plan: r.plan}
}

// advice says what to do if Windows refuses to detach a disk because a member on another host has it open.
func (r *repair) advice() map[hostagent.Class]string {
	if r.vm.Off() || !slices.ContainsFunc(r.leaving, func(path string) bool { return path != "" }) {
		return nil
	}
	return map[hostagent.Class]string{hostagent.Busy: "if the disk stays in use, shut the members down one after the other; the operator detaches it and starts each member again"}
}

// awaitGuest waits for the heartbeat. The message stays the same from the start on, so that a start causes one event.
func awaitGuest(p *Plan, m Member, vm *hyperv.Machine) {
	if p.awaits(m.Name, vm.Unread, hyperv.FactHeartbeat) {
		return
	}
	p.wait(v1alpha1.ReasonWaitingForGuest, fmt.Sprintf("%s on %s: waiting for its heartbeat", m.Name, vm.HostName))
}
