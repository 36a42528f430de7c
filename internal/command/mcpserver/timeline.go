package mcpserver

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/diagnose"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report"
	"github.com/raftdiag/raftdiag/report/chart"
	"github.com/raftdiag/raftdiag/report/redact"
	"github.com/raftdiag/raftdiag/report/screen"
	"github.com/raftdiag/raftdiag/timeline"
)

type timelineArguments struct {
	selection
	Line    string `json:"line,omitempty" jsonschema:"FILE:LINE; the reply is the exchange or the entry of this line, and each node's state"`
	Term    uint64 `json:"term,omitempty" jsonschema:"a term; the reply is its election"`
	Index   uint64 `json:"index,omitempty" jsonschema:"the index of an entry"`
	Slowest bool   `json:"slowest,omitempty" jsonschema:"the write that took longest"`
}

// timeline replies with one exchange, write or term, as raftdiag timeline shows it. Without arguments, it draws the diagnosis.
func (s *Server) timeline(ctx context.Context, in timelineArguments) (string, error) {
	choices := slices.DeleteFunc([]bool{in.Line != "", in.Term != 0, in.Index != 0, in.Slowest}, func(isSet bool) bool { return !isSet })
	if len(choices) > 1 {
		return "", errors.New("term, line, index and slowest exclude each other")
	}

	r, err := s.read(ctx, in.selection)
	if err != nil {
		return "", err
	}
	defer r.Close()

	if in.Line != "" {
		return s.followLine(r, in.Line)
	}

	g, text, err := r.chooseGroup()
	if err != nil {
		return "", err
	}

	lives := r.Timelines.Build(g.Group)
	if in.Term != 0 {
		view, err := r.DescribeTerm(r.report, lives, model.Term(in.Term))
		if err != nil {
			return "", err
		}
		return s.appendScene(s.hide(text), view)
	}

	f := timeline.Filter{Index: model.Index(in.Index), Since: r.since, Until: r.until}
	if r.ShiftsIndexes() && f.Index != 0 {
		f.Index++
	}
	if in.Slowest {
		w, life, count := diagnose.SlowestWrite(lives, f)
		if w == nil {
			return "", diagnose.ErrNoTimedWrite
		}
		lives, f.Index = []*timeline.Timeline{life}, w.Index
		text += report.IntroduceSlowest(count) + "\n"
	}

	reply, err := s.followEntry(r, lives, f)
	return s.hide(text) + reply, err
}

func (s *Server) followLine(r *reading, place string) (string, error) {
	at, err := diagnose.ParsePosition(place)
	if err != nil {
		return "", err
	}

	sources := s.findSources(r, at.Source)
	if len(sources) != 1 {
		return "", fmt.Errorf("%d logs are named %q (hint: diagnose lists the logs)", len(sources), at.Source)
	}

	at.Source = sources[0]
	line, err := r.FindLine(at)
	if err != nil {
		return "", errors.New(strings.ReplaceAll(err.Error(), at.Source, s.hideFile(at.Source)))
	}

	text := ""
	if line.Index != 0 {
		text, err = s.followEntry(r, []*timeline.Timeline{line.Life}, timeline.Filter{Index: line.Index})
		text += "\n"
	}
	if err != nil {
		return "", err
	}
	return s.appendScene(text, r.DescribeLine(r.report, line, s.options.ShowPayloads))
}

// appendScene returns the reply that has a scene after some text.
func (s *Server) appendScene(text string, view *report.SceneView) (string, error) {
	if redactor := s.options.Redactor; redactor != nil {
		for _, step := range view.Scene.Steps {
			redactor.Learn(step.Text)
			for _, q := range step.Lines {
				redactor.Learn(q.Text)
			}
		}
		view = redact.Copy(redactor, view)
	}

	// A box-drawing character takes three bytes of the budget.
	var b strings.Builder
	err := view.Write(&b, report.Options{Width: replyWidth, ASCII: true, ShowCredentials: s.options.ShowPayloads})
	return fitRows(strings.Split(strings.TrimSuffix(text+b.String(), "\n"), "\n"), linesBudget, "select one exchange with line"), err
}

// followEntry returns the write at f.Index in the first of the lives that has it, or without an index the write of the diagnosis.
func (s *Server) followEntry(r *reading, lives []*timeline.Timeline, f timeline.Filter) (string, error) {
	parts, _ := r.Timeline(r.report, lives, f, diagnose.Options{Formats: r.formats})

	var path *chart.Entry
	for _, part := range slices.Backward(parts) {
		if part.Write != nil && (path == nil || part.Write.Outcome != chart.Absent) {
			path = part.Write
		}
	}
	if f.Index == 0 && !path.IsStuck() && len(parts) > 0 && len(parts[0].Scenes) > 0 {
		return s.appendScene("", &report.SceneView{Scene: &parts[0].Scenes[0]})
	}
	if path == nil {
		return "No write is logged. Most systems do not log Raft messages.", nil
	}

	names := screen.WithHexIDs(nil, r.report)
	if redactor := s.options.Redactor; redactor != nil {
		path, names = redact.Copy(redactor, path), nil
	}

	var b strings.Builder
	err := report.Write(&b, path, report.Options{Width: replyWidth, ASCII: true, ShowCredentials: s.options.ShowPayloads, Names: &names})
	return fitRows(strings.Split(strings.TrimSuffix(b.String(), "\n"), "\n"), linesBudget, "select one exchange with line"), err
}
