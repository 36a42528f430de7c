package analysis

import (
	"sync"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/privacy/redact"
	"github.com/raftdiag/raftdiag/report"
)

// StuckWrites keeps the stuck write of each diagnosis, for an output that is written after the logs are closed. The zero value
// is empty and ready to use.
//
// An answer is identified by its first line of proof, which stays the same when the reports on several runs are merged.
type StuckWrites struct {
	mu      sync.Mutex
	byProof map[raftdiag.Position]*report.WritePath
}

// firstProof returns the position that identifies the answer of rep, which may be nil.
func firstProof(rep *raftdiag.Report) (at raftdiag.Position, ok bool) {
	if rep == nil || rep.Answer == nil || len(rep.Answer.Proof) == 0 || rep.Answer.State == raftdiag.Fine {
		return at, false
	}
	return rep.Answer.Proof[0].Position(), true
}

// keepStuckWrite adds the stuck write of rep to q.StuckWrites, if there are both.
func (r *Logs) keepStuckWrite(q Query, rep *raftdiag.Report) {
	kept := q.StuckWrites
	at, ok := firstProof(rep)
	if kept == nil || !ok {
		return
	}

	path := r.StuckWrite(q, rep)
	if path == nil || !path.IsStuck() {
		return
	}

	kept.mu.Lock()
	defer kept.mu.Unlock()
	if kept.byProof == nil {
		kept.byProof = map[raftdiag.Position]*report.WritePath{}
	}
	kept.byProof[at] = path
}

// StuckWriteOf returns the kept write that the answer of rep is about, or nil. rep must not be redacted; the write is, if q
// has a redactor.
func (q Query) StuckWriteOf(rep *raftdiag.Report) *report.WritePath {
	kept := q.StuckWrites
	at, ok := firstProof(rep)
	if kept == nil || !ok {
		return nil
	}

	kept.mu.Lock()
	defer kept.mu.Unlock()
	if q.Redactor != nil {
		return redact.Copy(q.Redactor, kept.byProof[at])
	}
	return kept.byProof[at]
}
