package history

import (
	"maps"
	"slices"
	"sort"
	"time"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

const (
	// zoneStep divides the offset of every time zone.
	zoneStep = model.Stamp(15 * time.Minute)
	// A process counts as alive at a time if it logs both before and after it, within aliveWithin.
	aliveWithin = model.Stamp(time.Minute)
)

// areTwoProcesses reports whether two logs with the same node ID come from two concurrent processes.
//
// Overlap alone does not prove that. A single process leaves overlapping logs too: files of different loggers, files from
// both sides of a restart, and timestamps that lost their zone.
func areTwoProcesses(a, b *timeline.Speaker) bool {
	if !haveSeparateEvents(a, b) {
		return false
	}

	areAlive := isAliveDuring(a, b) && isAliveDuring(b, a)
	if haveSeparateAliases(a, b, AddressAlias) { // idle members log little besides their starts, but one that moves keeps its name
		return areAlive || haveSeparateAliases(a, b, NameAlias)
	}
	if !areAlive {
		return false
	}

	isOneFile := a.Source == b.Source && a.Writer == b.Writer // its clock went back
	return !isOneFile && !continuesInOtherZone(a, b) && !continuesInOtherZone(b, a)
}

// isAliveDuring reports whether a writes shortly before and after some line of b, and does not start in between.
func isAliveDuring(a, b *timeline.Speaker) bool {
	var starts []model.Stamp
	for i := range a.Seen {
		if SignOf(&a.Seen[i].Event) == model.StartedUp {
			starts = append(starts, a.Seen[i].Time)
		}
	}

	slices.Sort(starts)
	isAliveAt := func(at model.Stamp) bool {
		return writesBetween(a, at-aliveWithin, at) && writesBetween(a, at, at+aliveWithin) && !isNear(starts, at+aliveWithin/2, aliveWithin/2)
	}
	return slices.ContainsFunc(b.Spans, func(s timeline.Span) bool { return isAliveAt(s.From) || isAliveAt(s.To) }) ||
		slices.ContainsFunc(b.Seen, func(s timeline.Sighting) bool { return isAliveAt(s.Time) })
}

// writesBetween reports whether a log has a line after from and before to.
func writesBetween(log *timeline.Speaker, from, to model.Stamp) bool {
	i := sort.Search(len(log.Spans), func(i int) bool { return log.Spans[i].To > from })
	return i < len(log.Spans) && log.Spans[i].From < to
}

// haveSeparateEvents reports whether both logs have lines of the same kind, most of which are not duplicates in another time
// zone. A single process writes each kind of line to one file, or the same line to several.
func haveSeparateEvents(a, b *timeline.Speaker) bool {
	inB, same, all := timesByKind(b), 0, 0
	for kind, times := range timesByKind(a) {
		all += min(len(times), len(inB[kind]))
		for at := range times {
			if inB[kind][at] {
				same++
			}
		}
	}
	return 2*same < all
}

// A lineKind holds the attributes by which a logger may route a line to a file.
type lineKind struct {
	sign  model.Sign
	level model.Level
	what  string
}

// timesByKind returns the timestamps, modulo zoneStep, of the start, identity, vote and connection lines in a log. Roles
// and leaders are left out, since several modules of one process announce them.
func timesByKind(log *timeline.Speaker) map[lineKind]map[model.Stamp]bool {
	times := map[lineKind]map[model.Stamp]bool{}
	for i := range log.Seen {
		y := log.Seen[i].Symptom
		if y == nil {
			continue
		}
		switch y.Sign {
		case model.StartedUp, model.NamesItself, model.CampaignBegun, model.VoteGranted, model.VoteRefused,
			model.LinkUp, model.LinkDown:
			kind := lineKind{y.Sign, y.Level, y.What}
			if times[kind] == nil {
				times[kind] = map[model.Stamp]bool{}
			}
			times[kind][log.Seen[i].Time%zoneStep] = true
		}
	}
	return times
}

// haveSeparateAliases reports whether both logs print aliases of the given kind at startup, and have none in common. Later
// lines do not count: a clone takes the original's address from the member list.
func haveSeparateAliases(a, b *timeline.Speaker, kind AliasKind) bool {
	ofA, ofB := ownAliases(a, kind), ownAliases(b, kind)
	return len(ofA) > 0 && len(ofB) > 0 && !slices.ContainsFunc(slices.Collect(maps.Keys(ofA)), func(w string) bool { return ofB[w] })
}

func ownAliases(log *timeline.Speaker, kind AliasKind) map[string]bool {
	aliases := map[string]bool{}
	for i := range log.Seen {
		if y := log.Seen[i].Symptom; y != nil && y.Sign == model.StartedUp {
			for _, w := range y.Self {
				if KindOf(w) == kind {
					aliases[w] = true
				}
			}
		}
	}
	return aliases
}

// continuesInOtherZone reports whether b would begin right after the end of a if it were in another time zone.
func continuesInOtherZone(a, b *timeline.Speaker) bool {
	overlap := a.Spans[len(a.Spans)-1].To - b.Spans[0].From
	return overlap < model.Stamp(14*time.Hour) && overlap%zoneStep > zoneStep-aliveWithin
}

// markClones resolves a duplicate ID if the logs show which process is the copy: it had an ID of its own, and then started
// with the ID that the other one already had. The facts must still be in log order.
func (e *Evidence) markClones() {
	e.Duplicates = slices.DeleteFunc(e.Duplicates, func(d Duplicate) bool {
		var original *Fact
		var copies []*Fact
		hasOwnID, isMarked := map[*Member]bool{}, map[*Member]bool{}
		for _, f := range e.Facts {
			switch {
			case f.Sign == model.StartedUp:
				isMarked[f.By] = false
			case f.Sign != model.NamesItself || isMarked[f.By]:
			case !slices.Contains(f.Symptom.Self, d.ID):
				hasOwnID[f.By] = hasOwnID[f.By] || hasAliasOfKind(f.Symptom.Self, IDAlias)
			case hasOwnID[f.By]:
				copies, isMarked[f.By] = append(copies, f), true
			case original == nil:
				original = f
			}
		}

		if original == nil || slices.ContainsFunc(copies, func(f *Fact) bool { return f.By == original.By || f.At <= original.At }) {
			return false
		}

		// The original crashes if the copy acknowledges entries in its name. The quorum then depends on the copy, so replacing
		// either of them would lose it.
		if len(copies) == 0 || slices.ContainsFunc(e.Facts, func(f *Fact) bool {
			return f.By == original.By && IsFatal[f.Sign] && f.Sign != model.DiskSlow && f.End >= copies[0].At
		}) {
			return false
		}

		for _, f := range copies {
			line, symptom := *f.Sighting, *f.Symptom
			f.Sighting, line.Symptom, symptom.Condition = &line, &symptom, clonedData
		}
		return true
	})
}

// clonedData is the condition that markClones raises.
const clonedData = "cloned-data"

// findStartName returns the name under which a line starts its process, or "".
func findStartName(s *timeline.Sighting) string {
	if y := s.Symptom; y != nil && y.Sign == model.StartedUp && len(y.Self) == 1 && KindOf(y.Self[0]) == NameAlias {
		return y.Self[0]
	}
	return ""
}

// markTakenNames raises a condition for a process that started under a name of its own, and starts again under that of another
// log. Names do not count as duplicate IDs, since all nodes may have the same default. The facts must still be in log order.
func (e *Evidence) markTakenNames() {
	firstName, isOwned := map[*Member]string{}, map[string]bool{}
	for _, f := range e.Facts {
		if name := findStartName(f.Sighting); name != "" && firstName[f.By] == "" {
			firstName[f.By], isOwned[name] = name, true
		}
	}

	for _, f := range e.Facts {
		if name := findStartName(f.Sighting); isOwned[name] && name != firstName[f.By] && f.Condition() == "" {
			line, symptom := *f.Sighting, *f.Symptom
			f.Sighting, line.Symptom, symptom.Condition = &line, &symptom, "name-taken"
		}
	}
}
