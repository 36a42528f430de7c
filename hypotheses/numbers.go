package hypotheses

import (
	"time"

	"github.com/raftdiag/raftdiag"
)

// The numbers of the judge of logs without messages. There are no others: all
// times but shortest are multiples of the election timeout that the logs show, so that a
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

	again    = 3   // what happens this often repeats itself
	few      = 0.2 // a share that chance can bring
	campaign = 1.5 // election timeouts from one campaign to the next: a node waits one to two
	shares   = 40  // where no campaign shows the timeout, this part of the log's length groups the lines
)

// shortest is the least election timeout that is assumed where no line shows it. An excerpt of a few
// milliseconds is one moment.
const shortest = raftdiag.Stamp(100 * time.Millisecond)

// A span of time in which a state lasts ends never if no line tells of its end.
const forever = raftdiag.Stamp(1) << 62
