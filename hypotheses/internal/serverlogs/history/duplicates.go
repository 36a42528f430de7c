package history

import (
	"maps"
	"slices"
	"sort"
	"time"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/timeline"
)

const (
	// zoneStep divides the offset of every time zone.
	zoneStep = raftdiag.Stamp(15 * time.Minute)
	// aliveWithin is how close a line before and a line after a moment must be to show a process alive at it.
	aliveWithin = raftdiag.Stamp(time.Minute)
)

// areTwoProcesses reports whether two logs under one node id show two processes alive at one time.
//
// One process also leaves logs whose times overlap: files for different loggers, files on both
// sides of a restart, and stamps that lost their zone.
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
	var starts []raftdiag.Stamp
	for i := range a.Seen {
		if SignOf(&a.Seen[i].Event) == raftdiag.StartedUp {
			starts = append(starts, a.Seen[i].Time)
		}
	}
	slices.Sort(starts)
	isAliveAt := func(at raftdiag.Stamp) bool {
		return writesBetween(a, at-aliveWithin, at) && writesBetween(a, at, at+aliveWithin) && !IsNear(starts, at+aliveWithin/2, aliveWithin/2)
	}
	return slices.ContainsFunc(b.Spans, func(s timeline.Span) bool { return isAliveAt(s.From) || isAliveAt(s.To) }) ||
		slices.ContainsFunc(b.Seen, func(s timeline.Sighting) bool { return isAliveAt(s.Time) })
}

// writesBetween reports whether a log has a line after from and before to.
func writesBetween(sp *timeline.Speaker, from, to raftdiag.Stamp) bool {
	i := sort.Search(len(sp.Spans), func(i int) bool { return sp.Spans[i].To > from })
	return i < len(sp.Spans) && sp.Spans[i].From < to
}

// haveSeparateEvents reports whether both logs have lines of one kind, and most of these are not the
// same lines in another zone. A process writes each kind of line to one file, or the same line to several.
func haveSeparateEvents(a, b *timeline.Speaker) bool {
	inB, same, all := stampsByKind(b), 0, 0
	for kind, stamps := range stampsByKind(a) {
		all += min(len(stamps), len(inB[kind]))
		for at := range stamps {
			if inB[kind][at] {
				same++
			}
		}
	}
	return 2*same < all
}

// A lineKind is what a logger's configuration can choose a file by.
type lineKind struct {
	sign  raftdiag.Sign
	level raftdiag.Level
	what  string
}

// stampsByKind returns the stamps, without their zone, of the starts, own names, votes and connections in a log.
// Roles and leaders are left out, since several modules of one process announce them.
func stampsByKind(sp *timeline.Speaker) map[lineKind]map[raftdiag.Stamp]bool {
	stamps := map[lineKind]map[raftdiag.Stamp]bool{}
	for i := range sp.Seen {
		y := sp.Seen[i].Symptom
		if y == nil {
			continue
		}
		switch y.Sign {
		case raftdiag.StartedUp, raftdiag.NamesItself, raftdiag.CampaignBegun, raftdiag.VoteGranted, raftdiag.VoteRefused, raftdiag.LinkUp, raftdiag.LinkDown:
			kind := lineKind{y.Sign, y.Level, y.What}
			if stamps[kind] == nil {
				stamps[kind] = map[raftdiag.Stamp]bool{}
			}
			stamps[kind][sp.Seen[i].Time%zoneStep] = true
		}
	}
	return stamps
}

// haveSeparateAliases reports whether both logs give their addresses, or their names, as they start, and these differ.
// Later lines do not count: a copy takes the original's address from the list of members.
func haveSeparateAliases(a, b *timeline.Speaker, kind AliasKind) bool {
	ofA, ofB := ownAliases(a, kind), ownAliases(b, kind)
	return len(ofA) > 0 && len(ofB) > 0 && !slices.ContainsFunc(slices.Collect(maps.Keys(ofA)), func(w string) bool { return ofB[w] })
}

func ownAliases(sp *timeline.Speaker, kind AliasKind) map[string]bool {
	aliases := map[string]bool{}
	for i := range sp.Seen {
		if y := sp.Seen[i].Symptom; y != nil && y.Sign == raftdiag.StartedUp {
			for _, w := range y.Self {
				if KindOf(w) == kind {
					aliases[w] = true
				}
			}
		}
	}
	return aliases
}

// continuesInOtherZone reports whether b would begin right after the end of a if its stamps were in another zone.
func continuesInOtherZone(a, b *timeline.Speaker) bool {
	overlap := a.Spans[len(a.Spans)-1].To - b.Spans[0].From
	return overlap < raftdiag.Stamp(14*time.Hour) && overlap%zoneStep > zoneStep-aliveWithin
}
