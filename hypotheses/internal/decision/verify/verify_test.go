package verify_test

import (
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/internal/decision/verify"
	"github.com/raftdiag/raftdiag/internal/dev/facts"
	"github.com/raftdiag/raftdiag/model"
)

var epoch = time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC)

func at(second float64) time.Time { return epoch.Add(time.Duration(second * float64(time.Second))) }

func stamp(second float64) *string { return new(at(second).Format(time.RFC3339Nano)) }

// parseTable reads rows such as "m1=down m2=stopped@5". All are voters, and the number is the second of the evidence.
func parseTable(text string) (table model.Members) {
	for row := range strings.FieldsSeq(text) {
		name, rest, _ := strings.Cut(row, "=")
		status, when, _ := strings.Cut(rest, "@")
		second, _ := strconv.ParseFloat(when, 64)
		table = append(table, model.MemberState{Name: name, Status: model.MemberStatus(status), Voter: true,
			Evidence: &model.LineTime{Time: at(second)}})
	}
	return table
}

// parseEvents reads lines such as "3 m1 link_down m2 refused warn", separated by semicolons: the second, the writer, the
// sign, and in any order a peer, an error class and a level. The election timeout is a second.
func parseEvents(t *testing.T, text string) *verify.Events {
	if text == "" {
		return nil
	}
	events := &verify.Events{Timeout: model.Stamp(time.Second), IsOrdered: true}
	for i, line := range strings.Split(text, ";") {
		words := strings.Fields(line)
		second, err := strconv.ParseFloat(words[0], 64)
		sign, ok := model.SignByName(words[2])
		if err != nil || !ok {
			t.Fatalf("bad line %q", line)
		}
		when, symptom := model.Stamp(at(second).UnixNano()), &model.Symptom{Sign: sign}
		l := verify.Line{Event: &model.Event{Pos: model.Position{Source: "log", Line: int64(i + 1)}, Symptom: symptom},
			Sign: sign, From: when, To: when, Times: 1, By: words[1]}
		for _, word := range words[3:] {
			if class, ok := model.TroubleByName(word); ok {
				symptom.Trouble = class
			} else if level, ok := model.LevelByName(word); ok {
				symptom.Level = level
			} else {
				l.About = word
			}
		}
		events.Lines = append(events.Lines, l)
	}
	return events
}

type answer = model.Answer

var firstLine = []model.Quote{{Source: "log", Line: 1}}

func blames(cause string, certainty model.Certainty, nodes ...string) answer {
	return answer{State: model.Down, Cause: &cause, Certainty: certainty, CauseNodes: nodes, Proof: firstLine}
}

func states(kind model.ClaimKind, scope model.Scope, count int, nodes ...string) answer {
	return answer{State: model.Down, Scope: scope, Claim: &model.Claim{Kind: kind, Nodes: nodes, Count: count}, Proof: firstLine}
}

