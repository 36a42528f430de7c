package timeline

import (
	"slices"

	"github.com/raftdiag/raftdiag/model"
)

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
		if len(lost) > 0 && (t.isLinkLossy(c, len(lost), len(covered)) || !t.proveLost(c, lost).OK()) {
			return nil
		}
		return lost
	}

	if x := t.lossesOf(p.To); len(x.holes) > 0 {
		covered = slices.DeleteFunc(covered, func(s Proof) bool { return x.overlapsHole(t.expectedReceiveRange(c.From, c.To, s.I, s.I)) })
	}

	n := len(covered) - len(p.Receives)
	if c.Type == model.MsgProp {
		n -= p.To.col.forwards
	}
	if n <= 0 {
		return nil
	}

	lost = covered[len(covered)-n:]
	if t.isLinkLossy(c, n, len(covered)) || t.lineLossExplains(p.To, n, len(covered)) || !t.proveLost(c, lost).OK() {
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

// proveLost decides whether it counts that the receiver logs none of some sends.
func (t *Timeline) proveLost(c Channel, sends []Proof) AbsenceProof {
	lo, hi := t.expectedReceiveRange(c.From, c.To, sends[0].I, sends[len(sends)-1].I)
	e := Expectation{Line: ReceiptLine(c.Type), Count: len(sends), Due: sends[0], Log: t.Lane(c.To), From: lo, To: hi}
	return t.ProveAbsence(e, DefaultPatience)
}

// isLinkLossy reports whether other message types between the two nodes are missing at the same
// rate as n out of all. Then the link or the logs are lossy, and the loss is not specific to this
// type.
func (t *Timeline) isLinkLossy(c Channel, n, all int) bool {
	sent, missing := 0, 0
	for _, mt := range []model.MessageType{model.MsgApp, model.MsgAppResp, model.MsgHeartbeat, model.MsgHeartbeatResp} {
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
func (t *Timeline) LossRuns(from, to model.NodeID) int {
	most := 0
	for _, mt := range []model.MessageType{model.MsgHeartbeat, model.MsgHeartbeatResp, model.MsgApp, model.MsgAppResp} {
		p := t.Pair(Channel{from, to, mt})
		if len(p.Receives) > 0 {
			most = max(most, remember(&t.memo, memoKey{topic: topicLossRuns, channel: p.Channel}, len(p.Sends), p.countLossRuns))
		}
	}
	return most
}

func (p *Pairing) countLossRuns() int {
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
	return runs
}

// LosesOnlyEntries reports whether, from the first lost append on, none with entries arrives on a link, while empty ones do.
func (t *Timeline) LosesOnlyEntries(from, to model.NodeID) bool {
	p := t.Pair(Channel{from, to, model.MsgApp})
	return remember(&t.memo, memoKey{topic: topicLosesOnlyEntries, channel: p.Channel}, len(p.Sends), p.losesOnlyEntries)
}

func (p *Pairing) losesOnlyEntries() bool {
	lost, passed := 0, 0
	for k := max(slices.Index(p.ReceiveOf, -1), 0); k < len(p.Sends); k++ {
		switch r, arrives := p.From.rec(int(p.Sends[k])), p.ReceiveOf[k] >= 0; {
		case r.carriesEntries() && !arrives:
			lost++
		case r.isEmptyAppend() && arrives:
			passed++
		case arrives:
			return false
		}
	}
	return lost >= DefaultPatience.Rounds && passed > 1 // one may be the first after a partition
}

// GoesOn reports whether n's log continues for the patience after its last message from node from.
func (t *Timeline) GoesOn(n, from model.NodeID, p Patience) bool {
	l := t.Lane(n)
	return l != nil && l.Passed(p, 1, max(l.lo, l.lastReceiptFrom(from)), l.hi)
}

// UnpairedTail returns the messages of c after the last that may have been delivered, except those sent while the receiver was down.
// Without the receiver's log it returns all of them.
func (t *Timeline) UnpairedTail(c Channel) []Proof {
	p := t.Pair(c)
	var out []Proof
	var down []gap
	if p.From != nil && p.To != nil {
		down = t.peerDowntimes(p.From, p.To)
	}

	first := t.sendsUpToVagueEnd(p)
	for k, i := range p.Sends {
		if p.ReceiveOf[k] >= 0 || k < first {
			out = nil
		} else if !inGaps(down, i) {
			out = append(out, Proof{p.From, int(i)})
		}
	}
	return out
}

// sendsUpToVagueEnd returns how many sends of p lead up to its last receive, if that is vague, and else 0.
//
// Equal messages are paired with the earliest sends, which is too early if some were lost or precede the receiver's log. So they
// are counted from the last message of the link that certainly arrived before that receive.
func (t *Timeline) sendsUpToVagueEnd(p *Pairing) int {
	last := len(p.Receives) - 1
	if !p.Blurred || !p.vagueR[last] {
		return 0
	}

	sent, received := -1, -1
	for c := range p.From.MessagesWith(Out, p.Channel.To) {
		if c.From != p.Channel.From {
			continue
		}

		other := t.Pair(c)
		k := t.certainArrivals(other).last(func(at int) bool { return at < int(p.Receives[last]) })
		if k >= 0 && int(other.Sends[k]) > sent {
			sent, received = int(other.Sends[k]), int(other.Receives[other.ReceiveOf[k]])
		}
	}

	sendsUpToIt := lastIndexBefore(p.Sends, sent+1) + 1
	receivesAfterIt := last - lastIndexBefore(p.Receives, received+1)
	return sendsUpToIt + receivesAfterIt
}
