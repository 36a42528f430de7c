package reword

import (
	"regexp"
	"strings"
	"sync"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/causes"
)

const openraft raftdiag.System = "openraft"

// terms are the names of a library's parts.
var terms = []struct{ placeholder, hashicorp, dragonboat, openraft, other string }{
	{"{transport}", "the Transport", "the transport", "RaftNetwork", "the transport"},
	{"{log}", "the LogStore", "the LogDB", "RaftLogStorage", "the log's storage"},
	{"{stable}", "the StableStore", "NodeHostDir", "RaftLogStorage::save_vote", "the storage of term and vote"},
	{"{snapshots}", "the SnapshotStore", "the snapshot directory", "RaftStateMachine", "the snapshot storage"},
	{"{apply}", "FSM.Apply", "Update", "RaftStateMachine::apply", "the state machine"},
	{"{snapshot}", "FSM.Snapshot and FSMSnapshot.Persist", "SaveSnapshot", "RaftSnapshotBuilder::build_snapshot", "the code that writes snapshots"},
	{"{restore}", "FSM.Restore", "RecoverFromSnapshot", "RaftStateMachine::install_snapshot", "the code that restores snapshots"},
	{"{bootstrap}", "BootstrapCluster", "StartReplica with initial members", "Raft::initialize", "the bootstrap function"},
	{"{add}", "AddVoter", "SyncRequestAddReplica", "add_learner and change_membership", "the call that adds a voter"},
	{"{id}", "Config.LocalID", "ReplicaID", "NodeId", "ID"},
	{"{notify}", "the send to Config.NotifyCh", "the RaftEventListener", "the task that watches Raft::metrics", "the leadership callback"},
}

func fill(text string, library raftdiag.System) string {
	for _, t := range terms {
		term := t.other
		switch library {
		case raftdiag.HashicorpRaft:
			term = t.hashicorp
		case raftdiag.Dragonboat:
			term = t.dragonboat
		case openraft:
			term = t.openraft
		}
		text = strings.ReplaceAll(text, t.placeholder, term)
	}
	return text
}

// ownLoopAdvice replaces the catalogue's advice about a Ready loop, for libraries that run their loop themselves.
var ownLoopAdvice = []struct{ causes, advice string }{
	{"no-delivery packet-loss dropped-before-send forward-lost",
		"Check {transport} for a wrong address, a size limit, a timeout or an ignored error."},
	{"step-error answer-not-sent log-mismatch",
		"Check that {transport} passes every request to the library and returns its response. Then take a stack dump of that " +
			"node, and look for a blocked call of {log} or {restore}."},
	{"progress-paused progress-uninitialised snapshot-pending progress-broken",
		"Check that {transport} returns each response or error unchanged."},
	{"leader-stalled loop-stalled ready-not-drained",
		"Take a stack dump of that node, and look for a blocked call of {log}, {apply} or {notify}."},
	{"no-tick empty-voters",
		"Check that one node calls {bootstrap} with itself as a voter, and that {log} keeps the configuration across restarts."},
	{"not-a-voter",
		"Add the node with {add} on the leader, under its {id}, and check the result."},
	{"log-lost log-regressed leader-unmatched commit-regressed",
		"Check that {log} and {snapshots} sync each write before they return, and that a restarted node opens the same files."},
	{"hardstate-unpersisted term-regressed double-vote",
		"Check that {stable} is durable, and that a restarted node opens the same files."},
	{"two-leaders",
		"Check that every node has its own {id}, that only one configuration is passed to {bootstrap}, and that {stable} is " +
			"durable."},
}

