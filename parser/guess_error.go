package parser

import (
	"bytes"
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/parser/internal/dialect"
	"github.com/raftdiag/raftdiag/parser/internal/envelope"
	"github.com/raftdiag/raftdiag/parser/internal/item"
	"github.com/raftdiag/raftdiag/parser/internal/scan"
)

// readUnknownError reads an error that no rule knows, whatever program and component prints it: the
// last line of a process, an error of storage, or any error about Raft.
func (p *reader) readUnknownError(rec *envelope.Record, it *item.Item) bool {
	err := rec.Get("error")
	trouble := scan.Trouble(rec.Msg)
	if t := scan.Trouble(err); t != raftdiag.NoTrouble && t != raftdiag.UnclearTrouble {
		trouble = t
	}
	var sign raftdiag.Sign
	switch {
	case rec.Level >= raftdiag.Fatal:
		sign = raftdiag.Died
	case trouble == raftdiag.DiskFull || trouble == raftdiag.DiskBroken, trouble == raftdiag.Corrupted && isRaftStorage(rec.Logger, rec.Msg, err):
		sign = raftdiag.StorageBroken
	case scan.IsExhausted(trouble), trouble != raftdiag.Cancelled && mayStopRaft(rec.Logger, rec.Msg, err) && !isAboutLease(rec):
		sign = raftdiag.UnknownError
	default:
		return false
	}
	it.Event = raftdiag.Event{Kind: raftdiag.SymptomSeen, Set: raftdiag.HasSymptom, Time: rec.Time, Writer: rec.Writer,
		Symptom: &raftdiag.Symptom{Sign: sign, Trouble: trouble, Level: rec.Level}}
	p.SetText(&it.Event, withError(rec))
	it.Dialect, it.Envelope = dialect.None, rec.Envelope
	if sign == raftdiag.Died && (rec.IsRaftServer() || rec.IsOfRaft) || scan.IsOfDisk(trouble) && isRaftStorage(rec.Logger, rec.Msg, err) {
		it.Dialect, it.Event.Symptom.What = dialect.OtherRaft, item.LastLine // it needs no other line about Raft
	}
	return true
}

// withError returns the message, followed by the error that a field beside it has.
func withError(r *envelope.Record) []byte {
	for _, key := range [...]string{"error", "err"} {
		if err := r.Get(key); len(err) > 0 && !bytes.Contains(r.Msg, err) {
			return slices.Concat(r.Msg, []byte(": "), err)
		}
	}
	return r.Msg
}

// isRaftStorage reports whether the texts name Raft and a file of its storage.
func isRaftStorage(texts ...[]byte) bool {
	return scan.BeginsWord([]string{"raft"}, texts...) && scan.BeginsWord([]string{"wal", "segment", "snapshot", "storage", "bolt", "log store"}, texts...)
}

// stopWords are words of errors that may keep a node from committing, in lower case.
var stopWords = []string{"raft", "leadership", "not the leader", "quorum", "consensus", "election"}

// mayStopRaft reports whether a word of the texts begins with one of stopWords.
func mayStopRaft(texts ...[]byte) bool { return scan.BeginsWord(stopWords, texts...) }
