package hypotheses

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/decision"
	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs"
	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/statuses"
	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/stored"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/why/openraft"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// mergeServerLogs judges the server logs, and has their groups merged with those found in messages. It also returns each
// cluster's history.
func mergeServerLogs(groups []model.Group, ends check.Endings, processes []*timeline.Speaker,
	o Options) ([]model.Group, history.Histories) {
	results, histories := serverlogs.Judge(processes, o.forChecks())
	return decision.MergeServerLogs(groups, ends, results, o.forChecks()), histories
}

// mergeStatuses judges the status outputs, and has each group's findings merged with those of its logs. It appends the groups
// that have no logs.
func mergeStatuses(groups []model.Group, events []*model.Event, o Options) []model.Group {
	byGroup := statuses.SortByGroup(generic.Filter(events, func(e *model.Event) bool { return e.Status.Stored == nil }))
	for _, name := range generic.SortedKeys(byGroup) {
		isWanted := o.Groups == nil || slices.Contains(o.Groups, name)
		at := statuses.FindGroup(groups, name, byGroup[name])
		if !isWanted && (name != "" || at < 0) {
			continue
		}

		hasLogs := at >= 0
		if !hasLogs {
			at = len(groups)
			groups = append(groups, check.NewGroup(name))
		}

		g := &groups[at]
		outputs := statuses.Read(byGroup[name], g.Nodes, o.forChecks())
		outputs.Describe(g, hasLogs)
		decision.MergeStatuses(g, statuses.Judge(outputs), hasLogs)
	}
	return groups
}

// judgeStored is [stored.Judge], with a verdict for each group that it appends.
func judgeStored(groups []model.Group, ends check.Endings, histories history.Histories, events []*model.Event,
	o Options) ([]model.Group, map[int]stored.Data) {
	all, data := stored.Judge(groups, ends, histories, events, o.forChecks())
	for i := len(groups); i < len(all); i++ {
		decision.SetVerdict(&all[i])
	}
	return all, data
}

// mergeOpenraft judges openraft's own log, and has its faults merged into the groups.
func mergeOpenraft(groups []model.Group, ends check.Endings, processes []*timeline.Speaker, o Options) {
	if j := o.journal(); j != nil && !j.EndsInStall() {
		return
	}

	names := make([]string, len(groups))
	for i := range groups {
		names[i] = groups[i].Group
	}

	results := openraft.Judge(names, processes, o.forChecks())
	for i := range groups {
		if found := results[names[i]]; found != nil {
			decision.MergeOpenraft(&groups[i], ends, found)
		}
	}
}
