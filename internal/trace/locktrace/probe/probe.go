// Package probe is copied into each package of a traced program that uses a mutex. It compiles as Go 1.15, and its names
// have a prefix so that they collide with none of the user's.
//
// The race detector must not see its synchronization, which would hide the program's races. The table of holds is therefore
// used only between raftdiagHide and raftdiagShow, in go:norace functions, and never through a map, append or copy.
// The watchdog avoids fmt, whose sync.Pool would order it after the program's goroutines.
package probe

import (
	raftdiagOS "os"
	raftdiagPath "path"
	raftdiagRuntime "runtime"
	raftdiagStrconv "strconv"
	raftdiagSync "sync"
	raftdiagTime "time"
	raftdiagUnsafe "unsafe"
)

const raftdiagTickMillis = 250

// A raftdiagMutex is the address of a Mutex or RWMutex.
type raftdiagMutex byte

// A raftdiagLocker is a mutex at one of its calls in the source.
type raftdiagLocker struct {
	File     string // without the directory; empty in a wrapper, whose caller is recorded instead
	Line     int
	Function int // the line on which it starts
	Mutex    raftdiagSync.Locker
}

type raftdiagHold struct {
	at     raftdiagLocker
	mutex  *raftdiagMutex
	number int
	labels raftdiagUnsafe.Pointer // of the goroutine that locked, which it has from its test
}

//go:linkname raftdiagGoroutineLabels runtime/pprof.runtime_getProfLabel
func raftdiagGoroutineLabels() raftdiagUnsafe.Pointer

type raftdiagHoldTable struct {
	list        [256]raftdiagHold // oldest first
	size, count int
}

var (
	raftdiagHoldsGuard raftdiagSync.Mutex
	raftdiagHolds      raftdiagHoldTable
)

func raftdiagHide() { raftdiagRaceDisable(); raftdiagHoldsGuard.Lock() }
func raftdiagShow() { raftdiagHoldsGuard.Unlock(); raftdiagRaceEnable() }

func (l raftdiagLocker) address() *raftdiagMutex {
	switch m := l.Mutex.(type) {
	case *raftdiagSync.Mutex:
		return (*raftdiagMutex)(raftdiagUnsafe.Pointer(m))
	case *raftdiagSync.RWMutex:
		return (*raftdiagMutex)(raftdiagUnsafe.Pointer(m))
	}
	return nil // the user's own type, whose methods have their probes
}

func (l raftdiagLocker) Lock()    { l.address().lock(l, false) }
func (l raftdiagLocker) RLock()   { l.address().lock(l, true) }
func (l raftdiagLocker) Unlock()  { l.address().remove(l); l.Mutex.Unlock() }
func (l raftdiagLocker) RUnlock() { l.address().remove(l); l.Mutex.(*raftdiagSync.RWMutex).RUnlock() }

type raftdiagCond struct{ *raftdiagSync.Cond }

// Wait ends the hold for as long as it waits, because the mutex is then free.
func (c raftdiagCond) Wait() {
	l := raftdiagLocker{Mutex: c.L}
	at := l.address().remove(l)
	c.Cond.Wait()
	if at.Mutex != nil {
		l.address().add(at, false)
	}
}

// lock has a frame of its own, so that a dump shows which mutex a goroutine waits for.
//
//go:noinline
func (m *raftdiagMutex) lock(l raftdiagLocker, isShared bool) {
	raftdiagWakeWatchdog()
	if l.File == "" {
		_, l.File, l.Line, _ = raftdiagRuntime.Caller(3)
	}

	if isShared {
		l.Mutex.(*raftdiagSync.RWMutex).RLock()
	} else {
		l.Mutex.Lock()
	}

	if m != nil {
		m.add(l, isShared)
	}
}

//go:norace
func (m *raftdiagMutex) add(at raftdiagLocker, isShared bool) {
	raftdiagHide()
	t := &raftdiagHolds
	for i := t.size - 1; i >= 0; i-- {
		// An exclusive lock proves that earlier holds of this mutex have ended, even if their unlock was not traced.
		isStale := t.list[i].mutex == m && !isShared
		if isStale || i == 0 && t.size == len(t.list) { // a full table cannot grow without append, so the oldest goes
			t.drop(i)
		}
	}

	t.list[t.size] = raftdiagHold{at, m, t.count, raftdiagGoroutineLabels()}
	t.size, t.count = t.size+1, t.count+1
	raftdiagShow()
}

// remove ends a hold and returns its site. Of several readers it takes the newest in the same function, or else the newest.
//
//go:norace
func (m *raftdiagMutex) remove(by raftdiagLocker) (at raftdiagLocker) {
	raftdiagHide()
	t, found := &raftdiagHolds, -1
	for i := 0; i < t.size; i++ {
		if h := &t.list[i]; h.mutex == m && (found < 0 || at.Function != by.Function || h.at.Function == by.Function) {
			found, at = i, h.at
		}
	}

	if found >= 0 {
		t.drop(found)
	}

	raftdiagShow()
	return at
}

//go:norace
func (t *raftdiagHoldTable) drop(i int) {
	for t.size--; i < t.size; i++ {
		t.list[i] = t.list[i+1]
	}
	t.list[i] = raftdiagHold{}
}

