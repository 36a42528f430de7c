package hypotheses

import "github.com/raftdiag/raftdiag"

// The numbers of the judge of logs without messages. There are no others: all
// times are multiples of the election timeout (see measureTimeout), so that a
// cluster with timers of seconds is judged as one with timers of minutes.
const (
	// What an observation weighs for a cause. A cause weighs the sum.
	proves   = 9   // enough alone, against any two that speak against it
	strong   = 3   // enough to name the cause
	weak     = 1   // decides between causes that are equal otherwise
	against  = -3  // takes one strong observation back
	excludes = -99 // no sum reaches it

	// Times, in election timeouts.
	atOnce = 0.25 // lines this close tell of one event
	around = 1    // a line may come this much before or after what it belongs to
	missed = 3    // a node that misses its leader this long has campaigned
	quiet  = 12   // after this long without trouble, the next trouble is another incident

	longCalm = 600 // the same where the timeout is only a default
	retried  = 60  // a client that gave up a write has tried again by then

	again    = 3   // what happens this often repeats itself
	few      = 0.2 // a share that chance can bring
	campaign = 1.5 // election timeouts from one campaign to the next: a node waits one to two
)

// A span of time in which a state lasts ends never if no line tells of its end.
const forever = raftdiag.Stamp(1) << 62
