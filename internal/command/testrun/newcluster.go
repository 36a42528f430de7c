package testrun

import (
	"context"
	"slices"

	"github.com/raftdiag/raftdiag/internal/input/gotest"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser"
)

// A cluster is one of those that several tests start in one log. It is recognised by nodes that boot with an empty Raft log.
type cluster struct {
	from  int64 // its first line
	nodes map[string]bool

	needsVotes bool // its first node starts with other voters

	lastReceipt int64 // the line, or 0
	hasVote     bool  // a vote request has been received
	isStopped   bool
	stopped     map[string]bool // the nodes that have not started again
	strays      int             // appends that were received before any vote request, and so come from the leader of another cluster
}

// hasEnded reports whether all nodes have logged their stop before the next cluster started.
func (c *cluster) hasEnded() bool { return len(c.stopped) >= len(c.nodes) }

// hasResultIn reports whether any of the sorted lines at which tests have ended is in (from, to].
func hasResultIn(results []int64, from, to int64) bool {
	i, _ := slices.BinarySearch(results, from+1)
	return i < len(results) && results[i] <= to
}

// clusters are in the order of their starts.
type clusters []*cluster

func findClusters(ctx context.Context, log parser.Held, formats *parser.Described) (clusters, error) {
	var c clusterStarts
	res, err := eachEvent(ctx, log, formats, c.observe)
	if err != nil {
		return nil, err
	}
	return c.all, res.Close()
}

// newestStart returns the line at which the last cluster starts, or 1 if none is seen to.
func (all clusters) newestStart() int64 {
	if len(all) == 0 {
		return 1
	}
	return all[len(all)-1].from
}

// endInParallel reports whether the last cluster runs beside an earlier one, so that their lines cannot be told apart.
func (all clusters) endInParallel() bool {
	n := len(all)
	if n == 0 {
		return false
	}

	last := all[n-1]
	if all.startTogether() {
		return true
	}

	// One append to each node may have been in flight when the earlier cluster was stopped.
	logsVotes := slices.ContainsFunc(all, func(c *cluster) bool { return c.hasVote })
	return logsVotes && last.needsVotes && last.strays > len(last.nodes)
}

// startTogether reports whether the last cluster starts before the previous one has received a message or was stopped.
func (all clusters) startTogether() bool {
	n := len(all)
	return n > 1 && all[n-1].lastReceipt > 0 && all[n-2].lastReceipt == 0 && !all[n-2].isStopped
}

// countInTurn returns how many clusters precede the first that still runs when the next one starts: it has not stopped, and no test has
// ended since its start. results are the lines at which tests have ended.
func (all clusters) countInTurn(results []int64) int {
	for k := 1; k < len(all); k++ {
		if previous := all[k-1]; !previous.hasEnded() && !hasResultIn(results, previous.from, all[k].from) {
			return k - 1
		}
	}
	return len(all)
}

// clusterStarts tracks the nodes that boot with an empty Raft log.
type clusterStarts struct {
	all  clusters
	next *cluster // one node of the newest has booted empty again; a new cluster if others follow
}

func (c *clusterStarts) observe(e *model.Event) {
	if e.Kind == model.Booted && e.Set.Has(model.HasTerm) && e.Term == 0 && e.Last == 0 {
		c.observeStart(e)
	}
	if len(c.all) == 0 {
		return
	}

	switch newest := c.all[len(c.all)-1]; e.Kind {
	case model.Stopped:
		newest.isStopped = true
		newest.stopped[nameNode(e)] = true
	case model.Booted:
		if c.next == nil { // otherwise it may be a node of the next cluster
			delete(newest.stopped, nameNode(e))
		}
	case model.Received:
		newest.lastReceipt = e.Pos.Line
		newest.hasVote = newest.hasVote || e.Type == model.MsgVote
		if !newest.hasVote && (e.Type == model.MsgApp || e.Type == model.MsgHeartbeat) {
			newest.strays++
		}
	}
}

// nameNode returns the key of an event's node in a cluster, or "" if the node is unknown.
func nameNode(e *model.Event) string {
	node := e.Writer
	if e.Node != 0 {
		node = e.Node.String()
	}
	if node != "" && gotest.IsTestName(e.Group) { // the group already tells its cluster from the others
		node += " " + e.Group
	}
	return node
}

func (c *clusterStarts) observeStart(e *model.Event) {
	node := nameNode(e)
	if node == "" {
		return
	}

	started := &cluster{from: e.Pos.Line, nodes: map[string]bool{node: true}, stopped: map[string]bool{},
		needsVotes: e.Config != nil && len(e.Config.Voters) > 1}
	switch n := len(c.all); {
	case n == 0:
		c.all = clusters{started}
	case c.next == nil && !c.all[n-1].nodes[node]:
		c.all[n-1].nodes[node] = true
	case c.next == nil || c.next.nodes[node]: // a single node may just have lost its disk
		c.next = started
	default:
		c.next.nodes[node] = true
		c.all, c.next = append(c.all, c.next), nil
	}
}
