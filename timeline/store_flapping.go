package timeline

import (
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/model"
)

// flapPeriod is the longest interval at which a symptom has to recur to be part of flapping.
// A longer outage, or a longer time without errors, keeps its first and last lines.
const flapPeriod = model.Stamp(120e9)

// exactCycles is the number of occurrences kept before a symptom is aggregated. Flapping is detected from these cycles.
const exactCycles = 16

// foldFlapping aggregates failures and recoveries that alternate within one term, except in the newest sightings. A sighting
// is aggregated only if the same symptom precedes and follows it within flapPeriod, so every change in the pattern is kept.
//
// A run is listed at its start, and the analysis replays the list in order. Keeping a failure therefore closes all recovery
// runs, and keeping any other sighting closes all runs. This ensures that replaying the runs never ends in a failure that
// was already resolved.
func (proc *openProcess) foldFlapping() {
	symptoms, isPeriodic := findPeriodic(proc.Seen)
	type run struct{ at, recoveries int }
	failures, recoveries := map[int]run{}, map[int]run{} // by symptom
	recovered := map[subject]int{}                       // how many recoveries were seen
	kept, newest := proc.Seen[:0], len(proc.Seen)-exactSeen

	for i := range proc.Seen {
		s := &proc.Seen[i]
		isNoise := s.Symptom != nil && s.Symptom.Sign == model.NoiseLine && s.Symptom.Condition == ""
		if isNoise && !isPeriodic[i] {
			kept = append(kept, *s) // it changes no state
			continue
		}

		isPeriodicRecovery := s.Symptom != nil && isPeriodic[i] && isRecovery(&s.Event)
		mayFlap := isPeriodicRecovery || s.Symptom != nil && isFailure(&s.Event)
		if !mayFlap || i >= newest {
			clear(failures)
			clear(recoveries)
			kept = append(kept, *s)
			continue
		}

		about, open := subjectOf(&s.Event), failures
		if isRecovery(&s.Event) {
			recovered[about]++
			open = recoveries
		}

		r, isOpen := open[symptoms[i]]
		if isOpen && isPeriodic[i] {
			into := &kept[r.at]
			into.extend(s)
			if recovered[about] > r.recoveries {
				into.Recurrences++
			}
			open[symptoms[i]] = run{r.at, recovered[about]}
			continue
		}

		delete(open, symptoms[i])
		if isPeriodic[i] {
			open[symptoms[i]] = run{len(kept), recovered[about]}
		}
		if !isRecovery(&s.Event) {
			clear(recoveries)
		}
		kept = append(kept, *s)
	}

	clear(proc.Seen[len(kept):])
	proc.Seen = kept
	clear(proc.runs)
}

// findPeriodic numbers the distinct symptoms of seen, ignoring their indexes, and marks the
// sightings that are followed by the same symptom within flapPeriod, and preceded by exactCycles of them.
func findPeriodic(seen []Sighting) (symptoms []int, isPeriodic []bool) {
	type key struct {
		subject
		sign         model.Sign
		errorClass   model.Trouble
		term         model.Term
		what, others string
	}

	type occurrence struct {
		symptom, at  int
		predecessors int
	}

	symptoms, isPeriodic = make([]int, len(seen)), make([]bool, len(seen))
	latest := map[key][]occurrence{}
	for i := range seen {
		s := &seen[i]
		symptoms[i] = i
		if s.Symptom == nil || s.Time == model.NoStamp {
			continue
		}

		k := key{subjectOf(&s.Event), s.Symptom.Sign, s.Symptom.Trouble, s.Term, s.Symptom.What, strings.Join(s.Symptom.Peer, " ")}
		list := latest[k]
		n := slices.IndexFunc(list, func(o occurrence) bool { return seen[o.at].isSameMessage(&s.Event) })
		if n < 0 {
			latest[k] = append(list[max(len(list)-maxRuns, 0):], occurrence{i, i, 0})
			continue
		}

		before := list[n]
		symptoms[i], list[n] = before.symptom, occurrence{before.symptom, i, 0}
		if seen[before.at].near(s, flapPeriod) {
			isPeriodic[before.at] = before.predecessors >= exactCycles
			list[n].predecessors = before.predecessors + 1
		}
	}
	return symptoms, isPeriodic
}

// isRecovery reports whether a symptom shows that a link works again, or that the node has a leader.
func isRecovery(e *model.Event) bool {
	sign := e.Symptom.Sign
	becomesFollower := sign == model.RoleTaken && e.Role == model.Follower
	return sign == model.LinkUp || sign == model.LeaderKnown || becomesFollower
}

// isFailure reports whether a symptom is one that a flapping link causes each time it fails, or is routine.
func isFailure(e *model.Event) bool {
	sign := e.Symptom.Sign
	isElectionEffect := sign == model.LeaderLost || sign == model.VoteIgnored
	return isOngoing(e) || routine[sign] || isElectionEffect
}
