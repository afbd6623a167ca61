package lives_test

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"guestclustering.io/operator/api/v1alpha1"
	"guestclustering.io/operator/pkg/hostagent"
	"guestclustering.io/operator/pkg/hypervsim"
	"guestclustering.io/operator/test/world"
)

// lasts notes what heals a fault, unless the fault has not happened.
func (r *run) lasts(err error, heal func() error) error {
	if err == nil {
		r.faults = append(r.faults, heal)
	}
	return err
}

// healOldest heals one fault. If that is not possible now, such as while a VM is off, it is tried again after the others.
func (r *run) healOldest() error {
	if len(r.faults) == 0 {
		return errIdle
	}
	heal := r.faults[0]
	r.faults = r.faults[1:]
	err := heal()
	if err != nil && !errors.Is(err, errIdle) {
		r.faults = append(r.faults, heal)
	}
	return err
}

// hiding returns a fault that keeps the truth from the operator until it is healed.
func hiding(fault action) action {
	return func(r *run, m member) error {
		if err := fault(r, m); err != nil {
			return err
		}
		last := len(r.faults) - 1
		heal, sees := r.faults[last], r.blind()
		r.faults[last] = func() error {
			defer sees()
			return heal()
		}
		return nil
	}
}

// slowToShow returns a fault that only the failover cluster reports, and that makes its answers slow. The member itself tells in its turn, at
// every fifth poll, and the oracles allow two polls anyway.
func slowToShow(fault action) action {
	return func(r *run, m member) error {
		err := fault(r, m)
		if err == nil {
			r.later(3*r.PollInterval, r.blind())
		}
		return err
	}
}

// blind says that the status may be outdated until the function that it returns is called.
func (r *run) blind() (sees func()) {
	end := r.oracle.Blind()
	r.history.blind(1)
	seen := false
	return func() {
		if end(); !seen {
			r.history.blind(-1)
		}
		seen = true
	}
}

func onVM(do func(*hosts, string) error) action {
	return func(r *run, m member) error {
		if m.VMID == "" {
			return errIdle
		}
		return do(r.Hosts, m.VMID)
	}
}

func untilHealed(do, heal func(*hosts, string) error) action {
	return func(r *run, m member) error {
		return r.lasts(onVM(do)(r, m), func() error { return heal(r.Hosts, m.VMID) })
	}
}

// onHost returns a fault of a member's host.
func onHost(do, heal func(*hosts, string) error) action {
	return func(r *run, m member) error {
		host := r.vm(m).Host
		return r.lasts(do(r.Hosts, host), func() error { return heal(r.Hosts, host) })
	}
}

// vm returns the VM of a member; zero if it has none.
func (r *run) vm(m member) hypervsim.VMState {
	for _, vm := range r.Hosts.State().Machines {
		if strings.EqualFold(vm.ID, m.VMID) {
			return vm
		}
	}
	return hypervsim.VMState{}
}

// cluster returns the failover cluster; zero if there is none.
func (r *run) cluster() hypervsim.GuestClusterState {
	if all := r.Hosts.State().GuestClusters; len(all) > 0 {
		return all[0]
	}
	return hypervsim.GuestClusterState{}
}

// patchSQLServer gives a passive member a build above the highest one, or lets it catch up with that.
func (r *run) patchSQLServer(m member) error {
	m = r.passive(m)
	for instance, build := range r.vm(m).Guest.SQLServers {
		next := r.highestBuild()
		if n := numbersOf(build); next == build {
			next = fmt.Sprintf("%d.%d.%d.1", n[0], n[1], max(n[2], 4000)+10)
		}
		return r.Hosts.PatchSQLServer(m.VMID, instance, next)
	}
	return errIdle
}

// passive returns a member, or the next one if it owns the first role.
func (r *run) passive(m member) member {
	all := r.guestCluster().Status.Members
	if !slices.ContainsFunc(r.cluster().Roles, func(role hypervsim.RoleState) bool { return role.Name == r.firstGroup() && role.Owner == m.Name }) {
		return m
	}
	return all[(slices.IndexFunc(all, func(other member) bool { return other.Name == m.Name })+1)%len(all)]
}

func (r *run) highestBuild() (highest string) {
	for _, vm := range r.Hosts.State().Machines {
		for _, build := range vm.Guest.SQLServers {
			if isHigher(build, highest) {
				highest = build
			}
		}
	}
	return highest
}

func numbersOf(build string) []int {
	n := make([]int, 4)
	_, _ = fmt.Sscanf(build, "%d.%d.%d.%d", &n[0], &n[1], &n[2], &n[3]) // An empty build is the lowest.
	return n
}

func isHigher(build, than string) bool { return slices.Compare(numbersOf(build), numbersOf(than)) > 0 }

func (r *run) backUp() error {
	if len(r.guestCluster().Status.Members) == 0 {
		return errIdle
	}
	end, err := r.BeginsBackup(r.guestCluster())
	return r.lasts(err, end)
}

const clientVLAN, wrongVLAN = 110, 999

// setWrongVLAN takes a member off the network of its clients. The operator repairs that, but not in all that it has adopted.
func (r *run) setWrongVLAN(m member) error {
	for _, a := range r.vm(m).Adapters {
		if a.VLAN == clientVLAN {
			return r.lasts(r.Hosts.SetVLAN(m.VMID, a.Name, wrongVLAN), func() error { return r.Hosts.SetVLAN(m.VMID, a.Name, clientVLAN) })
		}
	}
	return errIdle
}

