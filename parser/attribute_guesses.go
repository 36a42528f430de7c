package parser

import (
	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/parser/internal/dialect"
	"github.com/raftdiag/raftdiag/parser/internal/envelope"
	"github.com/raftdiag/raftdiag/parser/internal/item"
)

// acceptsFailures reports whether w is an application on a Raft library. The failures of
// servers such as etcd, k3s or Vault have rules, and their other warnings are not about Raft.
func (r *resolver) acceptsFailures(w *writer) bool {
	if !w.all.symptoms || r.freeform.isRaftLog() {
		return false
	}
	system := r.src.system()
	if system == raftdiag.Etcd { // also the answer for a program that logs as etcd does
		return r.src.formats[dialect.EtcdServer] == [envelope.Count]int64{}
	}
	return system == raftdiag.UnknownSystem || system == raftdiag.Fabric || system.IsLibrary()
}

// acceptsHint reports whether a hint of the current source is passed on. Beside lines that
// rules know, it must speak of Raft and suggest a cause, or be of the Raft module; logs that show messages need none.
func (r *resolver) acceptsHint(it *item.Item) bool {
	y := it.Event.Symptom
	if r.freeform.isRaftLog() {
		return y.Sign == raftdiag.Died
	}
	if r.freeform.exact == 0 && r.src.events == 0 {
		return r.src.ofServer || it.Envelope == envelope.CockroachDB || y.Sign == raftdiag.Died && len(r.src.markers) > 0
	}
	return it.Role != item.Hint && r.src.formats[dialect.ReadyLoop] == [envelope.Count]int64{} && r.src.formats[dialect.Events] == [envelope.Count]int64{} &&
		(it.Role == item.ModuleHint || y.Sign != raftdiag.UnknownError || y.Trouble != raftdiag.UnclearTrouble && y.Trouble != raftdiag.NoTrouble)
}

// printsMessages reports whether a writer has logged a message with DescribeMessage.
func (w *writer) printsMessages() bool { return w.describer != nil && w.describer.nrecent > 0 }
