package causes

import (
	"cmp"
	"maps"
	"regexp"
	"slices"
	"strings"
	"sync"

	"github.com/raftdiag/raftdiag/internal/catalog/msgname"
	"github.com/raftdiag/raftdiag/model"
)

const openraft model.System = "openraft"

// OwnRaft stands for a Raft of which only the paper's rules are known: a hand-written one, or a library that is not identified.
const OwnRaft model.System = "own"

// IsRust reports whether a system is one of the Rust libraries.
func IsRust(system model.System) bool { return system == model.RaftRs || system == openraft }

// RunsOwnLoop reports whether a library sends, stores and ticks by itself, so that its users have no Ready loop to check.
func RunsOwnLoop(library model.System) bool {
	return library == model.HashicorpRaft || library == model.Dragonboat || library == openraft || library == OwnRaft
}

// etcdTerms are the placeholders that are spelled as in etcd's raft. An empty column keeps that spelling.
var etcdTerms = []struct{ placeholder, raftRs, ownLoop string }{
	{"{Step}", "step()", "Raft"},
	{"{Propose}", "propose()", ""},
	{"{Tick}", "tick()", ""},
	{"{Advance}", "advance()", ""},
	{"{Ready loop}", "", "Raft loop"},
	{"{Ready.Messages}", "Ready::messages()", "the library"},
	{"{HardState}", "", "term and vote"},
	{"{ConfState}", "", "the configuration"},
	{"{PreVote}", "pre_vote", ""},
	{"{CheckQuorum}", "check_quorum", ""},
	{"{ApplyConfChange}", "apply_conf_change()", ""},
	{"{ReportSnapshot}", "report_snapshot()", ""},
	{"{ReportUnreachable}", "report_unreachable()", ""},
	{"{MaxInflightMsgs}", "max_inflight_msgs", ""},
	{"{MaxUncommittedEntriesSize}", "max_uncommitted_size", ""},
	{"{goroutine}", "thread", ""},
}

// parts are the placeholders for what a program supplies to, or calls in, a library that runs its own loop.
var parts = []struct{ placeholder, hashicorp, dragonboat, openraft, other string }{
	{"{transport}", "the Transport", "the transport", "RaftNetwork", "the transport"},
	{"{log}", "the LogStore", "the LogDB", "RaftLogStorage", "the log's storage"},
	{"{stable}", "the StableStore", "NodeHostDir", "RaftLogStorage::save_vote", "the storage of term and vote"},
	{"{snapshots}", "the SnapshotStore", "the snapshot directory", "RaftStateMachine", "the snapshot storage"},
	{"{apply}", "FSM.Apply", "Update", "RaftStateMachine::apply", "the state machine"},
	{"{snapshot}", "FSM.Snapshot and FSMSnapshot.Persist", "SaveSnapshot", "RaftSnapshotBuilder::build_snapshot",
		"the code that writes snapshots"},
	{"{restore}", "FSM.Restore", "RecoverFromSnapshot", "RaftStateMachine::install_snapshot", "the code that restores snapshots"},
	{"{bootstrap}", "BootstrapCluster", "StartReplica with initial members", "Raft::initialize", "the bootstrap function"},
	{"{add}", "AddVoter", "SyncRequestAddReplica", "add_learner and change_membership", "the call that adds a voter"},
	{"{id}", "Config.LocalID", "ReplicaID", "NodeId", "ID"},
	{"{notify}", "the send to Config.NotifyCh", "the RaftEventListener", "the task that watches Raft::metrics", "the leadership callback"},
}

var (
	// messageType matches the placeholder for a type of message, such as {MsgApp}.
	messageType = regexp.MustCompile(`\{Msg\w+\}`)

	// libraryPart matches the part of a rule that is only for the users of a library.
	libraryPart = regexp.MustCompile(`\[\[(.*)\]\]`)
)

