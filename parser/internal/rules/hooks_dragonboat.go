package rules

import (
	"bytes"

	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/envelope"
)

// nameDragonboatReplicas makes of a replica's number, n00002 or 2, the word by which its
// own lines call it, with its shard: 00001:00002. Numbers are of one shard.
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
	// The number is the surer word.
	if y := l.ev.Symptom; len(y.Peer) == 2 && len(l.Record.Self) > 0 && len(y.Peer[1]) >= 11 && isShardWord(y.Peer[1]) {
		y.Peer[0], y.Peer[1] = y.Peer[1], y.Peer[0]
	}
	return true
}

func isShardWord(w string) bool {
	shard, replica := envelope.ShardAt([]byte("[" + w + "]"))
	return shard != nil && len(shard)+len(replica)+1 == len(w)
}
