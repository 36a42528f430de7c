// Package ownoutput recognises what raftdiag has printed or saved, in this release and earlier ones. Such a text quotes the logs of
// some run, so reading it as a log would mix that run into the diagnosis of another.
//
// [Is] recognises a whole file by its start, which heads.go lists. A [Filter] takes an output out of a real log.
// The output of events and data, the evidence, and the journal of stress are inputs, and are not recognised.
package ownoutput

import (
	"bufio"
	"bytes"
	"errors"
	"io"
	"math"
	"regexp"
)

const (
	// Format is the format of such a file among the inputs of a report.
	Format = "raftdiag output"

	// HeadSize is how many bytes [Begins] needs. Saved warnings may precede the output.
	HeadSize = 16 << 10
)

// ErrSkipped is the reason why such a file is not read.
var ErrSkipped = errors.New("skipped, because it is raftdiag's own output (hint: pass the logs that it was made from)")

var (
	// styles matches the escape sequences of colours and links, and a line of progress that was erased.
	styles = regexp.MustCompile("(?:\r\x1b\\[K[^\r\n]*)*\r\x1b\\[K|\x1b\\[[0-9;]*m|\x1b\\]8;[^\x1b\a]*(?:\a|\x1b\\\\)")

	// logRecord matches the start of a line that a logger or a test runner prints, and no text output of raftdiag does.
	logRecord = regexp.MustCompile(`^(?:` +
		`\{\s*"|(?:time|ts|level|msg)=|` +
		`(?:\[|raft)?(?:\d{4}[-/.]\d\d[-/.]\d\d[T ]|\d\d:\d\d:\d\d)|\[\d+\] \d|[IWEF]\d{4,6} \d|[A-Z][a-z]{2} [ \d]\d \d\d:|` +
		`\[?(?:TRACE|DEBUG|INFO|WARN|WARNING|ERROR)\b|[\w.-]+ +\| |\[pod/|=== RUN |--- FAIL: |goroutine \d+ \[)`)

	// watchRecord matches the lines of watch, which begin like such records.
	watchRecord = compileHeads(watchLine)

	// afterReport matches the remarks that follow the closing line of the Markdown and of a digest.
	afterReport = compileHeads(`This document was cut to fit a comment `, `Not read in full: `)
)

// plain returns text without styles, a byte-order mark and carriage returns.
func plain(text []byte) []byte {
	if bytes.IndexByte(text, 0x1b) >= 0 {
		text = styles.ReplaceAll(text, nil)
	}
	if bytes.IndexByte(text, '\r') >= 0 {
		text = bytes.ReplaceAll(text, []byte("\r"), nil)
	}
	return bytes.TrimPrefix(text, []byte("\ufeff"))
}

// skipWarnings returns a plain text without the empty lines and the messages of standard error with which it begins.
func skipWarnings(text []byte) (rest []byte, hasWarning bool) {
	for line := range bytes.Lines(text) {
		isWarning := bytes.HasPrefix(line, []byte(warningPrefix))
		if !isWarning && line[0] != '\n' {
			break
		}
		text, hasWarning = text[len(line):], hasWarning || isWarning
	}
	return text, hasWarning
}

// A kind is what the start of a text shows it to be.
type kind uint8

const (
	foreign  kind = iota
	document      // its start decides for the whole file
	report        // a log may follow it, if both were appended to one file; a [Filter] knows all of its lines
	screen        // likewise, but only a log's record differs from its prose
)

func classify(head []byte) kind {
	rest, hasWarning := skipWarnings(plain(head))
	switch {
	case documentHead.Match(rest):
		return document
	case reportHead.Match(rest):
		return report
	case screenHead.Match(rest), hasWarning && len(rest) == 0:
		return screen
	}
	return foreign
}

// Begins reports whether a text begins like an output of raftdiag. head has its first [HeadSize] bytes, or as many as there are.
func Begins(head []byte) bool { return classify(head) != foreign }

// Is reports whether the text of r, in UTF-8, is an output of raftdiag and has no log after it. It reads beyond the first
// [HeadSize] bytes only if they begin like one.
func Is(r io.Reader) bool {
	in := bufio.NewReaderSize(r, HeadSize)
	head, _ := in.Peek(HeadSize) // whoever reads the text as a log reports an error
	k := classify(head)
	if k == foreign || k == document {
		return k == document
	}

	var filter Filter
	lines := bufio.NewScanner(in)
	lines.Buffer(nil, math.MaxInt) // the HTML has its data in one line
	lines.Split(splitFinished)
	for lines.Scan() {
		rest, _ := filter.Erase(lines.Bytes())
		for line := range bytes.Lines(plain(rest)) {
			if k.isForeign(line) {
				return false
			}
		}
	}
	return true
}

// splitFinished is a [bufio.SplitFunc] for the parts that a [Filter] accepts.
func splitFinished(data []byte, atEOF bool) (advance int, part []byte, err error) {
	end := len(data)
	if !atEOF {
		end = Unfinished(data[:bytes.LastIndexByte(data, '\n')+1])
	}
	if end == 0 {
		return 0, nil, nil
	}
	return end, data[:end], nil
}

// isForeign reports whether a plain line that a [Filter] has kept is no part of an output of this kind.
func (k kind) isForeign(line []byte) bool {
	if k == report {
		return len(bytes.TrimSpace(line)) > 0 && !afterReport.Match(line)
	}
	return logRecord.Match(line) && !watchRecord.Match(line)
}
