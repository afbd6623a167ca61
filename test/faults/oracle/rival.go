package oracle

import (
	"slices"

	"guestclustering.io/operator/pkg/hostagent"
	"guestclustering.io/operator/pkg/hypervsim"
)

// RivalDriver is like Driver, for the manager of another Kubernetes cluster whose objects have the same names. That manager must change
// nothing of an object once its namesake in the oracle's world has a stamp, and nothing at all once that has begun to work. So the two
// never act at once. At the end, it must no longer log on to members.
func (o *Oracle) RivalDriver(inner hostagent.Driver) hostagent.Driver {
	return driver{inner, o.beginRivalBatch}
}

// beginRivalBatch returns the function that judges the changes of a rival's batch.
func (o *Oracle) beginRivalBatch(b hostagent.Batch) func(hypervsim.Change) {
	o.mu.Lock()
	defer o.mu.Unlock()
	if b.Changes() || len(logonsOf(b)) > 0 {
		o.changes++
	}
	return func(c hypervsim.Change) {
		o.mu.Lock()
		defer o.mu.Unlock()
		o.judgeRival(change{c, inventoryOf(c.Before), inventoryOf(c.After), o.currentObjects(), ""})
	}
}

// logonsOf returns the calls of a batch that log on to a VM.
func logonsOf(b hostagent.Batch) []hostagent.Call {
	return slices.DeleteFunc(slices.Clone(b.Calls), func(c hostagent.Call) bool {
		_, carries := c.Carried()
		return !carries
	})
}

// judgeRival applies the oracles for a rival's call. The caller holds the lock.
func (o *Oracle) judgeRival(c change) {
	if o.works {
		o.violate("the other manager ran %s, although this one has begun to work", c.Cmdlet)
	}
	for _, t := range c.touches() {
		for key := range c.before.all(kindFolder) {
			s := c.before.stampOf(key)
			if owner := c.objects.withUID(s.UID); owner.Object != nil && s.isNamesake(t.in.stampOf(t.key)) {
				o.violate("%s of the other manager %s, although %s has a stamp", c.Cmdlet, t, owner)
			}
		}
	}
}
