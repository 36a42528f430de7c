package timeline

import (
	"cmp"
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/model"
)

// Turns measures the queueing delay of a Raft loop by the node's own clock: the time from the first message or proposal
// after a Ready to the next iteration. It distinguishes slow writes from a loop that is always slow.
//
// A response often needs no Ready, and the loop is then idle. So a response counts as delayed only until a line that shows the
// previous Ready still being written or applied.
type Turns struct {
	Slow   []Proof       // Ready rows with entries or a HardState to write that delayed work by at least half a heartbeat
	Writes int           // Ready rows with something to write, from the first slow one to the last
	Others int           // Ready rows with nothing to write that delayed work as long
	Wait   time.Duration // the median delay after the slow rows
	Beat   time.Duration // the usual heartbeat interval
}

// Turns measures the lane's Raft loop. It finds nothing unless the lane has Ready rows, heartbeats and timestamps.
func (l *Lane) Turns() Turns {
	if l.kinds[model.Ready] == 0 {
		return Turns{}
	}

	t := Turns{Beat: l.HeartbeatInterval()}
	if t.Beat == 0 {
		return t
	}

	waits := make([]time.Duration, 0, 32)
	ready, arrived, writing := -1, int64(0), false
	var response, busyUntil int64
	writes, first := 0, 0 // Ready rows with something to write, and which of them is the first slow one
	for i := l.lo; i < l.hi; i++ {
		r := l.rec(i)
		switch r.kind {
		case model.Received, model.Proposing:
			if r.kind == model.Received && r.mtype.IsResponse() {
				response = cmp.Or(response, r.time)
			} else {
				arrived = cmp.Or(arrived, r.time)
			}
		case model.Appended, model.HardStateSaved, model.Applied:
			busyUntil = r.time
		case model.State, model.Ready:
			if ready >= 0 {
				switch wait := max(elapsed(arrived, r.time), elapsed(response, busyUntil)); {
				case wait < t.Beat/2:
				case writing:
					if len(t.Slow) == 0 {
						first = writes
					}
					t.Slow = append(t.Slow, Proof{l, ready})
					t.Writes = writes - first + 1
					waits = append(waits, wait)
				default:
					t.Others++
				}
			}

			arrived, response = 0, 0
			if r.kind == model.State {
				ready = -1
				continue
			}

			ready, writing = i, r.isWide() || r.b>>32 > 0 || r.has(model.HasCommit) // a HardState is written as well
			if writing {
				writes++
			}
		case model.Booted:
			ready = -1
		}
	}

	if len(t.Slow) == 0 {
		return t
	}

	slices.Sort(waits)
	t.Wait = waits[len(waits)/2]
	return t
}

// elapsed returns the time between two timestamps, or 0 if the first is missing.
func elapsed(from, to int64) time.Duration {
	if from == 0 {
		return 0
	}
	return time.Duration(to - from)
}

// HeartbeatInterval returns the usual interval between the heartbeats that the lane sends or
// receives, or 0 if it shows too few.
func (l *Lane) HeartbeatInterval() time.Duration {
	rounds := len(l.rounds[beatRound]) + len(l.rounds[heardRound])
	return remember(&l.memo, memoKey{topic: topicHeartbeatInterval}, rounds, l.measureHeartbeatInterval)
}

func (l *Lane) measureHeartbeatInterval() time.Duration {
	gaps := make([]time.Duration, 0, 128)
	for _, list := range [][]int32{l.rounds[beatRound], l.rounds[heardRound]} {
		gaps = slices.Grow(gaps, len(list))
		for k := 1; k < len(list); k++ {
			if a, b := l.rec(int(list[k-1])).time, l.rec(int(list[k])).time; a != 0 && b > a {
				gaps = append(gaps, time.Duration(b-a))
			}
		}
		if len(gaps) >= blockRows {
			break
		}
	}

	if len(gaps) < blockRows {
		return 0
	}

	slices.Sort(gaps)
	return gaps[len(gaps)/2]
}

// sentBeatInterval is HeartbeatInterval for a leader, corrected for timestamps in whole seconds, which several rounds share.
func (l *Lane) sentBeatInterval() time.Duration {
	beat := l.HeartbeatInterval()
	if beat != time.Second {
		return beat
	}

	var perStamp []int
	var last int64
	for _, i := range l.rounds[beatRound] {
		if now := l.rec(int(i)).time; now != last || perStamp == nil {
			perStamp, last = append(perStamp, 0), now
		}
		perStamp[len(perStamp)-1]++
	}

	slices.Sort(perStamp)
	return beat / time.Duration(perStamp[len(perStamp)/2])
}

// Grain estimates the timestamp resolution around position i as the smallest step between consecutive timestamps.
func (l *Lane) Grain(i int) time.Duration {
	var last int64
	least := time.Duration(0)
	for k := max(l.lo, i-256); k < min(l.hi, i+256); k++ {
		t := l.rec(k).time
		if t == 0 {
			continue
		}
		d := time.Duration(t - last)
		if last != 0 && d > 0 && (least == 0 || d < least) {
			least = d
		}
		last = t
	}
	return least
}

// longestGap returns the longest time without a line in [i, j).
func (l *Lane) longestGap(i, j int) time.Duration {
	var last, most int64
	for k := i; k < j; k++ {
		t := l.rec(k).time
		if t == 0 {
			continue
		}
		if last != 0 {
			most = max(most, t-last)
		}
		last = t
	}
	return time.Duration(most)
}

// beatsWithAppends reports whether the node's heartbeats are appends, as in the Raft paper.
func (l *Lane) beatsWithAppends() bool {
	return len(l.rounds[beatRound]) > 0 && l.Prints(Out, model.MsgHeartbeat) == 0
}
