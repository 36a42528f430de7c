package parser

import (
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/dialect"
	"github.com/raftdiag/raftdiag/parser/internal/envelope"
	"github.com/raftdiag/raftdiag/parser/internal/item"
)

// acceptsFailures reports whether w is an application on a Raft library. The failures of
// servers such as etcd, k3s or Vault have rules, and their other warnings are not about Raft.
func (r *resolver) acceptsFailures(w *writer) bool {
	if !w.all.symptoms || r.isProse() {
		return false
	}
	system := r.src.system()
	if system == model.Etcd { // also detected for an application that merely logs like etcd
		return !r.hasDialect(dialect.EtcdServer)
	}
	return system == model.UnknownSystem || system == model.Fabric || system.IsLibrary()
}

// hasDialect reports whether the log has had a line of a dialect so far, in this file or an earlier piece.
func (r *resolver) hasDialect(d dialect.ID) bool { return r.earlierDialects[d] || r.src.hasDialect(d) }

// acceptsHint reports whether a hint from the current source is emitted. In a log with recognised lines, a hint must mention
// Raft and suggest a cause, or come from the Raft module. Logs that show messages need no hints.
func (r *resolver) acceptsHint(it *item.Item) bool {
	y := it.Event.Symptom
	if r.isProse() {
		return y.Sign == model.Died
	}
	if r.census.exact == 0 && r.src.events == 0 {
		isKnownSystemExit := y.Sign == model.Died && len(r.src.markers) > 0
		return r.src.hasServerText || it.Envelope == envelope.CockroachDB || isKnownSystemExit
	}
	if it.Role == item.Hint || r.hasDialect(dialect.ReadyLoop) || r.hasDialect(dialect.Events) {
		return false
	}

	hasErrorClass := y.Trouble != model.UnclearTrouble && y.Trouble != model.NoTrouble
	return it.Role == item.ModuleHint || y.Sign != model.UnknownError || hasErrorClass
}

func (s *source) hasDialect(d dialect.ID) bool { return s.formats[d] != [envelope.Count]int64{} }

// printsMessages reports whether a writer has logged a message with DescribeMessage or in fields.
func (w *writer) printsMessages() bool {
	return w.stages.count > 0 || w.describer != nil && w.describer.recentCount > 0
}
