package messages

import (
	"fmt"
	"slices"

	"go.etcd.io/raft/v3/quorum"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/check"
	"github.com/raftdiag/raftdiag/internal/phrase"
	"github.com/raftdiag/raftdiag/timeline"
)

// isProbingMajority reports whether the newest leader's last table of progress leaves no quorum to
// which it replicates: to the others it only probes or sends snapshots. Such a leader
// commits nothing, and a single status printout shows it. A longer log shows whether that
// lasts. Right after an election all followers are probed; what they match is 0 then.
func (in *Input) isProbingMajority() bool {
	tenures := in.t.Tenures()
	if len(tenures) == 0 || tenures[len(tenures)-1].Lane == nil {
		return false
	}
	ten := tenures[len(tenures)-1]
	lo, hi := ten.Lane.Bounds()
	if ten.Lane.Rounds(lo, hi) >= in.pat.Rounds {
		return false
	}
	voters := in.allVoters()
	follow := map[raftdiag.NodeID]bool{}
	for _, n := range voters.All() {
		follow[n] = true
		if rows := ten.Lane.Rows(n, lo, hi); n != ten.Leader && len(rows) > 0 {
			e := rows[len(rows)-1].Event()
			follow[n] = e.Match == 0 || e.State == raftdiag.Replicate || e.State == raftdiag.UnknownProgress
		}
	}
	return voters.Vote(follow) != quorum.VoteWon
}

// findEarlyStall follows the entry that waits under the newest leader though patience has
// not run out: where it stands so far is worth knowing, and decides nothing.
func (in *Input) findEarlyStall() []*Result {
	tenures := in.t.Tenures()
	if len(tenures) == 0 || !in.hasRoutineLines() || in.hasCommit() && !in.isProbingMajority() && in.Test != raftdiag.TestFailed {
		return nil
	}
	stall, ok := tenures[len(tenures)-1].Waiting()
	if !ok || stall.Tenure.Lane.BeginsWithBoot() && stall.Rounds < in.pat.Rounds-1 && in.pat.InfersTypes && !in.isProbingMajority() {
		return nil // a log from the start that ends with an entry in flight shows no trouble
	}
	r, ruling, lines := in.followEntry(&stall)
	r.IsTentative = len(r.Causes) == 0 && !in.isProbingMajority()
	r.Says = fmt.Sprintf("entry %d of leader %s in term %d is uncommitted when the log ends, too briefly to count as stuck",
		stall.Index, stall.Tenure.Leader, stall.Tenure.Term)
	ask := "add more of the log, or pass --complete if nothing follows its end"
	if missing := in.votersWithoutLog(); len(missing) > 0 {
		ask += "; add the log of " + phrase.NodeIDs(missing)
	}
	r.Ask(ask)
	if h := ruling.point; h != nil {
		r.Suspect(h, lines, ask, "more of the log")
		r.Finding(h).Says = "the entry has got this far, and has not waited long enough to count as stuck"
	}
	return one(r)
}

// findUncommitted looks for proposals or appends, and nothing that says whether they commit.
func (in *Input) findUncommitted() []*Result {
	if !in.hasRoutineLines() {
		return nil
	}
	committed := in.hasCommit()
	for _, l := range in.t.Lanes {
		if !committed {
			if at, what, ok := l.FirstEntry(); ok {
				return one(in.judgeUncommitted(l, at, what, catalogue.NoLeader, catalogue.ProposalDropped, catalogue.ApplyStalled))
			}
		} else if at, n, ok := l.Unanswered(in.pat); ok && !in.isForwardedAndCommitted(l, at.I) && !in.IsLagging(l.Node) {
			return one(in.judgeUncommitted(l, at, phrase.CountOf(n, "proposal")+" after its last commit", catalogue.ApplyStalled))
		}
	}
	return nil
}

