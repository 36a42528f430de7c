package messages

import (
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/check"
	"github.com/raftdiag/raftdiag/timeline"
)

// findForgottenVote looks for a node that grants a vote, restarts, and comes back in the same term without it.
func (in *Input) findForgottenVote(l *timeline.Lane) []*Result {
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
		if k < 0 || !in.t.HasLeft(grants[k]) {
			continue
		}
		to := grants[k].Event().To
		return one(in.newViolation("vote-forgotten", true, []raftdiag.NodeID{l.Node}, start, s.Term,
			check.AddQuotes(in.quote(grants[k], "a vote for node %s in term %d", to, s.Term), in.quote(start, "it restarts without a vote")...),
			"node %s voted for node %s in term %d, and restarted in that term without a vote", l.Node, to, s.Term))
	}
	return nil
}

// findForgottenTerm looks for a node that restarts and then campaigns or responds in a lower term than one in which it
// had voted or accepted entries. A start in term 0 proves nothing alone: it may be logged before the state is loaded.
func (in *Input) findForgottenTerm(l *timeline.Lane) []*Result {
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
				return one(in.newViolation("term-regressed", true, []raftdiag.NodeID{l.Node}, own[0], term, check.AddQuotes(nil, lines...),
					"node %s forgot its term across a restart: it was in term %d before and in term %d after it", l.Node, promised, term))
			}
		}
		for _, p := range own {
			if term, _ := p.Term(); term > promised {
				if e := p.Event(); e.Type != raftdiag.MsgVote && !e.Reject && in.t.HasLeft(p) {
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
