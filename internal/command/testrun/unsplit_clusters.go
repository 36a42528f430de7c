package testrun

import (
	"context"
	"slices"
	"sort"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser"
)

// Lines that several tests have printed are separated into clusters, so that nothing is compared across a start with an empty log.
// A line belongs to the cluster in which its node has last started, since a test may leave its nodes running.

// A testCluster is one of those.
type testCluster struct {
	from, to int64 // its first and last line
	events   map[eventKey]int

	names   map[model.NodeID]bool // its nodes, and the members that they list
	running map[model.NodeID]bool // by each node that has logged; false after its stop
	sent    map[[2]model.NodeID]bool

	hasStart   bool
	isParallel bool // another cluster with the same IDs ran beside it, so its lines are those of both
	mayOverlap bool // an earlier node with one of its IDs has logged no stop

	joined *testCluster // of which it has turned out to be a part; may be nil
}

func (c *testCluster) root() *testCluster {
	for c.joined != nil {
		c = c.joined
	}
	return c
}

func (c *testCluster) isStopped() bool {
	for _, isRunning := range c.running {
		if isRunning {
			return false
		}
	}
	return true
}

// A separation assigns each line to a cluster.
type separation struct {
	all    []*testCluster
	byNode map[model.NodeID]*testCluster
	turns  []turn // in the order of the lines
	groups []string
}

// A turn is the first of some consecutive lines of one cluster.
type turn struct {
	line    int64
	cluster *testCluster
}

func separate(ctx context.Context, log parser.Held, formats *parser.Described) (*separation, error) {
	s := &separation{byNode: map[model.NodeID]*testCluster{}}
	var starts clusterStarts
	res, err := eachEvent(ctx, log, formats, func(e *model.Event) {
		starts.observe(e)
		if isAboutRaft(e) {
			s.observe(e)
		}
	})
	if err != nil {
		return nil, err
	}

	s.all = slices.DeleteFunc(s.all, func(c *testCluster) bool { return c.joined != nil })
	for k, started := range starts.all {
		if starts.all[:k+1].endInParallel() {
			s.markParallel(starts.all[max(k-1, 0)].from, started.lastReceipt)
		}
	}
	return s, res.Close()
}

func (s *separation) markParallel(from, to int64) {
	for _, c := range s.all {
		c.isParallel = c.isParallel || c.from <= to && c.to >= from
	}
}

// clusterAt returns the cluster of a line. One without an event, such as a line of a stack trace, goes with the line before it.
func (s *separation) clusterAt(line int64) *testCluster {
	i := sort.Search(len(s.turns), func(i int) bool { return s.turns[i].line > line })
	return s.turns[max(i-1, 0)].cluster.root()
}

func (s *separation) observe(e *model.Event) {
	c := s.findCluster(e)
	if n := len(s.turns); n == 0 || s.turns[n-1].cluster != c {
		s.turns = append(s.turns, turn{e.Pos.Line, c})
	}
	if !slices.Contains(s.groups, e.Group) {
		s.groups = append(s.groups, e.Group)
	}

	c.to = e.Pos.Line
	c.events[keyOf(e)]++
	if _, hasLogged := c.running[e.Node]; !hasLogged || e.Kind == model.Booted || e.Kind == model.Stopped {
		c.running[e.Node] = e.Kind != model.Stopped
	}
	s.byNode[e.Node], c.names[e.Node] = c, true

	switch e.Kind {
	case model.Booted:
		c.hasStart = true
		for _, n := range listMembers(e) {
			c.names[n] = true
		}
	case model.Sent:
		c.sent[[2]model.NodeID{e.Node, e.To}] = true
	case model.Received:
		s.joinSender(c, e)
	}
}

func listMembers(e *model.Event) []model.NodeID {
	if e.Config == nil {
		return nil
	}
	return slices.Concat(e.Config.Voters, e.Config.Learners)
}

// findCluster returns the cluster of an event's node, which is a new one if the event may begin another test.
func (s *separation) findCluster(e *model.Event) *testCluster {
	if len(s.all) == 0 {
		return s.add(e)
	}

	newest, own := s.all[len(s.all)-1].root(), s.byNode[e.Node]
	if own != nil {
		own = own.root()
	}
	if e.Kind != model.Booted {
		if own == nil {
			return newest
		}
		return own
	}

	c := newest
	if s.beginsCluster(e, newest, own == newest) {
		c = s.add(e)
	}
	c.mayOverlap = c.mayOverlap || own != nil && own != c && own.running[e.Node]
	return c
}

// beginsCluster reports whether a start belongs to a cluster other than the newest.
func (s *separation) beginsCluster(e *model.Event, newest *testCluster, isRestart bool) bool {
	isEmpty := e.Term == 0 && e.Last == 0
	if isRestart { // a unit test builds a lone node with any state
		return isEmpty || len(newest.running) == 1
	}

	members := listMembers(e)
	isKnown := func(n model.NodeID) bool { return newest.names[n] }
	isRelated := isKnown(e.Node) || len(members) == 0 || slices.ContainsFunc(members, isKnown)
	return !isRelated || isEmpty && newest.isStopped()
}

func (s *separation) add(e *model.Event) *testCluster {
	c := &testCluster{from: e.Pos.Line, names: map[model.NodeID]bool{}, running: map[model.NodeID]bool{},
		sent: map[[2]model.NodeID]bool{}, events: map[eventKey]int{}}
	s.all = append(s.all, c)
	return c
}

// joinSender handles a running node of c that receives a message from a later cluster. That was no other test then, but a node that was
// wiped or added.
func (s *separation) joinSender(c *testCluster, e *model.Event) {
	sender := s.byNode[e.From]
	if sender == nil {
		return
	}

	sender = sender.root()
	if sender.from <= c.from || !c.running[e.Node] || !sender.sent[[2]model.NodeID{e.From, e.Node}] {
		return
	}

	sender.joined = c
	for key, n := range sender.events {
		c.events[key] += n
	}
	c.mayOverlap = c.mayOverlap || sender.mayOverlap
	for n, isRunning := range sender.running {
		c.running[n], c.names[n] = isRunning, true
	}
}
