package guess

import (
	"bytes"

	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/envelope"
	"github.com/raftdiag/raftdiag/parser/internal/template"
)

// serverMarks are texts by which a log is taken for that of a Raft server.
var serverMarks = template.NewIndex([]string{
	"raft:", "raft.", "raft_", "raft-", "raft]", "raft ", "Raft", "RAFT", "dqlite", "Dqlite", "io.atomix", "ra_server", "ratis.", "@group-", "[Follower]", "[Leader]",
	"etcdserver", "rafthttp", "etcdmain", "[etcd]", "consul: ", "consul[", "nomad: ", "nomad[", "agent.server", "JetStream", "] STREAM: ", "/jetstream/", "consensus_manager",
	"[region_id=", "region_id: ", "pd_client", "PD cluster", "tso.go:", "] cluster - ", "groups.go:", "oracle.go:", "heartbeat round", "/internal/database",
	"QuorumController", "NodeToController", "ControllerRegistration", "io.zeebe", "as voter",
	"catalog manager", "hybrid_clock.cc", "tablet_bootstrap.cc", "master_main.cc", "tablet_server_main.cc", "] CONN: ",
})

// notMarks are words that end like a mark.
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

// raftWords are words by which a line speaks of Raft, in lower case.
var raftWords = template.NewIndex([]string{"raft", "leader", "follower", "candidate", "election", "quorum", "consensus", "heartbeat", "snapshot",
	"replica", " vote", "voter", "voting", "learner", "append entries", "appendentries", "commit index", "commitindex", "lastindex", "proposal", "proposing", "msgapp", "msgvote",
	" wal ", "wal:", "fsync", "fdatasync", " peer", "membership", "conf change", "confchange"})

// leaseWords are words of Kubernetes' client for leases, in lower case.
var leaseWords = template.NewIndex([]string{"leaderelection", "leader election lost", "leader lease", "acquired lease", "acquire lease", "renew lease", "leaselock", "leader-elect", "resourcelock", "resource lock", "coordination.k8s.io", "/leases/"})

// IsAboutLease reports whether a line is about who of several controllers works.
func IsAboutLease(r *envelope.Record) bool {
	var space [8]int32
	return len(leaseWords.Find(bytes.ToLower(r.Msg[:min(len(r.Msg), 512)]), space[:0])) > 0
}

// IsAboutRaft reports whether a line speaks of Raft, by its words or its logger.
func IsAboutRaft(r *envelope.Record) bool {
	stack := bytes.Contains(r.Msg, []byte(".go:")) && bytes.Contains(r.Msg, []byte(" +0x")) ||
		bytes.Contains(r.Msg, []byte("(0x")) && bytes.HasSuffix(r.Msg, []byte(")")) || ascii.HasPrefix(r.Msg, "created by ")
	if stack {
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
