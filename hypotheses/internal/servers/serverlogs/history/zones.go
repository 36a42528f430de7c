package history

import (
	"cmp"
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/model"
)

// A log in local time is hours away from the others, and one whose year was guessed may be years away. Two nodes log a new
// leader, or a connection between them, at nearly the same moment. If such lines never coincide as written, but do when
// shifted by a time zone, that shift is the offset. Any other offset needs more evidence, since a node may also learn of a
// leader late.

// A sharedEvent is an event that more than one member logs.
type sharedEvent struct {
	at    model.Stamp
	group string
	term  model.Term
	a, b  *Member // the leader and nil, or the ends of a connection in the order of the members

	isByLeader bool // the member logged it after becoming the leader
}

const (
	sameMoment      = 2 * time.Second
	maxSharedEvents = 100 // per member; the newest are kept
)

func (e *Evidence) listSharedEvents(m *Member) (events []sharedEvent) {
	facts := e.FactsBy[m.Index]
	withRole := 0 // the member's role is known for this many events
	for i := len(facts) - 1; i >= 0 && len(events) < maxSharedEvents; i-- {
		f := facts[i]
		if f.Sign == model.RoleTaken || f.Sign == model.StartedUp {
			for ; withRole < len(events); withRole++ {
				later := &events[withRole]
				later.isByLeader = f.Role == model.Leader && f.Group == later.group
			}
		}

		x := sharedEvent{at: f.Time, group: f.Group}
		switch {
		case f.Time == model.NoStamp:
			continue
		case f.Sign == model.RoleTaken && f.Role == model.Leader:
			x.a, x.term = m, f.Term
		case f.Sign == model.LeaderKnown && f.About != nil:
			x.a, x.term = f.About, f.Term
		case f.Sign == model.LinkUp && f.About != nil && f.About != m:
			x.a, x.b = e.Members[min(m.Index, f.About.Index)], e.Members[max(m.Index, f.About.Index)]
		default:
			continue
		}

		if !slices.ContainsFunc(events, func(o sharedEvent) bool { return o.isLike(x) && time.Duration(o.at-x.at) < sameMoment }) {
			events = append(events, x)
		}
	}
	return events
}

func (x sharedEvent) isLike(o sharedEvent) bool {
	isSameSubject := x.a == o.a && x.b == o.b && x.group == o.group
	termsAgree := x.term == o.term || x.term == 0 || o.term == 0

	// Each new leader logs its connections, as in hashicorp/raft's "pipelining replication". Those of two leaders are of different terms.
	areOfTwoLeaders := x.b != nil && x.isByLeader && o.isByLeader
	return isSameSubject && termsAgree && !areOfTwoLeaders
}

// measureZone returns how far the timestamps of b are ahead of those of a, if their events show it.
func measureZone(a, b []sharedEvent) (ahead model.Stamp, ok bool) {
	const year = 365 * 24 * time.Hour
	votes, pairs := map[model.Stamp]int{}, 0
	for _, x := range a {
		for _, y := range b {
			if !x.isLike(y) {
				continue
			}
			pairs++
			inYear := y.at.Time().AddDate(-int(time.Duration(y.at-x.at).Round(year)/year), 0, 0)
			d := inYear.Sub(x.at.Time())
			if zone := d.Round(time.Duration(zoneStep)); (d-zone).Abs() < sameMoment && zone.Abs() <= 14*time.Hour {
				votes[model.Stamp(y.at.Time().Sub(inYear)+zone)]++
			}
		}
	}

	if votes[0] > 0 {
		return 0, true
	}
	if len(votes) == 0 {
		return measureSkew(a, b)
	}

	most := pairs / 50 // this many pairs may coincide by chance
	for offset, n := range votes {
		if n >= most {
			ahead, ok, most = offset, n > most, n
		}
	}
	return ahead, ok
}

// measureSkew returns by how much the clock of b is ahead of that of a, if events at separate times agree on one
// offset, and on no other. Periodic events agree on several.
func measureSkew(a, b []sharedEvent) (ahead model.Stamp, ok bool) {
	const maxSkew, minApart = 3600 * second, 5 * second
	type pair struct{ at, offset model.Stamp }
	var pairs []pair
	for _, x := range a {
		for _, y := range b {
			if d := y.at - x.at; x.isLike(y) && max(d, -d) < maxSkew {
				pairs = append(pairs, pair{x.at, d})
			}
		}
	}

	slices.SortFunc(pairs, func(p, q pair) int { return cmp.Compare(p.offset, q.offset) })
	most := 0
	for from, to := 0, 0; from < len(pairs); from++ {
		for to < len(pairs) && pairs[to].offset-pairs[from].offset < second/2 {
			to++
		}
		agreeing := pairs[from:to]
		if !slices.ContainsFunc(agreeing, func(p pair) bool { return max(p.at-agreeing[0].at, agreeing[0].at-p.at) >= minApart }) {
			continue
		}
		if ok && time.Duration(pairs[from].offset-ahead) >= sameMoment {
			return 0, false
		}
		if !ok || len(agreeing) > most {
			ahead, ok, most = agreeing[len(agreeing)/2].offset, true, len(agreeing)
		}
	}
	return ahead, ok && max(ahead, -ahead) >= minSkew
}

// isZoneOffset reports whether a different time zone or year can explain an offset.
func isZoneOffset(d model.Stamp) bool { return d%zoneStep == 0 }

// findZoneOffsets returns how far each member's timestamps are ahead of the median, where shared events show an offset.
func (e *Evidence) findZoneOffsets() map[*Member]model.Stamp {
	if len(e.Members) > maxClocks {
		return nil
	}

	events := map[*Member][]sharedEvent{}
	var placed []*Member
	for _, m := range e.Members {
		events[m] = e.listSharedEvents(m)
		if len(placed) == 0 || len(events[m]) > len(events[placed[0]]) {
			placed = []*Member{m}
		}
	}

	offsets := map[*Member]model.Stamp{}
	sorted := []model.Stamp{0}
	for i := 0; i < len(placed); i++ {
		for _, m := range e.Members {
			if slices.Contains(placed, m) {
				continue
			}
			if d, ok := measureZone(events[placed[i]], events[m]); ok {
				offsets[m] = offsets[placed[i]] + d
				placed, sorted = append(placed, m), append(sorted, offsets[m])
			}
		}
	}

	slices.Sort(sorted)
	median := sorted[(len(sorted)-1)/2]
	for _, m := range placed {
		offsets[m] -= median
		if time.Duration(offsets[m]).Abs() < sameMoment {
			delete(offsets, m)
		}
	}
	return offsets
}
