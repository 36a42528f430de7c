package contract

import (
	"cmp"
	"slices"
	"sort"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/internal/catalog/rule"
	"github.com/raftdiag/raftdiag/internal/trace/calltrace"
	"github.com/raftdiag/raftdiag/model"
)

type (
	call    = calltrace.Call
	index   = model.Index
	nodeID  = model.NodeID
	message = calltrace.Message
)

const (
	mostRemembered = 4096 // messages or entries, shared by the clusters of a test
	fewRemembered  = 256  // for each cluster, however many there are
)

// A cluster is the model of one Raft group.
type cluster struct {
	*Result
	nodes  []*node
	nodeOf map[*calltrace.Instance]*node
	byID   map[nodeID][]*node // in the order of creation
	calls  int
	clock  int // ticks of the fastest node

	sent      calltrace.Recent[uint64, *sent]
	forgotten [messageKinds]bool // some were evicted from sent
	usages    channelUsages
	committed calltrace.Recent[index, commitment]
	leaders   calltrace.Recent[model.Term, election]
	votes     calltrace.Recent[ballot, *sent]
	removedAt map[nodeID]model.Stamp
	hadLeader bool

	progressState

	// Of hashicorp/raft.
	firstStored calltrace.Recent[calltrace.Entry, *call] // by index and term
	changes     []memberChange
}

// A node is the model of one instance.
type node struct {
	*calltrace.Instance
	cluster       *cluster
	state         calltrace.State // during a check, before the call
	conf          calltrace.Conf  // likewise
	confShownBy   *call           // the last call with a membership
	ticks, readys int             // calls so far
	lastCallOf    map[calltrace.Op]*call
	lastCall      *call // apart from its drop
	panic         *call
	lastOverdue   *call
	resumedBy     *call // the first progress of its loop since then

	loopState
	batchState
	storageState
	transportState
	memberState
	callbackState
	serverState
	workState
}

// NodeName implements [model.Namer].
func (n *node) NodeName(id model.NodeID) string { return n.cluster.NodeName(id) }

// A moment is a call, with the progress of its node's loop until then.
type moment struct {
	*call
	ticks, readys int
}

// sayNumber returns the number of the Ready that the call of m returns or advances.
func (m moment) sayNumber() say.Value { return say.Recorded(m.call, m.Number) }

// A Checker follows the calls of all clusters of a trace. The zero value is ready to use.
type Checker struct {
	Names model.NodeNames

	open    map[*calltrace.Cluster]*cluster // that have further calls
	nodes   []*node                         // of those, by the numbers of their instances
	results map[string]*Result
}

// Add takes the next call.
func (k *Checker) Add(c *calltrace.Call) {
	number := c.Instance.Number()
	if number >= len(k.nodes) || k.nodes[number] == nil {
		k.openCluster(c.Instance.Cluster)
	}

	n := k.nodes[number]
	n.observe(c)
	n.check(c)

	g := n.cluster
	g.calls++
	if g.calls == g.Calls {
		k.closeCluster(g)
	}
}

func (k *Checker) openCluster(c *calltrace.Cluster) {
	if k.open == nil {
		k.open = map[*calltrace.Cluster]*cluster{}
		k.results = map[string]*Result{}
	}

	g := newCluster(c, k.Names)
	k.open[c], k.results[c.Name] = g, g.Result
	for _, n := range g.nodes {
		k.nodes = append(k.nodes, make([]*node, max(n.Number()+1-len(k.nodes), 0))...)
		k.nodes[n.Number()] = n
	}
}

// closeCluster follows the last call of g, and frees its memory.
func (k *Checker) closeCluster(g *cluster) {
	g.checkEnd()
	delete(k.open, g.Cluster)
	for _, n := range g.nodes {
		k.nodes[n.Number()] = nil
	}
}

// Finish returns the result for each cluster, by its name.
func (k *Checker) Finish() map[string]*Result {
	for _, g := range k.open {
		g.checkEnd()
	}

	noteElections(k.results)
	return k.results
}

func newCluster(c *calltrace.Cluster, names model.NodeNames) *cluster {
	g := &cluster{
		Result:    &Result{Cluster: c, names: names, byPlace: map[place]*deviation{}},
		nodeOf:    map[*calltrace.Instance]*node{},
		byID:      map[nodeID][]*node{},
		removedAt: map[nodeID]model.Stamp{},
	}
	g.untraced = map[nodeID]*call{}

	size := max(fewRemembered, mostRemembered/len(c.Siblings))
	g.sent.Size, g.committed.Size, g.leaders.Size, g.votes.Size = size, size, size, size
	g.firstStored.Size, g.commits.Size = size, size

	for _, in := range c.Instances {
		n := newNode(g, in)
		n.writtenEntries.Size = size

		g.nodes = append(g.nodes, n)
		g.nodeOf[in] = n
		g.byID[n.ID] = append(g.byID[n.ID], n)
		g.end = max(g.end, in.End)
	}
	return g
}

