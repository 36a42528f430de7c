package main

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser"
	"github.com/raftdiag/raftdiag/systems"
)

// packs are read from the working tree, so that a new rule needs no rebuild.
type packs struct {
	described *parser.Described
	byName    map[model.System]packRules
}

type packRules struct {
	rules, unverified int
	samples           []string
}

func readPacks(dir string) (*packs, error) {
	var dirs []string
	for _, name := range systems.Names() {
		dirs = append(dirs, filepath.Join(dir, string(name)))
	}

	described, err := parser.ReadFormats(dirs...)
	if err != nil {
		return nil, err
	}

	p := &packs{described, map[model.System]packRules{}}
	for _, pack := range described.Packs() {
		lines, err := pack.Lines()
		if err != nil {
			return nil, err
		}

		var all packRules
		for _, d := range lines.Dialects {
			for _, r := range d.Rules {
				all.rules++
				if r.Unverified {
					all.unverified++
				}
				for _, s := range r.Samples {
					all.samples = append(all.samples, s.Line)
				}
			}
		}
		p.byName[pack.Name] = all
	}
	return p, nil
}

// measure lists the statements of a checkout. One has a rule if a rule reads it with made-up
// values, or if a sample of the pack is an instance of it.
func (p *packs) measure(from *source, checkout string) ([]statement, error) {
	list, err := from.listStatements(os.DirFS(checkout))
	for i := range list {
		s := &list[i]
		if s.Sample, err = s.render(chooseValue); err != nil {
			return nil, err
		}
		numbers, _ := s.render(func(string) string { return "7" })
		instances := slices.DeleteFunc(slices.Clone(p.byName[from.Pack].samples), func(line string) bool { return !s.hasInstance(line) })
		s.HasRule = s.hasText() && slices.ContainsFunc(append(instances, s.Sample, numbers), func(line string) bool { return p.isReadAs(s, line) })
	}
	return list, err
}

// minShared is the number of consecutive characters that a rule must share with a statement, so that a catch-all such as
// "failed to " does not count as coverage.
const minShared = 14

// isReadAs reports whether line is parsed by code, or by a rule that shares the statement's text.
func (p *packs) isReadAs(s *statement, line string) bool {
	reading, ok := p.described.ReadLine(line)
	if !ok || reading.Rule == nil {
		return ok
	}

	longest := slices.MaxFunc(s.parts, func(a, b string) int { return len(a) - len(b) })
	n := min(minShared, len(strings.Trim(longest, punctuation)))
	return slices.ContainsFunc(s.parts, func(part string) bool {
		for i := n; i <= len(part); i++ {
			if strings.Contains(strings.ReplaceAll(reading.Rule.Text, "{{", "{"), part[i-n:i]) {
				return true
			}
		}
		return false
	})
}

const punctuation = " :;,.=()[]'\""

// hasInstance reports whether a line holds the statement's texts in their order.
func (s *statement) hasInstance(line string) bool {
	found := true
	for _, part := range s.parts {
		if _, line, found = strings.Cut(line, part); !found {
			break
		}
	}
	return found
}

// A sample is the data for a call's template.
type sample struct {
	*statement
	Message string
	Fields  []field
}

type field struct{ Key, Value string }

// render returns the line that the system prints for the statement.
func (s *statement) render(valueOf func(expression string) string) (string, error) {
	line := sample{statement: s, Message: s.parts[0]}
	for i, expression := range s.Values {
		value := valueOf(expression)
		if strings.HasPrefix(expression, "%q") {
			value = `"` + value + `"`
		}
		line.Message += value + s.parts[i+1]
	}

	for _, key := range s.Fields {
		line.Fields = append(line.Fields, field{key, valueOf(key)})
	}

	var b strings.Builder
	err := s.call.prints.Execute(&b, line)
	return b.String(), err
}

// madeUpValues maps patterns for an expression or a key to sample values. The first match wins.
var madeUpValues = []struct {
	words *regexp.Regexp
	value string
}{
	{regexp.MustCompile(`^(%[-+#0-9.lz]*[dufx]|~[bB])`), "7"},
	{regexp.MustCompile(`(?i)err|exception|reason|cause|status|\b(e|ex|t)\b`), "unexpected EOF"},
	{regexp.MustCompile(`(?i)took|duration|timeout|elapsed|interval|since`), "2s"},
	{regexp.MustCompile(`(?i)addr|url|host|endpoint`), "10.0.0.2:8300"},
	{regexp.MustCompile(`(?i)path|dir|file`), "/data/raft"},
	{regexp.MustCompile(`(?i)index|idx|term|epoch|offset|count|size|num|len|seq|rev|ms\b|id\b`), "7"},
}

func chooseValue(expression string) string {
	for _, v := range madeUpValues {
		if v.words.MatchString(expression) {
			return v.value
		}
	}
	return "n2"
}
