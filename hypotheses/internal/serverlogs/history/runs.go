package history

import (
	"slices"
	"sort"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/generic"
)

// The runs of each process, and the times in which it is away on purpose.

// findRuns finds the runs of each process, its planned absences, and when all are stopped.
func (h *History) findRuns() {
	for _, m := range h.Members {
		p := newProcess(h, m)
		for _, f := range h.FactsBy[m.Index] {
			p.read(f)
		}
		p.endBriefStop(Forever)
		p.endStopAtServing()
		p.endStopInCalmRun(m.LastLineAt())
		h.FinalStop[m.Index] = p.stop
		h.firstServedAt = append(h.firstServedAt, p.findFirstServing())
	}
	h.ShutdownAt = h.End + 1
	h.findRetirements()
	var last []raftdiag.Stamp
	logged := 0
	for _, m := range h.Members {
		if len(h.FactsBy[m.Index]) > 0 && !h.IsRetired(m, Forever) {
			logged++
		}
		if stop := h.FinalStop[m.Index]; stop != nil && len(Between(h.Runs[m.Index], stop.At+1, Forever)) == 0 {
			last = append(last, stop.At)
		}
	}
	if len(last) > 1 && 2*len(last) > logged {
		h.ShutdownAt = h.findShutdown(last)
	}
}

// A process is what a member's log has told of its starts and stops so far.
type process struct {
	*History
	m                *Member
	printsStarts     bool             // it prints its starts as symptoms
	hasProcessStarts bool             // some starts are of the process, not of a group
	logsNoStop       bool             // it logs no stop; a program with a banner does
	fatal            []raftdiag.Stamp // when it says what ends it
	ready            *Fact            // see findReadyLine

	groups      map[string]bool // those that its run has started
	hasView     bool            // its run has said whether it knows a leader
	isCalm      bool            // its run has not missed a leader, and has not failed
	ledAt       raftdiag.Stamp  // when it last knew a leader
	stop        *Fact           // the orderly stop from which it is not back
	serving     *Fact           // it serves after that stop, and has missed no leader
	briefStopAt raftdiag.Stamp  // since when it was away, if it logs no stop and came back so soon that it may have been planned
}

func newProcess(h *History, m *Member) *process {
	said := h.FactsBy[m.Index]
	p := &process{History: h, m: m, ready: findReadyLine(said), hasView: true, briefStopAt: Forever}
	p.printsStarts = slices.ContainsFunc(said, func(f *Fact) bool { return f.Sign == raftdiag.StartedUp && f.Symptom != nil })
	p.hasProcessStarts = slices.ContainsFunc(said, func(f *Fact) bool { return p.isStart(f) && f.Group == "" })
	p.logsNoStop = !slices.ContainsFunc(said, func(f *Fact) bool { return p.isStart(f) && f.What() != raftdiag.EndsSilently })
	for _, f := range generic.Filter(said, WithSign(raftdiag.Died, raftdiag.SelfRemoved, raftdiag.JoinFailed)) {
		p.fatal = append(p.fatal, f.At)
	}
	return p
}

// isStart reports whether a line is a start of the process or of one of its groups.
func (p *process) isStart(f *Fact) bool {
	return f.Sign == raftdiag.StartedUp && (!p.printsStarts || f.Symptom != nil)
}

// read takes the next line of the log.
func (p *process) read(f *Fact) {
	starts := p.isStart(f) && !p.isSameStart(f)
	switch {
	case p.stop == nil:
	case p.serving != nil && (f.At-p.serving.At > p.Timeouts(Missed) || f.Sign == raftdiag.ShuttingDown || starts):
		p.endStopAtServing()
	case p.worksAfterStop(f):
		p.endStop(f.At)
	case f.View == Leaderless || IsFatal[f.Sign]:
		p.serving = nil
	case f.Sign == raftdiag.Serving && p.StartsAgain(p.m, p.stop.At-1):
		p.serving = f
	}
	runs, led := p.Runs[p.m.Index], f.View == Leads || f.View == KnowsLeader
	switch {
	case f == p.ready:
		f.BeginsRun, p.hasView = true, false
		p.Runs[p.m.Index] = append(runs, f)
	case f.Sign == raftdiag.ShuttingDown && !IsNear(p.fatal, f.At, p.Timeouts(2*Around)):
		if p.endStopInCalmRun(f.At); p.stop == nil {
			p.stop = f
		}
	case starts && (len(p.groups) == 0 || (p.hasProcessStarts && f.Group == "" || !p.hasProcessStarts && p.groups[f.Group]) && (p.hasView || p.printsStarts)):
		p.beginRun(f)
	case led && p.stop != nil && len(runs) > 0 && runs[len(runs)-1].At >= p.stop.At:
		p.endStop(f.At)
	case led:
		p.endBriefStop(f.At)
	case starts:
		p.groups[f.Group] = true
	}
	p.hasView = p.hasView || led || f.View == Leaderless
	p.isCalm = p.isCalm && f.View != Leaderless && !IsFatal[f.Sign]
	if led {
		p.ledAt = f.At
	}
}

