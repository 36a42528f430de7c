package logs

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// A violation is an impossible state. One counts only if no restart can have occurred between the lines that show it.
type violation struct {
	model.Violation
	At   timeline.Proof
	Term model.Term // 0 if unknown
}

// newViolation returns an impossible state. at and term locate it.
func (in *input) newViolation(name string, unsafe bool, nodes []model.NodeID, at timeline.Proof, term model.Term,
	evidence []model.Quote, summary string) *violation {
	doc, _ := catalogue.Lookup(name)
	return &violation{At: at, Term: term, Violation: model.Violation{Name: name, Nodes: formatIDs(in, nodes), Unsafe: unsafe,
		Summary: summary, Evidence: append([]model.Quote{}, evidence...), Remedy: doc.Remedy}}
}

// listViolations returns the impossible states of a life: those that its lines prove, and those that they only suggest.
func (in *input) listViolations() (proven, suspected []*violation) {
	var all []*violation
	var shared []string
	for _, v := range append(in.listViolatedInvariants(), eachLane(in, in.listViolationsOf)...) {
		all = in.addViolation(all, v)
		if v.Name == causes.DuplicateID && in.isProven(v) {
			shared = append(shared, v.Nodes...)
		}
	}

	for _, v := range all {
		// The lane of an ID that several processes use mixes their terms, logs and votes.
		isMixed := len(v.Nodes) > 0 && !slices.ContainsFunc(v.Nodes, func(n string) bool { return !slices.Contains(shared, n) })

		switch {
		case isMixed && !causes.Has(v.Name, causes.IsOfIdentity):
		case in.isProven(v):
			proven = append(proven, v)
		default:
			suspected = append(suspected, v)
		}
	}
	return proven, suspected
}

// listViolationsOf returns the impossible states that one log shows by itself.
func (in *input) listViolationsOf(l *timeline.Lane) []*violation {
	stated := append(in.findStrayMessages(l), in.findReportedViolations(l)...)

	switch {
	case in.shows.HasEachStep():
		return stated
	case in.shows.HasEachCall():
		return append(in.findShrunkLeaderLog(l), stated...)
	}
	return slices.Concat(in.findShrunkLeaderLog(l), in.findNextBelowMatch(l), in.findBrokenLogRows(l), in.findOwnMatchBehind(l),
		stated, in.findNextZero(l), in.findStaleMatch(l))
}

// addViolation appends v to list, once for each name and set of nodes. A proven one replaces a likely one.
func (in *input) addViolation(list []*violation, v *violation) []*violation {
	if i := slices.IndexFunc(list, func(o *violation) bool { return o.Name == v.Name && slices.Equal(o.Nodes, v.Nodes) }); i >= 0 {
		if in.isProven(list[i]) || !in.isProven(v) {
			return list
		}
		list = slices.Delete(list, i, i+1)
	}
	return append(list, v)
}

func (v *violation) asCause() model.Cause {
	return model.Cause{Name: v.Name, Nodes: v.Nodes, Summary: v.Summary, Evidence: v.Evidence, Remedy: v.Remedy}
}
