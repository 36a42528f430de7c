package mcpserver

import (
	"cmp"
	"context"
	"errors"
	"strings"
)

type explainArguments struct {
	selection
	Text   string `json:"text,omitempty" jsonschema:"a log line, a part of one, an error, or a name such as disk-full or H3"`
	System string `json:"system,omitempty" jsonschema:"whose commands to give, such as etcd; default that of the logs in paths"`
}

// explain replies with the page of raftdiag explain. It reads logs only for what the arguments leave open.
func (s *Server) explain(ctx context.Context, in explainArguments) (string, error) {
	text, system := strings.TrimSpace(in.Text), in.System
	if text == "" || system == "" && len(in.Paths) > 0 {
		r, err := s.read(ctx, in.selection)
		if err != nil {
			return "", err
		}
		defer r.Close()
		system = cmp.Or(system, string(r.report.System))
		if a := r.report.Answer; text == "" && a != nil {
			text = *cmp.Or(a.Cause, a.FailurePoint, new(""))
		}
	}

	if text == "" {
		return "", errors.New("the diagnosis names no cause to explain (hint: give a name or a log line as text)")
	}
	return s.options.Explain(text, system)
}
