package timeline

import (
	"slices"
	"sort"
	"time"

	"github.com/raftdiag/raftdiag"
)

// All returns the events of kind k in [lo, hi).
func (l *Lane) All(k raftdiag.Kind, lo, hi int) []Proof {
	return l.proofsBetween(l.byKind[k&63], lo, hi)
}

// positionsOf returns the positions of the events of kind k in [lo, hi).
func (l *Lane) positionsOf(k raftdiag.Kind, lo, hi int) []int32 {
	return positionsIn(l.byKind[k&63], lo, hi)
}

// Passed reports whether factor times the patience expired between positions i and j. It counts rounds, or uses timestamps
// if the lane has no rounds.
func (l *Lane) Passed(p Patience, factor, i, j int) bool {
	if l.HasRounds() {
		return j-i > factor*p.Rounds && l.Rounds(i, j) >= factor*p.Rounds // a round has a row of its own
	}
	return l.elapsed(i, j) >= time.Duration(factor)*p.Clock
}

// atOnce reports whether less than one heartbeat interval elapsed between positions i and j, regardless of the number of
// rounds.
func (l *Lane) atOnce(i, j int) bool {
	d := l.elapsed(i, j)
	return d > 0 && d < l.heartbeatInterval()
}

// An ApplyStall is a period longer than the patience in which a node's applied index lags its commit index.
type ApplyStall struct {
	Commit    raftdiag.Index // the first commit that was not applied in time
	CommitBy  Proof
	Applied   raftdiag.Index
	AppliedBy Proof // the row that shows it, or the last entry that was applied
	Failed    Proof // the state machine's error
	Moving    bool  // the applied index advances, but too slowly
	Unstored  Proof // the row or append showing that local storage lacks the committed entry
	Open      bool
	To        int
	Hang      Hang   // set if the Raft loop stopped too
	Assumes   string // the assumption about logging that the stall depends on; empty if the lines prove it
}

// ApplyStall returns the apply stall that lasts to the end of the lane, or else the first one. It checks Raft's applied
// index, then the state machine's apply lines. A stall is identified by its first overdue entry.
func (l *Lane) ApplyStall(p Patience) (ApplyStall, bool) {
	if len(l.sampled) > 0 {
		if a, ok := l.lastingApplyStall(p, l.applies, l.sampled); ok {
			return a, true
		}
	}
	if l.kinds[raftdiag.Applied] > 0 {
		return l.lastingApplyStall(p, l.machine, nil)
	}
	return ApplyStall{}, false
}

// lastingApplyStall prefers a commit that is never applied to an earlier one that was applied late.
func (l *Lane) lastingApplyStall(p Patience, applies []Step, rows []int32) (ApplyStall, bool) {
	first, ok := l.applyStall(p, l.commits, applies, rows)
	if !ok || first.Open {
		return first, ok
	}
	applied := applies[len(applies)-1].Value
	if i := slices.IndexFunc(l.commits, func(c Step) bool { return c.Value > applied }); i >= 0 {
		if last, ok := l.applyStall(p, l.commits[i:], applies, rows); ok && last.Open {
			return last, true
		}
	}
	return first, true
}

