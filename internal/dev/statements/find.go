package main

import (
	"cmp"
	"regexp"
	"strings"
)

// A statement is one place where a system logs.
type statement struct {
	Path    string   `json:"path"`
	Line    int      `json:"line"`
	Level   string   `json:"level"`
	Text    string   `json:"text"`   // with {} for each value, and {{ for a brace
	Values  []string `json:"values"` // the expression of each {}
	Fields  []string `json:"fields"` // the keys beside the message
	Sample  string   `json:"sample"`
	HasRule bool     `json:"has_rule"`

	call  *call
	parts []string // the texts around the values
}

// minLetters is the number of letters that make a message distinctive. "%s: %v" has none.
const minLetters = 8

var letter = regexp.MustCompile(`[A-Za-z]`)

func (s *statement) hasText() bool {
	return len(letter.FindAllString(strings.Join(s.parts, ""), minLetters)) == minLetters
}

// holeForms are the placeholders in a format string, by the name in a call's Holes.
var holeForms = map[string]*regexp.Regexp{
	"none":   nil,
	"stream": nil,
	"printf": printfVerb,
	"braces": regexp.MustCompile(`\{\{|\}\}|\{[^{} ]*\}`),
	"erlang": regexp.MustCompile(`~[-\d.*]*[tlk]*[a-zA-Z]`),
	"scala":  regexp.MustCompile(`\$\{[^}]*\}|\$\w+`),
	"shell":  regexp.MustCompile(`\$\{[^}]*\}|\$\([^)]*\)|\$\w+`),
}

var (
	printfVerb    = regexp.MustCompile(`%%|%[-+#0]*(\[\d+\])?[\d*]*(\.[\d*]+)?(ll?|z)?[a-zA-Z]`)
	stringLiteral = regexp.MustCompile(`(?s)"((?:[^"\\]|\\.)*)"|` + "`([^`]*)`")
	formatCall    = regexp.MustCompile(`^(fmt\.Sprintf|fmt\.Errorf|String\.format)\(`)
	fieldKey      = regexp.MustCompile(`^(?:[\w.]+\()?"([^"]+)"`)
	inttypesMacro = regexp.MustCompile(`"\s*PRI[a-zA-Z]\d+(\s*")?`)
	interpolation = regexp.MustCompile(`(^|\+\s*)s"`)
	lineContinued = regexp.MustCompile(`\\\n\s*`)
	unescaper     = strings.NewReplacer(`\"`, `"`, `\\`, `\`, `\'`, `'`, `\t`, "\t", `\n`, "\n", "~n", "\n")
)

func (c *call) findStatements(path, code string) (list []statement) {
	for _, at := range c.begins.FindAllStringSubmatchIndex(code, -1) {
		before := strings.TrimSpace(code[strings.LastIndexByte(code[:at[0]], '\n')+1 : at[0]])
		if strings.HasPrefix(before, "//") || before != "" && strings.IndexByte("*%#", before[0]) >= 0 {
			continue
		}
		level := strings.ToLower(string(c.begins.ExpandString(nil, "$level", code, at)))
		s := statement{Path: path, Line: 1 + strings.Count(code[:at[0]], "\n"), Level: nameLevel(level), call: c}
		arguments := code[at[1]:]
		if strings.Count(code[at[0]:at[1]], `"`)%2 == 1 { // the level is inside the message: Printf("[WARN] text")
			arguments = `"` + arguments
		}
		s.readArguments(arguments)
		list = append(list, s)
	}
	return list
}

// nameLevel maps the name of a logging function, such as Warningf, to warn, error, fatal or panic.
func nameLevel(name string) string {
	for _, pair := range [][2]string{{"warn", "warn"}, {"wn", "warn"}, {"panic", "panic"}, {"f", "fatal"}, {"crit", "fatal"}} {
		if strings.HasPrefix(name, pair[0]) {
			return pair[1]
		}
	}
	return "error"
}

