package history

import (
	"slices"
	"sort"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/internal/base/majority"
	"github.com/raftdiag/raftdiag/model"
)

// A run is one lifetime of a member's process, from a start to the next stop or crash.

// findRuns finds the runs and planned stops of each process, and the shutdown of the whole cluster.
func (h *History) findRuns() {
	for _, m := range h.Members {
		p := newProcess(h, m)
		for _, f := range h.FactsBy[m.Index] {
			p.read(f)
		}
		p.endBriefStop(Forever)
		p.endStopAtServing()
		p.endStopInHealthyRun(m.LastLineAt())
		h.FinalStop[m.Index] = p.stop
		h.firstServedAt = append(h.firstServedAt, p.findFirstServing())
	}

	h.ShutdownAt = h.End + 1
	h.findRetirements()
	var last []model.Stamp
	logged := 0
	for _, m := range h.Members {
		if len(h.FactsBy[m.Index]) > 0 && !h.IsRetired(m, Forever) {
			logged++
		}
		if stop := h.FinalStop[m.Index]; stop != nil && len(Between(h.Runs[m.Index], stop.At+1, Forever)) == 0 {
			last = append(last, stop.At)
		}
	}

	if len(last) > 1 && majority.Reached(len(last), logged) {
		h.ShutdownAt = h.findShutdown(last)
	}
}

// A process tracks a member's starts and stops while its log is read.
type process struct {
	*History
	m                *Member
	printsStarts     bool          // it prints its starts as symptoms
	hasProcessStarts bool          // it logs starts of the whole process, not only of groups
	logsNoStop       bool          // it exits silently; a program with a start banner also logs its shutdown
	fatal            []model.Stamp // times of its fatal errors
	ready            *Fact         // see findReadyLine

	groups      map[string]bool // the groups that the current run has started
	hasView     bool            // the current run has logged whether it has a leader
	hasClosed   bool            // the current run has started named groups, and has logged a shutdown of the whole process
	isErrorFree bool            // the current run has neither been leaderless nor logged a fatal error
	ledAt       model.Stamp     // when it last knew a leader
	stop        *Fact           // the clean shutdown from which it has not recovered yet
	serving     *Fact           // it began to serve after that shutdown, and has not been leaderless since
	briefStopAt model.Stamp     // start of an unlogged stop short enough to be a planned restart, or Forever
}

func newProcess(h *History, m *Member) *process {
	facts := h.FactsBy[m.Index]
	p := &process{History: h, m: m, ready: findReadyLine(facts), hasView: true, briefStopAt: Forever}
	p.printsStarts = slices.ContainsFunc(facts, func(f *Fact) bool { return f.Sign == model.StartedUp && f.Symptom != nil })
	p.hasProcessStarts = slices.ContainsFunc(facts, func(f *Fact) bool { return p.isStart(f) && f.Group == "" })
	p.logsNoStop = !slices.ContainsFunc(facts, func(f *Fact) bool { return p.isStart(f) && f.What() != model.EndsSilently })
	for _, f := range generic.Filter(facts, WithSign(model.Died, model.SelfRemoved, model.JoinFailed)) {
		p.fatal = append(p.fatal, f.At)
	}
	return p
}

// isStart reports whether a line is a start of the process or of one of its groups.
func (p *process) isStart(f *Fact) bool {
	return f.Sign == model.StartedUp && (!p.printsStarts || f.Symptom != nil)
}

// isNewRun reports whether a start line begins a new run, as opposed to another group in the current one.
func (p *process) isNewRun(start *Fact) bool {
	startsAgain := p.groups[start.Group] || p.hasClosed // its next run may have other groups
	if p.hasProcessStarts {
		startsAgain = start.Group == ""
	}
	isRestart := startsAgain && (p.hasView || p.printsStarts || p.hasClosed)
	return len(p.groups) == 0 || isRestart
}

