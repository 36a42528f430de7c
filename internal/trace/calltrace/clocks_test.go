package calltrace

import (
	"fmt"
	"iter"
	"testing"
	"time"

	"github.com/raftdiag/raftdiag/model"
)

// skewedHosts records replicas whose clocks differ from the true time.
type skewedHosts struct {
	*recorder
	elapsed time.Duration
	skew    func(n replica, elapsed time.Duration) time.Duration
}

// on lets a millisecond pass, and turns to the clock of n.
func (h *skewedHosts) on(n replica) *recorder {
	h.elapsed += time.Millisecond
	h.now = 1e18 + model.Stamp(h.elapsed+h.skew(n, h.elapsed))
	return h.recorder
}

func (h *skewedHosts) send(from, to replica, createdIndex, steppedIndex int) {
	message := func(index int) string {
		return fmt.Sprintf(`["MsgApp",%d,%d,1,0,%d,0,0,false,0,0,[],null]`, from.id, to.id, index)
	}
	h.on(from).call(from, `"op":"ready","messages":[%s]`, message(createdIndex))
	h.on(to).call(to, `"op":"step","message":%s`, message(steppedIndex))
}

// countEarlySteps returns how many messages are stepped before they are created.
func countEarlySteps(t *Trace) (early int) {
	isCreated := map[uint64]bool{}
	for c := range callsOf(t) {
		for m := range c.created {
			isCreated[m.Key] = true
		}
		if c.Op == Step && !isCreated[c.Message.Key] {
			early++
		}
	}
	return early
}

func TestStepFollowsCreation(t *testing.T) {
	a, b, restarted := replica{1, 1, 1}, replica{2, 1, 2}, replica{3, 1, 2}

	for name, skew := range map[string]func(replica, time.Duration) time.Duration{
		"ahead":    func(n replica, _ time.Duration) time.Duration { return time.Duration(n.id) * 5 * time.Millisecond },
		"behind":   func(n replica, _ time.Duration) time.Duration { return -time.Duration(n.id) * time.Hour },
		"drifting": func(n replica, elapsed time.Duration) time.Duration { return time.Duration(n.id) * elapsed / 10 },
		"moved":    func(n replica, _ time.Duration) time.Duration { return time.Duration(n.pid) * time.Minute },
	} {
		t.Run(name, func(t *testing.T) {
			h := &skewedHosts{recorder: newRecorder(t), skew: skew}
			h.on(a).create(a, 0)
			for run, peer := range []replica{b, restarted} {
				h.elapsed += time.Second
				h.on(peer).create(peer, 0)
				for i := 100*run + 1; i < 100*run+50; i++ {
					h.send(a, peer, i, i)
					h.send(peer, a, i, i)
				}
			}

			h.join(t, 3)
			if early := countEarlySteps(&h.trace); early > 0 {
				t.Errorf("%d messages are stepped before their creation", early)
			}
		})
	}
}

// A message that is changed into a later one, or equals one from before the trace, says nothing about the clocks.
func TestAmbiguousPairsMoveNothing(t *testing.T) {
	a, b := replica{1, 1, 1}, replica{2, 1, 2}
	h := &skewedHosts{recorder: newRecorder(t), skew: func(replica, time.Duration) time.Duration { return 0 }}
	h.on(a).create(a, 0)
	h.on(b).create(b, 0)

	h.send(a, b, 99, 0)
	h.elapsed += time.Second
	h.send(a, b, 0, 0)
	for i := 1; i <= 5; i++ {
		h.elapsed += time.Second
		h.send(a, b, i, i)
		h.send(b, a, i, i+1)
	}

	h.join(t, 2)
	for c := range callsOf(&h.trace) {
		if moved := time.Duration(c.Time - c.ownTime()); moved > 2*time.Millisecond {
			t.Fatalf("line %d moves by %v", c.Pos.Line, moved)
		}
	}
}

// callsOf yields the calls of a trace without its records.
func callsOf(t *Trace) iter.Seq[*Call] {
	return func(yield func(*Call) bool) {
		for c := range t.CallsAndRecords() {
			if c != nil && !yield(c) {
				return
			}
		}
	}
}
