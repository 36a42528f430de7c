package lab

import (
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/cluster"
	"github.com/raftdiag/raftdiag/internal/lab/simlog"
	"github.com/raftdiag/raftdiag/model"
	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"
)

// refutes returns why the ground truth contradicts a confirmed failure point, or "" if it does not. A fault can have
// consequences beyond its own failure point: a partition that ends with an election also leaves the group leaderless for a
// while. Confirming such a consequence is not wrong.
func (r *Run) refutes(point string) string {
	o := r.Truth
	switch point {
	case "no-leader":
		if total := r.leaderless(); total < 2*r.election() {
			return "the time without a leader is only " + total.Round(time.Millisecond).String()
		}
	case "proposal-dropped":
		for _, p := range o.Proposals {
			wasNeverAppended := p.Fate != cluster.Committed && p.Index == 0 && !p.Applied
			if p.Fate == cluster.Dropped || wasNeverAppended {
				return ""
			}
		}
		return "no proposal was dropped"
	case "no-broadcast":
		for _, m := range o.Messages {
			if m.Fate == cluster.Withheld && (m.Type == raftpb.MsgApp || m.Type == raftpb.MsgSnap) {
				return ""
			}
		}
		if r.ignoredForwardedProposal() {
			return ""
		}
		return "no append was withheld"
	case "no-delivery":
		for _, m := range o.Messages {
			if !isReplication(m.Type) {
				continue
			}
			if m.Fate == cluster.LostOnWay || m.Fate == cluster.Refused {
				return ""
			}

			// If hand-overs are not logged, a withheld message that was logged as sent looks lost.
			if m.Fate == cluster.Withheld && m.Line > 0 && !r.handover {
				return ""
			}

			// A long delay is equivalent to a loss.
			patience := 3 * time.Duration(r.Config.Heartbeat) * r.Config.Tick
			arrivedLate := len(m.Arrivals) > 0 && m.Arrivals[0].At.Sub(m.Made) > patience/2
			isOverdue := len(m.Arrivals) == 0 && m.Fate == cluster.InFlight && o.End.Sub(m.Made) > patience
			if arrivedLate || isOverdue {
				return ""
			}
		}
		return "no append or response was lost or late"
	case "no-response":
		if !r.unanswered() {
			return "every delivered append got a response"
		}
	case "no-quorum":
		for _, n := range o.Nodes {
			if !n.Alive {
				return ""
			}
		}
		for _, m := range o.Messages {
			if m.Type == raftpb.MsgAppResp && m.Reject {
				return ""
			}
		}
		return "all nodes kept running, and no append was rejected"
	case "no-commit-advance":
		return "commit advances wherever a majority matched"
	case "apply-stalled":
		for _, p := range o.Proposals {
			if p.Applied && p.Fate == cluster.TimedOut {
				return ""
			}
		}
		return "every client was notified of its applied entry"
	}
	return ""
}

func isReplication(t raftpb.MessageType) bool {
	return t == raftpb.MsgApp || t == raftpb.MsgAppResp || t == raftpb.MsgSnap
}

func (r *Run) election() time.Duration {
	return time.Duration(r.Config.Election) * r.Config.Tick
}

// unanswered reports whether a delivered append got no response in its term within an election timeout. A response in a
// later term does not count, since it only deposes the leader.
func (r *Run) unanswered() bool {
	type channel struct {
		from, to uint64
		group    string
		term     uint64
	}

	answers := map[channel][]time.Time{}
	for _, m := range r.Truth.Messages {
		if m.Type == raftpb.MsgAppResp {
			w := channel{m.From, m.To, m.Group, m.Term}
			answers[w] = append(answers[w], m.Made)
		}
	}

	for _, m := range r.Truth.Messages {
		if m.Type != raftpb.MsgApp || len(m.Arrivals) == 0 {
			continue
		}

		at := m.Arrivals[0].At
		if at.Add(r.election()).After(r.Truth.End) {
			continue
		}

		answered := false
		for _, t := range answers[channel{m.To, m.From, m.Group, m.Term}] {
			if !t.Before(at) && t.Before(at.Add(r.election())) {
				answered = true
				break
			}
		}

		if !answered {
			return true
		}
	}
	return false
}

// ignoredForwardedProposal reports whether a node received a forwarded proposal and then created no message, and hence no
// append, for an election timeout.
func (r *Run) ignoredForwardedProposal() bool {
	type replica struct {
		node  uint64
		group string
	}

	made := map[replica][]time.Time{}
	for _, m := range r.Truth.Messages {
		k := replica{m.From, m.Group}
		made[k] = append(made[k], m.Made)
	}

	for _, m := range r.Truth.Messages {
		if m.Type != raftpb.MsgProp || len(m.Arrivals) == 0 {
			continue
		}
		at := m.Arrivals[0].At
		end := at.Add(r.election())
		if !end.After(r.Truth.End) && !slices.ContainsFunc(made[replica{m.To, m.Group}], func(t time.Time) bool {
			return !t.Before(at) && t.Before(end)
		}) {
			return true
		}
	}
	return false
}

