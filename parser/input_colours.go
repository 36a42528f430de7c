package parser

import (
	"bytes"

	"github.com/raftdiag/raftdiag/parser/internal/ascii"
)

// printedEscapes are the start of a colour code as rsyslog stores it, and as gh run view --log and cat -v print it.
var printedEscapes = []string{"#033[", "^[["}

// hasPrintedColours looks for the code that resets the colour, since a regular expression may contain "^[[" too.
func hasPrintedColours(text []byte) bool {
	return containsOneOf(text, printedEscapes...) && containsOneOf(text, "[0m", "[39m", "[m")
}

// restoreColours returns a line with the colour codes that its program wrote, which the readers know how to skip.
func restoreColours(line []byte) []byte {
	if !hasPrintedColours(line) || line[0] == '{' { // JSON allows no control character
		return line
	}

	for _, printed := range printedEscapes {
		line = bytes.ReplaceAll(line, []byte(printed), []byte{escape, '['})
	}
	return ascii.WithSpareCapacity(line)
}
