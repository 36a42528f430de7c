package picture

import (
	"cmp"
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/input/journal"
	"github.com/raftdiag/raftdiag/model"
)

// A Period is something that a stress run did to a node, by the clock of its journal.
type Period struct {
	Node int    `json:"node"`
	From int64  `json:"from"`
	To   int64  `json:"to"`
	Says string `json:"says"`
}

// staged draws the cuts of a stress run, and the operations of its witness.
func (b *builder) staged() {
	run := b.Group.Stress
	if run == nil || !b.hasClockOf(run) {
		return
	}

	add := func(list *[]Period, process, from, to, says string) {
		if lane := b.laneOfProcess(process); lane >= 0 {
			*list = append(*list, Period{lane, b.at(phrase.DecodeStamp(&from)), b.at(phrase.DecodeStamp(&to)), says})
		}
	}

	// The lanes show kills and pauses already.
	for _, f := range slices.DeleteFunc(slices.Clone(run.Faults), func(f model.StressFault) bool { return len(f.Peers) == 0 }) {
		for _, process := range f.Nodes {
			add(&b.m.Cuts, process, f.From, cmp.Or(f.Until, run.End), journal.DescribeState(f))
		}
	}

	if run.Witness == nil {
		return
	}
	for _, o := range run.Witness.Operations {
		if o.IsWitness {
			add(&b.m.Calls, o.Node, o.Began, cmp.Or(o.Ended, o.Began), journal.DescribeOperation(o))
		}
	}
}

// hasClockOf reports whether the logs lie within a run. They do not if they have local time without a zone, or no date.
func (b *builder) hasClockOf(run *model.StressRun) bool {
	first, last := b.start.Time(), b.start.Time().Add(time.Duration(b.m.End)*time.Microsecond)
	const slack = time.Second // for timestamps in whole seconds
	return b.m.End > 0 && first.After(phrase.ParseTime(&run.Start).Add(-slack)) && last.Before(phrase.ParseTime(&run.End).Add(slack))
}

// laneOfProcess returns the lane of a process of the Procfile, or -1.
func (b *builder) laneOfProcess(process string) int {
	for _, m := range b.Group.Members {
		if m.LastLine != nil && journal.NodeOf(m.LastLine.Source) == process {
			return b.laneOf(m.Name)
		}
	}
	return -1
}
