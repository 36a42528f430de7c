package stored

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// checkDataDirectory is the first thing to do after members have restarted without data.
const checkDataDirectory = "Unless the reset was intended, " +
	"stop the clients and check whether the data directory's path changed or its volume is not mounted."

// findReset finds members that lost their data and elected a leader among themselves, while
// another voter may still have the old data.
func (s *replicaSet) findReset() *dataRisk {
	reset := s.filter(func(n *node) bool { return n.reset != nil && n.reset.reusedTerm != nil && n.isVoter })
	if !slices.ContainsFunc(reset, func(n *node) bool { return n.reset.isOtherElection() }) || !s.h.IsAligned {
		return nil
	}

	first := slices.MinFunc(reset, func(a, b *node) int { return cmp.Compare(a.reset.start.Seq, b.reset.start.Seq) })
	x := first.reset
	hasRejoined := func(n *node) bool {
		return s.h.IsConnectedSince(n.member, x.start.At) || s.h.KnowsLeaderSince(n.member, x.start.At)
	}

	holders := s.filter(func(n *node) bool {
		hasOtherData := n.reset != nil || n.formerCluster != "" && n.ClusterID != first.ClusterID
		if n.member == nil || !n.isVoter || hasOtherData {
			return false
		}
		if n.emptyStart != nil && n.emptyStart.At > x.before.At && !s.hasKnownLeaderBetween(n.member, n.emptyStart, x.start.Seq) {
			return false // it has not taken part in the old cluster since it started empty
		}
		return n.member.FirstLineAt() < x.start.At || !hasRejoined(n) // a log that begins later does not show what it started with
	})

	if len(holders) == 0 && x.start.Last == 0 && len(reset) > 1 {
		return s.describeEmptyRestart(reset, first)
	}
	if len(holders) == 0 || slices.ContainsFunc(holders, func(n *node) bool { return n.force != nil && n.force.line.Seq > x.start.Seq }) {
		return nil // all were bootstrapped again, or the cluster was rebuilt from the old data
	}

	how := say.Words("without data")
	if x.start.Last > 0 {
		how = say.Words("with older data")
	}

	r := &dataRisk{Cause: causes.LogLost, Violation: causes.LogLost, Certainty: model.Proven,
		Nodes: listNames(reset), Since: s.h.FormatStamp(x.start.At),
		Because: say.Format("{} had reached term {}, then restarted at term {} with last index {}.",
			subject(first), say.Stated(x.before.Pos, x.before.Term), say.Stated(x.start.Pos, x.start.Term),
			say.Stated(x.start.Pos, x.start.Last)),
		Proof: slices.Concat(s.quote(locate(x.start.Pos), ""), s.quote(locate(x.before.Pos), "before the restart"),
			s.quote(locate(x.reusedTerm.Pos), "after the restart"))}

	ended := generic.Filter(holders, func(n *node) bool { return n.member.HasLog() && n.member.LastLineAt() < x.start.At })
	if _, size := s.h.Voters(s.group); size-len(ended) < s.h.Quorum(s.group) {
		r.Violation, r.Certainty = "", model.Likely // one of them must have voted, so its log is truncated, and it may have been reset too
	}

	if joined := generic.Filter(holders, hasRejoined); len(joined) > 0 {
		r.Headline = say.Format("The members' data may have diverged. {} started {} and elected a leader, "+
			"and {} then joined with the old data", subject(reset...), how, name(joined...))
		r.Data = s.newData(model.DataDiverged, nil, "No member is known to have all writes, and members that agree may still be wrong.")
		r.Then = []string{"Stop the clients and compare the members' data. Rebuild the cluster from the member that has what you need, " +
			"then replay the remaining writes from the copies."}
		return r
	}

	r.Headline = say.Format("{} started {} and bootstrapped the cluster again, so the earlier writes are missing there",
		subject(reset...), how)
	says := say.Format("Only {} can still have the old data. Writes since that restart exist only on {}.", name(holders...), name(reset...))
	if len(holders) > 1 {
		r.Data = s.newData(model.DataLost, nil, says)
	} else {
		r.Data = s.newData(model.DataLost, holders, says)
	}

	r.Then = []string{say.Format("Do not start {} alongside {}: their data would diverge permanently. "+
		"Stop {} and check whether {} old data is merely not mounted. If it is lost, rebuild the cluster from {}.",
		name(holders...), name(reset...), name(reset...), verb(reset, "its", "their"), name(holders...))}
	return r
}

