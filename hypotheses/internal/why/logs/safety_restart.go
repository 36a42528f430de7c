package logs

import (
	"fmt"
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/check"
	"github.com/raftdiag/raftdiag/internal/causes"
	"github.com/raftdiag/raftdiag/timeline"
)

// findForgottenVote looks for a node that grants a vote, restarts, and comes back in the same term without it.
func (in *input) findForgottenVote(l *timeline.Lane) []*result {
	if len(l.Incarnations) < 2 || l.Adrift {
		return nil
	}

	grants := listGrants(l)
	for _, inc := range l.Incarnations[1:] {
		start, ok := findStart(l, inc)
		if !ok {
			continue
		}

		s := start.Event()
		if !s.Has(raftdiag.HasVote) || s.Vote != 0 {
			continue
		}

		k := slices.IndexFunc(grants, func(p timeline.Proof) bool { term, _ := p.Term(); return p.I < inc.Begin && term == s.Term })
		if k < 0 || !in.timeline.HasLeft(grants[k]) {
			continue
		}

		to := grants[k].Event().To
		return one(in.newViolation(causes.VoteForgotten, true, []raftdiag.NodeID{l.Node}, start, s.Term,
			check.AddQuotes(in.quote(grants[k], "a vote for node %s in term %d", to, s.Term), in.quote(start, "it restarts without a vote")...),
			"node %s voted for node %s in term %d, and restarted in that term without a vote", l.Node, to, s.Term))
	}
	return nil
}

// findForgottenTerm looks for a node that restarts and then campaigns or responds in a lower term than one in which it
// had voted or accepted entries. A start in term 0 proves nothing alone: it may be logged before the state is loaded.
func (in *input) findForgottenTerm(l *timeline.Lane) []*result {
	if len(l.Incarnations) < 2 || l.Adrift {
		return nil
	}

	var promise timeline.Proof
	var promised raftdiag.Term
	sent := listSent(l, raftdiag.MsgVote, raftdiag.MsgVoteResp, raftdiag.MsgAppResp)
	for _, inc := range l.Incarnations {
		n, _ := slices.BinarySearchFunc(sent, inc.End, func(p timeline.Proof, end int) int { return p.I - end })
		own := sent[:n]
		sent = sent[n:]
		if inc.Opened == "file" { // its order relative to the other runs is unknown
			promised = 0
		}

		if start, ok := findStart(l, inc); ok && len(own) > 0 {
			if term, _ := own[0].Term(); term < promised && start.Event().Term <= term {
				lines := slices.Concat(in.quote(promise, "it responds in term %d", promised), in.quote(start, "it restarts"),
					in.quote(own[0], "it is in term %d", term))
				return one(in.newViolation(causes.TermRegressed, true, []raftdiag.NodeID{l.Node}, own[0], term, check.AddQuotes(nil, lines...),
					"node %s forgot its term across a restart: it was in term %d before and in term %d after it", l.Node, promised, term))
			}
		}

		for _, p := range own {
			if term, _ := p.Term(); term > promised {
				if e := p.Event(); e.Type != raftdiag.MsgVote && !e.Reject && in.timeline.HasLeft(p) {
					promise, promised = p, term
				}
			}
		}
	}
	return nil
}

// findStart returns the boot line with which a run of a process begins, if that prints the term.
func findStart(l *timeline.Lane, inc timeline.Incarnation) (timeline.Proof, bool) {
	if inc.Opened != "boot" {
		return timeline.Proof{}, false
	}
	for i := inc.Begin; i < inc.End; i++ {
		if e := l.Event(i); e.Kind != raftdiag.Booted || e.Has(raftdiag.HasTerm) {
			return l.Proof(i), e.Kind == raftdiag.Booted
		}
	}
	return timeline.Proof{}, false
}

// findLosses looks for acknowledged entries or a term that a node lacks after a restart, and for panics that report lost
// entries.
func (in *input) findLosses(l *timeline.Lane) (results []*result) {
	who := []raftdiag.NodeID{l.Node}
	if p, ok := l.Panic(); ok {
		e := p.Event()
		// Only a library's heartbeat implies that an empty node has ever acknowledged entries.
		mayBeNew := e.Last == 0 && in.patience.MayUseCalls && l.Shows(raftdiag.Sent) == 0
		// Without messages, the line only compares two indexes. The judge of servers' logs looks for a second one.
		hasMessages := slices.ContainsFunc(in.timeline.Lanes, func(o *timeline.Lane) bool {
			return o.Shows(raftdiag.Sent)+o.Shows(raftdiag.Received) > 0
		})
		if e.Has(raftdiag.HasCommit|raftdiag.HasLast) && e.Commit > e.Last && !mayBeNew && hasMessages {
			results = in.addViolation(results, in.newViolation(causes.LogLost, false, who, p, 0, in.cite(p, e.Text),
				"node %s's log ends at %d, but the cluster committed up to %d: %d entries are missing", l.Node, e.Last, e.Commit, e.Commit-e.Last))
		}
	}

	if ack, row, index, last, ok := in.timeline.LostAfterRestart(l); ok {
		results = in.addViolation(results, in.newViolation(causes.LogLost, false, who, row, 0,
			check.AddQuotes(in.quote(ack, "it acknowledged entry %d", index), in.quote(row, "after a restart its log ends at %d", last)...),
			"node %s acknowledged entry %d, but after a restart its log ends at %d", l.Node, index, last))
	}

	if vote, row, was, now, ok := in.timeline.TermLostAfterRestart(l); ok {
		results = in.addViolation(results, in.newViolation(causes.TermRegressed, true, who, row, now,
			check.AddQuotes(in.quote(vote, "it voted or responded in term %d", was), in.quote(row, "after a restart its term is %d", now)...),
			"node %s voted or responded in term %d, but after a restart its term is %d", l.Node, was, now))
	}
	return results
}

// findLostHardState looks for a node that comes back with its log and without its term. One
// that has lost both has lost its disk.
func (in *input) findLostHardState(l *timeline.Lane) []*result {
	vote, row, was, now, ok := in.timeline.TermLostAfterRestart(l)
	if !ok {
		return nil
	}

	_, last, _ := l.LastRow(row.I, row.I+16)
	last = max(last, row.Event().Last)
	if last <= 1 {
		return nil
	}

	found := cause{causes.HardstateUnpersisted, []raftdiag.NodeID{l.Node},
		fmt.Sprintf(in.word("node %s restarts with its log up to %d, but in term %d instead of %d: its {HardState} was not persisted"),
			l.Node, last, now, was),
		check.AddQuotes(in.quote(vote, "it voted or responded in term %d", was), in.quote(row, "after a restart its term is %d", now)...)}
	return one(in.newDegraded(row, []cause{found}, fmt.Sprintf("node %s lost its term and vote in a restart, but kept its log", l.Node)))
}
