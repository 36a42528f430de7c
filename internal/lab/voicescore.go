package lab

import (
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/cluster"
	"github.com/raftdiag/raftdiag/internal/lab/simlog"
	"github.com/raftdiag/raftdiag/model"
)

// A VoiceScore counts the diagnoses of runs that were printed in one voice.
type VoiceScore struct {
	Shown       int // runs with an impact whose fault has a failure point that the voice can show
	Right       int // of those, the runs in which it was confirmed
	Others      int // runs with an impact and no such point
	Wrong       int // runs with an impact in which something false was confirmed
	Healthy     int // runs that are healthy, harmless or without impact
	FalseAlarms int // among the healthy runs
	Undecided   int // among the healthy runs
}

// ScoreVoice counts the marks of a voice of VoiceDamages.
func (t *Tally) ScoreVoice(v cluster.Voice) VoiceScore {
	var s VoiceScore
	for _, m := range t.Marks {
		if !m.isUnder(v.String()) {
			continue
		}

		if m.ExpectHealthy {
			s.Healthy++
			count(&s.FalseAlarms, m.Grade == Wrong)
			count(&s.Undecided, m.Verdict == string(model.Undecided))
			continue
		}

		isShown := m.Expect != "" && v.Hides(m.Case) == ""
		count(&s.Shown, isShown)
		count(&s.Right, isShown && hasRightPoint(m))
		count(&s.Others, !isShown)
		count(&s.Wrong, m.Grade == Wrong)
	}
	return s
}

// hasRightPoint reports whether a failure point of the mark's case is confirmed
// and nothing false is. Where the case allows for no point, a right verdict is enough.
func hasRightPoint(m *Scorecard) bool {
	c, _ := cluster.Lookup(m.Case)
	isRight := func(point string) bool { return point == c.Hypothesis || slices.Contains(c.OrHypothesis, point) }
	isConfirmed := m.Grade != Wrong && slices.ContainsFunc(m.Points, isRight)
	return isConfirmed || m.Grade <= Near && isRight("")
}

var gradedVoices = []cluster.Voice{cluster.Transport, cluster.Mixed}

func (t *Tally) voices() Table {
	x := Table{Title: "Other logging styles",
		Note: "Transport: only sends, receives and their errors. Mixed: the Ready loop with the library's logger. " +
			"A run is diagnosable if its fault has a failure point, had an impact, and is not in the next table. " +
			"False findings are counted over all runs with an impact.",
		Head: []string{"style", "diagnosable runs", "point correct", "other runs with an impact",
			"false findings", "healthy runs", "false alarms", "healthy and undecided"}}

	for _, v := range gradedVoices {
		if s := t.ScoreVoice(v); s != (VoiceScore{}) {
			x.row(v, s.Shown, share(s.Right, s.Shown), s.Others, s.Wrong, s.Healthy, s.FalseAlarms, s.Undecided)
		}
	}
	return x
}

func (t *Tally) hiddenFaults() Table {
	x := Table{Title: "Faults that a logging style cannot show", Note: "Derived from the fault's effect and the lines that the style logs.",
		Head: []string{"faults", "style", "reason"}}
	for _, v := range gradedVoices {
		var reasons []string
		faults := map[string][]string{}
		for _, c := range Cases() {
			reason := v.Hides(c.Name)
			if reason == "" || !slices.ContainsFunc(t.Marks, func(m *Scorecard) bool { return m.Case == c.Name && m.Damage == v.String() }) {
				continue
			}
			if faults[reason] == nil {
				reasons = append(reasons, reason)
			}
			faults[reason] = append(faults[reason], c.Name)
		}

		for _, reason := range reasons {
			x.row(strings.Join(faults[reason], ", "), v, reason)
		}
	}
	return x
}

// ownStyles compares heuristically parsed logs with the same runs in a known format.
func (t *Tally) ownStyles() Table {
	x := Table{Title: "Custom log formats",
		Note: "Runs with an impact whose failure point is right in a known format, read without configuration. " +
			"Other point: consistent with the logs, but not the injected one.",
		Head: []string{"style", "runs", "point correct", "other point", "undecided", "no alarm", "false findings"}}

	exact := map[string]bool{}
	for _, m := range t.Marks {
		if m.isUnder("none") && hasImpact(m) && m.Grade <= Near {
			exact[m.Plan] = true
		}
	}

	for _, style := range simlog.OwnStyles {
		var n, right, other, open, quiet, wrong int
		for _, m := range t.Marks {
			if m.Tool != "raftdiag" || m.Damage != style.Name || !exact[m.Plan] {
				continue
			}

			n++
			switch {
			case m.Grade == Wrong:
				wrong++
			case m.Grade == Right, m.Grade == Near && m.Rank == 1:
				right++
			case m.Point != "":
				other++
			case slices.Contains(quietVerdicts, model.RunVerdict(m.Verdict)):
				quiet++
			default:
				open++
			}
		}

		if n > 0 {
			x.row(style.Name, n, share(right, n), share(other, n), share(open, n), share(quiet, n), wrong)
		}
	}
	return x
}
