package paths

import (
	"fmt"

	"github.com/raftdiag/raftdiag/hypotheses/internal/programs/exchange"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
)

// noResponse is H2: the entries arrive, and the follower sends neither an accept nor a rejection.
func noResponse() hypothesis {
	return hypothesis{
		id: "H2", step: "response", title: "no response", rule: causes.NoResponse,
		steps:    []exchange.Step{exchange.RequestStepped, exchange.ReplyCreated, exchange.ReplySent},
		describe: describeNoResponse, counts: countResponses, checks: checkResponse,
	}
}

func describeNoResponse(s stop) string {
	arrival := fmt.Sprintf("%s %s %s from %s", s.peers(), s.verb("receives", "receive"), s.request(), s.sender())

	switch {
	case s.Step() == exchange.RequestStepped:
		return arrival + ", and no call of Step takes it"
	case len(s.Lines[exchange.ReplyCreated]) > 0:
		return fmt.Sprintf("%s, and the %s is created but never sent", arrival, s.reply())
	}
	return fmt.Sprintf("%s, and %s no %s", arrival, s.verb("sends", "send"), s.reply())
}

func countResponses(s stop) string {
	return fmt.Sprintf("%s sent %s %s", s.peers(), s.count(exchange.ReplySent), s.reply())
}

func checkResponse(s stop) []string {
	switch {
	case s.Step() == exchange.RequestStepped:
		return []string{"Check that each received message is passed to Step, and that its error is not ignored."}
	case len(s.Lines[exchange.ReplyCreated]) > 0:
		return []string{"Check that every message of a Ready reaches the transport; raft-rs has replies in persisted_messages()."}
	}
	return []string{
		"Look for a return without a reply in the handler of " + s.request() + ".",
		"Check whether the handler waits for a lock, the disk or the state machine.",
	}
}
