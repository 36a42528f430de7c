package statuses

import (
	"cmp"
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
)

// A limit is the threshold at which one kind of operation is slow.
type limit struct {
	name    say.Phrase
	slow    time.Duration // the least mean that is slow
	samples uint64        // how many a mean needs, unless they add up to longWait
}

// limits apply to means, and lie well above etcd's recommendations for the 99th percentile (10 and 25 ms). The limit for
// round trips is that of etcd's own alert, and allows for members on different continents.
var limits = map[model.TimingKind]limit{
	model.WALFsyncTime:      {"WAL fsync", 50 * time.Millisecond, 3},
	model.LogAppendTime:     {"log append", 100 * time.Millisecond, 3},
	model.BackendCommitTime: {"backend commit", 100 * time.Millisecond, 3},
	model.RoundTripTime:     {"round trip", 150 * time.Millisecond, 2},
}

const (
	longWait        = time.Second
	slowSyncPercent = 1 // of the syncs between two scrapes may take over half a second
)

// A measure is the mean time of one kind of operation on one member.
type measure struct {
	kind      model.TimingKind
	by, peer  *history.Member // peer is set only for round trips
	mean      time.Duration
	tail      model.Syncs // set, in place of the mean, if too many syncs took long
	isCurrent bool        // it covers the time just before the scrape, and not all since the process started
	scrape    *model.Event
	line      int64
}

func (x *measure) isSlow() bool { return x.mean >= limits[x.kind].slow || x.tail.Slow > 0 }

// hasSameEnds reports whether two measures concern the same disk, or the same link in either direction.
func (x *measure) hasSameEnds(o *measure) bool {
	isReverse := x.by == o.peer && x.peer == o.by
	return isReverse || x.by == o.by && x.peer == o.peer
}

// measureAll returns the measures of each member's newest scrape, if that is wanted.
func (s *outputSet) measureAll(isWanted func(*model.Event) bool) (all []measure) {
	for _, m := range s.members {
		scrapes := s.listScrapes(m)
		if len(scrapes) == 0 || !isWanted(scrapes[len(scrapes)-1]) {
			continue
		}

		newest, earlier := scrapes[len(scrapes)-1], scrapes[:len(scrapes)-1]
		for _, t := range newest.Status.Timings {
			x := measure{kind: t.Kind, by: m, peer: s.findNamesake(s.findMember([]string{t.Peer})), scrape: newest, line: t.Line}
			if t, x.isCurrent = subtractEarlier(t, earlier); hasSamples(t) && (x.peer != nil) == (t.Kind == model.RoundTripTime) {
				x.mean = time.Duration(uint64(t.Total) / t.Count)
				all = append(all, x)
			}
		}

		if tail := measureTail(newest, earlier); tail.Slow > 0 {
			all = append(all, measure{kind: model.WALFsyncTime, by: m, tail: tail, isCurrent: true, scrape: newest, line: newest.Pos.Line})
		}
	}
	return all
}

// findNamesake returns the first member with the name of m, which may be nil. Only the logs may show that two aliases are one node.
func (s *outputSet) findNamesake(m *history.Member) *history.Member {
	if m == nil || m.Name == phrase.UnnamedNode {
		return m
	}
	if i := slices.IndexFunc(s.members, func(o *history.Member) bool { return o.Name == m.Name }); i >= 0 {
		return s.members[i]
	}
	return m
}

// listScrapes returns the scrapes of a member's last process, oldest first. Without times, files are ordered by their counts.
func (s *outputSet) listScrapes(m *history.Member) (scrapes []*model.Event) {
	isTimed, files := true, map[string]bool{}
	for _, l := range s.snapshots {
		for _, e := range l.outputs {
			if s.findNamesake(l.by) == m && (len(e.Status.Timings) > 0 || e.Status.Syncs != nil) {
				scrapes, isTimed, files[e.Pos.Source] = append(scrapes, e), isTimed && e.Time != model.NoStamp, true
			}
		}
	}

	slices.SortStableFunc(scrapes, func(a, b *model.Event) int {
		switch {
		case isTimed:
			return cmp.Compare(a.Time, b.Time)
		case len(files) == 1:
			return cmp.Compare(a.Pos.Line, b.Pos.Line)
		}
		return cmp.Compare(countSamples(a), countSamples(b))
	})

	for i := len(scrapes) - 1; i > 0; i-- {
		if haveCountersFallen(scrapes[i-1], scrapes[i]) {
			return scrapes[i:]
		}
	}
	return scrapes
}

func countSamples(e *model.Event) (n uint64) {
	for _, t := range e.Status.Timings {
		n += t.Count
	}
	return n
}

func hasSamples(t model.Timing) bool {
	l, isKnown := limits[t.Kind]
	areEnough := t.Count >= l.samples || t.Count > 0 && t.Total >= longWait
	return isKnown && t.Total >= 0 && areEnough
}

// subtractEarlier returns the part of a timing since the newest earlier scrape that leaves enough samples.
// If none does, it returns the whole and false.
func subtractEarlier(t model.Timing, earlier []*model.Event) (part model.Timing, isCurrent bool) {
	if t.Period > 0 {
		return t, true
	}

	for _, e := range slices.Backward(earlier) {
		if old := findTiming(e, &t); old != nil && old.Count <= t.Count {
			part = t
			part.Count, part.Total = t.Count-old.Count, t.Total-old.Total
			if hasSamples(part) {
				return part, true
			}
		}
	}
	return t, false
}

// measureTail returns the syncs since the scrape before, if too many of them were slow. A mean can hide those.
func measureTail(newest *model.Event, earlier []*model.Event) model.Syncs {
	if len(earlier) == 0 {
		return model.Syncs{}
	}

	a, b := earlier[len(earlier)-1].Status.Syncs, newest.Status.Syncs
	if a == nil || b == nil {
		return model.Syncs{}
	}
	if b.Count <= a.Count || b.Slow <= a.Slow || 100*(b.Slow-a.Slow) < slowSyncPercent*(b.Count-a.Count) {
		return model.Syncs{}
	}
	return model.Syncs{Count: b.Count - a.Count, Slow: b.Slow - a.Slow}
}
