package parser

import (
	"bytes"
	"io"
	"slices"

	"github.com/raftdiag/raftdiag/parser/intake"
)

// A Unit is inputs that are read together: the pieces of one log, or an archive.
type Unit struct {
	Inputs []string
	Size   int64               // of its files
	Pipe   bool                // its size is not known
	Err    error               // why its input cannot be found
	Alone  bool                // it is a single log; otherwise events stay in order only with one worker
	Copies map[string][]string // by source: names of files with the same bytes, which are not read
}

// Units splits the inputs into sets that can be read separately without changing the result.
func Units(inputs []string) []Unit {
	all := slices.DeleteFunc(expand(inputs), func(s *source) bool { return s.isSavedReport })
	joinPieces(all, nil)
	again := func(s *source) string {
		if s.label != "" {
			return s.label + "=" + s.name
		}
		return s.name
	}

	var out []Unit
	for _, s := range all {
		if s.err != nil {
			out = append(out, Unit{Inputs: []string{again(s)}, Err: s.err})
		}
	}

	for _, st := range streams(all) {
		u := Unit{Copies: map[string][]string{}, Alone: true}
		for _, s := range st.sources {
			u.Alone = u.Alone && s.isPlainText()
			u.Inputs = append(u.Inputs, again(s))
			u.Pipe = s.pipe
			if !s.pipe {
				u.Size += s.info.Size()
			}
			if s.copies != nil {
				u.Copies[s.name] = s.copies
			}
		}
		out = append(out, u)
	}
	return out
}

// Pieces groups the names of files by their log, oldest piece first. It opens none, so it takes
// all uploads below one NAME/YEAR/MONTH/DAY for one log, unless they are named for different nodes.
func Pieces(names []string) [][]string {
	all := make([]*source, len(names))
	for i, name := range names {
		all[i] = &source{name: name, writerName: intake.Writer(name)}
	}

	markUploads(all)
	var out [][]string
	for _, st := range streams(all) {
		var pieces []string
		for _, s := range st.sources {
			pieces = append(pieces, s.name)
		}
		out = append(out, pieces)
	}
	return out
}

// applyRename applies Options.Rename to the sources.
func applyRename(rename func(string) string, all []*source) []*source {
	if rename == nil {
		return all
	}
	for _, s := range all {
		s.name = rename(s.name)
		if !s.pipe {
			s.writerName = intake.Writer(s.name)
		}
	}
	return all
}

// isPlainText reports whether a file is uncompressed text, and so cannot be an archive of several logs.
func (s *source) isPlainText() bool {
	if s.pipe {
		return false
	}

	f, err := s.open()
	if err != nil {
		return false
	}
	defer f.Close()

	var head [512]byte
	n, _ := io.ReadFull(f, head[:])
	return intake.PackingOf(head[:n]) == intake.Unpacked && bytes.IndexByte(head[:n], 0) < 0 && !bytes.HasPrefix(head[:n], []byte("PK"))
}
