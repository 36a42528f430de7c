package logcheck

import (
	"slices"

	"github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/model"
)

// indexes compares the indexes that a lane logs with the last entry of its appends, prev_log_index + entries.
//
// Under load they differ by what is in flight, and by where an author puts each statement. Once a healthy cluster is idle
// they are all the same, so they are compared at the end of each idle period.
type indexes struct {
	term     model.Term
	isLeader bool
	end      model.Index // of the appends in this term
	endAt    model.Position
	rises    int // of end, by an append with entries

	series []*series
	rounds []*roundCount

	hasOwnEntry     bool // the end has risen in this term
	hasCommitBeat   bool // a heartbeat has carried a commit index since the last change
	wasIdleAsLeader bool

	// Requests may be in flight when a log starts in the middle of a term.
	hasSeenElection, startsMidTerm bool

	// These let a follower's lines be compared with its leader's.
	commit    model.Index   // the highest that the requests of this term carry
	delivered []delivery    // as a leader
	heard     []commitRange // as a follower
}

// A delivery says that a peer answered a request whose commit index was the end of the appends.
type delivery struct {
	peer   model.NodeID
	term   model.Term
	commit model.Index
}

// A commitRange has the first and the highest commit index that a follower received in one term.
type commitRange struct {
	term        model.Term
	first, last model.Index
}

// maxRemembered bounds the deliveries, the ranges and the led terms of a lane. The newest half is replaced once there are more.
const maxRemembered = 64

func remember[T any](list []T, item T) []T {
	if len(list) == maxRemembered {
		list = slices.Delete(list, maxRemembered/2, maxRemembered/2+1)
	}
	return append(list, item)
}

// A seriesKey identifies one index of one statement.
type seriesKey struct {
	statement *stage.Stage
	key       stage.Key
	peer      model.NodeID // of a match index
	isLeader  bool
}

// A series follows an index that only rises within a term.
type series struct {
	seriesKey
	value    model.Index
	at       model.Position
	rises    int
	hasRisen bool // since it was last compared
	wasEqual bool // to the end of the appends, when it was logged
	atCommit int  // the rises to the newest commit index of the requests

	// These count the idle periods in which it was 1 below the end of the appends, 1 above it, or anything else.
	below, above, other int
	uncommitted         int               // the periods in which it was 1 below on a follower whose leader had not sent the commit index
	ahead               int               // how often it had an entry before the append that carries it
	evidence            [2]model.Position // the first such line, and the append
}

// A roundCount counts the requests and the replies on one link, to tell when nothing is in flight.
type roundCount struct {
	peer              model.NodeID
	requests, replies int64

	busyUntil, repliesThen int64 // the requests and the replies at the last change of an index

	mayMiscount bool // some replies may be to requests that are not counted
}

// These are how many requests must be sent and answered after the last change of an index. The first carries the last commit
// index to the follower, and the second leaves both the time to apply.
const (
	idleRounds    = 1
	appliedRounds = 2
)

// calmRounds is how many replies after the last change show an idle link although some requests have none. Those are lost,
// since a delay of so many heartbeats would cause an election.
const calmRounds = 8

