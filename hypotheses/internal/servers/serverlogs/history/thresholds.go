package history

import "github.com/raftdiag/raftdiag/model"

// The thresholds for server logs. All durations are multiples of the election timeout (see measureTimeout), so that the same
// rules fit clusters with timers of seconds and of minutes.
const (
	// Times, in election timeouts.
	AtOnce = 0.25 // lines this close belong to one event
	Around = 1    // how far a line may precede or follow the event that it belongs to
	Missed = 3    // a node that has lost its leader has campaigned by then
	Quiet  = 12   // an error-free period this long separates two incidents

	LongQuiet = 600  // replaces Quiet when the timeout is only a default
	outlived  = 3600 // an error that has not recurred for this long is no longer relevant
	Retried   = 60   // a client has retried an abandoned write by then

	Repeated         = 3   // the number of occurrences that count as a pattern
	ChanceShare      = 0.2 // a proportion that chance alone can explain
	campaignInterval = 1.5 // election timeouts from one campaign to the next: a node waits one to two
)

// Forever is the end of a period that is still open when the logs end.
const Forever = model.Stamp(1) << 62