func TestClaims(t *testing.T) {
	const (
		proven, likely, possible = model.Proven, model.Likely, model.Possible
		node, cluster            = model.NodeScope, model.ClusterScope
		allRun, twoDown          = "m1=running m2=running m3=running", "m1=down m2=running m3=down"
	)
	recovered := answer{State: model.Recovered, Since: stamp(1), Until: stamp(5), Proof: firstLine}
	fine := answer{State: model.Fine}
	ceased := answer{State: model.Open, Claim: &model.Claim{Kind: model.ClaimCeased, Until: stamp(5)}, Proof: firstLine}
	for _, c := range []struct {
		name          string
		answer        answer
		table, events string
		fails         model.ClaimKind
	}{
		{"down after an exit", blames("node-down", proven, "m1"), twoDown, "", ""},
		{"down, but it keeps logging", blames("node-down", likely, "m2"), twoDown, "", "absent"},
		{"down for certain after a timeout", blames("node-down", proven, "m1"), "m1=unreachable", "", "down"},
		{"likely down after a timeout", blames("node-down", likely, "m1"), "m1=unreachable", "", "down"},
		{"possibly down after a timeout", blames("node-down", possible, "m1"), "m1=unreachable", "", ""},
		{"possibly down, but it keeps logging", blames("node-down", possible, "m1"), allRun, "", "absent"},
		{"possibly partitioned, but it has exited", blames("partition", possible, "m1"), twoDown, "", "running"},
		{"not running, but it logs", states("down", node, 0, "m1"), allRun, "", "down"},
		{"a stored report has no table", blames("dead-voters", proven, "m1", "m2"), "", "", ""},
		{"sealed and running", blames("sealed", proven, "m2"), twoDown, "", ""},
		{"sealed, but it has exited", blames("sealed", proven, "m1"), twoDown, "", "running"},
		{"a client is blamed", blames("start-failed", likely, "client"), allRun, "", "member"},

		{"two of three are down", states("majority-down", cluster, 2, "m1", "m3"), twoDown, "1 m2 link_down m1 refused", ""},
		{"one of three is down", blames("dead-voters", likely, "m1"), "m1=down m2=running m3=unknown", "", "majority-down"},
		{"three are counted, two are down", states("majority-down", cluster, 3, "m1", "m3"), twoDown, "", "majority-down"},
		{"a leader is elected afterwards", states("majority-down", cluster, 2, "m1", "m3"), twoDown,
			"1 m2 link_down m1 refused; 9 m2 leader m2", "majority-down"},
		{"quorum lost, again and again", blames("quorum-lost", likely), allRun, "1 m1 request_failed info; 4 m1 request_failed info", ""},
		{"quorum lost by two lines of a start", blames("quorum-lost", likely), allRun,
			"1 m1 request_failed info; 1.1 m1 request_failed info", "quorum-lost"},

		{"no leader", states("no-leader", node, 0, "m1"), allRun, "1 m1 leader m2; 5 m1 campaign", ""},
		{"it names a leader later", states("no-leader", node, 0, "m1"), allRun, "1 m1 campaign; 5 m1 leader m2", "no-leader"},
		{"only another node has a leader", states("no-leader", node, 0, "m1"), allRun, "1 m1 campaign; 5 m3 leader m2", ""},
		{"the cluster has a leader later", states("no-leader", cluster, 0, "m1"), allRun, "1 m1 campaign; 5 m3 leader m2", "no-leader"},

		{"a leader without one voter", states("leader", node, 0, "m2"), allRun, "1 m2 campaign", ""},
		{"a leader without a majority", states("leader", node, 0, "m2"), "m1=down m2=running m3=running", "1 m2 campaign", "leader"},
		{"impaired without a quorum", answer{State: model.Impaired, Scope: cluster, Proof: firstLine}, twoDown, "1 m2 campaign", "table"},
		{"a fault without a quote", answer{State: model.Down}, allRun, "1 m2 campaign", "reported"},
		{"a fault of a node that no line mentions", answer{State: model.Down, Nodes: []string{"m3"}, Proof: firstLine}, allRun,
			"1 m2 campaign", "reported"},
		{"it has just lost its leader", states("unled", node, 0, "m1"), allRun, "1 m1 leader m2; 5 m1 campaign", ""},
		{"it has found one again", states("unled", node, 0, "m1"), allRun, "1 m1 campaign; 5 m1 leader m2", "unled"},
		{"both have led", states("led", node, 0, "m1", "m2"), allRun, "1 m3 leader m1; 5 m2 leader m2", ""},
		{"one has only followed", states("led", node, 0, "m1", "m2"), allRun, "1 m2 leader m1", "led"},
		{"it has restarted", states("restarted", node, 0, "m1"), allRun, "1 m1 campaign; 5 m1 started", ""},
		{"another node has restarted", states("restarted", node, 0, "m1"), allRun, "1 m1 campaign; 5 m2 started", "restarted"},
		{"a doubt about a node that no line mentions", answer{State: model.Open, Nodes: []string{"m3"}, Proof: firstLine}, allRun,
			"1 m2 campaign", "reported"},
		{"the errors have stopped", ceased, allRun, "1 m1 campaign; 5 m1 campaign", ""},
		{"the errors go on", ceased, allRun, "1 m1 campaign; 9 m1 campaign", "ceased"},

		{"partition", blames("partition", likely, "m1"), allRun, "1 m2 link_up m1; 5 m2 link_down m1 timed_out", ""},
		{"the link is back", blames("partition", likely, "m1"), allRun, "1 m2 link_down m1 timed_out; 5 m2 link_up m1", "partition"},
		{"one end is down", blames("partition", likely, "m1"), twoDown, "1 m2 link_down m1 timed_out", "running"},

		{"recovered", recovered, allRun, "1 m1 campaign; 5 m1 leader m2", ""},
		{"recovered, and then shut down", recovered, "m1=stopped@9", "1 m1 campaign; 5 m1 leader m2", ""},
		{"recovered without a member that was stopped", recovered, "m1=running m2=stopped@1", "1 m1 campaign; 5 m1 leader m1", "recovered"},
		{"recovered while a member is down", recovered, "m1=running m2=down@9", "1 m1 campaign; 5 m1 leader m1", "recovered"},
		{"recovered without a sign of success", recovered, allRun, "1 m1 campaign; 5 m1 campaign", "recovered"},

		{"fine", fine, allRun, "1 m1 unknown_error error; 5 m1 leader m2", ""},
		{"fine after an unknown error", fine, allRun, "1 m1 leader m2; 5 m1 unknown_error error", "fine"},
		{"fine after an error of a shutdown", fine, "m1=stopped", "1 m1 stopping; 1 m1 unknown_error error", ""},
		{"fine while a voter is unreachable", fine, "m1=running m2=unreachable", "", "fine"},
		{"fine while a member is down", fine, twoDown, "", "fine"},

		{"since its first line", answer{State: model.Down, Proof: firstLine, Since: stamp(1)}, allRun, "1 m1 campaign", ""},
		{"since a time without a line", answer{State: model.Down, Proof: firstLine, Since: stamp(-60)}, allRun, "1 m1 campaign", "since"},
		{"since after its end", answer{State: model.Open, Since: stamp(5), Until: stamp(1)}, allRun, "", "since"},
		{"twice", states("count", node, 2), allRun, "1 m1 snapshot_applied; 5 m1 snapshot_applied", ""},
		{"three times in two lines", states("count", node, 3), allRun, "1 m1 snapshot_applied; 5 m1 snapshot_applied; 6 m1 serving", "count"},
		{"took as long as a line says", states("duration", node, 0, "m1"), allRun, "1 m1 disk_slow", ""},
		{"took longer than any line says", states("duration", node, 900, "m1"), allRun, "1 m1 disk_slow", "duration"},
		{"an error of the current run", blames("disk-full", likely), allRun, "1 m1 storage_broken; 5 m1 started", ""},
		{"an error of a previous run", blames("disk-full", likely), allRun, "1 m1 storage_broken; 5 m1 started; 7 m1 leader m2", "current"},
		{"since a previous run", answer{State: model.Down, Scope: node, Nodes: []string{"m1"}, Proof: firstLine, Since: stamp(1)}, allRun,
			"1 m1 campaign; 5 m1 started; 7 m1 leader m2; 20 m1 campaign", "since"},
		{"crash loop", states("crash-loop", node, 0, "m1"), twoDown, "1 m1 died; 2 m1 started; 3 m1 died", ""},
		{"one crash", states("crash-loop", node, 0, "m1"), twoDown, "1 m1 died; 1 m1 died; 2 m1 started", "crash-loop"},

		{"the minority is in another cluster", blames("cluster-id-mismatch", likely, "m1"), allRun, "", ""},
		{"the majority is blamed", blames("cluster-id-mismatch", likely, "m2", "m3"), allRun, "", "repair"},
		{"no line is about the node", blames("slow-disk", likely, "m3"), allRun, "1 m1 disk_slow", "repair"},

		{"one warning", blames("log-corrupt", proven, "m1"), allRun, "1 m1 storage_broken corrupted warn", "proven"},
		{"the warning repeats", blames("log-corrupt", proven, "m1"), allRun, "1 m1 storage_broken corrupted warn; 2 m1 storage_broken warn", ""},
		{"one error", blames("log-corrupt", proven, "m1"), allRun, "1 m1 storage_broken corrupted error", ""},
		{"one warning of a full disk", blames("disk-full", proven, "m1"), allRun, "1 m1 storage_broken disk_full warn", ""},
		{"unsafe without that verdict", answer{State: model.Down, Unsafe: true}, allRun, "", "unsafe"},
	} {
		t.Run(c.name, func(t *testing.T) {
			g := &model.Group{Verdict: model.Fault, Members: parseTable(c.table), Nodes: []model.NodeState{{Node: "client", Logged: true}}}
			expect(t, verify.Input{Findings: *facts.FindingsOf(&c.answer), Data: c.answer.Data, Group: g, Events: parseEvents(t, c.events)}, c.fails)
		})
	}
}

