package picture

import (
	"cmp"
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/input/journal"
	"github.com/raftdiag/raftdiag/model"
)

// A Period is a fault that a stress run has staged on a node, or an operation through it, by the clock of its journal.
type Period struct {
	Node  int    `json:"node"`
	From  int64  `json:"from"`
	To    int64  `json:"to"`
	Says  string `json:"says"`
	Place string `json:"place"` // of its record, as file:line

	IsCut    bool `json:"-"`                // it impairs links, and stops no process
	IsMarked bool `json:"marked,omitempty"` // the failure of the run is about this operation
	IsWrong  bool `json:"wrong,omitempty"`  // it is a read that shows that failure
}

// mostCalls is how many operations are drawn beside those that the failure is about.
const mostCalls = 500

// staged draws the faults of a stress run, and the operations on the keys that its failure is about.
func (b *builder) staged() {
	run := b.Group.Stress
	if !b.hasClockOfRun() {
		return
	}

	for _, f := range run.Faults {
		from, to := phrase.DecodeStamp(&f.From), phrase.DecodeStamp(new(cmp.Or(f.Until, run.End)))
		for _, process := range f.Nodes {
			p := Period{Node: b.laneOfProcess(process), From: b.at(from), To: b.at(to), Says: journal.DescribeState(f), IsCut: len(f.Peers) > 0}
			if k := slices.IndexFunc(b.Faults, func(s model.Saying) bool { return s.Node == process && s.Event.Time == from }); k >= 0 {
				p.Place = b.placeOf(b.Faults[k].Event.Pos)
			}
			b.m.Faults = append(b.m.Faults, p)
		}
	}

	isFailed := map[string]bool{}
	for _, o := range journal.ListMarked(b.Operations) {
		isFailed[o.Key] = true
	}

	others := 0
	for _, o := range slices.Backward(b.Operations) {
		if !isFailed[o.Key] || !o.IsMarked && others == mostCalls {
			continue
		}
		if !o.IsMarked {
			others++
		}
		b.m.Calls = append(b.m.Calls, Period{Node: b.laneOfProcess(o.Node), From: b.at(o.Began), To: b.at(o.Ended), Says: o.Says,
			Place: b.placeOf(o.At), IsMarked: o.IsMarked, IsWrong: o.IsWrong})
	}
	slices.Reverse(b.m.Calls)

	hasNoLane := func(p Period) bool { return p.Node < 0 }
	b.m.Faults, b.m.Calls = slices.DeleteFunc(b.m.Faults, hasNoLane), slices.DeleteFunc(b.m.Calls, hasNoLane)
}

func (b *builder) placeOf(at model.Position) string {
	return b.relative(at.Source) + ":" + number(uint64(at.Line))
}

// hasClockOfRun reports whether the logs are those of a stress run, and can be drawn by its clock.
func (b *builder) hasClockOfRun() bool {
	end := b.start + model.Stamp(time.Duration(b.m.End)*time.Microsecond)
	return b.Group.Stress != nil && b.m.End > 0 && journal.SharesClock(b.Group.Stress, b.start, end)
}

// laneOfProcess returns the lane of a process of the Procfile, or -1.
func (b *builder) laneOfProcess(process string) int {
	for _, m := range b.Group.Members {
		if m.LastLine != nil && journal.NodeOf(m.LastLine.Source) == process {
			return b.laneOf(m.Name)
		}
	}
	for _, n := range b.Group.Nodes {
		if slices.ContainsFunc(n.Sources, func(source string) bool { return journal.NodeOf(source) == process }) {
			return b.laneOf(n.Node)
		}
	}
	return b.laneOf(process)
}
