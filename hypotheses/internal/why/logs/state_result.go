package logs

import (
	"fmt"
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/check"
	"github.com/raftdiag/raftdiag/timeline"
)

// newViolation returns the result for an impossible state. at and term locate it, and are used to find its consequences.
func (in *input) newViolation(name string, unsafe bool, nodes []raftdiag.NodeID, at timeline.Proof, term raftdiag.Term,
	evidence []raftdiag.Quote, summary string, args ...any) *result {
	doc, _ := catalogue.Lookup(name)
	r := in.newResult(check.Open, at, term, "")
	r.Violation = &raftdiag.Violation{Name: name, Nodes: formatIDs(nodes), Summary: fmt.Sprintf(summary, args...),
		Evidence: append([]raftdiag.Quote{}, evidence...), Unsafe: unsafe, Remedy: doc.Remedy}
	return r
}

// addViolation appends an impossible state to list, once for each name and set of nodes. A
// proven one replaces a likely one.
func (in *input) addViolation(list []*result, r *result) []*result {
	i := slices.IndexFunc(list, func(o *result) bool {
		return o.Violation.Name == r.Violation.Name && slices.Equal(o.Violation.Nodes, r.Violation.Nodes)
	})
	if i >= 0 {
		if in.isProven(list[i].Violation) || !in.isProven(r.Violation) {
			return list
		}
		list = slices.Delete(list, i, i+1)
	}
	return append(list, r)
}

// asCause converts r's impossible state to a cause.
func (r *result) asCause() raftdiag.Cause {
	v := r.Violation
	return raftdiag.Cause{Name: v.Name, Nodes: v.Nodes, Summary: v.Summary, Evidence: v.Evidence, Remedy: v.Remedy}
}

// followBlockedEntry follows the entry that is pending under the leader with an impossible state, even if it is not yet
// overdue. It returns nil if no entry is pending.
func (in *input) followBlockedEntry(state *result) *result {
	at := state.At
	if !at.OK() {
		return nil
	}

	for _, ten := range at.Lane.Tenures() {
		if at.I < ten.Begin || at.I >= ten.End {
			continue
		}
		if stall, ok := ten.Waiting(); ok {
			return in.judgeStall(&stall)
		}
		break
	}
	return nil
}

// confirmState returns the result, with failure point h, for an impossible state that explains no other result.
func (in *input) confirmState(state *result, h *catalogue.Hypothesis) *result {
	at := state.At
	r := in.newResult(check.Impaired, at, 0, state.Violation.Summary)
	r.Term = state.Term
	if l := at.Lane; l != nil {
		_, hi := l.Bounds()
		then, _ := l.CommitAt(at.I + 1)
		if now, _ := l.CommitAt(hi); now <= then && !in.findCommitSince(at).OK() {
			r.State = check.Down
		}

		if role, ok := l.RoleAt(at.I + 1); ok {
			r.setLeader(role.Lead)
			if role.Role == raftdiag.Leader {
				r.Leader = new(l.Node.String())
			}
			if r.Term == nil && role.Term > 0 {
				r.Term = new(uint64(role.Term))
			}
		}
	}

	r.SetCauses([]raftdiag.Cause{state.asCause()})
	r.ruleOutOthers(h)
	r.Confirm(h, state.Violation.Evidence)
	return r
}

// suspectState returns the result for an impossible state that its lines do not prove.
func (in *input) suspectState(state *result) *result {
	v := state.Violation
	condition := ", if the lines were parsed correctly"
	ask := askFormat
	if slices.ContainsFunc(v.Evidence, in.isInferred) {
		condition, ask = ", if the inferred fields are correct", askExact
	}
	r := in.newResult(check.Open, state.At, 0, v.Summary+condition, cause{name: v.Name, summary: v.Summary, evidence: v.Evidence})
	r.Term = state.Term
	r.Causes[0].Nodes = v.Nodes
	r.Causes[0].Suggested = true // one wrong node or term would give the same lines
	r.SuspectAny(catalogue.Points, v.Evidence, ask)
	return r
}
