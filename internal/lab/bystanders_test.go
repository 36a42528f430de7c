package lab_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/internal/input/journal"
	"github.com/raftdiag/raftdiag/model"
)

// These runs have a node, an error or an earlier fault beside the symptom that is not its cause.

// expectInRun checks whether the first screen of a stress run has some texts.
func expectInRun(t *testing.T, s *script, records []journal.Record, isWanted bool, texts ...string) {
	t.Helper()
	screen := render(t, analyze(t, "run", append(s.files(), formatJournal(t, records...))), "screen")
	for _, text := range texts {
		if strings.Contains(strings.Join(strings.Fields(screen), " "), text) != isWanted {
			t.Errorf("want %q on the screen: %t\n%s", text, isWanted, screen)
		}
	}
}

func (s *script) record(kind journal.Kind, nodes ...string) journal.Record {
	return journal.Record{Kind: kind, Time: s.clock(), Nodes: nodes}
}

func (s *script) end(outcome model.StressOutcome) journal.Record {
	return journal.Record{Kind: journal.Ended, Time: s.clock(), Outcome: outcome}
}

func TestFailingHandlerIsNoHang(t *testing.T) {
	s := newScript()
	s.serve(4).serveBeside(20, func() {
		s.deliver(1, 3, "type=Heartbeat term=1")
		s.log(1, "send failed", `peer=3 type=Heartbeat error="rpc error: code = Unknown desc = commit is past the end"`)
	})
	expectOnScreen(t, s, true, "with an error")
}

// A leader that sends entries only with a write has no match index for any follower.
func TestLevelFollowerDoesNotLag(t *testing.T) {
	s := newScript().serve(4).serveBeside(4, func() {})
	s.followers = []int{2, 3}
	s.elect(1)
	for range 100 {
		s.now += scriptBeat
		for _, n := range s.followers {
			s.deliver(1, n, "type=Heartbeat term=2")
			s.deliver(n, 1, "type=HeartbeatReply term=2")
		}
		s.log(1, "progress", "peer=2 match=0")
		s.log(1, "progress", "peer=3 match=0")
	}

	for _, e := range analyze(t, "level-follower", s.files()).Groups[0].Episodes {
		if strings.Contains(e.Summary, "node 2") {
			t.Errorf("node 2 has every entry: %s", e.Summary)
		}
	}
	expectOnScreen(t, s, true, "node 3")
}

func TestOldErrorDoesNotBeginWithSymptom(t *testing.T) {
	const text = "ERROR cannot compact the folder"
	for name, c := range map[string]struct {
		isOld, lasts bool
		says         string
	}{
		"new":           {says: "begins with the symptom"},
		"old and over":  {isOld: true},
		"old and lasts": {isOld: true, lasts: true, says: "also logged before the symptom"},
	} {
		t.Run(name, func(t *testing.T) {
			s := newScript()
			if c.isOld {
				s.print(1, text)
			}
			s.serve(40)
			s.stall(4, func() { s.print(1, text) })
			s.stall(40, func() {
				if c.lasts {
					s.print(1, text)
				}
			})

			expectOnScreen(t, s, c.says != "", "the symptom")
			expectOnScreen(t, s, true, c.says)
		})
	}
}

func TestStoppedNodeHasNoErrorToQuote(t *testing.T) {
	s := newScript().serve(4)
	for range 4 {
		s.print(3, "ERROR cannot compact the folder")
		s.idle(1)
	}
	killed := s.record(journal.Killed, "node3")
	s.followers = []int{2}
	s.stall(20, func() {})
	expectInRun(t, s, []journal.Record{killed, s.end(model.StressNoWrites)}, false, "the symptom")
}

// The followers are killed, and then their leader. After their restart, each campaigns once.
func TestStoppedLeaderLacksNoResponse(t *testing.T) {
	s := newScript().serve(4)
	records := []journal.Record{s.record(journal.Killed, "node2", "node3")}
	for range 30 {
		s.now += scriptBeat
		s.propose()
		for _, n := range s.followers {
			s.offer(n, 4)
			s.log(1, "send failed", `peer=%d type=AppendEntries error="connection refused"`, n)
		}
	}

	records = append(records, s.record(journal.Killed, "node1"), s.record(journal.Started, "node2", "node3"))
	for _, line := range []string{"wait 1", "23 starting node: term=1 last_index=4 voters=[1,2,3]", "23 role changed: role=candidate term=2",
		"2>3 ask term=2 last=4/1", "3>2 ask term=2 last=4/1",
		"2>3 type=RequestVoteReply term=2 granted=false", "3>2 type=RequestVoteReply term=2 granted=false",
		"2-1 ask term=2 last=4/1", "3-1 ask term=2 last=4/1", `23 send failed: peer=1 type=RequestVote error="connection refused"`} {
		s.perform(line)
	}
	for range 30 {
		s.perform("wait 1")
		s.perform("23 proposing: ")
		s.perform("23 proposal failed: error=no leader")
	}
	expectInRun(t, s, append(records, s.end(model.StressNoWrites)), true, "No leader")
	expectOnScreen(t, s, false, "are down")
}

