package paths

import (
	"fmt"

	"github.com/raftdiag/raftdiag/hypotheses/internal/programs/exchange"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
)

// noBroadcast is H1: an entry waits, and the leader sends nothing that carries it. Heartbeats do not rule it out.
func noBroadcast() hypothesis {
	return hypothesis{
		id: "H1", step: "broadcast", title: "no broadcast", rule: causes.NoBroadcast,
		steps:    []exchange.Step{exchange.RequestCreated, exchange.RequestSent},
		describe: describeNoBroadcast, counts: countBroadcast, checks: checkBroadcast,
	}
}

func describeNoBroadcast(s stop) string {
	if len(s.Lines[exchange.RequestCreated]) > 0 {
		return fmt.Sprintf("%s creates %s for %s, and sends none", s.sender(), s.request(), s.peers())
	}
	return fmt.Sprintf("%s sends no %s with the waiting entries to %s", s.sender(), s.request(), s.peers())
}

func countBroadcast(s stop) string {
	sent := s.count(exchange.RequestSent)
	if len(s.Lines[exchange.RequestCreated]) > len(s.Lines[exchange.RequestSent]) {
		sent += " of " + s.count(exchange.RequestCreated)
	}
	return fmt.Sprintf("%s sent %s %s to %s", s.sender(), sent, s.request(), s.peers())
}

func checkBroadcast(s stop) []string {
	if len(s.Lines[exchange.RequestCreated]) > 0 {
		// The library has done its part, so the program holds the request back.
		return []string{
			"Check that every message of a Ready reaches the transport; raft-rs has them in messages() and in persisted_messages().",
			"Look for a filter by type, a full queue or a missing address between the two statements.",
		}
	}
	return []string{
		"Check that a new entry starts replication, or that the next heartbeat carries it.",
		"Check the next index from which the leader takes each follower's entries.",
	}
}