// readArguments treats the first argument that contains a string as the message.
func (s *statement) readArguments(code string) {
	s.parts = []string{""}
	form := holeForms[s.call.Holes]
	var args []string
	switch s.call.Holes {
	case "stream":
		args = []string{strings.Join(splitOutside(code, "<", ";"), "+")}
	case "scala":
		args = []string{interpolation.ReplaceAllString(splitOutside(code, ",", ")")[0], `$1"`)}
	case "shell":
		args = []string{stringLiteral.FindString(code)}
	default:
		args = splitOutside(code, ",;", ")")
	}

	for len(args) > 0 && !strings.Contains(args[0], `"`) && !strings.Contains(args[0], "`") {
		args = args[1:]
	}

	if len(args) == 0 {
		return
	}

	message, values, fields := args[0], args[1:], args[1:]
	if head := formatCall.FindString(message); head != "" {
		inner := splitOutside(message[len(head):], ",", ")")
		message, values, form = inner[0], inner[1:], printfVerb
	} else if len(values) > 0 && strings.HasPrefix(values[0], "[") {
		values = splitOutside(values[0][1:], ",", "]")
	}

	s.readMessage(inttypesMacro.ReplaceAllStringFunc(message, func(m string) string { return "u" + strings.Repeat(`"`, strings.Count(m, `"`)%2) }), form, values)
	for _, field := range fields {
		if key := fieldKey.FindStringSubmatch(field); key != nil && (s.call.Holes == "none" || strings.Contains(field, "=>")) {
			s.Fields = append(s.Fields, key[1])
		} else if strings.HasPrefix(field, "zap.Error(") {
			s.Fields = append(s.Fields, "error")
		}
	}
}

// readMessage reads strings and expressions that are joined by +. Only the first line counts.
func (s *statement) readMessage(message string, form *regexp.Regexp, values []string) {
	addValue := func(expression string) { s.parts, s.Values = append(s.parts, ""), append(s.Values, expression) }
	addText := func(text string) { s.parts[len(s.parts)-1] += text }
	for _, term := range splitOutside(message, "+", "") {
		if term == "" {
			continue
		}
		if term[0] != '"' && term[0] != '`' {
			addValue(term)
			continue
		}

		text := ""
		for _, literal := range stringLiteral.FindAllStringSubmatch(term, -1) {
			text += unescaper.Replace(lineContinued.ReplaceAllString(literal[1], "")) + literal[2]
		}

		for form != nil {
			at := form.FindStringIndex(text)
			if at == nil {
				break
			}

			addText(text[:at[0]])
			if hole := text[at[0]:at[1]]; hole == "%%" || hole == "{{" || hole == "}}" {
				addText(hole[:1])
			} else if len(values) > 0 {
				addValue(hole + " " + values[0])
				values = values[1:]
			} else {
				addValue(hole)
			}
			text = text[at[1]:]
		}
		addText(text)
	}

	s.parts[0] = strings.TrimLeft(s.parts[0], "\n")
	var escaped []string
	for i := range s.parts {
		first, _, isCut := strings.Cut(s.parts[i], "\n")
		escaped = append(escaped, strings.ReplaceAll(first, "{", "{{"))
		if isCut {
			s.parts, s.Values = append(s.parts[:i], first), s.Values[:i]
			break
		}
	}
	s.Text = strings.Join(escaped, "{}")
}

// splitOutside splits code at separators outside strings and brackets. It stops at the first such byte that is in ends.
func splitOutside(code, separators, ends string) (pieces []string) {
	depth, from, i := 0, 0, 0
	for ; i < len(code) && (depth > 0 || strings.IndexByte(ends, code[i]) < 0); i++ {
		switch c := code[i]; {
		case c == '"' || c == '`':
			i += cmp.Or(len(stringLiteral.FindString(code[i:])), 1) - 1
		case c == '\'' && i+2 < len(code) && code[i+2] == '\'':
			i += 2
		case strings.IndexByte("([{", c) >= 0:
			depth++
		case strings.IndexByte(")]}", c) >= 0:
			depth--
		case depth == 0 && strings.IndexByte(separators, c) >= 0:
			pieces, from = append(pieces, strings.TrimSpace(code[from:i])), i+1
		}
	}
	return append(pieces, strings.TrimSpace(code[from:min(i, len(code))]))
}
