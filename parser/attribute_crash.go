package parser

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/internal/catalog/errclass"
	"github.com/raftdiag/raftdiag/internal/input/crash"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/dialect"
	"github.com/raftdiag/raftdiag/parser/internal/item"
)

// A crash names no node, and an exception does not say whether the process ends. The lines after it show both:
//
//	received message node=2 type=AppendEntries
//	panic: runtime error: index out of range [-1]
//	sending message  node=1 type=AppendEntries
//	received message node=3 type=AppendEntries    only node 2 is silent
//
// So a crash waits for them. It is emitted before the next event of its node, which in a merged stream may follow those of others.

// crashesSoFar has the crashes of a stream that wait, and the nodes that they may belong to.
type crashesSoFar struct {
	isRead  bool         // the log is that of a program with statements or a mapping
	nodeOf  model.NodeID // of a log without any of those, by its name
	nodes   []lastEvent
	pending []*pendingCrash
	now     model.Stamp
}

// A lastEvent is the newest event of a node.
type lastEvent struct {
	node     model.NodeID
	writer   string
	time     model.Stamp
	hasEnded bool
}

type pendingCrash struct {
	item.Item
	time     model.Stamp    // of the last line before it
	suspects []model.NodeID // they logged just before it, and have not since

	isBare     bool // it has no prefix, whereas a logger may name a host or a thread
	isShared   bool // several nodes log under its writer's name
	isOutlived bool // one of those has gone on
	isPlaced   bool // a node has got it
}

const (
	// longestPause is for how long a running node may log nothing. Heartbeats are more frequent.
	longestPause = model.Stamp(2 * time.Second)

	// These bound the work for each line.
	mostCrashNodes, mostPendingCrashes = 32, 16
)

// addCrashItem takes an item of the crashReader.
func (r *resolver) addCrashItem(w *writer, it *item.Item) {
	e, held := &it.Event, r.panic
	continuesHeld := held != nil && isSameWriter(&held.Event, e)

	switch it.Effect {
	case crash.Detail:
		if continuesHeld {
			addDetail(&held.Event, e)
		} else if i := slices.IndexFunc(r.crashes.pending, func(c *pendingCrash) bool { return c.Event.Pos == w.lastCrash }); i >= 0 {
			addDetail(&r.crashes.pending[i].Event, e)
		}
	case crash.Withdrawn:
		if continuesHeld {
			r.panic = nil
		}
	case crash.Handled:
		if !w.all.merged {
			e.Node = w.namedNode
		}
		r.emitSurvived(it, w.latest)
	default:
		r.emitInOrder(it, w.ident(""), nil)
	}
}

// addDetail completes a crash. A library's message about its commit index has been read already.
func addDetail(e, detail *model.Event) {
	e.Trace.Site = cmp.Or(e.Trace.Site, detail.Trace.Site)
	if !e.Has(model.HasCommit) {
		e.Text = cmp.Or(detail.Text, e.Text)
	}
}

// emitSurvived emits a crash as an error of a node that goes on.
func (r *resolver) emitSurvived(it *item.Item, at model.Stamp) {
	e := &it.Event
	e.Kind, e.Time, e.Set, it.Dialect = model.SymptomSeen, at, e.Set|model.HasSymptom, dialect.None
	e.Symptom = &model.Symptom{Sign: model.UnknownError, Level: model.Error, What: crash.Survived, Trouble: errclass.Trouble(e.Text)}
	r.emitSymptom(it)
}

// deferCrash reports whether a complete crash has to wait for later lines, and keeps it if so.
func (r *resolver) deferCrash(it *item.Item) bool {
	all, e := &r.crashes, &it.Event
	c := &pendingCrash{Item: *it, time: all.now}
	if !all.isRead || e.Node != 0 && !c.mayBeSurvived() {
		return false
	}

	// The thread of a connection ends with its peer, as it does in the last lines of each teardown.
	if c.Effect == crash.MayEnd && strings.HasPrefix(e.Text, "thread ") && crash.MayBeOfConnection(e.Text) {
		r.emitSurvived(&c.Item, all.now)
		return true
	}

	w := r.writer(e.Writer)
	c.isBare = slices.Contains([]string{"", r.folder, r.src.label, r.src.writerName}, e.Writer)
	nodes := slices.DeleteFunc(slices.Clone(all.nodes), func(n lastEvent) bool { return !c.isOf(n.writer) })
	c.isShared, w.lastCrash = w.all.merged || len(nodes) > 1, e.Pos
	for _, n := range nodes {
		if !c.isShared || !n.hasEnded && all.now-n.time <= longestPause {
			c.suspects = append(c.suspects, n.node)
		}
	}

	if c.isShared && (len(c.suspects) == 0 || r.mayBeOfTest(c)) {
		r.emitNodeless(c)
		return true
	}
	if len(all.pending) == mostPendingCrashes {
		r.settleOldestCrash()
	}
	all.pending = append(all.pending, c)
	return true
}

func (c *pendingCrash) isOf(writer string) bool { return c.isBare || c.Event.Writer == writer }

func (c *pendingCrash) mayBeSurvived() bool {
	return c.Effect == crash.MayEnd || c.Effect == crash.EndsMain
}

