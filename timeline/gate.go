package timeline

import (
	"fmt"
	"slices"

	"github.com/raftdiag/raftdiag"
)

// A Gate is a step that an entry passes on its way to commit.
type Gate uint8

// The gates, in order. Sent to Matched are passed once for each peer.
const (
	Forwarded Gate = iota
	Proposed
	Sent
	Received
	Answered
	Heard
	Matched
	Committed
	Applied
	NumGates
)

var gateNames = [NumGates]string{"forwarded", "proposed", "sent", "received", "answered", "heard", "matched", "committed", "applied"}

// String is the gate's name.
func (g Gate) String() string {
	if g < NumGates {
		return gateNames[g]
	}
	return fmt.Sprintf("gate(%d)", uint8(g))
}

// An Answer is yes, no or unknown.
type Answer uint8

// The answers.
const (
	CannotSay Answer = iota
	Yes
	No
)

// A Mark records whether an entry passed a gate, with the evidence.
type Mark struct {
	Answer  Answer
	Proof   Proof  // an event that shows it, if one does
	Why     string // describes the evidence, or why there is none
	Missing string // for CannotSay: the lines or log needed to decide
	Late    bool   // for No: passed in the end, after a long wait
	Assumes string // for No: the assumption about logging that it depends on; empty if the lines prove it
}

// A Place describes how far the replication of a stuck entry to one voter got.
type Place struct {
	Node   raftdiag.NodeID
	Leader bool
	Lane   *Lane // nil if the voter's log is missing
	Marks  [NumGates]Mark
	Stop   Gate // the first gate from Sent to Matched without a yes, or Committed if all have one

	MatchAt  int            // the leader's first position at which the match index covers the entry, or -1
	Match    raftdiag.Index // the voter's match index on the leader
	MatchBy  Proof
	Head     Proof // the oldest append above the match, on the leader
	HeadLast raftdiag.Index
	Attempts int     // appends that cover the head
	Row      Proof   // the leader's newest Progress row for the voter
	Receipt  Proof   // the voter's receipt of the head
	Reply    Proof   // the voter's response
	Rejects  []Proof // rejections that the leader received during the stall
	Failures []Proof // the leader's transport errors for the voter
	Strays   []Proof // the voter's messages that arrived elsewhere
	OnWay    bool    // the delay was in transit: the voter responded as soon as the append arrived
	Quiet    Proof   // the voter's last line, if its log ends without explanation while the leader's continues
	Asleep   Proof   // the voter's last line before it paused with the append in flight
	Refused  bool    // connections are refused, and the logs cannot distinguish a dead process from a wrong port
	Down     Proof   // shows that the voter's process is down
	DownWhy  string
	Emptied  Proof // the voter's receipt of an append that lost its entries in transit

	IsUnheard bool // no line shows that the voter was running while the entry waited
	EndsEarly bool // besides, its log ends although more lines were expected

	// IsMatchLogged is true if a Progress row shows whether the leader counts the voter for the entry. A row from before the voter's
	// accept does not.
	IsMatchLogged bool
	// IsResent is true if appends with nothing new have kept following an accept whose effect no Progress row shows.
	IsResent bool
}

// Place evaluates the gates of the stuck entry for voter n.
func (t *Timeline) Place(s *Stall, n raftdiag.NodeID, pat Patience) Place {
	p := Place{Node: n, Leader: n == s.Tenure.Leader, Lane: t.Lane(n), MatchAt: -1}
	if p.Leader {
		t.markLeaderGates(&p, s)
		return p
	}
	if p.Lane != nil && p.Lane.Adrift {
		p.Lane = nil
	}

	v := voterView{t: t, s: s, p: &p, pat: pat, l: s.Tenure.Lane, f: p.Lane, term: s.Tenure.Term, leader: s.Tenure.Leader}
	v.collectMessages()
	v.markGates()
	for g := Sent; g <= Matched; g++ {
		if p.Marks[g].Answer != Yes {
			p.Stop = g
			return p
		}
	}

	p.Stop = Committed
	return p
}

