// Package probe is the runtime that package locktrace adds to each package that uses a mutex.
//
// The table of holds is used only between acquire and release, by the rules of package host.
package probe

import (
	"runtime"
	"sync"
	"unsafe"

	"github.com/raftdiag/raftdiag/internal/trace/inject/host"
)

// A Mutex is the address of a sync.Mutex or sync.RWMutex. The readers of stacks know it and Locker by their names.
type Mutex byte

// A Locker is a mutex at one of its calls in the source.
type Locker struct {
	File     string // without the directory; empty in a wrapper, whose caller is recorded instead
	Line     int
	Function int // the line on which it starts
	Mutex    sync.Locker
}

// A hold lasts from a lock to its unlock.
type hold struct {
	at     Locker
	mutex  *Mutex
	number int
	labels unsafe.Pointer // of the goroutine that locked, which it has from its test
}

//go:linkname goroutineLabels runtime/pprof.runtime_getProfLabel
func goroutineLabels() unsafe.Pointer

type holdTable struct {
	list      [256]hold // oldest first
	size      int
	lockCount int // since the program started
}

var (
	guard sync.Mutex
	holds holdTable
)

// isOn is false outside of raftdiag run, which alone reads the holds.
var isOn = host.Getenv(host.DirVariable) != ""

func acquire() {
	host.RaceOff()
	guard.Lock()
}

func release() {
	guard.Unlock()
	host.RaceOn()
}

func (l Locker) address() *Mutex {
	switch m := l.Mutex.(type) {
	case *sync.Mutex:
		return (*Mutex)(unsafe.Pointer(m))
	case *sync.RWMutex:
		return (*Mutex)(unsafe.Pointer(m))
	}
	return nil // the user's own type, whose methods have their probes
}

// Lock locks the mutex, and starts a hold.
func (l Locker) Lock() { l.address().lock(l, false) }

// RLock is Lock for a reader.
func (l Locker) RLock() { l.address().lock(l, true) }

// Unlock ends the hold, and unlocks the mutex.
func (l Locker) Unlock() {
	if isOn {
		l.address().remove(l)
	}
	l.Mutex.Unlock()
}

// RUnlock is Unlock for a reader.
func (l Locker) RUnlock() {
	if isOn {
		l.address().remove(l)
	}
	l.Mutex.(*sync.RWMutex).RUnlock()
}

// A Cond stands in for a sync.Cond.
type Cond struct{ *sync.Cond }

// Wait ends the hold for as long as it waits, because the mutex is then free.
func (c Cond) Wait() {
	if !isOn {
		c.Cond.Wait()
		return
	}

	l := Locker{Mutex: c.L}
	at := l.address().remove(l)

	c.Cond.Wait()

	if at.Mutex != nil {
		l.address().add(at, false)
	}
}

// lock has a frame of its own, so that a dump shows which mutex a goroutine waits for.
//
//go:noinline
func (m *Mutex) lock(l Locker, isShared bool) {
	if isOn && l.File == "" {
		_, l.File, l.Line, _ = runtime.Caller(3)
	}

	if isShared {
		l.Mutex.(*sync.RWMutex).RLock()
	} else {
		l.Mutex.Lock()
	}

	if isOn && m != nil {
		m.add(l, isShared)
	}
}

//go:norace
func (m *Mutex) add(at Locker, isShared bool) {
	acquire()
	t := &holds

	for i := t.size - 1; i >= 0; i-- {
		// An exclusive lock proves that earlier holds of this mutex have ended, even if their unlock was not traced.
		isStale := t.list[i].mutex == m && !isShared
		if isStale || i == 0 && t.size == len(t.list) { // a full table cannot grow without append, so the oldest goes
			t.drop(i)
		}
	}

	t.list[t.size] = hold{at: at, mutex: m, number: t.lockCount, labels: goroutineLabels()}
	t.size++
	t.lockCount++
	updateNeed()
	release()
}

// remove ends a hold and returns its site. Of several readers it takes the newest in the same function, or else the newest.
//
//go:norace
func (m *Mutex) remove(by Locker) (at Locker) {
	acquire()
	t := &holds

	found := -1
	for i := 0; i < t.size; i++ {
		if h := &t.list[i]; h.mutex == m && (found < 0 || at.Function != by.Function || h.at.Function == by.Function) {
			found, at = i, h.at
		}
	}

	if found >= 0 {
		t.drop(found)
		updateNeed()
	}
	release()
	return at
}

//go:norace
func (t *holdTable) drop(i int) {
	t.size--
	for ; i < t.size; i++ {
		t.list[i] = t.list[i+1]
	}
	t.list[i] = hold{}
}

// refresh makes t a copy of the program's holds.
//
//go:norace
func (t *holdTable) refresh() {
	acquire()
	for t.size = 0; t.size < holds.size; t.size++ {
		t.list[t.size] = holds.list[t.size]
	}
	release()
}
