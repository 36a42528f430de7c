package analysis

import (
	"sync"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report"
	"github.com/raftdiag/raftdiag/report/chart"
	"github.com/raftdiag/raftdiag/report/redact"
)

// StuckWrites keeps the stuck write and the scenes of each diagnosis, for an output that is written after the logs are closed. The
// zero value is empty and ready to use.
//
// An answer is identified by its first line of proof, which stays the same when the reports on several runs are merged.
type StuckWrites struct {
	mu      sync.Mutex
	byProof map[model.Position]*drawings
}

// drawings are those of one answer. The fields are exported for the redactor.
type drawings struct {
	Write  *chart.Entry
	Scenes []model.Scene
}

// firstProof returns the position that identifies the answer of rep, which may be nil.
func firstProof(rep *model.Report) (at model.Position, ok bool) {
	if rep == nil || rep.Answer == nil || len(rep.Answer.Proof) == 0 || rep.Answer.State == model.Fine {
		return at, false
	}
	return rep.Answer.Proof[0].Position(), true
}

// keepStuckWrite adds the drawings of rep to q.StuckWrites, if there are both.
func (r *Logs) keepStuckWrite(q Query, rep *model.Report) {
	kept := q.StuckWrites
	at, ok := firstProof(rep)
	if kept == nil || !ok {
		return
	}

	d := &drawings{Scenes: r.Scenes(rep, r.WithRecordedTest(q).options())}
	if path := r.StuckWrite(q, rep); path.IsStuck() {
		d.Write = path
	}

	kept.mu.Lock()
	defer kept.mu.Unlock()
	if kept.byProof == nil {
		kept.byProof = map[model.Position]*drawings{}
	}
	kept.byProof[at] = d
}

// AddDrawings gives o what is kept for the answer of rep. rep must not be redacted; the drawings are, if q has a redactor.
func (q Query) AddDrawings(o *report.Options, rep *model.Report) {
	kept := q.StuckWrites
	at, ok := firstProof(rep)
	if kept == nil || !ok {
		return
	}

	kept.mu.Lock()
	defer kept.mu.Unlock()
	d := kept.byProof[at]
	if q.Redactor != nil {
		d = redact.Copy(q.Redactor, d)
	}
	if d != nil {
		o.StuckWrite, o.Scenes = d.Write, &d.Scenes
	}
}