func (x *indexes) addMessage(e *model.Event, s step, peer model.NodeID) {
	set := stage.LoggedFields(e)
	if s.isRequest() && e.Term < x.term { // of a deposed leader
		return
	}
	if isNewLeader := s.isRequest() && (e.Term > x.term || s.isOfCaller() != x.isLeader); isNewLeader {
		x.restart()
		isFirstAppend := e.Type == model.MsgApp && e.Index == 0 && e.LogTerm == 0 && e.Commit == 0 // a log may count from 0
		x.startsMidTerm = s.isOfCaller() && !x.hasSeenElection && !isFirstAppend
		x.hasSeenElection = true // any later term starts within the log
		x.term, x.isLeader = e.Term, s.isOfCaller()
	}

	if e.Type == model.MsgApp && set.Has(model.HasIndex|model.HasEntries) && e.LastIndex() > x.end {
		x.compare()
		if x.end > 0 && e.Entries > 0 {
			x.rises++
			x.hasOwnEntry = true
		}
		if carriesNextEntry := x.end > 0 && e.Index <= x.end; carriesNextEntry {
			x.countAhead()
		}
		x.end, x.endAt = e.LastIndex(), e.Pos
		x.markBusy()
	}

	if s.isRequest() {
		if set.Has(model.HasCommit) {
			x.observe(seriesKey{statement: s.statement(), key: stage.Commit}, e.Commit, e.Pos)
			x.addCommit(e.Commit)
		}
		x.hasCommitBeat = x.hasCommitBeat || e.Entries == 0 && e.Commit > 0
		x.roundsOf(peer).requests++
		return
	}

	if e.Type == model.MsgAppResp && !e.Reject && set.Has(model.HasIndex) {
		x.observe(seriesKey{statement: s.statement(), key: stage.Match, peer: peer}, e.Index, e.Pos)
	}

	r := x.roundsOf(peer)
	r.replies++
	if hasLost := r.requests > r.replies; hasLost && r.replies-r.repliesThen == calmRounds {
		r.requests, r.busyUntil, r.mayMiscount = r.replies, r.repliesThen, x.isLeader
	}
}

// addCommit notes the commit index of a request.
func (x *indexes) addCommit(commit model.Index) {
	if commit <= x.commit {
		return
	}

	if !x.isLeader && x.commit == 0 {
		x.heard = remember(x.heard, commitRange{x.term, commit, commit})
	} else if !x.isLeader {
		x.heard[len(x.heard)-1].last = commit
	}
	x.commit = commit
}

func (x *indexes) addFact(e *model.Event, s *stage.Stage) {
	switch set := stage.LoggedFields(e); {
	case s == stage.Starting:
		x.restart()
		x.term = 0
	case s == stage.Committed && set.Has(model.HasCommit):
		x.observe(seriesKey{statement: s, key: stage.Commit}, e.Commit, e.Pos)
	case s == stage.Progress && set.Has(model.HasMatch):
		x.observe(seriesKey{statement: s, key: stage.Match, peer: e.Peer}, e.Match, e.Pos)
	case (s == stage.Applied || s == stage.Proposed || s == stage.ProposalDone) && set.Has(model.HasIndex):
		if s == stage.Proposed { // it precedes the append that would end the idle period
			x.compare()
		}
		x.observe(seriesKey{statement: s, key: stage.Index}, e.Index, e.Pos)
	}
}

// restart forgets the values, since a new leader may truncate the log, and a restart resets the commit index.
func (x *indexes) restart() {
	x.compare()
	x.end, x.commit, x.rounds, x.hasOwnEntry = 0, 0, nil, false
	for _, s := range x.series {
		s.value, s.hasRisen = 0, false
	}
}

func (x *indexes) observe(key seriesKey, value model.Index, at model.Position) {
	key.isLeader = x.isLeader
	i := slices.IndexFunc(x.series, func(s *series) bool { return s.seriesKey == key })
	if i < 0 {
		i, x.series = len(x.series), append(x.series, &series{seriesKey: key})
	}

	if s := x.series[i]; value > s.value {
		s.value, s.at, s.hasRisen = value, at, true
		s.rises++
		if value == x.commit {
			s.atCommit++
		}
		s.wasEqual = s.wasEqual || value == x.end
		x.markBusy()
	}
}

func (x *indexes) roundsOf(peer model.NodeID) *roundCount {
	i := slices.IndexFunc(x.rounds, func(r *roundCount) bool { return r.peer == peer })
	if i < 0 {
		i, x.rounds = len(x.rounds), append(x.rounds, &roundCount{peer: peer})
	}
	return x.rounds[i]
}

func (x *indexes) markBusy() {
	x.hasCommitBeat = false
	for _, r := range x.rounds {
		r.busyUntil, r.repliesThen = r.requests, r.replies
	}
}

