package main_test

import (
	"fmt"
	"time"

	"github.com/rogpeppe/go-internal/txtar"

	"github.com/raftdiag/raftdiag/internal/dev/workload"
)

var (
	callJudges = []string{"trace/calltrace", "why/contract", "accounts/logs", "timeline"}
	dumpJudges = []string{"input/godump", "input/stacks"}
)

// growingInputs each have n of something, which some packages must work through.
var growingInputs = []struct {
	name     string
	write    func(n int) []txtar.File
	packages []string
}{
	{"clusters in turn", traceClustersInTurn, append(callJudges, "why/follow", "internal/decision")},
	{"tests", traceTests, callJudges},
	{"concurrent processes and their traces", traceProcesses, callJudges},
	{"traces of failed tests", traceFailedTests, append(callJudges, "internal/command/testrun")},
	{"restarts of a node", traceRestarts, callJudges},
	{"restarts of all servers without their logs", traceWipes, callJudges},
	{"nodes that are alone", traceLoneNodes, callJudges},
	{"servers that are alone", traceLoneServers, callJudges},
	{"clusters in one log of events", logClusters, []string{"accounts/logs", "timeline"}},
	{"incidents under one leader", logIncidents, []string{"accounts/logs", "timeline", "internal/decision"}},
	{"goroutines that wait for one mutex", dumpWaiters, dumpJudges},
	{"goroutines that each wait for another", dumpChain, dumpJudges},
}

// A callTrace has a file for each process.
type callTrace struct {
	files []txtar.File
	seqs  []int
	now   time.Duration
}

// A tracedNode is an instance of the library. Its process counts from 0.
type tracedNode struct{ process, instance, id int }

const (
	asFollower = `"state":["Follower",1,0,1,1,1,1,1,0,0]`
	asLeader   = `"state":["Leader",1,1,1,1,1,1,1,0,0]`
)

func (t *callTrace) call(n tracedNode, format string, args ...any) {
	if n.process == len(t.files) {
		t.files = append(t.files, txtar.File{Name: fmt.Sprintf("trace%d.log", n.process)})
		t.seqs = append(t.seqs, 0)
	}
	t.seqs[n.process]++
	t.now += time.Millisecond

	f := &t.files[n.process]
	f.Data = fmt.Appendf(f.Data, `{"time":%q,"node":"%d","kind":"call","seq":%d,"call":{"pid":%d,"instance":%d,%s}}`+"\n",
		time.Unix(1e9, 0).Add(t.now).UTC().Format(time.RFC3339Nano), n.id, t.seqs[n.process], 1+n.process, n.instance,
		fmt.Sprintf(format, args...))
}

// start creates nodes of etcd's raft with the voters 1 and 2, and a log that ends at last.
func (t *callTrace) start(test string, last int, nodes ...tracedNode) {
	for _, n := range nodes {
		t.call(n, `"op":"new","library":"etcd-raft","test":%q,"last":%d,"last_term":%[2]d,"conf":[[1,2],[],[]],`+asFollower, test, last)
	}
}

// heartbeat exchanges messages that number tells apart from those of other nodes.
func (t *callTrace) heartbeat(leader, follower tracedNode, number int) {
	request := fmt.Sprintf(`["MsgHeartbeat",1,2,1,0,0,0,0,false,0,%d,[],null]`, number)
	response := fmt.Sprintf(`["MsgHeartbeatResp",2,1,1,0,0,0,0,false,0,%d,[],null]`, number)

	t.call(leader, `"op":"tick",`+asLeader)
	t.call(leader, `"op":"ready","number":%d,"entries":[[1,1,0,0,0]],"messages":[%s],`+asLeader, number, request)
	t.call(leader, `"op":"advance","number":%d,`+asLeader, number)
	t.call(follower, `"op":"step","message":%s,`+asFollower, request)
	t.call(follower, `"op":"ready","number":%d,"messages":[%s],`+asFollower, number, response)
	t.call(follower, `"op":"advance","number":%d,`+asFollower, number)
	t.call(leader, `"op":"step","message":%s,`+asLeader, response)
}

// traceClustersInTurn is a simulation with many seeds, whose clusters all send the same messages.
func traceClustersInTurn(n int) []txtar.File {
	var t callTrace
	for i := range n {
		a, b := tracedNode{0, 2*i + 1, 1}, tracedNode{0, 2*i + 2, 2}
		t.start("", 0, a, b)
		t.heartbeat(a, b, 1)
	}
	return t.files
}

func traceTests(n int) []txtar.File {
	var t callTrace
	for i := range n {
		a, b := tracedNode{0, 2*i + 1, 1}, tracedNode{0, 2*i + 2, 2}
		t.start(fmt.Sprint("Test", i), 0, a, b)
		t.heartbeat(a, b, 1)
	}
	return t.files
}

func traceProcesses(n int) []txtar.File {
	var t callTrace
	for i := range n {
		t.start("", 0, tracedNode{i, 1, 1}, tracedNode{i, 2, 2})
	}
	for i := range n {
		t.heartbeat(tracedNode{i, 1, 1}, tracedNode{i, 2, 2}, 1+i)
	}
	return t.files
}

