package screen

import (
	"cmp"
	"fmt"
	"path"
	"slices"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// An IncidentTable lists the incidents of a group in the order of time.
type IncidentTable struct {
	Title   string        `json:"title"`
	Columns []string      `json:"columns"`
	Rows    []IncidentRow `json:"rows"`
}

// An IncidentRow is one row of that table.
type IncidentRow struct {
	Cells  []string `json:"cells"`
	IsMain bool     `json:"main,omitempty"` // the screen is about it
}

// maxIncidents is how many rows the table has: about one page.
const maxIncidents = 30

// ListIncidents returns the newest incidents of a group, or nil if it has fewer than two: the screen itself describes a single one.
// a is the group's answer.
func ListIncidents(source *answer.Source, g *model.Group, a *model.Answer) *IncidentTable {
	if len(g.Incidents) < 2 {
		return nil
	}

	t := &IncidentTable{Title: phrase.CountOf(len(g.Incidents), "incident"),
		Columns: []string{"START", "DURATION", "STATE", "HYPOTHESIS", "NODES", "FINDING"}}
	list := g.Incidents
	if len(list) > maxIncidents {
		list = list[len(list)-maxIncidents:]
		t.Title = "The last " + phrase.Count(maxIncidents) + " of " + t.Title
	}

	hex, short := HexIDs(g), ShortenIDs(g)
	rename := func(text string) string { return short.Replace(hex.Replace(text)) }
	for _, x := range list {
		start, duration := describeTimes(source, g, &x)
		label := LabelOfState(x.State)
		nodes := rename(strings.Join(x.Nodes[:min(len(x.Nodes), maxMembers)], ", "))
		if len(x.Nodes) > maxMembers {
			nodes += ", ..."
		}
		t.Rows = append(t.Rows, IncidentRow{IsMain: a.Episode != nil && slices.Contains(x.Episodes, *a.Episode),
			Cells: []string{start, duration, string(label), nameHypothesis(&x), cmp.Or(nodes, "-"), rename(x.Headline)}})
	}
	return t
}

// findStartLine returns the line at which an incident began, or nil.
func findStartLine(g *model.Group, x *model.Incident) *model.Where {
	if len(x.Episodes) == 0 || x.Episodes[0] < 0 || x.Episodes[0] >= len(g.Episodes) {
		return nil
	}
	return g.Episodes[x.Episodes[0]].StartAt
}

// describeTimes returns when an incident began, and for how long it lasted. In logs without timestamps, a line is its start.
func describeTimes(source *answer.Source, g *model.Group, x *model.Incident) (start, duration string) {
	from := phrase.ParseTime(x.Start)
	if at := findStartLine(g, x); x.Start == nil && at != nil {
		start = fmt.Sprintf("%s:%d", path.Base(at.Source), at.Line)
	} else {
		start = source.Clock(from)
	}

	switch {
	case x.Ongoing && (x.Start == nil || source.MayEndOnOtherClock(from)):
		return start, "ongoing"
	case x.Ongoing:
		return start, phrase.Duration(max(source.Extent().To.Sub(from), 0)) + ", ongoing"
	case x.Start == nil || x.End == nil:
		return start, "?"
	}
	return start, phrase.Duration(max(phrase.ParseTime(x.End).Sub(from), 0).Truncate(time.Millisecond))
}

func nameHypothesis(x *model.Incident) string {
	if len(x.OpenPoints) > 0 {
		return answer.NamePoints(x.OpenPoints, "or")
	}
	point := deref(x.FailurePoint)
	return cmp.Or(strings.TrimSpace(causes.Get(point).ID+" "+strings.ReplaceAll(point, "-", " ")), "-")
}
