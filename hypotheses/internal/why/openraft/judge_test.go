package openraft_test

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/raftdiag/raftdiag/diagnose"
	"github.com/raftdiag/raftdiag/model"
)

// openraftLogs holds the lines of each node.
type openraftLogs map[int][]string

// at adds a line, given as "LEVEL module: message", at a time in milliseconds. Lines of node 0 have no span.
func (l openraftLogs) at(ms, node int, line string) {
	level, rest, _ := strings.Cut(line, " ")
	stamp := time.Date(2025, 5, 6, 10, 0, 0, ms*1e6, time.UTC).Format("2006-01-02T15:04:05.000000Z")
	span := ""
	if level == "DEBUG" && node > 0 {
		span = fmt.Sprintf("RaftCore{id=%d cluster=kv}:replication{target=3}:main: ", node)
	}
	l[node] = append(l[node], fmt.Sprintf("%s %5s %sopenraft::%s\n", stamp, level, span, rest))
}

// until repeats lines from the first second on.
func (l openraftLogs) until(ms, node int, lines ...string) {
	for at := 1000; at <= ms; at += 100 {
		for i, line := range lines {
			l.at(at+i, node, line)
		}
	}
}

func (l openraftLogs) start(ms, node int, vote, last string) {
	l.at(ms, node, "INFO storage: get_initial_state vote="+vote+" last_applied=None last_log_id="+last)
	l.at(ms+2, node, fmt.Sprintf("INFO engine: startup done: id=%d target_state: Learner", node))
}

func (l openraftLogs) initialize(node int, members string) {
	l.at(20, node, "INFO core: received RaftMsg::Initialize: handle_api_msg members="+members)
	l.at(21, node, fmt.Sprintf("INFO engine: elect, new candidate: {T1-N%d:uncommitted@10:00, progress:%s}", node, members))
}

// newLogs returns the logs of three nodes that have elected node 1.
func newLogs() openraftLogs {
	l := openraftLogs{}
	for node := 1; node <= 3; node++ {
		l.start(10, node, "T0-N0:uncommitted", "None")
		l.at(30, node, "INFO engine: vote is changing from T1-N1:uncommitted to T1-N1:committed")
	}
	l.initialize(1, "{1: (), 2: (), 3: ()}")
	return l
}

