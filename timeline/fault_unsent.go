package timeline

import (
	"slices"
	"sort"

	"github.com/raftdiag/raftdiag/model"
)

// An Unsent is a period in which a leader receives proposals and sends heartbeats, but no
// append with a new entry. It covers logs in which entries appear only in sent appends:
//
//	recv 2->1 MsgProp Term:0 Log:0/0 Entries:[...]
//	send 1->2 MsgHeartbeat Term:2 Log:0/0 Commit:403
//	recv 3->1 MsgProp Term:0 Log:0/0 Entries:[...]
//	send 1->2 MsgHeartbeat Term:2 Log:0/0 Commit:403
type Unsent struct {
	Tenure      *Tenure
	Proposals   int
	First, Last Proof       // the first and the last proposal
	Commit      model.Index // the commit index, which is also the last index that was sent
	Heartbeat   Proof       // the last heartbeat that carries Commit
	Next        Proof       // the append that ends it; none if the tenure ends first

	// Appended is whether the proposals became entries, as the appends from Next on show.
	Appended Answer

	end       int  // the position at which the last index or the commit index rises, or the end of the tenure
	mayBeSent bool // appends in that time may carry the proposals, but lack the fields that would show it
}

// Expectation returns the appends that are missing.
func (u *Unsent) Expectation() Expectation {
	return Expectation{Line: SendLine(model.MsgApp), Count: u.Proposals, Due: u.First, Log: u.Tenure.Lane, From: u.First.I, To: u.end}
}

// Unsent returns the periods in which the leader sent no append for its proposals, in order. It returns nil if the lane
// would not log appends.
func (ten *Tenure) Unsent(p Patience) []Unsent {
	return slices.DeleteFunc(ten.listWaitingProposals(p), func(u Unsent) bool { return u.mayBeSent })
}

// listWaitingProposals returns the periods in which proposals wait, and no line shows an entry for them.
func (ten *Tenure) listWaitingProposals(p Patience) []Unsent {
	l := ten.Lane
	if l == nil || l.messageCoverage(Out, model.MsgApp, p) == notLogged {
		return nil
	}

	var out []Unsent
	proposals := ten.listProposals()
	lasts, beats := stepsBetween(l.lasts, ten.Begin-1, ten.End), positionsIn(l.rounds[beatRound], ten.Begin, ten.End)
	for len(proposals) > 0 {
		from, to := int(proposals[0]), ten.End
		for len(lasts) > 0 && int(lasts[0].At) <= from {
			lasts = lasts[1:]
		}
		for len(beats) > 0 && int(beats[0]) <= from {
			beats = beats[1:]
		}
		if len(lasts) > 0 {
			to = int(lasts[0].At)
		}

		// Nearly all proposals have their entry before the rounds or the further proposals that checkUnsent needs.
		hasFew := func(positions []int32) bool {
			return p.Rounds > len(positions) || p.Rounds > 0 && int(positions[p.Rounds-1]) >= to
		}
		if hasFew(beats) && hasFew(proposals) {
			proposals = proposals[1:]
			continue
		}

		// Without the indexes of entries, the next commit is the first sign of them.
		later := stepsBetween(l.commits, from, to)
		last, isLastKnown := l.LastAt(from)
		showsEntries := func(k int) bool {
			isFirstEntry := later[k].Value == 0 && l.rec(int(later[k].At)).kind == model.Committed // of a log that starts at 0
			return isFirstEntry || isLastKnown && later[k].Value > last || ten.maySendEntries(from, int(later[k].At), 1)
		}
		if k := sort.Search(len(later), showsEntries); k < len(later) {
			to = int(later[k].At)
		}

		waiting := positionsIn(proposals, from, to)
		proposals = proposals[len(waiting):]

		// If entries are logged, Stalls covers them. Only proposals that never become entries remain to be checked here.
		logsEntries := l.logsEntries(from, to)
		if logsEntries && (to < ten.End || !l.Passed(p, healedFactor, from, to)) {
			continue
		}

		if u, ok := ten.checkUnsent(p, waiting, to); ok {
			if logsEntries && u.mayBeSent {
				continue
			} else if logsEntries {
				u.Appended = No
			} else if u.Next.OK() && !u.mayBeSent {
				u.Appended = ten.checkAppended(p, &u, proposals)
			}
			out = append(out, u)
		}
	}
	return out
}

// logsEntries reports whether the lane would show an entry that the node appends between two positions. A line with the last index
// does so only if it is logged then, or has been the first to show most entries: a program may print it with each commit.
func (l *Lane) logsEntries(from, to int) bool {
	if l.kinds[model.Ready]+l.kinds[model.Appended] > 0 || l.Count(model.LogRow, from, to) > 0 {
		return true
	}

	recent := stepsBetween(l.lasts, l.lo-1, from)
	recent = recent[max(0, len(recent)-blockRows):]
	rows := 0
	for _, rise := range recent {
		if l.rec(int(rise.At)).kind == model.LogRow {
			rows++
		}
	}
	return 2*rows > len(recent)
}

