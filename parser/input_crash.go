package parser

import (
	"bytes"
	"regexp"
)

// What a runtime prints as a program fails has neither a level nor a node, and the dump that follows may have any length.

var (
	// crashLine matches the first line of a crash in Go, Rust, Java and C++, and what go run prints for a process that was killed.
	crashLine = regexp.MustCompile(panicLine.String() + `|^SIG(?:SEGV|ABRT|BUS|ILL|FPE): |^Exception in thread "|^terminate called ` +
		`|^signal: (?:killed|segmentation fault|aborted)`)
	// exitMark matches a line that comes with the reason of an exit: that of go run, of Python or of Node.js.
	exitMark = regexp.MustCompile(failedRun.String() + `|^Traceback \(most recent call last\):|^Node\.js v\d`)
	// fatalLevel matches the last line of a program that its logger has ended.
	fatalLevel = regexp.MustCompile(`^.{0,200}?\b(?i:fatal|ftl|crit|critical)\b`)

	// crashStarts has the first four bytes of each match of crashLine and exitMark, which spares most lines the patterns.
	crashStarts = map[string]bool{"pani": true, "fata": true, "thre": true, "SIGS": true, "SIGA": true, "SIGB": true, "SIGI": true,
		"SIGF": true, "Exce": true, "term": true, "sign": true, "exit": true, "Trac": true, "Node": true}
)

// An ending is the signs of a failed program in some lines.
type ending struct {
	Crash   int64 `json:",omitempty"` // the line on which the last crash begins, or 0
	HasExit bool  `json:",omitempty"` // a line matches exitMark, or the last one fatalLevel
}

// crashLineBytes is how much of a line the patterns get.
const crashLineBytes = 200

func mayStartCrash(line []byte) bool {
	const start = 4
	return len(line) >= start && 'A' <= line[0] && line[0] <= 'z' && crashStarts[string(line[:start])]
}

func findEnding(data []byte) (e ending) {
	n := int64(0)
	for line := range bytes.Lines(data) {
		n++
		if !mayStartCrash(line) {
			continue
		}

		line = bytes.TrimSpace(line[:min(len(line), crashLineBytes)])
		isAfterCrash := e.Crash > 0 && bytes.HasPrefix(line, []byte("signal: ")) // it only repeats how that ended
		if crashLine.Match(line) && !isAfterCrash {
			e.Crash = n
		}
		e.HasExit = e.HasExit || exitMark.Match(line)
	}
	return e
}

// endsFatally reports whether the last of some lines has the fatal level.
func endsFatally(data []byte) bool {
	data = bytes.TrimSpace(data)
	last := data[bytes.LastIndexByte(data, '\n')+1:]
	head := bytes.ToLower(last[:min(len(last), 4*crashLineBytes+len("critical"))])
	return containsOneOf(head, "fatal", "ftl", "crit") && fatalLevel.Match(last) // the pattern is slow
}

// LastCrash returns the line of a source on which the last panic or crash of a program begins, or 0.
func (r *Result) LastCrash(source string) int64 {
	if s := r.sources[source]; s != nil {
		return s.ending.Crash
	}
	return 0
}
