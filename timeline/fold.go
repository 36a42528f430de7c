package timeline

import (
	"slices"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag"
)

// condense makes room for further sightings without losing what was seen: it
// folds repeats that are further and further apart, until half of the sightings
// are gone. Only neighbours are folded, that is, sightings between which the log
// says nothing else of the same subject: a link that comes and goes keeps its
// changes, and so does a node that finds a leader and loses it. If a log repeats
// little, more sightings are kept, up to mostSeen; beyond that terms and indexes
// are no longer told apart, and at last the oldest quarter is given up.
func (sp *openSpeaker) condense() {
	const day = raftdiag.Stamp(24 * 3600e9)
	sp.folded = true
	sp.foldRepeats(sp.fold, false)
	for len(sp.Seen) > sp.full/2 && sp.fold < day {
		sp.fold *= 16
		sp.foldRepeats(sp.fold, false)
	}
	if len(sp.Seen) <= sp.full*3/4 {
		return
	}
	if sp.full < mostSeen {
		sp.full *= 2
		return
	}
	sp.foldRepeats(day, true)
	if n := len(sp.Seen); n > mostSeen*3/4 {
		sp.Dropped += n / 4
		sp.Seen = slices.Delete(sp.Seen, 0, n/4)
		clear(sp.runs)
	}
}

// foldRepeats joins neighbours that say the same and are at most gap apart. With
// coarse, terms and indexes may differ.
func (sp *openSpeaker) foldRepeats(gap raftdiag.Stamp, coarse bool) {
	newest := sp.runs // in kept
	clear(newest)
	kept := sp.Seen[:0]
	for i := range sp.Seen {
		s := &sp.Seen[i]
		if s.Symptom == nil {
			clear(newest) // a start, an end or a change of members
			kept = append(kept, *s)
			continue
		}
		about := subjectOf(&s.Event)
		if at, ok := newest[about]; ok && kept[at].repeats(&s.Event, coarse) && kept[at].near(s, gap) {
			kept[at].extend(s.Until, s.LastPos, s.Times, s.Duration)
			continue
		}
		newest[about] = len(kept)
		kept = append(kept, *s)
	}
	clear(sp.Seen[len(kept):])
	sp.Seen = kept
}

// A subject is what a symptom speaks of: a peer, or the node itself. Each routine
// symptom is its own subject, so that they fold although they alternate.
type subject struct {
	group, peer string
	sign        raftdiag.Sign
}

// subjectOf is the subject of e. Elections and leaders concern the node itself,
// whichever peer the line names.
func subjectOf(e *raftdiag.Event) subject {
	if sign := e.Symptom.Sign; sign >= raftdiag.CampaignBegun && sign <= raftdiag.NoLeaderKnown {
		return subject{group: e.Group}
	}
	if y := e.Symptom; routine[y.Sign] {
		return subject{e.Group, y.What, y.Sign}
	}
	return subject{group: e.Group, peer: strings.Join(e.Symptom.Peer, "\x00")}
}

// repeats reports whether the symptom of e says what s says. With coarse, terms and
// indexes may differ.
func (s *Sighting) repeats(e *raftdiag.Event, coarse bool) bool {
	a, b := s.Symptom, e.Symptom
	return a.Sign == b.Sign && a.Trouble == b.Trouble && a.Way == b.Way && a.What == b.What && a.Condition == b.Condition && s.Role == e.Role && s.Group == e.Group &&
		(coarse || routine[a.Sign] || s.Term == e.Term && s.Index == e.Index) && slices.Equal(a.Peer, b.Peer) && slices.Equal(a.Self, b.Self)
}

// near reports whether next is at most gap later.
func (s *Sighting) near(next *Sighting, gap raftdiag.Stamp) bool {
	if s.Time == raftdiag.NoStamp || next.Time == raftdiag.NoStamp {
		return s.Time == next.Time
	}
	return next.Time >= s.Until && next.Time-s.Until <= gap
}

// routine are the signs that a busy server logs for single requests and snapshots, without end.
var routine = [256]bool{raftdiag.RequestSlow: true, raftdiag.ReadSlow: true, raftdiag.ApplySlow: true, raftdiag.AppendSlow: true, raftdiag.SnapshotMade: true}

// extendsRun counts a symptom of a long log with an equal one before it: a routine one
// soon, and any once the log had to be condensed.
func (sp *openSpeaker) extendsRun(e *raftdiag.Event) bool {
	if e.Symptom == nil {
		clear(sp.runs) // a start, an end or a change of members
		return false
	}
	if !sp.folded && (len(sp.Seen) < someSeen || !routine[e.Symptom.Sign]) {
		return false
	}
	about := subjectOf(e)
	if at, ok := sp.runs[about]; ok && e.Time != raftdiag.NoStamp {
		s := &sp.Seen[at]
		since := s.Time
		if sp.folded {
			since = s.Until
		}
		if e.Time >= s.Until && e.Time-since <= sp.fold && s.repeats(e, false) {
			s.extend(e.Time, e.Pos, 1, e.Duration)
			return true
		}
	}
	sp.runs[about] = len(sp.Seen)
	return false
}

// extend adds later lines to a run.
func (s *Sighting) extend(until raftdiag.Stamp, last raftdiag.Position, times int, d time.Duration) {
	s.Until, s.LastPos, s.Duration = until, last, max(s.Duration, d)
	s.Times += times
}
