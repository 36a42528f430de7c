package stacks

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/rule"
	"github.com/raftdiag/raftdiag/internal/testrun/godump"
	"github.com/raftdiag/raftdiag/internal/testrun/testfail"
)

const (
	longHold    = 1000 // ms; a busy machine or a slow disk can cause a shorter one
	mostMutexes = 16   // that are examined
)

// A dump is the goroutines that were in the user's module at one moment.
type dump struct {
	Program
	all      []*goroutine
	mutexes  []*mutex // the one that the test waits for, and then by their number of waiters
	isOfHang bool     // the test never ended
	sections map[string][]Section
}

type goroutine struct {
	*godump.Goroutine
	frames []godump.Frame // see userFrames; never empty
	awaits *mutex         // may be nil
}

func (g *goroutine) top() raftdiag.Location { return g.frames[0].Location() }

func newDump(all []*godump.Goroutine, p Program, isOfHang bool) *dump {
	d, byKey := &dump{Program: p, isOfHang: isOfHang, sections: map[string][]Section{}}, map[string]*mutex{}
	for _, raw := range all {
		g := &goroutine{Goroutine: raw, frames: userFrames(raw)}
		if len(g.frames) == 0 {
			continue
		}

		d.all = append(d.all, g)
		address, isWaiting := g.Mutex()
		if !isWaiting || !locksDirectly(raw) {
			continue
		}

		key, owner := fmt.Sprint(address), g.Own()[0].Type()
		receiver := g.receiver(owner)
		if address == 0 { // as for a RWMutex
			key = fmt.Sprint(owner, receiver)
		}
		if byKey[key] == nil {
			byKey[key] = &mutex{address: address}
			d.mutexes = append(d.mutexes, byKey[key])
		}

		g.awaits = byKey[key]
		g.awaits.waiters, g.awaits.owner = append(g.awaits.waiters, g), cmp.Or(g.awaits.owner, owner)
	}

	if holds := p.Record.Holds; len(holds) > 0 && holds[0].IsParallel {
		d.mutexes = slices.DeleteFunc(d.mutexes, func(m *mutex) bool {
			return !slices.ContainsFunc(holds, func(h Hold) bool { return h.Mutex == m.address })
		})
	}
	slices.SortStableFunc(d.mutexes, func(b, a *mutex) int {
		return cmp.Or(prefer(a.blocksTest(), b.blocksTest()), len(a.waiters)-len(b.waiters))
	})
	return d
}

// locksDirectly reports whether the user's code called package sync. The mutex of a logger or a library is not the user's to hold.
func locksDirectly(g *godump.Goroutine) bool {
	callee := g.Frames[max(slices.IndexFunc(g.Frames, godump.Frame.IsOwn)-1, 0)].Name
	return strings.HasPrefix(callee, "sync.") || strings.Contains(callee, ".raftdiagLocker.")
}

func (m *mutex) blocksTest() bool { return slices.ContainsFunc(m.waiters, (*goroutine).IsTest) }

// isOld reports whether a goroutine has waited for at least a minute. A dump shows no shorter time.
func (m *mutex) isOld() bool {
	return slices.ContainsFunc(m.waiters, func(g *goroutine) bool { return g.Minutes > 0 })
}

// blocksCallers reports whether the test, a server or a library waits for m. A node that the test has stopped
// often leaves its mutex locked, but then only its own loops wait.
func (m *mutex) blocksCallers() bool {
	return slices.ContainsFunc(m.waiters, func(g *goroutine) bool {
		return slices.ContainsFunc(g.Frames, isTest) || g.Creator != nil && !g.Creator.IsOwn() && g.Creator.Name != "time.goFunc"
	})
}

// explain starts at the test's goroutine, and otherwise at the mutex with most waiters. It returns nil if nothing is stuck.
func (d *dump) explain() (guess *raftdiag.Deviation) {
	blocked := d.explainBlockedTest()
	for _, m := range d.mutexes[:min(len(d.mutexes), mostMutexes)] {
		found := d.explainMutex(m)
		// A held mutex outranks the test's own blocked call only if it is what keeps the test waiting.
		if found != nil && found.Certainty != raftdiag.Possible && (blocked == nil || found.Explains) {
			return found
		}
		guess = cmp.Or(guess, found)
	}
	return cmp.Or(blocked, guess)
}

// explainBlockedTest finds a call that must not block. Other calls, such as those of a service's client, may wait for Raft.
func (d *dump) explainBlockedTest() *raftdiag.Deviation {
	for _, g := range d.all {
		i := slices.IndexFunc(g.frames, func(f godump.Frame) bool { return testfail.NonBlocking.MatchString(f.Name) })
		// A sleep or a system call ends by itself, so it counts only after a minute.
		isBlocked := g.awaits == nil && !g.IsRunning() && (g.Minutes > 0 || g.State != "sleep" && g.State != "syscall")
		if !d.isOfHang || !g.IsTest() || !isBlocked || i < 0 {
			continue
		}

		found := newDeviation(testfail.BlocksTest, g.Goroutine, "the test",
			fmt.Sprintf("The test hangs in its call of %s, where %s %s.", g.frames[i].Location().Function, g.top().Function, g.describeWait()))

		// Without a time, the dump may have caught a short wait.
		found.Explains = true
		if g.Minutes == 0 {
			found.Certainty = raftdiag.Likely
		}
		return found
	}
	return nil
}

