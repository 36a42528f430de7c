package timeline

import (
	"slices"
	"sort"
	"time"

	"github.com/raftdiag/raftdiag/model"
)

// Liveness checks that apply even when no entry awaits commit: a follower must respond, a Raft loop must keep running, and
// every follower must learn of a commit.

// timeoutFactor is how many times the patience a node may be silent. With the default
// patience that is 18 heartbeats, above the longest usual election timeout.
const timeoutFactor = 2 * healedFactor

// Overdue reports whether more than an election timeout elapses between positions i and j. It estimates the timeout from the
// lane's heartbeat interval, or uses p.Clock if there are too few heartbeats.
func (l *Lane) Overdue(p Patience, i, j int) bool {
	wait := l.elapsed(i, j+1)
	if wait == 0 {
		return false
	}
	if beat := l.HeartbeatInterval(); beat > 0 {
		return wait >= time.Duration(timeoutFactor*p.Rounds)*beat
	}
	return wait >= p.Clock
}

// An Absence is a period in which a leader keeps sending to a peer and gets no response.
type Absence struct {
	Tenure   *Tenure
	Node     model.NodeID
	First    Proof // the leader's first request without a response
	Back     Proof // the peer's next message; none if the tenure ends first
	Requests int   // appends and heartbeats sent to it meanwhile
	IsFirst  bool  // the leader had not heard from it before
}

// End returns the position in the leader's lane at which the absence ends.
func (a *Absence) End() int {
	if a.Back.OK() {
		return a.Back.I
	}
	return a.Tenure.End
}

// Absences returns the absences of a peer during a tenure, in order.
func (ten *Tenure) Absences(n model.NodeID, p Patience) (out []Absence) {
	l := ten.Lane
	need := timeoutFactor * p.Rounds
	isUntimed := l.StampNear(ten.Begin) == model.NoStamp
	if countBetween(l.rounds[beatRound], ten.Begin, ten.End) < need && !isUntimed {
		return nil
	}

	var requests, heard [][]int32
	for _, mt := range [...]model.MessageType{model.MsgApp, model.MsgHeartbeat} {
		// The reply to a snapshot has the same type, and may be the only one that is logged.
		replies := l.Prints(In, responseTo[mt])
		areOfSnapshots := mt == model.MsgApp && replies > 0 && replies <= l.Prints(Out, model.MsgSnap)
		if l.messageCoverage(In, responseTo[mt], p) != notLogged && !areOfSnapshots {
			requests = append(requests, l.Sends(Channel{l.Node, n, mt}))
		}
	}

	for c, positions := range l.receives.all() {
		if c.From == n && c.Type.IsResponse() {
			heard = append(heard, positions)
		}
	}

	// Iterate over heartbeat rounds, which under load are far fewer than messages.
	beats := positionsIn(l.rounds[beatRound], ten.Begin, ten.End)
	for k := 0; k < len(beats); k += need / 2 {
		from, to := neighbours(heard, int(beats[k]), l.lo-1, l.hi)
		a := Absence{Tenure: ten, Node: n, IsFirst: from < l.lo}
		if to < ten.End {
			a.Back = Proof{l, to}
		}

		from = max(from, ten.Begin-1)
		silent := len(positionsIn(beats, from, a.End()))
		if silent < need {
			continue
		}

		for _, positions := range requests {
			a.Requests += len(positionsIn(positions, from, a.End()))
		}

		// A leader that was paused catches up on its ticks at once, before any response can arrive.
		_, first := neighbours(requests, from, 0, l.hi)
		if a.Requests >= need/2 && countBetween(beats, first, a.End()) >= need-1 && !l.atOnce(first, a.End()) {
			a.First = Proof{l, first}
			out = append(out, a)
		}
		k = lastIndexBefore(beats, a.End()) + 1 - need/2
	}

	if slices.ContainsFunc(out, (Absence).endsWithFirstEntry) {
		out = slices.DeleteFunc(out, func(a Absence) bool { return a.endsWithFirstEntry() || a.findFirstEntry() < 0 })
	}

	if isUntimed && (len(out) == 0 || out[len(out)-1].Back.OK()) {
		if a, ok := ten.findAbsenceUnderLoad(n, requests, heard, need); ok {
			out = append(out, a)
		}
	}
	return out
}

// findFirstEntry returns the position of the first append with entries that the peer is sent meanwhile, or -1.
func (a Absence) findFirstEntry() int {
	l := a.Tenure.Lane
	for _, i := range positionsIn(l.Sends(Channel{l.Node, a.Node, model.MsgApp}), a.First.I, a.End()) {
		if !l.rec(int(i)).isEmptyAppend() {
			return int(i)
		}
	}
	return -1
}

