package lab_test

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/diagnose"
	"github.com/raftdiag/raftdiag/internal/dev/ordinary"
	"github.com/raftdiag/raftdiag/internal/dev/paperraft"
	"github.com/raftdiag/raftdiag/internal/dev/simapp"
	"github.com/raftdiag/raftdiag/internal/dev/sweep"
	"github.com/raftdiag/raftdiag/internal/lab/simlog"
	"github.com/raftdiag/raftdiag/model"
)

func answerOnTest(t *testing.T, output []byte, run model.TestRun) *model.Answer {
	return answerOnTestFiles(t, []simlog.File{{Name: "test.log", Data: output}}, run)
}

func answerOnTestFiles(t *testing.T, files []simlog.File, run model.TestRun) *model.Answer {
	dir := t.TempDir()
	for _, f := range files {
		if err := os.WriteFile(filepath.Join(dir, f.Name), f.Data, 0o600); err != nil {
			t.Fatal(err)
		}
	}

	r, err := diagnose.Read(t.Context(), []string{dir}, diagnose.Options{Test: run, Workers: 1})
	if err != nil {
		t.Fatal(err)
	}
	return r.Answer
}

func failedWith(message string) model.TestRun {
	return model.TestRun{Name: "TestA", Outcome: model.TestFailed, Failure: &model.TestFailure{Message: message}}
}

// A correct program is not blamed for the faults of its test, or for the late lines of its stopped instances and of the previous test.
func TestCorrectSuites(t *testing.T) {
	forSeeds(t, "seed", seedRange{quick: 3, full: 15, nightly: 300}.list(), func(t *testing.T, seed uint64) {
		var suite simapp.Suite
		suite.Run(paperraft.DrawTest(2*seed), "")
		c := paperraft.DrawTest(2*seed + 1)
		output := suite.Run(c, "")

		a := answerOnTest(t, output, model.TestRun{Outcome: model.TestPassed})
		if a.Unsafe || a.State != model.Fine {
			t.Errorf("passed: %s: %s %s\n%v", a.State, a.Headline, a.Detail, c)
		}

		a = answerOnTest(t, output, failedWith("wrong value"))
		isBlamed := a.Unsafe || len(a.Deviations) > 0
		if isBlamed || a.State != model.Open && (a.State != model.Down || hasServed(paperraft.Simulate(c))) {
			t.Errorf("failed: %s: %s %s %s\n%v", a.State, a.Headline, a.Because, a.Detail, c)
		}
	})
}

// hasServed reports whether a write commits just before the end of a run.
func hasServed(run *paperraft.Run) bool {
	return slices.ContainsFunc(run.Records, func(r paperraft.Record) bool {
		return r.Kind == paperraft.Committed && r.Role == paperraft.Leader && run.End-r.At < run.Election
	})
}

// A bug that the plain logs show is also named if they are those of a failed test.
func TestBugsInFailedTests(t *testing.T) {
	for _, bug := range sweep.Every(8, paperraft.Bugs()) {
		t.Run(string(bug.Rule), func(t *testing.T) {
			run := ordinary.RunPlain(bug, true)
			a := answerOnTestFiles(t, run.Files(), failedWith("gave up"))
			if !run.Grade(a).NamesRule && run.Grade(answerOnTestFiles(t, run.Files(), model.TestRun{})).NamesRule {
				t.Error(describeBugRun(run, a))
			}
		})
	}
}

// cutOff sends rounds of heartbeats, of which those to some nodes are lost.
func (s *script) cutOff(rounds int, nodes ...int) {
	s.followers = slices.DeleteFunc([]int{2, 3}, func(n int) bool { return slices.Contains(nodes, n) })
	for range rounds {
		s.idle(1)
		for _, n := range nodes {
			s.log(1, "sending message", "type=AppendEntries peer=%d term=%d prev_log_index=%d prev_log_term=1 entries=%d commit=%d",
				n, s.term, s.commit, s.last-s.commit, s.commit)
		}
	}
}

// commitOnLeader makes a write of which the followers log nothing but the messages.
func (s *script) commitOnLeader() {
	s.propose()
	s.replicate(s.last)
	followers := s.followers
	s.followers = nil
	s.commitTo(s.last)
	s.log(1, "proposal done", "index=%d", s.last)
	s.followers = followers
}

// tearDown stops the nodes, and returns their lines as one output.
func (s *script) tearDown() []byte {
	var lines [][]byte
	for node := 1; node <= 3; node++ {
		s.log(node, "stopping node", "")
		lines = slices.AppendSeq(lines, bytes.Lines([]byte(s.logs[node].String())))
	}
	slices.SortFunc(lines, bytes.Compare)
	return bytes.Join(lines, nil)
}

