package systems

import (
	"bytes"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"go.yaml.in/yaml/v4"
)

// plainYAML removes the Markdown fences and no-break spaces that web pages and editors add, preserving line numbers. It
// rejects text in a legacy code page, since the file does not identify which.
func plainYAML(name string, b []byte) ([]byte, error) {
	if hasPrefix(b, "\xff\xfe", "\xfe\xff") {
		return b, nil // the YAML decoder detects UTF-16 by its BOM
	}

	if !utf8.Valid(b) {
		for i, line := range bytes.Split(b, []byte{'\n'}) {
			if !utf8.Valid(line) {
				return nil, fmt.Errorf("%s:%d: the line is not valid UTF-8 (hint: save the file as UTF-8)", name, i+1)
			}
		}
	}

	b = bytes.ReplaceAll(b, []byte("\u00a0"), []byte{' '})
	if fenced := bytes.TrimLeft(b, "\ufeff \t\r\n"); hasPrefix(fenced, "```", "~~~") {
		lines := bytes.SplitAfter(b, []byte{'\n'})
		for i, line := range lines {
			if t := bytes.TrimSpace(bytes.TrimPrefix(line, []byte("\ufeff"))); hasPrefix(t, "```", "~~~") {
				lines[i] = line[len(bytes.TrimRight(line, "\r\n")):]
			}
		}
		b = bytes.Join(lines, nil)
	}
	return b, nil
}

// yamlError adds the file name to a YAML syntax error, and detects indentation with tabs.
func yamlError(name string, b []byte, err error) error {
	text := strings.TrimPrefix(err.Error(), "yaml: ")
	at := 1
	if rest, ok := strings.CutPrefix(text, "line "); ok {
		if n, after, ok := strings.Cut(rest, ": "); ok {
			if line, err := strconv.Atoi(n); err == nil {
				at, text = line, after
			}
		}
	}

	lines := bytes.Split(b, []byte{'\n'})
	for i := max(at-2, 0); i < min(at+1, len(lines)); i++ {
		if indent := lines[i][:len(lines[i])-len(bytes.TrimLeft(lines[i], " \t"))]; bytes.IndexByte(indent, '\t') >= 0 {
			return fmt.Errorf("%s:%d: the line is indented with a tab, which YAML does not allow (hint: use spaces)", name, i+1)
		}
	}

	var syntax *yaml.LoadError
	if errors.As(err, &syntax) && syntax.Mark.Column > 0 {
		return fmt.Errorf("%s:%d:%d: %s", name, syntax.Mark.Line, syntax.Mark.Column, text)
	}
	return fmt.Errorf("%s:%d: %s", name, at, text)
}

func hasPrefix(b []byte, prefixes ...string) bool {
	return slices.ContainsFunc(prefixes, func(p string) bool { return bytes.HasPrefix(b, []byte(p)) })
}
