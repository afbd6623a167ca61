package hostref

import (
	"cmp"
	"context"
	"fmt"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"guestclustering.io/operator/api/v1alpha1"
	"guestclustering.io/operator/pkg/hostpool"
	"guestclustering.io/operator/pkg/hyperv"
)

// NameOf returns the name of the host cluster that an object refers to. It is empty for kinds without such a reference.
func NameOf(obj client.Object) string {
	switch o := obj.(type) {
	case *v1alpha1.GuestCluster:
		return o.Spec.HostClusterRef.Name
	case *v1alpha1.SharedDisk:
		return o.Spec.HostClusterRef.Name
	case *v1alpha1.AntiAffinityGroup:
		return o.Spec.HostClusterRef.Name
	default:
		return ""
	}
}

// SetupIndexes registers the indexes of all kinds that refer to a host cluster, such as Field.
func SetupIndexes(ctx context.Context, mgr ctrl.Manager) error {
	for _, obj := range []client.Object{&v1alpha1.GuestCluster{}, &v1alpha1.SharedDisk{}, &v1alpha1.AntiAffinityGroup{}} {
		err := mgr.GetFieldIndexer().IndexField(ctx, obj, Field, func(o client.Object) []string { return []string{NameOf(o)} })
		if meta.IsNoMatchError(err) {
			return fmt.Errorf("the CRDs are missing in this Kubernetes cluster: install the chart guestclustering-crds, or apply config/crd (%w)", err)
		}
		if err := cmp.Or(err, mgr.GetFieldIndexer().IndexField(ctx, obj, fieldNamed, namedBy)); err != nil {
			return fmt.Errorf("indexing %T: %w", obj, err)
		}
	}
	for field, values := range map[string]client.IndexerFunc{fieldMembers: memberNames, fieldMACs: recordedMACs} {
		if err := mgr.GetFieldIndexer().IndexField(ctx, &v1alpha1.GuestCluster{}, field, values); err != nil {
			return fmt.Errorf("indexing guest clusters by their %s: %w", field, err)
		}
	}
	return nil
}

// InNamespace maps a namespace to the objects of one kind in it. The labels of a namespace decide which host clusters it can use.
func InNamespace(c client.Reader, kind client.ObjectList) handler.MapFunc {
	return listed(c, kind, func(name string) client.ListOption { return client.InNamespace(name) })
}

// On maps a host cluster to the objects of one kind that refer to it.
func On(c client.Reader, kind client.ObjectList) handler.MapFunc {
	return listed(c, kind, func(name string) client.ListOption { return client.MatchingFields{Field: name} })
}

// listed maps an object to the objects of one kind that an option with its name selects.
func listed(c client.Reader, kind client.ObjectList, option func(name string) client.ListOption) handler.MapFunc {
	return func(ctx context.Context, of client.Object) []reconcile.Request {
		list, _ := kind.DeepCopyObject().(client.ObjectList)
		// An error means that the cache has not started or has stopped. Then there is nothing to reconcile.
		if err := c.List(ctx, list, option(of.GetName()), client.UnsafeDisableDeepCopy); err != nil {
			return nil
		}
		var out []reconcile.Request
		// Every item of a list is an object.
		_ = meta.EachListItem(list, func(item runtime.Object) error {
			obj, _ := item.(client.Object)
			out = append(out, reconcile.Request{NamespacedName: client.ObjectKeyFromObject(obj)})
			return nil
		})
		return out
	}
}

// Requests converts the items of a list into requests.
func Requests[T any, P interface {
	*T
	client.Object
}](items []T) []reconcile.Request {
	out := make([]reconcile.Request, len(items))
	for i := range items {
		out[i] = reconcile.Request{NamespacedName: client.ObjectKeyFromObject(P(&items[i]))}
	}
	return out
}

// Change reports what changed on a host cluster.
type Change = hostpool.Change

// Named returns the metadata of a cluster-scoped object with this name.
func Named(name string) metav1.ObjectMeta { return metav1.ObjectMeta{Name: name} }

// RequestFor returns the request for the object that a stamp names.
func RequestFor(stamp hyperv.Stamp) reconcile.Request {
	return reconcile.Request{NamespacedName: client.ObjectKey{Namespace: stamp.Namespace, Name: stamp.Name}}
}
