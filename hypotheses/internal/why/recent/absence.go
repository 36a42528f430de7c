package recent

import (
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// ProveAbsence decides whether it counts that node n logs none of count lines between two lines of any nodes. The first made them
// due, and by the second the caller has found them overdue. A nil until stands for the node's last line.
func (log *Log) ProveAbsence(n model.NodeID, line timeline.Statement, count int, due, until *Line) timeline.AbsenceProof {
	e := timeline.Expectation{Line: line, Count: count}
	own := log.lines[n]
	if len(own) == 0 || due == nil {
		return log.timeline.ProveAbsence(e, log.patience)
	}

	first, last := due, own.Last()
	if due.Node != n {
		first = own.Until(due.At).Last()
	}
	if until != nil && until.Node == n {
		last = until
	} else if until != nil && until.At < last.At {
		last = own.Since(until.At).First()
	}

	// A node that starts later owes the line from its start.
	if first == nil && own[0].Kind == model.Booted {
		first = own[0]
	}

	e.Due, e.Log, e.IsEarly = due.Proof, last.Proof.Lane, first == nil
	if first != nil {
		e.From, e.To = first.Proof.I, last.Proof.I+1
	}
	if until != nil {
		e.Wait = until.At - due.At
	}
	return log.timeline.ProveAbsence(e, log.patience)
}
