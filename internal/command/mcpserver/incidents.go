package mcpserver

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/hypotheses"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report"
)

// An incidentRow is one incident of the reply of diagnose.
type incidentRow struct {
	start, end model.Stamp
	isOngoing  bool
	group      string
	text       string
}

// listViolations returns a row for each impossible state.
func listViolations(shown *model.Report) (rows []string) {
	for _, g := range shown.Groups {
		for _, v := range g.Violations {
			row := fmt.Sprintf("impossible state %s(%s)", v.Name, strings.Join(v.Nodes, ","))
			if len(shown.Groups) > 1 {
				row += " group=" + g.Group
			}
			rows = append(rows, report.Safe(row))
		}
	}
	return rows
}

// listIncidents returns a row for each incident, in the order of time.
func listIncidents(r *reading, shown *model.Report) (rows []string) {
	answers := hypotheses.AnswersOf(shown)

	var incidents []incidentRow
	for i := range shown.Groups {
		g, group := &shown.Groups[i], ""
		if len(shown.Groups) > 1 {
			group = " group=" + g.Group
		}

		for _, x := range g.Incidents {
			row := incidentRow{parseTime(x.Start), parseTime(x.End), x.Ongoing, group, describeIncident(answers, g, &x)}
			incidents = append(incidents, row)
		}
		if g.Incidents != nil {
			continue
		}

		// The episodes of servers' logs are not joined: each is an incident, as in the full report.
		for _, e := range g.Episodes {
			incidents = append(incidents, incidentRow{parseTime(e.Start), parseTime(e.End), e.Ongoing, group, describeEpisode(&e)})
		}
	}

	slices.SortStableFunc(incidents, func(a, b incidentRow) int { return cmp.Compare(a.start, b.start) })
	for _, x := range incidents {
		end := r.formatTime(x.end)
		if x.isOngoing {
			end = "the end"
		}
		rows = append(rows, report.Safe(fmt.Sprintf("%s to %s%s: %s", r.formatTime(x.start), end, x.group, x.text)))
	}
	return rows
}

func describeIncident(answers hypotheses.Answers, g *model.Group, x *model.Incident) string {
	fields := fieldList{"state=" + string(x.State)}
	if x.FailurePoint != nil {
		fields.add("failure_point", *x.FailurePoint)
	}
	fields.add("open_points", x.OpenPoints...)
	fields.add("nodes", x.Nodes...)

	if x.Cause != nil {
		own := answers.OfIncident(g, x)
		fields.addCause(*x.Cause, x.Certainty, own != nil && len(own.PossibleCauses) > 0)
	}
	return x.Headline + " [" + strings.Join(fields, " ") + "]"
}

func describeEpisode(e *model.Episode) string {
	text := cmp.Or(e.Headline, e.Summary)
	if len(e.Causes) > 0 && !e.Causes[0].Suggested {
		text += fmt.Sprintf(" [%s]", strings.TrimSpace(e.Causes[0].Name+" "+strings.Join(e.Causes[0].Nodes, ",")))
	}
	return text
}
