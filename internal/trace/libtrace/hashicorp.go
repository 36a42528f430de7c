package libtrace

import "strings"

var hashicorp = &library{
	name:    "hashicorp",
	paths:   []string{"github.com/hashicorp/raft"},
	adapter: "github.com/raftdiag/raftdiag/rafttrace/hashicorptrace",
	hook:    hookHashicorp,
}

// hookHashicorp redirects the library's calls of the transport, the stores and the FSM. Unlike the adapter's wrappers, that
// keeps their types and needs no goroutine.
//
//	func NewRaft(conf, ...)    =>  func raftdiagNewRaft(tracer, conf, ...)
//	r.logs.StoreLogs(logs)     =>  r.raftdiagStoreLogs(logs)
//	r.trans.RequestVote(...)   =>  r.raftdiagRequestVote(...)
//	rpc.Respond(resp, err)     =>  r.raftdiag.respond(rpc, resp, err)
//	r.setCommitIndex(i)        =>  r.raftdiag.commit(i); r.setCommitIndex(i)
func hookHashicorp(s *source) {
	s.include("hashicorp.go", "hashicorp_callbacks.go", "hashicorp_checkpoint.go", "hashicorp_transport.go", "hashicorp_gen.go")
	s.addField("Raft", "raftdiag *raftdiagTracer")

	hookHashicorpMembers(s)
	hookHashicorpState(s)
	hookHashicorpTransport(s)
	hookHashicorpStorage(s)
	hookHashicorpVersion(s)
}

// hookHashicorpMembers covers the start of a node, the bootstrap and the changes of members.
func hookHashicorpMembers(s *source) {
	s.replace("NewRaft", `^func NewRaft\(`, "func raftdiagNewRaft(tracer *raftdiagTracer, ")
	s.replace("NewRaft", `r\.setLastLog\(.*\)`, "${0}; r.raftdiagCreated(tracer)")
	s.replace("NewRaft", `trans\.SetHeartbeatHandler\(`, "r.raftdiagStarted(); ${0}")
	s.replace("NewRaft", `r\.logs\.GetLog\(`, "r.raftdiagGetLog(")

	s.prepend("BootstrapCluster", "raftdiagNoteBootstrap($2, raftdiagCaller());")
	s.prepend("Raft.BootstrapCluster", `$r.raftdiag.call(raftdiagCaller(), "bootstrap", raftdiagServers($1));`)
	s.replace("Raft.liveBootstrap", `r\.setLastLog\(.*\)`, `${0}; r.raftdiag.note("bootstrapped", nil)`)
	s.prepend("Raft.requestConfigChange", "$r.raftdiag.changeMember(raftdiagCaller(), $1);")
	s.replace("Raft.appendConfigurationEntry", `future\.respond\(err\)`, "r.raftdiag.refuseChange(future.req, err); ${0}")
	s.replaceInMethods("Raft", `r\.configurations\.latestIndex = [\w.]+`, "${0}; r.raftdiagConfigured()")
}

func hookHashicorpState(s *source) {
	s.prepend("Raft.setState", "$r.raftdiag.role($1);")
	s.replace("Raft.setCurrentTerm", `r\.raftState\.setCurrentTerm\((\w+)\)`, `r.raftdiag.term(${1}); ${0}`)
	s.replaceInMethods("Raft", `r\.setCommitIndex\((\w+)\)`, `r.raftdiag.commit(${1}); ${0}`)
	s.replace("Raft.runFollower", `r\.setLeader\(""`, `r.raftdiag.note("leaderless", nil); ${0}`)
	s.replace("Raft.runLeader", `notify != nil \{`, "${0} r.raftdiag.notifying();")
	s.replace("Raft.runLeader", `case notify <- \w+:`, "${0} r.raftdiag.notified();")
}

func hookHashicorpTransport(s *source) {
	s.prepend("Raft.processRPC", "$r.raftdiag.received($1.Command);")
	s.prepend("Raft.processHeartbeat", "$r.raftdiag.received($1.Command);")
	s.replaceInMethods("Raft", `rpc\.Respond\(`, "r.raftdiag.respond(rpc, ")
	s.replaceInMethods("Raft", `r\.trans\.(AppendEntries|RequestVote|InstallSnapshot|TimeoutNow)\(`, "r.raftdiag${1}(")
	s.replace("Raft.pipelineReplicate", `r\.trans\.AppendEntriesPipeline\(`, "r.raftdiagPipeline(")
	s.replace("Raft.pipelineDecode", `ready\.Request\(\), ready\.Response\(\)`, "${0}; raftdiagPiped(p, ready)")
}

// hookHashicorpStorage covers the stores and the FSM.
func hookHashicorpStorage(s *source) {
	s.prepend("Raft.run", "$r.raftdiag.claim(raftdiagStoring);")
	s.prepend("Raft.runFSM", "$r.raftdiag.claim(raftdiagApplying);")
	s.prepend("Raft.processLogs", "defer $r.raftdiag.dispatched($1);")
	s.replaceInMethods("Raft", `&commitTuple\{l,`, "&commitTuple{r.raftdiag.queue(l),")

	s.replaceInMethods("Raft", `r\.logs\.(StoreLogs|GetLog|DeleteRange)\(`, "r.raftdiag${1}(")
	s.replaceInMethods("Raft", `r\.stable\.(Set|SetUint64)\(`, "r.raftdiag${1}(")

	s.replaceInMethods("Raft", `r\.snapshots\.(Create|Open)\(`, "r.raftdiag${1}(")
	s.replace("Raft.sendLatestSnapshot", `r\.snapshots\.List\(`, "r.raftdiagList(")
	s.replaceInMethods("Raft", `sink\.Close\(\)`, "r.raftdiagClose(sink)")
	s.replace("Raft.takeSnapshot", `snapReq\.snapshot\.Persist\(`, "r.raftdiagPersist(snapReq, ")

	s.replace("Raft.runFSM", `r\.fsm\.(Apply|Snapshot)\(`, "r.raftdiag${1}(")

	// Later versions pass the FSM to a function that restores it.
	const restore = `r\.fsm(\.Restore\(|, source)`
	s.replace("Raft.runFSM", restore, "r.raftdiagRestorer(meta)${1}")
	if s.has("Raft.tryRestoreSingleSnapshot") {
		s.replace("Raft.tryRestoreSingleSnapshot", restore, "r.raftdiagRestorer(snapshot)${1}")
	} else {
		s.replace("Raft.restoreSnapshot", restore, "r.raftdiagRestorer(snapshot)${1}")
	}
}

// hookHashicorpVersion covers what was added after v1.1.0.
func hookHashicorpVersion(s *source) {
	if s.has("BatchingFSM") {
		s.replace("Raft.runFSM", `(batchingFSM\.ApplyBatch)\(`, "r.raftdiagApplyBatch(${1}, ")
	}

	if s.has("RequestPreVoteRequest") {
		s.replaceInMethods("Raft", `(\w+\.RequestPreVote)\(`, "r.raftdiagRequestPreVote(${1}, ")
	} else {
		s.include("hashicorp_v16.go")
	}

	var oldNew []string
	if !s.has("RPCHeader.ID") {
		oldNew = append(oldNew, "return h.ID, true", "return nil, false")
	}
	if !s.has("Config.skipStartup") {
		oldNew = append(oldNew, "c.skipStartup", "false")
	}
	s.hooks.Adapt = strings.NewReplacer(oldNew...).Replace
}
