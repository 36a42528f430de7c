package contract

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/internal/base/majority"
	"github.com/raftdiag/raftdiag/internal/input/godump"
	"github.com/raftdiag/raftdiag/internal/trace/calltrace"
	"github.com/raftdiag/raftdiag/model"
)

const (
	mostBystanders = 5 // other stacks that a blockage lists
	shownCallers   = 2 // of a location, on the first screen
)

// A blockage is the stacks at a time when some work was overdue.
type blockage struct {
	worker *godump.Goroutine // nil if it is unknown, or has ended
	all    []*godump.Goroutine
	loop   *model.Location // where the worker takes its Readys; nil for a callback
}

func readBlockage(overdue *call) blockage {
	b := blockage{all: godump.Parse(overdue.Stacks)}
	if i := slices.IndexFunc(b.all, func(g *godump.Goroutine) bool { return g.ID == overdue.Goroutine }); i >= 0 {
		b.worker = b.all[i]
	}
	return b
}

// teardown is how long before the end of a node its loop may resume and still count as blocked: shutting down often unblocks it.
const teardown = time.Second / 4

// staysBlocked reports whether the loop of n was overdue, and made no progress until the shutdown released it.
func (n *node) staysBlocked() bool {
	if n.lastOverdue == nil || n.resumedBy == nil {
		return n.lastOverdue != nil
	}
	if n.livedAfter(n.resumedBy) > teardown {
		return false
	}

	// The run may also end soon after a slow loop has resumed, but that loop takes further Readys first.
	g := n.cluster
	ready := n.lastCallOf[calltrace.Ready]
	isAfterShutdown := g.isShutDown && n.resumedBy.Time >= g.progress.End
	return isAfterShutdown || n.isDropped && (ready == nil || ready.Time < n.resumedBy.Time)
}

// checkOverdue reports whether the stacks show why the loop has stopped.
func (n *node) checkOverdue() bool {
	c := n.lastOverdue
	if c == nil || c.Goroutine == 0 {
		return false
	}

	// A loop that has resumed and kept running was only slow.
	hasResumed := n.resumedBy != nil
	if hasResumed && n.livedAfter(n.resumedBy) > teardown {
		return false
	}
	if hasResumed && !n.staysBlocked() && n.cluster.lastCommit >= n.resumedBy.Time {
		return false
	}

	b := readBlockage(c)
	ready := cmp.Or(n.lastCallOf[calltrace.Ready], n.Creation)
	switch g := b.worker; {
	case g == nil && !c.IsPartial && !hasResumed: // a partial dump may just lack the goroutine
		n.deviate(loopReturned, hint, ready, nil).because(c)

	case g == nil, len(g.Own()) == 0, g.IsTest() && !n.holdsReady(): // a test may drive the node only now and then
		return false

	case !c.IsPolling && !b.isIdle(ready.Site, n.hadWork || n.hasWork()):
		level := faultIf(n.staysBlocked() && c.Waited >= longSilence && b.isStuck(n), hint)
		b.loop = ready.Site
		o := n.deviate(loopBlocked, level, c, values{"took": say.Waited(c), "activity": say.Recorded(c, b.describe())})
		o.blockage = b

	case n.holdsReady() && !hasResumed:
		// In a program that does call it, another goroutine may be slow with this one.
		isNeverCalled := !n.hasCalled(calltrace.Advance) && !n.IsResumed() && c.Waited >= longSilence
		n.omit(notAdvanced, faultIf(isNeverCalled, hint), ready, values{"number": n.lastReady.sayNumber()}, n.lacks(ready, n.End)).because(c)

	default:
		return false
	}
	return true
}

// isStuck rules out a slow loop, and one that a test has paused or abandoned: that waits on a channel, and spares a majority.
func (b blockage) isStuck(n *node) bool {
	g := b.worker
	if strings.HasSuffix(g.Own()[0].File, "_test.go") {
		return false
	}
	if _, wantsMutex := g.Mutex(); wantsMutex {
		return true
	}

	stuck := 0
	for _, p := range n.cluster.nodes {
		if p.Next == nil && p.staysBlocked() && (p.hadWork || p.hasWork()) {
			stuck++
		}
	}

	waitsOnChannel := g.State == "select" || strings.HasPrefix(g.State, "chan ")
	return waitsOnChannel && !majority.Reached(len(n.conf.Voters)-stuck, len(n.conf.Voters))
}

// isIdle reports whether the worker waits for input at the top of its loop. The line of a select precedes those of its cases.
func (b blockage) isIdle(ready *model.Location, hasWork bool) bool {
	g := b.worker
	if !g.Frames[0].IsOwn() || g.State != "select" && g.State != "chan receive" {
		return false
	}
	at := g.Frames[0].Location()
	return !hasWork || ready != nil && at.Function == ready.Function && at.Line <= ready.Line
}

// describe says what the worker does, as in "blocked in a channel send".
func (b blockage) describe() string {
	g := b.worker
	_, wantsMutex := g.Mutex()
	switch own := slices.IndexFunc(g.Frames, godump.Frame.IsOwn); {
	case g.IsRunning():
		return "still running"
	case wantsMutex:
		return "waiting for a mutex"
	case own > 0 && !strings.HasPrefix(g.Frames[own-1].Name, "runtime."):
		return "blocked in " + godump.ShortName(g.Frames[own-1].Name) + "()"
	}
	return "blocked in a " + strings.Replace(g.State, "chan ", "channel ", 1)
}

// findCulprit returns the frame that leads into the wait: the function that the loop calls, or the method that the library does.
// The frames above it are often helpers that are right to wait for their other callers.
func (b blockage) findCulprit(frames []model.Location) int {
	if b.loop == nil {
		return len(frames) - 1
	}
	return slices.IndexFunc(frames, func(l model.Location) bool { return l.Function == b.loop.Function }) - 1
}

// addTo locates a deviation at the worker, and lists the goroutines that wait in the methods of the same types.
func (b blockage) addTo(d *model.Deviation) {
	if b.worker == nil || len(b.worker.Own()) == 0 {
		return
	}
	own := b.worker.Own()
	frames := godump.Locations(own)
	d.Location = &frames[0]
	d.Callers = frames[1:]
	d.IsNear = false
	if i := b.findCulprit(frames); i > shownCallers {
		d.Related = append(d.Related, model.RelatedLocation{Label: "reached from", Location: frames[i]})
	}

	d.Stacks = []model.Stack{b.worker.Stack("is overdue")}
	sharesReceiver := func(f godump.Frame) bool {
		return f.Type() != "" && slices.ContainsFunc(own, func(o godump.Frame) bool {
			// A dump does not always show the receiver.
			return o.Type() == f.Type() && (o.Receiver == f.Receiver || min(o.Receiver, f.Receiver) == 0)
		})
	}
	for _, g := range b.all {
		if g == b.worker || g.IsRunning() || !slices.ContainsFunc(g.Own(), sharesReceiver) {
			continue
		}
		s := g.Stack("also waits")
		i := slices.IndexFunc(d.Stacks, func(o model.Stack) bool {
			return o.Frames[0].File == s.Frames[0].File && o.Frames[0].Line == s.Frames[0].Line
		})
		if i > 0 {
			d.Stacks[i].Count += s.Count
		} else if i < 0 && len(d.Stacks) <= mostBystanders {
			d.Stacks = append(d.Stacks, s)
		}
	}
}
