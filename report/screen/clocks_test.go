package screen_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report/screen"
)

func TestNoDurationAcrossUnrelatedClocks(t *testing.T) {
	at := func(minute int) *string { return new(fmt.Sprintf("2026-04-03T08:%02d:00Z", minute)) }
	log := func(node string, first, last int) model.Input {
		return model.Input{Source: fmt.Sprint(node, first), Node: &node, Events: 1, First: at(first), Last: at(last)}
	}
	idle := log("1", 0, 11)
	idle.LastLine = *at(25)

	for name, c := range map[string]struct {
		inputs      []model.Input
		hasDuration bool
	}{
		"no overlap":              {[]model.Input{log("1", 0, 11), log("2", 20, 30)}, false},
		"overlap":                 {[]model.Input{log("1", 0, 21), log("2", 20, 30)}, true},
		"other lines overlap":     {[]model.Input{idle, log("2", 20, 30)}, true},
		"rotated files":           {[]model.Input{log("1", 0, 11), log("2", 0, 11), log("2", 20, 30)}, true},
		"starts in the later log": {[]model.Input{log("1", 0, 1), log("2", 5, 30)}, true},
		"one log":                 {[]model.Input{log("2", 20, 30)}, true},
	} {
		r, a := &model.Report{Inputs: c.inputs}, &model.Answer{State: model.Down, Since: at(10)}
		a.UnknownError = &model.ErrorLine{Last: model.Quote{Source: "a.log", Line: 3, Time: *at(10)}, Message: "no space"}
		g := &model.Group{Incidents: []model.Incident{{Start: at(1), End: at(2)}, {Start: at(10), Ongoing: true}}}

		s := screen.Of(answer.NewSource(r), r, a, g, screen.Options{})
		if !strings.Contains(fmt.Sprint(s.Lines), "Since 08:10:00") {
			t.Errorf("%s: no start in %q", name, s.Lines)
		}
		for _, part := range []any{s.Lines, s.Incidents, s.Notes} {
			if got := fmt.Sprint(part); strings.Contains(got, "20 min") != c.hasDuration {
				t.Errorf("%s: %s", name, got)
			}
		}
	}
}
