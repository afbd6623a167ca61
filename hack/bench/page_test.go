package main

import (
	"encoding/xml"
	"os"
	"path/filepath"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
)

func small() measured {
	return measured{
		{Name: "Fleet/10", Values: map[string]float64{"s/ready": 600, "s/bound": 500, "most-writes/gc": 18, "writes/poll": 0}},
		{Name: "Manager/current/10", Values: map[string]float64{"cpu-ms/gc": 400, "peak-MiB": 60}},
	}
}

func TestABudgetIsNotMeasuredUntilItsSizeHasRun(t *testing.T) {
	g := NewWithT(t)
	g.Expect(budgetTable(small())).To(ContainElements(
		[]string{"Status writes until ready", "17", "18 (over)"}, []string{"Kubernetes writes per poll", "0", "0"},
		[]string{"Processor time each, 1,000 ÷ 10", "1.5", "not measured"}, []string{"1,000 ready ÷ lower bound", "1.3", "not measured"},
		[]string{"Peak MiB with 1,000", "256", "not measured"}, []string{"Reconciles per poll", "0", "not measured"},
	))
	merged := merge(small(), []result{
		{Name: "Fleet/10", Values: map[string]float64{"most-writes/gc": 15}},
		{Name: "Fleet/1000", Values: map[string]float64{"s/ready": 1200, "s/bound": 1000, "most-writes/gc": 16}},
		{Name: "Manager/current/1000", Values: map[string]float64{"cpu-ms/gc": 500}},
	})
	g.Expect(budgetTable(merged)).To(ContainElements(
		[]string{"Status writes until ready", "17", "16"}, []string{"Processor time each, 1,000 ÷ 10", "1.5", "1.25"}, []string{"1,000 ready ÷ lower bound", "1.3", "1.2"},
	))
}

func TestResultsAreKeptBetweenRuns(t *testing.T) {
	g, file := NewWithT(t), filepath.Join(t.TempDir(), output)
	g.Expect(load(file)).To(BeEmpty())
	g.Expect(save(file, small())).To(Succeed())
	g.Expect(load(file)).To(BeEquivalentTo(small()))
}

func TestOnlyResultsWithBudgetsArePublished(t *testing.T) {
	NewWithT(t).Expect(withBudgets(append(small(), result{Name: "HostLoss"}, result{Name: "FleetOfOthers"}))).To(BeEquivalentTo(small()))
}

func TestThePageChangesOnlyBetweenItsMarkers(t *testing.T) {
	g, folder := NewWithT(t), t.TempDir()
	file := filepath.Join(folder, "performance.md")
	g.Expect(os.WriteFile(file, []byte("first\n<!-- budgets -->\nstale\n<!-- /budgets -->\nsecond\n<!-- costs -->\n<!-- /costs -->\nthird\n"), 0o644)).To(Succeed())
	m := append(small(), result{Name: "Manager/old/100", Values: map[string]float64{"peak-MiB": 1500}})
	g.Expect(writePage(folder, m)).To(Succeed())
	g.Expect(os.ReadFile(file)).To(And(
		MatchRegexp(`(?s)^first\n.*\nsecond\n.*\nthird\n$`), Not(ContainSubstring("stale")),
		ContainSubstring("|Guest clusters|10|100|\n"), ContainSubstring("|Peak MiB, old|not measured|1500|\n"),
	))
	svg, err := os.ReadFile(filepath.Join(folder, "performance.svg"))
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(xml.Unmarshal(svg, &struct{}{})).To(Succeed())
	g.Expect(strings.Count(string(svg), `<circle cx="35" cy="50"`)).To(Equal(3), "a point for each figure that was measured")
	g.Expect(string(svg)).NotTo(Or(ContainSubstring("NaN"), ContainSubstring("%!")))

	g.Expect(os.WriteFile(file, []byte("no markers\n"), 0o644)).To(Succeed())
	g.Expect(writePage(folder, m)).To(MatchError(ContainSubstring("needs the lines")))
}
