package guestsecrets

import (
	"context"
	"maps"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"guestclustering.io/operator/api/v1alpha1"
)

// secretAge is how long a Secret that was read is used again. Several reconciles often follow each other within a second, and many guest
// clusters use the same accounts. In a large fleet, reconciles are further apart, and the age is agePerGuestCluster for each of them.
const (
	secretAge          = time.Second
	agePerGuestCluster = 10 * time.Millisecond
)

// recentSecrets has the Secrets that were just read. An edit of a spec reads its Secrets again, because its author may have changed both.
type recentSecrets struct {
	mu sync.Mutex
	// requests counts the requests to the API. Unlike the time, it tells which of a request and an edit came first.
	requests int
	secrets  map[client.ObjectKey]recentSecret
	// specs has the latest spec of each guest cluster.
	specs map[string]specVersion
}

type recentSecret struct {
	secret  *corev1.Secret
	request int
	at      time.Time
}

type specVersion struct {
	uid        types.UID
	generation int64
	// lastRequest is the last one before this spec was known.
	lastRequest int
}

// editedAt returns the number of the last request before the spec of a guest cluster was known.
func (r *recentSecrets) editedAt(gc *v1alpha1.GuestCluster) int {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.specs == nil {
		r.specs, r.secrets = map[string]specVersion{}, map[client.ObjectKey]recentSecret{}
	}
	key := client.ObjectKeyFromObject(gc).String()
	if last, known := r.specs[key]; !known || last.uid != gc.UID || last.generation != gc.Generation {
		r.specs[key] = specVersion{gc.UID, gc.Generation, r.requests}
	}
	return r.specs[key].lastRequest
}

func (r *recentSecrets) forget(guestCluster string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	delete(r.specs, guestCluster)
}

// find returns a Secret that was read after an edit. If there is none, it returns the number for a new request.
func (r *recentSecrets) find(key client.ObjectKey, editedAt int, now time.Time) (secret *corev1.Secret, request int) {
	r.mu.Lock()
	defer r.mu.Unlock()
	age := max(secretAge, agePerGuestCluster*time.Duration(len(r.specs)))
	maps.DeleteFunc(r.secrets, func(_ client.ObjectKey, s recentSecret) bool { return now.Sub(s.at) >= age })
	if s := r.secrets[key]; s.request > editedAt {
		return s.secret, 0
	}
	r.requests++
	return nil, r.requests
}

// keep stores the answer to a request, unless a later one was faster. A nil Secret is missing or could not be read.
func (r *recentSecrets) keep(key client.ObjectKey, s recentSecret) {
	r.mu.Lock()
	defer r.mu.Unlock()
	switch {
	case s.request < r.secrets[key].request:
	case s.secret == nil:
		delete(r.secrets, key)
	default:
		r.secrets[key] = s
	}
}

// recentReader reads Secrets for one version of a spec.
type recentReader struct {
	api      client.Reader
	recent   *recentSecrets
	editedAt int
	now      func() time.Time
}

// get returns a Secret, which no one may change.
func (r recentReader) get(ctx context.Context, key client.ObjectKey) (*corev1.Secret, error) {
	now := r.now()
	secret, request := r.recent.find(key, r.editedAt, now)
	if secret != nil {
		return secret, nil
	}
	secret = &corev1.Secret{}
	if err := r.api.Get(ctx, key, secret); err != nil {
		r.recent.keep(key, recentSecret{request: request})
		return nil, err
	}
	r.recent.keep(key, recentSecret{secret, request, now})
	return secret, nil
}
