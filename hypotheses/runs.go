package hypotheses

import (
	"slices"
	"sort"

	"github.com/raftdiag/raftdiag"
)

// The runs of each process, and the times in which it is away on purpose.

// processes finds the runs of each process, its planned absences, and when all are stopped.
func (h *history) processes() {
	var last []raftdiag.Stamp
	logged := 0
	for _, m := range h.members {
		if len(h.said[m.no]) == 0 {
			continue
		}
		logged++
		p := newProcess(h, m)
		for _, f := range h.said[m.no] {
			p.read(f)
		}
		p.backSwiftly(forever)
		p.backQuietly()
		h.stopped[m.no] = p.stop
		if runs := h.runs[m.no]; p.stop != nil && (len(runs) == 0 || runs[len(runs)-1].at <= p.stop.at) {
			last = append(last, p.stop.at)
		}
	}
	h.over = h.end + 1
	if len(last) > 1 && 2*len(last) > logged {
		h.over = h.shutdown(last)
	}
}

// A process is what a member's log has told of its starts and stops so far.
type process struct {
	*history
	m      *member
	shown  bool             // it prints its starts as symptoms
	whole  bool             // some starts are of the process, not of a group
	silent bool             // it logs no stop; a program with a banner does
	fatal  []raftdiag.Stamp // when it says what ends it
	ready  *fact            // see readied

	groups map[string]bool // those that its run has started
	heard  bool            // its run has said whether it knows a leader
	stop   *fact           // the orderly stop from which it is not back
	serves *fact           // it serves after that stop, and has missed no leader
	swift  raftdiag.Stamp  // since when it was away, if it logs no stop and came back so soon that it may have been meant
}

func newProcess(h *history, m *member) *process {
	said := h.said[m.no]
	p := &process{history: h, m: m, ready: readied(said), heard: true, swift: forever}
	p.shown = slices.ContainsFunc(said, func(f *fact) bool { return f.sign == raftdiag.StartedUp && f.Symptom != nil })
	p.whole = slices.ContainsFunc(said, func(f *fact) bool { return p.starts(f) && f.Group == "" })
	p.silent = !slices.ContainsFunc(said, func(f *fact) bool { return p.starts(f) && f.what() != raftdiag.EndsSilently })
	for _, f := range filter(said, signs(raftdiag.Died, raftdiag.SelfRemoved, raftdiag.JoinFailed)) {
		p.fatal = append(p.fatal, f.at)
	}
	return p
}

// starts reports whether a line is a start of the process or of one of its groups.
func (p *process) starts(f *fact) bool {
	return f.sign == raftdiag.StartedUp && (!p.shown || f.Symptom != nil)
}

// read takes the next line of the log.
func (p *process) read(f *fact) {
	starts := p.starts(f) && !p.sameStart(f)
	switch {
	case p.stop == nil:
	case p.serves != nil && (f.at-p.serves.at > p.times(missed) || f.sign == raftdiag.ShuttingDown || starts):
		p.backQuietly()
	case f.view == without || isFatal[f.sign]:
		p.serves = nil
	case f.sign == raftdiag.Serving && p.startsAgain(p.m, p.stop.at-1):
		p.serves = f
	}
	runs, led := p.runs[p.m.no], f.view == leads || f.view == knows
	switch {
	case f == p.ready:
		f.begins, p.heard = true, false
		p.runs[p.m.no] = append(runs, f)
	case f.sign == raftdiag.ShuttingDown && !near(p.fatal, f.at, p.times(2*around)):
		if p.stop == nil {
			p.stop = f
		}
	case starts && (len(p.groups) == 0 || (p.whole && f.Group == "" || !p.whole && p.groups[f.Group]) && (p.heard || p.shown)):
		p.begin(f)
	case led && p.stop != nil && len(runs) > 0 && runs[len(runs)-1].at >= p.stop.at:
		p.back(f.at)
	case led:
		p.backSwiftly(f.at)
	case starts:
		p.groups[f.Group] = true
	}
	p.heard = p.heard || led || f.view == without
}

// begin begins a run.
func (p *process) begin(f *fact) {
	p.backSwiftly(f.at)
	since := p.missedSince(p.m, f)
	if p.silent && p.stop == nil && p.ranLong(p.m, f.at) && f.at-since < p.times(missed) && !near(p.fatal, f.at, p.times(missed)) && !p.mostStart(f.at) {
		p.swift = since
	}
	f.begins = true
	p.runs[p.m.no] = append(p.runs[p.m.no], f)
	p.groups, p.heard = map[string]bool{f.Group: true}, false
}

// back ends the absence that began with an orderly stop.
func (p *process) back(at raftdiag.Stamp) {
	p.planned[p.m.no] = append(p.planned[p.m.no], span{from: p.stop.at, to: at})
	p.stop, p.serves = nil, nil
}

// backQuietly ends it where the process began to serve: many followers do not log whom they follow.
func (p *process) backQuietly() {
	if p.serves != nil {
		p.back(p.serves.at)
	}
}

// backSwiftly ends the short absence of a program that logs no stop.
func (p *process) backSwiftly(at raftdiag.Stamp) {
	if runs := p.runs[p.m.no]; p.swift < forever {
		p.planned[p.m.no] = append(p.planned[p.m.no], span{from: p.swift, to: min(at, runs[len(runs)-1].at+p.times(missed))})
		p.swift = forever
	}
}

