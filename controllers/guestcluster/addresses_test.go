package guestcluster

import (
	"context"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/manager"

	"guestclustering.io/operator/api/v1alpha1"
	"guestclustering.io/operator/controllers/hostref"
	"guestclustering.io/operator/pkg/hostagent"
	"guestclustering.io/operator/pkg/hostpool"
	"guestclustering.io/operator/pkg/hyperv"
)

// silent is a driver whose hosts never answer.
type silent struct{}

func (silent) Open(_ context.Context, target hostagent.Target) (hostagent.Agent, error) {
	return nil, &hostagent.Error{Class: hostagent.Unreachable, Op: "open", Target: target}
}

// indexer is a manager that adds its indexes to a fake client.
type indexer struct {
	manager.Manager
	objects *fake.ClientBuilder
}

func (m indexer) GetFieldIndexer() client.FieldIndexer { return m }

func (m indexer) IndexField(_ context.Context, kind client.Object, field string, values client.IndexerFunc) error {
	m.objects.WithIndex(kind, field, values)
	return nil
}

// Two HostClusters may share a network and, by mistake, a range of MAC addresses.
func TestAddressesOfOtherHostClusters(t *testing.T) {
	scheme := runtime.NewScheme()
	if err := v1alpha1.AddToScheme(scheme); err != nil {
		t.Fatal(err)
	}
	elsewhere := &v1alpha1.GuestCluster{ObjectMeta: metav1.ObjectMeta{Namespace: "other", Name: "web"}}
	elsewhere.Spec.HostClusterRef.Name = "rack2"
	elsewhere.Status.Members = []v1alpha1.MemberStatus{{Name: "WEB-1", Networks: []v1alpha1.MemberNetworkStatus{{Name: "client", MACAddress: "02-A1-01-00-00-00"}}}}

	pool := hostpool.New(t.Context(), clock.RealClock{}, func(hostpool.Change) {})
	defer pool.Close()
	hosts := hostref.Hosts{Object: &v1alpha1.HostCluster{}, Cluster: pool.Set("rack1", hostpool.Config{Driver: silent{}, PollInterval: hostref.PendingDelay})}
	hosts.Seen = &hyperv.Snapshot{Cluster: &hyperv.Cluster{}}
	hosts.Object.Spec.MACAddressRanges = []v1alpha1.MACAddressRange{{Name: "a", First: "02-A1-01-00-00-00", Last: "02-A1-01-00-FF-FF"}}
	own := &v1alpha1.GuestCluster{ObjectMeta: metav1.ObjectMeta{Namespace: "payments", Name: "sql"}}
	own.Spec.HostClusterRef.Name = "rack1"
	own.Spec.Members.Count = new(int32(2))
	own.Spec.Machine.Networks = []v1alpha1.MachineNetwork{{Name: "client"}}

	objects := fake.NewClientBuilder().WithScheme(scheme).WithObjects(elsewhere, own)
	if err := hostref.SetupIndexes(t.Context(), indexer{objects: objects}); err != nil {
		t.Fatal(err)
	}
	r := &Reconciler{Resolver: hostref.Resolver{Pool: pool}, Client: objects.Build()}
	macs, err := r.reserveMACs(t.Context(), own, hosts)
	if err != nil {
		t.Fatal(err)
	}
	if mac, err := macs.of("SQL-1/client"); err != nil || mac.Dashed() != "02-A1-01-00-00-01" {
		t.Errorf("the first adapter gets %s, %v; want the first address that no other guest cluster has", mac.Dashed(), err)
	}
}
