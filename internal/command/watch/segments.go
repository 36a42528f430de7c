package watch

// A trace of the flight recorder can be judged only from the start of a segment, where its checkpoint is. Its segments are files
// in a folder, or follow each other in one file or pipe.

import (
	"bytes"
	"slices"
)

const (
	// leastSegments stay buffered for each node whatever the limit, because the newest may have only just begun.
	leastSegments = 2

	// maxSegmentText bounds that exception, for a stream in which other lines follow a trace. It is two segments of a ring of 2 GiB.
	maxSegmentText = 256 << 20
)

// segmentMark is in the first line of each segment. In the text of an error, its quotes would be escaped.
var segmentMark = []byte(`"op":"segment","started":`)

func startsSegment(text []byte) bool {
	line, _, _ := bytes.Cut(text, []byte{'\n'})
	return bytes.Contains(line, segmentMark)
}

// findNextSegment returns where the first segment starts after the first line of text, or else its length.
func findNextSegment(text []byte) int {
	_, rest, _ := bytes.Cut(text, []byte{'\n'})
	i := bytes.Index(rest, segmentMark)
	if i < 0 {
		return len(text)
	}
	return bytes.LastIndexByte(text[:len(text)-len(rest)+i], '\n') + 1
}

// countSegments returns how many segments start in the buffer.
func (t *logBuffer) countSegments() int {
	n := bytes.Count(t.rest, segmentMark)
	for _, p := range t.pieces {
		if p.startsSegment {
			n++
		}
	}
	return n
}

func (t *logBuffer) startsSegment() bool {
	if len(t.pieces) > 0 {
		return t.pieces[0].startsSegment
	}
	return startsSegment(t.rest)
}

// isAtLeastSegments reports whether p, the oldest buffered part of its log, starts with a segment that must stay.
func (f *fileSet) isAtLeastSegments(p *logFile) bool {
	if !p.startsSegment() {
		return false
	}

	count, size := 0, int64(0)
	for _, o := range f.parts {
		if o.log == p.log {
			count += o.countSegments()
			size += o.size
		}
	}
	return count <= leastSegments && size <= maxSegmentText
}

// evict drops the least of the oldest text after which the rest can still be read.
func (p *logFile) evict() {
	isTrace := p.startsSegment()
	p.dropOldest()
	for p.size > 0 && (p.whole || isTrace && !p.startsSegment()) {
		p.dropOldest()
	}

	// What is not read yet would lack its checkpoint.
	if p.isSegment && p.size == 0 {
		p.isEvicted = true
	}
}

// hasSegments reports whether a recorder's folder is followed.
func (f *fileSet) hasSegments() bool {
	return slices.ContainsFunc(f.parts, func(p *logFile) bool { return p.isSegment })
}

// isOlderThan compares two parts of one log. One scan may find several new segments, and a copy may deliver them in any order.
func (p *logFile) isOlderThan(o *logFile) bool {
	if p.isSegment && o.isSegment {
		return p.name < o.name
	}
	return p.age < o.age
}

// wholeLines returns the buffer without a line that is still being written.
func (t *logBuffer) wholeLines() *logBuffer {
	whole := *t
	whole.rest = t.rest[:bytes.LastIndexByte(t.rest, '\n')+1]
	whole.size -= int64(len(t.rest) - len(whole.rest))
	return &whole
}
