package logs

import (
	"slices"
	"sort"
	"time"

	"go.etcd.io/raft/v3/quorum"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// isProbingMajority reports whether the newest leader's last Progress rows have too many followers in state Probe or
// Snapshot to leave a quorum. Such a leader commits nothing, and a single status dump shows it. Longer logs are skipped,
// since they show whether the state persists. A match index of 0 does not count: all followers are probed right after an
// election.
func (in *input) isProbingMajority() bool {
	tenures := in.timeline.Tenures()
	if len(tenures) == 0 || tenures[len(tenures)-1].Lane == nil {
		return false
	}

	ten := tenures[len(tenures)-1]
	lo, hi := ten.Lane.Bounds()
	if ten.Lane.Rounds(lo, hi) >= in.patience.Rounds {
		return false
	}

	voters := in.allVoters()
	follow := map[model.NodeID]bool{}
	for _, n := range voters.All() {
		follow[n] = true
		if rows := ten.Lane.Rows(n, lo, hi); n != ten.Leader && len(rows) > 0 {
			e := rows[len(rows)-1].Event()
			follow[n] = e.Match == 0 || e.State == model.Replicate || e.State == model.UnknownProgress
		}
	}
	return voters.Vote(follow) != quorum.VoteWon
}

// findEarlyStall follows an entry of the newest leader that is pending but not yet overdue. How far it has got is useful to
// know, but confirms nothing.
func (in *input) findEarlyStall() []*span {
	tenures := in.timeline.Tenures()
	if len(tenures) == 0 || !in.hasRoutineLines() {
		return nil
	}
	if in.hasCommit() && !in.isProbingMajority() && in.test != model.TestFailed {
		return nil
	}

	ten := tenures[len(tenures)-1]
	stall, ok := ten.Waiting()
	if !ok {
		return nil
	}

	// One that has waited for long is no stall if it may be of an earlier term. More of the log would not decide that.
	hasWaited := slices.ContainsFunc(in.timeline.Stalls(ten, in.patience), func(s timeline.Stall) bool { return s.Open })
	if hasWaited && len(in.findUncommitted()) > 0 {
		return nil
	}

	isStillInFlight := stall.Tenure.Lane.BeginsWithBoot() && stall.Rounds < in.patience.Rounds-1 && in.patience.InfersTypes
	if isStillInFlight && !in.isProbingMajority() {
		return nil // normal at the end of a log that begins at boot
	}

	c := in.follow(&stall)
	r := c.newSpan()
	isHopeless := r.lacksVoters() || r.hasOwnError() || in.isProbingMajority() // so waiting would not help
	r.IsTentative = !isHopeless
	r.Says = say.Format("{} is uncommitted when the log ends, too briefly to count as stuck", c.sayEntry())
	ask := "add more of the log, or pass --complete if nothing follows its end"
	if missing := in.votersWithoutLog(); len(missing) > 0 {
		ask += "; add " + describeLogOf(in, missing)
	}

	r.Ask(ask)
	if h := c.point; h != nil {
		r.Suspect(h, c.quoteProof(), ask, "more of the log")
		r.Finding(h).Says = "the entry has got this far, and has not waited long enough to count as stuck"
	}
	return one(r)
}

// findUncommitted looks for proposals or appends whose outcome no log shows.
func (in *input) findUncommitted() []*span {
	if !in.hasRoutineLines() {
		return nil
	}
	isUnserved := func(l *timeline.Lane, at timeline.Proof) bool {
		return at.OK() && !in.isLagging(l.Node) && !in.isServedSince(at)
	}

	committed := in.hasCommit()
	for _, l := range in.timeline.Lanes {
		if !committed {
			if at, what, ok := l.FirstEntry(); ok && !in.isServedSince(at) {
				return one(in.judgeUncommitted(l, at, what, catalogue.NoLeader, catalogue.ProposalDropped, catalogue.ApplyStalled))
			}
		} else if at, n, ok := in.timeline.Unanswered(l, in.patience); ok && !in.hasCommittedElsewhere(at) && isUnserved(l, at) {
			return one(in.judgeUncommitted(l, at, describeLateProposals(n), catalogue.ApplyStalled))
		}
	}

	for _, l := range in.timeline.Lanes {
		if at, what := in.findOverdueClients(l); isUnserved(l, at) {
			return one(in.judgeUncommitted(l, at, what))
		}
		if at := in.findOverdueEntry(l); isUnserved(l, at) {
			return one(in.judgeUncommitted(l, at, "a proposal after its last commit"))
		}
		if list := in.listWaitingEntries(l); list != nil && isUnserved(l, list[0]) {
			return one(in.judgeUncommitted(l, list[0], describeLateProposals(len(list))))
		}
	}
	return nil
}

func describeLateProposals(n int) string {
	return say.Format("{} after its last commit", say.CountOf(n, "proposal"))
}

// hasCommittedElsewhere reports whether another log shows the commits after a proposal, where its own log cannot.
func (in *input) hasCommittedElsewhere(at timeline.Proof) bool {
	own, _ := at.Lane.CommitAt(at.I)
	isAhead := func(l *timeline.Lane) bool {
		_, hi := l.Bounds()
		commit, _ := l.CommitAt(hi)
		return commit > own
	}

	// A leader that has never shown a commit may have had a fault of its own.
	hasMovedOn := own > 0 && at.Lane.HasOutdatedCommit()
	return in.isForwardedAndCommitted(at.Lane, at.I) || hasMovedOn && slices.ContainsFunc(in.timeline.Lanes, isAhead)
}

// findOverdueClients looks for proposals that keep timing out or waiting after the group's last commit. A program need not
// log that it made them.
func (in *input) findOverdueClients(l *timeline.Lane) (at timeline.Proof, what string) {
	lo, hi := l.Bounds()
	for _, kind := range [...]model.Kind{model.ProposalTimedOut, model.Waiting} {
		list := l.All(kind, lo, hi)
		list = list[sort.Search(len(list), func(i int) bool { return !in.findCommitSince(list[i]).OK() }):]
		if len(list) < in.patience.Rounds {
			continue
		}

		first := list[0]
		switch {
		case l.Count(model.Applied, first.I, hi) > 0, l.Count(model.Replied, first.I, hi) > len(list): // most clients are served
		case kind == model.ProposalTimedOut:
			return first, "proposals that keep timing out"
		case l.Count(model.Replied, first.I, hi) == 0 && l.Passed(in.patience, 1, first.I, hi):
			return first, "proposals that keep waiting"
		}
	}
	return timeline.Proof{}, ""
}

// findOverdueEntry returns a proposed entry after which no node commits, although the log goes on and shows a failed proposal.
// A sampled log has too few heartbeats to make a stall of it.
func (in *input) findOverdueEntry(l *timeline.Lane) timeline.Proof {
	_, hi := l.Bounds()
	at, isProposed := l.Last(model.Proposed, hi)
	commit, isKnown := l.CommitAt(hi)
	if !isProposed || !isKnown || at.Event().Index <= commit || in.findCommitSince(at).OK() {
		return timeline.Proof{}
	}

	hasFailure := l.Count(model.ProposalDropped, at.I, hi)+l.Count(model.ProposalTimedOut, at.I, hi) > 0
	if !hasFailure || time.Duration(l.End().Time()-at.Time()) < in.patience.Clock {
		return timeline.Proof{}
	}
	return at
}

// listWaitingEntries returns the entries that a node appends after the group's last commit, if they keep coming for longer than an
// election takes. If its appends are not read, it has no tenure, and so no stall.
func (in *input) listWaitingEntries(l *timeline.Lane) []timeline.Proof {
	const longestElection = 2 * time.Second // with the usual timeouts

	lo, hi := l.Bounds()
	list := l.All(model.Proposed, lo, hi)
	list = list[sort.Search(len(list), func(i int) bool { return !in.findCommitSince(list[i]).OK() }):]
	if len(list) < in.patience.Rounds || len(l.Tenures()) > 0 {
		return nil
	}

	commit, isKnown := l.CommitAt(hi)
	if !isKnown || list[0].Event().Index <= commit || time.Duration(list[len(list)-1].Time()-list[0].Time()) < longestElection {
		return nil
	}
	return list
}

// judgeUncommitted returns the span for proposals or entries that are not known to have committed. All failure points
// except ruledOut stay open.
func (in *input) judgeUncommitted(l *timeline.Lane, at timeline.Proof, what string, ruledOut ...*catalogue.Hypothesis) *span {
	role, _ := l.RoleAt(at.I + 1)
	lack := "nothing in these logs shows a commit"
	note := "no commit follows"
	if in.hasCommit() {
		lack = "no later line shows a commit"
	}
	if in.shows.IsAllGuessed() { // the commit may be in a line that was not understood
		lack, note = "no later line was recognised as a commit", "no commit recognised after it"
	}

	r := in.newSpan(check.Down, at, role.Term, say.Format("{} shows {}, but {}", say.Node(in, l.Node), say.Part(what), say.Part(lack)))
	r.setLeader(role.Lead)
	ask := "add more of the logs, and log the result of each proposal"
	if !in.hasCommit() {
		ask = "log the leader's commit index with every append, and each entry as it commits (see raftdiag explain logging)"
	} else if role.Role == model.Leader && l.Shows(model.Committed)+l.Shows(model.EntryCommitted)+l.Shows(model.State) == 0 {
		ask = "log \"committed\" with the commit index wherever that changes (see raftdiag explain logging)"
	}
	if missing := in.votersWithoutLog(); len(missing) > 0 {
		ask = "add " + describeLogOf(in, missing)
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

func (in *input) hasRoutineLines() bool {
	return slices.ContainsFunc(in.timeline.Lanes, printsRoutineLines)
}

// hasCommit reports whether an entry has committed. Those that a node bootstraps with do not count.
func (in *input) hasCommit() bool {
	return slices.ContainsFunc(in.timeline.Lanes, func(l *timeline.Lane) bool {
		if !l.Committed() || !l.BeginsWithBoot() {
			return l.Committed()
		}
		lo, hi := l.Bounds()
		first, hasSent := l.First(model.Sent, lo, hi)
		commits := l.CommitRange()
		if !hasSent {
			return commits[0] < commits[1] || l.Shows(model.Committed)+l.Shows(model.EntryCommitted) > 0
		}
		asLeader, asFollower := l.Replicated()
		return asLeader || asFollower || l.Count(model.Committed, first.I, hi) > 0
	})
}

// findTooLittleRead prevents a healthy verdict for heuristically parsed logs in which no commit index rises.
func (in *input) findTooLittleRead() []*span {
	if !in.shows.IsAllGuessed() {
		return nil
	}

	n := 0
	for _, l := range in.timeline.Lanes {
		n += l.Len()
		if r := l.CommitRange(); len(r) > 1 && r[0] < r[len(r)-1] {
			return nil
		}
	}

	const ask = "describe the log in a format file (raftdiag explain format-files), or log more (raftdiag explain logging)"
	r := in.newSpan(check.Open, timeline.Proof{}, 0,
		say.Format("these logs have {} that raftdiag recognises, too few to tell whether entries commit", say.CountOf(n, "event")))
	r.Ask(ask)
	for _, h := range catalogue.Points {
		*r.Finding(h) = check.Finding{Says: "too little of these logs was recognised", Missing: slices.Clone(h.Lines), Ask: ask}
	}
	return one(r)
}

// isForwardedAndCommitted reports whether every proposal that l forwards, starting at position from, reaches a node whose
// commit index then rises. If so, the group makes progress and only this node does not see it.
func (in *input) isForwardedAndCommitted(l *timeline.Lane, from int) bool {
	some := false
	for _, c := range l.Channels(timeline.Out) {
		if c.Type != model.MsgProp {
			continue
		}

		p := in.timeline.Pair(c)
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
