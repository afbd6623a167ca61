// Package guestsecrets reads the Secrets that guest clusters need, and makes those with the passwords of the members' administrators.
package guestsecrets

import (
	"context"
	"time"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"guestclustering.io/operator/api/v1alpha1"
	"guestclustering.io/operator/pkg/desired"
	"guestclustering.io/operator/pkg/guestpool"
	"guestclustering.io/operator/pkg/plan"
)

// Reader reads Secrets by name. It never lists or watches them.
type Reader struct {
	// API reads without the cache, which would list and watch Secrets.
	API client.Reader
	Now func() time.Time

	recent recentSecrets
}

// Result is what the Secrets of a guest cluster have.
type Result struct {
	Keys desired.Keys
	// Faults has a message for each value that is missing or invalid.
	Faults []plan.Block
	// New is a Secret to create, with a password for the members' administrator. It is nil if the spec names a Secret, or the Secret or a member exists.
	New *corev1.Secret

	// versions are the versions of the Secrets, by name.
	versions map[string]guestpool.SecretVersion
}

// Read reads all Secrets of a guest cluster, except those that it has just read for any guest cluster. It reports missing and invalid values,
// and continues. It only returns errors of the API server.
func (r *Reader) Read(ctx context.Context, gc *v1alpha1.GuestCluster) (Result, error) {
	s := r.newReading(gc)
	err := s.all(ctx)
	s.versions = versions(s.read)
	return s.Result, err
}

func (r *Reader) newReading(gc *v1alpha1.GuestCluster) *reading {
	return &reading{reader: recentReader{r.API, &r.recent, r.recent.editedAt(gc), r.Now}, gc: gc, read: map[string]*corev1.Secret{}}
}

// Forget drops what is remembered of a deleted guest cluster.
func (r *Reader) Forget(guestCluster string) { r.recent.forget(guestCluster) }
