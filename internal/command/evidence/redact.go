package evidence

import (
	"bytes"
	"context"
	"errors"
	"os"
	"path/filepath"
	"time"

	"github.com/raftdiag/raftdiag/diagnose"
	"github.com/raftdiag/raftdiag/internal/base/overwrite"
	"github.com/raftdiag/raftdiag/model"
)

// A Rewriter changes the names and lines of a slice.
type Rewriter interface {
	Learn(line string) // is called for all lines before any other method
	Path(name string) string
	Text(line string) string
}

// errOtherVerdict is returned if the rewritten lines no longer reproduce the verdict.
var errOtherVerdict = errors.New("the redacted lines do not reproduce the verdict, so they were not written")

// Learn passes the slice's lines, which are in the directory from, to w.Learn.
func (s *Slice) Learn(from string, w Rewriter) error {
	for _, x := range s.sources {
		data, err := os.ReadFile(filepath.Join(from, x.path))
		if errors.Is(err, os.ErrNotExist) {
			continue
		}
		if err != nil {
			return err
		}
		for line := range bytes.Lines(data) {
			w.Learn(string(bytes.TrimRight(line, "\r\n")))
		}
	}
	return nil
}

// Rewrite copies the slice from the directory from to the directory to, rewriting it with w. The result must reproduce the
// verdict of want, a report that w has also rewritten; otherwise it is removed.
func (s *Slice) Rewrite(ctx context.Context, from, to string, w Rewriter, want *model.Report, o diagnose.Options) error {
	var written []string
	undo := func(err error) error {
		for _, name := range written {
			for err := os.Remove(name); err == nil && name != to; err = os.Remove(name) { // and directories that are left empty
				name = filepath.Dir(name)
			}
		}
		return err
	}

	for _, x := range s.sources {
		old := filepath.Join(from, x.path)
		data, err := os.ReadFile(old)
		x.path = w.Path(x.path)
		if x.label != "" {
			x.label = w.Text(x.label)
		}
		if errors.Is(err, os.ErrNotExist) {
			continue
		}
		if err != nil {
			return undo(err)
		}

		var out bytes.Buffer
		for line := range bytes.Lines(data) {
			text := bytes.TrimRight(line, "\r\n")
			out.WriteString(w.Text(string(text)))
			out.Write(line[len(text):])
		}

		name := filepath.Join(to, x.path)
		if err := os.MkdirAll(filepath.Dir(name), 0o777); err != nil {
			return undo(err)
		}

		file, err := overwrite.Create(name, 0o666)
		if err != nil {
			return undo(err)
		}

		written = append(written, name)
		_, err = out.WriteTo(file)
		if err := errors.Join(err, file.Close()); err != nil {
			return undo(err)
		}

		if info, err := os.Stat(old); err == nil { // a log without years is dated by its file
			if err := os.Chtimes(name, time.Time{}, info.ModTime()); err != nil {
				return undo(err)
			}
		}
	}

	o.Stdin, o.Progress, o.Tap, o.TapCall = nil, nil, nil, nil
	for _, s.labels = range []bool{s.labels, true} {
		l, err := diagnose.Open(ctx, s.Files(to), o)
		if err != nil {
			return undo(err)
		}
		got := judge(l, o)
		l.Close()
		if verdictOf(want).withoutGroupName() == verdictOf(got).withoutGroupName() {
			return nil
		}
	}
	return undo(errOtherVerdict)
}