// isIdle reports whether every peer that replies at all has answered some rounds since the last change.
func (x *indexes) isIdle(rounds int64) bool {
	hasReplies := false
	for _, r := range x.rounds {
		needed := rounds
		if r.mayMiscount || x.startsMidTerm {
			needed = calmRounds
		}
		if r.replies > 0 && min(r.requests, r.replies) < r.busyUntil+needed {
			return false
		}
		hasReplies = hasReplies || r.replies > 0
	}
	return hasReplies
}

// compare ends an idle period, if the lane is in one.
func (x *indexes) compare() {
	if x.end == 0 || !x.isIdle(idleRounds) {
		return
	}
	x.wasIdleAsLeader = x.wasIdleAsLeader || x.isLeader
	for _, r := range x.rounds {
		d := delivery{r.peer, x.term, x.commit}
		if x.isLeader && x.commit == x.end && r.replies > 0 && !slices.Contains(x.delivered, d) {
			x.delivered = remember(x.delivered, d)
		}
	}

	for _, s := range x.series {
		// If heartbeats have no commit index, as in hashicorp/raft, the followers learn it only with the next entry.
		followsLeadersCommit := s.key != stage.Match && (s.statement.IsMessage() || !s.isLeader)
		awaitsCommit := followsLeadersCommit && !x.hasCommitBeat && s.value < x.end
		awaitsApply := s.key == stage.Index && !x.isIdle(appliedRounds)
		// A leader commits the entries of earlier terms only with one of its own.
		awaitsOwnEntry := x.isLeader && s.key == stage.Commit && !x.hasOwnEntry && s.value < x.end
		if !s.hasRisen || awaitsCommit || awaitsApply || awaitsOwnEntry {
			continue
		}
		if !s.isCompared() {
			s.evidence = [2]model.Position{s.at, x.endAt}
		}

		// A follower that hears only heartbeats looks idle while its leader still waits for a quorum. It then learns of the
		// commit with the next entry.
		mayAwaitQuorum := !x.isLeader && x.commit < x.end && s.key != stage.Match

		s.hasRisen = false
		switch {
		case s.value == x.end-1 && mayAwaitQuorum:
			s.uncommitted++
		case s.value == x.end-1:
			s.below++
		case s.value == x.end+1:
			s.above++
		default:
			s.other++
		}
	}
}

// countAhead notes the indexes that already have the entry which the next append brings. That is impossible under any load for
// a match index, and for the commit index of a follower. A leader that is the only voter commits before it sends.
func (x *indexes) countAhead() {
	for _, s := range x.series {
		if followsAppends := s.key == stage.Match || s.key == stage.Commit && !s.isLeader; !followsAppends || s.value != x.end+1 {
			continue
		}
		if !s.isCompared() {
			s.evidence = [2]model.Position{s.at, x.endAt}
		}
		s.ahead++
	}
}

func (s *series) isCompared() bool { return s.below+s.uncommitted+s.above+s.other+s.ahead > 0 }

// offset returns 1 or -1 if the index is that far from the end of the appends whenever the lane is idle, and otherwise 0.
// missesCommit says that the lane is known to have received a commit index at the end of the appends, and never logs one.
func (s *series) offset(missesCommit bool) int {
	below := s.below
	if missesCommit {
		below += s.uncommitted
	}

	// One comparison may hit a write that is stuck. So it takes three, or else three writes at none of which the index was right.
	const enough = 3
	wasNeverRight := s.rises >= enough && !s.wasEqual

	// Two threads may log out of order now and then, but not at every second write.
	isAhead := s.ahead >= enough && 2*s.ahead >= s.rises
	// A proposal is ahead until it is sent.
	isAbove := s.above >= enough || s.above > 0 && wasNeverRight && s.statement != stage.Proposed

	isBelow := below > 0 && wasNeverRight
	if s.key == stage.Index { // the last entry may be a no-op, which is neither proposed nor applied
		isBelow = below >= enough
	}
	if s.statement == stage.ProposalDone { // the last entry may be a write through another node
		isBelow = isBelow && !s.wasEqual
	}

	switch {
	case s.other+s.below+s.uncommitted == 0 && (isAhead || isAbove):
		return 1
	case s.other+s.above == 0 && isBelow:
		return -1
	}
	return 0
}
