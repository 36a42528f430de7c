package timeline

import (
	"slices"

	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/internal/catalog/errclass"
	"github.com/raftdiag/raftdiag/model"
)

// MarkRunning records the nodes whose processes are known to run at the end of the logs, from a source other than those.
func (t *Timeline) MarkRunning(nodes []model.NodeID) { t.running = nodes }

// DownProof looks for evidence that n's process is down while others keep running. Either its log ends with a panic, or with
// a stop that a peer notices, or it refuses connections and its log ends soon after its last contact.
//
// Without n's log, two peers must report refusals, since a single one could have the wrong port.
func (t *Timeline) DownProof(n model.NodeID, p Patience) (by Proof, why string) {
	if slices.Contains(t.running, n) {
		return Proof{}, ""
	}

	f := t.Lane(n)
	if f != nil {
		if exit, ok := f.Exit(); ok {
			kind := f.rec(exit.I).kind
			isMissed := t.refusesLastLeader(f)
			if t.outlivesPeers(f, n, p) && !isMissed {
				return Proof{}, "" // it was partitioned before it exited
			}
			if kind == model.Stopped && !isMissed && !t.lastSeenRefusing(n) && !t.isSilent(n, p) {
				return Proof{}, "" // the others stopped at the same time
			}
			if t.IsInFinalShutdown(f) {
				return Proof{}, ""
			}
			return exit, "its log ends with a " + kind.String()
		}
	}

	reporters := 0
	var failed Proof // the first error in the series that ends with the refusal
	for _, l := range t.Lanes {
		if l.Node == n {
			continue
		}

		fails := l.failures[n]
		if len(fails) == 0 || f.worksAfter(Proof{l, int(fails[len(fails)-1])}) {
			continue
		}
		if !l.endsRefused(fails) {
			return Proof{}, ""
		}

		first := -1 // the first refusal after the last message from n
		heard := l.lastReceiptFrom(n)
		for _, i := range fails {
			if int(i) > heard && refused(l.Event(int(i)).Text) {
				first = int(i)
				break
			}
		}

		if first < 0 {
			return Proof{}, ""
		}

		reporters++
		if !by.OK() {
			by = Proof{l, first}
			failed = Proof{l, int(positionsIn(fails, heard, first+1)[0])}
		}
	}

	switch {
	case reporters == 0:
		return Proof{}, ""
	case f == nil && reporters < 2, !t.lastSeenRefusing(n):
		return Proof{}, ""
	case f == nil: // no log can contradict the refusals
	case t.outlivesPeers(f, n, p), t.isLogTruncated(failed, n), t.reachesLaterTerm(by, n):
		return Proof{}, ""
	}
	return by, "its address refuses connections, and it logs nothing at this time"
}

// worksAfter reports whether the node of l, which may be nil, still commits entries well after a peer's line. Followers exchange no
// messages, so a refusal from the start of the cluster may be all that one logs of another. Both the clocks and the indexes must
// show it, since a clock may be wrong and the peer may lag.
func (l *Lane) worksAfter(line Proof) bool {
	if l == nil || len(l.commits) < DefaultPatience.Rounds || line.Time() == model.NoStamp {
		return false
	}

	then, _ := line.Lane.CommitAt(line.I)
	commit := l.commits[len(l.commits)-DefaultPatience.Rounds]
	return commit.Value > then && l.StampNear(int(commit.At))-line.Time() > model.Stamp(minOverdue)
}

// lastSeenRefusing reports whether some node's newest line about n is a refusal, with nothing
// received from n since.
func (t *Timeline) lastSeenRefusing(n model.NodeID) bool {
	still, _ := t.Refusal(n)
	return still
}

// Refusal reports whether some node's latest information about n is a refused connection. If n has since restarted and
// caught up, still is false and over is the first of the outdated refusals.
func (t *Timeline) Refusal(n model.NodeID) (still bool, over Proof) {
	for _, l := range t.Lanes {
		fails := l.failures[n]
		if l.Node == n || len(fails) == 0 {
			continue
		}

		newest := int(fails[len(fails)-1])
		if !l.endsRefused(fails) || l.lastReceiptFrom(n) > newest {
			continue
		}
		if f := t.Lane(n); f.worksAfter(Proof{l, newest}) && len(f.Incarnations) == 1 {
			continue
		}

		if f := t.Lane(n); f != nil && len(f.Incarnations) > 1 {
			then, known := l.CommitAt(newest)
			if now, _ := f.CommitAt(f.hi); known && now > then {
				over = Proof{l, l.firstRefusalOf(f)}
				continue // it restarted and caught up; followers exchange no messages that would show this
			}
		}
		return true, Proof{}
	}
	return false, over
}

