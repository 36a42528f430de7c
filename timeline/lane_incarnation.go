package timeline

import (
	"cmp"
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/internal/catalog/errclass"
	"github.com/raftdiag/raftdiag/model"
)

// blockRows is the number of rows assumed for one Ready block. Values that decrease within this distance belong to the same
// restart.
const blockRows = 16

// The numbers that should not fall within an incarnation.
const (
	termNumber = iota
	commitNumber
	lastNumber
	appliedNumber
	numNumbers
)

var numberNames = [numNumbers]string{"term", "commit", "last", "applied"}

// A restartFinder finds the incarnations of a lane and the values that decrease in it.
type restartFinder struct {
	l     *Lane
	begin int  // of the incarnation
	live  bool // the incarnation has a row from a running Raft node
	now   [numNumbers]sample
	falls []Fall
	role  model.Role // from the latest State row, as is term
	term  uint64
	led   uint64 // the term of the State row before that if the node was leader, or 0

	exit    string // "panic" or "stop" if the incarnation has such a line, which its process may outlive
	isFatal bool   // that line is a panic that ends the process
	resumed int    // position of the first Raft row after that line, or 0
}

type sample struct {
	value uint64
	at    int
	ok    bool
}

// findIncarnations sets l.Incarnations and l.Falls. An incarnation needs evidence of a start: a boot line, a Raft row that
// the previous process cannot have written (see hasExited), or a decrease of two of term, commit, last and applied within
// one block. A single decrease is only recorded as a Fall, unless it follows a panic or stop. A node that leads the same
// term before and after did not restart, since it would have come back as a follower.
func (l *Lane) findIncarnations() {
	w := restartFinder{l: l, begin: l.lo}
	l.only[0] = Incarnation{Begin: l.lo, Opened: "start"}
	l.Incarnations = l.only[:]
	runs := runFinder{l: l}
	source := -1
	for i := l.lo; i < l.hi; i++ {
		r := l.rec(i)
		if s := r.source(); s != source {
			if i > l.lo && l.isUnorderedFileStart(i) {
				w.openIncarnation(i, "file")
			}
			source = s
		}

		switch r.kind {
		case model.Booted:
			// A process and each of its groups may log a boot line for the same start.
			if w.live || w.exit != "" || l.Incarnations[len(l.Incarnations)-1].Opened != "boot" {
				w.openIncarnation(i, "boot")
			}
			runs.visitStart()
			continue
		case model.Panicked, model.Stopped:
			w.exit, w.resumed = r.kind.String(), 0
			w.isFatal = w.isFatal || r.kind == model.Panicked && !errclass.IsThreadPanic(l.Event(i).Text)
			continue
		}

		if isRaft(r.kind) {
			if w.exit != "" && w.hasExited(i) {
				w.openIncarnation(i, w.exit)
			} else if w.resumed == 0 {
				w.resumed = i
			}
			w.live = true
		}

		if (r.kind == model.State || r.kind == model.LogRow) && !r.isWide() {
			w.visitRow(i, r)
		} else if (r.kind == model.Sent || r.kind == model.Received) && !r.isWide() {
			runs.visit(i, r)
		}
	}

	for k := range l.Incarnations {
		end := l.hi
		if k+1 < len(l.Incarnations) {
			end = l.Incarnations[k+1].Begin
		}
		l.Incarnations[k].End = end
	}
	l.Falls, l.runStarts = w.falls, runs.starts
}

// restartGap is the silence after a stop line that implies a new process. One that is still shutting down logs at least its
// heartbeats.
const restartGap = time.Second

// hasExited reports whether the process that logged a panic or a stop ended before the Raft row at position i. A process
// keeps logging during a graceful shutdown, and after the panic of a task.
func (w *restartFinder) hasExited(i int) bool {
	l := w.l
	logsStarts := l.Incarnations[len(l.Incarnations)-1].Opened == "boot"
	if w.isFatal || logsStarts || w.exit != model.Stopped.String() {
		return w.isFatal
	}
	return l.elapsed(i-1, i+1) >= restartGap
}

// isUnorderedFileStart reports whether the file that starts at position i is not known to follow the previous one: neither
// has timestamps, and they are not parts of one rotated log.
func (l *Lane) isUnorderedFileStart(i int) bool {
	r, before := l.rec(i), l.rec(i-1)
	return r.time == 0 && before.time == 0 && !l.store.feeds[r.source()].continues
}

func (w *restartFinder) openIncarnation(at int, how string) {
	w.live, w.role, w.term, w.led = false, model.UnknownRole, 0, 0
	w.exit, w.isFatal = "", false
	switch incs := w.l.Incarnations; {
	case at > w.begin:
		w.l.Incarnations = append(incs, Incarnation{Begin: at, Opened: how})
	case how == "boot":
		incs[len(incs)-1].Opened = how
	}

	w.begin = at
	// Values from before the restart are not comparable with later ones.
	for n := range w.now {
		if w.now[n].at < at {
			w.now[n] = sample{}
		}
	}
}

