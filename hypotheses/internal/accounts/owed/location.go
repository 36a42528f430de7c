package owed

import (
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/internal/input/crash"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// LocateStatement returns the place of the statement that has logged a line, or nil. A wrapper that logs several kinds of statement,
// several roles, or messages of several types, is not near the code that handles any of them.
func LocateStatement(p timeline.Proof, textOf func(model.Position) string) *model.Location {
	file, line := findSourcePosition(textOf(p.Position()))
	if file == "" {
		return nil
	}

	name := crash.NewFrame(file, line, "")
	for _, at := range sampleOtherStatements(p) {
		otherFile, otherLine := findSourcePosition(textOf(at))
		if otherFile == file && otherLine == line {
			return nil
		}

		// An absolute path is cut to its last element, and gets back as many folders as tell it from the other.
		for otherFile != file && path.IsAbs(file) && strings.HasSuffix(otherFile, "/"+name.File) && "/"+name.File != file {
			name.File = path.Join(path.Base(strings.TrimSuffix(file, name.File)), name.File)
		}
	}
	return name
}

// statementKinds are the events, apart from messages, that separate statements log.
var statementKinds = []model.Kind{model.Booted, model.RoleChanged, model.ProgressRow, model.SendFailed, model.Proposed, model.Committed,
	model.Applied, model.Replied}

// sampleOtherStatements returns a line of each kind of statement or message in the log of p that differs from p's.
func sampleOtherStatements(p timeline.Proof) (lines []model.Position) {
	l, e := p.Lane, p.Event()
	for _, c := range l.Channels(timeline.Out) {
		if sends := l.Sends(c); len(sends) > 0 && (e.Kind != model.Sent || c.Type != e.Type) {
			lines = append(lines, l.Position(int(sends[0])))
		}
	}
	for _, c := range l.Channels(timeline.In) {
		if receives := l.Receives(c); len(receives) > 0 && (e.Kind != model.Received || c.Type != e.Type) {
			lines = append(lines, l.Position(int(receives[0])))
		}
	}

	for _, kind := range statementKinds {
		before, ok := l.Last(kind, p.I)
		if ok && (kind != e.Kind || kind == model.RoleChanged && before.Event().Role != e.Role) {
			lines = append(lines, before.Position())
		}
	}

	// One line may state several facts.
	return slices.DeleteFunc(lines, func(at model.Position) bool { return at == p.Position() })
}

var (
	// slog's JSON, and loggers with separate keys.
	positionInKeys = regexp.MustCompile(`"(?:file|filename|pathname)": ?"([^":]+)", ?"(?:line|lineno|line_number)": ?(\d+)`)
	// slog's text, zap, zerolog, logrus, Python's and Java's usual patterns, and Rust's tracing.
	positionInText = regexp.MustCompile(`([\w./-]+\.(?:go|py|java|kt|scala|rs|ts|js|mjs|cjs|c|cc|cpp|cs|ex|erl|rb)):(\d+)`)
)

// findSourcePosition returns the place of a log statement as its logger records it, or two empty strings.
func findSourcePosition(text string) (file, line string) {
	if m := positionInKeys.FindStringSubmatch(text); m != nil {
		return path.Clean(m[1]), m[2]
	}

	// go test puts the place of its own call before each line, and an error may mention any other.
	text, _, _ = strings.Cut(text, "error")
	for _, m := range positionInText.FindAllStringSubmatch(text, -1) {
		if !strings.HasSuffix(m[1], "_test.go") {
			return path.Clean(m[1]), m[2]
		}
	}
	return "", ""
}
