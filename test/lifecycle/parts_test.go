package lifecycle_test

import (
	"os"
	"os/exec"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/onsi/ginkgo/v2/types"
)

// parts are the files whose specs run in processes of their own, at the same time as the others. Most specs wait for something most of the
// time.
var parts = [][]string{
	{"/guestfaults_", "/accounts_", "/disturbed_"},
	{"/failovercluster_", "/guestnetwork_", "/deletion_", "/disks_", "/drift_", "/hosts_"},
	{"/applications_", "/roles_", "/scaleoutfileserver_", "/services_", "/sqlserver_", "/webservers_", "/workgroup_", "/stuck_"},
}

// These environment variables have the index of a process's part, and the path of a kubeconfig for the control plane.
const (
	partVariable       = "LIFECYCLE_PART"
	kubeconfigVariable = "LIFECYCLE_KUBECONFIG"
)

// share limits the suite to the specs of this process, and starts one for each of the parts. The returned function waits for them. If
// someone selects specs, all of them run here. So they do with -powershell, where one site keeps two cores busy.
func share(t *testing.T, suite *types.SuiteConfig, kubeconfig string) (wait func()) {
	t.Helper()
	if part := os.Getenv(partVariable); part != "" {
		i, err := strconv.Atoi(part)
		if err != nil || i < 0 || i >= len(parts) {
			t.Fatalf("%s must be less than %d, not %s", partVariable, len(parts), part)
		}
		suite.FocusFiles = parts[i]
		return func() {}
	}
	if len(suite.FocusStrings)+len(suite.FocusFiles)+len(suite.SkipStrings)+len(suite.SkipFiles) > 0 || suite.LabelFilter != "" || engine != "" {
		return func() {}
	}
	suite.SkipFiles = slices.Concat(parts...)
	var waits []func()
	for i := range parts {
		waits = append(waits, start(t, i, kubeconfig))
	}
	return func() {
		for _, wait := range waits {
			wait()
		}
	}
}

// start runs the specs of a part. The returned function waits for them and reports a failure.
func start(t *testing.T, part int, kubeconfig string) (wait func()) {
	t.Helper()
	own := slices.DeleteFunc(slices.Clone(os.Args[1:]), func(flag string) bool {
		return !strings.HasPrefix(flag, "-test.timeout") && !strings.HasPrefix(flag, "-german") && !strings.HasPrefix(flag, "-every-step")
	})
	process := exec.CommandContext(t.Context(), os.Args[0], append(own, "-test.run=^TestLifecycle$")...) //nolint:gosec // it is this test
	process.Env = append(os.Environ(), partVariable+"="+strconv.Itoa(part), kubeconfigVariable+"="+kubeconfig)
	var output strings.Builder
	process.Stdout, process.Stderr = &output, &output
	if err := process.Start(); err != nil {
		t.Fatal(err)
	}
	return func() {
		if err := process.Wait(); err != nil {
			t.Errorf("part %d failed: %v\n%s", part, err, output.String())
		}
	}
}