// ownLoopPhrases are pairs of a phrase in any other sentence and its replacement, the longer ones first.
var ownLoopPhrases = []string{
	" With a library, the application must send every message of Ready.", "",
	" With a library, the application must pass it to Step and send every message of Ready.", "",
	" With a library: your Ready loop must apply each committed entry once, in order.", "",
	"your Ready loop must store HardState before it sends", "{stable} must be durable",
	"your Ready loop must store entries before it sends", "{log} must be durable",
	"your storage of HardState", "{stable}",
	", or Step fails", ", or it is blocked", ", or Step failed", ", or it was blocked",
	"Propose or Step, and log the error that they return", "the library, and log its error",
	" in Ready.Messages", "", "If Ready contains none", "If there is none", "no Ready, state", "no state",
	"with every Ready", "at every change", "Ready loop", "Raft loop", "HardState", "term and vote", "ConfState", "the configuration",
	"Step returns", "Raft returns", "Step fails", "Raft fails", "to Step", "to Raft",
}

// raftRsPhrases are the same for raft-rs. A name that is also a word, or part of a message type, is matched with its context.
var raftRsPhrases = []string{
	"all of Ready.Messages, and in raft-rs also", "take_messages() and", "Ready.Messages", "Ready::messages()",
	"; in raft-rs also", ", and then", "persisted messages in raft-rs", "persisted messages",
	"on_persist in raft-rs", "on_persist_ready()", "on_persist, or Advance", "on_persist_ready(), or advance()",
	"Propose or Step", "propose() or step()", "to Step", "to step()", "'s Step", "'s step()", "of Step", "of step()",
	"and Step", "and step()", "reaches Step", "reaches step()", "Step returns", "step() returns", "Step fail", "step() fail",
	"that Tick", "that tick()", "calls Tick", "calls tick()", "and Advance", "and advance()", "then Advance", "then advance()",
	"all Advance", "all advance()", "before Advance", "before advance()",
	"PreVote and CheckQuorum", "pre_vote and check_quorum", "ApplyConfChange", "apply_conf_change()",
	"ReportSnapshot", "report_snapshot()", "ReportUnreachable", "report_unreachable()",
	"MaxInflightMsgs", "max_inflight_msgs", "MaxUncommittedEntriesSize", "max_uncommitted_size",
	", or set DisableProposalForwarding to false", "", "goroutine or task", "thread or task",
}

// ownRaftAdvice matches the catalogue's closing sentence for the author of a hand-written Raft.
var ownRaftAdvice = regexp.MustCompile(` In your own Raft, .*`)

// IsRust reports whether a system is one of the Rust libraries.
func IsRust(system raftdiag.System) bool { return system == raftdiag.RaftRs || system == openraft }

// readyLoopTerm matches the names that only etcd's raft and its ports have.
var readyLoopTerm = regexp.MustCompile(`\b(Step|HardState|Ready|ConfState|ApplyConfChange|Tick|ReportSnapshot|Progress)\b| Advance\b`)

var replacers = sync.OnceValue(func() map[raftdiag.System]*strings.Replacer {
	all := map[raftdiag.System]*strings.Replacer{raftdiag.RaftRs: strings.NewReplacer(raftRsPhrases...)}
	for _, library := range []raftdiag.System{raftdiag.HashicorpRaft, raftdiag.Dragonboat, openraft} {
		var pairs []string
		for _, row := range ownLoopAdvice {
			for name := range strings.FieldsSeq(row.causes) {
				for _, text := range listAdvice(causes.Get(name)) {
					if readyLoopTerm.MatchString(text) {
						pairs = append(pairs, text, fill(row.advice, library))
					}
				}
			}
		}
		for _, phrase := range ownLoopPhrases {
			pairs = append(pairs, fill(phrase, library))
		}
		all[library] = strings.NewReplacer(pairs...)
	}
	return all
})

func listAdvice(row *causes.Row) []string {
	list := []string{row.Remedy, row.Code}
	for _, wording := range row.At {
		list = append(list, wording.Code)
	}
	if row.AsViolation != nil {
		list = append(list, row.AsViolation.Remedy)
	}
	return list
}

// ForLibrary translates the sentences reachable from p from the terms of etcd's raft into those of library.
func ForLibrary(p any, library raftdiag.System) {
	if r := replacers()[library]; r != nil {
		All(p, r.Replace)
	}
	if IsRust(library) {
		All(p, func(text string) string { return ownRaftAdvice.ReplaceAllString(text, "") })
	}
}
