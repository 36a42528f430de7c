package timeline

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/model"
)

// Demand is a proposal that reached the leader and was not refused, or an entry of its term above the commit index. A stall begins
// with the oldest demand that no commit covers, and continues across terms.

// Stalls returns the stalls of a tenure in order, whichever lines show their demand. [Tenure.Stalls] has only those that show
// their entry, and that outlast the patience within the tenure.
func (t *Timeline) Stalls(ten *Tenure, p Patience) []Stall {
	var stalls []Stall
	for _, s := range ten.Stalls(p) {
		isBurst := !s.Open && ten.Lane.atOnce(s.From, s.To) // a backlog is worked off in many rounds and no time
		if !isBurst && t.startAtOwnEntry(&s, p) {
			stalls = append(stalls, s)
		}
	}

	for _, u := range ten.listWaitingProposals(p) {
		if u.Appended == No { // the proposals were dropped, and nothing waits for a commit
			continue
		}

		// The entry may be late again once it is sent, which is the same stall.
		s := u.toStall()
		stalls = slices.DeleteFunc(stalls, func(o Stall) bool { return o.Index == s.Index && o.Open == s.Open })
		stalls = append(stalls, s)
	}
	slices.SortStableFunc(stalls, func(a, b Stall) int { return cmp.Compare(a.From, b.From) })

	if n := len(stalls); n > 0 && stalls[n-1].Open {
		t.addOwnProposal(&stalls[n-1], p)
	} else if s, ok := t.findInterruptedStall(ten, p); ok {
		stalls = append(stalls, s)
	}
	return stalls
}

// startAtOwnEntry moves the start of a stall to the leader's first own entry, if that comes later. Without a no-op, entries of
// earlier terms legally wait for the next proposal. It reports whether a stall remains.
func (t *Timeline) startAtOwnEntry(s *Stall, p Patience) bool {
	l, own := s.Tenure.Lane, t.OwnTerm(s.Tenure)
	if own <= s.Index || own > s.Last {
		return true
	}

	at := positionReaching(stepsBetween(l.lasts, s.From-1, s.To), own)
	if proposals := positionsIn(s.Tenure.listProposals(), s.From, at); len(proposals) > 0 {
		at = int(proposals[0])
	}

	switch {
	case at < 0 || l.Rounds(s.From, at) == 0:
	case !s.Open:
		s.From, s.Rounds = at, l.Rounds(at, s.To)
		return l.Passed(p, healedFactor, at, s.To)
	case l.waits(at, s.To) >= p.Rounds || p.Complete:
		s.From, s.Rounds = at, l.waits(at, s.To)
	default:
		s.Last = own - 1
	}
	return true
}

// toStall returns the wait of the first entry that the proposals make.
func (u *Unsent) toStall() Stall {
	ten, l := u.Tenure, u.Tenure.Lane
	s := Stall{Tenure: ten, Index: u.Commit + 1, Commit: u.Commit, From: u.First.I, To: ten.End, Open: true, Proposals: u}
	if commits := stepsBetween(l.commits, u.end-1, ten.End); len(commits) > 0 {
		s.To, s.Open = int(commits[0].At), false
	}

	// While nothing has committed, the stuck entry is the first of all, which may be a no-op from before the proposals.
	if u.Commit == 0 {
		s.From = ten.findOwnEntrySent(s.From)
	}

	last, _ := l.LastAt(s.To)
	s.Last, s.Rounds = max(last, s.Index), l.Rounds(s.From, s.To)
	s.Unlogged = l.hidesCommits() && !l.group.commits
	return s
}

// findOwnEntrySent returns the position of the leader's first append with an entry of its own term, or end if none precedes that.
func (ten *Tenure) findOwnEntrySent(end int) int {
	for _, i := range ten.Lane.positionsOf(model.Sent, ten.Begin, end) {
		e := ten.Lane.Event(int(i))
		if ten.Lane.rec(int(i)).carriesEntries() && e.Has(model.HasEntryTerm) && e.EntryTerm == ten.Term {
			return int(i)
		}
	}
	return end
}

// addOwnProposal extends a stall of entries from earlier terms to the leader's first own entry, if a proposal has asked for one.
// Without a no-op, they legally wait until then.
func (t *Timeline) addOwnProposal(s *Stall, p Patience) {
	own := t.OwnTerm(s.Tenure)
	proposals := positionsIn(s.Tenure.listProposals(), s.From, s.To)
	if own != s.Last+1 || len(proposals) == 0 {
		return
	}

	l, from := s.Tenure.Lane, int(proposals[0])
	if taken := l.countTaken(proposals, s.To); taken > 0 && l.Passed(p, healedFactor, from, s.To) {
		s.Last, s.From = own, from
		s.Proposals = &Unsent{Tenure: s.Tenure, Proposals: taken, First: Proof{l, from}, Commit: s.Commit}
	}
}

// findInterruptedStall returns the wait of an entry whose leader was deposed before the patience ran out, if the next leaders commit
// nothing either. Elections that begin after the first unanswered append are its consequence, and must not hide it.
func (t *Timeline) findInterruptedStall(ten *Tenure, p Patience) (Stall, bool) {
	l := ten.Lane
	s, waits := ten.findWaiting(p)
	if !waits {
		s, waits = ten.findWaitingProposal(p)
	}
	if !waits || ten.Ended != "term" && ten.Ended != "stepped down" {
		return s, false
	}

	// One change of leader is routine.
	failed := 0
	for _, later := range t.tenuresAfter(ten.Term) {
		if commit, _ := later.Lane.CommitAt(later.End); commit >= s.Index {
			if failed < 2 {
				return s, false
			}
			break
		}
		failed++
	}

	s.Until = l.Incarnations[l.incarnationAt(ten.Begin)].End
	if commits := stepsBetween(l.commits, ten.End-1, s.Until); len(commits) > 0 {
		s.Until = int(commits[0].At)
	}
	s.Unlogged = l.hidesCommits() && !l.group.commits

	isLong := l.Passed(p, healedFactor, s.From, s.Until) || l.elapsed(s.From, s.Until) >= p.Clock
	return s, s.Until > s.To && (isLong || failed >= 2)
}

// findWaitingProposal returns the wait of the proposals after the last commit of the tenure, however brief.
func (ten *Tenure) findWaitingProposal(p Patience) (Stall, bool) {
	l, from := ten.Lane, ten.Begin
	if commits := stepsBetween(l.commits, from, ten.End); len(commits) > 0 {
		from = int(commits[len(commits)-1].At)
	}

	proposals := positionsIn(ten.listProposals(), from, ten.End)
	commit, isKnown := ten.commitAt(ten.End, p)
	if len(proposals) == 0 || l.logsEntries(int(proposals[0]), ten.End) || !isKnown || l.countTaken(proposals, ten.End) == 0 {
		return Stall{}, false
	}

	u := &Unsent{Tenure: ten, Proposals: len(proposals), First: Proof{l, int(proposals[0])}, Commit: commit, end: ten.End}
	return u.toStall(), true
}