// applyStall finds the first of commits that is applied too late. rows are the positions at which the applied index is
// sampled, or nil if every increase is logged.
func (l *Lane) applyStall(p Patience, commits, applies []Step, rows []int32) (ApplyStall, bool) {
	if len(applies) == 0 {
		return ApplyStall{}, false
	}
	k := 0
	var waits *ApplyStall // fallback: the first stall that slow storage explains
	for _, c := range commits {
		inc := l.Incarnations[l.incarnationAt(int(c.At))]
		for k < len(applies) && int(applies[k].At) < inc.Begin {
			k++
		}
		for k < len(applies) && applies[k].Value < c.Value && int(applies[k].At) < inc.End {
			k++
		}
		reached := inc.End
		if k < len(applies) && int(applies[k].At) < inc.End {
			reached = int(applies[k].At)
		}
		open, until := reached == inc.End && inc.End == l.hi, reached
		if rows != nil {
			n := lastIndexBefore(rows, reached)
			if n < 0 || int(rows[n]) <= int(c.At) {
				continue // no row between the two shows that applied stays behind
			}
			until = int(rows[n])
		}
		shown := firstStepFrom(applies, inc.Begin)
		if shown < 0 || rows == nil && shown > int(c.At) {
			continue // this incarnation has not logged an applied index yet
		}
		factor := healedFactor
		if open {
			factor = 1
		}
		if !l.Passed(p, factor, int(c.At), until) && !(p.Complete && open) {
			continue
		}
		if !(p.Complete && open) && l.atOnce(int(c.At), until) {
			continue // the loop is working through a backlog that arrived in a burst
		}
		if rows == nil && !l.isApplyMissing(c, until, factor*p.Rounds) {
			continue // a line or two may be lost
		}
		a := ApplyStall{Commit: c.Value, CommitBy: Proof{l, int(c.At)}, Open: open, To: min(reached, l.hi-1)}
		before, _ := valueBefore(applies, int(c.At)+1)
		for n := len(applies) - 1; n >= 0; n-- {
			if s := applies[n]; int(s.At) >= inc.Begin && int(s.At) < until+1 && s.Value < c.Value {
				a.Applied, a.AppliedBy = s.Value, Proof{l, int(s.At)}
				break
			}
		}
		lastApplyWasPrompt := open && a.AppliedBy.OK() && !l.Passed(p, 1, int(c.At), a.AppliedBy.I)
		hasStopped := lastApplyWasPrompt && l.Passed(p, 1, a.AppliedBy.I, until)
		a.Moving = a.Applied > before && !hasStopped
		if rows != nil {
			if n := lastIndexBefore(rows, reached); n >= 0 && int(rows[n]) > int(c.At) {
				a.AppliedBy = Proof{l, int(rows[n])}
			}
		}
		if f, ok := l.First(raftdiag.ApplyFailed, int(c.At), until+1); ok {
			a.Failed = f
		}
		a.Unstored = l.findUnstoredCommit(p, c, until)
		isLong := l.Passed(p, healedFactor, int(c.At), until)
		if isStuck := open && isLong && !a.Moving; a.Unstored.OK() && !isStuck {
			if waits == nil && isLong {
				waits = &a
			}
			continue // a later stall may be caused by the state machine itself
		}
		return a, true
	}
	if waits != nil {
		return *waits, true
	}
	return ApplyStall{}, false
}

// findUnstoredCommit checks whether the node's own storage explains why a commit is not applied: an
// entry that others hold is committed, but can be applied only once it is stored locally. It
// returns a proof if the lane shows storage taking the entry later or never, and patience does not
// run out after that.
func (l *Lane) findUnstoredCommit(p Patience, c Step, until int) Proof {
	var late Proof
	for i := int(c.At) + 1; i <= until && i < l.hi; i++ {
		switch r := l.rec(i); {
		case r.isWide():
		case r.kind == raftdiag.Appended && max(raftdiag.Index(r.a), raftdiag.Index(r.d)) >= c.Value,
			r.shows(raftdiag.LogRow, raftdiag.HasLast|raftdiag.HasUnstable) && raftdiag.Index(r.a-min(r.a, r.d)) >= c.Value:
			if !late.OK() || l.Passed(p, 1, i, until) {
				return Proof{}
			}
			if r.kind == raftdiag.Appended {
				late = Proof{l, i}
			}
			return late
		case r.shows(raftdiag.LogRow, raftdiag.HasLast|raftdiag.HasUnstable) && r.d > 0, r.kind == raftdiag.Appended:
			late = Proof{l, i}
		}
	}
	return late
}

// isApplyMissing reports whether enough commits follow one that is never logged as applied, or a
// client timed out on its entry. More are required if the lane's apply lines have gaps, which means
// that lines were lost.
func (l *Lane) isApplyMissing(c Step, end, enough int) bool {
	enough = l.beyondChance(enough)
	n := 0
	for _, o := range l.commits {
		if o.At >= c.At && int(o.At) < end && o.Value >= c.Value {
			n++
		}
	}
	if n >= enough {
		return true
	}
	for i := int(c.At); i < end; i++ {
		switch r := l.rec(i); r.kind {
		case raftdiag.ApplyFailed:
			return true
		case raftdiag.ProposalTimedOut:
			if r.has(raftdiag.HasIndex) && !r.isWide() && raftdiag.Index(r.a) <= c.Value {
				return true
			}
		}
	}
	return false
}

