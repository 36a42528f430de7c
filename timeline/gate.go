package timeline

import (
	"fmt"
	"slices"
	"sort"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/errclass"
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

// An Answer is yes, no, or that the log does not tell.
type Answer uint8

// The answers.
const (
	CannotSay Answer = iota
	Yes
	No
)

// A Mark is whether an entry passed a gate, and what shows it.
type Mark struct {
	Answer  Answer
	Proof   Proof  // an event that shows it, if one does
	Why     string // what the proof says, or why nothing is known
	Missing string // for CannotSay: the line or the log that would tell
	Late    bool   // for No: passed in the end, after a long wait
	Assumes string // for No: what the program must log for it to hold; empty if the lines prove it
}

// A Place is how far a stuck entry came with one voter.
type Place struct {
	Node   raftdiag.NodeID
	Leader bool
	Lane   *Lane // nil if the voter's log is missing
	Marks  [NumGates]Mark
	Stop   Gate // the first gate from Sent to Matched without a yes, or Committed if all have one

	MatchAt  int            // the leader's place from which on the match is known to cover the entry; -1 if it does not
	Match    raftdiag.Index // what the leader knows to be in the voter's log
	MatchBy  Proof
	Head     Proof // the oldest append above the match, on the leader
	HeadLast raftdiag.Index
	Attempts int     // appends that cover the head
	Row      Proof   // the leader's newest Progress row for the voter
	Receipt  Proof   // the voter's receipt of the head
	Reply    Proof   // the voter's answer
	Rejects  []Proof // rejections that the leader heard while the entry waited
	Failures []Proof // what the leader's transport said about the voter
	Strays   []Proof // the voter's messages that arrived elsewhere
	OnWay    bool    // what was late was late on the way: it arrived, and was answered at once
	Quiet    Proof   // its log's last line, where the log ends without a word while the leader goes on; only that is known
	Asleep   Proof   // its log's last line before it stood still, with the append on its way
	Refused  bool    // its address refuses, and no log tells a dead process from a wrong port
	Down     Proof   // shows that the voter's process is gone
	DownWhy  string
	Emptied  Proof // its receipt of an append whose entries were lost on the way
}

// Place follows the stuck entry with one voter.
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
	// Without a row for itself the leader's log tells.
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
	// Nothing speaks against it: a leader stores what it proposes.
	p.Marks[Matched] = Mark{Answer: Yes, Why: "nothing in its log suggests that its own append failed"}
	p.Stop = Committed
}

// A voterView is one voter's lane beside the leader's.
type voterView struct {
	t      *Timeline
	s      *Stall
	p      *Place
	pat    Patience
	l, f   *Lane // the leader's and the voter's; either may be nil
	term   raftdiag.Term
	leader raftdiag.NodeID

	sends    []int32 // of appends and snapshots above the match, on the leader
	receipts []int32 // of the same, on the voter
	replies  []int32 // accepts and rejects by the voter in the leader's term
	heard    []int32 // on the leader
	heardAt  int     // place of the first accept that covers the head, -1
	lo, hi   int     // the leader's places that count

	beats map[raftdiag.Index]int // cached by acksHeartbeat
}

func (v *voterView) channel(from, to raftdiag.NodeID, mt raftdiag.MessageType) Channel {
	return Channel{from, to, mt}
}

// placesBetween returns the places from lo up to hi.
func placesBetween(places []int32, lo, hi int) []int32 {
	a := sort.Search(len(places), func(k int) bool { return int(places[k]) >= lo })
	b := sort.Search(len(places), func(k int) bool { return int(places[k]) >= hi })
	return places[a:max(a, b)]
}

// ofTerm keeps the messages of the leader's term; a term that was not printed
// may be it.
func (v *voterView) ofTerm(l *Lane, places []int32) []int32 {
	mine := func(i int32) bool {
		r := l.rec(int(i))
		return !r.has(raftdiag.HasTerm) || raftdiag.Term(r.a>>32) == v.term
	}
	n := slices.IndexFunc(places, func(i int32) bool { return !mine(i) })
	if n < 0 {
		return slices.Clip(places) // as nearly always
	}
	out := append(make([]int32, 0, len(places)), places[:n]...)
	for _, i := range places[n:] {
		if mine(i) {
			out = append(out, i)
		}
	}
	return out
}

