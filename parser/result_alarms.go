package parser

import (
	"maps"
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/model"
)

// An alarmCount tracks how often and when a source logs one kind of usually harmless line.
type alarmCount struct {
	times, minute, busiest int64
	first                  int64 // line
	from, to, begun        model.Stamp
	gap, longest           time.Duration
	level                  model.Level
	other                  bool // some line had an error class that is not harmless
}

// alarm counts a line of harmless kind n.
func (s *source) alarm(n uint16, e *model.Event) {
	if s.alarms == nil {
		s.alarms = map[uint16]*alarmCount{}
	}

	w := s.alarms[n]
	if w == nil {
		w = &alarmCount{first: e.Pos.Line, from: e.Time, to: e.Time, begun: e.Time}
		s.alarms[n] = w
	}

	w.times++
	if e.Time != model.NoStamp {
		w.gap = max(w.gap, time.Duration(e.Time-w.to))
		w.to = max(w.to, e.Time)
		if time.Duration(e.Time-w.begun) > time.Minute {
			w.begun, w.minute = e.Time, 0
		}
	}

	w.minute++
	w.busiest = max(w.busiest, w.minute)
	if e.Has(model.HasDuration) {
		w.longest = max(w.longest, e.Duration)
	}

	w.level = max(w.level, e.Symptom.Level)
	classes := s.described.packsInForce().FindHarmless(n).Troubles
	if classes != nil && !slices.Contains(classes, e.Symptom.Trouble.String()) {
		w.other = true
	}
}

// Alarms lists the lines of the inputs that look alarming and are often
// harmless. Those that another error makes serious are left out.
func (r *Result) Alarms() []model.Alarm {
	var out []model.Alarm
	for _, in := range r.Inputs {
		if s := r.sources[in.Source]; s != nil {
			out = append(out, s.alarmList()...)
		}
	}
	return out
}

func (s *source) alarmList() []model.Alarm {
	if s.restored != nil {
		return s.restored.alarms
	}

	var out []model.Alarm
	for _, n := range slices.Sorted(maps.Keys(s.alarms)) {
		w, k := s.alarms[n], s.described.packsInForce().FindHarmless(n)
		if w.other {
			continue
		}
		out = append(out, model.Alarm{
			Harmless: model.Harmless{System: k.PrintedBy(), Kind: k.Text, Level: w.level.String(), Times: w.times,
				First: model.Quote{Source: s.name, Line: w.first}, Why: k.Why, Unless: k.Unless},
			Only: k.Occasion(), From: w.from, To: w.to, End: s.last, Gap: w.gap, Busiest: w.busiest, Longest: w.longest,
		})
	}
	return out
}
