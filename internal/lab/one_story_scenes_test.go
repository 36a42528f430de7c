package lab_test

import (
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/diagnose"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/picture"
	"github.com/raftdiag/raftdiag/report"
	"github.com/raftdiag/raftdiag/timeline"
)

// drawTimeline returns what raftdiag timeline prints, with an index or 0.
func (x *telling) drawTimeline(index model.Index, width int) string {
	view := report.TimelineView{Answer: x.report.Answer, Inputs: x.report.Inputs}
	view.Parts, _ = x.logs.Timeline(x.report, x.logs.Timelines.Build(x.group.Group), timeline.Filter{Index: index}, diagnose.Options{})

	write := view.WriteSummary
	if index != 0 {
		write = view.WriteEntry
	}
	var b strings.Builder
	x.must(write(&b, report.Options{Width: width}))
	return b.String()
}

// compareScenes checks that each output draws the broken rule, with the lines and the captions of its proof.
func (x *telling) compareScenes(markdown string, m *picture.Model) {
	terminal := x.drawTimeline(0, 80)
	if strings.Contains(terminal, "is stuck. It is committed and applied on 3 of 3") {
		x.Errorf("the timeline contradicts itself:\n%s", terminal)
	}

	a := x.report.Answer
	if len(a.Deviations) == 0 || !a.Deviations[0].Explains {
		return
	}
	if len(x.scenes) == 0 || len(m.Scenes) == 0 {
		x.Fatalf("%s is not drawn", a.Deviations[0].Rule)
	}

	x.wantEqual("HTML: title of the scene", m.Scenes[0].Title, a.Deviations[0].Summary)
	_, drawing, _ := strings.Cut(markdown, "│")
	drawing, _, _ = strings.Cut(drawing, "```")
	for _, q := range a.Deviations[0].Proof {
		isDrawn := func(s model.SceneStep) bool {
			isOwn := s.At == model.Where{Source: path.Base(q.Source), Line: q.Line}
			return isOwn && strings.Contains(s.Caption+s.Text, q.Says) && (s.IsOffending || !q.IsDecisive)
		}
		if !slices.ContainsFunc(m.Scenes[0].Steps, isDrawn) {
			x.Errorf("HTML: the scene lacks %v: %s", q.Position(), q.Says)
		}

		for output, text := range map[string]string{"timeline": terminal, "Markdown": drawing} {
			if !strings.Contains(strings.Join(strings.Fields(strings.ReplaceAll(text, "│", "")), " "), q.Says) {
				x.Errorf("%s lacks the caption %q:\n%s", output, q.Says, text)
			}
		}
	}
}

var drawnValue = regexp.MustCompile(`[=/](\d+|true|false)`)

// compareValues checks that each step has only the values of its line, and that each log keeps its order.
func (x *telling) compareValues() {
	for _, scene := range x.scenes {
		last := map[string]int64{}
		for _, s := range scene.Steps {
			line := x.logs.Text(model.Position(s.At))
			for _, m := range drawnValue.FindAllStringSubmatch(s.Label, -1) {
				if !regexp.MustCompile(`(=|":)` + m[1] + `\b`).MatchString(line) {
					x.Errorf("%q is drawn for %s", s.Label, line)
				}
			}

			if s.At.Line < last[s.At.Source] {
				x.Errorf("%v is drawn after line %d:\n%s", s.At, last[s.At.Source], x.drawTimeline(0, 100))
			}
			last[s.At.Source] = s.At.Line
		}
	}
}
