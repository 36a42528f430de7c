package stored

import (
	"cmp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// A dataRisk describes lost, diverged or forced data.
type dataRisk struct {
	Data      *model.Data
	Cause     string
	Violation string // the safety property that is broken; empty unless lines prove it
	IsFault   bool   // without a Violation: a line shows that a node has lost data, so the verdict is at least a fault
	Certainty model.Certainty
	Nodes     []string // that the cause applies to
	Headline  string   // without its last full stop
	Because   string
	First     string   // the step that replaces the backup, where no data is known to be lost
	Now       string   // the step that cannot wait until the data is copied
	Then      []string // the steps after the data is copied
	Since     *string
	Proof     []model.Quote
}

// findRisk returns the most serious risk, or nil. For isMismatch, see listClaims.
func (s *replicaSet) findRisk(isMismatch bool) *dataRisk {
	return cmp.Or(s.findSoleLeaders(), s.findTakeover(), s.findReset(), s.findEmptyMajority(), s.findForce(), s.findConflict(),
		s.findLeaderBehind(), s.findSharedLeaderID(), s.findOtherCluster(isMismatch), s.findTruncatedLog(),
		s.findTruncation(), s.findMinorityLeader())
}

// findForce finds a node that was forced to form a new cluster while others had more entries.
func (s *replicaSet) findForce() *dataRisk {
	for _, n := range s.filter(func(n *node) bool { return n.force != nil && n.force.commit > 0 }) {
		x := n.force
		forcedAt := say.Stated(x.line.Pos, x.commit)
		dropped := s.filter(func(o *node) bool { return o != n && s.isLeftBehind(o, n) })
		ahead := generic.Filter(dropped, func(o *node) bool { return generic.Deref(o.Commit) > x.commit })
		r := &dataRisk{Cause: causes.ForcedNewCluster, Violation: causes.CommittedConflict, Certainty: model.Proven,
			Nodes: []string{n.Node}, Since: s.h.FormatStamp(x.line.At), Proof: s.quote(locate(x.line.Pos), "")}

		if len(ahead) > 0 {
			most := slices.MaxFunc(ahead, func(a, b *node) int { return cmp.Compare(*a.Commit, *b.Commit) })
			r.Headline = say.Format("{} was forced to form a new cluster, and lacks committed writes that {} {}",
				subject(n), name(ahead...), verb(ahead, "holds", "hold"))
			r.Because = say.Format("{} was forced at index {}, but {} had committed up to {}.",
				subject(n), forcedAt, name(most), stated(most.commitLine, most.Commit))
			r.Proof = append(r.Proof, s.quote(most.commitLine, "")...)
		} else if ahead = generic.Filter(dropped, func(o *node) bool {
			return generic.Deref(o.LastIndex) > max(x.commit, x.last)+1
		}); len(ahead) > 0 {
			r.Violation, r.Certainty = "", model.Likely
			r.Headline = say.Format("{} was forced to form a new cluster, and lacks entries that {} {}",
				subject(n), name(ahead...), verb(ahead, "holds", "hold"))
			r.Because = say.Format("{} was forced at index {}, but the log of {} extends to {}.",
				subject(n), forcedAt, name(ahead[0]), stated(ahead[0].From, ahead[0].LastIndex))
			r.Proof = append(r.Proof, s.quote(ahead[0].From, "")...)
		} else {
			continue
		}

		if !s.hasRunForced(n) { // it may be a temporary copy, as k3s makes at each start
			r.Violation, r.Certainty = "", model.Likely
		}

		r.Data = s.newData(model.DataForced, nil,
			say.Format("Keep both sides. The old writes after entry {} exist only on {}, and any writes since the forced start only on {}.",
				forcedAt, name(ahead...), name(n)))
		r.Then = []string{say.Format(
			"Do not delete the data of {}, even if {} for that. Remove the flag that forces a new cluster from {}. "+
				"Then choose which side to keep, and replay the writes it lacks from a copy of the other.",
			name(ahead...), verb(ahead, "its log asks", "their logs ask"), name(n))}
		return r
	}
	return nil
}

// hasRunForced reports whether a forced node kept logging for some time, or another node learned that it was removed.
func (s *replicaSet) hasRunForced(n *node) bool {
	at := n.force.line.At
	return n.member.LastLineAt()-at >= s.h.Timeouts(history.Missed) ||
		slices.ContainsFunc(history.Between(s.h.Facts, at, history.Forever), func(f *history.Fact) bool {
			return f.By != n.member && (f.Sign == model.SelfRemoved || f.Trouble == model.PeerRemoved)
		})
}

// isLeftBehind reports whether o's data belongs to the cluster that the forced node has left.
func (s *replicaSet) isLeftBehind(o, forced *node) bool {
	if o.ClusterID != "" && o.ClusterID != forced.ClusterID {
		return false
	}
	if o.member == nil || !o.member.HasLog() {
		return o.stored != nil && forced.stored != nil && lists(o.stored, forced.stored) && !lists(forced.stored, o.stored)
	}

	at := forced.force.line.At
	followsForced := slices.ContainsFunc(history.Between(s.h.FactsBy[o.member.Index], at, history.Forever), func(f *history.Fact) bool {
		return knowsLeader(f) && f.About == forced.member
	})
	keptOldData := (o.emptyStart == nil || o.emptyStart.At < at) && o.formerCluster == ""
	if !s.h.IsAligned || followsForced || !keptOldData {
		return false
	}
	return o.member.FirstLineAt() < at || !s.h.KnowsLeaderSince(o.member, at)
}

// lists reports whether the members in one directory include the owner of another.
func lists(dir, other *model.Event) bool {
	return slices.ContainsFunc(dir.Status.Peers, func(p model.Standing) bool {
		return len(other.Status.Self) > 0 && slices.Contains(p.Words, other.Status.Self[0])
	})
}

// findConflict finds two data directories of one cluster that cannot both be right.
func (s *replicaSet) findConflict() *dataRisk {
	stored := s.filter(func(n *node) bool { return n.stored != nil })
	for i, a := range stored {
		for _, b := range stored[i+1:] {
			x, y, why := findConflictingRuns(a, b)
			if why == "" || a.ClusterID != b.ClusterID {
				continue
			}

			r := &dataRisk{Cause: causes.CommittedConflict, Violation: causes.CommittedConflict, Certainty: model.Proven,
				Nodes: listNames([]*node{a, b}), Because: why,
				Headline: say.Format("{} hold different data, and a higher term or index does not show which is correct", subject(a, b)),
				Proof: slices.Concat(s.quote(&model.Where{Source: a.stored.Pos.Source, Line: x.Line}, ""),
					s.quote(&model.Where{Source: b.stored.Pos.Source, Line: y.Line}, "")),
				Then: []string{"Compare the data to choose which side to keep, and replay the writes it lacks from a copy of the other."}}

			if a.ClusterID == "" { // they may belong to unrelated clusters
				r.Violation, r.Certainty = "", model.Likely
			}

			r.Data = s.newData(model.DataDiverged, nil, "Keep both sides. Each may hold writes that the other lacks.")
			return r
		}
	}
	return nil
}

// findConflictingRuns returns entries of two directories that violate Log Matching or State Machine Safety, with an
// explanation. The content of term 1 is not compared, since each initial member writes those entries itself.
func findConflictingRuns(a, b *node) (x, y model.TermRun, why string) {
	committed := model.Index(min(max(generic.Deref(a.Commit), generic.Deref(a.Applied)),
		max(generic.Deref(b.Commit), generic.Deref(b.Applied))))
	if a.truncation != "" || b.truncation != "" {
		committed = 0
	}

	inA, inB := a.stored.Pos, b.stored.Pos
	for _, x := range a.stored.Status.Stored.Terms {
		for _, y := range b.stored.Status.Stored.Terms {
			isSameRun := x.Term == y.Term && x.First == y.First && x.Last == y.Last
			switch first := max(x.First, y.First); {
			case isSameRun && x.Term > 1 && x.Sum != y.Sum:
				return x, y, say.Format("Their entries {} to {} have the same term but different content.",
					say.Stated(inA, x.First), say.Stated(inA, x.Last))
			case x.Term != y.Term && first <= min(x.Last, y.Last, committed):
				return x, y, say.Format("Both have committed entry {}, but with term {} on {} and term {} on {}.",
					say.Stated(inA, first), say.Stated(inA, x.Term), name(a), say.Stated(inB, y.Term), name(b))
			}
		}
	}
	return x, y, ""
}

// findOtherCluster finds members with different cluster IDs. The larger side need not be the original: only a node's own
// history shows that it is the one that left.
func (s *replicaSet) findOtherCluster(isMismatch bool) *dataRisk {
	sides := map[string][]*node{}
	for _, n := range s.filter(func(n *node) bool { return n.ClusterID != "" && (isMismatch || n.answered) }) {
		sides[n.ClusterID] = append(sides[n.ClusterID], n)
	}

	if len(sides) < 2 {
		return nil
	}

	ids := generic.SortedKeys(sides)
	slices.SortStableFunc(ids, func(a, b string) int { return len(sides[a]) - len(sides[b]) })
	smallest, most := sides[ids[0]], sides[ids[len(ids)-1]]
	r := &dataRisk{Cause: causes.ClusterIDMismatch, Certainty: model.Proven,
		Proof: slices.Concat(s.quote(smallest[0].clusterLine, ""), s.quote(most[0].clusterLine, ""))}
	var parts []string

	for _, id := range ids {
		parts = append(parts, say.Format("{} {} in cluster {}.", subject(sides[id]...), verb(sides[id], "is", "are"), say.Input(id)))
	}

	r.Headline, r.Because = "The members belong to different clusters, and each side has its own data", strings.Join(parts, " ")
	if len(smallest) < len(most) {
		r.Nodes = listNames(smallest)
	}

	hasMoved := func(n *node) bool { return n.formerCluster != "" }
	hasOneMinority := len(ids) == 2 && len(smallest) < len(most)
	cameFromMajority := !slices.ContainsFunc(smallest, func(n *node) bool { return n.formerCluster != ids[1] })
	if hasOneMinority && cameFromMajority && !slices.ContainsFunc(most, hasMoved) {
		r.Headline = say.Format("{} {} left the cluster of {} and started with different data",
			subject(smallest...), verb(smallest, "has", "have"), name(most...))
		r.Data = s.newData(model.DataDiverged, most,
			say.Format("{} still have the cluster's data. Writes that {} accepted since then exist only there.",
				subject(most...), name(smallest...)))
		return r
	}

	r.Data = s.newData(model.DataDiverged, nil,
		"The available data does not show which side is the original; it need not be the larger one.")
	r.Then = []string{"Compare the data on both sides and choose which to keep. Then add the other nodes to it as new members."}
	return r
}

// findTruncatedLog finds a single-voter cluster whose log ends before its database's applied index. With other voters, a
// leader would send the entries again.
func (s *replicaSet) findTruncatedLog() *dataRisk {
	cut := s.filter(func(n *node) bool { return n.truncation != "" && !n.Forced })
	if len(cut) != 1 || !s.hasOneVoter() || len(s.filter(func(n *node) bool { return n.LastIndex != nil || n.ClusterID != "" })) > 1 {
		return nil
	}

	n := cut[0]
	return &dataRisk{Cause: causes.LogCorrupt, Certainty: model.Proven, Nodes: []string{n.Node},
		Proof:    check.AddQuotes(s.quote(n.damageLine, ""), s.quote(n.appliedLine, "")...),
		Headline: say.Format("The log of {} is truncated, and no other member has the lost entries", name(n)),
		Because:  "The log " + n.truncation + ". New writes reuse the indexes in between and may never be applied.",
		Data:     s.newData(model.DataLost, cut, say.Format("The database of {} holds more than its log.", name(n))),
		Then:     []string{"Stop the clients and restore the node from its own database file."}}
}

// findForced returns the nodes that were forced to form a cluster, with the first such line.
func (s *replicaSet) findForced() ([]string, []model.Quote) {
	forced := s.filter(func(n *node) bool { return n.force != nil && n.force.commit > 0 })
	if len(forced) == 0 {
		return nil, nil
	}
	return listNames(forced), s.quote(locate(forced[0].force.line.Pos), "")
}

// findDamage returns the nodes whose data directories are corrupt, a description for the first of them, and the evidence.
func (s *replicaSet) findDamage() (nodes []string, says string, proof []model.Quote) {
	damaged := s.filter(func(n *node) bool { return n.IsStored && n.stored.Status.Stored.Damage != "" })
	for _, n := range damaged {
		says, proof = cmp.Or(says, say.Format("On {}, {}.", name(n), say.Input(n.Damage))), append(proof, s.quote(n.damageLine, "")...)
	}
	return listNames(damaged), says, proof
}