// markLeaderGates evaluates the leader's own lane: stored, then matched.
func (t *Timeline) markLeaderGates(p *Place, s *Stall) {
	for g := Sent; g <= Heard; g++ {
		p.Marks[g] = Mark{Answer: Yes, Why: "its own entry"}
	}

	l := s.Tenure.Lane
	p.Stop, p.MatchAt = Matched, s.From
	if l == nil {
		p.Marks[Matched] = Mark{Answer: CannotSay, Why: "the leader's log was not provided", Missing: fmt.Sprintf("node %s's log", p.Node)}
		return
	}

	hi := s.To
	if rows := l.progressRows(p.Node); len(rows) > 0 {
		if k := lastIndexBefore(rows, hi); k >= 0 && int(rows[k]) >= s.Tenure.Begin {
			row := Proof{l, int(rows[k])}
			e := row.Event()
			p.Row = row
			if e.Has(raftdiag.HasMatch) {
				p.Match, p.MatchBy = e.Match, row
				if e.Match >= s.Index {
					p.Marks[Matched] = Mark{Answer: Yes, Proof: row, Why: fmt.Sprintf("its own match index is %d", e.Match)}
					p.Stop = Committed
				} else if l.Rounds(int(rows[k]), hi) > 0 || int(rows[k]) > s.From {
					p.Marks[Matched] = Mark{Answer: No, Proof: row,
						Why: fmt.Sprintf("the leader's own match index is %d, below entry %d", e.Match, s.Index)}
				}
				if p.Marks[Matched].Answer != CannotSay {
					return
				}
			}
		}
	}

	// Without a Progress row for the leader itself, fall back on its last index.
	for i := hi - 1; i > s.From; i-- {
		r := l.rec(i)
		if r.kind != raftdiag.LogRow || r.isWide() || !r.has(raftdiag.HasLast) {
			continue
		}

		lastIndex, unstable := raftdiag.Index(r.a), raftdiag.Index(0)
		if r.has(raftdiag.HasUnstable) {
			unstable = raftdiag.Index(r.d)
		}

		switch {
		case lastIndex < s.Index:
			p.Marks[Matched] = Mark{Answer: No, Proof: Proof{l, i},
				Why: fmt.Sprintf("the leader's own log ends at %d, below entry %d", lastIndex, s.Index)}
		case unstable > 0 && lastIndex-min(unstable, lastIndex) < s.Index:
			p.Marks[Matched] = Mark{Answer: CannotSay, Proof: Proof{l, i},
				Why: fmt.Sprintf("the leader holds entry %d among %d unstable entries", s.Index, unstable), Missing: "the leader's own match index"}
		default:
			p.Marks[Matched] = Mark{Answer: Yes, Proof: Proof{l, i}, Why: fmt.Sprintf("the leader's log reaches %d", lastIndex)}
			p.Stop = Committed
		}
		return
	}

	// Absent evidence to the contrary, assume that the leader stored its own entry.
	p.Marks[Matched] = Mark{Answer: Yes, Why: "nothing in its log suggests that its own append failed"}
	p.Stop = Committed
}

// A voterView compares one voter's lane with the leader's. The head is the oldest append above the voter's match index.
type voterView struct {
	t      *Timeline
	s      *Stall
	p      *Place
	pat    Patience
	l, f   *Lane // the leader's and the voter's; either may be nil
	term   raftdiag.Term
	leader raftdiag.NodeID

	sends    []int32 // appends and snapshots above the match index, in the leader's lane
	receipts []int32 // those that cover the head, in the voter's lane
	replies  []int32 // accepts and rejects by the voter in the leader's term
	heard    []int32 // the voter's responses, in the leader's lane
	lo, hi   int     // the relevant range of the leader's lane

	unmarked []int32 // rejections that the voter logs like accepts

	beats map[raftdiag.Index]int // cached by acksHeartbeat
}

// ofTerm keeps the messages that have the leader's term or no logged term.
func (v *voterView) ofTerm(l *Lane, positions []int32) []int32 {
	mine := func(i int32) bool { return l.rec(int(i)).mayHaveTerm(v.term) }
	n := slices.IndexFunc(positions, func(i int32) bool { return !mine(i) })
	if n < 0 {
		return slices.Clip(positions) // the common case needs no copy
	}

	out := append(make([]int32, 0, len(positions)), positions[:n]...)
	for _, i := range positions[n:] {
		if mine(i) {
			out = append(out, i)
		}
	}
	return out
}

