package owed

import (
	"regexp"
	"strings"

	"github.com/raftdiag/raftdiag/internal/input/crash"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// LocateStatement returns the place of the statement that has logged a line, or nil. A wrapper that logs several roles, or messages of
// several types, is not near the code that handles any of them.
func LocateStatement(p timeline.Proof, textOf func(model.Position) string) *model.Location {
	place := findSourcePosition(textOf(p.Position()))
	e := p.Event()
	if place != nil && e.Kind == model.RoleChanged && logsOtherRoleAt(place, p, textOf) {
		return nil
	}
	if place == nil || e.Kind != model.Sent && e.Kind != model.Received {
		return place
	}

	direction, list := timeline.Out, p.Lane.Sends
	if e.Kind == model.Received {
		direction, list = timeline.In, p.Lane.Receives
	}
	for _, c := range p.Lane.Channels(direction) {
		if c.Type == e.Type || len(list(c)) == 0 {
			continue
		}

		if isAt(place, textOf(p.Lane.Position(int(list(c)[0])))) {
			return nil
		}
	}
	return place
}

// logsOtherRoleAt reports whether the change of role before p is logged at the same place.
func logsOtherRoleAt(place *model.Location, p timeline.Proof, textOf func(model.Position) string) bool {
	before, ok := p.Lane.Last(model.RoleChanged, p.I)
	return ok && before.Event().Role != p.Event().Role && isAt(place, textOf(before.Position()))
}

func isAt(place *model.Location, text string) bool {
	other := findSourcePosition(text)
	return other != nil && other.File == place.File && other.Line == place.Line
}

var (
	// slog's JSON, and loggers with separate keys.
	positionInKeys = regexp.MustCompile(`"(?:file|filename|pathname)": ?"([^":]+)", ?"(?:line|lineno|line_number)": ?(\d+)`)
	// slog's text, zap, zerolog, logrus, Python's and Java's usual patterns, and Rust's tracing.
	positionInText = regexp.MustCompile(`([\w./-]+\.(?:go|py|java|kt|scala|rs|ts|js|mjs|cjs|c|cc|cpp|cs|ex|erl|rb)):(\d+)`)
)

// findSourcePosition returns the place of a log statement, if its logger records that.
func findSourcePosition(text string) *model.Location {
	if m := positionInKeys.FindStringSubmatch(text); m != nil {
		return crash.NewFrame(m[1], m[2], "")
	}

	// go test puts the place of its own call before each line, and an error may mention any other.
	text, _, _ = strings.Cut(text, "error")
	for _, m := range positionInText.FindAllStringSubmatch(text, -1) {
		if !strings.HasSuffix(m[1], "_test.go") {
			return crash.NewFrame(m[1], m[2], "")
		}
	}
	return nil
}
