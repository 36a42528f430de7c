package serverlogs

import (
	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/members"
	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/conditions"
	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/patterns"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// FindPreferences returns the rows that decide for the groups of some logs.
func FindPreferences(t *timeline.Timelines, o check.Options) (names []string) {
	h := history.Build(t.Speakers(), o)
	table := members.ReadLogs(h)
	judge, incidents := conditions.New(h, table, nil), patterns.Explain(h, table)
	for _, group := range append(t.SymptomGroups(), "") {
		if i := generic.LastIndex(incidents, func(x *patterns.ExplainedIncident) bool { return x.Concerns(group) }); i >= 0 {
			names = append(names, judge.Judge(&model.Group{Group: group}, newFinding(incidents[i], new(incidents[i].OutcomeFor(group)))).Preference)
		}
	}
	return names
}
