package hashicorptrace

import (
	"github.com/hashicorp/raft"

	"github.com/raftdiag/raftdiag/rafttrace/internal/sink"
)

// progress follows the commit index, for which the library has no hook, and the applied index. Barriers,
// configurations and a new leader's empty entry bypass the FSM; they count as applied once their turn has come.
type progress struct {
	commit, applied uint64
	bypassing       map[uint64]bool // indexes above applied
}

// noteStored records whether an entry will reach the FSM. It may replace an earlier entry at its index.
func (p *progress) noteStored(e *raft.Log) {
	if e.Type == raft.LogCommand {
		delete(p.bypassing, e.Index)
	} else if e.Index > p.applied {
		p.bypassing[e.Index] = true
	}
}

// noteApplied records that the FSM has all entries up to index.
func (p *progress) noteApplied(b *sink.Batch, index uint64) {
	if b != nil && index > p.applied {
		p.setApplied(b, index)
	}
}

func (p *progress) setApplied(b *sink.Batch, index uint64) *sink.Batch {
	p.applied = index
	for i := range p.bypassing {
		if i <= index {
			delete(p.bypassing, i)
		}
	}
	return b.Event("applied").Num("index", index)
}

// begin starts a batch with the progress that the node has made since the last one.
func (t *tracer) begin() *sink.Batch {
	b, r := t.log.Begin(), t.raft.Load()
	if b == nil || r == nil {
		return b
	}
	if commit := r.CommitIndex(); commit > t.commit {
		t.commit = commit
		b.Event("committed").Num("commit", commit)
	}

	passed := t.applied
	for passed < t.commit && t.bypassing[passed+1] {
		passed++
	}

	t.noteApplied(b, passed)
	return b
}
