package history

import (
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

const (
	second     = model.Stamp(time.Second)
	clockSlack = model.Stamp(3e7) // timestamps of simultaneous events may be this far out of order
	minSkew    = 30 * second      // a smaller offset may be a delay
	maxClocks  = 128              // clocks are not compared in larger clusters
)

// noBound means that the logs put no limit on the offset between two clocks.
const noBound = model.Stamp(1) << 61

// FindClockOffsets returns how far each member's clock is ahead of the median clock, where elections prove an offset. It
// relies on causality: a member becomes leader before another learns of it, and a vote is requested, granted and counted in
// that order. It returns nil if the timestamps are consistent, or if no constant offsets make them so, which means that a
// clock was stepped.
func (e *Evidence) FindClockOffsets() map[*Member]model.Stamp {
	n := len(e.Members)
	if n < 2 || n > maxClocks {
		return nil
	}

	ahead := e.findClockBounds()
	wrong := false
	for a := range ahead {
		for b := range ahead[a] {
			wrong = wrong || ahead[a][b] < -clockSlack
			if a != b && ahead[a][b] < noBound {
				ahead[a][b] += clockSlack // otherwise small inversions add up to a negative cycle
			}
		}
	}

	if !wrong {
		return nil
	}

	for k := range n { // Floyd-Warshall: derive the transitive bounds
		for a := range n {
			for b := range n {
				if x, y := ahead[a][k], ahead[k][b]; x < noBound && y < noBound {
					ahead[a][b] = min(ahead[a][b], x+y)
				}
			}
		}
	}

	for a := range n {
		if ahead[a][a] < 0 {
			return nil
		}
	}

	// Assign the offsets in turn, each within the bounds that the earlier ones impose.
	offset := make([]model.Stamp, n)
	bound := make([]bool, n)
	for b := range n {
		low, high := -noBound, noBound
		for a := range b {
			if ahead[a][b] < noBound {
				high = min(high, offset[a]+ahead[a][b])
			}
			if ahead[b][a] < noBound {
				low = max(low, offset[a]-ahead[b][a])
			}
		}

		bound[b] = low > -noBound || high < noBound
		isNarrow := low > -noBound && high < noBound && high-low < second+2*e.Resolution
		switch {
		case isNarrow && (low > 0 || high < 0):
			offset[b] = low + (high-low)/2
		case low > 0:
			offset[b] = low
		case high < 0:
			offset[b] = high
		}
	}

	// The median clock is the reference.
	var sorted []model.Stamp
	for i, m := range e.Members {
		if m.HasLog() && (bound[i] || i == 0) {
			sorted = append(sorted, offset[i])
		}
	}

	if len(sorted) == 0 {
		return nil
	}

	slices.Sort(sorted)
	median := sorted[(len(sorted)-1)/2]
	out := map[*Member]model.Stamp{}
	for i, m := range e.Members {
		if d := offset[i] - median; d < -clockSlack || d > clockSlack {
			out[m] = d
		}
	}
	return out
}

// findClockBounds returns a matrix in which [a][b] is the most that the clock of member b can be ahead of that of a.
func (e *Evidence) findClockBounds() [][]model.Stamp {
	n := len(e.Members)
	ahead := make([][]model.Stamp, n)
	for a := range ahead {
		ahead[a] = make([]model.Stamp, n)
		for b := range ahead[a] {
			if a != b {
				ahead[a][b] = noBound
			}
		}
	}

	type step uint8
	const (
		leads step = iota
		asks
		grants
	)

	type action struct {
		step  step
		group string
		term  model.Term
		by    *Member
		to    *Member // nil for leads
	}

	type when struct {
		first  model.Stamp
		recurs bool // it recurred much later, in another incarnation of the group
	}

	done := map[action]when{}
	do := func(d action, at model.Stamp) {
		w, ok := done[d]
		if !ok {
			w.first = at
		}
		w.recurs = w.recurs || at-w.first > 5*second || w.first-at > 5*second
		w.first = min(w.first, at)
		done[d] = w
	}

	each := func(use func(f *Fact)) {
		for _, f := range e.Facts {
			if f.Time != model.NoStamp && f.hasNonzeroTerm() && f.Type != model.MsgPreVote {
				use(f)
			}
		}
	}

	fine := make([]bool, n) // by member: its timestamps have sub-second precision
	each(func(f *Fact) {
		fine[f.By.Index] = fine[f.By.Index] || f.Time%second != 0
		switch f.Sign {
		case model.RoleTaken:
			if f.Role == model.Leader {
				do(action{leads, f.Group, f.Term, f.By, nil}, f.Time)
			}
		case model.VoteAsked:
			do(action{asks, f.Group, f.Term, f.By, f.About}, f.Time)
		case model.VoteGranted:
			do(action{grants, f.Group, f.Term, f.By, f.About}, f.Time)
		}
	})

	each(func(f *Fact) {
		if !f.IsAboutPeer() {
			return
		}

		var before []action
		switch f.Sign {
		case model.LeaderKnown:
			before = []action{{leads, f.Group, f.Term, f.About, nil}}
		case model.RoleTaken:
			if f.Role == model.Follower {
				before = []action{{leads, f.Group, f.Term, f.About, nil}}
			}
		case model.VoteGranted:
			before = []action{{asks, f.Group, f.Term, f.About, f.By}}
		case model.VoteGot:
			before = []action{{grants, f.Group, f.Term, f.About, f.By}}
		}

		for _, d := range before {
			if w, ok := done[d]; ok && !w.recurs {
				at := &ahead[f.About.Index][f.By.Index]
				late := f.Time - w.first
				if !fine[f.By.Index] {
					late += second // the timestamp is truncated by up to a second
				}
				*at = min(*at, late)
			}
		}
	})

	e.boundByStepDowns(ahead)
	return ahead
}

// boundByStepDowns adds that a member learns of a leader before that steps down. One that was paused may read an old message later,
// so this counts only if its whole log is later.
func (e *Evidence) boundByStepDowns(ahead [][]model.Stamp) {
	type tenure struct {
		leader *Member
		group  string
		term   model.Term
	}

	leads, ends := map[tenure]bool{}, map[tenure]model.Stamp{}
	for _, f := range e.Facts {
		if f.Time == model.NoStamp || !f.hasNonzeroTerm() {
			continue
		}

		own := tenure{f.By, f.Group, f.Term}
		if f.Sign == model.RoleTaken {
			if leads[own] && f.Role != model.Leader {
				ends[own] = f.Time
			}
			leads[own] = f.Role == model.Leader
		}

		end, hasEnded := ends[tenure{f.About, f.Group, f.Term}]
		if hasEnded && f.Sign == model.LeaderKnown && e.FactsBy[f.By.Index][0].Time > end+minSkew {
			at := &ahead[f.By.Index][f.About.Index]
			*at = min(*at, end-f.Time-second)
		}
	}
}

// shiftClocks returns copies of the logs with each member's offset subtracted from its timestamps.
func (e *Evidence) shiftClocks(logs []*timeline.Speaker, offsets map[*Member]model.Stamp) []*timeline.Speaker {
	authors := map[*timeline.Sighting]*Member{}
	spans := map[*timeline.Speaker]*Member{}
	for m := range offsets {
		for _, s := range m.Lines {
			authors[s] = m
		}
		for _, log := range m.Logs {
			spans[log] = m
		}
	}

	out := make([]*timeline.Speaker, len(logs))
	for i, log := range logs {
		set := *log
		set.Seen, set.Spans = slices.Clone(log.Seen), slices.Clone(log.Spans)
		for k := range set.Seen {
			if s := &set.Seen[k]; s.Time != model.NoStamp {
				d := offsets[authors[&log.Seen[k]]]
				s.Time, s.Until = s.Time-d, s.Until-d
			}
		}

		if d := offsets[spans[log]]; d != 0 {
			for k := range set.Spans {
				set.Spans[k].From, set.Spans[k].To = set.Spans[k].From-d, set.Spans[k].To-d
			}
		}
		out[i] = &set
	}
	return out
}

// noteClockOffsets returns a note for each clock that was corrected. format takes the member, the
// offset and its direction.
func (e *Evidence) noteClockOffsets(offsets map[*Member]model.Stamp, format say.Phrase) []model.Note {
	var list []model.Note
	for _, m := range e.Members {
		d, way := offsets[m], say.Words("ahead")
		if d < 0 {
			d, way = -d, say.Words("behind")
		}
		if d != 0 && m.HasLog() {
			list = append(list, model.Note{Name: "clock-offset", Evidence: []model.Quote{},
				Summary: say.Format(format+"; its timestamps were adjusted for comparison",
					say.Input(m.String()), say.Period(time.Duration(d)), way)})
		}
	}
	return list
}
