package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"math"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// load returns the results of earlier runs.
func load(file string) ([]result, error) {
	text, err := os.ReadFile(file)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	var results []result
	if err == nil {
		err = json.Unmarshal(text, &results)
	}
	if err != nil {
		return nil, fmt.Errorf("reading the earlier results; delete %s to start again: %w", file, err)
	}
	return results, nil
}

func save(file string, results []result) error {
	encoded, err := json.MarshalIndent(results, "", "  ")
	if err != nil {
		return fmt.Errorf("encoding the results: %w", err)
	}
	return os.WriteFile(file, append(encoded, '\n'), 0o644)
}

// merge replaces the earlier results of the benchmarks that ran again.
func merge(earlier, latest []result) []result {
	kept := slices.DeleteFunc(slices.Clone(earlier), func(e result) bool {
		return slices.ContainsFunc(latest, func(l result) bool { return l.Package == e.Package && l.Name == e.Name })
	})
	return append(kept, latest...)
}

var hasBudget = regexp.MustCompile("^" + ofBudgets + "(/|$)")

// withBudgets returns the results that the page on performance shows.
func withBudgets(results []result) []result {
	return slices.DeleteFunc(slices.Clone(results), func(r result) bool { return !hasBudget.MatchString(r.Name) })
}

// measured looks up figures. A figure that was not measured is NaN, and so is everything that is computed from it.
type measured []result

func (m measured) value(name, unit string) float64 {
	for _, r := range m {
		if v, found := r.Values[unit]; found && r.Name == name {
			return v
		}
	}
	return math.NaN()
}

// The benchmarks that run for each size of a fleet.
const (
	virtualFleet   = "Fleet/"
	managers       = "Manager/"
	currentManager = managers + "current/"
)

func (m measured) at(benchmark string, size int, unit string) float64 {
	return m.value(benchmark+strconv.Itoa(size), unit)
}

// sizes returns those of all fleets that were measured, in ascending order.
func (m measured) sizes() []int {
	var sizes []int
	for _, r := range m {
		size, err := strconv.Atoi(r.Name[strings.LastIndex(r.Name, "/")+1:])
		if err == nil && (strings.HasPrefix(r.Name, virtualFleet) || strings.HasPrefix(r.Name, managers)) {
			sizes = append(sizes, size)
		}
	}
	slices.Sort(sizes)
	return slices.Compact(sizes)
}

// worst returns the highest value of all virtual fleets.
func (m measured) worst(unit string) float64 {
	worst := math.NaN()
	for _, size := range m.sizes() {
		if v := m.at(virtualFleet, size, unit); math.IsNaN(worst) || v > worst {
			worst = v
		}
	}
	return worst
}

// format rounds a figure to three digits, or to a whole number if it has more.
func format(v float64) string {
	switch {
	case math.IsNaN(v):
		return "not measured"
	case v >= 100:
		return strconv.FormatFloat(v, 'f', 0, 64)
	default:
		return strconv.FormatFloat(v, 'g', 3, 64)
	}
}
