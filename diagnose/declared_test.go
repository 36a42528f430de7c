package diagnose_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/model"
)

// withKey appends to each line the fields that a function gives it.
func withKey(log string, fields func(i int, line string) string) string {
	var b strings.Builder
	for i, line := range strings.Split(strings.TrimSuffix(log, "\n"), "\n") {
		fmt.Fprintf(&b, "%s %s\n", line, fields(i, line))
	}
	return b.String()
}

func withConstant(log, fields string) string {
	return withKey(log, func(int, string) string { return fields })
}

// interleave merges logs by the time that their lines begin with.
func interleave(logs ...string) string {
	lines := slices.Collect(strings.Lines(strings.Join(logs, "")))
	timeOf := func(line string) string { return strings.TrimSuffix(strings.Fields(line)[0], "Z") }
	slices.SortStableFunc(lines, func(a, b string) int { return strings.Compare(timeOf(a), timeOf(b)) })
	return strings.Join(lines, "")
}

// ledBy returns a healthy log in which a node leads term 1, after some idle heartbeat intervals without any line.
func ledBy(leader, wait, writes int) string {
	l := emptyPaperLog()
	for range wait {
		l.now = l.now.Add(paperHeartbeat)
	}

	l.elect(leader, 1, 2, 3)
	for range writes {
		l.write()
		l.beat(5)
	}
	return withStatedCommits(l)
}

func TestGroupComesFromNamedKeys(t *testing.T) {
	for format, want := range map[string]int{
		"group=%s": 2, "shard=%s": 2, "tablet=%s": 2, "shard.id=%s": 2,
		"user.group=%s": 1, "region=%s": 1, "tenant=%s": 1, "source.line=%s": 1,
	} {
		log := interleave(withConstant(ledBy(1, 0, 5), fmt.Sprintf(format, "a7")), withConstant(ledBy(2, 0, 5), fmt.Sprintf(format, "b7")))
		if got := len(diagnoseText(t, log).Groups); got != want {
			t.Errorf("%s: got %d groups, want %d", format, got, want)
		}
	}
}

func TestUnknownGroupKeyAccusesNobody(t *testing.T) {
	for name, other := range map[string]string{
		"another leader":    ledBy(2, 0, 5),
		"the same leader":   ledBy(1, 7, 5),
		"beyond the sample": ledBy(2, 900, 5),
	} {
		t.Run(name, func(t *testing.T) {
			log := interleave(withConstant(ledBy(1, 0, 200), "tenant=acme pid=7"), withConstant(other, "tenant=initech pid=7"))
			screenCase{says: []string{"UNKNOWN", `The key "tenant" seems to separate several Raft groups`}}.check(t, firstScreen(t, log))
		})
	}
}

// Two leaders in one term stay a breach beside keys that separate their lines, and are no group.
func TestOtherKeysHideNoBreach(t *testing.T) {
	first, second := ledBy(1, 0, 5), ledBy(2, 0, 5)
	both := interleave(first, second)
	byText := func(format, text, yes, no string) string {
		return withKey(both, func(_ int, line string) string {
			if strings.Contains(line, text) {
				return fmt.Sprintf(format, yes)
			}
			return fmt.Sprintf(format, no)
		})
	}
	byRole := func(log string, leader int) string {
		return withKey(log, func(_ int, line string) string {
			if strings.Contains(line, fmt.Sprint("node=", leader)) {
				return "worker=replicator"
			}
			return fmt.Sprint("worker=handler", leader)
		})
	}
	onMessages := func(log, fields string) string {
		return withKey(log, func(_ int, line string) string {
			if strings.Contains(line, " message") {
				return fields
			}
			return "conn=none0"
		})
	}

	for name, log := range map[string]string{
		"a place in the source": interleave(withConstant(first, "source.line=20"), withConstant(second, "source.line=30")),
		"a direction":           byText("queue=%s", "sending", "out", "in"),
		"a worker":              interleave(byRole(first, 1), byRole(second, 2)),
		"a connection":          interleave(onMessages(first, "conn=c1"), onMessages(second, "conn=c2")),
		"a version":             withKey(both, func(i int, _ string) string { return fmt.Sprint("version=v", i/100) }),
		"a request":             withKey(both, func(i int, _ string) string { return fmt.Sprint("call=c", i) }),
	} {
		if r := diagnoseText(t, log); !r.Answer.Unsafe || len(r.Groups) != 1 {
			t.Errorf("%s: got %q for %d groups", name, r.Answer.Headline, len(r.Groups))
		}
	}
}

func TestLibraryComesFromItsOwnLines(t *testing.T) {
	const at = "2026-01-01T10:00:00.000Z "
	const start = at + "[INFO]  raft: initial configuration: index=0 servers=[]\n" +
		at + `[INFO]  raft: entering follower state: follower="Node at 10.0.0.1:7000 [Follower]" leader-address= leader-id=` + "\n"

	for others, want := range map[string]model.System{
		at + "INFO snapshot installed\n":                                                model.UnknownSystem,
		at + "[ERROR] raft: failed to take snapshot: error=busy\n":                      model.UnknownSystem,
		at + "[WARN]  raft: failed to contact quorum of nodes, stepping down\n":         model.HashicorpRaft,
		start + "[store] 2026/01/01 10:00:00 listening on :4002, as consul: would do\n": model.HashicorpRaft,
	} {
		r := diagnoseText(t, others+ledBy(1, 0, 5))
		if r.System != want || r.Groups[0].Library != want {
			t.Errorf("%sgot the system %q and the library %q, want %q", others, r.System, r.Groups[0].Library, want)
		}
	}

	if r := diagnoseText(t, start+"[store] 2026/01/01 10:00:00 opened\n"); r.System != model.HashicorpRaft {
		t.Errorf("got the system %q for a logger's prefix", r.System)
	}
}

func TestStatementsNeedNoMapping(t *testing.T) {
	l := emptyPaperLog()
	for n := 1; n <= 2; n++ {
		l.log(n, "starting node", "term=0 last_index=0 voters=[1,2,3]")
		l.log(n, "run follower loop", "role=Follower term=0 commit_index=0")
	}
	l.log(1, "proposing", "")
	crashed := l.String() + "panic: runtime error: index out of range [-1]\n\ngoroutine 7 [running]:\nmain.forward()\n\t/src/kv.go:71 +0x22d\n"

	// Nobody takes office, and the frames of each failed request have the words of a message.
	for l.leader = 1; l.term < 20; {
		l.term, l.now = l.term+1, l.now.Add(5*paperHeartbeat)
		l.pass(2, 4, "RequestVote", "last_log_index=0 last_log_term=0", "granted=true")
		l.log(1, "proposing", "")
		l.log(1, "sending to app", "")
		l.log(2, "received by app", "")
		l.log(1, "leader lookup", "attempt=1")
	}

	lack := []string{"mapping", "Guessed", "No kind of line"}
	screenCase{says: []string{"index out of range"}, lack: lack}.check(t, firstScreen(t, crashed))
	screenCase{says: []string{"DOWN No leader"}, lack: lack}.check(t, firstScreen(t, l.String()))
}
