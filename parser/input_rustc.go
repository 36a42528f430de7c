package parser

import (
	"bytes"
	"regexp"
	"slices"

	"github.com/raftdiag/raftdiag/parser/internal/ascii"
)

// Cargo repeats the compiler's warnings before each run of a program. They quote source code, and a line number in the margin
// looks like the prefix of a node:
//
//	warning: unused import: `error`
//	  --> src/raft.rs:674:5
//	   |
//	674 | use raft::error;
//	   |     ^^^^^^^^^
var (
	rustcHead     = regexp.MustCompile(`^(warning|error(\[E\d+\])?): `)
	rustcLocation = regexp.MustCompile(`^ +--> .+:\d+:\d+$`)
	rustcBody     = regexp.MustCompile(`^( +\d* ?[|=+~-]|\d+ +[|+~-]|\.\.\.| +::: |(note|help): )`)
	rustcColour   = regexp.MustCompile("\x1b\\[[0-9;]*m")
)

var libtestResult = regexp.MustCompile(`^(test \S+ \.\.\. (ok|FAILED)$|test result: (ok|FAILED)\. |error: test (run )?failed)`)

// maxRustcLines limits the search for the head of a diagnostic. The compiler shortens longer excerpts.
const maxRustcLines = 200

func matchesRustc(re *regexp.Regexp, line []byte) bool {
	if bytes.IndexByte(line, 0x1b) >= 0 {
		line = rustcColour.ReplaceAll(line, nil)
	}
	return re.Match(bytes.TrimRight(line, "\r\n"))
}

// isRustcHead reports whether a line may begin a diagnostic. It is called for every line, so it looks at the first bytes first.
func isRustcHead(line []byte) bool {
	isCandidate := ascii.HasPrefix(line, "warning: ") || ascii.HasPrefix(line, "error") ||
		ascii.HasPrefix(line, "\x1b[1m\x1b[") || ascii.HasPrefix(line, "\x1b[0m\x1b[1m")
	return isCandidate && matchesRustc(rustcHead, line)
}

// isOfLibtest reports whether a line is a result of Rust's test harness. A failed test is not an error of a node.
func isOfLibtest(line []byte) bool {
	return (ascii.HasPrefix(line, "test ") || ascii.HasPrefix(line, "error: test")) && matchesRustc(libtestResult, line)
}

// skipRustcDiagnostic takes the diagnostic whose head is the current line out of rest, and reports whether there is one.
func (b *block) skipRustcDiagnostic(rest *[]byte) bool {
	head := b.lines
	for want := rustcLocation; len(*rest) > 0 && b.lines-head < maxRustcLines; want = rustcBody {
		line, n := lineAt(*rest)
		if !matchesRustc(want, line) {
			break
		}
		b.lines++
		*rest = (*rest)[n:]
	}
	if b.lines == head {
		return false
	}

	b.diagnostics = append(b.diagnostics, lineRange{head - 1, b.lines})
	return true
}

// addDiagnostics records the diagnostics of the source's next block.
func (s *source) addDiagnostics(ranges []lineRange) {
	for _, r := range ranges {
		if s.lines+r.from < maxSurveyLines {
			s.diagnostics = append(s.diagnostics, lineRange{s.lines + r.from, s.lines + r.to})
		}
	}
}

// isDiagnosticLine reports whether a 1-based line is part of a diagnostic.
func (s *source) isDiagnosticLine(line int64) bool {
	return slices.ContainsFunc(s.diagnostics, func(r lineRange) bool { return r.from < line && line <= r.to })
}

// openRustcDiagnostic returns the offset of a diagnostic that may continue after data, or else the length of data.
// data ends with a newline.
func openRustcDiagnostic(data []byte) int {
	for end, lines := len(data), 0; end > 0 && lines <= maxRustcLines; lines++ {
		start := bytes.LastIndexByte(data[:end-1], '\n') + 1
		line := data[start:end]
		if isRustcHead(line) {
			return start
		}
		if !matchesRustc(rustcBody, line) {
			break
		}
		end = start
	}
	return len(data)
}

// mayBeOfCargo reports whether a line has a first byte that isRustcHead or isOfLibtest accepts. Unlike those, it is inlined.
func mayBeOfCargo(line []byte) bool {
	return len(line) > 0 && (line[0] == 'w' || line[0] == 'e' || line[0] == 't' || line[0] == 0x1b)
}
