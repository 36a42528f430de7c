package mcpserver

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"strings"

	"github.com/raftdiag/raftdiag/internal/base/privacy/secrets"
	"github.com/raftdiag/raftdiag/parser"
)

// maxRedactedBytes is how much text is rewritten for one call. Rewriting is slow, and a digest holds its result in memory.
const maxRedactedBytes = 32 << 20

// hide is rename, and also masks credentials unless the server shows them.
func (s *Server) hide(text string) string {
	if s.options.ShowPayloads {
		return s.rename(text)
	}
	return secrets.Hide(s.rename(text))
}

// rename replaces the names in a text by pseudonyms, if the server redacts.
func (s *Server) rename(text string) string {
	if s.options.Redactor == nil {
		return text
	}

	lines := strings.Split(text, "\n")
	for _, line := range lines {
		s.options.Redactor.Learn(line)
	}

	for i, line := range lines {
		lines[i] = s.options.Redactor.Text(line)
	}
	return strings.Join(lines, "\n")
}

// mask removes the payloads and credentials from a line, unless the server shows them.
func (s *Server) mask(r *parser.Result, line string) string {
	if s.options.ShowPayloads {
		return line
	}
	return secrets.Hide(r.Mask(line))
}

// hideFile is hide for the name of a file.
func (s *Server) hideFile(name string) string {
	if s.options.Redactor == nil {
		return name
	}
	pseudonym := s.options.Redactor.Path(name)
	s.realNames[pseudonym] = name
	return pseudonym
}

// reveal returns the real file or group name for a pseudonym from an earlier reply. Other names are unchanged.
func (s *Server) reveal(name string) string {
	if real, ok := s.realNames[name]; ok {
		return real
	}
	return name
}

// learnReport learns the names of a reading, and remembers the pseudonyms that a client may send back.
func (s *Server) learnReport(r *reading) {
	if s.options.Redactor == nil {
		return
	}
	s.options.Redactor.LearnReport(r.report)
	for _, log := range r.held {
		s.hideFile(log.Name)
	}
	for _, g := range r.report.Groups {
		s.realNames[s.options.Redactor.Text(g.Group)] = g.Group
	}
}

// learnLines learns the names in all lines, so that a name is also replaced where it appears without its context.
func (s *Server) learnLines(ctx context.Context, r *reading) error {
	size := 0
	for _, in := range r.report.Inputs {
		_ = r.Raw(in.Source, func(_ int64, raw []byte) bool { // the pass that uses the lines reports an error
			s.options.Redactor.Learn(string(bytes.TrimRight(raw, "\r\n")))
			size += len(raw)
			return size <= maxRedactedBytes && ctx.Err() == nil
		})
	}

	if size > maxRedactedBytes {
		return fmt.Errorf("these logs have more than %d MiB of text, which is too much to redact line by line (hint: name fewer paths; diagnose, links, progress and lines by place have no limit)", maxRedactedBytes>>20)
	}
	return ctx.Err()
}

// rewriteLogs returns the logs with pseudonyms in their names and lines. Lines keep their numbers.
func (s *Server) rewriteLogs(ctx context.Context, r *reading) (logs []parser.Held, err error) {
	if err := s.learnLines(ctx, r); err != nil {
		return nil, err
	}

	for _, in := range r.report.Inputs {
		var text []byte
		next := int64(1)
		err := r.Raw(in.Source, func(number int64, raw []byte) bool {
			text = append(text, strings.Repeat("\n", int(max(number-next, 0)))...)
			line := strings.ReplaceAll(strings.TrimRight(string(raw), "\r\n"), "\n", " ")
			text, next = append(text, s.options.Redactor.Text(line)+"\n"...), number+1
			return ctx.Err() == nil
		})

		log := parser.Held{Name: s.hideFile(in.Source), Size: int64(len(text)), Written: r.End().Time()}
		if in.Node != nil {
			log.Label = s.options.Redactor.Text(*in.Node)
		}

		log.Open = func() io.ReadSeekCloser {
			if err != nil && len(text) == 0 {
				return unreadable{fmt.Errorf("%s", s.hide(err.Error()))}
			}
			return struct {
				*bytes.Reader
				io.Closer
			}{bytes.NewReader(text), io.NopCloser(nil)}
		}
		logs = append(logs, log)
	}
	return logs, nil
}
