// Package workload generates large inputs for benchmarks, and small ones for fuzzing. Package simlog prints their lines.
//
// [Write] simulates three Raft nodes. Many groups run normally, until a third of them get stuck because no response reaches their
// leader on node 1. The logs are plausible rather than real: a simulation without Raft generates each group's appends, responses,
// heartbeats, commits, losses and retries. Every receive has a matching send, in order and with the same header; some sends have no
// receive. A few percent of the lines are unrelated to Raft, and the nodes' clocks differ. The server formats imitate hours of healthy
// operation, with few Raft lines.
//
// The same Config gives the same bytes.
package workload

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"path/filepath"

	"github.com/raftdiag/raftdiag/model"
)

// A Form is a log format, by its name in reports.
type Form string

// The forms: raftdiag's events from slog's JSON handler, Ready-loop text with the prefix of Rust's tracing or with an
// unknown one, and the logs of healthy servers.
const (
	Events        Form = "events JSON"
	ReadyLoop     Form = "Ready-loop text"
	UnknownPrefix Form = "Ready-loop text, unknown prefix"
	Slog          Form = "slog JSON"  // a program's own structured records
	Statements    Form = "statements" // the documented ones, from slog's JSON handler
	EtcdInfo      Form = "etcd JSON, info"
	EtcdDebug     Form = "etcd JSON, debug"
	EtcdPeerDown  Form = "etcd JSON with a dead peer" // a fourth member is unreachable
	Consul        Form = "Consul text"
	NATS          Form = "NATS text"
)

// String returns the form's name.
func (f Form) String() string { return string(f) }

// Nodes is the number of nodes of a cell; their IDs count from 1.
const Nodes = 3

// A Config describes the logs. Zero values select the defaults.
type Config struct {
	Seed   uint64
	Form   Form    // Events
	Cells  int     // 1; cell k has the nodes from k*Nodes+1 on, and groups of its own
	Groups int     // of each cell; 512
	Size   int64   // bytes of all nodes together, at least; 1 MiB
	Stuck  float64 // fraction of Size after which the groups of a cell's first node are stuck: 0.6; 1 or more for never
	Loss   float64 // fraction of messages lost before that: 0.002; negative for none
	Noise  float64 // fraction of lines unrelated to Raft: 0.04; negative for none
}

// A Stats counts what was written.
type Stats struct {
	Bytes int64
	Lines int64
}

// Write writes the log of each node to out(id). The nodes may share a writer, since every write consists of whole lines.
func Write(c Config, out func(id int) io.Writer) (stats Stats, err error) {
	c.Form = cmp.Or(c.Form, Events)
	c.Cells = cmp.Or(c.Cells, 1)
	c.Groups = cmp.Or(c.Groups, 512)
	c.Size = cmp.Or(c.Size, 1<<20) / int64(c.Cells)
	c.Stuck = cmp.Or(c.Stuck, 0.6)
	c.Loss = cmp.Or(c.Loss, 0.002)
	c.Noise = cmp.Or(c.Noise, 0.04)

	for cell := range c.Cells {
		g := &generator{config: c, cell: cell, rand: rand.New(rand.NewPCG(c.Seed+uint64(cell), 0x7261667464696167)), now: start}
		for i := range g.nodes {
			id := cell*Nodes + i + 1
			g.nodes[i] = &node{gen: g, id: model.NodeID(id), out: out(id), voice: voices[c.Form]}
			g.nodes[i].printer.Format = slogJSON
		}

		if s := servers[c.Form]; s != nil {
			g.serve(s)
		} else {
			g.run()
		}

		for _, n := range g.nodes {
			n.flush()
			stats.Bytes += n.bytes
			stats.Lines += n.lines
			if n.err != nil {
				return stats, fmt.Errorf("write the log of node %d: %w", n.id, n.err)
			}
		}
	}
	return stats, nil
}

// WriteFiles is Write into dir, which it creates. It returns the file of each node.
func WriteFiles(c Config, dir string) (paths []string, stats Stats, err error) {
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return nil, stats, err
	}

	var files []*os.File
	for i := range Nodes * cmp.Or(c.Cells, 1) {
		f, err := os.Create(filepath.Join(dir, fmt.Sprintf("node%d.log", i+1)))
		if err != nil {
			return nil, stats, err
		}
		defer f.Close()
		files, paths = append(files, f), append(paths, f.Name())
	}

	stats, err = Write(c, func(id int) io.Writer { return files[id-1] })
	for _, f := range files {
		err = errors.Join(err, f.Close())
	}
	return paths, stats, err
}