func TestFailurePoints(t *testing.T) {
	led, votes := []model.TermRow{{Leader: new("1")}}, []model.PairRow{{Type: "MsgVote", Delivered: 1}}
	appends := []model.PairRow{{Type: "MsgApp", Sent: 3, Delivered: 3}}
	for _, c := range []struct {
		point   string
		ledgers model.Ledgers
		fails   model.ClaimKind
	}{
		{"no-broadcast", model.Ledgers{Leadership: led, Pairs: votes}, ""},
		{"no-broadcast", model.Ledgers{Pairs: votes}, "failure-point"},
		{"no-response", model.Ledgers{Pairs: appends}, ""},
		{"no-response", model.Ledgers{Leadership: led, Pairs: votes}, "failure-point"},
		{"no-delivery", model.Ledgers{Pairs: appends}, ""},
		{"no-delivery", model.Ledgers{Pairs: votes}, "failure-point"},
		{"no-commit-advance", model.Ledgers{Pairs: appends}, "failure-point"},
	} {
		t.Run(c.point, func(t *testing.T) {
			g := &model.Group{Verdict: model.Fault, Ledgers: c.ledgers}
			expect(t, verify.Input{Findings: *facts.FindingsOf(&answer{State: model.Down, FailurePoint: &c.point}), Group: g}, c.fails)
		})
	}
}

