package probe

import (
	"os"
	"path"
	"runtime"
	"strconv"
	"strings"
	"time"
	"unsafe"

	"github.com/raftdiag/raftdiag/internal/trace/inject/host"
)

const tickMillis = int(host.Period / time.Millisecond)

// A watchdog writes the lasting holds and all stacks to the directory of the running test, and to those of the tests whose
// goroutines hold them. It ignores write errors, because the directory of a test that has passed is deleted.
type watchdog struct {
	holds     holdTable
	ticksHeld map[int]int // by the number of a hold

	isDumpDue    bool
	nextDumpFrom time.Time
	dumpedHolds  map[int]bool    // of the latest dump
	dumpFiles    map[string]bool // likewise

	lastLockCount int
	quietTicks    int // since that count has changed
}

func init() {
	if isOn {
		host.Subscribe(&host.Subscriber{OnBeat: new(watchdog).tick, OnEvent: restBetweenTests})
	}
}

func (w *watchdog) tick() {
	w.ageHolds()

	for number := range w.dumpedHolds {
		if w.ticksHeld[number] == 0 {
			delete(w.dumpedHolds, number)
			w.noteRelease(number)
		}
	}

	if began := time.Now(); w.isDumpDue && began.After(w.nextDumpFrom) {
		w.dump()
		w.isDumpDue = false
		w.nextDumpFrom = began.Add(20 * time.Since(began)) // a dump pauses the program: allow 5 % of the time
	}

	w.planNextTick()
}

func (w *watchdog) ageHolds() {
	w.holds.refresh()

	ticksHeld := map[int]int{}
	for _, h := range w.holds.list[:w.holds.size] {
		n := w.ticksHeld[h.number] + 1
		ticksHeld[h.number] = n

		// Each doubling of its age is dumped: a test may give up within a second, and the first waiter may come much later.
		if n > 1 && n&(n-1) == 0 {
			w.isDumpDue = true
		}
	}
	w.ticksHeld = ticksHeld
}

func (w *watchdog) noteRelease(number int) {
	for file := range w.dumpFiles {
		if f, err := os.OpenFile(file, os.O_WRONLY|os.O_APPEND, 0); err == nil {
			_, _ = f.WriteString(line("released", strconv.Itoa(number), nowText()))
			_ = f.Close()
		}
	}
}

func (w *watchdog) dump() {
	dir := os.Getenv(host.DirVariable)
	if dir == "" {
		return
	}

	stacks, _ := host.AllStacks()
	w.holds.refresh() // a hold that is still there has lasted throughout the dump
	text := string(stacks) + "\n" + line("taken", nowText())

	name := "/locks-" + strconv.Itoa(os.Getpid()) + "-" + addressText(unsafe.Pointer(w))
	w.dumpedHolds = map[int]bool{}
	w.dumpFiles = map[string]bool{dir + name: true}
	for _, h := range w.holds.list[:w.holds.size] {
		// A hold that only one tick has seen may have lasted for an instant.
		ticks := w.ticksHeld[h.number]
		if ticks <= 1 {
			continue
		}

		owner := h.owner()
		if owner != "" {
			w.dumpFiles[owner+name] = true
		}
		w.dumpedHolds[h.number] = true
		text += line("held", strconv.Itoa(h.number), addressText(unsafe.Pointer(h.mutex)), strconv.Itoa(ticks*tickMillis),
			strconv.Quote(h.at.path()), strconv.Itoa(h.at.Line), strconv.Quote(owner))
	}

	for file := range w.dumpFiles {
		if os.WriteFile(file+".new", []byte(text), 0666) == nil {
			_ = os.Rename(file+".new", file)
		}
	}
}

// owner returns the directory of the running test that a hold belongs to, or "". The hook of package goshim writes that file.
func (h hold) owner() string {
	name := "owner-" + strconv.Itoa(os.Getpid()) + "-" + addressText(h.labels)
	dir, _ := os.ReadFile(os.Getenv(host.SessionVariable) + "/" + name)
	return string(dir)
}

// path returns the file of a call as stacks show it. A file without a directory is in the package of this copy.
func (l Locker) path() string {
	if path.Dir(l.File) != "." {
		return l.File
	}

	_, self, _, _ := runtime.Caller(0)
	return path.Join(path.Dir(self), l.File)
}

func line(words ...string) string         { return strings.Join(words, " ") + "\n" }
func nowText() string                     { return strconv.FormatInt(time.Now().UnixNano(), 10) }
func addressText(p unsafe.Pointer) string { return strconv.FormatUint(uint64(uintptr(p)), 10) }
