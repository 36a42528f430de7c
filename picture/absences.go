package picture

import (
	"cmp"
	"slices"
	"sort"

	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// A node that is killed logs nothing about it, and may not log its next start either. In logs with messages, a running node is never
// silent for long, so its silences show when that happened. The report says what they mean.

// An absence is a silence of a node, in the time of the model.
type absence struct{ from, to int64 }

// listAbsences returns the longest silences of a node in order, and last the time after its last line.
func (b *builder) listAbsences(tracks []*track) (list []absence) {
	var activities []*activity
	isListed := map[*activity]bool{}
	for _, t := range tracks {
		if !isListed[t.activity] {
			activities, isListed[t.activity] = append(activities, t.activity), true
		}
	}
	slices.SortFunc(activities, func(x, y *activity) int { return cmp.Compare(x.first, y.first) })

	last := model.NoStamp
	lastThrough := make([]model.Stamp, len(activities)) // the latest line of the activities up to each
	for k, v := range activities {
		last = max(last, v.last)
		lastThrough[k] = last
	}

	// A node may have a log for each of thousands of runs, so only those that reach into a silence are asked.
	addUnlessCovered := func(s silence) {
		begun := sort.Search(len(activities), func(k int) bool { return activities[k].first > s.to })
		reaching, _ := slices.BinarySearch(lastThrough[:begun], s.from)
		if !slices.ContainsFunc(activities[reaching:begun], func(v *activity) bool { return v.mayLogDuring(s) }) {
			list = append(list, absence{b.at(s.from), b.at(s.to)})
		}
	}

	for k, v := range activities {
		for _, s := range v.silences {
			addUnlessCovered(s)
		}
		if k > 0 && activities[k-1].last < v.first { // the log of one run may end where that of the next begins
			addUnlessCovered(silence{activities[k-1].last, v.first})
		}
	}

	slices.SortFunc(list, func(x, y absence) int { return cmp.Compare(x.from, y.from) })
	return append(list, absence{b.at(last), b.m.End})
}

// mayLogDuring reports whether the writer may have a line in the middle of a silence.
func (v *activity) mayLogDuring(s silence) bool {
	middle := s.from + (s.to-s.from)/2
	isSilent := slices.ContainsFunc(v.silences, func(own silence) bool { return own.from < middle && middle < own.to })
	return v.first <= middle && middle <= v.last && !isSilent
}

// applyAbsences makes the lanes agree with the report: a node is down where that says so, and no silent node leads while the report has
// it absent, or while another one is elected.
func (b *builder) applyAbsences(tracks [][]*track) {
	if len(b.Group.Ledgers.Pairs) == 0 {
		return
	}

	for i, name := range b.names {
		if len(tracks[i]) == 0 {
			continue
		}

		n, episodes := &b.m.Nodes[i], b.listEpisodesOf(name)
		for _, gap := range b.listAbsences(tracks[i]) {
			isDown, isAbsent := explainAbsence(episodes, gap)
			if isDown && !b.Group.IsStatusInferred {
				n.splitRun(gap)
			}
			isGone := gap.from >= n.Runs[len(n.Runs)-1].Last && b.Group.Members.StatusOf(name).IsAbsent()
			if isAbsent || isGone || b.isReplacedDuring(i, gap) {
				n.suspendRoles(gap, !isDown)
			}
		}
	}
}

// An episodeOfNode is an episode that may have a node down, paused or silent.
type episodeOfNode struct {
	from, to int64
	cause    string
	isSilent bool
}

func (b *builder) listEpisodesOf(name string) (list []episodeOfNode) {
	for _, e := range b.Group.Episodes {
		cause := findFirstCause(e, name)
		isSilent := slices.ContainsFunc(e.Followers, func(p model.Place) bool {
			return p.Node == name && (p.IsSilent || p.Status == "down")
		})
		if cause == "" && !isSilent {
			continue
		}

		start, hasStart := parse(e.Start)
		from, to := b.at(start), b.m.End
		if end, ok := parse(e.End); ok {
			to = b.at(end)
		}
		if hasStart {
			list = append(list, episodeOfNode{from, to, cause, isSilent})
		}
	}
	return list
}

// explainAbsence returns whether an episode has a node down during a silence, and whether it has it down, paused or silent.
func explainAbsence(episodes []episodeOfNode, gap absence) (isDown, isAbsent bool) {
	for _, e := range episodes {
		// The pauses between heartbeats are silences too. An episode outlasts the one that it is about by the time to recover.
		overlap := min(e.to, gap.to) - max(e.from, gap.from)
		if overlap <= 0 || 3*overlap < e.to-e.from {
			continue
		}

		isDown = isDown || causes.Has(e.cause, causes.NodeIsDown)
		isAbsent = isAbsent || isDown || e.isSilent || e.cause == causes.ProcessPaused
	}
	return isDown, isAbsent
}

// isReplacedDuring reports whether another node takes over from a leader during its silence.
func (b *builder) isReplacedDuring(node int, gap absence) bool {
	roles := b.m.Nodes[node].Roles
	k := countRolesBefore(roles, gap.from+1) - 1
	if k < 0 || roles[k].Role != "leader" || roles[k].To <= gap.from {
		return false
	}

	succeeds := func(r Role) bool { return r.Role == "leader" && r.Term > roles[k].Term }
	return slices.ContainsFunc(b.m.Nodes, func(n Node) bool {
		later := n.Roles[countRolesBefore(n.Roles, gap.from+1):]
		return slices.ContainsFunc(later[:countRolesBefore(later, gap.to)], succeeds)
	})
}

// countRolesBefore returns how many of a node's roles begin before a time.
func countRolesBefore(roles []Role, at int64) int {
	return sort.Search(len(roles), func(k int) bool { return roles[k].From >= at })
}

// splitRun ends the run that spans a silence, and begins another after it. What follows the last line is the business of [builder.end].
func (n *Node) splitRun(gap absence) {
	k := slices.IndexFunc(n.Runs, func(r Run) bool { return r.From <= gap.from && gap.to <= r.Last })
	if k < 0 {
		return
	}

	before := Run{From: n.Runs[k].From, To: gap.from, Last: gap.from, End: "died"}
	n.Runs[k].From = gap.to
	n.Runs = slices.Insert(n.Runs, k, before)
}

// suspendRoles removes a silence from the node's roles. A paused node resumes its role afterwards, and one that restarts has lost it.
func (n *Node) suspendRoles(gap absence, resumes bool) {
	roles := []Role{}
	for _, r := range n.Roles {
		if r.From > gap.from || r.To <= gap.from {
			roles = append(roles, r)
			continue
		}

		before, after := r, r
		before.To, after.From = gap.from, gap.to
		roles = append(roles, before)
		if resumes && after.To > after.From {
			roles = append(roles, after)
		}
	}
	n.Roles = roles
}
