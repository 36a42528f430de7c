package hashicorptrace

import (
	"errors"
	"sync"

	"github.com/hashicorp/raft"
)

// tracers has the *tracer of each *raft.Raft, until it shuts down.
var tracers sync.Map

func tracerOf(r *raft.Raft) *tracer {
	found, _ := tracers.Load(r)
	t, _ := found.(*tracer)
	return t
}

// Proposing traces that a client's write has arrived. The library has no hook for what clients see, so call it before each
// Apply, and then either [ProposalDone] or [ProposalFailed]. All three do nothing if r is not traced, or has shut down.
func Proposing(r *raft.Raft) {
	if t := tracerOf(r); t != nil {
		t.logsClients.Store(true)
		t.log.Begin().Event("proposing").Flush()
	}
}

// ProposalDone traces that a client got the result of the entry at index, which is the future's Index.
func ProposalDone(r *raft.Raft, index uint64) {
	if t := tracerOf(r); t != nil {
		t.log.Begin().Event("replied").Num("index", index).Flush()
	}
}

// ProposalFailed traces that a client got an error, such as the future's. If the client stopped waiting, pass an error whose
// method Timeout returns true, such as context.DeadlineExceeded.
func ProposalFailed(r *raft.Raft, err error) {
	t := tracerOf(r)
	if t == nil {
		return
	}
	if err == nil { // a reply without an error is a success
		err = errors.New("proposal failed")
	}

	if isTimeout(err) {
		t.log.Begin().Event("proposal_timeout").Err(err).Flush()
	} else {
		t.log.Begin().Event("replied").Err(err).Unordered().Flush()
	}
}

func isTimeout(err error) bool {
	var timed interface{ Timeout() bool }
	return errors.Is(err, raft.ErrEnqueueTimeout) || errors.As(err, &timed) && timed.Timeout()
}