// traceFailedTests has a folder for each test, as run --trace leaves them.
func traceFailedTests(n int) []txtar.File {
	files := traceProcesses(n / 4) // each is diagnosed on its own
	for i := range files {
		files[i].Name = fmt.Sprintf("Test%d/trace.log", i)
		files[i].Data = fmt.Appendf(files[i].Data, `{"raftdiag_test":{"outcome":"failed","package":"kv","name":"Test%d"}}`+"\n", i)
	}
	return files
}

func traceRestarts(n int) []txtar.File {
	var t callTrace
	leader := tracedNode{0, 1, 1}
	t.start("", 1, leader)

	for i := range n {
		follower := tracedNode{0, 2 + i, 2}
		t.start("", 1, follower)
		t.heartbeat(leader, follower, 1+i)
		t.call(follower, `"op":"drop"`)
	}
	return t.files
}

func traceWipes(n int) []txtar.File {
	var t callTrace
	for i := range n / 2 {
		a, b := tracedNode{2 * i, 1, 1}, tracedNode{2*i + 1, 1, 2}
		t.start("", 0, a, b)
		t.heartbeat(a, b, 1+i)
	}
	return t.files
}

func traceLoneNodes(n int) []txtar.File {
	var t callTrace
	for id := 1; id <= n; id++ {
		t.call(tracedNode{0, id, id}, `"op":"new","library":"etcd-raft","conf":[[%d],[],[]],`+asFollower, id)
	}
	return t.files
}

// traceLoneServers runs servers on hashicorp/raft one after the other, each with a cluster of its own.
func traceLoneServers(n int) []txtar.File {
	var t callTrace
	for i := range n {
		node := tracedNode{i, 1, 1 + i}
		members := fmt.Sprintf(`"conf":[[%d],[],[]],"servers":[{"id":%[1]d,"name":"n%[1]d","address":"a%[1]d"}]`, node.id)

		t.call(node, `"op":"new","library":"hashicorp-raft","name":"n%d","address":"a%[1]d",`+asFollower, node.id)
		t.call(node, `"op":"bootstrap",%s`, members)
		t.call(node, `"op":"bootstrapped"`)
		t.call(node, `"op":"start",%s`, members)
	}
	return t.files
}

// logClusters has clusters that only their members tell apart.
func logClusters(n int) []txtar.File {
	var log []byte
	for id := 1; id <= 2*n; id++ {
		first := id - (id-1)%2
		log = fmt.Appendf(log, `{"time":"2026-01-05T09:00:00Z","node":"%d","kind":"config","config":{"voters":[%d,%d]}}`+"\n", id, first, first+1)
	}
	return []txtar.File{{Name: "events.log", Data: log}}
}

// dumpHang returns the output of a test that hangs with n goroutines. Each has a state, and frames that end in its own.
func dumpHang(n int, describe func(i int) (state, frames string)) []txtar.File {
	out := []byte("=== RUN   TestHang\npanic: test timed out after 10m0s\n\trunning tests:\n\t\tTestHang (10m0s)\n\n")
	for i := range n {
		state, frames := describe(i)
		out = fmt.Appendf(out, "goroutine %d [%s]:\n%screated by example.com/kv.start in goroutine 1\n\t/kv/kv.go:5 +0x1\n\n", 2+i, state, frames)
	}
	return []txtar.File{{Name: "test.log", Data: append(out, "exit status 2\nFAIL\texample.com/kv\t600.1s\n"...)}}
}

func lockFrame(address int) string {
	return fmt.Sprintf("sync.(*Mutex).lockSlow(%#x)\n\t/go/src/sync/mutex.go:149 +0x1\n", address)
}

func methodFrame(typ string, line int) string {
	return fmt.Sprintf("example.com/kv.(*%s).step(0x0?)\n\t/kv/kv.go:%d +0x1\n", typ, line)
}

// dumpWaiters has goroutines at a line each, of which half wait for a mutex and half might hold it.
func dumpWaiters(n int) []txtar.File {
	return dumpHang(n, func(i int) (state, frames string) {
		frames = methodFrame("Node", 10+i) + methodFrame("Node", 9)
		if i%2 == 0 {
			return "chan send", frames
		}
		return "sync.Mutex.Lock", lockFrame(0x1000) + frames
	})
}

// dumpChain has goroutines that each come from the object of one mutex, and wait for that of the next.
func dumpChain(n int) []txtar.File {
	return dumpHang(n, func(i int) (state, frames string) {
		return "sync.Mutex.Lock", lockFrame(0x1000*(1+i)) + methodFrame(fmt.Sprint("T", i+1), 10) + methodFrame(fmt.Sprint("T", i), 20)
	})
}

// logIncidents has an incident for every tenth of n, since each takes hundreds of lines.
func logIncidents(n int) []txtar.File {
	return []txtar.File{{Name: "app.log", Data: workload.Incidents(n/10, 0)}}
}