//go:norace
func (t *raftdiagHoldTable) refresh() {
	raftdiagHide()
	for t.size = 0; t.size < raftdiagHolds.size; t.size++ {
		t.list[t.size] = raftdiagHolds.list[t.size]
	}
	raftdiagShow()
}

// A raftdiagLockWatchdog writes the lasting holds and all stacks to the directory of the running test, and to those of the
// tests whose goroutines hold them.
type raftdiagLockWatchdog struct {
	holds    raftdiagHoldTable
	ticks    map[int]int // by the number of a hold
	written  map[int]bool
	files    map[string]bool // of the latest dump
	isDue    bool
	earliest raftdiagTime.Time // for the next dump

	lastCount  int // of all locks, at the last tick
	quietTicks int // since that count has changed
}

// A timer leaves no goroutine for leak checkers to find, and one that starts here is outside of any synctest bubble.
func init() {
	if raftdiagOS.Getenv("RAFTDIAG_TEST_DIR") != "" {
		new(raftdiagLockWatchdog).tick()
	}
}

func (w *raftdiagLockWatchdog) tick() {
	defer func() {
		if !w.rests() {
			raftdiagTime.AfterFunc(raftdiagTickMillis*raftdiagTime.Millisecond, w.tick)
		}
	}()

	w.holds.refresh()
	ticks := map[int]int{}
	for _, h := range w.holds.list[:w.holds.size] {
		n := w.ticks[h.number] + 1
		// Each doubling of its age is dumped: a test may give up within a second, and the first waiter may come much later.
		ticks[h.number], w.isDue = n, w.isDue || n > 1 && n&(n-1) == 0
	}
	w.ticks = ticks
	for number := range w.written {
		if ticks[number] == 0 {
			delete(w.written, number)
			w.noteRelease(number)
		}
	}
	if began := raftdiagTime.Now(); w.isDue && began.After(w.earliest) {
		w.dump()
		w.isDue, w.earliest = false, began.Add(20*raftdiagTime.Since(began)) // a dump pauses the program: allow 5 % of the time
	}
}

func (*raftdiagLockWatchdog) now() string {
	return raftdiagStrconv.FormatInt(raftdiagTime.Now().UnixNano(), 10)
}

// noteRelease and dump ignore write errors, because the directory of a test that has passed is deleted.
func (w *raftdiagLockWatchdog) noteRelease(number int) {
	for file := range w.files {
		if f, err := raftdiagOS.OpenFile(file, raftdiagOS.O_WRONLY|raftdiagOS.O_APPEND, 0); err == nil {
			_, _ = f.WriteString("released " + raftdiagStrconv.Itoa(number) + " " + w.now() + "\n")
			_ = f.Close()
		}
	}
}

func (*raftdiagLockWatchdog) address(p raftdiagUnsafe.Pointer) string {
	return raftdiagStrconv.FormatUint(uint64(uintptr(p)), 10)
}

// owner returns the directory of the running test that a hold belongs to, or "". The hook of package goshim writes that file.
func (w *raftdiagLockWatchdog) owner(h raftdiagHold) string {
	name := "owner-" + raftdiagStrconv.Itoa(raftdiagOS.Getpid()) + "-" + w.address(h.labels)
	dir, _ := raftdiagOS.ReadFile(raftdiagOS.Getenv("RAFTDIAG_GO_SESSION") + "/" + name)
	return string(dir)
}

func (w *raftdiagLockWatchdog) dump() {
	dir := raftdiagOS.Getenv("RAFTDIAG_TEST_DIR")
	if dir == "" {
		return
	}

	var stacks []byte
	// runtime.Stack truncates silently, so a full buffer may be incomplete.
	for size := 1 << 20; len(stacks) == cap(stacks) && size <= 64<<20; size *= 4 {
		stacks = make([]byte, size)
		stacks = stacks[:raftdiagRuntime.Stack(stacks, true)]
	}

	w.holds.refresh() // a hold that is still there has lasted throughout the dump
	itoa := raftdiagStrconv.Itoa
	name := "/locks-" + itoa(raftdiagOS.Getpid()) + "-" + w.address(raftdiagUnsafe.Pointer(w))
	_, self, _, _ := raftdiagRuntime.Caller(0)
	text := string(stacks) + "\ntaken " + w.now() + "\n"
	w.written, w.files = map[int]bool{}, map[string]bool{dir + name: true}

	for _, h := range w.holds.list[:w.holds.size] {
		if raftdiagPath.Dir(h.at.File) == "." {
			h.at.File = raftdiagPath.Join(raftdiagPath.Dir(self), h.at.File)
		}
		// A hold that only one tick has seen may have lasted for an instant.
		if ticks := w.ticks[h.number]; ticks > 1 {
			owner := w.owner(h)
			if owner != "" {
				w.files[owner+name] = true
			}
			w.written[h.number] = true
			text += "held " + itoa(h.number) + " " + w.address(raftdiagUnsafe.Pointer(h.mutex)) + " " + itoa(ticks*raftdiagTickMillis) + " " +
				raftdiagStrconv.Quote(h.at.File) + " " + itoa(h.at.Line) + " " + raftdiagStrconv.Quote(owner) + "\n"
		}
	}

	for file := range w.files {
		if raftdiagOS.WriteFile(file+".new", []byte(text), 0666) == nil {
			_ = raftdiagOS.Rename(file+".new", file)
		}
	}
}
