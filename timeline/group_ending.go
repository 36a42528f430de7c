package timeline

import (
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/model"
)

// How the logs of a group end: with a shutdown of the whole cluster, or with some nodes falling silent before the others.

// stopInterval is the least time that a shutdown may take from one node to the next. It allows for a script that waits a
// second in between.
const stopInterval = 1500 * time.Millisecond

// IsInFinalShutdown reports whether f ends with a clean stop, and so do all nodes that outlive it, each within stopInterval
// or an election timeout of the one before.
func (t *Timeline) IsInFinalShutdown(f *Lane) bool {
	// A window may lack the messages that relate the clocks.
	if t.whole != nil && f.whole != nil && f.hi == f.whole.hi {
		return t.whole.IsInFinalShutdown(f.whole)
	}

	stop, ok := f.FinalStop()
	if !ok || stop.Time() == model.NoStamp {
		return false
	}

	stops, ahead := []model.Stamp{stop.Time()}, t.clockOffsets(f)
	for _, l := range t.Lanes {
		if _, isComparable := ahead[l]; !isComparable && l.unansweredFor(f.Node) > time.Duration(len(t.Lanes)-1)*stopInterval {
			return false // measured on one clock, so it also holds if the nodes' clocks differ
		}
		if t.isLeftBehind(l, f) {
			return false
		}
		if later, ok := l.FinalStop(); ok {
			stops = append(stops, max(later.Time()-ahead[l], stop.Time()))
		} else if l.End().Time()-ahead[l] > stop.Time() {
			return false
		}
	}

	slices.Sort(stops)
	for k := range stops[1:] {
		if gap := time.Duration(stops[k+1] - stops[k]); gap > stopInterval && gap > electionBeats*f.HeartbeatInterval() {
			return false
		}
	}
	return true
}

// isLeftBehind reports whether a leader loses f and another follower in the same round, and then runs for several elections.
// A script that pauses between nodes stops them one at a time.
func (t *Timeline) isLeftBehind(leader, f *Lane) bool {
	heard := leader.lastReceiptFrom(f.Node)
	if heard < 0 {
		return false
	}
	role, _ := leader.RoleAt(heard)
	elections := max(int(leader.Term()-role.Term), countBetween(leader.rounds[electionRound], heard, leader.hi))
	if role.Role != model.Leader || elections < DefaultPatience.Rounds {
		return false
	}
	if leader.hearsTerm(role.Term+1, heard, leader.hi) { // it follows another leader, and followers exchange no messages
		return false
	}

	return slices.ContainsFunc(t.Lanes, func(other *Lane) bool {
		at := leader.lastReceiptFrom(other.Node)
		return other != f && at >= 0 && len(leader.rounds[beatRound]) > 0 && leader.Rounds(min(at, heard), max(at, heard)) <= 1
	})
}

// ShutdownBegins returns the position in each lane at which the first node of a final shutdown stops.
func (t *Timeline) ShutdownBegins() map[*Lane]int {
	begins := map[*Lane]int{}
	for _, f := range t.Lanes {
		if !t.IsInFinalShutdown(f) {
			continue
		}
		stop, _ := f.FinalStop()
		ahead := t.clockOffsets(f)
		for _, l := range t.Lanes {
			i, ok := l.PlaceAt(stop.Time() + ahead[l])
			if earlier, has := begins[l]; ok && (!has || i < earlier) {
				begins[l] = i
			}
		}
	}
	return begins
}

// clockOffsets returns how far each lane's clock is provably ahead of from's. Followers are compared through their leader.
func (t *Timeline) clockOffsets(from *Lane) map[*Lane]model.Stamp {
	ahead := map[*Lane]model.Stamp{from: 0}
	for queue := []*Lane{from}; len(queue) > 0; queue = queue[1:] {
		a := queue[0]
		for _, b := range t.Lanes {
			if _, ok := ahead[b]; ok || !a.Heard(b.Node, model.MsgApp, model.MsgAppResp) {
				continue
			}
			ahead[b], queue = ahead[a]+t.arrivesEarlyBy(b, a)-t.arrivesEarlyBy(a, b), append(queue, b)
		}
	}
	return ahead
}

// arrivesEarlyBy returns how long before its send the latest append or response from a appears to arrive at b, or 0.
func (t *Timeline) arrivesEarlyBy(a, b *Lane) (early model.Stamp) {
	for _, mt := range [...]model.MessageType{model.MsgApp, model.MsgAppResp} {
		p := t.Pair(Channel{a.Node, b.Node, mt})
		for k, send := range slices.Backward(p.Sends) {
			if p.isDelivered(k) {
				if received := b.StampNear(int(p.Receives[p.ReceiveOf[k]])); received != model.NoStamp {
					early = max(early, a.StampNear(int(send))-received)
				}
				break
			}
		}
	}
	return early
}

// unansweredFor returns how long the lane keeps sending requests to n after its last message from n.
func (l *Lane) unansweredFor(n model.NodeID) (longest time.Duration) {
	heard := l.lastReceiptFrom(n)
	for c, positions := range l.sends.all() {
		if late := positionsIn(positions, heard, l.hi); c.To == n && !c.Type.IsResponse() && len(late) > 0 {
			longest = max(longest, l.elapsed(int(late[0]), int(late[len(late)-1])+1))
		}
	}
	return longest
}

// EndsBefore reports whether n's log ends where the open vacancy v begins, or earlier, while v's node campaigns several times
// without hearing from n. A node behind a partition would have kept logging.
func (t *Timeline) EndsBefore(n model.NodeID, v Vacancy, p Patience) bool {
	l, f := v.Lane, t.Lane(n)
	if f == nil || f == l || t.outlivesPeers(f, n, p) {
		return false
	}
	if own := f.Vacancies(); len(own) > 0 && own[len(own)-1].Open && own[len(own)-1].Campaigns > 0 {
		return false // it had no leader while it still ran, so the end of its log does not explain v
	}

	campaigns := positionsIn(l.rounds[electionRound], max(v.From-1, l.lastReceiptFrom(n)), l.hi)
	isLong := len(campaigns) > 1 && l.Outlasts(max(l.lo, l.lastReceiptFrom(n)), p.Clock) // an election timeout may be seconds
	if len(campaigns) < p.Rounds && !isLong || f.End().Time()-t.clockOffsets(l)[f] >= l.StampNear(int(campaigns[0])) {
		return false
	}
	if _, leads := f.LeadsAtEnd(); leads && t.GoesOn(n, l.Node, p) {
		return false
	}

	_, isHung := t.Hang(f, p)
	return !isHung && !t.isCutShort(f)
}

// isCutShort reports whether peers received messages that f's node sent after the end of its log.
func (t *Timeline) isCutShort(f *Lane) bool {
	for _, l := range t.Lanes {
		if heard := l.lastReceiptFrom(f.Node); l != f && heard >= 0 {
			if end, ok := l.PlaceAt(f.End().Time()); ok && l.Passed(DefaultPatience, 1, end, heard) {
				return true
			}
		}
	}
	return false
}
