package timeline

import (
	"slices"
	"sort"
	"time"

	"github.com/raftdiag/raftdiag/model"
)

// Patience is how long an entry may wait before it counts as stuck.
type Patience struct {
	Rounds   int           // see Lane.Rounds
	Clock    time.Duration // used if a lane has no rounds
	Complete bool          // the input is final, so an entry still pending at its end is stuck

	Whole       bool // no log is cut short, so a log that ends early shows that its node fell silent
	OneProcess  bool // all nodes run in one process, as in a Go test
	MayUseCalls bool // an append may be a call that waits for its response, as in the Raft paper

	HasHeartbeatType bool // the library's heartbeats are not appends, whether or not the logs show them
	CreatedOnly      bool // messages are logged when Raft creates them, and no line shows a send or a receipt

	Reading
	Probes *Probes // may be nil
}

// DefaultPatience is three rounds, or five seconds in a log without rounds.
var DefaultPatience = Patience{Rounds: 3, Clock: 5 * time.Second}

// healedFactor is how many times the patience an entry must have waited to
// count as an incident although it committed in the end. A wait of three
// heartbeats is ordinary under load; one of three times that is not.
const healedFactor = 3

// A Stall is a period in which a leader's entries remain uncommitted for longer than the patience.
type Stall struct {
	Tenure   *Tenure
	Index    model.Index // the first stuck entry
	Last     model.Index // the last index known when the stall ended
	From, To int         // positions in the leader's lane: from the entry's first appearance to its commit or the end of the tenure
	Open     bool        // not committed within the tenure
	Rounds   int
	Unlogged bool        // no node logs a commit, so the entry may have committed
	ByClock  bool        // the wait has no rounds and was measured by timestamps
	Commit   model.Index // the commit index while it lasted

	// Until is set if the tenure is too short for a stall, and nothing commits under the next leaders either. It is the position up
	// to which the leader's lane shows that.
	Until int

	// Proposals is set if only proposals show the demand, and no line shows the entry. Index is then the next after Commit.
	Proposals *Unsent

	// Set only without the leader's log: a follower's first sight of the entry, and its receipt of the commit.
	Receipt, CommitHeard Proof
}

// A wait is that of the oldest pending entry, at a commit or at the end of the tenure.
type wait struct {
	from, to     int
	still        int // from, or the last commit after it: the entries of a backlog are old, and not stuck
	commit, last model.Index
	open         bool
	steady       int // the rounds that the entries before it waited
}

// Stalls returns the stalls in the leader's own lane, in order.
//
// A stall needs an entry that waits while the commit index stands still. It includes the time in which its backlog drains.
func (ten *Tenure) Stalls(p Patience) []Stall {
	l := ten.Lane
	if l == nil {
		return nil
	}

	commits, lasts := stepsBetween(l.commits, ten.Begin, ten.End), stepsBetween(l.lasts, ten.Begin, ten.End)
	commit, commitKnown := ten.commitAt(ten.Begin+1, p)
	last, _ := l.LastAt(ten.Begin + 1)
	type pendingEntry struct {
		at   int
		last model.Index
	}

	var queue []pendingEntry
	head := 0 // of the queue
	var stalls []Stall
	if last > commit && commitKnown {
		queue = append(queue, pendingEntry{ten.Begin, last})
	}

	long := func(from, to, rounds int) bool {
		return rounds >= healedFactor*p.Rounds || rounds == 0 && l.elapsed(from, to) >= healedFactor*p.Clock
	}
	var all []wait
	var histogram waitHistogram
	var recent pace
	next, moved := 0, ten.Begin

	for _, c := range append(slices.Clip(commits), Step{At: int32(ten.End)}) {
		for ; next < len(lasts) && lasts[next].At <= c.At; next++ {
			if lasts[next].Value > last {
				last = lasts[next].Value
				if commitKnown && last <= commit {
					continue
				}
				queue = append(queue, pendingEntry{int(lasts[next].At), last})
			}
		}

		open := int(c.At) == ten.End
		if commitKnown && head < len(queue) {
			from := queue[head].at
			rounds, steady := 0, recent.steady()
			if !open {
				rounds = l.Rounds(from, int(c.At))
				waited := max(rounds, countBetween(l.busy, from, int(c.At)))
				histogram.add(waited)
				recent.add(from, int(c.At), waited)
			}
			if open || long(from, int(c.At), rounds) {
				all = append(all, wait{from, int(c.At), max(from, moved), commit, last, open, steady})
			}
		}

		if open {
			break
		}

		if commitKnown && c.Value > commit {
			moved = int(c.At)
		}
		commit, commitKnown = max(commit, c.Value), true
		for head < len(queue) && queue[head].last <= commit {
			head++
		}

		if head == len(queue) {
			queue, head = queue[:0], 0
		}
	}

	usual := histogram.lowerQuartile()
	for _, w := range all {
		// Overlapping waits form one stall. An open wait stays separate, because the earlier stall's entry did commit.
		n := len(stalls)
		overlaps := n > 0 && stalls[n-1].To >= w.from && !w.open
		if overlaps {
			w.still = w.from
		}

		if s, ok := ten.evaluateStall(p, max(usual, w.steady), w); ok && overlaps {
			stalls[n-1].To, stalls[n-1].Last = s.To, s.Last
			stalls[n-1].Rounds = l.Rounds(stalls[n-1].From, s.To)
		} else if ok {
			stalls = append(stalls, s)
		}
	}
	return stalls
}

