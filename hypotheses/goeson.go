package hypotheses

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag"
)

// recoveries are signs that something came right again.
var recoveries = setOf([]raftdiag.Sign{raftdiag.LinkUp, raftdiag.Serving, raftdiag.StartedUp, raftdiag.SnapshotApplied, raftdiag.QuotaCleared})

// goesOn reports whether the logs end in the trouble: the lines of its first cause are
// among the last ones, and none after them shows that anything came right. What a group
// shows now and then while all is well does not count, unless it repeats and is all that the cause rests on.
func (t *trial) goesOn() bool {
	if t.last && len(t.causes) > 0 && t.staysUnfit(t.causes[0]) {
		return true
	}
	if !t.last || !t.lasts() {
		return false
	}
	lines := t.troubles
	if len(t.causes) > 0 {
		if slices.ContainsFunc(t.causes[0].nodes, t.stillApart) {
			return true
		}
		lines = t.causes[0].lines
	}
	if len(t.causes) == 0 || moments(lines, t.times(atOnce)) < again || slices.ContainsFunc(lines, func(f *fact) bool { return !isPassing[f.sign] }) {
		lines = filter(lines, func(f *fact) bool { return !isPassing[f.sign] })
	}
	if len(lines) == 0 {
		return false
	}
	last := slices.MaxFunc(lines, func(a, b *fact) int { return cmp.Or(cmp.Compare(a.until, b.until), cmp.Compare(a.no, b.no)) })
	return !slices.ContainsFunc(between(t.facts, last.until, t.over), func(f *fact) bool {
		return f.no > last.no && (recoveries[f.sign] || f.view == leads || f.view == knows)
	})
}

// staysUnfit reports whether a node's storage failed, and its log shows no recovery after that. Some
// systems say it once and then run on without their log.
func (t *trial) staysUnfit(x *explanation) bool {
	if !x.cause.unfit || !x.proven {
		return false
	}
	last := slices.MaxFunc(x.lines, func(a, b *fact) int { return cmp.Compare(a.until, b.until) })
	return !slices.ContainsFunc(between(t.said[last.by.no], last.until, t.over), func(f *fact) bool {
		return f.no > last.no && (recoveries[f.sign] && f.sign != raftdiag.LinkUp || f.sign == raftdiag.SnapshotMade || f.view == leads || f.view == knows)
	})
}
