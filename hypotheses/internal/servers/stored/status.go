package stored

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/model"
)

// addStatus records the terms and indexes from the named node's status output or data directory. A directory overrides all
// other sources, and an output overrides older log lines.
func (s *replicaSet) addStatus(nodeName string, e *model.Event) {
	y := e.Status
	i := slices.IndexFunc(s.nodes, func(n *node) bool { return n.Node == nodeName })
	showsData := y.Failed == "" && (y.Cluster != "" || e.Set&(model.HasLast|model.HasCommit) != 0)
	if i < 0 && y.Stored == nil && !showsData {
		return
	}
	if i >= 0 && y.Stored != nil && s.nodes[i].IsStored { // a second directory of one node, such as a copy
		i, nodeName = -1, nodeName+" in "+e.Pos.Source
	}
	if i < 0 {
		i, s.nodes = len(s.nodes), append(s.nodes, &node{NodeData: model.NodeData{Node: nodeName}, isVoter: true})
	}

	n := s.nodes[i]
	if y.Stored == nil {
		if n.IsStored || y.Failed != "" || s.isOutdated(n, e) {
			return
		}
		if e.Has(model.HasCommit) && termOf(e) > 0 {
			n.statuses = append(n.statuses, e)
		}
	}

	at := locate(e.Pos)
	if y.Cluster != "" {
		if n.ClusterID != y.Cluster {
			n.formerCluster = n.ClusterID
		}
		n.ClusterID, n.clusterLine, n.answered = y.Cluster, at, true
	}

	if e.Has(model.HasCommit) {
		n.Commit, n.commitLine = new(uint64(e.Commit)), at
		n.IsCurrent = n.IsCurrent && *n.Commit <= *n.LastIndex
	}
	if e.Has(model.HasApplied) {
		n.Applied, n.appliedLine = new(uint64(e.Applied)), at
	}

	if e.Has(model.HasLast) {
		n.LastIndex, n.LastTerm, n.From, n.IsCurrent = new(uint64(e.Last)), nil, at, y.NoLeader
		if e.Has(model.HasIndex|model.HasLogTerm) && e.Index == e.Last {
			n.LastTerm = new(uint64(e.LogTerm))
		}
	}

	if y.Stored == nil {
		return
	}

	n.stored, n.IsStored, n.IsCurrent = e, true, e.Has(model.HasLast) && !y.Stored.IsPartial
	n.Damage, n.truncation = y.Stored.Damage, ""
	n.damageLine = &model.Where{Source: e.Pos.Source, Line: cmp.Or(y.Stored.DamageLine, e.Pos.Line)}
	n.compareWithDatabase(at)
}

// isOutdated reports whether n's log shows a restart, an outage or a higher index after the output e.
func (s *replicaSet) isOutdated(n *node, e *model.Event) bool {
	if n.member == nil || !n.member.HasLog() {
		return false
	}
	runs := s.h.Runs[n.member.Index]
	if e.Time == model.NoStamp {
		return n.LastIndex != nil && e.Has(model.HasLast) && uint64(e.Last) < *n.LastIndex
	}
	hasRestarted := len(runs) > 0 && runs[len(runs)-1].At > e.Time+s.h.Timeouts(1)
	return hasRestarted || n.IsOut && n.member.LastLineAt() > e.Time
}
