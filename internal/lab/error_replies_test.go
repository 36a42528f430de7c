package lab_test

import (
	"testing"

	"github.com/raftdiag/raftdiag/model"
)

const emptyAppend = "type=AppendEntries term=1 prev_log_index=4 prev_log_term=1 entries=0 commit=4"

// returnError logs that a node's last call of some type ends with the error of the peer's handler.
func (s *script) returnError(caller, peer int, kind string) {
	s.log(caller, "send failed", `peer=%d type=%s error="rpc error: code = Unknown desc = no such entry"`, peer, kind)
}

func (s *script) failHeartbeat(to int) {
	s.deliver(1, to, "type=Heartbeat term=1")
	s.returnError(1, to, "Heartbeat")
}

func (s *script) failEmptyAppend(to int) {
	s.deliver(1, to, emptyAppend)
	s.returnError(1, to, "AppendEntries")
}

func (s *script) failEntries(to int) {
	s.log(to, "received message", "%s peer=1", s.offer(to, 4))
	s.returnError(1, to, "AppendEntries")
}

// ignoreAccept has a follower accept the waiting entries, and the leader keep its match index.
func (s *script) ignoreAccept(follower int) {
	s.append(follower, 4, s.last-4)
	s.log(1, "progress", "peer=%d match=4", follower)
}

// stallWith makes writes that do not commit, and plays node 2 and node 3 after each.
func stallWith(second, third func(*script, int)) func(*script) {
	return func(s *script) {
		s.serve(4).retry(30, func(n int) { []func(*script, int){2: second, 3: third}[n](s, n) })
	}
}

func inTurn(parts ...func(*script, int)) func(*script, int) {
	return func(s *script, n int) {
		for _, play := range parts {
			play(s, n)
		}
	}
}

func TestErrorRepliesMustReachStall(t *testing.T) {
	const down, fails, uncounted = model.Down, "request-fails", "ack-not-counted"
	var (
		failHeartbeat, failEmpty, failEntries = (*script).failHeartbeat, (*script).failEmptyAppend, (*script).failEntries
		ignoreAccept                          = (*script).ignoreAccept
	)
	acceptEmpty := func(s *script, n int) { s.append(n, 4, 0) }
	loseEntries := func(s *script, n int) { s.offer(n, 4) }
	answerHeartbeat := func(s *script, n int) {
		s.deliver(1, n, "type=Heartbeat term=1")
		s.deliver(n, 1, "type=HeartbeatReply term=1")
	}
	reject := func(s *script, n int) {
		s.log(n, "received message", "%s peer=1", s.offer(n, 4))
		s.deliver(n, 1, "type=AppendEntriesReply term=1 success=false")
	}
	failEntriesSlowly := func(s *script, n int) {
		s.log(n, "received message", "%s peer=1", s.offer(n, 4))
		acceptEmpty(s, n)
		s.returnError(1, n, "AppendEntries")
	}
	failRarely := func(s *script, n int) {
		if s.last < 10 { // the next retry is due after the logs end
			failEntries(s, n)
		}
	}
	answerAtFirst := func(s *script, n int) {
		if s.last < 10 {
			answerHeartbeat(s, n)
		}
	}
	callSelf := func(s *script, _ int) { s.append(1, s.last, 0) }
	failPreVote := func(s *script, n int) {
		s.deliver(n, 2, "type=PreVote term=2 last_log_index=4 last_log_term=1")
		s.returnError(n, 2, "PreVote")
	}

	runScripts(t, []scriptCase{
		{name: "no entries are sent", state: down, rule: "entries-withheld", play: stallWith(answerHeartbeat, failHeartbeat)},
		{name: "the other follower is enough", state: down, rule: uncounted, play: stallWith(ignoreAccept, failEntries)},
		{name: "only heartbeats fail", state: down, rule: uncounted,
			play: stallWith(inTurn(ignoreAccept, failHeartbeat), inTurn(ignoreAccept, failHeartbeat))},
		{name: "only empty appends fail", state: down, says: "H3 no delivery",
			play: stallWith(inTurn(loseEntries, failEmpty), inTurn(loseEntries, failEmpty))},
		{name: "only pre-votes fail", state: down, rule: uncounted, play: stallWith(ignoreAccept, inTurn(ignoreAccept, failPreVote))},

		{name: "all probes fail", state: down, rule: fails, play: stallWith(failEmpty, failEmpty)},
		{name: "entries fail between heartbeats", state: down, rule: fails, play: stallWith(failEntriesSlowly, failEntriesSlowly)},
		{name: "the other follower is silent", state: down, rule: fails, play: stallWith(loseEntries, failEntries)},
		{name: "the other follower rejects", state: down, rule: fails, play: stallWith(reject, failEntries)},
		{name: "the other follower is retried rarely", state: down, rule: fails, play: stallWith(inTurn(failRarely, acceptEmpty), failEntries)},
		{name: "the other follower falls silent", state: down, rule: fails, play: stallWith(inTurn(answerAtFirst, loseEntries), failEntries)},
		{name: "the leader calls itself", state: down, rule: fails, play: stallWith(inTurn(callSelf, loseEntries), failEntries)},
		{name: "forwarded writes fail", state: down, rule: fails, play: func(s *script) {
			s.serve(4)
			for range 30 {
				s.log(2, "proposing", "")
				s.log(2, "send failed", `peer=1 error="status 500: no such entry"`)
				s.log(2, "proposal failed", "error=timeout")
				s.idle(3)
			}
		}},
		{name: "heartbeats fail and elections follow", state: down, rule: fails, play: func(s *script) {
			s.serve(4)
			for range 40 {
				s.propose()
				s.offer(3, 4)
				for _, n := range []int{2, 3, 3, 3} {
					s.deliver(1, n, "type=Heartbeat term=%d", s.term)
					s.returnError(1, n, "Heartbeat")
				}
				s.now += 2 * scriptBeat
				s.elect(1)
			}
			s.propose()
			s.offer(3, 4)
			s.returnError(1, 3, "Heartbeat")
		}},
	})
}
