package parser

import (
	"slices"

	"github.com/raftdiag/raftdiag/internal/catalog/errclass"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/dialect"
	"github.com/raftdiag/raftdiag/parser/internal/envelope"
	"github.com/raftdiag/raftdiag/parser/internal/item"
)

// An errorTally counts the unrecognised lines at error level or above in one envelope.
type errorTally struct {
	env         envelope.Kind
	lines, last int64 // their count, and the number of the last one
}

// mixedEnvelopes are those in which a Raft server's log has the lines of other programs too.
var mixedEnvelopes = [envelope.Count]bool{envelope.Klog: true, envelope.Logfmt: true, envelope.Syslog: true, envelope.Journald: true, envelope.Container: true, envelope.OTLP: true}

// isUnknownError reports whether the newest line, which gave an item, is an error that no rule explains.
func (p *reader) isUnknownError(got item.Outcome, it *item.Item) bool {
	if p.rec.Msg == nil || p.rec.Level < model.Error {
		return false
	}
	if p.hit != nil {
		return isUnexplainedError(it.Event.Symptom)
	}
	isUnrecognised := got == item.NotRaft || it.Dialect == dialect.None
	return it.Dialect == dialect.OtherRaft || isUnrecognised && !mixedEnvelopes[p.rec.Envelope]
}

// addTally adds later lines to those of the same envelope.
func addTally(list []errorTally, later errorTally) []errorTally {
	if i := slices.IndexFunc(list, func(t errorTally) bool { return t.env == later.env }); i >= 0 {
		later.lines += list[i].lines
		list[i] = later
		return list
	}
	return append(list, later)
}

// UnknownErrors counts the lines of a server's log, at error level or above, that match no rule or only a generic one.
type UnknownErrors struct {
	Lines int64
	Last  int64 // the number of the last one
}

// readsEnvelope reports whether lines of s were recognised in an envelope. A mapping reads lines in any.
func (s *source) readsEnvelope(env envelope.Kind) bool {
	return s.mapped.Lines > 0 || slices.ContainsFunc(s.formats[:], func(n [envelope.Count]int64) bool { return n[env] > 0 })
}

// findUnknownErrors counts only errors in envelopes in which other lines were recognised.
func (s *source) findUnknownErrors() (found UnknownErrors) {
	if s.restored != nil {
		return s.restored.unknownErrors
	}
	for _, t := range s.errorTallies {
		if s.readsEnvelope(t.env) {
			found.Lines, found.Last = found.Lines+t.lines, max(found.Last, s.originalLine(t.last))
		}
	}
	return found
}

// UnknownErrors returns the unrecognised errors of a source. A heuristically parsed log has none.
func (r *Result) UnknownErrors(source string) UnknownErrors {
	if s := r.sources[source]; s != nil && s.freeformLines == 0 {
		return s.findUnknownErrors()
	}
	return UnknownErrors{}
}

// ClassifyError returns the class of the error in a text.
func ClassifyError(text string) model.Trouble { return errclass.Trouble(text) }
