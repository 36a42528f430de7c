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
		"{report_snapshot}", "report_snapshot",
		"{entries}", "entries", "{hard_state}", "hs", "{snapshot}", "snapshot", "{messages}", "take_messages",
		"{persisted_messages}", "take_persisted_messages", "{committed_entries}", "take_committed_entries", "{read_states}", "take_read_states",
		"{Storage.initial_state}", "Storage::initial_state", "{Storage.entries}", "Storage::entries",
		"{Storage.last_index}", "Storage::last_index", "{Storage.term}", "Storage::term", "{Storage.snapshot}", "Storage::snapshot",
		"{Config.applied}", "Config.applied", "{Config.id}", "Config.id",
		"{doc.ready}", "Processing the Ready State", "{doc.tick}", "Ticking the Raft node", "{doc.create}", "Creating a Raft node",
	),
}
