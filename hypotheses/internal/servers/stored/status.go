package stored

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag"
)

// addStatus records the terms and indexes from the named node's status output or data directory. A directory overrides all
// other sources, and an output overrides older log lines.
func (s *replicaSet) addStatus(nodeName string, e *raftdiag.Event) {
	y := e.Status
	i := slices.IndexFunc(s.nodes, func(n *node) bool { return n.Node == nodeName })
	showsData := y.Failed == "" && (y.Cluster != "" || e.Set&(raftdiag.HasLast|raftdiag.HasCommit) != 0)
	if i < 0 && y.Stored == nil && !showsData {
		return
	}
	if i >= 0 && y.Stored != nil && s.nodes[i].IsStored { // a second directory of one node, such as a copy
		i, nodeName = -1, nodeName+" in "+e.Pos.Source
	}
	if i < 0 {
		i, s.nodes = len(s.nodes), append(s.nodes, &node{NodeData: raftdiag.NodeData{Node: nodeName}, isVoter: true})
	}

	n := s.nodes[i]
	if y.Stored == nil {
		if n.IsStored || y.Failed != "" || s.isOutdated(n, e) {
			return
		}
		if e.Has(raftdiag.HasCommit) && termOf(e) > 0 {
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

	if e.Has(raftdiag.HasCommit) {
		n.Commit, n.commitLine = new(uint64(e.Commit)), at
		n.IsCurrent = n.IsCurrent && *n.Commit <= *n.LastIndex
	}
	if e.Has(raftdiag.HasApplied) {
		n.Applied = new(uint64(e.Applied))
	}

	if e.Has(raftdiag.HasLast) {
		n.LastIndex, n.LastTerm, n.From, n.IsCurrent = new(uint64(e.Last)), nil, at, y.NoLeader
		if e.Has(raftdiag.HasIndex|raftdiag.HasLogTerm) && e.Index == e.Last {
			n.LastTerm = new(uint64(e.LogTerm))
		}
	}

	if y.Stored == nil {
		return
	}

	n.stored, n.IsStored, n.IsCurrent = e, true, e.Has(raftdiag.HasLast) && !y.Stored.IsPartial
	n.Damage, n.isTruncated = y.Stored.Damage, false
	n.damageLine = &raftdiag.Where{Source: e.Pos.Source, Line: cmp.Or(y.Stored.DamageLine, e.Pos.Line)}
	n.compareWithDatabase(at)
}

// isOutdated reports whether n's log shows a restart, an outage or a higher index after the output e.
func (s *replicaSet) isOutdated(n *node, e *raftdiag.Event) bool {
	if n.member == nil || !n.member.HasLog() {
		return false
	}
	runs := s.h.Runs[n.member.Index]
	if e.Time == raftdiag.NoStamp {
		return n.LastIndex != nil && e.Has(raftdiag.HasLast) && uint64(e.Last) < *n.LastIndex
	}
	hasRestarted := len(runs) > 0 && runs[len(runs)-1].At > e.Time+s.h.Timeouts(1)
	return hasRestarted || n.IsOut && n.member.LastLineAt() > e.Time
}