// lastIndexCarried returns the last index that an append or a snapshot carries.
func lastIndexCarried(r *record) raftdiag.Index {
	if r.mtype == raftdiag.MsgSnap && r.has(raftdiag.HasSnapshot) {
		return raftdiag.Index(uint32(r.d))
	}
	return raftdiag.Index(r.b) + raftdiag.Index(uint32(r.d))
}

// saysReach reports whether the line prints how far the message reaches.
func saysReach(r *record) bool {
	return r.has(raftdiag.HasIndex) || r.mtype == raftdiag.MsgSnap && r.has(raftdiag.HasSnapshot)
}

// collectMessages collects what both lanes show about the entry.
func (v *voterView) collectMessages() {
	p, s := v.p, v.s
	n := p.Node
	v.heardAt = -1
	if v.l != nil {
		v.lo, v.hi = s.Tenure.Begin, s.To
		v.findMatchIndex()
		base := p.Match
		if answers := v.l.receives.placesOf(v.channel(n, v.leader, raftdiag.MsgAppResp)); !p.MatchBy.OK() &&
			(v.l.Prints(In, raftdiag.MsgAppResp) == 0 || len(placesBetween(answers, v.lo, v.hi)) > 0) {
			base = s.Commit // else it never answered, and the first append is its head
			if prev, ok := v.catchesUpFrom(); ok && len(answers) == 0 {
				base = prev
			}
		}
		for _, mt := range []raftdiag.MessageType{raftdiag.MsgApp, raftdiag.MsgSnap} {
			sends := v.ofTerm(v.l, placesBetween(v.l.sends.placesOf(v.channel(v.leader, n, mt)), v.lo, v.hi))
			v.sends = slices.Grow(v.sends, len(sends))
			for _, i := range sends {
				if r := v.l.rec(int(i)); !saysReach(r) || lastIndexCarried(r) > base {
					v.sends = append(v.sends, i)
				}
			}
		}
		slices.Sort(v.sends)
		v.snapshotOnly()
		if len(v.sends) > 0 {
			p.Head = Proof{v.l, int(v.sends[0])}
			p.HeadLast = lastIndexCarried(v.l.rec(int(v.sends[0])))
			p.Attempts = len(v.sends)
		}
		v.heard = v.ofTerm(v.l, placesBetween(v.l.receives.placesOf(v.channel(n, v.leader, raftdiag.MsgAppResp)), v.lo, v.hi))
		for _, i := range placesBetween(v.l.failures[n], v.lo, v.hi) {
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
			receipts := v.ofTerm(v.f, v.f.receives.placesOf(v.channel(v.leader, n, mt)))
			v.receipts = slices.Grow(v.receipts, len(receipts))
			for _, i := range receipts {
				if r := v.f.rec(int(i)); saysReach(r) && lastIndexCarried(r) >= p.HeadLast {
					v.receipts = append(v.receipts, i)
				}
			}
		}
		slices.Sort(v.receipts)
		v.replies = v.ofTerm(v.f, v.f.sends.placesOf(v.channel(n, v.leader, raftdiag.MsgAppResp)))
	}
	v.skipRejected()
	for _, other := range v.t.Lanes {
		if other == v.f {
			continue
		}
		for _, mt := range []raftdiag.MessageType{raftdiag.MsgApp, raftdiag.MsgHeartbeat,
			raftdiag.MsgSnap, raftdiag.MsgAppResp, raftdiag.MsgVote} {
			for _, c := range other.receives.channels {
				if places := other.receives.placesOf(c); c.To == n && c.Type == mt && len(places) > 0 {
					p.Strays = append(p.Strays, Proof{other, int(places[0])})
				}
			}
		}
	}
	v.checkVoterDown()
}