// mayBeOfTest reports whether a crash may be a test's assertion or timeout, which is no fault of a node.
func (r *resolver) mayBeOfTest(c *pendingCrash) bool {
	return r.src.failedTest > 0 || len(r.src.tests) > 0 || strings.HasPrefix(c.Event.Text, "test timed out")
}

// noteEvent settles the crashes that the next event of a node decides.
func (r *resolver) noteEvent(e *model.Event) {
	all := &r.crashes
	if len(all.pending) > 0 && e.Kind != model.Panicked {
		all.pending = slices.DeleteFunc(slices.Clone(all.pending), func(c *pendingCrash) bool {
			return c.isOf(e.Writer) && r.settleCrash(c, e)
		})
	}

	all.now = cmp.Or(e.Time, all.now)
	last := lastEvent{e.Node, e.Writer, all.now, e.Kind == model.Stopped || e.Kind == model.Panicked}
	for i := range all.nodes {
		if all.nodes[i].node == e.Node {
			all.nodes[i] = last
			return
		}
	}
	if len(all.nodes) < mostCrashNodes {
		all.nodes = append(all.nodes, last)
	}
}

// settleCrash reports whether the next event decides a crash, and emits it if so.
func (r *resolver) settleCrash(c *pendingCrash, next *model.Event) bool {
	if c.isShared {
		return r.settleSharedCrash(c, next)
	}

	// A program need not log its start, or may replay its entries first.
	hasRestarted := next.Kind == model.Booted || c.Effect == crash.EndsMain && next.Time-c.time > longestPause
	if hasRestarted || !c.mayBeSurvived() {
		r.emitCrash(c, next.Node)
	} else {
		c.Event.Node = next.Node
		r.emitSurvived(&c.Item, c.time)
	}
	return true
}

func (r *resolver) settleSharedCrash(c *pendingCrash, next *model.Event) bool {
	switch {
	case !slices.Contains(c.suspects, next.Node):
		return false
	case next.Kind != model.Booted:
		c.isOutlived = true
		c.acquit(next.Node)
	case !c.isOutlived || r.hasCrashForEachSuspect(c):
		r.emitCrash(c, next.Node)
	default: // this node or another
		c.suspects = nil
	}

	isSettled := len(c.suspects) == 0 || c.isPlaced && c.isOutlived
	if isSettled {
		r.emitNodeless(c)
	}
	return isSettled
}

func (c *pendingCrash) acquit(node model.NodeID) {
	c.suspects = slices.DeleteFunc(c.suspects, func(n model.NodeID) bool { return n == node })
}

// hasCrashForEachSuspect reports whether it does not matter which suspect gets a crash, as when two followers die of one append.
func (r *resolver) hasCrashForEachSuspect(c *pendingCrash) bool {
	alike := 0
	for _, other := range r.crashes.pending {
		if !other.isPlaced && other.Event.Text == c.Event.Text {
			alike++
		}
	}
	return len(c.suspects) <= alike
}

// settleOldestCrash emits a pending crash by the lines so far.
func (r *resolver) settleOldestCrash() {
	all := &r.crashes
	c := all.pending[0]
	endsProcess := c.Effect != crash.MayEnd && !errclass.IsThreadPanic(c.Event.Text)

	switch {
	case !c.isShared && len(c.suspects) == 0:
		if node := r.findSilentNode(c); node != 0 {
			r.emitCrash(c, node)
		}
	case !c.isShared:
		r.emitCrash(c, c.suspects[0])
	case len(c.suspects) == 0, r.mayBeOfTest(c):
	case !c.isOutlived && endsProcess: // one process runs them all
		for len(c.suspects) > 0 {
			r.emitCrash(c, c.suspects[0])
		}
	case r.hasCrashForEachSuspect(c) && (endsProcess || all.now-c.time > longestPause):
		r.emitCrash(c, c.suspects[0])
	}

	r.emitNodeless(c)
	all.pending = all.pending[1:]
}

// emitCrash emits a crash as an event of a node.
func (r *resolver) emitCrash(c *pendingCrash, node model.NodeID) {
	it := c.Item
	it.Event.Node, c.isPlaced = node, true
	if name := r.reading.NameOf(node); name != "" {
		it.Event.Trace.Names = &[]string{name}
	}

	if c.isShared {
		// Behind later lines, its time would look like the start of another log.
		it.Event.Time, it.Event.Set = model.NoStamp, it.Event.Set|model.InferredNode
		for _, other := range r.crashes.pending {
			other.acquit(node)
		}
	}
	r.emit(&it, r.writer(it.Event.Writer).ident(""))
}

// emitNodeless emits a crash unless a node has got it. That of a writer without Raft lines may be a client's, and the number in
// the writer's name must not make it a node's.
func (r *resolver) emitNodeless(c *pendingCrash) {
	switch {
	case c.isPlaced:
	case c.mayBeSurvived() && c.isOutlived:
		r.emitSurvived(&c.Item, r.crashes.now)
	case c.Effect == crash.None, c.isShared && c.Effect != crash.MayEnd:
		r.emit(&c.Item, r.writer(c.Event.Writer).ident(c.Event.Group))
	}
}