// endsWithFirstEntry reports whether the peer responds at once to the first entry, and then ignores the heartbeats again. It runs all
// the time then, and writes commit.
func (a Absence) endsWithFirstEntry() bool {
	l, entry := a.Tenure.Lane, a.findFirstEntry()
	if entry <= a.First.I || !a.Back.OK() || countBetween(l.rounds[beatRound], entry, a.Back.I) > 1 {
		return false
	}

	beats := positionsIn(l.rounds[beatRound], a.Back.I, a.Tenure.End)
	return len(beats) > timeoutFactor && !slices.ContainsFunc(l.receives.channels, func(c Channel) bool {
		return c.From == a.Node && len(positionsIn(l.Receives(c), int(beats[1]), int(beats[timeoutFactor]))) > 0
	})
}

// SkipsHeartbeats reports whether most requests of an absence reach the lane, none is known to have entries, and the node left such
// appends unanswered before its last reply too. The program then answers only entries.
func (l *Lane) SkipsHeartbeats(a *Absence, p Patience) bool {
	leader := a.Tenure.Leader
	receipts, replies := l.Receives(Channel{leader, l.Node, model.MsgApp}), l.Sends(Channel{l.Node, leader, model.MsgAppResp})
	if len(replies) == 0 {
		return false
	}

	later := positionsIn(receipts, int(replies[len(replies)-1]), l.hi)
	earlier := receipts[:len(receipts)-len(later)]
	hasEntries := func(i int32) bool { return l.rec(int(i)).carriesEntries() }
	if 2*len(later) < a.Requests || slices.ContainsFunc(later, hasEntries) || len(earlier)-len(replies) < max(p.Rounds, len(earlier)/4) {
		return false
	}

	for k := 0; k+1 < len(earlier); k++ {
		if l.rec(int(earlier[k])).isEmptyAppend() && len(positionsIn(replies, int(earlier[k]), int(earlier[k+1]))) > 0 {
			return false
		}
	}
	return true
}

// findAbsenceUnderLoad returns the absence with which a tenure ends if appends have replaced its heartbeats, and no timestamp shows
// how many rounds they cover. The commits that the other voters achieve meanwhile measure it instead.
func (ten *Tenure) findAbsenceUnderLoad(n model.NodeID, requests, heard [][]int32, rounds int) (Absence, bool) {
	const commitsPerRound = 3 // a commit takes one round trip, which is shorter than a heartbeat interval

	l := ten.Lane
	from, back := neighbours(heard, ten.End, l.lo-1, l.hi)
	a := Absence{Tenure: ten, Node: n, IsFirst: from < l.lo}
	from = max(from, ten.Begin-1)
	for _, positions := range requests {
		a.Requests += len(positionsIn(positions, from, ten.End))
	}

	_, first := neighbours(requests, from, 0, l.hi)
	a.First = Proof{l, first}
	return a, back == l.hi && min(a.Requests, len(stepsBetween(l.commits, first, ten.End))) >= commitsPerRound*rounds
}

// neighbours returns the nearest positions in the sorted lists at or before i and after i, bounded by lo and hi.
func neighbours(lists [][]int32, i, lo, hi int) (before, after int) {
	for _, positions := range lists {
		k := lastIndexBefore(positions, i+1)
		if k >= 0 {
			lo = max(lo, int(positions[k]))
		}
		if k+1 < len(positions) {
			hi = min(hi, int(positions[k+1]))
		}
	}
	return lo, hi
}

// An Exchange counts the outcomes of a leader's requests to a peer, over their whole logs. Heartbeats are identical, so the
// lost ones can be counted but not identified.
type Exchange struct {
	Lost       int // requests that the peer does not log as received
	Unanswered int // received, without a response
	Unheard    int // responses that the leader does not log as received
}

