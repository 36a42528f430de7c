package rules

import (
	"bytes"

	"github.com/raftdiag/raftdiag/internal/catalog/errclass"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/scan"
)

// A rule matches the start of a line. The rest may report a fault that the rule's author did not expect.

// hasReason has the signs of lines that end with an error. Others, such as a slow request, may quote a client's data.
var hasReason = [256]bool{
	model.NoiseLine: true, model.UnknownError: true, model.Died: true, model.StorageBroken: true, model.ApplyBroken: true,
	model.SnapshotSendFailed: true, model.LinkDown: true, model.JoinFailed: true,
}

// applyReason corrects the rule's event if the rest of a warning or error reports a fault.
func (r *Rule) applyReason(l *line) {
	s := l.ev.Symptom
	isOpen := s.Condition == "" && (s.Sign == model.NoiseLine || s.Trouble == model.NoTrouble)
	if !hasReason[s.Sign] || !isOpen && s.Trouble != model.Corrupted {
		return
	}

	switch fault, text := r.findFault(l); {
	case fault == model.NoTrouble:
	case s.Sign == model.NoiseLine:
		if RevokeNoise(s, fault) {
			l.p.SetText(l.ev, text)
		}
	case fault == model.Corrupted: // repairing corruption destroys data, so only an explicit rule may report it
	case s.Trouble != model.Corrupted, errclass.For(fault).IsLocal(): // a file that cannot be opened is not corrupt
		s.Trouble = fault
	}
}

// findFault returns the first fault in the line that is not part of the rule's own text, and the text that contains it.
func (r *Rule) findFault(l *line) (model.Trouble, []byte) {
	rest := l.Msg
	if r.t != nil {
		_, rest, _ = bytes.Cut(l.Msg, ascii.Bytes(r.t.Anchor))
	}

	for i, text := range [...][]byte{l.get("error"), l.get("err"), rest} {
		t, isField := scan.Trouble(text), i < 2
		if scan.IsSpecific(t) && errclass.For(t).IsFault() && (isField || t != errclass.Trouble(r.Text)) {
			return t, text
		}
	}
	return model.NoTrouble, nil
}

// RevokeNoise upgrades a normally harmless symptom if fault is serious, and reports whether it did.
func RevokeNoise(s *model.Symptom, fault model.Trouble) bool {
	switch {
	case fault == model.DiskFull, fault == model.DiskBroken:
		s.Sign, s.Trouble = model.StorageBroken, fault
	case scan.IsExhausted(fault):
		s.Sign, s.Trouble = model.UnknownError, fault
	case s.Level >= model.Error && errclass.For(fault).IsLocal() && fault != model.PermissionDenied: // the file may be unimportant
		s.Sign, s.Trouble = model.UnknownError, model.UnclearTrouble
	default:
		return false
	}
	return true
}
