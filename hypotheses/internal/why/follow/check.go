package follow

import (
	"cmp"
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/internal/trace/calltrace"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

type (
	call   = calltrace.Call
	record = calltrace.Record
	site   = calltrace.Site
	index  = model.Index
	nodeID = model.NodeID
)

// Findings are what the probes show of a run that has not passed.
type Findings struct {
	Losses []Loss // those on the most links first

	// UnderWay has the followers whose missing appends and responses are merely in flight at the end.
	UnderWay []string

	// Deviations are about errors and the fields of Ready, best first. One that explains the failure, or is
	// suspect, says so.
	Deviations []model.Deviation

	// Doubt says why the calls cannot show that the program is healthy, although Raft may commit. It may be nil.
	Doubt *model.Note
}

// A Result is the model of one cluster at the end of its trace.
type Result struct {
	cluster *calltrace.Cluster
	nodes   map[nodeID]*node // the latest instance of each
	clock   int              // ticks of the fastest node

	isProbed   bool
	unread     []string         // fields of Ready
	lastFilled map[string]*call // the last Ready in which each field had contents

	messageState
	commandState
}

// A node is the model of one instance.
type node struct {
	*calltrace.Instance
	state     calltrace.State
	ticks     int    // on the cluster's clock
	last      moment // its last call
	lastReady *call

	isDropped   bool
	applying    []calltrace.Entry // in a call of FSM.Apply
	lastAdvance moment
	useState
}

// A moment is a call with the cluster's clock.
type moment struct {
	*call
	clock int
}

// A Checker follows the calls and records of the clusters of a Go library.
type Checker struct {
	results map[*calltrace.Cluster]*Result
}

// NewChecker returns a Checker for the clusters of a trace.
func NewChecker(clusters []*calltrace.Cluster) *Checker {
	k := &Checker{results: map[*calltrace.Cluster]*Result{}}
	for _, c := range clusters {
		// After a gap, the Step of any message may be among the missing lines.
		if c.Gap == nil && (c.Library == string(model.EtcdRaft) || c.Library == string(model.HashicorpRaft)) {
			k.results[c] = newResult(c)
		}
	}
	return k
}

// Add takes the next call.
func (k *Checker) Add(c *calltrace.Call) {
	if r := k.results[c.Instance.Cluster]; r != nil {
		r.addCall(c)
	}
}

// AddRecord takes the next record.
func (k *Checker) AddRecord(rec *calltrace.Record) {
	if r := k.results[rec.Of.Cluster]; r != nil {
		r.addRecord(rec)
	}
}

// Finish returns the result for each cluster, by its name.
func (k *Checker) Finish() map[string]*Result {
	byName := map[string]*Result{}
	for c, r := range k.results {
		byName[c.Name] = r
	}
	return byName
}

// mostRemembered is how many messages or commands a cluster keeps after they are settled.
const mostRemembered = 4096

func newResult(c *calltrace.Cluster) *Result {
	r := &Result{cluster: c, nodes: map[nodeID]*node{}, lastFilled: map[string]*call{},
		messageState: newMessageState(), commandState: newCommandState()}

	size := max(mostRemembered/max(len(c.Siblings), 1), mostRemembered/16)
	r.stepped.Size, r.commands.Size = size, size
	return r
}

// nodeOf returns the model of an instance, or nil if a later one has replaced it.
func (r *Result) nodeOf(in *calltrace.Instance) *node {
	n := r.nodes[in.ID]
	if n != nil && n.Instance == in {
		return n
	}
	if n != nil && n.Start > in.Start {
		return nil
	}

	r.forgetMessagesOf(in.ID)
	r.nodes[in.ID] = &node{Instance: in, ticks: r.clock}
	return r.nodes[in.ID]
}

func (r *Result) addCall(c *call) {
	n := r.nodeOf(c.Instance)
	if n == nil || c.Op == calltrace.Overdue {
		return
	}
	if n.IsHashicorp() {
		r.addHashicorpCall(n, c)
		return
	}
	if c.Op == calltrace.Drop {
		n.isDropped = true
		return
	}

	if c.Op == calltrace.Tick {
		n.ticks++
		r.clock = max(r.clock, n.ticks)
	}
	n.last = moment{c, r.clock}
	if c.State != nil {
		n.state = *c.State
	}
	if !r.isProbed {
		return
	}

	switch c.Op {
	case calltrace.Ready:
		n.lastReady = c
		r.noteFilled(c)
		r.noteCreated(n.last)
		r.noteCommitted(n)
	case calltrace.Step:
		r.noteStepped(n, c)
	case calltrace.Advance, calltrace.AdvanceApply:
		n.lastAdvance = n.last
	}
}

func (r *Result) addRecord(rec *record) {
	r.isProbed = r.isProbed || rec.Op == calltrace.Followed // the line that says so may be missing with the start

	n := r.nodeOf(rec.Of)
	switch {
	case n == nil:
	case rec.Op == calltrace.Probed:
		r.isProbed, r.unread = true, rec.Unread
	case rec.Op == calltrace.ApplyError:
		r.addApplyError(n, rec)
	case len(rec.Commands) > 0:
		r.addCommandErrors(n, rec)
	default:
		r.addMessagePaths(rec)
	}
}

// isRunning reports whether a node, which may be nil, made calls until the end. A test stops a RawNode by no longer using it.
func (r *Result) isRunning(n *node) bool {
	return n != nil && n.last.call != nil && (n.EndsEarly || r.clock-n.last.clock < n.ElectionTick)
}

// patience is the longest that something may be under way, in a program whose ticks are slow.
const patience = time.Second

// hasWaited reports whether n went on for some ticks after a moment.
func (n *node) hasWaited(since moment, ticks int) bool {
	return n.last.call != nil && (n.last.clock-since.clock >= ticks || time.Duration(n.last.Time-since.Time) >= patience)
}

// StillOpen returns those losses of another window whose nodes still run. r may be nil.
func (r *Result) StillOpen(losses []Loss) []Loss {
	hasEnded := func(l Link) bool { return r == nil || !r.isRunning(r.nodes[l.From]) || !r.isRunning(r.nodes[l.To]) }
	return slices.DeleteFunc(losses, func(l Loss) bool { return slices.ContainsFunc(l.Links, hasEnded) })
}

// Find returns the findings. lives are the timelines of the cluster. r may be nil.
func (r *Result) Find(lives []*timeline.Timeline, o check.Options) (f Findings) {
	if r == nil || o.Test == model.TestPassed {
		return f
	}

	// In a guessed cluster, the Step of a message may have been given to another.
	if !r.cluster.IsGuessed {
		f.Losses = r.findLosses(lives, o)
		f.UnderWay = r.findUnderWay(o.Names)
	}

	f.Deviations = slices.Concat(r.findUnread(o), r.findLastErrors(lives, o), r.findApplyErrors(o))
	f.Doubt = cmp.Or(r.doubtApplies(o), doubtDelivery(f.Losses))

	weight := func(d model.Deviation) int { return slices.Index([]bool{d.Explains, d.IsSuspect, true}, true) }
	slices.SortStableFunc(f.Deviations, func(a, b model.Deviation) int { return weight(a) - weight(b) })
	return f
}