// leaderless is the longest time for which a group had no leader: before its first one, or
// in total since. A node that deposes leader after leader causes many short gaps.
func (r *Run) leaderless() time.Duration {
	type group struct {
		leads  map[uint64]bool // by node
		since  time.Time
		wasLed bool
		total  time.Duration
	}

	groups := map[string]*group{}
	started := r.Truth.Start.Add(time.Duration(r.Config.Nodes-1) * r.Config.Virtual.StartGap) // a staggered start is no outage
	for _, name := range r.Config.Names {
		groups[name] = &group{leads: map[uint64]bool{}, since: started}
	}

	var worst time.Duration
	for _, m := range r.Truth.States {
		g := groups[m.Group]
		had := len(g.leads) > 0
		if m.Role == raft.StateLeader {
			g.leads[m.Node] = true
		} else {
			delete(g.leads, m.Node)
		}

		switch has := len(g.leads) > 0; {
		case had && !has:
			g.since = m.At
		case !had && has && g.wasLed:
			g.total += m.At.Sub(g.since)
		case !had && has:
			g.wasLed, worst = true, max(worst, m.At.Sub(g.since))
		}
	}

	for _, g := range groups {
		if len(g.leads) == 0 {
			g.total += r.Truth.End.Sub(g.since)
		}
		worst = max(worst, g.total)
	}
	return worst
}

// pairs counts the correctly matched sends and receives.
func (r *Run) pairs(m *Scorecard, files []simlog.File, found []Pair) {
	type lineID struct {
		node uint64
		line int
	}

	at := map[string][]simlog.Line{}
	kept := map[lineID]bool{}
	for _, f := range files {
		at[f.Name] = f.Lines
		for _, l := range f.Lines {
			kept[lineID{l.Node, l.Number}] = true
		}
	}

	type pair struct{ a, b lineID }
	truth := map[pair]bool{}
	for _, msg := range r.Truth.Messages {
		for _, a := range msg.Arrivals {
			p := pair{lineID{msg.From, msg.Line}, lineID{msg.To, a.Line}}
			wereLogged := msg.Line > 0 && a.Line > 0
			if wereLogged && kept[p.a] && kept[p.b] {
				truth[p] = true
				break // later arrivals are duplicates
			}
		}
	}

	resolve := func(p model.Position) lineID {
		lines := at[p.Source]
		if p.Line < 1 || int(p.Line) > len(lines) {
			return lineID{}
		}
		l := lines[p.Line-1]
		return lineID{l.Node, l.Number}
	}

	m.Pairs = len(truth)
	seen := map[pair]bool{}
	for _, f := range found {
		p := pair{resolve(f.Send), resolve(f.Receive)}
		if seen[p] {
			continue
		}
		seen[p] = true
		m.Reported++
		if truth[p] {
			m.Paired++
		}
	}
}

// clocks counts the reported clock intervals that contain the true offset.
func (r *Run) clocks(m *Scorecard, report *model.Report) {
	if report == nil || m.Damage != "none" {
		return
	}

	clock := r.Config.Virtual.Clock
	if clock == nil {
		clock = func(_ uint64, t time.Time) time.Time { return t }
	}

	skew := map[uint64]time.Duration{}
	for _, n := range r.Truth.Nodes {
		skew[n.Node] = n.Skew
	}

	at := r.Truth.Start.Add(r.Config.Duration / 2)
	for _, g := range report.Groups {
		for _, c := range g.Ledgers.Clocks {
			from, ok1 := r.id(c.From)
			to, ok2 := r.id(c.To)
			if c.Low == nil || c.High == nil || c.Steps > 0 || !ok1 || !ok2 {
				continue
			}

			ahead := clock(to, at).Sub(clock(from, at)).Nanoseconds()
			// With drift, the true offset is itself a range.
			first := clock(to, r.Truth.Start).Sub(clock(from, r.Truth.Start)).Nanoseconds()
			last := clock(to, r.Truth.End).Sub(clock(from, r.Truth.End)).Nanoseconds()
			slack := max(ahead, first, last) - min(ahead, first, last) + r.Style.Grain.Nanoseconds()
			ahead += (skew[to] - skew[from]).Nanoseconds()
			m.Clocks++
			if *c.Low-slack <= ahead && ahead <= *c.High+slack {
				m.Covered++
			}
		}
	}
}

func (r *Run) id(s string) (uint64, bool) {
	for _, id := range r.Config.IDs {
		if model.NodeID(id).String() == s {
			return id, true
		}
	}
	return 0, false
}
