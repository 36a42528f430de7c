package diagnose

import (
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/model"
)

// neededFields are those of an append and of its response without which a write cannot be followed.
var neededFields = []struct {
	field                model.Field
	ofAppend, ofResponse string
}{
	{model.HasTerm, `"term"`, ""},
	{model.HasIndex, `"prev_log_index"`, ""},
	{model.HasEntries, `"entries"`, ""},
	{model.HasCommit, `"commit"`, ""},
	{model.HasReject, "", `"reject"`},
}

// askForFields makes it the next step of an undecided answer to add the fields that the program's records lack.
func (l *Logs) askForFields(r *model.Report) {
	step := l.describeMissingFields()
	if step == "" {
		return
	}

	// The ledger of a stuck entry names the one statement that would decide.
	ask := func(a *model.Answer) {
		if a == nil || a.Unsafe || len(a.OpenPoints) > 0 {
			return
		}

		isUndecided := a.State == model.Open || a.State == model.Down && a.FailurePoint == nil
		if isUndecided && (len(a.Steps) == 0 || a.Steps[0].Says != step) {
			a.Steps = slices.Concat([]model.AnswerStep{{Says: step, Run: []string{}}}, a.Steps)
		}
	}

	ask(r.Answer)
	for _, g := range r.Groups {
		ask(g.Answer)
	}
}

// describeMissingFields returns the step, or "" if no field is missing.
func (l *Logs) describeMissingFields() string {
	var ofAppends, ofResponses model.Field
	for _, in := range l.Inputs {
		stats := l.Records(in.Source)
		ofAppends |= stats.OfAppends
		ofResponses |= stats.OfResponses
	}

	var toAppends, toResponses, parts []string
	for _, n := range neededFields {
		if ofAppends != 0 && n.ofAppend != "" && !ofAppends.Has(n.field) {
			toAppends = append(toAppends, n.ofAppend)
		}
		if ofResponses != 0 && n.ofResponse != "" && !ofResponses.Has(n.field) {
			toResponses = append(toResponses, n.ofResponse)
		}
	}

	if len(toAppends) > 0 {
		parts = append(parts, strings.Join(toAppends, ", ")+" with each append")
	}
	if len(toResponses) > 0 {
		parts = append(parts, strings.Join(toResponses, ", ")+" with each response")
	}
	if len(parts) == 0 {
		return ""
	}
	return "Log the missing fields: " + strings.Join(parts, "; ") + "."
}
