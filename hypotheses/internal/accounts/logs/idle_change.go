package logs

import (
	"maps"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// findIdleChange prevents an all-clear if the only membership change of the last leader commits, and changes none of the peers that
// it tracks. The program may never apply such changes. That is no proof, since a change may also repeat the present members.
func (in *input) findIdleChange() []*span {
	t := in.lastTenure()
	if t == nil || t.Lane == nil || t.Lane.Count(model.ConfigChanged, t.Begin, t.End) > 0 {
		return nil
	}

	// Several changes may cancel each other, and one of an older term may have been applied before this node led.
	entries := t.Lane.All(model.EntryCommitted, t.Begin, t.End)
	isChange := func(p timeline.Proof) bool {
		e := p.Event()
		return e.Has(model.HasEntryType) && e.EntryType != model.EntryNormal && e.Term == t.Term
	}
	i := slices.IndexFunc(entries, isChange)
	if i < 0 || i == len(entries)-1 || slices.ContainsFunc(entries[i+1:], isChange) {
		return nil
	}

	// The program may apply entries later than it logs them, so only the rows after the last entry count.
	change := entries[i]
	before := listTracked(t.Lane.All(model.ProgressRow, t.Begin, change.I))
	rows := t.Lane.All(model.ProgressRow, entries[len(entries)-1].I, t.End)
	if len(rows) == 0 || !maps.Equal(before, listTracked(rows)) {
		return nil
	}

	summary := say.Format("a membership change is committed[[ at index {}]], but leader {} tracks the same peers as before",
		say.Field(change, model.HasIndex), say.ID(in, t.Leader))
	proof := append(in.quote(change, "the change"), in.quote(rows[len(rows)-1], "the same peers afterwards")...)
	r := in.newSpan(check.Open, change, t.Term, summary)
	r.SuspectAny([]*catalogue.Hypothesis{catalogue.ApplyStalled}, proof,
		"check that the program passes each committed membership change to its Raft library")
	return one(r)
}

// listTracked returns the peers of some Progress rows, and whether each is a learner.
func listTracked(rows []timeline.Proof) map[model.NodeID]bool {
	isLearner := map[model.NodeID]bool{}
	for _, p := range rows {
		e := p.Event()
		isLearner[e.Peer] = e.Learner
	}
	return isLearner
}
