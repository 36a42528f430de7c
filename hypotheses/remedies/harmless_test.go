package remedies_test

import (
	"testing"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/remedies"
	"github.com/raftdiag/raftdiag/model"
)

// An alarm is harmless only if it is not fatal, proves nothing, and stops or stays rare while the log continues.
func TestHarmless(t *testing.T) {
	at := func(minute int) model.Stamp {
		return model.Stamp(time.Date(2025, 3, 1, 10, minute, 0, 0, time.UTC).UnixNano())
	}
	stamp := func(minute int) *string { s := at(minute).String(); return &s }
	alarm := func(only model.Occasion, change func(*model.Alarm)) model.Alarm {
		a := model.Alarm{Only: only, From: at(1), To: at(2), End: at(30), Gap: time.Minute, Busiest: 2, Longest: 200 * time.Millisecond,
			Harmless: model.Harmless{Kind: "took too long", Level: "warn", Times: 3, First: model.Quote{Source: "a.log", Line: 4}}}
		if change != nil {
			change(&a)
		}
		return a
	}
	episode := func(from, to int, impact model.Impact, cited string) *model.Report {
		e := model.Episode{Start: stamp(from), Impact: impact, Causes: []model.Cause{{Name: "slow-disk", Evidence: []model.Quote{{Source: "b.log", Line: 9, Text: cited}}}}}
		if to > 0 {
			e.End, e.EndAt = stamp(to), &model.Where{Source: "b.log", Line: 90}
		}
		return &model.Report{Groups: []model.Group{{Episodes: []model.Episode{e}}}}
	}
	well := &model.Report{}
	for _, c := range []struct {
		name   string
		report *model.Report
		alarms []model.Alarm
		want   int
	}{
		{"rare", well, []model.Alarm{alarm(model.Rarely, nil)}, 1},
		{"many a minute", well, []model.Alarm{alarm(model.Rarely, func(a *model.Alarm) { a.Busiest = 40 })}, 0},
		{"long waits", well, []model.Alarm{alarm(model.Rarely, func(a *model.Alarm) { a.Longest = 3 * time.Second })}, 0},
		{"it stops", well, []model.Alarm{alarm(model.Passing, nil)}, 1},
		{"it goes on to the end", well, []model.Alarm{alarm(model.Passing, func(a *model.Alarm) { a.To = at(30) })}, 0},
		{"without stamps nobody knows", well, []model.Alarm{alarm(model.Passing, func(a *model.Alarm) { a.From, a.To, a.End = 0, 0, 0 })}, 0},
		{"fatal", well, []model.Alarm{alarm(model.AnyTime, func(a *model.Alarm) { a.Level = "fatal" })}, 0},
		{"it proves the cause", episode(20, 22, model.SlowedBy, `"msg":"apply request took too long"`), []model.Alarm{alarm(model.AnyTime, nil)}, 0},
		{"clients waited then", episode(1, 3, model.SlowedBy, ""), []model.Alarm{alarm(model.Rarely, nil)}, 0},
		{"clients waited later", episode(20, 22, model.SlowedBy, ""), []model.Alarm{alarm(model.Rarely, nil)}, 1},
		{"the trouble lasts", episode(1, 0, model.NoImpact, ""), []model.Alarm{alarm(model.Passing, nil)}, 0},
		{"serious in another input", well, []model.Alarm{alarm(model.Rarely, nil), alarm(model.Rarely, func(a *model.Alarm) { a.Busiest = 40 })}, 0},
		{"in two inputs", well, []model.Alarm{alarm(model.Rarely, nil), alarm(model.Rarely, nil)}, 1},
	} {
		if got := remedies.Harmless(c.report, c.alarms); len(got) != c.want {
			t.Errorf("%s: %d harmless kinds, not %d: %+v", c.name, len(got), c.want, got)
		}
	}
	both := remedies.Harmless(well, []model.Alarm{alarm(model.Rarely, nil), alarm(model.AnyTime, func(a *model.Alarm) { a.Kind, a.Level = "louder", "error" })})
	if len(both) != 2 || both[0].Kind != "louder" {
		t.Errorf("the most alarming is not first: %+v", both)
	}
}
