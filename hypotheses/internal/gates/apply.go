package gates

import (
	"fmt"
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/phrase"
	"github.com/raftdiag/raftdiag/timeline"
)

// applyStalls looks at every lane for applied that stays behind commit, and for
// clients that are never told.
func (j *judgement) applyStalls() {
	leader := raftdiag.NodeID(0)
	for _, c := range j.t.Leaders() {
		leader = c.Leader
	}
	for _, l := range j.t.Lanes {
		a, ok := l.ApplyStall(j.pat)
		if ok {
			name, summary := "state-machine-blocked", fmt.Sprintf("node %s has committed entry %d and its state machine stays at %d", l.Node, a.Commit, a.Applied)
			if a.Moving {
				name, summary = "slow-apply", fmt.Sprintf("node %s applies, and stays behind: committed up to %d, applied up to %d", l.Node, a.Commit, a.Applied)
			}
			if a.Unstored.OK() {
				name, summary = "slow-disk", fmt.Sprintf("entry %d is committed, and node %s applies it late because its own storage takes it late", a.Commit, l.Node)
			}
			ev := check.AddQuotes(j.quote(a.CommitBy, "commit reaches %d", a.Commit), j.quote(a.AppliedBy, "applied is %d", a.Applied)...)
			if a.Failed.OK() {
				ev = check.AddQuotes(ev, j.cite(a.Failed, a.Failed.Event().Text)...)
			}
			if a.Unstored.OK() {
				ev = check.AddQuotes(ev, j.quote(a.Unstored, "storage of node %s", l.Node)...)
			}
			found := []cause{{name, []raftdiag.NodeID{l.Node}, summary, ev}}
			if l.Node != leader && !l.ClientsWait(a) || a.Unstored.OK() && (a.Moving || !a.Open) {
				j.slight(a.CommitBy, found, summary)
				if ep := j.episodes[len(j.episodes)-1]; !a.Open {
					ep.End, ep.EndAt = phrase.Stamp(l.StampNear(a.To)), where(l.Proof(a.To))
				}
				continue
			}
			role, _ := l.RoleAt(a.CommitBy.I + 1)
			ep := j.plain(catalogue.ApplyStalled, timeline.Applied, a.CommitBy, role.Term, summary)
			ep.Index = new(uint64(a.Applied) + 1)
			if role.Lead != 0 {
				ep.Leader = new(role.Lead.String())
			}
			if !a.Open {
				ep.Impact = raftdiag.SlowedBy
				ep.End, ep.EndAt = phrase.Stamp(l.StampNear(a.To)), where(l.Proof(a.To))
			}
			j.settle(ep, found)
			continue
		}
		if w, applied, ok := l.Untold(j.pat); ok {
			e := w.Event()
			summary := fmt.Sprintf("a client of node %s waits for entry %d, which is applied, and is not told", l.Node, e.Index)
			role, _ := l.RoleAt(w.I + 1)
			ep := j.plain(catalogue.ApplyStalled, timeline.Applied, w, role.Term, summary)
			ep.Index = new(uint64(e.Index))
			found := []cause{{"waiter-not-notified", []raftdiag.NodeID{l.Node}, summary, check.AddQuotes(j.quote(w, "the client waits"), j.quote(applied, "the entry is applied")...)}}
			j.settle(ep, append(j.bySnapshots(l, e.Index), found...))
		}
	}
}

// bySnapshots explains a client that is not told where the node gets its entries
// in one snapshot after another: what wakes clients is applied entry by entry.
func (j *judgement) bySnapshots(l *timeline.Lane, i raftdiag.Index) []cause {
	lo, hi := l.Bounds()
	installed := l.All(raftdiag.SnapshotInstalled, lo, hi)
	at := slices.IndexFunc(installed, func(p timeline.Proof) bool { return p.Event().Index >= i })
	if len(installed) <= j.pat.Rounds || at < 0 {
		return nil
	}
	return []cause{{"snapshot-loop", []raftdiag.NodeID{l.Node}, fmt.Sprintf("node %s got %d snapshots, and entry %d in one of them: no entry was applied that would wake its client", l.Node, len(installed), i),
		check.AddQuotes(j.quote(installed[0], "the first snapshot"), j.quote(installed[at], "the snapshot that covers the entry")...)}}
}

// applyFails looks for a state machine that fails entry after entry and applies
// none from there on.
func (j *judgement) applyFails() {
	for _, l := range j.t.Lanes {
		lo, hi := l.Bounds()
		fails := l.All(raftdiag.ApplyFailed, lo, hi)
		if len(fails) <= j.pat.Rounds {
			continue
		}
		first, last := fails[0], fails[len(fails)-1]
		if applied, ok := l.Last(raftdiag.Applied, hi); ok && applied.I > first.I || j.explained(l.Node, catalogue.ApplyStalled) {
			continue
		}
		summary := fmt.Sprintf("%s cannot apply entry %d, nor any of the %d after it that it tries", phrase.Node(l.Node), first.Event().Index, len(fails)-1)
		ep := j.plain(catalogue.ApplyStalled, timeline.Applied, first, 0, summary)
		j.settle(ep, []cause{{"state-machine-blocked", []raftdiag.NodeID{l.Node}, summary, check.AddQuotes(j.cite(first, first.Event().Text), j.quote(last, "and still not")...)}})
		j.unsettle(ep, catalogue.ApplyStalled, "give the lines before the first failure, and those of the state machine", []string{"what the state machine logs"})
	}
}

// explained reports whether an episode at the hypothesis names the node already.
func (j *judgement) explained(n raftdiag.NodeID, h *catalogue.Hypothesis) bool {
	for _, e := range j.episodes {
		if e.FailurePoint != nil && *e.FailurePoint == h.Name {
			return true
		}
		for _, c := range e.Causes {
			for _, x := range c.Nodes {
				if x == n.String() && len(e.Suspects) > 0 && e.Suspects[0].Name == h.Name {
					return true
				}
			}
		}
	}
	return false
}
