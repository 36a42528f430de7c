package parser

import (
	"bufio"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"strings"

	"github.com/raftdiag/raftdiag/intake"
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
	r.desk.Plain = beginsWithOutput
	var out []*source
	for _, s := range all {
		var found *intake.Found
		var err error
		switch {
		case s.err != nil:
			out = append(out, s)
			continue
		case s.held != nil:
			in := s.held.Open()
			found, err = r.desk.Take(ctx, bufio.NewReaderSize(in, 1<<16))
			in.Close()
		case s.pipe:
			var in io.ReadCloser
			if in, err = r.spool(ctx, s, o); err != nil {
				s.err = err
				out = append(out, s)
				continue
			}
			s.in = &spooled{bufio.NewReaderSize(in, 1<<16), in}
			found, err = r.desk.Take(ctx, s.in.Reader)
		default:
			found, err = r.desk.Look(ctx, s.path)
		}
		var refusal *intake.Refusal
		switch {
		case errors.As(err, &refusal):
			s.err = fmt.Errorf("read %s: %w", s.name, err)
			out = append(out, s)
		case err != nil || found == nil: // plain text; what else is wrong shows when it is read
			out = append(out, s)
		case !found.Archive:
			s.log = found.Logs[0]
			if found.Err != nil {
				s.err = fmt.Errorf("read %s: %w", s.name, found.Err)
			}
			out = append(out, s)
		default:
			h := &archive{name: s.name, found: found}
			r.archives = append(r.archives, h)
			for _, l := range found.Logs {
				part := &source{name: s.name + "/" + l.Name, path: s.path, label: s.label, node: s.node, log: l, archive: h, writerName: intake.Writer(s.name + "/" + l.Name)}
				h.logs = append(h.logs, part)
				out = append(out, part)
			}
		}
	}
	return out
}

// A spooled pipe is one of which the beginning was looked at.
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
	if s.copy != nil {
		return s.copy.open(), nil
	}
	return os.Open(s.path)
}

// place is where a line is in the file that the user has.
func (s *source) place(line int64) int64 {
	if s.log != nil {
		line = s.log.Place(line)
	}
	if s.held != nil {
		line += s.held.Before
	}
	return line
}

// places is how many lines the file that the user has holds, or records where positions
// count them. An export has other lines than the text that is taken from it.
func (s *source) places() int64 {
	switch {
	case s.restored != nil:
		return cmp.Or(s.restored.places, s.lines)
	case s.log != nil:
		return s.log.Places()
	}
	return s.lines
}

// lineAt is the line that is at a place, or 0.
func (s *source) lineAt(place int64) int64 {
	if s.held != nil {
		place -= s.held.Before
	}
	if s.log == nil {
		return place
	}
	return s.log.Line(place)
}

// fullFormat is the format of a source with what it was taken for.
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