// skipRejected leaves out the appends up to the voter's last rejection, if that is long past.
// The question is what became of the later ones.
func (v *voterView) skipRejected() {
	p := v.p
	if len(p.Rejects) == 0 || !v.s.Open {
		return
	}
	at := p.Rejects[len(p.Rejects)-1].I
	if countBetween(v.l.rounds[beatRound], at, v.hi) < timeoutFactor*v.pat.Rounds {
		return
	}
	v.sends, p.Rejects, p.Head = placesBetween(v.sends, at, v.hi), nil, Proof{}
	if p.Attempts = len(v.sends); len(v.sends) > 0 {
		p.Head = Proof{v.l, int(v.sends[0])}
	}
	if v.f == nil {
		return
	}
	pair := v.t.Pair(v.channel(v.leader, p.Node, raftdiag.MsgApp))
	v.receipts = slices.DeleteFunc(slices.Clone(v.receipts), func(i int32) bool {
		j, ok := slices.BinarySearch(pair.Receives, i)
		return ok && (pair.SendOf[j] < 0 || int(pair.Sends[pair.SendOf[j]]) < at)
	})
	from := v.f.hi
	if len(v.receipts) > 0 {
		from = int(v.receipts[0])
	}
	v.replies = placesBetween(v.replies, from, v.f.hi)
}

// catchesUpFrom returns the previous index of the last append to the voter, if that carries only
// entries that had committed without it. The leader waits for its response before it sends more.
func (v *voterView) catchesUpFrom() (raftdiag.Index, bool) {
	sends := placesBetween(v.l.sends.placesOf(v.channel(v.leader, v.p.Node, raftdiag.MsgApp)), v.lo, v.hi)
	if len(sends) == 0 {
		return 0, false
	}
	i := int(sends[len(sends)-1])
	r := v.l.rec(i)
	commit, _ := v.l.CommitAt(i + 1)
	return raftdiag.Index(r.b), r.has(raftdiag.HasIndex) && uint32(r.d) > 0 && lastIndexCarried(r) <= commit
}

// snapshotOnly makes the snapshot the head where the leader has given up on
// appends: the voter's progress is in Snapshot.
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
	if len(snaps) > 0 || len(v.l.sends.placesOf(v.channel(v.leader, v.p.Node, raftdiag.MsgSnap))) > 0 {
		v.sends = snaps
	}
}

