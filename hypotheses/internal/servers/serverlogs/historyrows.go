package serverlogs

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// A tally aggregates events into one row per kind. The events of each kind must be added in time order.
type tally struct {
	rows  []model.HistoryRow
	nodes []map[string]int // by row: the position of each node in it
}

// add counts one occurrence, and returns its row. at is nil where the logs print no times.
func (t *tally) add(kind string, isRoutine bool, at *string, line model.Where, nodes ...string) *model.HistoryRow {
	i := slices.IndexFunc(t.rows, func(r model.HistoryRow) bool { return r.Kind == kind && r.IsRoutine == isRoutine })
	if i < 0 {
		i = len(t.rows)
		t.nodes = append(t.nodes, map[string]int{})
		t.rows = append(t.rows, model.HistoryRow{Kind: kind, IsRoutine: isRoutine, First: at, Days: []model.DayCount{},
			Nodes: []model.NodeCount{}})
	}

	row := &t.rows[i]
	row.Count, row.Last, row.LastAt = row.Count+1, at, line
	if at != nil {
		day := phrase.ParseTime(at).UTC().Format(time.DateOnly)
		if n := len(row.Days); n == 0 || row.Days[n-1].Day != day {
			row.Days = append(row.Days, model.DayCount{Day: day})
		}
		row.Days[len(row.Days)-1].Count++
	}

	for _, node := range nodes {
		k, ok := t.nodes[i][node]
		if !ok {
			t.nodes[i][node] = len(row.Nodes)
			k, row.Nodes = len(row.Nodes), append(row.Nodes, model.NodeCount{Node: node})
		}
		row.Nodes[k].Count++
	}
	return row
}

// listHistory returns the incidents and events of a group by kind, the newest first.
func (r *groupBuilder) listHistory(g *model.Group) []model.HistoryRow {
	var t tally
	t.addIncidents(g, r.History)
	l := r.Groups[g.Group]

	// Not all systems log a transfer, so a few changes are routine unless the old leader was lost.
	isUnplanned := func(c *history.LeaderChange) bool { return c.IsUnplanned }
	isUnstable := l != nil && (len(l.Elections) >= history.Repeated || slices.ContainsFunc(l.Changes, isUnplanned))
	add := func(kind string, f *history.Fact, m *history.Member) {
		isRoutine := kind != model.KindLeaderChange || !isUnstable
		t.add(kind, isRoutine, r.FormatStamp(f.At), model.Where{Source: f.Pos.Source, Line: f.Pos.Line}, m.Name)
	}

	if l != nil && !l.IsMixed {
		for _, c := range l.ListSuccessions() {
			if c.IsPlanned {
				add(model.KindHandover, c.Line, c.Old)
			} else {
				add(model.KindLeaderChange, c.Line, c.Old)
			}
		}
	}

	r.EachRoutineEvent(add)
	for i := range t.rows {
		row := &t.rows[i]
		slices.SortFunc(row.Nodes, func(a, b model.NodeCount) int { return cmp.Or(b.Count-a.Count, strings.Compare(a.Node, b.Node)) })
		if doc, isCause := catalogue.Lookup(row.Kind); isCause && !row.IsRoutine {
			var names []string
			for _, n := range row.Nodes {
				names = append(names, n.Node)
			}
			row.Says = answer.SayPastCause(g, doc.Name, names)
		}
	}

	slices.SortStableFunc(t.rows, func(a, b model.HistoryRow) int { return phrase.ParseTime(b.Last).Compare(phrase.ParseTime(a.Last)) })
	return t.rows
}

// addIncidents counts the episodes of a group by their first causes. A guess is not listed as a cause.
// Outages are one kind, unless their cause is proven or is a node that is down.
func (t *tally) addIncidents(g *model.Group, h *history.History) {
	for _, e := range g.Episodes {
		hasClearCause := len(e.Causes) > 0 && (e.Causes[0].Proven || causes.Has(e.Causes[0].Name, causes.NodeIsDown))
		isUntestedGuess := len(e.Causes) > 0 && !hasClearCause && !h.IsTested() && causes.Has(e.Causes[0].Name, causes.FromSymptoms)
		var row *model.HistoryRow
		switch {
		case e.StartAt == nil:
			continue
		case e.FailurePoint != nil && !hasClearCause:
			row = t.add(model.KindOutage, false, e.Start, *e.StartAt)
		case len(e.Causes) == 0 || e.Causes[0].Suggested || isUntestedGuess:
			row = t.add(model.KindIncident, false, e.Start, *e.StartAt)
		default:
			c := &e.Causes[0]
			row = t.add(c.Name, false, e.Start, *e.StartAt, c.Nodes...)
			if !c.Proven {
				row.Certainty = model.Likely
			} else if row.Count == 1 {
				row.Certainty = model.Proven
			}
		}

		if e.Start == nil || e.End == nil {
			continue
		}

		for _, s := range h.ListLeaderless(g.Group, phrase.DecodeStamp(e.Start), phrase.DecodeStamp(e.End)) {
			if s.To-s.From > phrase.DecodeStamp(row.LeaderlessTo)-phrase.DecodeStamp(row.LeaderlessFrom) {
				row.LeaderlessFrom, row.LeaderlessTo = h.FormatStamp(s.From), h.FormatStamp(s.To)
			}
		}
	}
}
