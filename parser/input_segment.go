package parser

// A flight recorder appends to its newest segment and removes its oldest while they are read. So all segments are opened first, and
// each is read as it was then: the nodes end at the same moment, and their lines can still be quoted.

import (
	"bytes"
	"errors"
	"io"
	"io/fs"
	"os"
	"slices"

	"github.com/raftdiag/raftdiag/parser/intake"
)

// An openSegment is the whole lines that a segment had when it was opened.
type openSegment struct {
	file *os.File
	size int64
}

type sectionCloser struct{ *io.SectionReader }

func (sectionCloser) Close() error { return nil }

func (s *openSegment) open() io.ReadSeekCloser {
	return sectionCloser{io.NewSectionReader(s.file, 0, s.size)}
}

// openSegments returns the sources without the segments that are gone, or have no line yet.
func (r *Result) openSegments(all []*source) []*source {
	rest := slices.DeleteFunc(slices.Clone(all), func(s *source) bool {
		if _, _, isSegment := intake.Segment(s.path); !isSegment || s.pipe {
			return false
		}

		// Any other error is reported when the file is read.
		file, err := os.Open(s.path)
		if err != nil {
			return errors.Is(err, fs.ErrNotExist)
		}

		r.segments = append(r.segments, file)
		s.segment = &openSegment{file, sizeOfLines(file, s.info.Size())}
		return s.segment.size == 0
	})

	if len(rest) == 0 { // the report then says what is wrong with them
		return all
	}
	return rest
}

// sizeOfLines returns where the last line ends within the first size bytes of a file.
func sizeOfLines(file *os.File, size int64) int64 {
	block := make([]byte, 1<<12)
	for end := size; end > 0; {
		start := max(end-int64(len(block)), 0)
		n, err := file.ReadAt(block[:end-start], start)
		if err != nil && !errors.Is(err, io.EOF) {
			return size
		}
		if i := bytes.LastIndexByte(block[:n], '\n'); i >= 0 {
			return start + int64(i) + 1
		}
		end = start
	}
	return 0
}