// beyondChance returns how many consecutive apply lines (at least enough) must be missing to rule out log loss. It estimates
// the loss rate from the gaps between the logged indexes.
func (l *Lane) beyondChance(enough int) int {
	logged, gaps := 0, 0
	var before raftdiag.Index
	for _, i := range l.byKind[raftdiag.Applied] {
		if l.rec(int(i)).isWide() {
			continue
		}
		e := l.Event(int(i))
		if n := raftdiag.Index(max(e.Count, 1)); logged > 0 && e.Index > before+n && e.Index-before < 64 {
			gaps += int(e.Index - before - n)
		}
		logged, before = logged+1, max(before, e.Index)
	}
	return max(enough, runBeyondChance(gaps, logged+gaps, 1e-6)) // any commit may be the first of such a run
}

// runBeyondChance returns the length of the shortest run of missing lines whose probability is at most chance, given a loss
// rate of lost/all.
func runBeyondChance(lost, all int, chance float64) int {
	if lost == 0 || all == 0 {
		return 1
	}
	share, n := float64(lost)/float64(all), 1
	for p := share; p > chance && n < 64; p *= share {
		n++
	}
	return n
}

// firstStepFrom returns the position of the first step at or after begin, or -1.
func firstStepFrom(steps []Step, begin int) int {
	for _, s := range steps {
		if int(s.At) >= begin {
			return int(s.At)
		}
	}
	return -1
}

// ClientsWait reports whether the stall affects clients of this node: one proposes between the preceding commit and the end
// of the stall, or gets a reply or times out on an entry that the stall delayed.
func (l *Lane) ClientsWait(a ApplyStall) bool {
	from := a.CommitBy.I
	if k := sort.Search(len(l.commits), func(k int) bool { return int(l.commits[k].At) >= from }); k > 0 {
		from = int(l.commits[k-1].At)
	}
	for i := from; i < l.hi; i++ {
		r := l.rec(i)
		switch r.kind {
		case raftdiag.Proposing, raftdiag.Proposed, raftdiag.Waiting:
			if i <= a.To {
				return true
			}
		case raftdiag.Replied, raftdiag.ProposalTimedOut:
			e, isAffected := l.Event(i), i <= a.To
			if e.Has(raftdiag.HasIndex) {
				isAffected = e.Index > a.Applied && (e.Index <= a.Commit || i <= a.To)
			}
			if isAffected {
				return true
			}
		}
	}
	return false
}

// Untold finds a client that got no reply for longer than the patience although its entry was applied on this node. It
// returns the client's wait or timeout, and the apply.
func (l *Lane) Untold(p Patience) (wait, applied Proof, ok bool) {
	if l.kinds[raftdiag.Waiting] == 0 && l.kinds[raftdiag.ProposalTimedOut] == 0 {
		return
	}
	if len(l.Incarnations) > 1 {
		return // a restart resets the applied index and disconnects waiting clients
	}
	replied := map[raftdiag.Index]bool{}
	for _, r := range l.byKind[raftdiag.Replied] {
		if x, ok := l.indexOf(r); ok {
			replied[x] = true
		}
	}
	covers := func(i raftdiag.Index, before int) (Proof, bool) {
		n := sort.Search(len(l.applies), func(k int) bool { return l.applies[k].Value >= i })
		if n == len(l.applies) || int(l.applies[n].At) >= before || !l.sameEntry(i, before) {
			return Proof{}, false
		}
		return Proof{l, int(l.applies[n].At)}, true
	}
	for _, w := range l.byKind[raftdiag.ProposalTimedOut] {
		x, ok := l.indexOf(w)
		if !ok || replied[x] {
			continue
		}
		if a, ok := covers(x, int(w)); ok && l.Passed(p, 1, a.I, int(w)) {
			return Proof{l, int(w)}, a, true
		}
	}
	if l.kinds[raftdiag.Replied] == 0 {
		return
	}
	for _, w := range l.byKind[raftdiag.Waiting] {
		x, ok := l.indexOf(w)
		if !ok || replied[x] {
			continue
		}
		if a, ok := covers(x, l.hi); ok && l.Passed(p, 1, max(a.I, int(w)), l.hi) {
			return Proof{l, int(w)}, a, true
		}
	}
	return Proof{}, Proof{}, false
}