// collectMessages gathers the messages about the entry from both lanes.
func (v *voterView) collectMessages() {
	p, s := v.p, v.s
	n := p.Node
	if v.l != nil {
		v.lo, v.hi = s.Tenure.Begin, s.To
		v.findMatchIndex()
		v.capMatchByWindow()
		base := p.Match
		if answers := v.l.Receives(Channel{n, v.leader, raftdiag.MsgAppResp}); !p.MatchBy.OK() &&
			(v.l.Prints(In, raftdiag.MsgAppResp) == 0 || len(positionsIn(answers, v.lo, v.hi)) > 0) {
			base = s.Commit // a voter that never responded keeps base 0, so that the first append is its head
			if prev, ok := v.catchesUpFrom(); ok && len(answers) == 0 {
				base = prev
			}
		}

		for _, mt := range []raftdiag.MessageType{raftdiag.MsgApp, raftdiag.MsgSnap} {
			sends := v.ofTerm(v.l, positionsIn(v.l.Sends(Channel{v.leader, n, mt}), v.lo, v.hi))
			v.sends = slices.Grow(v.sends, len(sends))
			for _, i := range sends {
				if v.mayReachAbove(i, base) {
					v.sends = append(v.sends, i)
				}
			}
		}

		slices.Sort(v.sends)
		v.snapshotOnly()
		if len(v.sends) > 0 {
			p.Head = Proof{v.l, int(v.sends[0])}
			if head := v.l.rec(p.Head.I); hasLastIndex(head) {
				p.HeadLast = lastIndexCarried(head)
			}
			p.Attempts = len(v.sends)
			if v.l.rec(p.Head.I).lacksCount() {
				p.HeadLast = max(p.HeadLast, base+1)
			}
		}

		v.heard = v.ofTerm(v.l, positionsIn(v.l.Receives(Channel{n, v.leader, raftdiag.MsgAppResp}), v.lo, v.hi))
		for _, i := range positionsIn(v.l.failures[n], max(v.lo, v.l.StartupEnd(n, s.From)), v.hi) {
			p.Failures = append(p.Failures, Proof{v.l, int(i)})
		}

		for _, i := range v.heard {
			if r := v.l.rec(int(i)); r.isReject() && int(i) > s.From {
				p.Rejects = append(p.Rejects, Proof{v.l, int(i)})
			}
		}
	}

	if p.HeadLast == 0 {
		p.HeadLast = s.Index
	}

	if v.f != nil {
		for _, mt := range []raftdiag.MessageType{raftdiag.MsgApp, raftdiag.MsgSnap} {
			receipts := v.ofTerm(v.f, v.f.Receives(Channel{v.leader, n, mt}))
			v.receipts = slices.Grow(v.receipts, len(receipts))
			for _, i := range receipts {
				if r := v.f.rec(int(i)); hasLastIndex(r) && lastIndexCarried(r) >= p.HeadLast {
					v.receipts = append(v.receipts, i)
				}
			}
		}
		v.receipts = append(v.receipts, v.uncountedReceipts()...)
		slices.Sort(v.receipts)
		v.replies = v.ofTerm(v.f, v.f.Sends(Channel{n, v.leader, raftdiag.MsgAppResp}))
		v.skipUnmarkedRejections()
	}

	v.skipRejected()
	v.skipEchoes()
	for _, other := range v.t.Lanes {
		if other == v.f {
			continue
		}
		for _, mt := range []raftdiag.MessageType{raftdiag.MsgApp, raftdiag.MsgHeartbeat,
			raftdiag.MsgSnap, raftdiag.MsgAppResp, raftdiag.MsgVote} {
			for _, c := range other.receives.channels {
				if positions := other.Receives(c); c.To == n && c.Type == mt && len(positions) > 0 {
					p.Strays = append(p.Strays, Proof{other, int(positions[0])})
				}
			}
		}
	}
	v.checkVoterDown()
}

// skipRejected drops the appends up to the voter's last rejection if that is long past, since only the later ones can
// explain the stall.
func (v *voterView) skipRejected() {
	p := v.p
	if len(p.Rejects) == 0 || !v.s.Open {
		return
	}

	at := p.Rejects[len(p.Rejects)-1].I
	if countBetween(v.l.rounds[beatRound], at, v.hi) < timeoutFactor*v.pat.Rounds {
		return
	}

	v.setSends(positionsIn(v.sends, at, v.hi))
	p.Rejects = nil
	if v.f == nil {
		return
	}

	pair := v.t.Pair(Channel{v.leader, p.Node, raftdiag.MsgApp})
	v.receipts = slices.DeleteFunc(slices.Clone(v.receipts), func(i int32) bool {
		j, ok := slices.BinarySearch(pair.Receives, i)
		return ok && (pair.SendOf[j] < 0 || int(pair.Sends[pair.SendOf[j]]) < at)
	})

	from := v.f.hi
	if len(v.receipts) > 0 {
		from = int(v.receipts[0])
	}
	v.replies = positionsIn(v.replies, from, v.f.hi)
}

