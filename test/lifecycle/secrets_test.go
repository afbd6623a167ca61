package lifecycle_test

import (
	"bytes"
	"context"
	"encoding/base64"
	"encoding/binary"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"log/slog"
	"maps"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"unicode/utf16"

	"github.com/go-logr/logr"
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/watch"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"guestclustering.io/operator/api/v1alpha1"
	"guestclustering.io/operator/pkg/hypervsim"
)

// logbook has the complete log of a site's managers, at the highest verbosity.
type logbook struct {
	mu   sync.Mutex
	text bytes.Buffer
}

func (l *logbook) Write(line []byte) (int, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.text.Write(line)
}

func (l *logbook) String() string {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.text.String()
}

func (l *logbook) logger() logr.Logger {
	return logr.FromSlogHandler(slog.NewTextHandler(l, &slog.HandlerOptions{Level: slog.Level(-100)}))
}

// keyring has all values that were ever in a Secret of a namespace, except user names. A Secret may be deleted with its owner
// before a site ends.
type keyring struct {
	watch watch.Interface
	done  chan struct{}
	// secrets has the values by Secret and key.
	secrets map[string]string
}

func newKeyring(ctx context.Context, namespace string) *keyring {
	GinkgoHelper()
	w, err := c.Watch(ctx, &corev1.SecretList{}, client.InNamespace(namespace))
	Expect(err).NotTo(HaveOccurred())
	k := &keyring{watch: w, done: make(chan struct{}), secrets: map[string]string{}}
	go func() {
		defer close(k.done)
		for event := range w.ResultChan() {
			if secret, ok := event.Object.(*corev1.Secret); ok {
				k.take(secret)
			}
		}
	}()
	return k
}

func (k *keyring) take(secret *corev1.Secret) {
	for key, value := range secret.Data {
		if key != "username" {
			k.secrets[secret.Name+" "+key+" "+secret.ResourceVersion] = string(value)
		}
	}
}

// all stops collecting and returns all values.
func (k *keyring) all() map[string]string {
	k.watch.Stop()
	<-k.done
	return k.secrets
}

// disguises returns the forms in which a text can contain a secret: as it is, and as base64 of UTF-8 or UTF-16 at any offset.
func disguises(secret string) []string {
	out := []string{secret}
	for _, raw := range [][]byte{[]byte(secret), wide(secret)} {
		for offset := range 3 {
			encoded := base64.StdEncoding.EncodeToString(append(make([]byte, offset), raw...))
			// The characters at both ends also encode bits of the adjacent text.
			out = append(out, encoded[(8*offset+5)/6:8*(offset+len(raw))/6])
		}
	}
	return out
}

// wide encodes a text in UTF-16, as PowerShell and answer files do.
func wide(text string) []byte {
	var out []byte
	for _, unit := range utf16.Encode([]rune(text)) {
		out = binary.LittleEndian.AppendUint16(out, unit)
	}
	return out
}

// dumpLine matches a line of a hex dump. At high log levels, client-go writes binary requests and answers that way.
var dumpLine = regexp.MustCompile(`  ((?:[0-9a-f]{2} +)+)\|`)

// dumped returns the contents of all hex dumps in a text.
func dumped(text string) string {
	var out []byte
	for line := range strings.Lines(text) {
		if !strings.Contains(line, "  |") {
			continue
		}
		for _, found := range dumpLine.FindAllStringSubmatch(line, -1) {
			out, _ = hex.AppendDecode(out, []byte(strings.ReplaceAll(found[1], " ", ""))) // The pattern allows only pairs of digits.
		}
	}
	return string(out)
}

// given returns the name of a secret that a text contains in any form.
func given(away map[string]string, text string) (name string, found bool) {
	text += dumped(text)
	for name, secret := range away {
		for _, form := range disguises(secret) {
			if strings.Contains(text, form) {
				return name, true
			}
		}
	}
	return "", false
}

func TestSecretsAreFound(t *testing.T) {
	for name, tc := range map[string]struct {
		text string
		want bool
	}{
		"as it is":                   {"password=Join-the-domain-1;", true},
		"as a Secret has it":         {base64.StdEncoding.EncodeToString([]byte("Join-the-domain-1")), true},
		"within a logon's header":    {base64.StdEncoding.EncodeToString([]byte("join:Join-the-domain-1")), true},
		"as an answer file has it":   {base64.StdEncoding.EncodeToString(wide("Join-the-domain-1AdministratorPassword")), true},
		"within an encoded command":  {base64.StdEncoding.EncodeToString(wide("$p = 'Join-the-domain-1'")), true},
		"in a hex dump in a log":     {fmt.Sprintf("body=%q", hex.Dump([]byte("password\x12Join-the-domain-1"))), true},
		"another one":                {"Join-the-domain-2", false},
		"another one, as base64":     {base64.StdEncoding.EncodeToString([]byte("Form-the-cluster-1")), false},
		"a mark instead of a secret": {"[secret 0a1b2c3d]", false},
	} {
		t.Run(name, func(t *testing.T) {
			if _, found := given(map[string]string{"corp-join": "Join-the-domain-1"}, tc.text); found != tc.want {
				t.Errorf("found %v in %q", found, tc.text)
			}
		})
	}
}

// checkSecrets checks that the values in the namespace's Secrets are nowhere else: not in the journal, the managers' log, an event
// or an object, and not in a file on the hosts or in the VMs. The managers must have stopped.
func (s *site) checkSecrets(ctx context.Context, journal []hypervsim.Entry) {
	GinkgoHelper()
	secrets := s.keys.all()
	if len(secrets) == 0 {
		return
	}
	for where, text := range s.writings(ctx, journal) {
		if name, found := given(secrets, text); found {
			Fail(fmt.Sprintf("%s contains Secret %s", where, name))
		}
	}
}

// writings returns all text about the site, by its location. It omits the disks of VMs that have not completed Windows Setup, which
// still needs the answer file.
func (s *site) writings(ctx context.Context, journal []hypervsim.Entry) map[string]string {
	GinkgoHelper()
	out, objects := s.world.Texts(), s.objects(ctx)
	maps.DeleteFunc(out, func(where, _ string) bool {
		return slices.ContainsFunc(objects, func(o client.Object) bool { return isSettingUp(o, where) })
	})
	write := func(where string, what any) {
		encoded, err := json.Marshal(what)
		Expect(err).NotTo(HaveOccurred())
		out[where] = string(encoded)
	}
	out["the managers' log"] = s.log.String()
	write("the journal", journal)
	write("the state of the world", s.world.State())
	for _, o := range objects {
		write(fmt.Sprintf("%T %s", o, o.GetName()), o)
	}
	for _, which := range [][]client.ListOption{
		{client.InNamespace(s.namespace)},
		{client.InNamespace(metav1.NamespaceDefault), client.MatchingFields{"involvedObject.name": s.hostCluster}},
	} {
		var events corev1.EventList
		Expect(c.List(ctx, &events, which...)).To(Succeed())
		for _, e := range events.Items {
			write("event "+e.Name, e)
		}
	}
	return out
}

// isSettingUp reports whether a location is on the disk of a member that is still running Windows Setup.
func isSettingUp(o client.Object, where string) bool {
	gc, ok := o.(*v1alpha1.GuestCluster)
	return ok && slices.ContainsFunc(gc.Status.Members, func(m v1alpha1.MemberStatus) bool {
		return m.SetUp != v1alpha1.SetUpComplete && strings.HasPrefix(where, m.OSDisk+" ")
	})
}
