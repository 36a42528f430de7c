package journal

import (
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
)

// A reader has the reads through one node since the last action or step, which is where the runner's trial of missing writes lies.
type reader struct {
	reads  []call
	writes map[int]call // of the whole run, by $N
	least  time.Duration
}

// findLoss returns the failure for the writes that the last reads prove to be lost, or nil.
func (l *callLog) findLoss(timeout time.Duration) *Record {
	writes := map[int]call{}
	for _, c := range l.calls {
		if c.kind == Wrote {
			writes[c.n] = c
		}
	}

	reads := map[string][]call{}
	for _, c := range l.calls[l.calmSince:] {
		if c.kind == ReadFrom {
			reads[c.node] = append(reads[c.node], c)
		}
	}

	for _, node := range slices.Sorted(maps.Keys(reads)) {
		// A server may apply entries concurrently, so that a write appears somewhat later than a newer one.
		r := reader{reads: reads[node], writes: writes, least: 2 * Grace(timeout)}
		if lost := r.listLost(l.isDistinct); len(lost) > 0 {
			return l.describeLoss(node, lost, writes[lost[0]])
		}
	}
	return nil
}

// isDistinct reports whether the reads with an ending have failed for one reason. Without its number, only the quoted errors show that.
func (l *callLog) isDistinct(e ending) bool {
	return e.number != 0 || count(l.calls, func(c call) bool { return c.kind == ReadFrom && c.ending == e && c.output != "" }) <= 1
}

// listLost returns the $N of the lost writes, the oldest first.
func (r reader) listLost(isDistinct func(ending) bool) (lost []int) {
	suspects := map[int]bool{}
	for _, c := range r.reads {
		if r.writes[c.n].ok {
			suspects[c.n] = !c.ok
		}
	}
	maps.DeleteFunc(suspects, func(_ int, isMissing bool) bool { return !isMissing })

	usual := slices.DeleteFunc(r.listUsualEndings(), func(e ending) bool { return !isDistinct(e) })
	isMiss := func(c call) bool { return !c.ok && c.hasExited && !c.isCut && slices.Contains(usual, c.ending) }
	for _, n := range slices.Sorted(maps.Keys(suspects)) {
		misses, lasted := r.countMisses(r.writes[n], isMiss)
		misses.Suspects = len(suspects)
		if misses.AreProof() && lasted > r.least {
			lost = append(lost, n)
		}
	}
	return lost
}

// listUsualEndings returns how the reads of keys that were never written end.
func (r reader) listUsualEndings() (usual []ending) {
	all, alike := 0, map[ending]int{}
	for _, c := range r.reads {
		if _, isWritten := r.writes[c.n]; isWritten {
			continue
		}
		all++
		if !c.ok && c.hasExited {
			alike[c.ending]++
		}
	}

	for e, count := range alike {
		if IsUsualEnding(count, all) {
			usual = append(usual, e)
		}
	}
	return usual
}

// countMisses counts the reads from the failed one that has made a write a suspect, to its last miss, and says how long that took.
// A write is a suspect only once the node has found a marker, which is a write that began after it was acknowledged.
func (r reader) countMisses(suspect call, isMiss func(call) bool) (proven Misses, lasted time.Duration) {
	var sofar Misses
	var markedAt, suspectedAt time.Time
	isFound := map[int]bool{}

	for _, c := range r.reads {
		isInTrial := !suspectedAt.IsZero() && c.began.After(suspectedAt)
		switch {
		case c.n == suspect.n && c.ok:
			sofar, proven, suspectedAt = Misses{}, Misses{}, time.Time{}
		case c.n == suspect.n && suspectedAt.IsZero() && !markedAt.IsZero() && c.began.After(markedAt):
			suspectedAt = c.ended
		case c.n == suspect.n && isInTrial && isMiss(c):
			sofar.OfSuspect++
			proven, lasted = sofar, c.began.Sub(suspectedAt)
		case isFound[c.n] && isInTrial && c.ok:
			sofar.ControlsFound++
		case isFound[c.n] && isInTrial && isMiss(c):
			sofar.ControlsMissed++
		}

		if write := r.writes[c.n]; c.ok && write.ok && c.n != suspect.n {
			isFound[c.n] = true
			if markedAt.IsZero() && write.began.After(suspect.ended) {
				markedAt = c.ended
			}
		}
	}
	return proven, lasted
}

// describeLoss says through which node the writes were not found. The run has not got to asking the others.
func (l *callLog) describeLoss(node string, lost []int, first call) *Record {
	label := fmt.Sprint("N=", first.n)
	if first.key != "" {
		label = "K=" + first.key
	}

	history := NeverFound
	if slices.ContainsFunc(l.calls, func(c call) bool { return c.kind == ReadFrom && c.n == first.n && c.ok }) {
		history = FoundEarlier
	}

	return &Record{Outcome: model.StressLost, Nodes: []string{node}, Writes: lost,
		Summary: fmt.Sprintf("At least %s %s lost: not found through %s, though later writes are. One is %s, sent to %s; %s",
			phrase.CountOf(len(lost), "acknowledged write"), phrase.Plural(len(lost), "was", "were"), node, label, first.node, history)}
}

func count(calls []call, matches func(call) bool) (n int) {
	for _, c := range calls {
		if matches(c) {
			n++
		}
	}
	return n
}