// findFirstServing returns when the first run began to serve, or 0.
func (p *process) findFirstServing() raftdiag.Stamp {
	said, runs := p.FactsBy[p.m.Index], p.Runs[p.m.Index]
	if i := slices.IndexFunc(said, WithSign(raftdiag.Serving)); i >= 0 && len(runs) > 0 && len(Between(runs, -Forever, said[i].At)) == 1 {
		return said[i].At
	}
	return 0
}

// worksAfterStop reports whether a line shows the process at work long after its stop, although
// the line of its next start is missing.
func (p *process) worksAfterStop(f *Fact) bool {
	isAtWork := f.View != NoView && f.View != Yields || IsTransient[f.Sign] || IsLocalError[f.Sign] || f.HasSign(raftdiag.DiskSlow, raftdiag.LinkUp, raftdiag.SnapshotMade, raftdiag.Serving)
	isResumed := p.stop.What() == raftdiag.Suspended && f.Sign == raftdiag.Serving
	return isAtWork && (isResumed || p.HasStamps && f.At-p.stop.At > p.Timeouts(Retried)) && !p.StartsAgain(p.m, p.stop.At-1) &&
		!slices.ContainsFunc(Between(p.FactsBy[p.m.Index], f.At, f.At+p.Timeouts(AtOnce)), p.isStart)
}

// endStopInCalmRun ends an absence at the next start, if that run goes on until a moment
// for long and without missing a leader.
func (p *process) endStopInCalmRun(until raftdiag.Stamp) {
	runs := p.Runs[p.m.Index]
	if n := len(runs); p.stop != nil && p.isCalm && runs[n-1].Seq > p.stop.Seq && until-runs[n-1].At > p.Timeouts(Retried) {
		p.endStop(runs[n-1].At + p.Timeouts(Missed))
	}
}

// beginRun begins a run.
func (p *process) beginRun(f *Fact) {
	p.endBriefStop(f.At)
	since := p.findMissedSince(p.m, f)
	if p.logsNoStop && p.stop == nil && p.hasRunLong(p.m, f.At) && f.At-since < p.Timeouts(Missed) && !IsNear(p.fatal, f.At, p.Timeouts(Missed)) && !p.isMajorityStart(f.At) {
		p.briefStopAt = since
	}
	f.BeginsRun = true
	p.Runs[p.m.Index] = append(p.Runs[p.m.Index], f)
	p.groups, p.hasView, p.isCalm = map[string]bool{f.Group: true}, false, true
	if p.stop != nil && p.ledAt > p.stop.At && f.At-p.ledAt <= p.Timeouts(AtOnce)/10 {
		p.endStop(f.At) // ovsdb-server prints its start after its first election
	}
}

// endStop ends the absence that began with an orderly stop.
func (p *process) endStop(at raftdiag.Stamp) {
	p.PlannedStops[p.m.Index] = append(p.PlannedStops[p.m.Index], Span{From: p.stop.At, To: at})
	p.stop, p.serving = nil, nil
}

// endStopAtServing ends it where the process began to serve: many followers do not log whom they follow.
func (p *process) endStopAtServing() {
	if p.serving != nil {
		p.endStop(p.serving.At)
	}
}

// endBriefStop ends the short absence of a program that logs no stop.
func (p *process) endBriefStop(at raftdiag.Stamp) {
	if runs := p.Runs[p.m.Index]; p.briefStopAt < Forever {
		p.PlannedStops[p.m.Index] = append(p.PlannedStops[p.m.Index], Span{From: p.briefStopAt, To: min(at, runs[len(runs)-1].At+p.Timeouts(Missed))})
		p.briefStopAt = Forever
	}
}

// isSameStart reports whether a line belongs to the start of its member's last run. A program
// prints several lines as it starts, and may elect itself between them.
func (h *History) isSameStart(f *Fact) bool {
	runs := h.Runs[f.By.Index]
	if len(runs) == 0 {
		return false
	}
	first := runs[len(runs)-1]
	if first.Sign != raftdiag.StartedUp || first.What() == f.What() || first.Group != f.Group {
		return false
	}
	since := generic.Filter(Between(h.FactsBy[f.By.Index], first.At, f.At), func(x *Fact) bool { return first.Seq < x.Seq && x.Seq < f.Seq })
	shows := func(list ...raftdiag.Sign) bool { return slices.ContainsFunc(since, WithSign(list...)) }
	return !shows(raftdiag.ShuttingDown, raftdiag.Died) && (f.At-first.At <= h.Timeouts(AtOnce) ||
		(shows(raftdiag.RoleTaken) || f.At-first.At <= h.Timeouts(Quiet)) && !shows(raftdiag.Serving))
}

// isDownSince reports whether the next line of a member after a moment is a start, no later than another moment.
func (h *History) isDownSince(m *Member, from, to raftdiag.Stamp) bool {
	next, ok := m.NextLineAt(from)
	return ok && m.FirstLineAt() < from && len(Between(h.Runs[m.Index], next, min(to, next+h.Timeouts(AtOnce)))) > 0
}

