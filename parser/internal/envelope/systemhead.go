package envelope

import (
	"bytes"
	"strings"

	"github.com/raftdiag/raftdiag/parser/internal/ascii"
)

// IsKnownSystem reports whether a record comes from a system with built-in rules. If no rule matches such a record, it is
// neither Ready loop output nor free-form Raft logging.
func (r *Record) IsKnownSystem() bool { return r.IsOfSystem || systemLogs[r.Envelope] }

// IsRaftServer reports whether a record certainly comes from a Raft server. Other programs use capnslog too, and all Open
// vSwitch daemons share one format.
func (r *Record) IsRaftServer() bool {
	return r.IsKnownSystem() && r.Envelope != Capnslog && r.Envelope != OVS
}

// isEtcdCaller reports whether zap's caller field is in the etcd server, excluding the files that forward the Raft library's
// messages.
func isEtcdCaller(caller []byte) bool {
	if ascii.HasPrefix(caller, "etcdserver/") {
		return !ascii.HasPrefix(caller[len("etcdserver/"):], "raft.go") && !ascii.HasPrefix(caller[len("etcdserver/"):], "zap_raft.go")
	}
	switch dir := caller[:bytes.IndexByte(caller, '/')+1]; string(dir) {
	case "mvcc/", "traceutil/", "v3rpc/", "rafthttp/", "etcdhttp/", "etcdmain/":
		return true
	}
	return false
}

// isRaftCaller reports whether the caller is in etcd's Raft transport or WAL.
func isRaftCaller(caller []byte) bool {
	return ascii.HasPrefix(caller, "rafthttp/") || ascii.HasPrefix(caller, "wal/")
}

// isConsulLogger reports whether a logger belongs to a Consul agent, excluding its Raft library.
func isConsulLogger(name []byte) bool {
	return string(name) == "agent" || ascii.HasPrefix(name, "agent.") && !bytes.Contains(name, []byte("raft"))
}

// IsConsulRaft reports whether a record comes from the Raft library in a Consul agent.
func (r *Record) IsConsulRaft() bool {
	return r.Envelope == Hclog && string(r.Logger) == "agent.server.raft"
}

// HasSystemHead reports whether s begins with a header of NATS, hclog or etcd's zap. Such lines usually come from a known
// system, so trying the rules first saves parsing them as Ready loop output.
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
		opensBracket := i > 0 && s[i+1] == '['
		return opensBracket && levelStart[s[i+2]] && ascii.IsUpper(s[i+3])
	}
	return false
}

var levelStart = [256]bool{'T': true, 'D': true, 'I': true, 'W': true, 'E': true}

// MayBeOfFile reports whether a rule's logger, if it is a Go file name, matches the record's caller. Any other logger
// matches a record that has none.
func (r *Record) MayBeOfFile(logger string) bool {
	if !strings.HasSuffix(logger, ".go") {
		return len(r.Logger) == 0
	}
	return bytes.Contains(r.Caller, ascii.Bytes(logger))
}