// describeEmptyRestart returns the risk for a restart of every member without data. That may be intended, so it is not a
// violation.
func (s *replicaSet) describeEmptyRestart(reset []*node, first *node) *dataRisk {
	x := first.reset
	return &dataRisk{Cause: causes.LogLost, Certainty: model.Likely, Nodes: listNames(reset), Since: s.h.FormatStamp(x.start.At),
		Headline: say.Format("{} restarted without data and bootstrapped again, so the cluster lacks all earlier writes", subject(reset...)),
		Because: say.Format("{} had reached term {}, then restarted at term {} with an empty log.",
			subject(first), say.Stated(x.before.Pos, x.before.Term), say.Stated(x.start.Pos, x.start.Term)),
		Proof: slices.Concat(s.quote(locate(x.start.Pos), ""), s.quote(locate(x.before.Pos), "before the restart")),
		Data:  s.newData(model.DataLost, nil, "Only the previous data directories, or a backup, have the earlier writes."),
		Now:   checkDataDirectory}
}

// isOtherElection reports whether the leader after the start won a new election. A node that merely follows its old leader
// again has lost nothing that the others lack.
func (x *reset) isOtherElection() bool {
	now, before := x.reusedTerm, x.before
	followsSameLeader := now.View != history.Leads && before.View != history.Leads && now.About == before.About
	return now.Term < before.Term || !followsSameLeader
}

// findEmptyMajority finds a majority of the voters that restarted without data before any of them could catch up, where
// one of them then became the leader. It serves logs without terms, in which findReset has nothing to compare.
func (s *replicaSet) findEmptyMajority() *dataRisk {
	empty := s.filter(func(n *node) bool { return n.isVoter && n.lostState != nil })
	if len(empty) < 2 || !s.h.IsAligned {
		return nil
	}

	last := slices.MaxFunc(empty, func(a, b *node) int { return cmp.Compare(a.lostState.Seq, b.lostState.Seq) }).lostState
	empty = generic.Filter(empty, func(n *node) bool {
		return last.At-n.lostState.At <= s.h.Timeouts(history.Quiet) && !s.hasKnownLeaderBetween(n.member, n.lostState, last.Seq)
	})
	later := history.Between(s.h.Facts, last.At, history.Forever)
	i := slices.IndexFunc(later, func(f *history.Fact) bool { return f.Group == s.group && f.View == history.Leads })
	holders := s.filter(func(n *node) bool { return n.isVoter && !slices.Contains(empty, n) })
	areMajority := len(empty) >= max(2, s.h.Quorum(s.group)) && len(empty) > len(holders)
	includeLeader := i >= 0 && slices.ContainsFunc(empty, func(n *node) bool { return n.member == later[i].By })
	if !areMajority || !includeLeader {
		return nil
	}

	r := &dataRisk{Cause: causes.LogLost, Certainty: model.Likely, Nodes: listNames(empty), Since: s.h.FormatStamp(last.At),
		Headline: say.Format("{} restarted without data and elected a leader, so the earlier writes are probably lost", subject(empty...)),
		Because:  "They lost their stored state together. Their leader lacks committed writes, and overwrites the other replicas.",
		Data:     s.newData(model.DataLost, nil, "Only the previous data directories, or a backup, are sure to have the earlier writes."),
		Now:      checkDataDirectory,
		Then: []string{"Check whether the earlier writes can be read. " +
			"If not, restore them from the previous data directories or from a backup."}}

	for _, n := range empty[:2] {
		r.Proof = append(r.Proof, s.quote(locate(n.lostState.Pos), "no stored state")...)
	}

	r.Proof = append(r.Proof, s.quote(locate(later[i].Pos), "")...)
	return r
}
