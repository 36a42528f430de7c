package mcpserver

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/diagnose"
	"github.com/raftdiag/raftdiag/internal/privacy/redact"
	"github.com/raftdiag/raftdiag/internal/screen"
	"github.com/raftdiag/raftdiag/report"
	"github.com/raftdiag/raftdiag/timeline"
)

type timelineArguments struct {
	Selection
	Line    string `json:"line,omitempty" jsonschema:"FILE:LINE; the reply is the exchange or the entry that this line belongs to"`
	Index   uint64 `json:"index,omitempty" jsonschema:"the index of an entry"`
	Slowest bool   `json:"slowest,omitempty" jsonschema:"the write that took longest"`
}

// timeline replies with one exchange or one write, as raftdiag timeline shows it. Without arguments, that is the write of the diagnosis.
func (s *Server) timeline(ctx context.Context, in timelineArguments) (string, error) {
	choices := slices.DeleteFunc([]bool{in.Line != "", in.Index != 0, in.Slowest}, func(isSet bool) bool { return !isSet })
	if len(choices) > 1 {
		return "", errors.New("line, index and slowest exclude each other")
	}

	r, err := s.read(ctx, in.Selection)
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
	f := timeline.Filter{Index: raftdiag.Index(in.Index), Since: r.since, Until: r.until}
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
	if line.Exchange == nil {
		return s.followEntry(r, []*timeline.Timeline{line.Life}, timeline.Filter{Index: line.Index})
	}

	var b strings.Builder
	x := r.DescribeExchange(r.report, line, s.options.ShowPayloads)
	if redactor := s.options.Redactor; redactor != nil {
		for _, m := range x.Messages {
			for _, l := range m.Lines {
				redactor.Learn(l.Quote.Text)
			}
		}
		x = redact.Copy(redactor, x)
	}
	err = report.Exchange(&b, x, report.Options{Width: replyWidth, ShowCredentials: s.options.ShowPayloads})
	return b.String(), err
}

// followEntry returns the write at f.Index in the first of the lives that has it, or without an index the write of the diagnosis.
func (s *Server) followEntry(r *reading, lives []*timeline.Timeline, f timeline.Filter) (string, error) {
	parts, _ := r.Timeline(r.report, lives, f, diagnose.Options{Formats: r.formats})

	var path *report.WritePath
	for _, part := range slices.Backward(parts) {
		if part.Write != nil && (path == nil || part.Write.Outcome != report.WriteAbsent) {
			path = part.Write
		}
	}
	if path == nil {
		return "No write is logged. Most systems do not log Raft messages.", nil
	}

	names := screen.WithHexIDs(nil, r.report)
	if redactor := s.options.Redactor; redactor != nil {
		path, names = redact.Copy(redactor, path), nil
	}

	var b strings.Builder
	err := report.Write(&b, path, report.Options{Width: replyWidth, ShowCredentials: s.options.ShowPayloads, Names: &names})
	return fitRows(strings.Split(strings.TrimSuffix(b.String(), "\n"), "\n"), linesBudget, "select one exchange with line"), err
}
