package gates

import (
	"fmt"
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/check"
	"github.com/raftdiag/raftdiag/internal/phrase"
	"github.com/raftdiag/raftdiag/timeline"
)

// findApplyStall looks for an applied index that stays behind commit.
func (in *Input) findApplyStall(l *timeline.Lane) []*Result {
	a, ok := l.ApplyStall(in.pat)
	if !ok {
		return nil
	}
	name, summary := "state-machine-blocked", fmt.Sprintf("node %s has committed entry %d and its state machine stays at %d", l.Node, a.Commit, a.Applied)
	if a.Moving {
		name, summary = "slow-apply", fmt.Sprintf("node %s applies, and stays behind: committed up to %d, applied up to %d", l.Node, a.Commit, a.Applied)
	}
	if a.Unstored.OK() {
		name, summary = "slow-disk", fmt.Sprintf("entry %d is committed, and node %s applies it late because its own storage takes it late", a.Commit, l.Node)
	}
	ev := check.AddQuotes(in.quote(a.CommitBy, "commit reaches %d", a.Commit), in.quote(a.AppliedBy, "applied is %d", a.Applied)...)
	if a.Failed.OK() {
		ev = check.AddQuotes(ev, in.cite(a.Failed, a.Failed.Event().Text)...)
	}
	ev = check.AddQuotes(ev, in.quote(a.Unstored, "storage of node %s", l.Node)...)
	found := []cause{{name, []raftdiag.NodeID{l.Node}, summary, ev}}
	state, end := check.Down, check.Moment{}
	if !a.Open {
		state, end = check.Delayed, momentAt(l.Proof(a.To))
	}
	leader := raftdiag.NodeID(0)
	for _, c := range in.t.Leaders() {
		leader = c.Leader
	}
	if l.Node != leader && !l.ClientsWait(a) || a.Unstored.OK() && (a.Moving || !a.Open) {
		r := in.newDegraded(a.CommitBy, found, summary)
		r.To = end
		return one(r)
	}
	role, _ := l.RoleAt(a.CommitBy.I + 1)
	r := in.newResult(state, a.CommitBy, role.Term, summary, found...)
	r.To, r.Index = end, new(uint64(a.Applied)+1)
	r.setLeader(role.Lead)
	return one(in.confirm(r, catalogue.ApplyStalled))
}

// findWaitingClient looks for a client that gets no reply for an entry that is applied.
func (in *Input) findWaitingClient(l *timeline.Lane) []*Result {
	w, applied, ok := l.Untold(in.pat)
	if !ok {
		return nil
	}
	index := w.Event().Index
	summary := fmt.Sprintf("a client of node %s waits for entry %d, which is applied, and is not told", l.Node, index)
	found := cause{"waiter-not-notified", []raftdiag.NodeID{l.Node}, summary, check.AddQuotes(in.quote(w, "the client waits"), in.quote(applied, "the entry is applied")...)}
	r := in.newResult(check.Down, w, termAt(w), summary, append(in.snapshotCauses(l, index), found)...)
	r.Index = new(uint64(index))
	return one(in.confirm(r, catalogue.ApplyStalled))
}

// snapshotCauses explains a client that is not told where the node gets its entries
// in one snapshot after another: what wakes clients is applied entry by entry.
func (in *Input) snapshotCauses(l *timeline.Lane, i raftdiag.Index) []cause {
	lo, hi := l.Bounds()
	installed := l.All(raftdiag.SnapshotInstalled, lo, hi)
	at := slices.IndexFunc(installed, func(p timeline.Proof) bool { return p.Event().Index >= i })
	if len(installed) <= in.pat.Rounds || at < 0 {
		return nil
	}
	return []cause{{"snapshot-loop", []raftdiag.NodeID{l.Node}, fmt.Sprintf("node %s got %d snapshots, and entry %d in one of them: no entry was applied that would wake its client", l.Node, len(installed), i),
		check.AddQuotes(in.quote(installed[0], "the first snapshot"), in.quote(installed[at], "the snapshot that covers the entry")...)}}
}

// findApplyFailures looks for a state machine that fails entry after entry and applies
// none from there on.
func (in *Input) findApplyFailures(l *timeline.Lane) []*Result {
	lo, hi := l.Bounds()
	fails := l.All(raftdiag.ApplyFailed, lo, hi)
	if len(fails) <= in.pat.Rounds {
		return nil
	}
	first, last := fails[0], fails[len(fails)-1]
	if applied, ok := l.Last(raftdiag.Applied, hi); ok && applied.I > first.I {
		return nil
	}
	summary := fmt.Sprintf("%s cannot apply entry %d, nor any of the %d after it that it tries", phrase.NodeID(l.Node), first.Event().Index, len(fails)-1)
	r := in.newResult(check.Down, first, 0, summary,
		cause{"state-machine-blocked", []raftdiag.NodeID{l.Node}, summary, check.AddQuotes(in.cite(first, first.Event().Text), in.quote(last, "and still not")...)})
	return one(in.suspect(r, catalogue.ApplyStalled, "give the lines before the first failure, and those of the state machine", "what the state machine logs"))
}
