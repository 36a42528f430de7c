package hypotheses

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs"
	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/statuses"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// ClusterGroups returns the qualified group names used when the logs come from several clusters.
func ClusterGroups(processes []*timeline.Speaker, o Options) (names []string) {
	for _, c := range history.SplitClusters(processes, o.forChecks()) {
		if c.Name != "" {
			for group := range c.ListGroups() {
				names = append(names, c.GroupName(group))
			}
		}
	}
	slices.Sort(names)
	return names
}

// GroupChronology is the Chronology of a group of a report, without the logs of other clusters.
func GroupChronology(processes []*timeline.Speaker, group string, o Options) []model.Saying {
	for _, c := range history.SplitClusters(processes, o.forChecks()) {
		for own := range c.ListGroups() {
			if c.GroupName(own) == group {
				return Chronology(c.Logs, []string{own})
			}
		}
	}
	return Chronology(processes, []string{group})
}

// Chronology lists the events other than messages by timestamp, those without one first. If groups is not empty,
// it keeps only the events of those groups and those that name no group. An event that a node repeats within a
// minute, with no change of leader in between, is listed once.
func Chronology(processes []*timeline.Speaker, groups []string) []model.Saying {
	return serverlogs.Chronology(processes, groups)
}

// StatusSayings lists the results of status commands for a chronology. If groups is not empty, it keeps only
// the results of those groups and those that name no group.
func StatusSayings(answers []*model.Event, groups []string) []model.Saying {
	return statuses.Chronology(answers, groups)
}

// StatusGroups are the groups that status outputs name, each once.
func StatusGroups(answers []*model.Event) []string {
	var out []string
	for _, e := range answers {
		if e.Group != "" && !slices.Contains(out, e.Group) {
			out = append(out, e.Group)
		}
	}
	return out
}
