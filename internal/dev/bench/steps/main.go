// Steps measures raftdiag scan, judge and merge beside raftdiag analyze on generated logs
// of a large cluster:
//
//	go run ./internal/dev/bench/steps -size 2000000000 -groups 100000 -cells 7
//
// Each cell is three nodes. It prints the CPU time of all processes, since seconds on a
// wall clock depend on what else the machine does, and compares the two reports.
package main

import (
	"bytes"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"time"

	"github.com/raftdiag/raftdiag/internal/dev/bench/peak"
	"github.com/raftdiag/raftdiag/internal/dev/workload"
	"github.com/raftdiag/raftdiag/model"
)

func main() {
	if err := measure(); err != nil {
		fmt.Fprintf(os.Stderr, "steps: %v\n", err)
		os.Exit(1)
	}
}

func measure() (err error) {
	size := flag.Int64("size", 500e6, "`bytes` of all logs")
	groups := flag.Int("groups", 100000, "Raft `groups` of the cluster")
	cells := flag.Int("cells", 7, "`cells` of three nodes")
	parts := flag.Int("parts", 16, "`parts` of the groups")
	bin := flag.String("bin", "bin/raftdiag", "the raftdiag `binary`")
	jobs := flag.Int("jobs", 1, "processors for each process")
	runs := flag.Int("runs", 1, "`runs` of both ways, in turn")
	dir := flag.String("dir", "", "a `directory` for the logs (default a temporary one)")
	flag.Parse()

	if *dir == "" {
		if *dir, err = os.MkdirTemp("", "raftdiag-steps-"); err != nil {
			return err
		}
		defer func() { err = errors.Join(err, os.RemoveAll(*dir)) }()
	}

	config := workload.Config{Size: *size, Cells: *cells, Groups: *groups / *cells}
	logs, stats, err := workload.WriteFiles(config, filepath.Join(*dir, "logs"))
	if err != nil {
		return err
	}

	fmt.Printf("%d logs, %.2f GB, %d lines, %d groups\n", len(logs), float64(stats.Bytes)/1e9, stats.Lines, *groups / *cells * *cells)
	m := &meter{bin: *bin, bytes: float64(stats.Bytes)}
	n := strconv.Itoa(*jobs)
	for range *runs {
		whole, merged := filepath.Join(*dir, "whole.json"), filepath.Join(*dir, "merged.json")
		if err := m.run("analyze", append([]string{"analyze", "-q", "--jobs", n, "-o", "json=" + whole}, logs...)...); err != nil {
			return err
		}

		scan := filepath.Join(*dir, "scan")
		if err := os.RemoveAll(scan); err != nil {
			return err
		}

		for _, log := range logs {
			if err := m.run("scan", "scan", "-q", "--jobs", n, "--parts", strconv.Itoa(*parts), "-o", scan, log); err != nil {
				return err
			}
		}

		merge := []string{"merge", "-q", "--jobs", n, "-o", "json=" + merged}
		for k := range *parts {
			part := filepath.Join(*dir, "part-"+strconv.Itoa(k))
			if err := m.run("judge", "judge", scan, "--jobs", n, "--part", strconv.Itoa(k), "-o", part); err != nil {
				return err
			}
			merge = append(merge, part)
		}

		if err := m.run("merge", merge...); err != nil {
			return err
		}
		if err := compare(whole, merged); err != nil {
			return err
		}
		fmt.Printf("events: %.1f %% of the logs' size\n", 100*float64(sizeOf(scan))/m.bytes)
	}

	m.print(*runs)
	return nil
}

type meter struct {
	bin   string
	bytes float64
	order []string
	cpu   map[string]time.Duration
	peak  map[string]int64
}

// run runs a command and adds its CPU time to that of its step.
func (m *meter) run(step string, args ...string) error {
	cmd := exec.Command(m.bin, args...)
	var errs bytes.Buffer
	cmd.Stderr = &errs
	resident, err := peak.Run(cmd)
	if err != nil {
		exit := (*exec.ExitError)(nil)
		if !errors.As(err, &exit) || exit.ExitCode() > 3 { // up to 3 they are verdicts
			return fmt.Errorf("%s: %w\n%s", step, err, errs.String())
		}
	}

	if m.cpu == nil {
		m.cpu, m.peak = map[string]time.Duration{}, map[string]int64{}
	}
	if _, ok := m.cpu[step]; !ok {
		m.order = append(m.order, step)
	}

	m.cpu[step] += cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime()
	m.peak[step] = max(m.peak[step], resident)
	return nil
}

func (m *meter) print(runs int) {
	var divided time.Duration
	for _, step := range m.order {
		if step != "analyze" {
			divided += m.cpu[step]
		}
		fmt.Printf("%-8s %7.1f s of CPU, %6.0f MB/s, at most %d MiB\n", step, m.cpu[step].Seconds()/float64(runs), m.speed(m.cpu[step], runs), m.peak[step]>>20)
	}
	fmt.Printf("all three steps: %.1f s of CPU, %.0f MB/s, %.2f of analyze, %.2f core-hours for a terabyte\n", divided.Seconds()/float64(runs), m.speed(divided, runs),
		m.cpu["analyze"].Seconds()/divided.Seconds(), 1e12/m.bytes*divided.Seconds()/float64(runs)/3600)
}

func (m *meter) speed(cpu time.Duration, runs int) float64 {
	return m.bytes * float64(runs) / 1e6 / cpu.Seconds()
}

// compare checks that two reports are equal, and summarises them.
func compare(whole, merged string) error {
	a, err := os.ReadFile(whole)
	if err != nil {
		return err
	}

	b, err := os.ReadFile(merged)
	if err != nil {
		return err
	}

	var r model.Report
	if err := json.Unmarshal(b, &r); err != nil {
		return err
	}

	verdicts := map[model.RunVerdict]int{model.Healthy: len(r.HealthyGroups)}
	for _, g := range r.Groups {
		verdicts[g.Verdict]++
	}

	if !bytes.Equal(a, b) {
		return fmt.Errorf("the reports differ: %d and %d bytes", len(a), len(b))
	}

	fmt.Printf("the reports are equal, %d bytes; groups by verdict: %v\n", len(a), verdicts)
	return nil
}

func sizeOf(dir string) (sum int64) {
	entries, _ := os.ReadDir(dir)
	for _, e := range entries {
		if info, err := e.Info(); err == nil {
			sum += info.Size()
		}
	}
	return sum
}
