package lookup

import (
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/hypotheses"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser"
	"github.com/raftdiag/raftdiag/systems"
)

// A message is a well-known error message and the pack that explains it.
type message struct {
	systems.Message
	pack *systems.Pack
}

// Messages explains every well-known error message, in the order of the packs.
func (x *Index) Messages() []Entry {
	return x.selectMessages(model.UnknownSystem, func(string) bool { return true })
}

// FindMessages explains the well-known messages that a line contains.
func (x *Index) FindMessages(line string, system model.System) []Entry {
	line = strings.ToLower(line)
	return x.selectMessages(system, func(text string) bool { return hasWords(line, text) })
}

// completeMessage explains the well-known messages of which a query is more than half.
func (x *Index) completeMessage(query string, system model.System) []Entry {
	query = strings.ToLower(query)
	return x.selectMessages(system, func(text string) bool { return 2*len(query) > len(text) && hasWords(text, query) })
}

// selectMessages explains the messages of a system that have a matching text. fits gets the text in lower case.
func (x *Index) selectMessages(system model.System, fits func(text string) bool) (entries []Entry) {
	for _, m := range x.messages {
		if !slices.ContainsFunc(m.Texts(), func(text string) bool { return fits(strings.ToLower(text)) }) {
			continue
		}
		e := x.explainMessage(m)
		isPrinter := func(p *systems.Pack) bool { return slices.Contains(e.Systems, p.Name) }
		if system == model.UnknownSystem || e.Systems == nil || slices.ContainsFunc(x.packs.Lineage(system), isPrinter) {
			entries = append(entries, e)
		}
	}
	return entries
}

func (x *Index) explainMessage(m message) Entry {
	e := Entry{Text: m.Text, Also: m.Also, Pack: m.pack.Name, Bugs: x.findBugs(m.Text)}
	e.Explanation = (hypotheses.Explanation{Step: m.Step.Says, Run: m.Step.Run, Cause: m.Cause})
	if m.Step.Says == "" {
		e.Explanation = hypotheses.ExplainError(parser.ClassifyError(m.Text))
	}

	e.Means, e.Matters, e.IsProven = m.Means, m.Impact, m.Proves
	names := m.Systems
	if names == nil && m.pack.Name != systems.CommonPack {
		names = []string{string(m.pack.Name)}
	}

	var titles []string
	for _, name := range names {
		e.Systems = append(e.Systems, model.System(name))
		titles = append(titles, x.packs.Info(model.System(name)).Title)
	}

	e.Dialect = strings.Join(titles, ", ")
	return e
}

// IsInstanceOf reports whether a line adds nothing to a well-known message.
func (e Entry) IsInstanceOf(message Entry) bool {
	statesOtherCause := e.IsStated && message.Cause != "" && e.Cause != message.Cause
	refinesGenericError := e.Cause != "" && message.Systems == nil
	if statesOtherCause || refinesGenericError {
		return false // the rule knows more about this line than the message does
	}
	return slices.ContainsFunc(append([]string{message.Text}, message.Also...), func(text string) bool {
		return hasWords(strings.ToLower(e.Text), strings.ToLower(text))
	})
}

// addMessages returns a line's entry followed by those of the messages in it. A message replaces an entry that adds nothing
// to it. Generic errors are left out if the line already has a cause.
func addMessages(line Entry, messages []Entry) []Entry {
	messages = slices.DeleteFunc(messages, func(m Entry) bool { return m.Systems == nil && line.Cause != "" })
	replaces := func(m Entry) bool {
		repeatsCause := m.Cause != "" && m.Cause == line.Cause && line.Note == ""
		return repeatsCause || line.IsInstanceOf(m)
	}
	if i := slices.IndexFunc(messages, replaces); i >= 0 {
		messages[i].Bugs = line.Bugs
		return messages
	}
	return append([]Entry{line}, messages...)
}
