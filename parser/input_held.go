package parser

import (
	"io"
	"io/fs"
	"time"

	"github.com/raftdiag/raftdiag/intake"
)

// A File is a log that inputs name.
type File struct {
	Name, Label string
	Log         string      // equal for a log and its rotated elders, which come in order of age, oldest first
	Place       int         // in the order of the inputs
	Info        fs.FileInfo // nil for standard input
	Pipe        bool        // standard input, a named pipe or a device: it can be read once
	Err         error       // why there is nothing to read
}

// Find lists the files that inputs name, as Read would read them, each once. It
// does not look into them.
func Find(inputs []string) []File {
	list := newSources()
	list.unopened = true
	for _, in := range inputs {
		expandOne(in, "", list.add)
	}
	var out []File
	places := map[*source]int{}
	for i, s := range list.all {
		places[s] = i
		if s.err != nil {
			out = append(out, File{Name: s.name, Label: s.label, Err: s.err})
		}
	}
	for _, st := range streams(list.all) {
		for _, s := range st.sources {
			out = append(out, File{Name: s.name, Label: s.label, Log: s.label + "\x00" + st.name, Place: places[s], Info: s.info, Pipe: s.pipe})
		}
	}
	return out
}

// A Held log is one of which a program holds the text, or its newest part. It is
// read as the file that it came from would be.
type Held struct {
	Name, Label string
	Pipe        bool      // it came through a pipe
	Written     time.Time // when the file was last written
	Size        int64     // bytes that Open gives
	Before      int64     // lines of the file that are before the text
	Open        func() io.ReadSeekCloser
}

// source is the input that the log stands for.
func (h *Held) source() *source {
	s := &source{name: h.Name, label: h.Label, node: numberIn(h.Label), pipe: h.Pipe, held: h}
	if !h.Pipe {
		s.info, s.writerName = heldInfo{h}, intake.Writer(h.Name)
	}
	return s
}

// heldInfo describes a held log as the file that it came from.
type heldInfo struct{ h *Held }

func (i heldInfo) Name() string { return i.h.Name }

func (i heldInfo) Size() int64 { return i.h.Size }

func (i heldInfo) Mode() fs.FileMode { return 0 }

func (i heldInfo) ModTime() time.Time { return i.h.Written }

func (i heldInfo) IsDir() bool { return false }

func (i heldInfo) Sys() any { return nil }
