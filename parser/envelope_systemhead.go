package parser

import "bytes"

// firstSay are the dialects of systems whose lines the reader of a Ready loop's text does
// not know. It reads some of etcd's library better.
var firstSay = func() (is [numDialects]bool) {
	for d := range is {
		is[d] = true
	}
	is[readyloop], is[ownEvents], is[anyDialect], is[ownRaft], is[etcdRaft], is[describe] = false, false, false, false, false, false
	return is
}()

// answersFirst reports whether what a dialect makes of the line s stands without asking others.
func answersFirst(d dialect, s []byte) bool { return firstSay[d] && (s[0] != '{' || d == etcdServer) }

// ofSystem reports whether a record is of a system with a dialect here: what no rule
// knows of it is neither a Ready loop's text nor a program's own words for Raft.
func (r *record) ofSystem() bool { return r.system || systemLogs[r.env] }

// ofServer reports whether a record is surely a Raft server's. Other programs use capnslog,
// and all of Open vSwitch has one form.
func (r *record) ofServer() bool { return r.ofSystem() && r.env != capnslog && r.env != ovsLog }

// etcdCaller reports whether a line of code, as zap names it, is of an etcd server, and
// not where it hands on what its Raft library says.
func etcdCaller(caller []byte) bool {
	if has(caller, "etcdserver/") {
		return !has(caller[len("etcdserver/"):], "raft.go") && !has(caller[len("etcdserver/"):], "zap_raft.go")
	}
	return has(caller, "mvcc/") || has(caller, "traceutil/") || has(caller, "v3rpc/") || has(caller, "rafthttp/") || has(caller, "etcdhttp/") || has(caller, "etcdmain/")
}

// raftCaller reports whether it is of the transport of Raft messages or of the log of entries.
func raftCaller(caller []byte) bool { return has(caller, "rafthttp/") || has(caller, "wal/") }

// consulLogger reports whether a logger is of a Consul agent, and not its Raft library's.
func consulLogger(name []byte) bool {
	return string(name) == "agent" || has(name, "agent.") && !hasEnd(name, ".raft") && !bytes.Contains(name, []byte("raft"))
}

// ofConsulRaft reports whether a record is of the Raft library within a Consul agent.
func (r *record) ofConsulRaft() bool {
	return r.env == hclog && string(r.logger) == "agent.server.raft"
}

// systemHead reports whether a line begins as NATS, hclog and etcd's zap write them. Such
// a line is mostly of a system, whose rules are asked first: what they know need not be
// tried as text of a Ready loop.
func systemHead(s []byte) bool {
	switch c := s[0]; {
	case c == '{':
		return has(s, `{"level":"`)
	case c == '[':
		i := 1
		for i < len(s) && digit(s[i]) {
			i++
		}
		return i > 1 && has(s[i:], "] 20")
	case c == '2' && len(s) > 48 && s[4] == '-':
		i := spaceIn(s, 19)
		return i > 0 && s[i+1] == '[' && levelStart[s[i+2]] && s[i+3] >= 'A' && s[i+3] <= 'Z'
	}
	return false
}

var levelStart = [256]bool{'T': true, 'D': true, 'I': true, 'W': true, 'E': true}