// A breach explains a failure only if it can cause what the test saw.
func TestBreachInFailedTest(t *testing.T) {
	play := func(rounds int) []byte {
		s := newScript().serve(2)
		s.propose()
		s.elect(1)

		// It commits by counting the replicas of an older term's entry, which node 3 does not have yet.
		s.followers = []int{2}
		s.replicate(s.last)
		s.commitTo(s.last)
		s.followers = []int{2, 3}
		s.append(3, s.last-1, 1)
		s.log(3, "committed", "commit=%d", s.last)
		s.log(3, "applied", "index=%d", s.last)
		s.idle(2)
		s.commitOnLeader()
		s.idle(rounds)
		return s.tearDown()
	}

	for _, c := range []struct {
		rounds        int
		message, rule string
		isDoubted     bool
	}{
		{1, "committed values do not match", "old-term-committed", false},
		{1, "failed to reach agreement", "old-term-committed", true},
		{10, "failed to reach agreement", "commit-not-learned", false},
	} {
		a := answerOnTest(t, play(c.rounds), failedWith(c.message))
		isDoubted := strings.Contains(fmt.Sprint(a.Unknown), "why the test failed")
		if len(a.Deviations) == 0 || a.Deviations[0].Rule != c.rule || isDoubted != c.isDoubted {
			t.Errorf("%+v: %s %s %s", c, a.Headline, a.Because, a.Unknown)
		}
	}
}

func TestFailedTests(t *testing.T) {
	unapplied := func(rounds int) func(*script) {
		return func(s *script) {
			s.commitOnLeader()
			s.log(2, "committed", "commit=%d", s.last)
			s.log(3, "committed", "commit=%d", s.last)
			s.idle(rounds)
		}
	}
	isolated := func(s *script) {
		s.propose()
		s.cutOff(50, 2, 3)
	}
	allApart := func(s *script) {
		s.propose()
		for term := 2; term < 8; term++ {
			s.cutOff(4, 2, 3)
			s.log(2, "sending message", "type=RequestVote peer=3 term=%d", term)
			s.log(3, "sending message", "type=RequestVote peer=2 term=%d", term)
		}
	}

	for name, c := range map[string]struct {
		play       func(*script)
		message    string
		state      model.AnswerState
		rule, says string
	}{
		"one write is not applied": {play: unapplied(8), state: model.Impaired, rule: "no-apply"},
		"the test does not wait":   {play: unapplied(2), state: model.Open, says: "do not show why"},
		"the test saw no stall": {play: unapplied(8), message: "got index 4 but expected 3", state: model.Open,
			says: "a proposal returns"},
		"one commit is not learned": {state: model.Impaired, rule: "commit-not-learned", play: func(s *script) {
			s.commitOnLeader()
			s.idle(10)
		}},
		"a follower rejects what it has": {state: model.Impaired, rule: "match-rejected", play: func(s *script) {
			s.followers = []int{2}
			for range 10 {
				s.idle(1)
				s.deliver(1, 3, "type=AppendEntries term=1 prev_log_index=2 prev_log_term=1 entries=0 commit=2")
				s.deliver(3, 1, "type=AppendEntriesReply term=1 success=false")
			}
		}},
		"a follower is cut off": {state: model.Open, says: "do not show why", play: func(s *script) {
			for range 6 {
				s.cutOff(3, 3)
				s.serve(1)
			}
		}},
		"no commit beside a follower that is cut off": {state: model.Down, rule: "no-commit", play: func(s *script) {
			s.cutOff(3, 3)
			s.stall(1, func() { s.cutOff(12, 3) })
		}},
		"no leader lasts": {state: model.Down, says: "are a majority, and 6 leaders in a row", play: func(s *script) {
			s.log(3, "stopping node", "")
			s.followers = []int{2}
			s.log(2, "proposing", "")
			for range 6 {
				s.now += 3 * scriptBeat
				s.elect(1)
				s.log(1, "role changed", "role=leader term=%d", s.term)
			}
		}},
		"the majority is between two leaders": {state: model.Open, play: func(s *script) {
			isolated(s)
			s.deliver(2, 3, "type=RequestVote term=2 last_log_index=2 last_log_term=1")
			s.deliver(3, 2, "type=RequestVoteReply term=2 granted=true")
			s.deliver(2, 3, "type=AppendEntries term=2 prev_log_index=2 prev_log_term=1 entries=0 commit=2")
			s.deliver(3, 2, "type=RequestVote term=3 last_log_index=2 last_log_term=1")
			s.log(2, "role changed", "role=follower term=3")
			s.cutOff(1, 2, 3)
		}},
		"a partition has healed": {state: model.Open, says: "do not show why", play: func(s *script) {
			isolated(s)
			s.cutOff(0)
			s.replicate(s.last)
			s.commitTo(s.last)
			s.serve(2)
		}},
		"the majority does not campaign": {play: isolated, state: model.Down, rule: "no-campaign", says: "2 and 3 are a majority"},
		"no majority is connected":       {play: allApart, state: model.Down, says: "may drop these messages"},
		"a timeout without a stall": {play: func(*script) {}, message: "panic: test timed out after 9s", state: model.Open,
			says: "The test timed out"},
	} {
		t.Run(name, func(t *testing.T) {
			s := newScript().serve(2)
			c.play(s)
			output := s.tearDown()

			a, rule := answerOnTest(t, output, failedWith(c.message)), ""
			if len(a.Deviations) > 0 {
				rule = a.Deviations[0].Rule
			}
			says := fmt.Sprint(a.Headline, a.Detail, a.Unknown, a.Steps)
			if a.State != c.state || rule != c.rule || !strings.Contains(says, c.says) {
				t.Errorf("%s by the rule %q: %s", a.State, rule, says)
			}
			if a := answerOnTest(t, output, model.TestRun{Outcome: model.TestPassed}); a.State != model.Fine {
				t.Errorf("if it passes: %s: %s", a.State, a.Headline)
			}
		})
	}
}