func newNode(g *cluster, in *calltrace.Instance) *node {
	n := &node{Instance: in, cluster: g}
	n.callsBySite = map[*model.Location]int{}
	n.lastCallOf = map[calltrace.Op]*call{}
	n.lastTakeOf = map[channel]*call{}
	n.lastSnapshotTo = map[nodeID]*sent{}
	n.links = map[route]*link{}
	n.stepsBySender = map[nodeID]int{}
	return n
}

func (n *node) check(c *call) {
	if n.IsHashicorp() {
		n.checkHashicorp(c)
		return
	}

	n.checkReadBack(c)
	switch c.Op {
	case calltrace.New:
		n.checkStart(c)
	case calltrace.Drop:
		n.checkDrop(c)
		return
	case calltrace.Overdue:
		n.lastOverdue, n.resumedBy = c, nil
		return
	case calltrace.Step:
		n.checkStep(c)
	case calltrace.Borrow, calltrace.Take:
		n.access(c)
	}

	n.checkOrder(c)
	n.checkMembers(c)
	n.checkElection(c)
	returnsLight := n.HasAccessors() && (c.Op == calltrace.Advance || c.Op == calltrace.AdvanceAppend)
	if (c.Op == calltrace.Ready || returnsLight) && c.Panic == "" {
		n.addBatch(c)
	}
	if c.Panic != "" && n.panic == nil {
		n.checkPanic(c)
	}

	switch c.Op {
	case calltrace.Tick:
		n.ticks++
	case calltrace.Ready:
		n.readys++
	}
	n.lastCall, n.lastCallOf[c.Op] = c, c
	n.state = *cmp.Or(c.State, &n.state)
	if c.Conf != nil {
		n.conf, n.confShownBy = *c.Conf, c
	}
}

// checkEnd applies the rules that need the whole run. After a gap, a call that is owed may be among the missing ones.
func (g *cluster) checkEnd() {
	g.IsLeaderless = !g.hadLeader && slices.ContainsFunc(g.nodes, func(n *node) bool { return n.bootstrap != nil })
	if !g.isShutDown {
		g.recordProgress(g.end)
	}

	for _, n := range g.nodes {
		if n.IsHashicorp() {
			n.checkHashicorpEnd()
		}
		if n.lastCall == nil {
			continue
		}

		n.checkRestart()
		n.checkAdvances()
		n.checkUnread()
		if g.Gap == nil {
			n.checkLoopEnd()
			n.checkDeliveries()
			n.checkMembersEnd()
		}
	}
}

func (n *node) hasCalled(op calltrace.Op) bool { return n.lastCallOf[op] != nil }

func (n *node) now(c *call) moment {
	return moment{c, n.ticks, n.readys}
}

// timeoutsSince returns the whole election timeouts since m, by the node's own ticks.
func (n *node) timeoutsSince(m moment) int { return n.ticksSince(m) / n.ElectionTick }

func (n *node) ticksSince(m moment) int { return n.ticks - m.ticks }

func (n *node) sayTicksSince(m moment) say.Value { return say.TicksSince(m.call, n.ticksSince(m)) }

func (n *node) sayConf(c *call, conf calltrace.Conf) say.Value {
	return say.Recorded(c, conf.Config().Describe(n))
}

// sayOwnConf returns the last membership of n.
func (n *node) sayOwnConf() say.Value { return n.sayConf(cmp.Or(n.confShownBy, n.Creation), n.conf) }

// isTraced reports whether any instance has had an ID.
func (g *cluster) isTraced(id nodeID) bool { return g.byID[id] != nil }

func (n *node) livedAfter(c *call) time.Duration { return time.Duration(n.End - c.Time) }

func (n *node) hasStarted() bool {
	return n != nil && n.lastCall != nil && n.Creation != nil && n.Creation.State != nil
}

// find returns the instance that had an ID at some time, or nil.
func (g *cluster) find(id nodeID, at model.Stamp) *node {
	// Each has ended by the start of the next.
	all := g.byID[id]
	i := sort.Search(len(all), func(i int) bool { return at <= all[i].End })
	if i == len(all) || at < all[i].Start {
		return nil
	}
	return all[i]
}

// method returns the library's name for a call, as a template.
func method(c *call) string {
	switch {
	case c.Op == calltrace.New:
		return "{new}"
	case !c.Instance.HasAccessors():
		return "{" + string(c.Op) + "}"
	case c.Part != "":
		return channel{c.IsLight, c.Part}.accessor()
	}
	return cmp.Or(c.Method, string(c.Op))
}

// asCall adds parentheses to the name of a method. Those of a placeholder go inside, since a library may word the call differently.
func asCall(name string) say.Value {
	if opened, isPlaceholder := strings.CutSuffix(name, "}"); isPlaceholder {
		return say.LibraryTerm(rule.Template(opened + "()}"))
	}
	return say.LibraryTerm(rule.Template(name + "()"))
}
