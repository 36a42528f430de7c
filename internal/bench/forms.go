package main

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strconv"

	"github.com/raftdiag/raftdiag/internal/loggen"
)

// A formSpeed is what a byte of a form of logs costs a build of raftdiag.
type formSpeed struct {
	Bin   string  `json:"bin"`
	Form  string  `json:"form"`
	Speed float64 `json:"mb_per_cpu_second"`
	Cost  float64 `json:"cpu_per_byte"`         // relative to that of the form Beside, the median of the runs
	Bar   float64 `json:"at_most,omitempty"`    // of Cost
	Than  string  `json:"relative_to"`          // a form
	Cores float64 `json:"two_cores_to_one"`     // wall speed, the median of the runs
	First float64 `json:"speed_to_first_build"` // the median of the runs
}

// compared are the forms, with what a byte of each may cost relative to another.
var compared = []struct {
	form, than loggen.Form
	bar        float64
}{
	{loggen.Events, loggen.Events, 0},
	{loggen.ReadyLoop, loggen.Events, 0},
	{loggen.UnknownPrefix, loggen.ReadyLoop, 2},
	{loggen.EtcdInfo, loggen.Events, 1.5},
	{loggen.EtcdDebug, loggen.Events, 1.5},
	{loggen.Consul, loggen.Events, 1.5},
	{loggen.NATS, loggen.Events, 1.5},
}

// compareForms measures each build on logs of each form, on one core and on two, all in turn.
func compareForms(ctx context.Context, o options, dir string, stderr io.Writer) (list []formSpeed, err error) {
	o.size /= 5 // a form
	logs := filepath.Join(dir, "forms")
	defer os.RemoveAll(logs)
	turns, onTwo := make([][]*command, len(o.bins)), make([][]*command, len(o.bins))
	for i, c := range compared {
		fmt.Fprintf(stderr, "bench: writing %d MB of %v\n", o.size/1e6, c.form)
		files, stats, err := generate(o, c.form, filepath.Join(logs, strconv.Itoa(i)))
		if err != nil {
			return nil, fmt.Errorf("write the logs: %w", err)
		}
		for n, bin := range o.bins {
			args := append([]string{bin, "analyze", "--quiet", "-o", "json=" + filepath.Join(logs, "report.json")}, files...)
			turns[n] = append(turns[n], &command{name: "raftdiag analyze, " + c.form.String(), args: args, processors: 1, bytes: stats.Bytes, ok: verdict})
			two := *turns[n][i]
			two.processors = 2
			onTwo[n] = append(onTwo[n], &two)
		}
	}
	for run := 0; run <= o.runs; run++ {
		fmt.Fprintf(stderr, "bench: comparing forms, run %d of %d\n", run, o.runs)
		for i := range compared {
			for n := range o.bins {
				for _, c := range []*command{turns[n][i], onTwo[n][i]} {
					s, err := c.run(ctx)
					if err != nil {
						return nil, err
					}
					if run > 0 {
						c.samples = append(c.samples, s)
					}
				}
			}
		}
	}
	for n, bin := range o.bins {
		for i, c := range compared {
			list = append(list, formSpeed{
				Bin: filepath.Base(bin), Form: c.form.String(), Than: c.than.String(), Bar: c.bar,
				Speed: turns[n][i].median(func(s sampleOf) float64 { return s.speed }),
				Cost:  relative(turns[n][c.than], turns[n][i]), // the first forms are in the order of compared
				Cores: sooner(onTwo[n][i], turns[n][i]),
				First: relative(turns[n][i], turns[0][i]),
			})
		}
	}
	return list, nil
}

// relative is the median speed of a relative to b, run by run.
func relative(a, b *command) float64 {
	list := make([]float64, len(a.samples))
	for i := range list {
		list[i] = a.samples[i].speed / b.samples[i].speed
	}
	return median(list)
}

// sooner is the median wall speed of a relative to b, run by run.
func sooner(a, b *command) float64 {
	list := make([]float64, len(a.samples))
	for i := range list {
		list[i] = b.samples[i].wall.Seconds() / a.samples[i].wall.Seconds()
	}
	return median(list)
}

// speeds writes the comparison as a table.
func speeds(b *bytes.Buffer, list []formSpeed) {
	if len(list) == 0 {
		return
	}
	several := list[len(list)-1].Bin != list[0].Bin
	b.WriteString("\n## What a byte of other logs costs, on one core\n\n")
	b.WriteString("| logs | MB per CPU-second | speed on two cores | CPU per byte | wanted | |\n| --- | ---: | ---: | --- | --- | --- |\n")
	for _, f := range list {
		name, wanted, met := f.Form, "", ""
		if several {
			name = f.Bin + ": " + name
		}
		if f.Bar > 0 {
			wanted, met = fmt.Sprintf("at most %v", f.Bar), "not met"
			if f.Cost <= f.Bar {
				met = "met"
			}
		}
		if several {
			met += fmt.Sprintf(" (%.2f times the speed of the first build)", f.First)
		}
		fmt.Fprintf(b, "| %s | %.0f | %.2f | %.2f times %s | %s | %s |\n", name, f.Speed, f.Cores, f.Cost, f.Than, wanted, met)
	}
}
