package lab_test

import (
	"bytes"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/raftdiag/raftdiag/model"
)

// depose has a node win the next term against leader 1, and send a first heartbeat.
func (s *script) depose(winner int) {
	s.term++
	for _, n := range []int{1, 5 - winner} {
		s.deliver(winner, n, "type=RequestVote term=%d last_log_index=%d last_log_term=1", s.term, s.commit)
		s.deliver(n, winner, "type=RequestVoteReply term=%d granted=%t", s.term, n != 1)
	}
	for _, n := range []int{1, 5 - winner} {
		s.deliver(winner, n, "type=AppendEntries term=%d prev_log_index=%d prev_log_term=1 entries=0 commit=%[2]d", s.term, s.commit)
		s.deliver(n, winner, "type=AppendEntriesReply term=%d success=true", s.term)
	}
}

func (s *script) preVote(node int, between func()) {
	s.deliver(node, 5-node, "type=PreVote term=%d last_log_index=%d last_log_term=1", s.term+1, s.last)
	between()
	s.deliver(5-node, node, "type=PreVoteReply term=%d granted=true", s.term)
}

// A test is short, and may fail on a single election.
func TestShortFailures(t *testing.T) {
	pause := func(s *script) { s.now += 3 * scriptBeat }
	changeLeaders := func(times int) func(*script) {
		return func(s *script) {
			for range times {
				pause(s)
				s.elect(1)
				s.log(1, "role changed", "role=leader term=%d", s.term)
				s.idle(3)
			}
		}
	}

	afterTimeout := func(timeout time.Duration) func(*script) {
		return func(s *script) {
			*s = script{followers: s.followers}
			s.start()
			s.now += timeout
			s.elect(1)
			s.idle(3)
			s.depose(2)
		}
	}

	for name, c := range map[string]struct {
		play       func(*script)
		state      model.AnswerState
		rule, says string
		isIdle     bool // no write precedes the play
	}{
		"a campaign among steady heartbeats": {state: model.Impaired, rule: "needless-election", play: func(s *script) {
			s.idle(40)
			s.propose()
			s.depose(2)
		}},
		"the same without a write": {state: model.Open, play: func(s *script) {
			s.idle(40)
			s.depose(2)
		}},
		"the same in a test that never writes": {state: model.Impaired, rule: "needless-election", isIdle: true, play: func(s *script) {
			s.idle(40)
			s.depose(2)
		}},
		"a campaign after three fast heartbeats": {state: model.Impaired, rule: "needless-election", play: afterTimeout(4 * scriptBeat)},
		"the heartbeats are near the timeout":    {state: model.Open, play: afterTimeout(2 * scriptBeat)},
		"a timer fires as a late heartbeat arrives": {state: model.Open, play: func(s *script) {
			s.idle(40)
			pause(s)
			s.idle(1)
			s.propose()
			s.depose(2)
		}},
		"a transfer of leadership": {state: model.Open, play: func(s *script) {
			s.idle(40)
			s.propose()
			s.deliver(1, 2, "type=TimeoutNow term=1")
			s.depose(2)
		}},
		"a pre-vote from before the last heartbeat": {state: model.Impaired, rule: "needless-election", says: "on a pre-vote",
			play: func(s *script) {
				pause(s)
				s.preVote(2, func() { s.idle(1) })
				s.propose()
				s.depose(2)
			}},
		"a pre-vote without a heartbeat": {state: model.Open, play: func(s *script) {
			pause(s)
			s.preVote(2, func() {})
			s.propose()
			s.depose(2)
		}},
		"leaders keep changing":    {play: changeLeaders(4), isIdle: true, state: model.Impaired, says: "and had 4 leaders"},
		"the leader changes twice": {play: changeLeaders(3), isIdle: true, state: model.Open},
		"the leaders have settled": {state: model.Open, isIdle: true, play: func(s *script) {
			changeLeaders(4)(s)
			s.idle(15)
		}},
		"writes commit under changing leaders": {state: model.Open, isIdle: true, play: func(s *script) {
			changeLeaders(4)(s)
			s.serve(1)
		}},
		"a stalled leader is deposed at the end": {state: model.Down, rule: "request-unanswered", play: func(s *script) {
			s.propose()
			for range 7 {
				s.now += scriptBeat
				for _, n := range s.followers {
					s.deliver(1, n, "type=AppendEntries term=1 prev_log_index=2 prev_log_term=1 entries=1 commit=2")
				}
			}
			s.log(1, "role changed", "role=follower term=2")
		}},
	} {
		t.Run(name, func(t *testing.T) {
			s := newScript()
			if !c.isIdle {
				s.serve(2)
			}
			c.play(s)
			output := s.tearDown()

			a, rule := answerOnTest(t, output, failedWith("the write failed")), ""
			if len(a.Deviations) > 0 {
				rule = a.Deviations[0].Rule
			}
			if says := fmt.Sprint(a.Headline, a.Because); a.State != c.state || rule != c.rule || !strings.Contains(says, c.says) {
				t.Errorf("%s by the rule %q: %s", a.State, rule, says)
			}
			if a := answerOnTest(t, output, model.TestRun{Outcome: model.TestPassed}); a.State == model.Impaired {
				t.Errorf("if it passes: %s", a.Headline)
			}
		})
	}
}

