//go:build long

package instrument

import (
	"os/exec"
	"slices"
	"strings"
	"testing"
)

// inNode returns edits of testdata/typed, from pairs of a text and its replacement.
func inNode(pairs ...string) (edits [][3]string) {
	for pair := range slices.Chunk(pairs, 2) {
		edits = append(edits, [3]string{"node.go", pair[0], pair[1]})
	}
	return edits
}

func withHelper(text string, edits [][3]string) [][3]string {
	return append(edits, newFile("helper.go", "package typed\n"+text))
}

const importWire = "import \"typed/wire\"\n"

var withoutLock = []string{"n.mu.Lock()", "", "defer n.mu.Unlock()", "", "n.mu.Unlock()", "", "mu        sync.Mutex", "", `"sync"`, ""}

// untaggedForms are other ways to write testdata/typed.
var untaggedForms = []struct {
	name    string
	edits   [][3]string
	summary string
}{
	{name: "peers known by address", edits: withHelper(importWire+`
type book struct{ Transport }
func (b book) Append(url string, req wire.AppendRequest) (wire.AppendReply, error) { return b.Transport.Append(url[2:], req) }`,
		inNode("transport: transport", "transport: book{transport}",
			"for _, peer := range n.peers {\n\t\tn.mu.Lock()", "for _, k := range n.peers {\n\t\tn.mu.Lock()",
			"n.nextIndex[peer] - 1\n\t\treq", "n.nextIndex[k] - 1\n\t\treq",
			"Append(peer, req)", `Append("//"+k, req)`, "process(peer, &", "process(k, &"))},

	{name: "labelled assignment", edits: inNode("n.currentTerm++", "again: n.currentTerm++; if n.currentTerm < 0 { goto again }")},

	{name: "helper that encodes", edits: withHelper(`import ("encoding/json"; "typed/wire")
func (n *Node) post(to, path string, in, out interface{}) error {
	var req wire.AppendRequest
	text, _ := json.Marshal(in)
	_ = json.Unmarshal(text, &req)
	reply, err := deliver(n.transport, to, req)
	text, _ = json.Marshal(reply)
	_ = json.Unmarshal(text, out)
	return err
}
func deliver(t Transport, to string, req interface{}) (interface{}, error) { return t.Append(to, req.(wire.AppendRequest)) }`,
		inNode("if reply, err := n.transport.Append(peer, req);",
			`var reply wire.AppendReply; if err := n.post(peer, "/append", req, &reply);`))},

	{name: "wrapper without an error", edits: withHelper(importWire+`
func exchange(t Transport, to string, req wire.AppendRequest) wire.AppendReply { reply, _ := t.Append(to, req); return reply }`,
		inNode("reply, err := n.transport.Append(peer, req); err == nil", "reply := exchange(n.transport, peer, req); reply.Term > 0"))},

	{name: "send within a closure", summary: "3 RPC calls", edits: inNode("if reply, err := n.transport.Append(peer, req);",
		"send := func(r wire.AppendRequest) (wire.AppendReply, error) { return n.transport.Append(peer, r) }; "+
			"if reply, err := send(req);")},

	{name: "send in a struct for each peer", edits: withHelper(importWire+`
type link struct { node *Node; id string }
func (l *link) push(req wire.AppendRequest) {
	if reply, err := l.node.transport.Append(l.id, req); err == nil { l.node.process(l.id, &req, &reply) }
}`,
		inNode("if reply, err := n.transport.Append(peer, req); err == nil {\n\t\t\tn.process(peer, &req, &reply)\n\t\t}",
			"(&link{n, peer}).push(req)"))},

	{name: "reply of any type", edits: withHelper(importWire+`
func exchange(t Transport, to string, req interface{}) (interface{}, error) { return t.Append(to, req.(wire.AppendRequest)) }`,
		inNode("if reply, err := n.transport.Append(peer, req); err == nil {",
			"if answer, err := exchange(n.transport, peer, req); err == nil { reply := answer.(wire.AppendReply)"))},

	{name: "no lock", edits: inNode(withoutLock...)},

	{name: "event loop", summary: "HandleVote, appendLocked", edits: withHelper(importWire+`
type rpc struct { req wire.AppendRequest; reply chan wire.AppendReply }
func (n *Node) loop(calls chan rpc) {
	for c := range calls { n.mu.Lock(); reply := n.appendLocked(c.req); n.mu.Unlock(); c.reply <- reply }
}`, inNode("n.mu.Lock()\n\tdefer n.mu.Unlock()\n\treturn n.appendLocked(req)",
		"calls, reply := make(chan rpc), make(chan wire.AppendReply); go n.loop(calls); calls <- rpc{req, reply}; return <-reply"))},

	{name: "handlers on the state", summary: "currentTerm=core.currentTerm", edits: inNode(
		"type Node struct {\n\tmu        sync.Mutex\n\tid        string\n",
		"type Node struct { id string; *core }\ntype core struct {\n\tmu sync.Mutex\n",
		"{id: id, peers", "{id: id, core: &core{peers", "int64{}}\n", "int64{}}}\n",
		"*Node) last", "*core) last", "*Node) observe", "*core) observe", "*Node) Handle", "*core) Handle",
		"*Node) appendLocked", "*core) appendLocked", "*Node) reject", "*core) reject")},

	{name: "log behind an interface", summary: "log=log.(*memory).entries", edits: withHelper(importWire+`
type Log interface { All() []wire.Entry; Put(from int64, entries ...wire.Entry) }
type memory struct{ entries []wire.Entry }
func (m *memory) All() []wire.Entry { return m.entries }
func (m *memory) Put(from int64, entries ...wire.Entry) { m.entries = append(m.entries[:from], entries...) }`,
		inNode("log                      []wire.Entry", "log Log", "log: []wire.Entry{{}}", "log: &memory{[]wire.Entry{{}}}",
			"n.log = append(n.log[:req.PrevLogIndex+1],", "n.log.Put(req.PrevLogIndex+1,", "n.log = append(n.log,", "n.log.Put(n.last()+1,",
			"n.log[", "n.log.All()[", "len(n.log)", "len(n.log.All())"))},

	// Neither the name nor the method that saves only a part may promise that saves are traced.
	{name: "other storage", summary: "events:  2 RPC calls\n", edits: withHelper(`
type Persister struct{}
func (*Persister) Save(term int64, vote string, length int) {}
func (n *Node) persist() { n.disk.Save(n.currentTerm, n.votedFor, len(n.log)) }`,
		inNode("role      int", "role int; disk *Persister", "reply.Term = n.currentTerm", "reply.Term = n.currentTerm; n.persist()"))},
}

