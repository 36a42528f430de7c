package main

import (
	"context"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/parser"
)

// newestCluster is the line of a log from which on it is about one cluster, where
// several tests printed into it one after the other: each begins with nodes that
// start without a log. It is 1 where only one cluster, or none, is seen to start.
func newestCluster(ctx context.Context, log parser.Held, formats *parser.Described) (int64, error) {
	var c clusterStarts
	res, err := eachEvent(ctx, log, formats, c.observe)
	if err != nil {
		return 0, err
	}
	return max(c.from, 1), res.Close()
}

// starts follows the starts of nodes without a log.
type clusterStarts struct {
	from      int64 // the first line of the newest cluster
	nodes     map[string]bool
	nextFrom  int64 // where a node of it started anew; others may follow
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
	case c.nextNodes == nil || c.nextNodes[node]: // alone it may have lost its disk
		c.nextFrom, c.nextNodes = e.Pos.Line, map[string]bool{node: true}
	default:
		c.from, c.nodes, c.nextNodes = c.nextFrom, c.nextNodes, nil
		c.nodes[node] = true
	}
}