// After returns the wait of the first entry above an index within the stall, if that outlasts the patience too.
func (s Stall) After(index model.Index, p Patience) (Stall, bool) {
	l := s.Tenure.Lane
	lasts := stepsBetween(l.lasts, s.From-1, s.To)
	k := slices.IndexFunc(lasts, func(st Step) bool { return st.Value > index })
	if k < 0 {
		return s, false
	}
	s.Index, s.Commit, s.From = index+1, index, int(lasts[k].At)
	s.Rounds = l.waits(s.From, s.To)
	return s, s.Rounds >= healedFactor*p.Rounds
}

// commitAt is [Lane.CommitAt] within the tenure. A log that shows no commit index may still show that nothing has committed: it
// begins at boot, or it has the election and no commit index at all. A program may omit a zero, or start from -1.
func (ten *Tenure) commitAt(i int, p Patience) (commit model.Index, isKnown bool) {
	l := ten.Lane
	if commit, isKnown = l.CommitAt(i); isKnown || !p.InfersTypes && !p.InfersStages {
		return commit, isKnown
	}
	return 0, l.startsEmpty(i-1) || len(l.commits) == 0 && ten.showsElection()
}

// startsEmpty reports whether the log covers the process from its start to position i without a commit index, which means
// that nothing has committed.
func (l *Lane) startsEmpty(i int) bool {
	_, isKnown := l.CommitAt(i + 1)
	return !isKnown && l.incarnationAt(i) == 0 && l.BeginsWithBoot()
}

// Waiting returns the first entry that is uncommitted at the end of the tenure, however briefly it has waited.
func (ten *Tenure) Waiting() (Stall, bool) { return ten.findWaiting(Patience{}) }

func (ten *Tenure) findWaiting(p Patience) (Stall, bool) {
	l := ten.Lane
	commit, ok := ten.commitAt(ten.End, p)
	last, known := l.LastAt(ten.End)
	if !ok || !known || last <= commit {
		return Stall{}, false
	}

	s := Stall{Tenure: ten, Index: commit + 1, Last: last, From: ten.findEntryAbove(commit), To: ten.End, Open: true, Commit: commit}
	s.Rounds = l.Rounds(s.From, s.To)
	return s, true
}

// findEntryAbove returns the position at which the leader's log first grows beyond an index, or else the start of the tenure.
func (ten *Tenure) findEntryAbove(index model.Index) int {
	return max(ten.Begin, positionReaching(stepsBetween(ten.Lane.lasts, ten.Begin-1, ten.End), index+1))
}

func stepsBetween(steps []Step, lo, hi int) []Step {
	a := sort.Search(len(steps), func(k int) bool { return int(steps[k].At) > lo })
	b := sort.Search(len(steps), func(k int) bool { return int(steps[k].At) >= hi })
	return steps[a:max(a, b)]
}

// A waitHistogram counts how many rounds committed entries waited. The last bucket holds all longer
// waits.
type waitHistogram struct {
	n     int
	count [64]int
}

func (w *waitHistogram) add(rounds int) {
	w.n++
	w.count[min(rounds, len(w.count)-1)]++
}

// lowerQuartile returns the usual wait in rounds, or 0 for fewer than three entries. Scaling the patience by it keeps a
// round trip longer than a heartbeat from counting as a stall.
func (w *waitHistogram) lowerQuartile() int {
	if w.n < 3 {
		return 0
	}

	seen := 0
	for rounds, n := range w.count {
		seen += n
		if 4*seen >= w.n {
			return rounds
		}
	}
	return 0
}