// findMatchIndex determines the voter's match index as the leader knows it, from its Progress rows
// and the accepts that it received in its term. An accept that a row of a later round contradicts
// does not count, nor do those after it: the leader receives them but does not act on them.
func (v *voterView) findMatchIndex() {
	p, n := v.p, v.p.Node
	rows := placesBetween(v.l.progressRows(n), v.lo, v.hi)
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
	for _, i := range v.ofTerm(v.l, placesBetween(v.l.receives.placesOf(v.channel(n, v.leader, raftdiag.MsgAppResp)), v.lo, v.hi)) {
		r := v.l.rec(int(i))
		idx := raftdiag.Index(r.b)
		if r.isReject() || !r.has(raftdiag.HasIndex) || idx <= p.Match && p.MatchBy.OK() {
			if p.MatchAt < 0 && !r.isReject() && r.has(raftdiag.HasIndex) && idx >= v.s.Index {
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
	if _, ok := v.findUncountedAccept(); ok || v.retractsMatch() {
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
		v.judgeHealed()
		return
	}
	v.judgeMatched()
	v.judgeHeard()
	v.judgeAnswered()
	if p.Marks[Answered].Answer == Yes && p.Marks[Heard].Answer == No && p.Reply.OK() && !v.answerCovered() {
		v.setUnknown(Heard, fmt.Sprintf("more of node %s's log", v.leader), "node %s's log may end before the response could arrive", v.leader)
	}
	v.judgeReceived()
	v.judgeSent()
	v.judgePausedProbe()
	v.judgeEmptied()
	for g := Matched; g > Sent; g-- {
		if m := p.Marks[g]; m.Answer == Yes && p.Marks[g-1].Answer != Yes {
			p.Marks[g-1] = Mark{Answer: Yes, Proof: m.Proof, Why: "implied by a later stage: " + m.Why}
		}
	}
}

// retractsMatch reports whether the voter retracts its match: it ends by repeatedly rejecting
// appends at or below an index that it had accepted.
func (v *voterView) retractsMatch() bool {
	n := 0
	for k := len(v.heard) - 1; k >= 0; k-- {
		r := v.l.rec(int(v.heard[k]))
		if !r.isReject() || !r.has(raftdiag.HasIndex) || raftdiag.Index(r.b) > v.p.Match ||
			r.has(raftdiag.HasHint) && raftdiag.Index(uint32(r.d)) >= v.s.Index {
			break
		}
		n++
	}
	return n >= v.pat.Rounds && v.p.Match >= v.s.Index
}

// findUncountedAccept returns an append by which a leader without Progress rows shows
// that it has not counted the voter's accept of the entry. A leader answers a heartbeat's
// response with an append only while the voter's match is below its last index, so it
// sends, round after round, what the voter has accepted.
func (v *voterView) findUncountedAccept() (Proof, bool) {
	n := v.p.Node
	if v.l == nil || v.p.Row.OK() || v.p.MatchAt < 0 {
		return Proof{}, false
	}
	var accepted raftdiag.Index
	var again []int32
	answers := placesBetween(v.heard, v.p.MatchAt, v.hi)
	for _, i := range placesBetween(v.l.sends.placesOf(v.channel(v.leader, n, raftdiag.MsgApp)), v.p.MatchAt, v.hi) {
		for ; len(answers) > 0 && answers[0] < i; answers = answers[1:] {
			if r := v.l.rec(int(answers[0])); !r.isReject() {
				accepted = max(accepted, raftdiag.Index(r.b))
			}
		}
		if r := v.l.rec(int(i)); saysReach(r) && (lastIndexCarried(r) <= accepted || raftdiag.Index(r.b) < accepted) {
			again = append(again, i)
		}
	}
	beats := len(placesBetween(v.l.sends.placesOf(v.channel(v.leader, n, raftdiag.MsgHeartbeat)), v.p.MatchAt, v.hi))
	if beats < v.pat.Rounds || len(again) < max(v.pat.Rounds, beats/2) {
		return Proof{}, false
	}
	return Proof{v.l, int(again[len(again)-1])}, true
}

func (v *voterView) judgeMatched() {
	p, s := v.p, v.s
	switch again, isUncounted := v.findUncountedAccept(); {
	case isUncounted:
		v.setMark(Matched, No, again,
			"the leader keeps resending entries that node %s has accepted, so its match index is below entry %d", p.Node, s.Index)
	case p.MatchBy.OK():
		v.setMark(Matched, No, p.MatchBy, "the match index is %d, below entry %d", p.Match, s.Index)
	case v.l == nil:
		v.setUnknown(Matched, fmt.Sprintf("node %s's log", v.leader), "the leader's log was not provided")
	default:
		v.setMark(Matched, No, Proof{}, "no response that the leader received raises its match index to entry %d", s.Index)
	}
}

// judgeHeard looks for the answer on the leader.
func (v *voterView) judgeHeard() {
	p := v.p
	if v.l == nil {
		v.setUnknown(Heard, fmt.Sprintf("node %s's log", v.leader), "the leader's log was not provided")
		return
	}
	for k := len(v.heard) - 1; k >= 0; k-- {
		i := int(v.heard[k])
		r := v.l.rec(i)
		if !r.isReject() && r.has(raftdiag.HasIndex) && raftdiag.Index(r.b) >= p.HeadLast {
			v.setMark(Heard, Yes, Proof{v.l, i}, "its acknowledgement of index %d arrived", r.b)
			return
		}
	}
	if k := len(p.Rejects); k > 0 && (len(v.sends) == 0 || p.Rejects[k-1].I > int(v.sends[0])) {
		v.setMark(Heard, Yes, p.Rejects[k-1], "its rejection arrived")
		return
	}
	// An answer that is no reject and brings nothing new, heard after the head
	// went out, over and over.
	if n := v.staleAnswers(); len(n) >= v.pat.Rounds && (!v.answersIt() || v.areAltered(n)) &&
		v.patienceExpired(v.l, n[0].I, n[len(n)-1].I+1) {
		v.setMark(Heard, Yes, n[len(n)-1], "%d responses arrived, none of which covers it", len(n))
		return
	}
	coverage := v.l.Coverage(In, raftdiag.MsgAppResp, v.pat)
	switch {
	case coverage == NotLogged:
		v.setUnknown(Heard, fmt.Sprintf("lines of node %s that show received MsgAppResp", v.leader),
			"node %s's log shows no received MsgAppResp at all", v.leader)
	case !v.leaderOutwaited():
		v.setUnknown(Heard, fmt.Sprintf("more of node %s's log", v.leader), "the leader's log ends too soon after the append")
	case v.byChance(Heard, v.l, v.s.From, v.hi, v.countExpectedResponses(), "that the response may be among them"):
	default:
		v.setMark(Heard, No, Proof{}, "no response to it from node %s arrived", p.Node)
		v.noteAssumption(Heard, coverage, AssumesMessage(In, raftdiag.MsgAppResp))
	}
}

// byChance reports whether a lane lacks so many lines between two places that n
// more of them that are not there prove nothing, and says so at the gate.
func (v *voterView) byChance(g Gate, l *Lane, lo, hi, n int, why string) bool {
	if n >= v.t.Chance(l, lo, hi) {
		return false
	}
	v.setUnknown(g, fmt.Sprintf("the lines missing from node %s's log", l.Node),
		"so many lines are known to be missing from node %s's log %s", l.Node, why)
	return true
}

// countExpectedResponses counts the voter's responses that the leader's log should show: those for
// the head in the voter's log or, without them, the appends.
func (v *voterView) countExpectedResponses() int {
	n := 0
	for _, i := range v.replies {
		if r := v.f.rec(int(i)); (len(v.receipts) == 0 || i > v.receipts[0]) &&
			(r.isReject() || !r.has(raftdiag.HasIndex) || raftdiag.Index(r.b) >= v.p.HeadLast) {
			n++
		}
	}
	return max(n, len(v.sends), 1)
}

// answerCovered reports whether the leader's lane goes on for its patience after
// the voter's first answer: something that the voter sent later was heard, or
// the voter heard what the leader sent that much later, or the answer followed
// an append at once that was sent that long ago.
func (v *voterView) answerCovered() bool {
	if v.pat.Complete || v.pat.Whole {
		return true
	}
	n := v.p.Node
	first := v.p.Reply.I
	for _, i := range v.replies {
		r := v.f.rec(int(i))
		if len(v.receipts) > 0 && i > v.receipts[0] && (r.isReject() || !r.has(raftdiag.HasIndex) || raftdiag.Index(r.b) >= v.p.HeadLast) {
			first = int(i)
			break
		}
	}
	later := 0 // what the voter heard after its answer
	for _, c := range v.f.sends.channels {
		if c.From != n || c.To != v.leader {
			continue
		}
		p := v.t.Pair(c)
		for k := len(p.Sends) - 1; k >= 0 && int(p.Sends[k]) > first; k-- {
			if p.ReceiveOf[k] >= 0 {
				return true
			}
		}
	}
	for _, c := range v.f.receives.channels {
		if c.From == v.leader && c.To == n {
			later += len(placesBetween(v.f.receives.placesOf(c), first+1, v.f.hi))
		}
	}
	if later >= v.pat.Rounds && v.f.Rounds(first, v.f.hi) >= v.pat.Rounds {
		return v.sentLater(first)
	}
	if len(v.receipts) == 0 || v.patienceExpired(v.f, int(v.receipts[0]), first) {
		return false
	}
	p := v.t.Pair(v.channel(v.leader, n, raftdiag.MsgApp))
	j, ok := slices.BinarySearch(p.Receives, v.receipts[0])
	if !ok || p.SendOf[j] < 0 {
		return false
	}
	send := int(p.Sends[p.SendOf[j]])
	if p.Vague(int(p.SendOf[j])) {
		// One of the equal sends; the latest that it can be has as many behind it
		// as the voter received after it.
		k := len(p.Sends) - (len(p.Receives) - j)
		send = int(p.Sends[max(k, 0)])
	}
	return v.patienceExpired(v.l, send, v.hi)
}

// sentLater reports whether the leader's lane holds, after the head, as many
// messages as patience has rounds that the voter received behind a place.
func (v *voterView) sentLater(place int) bool {
	found := 0
	for _, c := range v.l.sends.channels {
		if c.From != v.leader || c.To != v.p.Node {
			continue
		}
		p := v.t.Pair(c)
		for k := len(p.Sends) - 1; k >= 0; k-- {
			if j := p.ReceiveOf[k]; j >= 0 && int(p.Receives[j]) > place {
				found++
			}
		}
	}
	return found >= v.pat.Rounds
}

// answersIt reports whether the voter's own log shows an accept that covers the
// head: then those that the leader hears belong to older appends.
func (v *voterView) answersIt() bool {
	for _, i := range v.replies {
		if r := v.f.rec(int(i)); !r.isReject() && r.has(raftdiag.HasIndex) &&
			raftdiag.Index(r.b) >= v.p.HeadLast && v.f.handOver(int(i), v.pat) != No {
			return true
		}
	}
	return false
}

// areAltered reports whether some like responses that the leader received have an index that the voter never sent.
func (v *voterView) areAltered(received []Proof) bool {
	index := v.l.rec(received[0].I).b
	return v.f.BeginsWithBoot() && !slices.ContainsFunc(v.replies, func(i int32) bool { return v.f.rec(int(i)).b == index })
}

// acksHeartbeat reports whether an accept of this index is the right response to empty appends
// that the leader keeps sending beside the head, as a Raft does that has no MsgHeartbeat.
func (v *voterView) acksHeartbeat(index raftdiag.Index) bool {
	if v.l == nil || len(v.sends) == 0 || v.l.Prints(Out, raftdiag.MsgHeartbeat) > 0 {
		return false
	}
	if v.beats == nil {
		v.beats = map[raftdiag.Index]int{}
		for _, i := range placesBetween(v.l.sends.placesOf(v.channel(v.leader, v.p.Node, raftdiag.MsgApp)), int(v.sends[0]), v.hi) {
			if r := v.l.rec(int(i)); r.has(raftdiag.HasEntries) && uint32(r.d) == 0 {
				v.beats[raftdiag.Index(r.b)]++
			}
		}
	}
	return v.beats[index] > 0
}

// staleAnswers are accepts, heard after the head was sent, that cover less than
// it or have another term, and do not grow: answers to older appends, which are
// still on their way, do.
func (v *voterView) staleAnswers() []Proof {
	var out []Proof
	if len(v.sends) == 0 {
		return nil
	}
	var top raftdiag.Index
	for _, i := range placesBetween(v.l.receives.placesOf(v.channel(v.p.Node, v.leader, raftdiag.MsgAppResp)), int(v.sends[0]), v.hi) {
		r := v.l.rec(int(i))
		if r.isReject() || !r.has(raftdiag.HasIndex) || v.acksHeartbeat(raftdiag.Index(r.b)) {
			continue
		}
		if idx := raftdiag.Index(r.b); idx > top {
			top, out = idx, out[:0]
		}
		if raftdiag.Index(r.b) < v.p.HeadLast || r.has(raftdiag.HasTerm) && raftdiag.Term(r.a>>32) < v.term {
			out = append(out, Proof{v.l, int(i)})
		}
	}
	return out
}

// leaderOutwaited reports whether the leader's lane continues for its patience after the head was
// sent.
func (v *voterView) leaderOutwaited() bool {
	if v.pat.Complete && v.hi == v.l.hi {
		return true
	}
	from := v.s.From
	if len(v.sends) > 0 {
		from = int(v.sends[0])
	}
	return v.patienceExpired(v.l, from, v.hi)
}

// patienceExpired reports whether patience ran out in a lane between two places.
func (v *voterView) patienceExpired(l *Lane, i, j int) bool {
	if l.HasRounds() || len(l.busy) > 0 {
		return l.Waits(i, j) >= v.pat.Rounds
	}
	return l.elapsed(i, j) >= v.pat.Clock
}

// checkVoterDown looks for evidence that the voter's process is down, and was down while the entry
// waited.
func (v *voterView) checkVoterDown() {
	if by, why := v.t.DownProof(v.p.Node, v.pat); by.OK() && !v.aliveMeanwhile() {
		v.p.Down, v.p.DownWhy = by, why
	}
}

// aliveMeanwhile reports whether the voter's process ran for its patience after
// the entry was there: its own log goes on that long after it got it, the leader
// hears it that late, or it hears what the leader sent that late.
func (v *voterView) aliveMeanwhile() bool {
	n := v.p.Node
	if got := v.firstPlaceWithEntry(); got >= 0 && v.patienceExpired(v.f, got, v.f.hi) {
		return true
	}
	if v.l != nil {
		for c, places := range v.l.receives.all() {
			if c.From != n {
				continue
			}
			if late := placesBetween(places, v.s.From, v.hi); len(late) > 0 && v.patienceExpired(v.l, v.s.From, int(late[len(late)-1])) {
				return true
			}
		}
		if v.f != nil {
			for _, c := range v.l.sends.channels {
				if c.To != n || c.Type != raftdiag.MsgHeartbeat && c.Type != raftdiag.MsgApp {
					continue
				}
				p := v.t.Pair(c)
				// In order, the last of so many receives is of no earlier send, where the
				// lane has all sends; a few lines may be missing.
				if n := min(len(p.Receives), len(p.Sends)) - 2*v.pat.Rounds; n > 0 && v.l.BeginsWithBoot() &&
					!slices.Contains(p.Twice, true) && !slices.Contains(p.SendOf, -1) &&
					int(p.Sends[n-1]) > v.s.From && v.patienceExpired(v.l, v.s.From, int(p.Sends[n-1])) {
					return true
				}
				for k := len(p.Sends) - 1; k >= 0 && int(p.Sends[k]) > v.s.From; k-- {
					if p.ReceiveOf[k] >= 0 && !p.Vague(k) {
						if v.patienceExpired(v.l, v.s.From, int(p.Sends[k])) {
							return true
						}
						break
					}
				}
			}
		}
	}
	return false
}

// firstPlaceWithEntry returns the first place at which the voter's lane receives or accepts the
// entry, or -1.
func (v *voterView) firstPlaceWithEntry() int {
	if v.f == nil {
		return -1
	}
	if len(v.receipts) > 0 {
		return int(v.receipts[0])
	}
	for _, i := range v.replies {
		if r := v.f.rec(int(i)); !r.isReject() && r.has(raftdiag.HasIndex) && raftdiag.Index(r.b) >= v.s.Index {
			return int(i)
		}
	}
	return -1
}

// Refused reports whether a transport error says that nobody listens.
func Refused(text string) bool {
	return errclass.Trouble(text) == raftdiag.Refused
}

// endsRefused reports whether the newest of some transport errors that gives a reason
// is a refusal. A program often logs the reason once for each attempt to connect, and
// "failed to connect: transport error" for each message.
func (l *Lane) endsRefused(failures []int32) bool {
	for _, i := range slices.Backward(failures) {
		if text := l.Event(int(i)).Text; errclass.Of(text).InTransport != "" {
			return Refused(text)
		}
	}
	return false
}