// judge diagnoses one file for each node. Node 0 stands for a stream of all nodes.
func (l openraftLogs) judge(t *testing.T, outcome model.TestOutcome) *model.Report {
	dir := t.TempDir()
	for node, lines := range l {
		slices.Sort(lines)
		name := strings.Replace(fmt.Sprintf("node%d.log", node), "node0", "all", 1)
		if err := os.WriteFile(filepath.Join(dir, name), []byte(strings.Join(lines, "")), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	r, err := diagnose.Read(t.Context(), []string{dir}, diagnose.Options{Test: model.TestRun{Outcome: outcome}})
	if err != nil {
		t.Fatal(err)
	}
	return r
}

const (
	fatal   = "ERROR core::raft_core: quit RaftCore::main on error error="
	to2     = "WARN replication: error replication to target=2 error="
	to3     = "WARN replication: error replication to target=3 error="
	refused = "Unreachable node: connection refused"
	empty   = "WARN replication: limited_get_log_entries(3, 5) returned empty; this violates the API contract"
	stop    = "INFO core::raft_core: recv from rx_shutdown"
	core    = "DEBUG core::raft_core: "
	tick    = "DEBUG core::tick: Tick sent: 1"
	metrics = core + "report_metrics: Metrics{id:1, Leader, term:1, vote:T1-N1:committed, last_log:4, last_applied:T1-N1-4, " +
		"leader:1(since_last_ack:1 ms), membership:{log_id:T0-N0-0, {voters:[{1:(),2:(),3:()}], learners:[]}}}"
)

func TestPassedTest(t *testing.T) {
	for _, c := range []struct {
		name     string
		isUnsafe bool
		write    func(openraftLogs)
	}{
		{"vote lost in a restart", true, func(l openraftLogs) { l.start(900, 2, "T0-N0:uncommitted", "T1-N1-4") }},
		{"new node with prepared storage", false, func(l openraftLogs) { l.start(900, 4, "T0-N0:uncommitted", "T1-N1-4") }},
		{"injected error", false, func(l openraftLogs) { l.at(900, 2, fatal+"when Write Logs: channel closed") }},
	} {
		l := newLogs()
		c.write(l)
		r := l.judge(t, model.TestPassed)
		hasMistake := slices.ContainsFunc(r.Groups[0].Episodes, func(e model.Episode) bool { return e.Mistake != "" })
		if (*r.Verdict == model.Unsafe) != c.isUnsafe || r.Answer.Unsafe != c.isUnsafe || hasMistake != c.isUnsafe {
			t.Errorf("%s: verdict %s: %s", c.name, *r.Verdict, r.Answer.Headline)
		}
	}
}

func TestFatalErrorsInOneStream(t *testing.T) {
	for _, isDebug := range []bool{true, false} {
		l := newLogs()
		for node := 1; node <= 3; node++ {
			report := metrics
			if node > 1 {
				report = strings.Replace(metrics, "id:1, Leader", fmt.Sprintf("id:%d, Follower", node), 1)
				l.at(900+node, node, fatal+"when Write Logs: channel closed")
			}
			if isDebug {
				l.at(800, node, report)
			}
			if isDebug && node == 1 {
				l.at(901, node, report) // a running node logs just before the errors
			} else if isDebug {
				l.at(900, 0, report)
			}
		}
		r := openraftLogs{0: slices.Concat(l[0], l[1], l[2], l[3])}.judge(t, model.NoTest)
		if a := r.Answer; isDebug && (!slices.Equal(a.Nodes, []string{"2", "3"}) || *r.Verdict != model.Fault) {
			t.Errorf("debug level: verdict %s: %s", *r.Verdict, a.Headline)
		} else if !isDebug && (len(a.Nodes) > 0 || !strings.Contains(a.Detail, "One log per node")) {
			t.Errorf("info level: %s %s", a.Headline, a.Detail)
		}
	}
}

// Node 1 keeps running in each of these streams, and no RaftCore is blocked.
func TestSharedStreamBlamesNoCore(t *testing.T) {
	follower := func(id string) string { return strings.Replace(metrics, "id:1, Leader", "id:"+id+", Follower", 1) }
	for name, write := range map[string]func(openraftLogs){
		"paused process": func(l openraftLogs) {
			l.at(800, 2, follower("2"))
			l.until(1000, 2, core+"received tick: 1")
			l.until(4000, 1, tick)
		},
		"no head": func(l openraftLogs) {
			l.at(800, 2, follower("2"))
			l.at(801, 3, core+"received tick: 1")
			l.until(4000, 2, follower("2"))
			l.until(4000, 3, follower("3"))
			l.until(4000, 0, tick)
		},
	} {
		l := openraftLogs{}
		l.at(700, 1, metrics)
		l.until(4000, 1, metrics)
		write(l)
		r := openraftLogs{0: slices.Concat(l[0], l[1], l[2], l[3])}.judge(t, model.NoTest)
		if text := r.Answer.Headline + r.Answer.Because; strings.Contains(text, "blocked") {
			t.Errorf("%s: %s", name, text)
		}
	}
}

func TestTimeoutsBeforeFinalStop(t *testing.T) {
	l := newLogs()
	for index := 1; index <= 60; index++ {
		at, prev, last := 100*index, fmt.Sprint("T1-N1-", index-1), fmt.Sprint("T1-N1-", index)
		request := fmt.Sprintf("vote=T1-N1:committed, prev_log_id=Some(%s), leader_commit=Some(%[1]s), entries=[%s:normal]", prev, last)
		l.at(at, 1, "DEBUG replication: start sending append_entries, timeout: 50 payload="+request)
		l.at(at+2, 1, fmt.Sprintf("DEBUG replication: append_entries resp req=(%s, %s] resp=Success", prev, last))
		l.at(at+3, 1, strings.NewReplacer("last_log:4", fmt.Sprint("last_log:", index), "T1-N1-4", last).Replace(metrics))
		l.at(at+4, 1, "DEBUG replication: openraft::replication::Core::send_progress target=3 result={result:Match:"+last+"}")
		if index%5 == 0 {
			l.at(at+1, 1, to3+"timeout after 50ms when AppendEntries 1->3")
		}
	}
	for node := 1; node <= 3; node++ {
		l.at(6100, node, stop)
	}
	if a := l.judge(t, model.NoTest).Answer; strings.Contains(a.Headline, "shut down") {
		t.Errorf("%s: %s", a.State, a.Headline)
	}
}

func TestMistakes(t *testing.T) {
	type logs = openraftLogs
	for _, c := range []struct {
		name, want, says string // want is the state and the mistake; it is empty if there must be no mistake
		write            func(logs)
	}{
		{"info level", "", "RUST_LOG=openraft=debug", func(logs) {}},
		{"dropped callback", "down callback-dropped", "log_io_completed", func(l logs) { l.at(900, 1, fatal+"when Write Logs: channel closed") }},
		{"fatal error before a restart", "", "", func(l logs) {
			l.at(900, 2, fatal+"when Write Logs: channel closed")
			l.start(2000, 2, "T1-N1:committed", "T1-N1-4")
		}},
		{"apply error", "down apply-failed", "Raft has stopped on node 2", func(l logs) { l.at(900, 2, fatal+"when Write Apply(4): no key") }},
		{"teardown", "", "", func(l logs) { l.at(900, 2, fatal+"when Write Apply(4): channel closed") }},
		{"panic", "down panicked", "left is not right", func(l logs) {
			l.at(900, 2, "INFO core: purge_log\nthread 'tokio-rt-worker' panicked at openraft-0.9.1/src/engine/mod.rs:7:9:\nleft is not right")
		}},
		{"one empty read", "", "", func(l logs) { l.at(900, 1, empty) }},
		{"empty reads", "impaired entries-missing", "RaftLogStorage::append", func(l logs) { l.until(3000, 1, empty) }},
		{"lost vote", "impaired vote-lost", "save_vote", func(l logs) { l.start(900, 2, "T0-N0:uncommitted", "T1-N1-4") }},
		{"lost membership", "impaired membership-lost", "applied_state", func(l logs) {
			l.start(900, 2, "T1-N1:committed", "T1-N1-4")
			l.at(901, 2, "INFO engine: startup begin: state: { effective: { configs: [], nodes: {} }, applied: Some(4) }")
		}},
		{"lost log", "down log-reverted", "Node 3 restarted without", func(l logs) {
			l.start(900, 3, "T0-N0:uncommitted", "None")
			l.at(950, 1, "INFO core: purge_log\nfollower log reversion is not allowed without a feature")
		}},
		{"two clusters", "impaired own-clusters", "Raft::initialize", func(l logs) { l.initialize(3, "{3: ()}") }},
		{"same members twice", "", "", func(l logs) { l.initialize(3, "{1: (), 2: (), 3: ()}") }},
		{"one address twice", "impaired same-address", "nodes 2 and 3", func(l logs) {
			l[1], l[3] = l[1][:2], l[3][:2]
			l.initialize(1, `{1: N { addr: "a" }, 2: N { addr: "b" }, 3: N { addr: "b" }}`)
			l.at(5000, 1, "INFO core: purge_log")
		}},
		{"append waits", "down append-waits", "RaftLogStorage::append",
			func(l logs) { l.at(900, 1, core+"append_to_log"); l.until(3000, 1, tick) }},
		{"pause in append", "", "", func(l logs) { l.at(900, 1, core+"append_to_log"); l.at(9000, 1, tick) }},
		{"flush waits", "down append-waits", "io_completed", func(l logs) {
			l.until(3000, 1, core+"RAFT_stats id=1  log_io: LogIO:(flushed/submitted:((1.3), (1.4)], accepted: (1.4))")
		}},
		{"apply waits", "down apply-waits", "RaftStateMachine::apply",
			func(l logs) { l.at(900, 1, core+"about to apply"); l.until(3000, 1, metrics) }},
		{"append waits behind an apply", "down apply-blocks-log", "RaftStorage::apply_to_state_machine", func(l logs) {
			l.at(700, 1, core+"about to apply")
			l.at(800, 1, metrics)
			l.at(900, 1, core+"append_to_log")
			l.until(3000, 1, tick)
		}},
		{"append waits just after an apply began", "down append-waits", "RaftStorage::append_to_log", func(l logs) {
			l.at(898, 1, core+"about to apply")
			l.at(899, 1, metrics)
			l.at(900, 1, core+"append_to_log")
			l.until(3000, 1, tick)
		}},
		{"metrics borrowed", "down metrics-borrowed", "Raft::metrics", func(l logs) {
			l.until(1000, 1, core+"received tick: 1", metrics)
			l.until(3000, 1, tick)
		}},
		{"slow append", "", "", func(l logs) { l.at(900, 1, core+"append_to_log"); l.until(2500, 1, tick); l.at(2550, 1, metrics) }},
		{"idle", "", "", func(l logs) { l.until(3000, 1, tick, core+"received tick: 1", metrics) }},
		{"large batch", "impaired batch-fails", "max_payload_entries", func(l logs) {
			l.until(3000, 1, "DEBUG replication: read_log_entries: log_id_range: (1.3, 1.90]", to3+"stream error")
			l.until(3000, 3, tick)
		}},
		{"slow peer", "impaired rpc-times-out", "heartbeat_interval (50 ms)", func(l logs) {
			l.until(3000, 1, to3+"timeout after 50ms when AppendEntries 1->3")
		}},
		{"paused peer", "impaired peer-silent", "paused", func(l logs) {
			l.at(900, 3, core+"received tick: 1")
			l.until(3000, 1, to3+"timeout after 50ms when AppendEntries 1->3")
		}},
		{"unread stream", "down entries-unapplied", "whole stream", func(l logs) {
			l.at(900, 2, "INFO core: purge_log\nthread 'tokio-rt-worker' panicked at openraft-0.10.0/src/core/sm/worker.rs:7:9:\nassertion failed")
		}},
		{"errors after a restart", "impaired rpc-fails", "RaftNetwork::append_entries", func(l logs) {
			l.until(4000, 1, to3+refused)
			l.start(2000, 3, "T1-N1:committed", "T1-N1-4")
		}},
		{"errors until a restart", "", "", func(l logs) {
			l.until(4000, 1, to3+refused)
			l.start(4000, 3, "T1-N1:committed", "T1-N1-4")
			l.at(9000, 1, "INFO core: purge_log")
		}},
		{"lost majority, then a stop", "down peer-down", "2 of 3",
			func(l logs) { l.until(4000, 1, to2+refused, to3+refused); l.at(4100, 1, stop) }},
		{"a stopped leader, and votes that fail", "down vote-rpc-fails", "404", func(l logs) {
			const vote = "WARN core::raft_core: while requesting vote, error: NetworkError: 404 Not Found, target: "
			l.at(900, 1, stop)
			l.until(6000, 2, core+"received tick: 1", vote+"1", vote+"3")
			l.until(6000, 3, core+"received tick: 1")
		}},
		{"votes to one member fail", "impaired vote-rpc-fails", "Vote requests to node 3 fail", func(l logs) {
			const vote = "WARN core::raft_core: while requesting vote, error: NetworkError: 404 Not Found, target: "
			l.until(6000, 2, core+"received tick: 1", vote+"3")
			l.until(6000, 3, core+"received tick: 1")
		}},
		{"a member has just stopped", "", "shut down cleanly", func(l logs) {
			l.at(11, 3, core+"raft node is initializing")
			l.at(900, 3, stop)
			l.until(3000, 1, to3+refused)
		}},
		{"staggered shutdown", "", "", func(l logs) {
			l.at(900, 2, stop)
			l.at(900, 3, stop)
			l.until(2500, 1, to2+refused, to3+refused)
			l.at(2600, 1, stop)
		}},
	} {
		t.Run(c.name, func(t *testing.T) {
			l := newLogs()
			c.write(l)
			r := l.judge(t, model.NoTest)
			a, got := r.Answer, ""
			for _, e := range r.Groups[0].Episodes {
				if e.Mistake != "" || a.State == "down" || a.State == "impaired" {
					got = fmt.Sprint(a.State, " ", e.Mistake)
				}
			}
			text := fmt.Sprint(a.Headline, a.Because, a.Steps[:min(len(a.Steps), 1)], a.Proof)
			if got != c.want || !strings.Contains(text, c.says) || len(a.Withdrawn) > 0 {
				t.Errorf("got %q, %s, withdrawn %v; want %q with %q", got, text, a.Withdrawn, c.want, c.says)
			}
		})
	}
}
