//go:build long

package main

import (
	"fmt"
	"os"
	"regexp"
	"strconv"
	"testing"

	"github.com/raftdiag/raftdiag/internal/lab"
)

// A small lab run (seeds 1 and 2, no held-out cases) is at least as accurate as docs/ACCURACY.md states.
func TestAccuracy(t *testing.T) {
	doc, err := os.ReadFile("../../docs/ACCURACY.md")
	if err != nil {
		t.Fatal(err)
	}
	m := regexp.MustCompile(`(\d+) runs with an impact, (\d+) correct failure points, (\d+) false findings; ` +
		`(\d+) healthy runs, (\d+) false alarms`).FindSubmatch(doc)
	if m == nil {
		t.Fatal("docs/ACCURACY.md has no figures for the small run")
	}
	var want [5]int
	for i := range want {
		want[i], _ = strconv.Atoi(string(m[i+1])) // it is digits
	}
	cases, err := parseCases(nil)
	if err != nil {
		t.Fatal(err)
	}
	none, _ := lab.DamageByName("none")
	e := grader{matrices: []matrix{{cases: cases, first: 1, last: 2, damages: []lab.Damage{none}}}, parallel: 2, noBaselines: true}
	tally, err := e.run(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	got := tally.Small()
	t.Logf("%d runs with an impact, %d correct failure points, %d false findings; %d healthy runs, %d false alarms",
		got[0], got[1], got[2], got[3], got[4])
	if got[0] != want[0] || got[3] != want[3] {
		t.Errorf("the run counts differ from docs/ACCURACY.md: got %v, want %v (hint: grade again and update the page)", got, want)
	}
	if got[1] < want[1] || got[2] > want[2] || got[4] > want[4] {
		t.Errorf("worse than docs/ACCURACY.md states: got %v, want %v", got, want)
	}
	for _, m := range tally.Marks {
		if m.Grade == lab.Wrong {
			t.Log(fmt.Sprint(m.Plan, ": ", m.Why))
		}
	}
}

// Regression cases for damaged logs: nothing false is confirmed, and an undecided report asks for more evidence.
func TestDamaged(t *testing.T) {
	for _, x := range []struct {
		fault, damage string
		seed          uint64
	}{
		// A gap in the leader's log does not mean that proposals forwarded during it were lost.
		{"leader-transfer", "window", 1}, {"vain-campaign", "window", 1}, {"burst", "window", 2},
		// The log line of an append, hand-over or response is lost, but the message is not.
		{"tls-failure", "drop50", 1}, {"dead-voters", "drop50", 2}, {"answers-late", "drop20", 2}, {"answers-late", "drop50", 2},
		// The line with the leader's latest configuration is lost.
		{"joint-half", "drop20", 1}, {"ghost-voters", "drop50", 2},
		// Fourteen lines of the state machine are missing in a row.
		{"forward-lost", "drop50", 1},
		// All processes stop, and one log ends early.
		{"sender-blocked", "tail", 2}, {"one-way-partition", "drop20", 3},
		// A list's header is lost, so its rows follow the header of another group.
		{"healthy", "drop20", 4}, {"leader-transfer", "drop20", 4}, {"burst", "drop50", 4},
		// Proposals are missing at the same rate as other lines.
		{"disk-full", "drop20", 3},
		// A node that accepts an entry and resumes much later was alive in between.
		{"buffer-full", "thin", 2},
		// A loop that appends or persists a Ready has consumed it, even if no send is logged.
		{"dead-voters", "thin", 2}, {"disruptive-node", "thin", 1},
		// A response is created, but the loop hangs or the entry stays unstable.
		{"disk-hangs", "thin", 4}, {"disk-hangs", "thin", 10},
		// With one-second timestamps, a hand-over cannot be attributed to a response.
		{"answer-not-sent", "coarse", 1}, {"disk-hangs", "coarse", 1},
		// A follower receives messages only from its leader. The other voters must exist, since entries committed.
		{"no-address", "one-log", 3}, {"no-address", "one-log", 4},
		// The clock stepped back within a rotated file.
		{"clock-step", "rotated", 3},
		// Half of the voters do not exist, and the rest keep logging without a leader.
		{"ghost-bootstrap", "library", 4}, {"ghost-bootstrap", "library", 6},
		// Timestamps are comparable even with one-second resolution or slight reordering.
		{"answers-late", "library", 11}, {"progress-paused", "library", 12},
		// Succeeding a leader that exited is not disruptive, and a node refuses connections until it has started.
		{"leader-restart", "library", 10},
		// The logs show no failure, but are incomplete.
		{"forwarding-disabled", "one-log", 1}, {"partition", "one-log", 1}, {"forwarding-disabled", "level", 1}, {"tls-failure", "level", 1}, {"followers-paused", "tail", 1},
	} {
		t.Run(fmt.Sprintf("%s %s %d", x.fault, x.damage, x.seed), func(t *testing.T) {
			cases, err := parseCases([]string{x.fault})
			if err != nil {
				t.Fatal(err)
			}
			d, ok := lab.DamageByName(x.damage)
			if !ok {
				t.Fatal("no such damage")
			}
			e := grader{matrices: []matrix{{cases: cases, first: x.seed, last: x.seed, damages: []lab.Damage{d}}}, parallel: 1, noBaselines: true}
			tally, err := e.run(t.Context())
			if err != nil {
				t.Fatal(err)
			}
			for _, m := range tally.Marks {
				if m.Grade == lab.Wrong || m.Grade == lab.Missed || m.Grade == lab.Unknown && !m.Ask {
					t.Errorf("%s: %s, verdict %s, asks %t", m.GradeName, m.Why, m.Verdict, m.Ask)
				}
			}
		})
	}
}