// judgeUncommitted returns that a log shows something that is not known to commit. All points
// but those in ruledOut stay open.
func (in *Input) judgeUncommitted(l *timeline.Lane, at timeline.Proof, what string, ruledOut ...*catalogue.Hypothesis) *Result {
	role, _ := l.RoleAt(at.I + 1)
	lack, note := "nothing in these logs shows a commit", "no commit follows"
	if in.isAllReadByWords() { // the commit may be in a line that was not understood
		lack, note = "no later line was recognised as a commit", "no commit recognised after it"
	}
	r := in.newResult(check.Down, at, role.Term, fmt.Sprintf("%s shows %s, but %s", phrase.NodeID(l.Node), what, lack))
	r.setLeader(role.Lead)
	ask := "add more of the logs, and log the result of each proposal"
	if !in.hasCommit() {
		ask = "log the leader's commit index with every append, and each entry as it commits (see raftdiag explain logging)"
	}
	if missing := in.votersWithoutLog(); len(missing) > 0 {
		ask = "add the log of " + phrase.NodeIDs(missing)
	}
	r.Ask(ask)
	for _, h := range catalogue.Points {
		if slices.Contains(ruledOut, h) {
			r.RuleOut(h, "an entry was appended but not committed")
			continue
		}
		*r.Finding(h) = check.Finding{Says: "the log ends too early, or has too little detail, to show a stall",
			Proof: in.cite(at, note), Missing: slices.Clone(h.Lines), Ask: ask}
		r.AddSuspect(h, 0.2)
	}
	return r
}

func (in *Input) hasRoutineLines() bool { return slices.ContainsFunc(in.t.Lanes, printsRoutineLines) }

// hasCommit reports whether an entry has committed. Those that a node bootstraps with do not count.
func (in *Input) hasCommit() bool {
	return slices.ContainsFunc(in.t.Lanes, func(l *timeline.Lane) bool {
		if !l.Committed() || !l.BeginsWithBoot() {
			return l.Committed()
		}
		lo, hi := l.Bounds()
		first, hasSent := l.First(raftdiag.Sent, lo, hi)
		if commits := l.CommitRange(); !hasSent {
			return commits[0] < commits[1] || l.Shows(raftdiag.Committed)+l.Shows(raftdiag.EntryCommitted) > 0
		}
		asLeader, asFollower := l.Replicated()
		return asLeader || asFollower || l.Count(raftdiag.Committed, first.I, hi) > 0
	})
}

// findTooLittleRead keeps a group whose logs are read by their words from passing for
// healthy where no line shows that entries commit.
func (in *Input) findTooLittleRead() []*Result {
	if !in.isAllReadByWords() {
		return nil
	}
	n := 0
	for _, l := range in.t.Lanes {
		n += l.Len()
		if r := l.CommitRange(); len(r) > 1 && r[0] < r[len(r)-1] {
			return nil
		}
	}
	const ask = "describe the log in a format file (raftdiag explain format-files), or log more (raftdiag explain logging)"
	r := in.newResult(check.Open, timeline.Proof{}, 0,
		fmt.Sprintf("heuristic parsing recognised %s in these logs, too few to tell whether entries commit", countFacts(n)))
	r.Ask(ask)
	for _, h := range catalogue.Points {
		*r.Finding(h) = check.Finding{Says: "too little of these logs was recognised", Missing: slices.Clone(h.Lines), Ask: ask}
	}
	return one(r)
}

func countFacts(n int) string {
	if n == 1 {
		return "1 event"
	}
	return fmt.Sprintf("%d events", n)
}

// isForwardedAndCommitted reports whether all that a node forwards from a place on arrives
// at nodes whose commit rises after it: then the group goes on, and only this
// node does not see it.
func (in *Input) isForwardedAndCommitted(l *timeline.Lane, from int) bool {
	some := false
	for _, c := range l.Channels(timeline.Out) {
		if c.Type != raftdiag.MsgProp {
			continue
		}
		p := in.t.Pair(c)
		for k, i := range p.Sends {
			if int(i) < from {
				continue
			}
			r := p.ReceiveOf[k]
			if r < 0 {
				return false
			}
			_, hi := p.To.Bounds()
			before, _ := p.To.CommitAt(int(p.Receives[r]))
			if after, ok := p.To.CommitAt(hi); !ok || after <= before {
				return false
			}
			some = true
		}
	}
	return some
}