// firstRefusalOf returns the position at which the final refusals of a restarted node begin: after its last message, and after the last
// line of its previous run.
func (l *Lane) firstRefusalOf(f *Lane) int {
	fails, heard := l.failures[f.Node], l.lastReceiptFrom(f.Node)
	alive := f.StampNear(f.Incarnations[len(f.Incarnations)-1].Begin - 1)

	first := int(fails[len(fails)-1])
	for _, i := range slices.Backward(fails) {
		if int(i) < heard || l.StampNear(int(i)) <= alive {
			break
		}
		if refused(l.Event(int(i)).Text) {
			first = int(i)
		}
	}
	return first
}

// outlivesPeers reports whether a node's log continues for its patience after the last message from
// any other node. If heartbeats are not logged, an idle node's Ready blocks also precede the
// silence, so only its campaigns count.
func (t *Timeline) outlivesPeers(f *Lane, n model.NodeID, p Patience) bool {
	last := f.lo
	for c, positions := range f.receives.all() {
		if c.From != n && len(positions) > 0 {
			last = max(last, int(positions[len(positions)-1]))
		}
	}

	for c, positions := range f.sends.all() { // a response implies a received request
		if c.Type.IsResponse() && len(positions) > 0 {
			last = max(last, int(positions[len(positions)-1]))
		}
	}

	if f.Prints(In, model.MsgHeartbeat) == 0 {
		return countBetween(f.rounds[electionRound], last, f.hi) > 0
	}
	return f.Rounds(last, f.hi) >= p.Rounds || f.elapsed(last, f.hi) >= p.Clock
}

// OutlivesPeers reports whether a node kept running for its patience after the last message from any other node.
func (t *Timeline) OutlivesPeers(f *Lane, p Patience) bool { return t.outlivesPeers(f, f.Node, p) }

// endedIdle reports whether a lane without heartbeat lines ends with an exit and has no campaign after position from. Its
// last Ready blocks may then come from an idle node rather than a partitioned one.
func (l *Lane) endedIdle(from int) bool {
	if l.Prints(In, model.MsgHeartbeat)+l.Prints(Out, model.MsgHeartbeatResp) > 0 ||
		countBetween(l.rounds[electionRound], from, l.hi) > 0 {
		return false
	}
	return l.endsWithExit()
}

// reachesLaterTerm reports whether n was running after the refusal: its own log, or a message from it, has a later term than the
// refused sender had.
func (t *Timeline) reachesLaterTerm(refusal Proof, n model.NodeID) bool {
	role, _ := refusal.Lane.RoleAt(refusal.I)
	if f := t.Lane(n); f != nil && f.Term() > role.Term {
		return true
	}

	for _, l := range t.Lanes {
		for c, positions := range l.receives.all() {
			if c.From != n || l.Node == n || !c.Type.IsNetwork() || len(positions) == 0 {
				continue
			}
			if term, ok := (Proof{l, int(positions[len(positions)-1])}).Term(); ok && term > role.Term {
				return true
			}
		}
	}
	return false
}

// isLogTruncated reports whether n's log lacks the last messages sent to it before the first transport error. The log is then
// truncated, and does not show when the process ended.
func (t *Timeline) isLogTruncated(refusal Proof, n model.NodeID) bool {
	// The probes of a trace of calls report an error some heartbeats late.
	l := refusal.Lane
	if l.IsOfCalls() {
		return false
	}

	for _, mt := range []model.MessageType{model.MsgHeartbeat, model.MsgApp} {
		p := t.Pair(Channel{l.Node, n, mt})
		if p.To == nil || p.To.Prints(In, mt) == 0 {
			continue
		}
		missing := 0
		for k := len(p.Sends) - 1; k >= 0 && p.ReceiveOf[k] < 0; k-- {
			if int(p.Sends[k]) < refusal.I {
				missing++
			}
		}
		if missing > 2 {
			return true
		}
	}
	return false
}