// read consumes the next line of the log.
func (p *process) read(f *Fact) {
	starts := p.isStart(f) && !p.isSameStart(f)
	endsRun := starts || f.Sign == model.ShuttingDown
	switch {
	case p.stop == nil:
	case p.serving != nil && (endsRun || f.At-p.serving.At > p.Timeouts(Missed)):
		p.endStopAtServing()
	case p.worksAfterStop(f):
		p.endStop(f.At)
	case f.View == Leaderless || IsFatal[f.Sign]:
		p.serving = nil
	case f.Sign == model.Serving && p.StartsAgain(p.m, p.stop.At-1):
		p.serving = f
	}

	runs, led := p.Runs[p.m.Index], f.ShowsLeader()
	hasRestarted := p.stop != nil && len(runs) > 0 && runs[len(runs)-1].At >= p.stop.At
	switch {
	case f == p.ready:
		f.BeginsRun, p.hasView = true, false
		p.Runs[p.m.Index] = append(runs, f)
	case f.Sign == model.ShuttingDown && !isNear(p.fatal, f.At, p.Timeouts(2*Around)):
		p.endStopInHealthyRun(f.At)
		if p.stop == nil {
			p.stop = f
		}
	case starts && p.isNewRun(f):
		p.beginRun(f)
	case led && hasRestarted:
		p.endStop(f.At)
	case led:
		p.endBriefStop(f.At)
	case starts:
		p.groups[f.Group] = true
	}

	closesProcess := f.Sign == model.ShuttingDown && f.Group == "" && !p.groups[""]
	p.hasClosed = (p.hasClosed || closesProcess) && p.stop != nil && !f.BeginsRun
	p.hasView = p.hasView || led || f.View == Leaderless
	p.isErrorFree = p.isErrorFree && f.View != Leaderless && !IsFatal[f.Sign]
	if led {
		p.ledAt = f.At
	}
}

// findFirstServing returns when the first run began to serve, or 0.
func (p *process) findFirstServing() model.Stamp {
	facts, runs := p.FactsBy[p.m.Index], p.Runs[p.m.Index]
	if i := slices.IndexFunc(facts, WithSign(model.Serving)); i >= 0 && len(runs) > 0 && len(Between(runs, -Forever, facts[i].At)) == 1 {
		return facts[i].At
	}
	return 0
}

// worksAfterStop reports whether a line shows that the process is running again, although no start was logged.
func (p *process) worksAfterStop(f *Fact) bool {
	isResumed := p.stop.What() == model.Suspended && f.Sign == model.Serving
	isAfterStop := isResumed || p.HasStamps && f.At-p.stop.At > p.Timeouts(Retried)
	if !isAfterStop || !showsActivity(f) || p.StartsAgain(p.m, p.stop.At-1) {
		return false
	}
	return !slices.ContainsFunc(Between(p.FactsBy[p.m.Index], f.At, f.At+p.Timeouts(AtOnce)), p.isStart)
}

// showsActivity reports whether a line comes from a running server, as opposed to one that is shutting down.
func showsActivity(f *Fact) bool {
	if f.View != NoView && f.View != Yields {
		return true
	}
	return IsTransient[f.Sign] || IsLocalError[f.Sign] ||
		f.HasSign(model.DiskSlow, model.LinkUp, model.SnapshotMade, model.Serving)
}

// endStopInHealthyRun ends a planned stop shortly after the next start, if that run has long been free of errors by until.
func (p *process) endStopInHealthyRun(until model.Stamp) {
	if p.stop == nil || !p.isErrorFree {
		return
	}
	runs := p.Runs[p.m.Index]
	if start := runs[len(runs)-1]; start.Seq > p.stop.Seq && until-start.At > p.Timeouts(Retried) {
		p.endStop(start.At + p.Timeouts(Missed))
	}
}

// looksPlanned reports whether a restart fits a rolling restart, as opposed to a crash loop or a cluster-wide failure.
func (p *process) looksPlanned(at model.Stamp) bool {
	return p.hasRunLong(p.m, at) && !isNear(p.fatal, at, p.Timeouts(Missed)) && !p.isMajorityStart(at)
}