// indexOf returns the entry index of the event at position i. It is valid only for the kinds whose index pack stores in
// field a.
func (l *Lane) indexOf(i int32) (raftdiag.Index, bool) {
	r := l.rec(int(i))
	if r.isWide() {
		e := l.store.wide.at(r.a)
		return e.Index, e.Has(raftdiag.HasIndex)
	}
	return raftdiag.Index(r.a), r.has(raftdiag.HasIndex)
}

// sameEntry reports whether the entry applied at index i is the one that a local client waits for, rather than a later
// leader's replacement. The index must have been assigned only once, and the term of the proposal must match the term of the
// commit or apply, as far as they are logged.
func (l *Lane) sameEntry(i raftdiag.Index, before int) bool {
	at, n := -1, 0
	var proposed raftdiag.Term
	for _, p := range l.positionsOf(raftdiag.Proposed, l.lo, before) {
		if x, ok := l.indexOf(p); !ok || x != i {
			continue
		}
		if n++; n > 1 {
			return false // two clients were given one index
		}
		at, proposed = int(p), 0
		if e := l.Event(at); e.Has(raftdiag.HasTerm) {
			proposed = e.Term
		}
	}
	if at < 0 {
		k := sort.Search(len(l.lasts), func(k int) bool { return l.lasts[k].Value >= i })
		if k == len(l.lasts) {
			return true
		}
		at = int(l.lasts[k].At)
		// An accept carries the term in which the entry arrived.
		if r := l.rec(at); r.kind == raftdiag.Sent && !r.isWide() && r.has(raftdiag.HasTerm) {
			proposed = r.term()
		}
	}
	if proposed == 0 {
		proposed = l.sentIn(i, at)
	}
	if then, known := l.RoleAt(at + blockRows); proposed == 0 && known {
		proposed = then.Term
	}
	for _, c := range l.byKind[raftdiag.EntryCommitted] {
		if x, ok := l.indexOf(c); ok && x == i {
			if e := l.Event(int(c)); e.Has(raftdiag.HasTerm) {
				return proposed == 0 || e.Term == proposed
			}
		}
	}
	n = sort.Search(len(l.applies), func(k int) bool { return l.applies[k].Value >= i })
	if n == len(l.applies) {
		return true
	}
	now, ok := l.RoleAt(int(l.applies[n].At) + 1)
	return !ok || proposed == 0 || now.Term == proposed
}

// sentIn returns the term in which the node sends entry i near position at, or 0. A leader's own messages show its term more
// reliably than a received message that Raft has not processed yet.
func (l *Lane) sentIn(i raftdiag.Index, at int) raftdiag.Term {
	for k := max(l.lo, at-blockRows); k < min(l.hi, at+blockRows); k++ {
		r := l.rec(k)
		if r.mtype != raftdiag.MsgApp || !r.shows(raftdiag.Sent, raftdiag.HasTerm|raftdiag.HasIndex|raftdiag.HasEntries) {
			continue
		}
		if from := r.index(); from < i && i <= from+raftdiag.Index(uint32(r.d)) {
			return r.term()
		}
	}
	return 0
}

// Uncommitted reports whether the node is known to have uncommitted entries before position i.
func (l *Lane) Uncommitted(i int) bool {
	commit, ok := l.CommitAt(i)
	last, known := l.LastAt(i)
	return ok && known && last > commit
}

// Transferring reports whether the current tenure shows a leadership transfer before position i.
func (l *Lane) Transferring(i int) bool {
	begin := l.lo
	for _, t := range l.tenures {
		if t.Begin <= i {
			begin = t.Begin
		}
	}
	for c, positions := range l.sends.all() {
		if c.Type == raftdiag.MsgTimeoutNow && len(positionsIn(positions, begin, i)) > 0 {
			return true
		}
	}
	for c, positions := range l.receives.all() {
		if c.Type == raftdiag.MsgTransferLeader && len(positionsIn(positions, begin, i)) > 0 {
			return true
		}
	}
	return false
}

