package payload

import (
	"bytes"
	"regexp"
)

// A payload with a newline goes on in lines that have nothing of a log's, and could be taken for errors of the program:
//
//	DEBUG openraft::engine: AppendEntries: entries: [T1-N1.2:normal:Dear customer,
//	error 17 was ours]

var (
	// openraftOpenList matches a line that ends within the first payload of a list, or within a later one.
	openraftOpenList = regexp.MustCompile(`\[(?:.*,)?[\w-]+[.-]\d+:normal:[^\]]*$`)

	// tracingLevel matches a line of the log, which follows if the list was cut.
	tracingLevel = regexp.MustCompile(`(?:^|[ m"])(?:TRACE|DEBUG|INFO|WARN|ERROR)[ \x1b"]`)
)

// A LineEraser empties the lines that continue a payload of openraft. It gets the parts of one log in order. Its zero value is ready.
type LineEraser struct {
	isWithinList bool
}

// Erase returns whole lines without those, in place. Each keeps its newline, so that the others keep their numbers.
func (e *LineEraser) Erase(text []byte) []byte {
	const marker = ":normal:"
	if !e.isWithinList && !bytes.Contains(text, []byte(marker)) {
		return text
	}

	kept := text[:0]
	for line := range bytes.Lines(text) {
		if e.isWithinList && !tracingLevel.Match(line) {
			e.isWithinList = !openraftEnd.Match(line)
			line = line[len(bytes.TrimSuffix(line, []byte("\n"))):]
		} else {
			e.isWithinList = bytes.Contains(line, []byte(marker)) && openraftOpenList.Match(line)
		}
		kept = append(kept, line...)
	}
	return kept
}