func (p *process) beginRun(f *Fact) {
	p.endBriefStop(f.At)
	since := p.findMissedSince(p.m, f)
	isBriefSilentStop := p.logsNoStop && p.stop == nil && f.At-since < p.Timeouts(Missed)
	if isBriefSilentStop && p.looksPlanned(f.At) {
		p.briefStopAt = since
	}

	f.BeginsRun = true
	p.Runs[p.m.Index] = append(p.Runs[p.m.Index], f)
	p.groups, p.hasView, p.isErrorFree = map[string]bool{f.Group: true}, false, true
	if p.stop != nil && p.ledAt > p.stop.At && f.At-p.ledAt <= p.Timeouts(AtOnce)/10 {
		p.endStop(f.At) // ovsdb-server prints its start after its first election
	}
}

// endStop ends the planned stop that began with p.stop.
func (p *process) endStop(at model.Stamp) {
	p.PlannedStops[p.m.Index] = append(p.PlannedStops[p.m.Index], Span{From: p.stop.At, To: at})
	p.stop, p.serving = nil, nil
}

// endStopAtServing ends the planned stop when the process began to serve, since many followers never log their leader.
func (p *process) endStopAtServing() {
	if p.serving != nil {
		p.endStop(p.serving.At)
	}
}

// endBriefStop ends the short absence of a program that logs no stop.
func (p *process) endBriefStop(at model.Stamp) {
	runs := p.Runs[p.m.Index]
	if p.briefStopAt < Forever {
		to := min(at, runs[len(runs)-1].At+p.Timeouts(Missed))
		p.PlannedStops[p.m.Index] = append(p.PlannedStops[p.m.Index], Span{From: p.briefStopAt, To: to})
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
	if first.Sign != model.StartedUp || first.What() == f.What() || first.Group != f.Group {
		return false
	}

	since := generic.Filter(Between(h.FactsBy[f.By.Index], first.At, f.At), func(x *Fact) bool { return first.Seq < x.Seq && x.Seq < f.Seq })
	shows := func(list ...model.Sign) bool { return slices.ContainsFunc(since, WithSign(list...)) }
	if shows(model.ShuttingDown, model.Died) {
		return false
	}

	isStillStarting := (shows(model.RoleTaken) || f.At-first.At <= h.Timeouts(Quiet)) && !shows(model.Serving)
	return f.At-first.At <= h.Timeouts(AtOnce) || isStillStarting
}

// isDownSince reports whether m logs nothing after from until it starts, no later than to. A JVM logs for a few seconds
// before the line that marks its start.
func (h *History) isDownSince(m *Member, from, to model.Stamp) bool {
	next, ok := m.NextLineAt(from)
	runs := Between(h.Runs[m.Index], next, min(to, next+h.Timeouts(Quiet)))
	if !ok || m.FirstLineAt() >= from || len(runs) == 0 {
		return false
	}
	startup := runs[0].At - next
	return startup <= h.Timeouts(AtOnce) || startup < next-from && len(Between(h.FactsBy[m.Index], from, runs[0].At-1)) == 0
}

// hasRunLong reports whether the last run of m is its first, or began long before at.
func (h *History) hasRunLong(m *Member, at model.Stamp) bool {
	runs := h.Runs[m.Index]
	return len(runs) == 1 || len(runs) > 1 && at-runs[len(runs)-1].At > h.Timeouts(Quiet)
}

// isMajorityStart reports whether more than half of the members start at the same time.
func (h *History) isMajorityStart(at model.Stamp) bool {
	who := map[*Member]bool{}
	for _, f := range generic.Filter(Between(h.Facts, at-h.Timeouts(AtOnce), at+h.Timeouts(AtOnce)), WithSign(model.StartedUp)) {
		who[f.By] = true
	}
	return len(who) > 1 && majority.Reached(len(who), len(h.Members))
}

// findReadyLine returns the "ready to serve" line of a log that begins in the middle of a startup, or nil. It substitutes
// for the missing start line.
func findReadyLine(facts []*Fact) *Fact {
	for _, f := range facts {
		switch {
		case f.Sign == model.Serving:
			return f
		case f.Sign == model.StartedUp || f.View != NoView:
			return nil
		}
	}
	return nil
}

// findMissedSince returns when peers first lost contact with m before a restart, or else the time of the restart.
func (h *History) findMissedSince(m *Member, start *Fact) model.Stamp {
	last := model.Stamp(0)
	if facts := h.FactsBy[m.Index]; len(facts) > 0 {
		if i := sort.Search(len(facts), func(i int) bool { return facts[i].Seq >= start.Seq }); i > 0 {
			last = facts[i-1].End
		}
	}

	for _, f := range Between(h.FactsAbout[m.Index], last, start.At) {
		if IsLink[f.Sign] || f.Sign == model.LeaderLost {
			return f.At
		}
	}
	return start.At
}

// isNear reports whether a time in the sorted list differs from at by less than by.
func isNear(list []model.Stamp, at, by model.Stamp) bool {
	i := sort.Search(len(list), func(i int) bool { return list[i] > at-by })
	return i < len(list) && list[i] < at+by
}

// isPlannedStop reports whether a member was stopped on purpose at a moment, and came back or was retired.
func (h *History) isPlannedStop(m *Member, at model.Stamp) bool {
	if m == nil {
		return false
	}
	list := h.PlannedStops[m.Index]
	i := sort.Search(len(list), func(i int) bool { return list[i].To+h.Timeouts(Around) >= at })
	return i < len(list) && list[i].From-h.Timeouts(Around) <= at || h.IsRetired(m, at)
}

// addRestartOutage records an outage up to led if the leader restarted together with a majority. No node logs the loss of
// the leader in that case.
func (h *History) addRestartOutage(l *Leadership, led *Fact) {
	if l.Leader == nil || l.LastNamed == nil {
		return
	}

	runs := Between(h.Runs[l.Leader.Index], l.LastNamed.At, led.At)
	i := slices.IndexFunc(runs, func(f *Fact) bool {
		return f.Seq > l.LastNamed.Seq && h.IsUnplannedRestart(f) && h.isMajorityStart(f.At)
	})
	hadLostLeader := func(m *Member) bool { return len(l.LeaderlessTouching(m, l.LastNamed.At+1, runs[i].At-1)) > 0 }
	if i < 0 || slices.ContainsFunc(h.Members, hadLostLeader) {
		return
	}
	if l.OpenOutage == nil {
		l.OpenOutage = &Span{From: led.At, To: Forever, Group: l.Group, OldLeader: l.Leader, IsUnplanned: true}
		h.addOutage(l, l.OpenOutage)
	}
	l.OpenOutage.From, l.OpenOutage.First = min(l.OpenOutage.From, h.findMissedSince(l.Leader, runs[i])), runs[i]
}

// isLeaderlessRun reports whether the run of m at the given time campaigned many times, and ended before any log shows a
// leader.
func (h *History) isLeaderlessRun(m *Member, at model.Stamp) bool {
	runs := h.Runs[m.Index]
	i := sort.Search(len(runs), func(i int) bool { return runs[i].At > at })
	endsBeforeFirstLeader := i > 0 && i < len(runs) && runs[i].At < h.FirstLeaderAt
	return endsBeforeFirstLeader && h.IsTimeoutKnown && len(Between(h.Campaigns[m.Index], runs[i-1].At, runs[i].At)) > Quiet
}

// AreAllRunsLeaderless reports whether isLeaderlessRun holds for every member that has a log.
func (h *History) AreAllRunsLeaderless(at model.Stamp) bool {
	logged := generic.Filter(h.Members, (*Member).HasLog)
	return len(logged) > 0 && !slices.ContainsFunc(logged, func(m *Member) bool { return !h.isLeaderlessRun(m, at) })
}