// cutOff is like setWrongVLAN, but the hosts refuse the repair.
func (r *run) cutOff(m member) error {
	if err := hiding((*run).setWrongVLAN)(r, m); err != nil {
		return err
	}
	return r.inject(hypervsim.Fault{
		Kind: hypervsim.Error, Cmdlet: "Set-VMNetworkAdapterVlan", Error: hostagent.CallError{Category: "ResourceBusy", Message: "The operation failed."},
	})
}

func (r *run) inject(rule hypervsim.Fault) error {
	id, err := r.Hosts.AddFault(rule)
	return r.lasts(err, func() error { return r.Hosts.RemoveFault(id) })
}

// loseAnswers loses the answers to the next calls that move a role or stop a VM.
func (r *run) loseAnswers() error {
	var ids []string
	for _, cmdlet := range []string{"Move-ClusterGroup", "Stop-ClusterGroup"} {
		id, err := r.Hosts.AddFault(hypervsim.Fault{Kind: hypervsim.DropAfter, Cmdlet: cmdlet, Count: 1})
		if err != nil {
			return err
		}
		ids = append(ids, id)
	}
	return r.lasts(nil, func() error { return errors.Join(r.Hosts.RemoveFault(ids[0]), r.Hosts.RemoveFault(ids[1])) })
}

// detachDisk takes the last shared disk from a member that the operator has created.
func (r *run) detachDisk(m member) error {
	for _, d := range slices.Backward(r.vm(m).Drives) {
		if d.Shared && !r.isAdopted() {
			return r.Hosts.DetachDisk(m.VMID, d.Path)
		}
	}
	return errIdle
}

func (r *run) stopRole(m member) error {
	return r.lasts(r.Hosts.StopClusterRole(m.VMID, r.firstGroup()), func() error { return r.Hosts.StartClusterRole(m.VMID, r.firstGroup()) })
}

// migrate moves a member to the host of another one.
func (r *run) migrate(m member) error {
	for _, other := range r.guestCluster().Status.Members {
		if other.HostName != m.HostName {
			return r.Hosts.MoveVM(m.VMID, other.HostName)
		}
	}
	return errIdle
}

// removeVM removes at most one VM in a life, and no adopted one: only a backup would bring those back.
func (r *run) removeVM(m member) error {
	if r.lostVM != "" || r.isAdopted() {
		return errIdle
	}
	err := r.Hosts.RemoveVM(m.VMID, hypervsim.KeepFiles)
	if err == nil {
		r.lostVM = m.VMID
	}
	return err
}

// flap lets a node drop out three times, so that it is quarantined. It is the only event that takes time.
func (r *run) flap(m member) error {
	isUp := func() bool {
		return slices.ContainsFunc(r.cluster().Nodes, func(n nodeState) bool { return n.Name == m.Name && n.State == "Up" })
	}
	if !isUp() {
		return errIdle
	}
	sees := r.blind()
	defer r.later(5*time.Minute, sees)
	for range 3 {
		for waited := 0; waited < 20 && !isUp(); waited++ {
			r.pass(5 * time.Second)
		}
		if err := r.Hosts.IsolateVM(m.VMID); err != nil {
			return err
		}
		r.pass(25 * time.Second)
		if err := r.Hosts.ReconnectVM(m.VMID); err != nil {
			return err
		}
	}
	return nil
}

func (r *run) stopDomain() error {
	return r.lasts(r.Hosts.StopDomainController(), r.Hosts.StartDomainController)
}

// stopsManager kills the manager. The next one starts after some time.
func stopsManager(away time.Duration) action {
	return func(r *run, _ member) error {
		if r.manager.IsReplaced() {
			return errIdle
		}
		stopped, sees := r.manager, r.blind()
		stopped.Stop()
		r.later(away, func() {
			if sees(); r.manager == stopped {
				r.startManager()
			}
		})
		return nil
	}
}

func (r *run) loseAPI() error {
	m, sees := r.manager, r.blind()
	m.WithoutAPI.Store(true)
	r.later(70*time.Second, func() {
		m.WithoutAPI.Store(false)
		sees()
	})
	return nil
}

// losesKubernetes restores the objects in a new Kubernetes cluster, as docs/how-to/backup.md says.
func losesKubernetes(how ...world.RestoreOption) action {
	return func(r *run, _ member) error {
		// The world checks the last statuses of a lost Kubernetes cluster, so they must be the operator's, and not just restored.
		if slices.ContainsFunc(r.Objects(), func(o client.Object) bool { return len(world.WrongInStatus(o)) > 0 }) {
			return errIdle
		}
		r.manager.Stop()
		r.removeAnswerFiles()
		backup := r.Backup()
		r.earlierNamespaces = append(r.earlierNamespaces, r.StampOf(r.guestCluster(), "").NamespaceUID)
		r.World = r.Successor()
		r.oracle.MoveTo(r.World)
		if r.Restore(backup, how...); len(how) == 0 {
			// Git does not have the Secret of the administrator, so people save it.
			r.Restore(slices.DeleteFunc(backup, func(o client.Object) bool { return o.GetName() != v1alpha1.AdministratorSecretName(r.name) }), world.AsVelero)
		}
		r.WatchGuestCluster(r.name, r.history.addVersion)
		r.startManager()
		return r.editHosts(func(spec *v1alpha1.HostClusterSpec) {
			spec.Adoptable = append(slices.DeleteFunc(spec.Adoptable, func(a v1alpha1.Adoptable) bool { return a.Name == "restore" }), v1alpha1.Adoptable{
				Name: "restore", Type: v1alpha1.AdoptablePrevious, Namespaces: []string{r.Namespace},
				Previous: &v1alpha1.PreviousObjects{NamespaceUIDs: r.earlierNamespaces},
			})
		})
	}
}