// Exchange counts the requests and responses between two lanes.
func (t *Timeline) Exchange(leader, peer *Lane, p Patience) (x Exchange) {
	// A peer whose log ends early in its silence has received no request since, however sampling and earlier faults affect the counts.
	heard := leader.lastReceiptFrom(peer.Node)
	isSilent := heard >= 0 && leader.Overdue(p, heard, leader.hi-1) && peer.logsHeartbeats(p)
	endsEarly := isSilent && t.CutAt(Proof{leader, heard}, leader.elapsed(heard, leader.hi)/2)[peer.Node] == peer.hi

	for _, mt := range [...]model.MessageType{model.MsgApp, model.MsgHeartbeat} {
		there, back := Channel{leader.Node, peer.Node, mt}, Channel{peer.Node, leader.Node, responseTo[mt]}
		if peer.messageCoverage(In, mt, p) == notLogged {
			continue
		}
		if endsEarly {
			x.Lost += countBetween(leader.Sends(there), heard, leader.hi)
			continue
		}

		x.Lost += max(0, len(leader.Sends(there))-len(peer.Receives(there)))
		if peer.messageCoverage(Out, back.Type, p) != notLogged {
			x.Unanswered += max(0, len(peer.Receives(there))-len(peer.Sends(back)))
			x.Unheard += max(0, len(peer.Sends(back))-len(leader.Receives(back)))
		}
	}
	return x
}

// A Hang is a Raft loop that stops for the rest of the log while its process keeps running.
type Hang struct {
	Last    Proof // the loop's last line
	Witness Proof // a later line of the node, or a peer's last request to it
}

// loopKinds are the kinds of events that show a Raft loop at work.
var loopKinds = [...]model.Kind{model.State, model.Ready, model.LogRow, model.Created, model.Sent, model.HandedOver,
	model.Appended, model.HardStateSaved, model.Committed, model.EntryCommitted, model.Applied, model.Booted}

// Hang reports whether the lane ends with a hang. A leader must send heartbeats and any other voter must respond or
// campaign, so a loop that has exchanged messages is never silent for an election timeout.
func (t *Timeline) Hang(l *Lane, p Patience) (Hang, bool) {
	at := -1
	for _, k := range loopKinds {
		if positions := l.byKind[k]; len(positions) > 0 {
			at = max(at, int(positions[len(positions)-1]))
		}
	}

	if l.kinds[model.Sent] == 0 || l.Count(model.Panicked, at, l.hi) > 0 {
		return Hang{}, false
	}

	for _, k := range [...]model.Kind{model.Proposing, model.ProposalTimedOut, model.Received} {
		later, ok := l.Last(k, l.hi)
		if ok && later.I > at && l.Count(model.Stopped, at, later.I) == 0 && l.Overdue(p, at, later.I) {
			return Hang{Proof{l, at}, later}, true
		}
	}

	if !p.OneProcess || l.Count(model.Stopped, at, l.hi) > 0 {
		return Hang{}, false
	}

	// A node cannot exit alone in a shared process. A request to a disconnected node fails, whereas one to a blocked node
	// waits.
	for _, other := range t.Lanes {
		for _, mt := range [...]model.MessageType{model.MsgVote, model.MsgApp} {
			tail := t.UnpairedTail(Channel{other.Node, l.Node, mt})
			followsHang := len(tail) > 0 && other.StampNear(tail[0].I) > l.StampNear(at)
			if followsHang && other.Count(model.Sent, tail[0].I, other.nextFailure(l.Node, tail[0].I)) > p.Rounds {
				return Hang{Proof{l, at}, tail[0]}, true
			}
		}
	}
	return Hang{}, false
}

// nextFailure returns the position of the first transport error for peer after i, or the end of the lane.
func (l *Lane) nextFailure(peer model.NodeID, i int) int {
	_, next := neighbours([][]int32{l.failures[peer]}, i, 0, l.hi)
	return next
}

// A CommitLag is a follower that holds committed entries, keeps hearing from the leader, and
// does not commit them.
type CommitLag struct {
	Index     model.Index // committed on the leader, and not on the follower
	Committed Proof       // the leader's commit
	Receipt   Proof       // the follower's last receipt of a message sent after it
	Messages  int         // how many such messages it received

	first int // the position of the first of them
}

// Expectation returns the follower's commit that is missing.
func (lag *CommitLag) Expectation() Expectation {
	f := lag.Receipt.Lane
	return Expectation{Line: LineOf(model.Committed), Count: lag.Messages, Due: lag.Committed, Log: f, From: lag.first, To: f.hi}
}

