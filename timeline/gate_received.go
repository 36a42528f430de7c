package timeline

import (
	"fmt"
	"slices"

	"github.com/raftdiag/raftdiag"
)

// markReceived looks for the append in the voter's lane.
func (v *voterView) markReceived() {
	p := v.p
	if v.f == nil {
		if !v.checkUndeliverable() {
			v.setUnknown(Received, fmt.Sprintf("node %s's log", p.Node), "node %s's log was not provided", p.Node)
		}
		return
	}

	if len(v.receipts) > 0 {
		p.Receipt = Proof{v.f, int(v.receipts[0])}
		if v.isDeliveredTooLate() {
			v.setMark(Received, No, p.Head,
				"the leader's messages did not arrive for long enough to count as a stall; when delivery resumes, node %s is in a later term", p.Node)
			return
		}
		v.setMark(Received, Yes, p.Receipt, "node %s received it", p.Node)
		return
	}

	if w, ok := v.findLogGrowth(); ok {
		v.setMark(Received, Yes, w, "node %s's log grew to cover it", p.Node)
		return
	}
	if v.checkUndeliverable() {
		return
	}
	if v.l != nil && len(v.sends) == 0 {
		v.setUnknown(Received, "", "it is unknown whether it was sent")
		return
	}

	coverage := v.f.Coverage(In, raftdiag.MsgApp, v.pat)
	switch why, ok := v.voterCovers(); {
	case coverage == NotLogged:
		v.setUnknown(Received, fmt.Sprintf("lines of node %s that show received MsgApp", p.Node),
			"node %s's log shows no received MsgApp at all", p.Node)
	case v.hasAppendsWithoutIndex():
		v.setUnknown(Received, fmt.Sprintf("the index in node %s's Received lines", p.Node),
			"node %s received appends, but its log does not show their index", p.Node)
	case !ok:
		v.setUnknown(Received, fmt.Sprintf("more of node %s's log", p.Node), "%s", why)
		if v.l != nil && v.leaderPatienceExpired() && !v.f.endsWithExit() {
			p.Quiet = Proof{v.f, v.f.hi - 1}
		}
	case v.markIfReceiptLost():
	default:
		v.setMark(Received, No, v.lastFrom(), "node %s's log continues without showing the append", p.Node)
		v.noteAssumption(Received, coverage, AssumesMessage(In, raftdiag.MsgApp))
	}
}

// isDeliveredTooLate reports whether the first delivered append was sent after the patience expired and reached a voter in a later
// term. The cause is then the lost messages, and the voter's silence is only a consequence.
func (v *voterView) isDeliveredTooLate() bool {
	if v.l == nil || len(v.sends) == 0 || !v.isStaleAppend(int(v.receipts[0])) {
		return false
	}

	p := v.t.Pair(Channel{v.leader, v.p.Node, raftdiag.MsgApp})
	j, ok := slices.BinarySearch(p.Receives, v.receipts[0])
	if !ok || p.SendOf[j] < 0 || p.Vague(int(p.SendOf[j])) {
		return false
	}

	first := int(v.sends[0])
	return v.patienceExpired(v.l, first, int(p.Sends[p.SendOf[j]])) &&
		v.countLost(v.leader, v.p.Node, int(p.Sends[p.SendOf[j]])) >= v.pat.Rounds
}

// markIfReceiptLost reports whether log loss on the voter could explain the missing receipts, and marks the gate if so.
// Undelivered heartbeats that follow the head count as missing receipts too.
func (v *voterView) markIfReceiptLost() bool {
	if v.l == nil || len(v.sends) == 0 {
		return false
	}

	head := int(v.sends[0])
	lo, hi := v.t.expectedReceiveRange(v.leader, v.p.Node, head, head)
	n := len(v.sends)
	beats := v.t.Pair(Channel{v.leader, v.p.Node, raftdiag.MsgHeartbeat})
	lost := 0

	for k, i := range beats.Sends {
		if int(i) < head || int(i) >= v.hi {
			continue
		}
		if beats.ReceiveOf[k] >= 0 {
			break
		}
		lost++
	}
	return v.markIfLogLoss(Received, v.f, lo, hi, n+lost, "that its arrival may be among them")
}

// hasAppendsWithoutIndex reports whether the voter received appends of the term without an
// index.
func (v *voterView) hasAppendsWithoutIndex() bool {
	for _, i := range v.ofTerm(v.f, v.f.Receives(Channel{v.leader, v.p.Node, raftdiag.MsgApp})) {
		if !v.f.rec(int(i)).has(raftdiag.HasIndex) {
			return true
		}
	}
	return false
}

