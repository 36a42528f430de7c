package simapp

import (
	"fmt"
	"hash/crc32"
	"time"

	"github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/internal/dev/paperraft"
	"github.com/raftdiag/raftdiag/internal/lab/simlog"
)

// writeService logs a record of a simulator that runs its own clients and state machines.
func (w *paperWriter) writeService(r paperraft.Record) {
	log := func(s *stage.Stage, f simlog.Fields) *Line { return w.log(r.Node, r.At, s, f) }

	switch {
	case r.Kind == paperraft.WriteArrived:
		w.arrive(r.Node, r.At, r.Last+1)
	case r.Kind == paperraft.Forwarded:
		log(stage.Proposing, nil)
	case r.Kind == paperraft.Applied:
		f := simlog.Fields{stage.Index: w.index(r.Index), stage.EntryTerm: int64(r.EntryTerm)}
		if !r.IsSnapshot {
			f[stage.Hash] = fmt.Sprintf("%08x", crc32.ChecksumIEEE(fmt.Append(nil, r.Write)))
		}
		log(stage.Applied, f).isNoOp = w.entries[r.Index].Kind == paperraft.NoOpAdded
	case r.Error == "":
		log(stage.ProposalDone, simlog.Fields{stage.Index: w.index(r.Index)})
	default:
		f := simlog.Fields{stage.Error: r.Error}
		if r.Index > 0 {
			f[stage.Index] = w.index(r.Index)
		}
		log(stage.ProposalFailed, f).isTimeout = r.Error == paperraft.TimedOut
	}
}

// Panic returns what the Go runtime prints for a panic in a method of the node.
func Panic(at time.Time, method, reason string) (lines []*Line) {
	for _, text := range []string{
		"panic: " + reason,
		"",
		"goroutine 57 [running]:",
		"main.(*Raft)." + method + "(0xc000132000, 0xc0001a4140, 0xc00018e2d0)",
		"\t/src/kv/raft.go:212 +0x4c5",
		"created by main.(*Server).serve in goroutine 1",
		"\t/src/kv/server.go:64 +0x8d",
	} {
		lines = append(lines, &Line{Statement: simlog.Statement{Time: at, Format: text, IsBare: true}})
	}
	return lines
}
