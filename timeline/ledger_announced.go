package timeline

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/model"
)

// The commit index in a leader's message is that leader's, whichever end logs it.

// dropUnannouncedCommits withdraws the commits that only applied entries suggest, if the appends keep stating a lower index. A few
// may have been built before the commit, and logged after it.
//
//	applied          index=15
//	sending message  type=AppendEntries prev_log_index=15 commit=0
func (l *Lane) dropUnannouncedCommits() {
	if l.printsCommit() || l.kinds[model.Applied] == 0 {
		return
	}

	announced, last := model.Index(0), l.lo
	for i := l.lo; i < l.hi; i++ {
		if r := l.rec(i); r.announcesCommit() {
			announced, last = max(announced, model.Index(r.c)), i
		}
	}

	isAbove := func(s Step) bool { return s.Value > announced && l.rec(int(s.At)).kind == model.Applied }
	before := stepsBetween(l.commits, l.lo-1, last)
	if k := slices.IndexFunc(before, isAbove); k >= 0 && l.elapsed(int(before[k].At), int(before[len(before)-1].At)+1) >= minOverdue {
		l.commits = slices.DeleteFunc(l.commits, isAbove)
	}
}

// announcesCommit reports whether a record is a leader's message with its commit index. hashicorp/raft's heartbeats have only zeros.
func (r *record) announcesCommit() bool {
	isFromLeader := !r.isWide() && r.isMessage() && isAppendOrHeartbeat(r.mtype)
	return isFromLeader && r.has(model.HasCommit) && (r.c > 0 || r.index() > 0)
}

// addAnnouncedCommits gives each leader the commit indexes that its followers receive, if no lane shows one of its own.
func (t *Timeline) addAnnouncedCommits() {
	if slices.ContainsFunc(cmp.Or(t.whole, t).Lanes, func(l *Lane) bool { return !l.hidesCommits() }) {
		return
	}

	for _, l := range t.Lanes {
		var steps []Step
		for _, f := range t.Lanes {
			steps = append(steps, l.listAnnouncedTo(f)...)
		}
		slices.SortStableFunc(steps, func(a, b Step) int { return int(a.At - b.At) })

		var commit model.Index
		for _, s := range steps {
			appendRise(&l.commits, &commit, l.lo, int(s.At), s.Value)
		}
		l.hasAnnouncedCommits = true
	}
}

// listAnnouncedTo returns the commit index of each append that f receives from l. It places each at the response to the append
// before it, which needs no clock.
func (l *Lane) listAnnouncedTo(f *Lane) (steps []Step) {
	responses := l.Receives(Channel{f.Node, l.Node, model.MsgAppResp})
	for k, i := range f.Receives(Channel{l.Node, f.Node, model.MsgApp}) {
		if r := f.rec(int(i)); r.has(model.HasCommit) && len(responses) > 0 {
			steps = append(steps, Step{responses[max(0, min(k, len(responses))-1)], model.Index(r.c)})
		}
	}
	return steps
}

// hidesCommits reports whether none of the lane's own lines has a commit index, so that more may have committed than is known.
func (l *Lane) hidesCommits() bool { return len(l.commits) == 0 || l.hasAnnouncedCommits }
