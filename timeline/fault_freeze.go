package timeline

import (
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/model"
)

// A Freeze is a period in which a leader keeps logging proposals while its Raft loop handles no Ready and sends no message.
type Freeze struct {
	Tenure   *Tenure
	Last     Proof // the loop's last activity
	Next     Proof // the row at which the loop resumes, if it does
	First    Proof // the first proposal in between
	Waiting  int   // proposals in between
	Received int   // messages that arrived in between
	States   int   // state rows after the first proposal, which show a pending Ready that is not handled
}

// Covers reports whether the freeze delayed the leader's event at position i: it lies within the freeze or in the first
// block after it.
func (f *Freeze) Covers(i int) bool {
	return i >= f.Last.I && (!f.Next.OK() || i <= f.Next.I+4*blockRows)
}

// MayAwaitResponse reports whether the leader's last activity is an append, and nothing arrives that it leaves unhandled. A Raft
// that has one append in flight at a time is then silent by design.
func (f *Freeze) MayAwaitResponse() bool {
	l := f.Last.Lane
	if last := l.rec(f.Last.I); last.kind != model.Sent || last.mtype != model.MsgApp {
		return false
	}
	if f.Received != 1 || !f.Next.OK() {
		return f.Received == 0
	}

	// Another node's request, such as for a vote, ends the wait. A response may have been queued while the loop was blocked.
	r := l.rec(f.Next.I - 1)
	return r.kind == model.Received && r.mtype != model.MsgAppResp
}

// Freezes returns the freezes of all leaders.
//
// A silent loop counts once Patience.Clock expires or another leader is elected or, without timestamps, after
// Patience.Rounds proposals and receipts. A loop that keeps logging its state without handling the Ready counts if it does
// so many times, and far more often than elsewhere in the lane.
func (t *Timeline) Freezes(p Patience) []Freeze {
	var out []Freeze
	for _, l := range t.Lanes {
		if len(l.tenures) == 0 || l.hidesLoop() {
			continue
		}

		var found []Freeze
		most, next := 0, 0 // the highest and second highest Freeze.States
		l.idleLoops(func(f Freeze) {
			most, next = max(most, f.States), max(next, min(most, f.States))
			if !f.First.OK() {
				return
			}

			f.Tenure = l.TenureAt(f.Last.I)
			if role, _ := l.RoleAt(f.Last.I + 1); f.Tenure == nil || role.Role != model.Leader {
				return
			}

			// The only member has nothing to send, and a line for each entry shows that it works.
			logsEntries := l.Count(model.Proposed, f.First.I, l.hi) >= max(1, min(p.Rounds, f.Waiting))
			if len(t.Nodes) == 1 && l.kinds[model.Ready] == 0 && logsEntries {
				return
			}
			if f.States > 1 || t.isFrozen(&f, p) { // the last of the states belongs to the Ready that follows
				found = append(found, f)
			}
		})

		for _, f := range found {
			usual := most
			if f.States == most {
				usual = next
			}
			if f.States <= 1 || f.States >= 4*p.Rounds && f.States >= 4*usual {
				out = append(out, f)
			}
		}
	}
	return out
}

// hidesLoop reports whether a leader's loop can work without a line: it logs neither its state nor the appends that its followers get.
func (l *Lane) hidesLoop() bool {
	logsState := l.kinds[model.Ready] > 0 || l.Shows(model.State)+l.Shows(model.LogRow) > len(l.roles) // not only on a change
	return !logsState && l.Prints(Out, model.MsgApp) == 0 && l.group.delivered.has(model.MsgApp)
}