// catchesUpFrom returns the previous index of the last append to the voter, if that carries only
// entries that had committed without it. The leader waits for its response before it sends more.
func (v *voterView) catchesUpFrom() (raftdiag.Index, bool) {
	sends := positionsIn(v.l.Sends(Channel{v.leader, v.p.Node, raftdiag.MsgApp}), v.lo, v.hi)
	if len(sends) == 0 {
		return 0, false
	}
	i := int(sends[len(sends)-1])
	r := v.l.rec(i)
	commit, _ := v.l.CommitAt(i + 1)
	return r.index(), r.has(raftdiag.HasIndex) && uint32(r.d) > 0 && lastIndexCarried(r) <= commit
}

// snapshotOnly makes the snapshot the head if the voter's progress is in StateSnapshot, in which the leader sends no
// appends.
func (v *voterView) snapshotOnly() {
	if !v.p.Row.OK() {
		return
	}
	if row := v.p.Row.Event(); row.Progress.State != raftdiag.Snapshot {
		return
	}

	var snaps []int32
	for _, i := range v.sends {
		if v.l.rec(int(i)).mtype == raftdiag.MsgSnap {
			snaps = append(snaps, i)
		}
	}

	if len(snaps) > 0 || len(v.l.Sends(Channel{v.leader, v.p.Node, raftdiag.MsgSnap})) > 0 {
		v.sends = snaps
	}
}

// findMatchIndex determines the voter's match index as the leader knows it, from its Progress rows
// and the accepts that it received in its term. An accept that a row of a later round contradicts
// does not count, nor do those after it: the leader receives them but does not act on them.
func (v *voterView) findMatchIndex() {
	p, n := v.p, v.p.Node
	rows := positionsIn(v.l.progressRows(n), v.lo, v.hi)
	matches := make([]int32, 0, len(rows)) // rows that print the match
	for _, i := range rows {
		if v.l.rec(int(i)).has(raftdiag.HasMatch) {
			matches = append(matches, i)
		}
	}

	if len(rows) > 0 {
		p.Row = Proof{v.l, int(rows[len(rows)-1])}
	}
	if k := len(matches); k > 0 {
		p.MatchBy = Proof{v.l, int(matches[k-1])}
		p.Match = raftdiag.Index(v.l.rec(int(matches[k-1])).a)
	}

	for _, i := range matches {
		if raftdiag.Index(v.l.rec(int(i)).a) >= v.s.Index {
			p.MatchAt = int(i)
			break
		}
	}

	for _, i := range v.ofTerm(v.l, positionsIn(v.l.Receives(Channel{n, v.leader, raftdiag.MsgAppResp}), v.lo, v.hi)) {
		r := v.l.rec(int(i))
		idx := r.index()
		if !r.isAccept() || idx <= p.Match && p.MatchBy.OK() {
			if p.MatchAt < 0 && r.accepts(v.s.Index) {
				p.MatchAt = int(i)
			}
			continue
		}

		if k := len(matches); k > 0 && int(i) < int(matches[k-1]) && v.l.Rounds(int(i), int(matches[k-1])) > 0 {
			break
		}

		p.Match, p.MatchBy = idx, Proof{v.l, int(i)}
		if idx >= v.s.Index && (p.MatchAt < 0 || int(i) < p.MatchAt) {
			p.MatchAt = int(i)
		}
	}

	if k := len(matches); k > 0 {
		isAcceptedSince := raftdiag.Index(v.l.rec(int(matches[k-1])).a) < v.s.Index && p.Match >= v.s.Index
		p.IsMatchLogged = !isAcceptedSince
	}
}

func (v *voterView) setMark(g Gate, a Answer, by Proof, why string, args ...any) {
	v.p.Marks[g] = Mark{Answer: a, Proof: by, Why: fmt.Sprintf(why, args...)}
}

// noteAssumption notes that the No at a gate rests on an assumption, if the coverage is only assumed.
func (v *voterView) noteAssumption(g Gate, c Coverage, words string) {
	if m := &v.p.Marks[g]; m.Answer == No {
		m.Assumes = c.Assumption(words)
	}
}

func (v *voterView) setUnknown(g Gate, missing, why string, args ...any) {
	v.p.Marks[g] = Mark{Answer: CannotSay, Why: fmt.Sprintf(why, args...), Missing: missing}
}

