package libtrace

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
)

var etcd = &library{
	name: "etcd",
	paths: []string{"go.etcd.io/raft/v3", "go.etcd.io/etcd/raft/v3", "go.etcd.io/etcd/v3/raft",
		"go.etcd.io/etcd/raft", "github.com/coreos/etcd/raft"},
	adapter: "github.com/raftdiag/raftdiag/rafttrace/etcdtrace", // of older releases; hooks beside it would record each call twice
	hook: func(s *source) {
		chooseEtcdHooks(s)
		s.addField("raft", "raftdiag *raftdiagTracer")
		s.rename("newRaft", "raftdiagNewRaft")
		hookRawNode(s)
		hookNode(s)
	},
}

// chooseEtcdHooks adapts the hooks, which are written for v3.7, to the version of s.
func chooseEtcdHooks(s *source) {
	s.include("etcd.go", "etcd_node.go", "etcd_rawnode.go", "etcd_encode.go", "etcd_checkpoint.go")
	s.include("etcd_follow.go", "etcd_follow_key.go", "etcd_follow_probe.go", "etcd_follow_ref.go", "etcd_follow_write.go")

	// The first pair that matches wins, so the oldest versions come first.
	var oldNew []string
	if s.has("raft.learnerPrs") { // before v3.4
		s.include("etcd_v33.go")
		oldNew = append(oldNew,
			"r.trk.Progress", "raftdiagProgress(r)",
			"r.trk.ConfState()", "raftdiagConfState(r)",
			"cs.GetVoters()", "cs.Nodes",
			"cs.GetVotersOutgoing()", "nil")
	}
	if !s.has("raft.trk") { // before v3.6
		oldNew = append(oldNew, "r.trk.", "r.prs.")
	}
	if !s.has("Config.AsyncStorageWrites") {
		oldNew = append(oldNew,
			"c.AsyncStorageWrites", "false",
			"m.GetResponses()", "[]pb.Message(nil)",
			"nextUnstableEnts", "unstableEntries")
	}
	if path := s.importPath("raft.go", "pb"); path != "" { // go.etcd.io/etcd v3.3 imports it from github.com/coreos
		oldNew = append(oldNew, `"go.etcd.io/raft/v3/raftpb"`, path)
	}

	hasPointers := s.contains("Step(m *pb.Message)")
	s.hooks.Adapt = func(text string) string {
		return adaptMessages(strings.NewReplacer(oldNew...).Replace(text), hasPointers)
	}
}

var (
	getter         = regexp.MustCompile(`\.Get([A-Z]\w*)\(\)`)
	messagePointer = regexp.MustCompile(`\*(pb\.(Message|Entry|ConfState))\b`)
	loadOf         = regexp.MustCompile(`raftdiagLoad\w+\(([\w.]+)\)`)
	addressOf      = regexp.MustCompile(`raftdiagAddress\((\w+)\)`) // stands for a pointer to a message or an entry
)

// adaptMessages covers the versions before v3.7, whose messages are values without getters.
func adaptMessages(text string, hasPointers bool) string {
	if hasPointers {
		return addressOf.ReplaceAllString(text, "$1")
	}

	text = getter.ReplaceAllString(text, ".$1")
	text = loadOf.ReplaceAllString(text, "$1")
	text = messagePointer.ReplaceAllString(text, "$1")
	return addressOf.ReplaceAllString(text, "&$1")
}

