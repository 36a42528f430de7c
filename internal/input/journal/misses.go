package journal

import "time"

// The runner and the reader of an unfinished journal call a write lost by the same test.

// mostChance is the probability of a false claim in one trial. A run has up to a hundred trials.
const mostChance = 1e-6

// DefaultTimeout is that of --timeout.
const DefaultTimeout = 30 * time.Second

// Grace is how long a follower may take to learn of a commit: 2 s with the default timeout.
func Grace(timeout time.Duration) time.Duration { return timeout / 15 }

// Misses count the reads of a trial through one node. A miss is a read that ends like those of keys that were never written.
type Misses struct {
	OfSuspect                     int // an acknowledged write that the node has not found
	ControlsFound, ControlsMissed int // reads of writes that it has just found
	Suspects                      int // of the whole trial
}

// AreProof reports whether the suspect's misses cannot be chance. This is Fisher's exact test, which needs no estimate of the rate at
// which reads fail.
func (m Misses) AreProof() bool {
	chance := 1.0
	for i := 1; i <= m.OfSuspect; i++ {
		chance *= float64(m.ControlsMissed+i) / float64(m.ControlsFound+m.ControlsMissed+i)
	}
	return chance*float64(m.Suspects) < mostChance
}

// IsUsualEnding reports whether an ending is that of a missing key, if alike of all reads of unwritten keys have had it. Those may fail
// for other reasons too, so a rare ending does not count.
func IsUsualEnding(alike, all int) bool {
	const rarest = 3 // one in so many
	return alike > 0 && alike*rarest >= all
}
