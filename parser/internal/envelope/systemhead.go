package envelope

import (
	"bytes"
	"strings"

	"github.com/raftdiag/raftdiag/parser/internal/ascii"
)

// IsKnownSystem reports whether a record is of a system with a dialect here: what no rule
// knows of it is neither a Ready loop's text nor a program's own words for Raft.
func (r *Record) IsKnownSystem() bool { return r.IsOfSystem || systemLogs[r.Envelope] }

// IsRaftServer reports whether a record is surely a Raft server's. Other programs use capnslog,
// and all of Open vSwitch has one form.
func (r *Record) IsRaftServer() bool {
	return r.IsKnownSystem() && r.Envelope != Capnslog && r.Envelope != OVS
}

// isEtcdCaller reports whether a line of code, as zap names it, is of an etcd server, and
// not where it passes on what its Raft library says.
func isEtcdCaller(caller []byte) bool {
	if ascii.HasPrefix(caller, "etcdserver/") {
		return !ascii.HasPrefix(caller[len("etcdserver/"):], "raft.go") && !ascii.HasPrefix(caller[len("etcdserver/"):], "zap_raft.go")
	}
	return ascii.HasPrefix(caller, "mvcc/") || ascii.HasPrefix(caller, "traceutil/") || ascii.HasPrefix(caller, "v3rpc/") || ascii.HasPrefix(caller, "rafthttp/") || ascii.HasPrefix(caller, "etcdhttp/") || ascii.HasPrefix(caller, "etcdmain/")
}

// isRaftCaller reports whether it is of the transport of Raft messages or of the log of entries.
func isRaftCaller(caller []byte) bool {
	return ascii.HasPrefix(caller, "rafthttp/") || ascii.HasPrefix(caller, "wal/")
}

// isConsulLogger reports whether a logger is of a Consul agent, and not its Raft library's.
func isConsulLogger(name []byte) bool {
	return string(name) == "agent" || ascii.HasPrefix(name, "agent.") && !ascii.HasSuffix(name, ".raft") && !bytes.Contains(name, []byte("raft"))
}

// IsConsulRaft reports whether a record is of the Raft library within a Consul agent.
func (r *Record) IsConsulRaft() bool {
	return r.Envelope == Hclog && string(r.Logger) == "agent.server.raft"
}

// HasSystemHead reports whether a line begins as NATS, hclog and etcd's zap write them. Such
// a line is mostly of a system, whose rules are asked first: what they know need not be
// tried as text of a Ready loop.
func HasSystemHead(s []byte) bool {
	switch c := s[0]; {
	case c == '{':
		return ascii.HasPrefix(s, `{"level":"`)
	case c == '[':
		i := 1
		for i < len(s) && ascii.IsDigit(s[i]) {
			i++
		}
		return i > 1 && ascii.HasPrefix(s[i:], "] 20")
	case c == '2' && len(s) > 48 && s[4] == '-':
		i := ascii.IndexSpace(s, 19)
		return i > 0 && s[i+1] == '[' && levelStart[s[i+2]] && s[i+3] >= 'A' && s[i+3] <= 'Z'
	}
	return false
}

var levelStart = [256]bool{'T': true, 'D': true, 'I': true, 'W': true, 'E': true}

// MayBeOfFile reports whether a rule's logger fits a record by its caller. A logger that
// is no file of Go fits any record that names none.
func (r *Record) MayBeOfFile(logger string) bool {
	if !strings.HasSuffix(logger, ".go") {
		return len(r.Logger) == 0
	}
	return bytes.Contains(r.Caller, ascii.Bytes(logger))
}
