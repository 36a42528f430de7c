package cluster

import (
	"cmp"
	"container/heap"
	"context"
	"errors"
	"iter"
	"slices"
	"time"
)

// A virtualClock advances only when every task is blocked. Tasks run one at a time in a fixed order, so runs are
// deterministic.
type virtualClock struct {
	now     time.Time
	ready   []*task
	alarms  alarms
	running *task
	tasks   int
	alive   int
	made    int // number of alarms set
}

var errDeadlock = errors.New("virtual cluster is deadlocked: every goroutine is waiting, and no timer is set")

// A task is a coroutine that a virtualClock schedules.
type task struct {
	clock  *virtualClock
	id     int
	resume func() (struct{}, bool)
	yield  func(struct{}) bool
	waits  int // counts its waits, so that wake-ups for an earlier one are ignored
	asleep bool
}

// sleepers are the tasks that wait for one notifier, each with the number of its wait.
type sleepers struct{ list []sleeper }

type sleeper struct {
	s    *task
	wait int
}

func (l *sleepers) add(s *task) {
	if len(l.list) > 16 && len(l.list) == cap(l.list) { // prune stale waits, or a rarely used notifier would grow without bound
		l.list = slices.DeleteFunc(l.list, func(x sleeper) bool { return x.s.waits != x.wait })
	}
	l.list = append(l.list, sleeper{s, s.waits})
}

func (l *sleepers) wake() {
	if len(l.list) == 0 {
		return
	}
	for _, x := range l.list {
		x.s.wake(x.wait)
	}
	clear(l.list)
	l.list = l.list[:0]
}

func (s *task) wake(wait int) {
	if s.asleep && s.waits == wait {
		s.asleep = false
		s.clock.ready = append(s.clock.ready, s)
	}
}

// An alarm wakes a task at a given time.
type alarm struct {
	at  time.Time
	seq int
	sleeper
}

type alarms []alarm

func (a alarms) Len() int { return len(a) }
func (a alarms) Less(i, j int) bool {
	return cmp.Or(a[i].at.Compare(a[j].at), cmp.Compare(a[i].seq, a[j].seq)) < 0
}
func (a alarms) Swap(i, j int) { a[i], a[j] = a[j], a[i] }
func (a *alarms) Push(x any)   { *a = append(*a, x.(alarm)) }
func (a *alarms) Pop() any {
	old := *a
	x := old[len(old)-1]
	old[len(old)-1] = alarm{}
	*a = old[:len(old)-1]
	return x
}

// drive runs f and all tasks that it spawns to completion. It calls interrupt periodically, which may cancel them.
func (v *virtualClock) drive(f func(), interrupt func()) error {
	v.Go(f)
	for turn := 0; v.alive > 0; turn++ {
		if turn%4096 == 0 {
			interrupt()
		}
		if len(v.ready) == 0 && !v.advance() {
			return errDeadlock
		}
		s := v.ready[0]
		v.ready = v.ready[1:]
		v.running = s
		if _, isAlive := s.resume(); !isAlive {
			v.alive--
		}
		v.running = nil
	}
	return nil
}

// advance lets time pass up to the next alarm.
func (v *virtualClock) advance() bool {
	for len(v.alarms) > 0 {
		a := heap.Pop(&v.alarms).(alarm)
		if a.s.waits != a.wait {
			continue
		}
		if a.at.After(v.now) {
			v.now = a.at
		}
		a.s.wake(a.wait)
		if len(v.ready) > 0 {
			return true
		}
	}
	return false
}

func (v *virtualClock) Now() time.Time { return v.now }

func (v *virtualClock) Go(f func()) {
	s := &task{clock: v, id: v.tasks}
	v.tasks++
	v.alive++
	s.resume, _ = iter.Pull(func(yield func(struct{}) bool) {
		s.yield = yield
		f()
	})
	v.ready = append(v.ready, s)
}

func (v *virtualClock) await(ctx context.Context, until time.Time, b *notifier, cond func() bool) bool {
	sc, _ := ctx.(*scope)
	hasDeadline := sc != nil && !sc.deadline.IsZero()
	if hasDeadline && (until.IsZero() || sc.deadline.Before(until)) {
		until = sc.deadline
	}

	for {
		switch {
		case cond != nil && cond():
			return true
		case ctx.Err() != nil:
			return false
		case !until.IsZero() && !v.now.Before(until):
			return false
		}

		s := v.running
		s.waits++
		s.asleep = true
		if b != nil {
			b.mu.Lock()
			b.rest.add(s)
			b.mu.Unlock()
		}

		if sc != nil {
			sc.notifier.mu.Lock()
			sc.notifier.rest.add(s)
			sc.notifier.mu.Unlock()
		}

		if !until.IsZero() {
			v.made++
			heap.Push(&v.alarms, alarm{until, v.made, sleeper{s, s.waits}})
		}
		s.yield(struct{}{})
	}
}

func (v *virtualClock) Sleep(ctx context.Context, d time.Duration) bool {
	if d > 0 {
		v.await(ctx, v.now.Add(d), nil, nil)
	}
	return ctx.Err() == nil
}
