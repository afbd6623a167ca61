package gate

import (
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/controller/priorityqueue"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"guestclustering.io/operator/api/v1alpha1"
)

func TestAnObjectWithANewReadingPassesTheOthers(t *testing.T) {
	queue := priorityqueue.New[reconcile.Request]("")
	defer queue.ShutDown()
	e := New(nil, nil, clock.RealClock{}).Entrance(nil)
	if err := e.Source().Start(t.Context(), queue); err != nil {
		t.Fatal(err)
	}
	named := func(name string) *state {
		return e.stateOf(&v1alpha1.GuestCluster{ObjectMeta: metav1.ObjectMeta{Name: name}})
	}
	named("early").wake()
	named("late").read = &reading{}
	named("late").wake()
	if queue.Len() != 2 {
		t.Fatalf("%d objects are queued, want 2", queue.Len())
	}
	if first, _ := queue.Get(); first.Name != "late" {
		t.Errorf("%s comes first", first.Name)
	}
}
