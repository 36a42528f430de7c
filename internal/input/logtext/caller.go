package logtext

import (
	"path"
	"regexp"
	"strconv"
	"strings"

	"github.com/raftdiag/raftdiag/model"
)

const (
	sourceExtension = `\.(?:go|rs|py|java|kt|scala|ts|js|mjs|c|cc|cpp|cxx|h|hpp|cs)`
	sourceFile      = `[\w@+./\\-]+` + sourceExtension
)

var (
	// anySource begins with a literal, and so rules out a line much faster than the others.
	anySource = regexp.MustCompile(sourceExtension)

	// callerField matches the keys under which loggers put a file and a line together, as zap and slog's text handler do.
	callerField = regexp.MustCompile(`[\s{,]"?(?:@?caller|source|src|file)"?(?:=|: ?)"?(?:[A-Z]:)?(` + sourceFile + `):(\d+)`)

	// fileField and lineField match them apart, as slog, tracing, Python and Logback print them in JSON.
	fileField = regexp.MustCompile(`[\s{,]"?(?:file|filename|pathname|caller_file_name)"?(?:=|: ?)"?(?:[A-Z]:)?(` + sourceFile + `)["\s]`)
	lineField = regexp.MustCompile(`[\s{,]"?(?:line|lineno|line_number|caller_line_number)"?(?:=|: ?)"?(\d+)`)

	callerInPrefix = regexp.MustCompile(`(` + sourceFile + `):(\d+)`)

	// errorField matches an error with its value, which may name any line of code.
	errorField = regexp.MustCompile(`[\s{,]"?err(?:or)?"?(?:=|: ?)(?:"(?:[^"\\]|\\.)*"|.*)`)
)

// FindCaller returns the line of code that a logger has recorded for a line with the given text, or nil.
//
//	{"level":"INFO","source":{"function":"main.run","file":"/src/kv/raft.go","line":516},"msg":"sending message",...
//	2025-10-20T12:00:00.074Z  INFO kv: src/main.rs:88: sending message node=1 ...
//
// An absolute path is of the machine that built the program, so only its last directory is kept.
func FindCaller(line, text string) *model.Location {
	if !anySource.MatchString(line) {
		return nil
	}

	line = errorField.ReplaceAllString(line, "")
	prefix, _, hasText := strings.Cut(line, text)
	if !hasText {
		return nil
	}

	var file, number string
	together, name, row := callerField.FindStringSubmatch(line), fileField.FindStringSubmatch(line), lineField.FindStringSubmatch(line)
	switch inPrefix := callerInPrefix.FindStringSubmatch(prefix); {
	case together != nil:
		file, number = together[1], together[2]
	case name != nil && row != nil:
		file, number = name[1], row[1]
	case inPrefix != nil:
		file, number = inPrefix[1], inPrefix[2]
	}

	n, err := strconv.Atoi(number)
	if err != nil || n == 0 {
		return nil
	}

	file = path.Clean(strings.ReplaceAll(file, `\`, "/"))
	if dir, base := path.Split(file); path.IsAbs(file) {
		file = strings.TrimLeft(path.Join(path.Base(dir), base), "/")
	}
	return &model.Location{File: file, Line: n}
}

// HasStatement reports whether a line has the text of a statement, and is no event line, whose kind may be the same word.
func HasStatement(line, text string) bool {
	return strings.Contains(line, text) && !strings.Contains(line, `"kind":"`)
}