// listProposals returns the sorted positions at which the leader receives a proposal from a client or a follower.
func (ten *Tenure) listProposals() []int32 {
	l := ten.Lane
	positions := slices.Clone(l.positionsOf(model.Proposing, ten.Begin, ten.End))
	for c, received := range l.receives.all() {
		if c.Type == model.MsgProp {
			positions = append(positions, positionsIn(received, ten.Begin, ten.End)...)
		}
	}
	slices.Sort(positions)
	return positions
}

// checkUnsent reports whether the proposals wait beyond the patience until position to, although every earlier entry is
// committed and most of them were not refused.
func (ten *Tenure) checkUnsent(p Patience, proposals []int32, to int) (Unsent, bool) {
	l, from := ten.Lane, int(proposals[0])
	taken := l.countTaken(proposals, to)

	// A program may hold a few proposals back for a batch, though not for an election timeout.
	need := p.Rounds
	if taken < p.Rounds {
		need *= timeoutFactor
	} else if to < ten.End {
		need *= healedFactor
	}

	// A leader that sends nothing at all has no rounds, but its proposals still measure the wait.
	isOverdue := countBetween(l.rounds[beatRound], from, to) >= need
	isMute := taken >= p.Rounds && l.Count(model.Sent, from, to) == 0 && l.Overdue(p, from, int(proposals[len(proposals)-1]))
	if taken == 0 || !isOverdue && !isMute || taken < p.Rounds && l.mayFollowOwnEntry(from) {
		return Unsent{}, false
	}

	commit, isKnown := ten.commitAt(to, p)
	last, _ := l.LastAt(to)
	isConfirmed := isMute || l.heartbeatsConfirm(from, to, need, commit) || l.confirmsCommit(from, to, need, commit)
	if !isKnown || commit < last || !isConfirmed {
		return Unsent{}, false
	}

	newest := Proof{l, int(proposals[len(proposals)-1])}
	u := Unsent{Tenure: ten, Proposals: taken, First: Proof{l, from}, Last: newest, Commit: commit, end: to}
	u.mayBeSent = ten.maySendEntries(from, to, p.Rounds)
	for c, positions := range l.sends.all() {
		k := lastIndexBefore(positions, to)
		isLaterHeartbeat := isAppendOrHeartbeat(c.Type) && k >= 0 && int(positions[k]) > max(from, u.Heartbeat.I)
		if isLaterHeartbeat && model.Index(l.rec(int(positions[k])).c) == commit {
			u.Heartbeat = Proof{l, int(positions[k])}
		}
	}

	if to < ten.End {
		u.Next = Proof{l, to}
	}
	return u, true
}

// countTaken returns how many of some proposals the leader does not refuse before position to. It is 0 if it refuses most.
func (l *Lane) countTaken(proposals []int32, to int) int {
	from := int(proposals[0])
	taken := len(proposals) - l.Count(model.ProposalDropped, from, to) - l.Count(model.StepFailed, from, to)
	waiting := proposals
	for _, i := range l.positionsOf(model.Replied, from, to) {
		if l.isRefusal(int(i), int(waiting[0])) {
			taken--
			waiting = waiting[min(1, len(waiting)-1):]
		}
	}

	if 2*taken <= len(proposals) || l.Transferring(int(proposals[min(len(proposals), DefaultPatience.Rounds)-1])) {
		return 0
	}
	return taken
}

// mayFollowOwnEntry reports whether the proposal at position i may be that of the newest entry, since no response lies between
// the two. Another thread may log the append first.
func (l *Lane) mayFollowOwnEntry(i int) bool {
	grown := stepsBetween(l.lasts, l.lo-1, i)
	return len(grown) > 0 && l.Count(model.Received, int(grown[len(grown)-1].At), i) == 0
}

// checkAppended compares the proposals that waited with the entries that the leader
// sends within its patience after them, less those of later proposals.
func (ten *Tenure) checkAppended(p Patience, u *Unsent, later []int32) Answer {
	l, end := ten.Lane, ten.End
	beats := positionsIn(l.rounds[beatRound], u.Next.I, ten.End)
	if len(beats) > p.Rounds {
		end = int(beats[p.Rounds])
	}

	last, _ := l.LastAt(end)
	entries := int(last-u.Commit) - len(positionsIn(later, u.Next.I, end))
	commit, _ := l.CommitAt(end)
	switch {
	case 2*entries > u.Proposals:
		return Yes
	case end < ten.End && commit > u.Commit && entries < p.Rounds:
		return No
	}
	return CannotSay
}

// maySendEntries reports whether the appends in [from, to) may carry new entries that a missing field hides. That takes one with
// entries and no index, or the given number without a count, since the first few of those may only announce a commit.
func (ten *Tenure) maySendEntries(from, to, least int) bool {
	l := ten.Lane
	for c, positions := range l.sends.all() {
		if c.Type != model.MsgApp {
			continue
		}

		uncounted := 0
		for _, i := range positionsIn(positions, from, to) {
			r := l.rec(int(i))
			if r.isUncounted() {
				uncounted++
			}
			if uncounted >= least || r.carriesEntries() && !r.has(model.HasIndex) {
				return true
			}
		}
	}
	return false
}
