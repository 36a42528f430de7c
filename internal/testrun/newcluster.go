package testrun

import (
	"context"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/parser"
)

// newestCluster returns the line at which the last cluster starts in a log that several tests wrote in turn. A new cluster
// is recognised by nodes that boot with an empty Raft log. It returns 1 if no cluster is seen to start.
func newestCluster(ctx context.Context, log parser.Held, formats *parser.Described) (int64, error) {
	var c clusterStarts
	res, err := eachEvent(ctx, log, formats, c.observe)
	if err != nil {
		return 0, err
	}
	return max(c.from, 1), res.Close()
}

// clusterStarts tracks the nodes that boot with an empty Raft log.
type clusterStarts struct {
	from      int64 // the first line of the newest cluster
	nodes     map[string]bool
	nextFrom  int64 // the line at which one of its nodes booted empty again; a new cluster if others follow
	nextNodes map[string]bool
}

func (c *clusterStarts) observe(e *raftdiag.Event) {
	if e.Kind != raftdiag.Booted || !e.Set.Has(raftdiag.HasTerm) || e.Term != 0 || e.Last != 0 {
		return
	}

	node := e.Writer
	if e.Node != 0 {
		node = e.Node.String()
	}

	switch {
	case node == "":
	case c.nodes == nil:
		c.from, c.nodes = e.Pos.Line, map[string]bool{node: true}
	case c.nextNodes == nil && !c.nodes[node]:
		c.nodes[node] = true
	case c.nextNodes == nil || c.nextNodes[node]: // a single node may just have lost its disk
		c.nextFrom, c.nextNodes = e.Pos.Line, map[string]bool{node: true}
	default:
		c.from, c.nodes, c.nextNodes = c.nextFrom, c.nextNodes, nil
		c.nodes[node] = true
	}
}
