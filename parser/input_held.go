package parser

import (
	"errors"
	"io"
	"io/fs"
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/parser/intake"
)

// A File is a log file found among the inputs.
type File struct {
	Name, Label string
	Log         string      // the same for all rotated files of a log, which are listed oldest first
	Place       int         // index in input order
	Info        fs.FileInfo // nil for standard input
	Pipe        bool        // standard input, a named pipe or a device: it can be read once
	Err         error       // why there is nothing to read
}

// Find lists the files that Read would read for the inputs, each once, without opening them.
func Find(inputs []string) []File {
	list := newSources()
	list.unopened = true
	for _, in := range inputs {
		expandOne(in, "", func(s *source) {
			if !s.isSavedReport {
				list.add(s)
			}
		})
	}

	var out []File
	indexes := map[*source]int{}
	for i, s := range list.all {
		indexes[s] = i
		if s.err != nil {
			out = append(out, File{Name: s.name, Label: s.label, Err: s.err})
		}
	}

	for _, st := range streams(list.all) {
		for _, s := range st.sources {
			out = append(out, File{Name: s.name, Label: s.label, Log: s.label + "\x00" + st.name, Place: indexes[s], Info: s.info, Pipe: s.pipe})
		}
	}
	return out
}

// A Held is a log whose text, or most recent part, is supplied by the caller. It is read like the file that it came from.
type Held struct {
	Name, Label string
	Pipe        bool      // it came through a pipe
	Written     time.Time // when the file was last written
	Size        int64     // bytes that Open gives
	Before      int64     // lines of the file that precede the text
	Open        func() io.ReadSeekCloser
}

func (h *Held) source() *source {
	s := &source{name: h.Name, label: h.Label, node: numberIn(h.Label), pipe: h.Pipe, held: h}
	if !h.Pipe {
		s.info, s.writerName = heldInfo{h}, intake.Writer(h.Name)
	}
	return s
}

// hold returns the sources as held logs, or nil if that would lose an error, a label or a line's position.
func (r *Result) hold(all []*source) []Held {
	if slices.ContainsFunc(r.archives, func(a *archive) bool { return a.found.Err != nil }) {
		return nil
	}

	var files []Held
	for _, s := range all {
		isConverted := s.log != nil && s.log.Form != ""
		if s.err != nil || s.label != "" || s.pipe || s.held != nil || isConverted {
			return nil
		}

		f := Held{Name: s.name, Open: s.openOrFail}
		if s.log == nil {
			f.Size = s.info.Size()
		} else {
			text := s.log.Open()
			size, err := text.Seek(0, io.SeekEnd)
			if errors.Join(err, text.Close()) != nil {
				return nil
			}
			f.Size = size
		}
		files = append(files, f)
	}
	return files
}

// skip returns the sources without those that choose names. choose may be nil; see [Options.Skip].
func (r *Result) skip(all []*source, choose func([]Held) ([]string, error)) ([]*source, error) {
	if choose == nil {
		return all, nil
	}

	var files []Held
	for _, s := range all {
		if s.err == nil && !s.pipe {
			files = append(files, Held{Name: s.name, Open: s.openOrFail})
		}
	}

	names, err := choose(files)
	isSkipped := map[string]bool{}
	for _, name := range names {
		isSkipped[name] = true
	}

	drop := func(s *source) bool { return isSkipped[s.name] }
	for _, a := range r.archives {
		a.logs = slices.DeleteFunc(a.logs, drop)
	}
	return slices.DeleteFunc(all, drop), err
}

// openOrFail is open for [Held], which reports an error only when it is read.
func (s *source) openOrFail() io.ReadSeekCloser {
	f, err := s.open()
	if err != nil {
		return unreadable{err}
	}
	return f
}

// unreadable is a file that could not be opened.
type unreadable struct{ err error }

func (u unreadable) Read([]byte) (int, error) { return 0, u.err }

func (u unreadable) Seek(int64, int) (int64, error) { return 0, u.err }

func (unreadable) Close() error { return nil }

// heldInfo describes a held log as the file that it came from.
type heldInfo struct{ h *Held }

func (i heldInfo) Name() string { return i.h.Name }

func (i heldInfo) Size() int64 { return i.h.Size }

func (i heldInfo) Mode() fs.FileMode { return 0 }

func (i heldInfo) ModTime() time.Time { return i.h.Written }

func (i heldInfo) IsDir() bool { return false }

func (i heldInfo) Sys() any { return nil }
