package audit

import (
	"encoding/json"
	"flag"
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	. "github.com/onsi/gomega"

	"guestclustering.io/operator/internal/spelling"
	"guestclustering.io/operator/test/handbuilt"
)

var update = flag.Bool("update", false, "write the files in testdata again")

func text(g GuestCluster, s Style) string {
	var b strings.Builder
	g.Text(&b, s)
	return b.String()
}

func page(t *testing.T, r Report) string {
	var b strings.Builder
	must(t, HTML(&b, r))
	return b.String()
}

// generated matches what the simulator chooses: IDs and MAC addresses.
var generated = regexp.MustCompile(`[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}|\b0[02]155D[0-9A-F]{6}`)

func TestText(t *testing.T) {
	for file, s := range map[string]situation{"messy.txt": {base: handbuilt.Messy}, "hosts-only.txt": {hostsOnly: true}} {
		got := generated.ReplaceAllString(text(s.audit(t), Style{Width: 100}), "...")
		if *update {
			must(t, os.WriteFile("testdata/"+file, []byte(got), 0o600))
		}
		want, err := os.ReadFile("testdata/" + file)
		must(t, err)
		if diff := cmp.Diff(string(want), got); diff != "" {
			t.Errorf("%s (-want +got; -update writes it again):\n%s", file, diff)
		}
	}
}

func TestNamesGiveATerminalNoOrders(t *testing.T) {
	g, audit := NewWithT(t), hostile.audit(t)
	g.Expect(text(audit, Style{Width: 80})).To(And(ContainSubstring(`\x1b[2J`), Not(MatchRegexp("[\x1b\r\t\u202e]|(?m:^ *Get-Pony$)"))))
	g.Expect(text(audit, Style{Width: 80, Colors: true})).To(ContainSubstring("\x1b[33mWARNING\x1b[0m stop-action"))
}

func TestJSONHasTheDocumentedShape(t *testing.T) {
	audit := situation{shape: func(s *shape) { s.Members[1].CheckpointType = "Standard" }, hostsOnly: true}.audit(t)
	audit.Checks = those(audit.Checks, func(c Check) bool {
		return spelling.ContainsFold([]string{"switches", "witness", "checkpoint-type"}, c.ID)
	})
	got, err := json.Marshal(audit)
	docs, docsErr := os.ReadFile("../../docs/reference/audit.md")
	must(t, err, docsErr)
	example := regexp.MustCompile("(?s)```json\n(.*?)```").FindSubmatch(docs)
	g := NewWithT(t)
	g.Expect(generated.ReplaceAll(got, nil)).To(MatchJSON(generated.ReplaceAll(example[1], nil)))
	for _, c := range checks {
		g.Expect(string(docs)).To(ContainSubstring("| `" + c.id + "` |"))
	}
}

func TestThePageHasTheWholeReport(t *testing.T) {
	g := NewWithT(t)
	report := situation{base: handbuilt.Messy, model: func(m *model) { handbuilt.AddTo(m, handbuilt.Tidy(), handbuilt.Neglected()) }}.report(t)
	html := page(t, report)
	if file := os.Getenv("AUDIT_PAGE"); file != "" { // To look at it.
		must(t, os.WriteFile(file, []byte(html), 0o600))
	}
	for _, part := range []string{
		`<a href="#cluster-2">TIDY</a></th><td>no findings</td>`, "Running, node Up<br>VM File Server [prod] A", "no node is left", "The failover cluster stops: it has 0 votes left, and needs 1.",
		"TIDY-FS moves to TIDY-N2.", "On host hv02, for SRV0417:", "Move-ClusterVirtualMachineRole", "With management: Managed, the operator corrects this.", "NEGLECT-N3 was not read", "All nodes are up.",
		`<div class="quiet">SRV0417 and SRV0522 are on the same host, hv02.</div></td>`,
	} {
		g.Expect(strings.Contains(html, part)).To(BeTrue(), "the page lacks %q", part)
	}
	g.Expect(page(t, Report{})).To(ContainSubstring("No guest cluster was found."))
}

func TestThePageIsSelfContainedAndNamesStayText(t *testing.T) {
	g, report := NewWithT(t), hostile.report(t)
	report.HostCluster, report.Notes = hostileName, []string{hostileName}
	html := page(t, report)
	g.Expect(html).To(ContainSubstring("&lt;script&gt;"))
	g.Expect(regexp.MustCompile("(?i)<(script|link|img|iframe)|src=|href=\"[^#]|url\\(|@import|[\x1b\r\u202e]").FindAllString(html, -1)).To(BeEmpty())
}
