package owed

import (
	"fmt"
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/text/phrase"
	"github.com/raftdiag/raftdiag/timeline"
)

// A goal is an index that each follower must have committed and applied by the end of the logs.
type goal struct {
	ten       *timeline.Tenure
	index     raftdiag.Index
	committed timeline.Proof // where the leader commits it
}

// findGoal returns an index that the lasting leader committed long ago. It is the third-last of those, since a follower may skip the
// line for an empty entry or a change of membership.
func (j *Judge) findGoal() (g goal, ok bool) {
	if g.ten = j.lastingTenure(); g.ten == nil {
		return g, false
	}

	l, at := g.ten.Lane, j.dueIn(g.ten)
	for range repeated {
		g.index, _ = l.CommitAt(at)
		g.committed = l.Reaches(l.CommitAt, g.index)
		if g.index == 0 || !g.committed.OK() || g.committed.I <= g.ten.Begin {
			return g, false
		}
		at = g.committed.I
	}
	return g, true
}

// markFirstOwed returns the leader's commit of the first entry that a follower has not applied or, if isOfCommit, not even committed.
func (g goal) markFirstOwed(f *timeline.Lane, isOfCommit bool) mark {
	_, hi := f.Bounds()
	has, _ := f.AppliedAt(hi)
	if own, ok := f.Last(raftdiag.Committed, hi); ok && isOfCommit {
		has = max(has, own.Event().Commit)
	}

	l := g.ten.Lane
	first := l.Reaches(l.CommitAt, has+1)
	if !first.OK() || first.I < g.ten.Begin {
		first = l.Proof(g.ten.Begin)
	}
	return mark{first, fmt.Sprintf("node %s does not follow from here on", f.Node)}
}

// listBehind returns the followers that have the goal's entry, keep receiving the leader's appends, and for which isBehind holds. It is
// given those appends, none of which was sent before the goal committed. last is the newest of the first such follower.
func (j *Judge) listBehind(g goal, isBehind func(*timeline.Lane, []raftdiag.Event) bool) (nodes []raftdiag.NodeID, last timeline.Proof) {
	const newest = 64 // enough to find appends among heartbeats

	for _, f := range j.t.Lanes {
		_, hi := f.Bounds()
		if applied, _ := f.AppliedAt(hi); f == g.ten.Lane || applied >= g.index || f.Term() != g.ten.Term {
			continue
		}
		if match, isKnown := g.ten.Match(f.Node); !isKnown || match <= g.index || !slices.Contains(j.voters, f.Node) {
			continue
		}

		// An append that follows a later entry was sent after the goal had committed, unless many are in flight.
		run := f.Incarnations[len(f.Incarnations)-1]
		receipts := f.Receives(timeline.Channel{From: g.ten.Leader, To: f.Node, Type: raftdiag.MsgApp})
		var appends []raftdiag.Event
		var lines []timeline.Proof
		for _, i := range receipts[max(0, len(receipts)-newest):] {
			if e := f.Event(int(i)); int(i) >= run.Begin && e.Index >= g.index {
				appends, lines = append(appends, e), append(lines, f.Proof(int(i)))
			}
		}

		reached := f.Reaches(f.LastAt, g.index)
		hasHadTime := reached.OK() && len(lines) >= repeated && timeOf(lines[len(lines)-1])-timeOf(reached) >= j.grace
		if hasHadTime && isBehind(f, appends) {
			if nodes = append(nodes, f.Node); len(nodes) == 1 {
				last = lines[len(lines)-1]
			}
		}
	}
	return nodes, last
}

// findUninformedFollowers finds followers whose commit index stays behind the leader's. Some programs log commits only on the leader,
// so that takes more than a missing line.
//
//	node1.log  committed        commit=27
//	node2.log  received message type=AppendEntries prev_log_index=27 commit=0
func (j *Judge) findUninformedFollowers() *overdue {
	g, ok := j.findGoal()
	if !ok {
		return nil
	}

	commitsAsFollower := func(l *timeline.Lane) bool { return !l.EverLed() && l.Shows(raftdiag.Committed) > 0 }
	wouldBeShown := slices.ContainsFunc(j.t.Lanes, commitsAsFollower) || g.ten.Lane.Shows(raftdiag.Applied) > 0

	nodes, last := j.listBehind(g, func(f *timeline.Lane, appends []raftdiag.Event) bool {
		_, hi := f.Bounds()
		if own, ok := f.Last(raftdiag.Committed, hi); ok && own.Event().Commit >= g.index {
			return false
		}
		mayTell := func(e raftdiag.Event) bool { return !e.Has(raftdiag.HasCommit) || e.Commit >= g.index }
		return wouldBeShown || !slices.ContainsFunc(appends, mayTell)
	})
	if nodes == nil {
		return nil
	}

	says := phrase.Values{Nodes: formatIDs(nodes)}.Fill("{node} {has|have} the leader's entries and {does|do} not commit them")
	return &overdue{nodes: nodes, says: says,
		lines: []mark{g.markFirstOwed(j.t.Lane(nodes[0]), true), {last, "no commit follows"}}}
}

// findIdleStateMachines finds followers that commit, and do not apply as the leader does.
func (j *Judge) findIdleStateMachines() *overdue {
	g, ok := j.findGoal()
	if !ok {
		return nil
	}
	if applied, _ := g.ten.Lane.AppliedAt(g.ten.End); applied < g.index {
		return nil
	}

	nodes, _ := j.listBehind(g, func(*timeline.Lane, []raftdiag.Event) bool { return true })
	if nodes == nil {
		return nil
	}

	f := j.t.Lane(nodes[0])
	committed, _ := f.Last(raftdiag.Committed, f.End().I+1)
	says := phrase.Values{Nodes: formatIDs(nodes)}.Fill("{node} {does|do} not apply committed entries")
	return &overdue{nodes: nodes, says: says,
		lines: []mark{g.markFirstOwed(f, false), {committed, "not applied"}}}
}

// DescribeReach says up to which step the logs follow a write, if they do not follow it to the client's result. It is empty otherwise,
// and if they show no write.
func (j *Judge) DescribeReach() string {
	switch hasCommits := slices.ContainsFunc(j.t.Lanes, (*timeline.Lane).Committed); {
	case !hasCommits, j.logs(raftdiag.Replied) && j.logs(raftdiag.Applied):
		return ""
	case j.logs(raftdiag.Applied):
		return "the logs follow writes until they are applied, and do not show the clients' results"
	case j.logs(raftdiag.Replied):
		return "the logs show commits and the clients' results, and do not show that entries are applied"
	}
	return "the logs follow writes to their commit, and show neither applying nor the clients' results"
}
