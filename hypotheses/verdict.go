package hypotheses

import (
	"slices"

	"github.com/raftdiag/raftdiag"
)

// The failure point is a state that the history shows: a group without a leader,
// or with too few voters alive, or whose writes are refused. The causes say why.

// A trial is an incident with its causes.
type trial struct {
	*incident
	causes []*explanation
	open   bool      // its lines name no cause, and none says that it is over
	down   []*member // voters that the causes find down
}

// An outcome is what an incident was for one group.
type outcome struct {
	point *Hypothesis
	outs  []*span
	dead  []*member // so many voters are down that no quorum is left
	held  bool      // writes were held up for longer than an election takes
	open  bool      // and they still are where the logs end

	unsure bool   // no line tells whether writes went on
	first  *fact  // where it begins, if no incident does
	words  string // what it is, if the incident's times without a leader do not say it

	causes []raftdiag.Cause // beside those of an incident
	behind []raftdiag.Cause // where nothing else is found
}

// join adds to an incident how the logs end.
func (o *outcome) join(end *outcome) {
	o.open, o.held, o.unsure, o.words = o.open || end.open, o.held || end.held, end.unsure, end.words
	o.outs, o.causes, o.behind = append(o.outs, end.outs...), end.causes, end.behind
	if o.point == nil {
		o.point = end.point
	}
}

// try finds the causes of all incidents.
func (h *history) try() []*trial {
	var out []*trial
	list := h.incidents()
	if n := len(list); n == 0 || !slices.ContainsFunc(list[n-1].explain(), func(x *explanation) bool { return !x.hearsay }) {
		if c := h.closing(); c != nil {
			if n > 0 && list[n-1].to >= c.from {
				list = list[:n-1]
			}
			list = append(list, c)
		}
	}
	seen := map[sighted][]*fact{} // one table for all: an incident fills it with hundreds of empty results
	for _, c := range list {
		clear(seen)
		c.seen = seen
		t := &trial{incident: c, causes: c.explain()}
		forced := slices.ContainsFunc(c.outs, func(o *span) bool { return o.forced })
		if len(t.causes) == 0 && !forced && (c.last && c.lasts() && !c.won() || c.unsaid()) {
			c.question, c.sleepers, c.seen = true, nil, map[sighted][]*fact{}
			t.causes, t.open = filter(c.explain(), func(x *explanation) bool { return !x.cause.after }), true
		}
		if len(t.causes) > 0 && c.last && c.lasts() && !c.ledSince(c.from) && !slices.ContainsFunc(t.causes, func(x *explanation) bool { return !x.hearsay }) {
			t.open = true
		}
		for _, x := range t.causes {
			for _, m := range x.nodes {
				down := x.cause.name == "node-down" || x.cause.name == "node-restart" && len(c.observe(refuses, m)) > 0 ||
					x.cause.name == "connection-refused" && !t.campaignsWhileRefused(m) ||
					x.cause.name == "process-paused" && len(c.observe(ends, m)) > 0
				if m != nil && (down || x.cause.unfit && t.death(m) != nil) && !slices.Contains(t.down, m) {
					t.down = append(t.down, m)
				}
			}
		}
		c.seen = map[sighted][]*fact{}
		if len(t.causes) > 0 || t.open || forced {
			out = append(out, t)
		}
	}
	return out
}

// campaignsWhileRefused reports whether a member takes part in elections while connections
// to it are refused: its Raft node runs.
func (c *incident) campaignsWhileRefused(m *member) bool {
	refused := c.observe(lives, m)
	return len(refused) > 0 && len(between(c.campaigns[m.no], refused[0].at, refused[len(refused)-1].until)) > 0
}

// ledSince reports whether a line tells of a leader since a moment.
func (h *history) ledSince(at raftdiag.Stamp) bool {
	return slices.ContainsFunc(between(h.facts, at, h.over), func(f *fact) bool { return f.view == leads || f.view == knows })
}