// isFrozen reports whether a leader's loop was silent for long enough that its clients or peers gave up.
func (t *Timeline) isFrozen(f *Freeze, p Patience) bool {
	l := f.Last.Lane
	end := l.hi
	if f.Next.OK() {
		end = f.Next.I
	}
	if boot, ok := l.First(model.Booted, f.First.I, end); ok { // later inputs go to another process
		end = boot.I
	}

	inputs := [...]model.Kind{model.Proposing, model.Proposed, model.Waiting, model.Received, model.ProposalTimedOut}
	for end > f.First.I+1 && !slices.Contains(inputs[:], l.rec(end-1).kind) {
		end--
	}

	// A log that is silent for the whole wait, while the peers elect another leader, is as well that of a paused process.
	wait := l.elapsed(f.First.I, end)
	isSilent := f.Next.OK() && 4*l.longestGap(f.First.I, end) > 3*wait
	if isSilent && l.hearsTerm(f.Tenure.Term+1, f.Last.I, min(f.Next.I+blockRows, l.hi)) {
		return false
	}

	if f.endsWithProcess(end, p) {
		return false
	}

	if wait >= p.Clock || f.Waiting < p.Rounds {
		return wait >= p.Clock
	}

	// A process that was paused logs the proposals that queued up all at once, as it resumes.
	if f.Next.OK() && 4*l.elapsed(f.First.I, f.Next.I+1) < l.longestGap(f.Last.I, f.First.I+1) {
		return false
	}

	// It may also send a message or two first. No peer times out within a few heartbeats.
	if f.Next.OK() && l.elapsed(f.Last.I, f.Next.I+1) < time.Duration(p.Rounds)*l.HeartbeatInterval() {
		return false
	}

	later := false // the peers timed out and elected another leader
	if f.Next.OK() {
		role, _ := l.RoleAt(f.Next.I + blockRows)
		later = !l.transfersLeadership(f.Last.I, f.Next.I+blockRows) &&
			(role.Term > f.Tenure.Term || l.hearsTerm(f.Tenure.Term+1, f.Last.I, f.Next.I))
	} else {
		for _, c := range t.Leaders() {
			later = later || c.Term > f.Tenure.Term && c.By.Lane != l
		}
	}

	if later {
		return f.Received >= p.Rounds || wait >= p.Clock/2
	}
	return l.StampNear(f.First.I) == model.NoStamp && !f.Next.OK() && f.Received >= p.Rounds
}

// endsWithProcess reports whether the whole process pauses or stops so soon after the loop's last activity that nothing was due. The
// inputs before position end then only queued for the next turn of the loop.
func (f *Freeze) endsWithProcess(end int, p Patience) bool {
	l := f.Last.Lane
	due := time.Duration(p.Rounds) * l.HeartbeatInterval()
	if l.Count(model.Stopped, end-1, min(end+blockRows, l.hi)) > 0 {
		return l.elapsed(f.Last.I, end) < due
	}
	if !f.Next.OK() {
		return false
	}

	// A loop that is blocked for one long call looks the same, unless something else is logged meanwhile.
	pause := l.longestGap(f.First.I, f.Next.I+1)
	return pause > due && l.elapsed(f.Last.I, f.Next.I+1)-pause < due
}

// transfersLeadership reports whether the node sends MsgTimeoutNow in (i, j), which makes the next election a planned transfer.
func (l *Lane) transfersLeadership(i, j int) bool {
	for k := i + 1; k < min(j, l.hi); k++ {
		if r := l.rec(k); r.kind == model.Sent && r.mtype == model.MsgTimeoutNow {
			return true
		}
	}
	return false
}

// hearsTerm reports whether an append or heartbeat of at least term arrives in (i, j), which shows that a leader was
// elected.
func (l *Lane) hearsTerm(term model.Term, i, j int) bool {
	for k := i + 1; k < j; k++ {
		r := l.rec(k)
		isFromLeader := r.kind == model.Received && isAppendOrHeartbeat(r.mtype)
		if isFromLeader && r.has(model.HasTerm) && r.term() >= term {
			return true
		}
	}
	return false
}

// idleLoops calls see, in order, for each range in which the loop does no work despite a proposal or a pending Ready.
func (l *Lane) idleLoops(see func(Freeze)) {
	const takes = 1<<model.Ready | 1<<model.Created | 1<<model.Sent | 1<<model.HardStateSaved | 1<<model.Appended |
		1<<model.RoleChanged | 1<<model.Committed | 1<<model.EntryCommitted
	taken := uint64(takes)
	if l.kinds[model.Ready]+l.kinds[model.Sent] == 0 { // the loop logs only its state
		taken |= 1<<model.State | 1<<model.LogRow
	}

	last := -1 // the loop's last activity since the node started
	f := Freeze{}
	done := func() {
		if last >= 0 && (f.First.OK() || f.States > 0) {
			f.Last = Proof{l, last}
			see(f)
		}
		f = Freeze{}
	}

	for i := l.lo; i < l.hi; i++ {
		r := l.rec(i)
		if taken>>(r.kind&63)&1 != 0 {
			if last != i-1 {
				f.Next = Proof{l, i}
				done()
			}
			last = i
			continue
		}

		switch r.kind {
		case model.Proposing, model.Proposed, model.Waiting:
			if !f.First.OK() {
				f.First = Proof{l, i}
				f.States = 0
			}
			if r.kind == model.Proposing || l.kinds[model.Proposing] == 0 && r.kind == model.Proposed {
				f.Waiting++
			}
		case model.Received:
			f.Received++
			if r.mtype == model.MsgProp && !f.First.OK() {
				f.First = Proof{l, i}
				f.States = 0
			}
		case model.State, model.LogRow:
			if r.kind == model.State || l.kinds[model.State] == 0 {
				f.States++
			}
		case model.Booted:
			done()
			last = -1
		}
	}
	done()
}
