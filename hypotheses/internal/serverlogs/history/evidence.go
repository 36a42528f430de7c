package history

import (
	"cmp"
	"slices"
	"strconv"
	"time"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/check"
	"github.com/raftdiag/raftdiag/internal/errclass"
	"github.com/raftdiag/raftdiag/internal/phrase"
	"github.com/raftdiag/raftdiag/timeline"
)

// Evidence is what the logs of one cluster say, in the order of time.
type Evidence struct {
	Options      check.Options
	Members      []*Member
	Duplicates   []Duplicate
	ByAlias      map[string]*Member
	Facts        []*Fact
	FactsBy      [][]*Fact      // by Member.Index: the lines of its own log
	FactsAbout   [][]*Fact      // by Member.Index: what other members say of it
	End          raftdiag.Stamp // the last line of all logs
	countedUntil raftdiag.Stamp // up to here, times are numbers of lines in a log without stamps
	HasStamps    bool           // some line has a stamp
	IsAligned    bool           // stamps, or one file, give the order between the lines of different members

	Supervision        []*Fact // what supervisors say of the members, by its last line; not among Facts, and without By
	HasOnlySupervision bool    // the one member stands for a supervisor's log

	Resolution       raftdiag.Stamp // the least time that the stamps can tell apart
	Timeout          raftdiag.Stamp // the election timeout
	IsTimeoutKnown   bool           // a line prints it or campaigns show it; else it is the system's default
	IsTimeoutPrinted bool           // a line prints it
}

// Timeouts returns n election timeouts as a time, and no less than the resolution of the stamps.
func (e *Evidence) Timeouts(n float64) raftdiag.Stamp {
	return max(raftdiag.Stamp(n*float64(e.Timeout)), e.Resolution)
}

// GatherEvidence puts the lines of all logs into one order.
func GatherEvidence(speakers []*timeline.Speaker, o check.Options) *Evidence {
	e := &Evidence{Options: o, ByAlias: map[string]*Member{}}
	speakers = dropUnrelated(e.takeSupervision(speakers), o)
	e.Members, e.Duplicates = IdentifyMembers(speakers)
	if o.System.IsLibrary() {
		preferLogNames(e.Members)
	}
	whose := map[*timeline.Sighting]*Member{}
	for _, m := range e.Members {
		for _, w := range m.Aliases {
			e.ByAlias[w] = m
		}
		for _, s := range m.Lines {
			whose[s] = m
		}
	}
	for _, sp := range speakers {
		e.HasStamps = e.HasStamps || len(sp.Spans) > 0
	}
	e.IsAligned = e.HasStamps || !slices.ContainsFunc(speakers, func(sp *timeline.Speaker) bool { return sp.Source != speakers[0].Source })
	clients := map[*timeline.Speaker]bool{}
	for _, sp := range speakers {
		clients[sp] = isClient(sp)
	}
	served := slices.ContainsFunc(speakers, func(sp *timeline.Speaker) bool { return !clients[sp] && len(sp.Seen) > 0 })
	for _, sp := range speakers {
		now, reached := raftdiag.NoStamp, raftdiag.Term(0)
		if i := slices.IndexFunc(sp.Seen, func(s timeline.Sighting) bool { return s.Time != raftdiag.NoStamp }); i >= 0 {
			now = sp.Seen[i].Time
		}
		for k := range sp.Seen {
			s := &sp.Seen[k]
			f := &Fact{Sighting: s, By: whose[s], At: s.Time, End: s.Until, Sign: SignOf(&s.Event)}
			switch {
			case s.Time != raftdiag.NoStamp:
				now = s.Until
			case now != raftdiag.NoStamp && k > 0 && sp.Seen[k-1].Pos.Source == s.Pos.Source && sp.Seen[k-1].Pos.Line > s.Pos.Line:
				f.At = findTimeAbove(sp.Seen[:k], s.Pos, now)
				f.End = f.At
			case now != raftdiag.NoStamp:
				f.At = bannerTime(sp.Seen[k:], now)
				f.End, now = f.At, f.At
			default: // without stamps, lines pass like seconds
				f.At, f.End = raftdiag.Stamp(s.Pos.Line)*raftdiag.Stamp(time.Second), raftdiag.Stamp(s.LastPos.Line)*raftdiag.Stamp(time.Second)
				e.countedUntil = max(e.countedUntil, f.End)
			}
			if f.By == nil || f.Sign == raftdiag.NoSign || f.Sign == raftdiag.NoiseLine && s.Symptom.Condition == "" || isSupervision(s) {
				continue
			}
			if served && f.What() == raftdiag.ClientLink || clients[sp] && !isOfClient(f.What()) && f.What() != anyGRPCClient {
				continue // the servers' own logs say more of them, and how a client fares says nothing
			}
			if y := s.Symptom; y != nil {
				f.Trouble = y.Trouble
				for _, w := range y.Peer {
					if f.About = e.ByAlias[w]; f.About != nil {
						break
					}
				}
				if len(e.Duplicates) > 0 && len(y.Peer) > 0 && slices.Contains(y.Self, y.Peer[0]) {
					f.About = f.By // it means itself, although another process has the same ID
				}
			}
			if s.Kind == raftdiag.Panicked && !s.Has(raftdiag.HasLast) {
				f.Trouble = errclass.OfPanic(s.Text)
			}
			if f.Has(raftdiag.HasTerm) {
				reached = max(reached, f.Term)
			}
			f.View, f.highestTerm = viewOf(f), reached
			e.Facts = append(e.Facts, f)
		}
	}
	if !e.HasStamps {
		shortenElections(e.Facts)
	}
	e.dropLossWithoutReason()
	e.dropAssumedWriteErrors()
	e.dropRefusalsBeforeWin()
	e.dropUnknownCallers()
	e.dropStrayPlaintext()
	e.dropEarlyJoins()
	e.dropStaleProbes()
	e.dropEarlyPublishes()
	e.sortFacts()
	e.markWitnesses()
	return e
}