// LostSends returns the messages of c that are proven lost: the receiver logs their type, and logs both an earlier and a
// later message from the sender. Messages sent while the receiver was down do not count.
//
// If headers repeat, the lost messages cannot be identified, so it returns as many as the receiver lacks. Otherwise it
// returns only those after the last delivery, since the link recovered from any earlier loss.
func (t *Timeline) LostSends(c Channel) []Proof {
	p := t.Pair(c)
	if p.From == nil || p.To == nil || p.To.Prints(In, c.Type) == 0 {
		return nil
	}
	lo, hi := p.From.hi, p.From.lo
	for _, other := range p.From.sends.channels {
		if other.From != c.From || other.To != c.To {
			continue
		}
		o := t.Pair(other)
		for k, i := range o.Sends {
			if o.ReceiveOf[k] >= 0 && !o.Vague(k) {
				lo, hi = min(lo, int(i)), max(hi, int(i))
			}
		}
	}
	var covered, lost []Proof
	vague := false
	down := t.peerDowntimes(p.From, p.To)
	for k, i := range p.Sends {
		vague = vague || p.Vague(k)
		isOutsideLog, isUnconfirmed := int(i) < lo || int(i) > hi, p.ReceiveOf[k] < 0 || p.Vague(k)
		if isOutsideLog || isUnconfirmed && inGaps(down, i) {
			continue
		}
		covered = append(covered, Proof{p.From, int(i)})
		if p.ReceiveOf[k] >= 0 {
			lost = nil
		} else {
			lost = append(lost, Proof{p.From, int(i)})
		}
	}
	if !vague {
		if len(lost) > 0 && (t.isLinkLossy(c, len(lost), len(covered)) || t.mayBeLogLoss(c, lost)) {
			return nil
		}
		return lost
	}
	if x := t.lossesOf(p.To); len(x.holes) > 0 {
		covered = slices.DeleteFunc(covered, func(s Proof) bool { return x.overlapsHole(t.expectedReceiveRange(c.From, c.To, s.I, s.I)) })
	}
	n := len(covered) - len(p.Receives)
	if c.Type == raftdiag.MsgProp {
		n -= p.To.col.forwards
	}
	if n <= 0 {
		return nil
	}
	lost = covered[len(covered)-n:]
	if t.isLinkLossy(c, n, len(covered)) || t.lineLossExplains(p.To, n, len(covered)) || t.mayBeLogLoss(c, lost) {
		return nil
	}
	return lost
}

// peerDowntimes returns the ranges of from's lane between the last message that reached the peer's
// process and the first one after its restart, or the next term, by which time others no longer
// wait for it.
func (t *Timeline) peerDowntimes(from, to *Lane) []gap {
	var out []gap
	for k := 1; k < len(to.Incarnations); k++ {
		begin := int32(to.Incarnations[k].Begin)
		if to.Incarnations[k].Opened == "file" {
			continue
		}
		g := gap{int32(from.lo - 1), int32(from.hi)}
		for _, c := range from.sends.channels {
			if c.From != from.Node || c.To != to.Node {
				continue
			}
			p := t.Pair(c)
			for n, i := range p.Sends {
				switch j := p.ReceiveOf[n]; {
				case j < 0 || p.Vague(n):
				case p.Receives[j] < begin:
					g.after = max(g.after, i)
				default:
					g.before = min(g.before, i)
				}
			}
		}
		was, _ := from.RoleAt(int(g.after) + 1)
		for _, r := range from.roles {
			if r.At > g.after && r.Term > was.Term {
				g.before = min(g.before, r.At)
				break
			}
		}
		out = append(out, g)
	}
	return out
}

func inGaps(list []gap, i int32) bool {
	return slices.ContainsFunc(list, func(g gap) bool { return i > g.after && i < g.before })
}