// outcome is what the incident was for a group; for the system as a whole if the
// group has no name.
func (t *trial) outcome(group string) outcome {
	var o outcome
	for _, s := range t.outs {
		if s.forced && (group == "" || s.group == "" || s.group == group) && t.unmeant(s) {
			if t.justLost(s) {
				o.open, o.unsure, o.first = true, true, s.first
				o.words = "the leader was lost where the logs end, and they do not show whether another was elected"
				continue
			}
			if !t.aligned && !s.open() && !t.campaignedAgain(s) {
				o.unsure, o.words = true, "the leader changed, and logs without stamps do not show how long that took"
				continue
			}
			if t.ledThrough(s) {
				o.unsure, o.words = true, "a quorum did not hear the leader, which stayed in its term"
				continue
			}
			if t.unproven(s) {
				o.unsure = o.unsure || s.first.sign == raftdiag.QuorumLost
				continue
			}
			o.outs = append(o.outs, s)
			o.open = o.open || s.open()
			o.held = o.held || s.open() || s.to-s.from > t.times(missed)
		}
	}
	voters, size := t.voters(group)
	o.dead = t.downAtOnce(voters)
	led := t.groups[group] != nil && t.groups[group].leader != nil
	switch {
	case size < 3 || len(o.dead) <= size-t.quorum(group):
		o.dead = nil
	case !t.lists(group) && !t.allShown && !o.held && !t.leaderless(group):
		o.dead = nil // logs speak of voters that fail: those that answer may be there, too
	case o.held || t.last && (!led || t.leaderless(group) || !slices.ContainsFunc(o.dead, func(m *member) bool { return !t.gone(m) })):
	default:
		o.dead = nil
	}
	switch {
	case len(o.dead) > 0:
		o.point, o.held = noQuorum, true
		o.open = o.open || t.last && !t.cameBack(group, o.dead)
	case !o.held && len(o.outs) == 1 && o.outs[0].first.sign == raftdiag.QuorumLost && t.campaignsWhileRefused(o.outs[0].old):
		o.point = noDelivery // the election was prompt: writes waited for answers that could not reach the leader
	case len(o.outs) > 0:
		o.point = noLeader
	case t.open:
		o.open, o.unsure = true, true
	default:
		waits := slices.ContainsFunc(t.troubles, signs(raftdiag.CommitStuck)) // a line says that entries do not commit
		for _, x := range t.causes {
			some := 0
			for _, m := range x.nodes {
				if m != nil && slices.Contains(voters, m) {
					some++
				}
			}
			stops := x.cause.stops
			if stops == nil && some >= t.quorum(group) && (waits || !t.mayBeMore(group)) && !t.follows(x.nodes) {
				stops = x.cause.halts // what one node can bear holds up writes where it concerns a quorum
			}
			if stops != nil && o.point == nil && !x.similar {
				o.point, o.held = stops, true
			}
		}
		if o.point == nil && t.allRanInVain(t.from) {
			o.point, o.held, o.words = noLeader, true, "no leader was elected until the nodes were started anew"
		}
		if o.point == nil && t.leaderUnfit(group) {
			o.open, o.unsure = true, true
			o.words = "the last leader that is known cannot write, and no line names another"
		}
		if o.point == nil && t.unanswered(group) {
			o.unsure, o.words = true, "clients gave up their writes at a majority of the nodes"
		}
		if o.point == nil && t.unwitnessed() {
			o.unsure = true
		}
	}
	return o
}

// unwitnessed reports whether no log shows that the group went on: the first cause is that nodes
// found no leader, or that the storage of the only node with a log failed.
func (t *trial) unwitnessed() bool {
	if len(t.causes) == 0 || len(filter(t.members, (*member).logged)) > 1 {
		return false
	}
	x := t.causes[0]
	return x.cause.after || x.pros[0].observation == barred || t.last && t.staysUnfit(x)
}

