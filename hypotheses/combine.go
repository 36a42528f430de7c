package hypotheses

import (
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/check"
)

// The combine files relate the results of checks to one another, and make episodes of them:
//
//	combine_replay.go    traces of a hand-written Raft: what replay decides, and what the checks still do
//	combine_gates.go     the checks on Raft messages, in order
//	combine_rules.go     how their results depend on one another
//	combine_states.go    what follows from an impossible state
//	combine_symptoms.go  logs without messages, beside those with messages
//	combine_status.go    the checks on status outputs, and what they decide of the logs
//	combine_data.go      the claims of the newest status outputs and of stored data

// newGroup returns a healthy group whose lists are empty and not nil, as the JSON form needs them.
func newGroup(name string) raftdiag.Group {
	return raftdiag.Group{
		Group: name, Verdict: raftdiag.Healthy, Voters: []string{}, Nodes: []raftdiag.NodeState{},
		Hypotheses: []raftdiag.Finding{}, Violations: []raftdiag.Violation{}, Episodes: []raftdiag.Episode{}, Notes: []raftdiag.Note{},
		Ledgers: raftdiag.Ledgers{Pairs: []raftdiag.PairRow{}, Leadership: []raftdiag.TermRow{}, Membership: []raftdiag.MemberRow{}, Clocks: []raftdiag.ClockRow{}},
	}
}

// newEpisode returns the episode of a result.
func newEpisode(r *check.Result) raftdiag.Episode {
	e := raftdiag.Episode{
		Start: r.From.Time, StartAt: r.From.Line, End: r.To.Time, EndAt: r.To.Line, Leader: r.Leader, Term: r.Term, Index: r.Index,
		Impact: r.State.Impact(), Summary: r.Says, Remedy: r.Remedy, ToDecide: r.ToDecide, Served: r.Served, Assumes: r.Assumes,
		MemberPoint: r.MemberPoint, IsTentative: r.IsTentative, Mistake: r.Mistake,
		Suspects: orEmpty(r.Suspects), Causes: orEmpty(r.Causes), Followers: orEmpty(r.Followers),
		Hypotheses: make([]raftdiag.Finding, len(catalogue.Points)),
	}
	for i, h := range catalogue.Points {
		f, verdict := r.Finding(h), raftdiag.Unknown
		switch {
		case h == r.Point():
			verdict, e.FailurePoint, e.Gate = raftdiag.Confirmed, new(h.Name), new(r.Gate.String())
		case f.IsRuledOut:
			verdict = raftdiag.RuledOut
		}
		row := check.NewFinding(h, verdict, f.Says)
		row.Evidence, row.Missing, row.Ask, row.IsConsequence = orEmpty(f.Proof), orEmpty(f.Missing), f.Ask, f.IsConsequence
		e.Hypotheses[i] = row
	}
	return e
}

func orEmpty[T any](list []T) []T {
	if list == nil {
		return []T{}
	}
	return list
}

// appendNewCauses appends the causes whose names list lacks.
func appendNewCauses(list []raftdiag.Cause, more ...raftdiag.Cause) []raftdiag.Cause {
	for _, c := range more {
		if !slices.ContainsFunc(list, func(o raftdiag.Cause) bool { return o.Name == c.Name }) {
			list = append(list, c)
		}
	}
	return list
}
