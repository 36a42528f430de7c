package envelope

import (
	"bytes"

	"github.com/raftdiag/raftdiag/parser/internal/ascii"
)

// readKafkaRecord strips the leading context, which identifies the node, and the trailing class name:
//
//	[RaftManager id=1] Become candidate due to fetch timeout (org.apache.kafka.raft.KafkaRaftClient)
func readKafkaRecord(p *Reader, r *Record) bool {
	s := r.Msg
	found := false
	if s[len(s)-1] == ')' && len(r.Logger) == 0 {
		if open := bytes.LastIndex(s, []byte(" (")); open > 0 && isKafkaLogger(s[open+2:]) {
			r.Logger, s = s[open+2:len(s)-1], s[:open]
			found = true
		}
	}

	if s[0] == '[' && found { // a context that names no node
		if end := bytes.Index(s, []byte("]: ")); end > 0 && end < 120 && bytes.IndexByte(s[:end], ' ') < 0 {
			s = s[end+3:]
		}
	}

	if len(s) > 0 && s[0] == '[' && r.Get("kafka") == nil {
		if end := bytes.Index(s, []byte("] ")); end > 0 && end < 120 {
			name, rest, ok := bytes.Cut(s[1:end], []byte(" "))
			for _, key := range [...]string{"id=", "nodeId="} {
				if !ok || !ascii.HasPrefix(rest, key) || !ascii.IsLetter(ascii.At(name, 0)) {
					continue
				}
				if _, n := ascii.ReadUint(rest[len(key):]); n > 0 {
					r.Self = rest[len(key) : len(key)+n]
					r.Fields = append(r.Fields, Field{[]byte("kafka"), name})
					s, found = bytes.TrimLeft(s[end+2:], " "), true
					break
				}
			}
		}
	}

	if found {
		r.Msg = s
	}
	return found
}

func isKafkaLogger(s []byte) bool {
	return (bytes.Contains(s, []byte("kafka.")) || IsKafkaClass(s)) && !hasSpace(s)
}

// IsKafkaClass reports whether a logger is a class of Kafka's server or of its libraries.
func IsKafkaClass(logger []byte) bool {
	return ascii.HasAnyPrefix(logger, "kafka.", "org.apache.kafka.", "org.apache.zookeeper.")
}
