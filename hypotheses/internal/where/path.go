package where

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// An outcome is what became of a write at one gate, for a quorum of the voters.
type outcome uint8

const (
	unknown   outcome = iota // the lines do not show it
	passed                   // a quorum passes the gate
	failed                   // no quorum does, and the patience has run out
	waiting                  // no quorum has yet, when the trace ends
	unreached                // nothing arrives at the gate
)

// A Path says how far the oldest stuck entry got. Where no entry is followed, it covers all writes of the log.
//
// Invariant: whatever the gates after the first that has failed say, they count as unreached. The exception is the path to a
// minority, whose gates Matched and Committed may be those of the quorum that goes on without it.
type Path struct {
	gates        [timeline.NumGates]outcome
	why          string // a gate is unknown, or no quorum can form
	ask          string // the log statement that would decide, if the ledgers do not name one
	isOfMinority bool
	isCut        bool // it covers only the start of a trace

	// isStated is set if the break is known without following messages, so that the gates before it need not be shown.
	isStated bool

	// doubts take the tick from a step that these writes pass, because other writes may not. Each is the end of that row's text.
	doubts map[*catalogue.Hypothesis]string

	// given are the counts that another judge has worded.
	given map[*catalogue.Hypothesis]fact

	// The sources of the other counts.
	group       *model.Group
	episode     *model.Episode // never nil; without followers, the counts are those of the whole log
	followers   followers      // how far the entry got towards each, with their traffic
	leader      say.Value      // "leader 1"
	entry       say.Value      // "entry 11"
	age         say.Value      // of an entry that is waiting
	isHeuristic bool           // a missing line may just not be recognised

	append, response, responses, snapshot say.Value // the program's names for those messages

	before, after []Row // a broken step outside the five
}

// A Row is one step of a write, with its mark and its counts.
type Row = model.HypothesisRow

// A Ruling says where a path breaks.
type Ruling struct {
	Point *catalogue.Hypothesis // nil if it does not break, or if several hypotheses remain
	Gate  timeline.Gate         // the first that has failed, or NumGates

	// Open are the hypotheses that remain in place of a Point. If a gate has failed, its hypothesis is the last.
	Open     []string
	From, To timeline.Gate // the first and the last gate that remains
	Why      string
	Ask      string // an imperative clause; may be empty

	Rows []Row
}

// Decide returns the failure point or the open points, and the rows that show them.
func (p *Path) Decide() Ruling {
	r := p.locate()

	r.Rows = slices.Clone(p.before)
	for _, h := range five {
		r.Rows = append(r.Rows, h.Check(p))
	}
	r.Rows = append(r.Rows, p.after...)
	return r
}

// locate is Decide without the rows. A break is the failure point only if every gate before it is known to be passed.
func (p *Path) locate() Ruling {
	r := Ruling{Gate: p.findBreak(), From: timeline.NumGates, Why: p.why, Ask: p.ask}
	broken := catalogue.PointAt(r.Gate)

	for g := timeline.Sent; g <= min(r.Gate, timeline.Committed); g++ {
		remains := g == r.Gate || p.gates[g] == unknown && !p.isStated
		if !remains {
			continue
		}

		r.From = min(r.From, g)
		r.To = g
		if h := catalogue.PointAt(g); h != broken && !slices.Contains(r.Open, h.Name) {
			r.Open = append(r.Open, h.Name)
		}
	}
	slices.SortFunc(r.Open, func(a, b string) int { return cmp.Compare(causes.Get(a).ID, causes.Get(b).ID) })

	if r.Open == nil {
		r.Point = broken
	} else if broken != nil {
		r.Open = append(r.Open, broken.Name)
	}
	return r
}

// findBreak returns the first gate that has failed, or NumGates.
func (p *Path) findBreak() timeline.Gate {
	if g := slices.Index(p.gates[:], failed); g >= 0 {
		return timeline.Gate(g)
	}
	return timeline.NumGates
}

// at returns the outcome at a gate, by the invariant of Path.
func (p *Path) at(g timeline.Gate) outcome {
	isOfOthers := p.isOfMinority && g >= timeline.Matched
	if g > p.findBreak() && !isOfOthers {
		return unreached
	}
	return p.gates[g]
}

// set gives the gates from first to last an outcome.
func (p *Path) set(o outcome, first, last timeline.Gate) {
	for g := first; g <= last; g++ {
		p.gates[g] = o
	}
}

// leaveOpen records that the write stops at one of the gates from first to last, and why the lines do not say at which.
func (p *Path) leaveOpen(first, last timeline.Gate, why string) {
	p.set(unknown, first, last)
	p.set(unreached, last+1, timeline.Committed)
	p.why = why
}

func (p *Path) followsEntry() bool { return len(p.episode.Followers) > 0 }

// mayLackRunningVoters reports whether voters may have stopped. Only that leaves H3 and H4 open without H2.
func (p *Path) mayLackRunningVoters() bool {
	return p.at(timeline.Answered) == unreached && p.at(timeline.Matched) == unknown
}
