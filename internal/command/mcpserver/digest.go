package mcpserver

import (
	"context"

	"github.com/raftdiag/raftdiag/internal/command/digest"
)

// digest replies with the page of raftdiag digest. A redacting server redacts the lines first, since the page separates
// values from the keys that the redactor recognises them by.
func (s *Server) digest(ctx context.Context, in selection) (page string, err error) {
	o := digest.Options{Since: in.Since, Until: in.Until, Group: in.Group, Budget: linesBudget, ShowPayloads: s.options.ShowPayloads}
	if o.Formats, err = s.chooseFormats(in); err != nil {
		return "", err
	}

	if s.options.Redactor == nil {
		if o.Held, err = s.findLogs(in); err != nil {
			return "", err
		}
		return digest.Page(ctx, nil, o)
	}

	r, err := s.read(ctx, selection{Paths: in.Paths, Mapping: in.Mapping})
	if err != nil {
		return "", err
	}
	defer r.Close()

	if o.Held, err = s.rewriteLogs(ctx, r); err != nil {
		return "", err
	}

	o.Group = s.hide(s.reveal(in.Group))
	return digest.Page(ctx, nil, o)
}
