package gate

import (
	"context"
	"fmt"
	"slices"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"guestclustering.io/operator/api/v1alpha1"
	"guestclustering.io/operator/internal/step"
	"guestclustering.io/operator/pkg/plan"
)

// touchable returns the guest clusters whose members the steps of an object may touch: a guest cluster itself, or else those of the object's
// namespace. That list can be long, so the steps that every new guest cluster causes do without it.
func (g *Gate) touchable(ctx context.Context, r Request) ([]v1alpha1.GuestCluster, error) {
	if len(r.Steps) == 0 {
		return nil, nil
	}
	switch actor := r.Object.(type) {
	case *v1alpha1.GuestCluster:
		own := *actor
		own.Status.Maintenance = r.Maintenance
		return []v1alpha1.GuestCluster{own}, nil
	case *v1alpha1.SharedDisk:
		if actor.Status.DiskIdentifier == "" && actor.DeletionTimestamp.IsZero() && areAll(r.Steps, step.CreateDisk) {
			return nil, nil
		}
	case *v1alpha1.AntiAffinityGroup:
		if named, err := g.namedBy(ctx, actor); err != nil || onlyLabelsMembersOf(named, r) {
			return named, err
		}
	}
	var list v1alpha1.GuestClusterList
	if err := g.client.List(ctx, &list, client.InNamespace(r.Object.GetNamespace()), client.UnsafeDisableDeepCopy); err != nil {
		return nil, fmt.Errorf("listing guest clusters: %w", err)
	}
	return list.Items, nil
}

func areAll(steps []plan.Step, kind step.Kind) bool {
	return !slices.ContainsFunc(steps, func(s plan.Step) bool { return s.Kind != kind })
}

// namedBy returns those guest clusters of a group that exist.
func (g *Gate) namedBy(ctx context.Context, group *v1alpha1.AntiAffinityGroup) ([]v1alpha1.GuestCluster, error) {
	var named []v1alpha1.GuestCluster
	for _, ref := range group.Spec.GuestClusters {
		var gc v1alpha1.GuestCluster
		err := g.client.Get(ctx, client.ObjectKey{Namespace: group.Namespace, Name: ref.Name}, &gc, client.UnsafeDisableDeepCopy)
		if client.IgnoreNotFound(err) != nil {
			return nil, fmt.Errorf("reading GuestCluster %s: %w", ref.Name, err)
		}
		if err == nil {
			named = append(named, gc)
		}
	}
	return named, nil
}

// onlyLabelsMembersOf reports whether all steps set class names, and only of VMs that are provably members of these guest clusters.
func onlyLabelsMembersOf(guestClusters []v1alpha1.GuestCluster, r Request) bool {
	f := facts{guestClusters: guestClusters}
	f.seen, _ = r.Hosts.Cluster.Snapshot()
	touchesOthers := func(s plan.Step) bool {
		return slices.ContainsFunc(s.Touches.VMs, func(id string) bool { return f.ownerOf(id) == nil })
	}
	return areAll(r.Steps, step.SetClassName) && !slices.ContainsFunc(r.Steps, touchesOthers)
}
