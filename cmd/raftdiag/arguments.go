package main

import (
	"slices"
	"strconv"
	"strings"

	"github.com/raftdiag/raftdiag/internal/base/privacy/secrets"
	"github.com/raftdiag/raftdiag/internal/base/text/shell"
	"github.com/raftdiag/raftdiag/internal/command/analysis"
)

// repeatArguments returns the shell-quoted arguments with which raftdiag analyze repeats the query. It returns "" if an input
// cannot be read twice, or if names are redacted.
func repeatArguments(q analysis.Query, w window) string {
	isStream := func(name string) bool {
		return isStdin(name) || strings.Contains(name, "/dev/") || strings.Contains(name, "/proc/self/")
	}

	if len(q.Inputs) == 0 || q.Redactor != nil || slices.ContainsFunc(q.Inputs, isStream) {
		return ""
	}
	return listArguments(q, w)
}

// listArguments is repeatArguments for any inputs.
func listArguments(q analysis.Query, w window) string {
	var words []string
	add := func(flag string, values ...string) {
		for _, value := range values {
			if value != "" {
				words = append(words, flag, shell.Quote(value))
			}
		}
	}

	add("--format-file", q.FormatFiles...)
	if q.ShowsPayloads || !slices.ContainsFunc(q.Groups, hasCredential) { // a masked name would select nothing
		add("--group", q.Groups...)
	}
	add("--allow", q.Allowed...)
	add("--since", w.since)
	add("--until", w.until)
	add("--test-outcome", string(q.GivenOutcome))
	if q.Patience > 0 {
		add("--patience", strconv.Itoa(q.Patience))
	}
	if q.MaxGroups > 0 {
		add("--max-groups", strconv.Itoa(q.MaxGroups))
	}
	if q.Complete {
		words = append(words, "--complete")
	}

	words = append(words, shell.Files(q.Inputs...))
	if q.TestOutput != "" {
		words = append(words, shell.Files(q.TestOutput))
	}
	return strings.Join(words, " ")
}

func hasCredential(text string) bool { return secrets.Hide(text) != text }
