package gates

import (
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/catalogue"
	"github.com/raftdiag/raftdiag/timeline"
)

// askExact settles what rests on inferred facts.
const askExact = "log the term, the index and the addressee with each message (raftdiag explain logging)"

// askFormat settles what rests on lines that were read by their words.
const askFormat = "check the quoted lines against the program's source, or describe the log in a format file (raftdiag formats learn LOG writes a draft)"

// isInferred reports whether a line proves little: it leaves out a part of what it says, which
// was inferred from the lines before it, and the log of the message's other end does not agree.
func (j *judgement) isInferred(p timeline.Proof) bool {
	const telling = raftdiag.InferredTerm | raftdiag.InferredTo | raftdiag.InferredIndex // a role and a commit index last
	e := p.Event()
	if e.Set&telling == 0 {
		return false
	}
	c := timeline.Channel{From: e.From, To: e.To, Type: e.Type}
	here := int32(p.I)
	switch e.Kind {
	case raftdiag.Sent:
		c.From = p.Lane.Node
		pair := j.t.Pair(c)
		k := slices.Index(pair.Sends, here)
		return k < 0 || pair.ReceiveOf[k] < 0
	case raftdiag.Received:
		c.To = p.Lane.Node
		pair := j.t.Pair(c)
		k := slices.Index(pair.Receives, here)
		return k < 0 || pair.SendOf[k] < 0
	}
	return true
}

// isReadByWords reports whether no exact rule read a line.
func (j *judgement) isReadByWords(p timeline.Proof) bool {
	if j.o.ByWords == nil {
		return false
	}
	if e := p.Event(); e.Kind == raftdiag.RuleBroken {
		return e.Has(raftdiag.InferredText)
	}
	return j.o.ByWords(p.Position().Source)
}

// isProven reports whether the lines of a violation prove it. Lines that were read by their words
// prove nothing unsafe, and no duplicate id: words can mistake who wrote a line.
func (j *judgement) isProven(v raftdiag.Violation) bool {
	needsExactLines := v.Unsafe || v.Name == "duplicate-id"
	return !slices.ContainsFunc(v.Evidence, func(q raftdiag.Quote) bool {
		return j.inferred[q.Position()] || needsExactLines && j.guessed[q.Position()]
	})
}

// notProven takes back the impossible states that their lines do not prove. It returns them.
func (j *judgement) notProven() (list []state) {
	weak := func(v raftdiag.Violation) bool { return !j.isProven(v) }
	for _, s := range j.states {
		if weak(s.Violation) {
			list = append(list, s)
		}
	}
	j.states = slices.DeleteFunc(j.states, func(s state) bool { return weak(s.Violation) })
	j.group.Violations = slices.DeleteFunc(j.group.Violations, weak)
	return list
}

// atMostLikely leaves open what rests on inferred facts alone: failure points, and the
// impossible states that notProven returned.
func (j *judgement) atMostLikely(states []state) {
	for _, e := range j.episodes {
		for i, f := range e.Hypotheses {
			if f.Verdict == raftdiag.Confirmed && len(f.Evidence) > 0 && !slices.ContainsFunc(f.Evidence, func(q raftdiag.Quote) bool { return !j.inferred[q.Position()] }) {
				j.unsettle(e, catalogue.Points[i], askExact, []string{"what these lines leave out"})
			}
		}
	}
	for _, s := range states {
		condition, ask := ", if the lines mean what was inferred", askExact
		if !slices.ContainsFunc(s.Evidence, func(q raftdiag.Quote) bool { return j.inferred[q.Position()] }) {
			condition, ask = ", if the lines mean what their words suggest", askFormat
		}
		ep := j.plain(catalogue.NoQuorum, timeline.Matched, s.at, s.term, s.Summary+condition)
		ep.Impact = raftdiag.SlowedBy // no line shows a write that failed
		j.settle(ep, []cause{{name: s.Name, summary: s.Summary, evidence: s.Evidence}})
		ep.Causes[0].Nodes = s.Nodes
		j.leaveUnknown(ep, catalogue.Points, ep.Summary, ask, s.Evidence)
	}
}
