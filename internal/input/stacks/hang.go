package stacks

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/internal/catalog/rule"
	"github.com/raftdiag/raftdiag/internal/input/godump"
	"github.com/raftdiag/raftdiag/internal/input/testfail"
	"github.com/raftdiag/raftdiag/model"
)

const (
	longHold    = 1000 // ms; a busy machine or a slow disk can cause a shorter one
	mostMutexes = 16   // at which an explanation may start
	mostHolders = 64   // that are sought in one dump, each among all its goroutines
)

// explain starts at the test's goroutine, and otherwise at the mutex with most waiters. It returns nil if nothing is stuck.
func (d *dump) explain() (guess *model.Deviation) {
	blocked := d.explainBlockedTest()
	for _, m := range d.mutexes[:min(len(d.mutexes), mostMutexes)] {
		found := d.explainMutex(m)
		// A held mutex outranks the test's own blocked call only if it is what keeps the test waiting.
		if found != nil && found.Certainty != model.Possible && (blocked == nil || found.Explains) {
			return found
		}
		guess = cmp.Or(guess, found)
	}
	return cmp.Or(blocked, guess)
}

// explainBlockedTest finds a call that must not block. Other calls, such as those of a service's client, may wait for Raft.
func (d *dump) explainBlockedTest() *model.Deviation {
	if !d.isOfHang {
		return nil
	}

	for _, g := range d.goroutines {
		// A sleep or a system call ends by itself, so it counts only after a minute.
		isBlocked := g.awaits == nil && !g.IsRunning() && (g.Minutes > 0 || g.State != "sleep" && g.State != "syscall")
		if !isBlocked || !g.IsTest() {
			continue
		}

		i := slices.IndexFunc(g.frames, func(f godump.Frame) bool { return testfail.NonBlocking.MatchString(f.Name) })
		if i < 0 {
			continue
		}

		found := newDeviation(testfail.BlocksTest, g.Goroutine, "the test",
			fmt.Sprintf("The test hangs in its call of %s, where %s %s.", g.frames[i].Location().Function, g.top().Function, g.describeWait()))

		// Without a time, the dump may have caught a short wait.
		found.Explains = true
		if g.Minutes == 0 {
			found.Certainty = model.Likely
		}
		return found
	}
	return nil
}

// A chain leads from a mutex to its holder, from there to the mutex that the holder waits for, and so on.
type chain struct {
	mutexes   []*mutex
	holders   []*holder       // of each
	certainty model.Certainty // of its least certain holder
}

func (c *chain) add(m *mutex, h *holder) {
	c.mutexes = append(c.mutexes, m)
	c.holders = append(c.holders, h)
	if c.certainty == model.Proven || h.certainty == model.Possible {
		c.certainty = h.certainty
	}
}

// explainMutex follows the holders from m to the one that waits for no further mutex, or around a cycle.
func (d *dump) explainMutex(m *mutex) *model.Deviation {
	c := chain{certainty: model.Proven}
	next := m
	for next != nil && !slices.Contains(c.mutexes, next) {
		h, isSought := d.holderOf(next)
		if !isSought { // the fault is at the end of the chain
			return nil
		}
		if h == nil {
			return explainUnknownHolder(next)
		}
		c.add(next, h)

		next = nil
		if h.goroutine != nil {
			next = h.awaits
		}
	}

	isDeadlock := next != nil
	last, h := c.mutexes[len(c.mutexes)-1], c.holders[len(c.holders)-1]

	var found *model.Deviation
	switch {
	case isDeadlock:
		found = describeCycle(c.holders[slices.Index(c.mutexes, next):])
	case h.goroutine == nil:
		found = describeLeak(last, h)
	case h.isLasting(last):
		found = describeBlocked(last, h)
	default: // ordinary contention
		return nil
	}
	addWaiters(found, c.mutexes, c.holders)

	// A test may pause a node by holding its mutex while it sleeps.
	isHeldByTest := h.goroutine != nil && h.IsTest() && h.State != "sleep"
	found.Explains = d.isOfHang && (m.blocksTest || isHeldByTest) && c.certainty != model.Possible

	switch {
	case c.certainty == model.Possible, !isDeadlock && !found.Explains && !m.blocksCallers():
		found.Certainty = model.Possible
	case c.certainty == model.Likely, !found.Explains:
		found.Certainty = model.Likely
	}
	return found
}

