package main

import "testing"

func TestRelativeTo(t *testing.T) {
	for arguments, want := range map[string]string{
		"/ci/job/traces/trace.log":                  "traces/trace.log",
		"--group a '/ci/job/a b.log' /ci/job/c.log": "--group a 'a b.log' c.log",
		"/ci/jobs/trace.log /mnt/ci/job/trace.log":  "/ci/jobs/trace.log /mnt/ci/job/trace.log",
		"/ci/job/-a.log /ci/job/":                   "/ci/job/-a.log /ci/job/",
	} {
		if got := relativeTo("/ci/job", arguments); got != want {
			t.Errorf("%s: %s, want %s", arguments, got, want)
		}
	}
}
