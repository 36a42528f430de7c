package members

import (
	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/model"
)

// ListLastErrors returns the last fatal or storage error that each member logs for a group or for its whole process.
func (l *Logs) ListLastErrors(group string) (list []model.LastError) {
	for _, m := range l.h.Members {
		last := history.Latest(generic.Filter(l.errors[m.Index], func(f *history.Fact) bool { return f.Group == "" || f.Group == group }))
		if last == nil {
			continue
		}

		q := model.Quote{Source: last.LastPos.Source, Line: last.LastPos.Line, Node: m.Name}
		if text := l.h.Options.Text; text != nil {
			q.Text = text(last.LastPos)
		}
		if last.Time != model.NoStamp {
			q.Time = generic.Deref(l.h.FormatStamp(last.End))
		}
		list = append(list, model.LastError{Line: q})
	}
	return list
}

// listErrors returns the fatal and storage errors of a member, with those that no rule recognises.
func (l *Logs) listErrors(m *history.Member) []*history.Fact {
	if m.IsWitness {
		return nil
	}

	list := generic.Filter(l.h.FactsBy[m.Index], func(f *history.Fact) bool {
		return (l.isFatal(f) || isStorageError(f)) && !l.h.IsPartOfStop(f)
	})

	for _, log := range m.Logs {
		for i := range log.Hints {
			s := &log.Hints[i]
			f := &history.Fact{Sighting: s, At: s.Time, End: s.Until, Sign: s.Symptom.Sign, Trouble: s.Symptom.Trouble, By: m}
			if f.Sign == model.Died || isStorageError(f) {
				list = append(list, f)
			}
		}
	}
	return list
}

// isStorageError reports whether a line shows that its own node cannot read or write its data.
func isStorageError(f *history.Fact) bool {
	if f.Symptom == nil || f.IsAboutPeer() { // a peer may have returned the error
		return false
	}

	// A healthy node also warns of entries that were compacted.
	losesEntries := f.Sign == model.EntriesLost && f.Symptom.Level >= model.Fatal
	return losesEntries || f.Sign == model.StorageBroken || f.HasTrouble(model.DiskFull, model.DiskBroken)
}
