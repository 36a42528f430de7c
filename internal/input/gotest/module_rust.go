package gotest

import (
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/model"
)

var rustFunction = regexp.MustCompile(`^\s*(?:pub(?:\([^)]*\))? |const |async |unsafe |default |extern "\w+" )*fn (\w+)`)

// QuoteRust is like Quote for a Rust file. It also sets the function, which a trace of Rust lacks:
// the nearest one above the line that has not ended, going by the indentation.
func (m Module) QuoteRust(l *model.Location, traced time.Time) *model.Location {
	if l == nil || !strings.HasSuffix(l.File, ".rs") {
		return l
	}

	quoted := *l
	quoted.File = m.Relative(l.File)
	lines := strings.Split(string(m.read(quoted.File, traced)), "\n")
	if l.Line < 1 || l.Line > len(lines) {
		return l
	}

	source, depth := strings.TrimSpace(lines[l.Line-1]), len(lines[l.Line-1])
	for _, line := range slices.Backward(lines[:l.Line]) {
		code := strings.TrimLeft(line, " \t")
		indent := len(line) - len(code)
		if name := rustFunction.FindStringSubmatch(line); name != nil && indent < depth {
			quoted.Function, quoted.Source = name[1], strings.ToValidUTF8(source[:min(len(source), maxSourceLine)], "")
			return &quoted
		}
		if strings.HasPrefix(code, "}") { // a function at this depth has ended
			depth = min(depth, indent)
		}
	}
	return l
}