func (w *restartFinder) visitRow(i int, r *record) {
	put := func(f model.Field, n int, v uint64) {
		if !r.has(f) {
			return
		}
		if now := &w.now[n]; now.ok && v < now.value {
			w.noteFall(n, i, v)
		} else if len(w.falls) > 0 {
			w.undoFalls(n, i, v)
		}
		w.now[n] = sample{v, i, true}
	}

	switch r.kind {
	case model.State:
		if r.has(model.HasRole | model.HasTerm) {
			w.led = 0
			if w.role == model.Leader {
				w.led = w.term
			}
			w.role, w.term = r.role(), r.a
		}
		put(model.HasTerm, termNumber, r.a)
		put(model.HasCommit, commitNumber, r.b)
		put(model.HasApplied, appliedNumber, r.c)
		put(model.HasLast, lastNumber, r.d)
	case model.LogRow:
		put(model.HasLast, lastNumber, r.a)
		put(model.HasCommit, commitNumber, r.b)
		put(model.HasApplied, appliedNumber, r.c)
	}
}

// undoFalls retracts the falls that a row of the same block undoes: a row that lags behind its
// neighbours was logged late by another thread.
func (w *restartFinder) undoFalls(n, i int, to uint64) {
	for k := len(w.falls) - 1; k >= 0 && w.falls[k].At >= w.begin && i-w.falls[k].At < blockRows; k-- {
		if f := &w.falls[k]; f.What == numberNames[n] && !f.Restart && to >= f.From {
			w.falls = slices.Delete(w.falls, k, k+1)
		}
	}
}

// noteFall notes a fall and opens an incarnation if another number fell in the same
// block.
func (w *restartFinder) noteFall(n, i int, to uint64) {
	f := Fall{What: numberNames[n], At: i, Before: w.now[n].at, From: w.now[n].value, To: to}
	k := len(w.falls)
	joint, toStart := false, to <= 1
	for k > 0 && w.falls[k-1].At >= w.begin && i-w.falls[k-1].At < blockRows {
		k--
		joint = joint || w.falls[k].What != f.What
		toStart = toStart && w.falls[k].To <= 1
	}

	leads := w.role == model.Leader && w.led == w.term
	followsExit := w.exit != "" && n != lastNumber && !leads // a running follower may truncate its log
	if followsExit || joint && (!leads || toStart) {
		f.Restart = true
		at, how := i, cmp.Or(w.exit, "fall")
		if followsExit && f.Before < w.resumed {
			at = w.resumed
		}
		for j := k; j < len(w.falls); j++ {
			w.falls[j].Restart = true
			at = min(at, w.falls[j].At)
		}
		role, term := w.role, w.term
		w.openIncarnation(at, how)
		w.live, w.role, w.term = true, role, term
	}
	w.falls = append(w.falls, f)
}

// raftKinds are the kinds of rows that come from a running Raft node.
const raftKinds uint64 = 1<<model.State | 1<<model.Ready | 1<<model.ProgressRow | 1<<model.LogRow |
	1<<model.Sent | 1<<model.Received | 1<<model.Appended | 1<<model.HardStateSaved | 1<<model.Proposed |
	1<<model.Committed | 1<<model.EntryCommitted | 1<<model.RoleChanged

// isRaft reports whether rows of the kind come from a running Raft node.
func isRaft(k model.Kind) bool { return raftKinds>>k&1 != 0 }

// Exit returns the panic or the stop line with which the lane's last process ends.
func (l *Lane) Exit() (Proof, bool) {
	begin, active := l.Incarnations[len(l.Incarnations)-1].Begin, l.hi-1
	for active >= begin && !isRaft(l.rec(active).kind) {
		active--
	}

	if crash, ok := l.Panic(); ok && crash.I > active {
		survivesPanics := active > begin && l.Count(model.Panicked, begin, active) > 0
		if !survivesPanics || !errclass.IsThreadPanic(crash.Event().Text) {
			return crash, true
		}
	}

	// The Raft loop runs on during a graceful shutdown. If it does so for long, the signal did not stop the process.
	if stop, ok := l.Last(model.Stopped, l.hi); ok && stop.I >= begin && l.elapsed(stop.I, active+1) < DefaultPatience.Clock {
		return stop, true
	}
	return Proof{}, false
}

// FinalStop is [Lane.Exit] for a clean shutdown only.
func (l *Lane) FinalStop() (Proof, bool) {
	exit, ok := l.Exit()
	return exit, ok && l.rec(exit.I).kind == model.Stopped
}

func (l *Lane) endsWithExit() bool {
	_, ok := l.Exit()
	return ok
}

// BeginsWithBoot reports whether the lane's log begins when its process did.
func (l *Lane) BeginsWithBoot() bool {
	for i := l.lo; i < l.hi && i < l.lo+blockRows; i++ {
		switch k := l.rec(i).kind; {
		case k == model.Booted:
			return true
		case isRaft(k):
			return false
		}
	}
	return false
}
