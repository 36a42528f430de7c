package logs

import (
	"slices"

	"go.etcd.io/raft/v3/quorum"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// findQuorumDown looks for a quorum that is lost because voters are down, whether or not an entry is pending.
func (in *input) findQuorumDown() []*span {
	voters := in.allVoters()
	down := in.findDownNodes()
	who := slices.DeleteFunc(generic.SortedKeys(down), func(n model.NodeID) bool { return !voters.Has(n) })
	if len(who) == 0 || !lacksQuorum(down, &voters) || in.areStoppedTogether(down) {
		return nil
	}
	if !voters.Printed() && len(voters.All()) <= 1 {
		return nil // a single log that lists no voters does not show the size of the cluster
	}

	last := down[who[0]]
	var why []model.Quote
	for _, n := range who {
		why = check.AddQuotes(why, in.quote(down[n], "node {} is down", say.ID(in, n))...)
		if down[n].Event().Time > last.Event().Time {
			last = down[n]
		}
	}

	if in.isServedSince(last) {
		return nil
	}

	summary := say.Format("{} of {} voters are down, which leaves no quorum: no write can commit",
		say.Nodes(in, who), say.Voters(voters.At, len(voters.All())))
	r := in.newSpan(check.Down, last, termAt(last), summary, cause{causes.DeadVoters, who, summary, why})
	return one(in.confirm(r, catalogue.NoQuorum))
}

// findDownNodes maps each node that is down to the line that proves it.
func (in *input) findDownNodes() (down map[model.NodeID]timeline.Proof) {
	for _, n := range in.timeline.Nodes {
		if by, _ := in.timeline.DownProof(n, in.patience); by.OK() {
			if down == nil {
				down = map[model.NodeID]timeline.Proof{}
			}
			down[n] = by
		}
	}

	// Once one stop is known not to be part of a shutdown, neither are the others that precede a client's write.
	if write, ok := in.findUnservedWrite(); ok && len(down) > 0 {
		for _, l := range in.timeline.Lanes {
			if stop, ok := l.FinalStop(); ok && precedesWrite(stop, write) {
				down[l.Node] = stop
			}
		}
	}
	return down
}

// findUnservedWrite returns the last proposal to the last leader, if nothing commits after it.
func (in *input) findUnservedWrite() (timeline.Proof, bool) {
	ten := in.lastTenure()
	if ten == nil {
		return timeline.Proof{}, false
	}
	p, ok := ten.Lane.Last(model.Proposing, ten.End)
	return p, ok && p.I > ten.Begin && ten.Lane.Commits(p.I) == 0
}

// isEarlierInLog reports whether a precedes b in one file, which needs no comparison of clocks.
func isEarlierInLog(a, b timeline.Proof) bool {
	return a.Position().Source == b.Position().Source && a.Position().Line < b.Position().Line
}

// precedesWrite is isEarlierInLog for a file in which the nodes' lines are interleaved. One node's log after another's shows no order.
func precedesWrite(stop, write timeline.Proof) bool {
	begin, _ := write.Lane.Bounds()
	return isEarlierInLog(stop, write) && !isEarlierInLog(stop, write.Lane.Proof(begin))
}

// lacksQuorum reports whether the voters in down leave the others without a quorum.
func lacksQuorum(down map[model.NodeID]timeline.Proof, voters *timeline.Voters) bool {
	votes := map[model.NodeID]bool{}
	for _, v := range voters.All() {
		_, gone := down[v]
		votes[v] = !gone
	}
	return len(down) > 0 && voters.Vote(votes) != quorum.VoteWon
}

// areStoppedTogether reports whether the nodes in down were shut down cleanly at about the time when all other logs end. The
// order of nodes in a shutdown of the whole cluster is not a fault.
func (in *input) areStoppedTogether(down map[model.NodeID]timeline.Proof) bool {
	var last model.Stamp
	write, isUnserved := in.findUnservedWrite()
	for _, p := range down {
		if p.Event().Kind != model.Stopped || isUnserved && precedesWrite(p, write) {
			return false
		}
		last = max(last, p.Event().Time)
	}

	return !slices.ContainsFunc(in.timeline.Lanes, func(l *timeline.Lane) bool {
		_, gone := down[l.Node]
		_, end := l.Bounds()
		return !gone && l.Event(end-1).Time.Time().Sub(last.Time()) > in.patience.Clock
	})
}

// findAbsentMajority looks for a leader that gets no responses from a majority at the end of the logs.
func (in *input) findAbsentMajority() []*span {
	voters := in.allVoters()
	var absent []absence
	for _, n := range voters.All() {
		if a, ok := in.lastAbsence(n); ok && a.Tenure.Term == in.lastLeaderTerm() && !a.Back.OK() {
			absent = append(absent, in.locateAbsence(a))
		}
	}

	since := map[model.NodeID]timeline.Proof{}
	for _, a := range absent {
		since[a.Node] = a.First
	}
	if !lacksQuorum(since, &voters) {
		return nil
	}

	newest := slices.MaxFunc(absent, func(a, b absence) int { return a.First.I - b.First.I })
	if newest.First.Lane.Commits(newest.First.I) > 0 {
		return nil
	}

	leader := newest.Tenure.Leader
	r := in.newSpan(check.Down, newest.First, newest.Tenure.Term, say.Format("no majority responds to leader {}", say.ID(in, leader)),
		in.observeStops(absent...)...)
	r.Nodes, r.absences = generic.SortedKeys(since), absent
	r.setLeader(leader)

	point := catalogue.NoQuorum
	for _, h := range []*catalogue.Hypothesis{catalogue.NoDelivery, catalogue.NoResponse} {
		stopped := map[model.NodeID]timeline.Proof{}
		for _, a := range absent {
			if absencePoints[a.kind] == h {
				stopped[a.Node] = a.First
			}
		}
		if lacksQuorum(stopped, &voters) {
			point = h
			break
		}
	}
	return in.restOn(in.confirm(r, point), in.proveUnheard(&newest), say.Format("a response from a majority to leader {}", say.ID(in, leader)))
}

// findSilentMajority explains the open vacancy v by the voters whose logs ended before it, if the others have no quorum.
// A process that is killed logs no exit, and its peers need not log why their sends fail.
func (in *input) findSilentMajority(v timeline.Vacancy, voters timeline.Voters) (cause, bool) {
	silent := map[model.NodeID]timeline.Proof{}
	var errors, ends []model.Quote
	for _, n := range voters.All() {
		if by, why := in.timeline.DownProof(n, in.patience); by.OK() {
			silent[n] = by
			ends = append(ends, in.cite(by, why)...)
		} else if in.timeline.EndsBefore(n, v, in.patience) && !in.lacksGroup(n, v) {
			silent[n] = in.timeline.Lane(n).End()
			failure, _ := v.Lane.FailuresTo(n, v.From, v.To)
			errors = append(errors, in.cite(failure, "transport error")...)
			ends = append(ends, in.quote(silent[n], "the last recognised line of node {}", say.ID(in, n))...)
		}
	}

	return silentVotersCause(in, generic.SortedKeys(silent), append(errors, ends...)), lacksQuorum(silent, &voters) && !in.shows.IsAllGuessed()
}

// hasSilentMajority reports whether v's node campaigns repeatedly after the logs of a majority have ended.
func (in *input) hasSilentMajority(v timeline.Vacancy) bool {
	_, ok := in.findSilentMajority(v, in.allVoters())
	return ok && slices.ContainsFunc(in.timeline.Nodes, func(n model.NodeID) bool { return in.timeline.EndsBefore(n, v, in.patience) })
}