func TestRemovedMemberIsNotUnreachable(t *testing.T) {
	s := newScript().serve(4)
	s.perform("12 membership changed: voters=[1,2]")
	s.perform("3>1 ask term=1 last=4/1")
	s.perform("1-3 type=RequestVoteReply term=1 granted=false")
	s.serveBeside(30, func() {})

	end := []journal.Record{s.end(model.StressBehind)}
	expectInRun(t, s, end, true, "has removed node 3")
	expectInRun(t, s, end, false, "unreachable")
}

// Clients get successes for entries that never commit.
func TestUnreadSuccessClosesNoStall(t *testing.T) {
	s := newScript().stall(10, func() {})
	write := s.recordWrite(1, "node1", func() { s.stall(1, func() {}) })
	s.stall(10, func() {})
	expectInRun(t, s, []journal.Record{write, s.end(model.StressUnreadable)}, true, "H5 no commit advance")
}

// Node 2 refuses node 3 without adopting its terms, and wins only after a long time.
func TestKeptTermBeforeBriefLeader(t *testing.T) {
	s := newScript().serve(4)
	killed := s.record(journal.Killed, "node1")
	for term := 2; term < 14; term++ {
		for _, line := range []string{"wait 2", "23 proposing: ", "23 proposal failed: error=no leader", "3>2 ask term=NEXT last=3/1",
			"2>3 type=RequestVoteReply term=LAST granted=false", "2>3 ask term=THIS last=4/1",
			"3>2 type=RequestVoteReply term=NEXT granted=false"} {
			s.perform(strings.NewReplacer("LAST", fmt.Sprint(term-1), "THIS", fmt.Sprint(term), "NEXT", fmt.Sprint(term+1)).Replace(line))
		}
	}
	for term := 20; term < 26; term += 2 {
		s.perform("wait 1")
		s.perform("23 proposing: ")
		s.perform("23 proposal failed: error=no leader")
		s.perform(fmt.Sprintf("2=3 ask term=%d last=4/1", term))
		s.perform(fmt.Sprintf("2 role changed: role=leader term=%d", term))
		s.perform(fmt.Sprintf("2>3 append term=%d prev=4/1 entries=0 commit=4", term))
		s.perform(fmt.Sprintf("3>2 reject term=%d", term+1))
		s.perform(fmt.Sprintf("2 role changed: role=follower term=%d", term+1))
	}

	records := []journal.Record{killed, s.end(model.StressNoWrites)}
	expectInRun(t, s, records, true, "node 2 kept using term")

	r := analyze(t, "brief-leaders", append(s.files(), formatJournal(t, records...)))
	if !slices.ContainsFunc(r.Groups[0].Episodes, func(e model.Episode) bool { return strings.Contains(e.Summary, "3 leaders") }) {
		t.Errorf("the leader that made the last commit is counted:\n%s", render(t, r, "text"))
	}
}

// The notes of a run leave room for few rows.
func TestCrowdedScreenKeepsWhatProvesIt(t *testing.T) {
	crowd := func(s *script, outcome model.StressOutcome) []journal.Record {
		end := s.end(outcome)
		end.Summary, end.Data = strings.Repeat("No write succeeded. ", 30), &model.StressData{Path: "data"}
		return []journal.Record{end}
	}

	deposed := newScript().serve(2)
	for _, line := range []string{"2>1 ask term=2 last=2/1", "1 role changed: role=follower term=2", "1>3 append term=2 prev=2/1 entries=0"} {
		deposed.perform(line)
	}
	expectInRun(t, deposed, crowd(deposed, model.StressNoWrites), true, "it leads that term")

	fromZero := newScriptFromZero().stall(10, func() {})
	expectInRun(t, fromZero, crowd(fromZero, model.StressNoWrites), true, "entry 0")
}
