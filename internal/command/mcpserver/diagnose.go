package mcpserver

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/internal/base/ownoutput"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report"
	"github.com/raftdiag/raftdiag/report/redact"
	"github.com/raftdiag/raftdiag/report/screen"
)

// diagnoseInput is the input of the tool diagnose.
type diagnoseInput struct {
	selection
	Procedure int `json:"procedure,omitempty" jsonschema:"the number of a procedure; the reply is then all of its steps"`
}

// diagnose replies with the answer's fields, the first screen of raftdiag analyze, the findings, the logs and the incidents.
func (s *Server) diagnose(ctx context.Context, in diagnoseInput) (string, error) {
	r, err := s.read(ctx, in.selection)
	if err != nil {
		return "", err
	}
	defer r.Close()

	shown := r.report
	if s.options.Redactor != nil {
		shown = redact.Copy(s.options.Redactor, shown)
	}

	if s.options.ShowPayloads {
		report.ShowPayloads(shown)
	}
	shown = redact.ShownReport(shown)

	found, group := answer.OfReport(shown)
	layout := screen.New(shown, found, group, screen.Options{})
	if in.Procedure != 0 {
		return describeProcedure(layout, in.Procedure)
	}

	text, err := Describe(shown)
	if err != nil {
		return "", err
	}

	var b strings.Builder
	b.WriteString(text)
	if shown.Answer == nil {
		return b.String(), nil
	}
	if n := len(layout.Procedures); n > 0 {
		fmt.Fprintf(&b, "\nMore: the full report has %s. Call diagnose with procedure=N for all steps of one.\n", phrase.CountOf(n, "procedure"))
	}

	const least = 300 // bytes for each list, however long the screen is
	if findings := listFindings(shown.Answer); len(findings) > 0 {
		b.WriteString("\nFindings:\n" + fitRows(findings, findingsBudget, "narrow since, until or group"))
	}
	b.WriteString("\nLogs:\n" + fitRows(listInputs(r, shown), least+100, "digest lists the logs"))
	if violations := listViolations(shown); len(violations) > 0 {
		b.WriteString("Violations:\n" + fitRows(violations, least, "narrow since, until or group"))
	}
	if incidents := listIncidents(r, shown); len(incidents) > 0 {
		fmt.Fprintf(&b, "Incidents (%d, times in UTC):\n", len(incidents))
		b.WriteString(fitRows(incidents, max(diagnoseBudget-b.Len(), least), "narrow since, until or group"))
	}
	return b.String(), nil
}

// Describe returns the beginning of the reply of diagnose: the answer's fields and the first screen.
func Describe(r *model.Report) (string, error) {
	var b strings.Builder
	if r.Answer != nil {
		b.WriteString(report.Safe(describeFields(r.Answer, r.System)) + "\n\n")
	}

	err := report.Brief(&b, r, report.Options{Width: replyWidth})
	return b.String(), err
}

// describeProcedure returns one procedure whole. layout may be nil.
func describeProcedure(layout *screen.Screen, number int) (string, error) {
	if layout == nil || number < 1 || number > len(layout.Procedures) {
		return "", fmt.Errorf("there is no procedure %d (hint: call diagnose without it to see how many there are)", number)
	}
	lines := layout.Procedures[number-1].Lines()
	for i := range lines {
		lines[i] = report.Safe(lines[i])
	}
	return strings.Join(lines, "\n"), nil
}

// A fieldList has the key=value pairs of an answer, a finding or an incident.
type fieldList []string

// add adds a key unless it has no value.
func (l *fieldList) add(key string, values ...string) {
	const most = 9
	if len(values) > most {
		values = append(slices.Clone(values[:most]), "...")
	}
	if value := strings.Join(values, ","); value != "" {
		*l = append(*l, key+"="+value)
	}
}

// addCause adds a name from the catalogue. If the screen lists possible causes, only the observation is proven, and no cause.
func (l *fieldList) addCause(name string, certainty model.Certainty, isObservation bool) {
	if isObservation {
		certainty = model.Possible
	}
	l.add("cause", name)
	l.add("certainty", string(certainty))
}

func describeFields(a *model.Answer, system model.System) string {
	fields := fieldList{"state=" + string(a.State), "scope=" + string(a.Scope)}
	fields.add("nodes", a.Nodes...)
	if a.Cause != nil {
		fields.addCause(*a.Cause, a.Certainty, len(a.PossibleCauses) > 0)
		fields.add("cause_nodes", answer.CauseNodes(a)...)
	}

	if a.FailurePoint != nil {
		fields.add("failure_point", *a.FailurePoint)
	}

	fields.add("open_points", a.OpenPoints...)
	if a.Unsafe {
		fields.add("unsafe", "true")
	}

	fields.add("group", a.Group)
	fields.add("system", string(system))
	return strings.Join(fields, " ")
}

// listFindings returns a row for each finding. Its lines are places that the tool lines takes.
func listFindings(a *model.Answer) (rows []string) {
	for _, f := range a.Findings {
		var places []string
		for _, q := range f.Lines {
			places = append(places, fmt.Sprintf("%s:%d", q.Source, q.Line))
		}

		fields := fieldList{"role=" + string(f.Role), "basis=" + string(f.Basis)}
		fields.add("rule", f.Rule)
		fields.add("nodes", f.Nodes...)
		fields.add("lines", places...)

		row := strings.Join(fields, " ")
		if f.Role != model.SymptomRole && f.Summary != "" { // the symptom is the headline, while the screen may omit any other
			row += ": " + f.Summary
		}
		rows = append(rows, report.Safe(row))
	}
	return rows
}

// listInputs returns a row for each log with Raft lines, and one that counts the others.
func listInputs(r *reading, shown *model.Report) (rows []string) {
	for _, in := range shown.Inputs {
		if in.Format == ownoutput.Format {
			rows = append(rows, report.Safe(in.Source+", skipped: raftdiag's own output"))
		}
		if in.Events == 0 {
			continue
		}
		row := fmt.Sprintf("%s, %d lines, %s to %s", in.Source, in.Lines, r.formatTime(parseTime(in.First)), r.formatTime(parseTime(in.Last)))
		if in.Node != nil {
			row += ", node " + *in.Node
		}
		if in.Error != nil {
			row += ", not read in full"
		}
		rows = append(rows, report.Safe(row))
	}

	if others := len(shown.Inputs) - len(rows); others > 0 {
		rows = append(rows, fmt.Sprintf("Files without recognised Raft lines: %d", others))
	}
	return rows
}
