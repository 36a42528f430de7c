package diagnose

import (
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

// describeMissingFields returns the step that adds the fields which the program's records lack, or "" if no field is missing.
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
	return "Log the fields that were not read, by these names: " + strings.Join(parts, "; ") + "."
}