// findLogGrowth finds a row that shows the voter's log grown past the head within the leader's
// term.
func (v *voterView) findLogGrowth() (Proof, bool) {
	begin := -1
	for _, r := range v.f.roles {
		if r.Term == v.term {
			begin = int(r.At)
			break
		}
	}

	if begin < 0 {
		return Proof{}, false
	}

	before, _ := v.f.LastAt(begin)
	for _, s := range v.f.lasts {
		if int(s.At) >= begin && s.Value >= v.p.HeadLast && before < v.p.HeadLast && !slices.Contains(v.unmarked, s.At) {
			if role, ok := v.f.RoleAt(int(s.At) + 1); ok && role.Term == v.term && role.Role != raftdiag.Leader {
				return Proof{v.f, int(s.At)}, true
			}
		}
	}
	return Proof{}, false
}

// checkUndeliverable looks for a transport error on the leader with no later sign of life from the
// voter, and for the append arriving at another node.
func (v *voterView) checkUndeliverable() bool {
	p := v.p
	if v.l == nil || len(v.sends) == 0 {
		return false
	}

	head := int(v.sends[0])
	for _, s := range p.Strays {
		if e := s.Event(); e.From == v.leader {
			v.setMark(Received, No, s, "node %s received a message addressed to node %s", s.Lane.Node, p.Node)
			return true
		}
	}

	var after []Proof
	for _, fail := range p.Failures {
		if fail.I > head {
			after = append(after, fail)
		}
	}

	if len(after) == 0 {
		return false
	}

	// A response after the last failure shows that the link has recovered.
	lastFail := after[len(after)-1].I
	for _, mt := range []raftdiag.MessageType{raftdiag.MsgAppResp, raftdiag.MsgHeartbeatResp} {
		if positions := v.l.Receives(Channel{p.Node, v.leader, mt}); len(positionsIn(positions, lastFail, v.hi)) > 0 {
			return false
		}
	}

	e := after[0].Event()
	v.setMark(Received, No, after[0], "the transport reports: %s", e.Text)
	p.Refused = v.l.endsRefused(positionsIn(v.l.failures[p.Node], head, v.hi))
	if p.Refused && v.f != nil {
		isAlive := v.t.outlivesPeers(v.f, p.Node, v.pat) || v.aliveMeanwhile() || v.t.reachesLaterTerm(after[0], p.Node)
		p.Refused = !isAlive
	}
	return true
}

// lastFrom is the voter's last message from the leader in its term, or its
// last event.
func (v *voterView) lastFrom() Proof {
	i := v.lastHeard()
	if i < 0 {
		i = v.f.hi - 1
	}
	return Proof{v.f, i}
}

func (v *voterView) lastHeard() int {
	at := -1
	for _, mt := range []raftdiag.MessageType{raftdiag.MsgApp, raftdiag.MsgHeartbeat, raftdiag.MsgSnap} {
		positions := v.ofTerm(v.f, v.f.Receives(Channel{v.leader, v.p.Node, mt}))
		if len(positions) > 0 {
			at = max(at, int(positions[len(positions)-1]))
		}
	}
	return at
}

// voterCovers reports whether the voter's log spans the time at which the head would have arrived. If not, it returns the
// reason.
func (v *voterView) voterCovers() (string, bool) {
	n := v.p.Node
	if v.l == nil {
		return fmt.Sprintf("node %s's log was not provided", v.leader), false
	}
	if !v.leaderPatienceExpired() {
		return "the leader's log ends too soon after the append", false
	}
	if !v.beginsBefore() {
		return fmt.Sprintf("node %s's log may begin after the append", n), false
	}

	if v.f.IsOfCalls() && v.f.End().Time() < (Proof{v.l, int(v.sends[0])}).Time() {
		return fmt.Sprintf("node %s's trace ends before the append", n), false
	}

	bothOutlastTerm := v.f.Term() > v.term && len(v.f.Incarnations) == 1 && v.l.Term() > v.term
	if v.pat.Complete || v.pat.Whole || bothOutlastTerm {
		return "", true
	}

	// Count the delivered heartbeats that were sent after the head, including empty appends used as heartbeats.
	later := 0
	for _, mt := range [...]raftdiag.MessageType{raftdiag.MsgHeartbeat, raftdiag.MsgApp} {
		pr := v.t.Pair(Channel{v.leader, n, mt})
		for j, k := range pr.SendOf {
			followsHead := k >= 0 && pr.Sends[k] > v.sends[0] && !pr.Twice[j]
			if followsHead && (mt != raftdiag.MsgApp || v.acksHeartbeat(lastIndexCarried(v.l.rec(int(pr.Sends[k]))))) {
				later++
			}
		}
	}

	if later >= v.pat.Rounds {
		return "", true
	}

	from := v.lastHeard()
	if from < 0 {
		from = v.voteFor()
	}
	if from < 0 {
		return fmt.Sprintf("node %s's log shows no message from the leader in term %d", n, v.term), false
	}
	if v.patienceExpired(v.f, from, v.f.hi) && !v.f.endedIdle(from) {
		return "", true
	}
	return fmt.Sprintf("node %s's log ends too soon after its last message from the leader", n), false
}

