package timeline

import (
	"cmp"
	"maps"
	"slices"

	"github.com/raftdiag/raftdiag/model"
)

// condense makes room for more sightings. It tries these steps in order, until half are removed:
//
//  1. Aggregate repeats over growing intervals. A run ends when the state of its subject changes.
//  2. Aggregate failed campaigns regardless of their terms, and errors that alternate.
//  3. Aggregate failures that alternate with recoveries (see foldFlapping).
//  4. Keep more sightings, up to maxSeen.
//  5. Ignore all terms and indexes, and finally drop the oldest quarter.
func (proc *openProcess) condense() {
	const day = model.Stamp(24 * 3600e9)
	proc.folded = true
	proc.foldRepeats(proc.fold, nil)
	for len(proc.Seen) > proc.full/2 && proc.fold < day {
		if proc.fold > runGap && proc.full >= manySeen {
			proc.foldRepeats(proc.fold, isOngoing)
		}
		if len(proc.Seen) > proc.full/2 {
			proc.fold *= 16
			proc.foldRepeats(proc.fold, nil)
		}
	}

	if len(proc.Seen) > proc.full/2 && proc.full >= manySeen {
		proc.foldFlapping()
	}
	if len(proc.Seen) <= proc.full*3/4 {
		return
	}
	if proc.full < maxSeen {
		proc.full *= 2
		return
	}

	proc.foldRepeats(day, func(*model.Event) bool { return true })
	if n := len(proc.Seen); n > maxSeen*3/4 {
		proc.Dropped += n / 4
		proc.Seen = slices.Delete(proc.Seen, 0, n/4)
		clear(proc.runs)
	}
}

// foldRepeats merges equal sightings that are at most gap apart. It ignores the terms and indexes of those that isCoarse
// selects, except in the newest sightings. isCoarse may be nil.
func (proc *openProcess) foldRepeats(gap model.Stamp, isCoarse func(*model.Event) bool) {
	clear(proc.runs)
	kept := proc.Seen[:0]
	for i := range proc.Seen {
		s := &proc.Seen[i]
		isOldSymptom := s.Symptom != nil && i < len(proc.Seen)-exactSeen
		coarse := isOldSymptom && isCoarse != nil && isCoarse(&s.Event)
		if s.Symptom == nil {
			clear(proc.runs) // a start, stop or membership change
		} else if run := proc.runs.find(kept, &s.Event, coarse); run != nil && run.near(s, gap) {
			run.extend(s)
			continue
		} else {
			proc.runs.begin(kept, &s.Event, coarse)
		}
		kept = append(kept, *s)
	}

	clear(proc.Seen[len(kept):])
	proc.Seen = kept
}

// openRuns holds, by subject, the indexes of the sightings that a repeat may extend. A persistent fault has several, since a
// server cycles through a few different messages about a dead peer.
type openRuns map[subject][]int

// maxRuns limits the open runs per subject.
const maxRuns = 32

// find returns the open run among seen that e repeats, or nil.
func (r openRuns) find(seen []Sighting, e *model.Event, coarse bool) *Sighting {
	for _, at := range r[subjectOf(e)] {
		if seen[at].repeats(e, coarse) {
			return &seen[at]
		}
	}
	return nil
}

// begin opens a run for e, which the caller appends to seen. It closes the subject's other runs, unless they and e are
// different messages about an ongoing fault. With coarse, a different error class counts as a different message.
func (r openRuns) begin(seen []Sighting, e *model.Event, coarse bool) {
	about := subjectOf(e)
	open := slices.DeleteFunc(r[about], func(at int) bool {
		if !isOngoing(e) || !isOngoing(&seen[at].Event) {
			return true
		}
		return seen[at].isSameMessage(e) && (!coarse || seen[at].Symptom.Trouble == e.Symptom.Trouble)
	})

	if len(open) == maxRuns {
		open = slices.Delete(open, 0, 1)
	}
	r[about] = append(open, len(seen))
}

// ongoingSigns are the signs that a node repeats for as long as a fault lasts. None of them ends another.
var ongoingSigns = [256]bool{
	model.NamesPeer: true, model.NamesItself: true, model.UnknownError: true, model.RequestFailed: true,
	model.LinkDown: true, model.ContactLost: true, model.SendDropped: true, model.PeerRefuses: true, model.PeerRefused: true,
	model.LinkSlow: true, model.ClockSkew: true, model.HeartbeatLate: true,
	model.SnapshotSendFailed: true, model.AppendRefused: true,
	model.DiskSlow: true, model.LoopSlow: true, model.Overload: true, model.StorageBroken: true, model.QuotaExceeded: true,
	model.ApplyBehind: true, model.CommitStuck: true, model.JoinFailed: true, model.MembershipRefused: true,
	model.CampaignBegun: true, model.CampaignBarred: true, model.NoLeaderKnown: true, model.VoteAsked: true,
	model.VoteGranted: true, model.VoteRefused: true, model.VoteGot: true, model.VoteDenied: true, model.LowerTermIgnored: true,
}

