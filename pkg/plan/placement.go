package plan

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/resource"

	"guestclustering.io/operator/internal/spelling"
	"guestclustering.io/operator/pkg/hyperv"
)

// requirement is what a VM requires of a host.
type requirement struct {
	memoryBytes int64
	// promisedBytes is the free memory of the host that other VMs will take.
	promisedBytes int64
	switches      []string
	version       string
	classNames    []string
	id            string
}

// unfit returns why a host cannot run a VM at all, or "".
func unfit(h *hyperv.Host, need requirement) string {
	switch {
	case h.State != hyperv.HostUp:
		return "is " + strings.ToLower(string(h.State))
	case !h.Answered:
		return "does not respond"
	case unreadForPlacement(h, need) != "":
		return "does not report " + string(unreadForPlacement(h, need))
	case h.FreeMemoryBytes-need.promisedBytes < need.memoryBytes:
		return "has only " + wholeGi(h.FreeMemoryBytes-need.promisedBytes) + " of free memory"
	}
	return incompatible(h, need)
}

// incompatible returns which switch or version a host lacks for a VM, or "".
func incompatible(h *hyperv.Host, need requirement) string {
	for _, s := range need.switches {
		if !spelling.ContainsFold(h.Switches, s) {
			return "has no switch " + s
		}
	}
	if need.version != "" && len(h.SupportedVersions) > 0 && !slices.Contains(h.SupportedVersions, need.version) {
		return "does not support configuration version " + need.version
	}
	return ""
}

// wholeGi formats an amount of free memory. Without its fraction, the text rarely changes.
func wholeGi(bytes int64) string { return fmt.Sprintf("%dGi", max(bytes, 0)>>30) }

// memory formats the memory of a VM as in its spec.
func memory(bytes int64) string { return resource.NewQuantity(bytes, resource.BinarySI).String() }

// oversized returns why no host is large enough for a VM, even an empty one, or "". A host that has not reported its size yet may be
// large enough.
func oversized(m Machine, seen *hyperv.Snapshot) string {
	var memory, processors int64
	for _, h := range seen.Hosts {
		unknown := h.MemoryBytes == 0 || h.Processors == 0
		if unknown || m.MemoryBytes <= h.MemoryBytes && m.Processors <= h.Processors {
			return ""
		}
		memory, processors = max(memory, h.MemoryBytes), max(processors, h.Processors)
	}
	const wayOut = "; request less, or ask the platform team for a larger host"
	switch {
	case len(seen.Hosts) == 0:
		return ""
	case m.MemoryBytes > memory:
		return fmt.Sprintf("no host has as much memory as spec.machine.memory.startup requests: the largest has %s%s", wholeGi(memory), wayOut)
	case m.Processors > processors:
		return fmt.Sprintf("no host has as many processors as spec.machine.cpus requests: the largest has %d%s", processors, wayOut)
	default:
		return "no host has both the memory and the processors that spec.machine requests" + wayOut
	}
}

func hostsByName(seen *hyperv.Snapshot) []*hyperv.Host {
	hosts := make([]*hyperv.Host, len(seen.Hosts))
	for i := range seen.Hosts {
		hosts[i] = &seen.Hosts[i]
	}
	slices.SortFunc(hosts, func(a, b *hyperv.Host) int { return cmp.Compare(a.Name, b.Name) })
	return hosts
}

// conflicts counts the other VMs on a host whose roles share a class name with the VM. It does not matter who set the name.
func conflicts(host string, need requirement, seen *hyperv.Snapshot) int {
	var others []*hyperv.Group
	for _, name := range need.classNames {
		for _, g := range seen.GroupsWithClassName(name) {
			if strings.EqualFold(g.OwnerNode, host) && !strings.EqualFold(g.VMID, need.id) && !slices.Contains(others, g) {
				others = append(others, g)
			}
		}
	}
	return len(others)
}

