package remedies_test

import (
	"testing"
	"time"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/remedies"
)

// An alarm is harmless only if it is not fatal, proves nothing, and stops or stays rare while the log continues.
func TestHarmless(t *testing.T) {
	at := func(minute int) raftdiag.Stamp {
		return raftdiag.Stamp(time.Date(2025, 3, 1, 10, minute, 0, 0, time.UTC).UnixNano())
	}
	stamp := func(minute int) *string { s := at(minute).String(); return &s }
	alarm := func(only raftdiag.Occasion, change func(*raftdiag.Alarm)) raftdiag.Alarm {
		a := raftdiag.Alarm{Only: only, From: at(1), To: at(2), End: at(30), Gap: time.Minute, Busiest: 2, Longest: 200 * time.Millisecond,
			Harmless: raftdiag.Harmless{Kind: "took too long", Level: "warn", Times: 3, First: raftdiag.Quote{Source: "a.log", Line: 4}}}
		if change != nil {
			change(&a)
		}
		return a
	}
	episode := func(from, to int, impact raftdiag.Impact, cited string) *raftdiag.Report {
		e := raftdiag.Episode{Start: stamp(from), Impact: impact, Causes: []raftdiag.Cause{{Name: "slow-disk", Evidence: []raftdiag.Quote{{Source: "b.log", Line: 9, Text: cited}}}}}
		if to > 0 {
			e.End, e.EndAt = stamp(to), &raftdiag.Where{Source: "b.log", Line: 90}
		}
		return &raftdiag.Report{Groups: []raftdiag.Group{{Episodes: []raftdiag.Episode{e}}}}
	}
	well := &raftdiag.Report{}
	for _, c := range []struct {
		name   string
		report *raftdiag.Report
		alarms []raftdiag.Alarm
		want   int
	}{
		{"rare", well, []raftdiag.Alarm{alarm(raftdiag.Rarely, nil)}, 1},
		{"many a minute", well, []raftdiag.Alarm{alarm(raftdiag.Rarely, func(a *raftdiag.Alarm) { a.Busiest = 40 })}, 0},
		{"long waits", well, []raftdiag.Alarm{alarm(raftdiag.Rarely, func(a *raftdiag.Alarm) { a.Longest = 3 * time.Second })}, 0},
		{"it stops", well, []raftdiag.Alarm{alarm(raftdiag.Passing, nil)}, 1},
		{"it goes on to the end", well, []raftdiag.Alarm{alarm(raftdiag.Passing, func(a *raftdiag.Alarm) { a.To = at(30) })}, 0},
		{"without stamps nobody knows", well, []raftdiag.Alarm{alarm(raftdiag.Passing, func(a *raftdiag.Alarm) { a.From, a.To, a.End = 0, 0, 0 })}, 0},
		{"fatal", well, []raftdiag.Alarm{alarm(raftdiag.AnyTime, func(a *raftdiag.Alarm) { a.Level = "fatal" })}, 0},
		{"it proves the cause", episode(20, 22, raftdiag.SlowedBy, `"msg":"apply request took too long"`), []raftdiag.Alarm{alarm(raftdiag.AnyTime, nil)}, 0},
		{"clients waited then", episode(1, 3, raftdiag.SlowedBy, ""), []raftdiag.Alarm{alarm(raftdiag.Rarely, nil)}, 0},
		{"clients waited later", episode(20, 22, raftdiag.SlowedBy, ""), []raftdiag.Alarm{alarm(raftdiag.Rarely, nil)}, 1},
		{"the trouble lasts", episode(1, 0, raftdiag.NoImpact, ""), []raftdiag.Alarm{alarm(raftdiag.Passing, nil)}, 0},
		{"serious in another input", well, []raftdiag.Alarm{alarm(raftdiag.Rarely, nil), alarm(raftdiag.Rarely, func(a *raftdiag.Alarm) { a.Busiest = 40 })}, 0},
		{"in two inputs", well, []raftdiag.Alarm{alarm(raftdiag.Rarely, nil), alarm(raftdiag.Rarely, nil)}, 1},
	} {
		if got := remedies.Harmless(c.report, c.alarms); len(got) != c.want {
			t.Errorf("%s: %d harmless kinds, not %d: %+v", c.name, len(got), c.want, got)
		}
	}
	both := remedies.Harmless(well, []raftdiag.Alarm{alarm(raftdiag.Rarely, nil), alarm(raftdiag.AnyTime, func(a *raftdiag.Alarm) { a.Kind, a.Level = "louder", "error" })})
	if len(both) != 2 || both[0].Kind != "louder" {
		t.Errorf("the most alarming is not first: %+v", both)
	}
}
