package main

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
)

// A comparison is raftdiag's cost on one input, relative to other programs.
type comparison struct {
	Input  string  `json:"input"`
	Speed  float64 `json:"mb_per_cpu_second"`
	Peak   int64   `json:"peak_bytes,omitempty"`
	Ratios []ratio `json:"ratios"`
}

// A ratio is raftdiag's CPU time divided by that of another program, the median of the runs.
type ratio struct {
	To    string  `json:"to"`
	Value float64 `json:"value"`
}

// tools do a small part of the work on the same files, each with one thread.
var tools = []struct {
	name, program string
	args          func(in input, files []string) []string
}{
	{"DuckDB", "duckdb", func(in input, files []string) []string {
		return []string{"-csv", "-c", "set threads=1; " + in.query("['"+strings.Join(files, "','")+"']")}
	}},
	{"ripgrep", "rg", func(_ input, files []string) []string {
		return append([]string{"--no-config", "-j1", "--include-zero", "-c", "became leader|elected leader|lost leader|connection refused"}, files...)
	}},
	{"wc -l", "wc", func(_ input, files []string) []string { return append([]string{"-l"}, files...) }},
}

// findMissingTools lists the tools that are not installed.
func findMissingTools() (names []string) {
	for _, t := range tools {
		if _, err := exec.LookPath(t.program); err != nil {
			names = append(names, t.name)
		}
	}
	return names
}

// compareInput runs the builds of raftdiag, on one core, and the tools in turn.
func compareInput(ctx context.Context, o options, in input, dir string, stderr io.Writer) (c comparison, err error) {
	fmt.Fprintf(stderr, "bench: %d MB of %s\n", o.size/1e6, in.name)
	defer os.RemoveAll(dir)

	files, size, err := in.write(o, dir)
	if err != nil {
		return c, fmt.Errorf("write the logs: %w", err)
	}

	var turns []*command
	for _, bin := range o.bins {
		args := append([]string{bin, "analyze", "--quiet", "-o", "json=" + filepath.Join(dir, "report.json")}, files...)
		if _, err := os.Stat(filepath.Join(dir, mappingName)); err == nil {
			args = append(args, "--format-file="+filepath.Join(dir, mappingName))
		}
		turns = append(turns, &command{name: filepath.Base(bin), args: args, processors: 1, bytes: size, ok: verdict})
	}

	for _, t := range tools {
		if _, err := exec.LookPath(t.program); err == nil {
			finds := func(code int) bool { return code == 0 || code == 1 && t.program == "rg" } // 1 is its code for no match
			turns = append(turns, &command{name: t.name, args: append([]string{t.program}, t.args(in, files)...), bytes: size, ok: finds})
		}
	}

	if err := runInTurn(ctx, o.runs, turns...); err != nil {
		return c, err
	}

	ours := turns[0]
	c = comparison{Input: in.name, Speed: ours.median(func(s sampleOf) float64 { return s.speed }), Peak: ours.medianPeak()}
	for _, other := range turns[1:] {
		c.Ratios = append(c.Ratios, ratio{other.name, relative(other, ours)})
	}
	return c, nil
}

// relative is the median speed of a relative to b, run by run.
func relative(a, b *command) float64 {
	list := make([]float64, len(a.samples))
	for i := range list {
		list[i] = a.samples[i].speed / b.samples[i].speed
	}
	return median(list)
}

func writeComparisons(b *bytes.Buffer, list []comparison, missing []string) {
	if len(list) == 0 {
		return
	}

	b.WriteString("\n## The CPU time of a diagnosis on one core, relative to other programs\n\n| logs | MB per CPU-second | peak MiB |")
	for _, r := range list[0].Ratios {
		fmt.Fprintf(b, " %s |", r.To)
	}

	b.WriteString("\n| --- |" + strings.Repeat(" ---: |", 2+len(list[0].Ratios)) + "\n")
	for _, c := range list {
		fmt.Fprintf(b, "| %s | %.0f | %d |", c.Input, c.Speed, c.Peak>>20)
		for _, r := range c.Ratios {
			fmt.Fprintf(b, " %.*f |", max(decimals(r.Value)-1, 0), r.Value)
		}
		b.WriteString("\n")
	}

	if len(missing) > 0 {
		fmt.Fprintf(b, "\nNot installed here: %s.\n", strings.Join(missing, ", "))
	}
}
