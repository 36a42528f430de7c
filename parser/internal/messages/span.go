package messages

import (
	"bytes"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/scan"
)

// nodeOfSpan returns the node that the outermost span of Rust's tracing names at the start of s, or 0:
//
//	raft{node_id=1}: app::raft_log: Applied entry 4 to state machine for orders-7
//
// The span must stand for the node itself, since send{node_id=2} or add_node{node_id=2} names a peer.
func nodeOfSpan(s []byte) model.NodeID {
	const longestName = len("raft_server")
	open := bytes.IndexByte(s[:min(len(s), longestName+1)], '{')
	if open < 0 {
		return 0
	}

	isNode := false // in the other spans, a plain id may be the group's
	switch string(s[:open]) {
	case "node", "raft_node":
		isNode = true
	case "raft", "raft_loop", "raft_server", "replica", "server", "main":
	default:
		return 0
	}

	fields, _, isSpan := bytes.Cut(s[open+1:], []byte("}:"))
	for isSpan && len(fields) > 0 {
		var key, value []byte
		if key, value, fields = scan.CutPair(fields); len(key) == 0 {
			break
		}
		namesNode := string(key) == "node_id" || string(key) == "raft_id" || isNode && string(key) == "id"
		if n, ok := ascii.ParseUint(scan.BareValue(value)); ok && namesNode {
			return model.NodeID(n)
		}
	}
	return 0
}
