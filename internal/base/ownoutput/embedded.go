package ownoutput

import "bytes"

// An output may be among the lines of a real log, as in that of a CI job. extents.go says where each kind begins and ends.

// A Filter takes the outputs of raftdiag out of a log. It gets the parts of one log in order. Its zero value is ready.
type Filter struct {
	open *extent // the output that the last line was part of, if that may continue

	// A step is the only paragraph of a screen that is wrapped without an indent.
	isWithinStep bool
}

// A Span is the lines from From, counted from 0, and before To.
type Span struct{ From, To int64 }

// Erase empties the lines of text that raftdiag has printed, in place, so that the others keep their numbers.
// text is whole lines, and must not end after the offset that [Unfinished] returns, unless the log does.
func (f *Filter) Erase(text []byte) (kept []byte, erased []Span) {
	kept = text[:0]
	copied, offset := 0, 0
	for number := int64(0); offset < len(text); number++ {
		line := firstLine(text[offset:])
		if f.isOwn(line, text[offset:]) {
			isEnded := line[len(line)-1] == '\n'
			kept = append(kept, text[copied:offset]...)
			if isEnded {
				kept = append(kept, '\n')
			}
			copied, erased = offset+len(line), extend(erased, number)
		}
		offset += len(line)
	}

	if erased == nil {
		return text, nil
	}
	return append(kept, text[copied:]...), erased
}

func extend(spans []Span, line int64) []Span {
	if last := len(spans) - 1; last >= 0 && spans[last].To == line {
		spans[last].To++
		return spans
	}
	return append(spans, Span{line, line + 1})
}

// isOwn reports whether raftdiag has printed the next line, with which rest begins.
func (f *Filter) isOwn(line, rest []byte) bool {
	if open := f.open; open != nil {
		text := plain(withoutStamp(line))
		continuesStep := f.isWithinStep && isNoRecord(text)
		isOfStep := open == screenExtent && (isStep(text) || continuesStep)
		f.open, f.isWithinStep = nil, isOfStep && !bytes.HasSuffix(text, []byte(".\n")) && len(text) > 1

		switch {
		case open.endsWith(text):
			return true
		case isOfStep, open.contains(text):
			f.open = open
			return true
		}
	}

	if !mayOpen(line) {
		return false
	}

	found := findExtent(rest)
	if found != nil && !found.endsWith(plain(line)) {
		f.open = found
	}
	return found != nil
}

// findExtent returns the kind of output with which text begins, or nil.
func findExtent(text []byte) *extent {
	var head []byte
	for range headLines {
		line := firstLine(text)
		text = text[len(line):]
		head = append(head, withoutStamp(line[:min(len(line), HeadSize)])...)
	}

	head = plain(head)
	for _, e := range extents {
		if e.opening.Match(head) {
			return e
		}
	}
	return nil
}

// Unfinished returns the offset of a line that may begin an output, if too few lines follow it to tell. Otherwise it returns the
// length of text, which ends with a newline.
func Unfinished(text []byte) int {
	offset, end := len(text), len(text)
	for following := 0; end > 0 && following < headLines-1; following++ {
		start := bytes.LastIndexByte(text[:end-1], '\n') + 1
		if mayOpen(text[start:end]) {
			offset = start
		}
		end = start
	}
	return offset
}

// firstLine returns it with its newline.
func firstLine(text []byte) []byte {
	if end := bytes.IndexByte(text, '\n'); end >= 0 {
		return text[:end+1]
	}
	return text
}

// withoutStamp removes the time with which GitHub Actions begins each line of a job's log.
func withoutStamp(line []byte) []byte {
	const size = len("2026-01-05T08:54:22.1234567Z ")
	if len(line) >= size && string(line[size-2:size]) == "Z " && line[10] == 'T' {
		return line[size:]
	}
	return line
}