// markGates sets the marks from Sent to Matched. Passing a gate implies passing the earlier ones.
func (v *voterView) markGates() {
	p, s := v.p, v.s
	_, isUncounted := v.findUncountedAccept()
	if isUncounted || v.retractsMatch() {
		p.Match = s.Index - 1
	}

	if p.MatchBy.OK() && p.Match >= s.Index {
		why := fmt.Sprintf("the leader has match index %d", p.Match)
		for g := Sent; g <= Matched; g++ {
			p.Marks[g] = Mark{Answer: Yes, Proof: p.MatchBy, Why: why}
		}
		if s.Open {
			return
		}
	}

	if !s.Open && v.l != nil {
		v.markDelayedGate()
		return
	}

	v.markMatched()
	v.markHeard()
	if isUncounted && p.Marks[Heard].Answer == CannotSay { // only a later entry is still in flight
		v.setMark(Heard, Yes, Proof{v.l, p.MatchAt}, "its acknowledgement of entry %d arrived", s.Index)
	}

	v.markAnswered()
	responseSeemsLost := p.Marks[Answered].Answer == Yes && p.Marks[Heard].Answer == No && p.Reply.OK()
	if responseSeemsLost && !v.leaderLogCoversResponse() {
		v.setUnknown(Heard, fmt.Sprintf("more of node %s's log", v.leader), "node %s's log may end before the response could arrive", v.leader)
	}

	v.markReceived()
	if v.pat.CreatedOnly && p.Reply.OK() {
		v.setMark(Received, Yes, p.Reply, "node %s created a response to it", p.Node)
	}

	v.markSent()
	v.markPausedProbe()
	v.markStrippedEntries()
	v.markMissingFields()
	v.markMissingOutcome()
	for g := Matched; g > Sent; g-- {
		if m := p.Marks[g]; m.Answer == Yes && p.Marks[g-1].Answer != Yes {
			p.Marks[g-1] = Mark{Answer: Yes, Proof: m.Proof, Why: "implied by a later stage: " + m.Why}
		}
	}
	v.markSilence()
}

// retractsMatch reports whether the voter retracts its match: it ends by repeatedly rejecting
// appends at or below an index that it had accepted.
func (v *voterView) retractsMatch() bool {
	n := 0
	for k := len(v.heard) - 1; k >= 0; k-- {
		r := v.l.rec(int(v.heard[k]))
		rejectsMatched := r.isReject() && r.has(raftdiag.HasIndex) && r.index() <= v.p.Match
		if !rejectsMatched || r.hintCovers(v.s.Index) {
			break
		}
		n++
	}
	return n >= v.pat.Rounds && v.p.Match >= v.s.Index
}

// findUncountedAccept returns an append which shows that the leader ignored an accept whose effect no Progress row shows.
// A heartbeat response triggers an append only while the match index is below the leader's last index, so such a leader
// resends the accepted entries in every round.
func (v *voterView) findUncountedAccept() (Proof, bool) {
	n := v.p.Node
	if v.l == nil || v.p.IsMatchLogged || v.p.MatchAt < 0 {
		return Proof{}, false
	}

	var accepted raftdiag.Index
	var again []int32
	answers := positionsIn(v.heard, v.p.MatchAt, v.hi)
	for _, i := range positionsIn(v.l.Sends(Channel{v.leader, n, raftdiag.MsgApp}), v.p.MatchAt, v.hi) {
		for ; len(answers) > 0 && answers[0] < i; answers = answers[1:] {
			if r := v.l.rec(int(answers[0])); !r.isReject() {
				accepted = max(accepted, r.index())
			}
		}
		if r := v.l.rec(int(i)); hasLastIndex(r) && (lastIndexCarried(r) <= accepted || r.index() < accepted) {
			again = append(again, i)
		}
	}

	beats := len(positionsIn(v.l.Sends(Channel{v.leader, n, raftdiag.MsgHeartbeat}), v.p.MatchAt, v.hi))
	if beats == 0 {
		v.p.IsResent = len(again) >= healedFactor*v.pat.Rounds && !v.mayBeatWithAppends()
		return Proof{}, false
	}

	// A log may end after its last heartbeat and before the append that follows. Too few repeats then prove nothing, but they
	// already make the match doubtful.
	v.p.IsResent = len(again) >= max(1, beats/2)
	if !v.p.IsResent || min(beats, len(again)) < v.pat.Rounds {
		return Proof{}, false
	}
	return Proof{v.l, int(again[len(again)-1])}, true
}

