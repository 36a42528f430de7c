package envelope

import (
	"bytes"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
)

// pdPackages are the packages of etcd whose lines PD passes on.
var pdPackages = [...]string{"rafthttp: [", "etcdserver: [", "etcdserver/membership: [", "wal: [", "snap: [", "embed: [", "raft: [",
	"pkg/netutil: ["}

// readPD strips the level, package and brackets with which PD before 3.0 wraps the lines of its embedded etcd.
func readPD(p *Reader, r *Record) bool {
	if r.Time == model.NoStamp {
		return false
	}

	s, level := r.Msg, r.Level
	if s[0] == '[' {
		word, rest, ok := bytes.Cut(s[1:], []byte("] "))
		if !ok || len(word) > 8 {
			return false
		}
		if level, ok = model.LevelByName(string(word)); !ok {
			return false
		}
		s = rest
	}

	for _, head := range pdPackages {
		if ascii.HasPrefix(s, head) && s[len(s)-1] == ']' {
			r.Level, r.Logger, r.Msg = level, s[:len(head)-3], bytes.TrimSpace(s[len(head):len(s)-1])
			return true
		}
	}
	return false
}