// isSilent reports whether a peer that expects messages from n received none for its patience,
// counted from its last message from n or its last message that n received. At the end of its log,
// a leader expects messages from each peer, a candidate from those that it asks, and a follower
// from its leader. A candidate's patience is counted in campaigns, since only they contact n.
func (t *Timeline) isSilent(n model.NodeID, p Patience) bool {
	for _, l := range t.Lanes {
		role, ok := l.RoleAt(l.hi)
		if l.Node == n || !ok {
			continue
		}

		heard := max(l.lastReceiptFrom(n), t.lastDeliveredSend(l, n))
		since, asks := int(role.At), false
		switch {
		case role.Role == model.Leader:
			since = l.tenures[len(l.tenures)-1].Begin
			if len(l.progressRows(n)) == 0 && !l.sendsToSince(n, since) && len(l.failures[n]) == 0 {
				continue
			}
		case role.Lead == n:
		case role.Role == model.Candidate || role.Role == model.PreCandidate || role.Lead == 0:
			v := l.Vacancies()
			if len(v) == 0 || !v[len(v)-1].Open || v[len(v)-1].Campaigns == 0 {
				continue
			}
			since, asks = v[len(v)-1].From, true
			if !l.sendsToSince(n, since) {
				continue
			}
		default:
			continue
		}

		from := max(heard, since)
		if f := t.Lane(n); f != nil {
			if then, ok := l.RoleAt(from + 1); ok && f.Term() > then.Term {
				continue // n reached a later term without this peer
			}
			if !t.wasConnectedUntilEnd(l, f, p, role.Role == model.Leader) || t.mayReach(l, f) {
				continue
			}
			if len(f.Incarnations) == 1 && l.Rounds(from, l.hi) <= l.usualSilence(n, since) {
				continue // n has resumed after an equally long silence before
			}
		}

		campaignsInVain := asks && countBetween(l.rounds[electionRound], from, l.hi) >= p.Rounds
		if campaignsInVain || !asks && l.Passed(p, 1, from, l.hi) {
			return true
		}
	}
	return false
}

// usualSilence returns the most rounds between two consecutive messages from n, starting at position since.
func (l *Lane) usualSilence(n model.NodeID, since int) int {
	var heard []int32
	for _, c := range l.receives.channels {
		if c.From == n {
			heard = append(heard, positionsIn(l.Receives(c), since, l.hi)...)
		}
	}

	slices.Sort(heard)
	most := 0
	for k := 1; k < len(heard); k++ {
		most = max(most, l.Rounds(int(heard[k-1]), int(heard[k])))
	}
	return most
}

// wasConnectedUntilEnd reports whether a node's end can explain why a peer misses it: it heard from
// the peer within its patience before it ended. Leaders send continuously. Other peers may never
// have sent to it, which proves nothing if the peer's log continues; if that also ends with a stop,
// the two may have been partitioned long before.
func (t *Timeline) wasConnectedUntilEnd(l, f *Lane, p Patience, leads bool) bool {
	at := f.lastReceiptFrom(l.Node)
	_, both := l.FinalStop()
	switch {
	case !leads && !both:
		return true
	case at < 0:
		return !both
	}
	return f.Rounds(at, f.hi) < p.Rounds
}

// lastDeliveredSend returns the position of l's last send that n logged as received, or -1.
func (t *Timeline) lastDeliveredSend(l *Lane, n model.NodeID) int {
	last := -1
	for _, c := range l.sends.channels {
		if c.To != n {
			continue
		}
		p := t.Pair(c)
		for k := len(p.Sends) - 1; k >= 0 && int(p.Sends[k]) > last; k-- {
			if p.ReceiveOf[k] >= 0 {
				last = int(p.Sends[k])
			}
		}
	}
	return last
}

// sendsToSince reports whether the lane sends anything to n after position since.
func (l *Lane) sendsToSince(n model.NodeID, since int) bool {
	for c, positions := range l.sends.all() {
		if c.To == n && len(positions) > 0 && int(positions[len(positions)-1]) > since {
			return true
		}
	}
	return false
}

// refused reports whether a transport error means that the connection was refused.
func refused(text string) bool {
	return errclass.Trouble(text) == model.Refused
}

// endsRefused reports whether the newest of some transport errors that gives a reason
// is a refusal. A program often logs the reason once for each attempt to connect, and
// "failed to connect: transport error" for each message.
func (l *Lane) endsRefused(failures []int32) bool {
	for _, i := range slices.Backward(failures) {
		if text := l.Event(int(i)).Text; errclass.Of(text).InTransport != "" {
			return refused(text)
		}
	}
	return false
}

// refusesLastLeader reports whether a node has never responded to the last leader, whose first error about it is already a refused
// connection. That it was alone before its exit then no longer matters.
func (t *Timeline) refusesLastLeader(f *Lane) bool {
	tenures := t.Tenures()
	if len(tenures) == 0 {
		return false
	}

	ten := tenures[len(tenures)-1]
	failures := positionsIn(ten.Lane.failures[f.Node], ten.Begin, ten.End)
	_, hasResponded := ten.FirstResponse(f.Node)
	isRefused := len(failures) > 0 && errclass.Of(ten.Lane.Event(int(failures[0])).Text).InTransport == causes.ConnectionRefused
	return isRefused && !hasResponded && ten.Term >= f.Term()
}
