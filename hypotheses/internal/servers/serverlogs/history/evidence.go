package history

import (
	"cmp"
	"slices"
	"strconv"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/catalog/errclass"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// Evidence holds the members of one cluster and the facts from their logs, in time order.
type Evidence struct {
	Options      check.Options
	Members      []*Member
	Duplicates   []Duplicate
	ByAlias      map[string]*Member
	Facts        []*Fact
	FactsBy      [][]*Fact   // by Member.Index: the lines of its own log
	FactsAbout   [][]*Fact   // by Member.Index: the lines of other members about it
	End          model.Stamp // the last line of all logs
	countedUntil model.Stamp // times up to this one are line numbers of a log without timestamps
	HasStamps    bool        // some line has a timestamp
	IsAligned    bool        // lines of different members can be ordered: they have timestamps or share a file

	Supervision        []*Fact // supervisor lines, sorted by End; they are not in Facts, and By is nil
	HasOnlySupervision bool    // the only input is a supervisor's log, represented as a single member

	Resolution       model.Stamp // one second if the timestamps have no fractions, otherwise 0
	Timeout          model.Stamp // the election timeout
	IsTimeoutKnown   bool        // logged or measured from campaigns, as opposed to the system's default
	IsTimeoutPrinted bool        // a line prints it
}

// Timeouts returns the duration of n election timeouts, but at least the timestamp resolution.
func (e *Evidence) Timeouts(n float64) model.Stamp {
	return max(model.Stamp(n*float64(e.Timeout)), e.Resolution)
}

// GatherEvidence identifies the members and merges the lines of all logs into one sequence of facts.
func GatherEvidence(logs []*timeline.Speaker, o check.Options) *Evidence {
	e := &Evidence{Options: o, ByAlias: map[string]*Member{}}
	logs = dropUnrelated(e.takeSupervision(logs), o)
	e.Members, e.Duplicates = IdentifyMembers(logs)
	if o.System.IsLibrary() {
		preferLogNames(e.Members)
	}

	authors := map[*timeline.Sighting]*Member{}
	for _, m := range e.Members {
		for _, w := range m.Aliases {
			e.ByAlias[w] = m
		}
		for _, s := range m.Lines {
			authors[s] = m
		}
	}

	for _, log := range logs {
		e.HasStamps = e.HasStamps || len(log.Spans) > 0
	}

	e.IsAligned = e.HasStamps || !slices.ContainsFunc(logs, func(log *timeline.Speaker) bool { return log.Source != logs[0].Source })
	clients := map[*timeline.Speaker]bool{}
	for _, log := range logs {
		clients[log] = isClient(log)
	}

	hasServerLog := slices.ContainsFunc(logs, func(log *timeline.Speaker) bool { return !clients[log] && len(log.Seen) > 0 })
	for _, log := range logs {
		e.addFacts(log, authors, func(f *Fact) bool {
			if hasServerLog && f.What() == model.ClientLink {
				return false // the servers' own logs are better evidence
			}
			return !clients[log] || isClientActivity(f.What()) || f.What() == anyGRPCClient // a client's own health is irrelevant
		})
	}

	if !e.HasStamps {
		shortenElections(e.Facts)
	}

	e.assignOnlyGroups()
	e.joinStreamNames()
	e.dropOtherUnits()
	e.dropLossWithoutReason()
	e.dropAssumedWriteErrors()
	e.dropRefusalsBeforeWin()
	e.dropUnknownCallers()
	e.dropStrayPlaintext()
	e.dropEarlyJoins()
	e.dropEarlyClientDials()
	e.dropBatchSummaries()
	e.dropStaleProbes()
	e.dropStaleSuspicions()
	e.dropEarlyPublishes()
	e.dropLateReplies()
	e.dropRememberedLeaders()
	e.dropReplayedRecords()
	e.markWrongPorts()
	e.markWrongNames()
	e.markClones()
	e.markTakenNames()
	e.dropEarlySelfDials()
	e.sortFacts()
	e.markWitnesses()
	e.markStrayFiles()
	return e
}

// addFacts appends the relevant lines of one log to e.Facts, and estimates the time of those without a timestamp.
func (e *Evidence) addFacts(log *timeline.Speaker, authors map[*timeline.Sighting]*Member, isRelevant func(*Fact) bool) {
	now, highestTerm := model.NoStamp, model.Term(0)
	if i := slices.IndexFunc(log.Seen, func(s timeline.Sighting) bool { return s.Time != model.NoStamp }); i >= 0 {
		now = log.Seen[i].Time
	}

	for k := range log.Seen {
		s := &log.Seen[k]
		f := &Fact{Sighting: s, By: authors[s], At: s.Time, End: s.Until, Sign: SignOf(&s.Event)}
		switch {
		case s.Time != model.NoStamp:
			now = s.Until
		case now == model.NoStamp: // in a log without timestamps, each line counts as a second
			f.At, f.End = model.Stamp(s.Pos.Line)*second, model.Stamp(s.LastPos.Line)*second
			e.countedUntil = max(e.countedUntil, f.End)
		case k > 0 && log.Seen[k-1].Pos.Source == s.Pos.Source && log.Seen[k-1].Pos.Line > s.Pos.Line:
			f.At = findTimeAbove(log.Seen[:k], s.Pos, now)
			f.End = f.At
		default:
			f.At = bannerTime(log.Seen[k:], now)
			f.End, now = f.At, f.At
		}

		isNoise := f.Sign == model.NoSign || f.Sign == model.NoiseLine && s.Symptom.Condition == ""
		if isNoise || f.By == nil || isSupervision(s) || !isRelevant(f) {
			continue
		}
		if y := s.Symptom; y != nil {
			f.Trouble, f.About = y.Trouble, e.findPeer(y, f.By)
		}
		if s.Kind == model.Panicked && !s.Has(model.HasLast) {
			f.Trouble = errclass.OfPanic(s.Text)
		}
		if f.Has(model.HasTerm) {
			highestTerm = max(highestTerm, f.Term)
		}

		f.View, f.highestTerm = viewOf(f), highestTerm
		e.Facts = append(e.Facts, f)
	}
}

// findPeer returns the member that a line of author is about, or nil.
func (e *Evidence) findPeer(y *model.Symptom, author *Member) *Member {
	if len(e.Duplicates) > 0 && len(y.Peer) > 0 && slices.Contains(y.Self, y.Peer[0]) {
		return author // it means itself, although another process has the same ID
	}
	for _, w := range y.Peer {
		if m := e.ByAlias[w]; m != nil {
			return m
		}
	}
	return nil
}

// findTimeAbove returns the last timestamp above a position, or a default. The parser emits a panic only once it has
// attributed it, which may be after the next start.
func findTimeAbove(seen []timeline.Sighting, at model.Position, otherwise model.Stamp) model.Stamp {
	for i := len(seen) - 1; i >= 0; i-- {
		if s := &seen[i]; s.Time != model.NoStamp && (s.Pos.Source != at.Source || s.Pos.Line < at.Line) {
			return s.Time
		}
	}
	return otherwise
}

// bannerTime estimates the time of seen[0], which has no timestamp. A start or stop banner takes the next timestamp, since
// the previous one may be days old. Any other line takes last.
func bannerTime(seen []timeline.Sighting, last model.Stamp) model.Stamp {
	const most = 64 // lines to look ahead
	sign := SignOf(&seen[0].Event)
	if sign != model.StartedUp && sign != model.ShuttingDown {
		return last
	}

	for i := range seen[:min(most, len(seen))] {
		s := &seen[i]
		if sign == model.ShuttingDown && SignOf(&s.Event) == model.StartedUp {
			break
		}
		if s.Time != model.NoStamp {
			return max(last, s.Time)
		}
	}
	return last
}

// sortFacts sorts the facts by time and then by term, and indexes them by member.
func (e *Evidence) sortFacts() {
	slices.SortStableFunc(e.Facts, func(a, b *Fact) int {
		return cmp.Or(cmp.Compare(a.At, b.At), cmp.Compare(a.highestTerm, b.highestTerm))
	})
	e.FactsBy, e.FactsAbout = make([][]*Fact, len(e.Members)), make([][]*Fact, len(e.Members))
	for i, f := range e.Facts {
		f.Seq = i
		e.FactsBy[f.By.Index] = append(e.FactsBy[f.By.Index], f)
		if f.IsAboutPeer() {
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
func (e *Evidence) FindByID(id model.NodeID) *Member {
	if m := e.ByAlias[strconv.FormatUint(uint64(id), 16)]; m != nil {
		return m
	}
	return e.ByAlias[id.String()]
}

// Quote returns the line of a fact as evidence for a report.
func (e *Evidence) Quote(f *Fact, says string) model.Quote {
	q := model.Quote{Source: f.Pos.Source, Line: f.Pos.Line, Says: says}
	if e.Options.Text != nil {
		q.Text = e.Options.Text(f.Pos)
	}
	return q
}

// FormatStamp formats a time for a report. It returns nil unless the time comes from a real timestamp.
func (e *Evidence) FormatStamp(at model.Stamp) *string {
	isLineNumber := !e.HasStamps || e.countedUntil > 0 && at <= e.countedUntil
	if isLineNumber || at >= Forever {
		return nil
	}
	return phrase.Stamp(at)
}
