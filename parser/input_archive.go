package parser

import (
	"bufio"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"strings"

	"github.com/raftdiag/raftdiag/internal/base/ownoutput"
	"github.com/raftdiag/raftdiag/parser/intake"
)

// An archive is an archive among the inputs.
type archive struct {
	name  string
	found *intake.Found
	logs  []*source
}

// openArchives inspects the sources. Plain text, compressed or not, stays as it is. An archive is
// replaced by the logs in it, and an export is converted to lines.
func (r *Result) openArchives(ctx context.Context, all []*source, o *Options) []*source {
	r.desk = intake.New(intake.Ordinary())
	r.desk.Plain = func(head []byte) bool { return beginsWithOutput(head) || ownoutput.Begins(head) }
	var out []*source
	for _, s := range all {
		var found *intake.Found
		var err error
		switch {
		case s.err != nil, s.segment != nil:
			out = append(out, s)
			continue
		case s.held != nil:
			in := s.held.Open()
			found, err = r.desk.Take(ctx, bufio.NewReaderSize(in, 1<<16))
			in.Close()
		case s.pipe:
			var in io.ReadCloser
			if in, err = r.spool(ctx, s, o); err != nil {
				s.err, s.isDamaged = err, true
				out = append(out, s)
				continue
			}
			s.in = &spooled{bufio.NewReaderSize(in, 1<<16), in}
			found, err = r.desk.Take(ctx, s.in.Reader)
		default:
			found, err = r.desk.Look(ctx, s.path)
		}

		var refusal *intake.Refusal
		var failure *fs.PathError
		switch {
		case errors.As(err, &refusal):
			s.err, s.isDamaged = fmt.Errorf("read %s: %w", s.name, err), intake.HidesLog(refusal)
			out = append(out, s)
		case errors.As(err, &failure) && !s.pipe:
			s.err = readError(s, failure.Err)
			s.isDamaged = true
			out = append(out, s)
		case err != nil || found == nil: // plain text; other errors surface when it is read
			out = append(out, s)
		case !found.Archive:
			s.log = found.Logs[0]
			if found.Err != nil {
				s.err, s.isDamaged = fmt.Errorf("read %s: %w", s.name, found.Err), true
			}
			out = append(out, s)
		default:
			h := &archive{name: s.name, found: found}
			r.archives = append(r.archives, h)
			for _, l := range found.Logs {
				part := &source{name: s.name + "/" + l.Name, path: s.path, label: s.label, node: s.node, log: l, archive: h, writerName: intake.Writer(s.name + "/" + l.Name)}
				if l.Err != nil {
					part.err, part.isDamaged = fmt.Errorf("read %s: %w", part.name, l.Err), intake.HidesLog(l.Err)
				}
				h.logs = append(h.logs, part)
				out = append(out, part)
			}
		}
	}
	return out
}

// spooled is a buffered pipe whose first bytes have been peeked at.
type spooled struct {
	*bufio.Reader
	io.Closer
}

// isConverted reports whether the source's lines are not those of a file.
func (s *source) isConverted() bool { return s.log != nil || s.held != nil || s.pipe }

// open opens the source's text: unpacked, if it had to be converted.
func (s *source) open() (io.ReadSeekCloser, error) {
	if s.log != nil {
		return s.log.Open(), nil
	}
	if s.held != nil {
		return s.held.Open(), nil
	}
	if s.segment != nil {
		return s.segment.open(), nil
	}
	if s.copy != nil {
		return s.copy.open(), nil
	}
	return os.Open(s.path)
}

// originalLine maps a line of the converted text to its line number in the user's file.
func (s *source) originalLine(line int64) int64 {
	if s.log != nil {
		line = s.log.Place(line)
	}
	if s.held != nil {
		line += s.held.Before
	}
	return line
}

// originalLines returns the number of lines in the user's file, or of records if positions count records. For an export, it
// differs from the line count of the extracted text.
func (s *source) originalLines() int64 {
	switch {
	case s.restored != nil:
		return cmp.Or(s.restored.originalLines, s.lines)
	case s.log != nil:
		return s.log.Places()
	}
	return s.lines
}

// lineAt is the inverse of originalLine. It returns 0 if there is no such line.
func (s *source) lineAt(position int64) int64 {
	if s.held != nil {
		position -= s.held.Before
	}
	if s.log == nil {
		return position
	}
	return s.log.Line(position)
}

// fullFormat returns the source's format, followed by the form that it was converted from.
func (s *source) fullFormat() string {
	if s.restored != nil {
		return s.restored.format
	}
	form := s.format()
	if s.log == nil || s.log.Form == "" {
		return form
	}
	return strings.TrimPrefix(form+", from "+s.log.Form, ", ")
}
