package assistant

import (
	"errors"
	"regexp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/parser"
	"github.com/raftdiag/raftdiag/systems"
)

// replyName is the name of the file in the errors about a reply.
const replyName = "mapping"

var (
	fence = regexp.MustCompile("(?m)^ *(?:```|~~~).*$")

	// firstKey matches the line with which a mapping begins, with or without its own key.
	firstKey = regexp.MustCompile(`(?m)^(?:mapping|every|file|time|first_index|words|names|rules):`)

	// prose matches a line after the YAML: it is no key, comment, item or indented line.
	prose = regexp.MustCompile(`(?m)^(?:[^\s#\-\]}a-z]|[a-z_]+(?:[^a-z_:\n]|$))`)
)

// A reply is the only section that an assistant may write. Others, such as the remedies of a pack, would put its words into reports.
type reply struct {
	Mapping *systems.Mapping `yaml:"mapping" required:"true"`
}

// readReply returns the format file in a reply, without the text around it. The file is returned with an error in it too.
func readReply(text string) (file string, formats *parser.Described, err error) {
	file = findYAML(strings.ReplaceAll(text, "\r\n", "\n"))
	if file == "" {
		return "", nil, errors.New("the reply has no YAML with rules")
	}
	if err := systems.Decode(replyName, []byte(file), &reply{}); err != nil {
		return file, nil, err
	}

	formats, err = parser.ParseFormats(replyName, []byte(file))
	return file, formats, err
}

// findYAML returns the last part of a text between fences that has rules, under the key mapping. It may be empty.
func findYAML(text string) string {
	for _, part := range slices.Backward(fence.Split(text, -1)) {
		start := firstKey.FindStringIndex(part)
		if start == nil || !strings.Contains(part, "rules:") {
			continue
		}

		part = part[start[0]:]
		if end := prose.FindStringIndex(part); end != nil {
			part = part[:end[0]]
		}

		part = strings.TrimSpace(part)
		if !strings.HasPrefix(part, "mapping:") {
			part = "mapping:\n  " + strings.ReplaceAll(part, "\n", "\n  ")
		}
		return part + "\n"
	}
	return ""
}