// Fill fills in the placeholders for the terms and the messages of a library, which may be unknown. It leaves those of phrase.Values.
func Fill(text string, library model.System) string {
	if !strings.Contains(text, "{") {
		return text
	}

	names := msgname.Names{Library: library, IsHandWritten: library == OwnRaft}
	text = messageType.ReplaceAllStringFunc(text, func(placeholder string) string {
		if t, ok := model.MessageTypeByName(strings.Trim(placeholder, "{}")); ok {
			return names.Of(t)
		}
		return placeholder
	})

	for _, t := range etcdTerms {
		term := strings.Trim(t.placeholder, "{}")
		if library == model.RaftRs {
			term = cmp.Or(t.raftRs, term)
		} else if RunsOwnLoop(library) {
			term = cmp.Or(t.ownLoop, term)
		}
		text = strings.ReplaceAll(text, t.placeholder, term)
	}

	for _, t := range parts {
		term := t.other
		switch library {
		case model.HashicorpRaft:
			term = t.hashicorp
		case model.Dragonboat:
			term = t.dragonboat
		case openraft:
			term = t.openraft
		}
		text = strings.ReplaceAll(text, t.placeholder, term)
	}
	return text
}

// For is [Get] in the words of a library.
func For(name string, library model.System) *Row {
	key := [2]string{name, string(library)}
	if row, ok := worded.Load(key); ok {
		return row.(*Row)
	}

	i := slices.IndexFunc(templates, func(r Row) bool { return r.Name == name })
	if i < 0 {
		return &Row{}
	}
	row := new(templates[i].wordFor(library))
	worded.Store(key, row)
	return row
}

// worded caches the results of [For], which each incident asks for several times.
var worded sync.Map

// Rows are the rows of causes.yaml in its order, worded for an unknown library. Callers must not change them.
var Rows = func() []Row {
	rows := make([]Row, len(templates))
	for i, r := range templates {
		rows[i] = r.wordFor(model.UnknownSystem)
	}
	return rows
}()

// over returns v with the texts that it lacks taken from other.
func (v Variant) over(other Variant) Variant {
	v.Says, v.Ask, v.Rule = cmp.Or(v.Says, other.Says), cmp.Or(v.Ask, other.Ask), cmp.Or(v.Rule, other.Rule)
	v.Remedy, v.Code = cmp.Or(v.Remedy, other.Remedy), cmp.Or(v.Code, other.Code)
	v.Observed.Check = cmp.Or(v.Observed.Check, other.Observed.Check)
	if v.CodeAt == nil {
		v.CodeAt = other.CodeAt
	}
	if v.Observed.Possible == nil {
		v.Observed.Possible = other.Observed.Possible
	}
	return v
}

func (r Row) wordFor(library model.System) Row {
	var own, rust Variant
	if RunsOwnLoop(library) {
		own = r.OwnLoop
	}
	if IsRust(library) {
		rust = r.Rust
	}
	if library == OwnRaft {
		own = r.OwnRaft.over(own)
	}

	if library.IsLibrary() {
		r.Code = cmp.Or(r.LibraryCode, r.Code)
	}

	pick := func(texts ...string) string { return Fill(cmp.Or(texts...), library) }
	r.Title, r.Says, r.Ask = pick(r.Title), pick(own.Says, rust.Says, r.Says), pick(own.Ask, rust.Ask, r.Ask)
	r.Remedy, r.Code = pick(own.Remedy, rust.Remedy, r.Remedy), pick(own.Code, rust.Code, r.Code)
	r.Needs, r.At = slices.Clone(r.Needs), maps.Clone(r.At)

	forLibrary := "$1"
	if library == OwnRaft {
		forLibrary = ""
	}
	r.Rule = pick(libraryPart.ReplaceAllString(cmp.Or(own.Rule, rust.Rule, r.Rule), forLibrary))

	for i, need := range r.Needs {
		r.Needs[i] = pick(need)
	}

	for point, w := range r.At {
		r.At[point] = Wording{Says: pick(w.Says), Code: pick(own.CodeAt[point], rust.CodeAt[point], w.Code)}
	}

	possible := r.Observed.Possible
	if own.Observed.Possible != nil {
		possible = own.Observed.Possible
	}
	r.Observed.Possible = nil
	for _, text := range possible {
		r.Observed.Possible = append(r.Observed.Possible, pick(text))
	}
	r.Observed.Check = pick(own.Observed.Check, r.Observed.Check)
	return r
}
