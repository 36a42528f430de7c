package main

import (
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/raftdiag/raftdiag/report"
)

// What a first screen must say, and must not, also where it is short of rows.
func TestScreenSentences(t *testing.T) {
	for _, c := range []struct {
		name        string
		faults      []string
		rows        int
		says, lacks string
	}{
		{"dead voters are back", []string{"dead-voters:for=3s"}, 22,
			`voters \(nodes \d and \d\) were down.* read what nodes`, "still down|has ended"},
		{"paused voters are back", []string{"followers-paused:for=3s"}, 22, "RECOVERED", "ends? early"},
		{"voters are down without a leader", []string{"quorum-lost"}, 22, `[Nn]odes \d and \d are down`, "^$"},
		{"an earlier incident", []string{"drop-responses:for=2s", "step-error:at=6s"}, 17, "^DOWN H2 no response", "H3 no delivery"},
		{"no room for five rows", []string{"drop-responses"}, 13, `H3 delivery leader \d received 0 of`, "H1 broadcast"},
	} {
		t.Run(c.name, func(t *testing.T) {
			var b strings.Builder
			r := diagnoseVirtually(t, 10*time.Second, c.faults...)
			if err := report.Brief(&b, r, report.Options{Width: 80, Rows: c.rows}); err != nil {
				t.Fatal(err)
			}

			text := strings.Join(strings.Fields(b.String()), " ")
			if !regexp.MustCompile(c.says).MatchString(text) || regexp.MustCompile(c.lacks).MatchString(text) {
				t.Errorf("want %q without %q in\n%s", c.says, c.lacks, b.String())
			}
		})
	}
}

func TestFullReportCountsOtherIncidents(t *testing.T) {
	var b strings.Builder
	r := diagnoseVirtually(t, 10*time.Second, "drop-responses:for=2s", "step-error:at=6s")
	if err := report.Text(&b, r, report.Options{Width: 80}); err != nil || !strings.Contains(b.String(), "1 other incident") {
		t.Errorf("got (error: %v):\n%s", err, &b)
	}
}

func TestSecondCommandDoesNotHideALimit(t *testing.T) {
	const note = "Not run against it."
	r := diagnoseVirtually(t, 10*time.Second, "drop-responses:at=6s")
	r.Answer.Untested = note
	for rows := 10; rows <= 24; rows++ {
		var short, long strings.Builder
		o := report.Options{Width: 80, Rows: rows, Command: "raftdiag analyze"}
		if err := report.Brief(&short, r, o); err != nil {
			t.Fatal(err)
		}

		o.Arguments = "logs/" // the commands then take two rows
		if err := report.Brief(&long, r, o); err != nil {
			t.Fatal(err)
		}

		hasRoom := rows == 24 || strings.Contains(short.String(), note)
		if hasRoom && !strings.Contains(long.String(), note) {
			t.Errorf("%d rows lack %q:\n%s", rows, note, &long)
		}
	}
}
