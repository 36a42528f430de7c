package parser

import (
	"bytes"

	"github.com/raftdiag/raftdiag/parser/internal/ascii"
)

// readKafkaRecord takes the context before Kafka's messages, which names
// the node, and the class after it:
//
//	[RaftManager id=1] Become candidate due to fetch timeout (org.apache.kafka.raft.KafkaRaftClient)
func readKafkaRecord(p *reader, r *record) bool {
	s := r.msg
	found := false
	if s[len(s)-1] == ')' && len(r.logger) == 0 {
		if open := bytes.LastIndex(s, []byte(" (")); open > 0 && (bytes.Contains(s[open:], []byte("kafka.")) || isKafkaClass(s[open+2:])) && bytes.IndexByte(s[open+2:], ' ') < 0 {
			r.logger, s = s[open+2:len(s)-1], s[:open]
			found = true
		}
	}
	if s[0] == '[' && found { // a context that names no node
		if end := bytes.Index(s, []byte("]: ")); end > 0 && end < 120 && bytes.IndexByte(s[:end], ' ') < 0 {
			s = s[end+3:]
		}
	}
	if len(s) > 0 && s[0] == '[' && r.get("kafka") == nil {
		if end := bytes.Index(s, []byte("] ")); end > 0 && end < 120 {
			name, rest, ok := bytes.Cut(s[1:end], []byte(" "))
			for _, key := range [...]string{"id=", "nodeId="} {
				if !ok || !ascii.HasPrefix(rest, key) || len(name) == 0 || !ascii.IsLetter(name[0]) {
					continue
				}
				if _, n := ascii.ReadUint(rest[len(key):]); n > 0 {
					r.self = rest[len(key) : len(key)+n]
					r.fields = append(r.fields, field{[]byte("kafka"), name})
					s, found = bytes.TrimLeft(s[end+2:], " "), true
					break
				}
			}
		}
	}
	if found {
		r.msg = s
	}
	return found
}