// cameBack reports whether enough dead voters for a quorum started again and stayed, and a
// leader of the group is known since.
func (t *trial) cameBack(group string, dead []*member) bool {
	_, size := t.voters(group)
	back := filter(dead, func(m *member) bool {
		runs := t.runs[m.no]
		if len(runs) == 0 || t.death(m) != nil {
			return false
		}
		start := runs[len(runs)-1].at
		stays := !slices.ContainsFunc(t.missing(m), func(f *fact) bool { return f.until > start+t.times(missed) })
		return start > t.from && stays && slices.ContainsFunc(between(t.facts, start, t.over), func(f *fact) bool {
			return f.Group == group && (f.view == leads || f.view == knows)
		})
	})
	return size-len(dead)+len(back) >= t.quorum(group) && !t.leaderless(group)
}

// leaderUnfit reports whether a cause keeps the last known leader of a group from
// writing, where the logs end.
func (t *trial) leaderUnfit(group string) bool {
	l := t.groups[group]
	if l == nil || l.leader == nil || !t.last {
		return false
	}
	return slices.ContainsFunc(t.causes, func(x *explanation) bool {
		return x.cause.unfit && x.proven && slices.Contains(x.nodes, l.leader) &&
			!slices.ContainsFunc(between(t.facts, x.from, t.over), func(f *fact) bool { return f.Group == group && (f.view == leads || f.view == knows) })
	})
}

// follows reports whether the only node of a cause misses a leader in the incident: then
// it has others beside it, though no line lists them, and is no quorum alone.
func (t *trial) follows(nodes []*member) bool {
	return len(nodes) == 1 && nodes[0] != nil && len(t.withoutIndex[nodes[0].no].touching(t.from, t.to)) > 0
}

// unmeant reports whether an outage was surely nobody's intention: it lasted, or took several rounds, or
// the log of the old leader would say that it was, or a cause names that leader.
func (t *trial) unmeant(s *span) bool {
	if t.measured && s.to-s.from > t.times(missed) || s.old == nil || s.first.begins || t.campaignedAgain(s) || slices.ContainsFunc(t.causes, func(x *explanation) bool { return x.weight > strong && slices.Contains(x.nodes, s.old) }) {
		return true
	}
	if slices.ContainsFunc(between(t.evidence.about[s.old.no], s.from-t.times(around), s.to+t.times(around)), unreachable) {
		return true
	}
	if !s.old.logged() || s.old.firstWord() > s.from || s.old.lastWord() < s.from-t.times(around) {
		return false
	}
	// Who gives leadership away hears of the next leader at once.
	return s.first.sign == raftdiag.QuorumLost || !slices.ContainsFunc(between(t.said[s.old.no], s.from, s.to+t.times(atOnce)), func(f *fact) bool { return f.view == knows || f.view == yields })
}

// stuck are the times without a leader that last to the end of the logs, if no
// log tells of a leader there. Others may have known one before, and be silent
// since: then stale is set.
func (h *history) stuck(group string) (out []*span, stale bool) {
	first := forever
	var know []*member
	for _, m := range h.members {
		open := false
		for _, s := range h.without[m.no] {
			if s.open() && (group == "" || s.group == "" || s.group == group) {
				out, open = append(out, s), true
				first = min(first, s.from)
			}
		}
		knows, runs := h.knows[m.no], h.runs[m.no]
		if !open && len(knows) > 0 && (len(runs) == 0 || knows[len(knows)-1] >= runs[len(runs)-1].at) { // a new run knows nothing
			know = append(know, m)
		}
	}
	for _, m := range know {
		if m.lastWord() > first+h.times(around) || h.aligned && h.knowsSince(m, first+h.times(atOnce)+1) {
			return nil, false
		}
	}
	// A leader that loses its quorum is replaced, or nobody leads. A log of the
	// next leader would say so, and all logs are here.
	all := slices.ContainsFunc(out, func(s *span) bool { return s.first.sign == raftdiag.QuorumLost })
	voters, size := h.voters(group)
	for _, m := range voters {
		all = all && m.logged()
	}
	return out, len(know) > 0 && !(all && len(voters) == size)
}

// leaderless reports whether no log tells of a leader at the end.
func (h *history) leaderless(group string) bool {
	out, _ := h.stuck(group)
	return len(out) > 0
}