// CommitLag finds whether a follower's lane ends with such a lag in a tenure.
func (t *Timeline) CommitLag(ten *Tenure, f *Lane, p Patience) (lag CommitLag, ok bool) {
	l := ten.Lane
	if f.Adrift || f.Term() != ten.Term {
		return lag, false
	}

	// Some programs log commits only on the leader.
	wouldLogCommits := p.InfersTypes && f.group.commits && f.BeginsWithBoot()
	showsFollowersCommits := f.printsCommit() && slices.ContainsFunc(t.Lanes, (*Lane).printsCommitAsFollower)
	if !showsFollowersCommits && !wouldLogCommits {
		return lag, false
	}

	var has model.Index // in any of its runs: after a restart, a node need not log its old entries again
	if committed := f.CommitRange(); committed != nil {
		has = committed[1]
	}

	applied, _ := f.AppliedAt(f.hi)
	commits := stepsBetween(l.commits, ten.Begin, ten.End)
	k := slices.IndexFunc(commits, func(c Step) bool { return c.Value > max(has, applied) })
	if k < 0 {
		return lag, false
	}

	lag = CommitLag{Index: commits[k].Value, Committed: Proof{l, int(commits[k].At)}}
	from, first := max(ten.FirstAccept(f.Node, lag.Index), lag.Committed.I), f.hi
	for _, mt := range [...]model.MessageType{model.MsgApp, model.MsgHeartbeat} {
		pair := t.Pair(Channel{l.Node, f.Node, mt})
		for n := len(pair.Sends) - 1; n >= 0 && int(pair.Sends[n]) > from; n-- {
			if j := pair.ReceiveOf[n]; j >= 0 && int(pair.Receives[j]) >= f.Incarnations[len(f.Incarnations)-1].Begin {
				lag.Messages++
				first = min(first, int(pair.Receives[j]))
				lag.Receipt = Proof{f, max(lag.Receipt.I, int(pair.Receives[j]))}
			}
		}
	}

	// Messages that are altered in transit do not pair. An entry that the leader appended after the commit also proves the
	// order.
	known, _ := l.LastAt(lag.Committed.I + 1)
	if k := slices.IndexFunc(f.lasts, func(s Step) bool { return s.Value > known }); k >= 0 && lag.Messages == 0 && from < l.hi {
		first = int(f.lasts[k].At)
		lag.Messages = f.Count(model.Received, first, f.hi)
		lag.Receipt, _ = f.Last(model.Received, f.hi)
	}

	// Equal heartbeats pair with any send, also with one from after the end of the follower's file.
	if f.IsOfCalls() && first < f.hi {
		committed, _ := f.PlaceAt(lag.Committed.Time())
		first = max(first, committed)
		lag.Messages = min(lag.Messages, f.Count(model.Received, first, f.hi))
	}

	// A Ready loop may step many messages at once, and shows its commit index only in the next Ready. One or two more may
	// have been prepared before.
	lag.first = first
	awaitsReady := f.kinds[model.Ready] > 0 && f.Count(model.Ready, first, f.hi) < p.Rounds
	if p.Whole && !awaitsReady {
		return lag, lag.Messages >= p.Rounds
	}
	return lag, lag.Messages >= healedFactor*p.Rounds && f.Passed(p, healedFactor, first, f.hi) && !f.atOnce(first, f.hi)
}

// FirstAccept returns the position of n's first accept in the tenure that covers index, or the end of the lane.
func (ten *Tenure) FirstAccept(n model.NodeID, index model.Index) int {
	l := ten.Lane
	c := Channel{n, l.Node, model.MsgAppResp}
	responses := positionsIn(l.Receives(c), ten.Begin, ten.End)

	key := memoKey{topic: topicAcceptedIndexes, channel: c, lo: ten.Begin, hi: ten.End}
	accepts := sequence[model.Index]{&l.memo, key, len(responses), func(k int) (model.Index, bool) {
		r := l.rec(int(responses[k]))
		return r.index(), !r.isReject()
	}}
	if k := accepts.first(func(accepted model.Index) bool { return accepted >= index }); k < len(responses) {
		return int(responses[k])
	}
	return l.hi
}

// isAcceptedByAll reports whether every responding peer had accepted index at least the patience before the tenure ended. It
// is false for a node with a Ready loop, where accepts may be queued.
func (ten *Tenure) isAcceptedByAll(index model.Index, p Patience) bool {
	l, at := ten.Lane, -1
	for _, c := range l.receives.channels {
		if c.Type == model.MsgAppResp {
			at = max(at, ten.FirstAccept(c.From, index))
		}
	}
	return at >= 0 && l.kinds[model.Ready]+l.printed[Out][model.MsgHeartbeat] == 0 && l.Passed(p, 1, at, ten.End)
}

// SentNothing reports whether the leader sent no append, heartbeat or snapshot in the whole tenure.
func (ten *Tenure) SentNothing() bool {
	for c, positions := range ten.Lane.sends.all() {
		if isLeaderMessage(c.Type) && len(positionsIn(positions, ten.Begin, ten.End)) > 0 {
			return false
		}
	}
	return true
}

