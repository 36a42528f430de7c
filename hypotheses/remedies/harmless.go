package remedies

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
)

// maxHarmless is how many kinds of harmless lines a report names.
const maxHarmless = 8

// Harmless picks the alarms that are harmless in the report's incident, the most
// alarming first. A kind is left out if it is not harmless in one of the inputs.
func Harmless(r *model.Report, alarms []model.Alarm) []model.Harmless {
	out := []model.Harmless{}
	serious := map[string]bool{}
	for i := range alarms {
		a := &alarms[i]
		serious[a.Kind] = serious[a.Kind] || !isHarmless(r, a)
		if serious[a.Kind] {
			continue
		}

		k := slices.IndexFunc(out, func(h model.Harmless) bool { return h.Kind == a.Kind })
		if k < 0 {
			out = append(out, a.Harmless)
			continue
		}

		out[k].Times += a.Times
		if level(a.Level) > level(out[k].Level) {
			out[k].Level = a.Level
		}
	}

	out = slices.DeleteFunc(out, func(h model.Harmless) bool { return serious[h.Kind] })
	for i := range out {
		out[i].System = cmp.Or(out[i].System, r.System)
	}

	slices.SortStableFunc(out, func(a, b model.Harmless) int {
		return cmp.Or(cmp.Compare(level(b.Level), level(a.Level)), cmp.Compare(b.Times, a.Times), strings.Compare(a.Kind, b.Kind))
	})
	return out[:min(len(out), maxHarmless)]
}

func level(name string) model.Level {
	l, _ := model.LevelByName(name)
	return l
}

// The limits for an alarm that is harmless only if it is rare.
const (
	fewInMinute = 5
	shortWait   = time.Second
)

// isHarmless reports whether the lines are harmless in their input: not fatal, not evidence of a cause, and within the
// limits of their Occasion.
func isHarmless(r *model.Report, a *model.Alarm) bool {
	if level(a.Level) >= model.Fatal || isEvidence(r, a) {
		return false
	}
	switch a.Only {
	case model.AnyTime:
		return true
	case model.Passing:
		return hasStopped(a) && !isDuringEpisode(r, a, true)
	}
	return a.Busiest <= fewInMinute && a.Longest <= shortWait && hasStopped(a) && !isDuringEpisode(r, a, false)
}

// hasStopped reports whether the input continues without such lines for much longer than their longest gap.
func hasStopped(a *model.Alarm) bool {
	const least = 10 * time.Second
	return a.To != model.NoStamp && time.Duration(a.End-a.To) > max(2*a.Gap, least)
}

// isEvidence reports whether a line of the kind proves something in the report.
func isEvidence(r *model.Report, a *model.Alarm) bool {
	is := func(q model.Quote) bool {
		return q.Position() == a.First.Position() || strings.Contains(strings.ToLower(q.Text), strings.ToLower(a.Kind))
	}
	for _, g := range r.Groups {
		// A warning that leaves the state open is not harmless, although it has stopped.
		if found := g.Server; found != nil && found.State() == model.Open && len(found.Lines()) > 0 && is(found.Lines()[0]) {
			return true
		}

		for _, v := range g.Violations {
			if slices.ContainsFunc(v.Evidence, is) {
				return true
			}
		}
		for _, e := range g.Episodes {
			for _, c := range e.Causes {
				if slices.ContainsFunc(c.Evidence, is) {
					return true
				}
			}
		}
	}
	return false
}

// isDuringEpisode reports whether the lines may overlap an episode: an ongoing one if lasting is set, and otherwise any that
// affected clients.
func isDuringEpisode(r *model.Report, a *model.Alarm, lasting bool) bool {
	for _, g := range r.Groups {
		for _, e := range g.Episodes {
			isRelevant := e.Impact != model.NoImpact
			if lasting {
				isRelevant = e.EndAt == nil
			}
			if !isRelevant {
				continue
			}
			from, to := phrase.DecodeStamp(e.Start), phrase.DecodeStamp(e.End)
			overlaps := a.To >= from && (to == model.NoStamp || a.From <= to)
			if overlaps || from == model.NoStamp || a.To == model.NoStamp {
				return true
			}
		}
	}
	return false
}
