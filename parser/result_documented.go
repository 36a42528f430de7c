package parser

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/item"
)

// A BadStatement counts the lines of one log that have the text of a documented statement, and a problem with one key.
type BadStatement struct {
	At    model.Position // the first
	Lines int64
	Text  string
	Key   string
	Value string // of the first, or "..." if that may be an entry's data; empty if the key is missing
	Want  string // describes the valid values

	// IsMissing is set if the lines lack a defining key, or have a type that Raft lacks. They are then no statement, and may be
	// about something else. Otherwise the key has a bad value.
	IsMissing bool
}

// BadStatements returns those of all logs, in the order of the inputs.
func (r *Result) BadStatements() (list []BadStatement) {
	for _, s := range r.all {
		list = append(list, s.badStatements...)
	}
	return list
}

func (s *source) countBadStatement(text string, flaw item.StatementFlaw, at int64) {
	i := slices.IndexFunc(s.badStatements, func(b BadStatement) bool {
		return b.Text == text && b.Key == flaw.Key.String() && b.IsMissing == flaw.IsMissing
	})
	if i < 0 {
		want := flaw.Key.Form().String()
		if flaw.Key.Form() == stage.NodeList {
			want += ", with each node once"
		}

		i = len(s.badStatements)
		s.badStatements = append(s.badStatements, BadStatement{At: model.Position{Source: s.name, Line: s.originalLine(at)},
			Text: text, Key: flaw.Key.String(), Value: flaw.Value, Want: want, IsMissing: flaw.IsMissing})
	}
	s.badStatements[i].Lines++
}

// badValueNotes returns a warning for each key with bad values.
func (s *source) badValueNotes() (notes []string) {
	for _, b := range s.badStatements {
		if !b.IsMissing {
			notes = append(notes, fmt.Sprintf("%s: %q has the bad value %s=%s, which is not read in %s (hint: it must be %s)",
				b.At, b.Text, b.Key, b.Value, count(b.Lines, "line"), b.Want))
		}
	}
	return notes
}

// describeDroppedFields explains a log whose messages have no fields, or returns the empty string.
func (s *source) describeDroppedFields() string {
	lacksNode := func(st *stage.Stage) func(BadStatement) bool {
		return func(b BadStatement) bool { return b.IsMissing && b.Text == st.Text && b.Key == stage.Node.String() }
	}

	// Any program may send messages. Few also have a second text of the table.
	i := slices.IndexFunc(s.badStatements, lacksNode(stage.Sending))
	if i < 0 || !slices.ContainsFunc(stage.All, func(st *stage.Stage) bool {
		return !st.IsMessage() && slices.ContainsFunc(s.badStatements, lacksNode(st))
	}) {
		return ""
	}

	b := s.badStatements[i]
	return fmt.Sprintf("%s: %q has no field %q (hint: make the logger print the fields; raftdiag explain logging shows how)",
		b.At, b.Text, b.Key)
}

// A JoinedName is a second name of a node, such as its address, that the messages have tied to it.
type JoinedName struct{ Name, Node string }

// JoinedNames returns those of all logs, sorted by name.
func (r *Result) JoinedNames() (list []JoinedName) {
	nodes := map[string]string{}
	for _, res := range r.streams {
		if res.reading != nil {
			maps.Copy(nodes, res.reading.SecondNames())
		}
	}

	for name, node := range nodes {
		list = append(list, JoinedName{name, node})
	}
	slices.SortFunc(list, func(a, b JoinedName) int { return cmp.Compare(a.Name, b.Name) })
	return list
}