// Duration is how long the tenure lasted, by the leader's clock.
func (ten *Tenure) Duration() time.Duration { return ten.Lane.elapsed(ten.Begin, ten.End+1) }

// StillAddresses reports whether the leader sends a peer messages up to the end of the tenure.
func (ten *Tenure) StillAddresses(n model.NodeID, p Patience) bool {
	l := ten.Lane
	requests := [][]int32{l.Sends(Channel{l.Node, n, model.MsgApp}), l.Sends(Channel{l.Node, n, model.MsgHeartbeat})}
	last, _ := neighbours(requests, ten.End, ten.Begin, 0)
	return !l.Passed(p, 1, last, ten.End)
}

// Heartbeats counts the rounds of heartbeats in the tenure.
func (ten *Tenure) Heartbeats() int {
	return countBetween(ten.Lane.rounds[beatRound], ten.Begin, ten.End)
}

// FirstResponse returns the leader's first receipt of a peer's response in the tenure.
func (ten *Tenure) FirstResponse(n model.NodeID) (Proof, bool) {
	l := ten.Lane
	responses := [][]int32{l.Receives(Channel{n, l.Node, model.MsgAppResp}), l.Receives(Channel{n, l.Node, model.MsgHeartbeatResp})}
	_, first := neighbours(responses, ten.Begin, 0, l.hi)
	return Proof{l, first}, first < ten.End
}

// IdleSinceBoot returns the lane's last start, if since then the node has neither exchanged a
// message, campaigned or known a leader, nor taken or committed an entry beyond those it started with.
func (l *Lane) IdleSinceBoot() (Proof, bool) {
	boot, ok := l.Last(model.Booted, l.hi)
	follows := func(k model.Kind) bool { return l.Count(k, boot.I, l.hi) > 0 }
	activity := []model.Kind{model.Sent, model.SendFailed, model.Received, model.Proposed, model.Panicked}
	if !ok || slices.ContainsFunc(activity, follows) {
		return boot, false
	}

	isActive := func(r RoleStep) bool {
		campaignsOrLeads := r.Role != model.Follower && r.Role != model.UnknownRole
		return int(r.At) > boot.I && (r.Lead != 0 || campaignsOrLeads)
	}

	settled := boot.I // a Ready loop commits its bootstrap entries in its first turn
	if readies := l.positionsOf(model.Ready, boot.I, l.hi); len(readies) > 0 {
		settled = int(readies[0])
	}
	return boot, !slices.ContainsFunc(l.roles, isActive) && len(stepsBetween(l.commits, settled, l.hi)) == 0
}

// LongestSilence is the longest time between two lines of one run of the node.
func (l *Lane) LongestSilence() time.Duration { return l.silence.Silence }

// PlaceAt returns the first position at or after a time, if the lane has one.
func (l *Lane) PlaceAt(at model.Stamp) (int, bool) {
	i := l.lo + sort.Search(l.Len(), func(k int) bool { return l.StampNear(l.lo+k) >= at })
	return i, at != model.NoStamp && i < l.hi
}

// PlaceAfterLine returns the first position that follows a line of the same source, or the end of the lane.
func (l *Lane) PlaceAfterLine(line model.Position) int {
	return l.lo + sort.Search(l.Len(), func(k int) bool {
		at := l.Proof(l.lo + k).Position()
		return at.Source == line.Source && at.Line > line.Line
	})
}

// Outlasts reports whether the lane continues for at least d after position i.
func (l *Lane) Outlasts(i int, d time.Duration) bool { return l.elapsed(i, l.hi) >= d }

// IsAccepted reports whether the leader received an accept from any peer in the tenure.
func (ten *Tenure) IsAccepted() bool {
	for _, c := range ten.Lane.receives.channels {
		if c.Type == model.MsgAppResp && ten.FirstAccept(c.From, 0) < ten.End {
			return true
		}
	}
	return false
}

// IsProposedTo reports whether a client proposes on the lane's node between two times.
func (l *Lane) IsProposedTo(from, to model.Stamp) bool {
	positions := l.byKind[model.Proposing]
	k := sort.Search(len(positions), func(k int) bool { return l.StampNear(int(positions[k])) >= from })
	return from != model.NoStamp && k < len(positions) && l.StampNear(int(positions[k])) <= to
}

// IsHeardAfter reports whether a node's log shows the receipt of a message that was sent after a line.
func (t *Timeline) IsHeardAfter(p Proof, n model.NodeID) bool {
	return t.lastDeliveredSend(p.Lane, n) > p.I
}