// hasRunLong reports whether a member's last run is its first, or began long before a moment: one that
// starts again and again is not restarted on purpose.
func (h *History) hasRunLong(m *Member, at raftdiag.Stamp) bool {
	runs := h.Runs[m.Index]
	return len(runs) == 1 || len(runs) > 1 && at-runs[len(runs)-1].At > h.Timeouts(Quiet)
}

// isMajorityStart reports whether more than half of the members start at a moment: that is no rolling restart.
func (h *History) isMajorityStart(at raftdiag.Stamp) bool {
	who := map[*Member]bool{}
	for _, f := range generic.Filter(Between(h.Facts, at-h.Timeouts(AtOnce), at+h.Timeouts(AtOnce)), WithSign(raftdiag.StartedUp)) {
		who[f.By] = true
	}
	return len(who) > max(1, len(h.Members)/2)
}

// findReadyLine returns the line by which a process becomes ready for clients where its log begins
// after the line of its start, nil if there is none: it has just started.
func findReadyLine(said []*Fact) *Fact {
	for _, f := range said {
		switch {
		case f.Sign == raftdiag.Serving:
			return f
		case f.Sign == raftdiag.StartedUp || f.View != NoView:
			return nil
		}
	}
	return nil
}

// findMissedSince returns when others began to miss a member that starts anew.
func (h *History) findMissedSince(m *Member, start *Fact) raftdiag.Stamp {
	last := raftdiag.Stamp(0)
	if said := h.FactsBy[m.Index]; len(said) > 0 {
		if i := sort.Search(len(said), func(i int) bool { return said[i].Seq >= start.Seq }); i > 0 {
			last = said[i-1].End
		}
	}
	for _, f := range Between(h.FactsAbout[m.Index], last, start.At) {
		if IsLink[f.Sign] || f.Sign == raftdiag.LeaderLost {
			return f.At
		}
	}
	return start.At
}

// IsNear reports whether one of the sorted moments is as close as that.
func IsNear(list []raftdiag.Stamp, at, by raftdiag.Stamp) bool {
	i := sort.Search(len(list), func(i int) bool { return list[i] > at-by })
	return i < len(list) && list[i] < at+by
}

// IsPlannedStop reports whether a member was stopped on purpose at a moment, and came back or was retired.
func (h *History) IsPlannedStop(m *Member, at raftdiag.Stamp) bool {
	if m == nil {
		return false
	}
	list := h.PlannedStops[m.Index]
	i := sort.Search(len(list), func(i int) bool { return list[i].To+h.Timeouts(Around) >= at })
	return i < len(list) && list[i].From-h.Timeouts(Around) <= at || h.IsRetired(m, at)
}

// addRestartOutage notes that a group had no leader until a line tells of one, since its leader started
// anew together with a majority. No node says that it misses the leader then.
func (h *History) addRestartOutage(l *Leadership, led *Fact) {
	if l.Leader == nil || l.LastNamed == nil {
		return
	}
	runs := Between(h.Runs[l.Leader.Index], l.LastNamed.At, led.At)
	i := slices.IndexFunc(runs, func(f *Fact) bool {
		return f.Seq > l.LastNamed.Seq && h.IsUnplannedRestart(f) && h.isMajorityStart(f.At)
	})
	if i < 0 || slices.ContainsFunc(h.Members, func(m *Member) bool { return len(l.LeaderlessTouching(m, l.LastNamed.At+1, runs[i].At-1)) > 0 }) {
		return // a node missed the leader before
	}
	if l.OpenOutage == nil {
		l.OpenOutage = &Span{From: led.At, To: Forever, Group: l.Group, OldLeader: l.Leader, IsUnplanned: true}
		h.Outages, l.Outages = append(h.Outages, l.OpenOutage), append(l.Outages, l.OpenOutage)
	}
	l.OpenOutage.From, l.OpenOutage.First = min(l.OpenOutage.From, h.findMissedSince(l.Leader, runs[i])), runs[i]
}

// isLeaderlessRun reports whether a member's run at a moment is one in which it campaigned for long, and
// which ended before any log tells of a leader.
func (h *History) isLeaderlessRun(m *Member, at raftdiag.Stamp) bool {
	runs := h.Runs[m.Index]
	i := sort.Search(len(runs), func(i int) bool { return runs[i].At > at })
	return i > 0 && i < len(runs) && runs[i].At < h.FirstLeaderAt && h.IsTimeoutKnown && len(Between(h.Campaigns[m.Index], runs[i-1].At, runs[i].At)) > Quiet
}

// AreAllRunsLeaderless reports the same of all members that have a log.
func (h *History) AreAllRunsLeaderless(at raftdiag.Stamp) bool {
	logged := generic.Filter(h.Members, (*Member).HasLog)
	return len(logged) > 0 && !slices.ContainsFunc(logged, func(m *Member) bool { return !h.isLeaderlessRun(m, at) })
}
