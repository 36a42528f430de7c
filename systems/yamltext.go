package systems

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"go.yaml.in/yaml/v4"

	"github.com/raftdiag/raftdiag/parser/intake"
)

var (
	fence      = regexp.MustCompile("(?m)^[ \t]*(?:```|~~~)[^\r\n]*")
	tabIndent  = regexp.MustCompile(`^ *\t`)
	wordBorder = regexp.MustCompile(`\B[A-Z]`)

	// These match the library's errors, which name Go's types.
	unknownKey = regexp.MustCompile(`^field (.*) not found in type (.+)$`)
	wrongValue = regexp.MustCompile(`(?s)^cannot construct .* into (.+?)(?: \(TextUnmarshaler\))?$`)
)

// plainYAML returns the text of a file without the Markdown fences and no-break spaces that web pages and editors add.
// The lines keep their numbers.
func plainYAML(name string, content []byte) ([]byte, error) {
	text, err := intake.DecodeText(content)
	if err != nil {
		return nil, fmt.Errorf("read %s: %w", name, err)
	}
	for i, line := range bytes.Split(text, []byte{'\n'}) {
		if !utf8.Valid(line) {
			return nil, fmt.Errorf("%s:%d: the line is not valid UTF-8 (hint: save the file as UTF-8)", name, i+1)
		}
	}

	text = bytes.ReplaceAll(text, []byte("\u00a0"), []byte{' '})
	if start := bytes.TrimSpace(text); bytes.HasPrefix(start, []byte("```")) || bytes.HasPrefix(start, []byte("~~~")) {
		text = fence.ReplaceAll(text, nil)
	}
	return text, nil
}

// syntaxError adds the file's name to an error, and detects indentation with tabs.
func syntaxError(name string, text []byte, err error) error {
	e, ok := errors.AsType[*yaml.LoadError](err)
	if !ok || e.Mark.Line == 0 {
		return fmt.Errorf("%s:1: %s", name, strings.TrimPrefix(err.Error(), "yaml: "))
	}

	lines := bytes.Split(text, []byte{'\n'})
	for i := max(e.Mark.Line-2, 0); i < min(e.Mark.Line+1, len(lines)); i++ {
		if tabIndent.Match(lines[i]) {
			return fmt.Errorf("%s:%d: the line is indented with a tab, which YAML does not allow (hint: use spaces)", name, i+1)
		}
	}
	return fmt.Errorf("%s:%d:%d: %s", name, e.Mark.Line, e.Mark.Column, e.Message)
}

// valueErrors rewords the errors of reading a file into the type t.
func valueErrors(name string, t reflect.Type, err error) error {
	all, ok := errors.AsType[*yaml.LoadErrors](err)
	if !ok {
		return syntaxError(name, nil, err)
	}

	types := map[string]reflect.Type{}
	addTypes(types, t)

	var problems []error
	for _, e := range all.Errors {
		text := e.Message
		if m := unknownKey.FindStringSubmatch(text); m != nil && types[m[2]] != nil {
			text = fmt.Sprintf("the %s has no key %q (valid keys: %s)", nounOf(types[m[2]]), m[1], listKeys(types[m[2]]))
		} else if m := wrongValue.FindStringSubmatch(text); m != nil && types[m[1]] != nil {
			text = "expected " + describe(types[m[1]])
		}
		problems = append(problems, fmt.Errorf("%s:%d:%d: %s", name, e.Mark.Line, e.Mark.Column, text))
	}
	return errors.Join(problems...)
}

// addTypes adds t and the types of its parts, by their names.
func addTypes(types map[string]reflect.Type, t reflect.Type) {
	types[t.String()] = t
	switch t.Kind() {
	case reflect.Pointer, reflect.Slice, reflect.Map:
		addTypes(types, t.Elem())
	case reflect.Struct:
		for _, k := range keysOf(t) {
			addTypes(types, k.Type)
		}
	}
}

// describe says what a file must have for a value of the type t.
func describe(t reflect.Type) string {
	switch t.Kind() {
	case reflect.Bool:
		return "true or false"
	case reflect.Int:
		return "an integer"
	case reflect.Int64:
		return "a duration (hint: 150ms, 5s)"
	case reflect.Slice:
		return "a list, with - before each item"
	case reflect.Map:
		return "a mapping (key: value)"
	case reflect.Struct:
		if keys := listKeys(t); keys != "" {
			return "a mapping (valid keys: " + keys + ")"
		}
	}
	return "a string (hint: quote a string that starts with { or [)"
}

func listKeys(t reflect.Type) string {
	var names []string
	for _, k := range keysOf(t) {
		names = append(names, k.name)
	}
	slices.Sort(names)
	return strings.Join(names, ", ")
}

// nounOf turns the name of a type into words: EnvelopeSample is "envelope sample".
func nounOf(t reflect.Type) string {
	return cmp.Or(strings.ToLower(wordBorder.ReplaceAllString(t.Name(), " $0")), "entry")
}