func TestStuckEntry(t *testing.T) {
	for _, c := range []struct {
		name, point string
		matched     int
		commit      uint64
		isTentative bool
		fails       model.ClaimKind
	}{
		{"H4 with the leader alone", "no-quorum", 1, 6, false, ""},
		{"H4 with a majority", "no-quorum", 2, 6, false, "failure-point"},
		{"H5 with a majority", "no-commit-advance", 2, 6, false, ""},
		{"H5 with the leader alone", "no-commit-advance", 1, 6, false, "failure-point"},
		{"the entry has committed", "no-response", 1, 7, false, "failure-point"},
		{"the entry is not overdue", "no-response", 1, 6, true, "failure-point"},
	} {
		t.Run(c.name, func(t *testing.T) {
			e := model.Episode{Impact: model.Blocked, FailurePoint: &c.point, Leader: new("1"), Index: new(uint64(7)), IsTentative: c.isTentative}
			for i := range 3 {
				e.Followers = append(e.Followers, model.Place{Voter: true, Status: map[bool]string{true: "passed", false: "blocked"}[i < c.matched]})
			}
			g := &model.Group{Verdict: model.Fault, Episodes: []model.Episode{e}, Nodes: []model.NodeState{{Node: "1", Commit: &c.commit}},
				Ledgers: model.Ledgers{Leadership: []model.TermRow{{Leader: new("1")}}, Pairs: []model.PairRow{{Type: "MsgApp", Sent: 3}}}}
			expect(t, verify.Input{Findings: *facts.FindingsOf(&answer{State: model.Down, FailurePoint: &c.point, Episode: new(0)}), Group: g}, c.fails)
		})
	}
}

func TestUnsafeNeedsExactRules(t *testing.T) {
	for isHeuristic, fails := range map[bool]model.ClaimKind{false: "", true: "unsafe"} {
		expect(t, verify.Input{Findings: *facts.FindingsOf(&answer{State: model.Open, Unsafe: true, Proof: firstLine}), Group: &model.Group{Verdict: model.Unsafe},
			IsHeuristic: func(string) bool { return isHeuristic }}, fails)
	}
}

func expect(t *testing.T, in verify.Input, want model.ClaimKind) {
	t.Helper()
	var got model.Claim
	if f := in.FindFailure(); f != nil {
		got = f.Claim
	}
	if got.Kind != want {
		t.Errorf("the failed claim is %q (%s), want %q", got.Kind, got.Reason, want)
	}
}
