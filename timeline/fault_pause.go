package timeline

import (
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/model"
)

// A pauseGap is a period in which a node logs nothing.
type pauseGap struct {
	Last    int // the last position before the gap
	Silence time.Duration
	Witness Proof // a row of a lane that waited meanwhile
	Deposed bool  // the leader that waited stepped down meanwhile
}

// Pause reports whether the lane's longest silence without a restart was a process pause: a leader kept running beyond the
// patience and received nothing from the node for about as long. That leader may have stepped down meanwhile. Timestamps are
// compared only within a lane.
func (t *Timeline) Pause(l *Lane, p Patience) (pauseGap, bool) {
	key := memoKey{topic: topicPause, lane: l, rounds: p.Rounds}
	gap := remember(&t.memo, key, l.Len(), func() pauseGap { return t.findPause(l, p.Rounds) })
	return gap, gap.Witness.OK()
}

// findPause returns the zero pauseGap if there is no pause.
func (t *Timeline) findPause(l *Lane, rounds int) pauseGap {
	best := l.silence
	// A pause is far longer than the average interval between lines.
	n := l.hi - l.lo
	if n < 16 || best.Silence < 20*l.elapsed(l.lo, l.hi)/time.Duration(n) {
		return pauseGap{}
	}

	// A node that has sent nothing since it started waits for an election, or for a leader that backs off after its downtime.
	started := max(l.lo, l.Incarnations[l.incarnationAt(best.Last)].Begin)
	if l.Shows(model.Sent) > 0 && l.Count(model.Sent, started, best.Last+1) == 0 {
		return pauseGap{}
	}

	// Recurring silences are the normal rhythm of an isolated node.
	alike := 0
	for i := l.lo; i+1 < l.hi; i++ {
		if a, b := l.rec(i).time, l.rec(i+1).time; a != 0 && b != 0 && 2*time.Duration(b-a) > best.Silence {
			alike++
		}
	}

	if alike > rounds {
		return pauseGap{}
	}
	if successor := t.findSuccessorDuring(l, best); successor.OK() {
		best.Witness = successor
		return best
	}

	for _, ten := range t.Tenures() {
		o := ten.Lane
		if o == l {
			continue
		}
		// A paused node resumes with the messages that have queued up. One that was cut off from its leader was only idle.
		if l.traces("messages") && !l.hearsLeaderSoonAfter(best.Last, ten) {
			continue
		}

		var heard []int32
		for c, positions := range o.receives.all() {
			if c.From == l.Node {
				heard = append(heard, positionsIn(positions, ten.Begin, o.hi)...)
			}
		}
		if len(heard) == 0 {
			continue
		}
		slices.Sort(heard)
		timeout := electionBeats * o.HeartbeatInterval()
		for k := 1; k < len(heard) && int(heard[k-1]) < ten.End && o.incarnationAt(int(heard[k])) == o.incarnationAt(ten.Begin); k++ {
			wait := o.elapsed(int(heard[k-1]), int(heard[k])+1)
			// A busy machine delays a process by a few heartbeats, which is harmless unless the leader loses its quorum.
			isLong := int(heard[k]) >= ten.End || best.Silence >= timeout
			if !isLong || o.Rounds(int(heard[k-1]), int(heard[k])) < 2*rounds || wait*2 <= best.Silence || wait >= 2*best.Silence {
				continue
			}

			// The followers of a paused leader have nothing to log.
			if 2*o.longestGap(int(heard[k-1]), int(heard[k])+1) < wait {
				best.Witness, best.Deposed = Proof{o, int(heard[k])}, int(heard[k]) >= ten.End
				return best
			}
		}
	}
	return pauseGap{}
}

// hearsLeaderSoonAfter reports whether a message of a tenure's leader is among the first rows after position i.
func (l *Lane) hearsLeaderSoonAfter(i int, ten *Tenure) bool {
	return slices.ContainsFunc(l.positionsOf(model.Received, i+1, i+4*blockRows), func(k int32) bool {
		r := l.rec(int(k))
		return isLeaderMessage(r.mtype) && r.hasTerm(ten.Term)
	})
}

// electionBeats is the usual election timeout, in heartbeats.
const electionBeats = 10

// findSuccessorDuring returns the start of the next tenure, if l's node led until a gap of an election timeout or more, and
// had been replaced when it resumed.
func (t *Timeline) findSuccessorDuring(l *Lane, gap pauseGap) Proof {
	all := t.Tenures()
	k := slices.IndexFunc(all, func(ten *Tenure) bool { return ten.Lane == l && ten.Begin <= gap.Last && gap.Last < ten.End })
	if k < 0 || k+1 == len(all) || all[k].Ended != "term" {
		return Proof{}
	}

	beat, next := l.HeartbeatInterval(), all[k+1]
	isReplaced := next.Lane != l && 2*l.elapsed(gap.Last+1, all[k].End) < gap.Silence
	if beat == 0 || gap.Silence < electionBeats*beat || !isReplaced {
		return Proof{}
	}
	return Proof{next.Lane, next.Begin}
}