func TestUntaggedForms(t *testing.T) {
	for _, form := range untaggedForms {
		t.Run(form.name, func(t *testing.T) {
			t.Parallel()
			out := runTraced(t, copyProgram(t, "typed", form.edits...), "go", "test", "-trimpath", "-run", "Failover")
			expectText(t, out.summary, form.summary)
			expectFailover(t, out.traces["TestFailover"])
			out.traces["TestFailover"].expect(t, [3]string{"kind=boot node=a", "covers", "[term vote log commit propose role messages]"})
		})
	}
}

func TestUntaggedRefusals(t *testing.T) {
	for want, edits := range map[string][][3]string{
		"no call in a method of Node passes the request of RequestVote": inNode(
			"reply, err := n.transport.Vote(to, req)", "reply, err := &wire.VoteReply{VoteGranted: true}, error(nil); _ = req"),
		"the RPC at helper.go:4 is not RequestVote": withHelper(`
type HeartbeatRequest struct{ Term int64 }
func (n *Node) Heartbeat(req HeartbeatRequest) { n.observe(req.Term) }`,
			inNode("func (n *Node) Start() {", "func (n *Node) Start() { n.Heartbeat(HeartbeatRequest{})")),
	} {
		out := runTraced(t, copyProgram(t, "typed", edits...), "go", "test", "-trimpath", "-run", "Failover", "./...")
		expectText(t, out.summary+out.warnings, want)
		if len(out.traces) > 0 || strings.Contains(out.output, "FAIL") || strings.Contains(out.summary, "package wire") {
			t.Errorf("%s: want a passing test, no trace and one reason", want)
		}
	}
}

// The module's Go version shares the variable of a loop among its goroutines, so a probe that read it would race.
func TestUntaggedRaces(t *testing.T) {
	if strings.TrimSpace(string(must(exec.Command("go", "env", "CGO_ENABLED").Output()))) != "1" {
		t.Skip("the race detector needs a C compiler")
	}

	dir := copyProgram(t, "typed", newFile("race_test.go", `package typed
import ("testing"; "time")
func TestRace(t *testing.T) {
	_, a, b, _ := start()
	shared := 0
	go func() { shared++; a.Campaign() }()
	time.Sleep(200 * time.Millisecond)
	other := New("d", []string{"b", "c"}, &network{nodes: map[string]*Node{"b": New("e", nil, nil), "c": New("f", nil, nil)}})
	other.Campaign()
	t.Log(shared, b.id)
}`))
	out := runTraced(t, dir, "go", "test", "-race", "-v", "-run", "Failover|Race")
	expectText(t, out.output, "--- PASS: TestFailover", "--- FAIL: TestRace", "race_test.go:6")
	if strings.Count(out.output, "DATA RACE") != 1 {
		t.Error("want only the race of the test")
	}
	expectFailover(t, out.traces["TestFailover"])
}

// Without a lock, nothing shows where the step that wins an election ends and the one that learns of a later term begins.
func TestStepsWithoutLock(t *testing.T) {
	edits := append(inNode(withoutLock...), [3]string{"node_test.go", "func TestResume(t *testing.T) {",
		"func TestDeposed(t *testing.T) { _, a, _, _ := start(); a.observe(5) }\nfunc TestResume(t *testing.T) {"})

	tr := runTraced(t, copyProgram(t, "typed", edits...), "go", "test", "-trimpath", "-run", "Deposed").traces["TestDeposed"]
	tr.expect(t, [3]string{"kind=role node=a", "role", "Candidate Leader Follower"}, [3]string{"kind=role node=a", "term", "1 1 5"})
}

