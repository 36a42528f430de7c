package rule

import (
	"fmt"
	"regexp"
	"strings"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
)

// Values are the values of a sentence, by the names of their placeholders. They are formatted by [fmt.Sprint], and never read
// as a template unless they are a [Template].
type Values map[string]any

// A Template is a value that contains terms of the library.
type Template string

// Facts fill in the placeholders of a template.
type Facts struct {
	Library model.System // may be unknown
	Nodes   []string
	Values  Values // these take precedence
}

var placeholder = regexp.MustCompile(`\{[^{}]*\}`)

// Fill fills in a template. It leaves a placeholder that nothing defines, so that tests can find it.
func (f Facts) Fill(template string) string {
	return placeholder.ReplaceAllStringFunc(template, func(p string) string {
		name := p[1 : len(p)-1]

		switch value := f.Values[name].(type) {
		case nil:
		case Template:
			return Facts{Library: f.Library}.Fill(string(value))
		default:
			return fmt.Sprint(value)
		}

		if isOfNodes(name) {
			return phrase.Values{Nodes: f.Nodes, Who: phrase.SomeNodeIDs(f.Nodes)}.Fill(p)
		}
		if term, ok := findTerm(name, f.Library); ok {
			return term
		}
		return p
	})
}

func isOfNodes(name string) bool {
	return name == "Node" || name == "node" || strings.Contains(name, "|")
}

// ValueNames returns the names of the values that a template needs: its placeholders, apart from the nodes and the terms.
// The judges' tests compare them with the values that are supplied.
func ValueNames(template string) (names []string) {
	for _, p := range placeholder.FindAllString(template, -1) {
		if name := p[1 : len(p)-1]; !isOfNodes(name) && !isTerm(name) {
			names = append(names, name)
		}
	}
	return names
}