// placement spreads the new members of one guest cluster over the hosts.
type placement struct {
	want GuestCluster
	seen *hyperv.Snapshot
	// taken counts the members of the guest cluster on each host, including those planned in this pass.
	taken map[string]int
	// near counts the existing and expected members of neighbours on each host.
	near map[string]int
	// expected is whether near includes the expected members.
	expected bool
	// promised is the memory on each host that VMs will take that are off now, or that this pass has already assigned.
	promised map[string]int64
	// shortage is why the hosts cannot run all members that do not exist yet, or "". Nothing is created before they can.
	shortage string
	// copying is the space that running and planned image copies still need on the pool's volume.
	copying int64
}

func newPlacement(want GuestCluster, seen *hyperv.Snapshot) *placement {
	p := &placement{want: want, seen: seen, taken: map[string]int{}, near: map[string]int{}, promised: map[string]int64{}}
	var unmade []Member
	for _, m := range want.Members {
		switch vm, presence := seen.MachineOf(m.RecordedID, m.Folder); {
		case presence == hyperv.Known:
			p.taken[vm.HostName]++
		case presence == hyperv.Absent && m.RecordedID == "" && !m.Leaving:
			unmade = append(unmade, m)
		}
		if folder, presence := seen.Folder(m.Folder); presence == hyperv.Known {
			if work, _ := folder.WorkFor(m.OSDisk()); isCopying(work, folder, m, seen) {
				p.copying += p.remaining(m)
			}
		}
	}
	if len(unmade) > 0 {
		p.promiseToStopped()
		p.shortage = p.lacksRoom(unmade)
	}
	return p
}

// promiseToStopped reserves the memory of the operator's VMs that are off, because the operator starts them unless they leave. Polls read the
// configuration of no other VMs.
func (p *placement) promiseToStopped() {
	for _, h := range p.seen.Hosts {
		for i := range h.Machines {
			vm := &h.Machines[i]
			leaves := slices.ContainsFunc(p.want.Members, func(m Member) bool { return m.Leaving && m.isVM(vm.ID, vm.Location) })
			if vm.Off() && vm.Configuration != nil && !leaves && !isOnlyOffered(vm, p.seen) {
				p.promised[h.Name] += vm.Configuration.MemoryBytes
			}
		}
	}
}

// isOnlyOffered reports whether a VM is offered and has no stamp, so that the operator does not start it.
func isOnlyOffered(vm *hyperv.Machine, seen *hyperv.Snapshot) bool {
	_, stamped := seen.StampOf(vm)
	return !stamped && seen.Offered.HasVM(vm.ID)
}

// lacksRoom returns why the hosts cannot run all these members at the same time, or "". The members are equal, so it does not matter which
// host runs which member.
func (p *placement) lacksRoom(members []Member) string {
	promised := maps.Clone(p.promised)
	for _, m := range members {
		fit, why := p.fitting(m, promised)
		if len(fit) == 0 {
			return why
		}
		promised[fit[0].Name] += p.want.Machine.MemoryBytes
	}
	return ""
}

// expect counts the existing members of neighbours. If two guest clusters are created together, the later one by name also leaves room
// for the members that the other is about to create: both see the same snapshot and must not choose the same hosts.
func (p *placement) expect(fit []*hyperv.Host, need requirement) {
	if p.expected || len(p.want.Neighbours) == 0 {
		return
	}
	p.expected = true
	neighbours := slices.SortedFunc(slices.Values(p.want.Neighbours), func(a, b Neighbour) int { return cmp.Compare(a.Name, b.Name) })
	for i := range p.seen.Hosts {
		for j := range p.seen.Hosts[i].Machines {
			stamp, stamped := p.seen.StampOf(&p.seen.Hosts[i].Machines[j])
			if stamped && slices.ContainsFunc(neighbours, func(n Neighbour) bool { return n.UID == stamp.UID }) {
				p.near[p.seen.Hosts[i].Name]++
			}
		}
	}
	for _, n := range neighbours {
		for range n.Unmade {
			if n.Name < p.want.Name {
				p.near[p.best(fit, need, n.UID).Name]++
			}
		}
	}
}

// takeRoom reserves space for an image copy, if the volume has enough. Until a host reports the size of the image, it always succeeds.
func (p *placement) takeRoom(m Member, volume *hyperv.Volume) bool {
	takes := p.remaining(m)
	if takes > 0 && !volume.Fits(p.copying+takes) {
		return false
	}
	p.copying += takes
	return true
}

