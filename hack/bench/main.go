// Command bench runs the benchmarks of every package, and merges their results into bench.json: one entry per benchmark, with its
// package, its iterations and its values by unit. It merges those of the budgets into docs/performance.json, too, and from that file
// prints the budgets and updates docs/performance.md. So a run of one benchmark keeps the published figures of the others.
package main

import (
	"bufio"
	"bytes"
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"os/exec"
	"os/signal"
	"regexp"
	"strconv"
	"strings"
)

const output, published = "bench.json", "docs/performance.json"

// ofBudgets matches the names of the benchmarks that have budgets.
const ofBudgets = "(Fleet|Manager|LateStatus|HostFailureInStatus|MemberReading)"

// result is one line of `go test -bench`.
type result struct {
	Package    string `json:"package"`
	Name       string `json:"name"`
	Iterations int64  `json:"iterations"`
	// Values are by unit: ns/op, B/op, allocs/op and those that a benchmark reports itself.
	Values map[string]float64 `json:"values"`
}

func main() {
	only := flag.String("only", "", "`benchmarks` to run: budgets, none, or a regular expression for those of the budgets, such as Fleet; default: all")
	flag.Parse()
	if err := run(*only); err != nil {
		fmt.Fprintln(os.Stderr, "bench:", err)
		os.Exit(1)
	}
}

// run keeps what was measured even if a benchmark fails, because large fleets take long.
func run(only string) error {
	earlier, err := load(output)
	if err != nil {
		return err
	}
	page, err := load(published)
	if err != nil {
		return err
	}
	latest, failure := measure(only)
	all, page := merge(earlier, latest), merge(page, withBudgets(latest))
	if only == "" {
		fmt.Print("\n" + waysToHosts(all) + "\n" + hostFailures(all))
	}
	fmt.Print("\n" + costTable(page).text() + "\n" + budgetTable(page).text())
	return errors.Join(failure, save(output, all), save(published, page), writePage("docs", page))
}

func measure(only string) ([]result, error) {
	packages := []string{"./test/scale", "./test/world", "./pkg/hostagent/session"}
	switch only {
	case "none":
		return nil, nil
	case "":
		only, packages = ".", []string{"./..."}
	case "budgets":
		only = "^Benchmark" + ofBudgets + "$"
	}
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	defer stop()
	var text bytes.Buffer
	cmd := exec.CommandContext(ctx, "go", append([]string{"test", "-vet=off", "-run=^$", "-bench=" + only, "-benchmem", "-timeout=4h"}, packages...)...)
	cmd.Stdout, cmd.Stderr = io.MultiWriter(os.Stdout, &text), os.Stderr
	failure := cmd.Run()
	results, err := parse(&text)
	if err = errors.Join(failure, err); err != nil {
		return results, fmt.Errorf("running the benchmarks: %w", err)
	}
	return results, nil
}

// A name ends with the number of processors if that is more than one.
var benchmark = regexp.MustCompile(`^Benchmark(\S+?)(?:-\d+)?\s+(\d+)\s+(.+)$`)

// parse reads the text output of benchmarks and skips all other lines.
func parse(text io.Reader) ([]result, error) {
	results := []result{}
	pkg := ""
	lines := bufio.NewScanner(text)
	for lines.Scan() {
		if name, ok := strings.CutPrefix(lines.Text(), "pkg: "); ok {
			pkg = name
			continue
		}
		match := benchmark.FindStringSubmatch(lines.Text())
		if match == nil {
			continue
		}
		one, err := parseResult(match)
		if err != nil {
			return nil, fmt.Errorf("line %q: %w", lines.Text(), err)
		}
		one.Package = pkg
		results = append(results, one)
	}
	return results, lines.Err()
}

func parseResult(match []string) (result, error) {
	iterations, err := strconv.ParseInt(match[2], 10, 64)
	if err != nil {
		return result{}, err
	}
	fields := strings.Fields(match[3])
	values := map[string]float64{}
	for i := 0; i+1 < len(fields); i += 2 {
		value, err := strconv.ParseFloat(fields[i], 64)
		if err != nil {
			return result{}, err
		}
		values[fields[i+1]] = value
	}
	return result{Name: match[1], Iterations: iterations, Values: values}, nil
}