// mayBeatWithAppends reports whether appends with nothing new may be the leader's heartbeats, as in the Raft paper.
func (v *voterView) mayBeatWithAppends() bool {
	// A tracer omits no MsgHeartbeat, and only a Raft without a Ready loop logs the changes to its own log.
	if v.l.Tracer() != "" || v.l.kinds[raftdiag.Appended] > 0 || !v.s.Tenure.RaisedCommit() {
		return true
	}

	// A library announces each commit at once, so its appends up to the stall are never evenly spaced.
	earlier := positionsIn(v.l.Sends(Channel{v.leader, v.p.Node, raftdiag.MsgApp}), v.lo, v.s.From)
	if len(earlier) >= v.pat.Rounds && v.l.areOnTimer(append(slices.Clip(earlier), int32(v.s.From))) {
		return true
	}

	// Heartbeats also precede the stall, although writes take the place of some. A library sends such an append now and then,
	// when a heartbeat response overtakes an acknowledgement.
	const leastShare = 0.25
	before := float64(countBetween(v.l.rounds[beatRound], v.lo, v.s.From))
	during := float64(countBetween(v.l.rounds[beatRound], v.s.From, v.hi))
	keepsRate := before*v.l.elapsed(v.s.From, v.hi).Seconds() >= leastShare*during*v.l.elapsed(v.lo, v.s.From).Seconds()
	return before > 0 && keepsRate
}

// areOnTimer reports whether no two of several lines are closer than half of their mean interval.
func (l *Lane) areOnTimer(positions []int32) bool {
	at := func(k int) int64 { return l.rec(int(positions[k])).time }
	last := len(positions) - 1
	for k := range last {
		if 2*int64(last)*(at(k+1)-at(k)) <= at(last)-at(0) {
			return false
		}
	}
	return last > 0
}

func (v *voterView) markMatched() {
	p, s := v.p, v.s
	switch again, isUncounted := v.findUncountedAccept(); {
	case isUncounted:
		v.setMark(Matched, No, again,
			"the leader keeps resending entries that node %s has accepted, so its match index is below entry %d", p.Node, s.Index)
	case !p.Row.OK() && v.endsWithUnindexedAccept():
		v.setUnknown(Matched, "the index of each received MsgAppResp",
			"node %s accepts appends, and the logs do not show up to which index", p.Node)
	case p.MatchBy.OK():
		v.setMark(Matched, No, p.MatchBy, "the match index is %d, below entry %d", p.Match, s.Index)
	case v.l == nil:
		v.setUnknown(Matched, fmt.Sprintf("node %s's log", v.leader), "the leader's log was not provided")
	case v.l.Coverage(In, raftdiag.MsgAppResp, v.pat) == NotLogged:
		v.setUnknown(Matched, fmt.Sprintf("lines of node %s that show received MsgAppResp", v.leader),
			"node %s's log shows neither responses nor Progress", v.leader)
	default:
		v.setMark(Matched, No, Proof{}, "no response that the leader received raises its match index to entry %d", s.Index)
	}
}

// markIfLogLoss reports whether log loss between lo and hi could explain n missing lines. If so, it marks g as unknown.
func (v *voterView) markIfLogLoss(g Gate, l *Lane, lo, hi, n int, why string) bool {
	if l.IsOfCalls() || n >= v.t.Chance(l, lo, hi) {
		return false
	}
	v.setUnknown(g, fmt.Sprintf("the lines missing from node %s's log", l.Node),
		"so many lines are known to be missing from node %s's log %s", l.Node, why)
	return true
}

// leaderPatienceExpired reports whether the leader's lane continues for its patience after the head was
// sent.
func (v *voterView) leaderPatienceExpired() bool {
	if v.pat.Complete && v.hi == v.l.hi {
		return true
	}
	from := v.s.From
	if len(v.sends) > 0 {
		from = int(v.sends[0])
	}
	return v.patienceExpired(v.l, from, v.hi)
}

// patienceExpired reports whether the patience ran out between positions i and j of l.
func (v *voterView) patienceExpired(l *Lane, i, j int) bool {
	if l.HasRounds() || len(l.busy) > 0 {
		return l.Waits(i, j) >= v.pat.Rounds
	}
	return l.elapsed(i, j) >= v.pat.Clock
}