// isLasting reports whether h has held m for longer than ordinary contention explains.
func (h *holder) isLasting(m *mutex) bool {
	if m.isOld || h.millis >= longHold {
		return true
	}

	// If the hold was not timed, a blocked send or a queue of waiters is the only sign that it lasts.
	return h.millis == 0 && !h.IsRunning() && (h.isSending() || len(m.waiters) > 1)
}

// addWaiters adds the stacks of the waiters that are not holders, the test's first.
func addWaiters(d *model.Deviation, mutexes []*mutex, holders []*holder) {
	var others []*goroutine
	for _, m := range mutexes {
		for _, g := range m.waiters {
			switch {
			case slices.ContainsFunc(holders, func(h *holder) bool { return h.goroutine == g }):
			case g.IsTest():
				addStack(d, g.Goroutine, "the test")
			default:
				others = append(others, g)
			}
		}
	}

	for _, g := range others {
		addStack(d, g.Goroutine, "waits for the mutex")
	}
}

// explainUnknownHolder has no location, because a waiter is not at fault.
func explainUnknownHolder(m *mutex) *model.Deviation {
	// Any dump may catch a goroutine that is about to get its mutex.
	if !m.isOld && !m.blocksTest {
		return nil
	}

	g := m.waiters[0]
	d := newDeviation(testfail.NotReleased, g.Goroutine, "waits for the mutex",
		"A mutex is locked and no stack shows its holder, so a function may have returned without unlocking it.")
	d.Location = nil
	d.Callers = nil
	d.Certainty = model.Possible
	d.NextStep += " raftdiag run --trace records the line that locked it."
	relate(d, "a goroutine waits at", g.top())
	addWaiters(d, []*mutex{m}, []*holder{{goroutine: g}})
	return d
}

// describe returns the deviation of a blocked holder.
func (h *holder) describe(broken *rule.Rule) *model.Deviation {
	sentence := func(holds string) string {
		return broken.Describe(rule.Facts{Values: rule.Values{"holds": holds, "waits": h.describeWait(), "function": h.top().Function}})
	}

	if h.section == nil {
		d := newDeviation(broken, h.Goroutine, "seems to hold the mutex", sentence("seems to hold a mutex"))
		d.NextStep += " raftdiag run --trace records the line that locked."
		return d
	}

	d := newDeviation(broken, h.Goroutine, "holds the mutex", sentence("holds "+h.section.Name))
	relate(d, "locked at", h.section.Lock)
	return d
}

func describeCycle(cycle []*holder) *model.Deviation {
	if len(cycle) == 1 {
		return cycle[0].describe(testfail.LocksTwice)
	}

	d := cycle[0].describe(testfail.LockOrder)
	for _, h := range cycle[1:] {
		relate(d, "the other's holder waits at", h.top())
		if h.section != nil {
			relate(d, "after locking at", h.section.Lock)
		}
		addStack(d, h.Goroutine, "holds the other mutex")
	}
	return d
}

func describeLeak(m *mutex, h *holder) *model.Deviation {
	s := h.section
	g := m.waiters[0]
	d := newDeviation(testfail.NotReleased, g.Goroutine, "",
		fmt.Sprintf("A call of %s returned without unlocking %s.", s.Lock.Function, s.Name))
	// With several such returns, the stacks do not show which one was taken.
	d.Location = new(s.Lock)
	d.Callers = nil
	d.Stacks = nil
	d.Proof = nil

	if len(s.Exits) == 1 {
		relate(d, "returns at", model.Location{File: s.Lock.File, Line: s.Exits[0], Function: s.Lock.Function})
	}
	relate(d, "a goroutine waits at", g.top())
	return d
}

func describeBlocked(m *mutex, h *holder) *model.Deviation {
	if !h.isSending() {
		return h.describe(testfail.WaitsLocked)
	}
	found := h.describe(testfail.SendsLocked)
	if m.reader != nil {
		relate(found, "its likely reader waits at", m.reader.top())
	}
	return found
}

func (g *goroutine) describeWait() string {
	switch {
	case g.Calls("rpc.(*ClientEnd).Call"), g.Calls("rpc.(*Client).Call"), g.Calls("grpc.(*ClientConn).Invoke"):
		return "waits for an RPC"
	case g.isSending():
		return "is blocked on a channel send"
	case strings.HasPrefix(g.State, "chan receive"):
		return "is blocked on a channel receive"
	case g.State == "sleep":
		return "sleeps"
	case g.IsRunning():
		return "keeps running"
	}
	return "is blocked"
}
