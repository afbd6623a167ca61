package lifecycle_test

import (
	"context"
	"flag"
	"log/slog"
	"os"
	"path/filepath"
	"testing"

	"github.com/go-logr/logr"
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"sigs.k8s.io/yaml"

	"guestclustering.io/operator/api/v1alpha1"
	"guestclustering.io/operator/controllers"
	"guestclustering.io/operator/controllers/hostcluster"
	"guestclustering.io/operator/pkg/hypervsim/remoting"
	"guestclustering.io/operator/test/powershell"
)

var throughPowerShell = flag.Bool("powershell", false, "reach all hosts over WinRM, and run the executor there and in the VMs in a real PowerShell")

// engine is the path of the PowerShell on the hosts, or empty if the operator calls the world directly.
var engine string

// usePowerShell gives the hosts of all sites a real PowerShell. It needs seconds to start, so the suite slows down.
func usePowerShell(t *testing.T) {
	t.Helper()
	engine = powershell.Path(t)
	speed, hurry, abreast = 20, 1, 1
	patience, forming = 15*patience, 5*forming
}

// skipInPowerShell skips a spec that cannot run with -powershell.
func skipInPowerShell(reason string) {
	GinkgoHelper()
	if engine != "" {
		Skip(reason)
	}
}

// inner has the cmdlet that makes the change in some named functions. It is empty if the function only sets a property.
var inner = map[string]string{
	"Initialize-SharedDisk": "Initialize-Disk", "Add-SharedDisk": "Add-ClusterDisk", "New-ClusterShare": "New-SmbShare",
	"Start-ClusterValidation": "Test-Cluster", "Disable-PasswordExpiry": "Set-LocalUser",
	"Set-ClusterNetworkRole": "", "Set-ClusterHeartbeat": "", "Add-AntiAffinityClassName": "",
}

// atWorld returns the cmdlet that the world gets when the operator sends one, for faults and effects. It is empty if the world gets none.
func atWorld(sent string) string {
	if cmdlet, ok := inner[sent]; ok && engine != "" {
		return cmdlet
	}
	return sent
}

// serveWinRM starts the WinRM services of the site's hosts, and replaces its driver with one that connects to them.
func (s *site) serveWinRM(ctx context.Context) {
	GinkgoHelper()
	dir, log := GinkgoT().TempDir(), slog.New(logr.ToSlogHandler(s.log.logger()))
	var err error
	s.hosts, err = remoting.Start(ctx, s.world, remoting.Options{HTTPS: "127.0.0.1:0", Directory: dir, PowerShell: engine, Log: log})
	Expect(err).NotTo(HaveOccurred())
	file := func(name string) []byte {
		text, err := os.ReadFile(filepath.Join(dir, name))
		Expect(err).NotTo(HaveOccurred())
		return text
	}
	agent := &v1alpha1.WinRMAgent{Authentication: v1alpha1.AuthenticationNTLM}
	Expect(yaml.Unmarshal(file("hosts.yaml"), &agent.Hosts)).To(Succeed())
	keys := hostcluster.Keys{CABundle: file("ca.crt"), Credentials: map[string][]byte{"username": file("username"), "password": file("password")}}
	driver, _, err := controllers.Drivers(log)(v1alpha1.HostAgent{Type: v1alpha1.AgentWinRM, WinRM: agent}, keys)
	Expect(err).NotTo(HaveOccurred())
	r := &recorder{Driver: driver, now: s.now}
	s.driver, s.sent = r, r.journal
}
