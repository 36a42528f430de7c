package hypotheses

import (
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/members"
	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/statuses"
)

// completeTables merges the evidence from server logs, status outputs and data directories into each member table.
func completeTables(groups []raftdiag.Group, histories history.Histories, outputs []*raftdiag.Event, o Options) {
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
		isUnlisted := func(m raftdiag.MemberState) bool {
			_, isListed := rowOf[m.Name]
			return !isListed
		}
		g.Members = members.Merge(g.Members, slices.DeleteFunc(logs[h].OfGroup(name), isUnlisted))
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

// dropHealthyTables keeps a report of many groups small.
func dropHealthyTables(groups []raftdiag.Group) {
	for i := range groups {
		if !keepsTable(groups, i) {
			groups[i].Members, groups[i].LastErrors, groups[i].Latency, groups[i].Accounts = nil, nil, nil, nil
		}
	}
}

func keepsTable(groups []raftdiag.Group, i int) bool {
	return i == 0 || len(groups) <= raftdiag.MostTables || groups[i].Verdict != raftdiag.Healthy
}
