package stacks

import (
	"cmp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/internal/input/godump"
	"github.com/raftdiag/raftdiag/model"
)

// A dump is the goroutines that were in the user's module at one moment.
type dump struct {
	Program
	goroutines []*goroutine
	mutexes    []*mutex // the one that the test waits for, and then by their number of waiters
	isOfHang   bool     // the test never ended

	holders  map[*mutex]*holder   // see holderOf
	sections map[string][]Section // by file
}

type goroutine struct {
	*godump.Goroutine
	frames  []godump.Frame // see userFrames; never empty
	awaits  *mutex         // may be nil
	hasTwin bool           // another waiter for that mutex has the same frames
}

// A mutexKey identifies a mutex by its address. A stack does not show that of a RWMutex, which is known by its object.
type mutexKey struct {
	address  uint64
	owner    string
	receiver uint64
}

func newDump(all []*godump.Goroutine, p Program, isOfHang bool) *dump {
	d := &dump{Program: p, isOfHang: isOfHang, holders: map[*mutex]*holder{}, sections: map[string][]Section{}}
	for _, g := range all {
		if frames := userFrames(g); len(frames) > 0 {
			d.goroutines = append(d.goroutines, &goroutine{Goroutine: g, frames: frames})
		}
	}

	d.findMutexes()
	d.dropMutexesOfOtherTests()
	slices.SortStableFunc(d.mutexes, func(a, b *mutex) int {
		return cmp.Or(prefer(b.blocksTest, a.blocksTest), len(b.waiters)-len(a.waiters))
	})
	return d
}

// findMutexes groups the goroutines by the mutex that they wait for.
func (d *dump) findMutexes() {
	byKey := map[mutexKey]*mutex{}
	for _, g := range d.goroutines {
		address, isWaiting := g.Mutex()
		if !isWaiting || !g.locksDirectly() {
			continue
		}

		owner := g.Own()[0].Type()
		key := mutexKey{address: address}
		if address == 0 {
			key = mutexKey{owner: owner, receiver: g.receiver(owner)}
		}

		m := byKey[key]
		if m == nil {
			m = &mutex{address: address}
			byKey[key] = m
			d.mutexes = append(d.mutexes, m)
		}
		m.addWaiter(g, owner)
	}

	for _, m := range d.mutexes {
		m.markTwins()
	}
}

// dropMutexesOfOtherTests keeps only the recorded mutexes, if the stacks also have the goroutines of parallel tests.
func (d *dump) dropMutexesOfOtherTests() {
	holds := d.Record.Holds
	if len(holds) == 0 || !holds[0].IsParallel {
		return
	}

	isRecorded := map[uint64]bool{}
	for _, h := range holds {
		isRecorded[h.Mutex] = true
	}
	d.mutexes = slices.DeleteFunc(d.mutexes, func(m *mutex) bool { return !isRecorded[m.address] })
}

func (g *goroutine) top() model.Location { return g.frames[0].Location() }

// locksDirectly reports whether the user's code called package sync. The mutex of a logger or a library is not the user's to hold.
func (g *goroutine) locksDirectly() bool {
	callee := g.Frames[max(slices.IndexFunc(g.Frames, godump.Frame.IsOwn)-1, 0)].Name
	return strings.HasPrefix(callee, "sync.") || strings.Contains(callee, ".raftdiagLocker.")
}

// methodsOf returns the frames of g in methods of a type.
func (g *goroutine) methodsOf(typ string) (frames []godump.Frame) {
	for _, f := range g.frames {
		if f.Type() == typ {
			frames = append(frames, f)
		}
	}
	return frames
}

// receiver returns the address of the innermost object of a type that g is in, or 0 if the stack shows none.
func (g *goroutine) receiver(typ string) uint64 {
	for _, f := range g.frames {
		if f.Type() == typ && f.Receiver != 0 {
			return f.Receiver
		}
	}
	return 0
}

// isInCond reports whether g is in Cond.Wait, which releases the mutex of the condition.
func (g *goroutine) isInCond() bool { return g.Calls("sync.(*Cond).Wait") }

func (g *goroutine) isSending() bool { return strings.HasPrefix(g.State, "chan send") }
