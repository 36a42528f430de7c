package raftdiag

import "slices"

// Data compares what the nodes of a group have stored, and says whose data to keep.
type Data struct {
	Risk  DataRisk   `json:"risk"`
	Keep  []string   `json:"keep"` // each of these has all that the compared nodes have; empty if the figures do not decide
	Says  string     `json:"says"` // whose data to keep and why, in whole sentences
	Nodes []NodeData `json:"nodes"`
}

// A DataRisk is what has happened to the data of a group.
type DataRisk string

// The risks. With any but NoRisk, starting or replacing a member can destroy the only copy of a write.
const (
	NoRisk       DataRisk = "none"     // the figures show no loss
	DataLost     DataRisk = "lost"     // the nodes that serve lack committed entries that they once had
	DataDiverged DataRisk = "diverged" // nodes hold different entries at one index, or belong to different clusters
	DataForced   DataRisk = "forced"   // a node was forced to form a cluster, and others hold entries that it lacks
)

// NodeData is what one node has stored, as far as its log, a status output or its data
// directory shows. A figure that none of them gives is nil.
type NodeData struct {
	Node         string  `json:"node"`
	LastTerm     *uint64 `json:"last_term"` // of its last entry
	LastIndex    *uint64 `json:"last_index"`
	Commit       *uint64 `json:"commit"`
	Applied      *uint64 `json:"applied"`
	IsCurrent    bool    `json:"current"` // LastIndex holds at the end; else the node may have got more entries since
	ClusterID    string  `json:"cluster_id"`
	StartedEmpty bool    `json:"started_empty"` // it started without data after the group had had a leader
	Forced       bool    `json:"forced"`        // it was forced to form a cluster, by a flag or a recovery file
	Damage       string  `json:"damage"`        // what cannot be read or is missing; empty if nothing shows any
	IsOut        bool    `json:"out"`           // it has ended, or the others get no answer from it
	IsStored     bool    `json:"stored"`        // the figures were read from its data directory
	From         *Where  `json:"from"`          // the line that gives LastIndex
}

// FindNewest returns one of the given nodes that has all that the others of them have, or the
// empty string if the figures do not decide. d may be nil.
func (d *Data) FindNewest(nodes []string) string {
	if d == nil || d.Risk == DataDiverged || d.Risk == DataForced {
		return ""
	}
	rows := slices.DeleteFunc(slices.Clone(d.Nodes), func(n NodeData) bool { return !slices.Contains(nodes, n.Node) })
	if len(rows) < len(nodes) {
		return ""
	}
	for _, n := range rows {
		isBehind := slices.ContainsFunc(rows, func(o NodeData) bool {
			return o.Node != n.Node && !o.IsEmpty() && (n.Forced != o.Forced || !n.Covers(&o))
		})
		if slices.Contains(d.Keep, n.Node) || d.Risk == NoRisk && !isBehind && !n.IsEmpty() && n.Damage == "" {
			return n.Node
		}
	}
	return ""
}

// IsEmpty reports whether the node is known to have no entry.
func (n *NodeData) IsEmpty() bool {
	return n.IsCurrent && orZero(n.LastIndex) == 0 && orZero(n.Applied) == 0 && n.Damage == ""
}

// Covers reports whether the log of n is at least as up to date as that of o (Raft section 5.4.1).
// The figures of n may be lower bounds; those of o must be current.
func (n *NodeData) Covers(o *NodeData) bool {
	last, otherLast := orZero(n.LastIndex), orZero(o.LastIndex)
	switch {
	case !o.IsCurrent || orZero(o.Applied) > max(last, orZero(n.Commit), orZero(n.Applied)):
		return false
	case n.LastTerm != nil && o.LastTerm != nil:
		return *n.LastTerm > *o.LastTerm || *n.LastTerm == *o.LastTerm && last >= otherLast
	}
	return orZero(n.Commit) >= otherLast
}

func orZero(n *uint64) uint64 {
	if n == nil {
		return 0
	}
	return *n
}
