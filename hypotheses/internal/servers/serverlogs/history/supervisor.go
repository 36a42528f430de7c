package history

import (
	"cmp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// A supervisor, such as the kubelet, starts and stops the process of a member. Its lines name that member as their peer.
// They can explain a stop, and show nothing else: neither that the member runs, nor that it has a fault.

// ownErrors holds the signs that a supervisor logs about its own files and requests.
var ownErrors = NewSet([]model.Sign{model.NoiseLine, model.UnknownError, model.StorageBroken,
	model.RequestFailed, model.LinkDown})

// isSupervision reports whether a line is a supervisor's report about a member.
func isSupervision(s *timeline.Sighting) bool {
	return s.Symptom != nil && s.Symptom.What == "supervisor" && s.Symptom.Condition != "" && len(s.Symptom.Peer) > 0
}

// takeSupervision collects the lines of supervisors in e.Supervision, and returns the logs that hold anything else. If there
// are none, it keeps one supervisor's log.
func (e *Evidence) takeSupervision(logs []*timeline.Speaker) []*timeline.Speaker {
	var others []*timeline.Speaker
	for _, log := range logs {
		before, hasMore := len(e.Supervision), false
		for i := range log.Seen {
			switch s := &log.Seen[i]; {
			case !isSupervision(s):
				hasMore = hasMore || !ownErrors[SignOf(&s.Event)] || len(s.Symptom.Self) > 0
			case s.Time != model.NoStamp:
				e.Supervision = append(e.Supervision, &Fact{Sighting: s, At: s.Time, End: s.Until, Sign: model.NoiseLine})
			}
		}
		if hasMore || len(e.Supervision) == before {
			others = append(others, log)
		}
	}

	slices.SortStableFunc(e.Supervision, func(a, b *Fact) int { return cmp.Compare(a.End, b.End) })
	if len(others) == 0 && len(logs) > 0 {
		e.HasOnlySupervision = true
		only := *logs[0]
		only.Seen = slices.DeleteFunc(slices.Clone(only.Seen), func(s timeline.Sighting) bool { return !isSupervision(&s) })
		only.Hints = nil
		return []*timeline.Speaker{&only}
	}
	return others
}

// The conditions of systemd's lines about the exit of a unit. The What of such a line is the unit's name.
const (
	UnitStopped = "unit-stopped"
	UnitFailed  = "unit-failed"
)

// dropOtherUnits drops the exits of another system's server. A journal has all units of its host, such as a Consul agent beside Nomad.
func (e *Evidence) dropOtherUnits() {
	packs, own := e.Options.Packs, e.Options.System
	e.Facts = slices.DeleteFunc(e.Facts, func(f *Fact) bool {
		if f.Condition() != UnitStopped && f.Condition() != UnitFailed || own == model.UnknownSystem || own.IsLibrary() {
			return false
		}

		name, _, _ := strings.Cut(strings.ReplaceAll(f.What(), "@", "-"), "-")
		unit := model.System(name)
		isRelated := unit == own || packs.Info(own).Runs == unit || packs.Info(unit).Runs == own
		return packs.Find(unit) != nil && !isRelated
	})
}
