package contract

import (
	"strings"

	"github.com/raftdiag/raftdiag"
)

// libraries has each library's words for the placeholders in rules. Those of calls are named like their calltrace.Op.
var libraries = map[raftdiag.System]*strings.Replacer{
	raftdiag.RaftRs: strings.NewReplacer(
		"{RawNode}", "RawNode", "{RawNode.}", "RawNode::", "{Raft.}", "Raft::", "{Ready.}", "Ready::", "{Light.}", "LightReady::",
		"{new}", "RawNode::new", "{tick}", "tick", "{step}", "step", "{campaign}", "campaign", "{become_leader}", "become_leader",
		"{has_ready}", "has_ready", "{ready}", "ready", "{advance}", "advance", "{advance_async}", "advance_append_async",
		"{persisted}", "on_persist_ready", "{advance_apply}", "advance_apply", "{apply_conf_change}", "apply_conf_change",
		"{report_snapshot}", "report_snapshot", "{read_index}", "read_index",
		"{entries}", "entries", "{hard_state}", "hs", "{snapshot}", "snapshot", "{messages}", "take_messages",
		"{persisted_messages}", "take_persisted_messages", "{committed_entries}", "take_committed_entries", "{read_states}", "take_read_states",
		"{Storage.initial_state}", "Storage::initial_state", "{Storage.entries}", "Storage::entries",
		"{Storage.last_index}", "Storage::last_index", "{Storage.term}", "Storage::term", "{Storage.snapshot}", "Storage::snapshot",
		"{Config.applied}", "Config.applied", "{Config.id}", "Config.id",
		"{doc.ready}", "Processing the Ready State", "{doc.tick}", "Ticking the Raft node", "{doc.create}", "Creating a Raft node",
	),
	raftdiag.HashicorpRaft: strings.NewReplacer("{new}", "NewRaft"),
	raftdiag.EtcdRaft: strings.NewReplacer(
		"{RawNode}", "Node", "{RawNode.}", "Node.", "{Ready.}", "Ready.", "{new}", "StartNode or RestartNode", "{bootstrap}", "Bootstrap",
		"{tick}", "Tick", "{step}", "Step", "{step_own}", "Step", "{campaign}", "Campaign", "{has_ready}", "HasReady", "{ready}", "Ready",
		"{advance}", "Advance", "{persisted}()", "Step() with the MsgStorageAppendResp", "{persisted}", "Step",
		"{advance_apply}()", "Step() with a MsgStorageApplyResp",
		"{advance_apply}", "Step", "{apply_conf_change}", "ApplyConfChange", "{report_snapshot}", "ReportSnapshot",
		"{report_unreachable}", "ReportUnreachable", "{propose}", "Propose", "{propose_conf_change}", "ProposeConfChange",
		"{read_index}", "ReadIndex", "{transfer_leader}", "TransferLeadership",
		"{entries}()", "Entries", "{entries}", "Entries", "{hard_state}()", "HardState", "{hard_state}", "HardState",
		"{snapshot}()", "Snapshot", "{snapshot}", "Snapshot", "{persisted_messages}()", "Messages", "{persisted_messages}", "Messages",
		"{Storage.initial_state}", "Storage.InitialState", "{Storage.entries}", "Storage.Entries",
		"{Storage.last_index}", "Storage.LastIndex", "{Storage.term}", "Storage.Term", "{Storage.snapshot}", "Storage.Snapshot",
		"{Config.applied}", "Config.Applied", "{Config.id}", "Config.ID", "{doc.ready}", "Usage", "{doc.tick}", "Usage", "{doc.create}", "Usage",
	),
}

// AppliesToEtcd reports whether a trace of etcd's raft can break r. The other rules are about calls that only raft-rs has or forbids.
func (r *Rule) AppliesToEtcd() bool {
	return r != callInsideReady && r != notTaken && r != forcedLeader
}

// etcdSteps has the step and the source of the rules for which other names are not enough.
var etcdSteps = map[string][2]string{
	noAdvance.Name: {"Call Advance() once each Ready is stored, also on early returns and errors", "Node.Advance"},
	noReady.Name:   {"Keep receiving from Node.Ready() in every role. With a RawNode, check HasReady() after every call", "Usage"},
	noPersistNotice.Name: {"Deliver all Responses of a MsgStorageAppend once it is durable, also those to this node",
		"Config.AsyncStorageWrites"},
	noAdvanceApply.Name:   {"Deliver the Responses of each MsgStorageApply once its entries are applied", "Config.AsyncStorageWrites"},
	entriesNotStored.Name: {"Append Ready.Entries to Config.Storage first. If you do, check Storage.LastIndex and Storage.Term", "Usage"},
	callRefused.Name:      {callRefused.step, "Node"},
	noVoters.Name: {"Unless the node joins a cluster, pass all voters to StartNode, or return them from Storage.InitialState",
		"Usage"},
	confDiffers.Name: {"Pass the same peers in the same order to StartNode on all founding nodes, " +
		"and start a joining node with RestartNode. Put the last result of ApplyConfChange() in each snapshot", "Usage"},
	separateGroups.Name: {"If these nodes are meant to form one cluster, pass all of them to StartNode", "Usage"},
	badSnapshot.Name: {"Create a snapshot with the current ConfState before compacting the log, and again after adding a member",
		"Storage.Snapshot"},
}
