package timeline

import (
	"slices"
	"sort"

	"github.com/raftdiag/raftdiag/model"
)

// An ApplyStall is a period longer than the patience in which a node's applied index lags its commit index.
type ApplyStall struct {
	Commit    model.Index // the first commit that was not applied in time
	CommitBy  Proof
	Applied   model.Index
	AppliedBy Proof // the row that shows it, or the last entry that was applied
	Failed    Proof // the state machine's error
	Moving    bool  // the applied index advances, but too slowly
	Unstored  Proof // the row or append showing that local storage lacks the committed entry
	Open      bool
	To        int
	Hang      Hang // set if the Raft loop stopped too
	IsSampled bool // rows show the applied index, so that the stall rests on no missing line
}

// Expectation returns the lines of the state machine that are missing.
func (a *ApplyStall) Expectation() Expectation {
	l := a.CommitBy.Lane
	commit, _ := l.CommitAt(a.To + 1)
	return Expectation{Line: LineOf(model.Applied), Count: int(max(commit, a.Commit) - a.Applied), Due: a.CommitBy,
		Log: l, From: a.CommitBy.I, To: a.To + 1}
}

// ApplyStall returns the apply stall that lasts to the end of the lane, or else the first one. It checks Raft's applied
// index, then the state machine's apply lines. A stall is identified by its first overdue entry.
func (l *Lane) ApplyStall(p Patience) (ApplyStall, bool) {
	if len(l.sampled) > 0 {
		if a, ok := l.lastingApplyStall(p, l.applies, l.sampled); ok {
			a.IsSampled = true
			return a, true
		}
	}
	if l.kinds[model.Applied] > 0 {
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

		if f, ok := l.First(model.ApplyFailed, int(c.At), until+1); ok {
			a.Failed = f
		}

		a.Unstored = l.findUnstoredCommit(p, c, until)
		isLong := l.Passed(p, healedFactor, int(c.At), until)
		isStuck := open && isLong && !a.Moving
		if a.Unstored.OK() && !isStuck {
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
		case r.kind == model.Appended && max(model.Index(r.a), model.Index(r.d)) >= c.Value,
			r.shows(model.LogRow, model.HasLast|model.HasUnstable) && model.Index(r.a-min(r.a, r.d)) >= c.Value:
			if !late.OK() || l.Passed(p, 1, i, until) {
				return Proof{}
			}
			if r.kind == model.Appended {
				late = Proof{l, i}
			}
			return late
		case r.shows(model.LogRow, model.HasLast|model.HasUnstable) && r.d > 0, r.kind == model.Appended:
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
		case model.ApplyFailed:
			return true
		case model.ProposalTimedOut:
			if r.has(model.HasIndex) && !r.isWide() && model.Index(r.a) <= c.Value {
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
	var before model.Index
	for _, i := range l.byKind[model.Applied] {
		if l.rec(int(i)).isWide() {
			continue
		}
		e := l.Event(int(i))
		if n := model.Index(max(e.Count, 1)); logged > 0 && e.Index > before+n && e.Index-before < 64 {
			gaps += int(e.Index - before - n)
		}
		logged, before = logged+1, max(before, e.Index)
	}
	return max(enough, runBeyondChance(gaps, logged+gaps, 1e-6)) // any commit may be the first of such a run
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
		case model.Proposing, model.Proposed, model.Waiting:
			if i <= a.To {
				return true
			}
		case model.Replied, model.ProposalTimedOut:
			e, isAffected := l.Event(i), i <= a.To
			if e.Has(model.HasIndex) {
				isAffected = e.Index > a.Applied && (e.Index <= a.Commit || i <= a.To)
			}
			if isAffected {
				return true
			}
		}
	}
	return false
}

// ExpectReplies returns the replies that are missing from a wait on, which [Lane.Untold] has found.
func ExpectReplies(wait Proof) Expectation {
	l := wait.Lane
	count := l.Count(model.Waiting, wait.I, l.hi) - l.Count(model.Replied, wait.I, l.hi)
	return Expectation{Line: LineOf(model.Replied), Count: count, Due: wait, Log: l, From: wait.I, To: l.hi}
}

// Untold finds a client that got no reply for longer than the patience although its entry was applied on this node. It
// returns the client's wait or timeout, and the apply. A wait counts only with the proof of [ExpectReplies].
func (l *Lane) Untold(p Patience) (wait, applied Proof, ok bool) {
	if l.kinds[model.Waiting] == 0 && l.kinds[model.ProposalTimedOut] == 0 {
		return
	}
	if len(l.Incarnations) > 1 {
		return // a restart resets the applied index and disconnects waiting clients
	}

	replied := map[model.Index]bool{}
	for _, r := range l.byKind[model.Replied] {
		if x, ok := l.indexOf(r); ok {
			replied[x] = true
		}
	}

	covers := func(i model.Index, before int) (Proof, bool) {
		n := sort.Search(len(l.applies), func(k int) bool { return l.applies[k].Value >= i })
		if n == len(l.applies) || int(l.applies[n].At) >= before || !l.sameEntry(i, before) {
			return Proof{}, false
		}
		return Proof{l, int(l.applies[n].At)}, true
	}

	for _, w := range l.byKind[model.ProposalTimedOut] {
		x, ok := l.indexOf(w)
		if !ok || replied[x] {
			continue
		}
		if a, ok := covers(x, int(w)); ok && l.Passed(p, 1, a.I, int(w)) {
			return Proof{l, int(w)}, a, true
		}
	}

	if l.kinds[model.Replied] == 0 {
		return
	}

	for _, w := range l.byKind[model.Waiting] {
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

// sameEntry reports whether the entry applied at index i is the one that a local client waits for, rather than a later
// leader's replacement. The index must have been assigned only once, and the term of the proposal must match the term of the
// commit or apply, as far as they are logged.
func (l *Lane) sameEntry(i model.Index, before int) bool {
	at, n := -1, 0
	var proposed model.Term
	for _, p := range l.positionsOf(model.Proposed, l.lo, before) {
		if x, ok := l.indexOf(p); !ok || x != i {
			continue
		}
		n++
		if n > 1 {
			return false // two clients were given one index
		}
		at, proposed = int(p), 0
		if e := l.Event(at); e.Has(model.HasTerm) {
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
		if r := l.rec(at); r.kind == model.Sent && !r.isWide() && r.has(model.HasTerm) {
			proposed = r.term()
		}
	}

	if proposed == 0 {
		proposed = l.sentIn(i, at)
	}
	if then, known := l.RoleAt(at + blockRows); proposed == 0 && known {
		proposed = then.Term
	}

	for _, c := range l.byKind[model.EntryCommitted] {
		if x, ok := l.indexOf(c); ok && x == i {
			if e := l.Event(int(c)); e.Has(model.HasTerm) {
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
func (l *Lane) sentIn(i model.Index, at int) model.Term {
	for k := max(l.lo, at-blockRows); k < min(l.hi, at+blockRows); k++ {
		r := l.rec(k)
		if r.mtype != model.MsgApp || !r.shows(model.Sent, model.HasTerm|model.HasIndex|model.HasEntries) {
			continue
		}
		if from := r.index(); from < i && i <= from+model.Index(uint32(r.d)) {
			return r.term()
		}
	}
	return 0
}

// HasOutdatedCommit reports whether the lane shows its commit index only in what it sends as a leader, and has followed another since.
func (l *Lane) HasOutdatedCommit() bool {
	if len(l.commits) == 0 || l.printsCommit() {
		return false
	}
	at := int(l.commits[len(l.commits)-1].At)
	return l.rec(at).kind == model.Sent && l.hearsTerm(l.rec(at).term()+1, at, l.hi)
}

// lastCommitAt returns the position of the lane's last commit, or of its first row.
func (l *Lane) lastCommitAt() int {
	if n := len(l.commits); n > 0 {
		return int(l.commits[n-1].At)
	}
	return l.lo
}

func (l *Lane) unansweredAfter(from int, p Patience) (Proof, int, bool) {
	var first Proof
	n := 0
	for i := from + 1; i < l.hi; i++ {
		r := l.rec(i)
		switch {
		case r.kind == model.Proposing, r.kind == model.Proposed && l.kinds[model.Proposing] == 0,
			r.kind == model.Sent && r.mtype == model.MsgProp && l.kinds[model.Proposing]+l.kinds[model.Proposed] == 0:
			n++
			if n == 1 {
				first = Proof{l, i}
			}
		case r.kind == model.Replied && n > 0 && l.isRefusal(i, first.I):
			n--
		case r.kind == model.ProposalDropped:
			n--
		}
	}

	if n <= 0 {
		return Proof{}, 0, false
	}
	if k := len(l.tenures) - 1; k >= 0 && l.tenures[k].End == l.hi && l.tenures[k].isInFlight(first.I, l.hi) {
		return Proof{}, 0, false
	}
	if n < p.Rounds {
		return first, n, l.Passed(p, timeoutFactor, first.I, l.hi) || l.Count(model.ProposalTimedOut, first.I, l.hi) > 0
	}
	return first, n, l.Passed(p, 1, first.I, l.hi) || n >= 2*p.Rounds
}
