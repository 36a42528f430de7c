package rules

import (
	"bytes"

	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/envelope"
)

// nameDragonboatReplicas expands a replica number, n00002 or 2, to the form in the replica's own lines, 00001:00002. Numbers
// are unique only within a shard.
func nameDragonboatReplicas(l *line) bool {
	for _, c := range l.captures {
		if c.Name != "replica" {
			continue
		}
		if _, replica := envelope.ShardAt(c.Value); replica != nil {
			l.fill("peer", c.Value[1:len(c.Value)-1])
			continue
		}

		number := bytes.TrimPrefix(bytes.Trim(c.Value, "[]() ,"), []byte("n"))
		if _, w := ascii.ReadUint(number); w == 0 || w != len(number) || l.Record.Self == nil {
			continue
		}

		shard, _, _ := bytes.Cut(l.Record.Self, []byte(":"))
		word := append(bytes.Clone(shard), ':')
		for i := len(number); i < 5; i++ {
			word = append(word, '0')
		}
		l.fill("peer", append(word, number...))
	}

	// Put the replica ID first, since it is the more reliable identifier.
	if y := l.ev.Symptom; len(y.Peer) == 2 && len(l.Record.Self) > 0 && isShardWord(y.Peer[1]) {
		y.Peer[0], y.Peer[1] = y.Peer[1], y.Peer[0]
	}
	return true
}

func isShardWord(w string) bool {
	shard, replica := envelope.ShardAt([]byte("[" + w + "]"))
	return shard != nil && len(shard)+len(replica)+1 == len(w)
}
