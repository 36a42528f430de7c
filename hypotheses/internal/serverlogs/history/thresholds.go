package history

import "github.com/raftdiag/raftdiag"

// The thresholds for logs without messages. All times are multiples of the election timeout
// (see measureTimeout), so that a cluster with timers of seconds is judged as one with timers of minutes.
const (
	// Times, in election timeouts.
	AtOnce = 0.25 // lines this close tell of one event
	Around = 1    // a line may come this much before or after what it belongs to
	Missed = 3    // a node that misses its leader this long has campaigned
	Quiet  = 12   // after this long without trouble, the next trouble is another incident

	LongQuiet = 600  // the same where the timeout is only a default
	outlived  = 3600 // an error that has not recurred for this long is history
	Retried   = 60   // a client that gave up a write has tried again by then

	Repeated         = 3   // what happens this often repeats itself
	ChanceShare      = 0.2 // a share that chance can bring
	campaignInterval = 1.5 // election timeouts from one campaign to the next: a node waits one to two
)

// Forever is the end of a time if no line tells of one.
const Forever = raftdiag.Stamp(1) << 62
