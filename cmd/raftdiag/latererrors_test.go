package main_test

import (
	"slices"
	"strings"
	"testing"
)

// A transport error long after an entry committed does not explain why that entry was late.
func TestLaterErrors(t *testing.T) {
	c := readCase(t, "testdata/cases/recovered-answers-lost.txtar")
	const later = "2025-10-20T13:30:00.000000Z ERROR chronik_raft::replica: Failed to send message to peer 2: status: DeadlineExceeded, message: \"Timeout expired\"\n"
	files := slices.Clone(c.files)
	for i, f := range files {
		if !strings.Contains(f.Name, "2") {
			files[i].Data = append(slices.Clone(f.Data), later...)
		}
	}
	d := analyze(t, caseFile{files: files}.write(t), nil, c.args...)
	if d.report == nil || len(d.report.Groups) == 0 || len(d.report.Groups[0].Episodes) == 0 {
		t.Fatalf("no incident: %s", sketch(d))
	}
	for _, e := range d.report.Groups[0].Episodes {
		for _, x := range e.Causes {
			if strings.Contains(x.Summary, "Timeout expired") {
				t.Errorf("%s explains %s: %s", x.Name, e.Summary, x.Summary)
			}
		}
	}
}