// voteFor returns the position at which the voter voted for the leader or entered its term, or -1.
func (v *voterView) voteFor() int {
	for _, i := range v.ofTerm(v.f, v.f.Sends(Channel{v.p.Node, v.leader, raftdiag.MsgVoteResp})) {
		if !v.f.rec(int(i)).isReject() {
			return int(i)
		}
	}

	for k, r := range v.f.roles {
		if r.Term >= v.term && (k > 0 || r.Term > v.term) {
			return int(r.At)
		}
	}
	return -1
}

// beginsBefore reports whether the voter's log starts before the head was sent: it shows an earlier append, term or
// heartbeat, its own start, or its vote.
func (v *voterView) beginsBefore() bool {
	for _, i := range v.ofTerm(v.f, v.f.Receives(Channel{v.leader, v.p.Node, raftdiag.MsgApp})) {
		r := v.f.rec(int(i))
		isHeartbeat := v.f.IsOfCalls() && lastIndexCarried(r) == 0 // hashicorp/raft answers those even while its loop is blocked
		if r.has(raftdiag.HasIndex) && lastIndexCarried(r) < v.p.HeadLast && !isHeartbeat {
			return true
		}
	}

	// A window of a trace begins with the voter's last index, and has every receipt of the appends that the leader repeats.
	if last, ok := v.f.LastAt(v.f.hi); ok && last < v.p.HeadLast && v.f.Tracer() == "calltrace" && len(v.sends) >= v.pat.Rounds {
		return true
	}

	if len(v.f.roles) > 0 && v.f.roles[0].Term > 0 && v.f.roles[0].Term < v.term {
		return true
	}
	if len(v.f.Incarnations) > 0 && v.f.kinds[raftdiag.Booted] > 0 {
		return true
	}

	for _, i := range v.f.Sends(Channel{v.p.Node, v.leader, raftdiag.MsgVoteResp}) {
		if v.f.rec(int(i)).hasTerm(v.term) {
			return true
		}
	}

	// If more heartbeats arrived than were sent after the head, some predate it.
	c := Channel{v.leader, v.p.Node, raftdiag.MsgHeartbeat}
	after := len(positionsIn(v.l.Sends(c), int(v.sends[0]), v.l.hi))
	return len(v.ofTerm(v.f, v.f.Receives(c))) > after
}

// markStrippedEntries fails the Received gate if appends arrive without their entries, as with a transport that does not encode
// that field.
func (v *voterView) markStrippedEntries() {
	if !v.isSentWithBothLogs() || len(v.sends) == 0 {
		return
	}

	c, head := Channel{v.leader, v.p.Node, raftdiag.MsgApp}, v.l.rec(int(v.sends[0]))
	surplus, at := 0, 0 // empty appends at the head's index that arrive beyond those that were sent
	for _, i := range v.ofTerm(v.f, v.f.Receives(c)) {
		r := v.f.rec(int(i))
		if uint32(r.d) > 0 || !r.has(raftdiag.HasEntries|raftdiag.HasIndex) {
			return
		}
		if r.b == head.b {
			surplus, at = surplus+1, int(i)
		}
	}

	for _, i := range v.ofTerm(v.l, v.l.Sends(c)) {
		if r := v.l.rec(int(i)); r.b == head.b && uint32(r.d) == 0 {
			surplus--
		}
	}

	if surplus < v.pat.Rounds || !v.l.BeginsWithBoot() {
		return
	}

	v.p.Emptied = Proof{v.f, at}
	for g := Received; g <= Matched; g++ {
		v.setMark(g, No, v.p.Emptied, "the appends arrive without their entries")
	}
}

// isSentWithBothLogs reports whether the leader sent the entry, and both logs are available to follow it.
func (v *voterView) isSentWithBothLogs() bool {
	return v.l != nil && v.f != nil && v.p.Marks[Sent].Answer == Yes
}
