package hypotheses

import (
	"slices"

	"github.com/raftdiag/raftdiag"
)

// Which voters are down at the same time.

// An absence is a time in which a member is down.
type absence struct {
	m        *member
	from, to raftdiag.Stamp
}

// downAtOnce are the most of some members that are down at one moment.
func (t *trial) downAtOnce(of []*member) []*member {
	var list []absence
	for _, m := range t.down {
		switch {
		case !slices.Contains(of, m):
		case !m.logged():
			list = append(list, t.absencesSeen(m)...)
		case t.beside(m):
			list = append(list, t.absenceLogged(m)...)
		}
	}
	var most []*member
	for _, x := range list {
		var now []*member
		for _, a := range list {
			if a.from <= x.from && a.to > x.from {
				now = append(now, a.m)
			}
		}
		if len(now) > len(most) {
			most = now
		}
	}
	return most
}

// absenceLogged is from when a member with a log is missed until it starts again. It has none if
// only its log is silent, as is that of a process that hangs.
func (t *trial) absenceLogged(m *member) []absence {
	a := absence{m, forever, forever}
	for _, f := range slices.Concat(t.missing(m), t.observe(dies, m), t.observe(stops, m)) {
		a.from = min(a.from, f.at)
	}
	if a.from == forever {
		return nil
	}
	if later := between(t.runs[m.no], a.from+1, forever); len(later) > 0 {
		a.to = later[0].at
	}
	return []absence{a}
}

// absencesSeen are those of a member without a log: each lasts until another node is connected with it
// or follows it. Where a leader is elected after it was last missed, nothing shows that it stayed away.
func (t *trial) absencesSeen(m *member) (list []absence) {
	lost := t.missing(m)
	for _, f := range lost {
		if n := len(list); n > 0 && f.at < list[n-1].to {
			continue
		}
		a := absence{m, f.at, forever}
		if later := between(t.reached[m.no], f.until+1, forever); len(later) > 0 {
			a.to = later[0].at
		}
		list = append(list, a)
	}
	if n := len(list); n > 0 {
		if last := lost[len(lost)-1].until; len(t.changesIn(last+1, forever)) > 0 {
			list[n-1].to = min(list[n-1].to, last+t.times(around))
		}
	}
	return list
}

// beside reports whether a member's log runs at the time of another, of one that
// misses it if any does, or ended no longer before than the trouble lasts. Else its
// clock is off, or the logs are of different days.
func (t *trial) beside(m *member) bool {
	who := t.members
	if lost := t.missing(m); len(lost) > 0 {
		who = nil
		for _, f := range lost {
			who = append(who, f.by)
		}
	}
	return slices.ContainsFunc(who, func(n *member) bool {
		return n != m && n.logged() && n.firstWord()-m.lastWord() <= t.to-t.from && m.firstWord() <= n.lastWord()
	})
}

// gone reports whether others miss a member until after its last line.
func (t *trial) gone(m *member) bool {
	if !m.logged() {
		return true
	}
	lost := t.missing(m)
	return t.aligned && len(lost) > 0 && lost[len(lost)-1].until > m.lastWord() && len(t.observe(lives, m)) == 0
}
