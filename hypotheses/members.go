package hypotheses

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/members"
	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/statuses"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/model"
)

// completeTables merges the evidence from server logs, status outputs and data directories into each member table.
func completeTables(groups []model.Group, histories history.Histories, outputs []*model.Event, o Options) {
	logs := map[*history.History]*members.Logs{}
	for i := range groups {
		g := &groups[i]
		h, name := histories.FindGroup(g.Group)
		if h == nil || !keepsTable(groups, i) {
			continue
		}
		if logs[h] == nil {
			logs[h] = members.ReadLogs(h)
		}
		// Messages identify a node only by ID, so a row under another name could duplicate a member.
		rowOf := members.IndexRows(g.Members)
		isUnlisted := func(m model.MemberState) bool {
			_, isListed := rowOf[m.Name]
			return !isListed
		}
		rows := slices.DeleteFunc(logs[h].OfGroup(name), isUnlisted)
		rows = slices.DeleteFunc(rows, func(m model.MemberState) bool { return precedesExit(m, g.Members[rowOf[m.Name]]) })
		g.Members = members.Merge(g.Members, rows)
		g.LastErrors = logs[h].ListLastErrors(name)
	}

	byName := statuses.SortByGroup(outputs)
	for _, name := range generic.SortedKeys(byName) {
		if at := statuses.FindGroup(groups, name, byName[name]); at >= 0 {
			g := &groups[at]
			g.Members = members.Merge(g.Members, statuses.Read(byName[name], g.Nodes, o.forChecks()).ListMembers())
			g.IsStatusInferred = false // a status output states it
		}
	}
}

// precedesExit reports whether a library's line shows a member running before the line with which it went down. A panic has no time of
// its own, so only their order in the file says so.
func precedesExit(library, own model.MemberState) bool {
	a, b := library.Evidence, own.Evidence
	isContradiction := library.Status == model.MemberRunning && own.Status == model.MemberDown
	isSameLog := a != nil && b != nil && a.Source == b.Source
	return isContradiction && isSameLog && a.Line < b.Line
}

// dropHealthyTables keeps a report of many groups small.
func dropHealthyTables(groups []model.Group) {
	for i := range groups {
		if !keepsTable(groups, i) {
			groups[i].Members, groups[i].LastErrors, groups[i].Latency, groups[i].Accounts = nil, nil, nil, nil
			groups[i].Audit = nil
		}
	}
}

func keepsTable(groups []model.Group, i int) bool {
	return i == 0 || len(groups) <= model.MostTables || groups[i].Verdict != model.Healthy
}
