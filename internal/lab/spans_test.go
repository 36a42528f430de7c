package lab_test

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/raftdiag/raftdiag/internal/input/journal"
	"github.com/raftdiag/raftdiag/internal/lab/simlog"
	"github.com/raftdiag/raftdiag/model"
)

// A span opens where something is owed, whichever statements show that, and closes when that is no longer so.
func TestSpans(t *testing.T) {
	failShare := func(failed, served int) func(*script) {
		return func(s *script) {
			for range 8 {
				s.fail(1, failed, "write wal: input/output error").serve(served)
			}
		}
	}
	sendSnapshots := func(s *script) {
		for range 5 {
			s.serve(4).serveBeside(1, func() {})
			s.deliver(1, 3, "type=InstallSnapshot term=1 last_included_index=%d last_included_term=1", s.last)
			s.deliver(3, 1, "type=InstallSnapshotReply term=1")
			s.followers = []int{2, 3}
		}
		s.serve(4)
	}
	skipOneApply := func(rounds int) func(*script) {
		return func(s *script) {
			s.serve(4).serveBeside(1, func() {
				s.append(3, s.last-1, 1)
				s.log(3, "committed", "commit=%d", s.last)
			})
			s.followers = []int{2, 3}
			s.idle(rounds)
		}
	}

	noSuccess := []string{"proposal done"}
	runScripts(t, []scriptCase{
		{name: "share fails without logged successes", omitted: noSuccess, state: model.Impaired, says: "writes failed", play: failShare(2, 1)},
		{name: "share fails from the start", state: model.Impaired, says: "Since 08:00:00", play: func(s *script) {
			for range 3 {
				failShare(2, 1)(s)
			}
		}},
		{name: "few fail without logged successes", omitted: noSuccess, state: model.Fine, play: failShare(1, 9)},
		{name: "occasional snapshots", state: model.Fine, play: sendSnapshots},
		{name: "occasional snapshots without rows", omitted: []string{"progress"}, state: model.Fine, play: sendSnapshots},
		{name: "last entry is not applied", state: model.Impaired, says: "does not apply", rule: "no-apply", play: skipOneApply(50)},
		{name: "last entry is not applied yet", state: model.Fine, play: skipOneApply(2)},
	})
}

// A next index that was once too low keeps its entry in the violations, and blocks no later write.
func TestOddValueIsNoOutage(t *testing.T) {
	s := newScript().serve(4)
	s.serveBeside(8, func() { s.log(1, "progress", "peer=3 match=4 next=3") })
	s.followers = []int{2, 3}
	s.append(3, 4, s.last-4)
	s.log(1, "progress", "peer=3 match=%d next=%d", s.last, s.last+1)
	s.serve(30).propose()

	r := analyze(t, "odd-value", s.files())
	if violations := listViolations(r); r.Answer.State == model.Down || len(violations) != 1 {
		t.Errorf("got the violations %v, and:\n%s", violations, render(t, r, "screen"))
	}
}

// A client library may repeat its last error after the peer is back.
func TestRefusalAfterRestartIsNoIncident(t *testing.T) {
	s := newScript().serve(4)
	s.log(3, "starting node", "term=1 last_index=%d voters=[1,2,3]", s.last)
	s.serve(4)
	s.log(2, "send failed", `peer=3 type=RequestVote error="connect: connection refused"`)
	s.serve(8)

	if r := analyze(t, "late-refusal", s.files()); len(r.Groups[0].Episodes) > 0 {
		t.Errorf("want no episode:\n%s", render(t, r, "screen"))
	}
}

// withJournal returns the files of a script as those of a stress run. It has started some nodes, and its last step has failed. offset
// is how far the zone of the logs is from the journal's.
func (s *script) withJournal(started, ending string, offset time.Duration) []simlog.File {
	begin := time.Date(2026, 3, 2, 8, 0, 0, 0, time.UTC).Add(offset)
	record := func(at time.Duration, fields string) string {
		return fmt.Sprintf(`{%s,"time":%q}`+"\n", fields, begin.Add(at).Format(time.RFC3339Nano))
	}

	journal := record(0, `"schema":"raftdiag/stress/v1","what":"began","processes":["node1","node2","node3"]`) +
		record(0, `"what":"step","step":"late-start"`) +
		record(0, `"what":"started","processes":`+started) +
		record(0, fmt.Sprintf(`"what":"write","ok":true,"since":%q`, begin.Format(time.RFC3339))) +
		record(s.now, `"what":"ended","summary":"The step failed.",`+ending)
	return append(s.files(), simlog.File{Name: "journal.jsonl", Data: []byte(journal)})
}

// The leader sends its entries only to the node that is not started. Their loss is staged, and the missing appends to node 2 are not.
func TestUnstartedNodeIsNotBlamed(t *testing.T) {
	s := &script{followers: []int{2}}
	s.start()
	s.logs[3].Reset()
	s.elect(1)
	s.serve(4)
	for range 40 {
		s.propose()
		s.now += scriptBeat
		s.append(2, 4, 0)
		s.log(1, "sending message", "peer=3 type=AppendEntries term=1 prev_log_index=0 prev_log_term=0 entries=%d commit=4", s.last)
		s.log(1, "send failed", `peer=3 type=AppendEntries error="no route to host"`)
	}

	for _, offset := range []time.Duration{0, time.Hour} {
		r := analyze(t, "unstarted", s.withJournal(`["node1","node2"]`, `"outcome":"no-writes"`, offset))
		if a := r.Answer; a.State != model.Down || *cmp.Or(a.FailurePoint, new("")) != "no-broadcast" || slices.Contains(a.Nodes, "3") {
			t.Errorf("with an offset of %s, want H1 for node 2:\n%s", offset, render(t, r, "screen"))
		}
	}
}