// The timer of a stopped instance fires once more, and its request is delivered. Its successor has not voted.
func TestCampaignOfStoppedInstance(t *testing.T) {
	for name, c := range map[string]struct {
		restarts bool
		rounds   int
		isUnsafe bool
	}{
		"just after a restart": {restarts: true},
		"long after a restart": {restarts: true, rounds: 20, isUnsafe: true},
		"without a restart":    {isUnsafe: true},
	} {
		s := newScript().serve(2)
		if c.restarts {
			s.log(2, "stopping node", "")
			s.log(2, "starting node", "term=1 last_index=2 voters=[1,2,3]")
		}
		s.idle(c.rounds)
		s.log(1, "stopping node", "")
		s.deliver(2, 3, "type=RequestVote term=2 last_log_index=2 last_log_term=1")
		s.deliver(3, 2, "type=RequestVoteReply term=2 granted=false")
		s.deliver(3, 2, "type=RequestVote term=2 last_log_index=2 last_log_term=1")
		s.deliver(2, 3, "type=RequestVoteReply term=2 granted=true")

		if a := answerOnTest(t, s.tearDown(), model.TestRun{Outcome: model.TestPassed}); a.Unsafe != c.isUnsafe {
			t.Errorf("%s: %s", name, a.Headline)
		}
	}
}

// A test that reports entries out of order is believed, unless a snapshot or a stopped instance accounts for what it saw.
func TestDisputedOrder(t *testing.T) {
	restart := func(s *script) {
		s.log(3, "stopping node", "")
		s.log(3, "starting node", "term=1 last_index=%d voters=[1,2,3]", s.last)
	}
	for name, c := range map[string]struct {
		play     func(*script)
		isUnsafe bool
		says     string
	}{
		"nothing accounts for it": {play: func(s *script) { s.serve(1) }, isUnsafe: true},
		"a restart skips entries": {isUnsafe: true, play: func(s *script) {
			restart(s)
			s.serve(1)
		}},
		"a snapshot is lost": {says: "its service lacks that snapshot", play: func(s *script) {
			s.deliver(1, 3, "type=InstallSnapshot term=1 last_included_index=2 last_included_term=1")
			restart(s)
			s.serve(1)
		}},
		"a stopped instance has applied it": {says: "before its restart", play: func(s *script) {
			s.propose()
			s.replicate(s.last)
			s.log(1, "committed", "commit=3")
			s.log(3, "committed", "commit=3")
			before := s.now
			s.now += 20 * time.Millisecond
			restart(s)
			s.now = before
			s.log(3, "applied", "index=3")
			s.now += 100 * time.Millisecond
		}},
	} {
		s := newScript().serve(2)
		c.play(s)
		const message = "apply error: server 3 apply out of order 3"
		s.print(3, "INFO "+message)

		// The lines keep their order within a node.
		output := bytes.Join([][]byte{[]byte(s.logs[1].String()), []byte(s.logs[2].String()), []byte(s.logs[3].String())}, nil)
		a := answerOnTest(t, output, failedWith(message))
		if says := fmt.Sprint(a.Headline, a.Detail); a.Unsafe != c.isUnsafe || !strings.Contains(says, c.says) {
			t.Errorf("%s: %s", name, says)
		}
	}
}
