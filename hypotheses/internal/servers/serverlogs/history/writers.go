package history

import (
	"slices"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// A writer is what a line calls its own node. A name counts only within its group, since a process may have one for each.
type writer struct{ group, alias string }

// electionSigns are those of the lines in which a node is called by its Raft ID, even if that is a name.
var electionSigns = NewSet([]model.Sign{model.RoleTaken, model.CampaignBegun, model.VoteAsked, model.VoteGot,
	model.VoteDenied, model.VoteGranted, model.VoteRefused, model.VoteIgnored, model.HigherTermSeen})

// findWriterKind returns the kind of alias that tells the writers of a log apart: IDs, or names if it has none.
func findWriterKind(log *timeline.Speaker) AliasKind {
	for k := range log.Seen {
		if _, hasID := writerOf(&log.Seen[k], IDAlias); hasID {
			return IDAlias
		}
	}
	return NameAlias
}

// writerOf returns the writer of a line, if it has an alias of that kind.
func writerOf(s *timeline.Sighting, kind AliasKind) (writer, bool) {
	y := s.Symptom
	switch {
	case y == nil || len(y.Self) == 0:
		return writer{}, false
	case kind == IDAlias:
		return writer{alias: y.Self[0]}, KindOf(y.Self[0]) == IDAlias
	}
	return writer{s.Group, y.Self[0]}, electionSigns[y.Sign] && KindOf(y.Self[0]) == NameAlias
}

// hasSeveralWriters reports whether a log has the lines of several nodes.
func hasSeveralWriters(log *timeline.Speaker, kind AliasKind) bool {
	turns, hasChanged := 0, false
	last, hasWritten := map[string]writer{}, map[writer]bool{}
	for k := range log.Seen {
		w, ok := writerOf(&log.Seen[k], kind)
		if !ok {
			continue
		}

		if before, isKnown := last[w.group]; isKnown && before != w {
			hasChanged = true
			if hasWritten[w] {
				turns++
			}
		}
		last[w.group], hasWritten[w] = w, true
	}

	// A member that is restored and then rolled back returns to its old ID once.
	return hasChanged && (turns >= 2 || writesAboutOtherWriter(log, kind))
}

// writesAboutOtherWriter reports whether a line's peer has written to the log too, with no start since, or does so further down with an
// earlier time. A member that is restored or replaced gets its new ID only with a start, which not every system logs.
func writesAboutOtherWriter(log *timeline.Speaker, kind AliasKind) bool {
	hasWritten, namedAt := map[writer]bool{}, map[writer]model.Stamp{}
	for k := range log.Seen {
		s := &log.Seen[k]
		if SignOf(&s.Event) == model.StartedUp {
			clear(hasWritten)
			clear(namedAt)
		}

		w, ok := writerOf(s, kind)
		if !ok {
			continue
		}

		hasWritten[w] = true
		if s.Time != model.NoStamp && s.Time < namedAt[w] {
			return true
		}

		if y := s.Symptom; len(y.Peer) > 0 && !slices.Contains(y.Self, y.Peer[0]) {
			peer := writer{w.group, y.Peer[0]}
			if hasWritten[peer] {
				return true
			}
			namedAt[peer] = s.Time
		}
	}
	return false
}