// explainMutex follows the holders from m to the one that waits for no further mutex, or around a cycle.
func (d *dump) explainMutex(m *mutex) *raftdiag.Deviation {
	var chain []*mutex
	var holders []*holder
	next, certainty := m, raftdiag.Proven
	for next != nil && !slices.Contains(chain, next) {
		h := d.findHolder(next)
		if h == nil {
			return explainUnknownHolder(next)
		}
		chain, holders, next = append(chain, next), append(holders, h), nil
		if h.goroutine != nil {
			next = h.awaits
		}
		// A chain is as certain as its least certain holder.
		if certainty == raftdiag.Proven || h.certainty == raftdiag.Possible {
			certainty = h.certainty
		}
	}

	last, h, isDeadlock := chain[len(chain)-1], holders[len(chain)-1], next != nil
	var found *raftdiag.Deviation
	switch isLasting := last.isOld() || h.millis >= longHold; {
	case isDeadlock:
		found = describeCycle(holders[slices.Index(chain, next):])
	case h.goroutine == nil:
		found = describeLeak(last, h)
	case isLasting || h.millis == 0 && !h.IsRunning() && (h.isSending() || len(last.waiters) > 1):
		// If the hold was not timed, a blocked send or a queue of waiters is the only sign that it lasts.
		found = describeBlocked(last, h)
	default: // ordinary contention
		return nil
	}

	addWaiters(found, chain, holders)
	isHeldByTest := h.goroutine != nil && h.IsTest() && h.State != "sleep" // a test may pause a node by holding its mutex
	found.Explains = d.isOfHang && (m.blocksTest() || isHeldByTest) && certainty != raftdiag.Possible
	switch {
	case certainty == raftdiag.Possible, !isDeadlock && !found.Explains && !m.blocksCallers():
		found.Certainty = raftdiag.Possible
	case certainty == raftdiag.Likely, !found.Explains:
		found.Certainty = raftdiag.Likely
	}
	return found
}

func addWaiters(d *raftdiag.Deviation, mutexes []*mutex, holders []*holder) {
	for _, label := range []string{"the test", "waits for the mutex"} {
		for _, m := range mutexes {
			for _, g := range m.waiters {
				if g.IsTest() == (label == "the test") && !slices.ContainsFunc(holders, func(h *holder) bool { return h.goroutine == g }) {
					addStack(d, g.Goroutine, label)
				}
			}
		}
	}
}

// explainUnknownHolder has no location, because a waiter is not at fault.
func explainUnknownHolder(m *mutex) *raftdiag.Deviation {
	// Any dump may catch a goroutine that is about to get its mutex.
	if !m.isOld() && !m.blocksTest() {
		return nil
	}

	g := m.waiters[0]
	d := newDeviation(testfail.NotReleased, g.Goroutine, "waits for the mutex",
		"A mutex is locked and no stack shows its holder, so a function may have returned without unlocking it.")
	d.Location, d.Callers, d.Certainty = nil, nil, raftdiag.Possible
	d.NextStep += " raftdiag run --trace records the line that locked it."
	relate(d, "a goroutine waits at", g.top())
	addWaiters(d, []*mutex{m}, []*holder{{goroutine: g}})
	return d
}

// describe returns the deviation of a blocked holder.
func (h *holder) describe(broken *rule.Rule) *raftdiag.Deviation {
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

func describeCycle(cycle []*holder) *raftdiag.Deviation {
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

func describeLeak(m *mutex, h *holder) *raftdiag.Deviation {
	s, g := h.section, m.waiters[0]
	d := newDeviation(testfail.NotReleased, g.Goroutine, "",
		fmt.Sprintf("A call of %s returned without unlocking %s.", s.Lock.Function, s.Name))
	// With several such returns, the stacks do not show which one was taken.
	d.Location, d.Callers, d.Stacks, d.Proof = new(s.Lock), nil, nil, nil
	if len(s.Exits) == 1 {
		relate(d, "returns at", raftdiag.Location{File: s.Lock.File, Line: s.Exits[0], Function: s.Lock.Function})
	}
	relate(d, "a goroutine waits at", g.top())
	return d
}

func describeBlocked(m *mutex, h *holder) *raftdiag.Deviation {
	if !h.isSending() {
		return h.describe(testfail.WaitsLocked)
	}
	found := h.describe(testfail.SendsLocked)
	if g := m.findReader(); g != nil {
		relate(found, "its likely reader waits at", g.top())
	}
	return found
}

var readerName = regexp.MustCompile(`(?i)appl[yi]|reader|consum|\)\.(CondInstall)?Snapshot$`)

// findReader returns a waiter that is probably the reader of the apply channel, or nil. A dump does not identify channels.
func (m *mutex) findReader() *goroutine {
	for _, g := range m.waiters {
		own := g.Own()
		// The reader belongs to the service or the test, so its outermost function is not a method of the node.
		if own[len(own)-1].Type() != m.owner && slices.ContainsFunc(own, func(f godump.Frame) bool { return readerName.MatchString(f.Name) }) {
			return g
		}
	}
	return nil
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
