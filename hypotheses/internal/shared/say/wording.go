package say

import (
	"regexp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/catalog/rule"
	"github.com/raftdiag/raftdiag/model"
)

// A Wording is the template of a sentence with all that fills it. It gives a sentence or a clause, so that neither is cut from the other.
type Wording struct {
	Template string // its full stop is optional
	Fallback string // takes its place if a value outside [[ ]] is missing; may be empty

	Library model.System // whose terms it has
	Nodes   []string     // for {Node}, {node} and {it|they}
	Values  Values
}

// Sentence returns the wording with its full stop.
func (w Wording) Sentence() string {
	return w.fill(func(template string) string { return template }) + "."
}

// Clause returns the wording for use inside a sentence.
func (w Wording) Clause() string { return w.fill(lowerFirstWord) }

func (w Wording) fill(begin func(template string) string) string {
	facts := rule.Facts{Library: w.Library, Nodes: w.Nodes, Values: w.Values.Render()}
	text, isComplete := fill(begin(strings.TrimSuffix(w.Template, ".")), facts)
	if !isComplete {
		text, _ = fill(begin(w.Fallback), facts)
	}
	return text
}

// firstWord is a word or a placeholder that has a capital only because it begins a template, unless it is "Raft".
var firstWord = regexp.MustCompile(`^\{?[A-Z][a-z]*[ ,}]`)

func lowerFirstWord(template string) string {
	if strings.HasPrefix(template, "Raft ") {
		return template
	}
	return firstWord.ReplaceAllStringFunc(template, strings.ToLower)
}

// IsLike reports whether both have the same template and the same values in it, whatever their nodes.
func (w Wording) IsLike(o Wording) bool {
	return w.Template == o.Template && !slices.ContainsFunc(rule.ValueNames(w.Template), func(name string) bool {
		mine, _ := w.Values[name].Text()
		theirs, _ := o.Values[name].Text()
		return mine != theirs
	})
}

// NodeNames returns the names of some nodes, in the order of their IDs and each once. It is never nil.
func NodeNames(namer model.Namer, ids ...model.NodeID) []string {
	return listNames(namer, slices.Compact(slices.Sorted(slices.Values(ids))))
}

// Named is [Nodes] for nodes that are known by their names.
func Named(names []string) Value { return Value{render: func() any { return phrase.NodeIDs(names) }} }

// BareNames returns "2 and 3", as in "leaders {}".
func BareNames(names []string) Value { return Value{render: func() any { return phrase.List(names) }} }

// Series returns some values with commas between them. It is missing if one of them is.
func Series(values []Value) Value {
	return Clause(Phrase(strings.TrimPrefix(strings.Repeat(", {}", len(values)), ", ")), values...)
}