// findTimeAbove returns the time of the last line above a position, or else a default. The parser
// reports a panic only once it knows whose it is, which may be after the next start.
func findTimeAbove(seen []timeline.Sighting, at raftdiag.Position, otherwise raftdiag.Stamp) raftdiag.Stamp {
	for i := len(seen) - 1; i >= 0; i-- {
		if s := &seen[i]; s.Time != raftdiag.NoStamp && (s.Pos.Source != at.Source || s.Pos.Line < at.Line) {
			return s.Time
		}
	}
	return otherwise
}

// bannerTime returns the time of the first of some lines, which has no stamp. A process prints that it
// starts or stops just before its next line, and its last one may be days old.
func bannerTime(seen []timeline.Sighting, last raftdiag.Stamp) raftdiag.Stamp {
	const most = 64 // lines without a stamp that are looked at
	sign := SignOf(&seen[0].Event)
	if sign != raftdiag.StartedUp && sign != raftdiag.ShuttingDown {
		return last
	}
	for i := range seen[:min(most, len(seen))] {
		s := &seen[i]
		if sign == raftdiag.ShuttingDown && SignOf(&s.Event) == raftdiag.StartedUp {
			break
		}
		if s.Time != raftdiag.NoStamp {
			return max(last, s.Time)
		}
	}
	return last
}

// sortFacts sorts the facts by their times, those of one stamp by their terms, and lists
// them by who says them.
func (e *Evidence) sortFacts() {
	slices.SortStableFunc(e.Facts, func(a, b *Fact) int {
		return cmp.Or(cmp.Compare(a.At, b.At), cmp.Compare(a.highestTerm, b.highestTerm))
	})
	e.FactsBy, e.FactsAbout = make([][]*Fact, len(e.Members)), make([][]*Fact, len(e.Members))
	for i, f := range e.Facts {
		f.Seq = i
		e.FactsBy[f.By.Index] = append(e.FactsBy[f.By.Index], f)
		if f.About != nil && f.About != f.By {
			e.FactsAbout[f.About.Index] = append(e.FactsAbout[f.About.Index], f)
		}
	}
	e.End = 0
	for _, m := range e.Members {
		m.deriveSpans(e.FactsBy[m.Index])
		if m.HasLog() {
			e.End = max(e.End, m.LastLineAt())
		}
	}
	e.measureTimes()
}

// FindByID finds the member with an id.
func (e *Evidence) FindByID(id raftdiag.NodeID) *Member {
	if m := e.ByAlias[strconv.FormatUint(uint64(id), 16)]; m != nil {
		return m
	}
	return e.ByAlias[id.String()]
}

// Quote returns the line of a fact as evidence for a report.
func (e *Evidence) Quote(f *Fact, says string) raftdiag.Quote {
	q := raftdiag.Quote{Source: f.Pos.Source, Line: f.Pos.Line, Says: says}
	if e.Options.Text != nil {
		q.Text = e.Options.Text(f.Pos)
	}
	return q
}

// FormatStamp returns a moment as a report prints it, nil where the logs have no stamps.
func (e *Evidence) FormatStamp(at raftdiag.Stamp) *string {
	if !e.HasStamps || at >= Forever || e.countedUntil > 0 && at <= e.countedUntil {
		return nil
	}
	return phrase.Stamp(at)
}
