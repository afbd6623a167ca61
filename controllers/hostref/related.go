package hostref

import (
	"context"
	"fmt"
	"slices"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"guestclustering.io/operator/api/v1alpha1"
	"guestclustering.io/operator/pkg/desired"
	"guestclustering.io/operator/pkg/hyperv"
)

// fieldNamed is the index of objects by the objects of their namespace that they name.
const fieldNamed = "named"

// fieldMembers is the index of guest clusters by the names of their members.
const fieldMembers = "members"

func memberNames(obj client.Object) []string {
	if gc, ok := obj.(*v1alpha1.GuestCluster); ok {
		return desired.MemberNames(gc)
	}
	return nil
}

// fieldMACs is the index of guest clusters by the MAC addresses in their status.
const fieldMACs = "macs"

func recordedMACs(obj client.Object) []string {
	var macs []string
	if gc, ok := obj.(*v1alpha1.GuestCluster); ok {
		for mac := range desired.UsedMACs([]v1alpha1.GuestCluster{*gc}) {
			macs = append(macs, mac.String())
		}
	}
	return macs
}

// IsRecorded reports whether a guest cluster has a MAC address in its status, in any namespace and on any hosts.
func IsRecorded(ctx context.Context, c client.Reader, mac hyperv.MAC) (bool, error) {
	var list v1alpha1.GuestClusterList
	if err := c.List(ctx, &list, client.MatchingFields{fieldMACs: mac.String()}, client.UnsafeDisableDeepCopy); err != nil {
		return false, fmt.Errorf("listing guest clusters with the MAC address %s: %w", mac, err)
	}
	return len(list.Items) > 0, nil
}

// namedBy returns the SharedDisks in the spec or status of a GuestCluster, or the guest clusters of an AntiAffinityGroup.
func namedBy(obj client.Object) []string {
	var names []string
	switch o := obj.(type) {
	case *v1alpha1.GuestCluster:
		return DiskNames(o)
	case *v1alpha1.AntiAffinityGroup:
		for _, ref := range o.Spec.GuestClusters {
			names = append(names, ref.Name)
		}
	}
	return names
}

// DiskNames returns the names of the SharedDisks in the spec or status of a guest cluster.
func DiskNames(gc *v1alpha1.GuestCluster) []string {
	var names []string
	for i := range gc.Spec.SharedDisks {
		names = append(names, gc.Spec.SharedDisks[i].ObjectName(gc.Name))
	}
	for _, s := range gc.Status.SharedDisks {
		names = append(names, s.SharedDiskName)
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// The following functions return objects that share memory with the cache. No one may change them.

// UsersOfDisk returns the guest clusters that have a SharedDisk in their spec or status.
func UsersOfDisk(ctx context.Context, c client.Reader, disk client.ObjectKey) ([]v1alpha1.GuestCluster, error) {
	var list v1alpha1.GuestClusterList
	err := listNaming(ctx, c, &list, disk)
	return list.Items, err
}

// GroupsOf returns the AntiAffinityGroups that name a guest cluster.
func GroupsOf(ctx context.Context, c client.Reader, guestCluster client.ObjectKey) ([]v1alpha1.AntiAffinityGroup, error) {
	var list v1alpha1.AntiAffinityGroupList
	err := listNaming(ctx, c, &list, guestCluster)
	return list.Items, err
}

func listNaming(ctx context.Context, c client.Reader, list client.ObjectList, named client.ObjectKey) error {
	err := c.List(ctx, list, client.InNamespace(named.Namespace), client.MatchingFields{fieldNamed: named.Name}, client.UnsafeDisableDeepCopy)
	if err != nil {
		return fmt.Errorf("listing the objects that name %s: %w", named, err)
	}
	return nil
}

// Namesakes returns the guest clusters on the same hosts that have a member with the name of one of this guest cluster's, once for each name.
func Namesakes(ctx context.Context, c client.Reader, gc *v1alpha1.GuestCluster) ([]v1alpha1.GuestCluster, error) {
	var found []v1alpha1.GuestCluster
	for _, member := range v1alpha1.MemberNames(gc) {
		var list v1alpha1.GuestClusterList
		if err := c.List(ctx, &list, client.MatchingFields{fieldMembers: member}, client.UnsafeDisableDeepCopy); err != nil {
			return nil, fmt.Errorf("listing guest clusters with a member %s: %w", member, err)
		}
		found = append(found, list.Items...)
	}
	return slices.DeleteFunc(found, func(other v1alpha1.GuestCluster) bool { return other.Spec.HostClusterRef != gc.Spec.HostClusterRef }), nil
}

// GuestClusters returns those guest clusters of a namespace that have one of these names, each once and in the order of their names.
func GuestClusters(ctx context.Context, c client.Reader, namespace string, names ...string) ([]v1alpha1.GuestCluster, error) {
	var found []v1alpha1.GuestCluster
	for _, name := range slices.Compact(slices.Sorted(slices.Values(names))) {
		var gc v1alpha1.GuestCluster
		err := c.Get(ctx, client.ObjectKey{Namespace: namespace, Name: name}, &gc, client.UnsafeDisableDeepCopy)
		if client.IgnoreNotFound(err) != nil {
			return nil, fmt.Errorf("reading guest cluster %s/%s: %w", namespace, name, err)
		}
		if err == nil {
			found = append(found, gc)
		}
	}
	return found, nil
}

// CoveredBy returns the guest clusters that some groups of a namespace name.
func CoveredBy(ctx context.Context, c client.Reader, namespace string, groups ...v1alpha1.AntiAffinityGroup) ([]v1alpha1.GuestCluster, error) {
	var names []string
	for i := range groups {
		names = append(names, namedBy(&groups[i])...)
	}
	return GuestClusters(ctx, c, namespace, names...)
}
