package hostpool

import (
	"reflect"
	"slices"
	"strings"
	"time"

	"guestclustering.io/operator/pkg/hyperv"
)

// difference returns which objects differ between two snapshots, and whether the hosts do. owners are the stamps of everything seen before,
// by Key.
func difference(before, next *hyperv.Snapshot, owners map[string]hyperv.Stamp) Change {
	first := before == nil
	if first {
		before = &hyperv.Snapshot{}
	}
	var change Change
	// The first snapshot concerns every object, even if it only shows that nothing can be read.
	change.Hosts = first || before.Complete() != next.Complete() || !reflect.DeepEqual(aboutHosts(before), aboutHosts(next)) ||
		believes(next) != believes(before) || !reflect.DeepEqual(aboutOffers(before), aboutOffers(next))
	change.Addresses = !reflect.DeepEqual(foreignAddresses(before), foreignAddresses(next))
	change.folders(byFolder(before), byFolder(next))
	for key := range next.Memory.LastSeen {
		if believedGone(next, key) != believedGone(before, key) {
			change.add(owners[key])
		}
	}
	return change
}

func (c *Change) folders(was, is map[string]*folderView) {
	for path, view := range is {
		old, known := was[path]
		if reflect.DeepEqual(old, view) {
			continue
		}
		c.concerns(view.Folder)
		if known && old.Folder.Stamp != view.Folder.Stamp {
			c.concerns(old.Folder)
		}
	}
	for path, view := range was {
		if _, still := is[path]; !still {
			c.concerns(view.Folder)
		}
	}
}

// foreignAddresses returns the adapters of VMs that do not belong to the operator, whose configuration it does not read.
func foreignAddresses(s *hyperv.Snapshot) map[string][]hyperv.Adapter {
	addresses := map[string][]hyperv.Adapter{}
	for _, h := range s.Hosts {
		for _, vm := range h.Machines {
			if vm.Configuration == nil {
				addresses[h.Name+"/"+vm.ID] = vm.Adapters
			}
		}
	}
	return addresses
}

// believes reports whether a snapshot proves that something is lost, even if this process never saw it. Only the second complete snapshot
// and later ones do.
func believes(s *hyperv.Snapshot) bool { return s.Memory.CompleteSnapshots >= lossAfter }

func believedGone(s *hyperv.Snapshot, key string) bool {
	_, known := s.Memory.LastSeen[key]
	return known && s.Memory.AbsentFor(key) >= lossAfter
}

// lossAfter is the number of complete snapshots that something must be missing from before it counts as gone.
const lossAfter = 2

// concerns adds the object that owns a folder, if the folder's stamp is readable.
func (c *Change) concerns(f *hyperv.Folder) {
	if f.Readable {
		c.add(f.Stamp)
	}
}

func (c *Change) add(stamp hyperv.Stamp) {
	if stamp.Kind != "" && !slices.Contains(c.Objects, stamp) {
		c.Objects = append(c.Objects, stamp)
	}
}

// folderView is everything in a snapshot that belongs to one folder. Pointers make it quick to compare what was not read again.
type folderView struct {
	Folder   *hyperv.Folder
	Machines []*hyperv.Machine
	Groups   []*hyperv.Group
	Rules    []hyperv.AffinityRule
	Disks    []*hyperv.VirtualDisk
	// AttachedTo are the IDs of the VMs that have a disk from the folder.
	AttachedTo []string
	// Settling is how many minutes each VM has been in transition. It wakes the controllers that wait for the VM every minute.
	Settling []int
	// Interrupted are the files whose copy was interrupted, so that the controller can start it again.
	Interrupted []string
	// Naming are the folders whose stamps name the same VM or file as this one's.
	Naming []string
}

func byFolder(s *hyperv.Snapshot) map[string]*folderView {
	folders := indexFolders(s)
	views := make(map[string]*folderView, len(folders.byKey))
	for key, f := range folders.byKey {
		views[key] = &folderView{Folder: f, Interrupted: interrupted(s, f), Naming: folders.naming[namedBy(f)]}
	}
	in := func(idOrPath, location string, change func(*folderView)) {
		for _, key := range folders.of(idOrPath, location) {
			change(views[key])
		}
	}
	locations := make(map[string]string)
	for _, h := range s.Hosts {
		for _, vm := range h.Machines {
			locations[hyperv.Key(vm.ID)] = vm.Location
			vm.AssignedBytes = 0
			in(vm.ID, vm.Location, func(v *folderView) {
				v.Machines = append(v.Machines, &vm)
				v.Settling = append(v.Settling, int(s.Memory.SettlingFor[hyperv.Key(vm.ID)]/time.Minute))
			})
			for _, d := range drives(vm) {
				in(d.Path, d.Path, func(v *folderView) { v.AttachedTo = append(v.AttachedTo, vm.ID) })
			}
		}
	}
	for i := range s.Groups {
		g := &s.Groups[i]
		in(g.VMID, locationOf(g, locations, folders.byKey), func(v *folderView) {
			v.Groups, v.Rules = append(v.Groups, g), append(v.Rules, s.RulesOf(g.Name)...)
		})
	}
	for i := range s.Disks {
		d := &s.Disks[i]
		in(d.Path, d.Path, func(v *folderView) { v.Disks = append(v.Disks, d) })
	}
	return views
}

func interrupted(s *hyperv.Snapshot, f *hyperv.Folder) []string {
	var files []string
	for _, w := range f.Work {
		if s.Interrupted(w) {
			files = append(files, w.Destination)
		}
	}
	return files
}

func drives(vm hyperv.Machine) []hyperv.Drive {
	if vm.Configuration == nil {
		return nil
	}
	return slices.Concat(vm.Configuration.Drives, vm.Configuration.DVDDrives)
}

// locationOf returns the folder of a group's VM. If no host shows the VM, the group's name identifies its owner.
func locationOf(g *hyperv.Group, locations map[string]string, folders map[string]*hyperv.Folder) string {
	if location, ok := locations[hyperv.Key(g.VMID)]; ok {
		return location
	}
	for path, f := range folders {
		if f.Readable && f.Stamp.Member != "" && f.Stamp.Disk == "" && strings.EqualFold(g.Name, hyperv.MachineName(f.Stamp.Namespace, f.Stamp.Member)) {
			return path
		}
	}
	return ""
}

// hostView is what concerns the host cluster itself, without values that change all the time.
type hostView struct {
	Cluster *hyperv.Cluster
	Pools   []string
	Volumes []volumeView
	Hosts   []hyperv.Host
	Gaps    []string
	// KnowsRules is whether the affinity rules are known. Each rule is in the views of the folders of its VMs.
	KnowsRules bool
}

type volumeView struct {
	Path, State, Owner string
	Size               int64
	Room               hyperv.Room
}

func aboutHosts(s *hyperv.Snapshot) hostView {
	v := hostView{Cluster: s.Cluster, Pools: s.PoolsSeen, KnowsRules: s.KnowsRules()}
	for _, gap := range s.Gaps() {
		v.Gaps = append(v.Gaps, gap.What)
	}
	for _, vol := range s.Volumes {
		v.Volumes = append(v.Volumes, volumeView{Path: vol.Path, State: vol.State, Owner: vol.OwnerNode, Size: vol.Size, Room: vol.Room()})
	}
	for _, h := range s.Hosts {
		// Work that a restart interrupted is part of its folder's view. The boot time also changes when someone sets the clock.
		h.Machines, h.FreeMemoryBytes, h.BootTime, h.Unread = nil, 0, time.Time{}, nil
		v.Hosts = append(v.Hosts, h)
	}
	return v
}
