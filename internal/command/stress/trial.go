package stress

import (
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/internal/input/journal"
)

// A trial tells lost writes from reads that fail, on one node. Each of its rounds reads, in random order:
//
//   - the suspects, which the node has not found;
//   - controls, which it has just found, to measure how often its reads fail anyway;
//   - a key that was never written, to learn how the read of a missing key ends.
type trial struct {
	suspects []*suspect // the oldest first; only the first mostSuspects are read
	examined int        // how many there were at first

	controls [][]result // of each round
	unused   []ending   // of each round
}

// A suspect is a write that no read of a trial has found.
type suspect struct {
	write
	reads []result  // one for each of the trial's latest rounds
	since time.Time // of the first
}

const (
	// mostSuspects keeps a round short if a node has lost hundreds of writes.
	mostSuspects = 12

	// With so many controls, reads that never fail prove a loss in seven rounds, and those that fail half the time in about thirty.
	controlsPerRound = 6
)

func (t *trial) window() []*suspect { return t.suspects[:min(len(t.suspects), mostSuspects)] }

// isMiss reports whether a read has ended like those of keys that were never written.
func (t *trial) isMiss(r result) bool {
	end := r.ending()
	alike := len(filter(t.unused, func(e ending) bool { return e == end }))
	return !r.ok && r.isWhole() && journal.IsUsualEnding(alike, len(t.unused))
}

// isProven reports whether a suspect's misses cannot be chance. Reads that end in another way say nothing about their key.
func (t *trial) isProven(s *suspect) bool {
	controls := slices.Concat(t.controls[len(t.controls)-len(s.reads):]...)
	return journal.Misses{
		OfSuspect:      len(filter(s.reads, t.isMiss)),
		ControlsFound:  len(filter(controls, func(r result) bool { return r.ok })),
		ControlsMissed: len(filter(controls, t.isMiss)),
		Suspects:       t.examined,
	}.AreProof()
}

// isFlawless reports whether each control was found so far, and each read of the first suspect has missed.
func (t *trial) isFlawless() bool {
	hasFailedControl := slices.ContainsFunc(slices.Concat(t.controls...), func(r result) bool { return !r.ok })
	first := t.suspects[0]
	return !hasFailedControl && len(first.reads) > 0 && len(filter(first.reads, t.isMiss)) == len(first.reads)
}

// hasLostControls reports whether no control was found in the last rounds. The node then serves no reads, as after it has lost
// its leadership.
func (t *trial) hasLostControls(rounds int) bool {
	if len(t.controls) < rounds {
		return false
	}
	return !slices.ContainsFunc(slices.Concat(t.controls[len(t.controls)-rounds:]...), func(r result) bool { return r.ok })
}