// remaining is the space that an image copy still needs. The copy overwrites a partial file, and a complete disk needs no copy.
func (p *placement) remaining(m Member) int64 {
	left := int64(0)
	for i := range p.seen.Hosts {
		if image, there := p.seen.Hosts[i].File(p.want.Machine.Image); there {
			left = max(left, image.Length)
		}
	}
	if folder, presence := p.seen.Folder(m.Folder); presence == hyperv.Known {
		if folder.HasFile(hyperv.BaseName(m.OSDisk())) {
			return 0
		}
		for _, f := range folder.Files {
			if strings.EqualFold(f.Name, hyperv.BaseName(m.OSDisk())+".partial") {
				left -= f.Length
			}
		}
	}
	return max(left, 0)
}

// fitting returns the hosts that can run a new member, by name. If there is none, it returns the reason for each host.
func (p *placement) fitting(m Member, promised map[string]int64) ([]*hyperv.Host, string) {
	need := requirement{memoryBytes: p.want.Machine.MemoryBytes, version: commonVersion(p.seen)}
	for _, n := range m.Networks {
		need.switches = append(need.switches, n.SwitchName)
	}
	var fit []*hyperv.Host
	var reasons []string
	for _, h := range hostsByName(p.seen) {
		need.promisedBytes = promised[h.Name]
		if why := unfit(h, need); why != "" {
			reasons = append(reasons, h.Name+" "+why)
			continue
		}
		fit = append(fit, h)
	}
	if len(fit) > 0 {
		return fit, ""
	}
	return nil, fmt.Sprintf("no host can run %s, which needs %s of memory: %s; ask the platform team for room, or request less",
		m.Name, memory(need.memoryBytes), cmp.Or(strings.Join(reasons, ", "), "the host cluster has no hosts"))
}

// choose returns the best host for a new member, or why no host can run it.
func (p *placement) choose(m Member) (*hyperv.Host, string) {
	fit, why := p.fitting(m, p.promised)
	if len(fit) == 0 {
		return nil, why
	}
	need := requirement{classNames: []string{p.want.ClassName}}
	p.expect(fit, need)
	if fit, why = p.permitted(m, fit); len(fit) == 0 {
		return nil, why
	}
	best := p.best(fit, need, m.Stamp.UID)
	p.taken[best.Name]++
	p.promised[best.Name] += p.want.Machine.MemoryBytes
	return best, ""
}

// level returns up to how many VMs hosts count as equal. While more members wait for their VMs than there are hosts, their guest clusters choose
// from the same snapshot, and would all take the emptiest host.
func (p *placement) level(fit []*hyperv.Host) int {
	waiting := 0
	for i := range p.seen.Folders {
		// New-VM creates a subfolder.
		if f := &p.seen.Folders[i]; f.Stamp.Member != "" && f.Stamp.Disk == "" && f.Stamp.VM == "" && len(f.Folders) == 0 && f.Stamp.Name != p.want.Name {
			waiting++
		}
	}
	emptiest := slices.MinFunc(fit, func(a, b *hyperv.Host) int { return cmp.Compare(len(a.Machines), len(b.Machines)) })
	return len(emptiest.Machines) + waiting/len(p.seen.Hosts)
}

// best is the host with the fewest members of the guest cluster, then of its neighbours, then of VMs in its anti-affinity classes, then
// of all VMs. Each guest cluster orders equal hosts differently, so that many guest clusters do not all start on the same host.
func (p *placement) best(fit []*hyperv.Host, need requirement, uid string) *hyperv.Host {
	level := p.level(fit)
	return slices.MinFunc(fit, func(a, b *hyperv.Host) int {
		return cmp.Or(
			cmp.Compare(p.taken[a.Name], p.taken[b.Name]),
			cmp.Compare(p.near[a.Name], p.near[b.Name]),
			cmp.Compare(conflicts(a.Name, need, p.seen), conflicts(b.Name, need, p.seen)),
			cmp.Compare(max(len(a.Machines), level), max(len(b.Machines), level)),
			cmp.Compare(hash(uid, a.Name), hash(uid, b.Name)),
		)
	})
}
