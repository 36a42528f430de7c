package guess

import (
	"bytes"

	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/envelope"
	"github.com/raftdiag/raftdiag/parser/internal/template"
)

// serverMarks are substrings that identify the log of a Raft server.
var serverMarks = template.NewIndex([]string{"raft:", "raft.", "raft_", "raft-", "raft]", "raft ", "Raft", "RAFT", "dqlite",
	"Dqlite", "io.atomix", "ra_server", "ratis.", "@group-", "[Follower]", "[Leader]", "etcdserver", "rafthttp", "etcdmain", "[etcd]",
	"consul: ", "consul[", "nomad: ", "nomad[", "agent.server", "JetStream", "] STREAM: ", "/jetstream/", "consensus_manager",
	"[region_id=", "region_id: ", "pd_client", "PD cluster", "tso.go:", "] cluster - ", "groups.go:", "oracle.go:", "heartbeat round",
	"/internal/database", "QuorumController", "NodeToController", "ControllerRegistration", "io.zeebe", "as voter", "catalog manager",
	"hybrid_clock.cc", "tablet_bootstrap.cc", "master_main.cc", "tablet_server_main.cc", "] CONN: "})

// notMarks are unrelated words that end in "raft".
var notMarks = []string{"craft", "draft ", "draft_", "draft-", "draft:", "graft"}

// IsServerText reports whether a text is from the log of a Raft server.
func (p *Reader) IsServerText(text []byte) bool {
	for _, word := range notMarks {
		if bytes.Contains(text, []byte(word)) {
			text = bytes.ReplaceAll(text, []byte(word), nil)
		}
	}
	p.found = serverMarks.Find(text, p.found[:0])
	return len(p.found) > 0
}

// raftWords are the lower-case keywords of lines about Raft.
var raftWords = template.NewIndex([]string{"raft", "leader", "follower", "candidate", "election", "quorum", "consensus", "heartbeat",
	"snapshot", "replica", " vote", "voter", "voting", "learner", "append entries", "appendentries", "commit index", "commitindex",
	"lastindex", "proposal", "proposing", "msgapp", "msgvote", " wal ", "wal:", "fsync", "fdatasync", " peer", "membership",
	"conf change", "confchange"})

// leaseWords are the lower-case keywords of Kubernetes' leader election client.
var leaseWords = template.NewIndex([]string{"leaderelection", "leader election lost", "leader lease", "acquired lease",
	"acquire lease", "renew lease", "leaselock", "leader-elect", "resourcelock", "resource lock", "coordination.k8s.io", "/leases/"})

// IsAboutLease reports whether a line is about lease-based leader election among Kubernetes controllers.
func IsAboutLease(r *envelope.Record) bool {
	var space [8]int32
	return len(leaseWords.Find(bytes.ToLower(r.Msg[:min(len(r.Msg), 512)]), space[:0])) > 0
}

// isGoStackFrame reports whether msg is a source location, a call or a "created by" line of a Go stack trace.
func isGoStackFrame(msg []byte) bool {
	isLocation := bytes.Contains(msg, []byte(".go:")) && bytes.Contains(msg, []byte(" +0x"))
	isCall := ascii.HasSuffix(msg, ")") && bytes.Contains(msg, []byte("(0x"))
	return isLocation || isCall || ascii.HasPrefix(msg, "created by ")
}

// IsAboutRaft reports whether the message has a Raft keyword, or the logger's name contains "raft".
func IsAboutRaft(r *envelope.Record) bool {
	if isGoStackFrame(r.Msg) {
		return false
	}
	if bytes.Contains(r.Logger, []byte("raft")) {
		return true
	}
	var space [8]int32
	return len(raftWords.Find(bytes.ToLower(r.Msg[:min(len(r.Msg), 512)]), space[:0])) > 0
}

// MayBeAboutRaft reports whether a line has, anywhere, a word that IsAboutRaft or IsAboutLease looks for.
func (p *Reader) MayBeAboutRaft(line []byte) bool {
	p.lowered = ascii.AppendLower(p.lowered[:0], line)
	p.found = leaseWords.Find(p.lowered, raftWords.Find(p.lowered, p.found[:0]))
	return len(p.found) > 0
}