// isOngoing reports whether a symptom can repeat during a fault without indicating recovery.
func isOngoing(e *model.Event) bool {
	switch y := e.Symptom; y.Sign {
	case model.RoleTaken:
		return e.Role == model.Candidate || e.Role == model.PreCandidate
	case model.NoiseLine:
		return y.Condition == "" || y.Level >= model.Warn
	default:
		return ongoingSigns[y.Sign]
	}
}

// A subject is the peer or node that a symptom concerns. Each routine symptom is its own subject, so that they are
// aggregated even when interleaved.
type subject struct {
	group, peer string
	sign        model.Sign
}

// subjectOf is the subject of e. Elections and leaders concern the node itself,
// whichever peer the line names.
func subjectOf(e *model.Event) subject {
	switch y := e.Symptom; {
	case routine[y.Sign]:
		return subject{e.Group, y.What, y.Sign}
	case len(y.Peer) == 0 || y.Sign >= model.CampaignBegun && y.Sign <= model.NoLeaderKnown:
		return subject{group: e.Group}
	default:
		return subject{group: e.Group, peer: y.Peer[0]}
	}
}

// isSameMessage reports whether the symptom of e is that of s, apart from its error and its numbers.
func (s *Sighting) isSameMessage(e *model.Event) bool {
	a, b := s.Symptom, e.Symptom
	if a.Sign != b.Sign || a.What != b.What || a.Condition != b.Condition {
		return false
	}
	sameContext := a.Way == b.Way && s.Role == e.Role && s.Group == e.Group
	return sameContext && slices.Equal(a.Peer, b.Peer) && slices.Equal(a.Self, b.Self)
}

// repeats reports whether e has the same symptom as s. With coarse, terms and indexes may differ.
func (s *Sighting) repeats(e *model.Event, coarse bool) bool {
	ignoresNumbers := coarse || routine[s.Symptom.Sign]
	numbersMatch := ignoresNumbers || s.Term == e.Term && s.Index == e.Index
	return s.Symptom.Trouble == e.Symptom.Trouble && numbersMatch && s.isSameMessage(e)
}

// near reports whether next is at most gap later.
func (s *Sighting) near(next *Sighting, gap model.Stamp) bool {
	if s.Time == model.NoStamp || next.Time == model.NoStamp {
		return s.Time == next.Time
	}
	return next.Time >= s.Until && next.Time-s.Until <= gap
}

// routine holds the signs that a busy server logs continually for individual requests and snapshots.
var routine = [256]bool{
	model.RequestSlow: true, model.ReadSlow: true, model.ApplySlow: true, model.AppendSlow: true, model.SnapshotMade: true,
}

// extendsRun tries to add e to an open run, and reports whether it did. Routine symptoms qualify after someSeen sightings,
// and all others once the log has been condensed.
func (proc *openProcess) extendsRun(e *model.Event) bool {
	if e.Symptom == nil {
		clear(proc.runs) // a start, stop or membership change
		return false
	}
	if !proc.folded && (len(proc.Seen) < someSeen || !routine[e.Symptom.Sign]) {
		return false
	}

	if s := proc.runs.find(proc.Seen, e, false); s != nil && e.Time != model.NoStamp {
		since := s.Time
		if proc.folded {
			since = s.Until
		}
		if e.Time >= s.Until && e.Time-since <= proc.fold {
			s.Until, s.LastPos, s.Duration = e.Time, e.Pos, max(s.Duration, e.Duration)
			s.Times++
			return true
		}
	}

	proc.runs.begin(proc.Seen, e, false)
	return false
}

// extend adds a later sighting to a run.
func (s *Sighting) extend(next *Sighting) {
	s.Until, s.LastPos, s.Duration = next.Until, next.LastPos, max(s.Duration, next.Duration)
	s.Times += next.Times
	s.Recurrences += next.Recurrences
}

// endRuns splits the last line off each open run of a condensed log. A run is listed at its start, but the analysis needs to
// see which symptoms the log ends with.
func (proc *openProcess) endRuns() {
	if !proc.folded {
		return
	}

	var last []Sighting
	for _, at := range slices.Sorted(slices.Values(slices.Concat(slices.Collect(maps.Values(proc.runs))...))) {
		if run := &proc.Seen[at]; run.Times > 1 && run.Until != model.NoStamp {
			line := *run
			line.Time, line.Pos, line.Times, line.Recurrences = run.Until, run.LastPos, 1, 0
			last = append(last, line)
			run.Times--
		}
	}

	clear(proc.runs)
	slices.SortStableFunc(last, func(a, b Sighting) int { return cmp.Compare(a.Time, b.Time) })

	// Both lists are merged from their ends, in place.
	old := len(proc.Seen)
	proc.Seen = append(proc.Seen, last...)
	for n := len(last); n > 0; {
		if old > 0 && proc.Seen[old-1].Time > last[n-1].Time {
			proc.Seen[old+n-1], old = proc.Seen[old-1], old-1
		} else {
			proc.Seen[old+n-1], n = last[n-1], n-1
		}
	}
}
