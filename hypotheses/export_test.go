package hypotheses

import (
	"slices"
	"testing"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/conditions"
	"github.com/raftdiag/raftdiag/hypotheses/internal/gates"
	"github.com/raftdiag/raftdiag/hypotheses/internal/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/history"
	"github.com/raftdiag/raftdiag/hypotheses/internal/members"
	"github.com/raftdiag/raftdiag/hypotheses/internal/patterns"
	"github.com/raftdiag/raftdiag/hypotheses/internal/snapshots"
	"github.com/raftdiag/raftdiag/timeline"
)

// IsTrouble reports whether an event is trouble that a log gives away, and not
// what comes with every start, stop or hand-over.
func IsTrouble(e *raftdiag.Event) bool {
	return history.IsTrouble[history.SignOf(e)] && (e.Symptom == nil || e.Symptom.Trouble != raftdiag.Cancelled)
}

// A CheckDoc is the name and the sentence of a check.
type CheckDoc struct{ Name, Doc string }

func allStatusChecks() []*snapshots.Check {
	return append(slices.Concat(statusChecks...), snapshots.SilentVoter)
}

// Checks lists all checks in the order in which they run.
func Checks() (list []CheckDoc) {
	for _, step := range gateSteps {
		for _, c := range step.checks {
			list = append(list, CheckDoc{c.Name, c.Doc})
		}
	}
	for _, c := range allStatusChecks() {
		list = append(list, CheckDoc{c.Name, c.Doc})
	}
	return list
}

// CountChecks runs each check by itself, and counts it in fired if it has a result.
func CountChecks(fired map[string]int, t *timeline.Timelines, o Options) {
	found := map[string]bool{}
	for _, group := range t.Groups() {
		t.Visit(group, func(lives []*timeline.Timeline) {
			for _, life := range lives {
				in := gates.NewInput(life, o.forChecks())
				for _, step := range gateSteps {
					for _, c := range step.checks {
						found[c.Name] = found[c.Name] || len(c.Run(in)) > 0
					}
				}
			}
		})
	}
	for _, answers := range snapshots.SortByGroup(t.Answers()) {
		outputs := snapshots.Read(answers, nil, o.forChecks())
		for _, c := range allStatusChecks() {
			found[c.Name] = found[c.Name] || len(c.Run(outputs)) > 0
		}
	}
	for name, hasResult := range found {
		if hasResult {
			fired[name]++
		}
	}
}

// ListPreferences returns the names of the rows that decide between a condition and a pattern.
func ListPreferences() (names []string) {
	for _, p := range conditions.Preferences {
		names = append(names, p.Name)
	}
	return names
}

// FindPreferences returns the rows that decide for the groups of some logs.
func FindPreferences(t *timeline.Timelines, o Options) (names []string) {
	h := history.Build(t.Speakers(), o.forChecks())
	table := members.ReadLogs(h)
	judge, incidents := conditions.New(h, table, nil), patterns.Explain(h, table)
	for _, group := range append(t.SymptomGroups(), "") {
		if i := generic.LastIndex(incidents, func(x *patterns.ExplainedIncident) bool { return x.Concerns(group) }); i >= 0 {
			names = append(names, judge.Judge(group, newFinding(incidents[i], new(incidents[i].OutcomeFor(group)))).Preference)
		}
	}
	return names
}

// CountOnScripts is CountChecks for all scripts of TestJudge.
func CountOnScripts(t *testing.T) map[string]int {
	fired := map[string]int{}
	walkScripts(t, func(lines *timeline.Timelines, o Options) { CountChecks(fired, lines, o) })
	return fired
}
