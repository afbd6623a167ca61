package guestsecrets

import (
	"context"
	"strconv"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"guestclustering.io/operator/api/v1alpha1"
)

// counter counts the reads of Secrets.
type counter struct {
	client.Reader
	reads int
}

func (c *counter) Get(ctx context.Context, key client.ObjectKey, obj client.Object, opts ...client.GetOption) error {
	c.reads++
	return c.Reader.Get(ctx, key, obj, opts...)
}

func TestSecretsAreReadOncePerSecond(t *testing.T) {
	now := time.Unix(0, 0)
	store := fake.NewClientBuilder().Build()
	reader := &counter{Reader: store}
	r := &Reader{API: reader, Now: func() time.Time { return now }}
	gc := &v1alpha1.GuestCluster{ObjectMeta: metav1.ObjectMeta{Namespace: "payments", Name: "files", UID: "1", Generation: 1}}
	gc.Spec.Machine.Setup.AdministratorSecretRef = &v1alpha1.SecretReference{Name: "corp"}
	expect := func(when, password string, faults, reads int) {
		t.Helper()
		reader.reads = 0
		result, err := r.Read(t.Context(), gc)
		if err != nil {
			t.Fatal(err)
		}
		if got := result.Keys.Administrator.Password.Reveal(); got != password || len(result.Faults) != faults || reader.reads != reads {
			t.Errorf("%s: password %q, %d faults and %d reads; want %q, %d and %d", when, got, len(result.Faults), reader.reads, password, faults, reads)
		}
	}
	expect("missing", "", 1, 1)
	expect("still missing", "", 1, 1)
	secret := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: "payments", Name: "corp", UID: "2"}, Data: map[string][]byte{keyPassword: []byte("first")}}
	if err := store.Create(t.Context(), secret); err != nil {
		t.Fatal(err)
	}
	expect("created", "first", 0, 1)
	secret.Data[keyPassword] = []byte("second")
	if err := store.Update(t.Context(), secret); err != nil {
		t.Fatal(err)
	}
	expect("at the same time", "first", 0, 0)
	gc.Generation = 2
	expect("after an edit of the spec", "second", 0, 1)
	now = now.Add(secretAge)
	expect("later", "second", 0, 1)
}

func TestGuestClustersShareTheReadingOfASecret(t *testing.T) {
	now := time.Unix(0, 0)
	secretIn := func(namespace string) *corev1.Secret {
		return &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: "corp"}, Data: map[string][]byte{keyPassword: []byte(namespace)}}
	}
	reader := &counter{Reader: fake.NewClientBuilder().WithObjects(secretIn("payments"), secretIn("billing")).Build()}
	r := &Reader{API: reader, Now: func() time.Time { return now }}
	for i, wantReads := range []int{3, 2} {
		reader.reads = 0
		for _, key := range [][2]string{{"payments", "files"}, {"payments", "sql"}, {"billing", "files"}} {
			gc := &v1alpha1.GuestCluster{ObjectMeta: metav1.ObjectMeta{Namespace: key[0], Name: key[1], Generation: 1}}
			gc.Spec.Machine.Setup.AdministratorSecretRef = &v1alpha1.SecretReference{Name: "corp"}
			result, err := r.Read(t.Context(), gc)
			if got := result.Keys.Administrator.Password.Reveal(); err != nil || got != gc.Namespace {
				t.Fatalf("%s got the password %q and the error %v", key, got, err)
			}
		}
		// A new guest cluster reads its Secrets itself.
		if reader.reads != wantReads {
			t.Errorf("round %d took %d reads, want %d", i, reader.reads, wantReads)
		}
		now = now.Add(secretAge)
	}
}

func TestALargeFleetUsesASecretLonger(t *testing.T) {
	var recent recentSecrets
	for i := range 1000 {
		recent.editedAt(&v1alpha1.GuestCluster{ObjectMeta: metav1.ObjectMeta{Name: strconv.Itoa(i)}})
	}
	key, began := client.ObjectKey{Name: "corp"}, time.Unix(0, 0)
	_, request := recent.find(key, 0, began)
	recent.keep(key, recentSecret{&corev1.Secret{}, request, began})
	if secret, _ := recent.find(key, 0, began.Add(9*time.Second)); secret == nil {
		t.Error("the Secret is read again after 9 s")
	}
	if secret, _ := recent.find(key, 0, began.Add(10*time.Second)); secret != nil {
		t.Error("the Secret is still used after 10 s")
	}
}
