// This file has the one timer that all runtimes of a process share. Its goroutine is visible to a leak check, and a pending timer
// keeps Go from reporting a deadlock, so it is armed only while a runtime needs it.

package host

import (
	"runtime"
	"sync"
	"time"
	_ "unsafe" // for go:linkname
)

// Period is the time between two beats of the pulse.
const Period = 250 * time.Millisecond

// Each package has its own copy of this file. The linker merges variables that have the same link name and no initial value.
//
//go:linkname process raftdiag.process
var process struct {
	// The race detector sees this lock, which orders each beat after the previous one and after the subscriptions.
	beating sync.Mutex

	guard       sync.Mutex // of the rest
	subscribers *Subscriber
	timer       *time.Timer
	needs       int
	isArmed     bool          // the timer is pending, or its beat has not finished
	marks       time.Duration // see Mark
}

func lockProcess() {
	RaceOff()
	process.guard.Lock()
}

func unlockProcess() {
	process.guard.Unlock()
	RaceOn()
}

// An Event is a moment in a test that other runtimes act on.
type Event int

// The events.
const (
	Judged Event = iota // a test has failed or begins its teardown, so its trace must be complete up to now
	Ended               // nothing more is recorded in the directory of a test
	Idle                // no test is running
	Failed              // follows Judged at the failure of a test
)

// A Subscriber is one copy of a runtime.
type Subscriber struct {
	OnBeat  func()                    // runs on the timer's goroutine, whichever runtime needs the pulse
	OnEvent func(e Event, dir string) // runs on the test's goroutine
	next    *Subscriber
}

// Subscribe must be called by an init function, which is outside of any synctest bubble. It does nothing in an untraced process.
//
//go:norace
func Subscribe(s *Subscriber) {
	if !IsTraced() {
		return
	}

	process.beating.Lock()
	defer process.beating.Unlock()
	lockProcess()
	defer unlockProcess()

	s.next = process.subscribers
	process.subscribers = s
	if process.timer == nil {
		process.timer = time.AfterFunc(Period, beat)
		process.isArmed = true
	}
	adjustTimer()
}

// A Need is one reason to run the pulse. The lock of its runtime guards it.
type Need struct{ isSet bool }

// Set starts or ends the need.
//
//go:norace
func (n *Need) Set(isSet bool) {
	if n.isSet == isSet {
		return
	}
	n.isSet = isSet

	lockProcess()
	if isSet {
		process.needs++
	} else {
		process.needs--
	}
	adjustTimer()
	unlockProcess()
}

// adjustTimer arms or stops the timer. The lock must be held.
//
//go:norace
func adjustTimer() {
	switch {
	case process.timer == nil:
	case process.needs == 0 && process.isArmed:
		process.isArmed = !process.timer.Stop() // a beat that has begun clears the flag itself
	case process.needs > 0 && !process.isArmed && !IsClockSimulated(): // a bubble would set it by its own clock
		process.timer.Reset(Period)
		process.isArmed = true
	}
}

//go:norace
func beat() {
	process.beating.Lock()
	for s := process.subscribers; s != nil; s = s.next {
		s.OnBeat()
	}
	process.beating.Unlock()

	lockProcess()
	process.isArmed = false
	adjustTimer()
	unlockProcess()
}

// Announce passes an event of the test with the directory dir to all runtimes.
//
//go:norace
func Announce(e Event, dir string) {
	for s := process.subscribers; s != nil; s = s.next { // the list is complete before any test starts
		s.OnEvent(e, dir)
	}

	// The next test may begin with a leak check.
	for e == Idle && isInLastBeat() {
		runtime.Gosched()
	}
}

//go:norace
func isInLastBeat() bool {
	lockProcess()
	defer unlockProcess()
	return process.isArmed && process.needs == 0
}
