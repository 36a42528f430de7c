// Package rule defines the requirements that a program is checked against, and puts them into words.
//
// Each judge declares its own rules. All their texts are templates, in the syntax of [phrase.Values]:
//
//	{index}                  a value that the judge supplies under that name
//	{Node} {node}            the nodes that break the rule; {Node} begins a sentence
//	{it|they}                by the number of those nodes
//	{advance} {advance()}    a term of the program's library, such as advance or Advance(); see terms.go
package rule

import (
	"fmt"
	"strings"

	"github.com/raftdiag/raftdiag/model"
)

// A Part is a handler or a loop of a program, such as vote or apply.
type Part string

// A Rule is one requirement of the Raft paper, of a Raft library, or of concurrent code. Its texts end without a full stop.
type Rule struct {
	Name  string // never changes once it is released
	Alias string // of a mistake: the rule under which a trace of calls reports the same bug; may be empty
	Part  Part
	Title string // the requirement as an imperative or, for a mistake, what is wrong
	Cause string // the matching cause in the catalogue; may be empty

	IsMust   bool // it protects safety; any other rule is needed for progress
	IsUnsafe bool // a proven deviation makes the run unsafe

	Says string // the sentence for a deviation; empty if the judge composes it from the evidence
	Step string // how to meet the requirement

	// The source that the next step cites. A rule has at most one.
	Paper string // a section or figure of the Raft paper
	Docs  string // an item or section of the library's documentation

	// ByLibrary replaces Step and Docs for the libraries for which other terms are not enough.
	ByLibrary map[model.System]Advice
}

// Advice is the Step and the Docs of a rule for one library.
type Advice struct{ Step, Docs string }

// Describe returns the sentence for a deviation, on one line.
func (r *Rule) Describe(f Facts) string {
	// A value may be an error or a panic, which can have several lines and a full stop of its own.
	sentence := strings.Join(strings.Fields(f.Fill(r.Says)), " ")
	return strings.TrimSuffix(sentence, ".") + "."
}

// NextStep returns the step as a sentence that cites its source, in the terms of a library, which may be unknown.
func (r *Rule) NextStep(library model.System) string {
	advice, ok := r.ByLibrary[library]
	if !ok {
		advice = Advice{r.Step, r.Docs}
	}

	text := advice.Step
	switch {
	case r.Paper != "":
		text += fmt.Sprintf(" (Raft %s)", r.Paper)
	case advice.Docs != "":
		text += fmt.Sprintf(" (%s docs: %s)", library, advice.Docs)
	}
	return Facts{Library: library}.Fill(text) + "."
}
