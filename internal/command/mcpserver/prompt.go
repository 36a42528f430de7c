package mcpserver

import (
	"context"
	"errors"

	"github.com/raftdiag/raftdiag/internal/command/assistant"
	"github.com/raftdiag/raftdiag/parser"
)

// prompt replies with the text of raftdiag formats learn --prompt. The caller is the assistant, so no command is run.
func (s *Server) prompt(ctx context.Context, in selection) (string, error) {
	r, err := s.read(ctx, in) // which also teaches the redactor
	if err != nil {
		return "", err
	}
	defer r.Close()

	table := r.Kinds(ctx)
	if len(table.Kinds) == 0 {
		return "", errors.New("the logs are empty")
	}

	for i, name := range table.Logs {
		table.Logs[i] = s.hideFile(name)
	}
	for i := range table.Write {
		table.Write[i].At.Source = s.hideFile(table.Write[i].At.Source)
	}

	mask := assistant.MaskForAssistant(r.Result)
	if s.options.ShowPayloads {
		mask = assistant.Unmasked
	}
	return assistant.Prompt(table, func(x parser.LineSample) string {
		x.At.Source = s.reveal(x.At.Source)
		return s.hide(mask(x))
	}), nil
}