// The leader answers no client. That its followers apply nothing is another bug, and stops no write.
func TestFollowersApplyIsNotWhyWritesFail(t *testing.T) {
	s := newScript()
	for range 12 {
		s.propose()
		s.replicate(s.last)
		s.commit = s.last
		s.perform(fmt.Sprint("123 committed: commit=", s.last))
		s.log(1, "applied", "index=%d", s.last)
		s.log(2, "applied", "index=%d", s.last)
		s.idle(6)
	}

	end := journal.Record{Kind: journal.Ended, Time: s.clock(), Outcome: model.StressNoWrites, Summary: "No write succeeded."}
	r := analyze(t, "bystander", append(s.files(), formatJournal(t, end)))
	if screen := render(t, r, "screen"); len(r.Answer.Deviations) > 0 || !strings.Contains(screen, "12 writes committed, and no client") {
		t.Errorf("want no cause, and the count of commits:\n%s", screen)
	}
}

// The screen has room for one line of evidence, and not for all that the clients have printed.
func TestOwnErrorComesBeforeClientOutput(t *testing.T) {
	s := newScript()
	s.log(1, "role changed", "role=leader term=1")
	leadMutely(s, func() { s.print(1, "ERROR cannot read the records to send append-entries: offset 1 is missing") })

	end := journal.Record{Kind: journal.Ended, Time: s.clock(), Outcome: model.StressNoWrites, Summary: "No write succeeded.",
		Output: strings.Repeat("exit status 2: "+strings.Repeat("deadline exceeded ", 6)+"\n", 5)}
	r := analyze(t, "client-output", append(s.files(), formatJournal(t, end)))
	if screen := render(t, r, "screen"); !strings.Contains(screen, "offset 1 is missing") {
		t.Errorf("the error is not quoted:\n%s", screen)
	}

	for _, q := range r.Answer.Deviations[0].Proof {
		if q.IsDecisive {
			t.Errorf("%q competes with the error", q.Text)
		}
	}
}

// A stress run has waited already, and its logs have all statements.
func TestOverdueEntryAsksForStacks(t *testing.T) {
	s := newScript().serve(4)
	s.propose()
	for range 2 {
		s.offer(2, 4)
		s.now += 20 * time.Second
		s.log(1, "send failed", "peer=2 type=AppendEntries error=unknown")
	}

	end := journal.Record{Kind: journal.Ended, Time: s.clock(), Outcome: model.StressNoWrites, Summary: "No write succeeded."}
	r := analyze(t, "overdue-entry", append(s.files(), formatJournal(t, end)))
	if screen := render(t, r, "screen"); !strings.Contains(screen, "take a stack dump of the leader") {
		t.Errorf("want a stack dump as the next step:\n%s", screen)
	}

	for _, h := range r.Groups[0].Episodes[0].Hypotheses {
		if slices.ContainsFunc(h.Missing, func(m string) bool { return m != h.Ask }) {
			t.Errorf("%s asks for lines that are logged: %q", h.Name, h.Missing)
		}
	}
}

// A process that fails to start again logs no statement.
func TestLastLineFollowsLastStatement(t *testing.T) {
	s := newScript().serve(4)
	s.serveBeside(10, func() {}).print(3, "FATAL cannot read the snapshot")

	end := journal.Record{Kind: journal.Ended, Time: s.clock(), Outcome: model.StressExited, Nodes: []string{"node3"},
		Line: int64(strings.Count(s.logs[3].String(), "\n")), Summary: "The process node3 exited."}
	screen := render(t, analyze(t, "last-line", append(s.files(), formatJournal(t, end))), "screen")
	if row := "node3 down 4 " + s.clock().Format(time.TimeOnly); !strings.Contains(screen, row) {
		t.Errorf("%q is missing:\n%s", row, screen)
	}
}

// Node 3 has only just started, and still refuses connections when the leader crashes.
func TestStartedNodeIsNotDown(t *testing.T) {
	s := &script{followers: []int{2}}
	s.start()
	s.elect(1)
	for range 8 {
		s.serve(1).log(1, "send failed", `peer=3 type=AppendEntries error="connect: connection refused"`)
	}
	s.logs[1].WriteString("panic: index out of range\n\ngoroutine 9 [running]:\nmain.send()\n\t/app/raft.go:40 +0x1d\n")

	r := analyze(t, "just-started", s.withJournal(`["node1","node2","node3"]`, `"outcome":"exited","processes":["node1"],"line":1`, 0))
	if a := r.Answer; a.State != model.Impaired || a.Members.StatusOf("3") == model.MemberDown || len(a.Deviations) == 0 {
		t.Errorf("want only the panic of node 1:\n%s", render(t, r, "screen"))
	}
	if strings.Contains(r.Answer.Detail, "continues") {
		t.Errorf("no commit follows the panic, but: %s", r.Answer.Detail)
	}
}

// The leader's sends fail in lines that are no statements, and the logs of its followers have ended.
func TestStoppedFollowersProveNoMissingLeader(t *testing.T) {
	s := newScript("role changed").serve(4)
	for range 12 {
		s.now += time.Second
		s.log(1, "proposing", "")
		s.print(1, "ERROR connection refused by peer 2")
	}

	a := analyze(t, "stopped-followers", s.files()).Answer
	if a.State == model.Fine || a.FailurePoint != nil && *a.FailurePoint == "no-leader" {
		t.Errorf("got %s: %s %s", a.State, a.Headline, a.Detail)
	}
}