func TestFakeClock(t *testing.T) {
	edits := withHelper("type fakeClock struct{}",
		inNode("role      int", "role int; clock interface{}", "{id: id,", "{id: id, clock: fakeClock{},"))
	out := runTraced(t, copyProgram(t, "typed", edits...), "go", "test", "-trimpath", "-run", "Failover")

	expectText(t, out.warnings, "the timeouts were not checked")
	if times := slices.Compact(out.traces["TestFailover"].values("", "time")); len(times) != 1 {
		t.Errorf("got the times %v, want one", times)
	}
}

func TestSizeLimit(t *testing.T) {
	t.Setenv("RAFTDIAG_TRACE_MIB", "1")
	dir := copyProgram(t, "typed",
		[3]string{"node_test.go", "net.deaf, net.twice = ", "for i := 0; i < 1000; i++ { a.Replicate() }; net.deaf, net.twice = "})

	out := runTraced(t, dir, "go", "test", "-trimpath", "-run", "Failover|Unreliable")
	expectText(t, out.warnings, "no trace was written in 1 test run: a process reached the size limit")
	expectFailover(t, out.traces["TestFailover"])
}

// A transport that copies a request field by field loses its tag.
func TestLostTag(t *testing.T) {
	dir := copyProgram(t, "netrpc", newFile("link/link.go", `package link
import ("net/rpc"; "reflect")
func Send(c *rpc.Client, to, method string, args, reply any) error {
	plain := reflect.New(reflect.TypeOf(args)).Elem()
	for i := 0; i < plain.NumField()-1; i++ { plain.Field(i).Set(reflect.ValueOf(args).Field(i)) }
	return c.Call(method, plain.Interface(), reply)
}`), [3]string{"node.go", "n.clients[id].Call(", "link.Send(n.clients[id], id, "}, [3]string{"node.go", `"sync"`, `"sync"; "netrpc/link"`})

	tr := runTraced(t, dir, "go", "test", "-trimpath", "-run", "Commit").traces["TestCommit"]
	tr.expectWellFormed(t)
	tr.expect(t, [3]string{"kind=received type=MsgApp node=c", "commit", "0 1 2"})
}

func TestUnderflowedIndex(t *testing.T) {
	edits := inNode("int64", "uint64", "n.nextIndex[peer]--", "n.nextIndex[peer] = 0", "n.log[prev].Term", "n.log[prev%(1<<64-1)].Term")
	dir := copyProgram(t, "typed", append(edits, [3]string{"wire/wire.go", "int64", "uint64"})...)

	tr := runTraced(t, dir, "go", "test", "-trimpath", "-run", "Failover").traces["TestFailover"]
	tr.expect(t, [3]string{"kind=sent type=MsgApp node=b to=c", "index", "2 1.8446744073709552e+19"})
}

func TestUnderflowedState(t *testing.T) {
	edits := inNode("int64", "uint64", "n.commitIndex = n.nextIndex[peer] - 1", "n.commitIndex--; n.nextIndex[peer] -= 3")
	dir := copyProgram(t, "typed", append(edits, [3]string{"wire/wire.go", "int64", "uint64"})...)

	const underflowed = "1.8446744073709552e+19"
	runTraced(t, dir, "go", "test", "-trimpath", "-run", "Unreliable").traces["TestUnreliable"].expect(t,
		[3]string{"kind=entry node=a", "index", underflowed}, [3]string{"kind=progress peer=c", "next", "1 2 " + underflowed})
}

func TestNegativeIndex(t *testing.T) {
	dir := copyProgram(t, "typed", inNode("n.nextIndex[peer]--", "n.nextIndex[peer] = 0", "n.log[prev].Term", "n.log[prev&^(prev>>63)].Term",
		"req.PrevLogIndex > ", "req.PrevLogIndex < 0 || req.PrevLogIndex > ")...)

	const request = "kind=sent type=MsgApp node=b to=c signed_index=-1"
	runTraced(t, dir, "go", "test", "-trimpath", "-run", "Failover").traces["TestFailover"].expect(t,
		[3]string{request, "index", "1.8446744073709552e+19"})
}

func TestNegativeState(t *testing.T) {
	dir := copyProgram(t, "typed", inNode("n.commitIndex = n.nextIndex[peer] - 1", "n.commitIndex = -2; n.nextIndex[peer] = -3")...)

	runTraced(t, dir, "go", "test", "-trimpath", "-run", "Unreliable").traces["TestUnreliable"].expect(t,
		[3]string{"kind=entry node=a", "signed_index", "-2"}, [3]string{"kind=progress signed_next=-3", "peer", "c"})
}