// hookRawNode traces each method on its caller's goroutine. The error gets a name, so that the deferred call can read it:
//
//	func (rn *RawNode) Campaign() error {
//
// becomes, on one line,
//
//	func (rn *RawNode) Campaign() (raftdiagError error) {
//		if t := rn.raft.raftdiag; t.isRaw() { t.begin("campaign"); t.call.at = raftdiagCaller(); defer t.leave(&raftdiagError) };
func hookRawNode(s *source) {
	hook := func(method, begin string, canFail bool) {
		result := "nil"
		if canFail {
			s.replace("RawNode."+method, `\A(.*\)) error`, "$1 (raftdiagError error)")
			result = "&raftdiagError"
		}

		const code = "if t := $r.raft.raftdiag; t.isRaw() { t.%s; t.call.at = raftdiagCaller(); defer t.leave(%s) };"
		s.prepend("RawNode."+method, fmt.Sprintf(code, begin, result))
	}

	hook("Tick", `begin("tick")`, false)
	hook("Campaign", `begin("campaign")`, true)
	hook("Propose", `begin("propose")`, true)
	hook("ProposeConfChange", `begin("propose_conf_change")`, true)
	hook("ApplyConfChange", `begin("apply_conf_change")`, false)
	hook("Step", `beginStep($1)`, true)
	s.nameParameter("RawNode.Advance", "raftdiagAdvanced")
	hook("Advance", `beginRawAdvance(&$1)`, false)
	hook("ReadIndex", `begin("read_index")`, false)
	hook("TransferLeader", `beginReport("transfer_leader", $1, false)`, false)
	hook("ReportUnreachable", `beginReport("report_unreachable", $1, false)`, false)
	hook("ReportSnapshot", `beginReport("report_snapshot", $1, $2 == SnapshotFailure)`, false)
	if s.has("RawNode.TickQuiesced") {
		hook("TickQuiesced", `begin("tick")`, false)
	}

	if s.has("RawNode.Bootstrap") {
		hook("Bootstrap", `begin("bootstrap")`, true)
	} else { // before v3.4, the constructors append the first members themselves
		s.replace("NewRawNode", `return rn, nil`, "r.raftdiag.bootstrapped(); $0")
		s.replace("StartNode", `n := newNode`, "r.raftdiag.bootstrapped(); $0")
	}

	s.rename("RawNode.Ready", "raftdiagReady")
}

// hookNode traces a Node on its own goroutine, which has the state. Its methods only note their callers.
// Each hook runs only if the node has a tracer t:
//
//	func (n *node) Tick() {  =>  func (n *node) Tick() { t.noteCaller("tick");
//	for {                    =>  for { t.end();
//	select {                 =>  if readyc != nil { t.offer(&rd) }; select {
//	case <-n.tickc:          =>  case <-n.tickc: t.beginTick();
func hookNode(s *source) {
	s.addField("node", "raftdiag *raftdiagTracer")

	// The constructors reach the raft in a different way in each version.
	raft := "r"
	if s.has("node.rn") {
		raft = "n.rn.raft"
	} else if s.contains("go n.run(rn)") {
		raft = "rn.raft"
	}

	for _, name := range []string{"StartNode", "RestartNode"} {
		s.replace(name, `go n\.run\(`, "n.raftdiag = "+raft+".raftdiag.startNode(); $0")
	}

	for _, method := range slices.Sorted(maps.Keys(nodeOps)) {
		s.prepend("node."+method, ifTraced(fmt.Sprintf("t.noteCaller(%q)", nodeOps[method])))
	}
	s.prepend("node.Step", ifTraced("t.noteCaller(t.opOf($2))"))

	hookNodeLoop(s)
}

// nodeOps has the operation in a trace for each method of a Node, apart from Step.
var nodeOps = map[string]string{
	"Tick":               "tick",
	"Campaign":           "campaign",
	"Propose":            "propose",
	"Ready":              "ready",
	"Advance":            "advance",
	"ApplyConfChange":    "apply_conf_change",
	"ReadIndex":          "read_index",
	"TransferLeadership": "transfer_leader",
	"ReportUnreachable":  "report_unreachable",
	"ReportSnapshot":     "report_snapshot",
	"Stop":               "drop",
}

func ifTraced(code string) string { return " if t := n.raftdiag; t != nil { " + code + " };" }

// hookNodeLoop begins a call in each case of the loop's select, and ends it at the top of the loop.
func hookNodeLoop(s *source) {
	after := func(pattern, code string) { s.replace("node.run", pattern, "${0}"+ifTraced(code)) }

	s.prepend("node.run", ifTraced("defer t.leave(nil)"))
	after(`(?m)^\tfor \{`, "t.end()")
	s.replace("node.run", `(?m)^\t\tselect \{`, ifTraced("if readyc != nil { t.offer(&rd) }")+"$0")

	if s.has("msgWithResult") {
		after(`case pm := <-propc:`, "t.beginStep(pm.m)")
		s.replace("node.run", `if pm\.result != nil`, ifTraced("t.call.err = err")+"$0")
	} else {
		after(`case m := <-propc:`, "t.beginStep(m)")
	}

	after(`case m := <-n\.recvc:`, "t.beginStep(m)")
	after(`case cc := <-n\.confc:`, `t.begin("apply_conf_change")`)
	after(`case <-n\.tickc:`, "t.beginTick()")
	after(`case readyc <- rd:`, "t.beginReady()")
	after(`case <-advancec:`, "t.beginAdvance()")
	after(`case <-n\.stop:`, "t.drop()")
}
