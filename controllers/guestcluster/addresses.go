package guestcluster

import (
	"context"
	"fmt"
	"net/netip"
	"slices"
	"strings"

	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"guestclustering.io/operator/api/v1alpha1"
	"guestclustering.io/operator/controllers/hostref"
	"guestclustering.io/operator/pkg/desired"
	"guestclustering.io/operator/pkg/hostagent"
	"guestclustering.io/operator/pkg/hyperv"
	"guestclustering.io/operator/pkg/plan"
)

// macs are the MAC addresses for the adapters that have none in the status.
type macs struct {
	ranges []hyperv.MACRange
	// reserved has the addresses by member and adapter, with a slash between them. One is missing if the ranges are used up.
	reserved map[string]hyperv.MAC
}

// of returns the address that is reserved for an adapter.
func (m macs) of(adapter string) (hyperv.MAC, error) {
	mac, ok := m.reserved[adapter]
	if !ok {
		return 0, fmt.Errorf("%w: no MAC address is free for %s", hostagent.Capacity, adapter)
	}
	return mac, nil
}

// reserveMACs reserves an address for each adapter that lacks one. The same adapter gets the same address again.
func (r *Reconciler) reserveMACs(ctx context.Context, gc *v1alpha1.GuestCluster, hosts hostref.Hosts) (macs, error) {
	adapters := desired.AdaptersWithoutMAC(gc)
	if len(adapters) == 0 || !hosts.Readable() {
		return macs{}, nil
	}
	// The guest cluster may have named another host cluster before.
	r.Resolver.Pool.ReleaseMACs(string(gc.UID), gc.Spec.HostClusterRef.Name)
	mayAssign, err := r.mayAssign(ctx, hosts.Object.Name)
	if err != nil {
		return macs{}, err
	}
	out := macs{ranges: rangesOf(hosts.Object), reserved: map[string]hyperv.MAC{}}
	// Host clusters may share networks, so the addresses of all guest clusters count.
	var failure error
	allowed := func(mac hyperv.MAC) bool {
		if failure != nil || !mayAssign(mac) {
			return false
		}
		var recorded bool
		recorded, failure = hostref.IsRecorded(ctx, r.Client, mac)
		return failure == nil && !recorded
	}
	for _, adapter := range adapters {
		if mac, err := hosts.Cluster.ReserveMACIf(string(gc.UID)+"/"+adapter, out.ranges, allowed); err == nil {
			out.reserved[adapter] = mac
		}
	}
	return out, failure
}

// taken are those of the addresses and names that the guest cluster still needs which belong to others.
type taken struct {
	addresses map[netip.Addr]string
	names     *plan.Block
	// intrudes is whether a new host network would bring the guest cluster to addresses of another one.
	intrudes bool
}

func (r *Reconciler) readTaken(ctx context.Context, gc *v1alpha1.GuestCluster, hosts hostref.Hosts) (taken, error) {
	if hosts.Object == nil {
		return taken{}, nil
	}
	own := whereConnected(gc, hosts)
	if !desired.AwaitsAddresses(own) {
		names, err := r.takenNames(ctx, own)
		return taken{names: names}, err
	}
	var all v1alpha1.GuestClusterList
	if err := r.Client.List(ctx, &all, client.MatchingFields{hostref.Field: gc.Spec.HostClusterRef.Name}, client.UnsafeDisableDeepCopy); err != nil {
		return taken{}, fmt.Errorf("listing guest clusters on the same hosts: %w", err)
	}
	for i := range all.Items {
		all.Items[i] = *whereConnected(&all.Items[i], hosts)
	}
	addresses := desired.TakenAddresses(own, all.Items)
	return taken{addresses: addresses, names: desired.TakenNames(own, all.Items), intrudes: own != gc && len(addresses) > 0}, nil
}

func (r *Reconciler) takenNames(ctx context.Context, gc *v1alpha1.GuestCluster) (*plan.Block, error) {
	if !desired.AwaitsNames(gc) {
		return nil, nil
	}
	namesakes, err := hostref.Namesakes(ctx, r.Client, gc)
	return desired.TakenNames(gc, namesakes), err
}

// whereConnected returns a guest cluster without the recorded addresses on networks whose adapters are about to be connected elsewhere. It
// does not have these addresses there yet. It returns gc itself if there is no such network.
func whereConnected(gc *v1alpha1.GuestCluster, hosts hostref.Hosts) *v1alpha1.GuestCluster {
	out := gc
	for _, n := range gc.Spec.Machine.Networks {
		if !reconnects(gc, n, hosts) {
			continue
		}
		out = out.DeepCopy()
		for _, m := range out.Status.Members {
			for i := range m.Networks {
				if m.Networks[i].Name == n.Name {
					m.Networks[i].Addresses = nil
				}
			}
		}
		if n.Purpose != v1alpha1.NetworkPurposeClient {
			continue
		}
		out.Status.AccessPoints = nil
		if f := out.Status.FailoverCluster; f != nil {
			f.Addresses = nil
		}
	}
	return out
}

// reconnects reports whether an existing member is recorded with another switch or VLAN than its host network has.
func reconnects(gc *v1alpha1.GuestCluster, n v1alpha1.MachineNetwork, hosts hostref.Hosts) bool {
	on, known := hosts.Network(n.HostNetwork)
	if !known {
		return false
	}
	var vlan int32
	if on.VLAN != nil {
		vlan = on.VLAN.ID
	}
	differs := func(s v1alpha1.MemberNetworkStatus) bool {
		return s.Name == n.Name && (!strings.EqualFold(s.SwitchName, on.SwitchName) || ptr.Deref(s.VLANID, 0) != vlan)
	}
	return slices.ContainsFunc(gc.Status.Members, func(m v1alpha1.MemberStatus) bool { return m.VMID != "" && slices.ContainsFunc(m.Networks, differs) })
}
