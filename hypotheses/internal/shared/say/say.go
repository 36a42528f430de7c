// Package say holds the values that the sentence of a rule may have. Each comes from a line, and is printed as the program logged it:
//
//	Field                a field of a line
//	Index, Term, Voters  a value of the judge, with the line that it comes from
//	Count                how many lines show the same
//	Elapsed              the time between two lines
//
// Templates have the syntax of package rule. A value may be missing, and a clause in [[ ]] is then left out.
package say

import (
	"fmt"
	"math"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/catalog/msgname"
	"github.com/raftdiag/raftdiag/internal/catalog/rule"
	"github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/internal/trace/calltrace"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// A Value fills one hole of a template. The zero value is missing.
type Value struct {
	lines []timeline.Proof  // that a reader needs to check it
	calls []*calltrace.Call // likewise

	// render returns nil if the value is missing. It is called late, since a judge drops most repeats of a finding.
	render func() any
}

// A Phrase is a fixed part of a sentence.
type Phrase string

func fixed(value any) Value { return Value{render: func() any { return value }} }

// Words returns one of the wordings of a rule.
func Words(p Phrase) Value { return fixed(string(p)) }

// Node returns "node 2", or "the log" for the lines that name no node.
func Node(namer model.Namer, id model.NodeID) Value {
	return Value{render: func() any { return phrase.NodeID(namer, id) }}
}

// Nodes returns "nodes 2 and 3".
func Nodes(namer model.Namer, ids []model.NodeID) Value {
	return Value{render: func() any { return phrase.NodeIDs(listNames(namer, ids)) }}
}

func listNames(namer model.Namer, ids []model.NodeID) []string {
	names := make([]string, len(ids))
	for i, id := range ids {
		names[i] = namer.NodeName(id)
	}
	return names
}

// ID returns the name of a node alone, as in "leader {id}".
func ID(namer model.Namer, id model.NodeID) Value {
	return Value{render: func() any { return namer.NodeName(id) }}
}

// Type returns the paper's name for a type of message.
func Type(t model.MessageType) Value {
	for _, known := range stage.Types {
		if known.Message == t {
			return fixed(known.Name)
		}
	}
	return fixed(t)
}

// Message returns the program's name for a type of message.
func Message(names msgname.Names, t model.MessageType) Value { return fixed(names.Of(t)) }

// Count returns a number of lines, or of the writes, terms or votes that they show.
func Count(n int) Value { return fixed(n) }

// Elapsed returns the time d between two lines. The judge measures it, since they may have different clocks.
func Elapsed(from, to timeline.Proof, d time.Duration) Value {
	return Value{lines: []timeline.Proof{from, to}, render: func() any { return phrase.Duration(d) }}
}

// Voters returns a number of voters. A reader needs the line that lists them only if that changes the membership.
func Voters(at timeline.Proof, n int) Value {
	v := fixed(n)
	if at.OK() && at.Kind() == model.ConfigChanged {
		v.lines = []timeline.Proof{at}
	}
	return v
}

// of returns a value of a line, which is missing without that line.
func of(at timeline.Proof, render func(*model.Event) any) Value {
	if !at.OK() {
		return Value{}
	}
	return Value{lines: []timeline.Proof{at}, render: func() any { return render(new(at.Event())) }}
}

// Field returns one field of a line: a term, an index, the number of entries, the text of an error, or for HasReject the success.
func Field(at timeline.Proof, f model.Field) Value {
	return of(at, func(e *model.Event) any {
		switch n, isLogged := e.Logged(f); {
		case f == model.HasText:
			return e.Text
		case f == model.HasReject && e.Has(f):
			return !e.Reject
		case isLogged:
			return n
		}
		return nil
	})
}

// isKnown reports whether a judge's number is none of those that stand for a missing one or for no bound, nor a sum with such a one.
func isKnown(n int64) bool { return -1 <= n && n < math.MaxInt64/16 }

// Index returns an index that follows from a line, such as that of its last entry.
func Index(at timeline.Proof, index int64) Value {
	if !isKnown(index) {
		return Value{}
	}
	return of(at, func(*model.Event) any { return at.Logged(model.Index(index)) })
}

// Term returns a term that follows from a line.
func Term(at timeline.Proof, term int64) Value {
	if !isKnown(term) {
		return Value{}
	}
	return of(at, func(e *model.Event) any {
		// An append of term 0 may follow an empty log, whose term is the one that is -1.
		own, isLogged := e.Logged(model.HasTerm)
		isOwnTerm := isLogged && own == term
		if term == 0 && e.Has(model.NegativeTerm) && !isOwnTerm {
			return int64(-1)
		}
		return term
	})
}

// Clause returns a template with its values in the place of each {}, in their order. It is missing if one of them is.
func Clause(template Phrase, values ...Value) (v Value) {
	for _, part := range values {
		v.lines = append(v.lines, part.lines...)
		v.calls = append(v.calls, part.calls...)
	}

	v.render = func() any {
		text := string(template)
		for _, part := range values {
			value := part.get()
			if value == nil {
				return nil
			}
			text = strings.Replace(text, "{}", fmt.Sprint(value), 1)
		}
		return text
	}
	return v
}

func (v Value) get() any {
	if v.render == nil {
		return nil
	}
	return v.render()
}

// Text returns the value as it is printed, and reports false if it is missing.
func (v Value) Text() (string, bool) {
	if value := v.get(); value != nil {
		return fmt.Sprint(value), true
	}
	return "", false
}

// Values are the values of a finding, by the names of their holes.
type Values map[string]Value

// Render returns the values that are not missing.
func (values Values) Render() rule.Values {
	rendered := rule.Values{}
	for name, v := range values {
		if value := v.get(); value != nil {
			rendered[name] = value
		}
	}
	return rendered
}

// Lines returns the lines that the values of a template come from. A finding quotes them all.
func (values Values) Lines(template string) (lines []timeline.Proof) {
	for _, name := range rule.ValueNames(template) {
		for _, at := range values[name].lines {
			if !slices.Contains(lines, at) {
				lines = append(lines, at)
			}
		}
	}
	return lines
}

var optionalClause = regexp.MustCompile(`\[\[.*?\]\]`)

// Fill fills in a template, without the clauses in [[ ]] that lack a value. It reports false if any other value is missing.
func (values Values) Fill(template string) (string, bool) {
	return fill(template, rule.Facts{Values: values.Render()})
}

func fill(template string, facts rule.Facts) (string, bool) {
	isComplete := func(part string) bool {
		return !slices.ContainsFunc(rule.ValueNames(part), func(name string) bool { return facts.Values[name] == nil })
	}

	template = optionalClause.ReplaceAllStringFunc(template, func(clause string) string {
		if !isComplete(clause) {
			return ""
		}
		return clause[len("[[") : len(clause)-len("]]")]
	})
	if !isComplete(template) {
		return "", false
	}
	return facts.Fill(template), true
}
