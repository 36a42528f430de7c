package main

import (
	"bufio"
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strconv"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/dev/workload"
)

// A growth is the cost of a tenfold increase in input.
type growth struct {
	Input string  `json:"input"`      // the larger one
	Cost  float64 `json:"cpu_ratio"`  // median CPU time relative to the smaller input
	Peak  int64   `json:"peak_bytes"` // with the larger one
}

// A load is an input that can also be generated at a tenth of its size.
type load struct {
	name                string
	logs                writer
	size                int64
	groups, filesOfNode int // 0 where they do not grow
}

func (l load) tenth() load {
	return load{l.name, l.logs, l.size / 10, (l.groups + 9) / 10, (l.filesOfNode + 9) / 10}
}

func (l load) String() string {
	s := fmt.Sprintf("%s MB of %s", phrase.Count(l.size/1e6), l.name)
	if l.groups > 0 {
		s += ", " + phrase.Count(int64(l.groups)) + " groups"
	}
	if l.filesOfNode > 0 {
		s += ", " + phrase.Count(int64(l.filesOfNode)*workload.Nodes) + " files"
	}
	return s
}

// loads grow in lines, elections, incidents, groups, calls and files: at 2 GB to 100,000 groups and 10,000 files.
func loads(size int64) []load {
	return []load{
		{name: "etcd, a dead peer", logs: recorded("etcd-follower-killed", nil), size: size},
		{name: "etcd, elections without a quorum", logs: recorded("etcd-two-killed", nil), size: size},
		{name: "etcd, a link that comes and goes", logs: recorded("etcd-flapping-link", nil), size: size / 10},
		{name: "slog JSON", logs: generated(workload.Slog), size: size},
		{name: "events", logs: generated(workload.Events), size: size},
		{name: "events", logs: generated(workload.Events), size: size, groups: int(max(1, size/20e3))},
		{name: "calls of one cluster", logs: generatedCalls(1), size: size / 2},
		{name: "etcd at info", logs: generated(workload.EtcdInfo), size: size / 10, filesOfNode: int(size/600e3) + 1},
	}
}

func (l load) write(o options, dir string) error {
	o.size = l.size
	if l.groups > 0 {
		o.groups = l.groups
	}

	files, _, err := l.logs(o, dir)
	for _, name := range files {
		if err == nil && l.filesOfNode > 0 {
			err = rotate(name, l.filesOfNode)
		}
	}
	return err
}

// rotate cuts a log into the pieces name.n to name.1, of which the last is the newest.
func rotate(name string, n int) error {
	data, err := os.ReadFile(name)
	for ; err == nil && n > 0; n-- {
		end := len(data) / n
		rest, _, _ := bufio.ScanLines(data[end:], true)
		err = os.WriteFile(name+"."+strconv.Itoa(n), data[:end+rest], 0o600)
		data = data[end+rest:]
	}
	return errors.Join(err, os.Remove(name))
}

// measureGrowth analyses each load and a tenth of it in turn.
func measureGrowth(ctx context.Context, o options, dir string, stderr io.Writer) (list []growth, err error) {
	dir = filepath.Join(dir, "growth")
	for _, l := range loads(o.size) {
		fmt.Fprintf(stderr, "bench: %v, and a tenth of it\n", l)
		var pair [2]*command
		for i, l := range []load{l.tenth(), l} {
			logs := filepath.Join(dir, strconv.Itoa(i))
			if err := l.write(o, logs); err != nil {
				return nil, fmt.Errorf("write the logs: %w", err)
			}
			// With the same bytes, the ratio of the speeds is that of the CPU times.
			pair[i] = &command{name: "raftdiag analyze, " + l.String(), bytes: o.size, ok: verdict,
				args: []string{o.bins[0], "analyze", "--quiet", "-o", "json=" + filepath.Join(dir, "report.json"), logs}}
		}

		if err := runInTurn(ctx, o.runs, pair[:]...); err != nil {
			return nil, err
		}

		list = append(list, growth{l.String(), relative(pair[0], pair[1]), pair[1].medianPeak()})
		if err := os.RemoveAll(dir); err != nil {
			return nil, err
		}
	}
	return list, nil
}

// growths writes list as a table.
func growths(b *bytes.Buffer, list []growth) {
	if len(list) == 0 {
		return
	}
	b.WriteString("\n## What ten times the input costs\n\nWanted: at most 13 times the CPU, in 1,024 MiB; in 300 MiB for one lasting fault.\n\n")
	b.WriteString("| input | CPU relative to a tenth of it | peak MiB |\n| --- | ---: | ---: |\n")
	for _, g := range list {
		fmt.Fprintf(b, "| %s | %.1f | %s |\n", g.Input, g.Cost, phrase.Count(g.Peak>>20))
	}
}
