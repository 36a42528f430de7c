package main

import (
	"slices"
	"strconv"
	"strings"

	"github.com/raftdiag/raftdiag/internal/shell"
)

// arguments returns the shell-quoted arguments with which raftdiag analyze repeats the query. It returns "" if an input
// cannot be read twice, or if names are redacted.
func (q query) arguments(w window) string {
	isStream := func(name string) bool {
		isStdin := name == "-" || strings.HasSuffix(name, "=-")
		return isStdin || strings.Contains(name, "/dev/") || strings.Contains(name, "/proc/self/")
	}

	if len(q.inputs) == 0 || q.redactor != nil || slices.ContainsFunc(q.inputs, isStream) {
		return ""
	}

	var words []string
	add := func(flag string, values ...string) {
		for _, value := range values {
			if value != "" {
				words = append(words, flag, shell.Quote(value))
			}
		}
	}

	add("--format-file", q.formatFiles...)
	add("--group", q.groups...)
	add("--since", w.since)
	add("--until", w.until)
	add("--test-outcome", string(q.givenOutcome))
	if q.patience > 0 {
		add("--patience", strconv.Itoa(q.patience))
	}
	if q.complete {
		words = append(words, "--complete")
	}

	words = append(words, shell.Files(q.inputs...))
	if q.testOutput != "" {
		words = append(words, shell.Files(q.testOutput))
	}
	return strings.Join(words, " ")
}
