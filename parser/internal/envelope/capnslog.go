package envelope

import (
	"bytes"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
)

// readCapnslog strips the level letter and the package name that follow the timestamp:
//
//	I | raft: 8e9e05c52164694d became leader at term 2
//
// Under systemd the timestamp and the level are absent, but the package may remain.
func readCapnslog(p *Reader, r *Record) bool {
	s := r.Msg
	if r.Envelope == Syslog || r.Envelope == Journald {
		if n := loggerAt(s); n > 0 && capnslogPackages[string(s[:n])] {
			r.Logger, r.Msg = s[:n], s[n+2:]
			return true
		}
	}

	if r.Time == model.NoStamp || len(s) < 8 || !ascii.HasPrefix(s[1:], " | ") {
		return false
	}

	level := model.UnknownLevel
	switch s[0] {
	case 'C':
		level = model.Fatal
	case 'E':
		level = model.Error
	case 'W':
		level = model.Warn
	case 'N', 'I':
		level = model.Info
	case 'D':
		level = model.Debug
	case 'T':
		level = model.Trace
	default:
		return false
	}

	s = s[4:]
	n := loggerAt(s)
	if n == 0 {
		return false
	}

	r.Level, r.Logger, r.Msg = level, s[:n], s[n+2:]
	return true
}

// capnslogPackages are the etcd packages whose lines are relevant to Raft.
var capnslogPackages = ascii.WordSet(`raft rafthttp etcdserver etcdserver/membership membership wal snap embed etcdmain mvcc
	backend osutil fileutil`)

// readDragonboat strips dragonboat's prefix: the first and last index, last term, commit and applied index, then shard and
// replica, then the term. Some lines have only shard and replica.
//
//	[f:1,l:10,t:3,c:9,a:9] [00001:00002] t4 became candidate
func readDragonboat(p *Reader, r *Record) bool {
	s := r.Msg
	if len(s) < 14 || s[0] != '[' || r.Self != nil {
		return false
	}

	var fields [5]Field
	n := 0
	if ascii.HasPrefix(s, "[f:") {
		end := bytes.IndexByte(s, ']')
		if end < 0 || end+2 >= len(s) || s[end+1] != ' ' {
			return false
		}

		for _, w := range bytes.Split(s[1:end], []byte(",")) {
			key, value, ok := bytes.Cut(w, []byte(":"))
			if !ok || len(value) == 0 {
				return false
			}
			name := dragonboatKeys[string(key)]
			if name != "" && n < len(fields) {
				fields[n] = Field{[]byte(name), value}
				n++
			}
		}
		s = s[end+2:]
	}

	shard, replica := ShardAt(s)
	if shard == nil {
		return false
	}

	s = bytes.TrimLeft(s[len(shard)+len(replica)+3:], " ")
	if n > 0 && ascii.HasLayout(s, "t0") {
		if _, w := ascii.ReadUint(s[1:]); 1+w == len(s) || s[1+w] == ' ' || s[1+w] == ',' {
			if n < len(fields) {
				fields[n] = Field{[]byte("term"), s[1 : 1+w]}
				n++
			}
			s = s[1+w:]
		}
	}

	r.Msg = bytes.TrimLeft(s, ", ")
	r.Fields = append(r.Fields, fields[:n]...)
	r.Self = []byte(string(shard) + ":" + string(replica))
	r.Group = bytes.TrimLeft(shard[:len(shard)-1], "0")
	r.Group = shard[len(shard)-1-len(r.Group):]
	return true
}

// dragonboatKeys maps the keys in that prefix to field names.
var dragonboatKeys = map[string]string{"l": "last", "t": "logterm", "c": "commit", "a": "applied"}

// ShardAt reads [00001:00002] at the start of s.
func ShardAt(s []byte) (shard, replica []byte) {
	if len(s) < 13 || s[0] != '[' {
		return nil, nil
	}

	_, a := ascii.ReadUint(s[1:])
	if a < 5 || 1+a >= len(s) || s[1+a] != ':' {
		return nil, nil
	}

	_, b := ascii.ReadUint(s[2+a:])
	if b < 5 || 2+a+b >= len(s) || s[2+a+b] != ']' {
		return nil, nil
	}
	return s[1 : 1+a], s[2+a : 2+a+b]
}
