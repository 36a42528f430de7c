package picture

import (
	"cmp"
	"path"
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/answer"
	"github.com/raftdiag/raftdiag/internal/screen"
	"github.com/raftdiag/raftdiag/internal/sequence"
)

// sequences adds the diagram of the answer's write, and the incidents of the screen's table with theirs.
func (b *builder) sequences() {
	if b.answer == nil {
		return
	}
	b.m.Sequence = b.drawWrite(nil)

	table := b.m.Screen.Incidents
	if table == nil {
		return
	}

	listed := b.Group.Incidents[len(b.Group.Incidents)-len(table.Rows):]
	for i, x := range listed {
		incident := Incident{To: b.m.End, IsMain: table.Rows[i].IsMain, Sequence: b.m.Sequence}
		if start, ok := parse(x.Start); ok {
			incident.From = b.at(start)
		}
		if end, ok := parse(x.End); ok {
			incident.To = b.at(end)
		}

		if !incident.IsMain {
			incident.Sequence = nil
			if len(x.Episodes) > 0 && x.Episodes[0] >= 0 && x.Episodes[0] < len(b.Group.Episodes) { // a stored report may be damaged
				incident.Sequence = b.drawWrite(newSubject(&b.Group.Episodes[x.Episodes[0]], x.FailurePoint, x.OpenPoints))
			}
		}
		b.m.Incidents = append(b.m.Incidents, incident)
	}
}

// drawWrite returns the diagram of a write, or of the answer's if x is nil. It may return nil.
func (b *builder) drawWrite(x *sequence.Subject) *sequence.Diagram {
	var d *sequence.Diagram
	if b.Sequence != nil {
		d = b.Sequence(x)
	} else {
		d = b.drawFromReport(x)
	}

	// Below a bad headline, a committed write alone would read as an all-clear.
	if d == nil || d.Finding == "" && (b.answer.State != raftdiag.Fine || b.answer.Unsafe) {
		return nil
	}

	showsPayloads := slices.ContainsFunc(b.answer.Proof, func(q raftdiag.Quote) bool { return q.ShowsPayload })
	d.Quote(func(q raftdiag.Quote) raftdiag.Quote {
		if q.Text == "" && b.Text != nil {
			q.Text = b.Text(q.Position())
		}
		q.ShowsPayload = showsPayloads
		return raftdiag.Quote{Source: path.Base(q.Source), Line: q.Line, Text: screen.ShownText(q), Says: q.Says}
	})
	return d
}

// drawFromReport draws as much as the report itself holds, for stored reports and status outputs.
func (b *builder) drawFromReport(x *sequence.Subject) *sequence.Diagram {
	if x == nil {
		x = newSubject(answer.FindStall(b.answer, b.Group), b.answer.FailurePoint, b.answer.OpenPoints)
	}
	return sequence.New(sequence.Input{Group: b.Group, Subject: *x})
}

func newSubject(e *raftdiag.Episode, point *string, open []string) *sequence.Subject {
	return &sequence.Subject{Stall: e, Point: *cmp.Or(point, new("")), OpenPoints: open, IsWaiting: e != nil && e.IsTentative}
}
