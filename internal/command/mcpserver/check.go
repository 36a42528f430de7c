package mcpserver

import (
	"context"
	"strings"

	"github.com/raftdiag/raftdiag/diagnose"
	"github.com/raftdiag/raftdiag/internal/command/logcheck"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report"
)

// check replies with the text of raftdiag check --full, or with its first screen if that is too long.
func (s *Server) check(ctx context.Context, in selection) (string, error) {
	r, err := s.read(ctx, in) // which places the window, and teaches the redactor
	if err != nil {
		return "", err
	}
	defer r.Close()

	events := logcheck.Collector{Diagnoses: true, ShowsPayloads: s.options.ShowPayloads, Selects: func(e *model.Event) bool {
		return !r.isOutside(e.Time, e.Time) && (r.group == "" || e.Group == r.group)
	}}
	logs, err := events.Read(ctx, nil, diagnose.Options{Held: r.held, Formats: r.formats})
	if err != nil {
		return "", err
	}
	defer logs.Close()

	result := events.Check(logs.Result)
	result.Redact(s.hide, s.hideFile) // before lines are wrapped and cut, which could hide a name from the redactor

	var b strings.Builder
	o := report.Options{Width: 120}
	if err := result.Text(&b, o); err != nil || b.Len() <= tableBudget {
		return b.String(), err
	}

	b.Reset()
	if err := result.Findings(&b, o); result.Mapping != nil && (err != nil || b.Len() <= linesBudget) {
		return b.String(), err
	}

	b.Reset()
	err = result.Screen(&b, o)
	return b.String(), err
}