// evaluateStall decides whether a wait is a stall, if entries usually wait for some rounds.
func (ten *Tenure) evaluateStall(p Patience, usual int, w wait) (Stall, bool) {
	l, from, to, open := ten.Lane, w.still, w.to, w.open
	s := Stall{Tenure: ten, Index: w.commit + 1, Last: w.last, From: w.from, To: to, Open: open, Commit: w.commit}
	s.Rounds, s.Unlogged = l.Rounds(from, to), l.hidesCommits() && !l.group.commits
	need := max(p.Rounds, slowFactor*usual)
	if open {
		s.Rounds = l.waits(from, to)
		if need > p.Rounds && ten.isAcceptedByAll(s.Index, p) {
			need = p.Rounds // all accepts have arrived, so network latency does not excuse this wait
		}
		if ten.Ended == "stepped down" && s.Rounds >= 2 {
			// Stepping down within a term means that the leader's own quorum check timed out.
			need = min(need, s.Rounds)
		}
	} else {
		need *= healedFactor
	}

	switch {
	case open && p.Complete && ten.End == l.hi:
		return s, true
	case open && ten.Ended == "log end" && ten.isInFlight(from, to):
	case !open && ten.isUsualWait(from, to):
	case s.Rounds >= need && open && (l.isBurst(from, to) || ten.isSettling(from, p)):
	case s.Rounds >= need:
		return s, l.confirmsCommit(w.from, to, need, w.commit)
	case s.Rounds == 0 && l.Rounds(w.from, to) == 0:
		// Either the loop is blocked or rounds are not logged.
		wait := l.elapsed(from, to)
		clock := p.Clock
		if !open {
			clock *= healedFactor
		}
		s.ByClock = true
		proposal, _ := l.Last(model.Proposed, to)
		keepsProposing := open && l.Count(model.Proposed, from, to) >= p.Rounds && l.Overdue(p, from, proposal.I)
		keepsTimingOut := open && l.Count(model.ProposalTimedOut, from, to) > 1 // one may be that of an earlier write
		return s, (wait >= clock || keepsProposing || keepsTimingOut) && l.confirmsCommit(w.from, to, 0, w.commit)
	}
	return s, false
}

// isBurst reports whether the rounds between i and j passed within one heartbeat interval. An implementation without
// MsgHeartbeat resends its appends on every proposal and rejection.
func (l *Lane) isBurst(i, j int) bool {
	return l.Prints(Out, model.MsgHeartbeat) == 0 && l.kinds[model.Ready] == 0 && l.atOnce(i, j)
}

// confirmsCommit reports whether the lane shows the commit index unchanged at least need rounds into (from, to), or would have
// logged a change.
func (l *Lane) confirmsCommit(from, to, need int, commit model.Index) bool {
	mayBeHidden := l.mayHideCommit(from, to, commit)
	for k := sort.Search(len(l.samples), func(k int) bool { return int(l.samples[k]) >= to }) - 1; k >= 0 && int(l.samples[k]) > from; k-- {
		i := int(l.samples[k])
		if l.waits(from, i+1) < need {
			break
		}
		if mayBeHidden && l.rec(i).isZeroHeartbeat() {
			continue
		}
		if v, ok := l.CommitAt(i + 1); ok && v <= commit {
			return true
		}
	}

	if l.heartbeatsConfirm(from, to, need, commit) || l.hearsOnlyOlderAccepts(from, to, commit) || l.sendsNothingAbove(commit, from, to) {
		return true
	}

	// A node that logs its commits would have logged this one.
	logsCommits := l.kinds[model.Committed] > 0 || l.kinds[model.EntryCommitted] > 0 || l.repliesAfterCommits()
	return logsCommits || l.hidesCommits()
}

// sendsNothingAbove reports whether the leader keeps sending in [from, to), and no append carries an entry above commit. No follower can
// then have one.
func (l *Lane) sendsNothingAbove(commit model.Index, from, to int) bool {
	sent := l.positionsOf(model.Sent, from, to)
	showsEntryAndAppends := l.rec(from).kind == model.Proposed && l.Prints(Out, model.MsgApp) > 0
	if !showsEntryAndAppends || len(sent) < blockRows {
		return false
	}

	// Another thread may log the send before the entry.
	return !slices.ContainsFunc(l.positionsOf(model.Sent, max(l.lo, from-blockRows), to), func(i int32) bool {
		r := l.rec(int(i))
		return r.isWide() || r.mtype == model.MsgApp && !r.isEmptyAppend() && (!hasLastIndex(r) || lastIndexCarried(r) > commit)
	})
}