// sameStart reports whether a line belongs to the start of its member's last run. A program
// prints several lines as it starts, and may elect itself between them.
func (h *history) sameStart(f *fact) bool {
	runs := h.runs[f.by.no]
	if len(runs) == 0 {
		return false
	}
	first := runs[len(runs)-1]
	if first.sign != raftdiag.StartedUp || first.what() == f.what() || first.Group != f.Group {
		return false
	}
	since := filter(between(h.said[f.by.no], first.at, f.at), func(x *fact) bool { return first.no < x.no && x.no < f.no })
	shows := func(list ...raftdiag.Sign) bool { return slices.ContainsFunc(since, signs(list...)) }
	return !shows(raftdiag.ShuttingDown, raftdiag.Died) && (f.at-first.at <= h.times(atOnce) || shows(raftdiag.RoleTaken) && !shows(raftdiag.Serving))
}

// downSince reports whether the next line of a member after a moment is a start, no later than another moment.
func (h *history) downSince(m *member, from, to raftdiag.Stamp) bool {
	next, ok := m.nextWord(from)
	return ok && m.firstWord() < from && len(between(h.runs[m.no], next, min(to, next+h.times(atOnce)))) > 0
}

// ranLong reports whether a member's last run is its first, or began long before a moment: one that
// starts again and again is not restarted on purpose.
func (h *history) ranLong(m *member, at raftdiag.Stamp) bool {
	runs := h.runs[m.no]
	return len(runs) == 1 || len(runs) > 1 && at-runs[len(runs)-1].at > h.times(quiet)
}

// mostStart reports whether more than half of the members start at a moment: that is no rolling restart.
func (h *history) mostStart(at raftdiag.Stamp) bool {
	who := map[*member]bool{}
	for _, f := range filter(between(h.facts, at-h.times(atOnce), at+h.times(atOnce)), signs(raftdiag.StartedUp)) {
		who[f.by] = true
	}
	return len(who) > max(1, len(h.members)/2)
}

// readied is the line by which a process becomes ready for clients where its log begins
// after the line of its start, nil if there is none: it has just started.
func readied(said []*fact) *fact {
	for _, f := range said {
		switch {
		case f.sign == raftdiag.Serving:
			return f
		case f.sign == raftdiag.StartedUp || f.view != noView:
			return nil
		}
	}
	return nil
}

// missedSince is when others began to miss a member that starts anew.
func (h *history) missedSince(m *member, start *fact) raftdiag.Stamp {
	last := raftdiag.Stamp(0)
	if said := h.said[m.no]; len(said) > 0 {
		if i := sort.Search(len(said), func(i int) bool { return said[i].no >= start.no }); i > 0 {
			last = said[i-1].until
		}
	}
	for _, f := range between(h.about[m.no], last, start.at) {
		if isLink[f.sign] || f.sign == raftdiag.LeaderLost {
			return f.at
		}
	}
	return start.at
}

// near reports whether one of the sorted moments is as close as that.
func near(list []raftdiag.Stamp, at, by raftdiag.Stamp) bool {
	i := sort.Search(len(list), func(i int) bool { return list[i] > at-by })
	return i < len(list) && list[i] < at+by
}

// meant reports whether a member was away on purpose at a moment.
func (h *history) meant(m *member, at raftdiag.Stamp) bool {
	if m == nil {
		return false
	}
	list := h.planned[m.no]
	i := sort.Search(len(list), func(i int) bool { return list[i].to+h.times(around) >= at })
	return i < len(list) && list[i].from-h.times(around) <= at
}

// afterRestart notes that a group had no leader until a line tells of one, since its leader started
// anew together with a majority. No node says that it misses the leader then.
func (h *history) afterRestart(l *leadership, led *fact) {
	if l.leader == nil || l.named == nil {
		return
	}
	runs := between(h.runs[l.leader.no], l.named.at, led.at)
	i := slices.IndexFunc(runs, func(f *fact) bool { return f.no > l.named.no && h.restarted(f) && h.mostStart(f.at) })
	if i < 0 || slices.ContainsFunc(h.members, func(m *member) bool { return len(l.gapsTouching(m, l.named.at+1, runs[i].at-1)) > 0 }) {
		return // a node missed the leader before
	}
	if l.out == nil {
		l.out = &span{from: led.at, to: forever, group: l.name, old: l.leader, forced: true}
		h.outages, l.outages = append(h.outages, l.out), append(l.outages, l.out)
	}
	l.out.from, l.out.first = min(l.out.from, h.missedSince(l.leader, runs[i])), runs[i]
}

// ranInVain reports whether a member's run at a moment is one in which it campaigned for long, and
// which ended before any log tells of a leader.
func (h *history) ranInVain(m *member, at raftdiag.Stamp) bool {
	runs := h.runs[m.no]
	i := sort.Search(len(runs), func(i int) bool { return runs[i].at > at })
	return i > 0 && i < len(runs) && runs[i].at < h.led && h.measured && len(between(h.campaigns[m.no], runs[i-1].at, runs[i].at)) > quiet
}

// allRanInVain reports the same of all members that have a log.
func (h *history) allRanInVain(at raftdiag.Stamp) bool {
	logged := filter(h.members, (*member).logged)
	return len(logged) > 0 && !slices.ContainsFunc(logged, func(m *member) bool { return !h.ranInVain(m, at) })
}