// mayBeLogLoss reports whether the receiver's log drops enough lines around sends to explain their missing receipts.
func (t *Timeline) mayBeLogLoss(c Channel, sends []Proof) bool {
	lo, hi := t.expectedReceiveRange(c.From, c.To, sends[0].I, sends[len(sends)-1].I)
	return len(sends) < t.Chance(t.Lane(c.To), lo, hi)
}

// isLinkLossy reports whether other message types between the two nodes are missing at the same
// rate as n out of all. Then the link or the logs are lossy, and the loss is not specific to this
// type.
func (t *Timeline) isLinkLossy(c Channel, n, all int) bool {
	sent, missing := 0, 0
	for _, mt := range []raftdiag.MessageType{raftdiag.MsgApp, raftdiag.MsgAppResp, raftdiag.MsgHeartbeat, raftdiag.MsgHeartbeatResp} {
		if mt == c.Type {
			continue
		}
		p := t.Pair(Channel{c.From, c.To, mt})
		if p.From == nil || p.To == nil || len(p.Receives) == 0 {
			continue
		}
		sent += len(p.Sends)
		for _, r := range p.ReceiveOf {
			if r < 0 {
				missing++
			}
		}
		for _, s := range p.SendOf {
			if s < 0 {
				missing++ // here the line of the send is missing
			}
		}
	}
	return sent >= 8 && missing*all*2 >= n*sent
}

// LossRuns counts how often messages between two nodes stopped arriving: runs of at least three lost messages after a
// delivered one. It returns the highest count among heartbeats, appends and their responses.
func (t *Timeline) LossRuns(from, to raftdiag.NodeID) int {
	most := 0
	for _, mt := range []raftdiag.MessageType{raftdiag.MsgHeartbeat, raftdiag.MsgHeartbeatResp, raftdiag.MsgApp, raftdiag.MsgAppResp} {
		p := t.Pair(Channel{from, to, mt})
		if len(p.Receives) == 0 {
			continue
		}
		runs, run, arrived := 0, 0, false
		for k := range p.Sends {
			if p.ReceiveOf[k] < 0 {
				run++
				continue
			}
			if run >= 3 && arrived {
				runs++
			}
			run, arrived = 0, true
		}
		if run >= 3 && arrived {
			runs++
		}
		most = max(most, runs)
	}
	return most
}

// GoesOn reports whether n's log continues for the patience after its last message from node from.
func (t *Timeline) GoesOn(n, from raftdiag.NodeID, p Patience) bool {
	l := t.Lane(n)
	return l != nil && l.Passed(p, 1, max(l.lo, l.lastReceiptFrom(from)), l.hi)
}

// UnpairedTail returns the messages of c after the last delivered one, except those sent while the receiver was down.
// Without the receiver's log it returns all of them.
func (t *Timeline) UnpairedTail(c Channel) []Proof {
	p := t.Pair(c)
	var out []Proof
	var down []gap
	if p.From != nil && p.To != nil {
		down = t.peerDowntimes(p.From, p.To)
	}
	for k, i := range p.Sends {
		if p.ReceiveOf[k] >= 0 {
			out = nil
		} else if !inGaps(down, i) {
			out = append(out, Proof{p.From, int(i)})
		}
	}
	return out
}

// Unanswered returns the first proposal after the lane's last commit, the number of such proposals, and whether they are
// overdue.
func (l *Lane) Unanswered(p Patience) (Proof, int, bool) {
	from := l.lo
	if n := len(l.commits); n > 0 {
		from = int(l.commits[n-1].At)
	}
	var first Proof
	n := 0
	for i := from + 1; i < l.hi; i++ {
		r := l.rec(i)
		switch {
		case r.kind == raftdiag.Proposing, r.kind == raftdiag.Proposed && l.kinds[raftdiag.Proposing] == 0,
			r.kind == raftdiag.Sent && r.mtype == raftdiag.MsgProp && l.kinds[raftdiag.Proposing]+l.kinds[raftdiag.Proposed] == 0:
			if n++; n == 1 {
				first = Proof{l, i}
			}
		case r.kind == raftdiag.ProposalDropped:
			n--
		}
	}
	if n <= 0 {
		return Proof{}, 0, false
	}
	if n < p.Rounds {
		return first, n, l.Passed(p, timeoutFactor, first.I, l.hi) || l.Count(raftdiag.ProposalTimedOut, first.I, l.hi) > 0
	}
	return first, n, l.Passed(p, 1, first.I, l.hi) || n >= 2*p.Rounds
}