// hearsOnlyOlderAccepts reports whether responses keep arriving in [from, to) and none exceeds commit, in which case nothing
// more can have committed.
func (l *Lane) hearsOnlyOlderAccepts(from, to int, commit model.Index) bool {
	n := 0
	for c, positions := range l.receives.all() {
		if c.Type != model.MsgAppResp {
			continue
		}
		for _, i := range positionsIn(positions, from, to) {
			if r := l.rec(int(i)); !r.has(model.HasIndex) || !r.isReject() && r.index() > commit {
				return false
			}
			n++
		}
	}
	return n >= blockRows
}

// heartbeatsConfirm reports whether the latest heartbeats to all peers, at least need rounds after from, carry no index above
// commit. Each is capped at its receiver's match index, so one proves nothing, but a commit would appear in at least one of
// them.
func (l *Lane) heartbeatsConfirm(from, to, need int, commit model.Index) bool {
	confirmed := false
	for _, c := range l.Channels(Out) {
		if c.Type != model.MsgHeartbeat {
			continue
		}

		positions := l.Sends(c)
		k := lastIndexBefore(positions, to)
		if k < 0 || int(positions[k]) <= from {
			continue // not a peer at that time
		}
		if l.waits(from, int(positions[k])+1) < need {
			return false
		}
		if r := l.rec(int(positions[k])); !r.has(model.HasCommit) || model.Index(r.c) > commit {
			return false
		}
		confirmed = true
	}
	return confirmed
}

// elapsed returns the time between the first and the last timestamp in [i, j), or 0.
func (l *Lane) elapsed(i, j int) time.Duration {
	var a, b int64
	for k := i; k < j && a == 0; k++ {
		a = l.rec(k).time
	}

	for k := min(j, l.hi) - 1; k > i && b == 0; k-- {
		b = l.rec(k).time
	}

	if a == 0 || b == 0 {
		return 0
	}
	return time.Duration(b - a)
}

// StampNear returns the timestamp of row i or of the nearest row that has one, searching up to 63 rows each way.
func (l *Lane) StampNear(i int) model.Stamp {
	for d := 0; d < 64; d++ {
		if i-d >= l.lo && i-d < l.hi {
			if t := l.rec(i - d).time; t != 0 {
				return model.Stamp(t)
			}
		}
		if i+d < l.hi && i+d >= l.lo {
			if t := l.rec(i + d).time; t != 0 {
				return model.Stamp(t)
			}
		}
	}
	return model.NoStamp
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
	return d > 0 && d < l.HeartbeatInterval()
}

// Behind returns a stall of voter n alone, if its match index stands still below the leader's commit index for longer than the
// patience and until the end of the tenure.
func (ten *Tenure) Behind(n model.NodeID, p Patience) (Stall, bool) {
	l := ten.Lane
	commit, ok := l.CommitAt(ten.End)
	if !ok {
		return Stall{}, false
	}

	match, known := ten.Match(n)
	if row, ok := ten.Lane.findIgnoringRow(n, ten.Begin, ten.End, p); ok {
		match = model.Index(l.rec(row).a)
	}
	isPeer := known || len(l.Sends(Channel{ten.Leader, n, model.MsgApp})) > 0 || len(l.failures[n]) > 0
	acceptsUnknownIndex := !known && ten.FirstAccept(n, 0) < ten.End
	if !isPeer || match >= commit || acceptsUnknownIndex {
		return Stall{}, false
	}

	from := ten.findEntryAbove(match)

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
	since := max(from, ten.MatchedAt(n, match))

	trip := ten.roundTrip(n)
	isInFlight := trip > 0 && l.elapsed(since, ten.End) < slowFactor*trip && !ten.isRejectedSince(n, from)
	return s, l.Passed(p, 1, since, ten.End) && !isInFlight && !l.isBurst(since, ten.End) && !ten.isSettling(since, p)
}

// MatchedAt returns the position at which a voter's match index reaches a value. If its accepts have no index, that is no earlier
// than the first append that ends there.
func (ten *Tenure) MatchedAt(n model.NodeID, match model.Index) int {
	if at := ten.FirstAccept(n, match); at < ten.End {
		return at
	}
	for _, i := range positionsIn(ten.Lane.Sends(Channel{ten.Leader, n, model.MsgApp}), ten.Begin, ten.End) {
		if r := ten.Lane.rec(int(i)); r.carriesEntries() && lastIndexCarried(r) == match {
			return int(i)
		}
	}
	return ten.Begin
}