// CommitRange is the first and the last commit index that the lane shows.
func (l *Lane) CommitRange() []raftdiag.Index {
	if len(l.commits) == 0 {
		return nil
	}
	top := raftdiag.Index(0)
	for _, s := range l.commits {
		top = max(top, s.Value)
	}
	return []raftdiag.Index{l.commits[0].Value, top}
}

// Committed reports whether the lane shows any commit above 0.
func (l *Lane) Committed() bool {
	for _, s := range l.commits {
		if s.Value > 0 {
			return true
		}
	}
	return false
}

// FirstEntry returns the first event that shows an entry awaiting commit, such as a proposal or an append, and a description
// of it.
func (l *Lane) FirstEntry() (Proof, string, bool) {
	for i := l.lo; i < l.hi; i++ {
		r := l.rec(i)
		if r.isWide() {
			continue
		}
		switch {
		case r.kind == raftdiag.Proposing, r.kind == raftdiag.Proposed, r.kind == raftdiag.Waiting:
			return Proof{l, i}, "a proposal", true
		case (r.kind == raftdiag.Sent || r.kind == raftdiag.Received) && r.carriesEntries():
			return Proof{l, i}, "an append with entries", true
		case r.kind == raftdiag.Ready && r.has(raftdiag.HasEntries) && r.b>>32 > 0:
			return Proof{l, i}, "entries in a Ready", true
		}
	}
	return Proof{}, "", false
}

// Behind returns a stall of voter n alone, if its match index stays below the leader's commit index for longer than the
// patience and until the end of the tenure.
func (ten *Tenure) Behind(n raftdiag.NodeID, p Patience) (Stall, bool) {
	l := ten.Lane
	commit, ok := l.CommitAt(ten.End)
	if !ok {
		return Stall{}, false
	}
	match, known := ten.Match(n)
	isPeer := known || len(l.Sends(Channel{ten.Leader, n, raftdiag.MsgApp})) > 0 || len(l.failures[n]) > 0
	if !isPeer || match >= commit {
		return Stall{}, false
	}
	from := ten.Begin
	for _, s := range l.lasts {
		if int(s.At) >= ten.Begin && s.Value > match {
			from = int(s.At)
			break
		}
	}
	// Appends sent while the voter was unreachable do not explain why it fails to catch up now.
	if list := ten.Absences(n, p); len(list) > 0 && list[len(list)-1].Back.OK() && list[len(list)-1].Back.I > from {
		since := *ten
		since.Begin = list[len(list)-1].Back.I
		ten, from = &since, since.Begin
		if !l.Passed(p, healedFactor, from, ten.End) {
			return Stall{}, false
		}
	}
	s := Stall{Tenure: ten, Index: match + 1, Last: commit, From: from, To: ten.End, Open: true, Commit: match}
	s.Rounds = l.Rounds(from, ten.End)
	return s, l.Passed(p, 1, from, ten.End) && !l.isBurst(from, ten.End)
}

// Match returns the highest index that a peer has acknowledged in the tenure.
func (ten *Tenure) Match(n raftdiag.NodeID) (match raftdiag.Index, known bool) {
	l := ten.Lane
	if k := lastIndexBefore(l.progressRows(n), ten.End); k >= 0 && int(l.progressRows(n)[k]) >= ten.Begin {
		if r := l.rec(int(l.progressRows(n)[k])); r.has(raftdiag.HasMatch) {
			match, known = raftdiag.Index(r.a), true
		}
	}
	for _, i := range positionsIn(l.Receives(Channel{n, ten.Leader, raftdiag.MsgAppResp}), ten.Begin, ten.End) {
		if r := l.rec(int(i)); r.isAccept() && r.mayHaveTerm(ten.Term) {
			match, known = max(match, r.index()), true
		}
	}
	return match, known
}
