package catalogue

import (
	"cmp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// A Doc explains a name that reports use.
type Doc struct {
	Name   string
	ID     string // H1 to H5, or empty
	Class  string // hypothesis, cause, violation or note
	Title  string
	Doc    string
	Under  []string // for a cause: the hypotheses that it can explain; empty means any
	Needs  []string // the log lines needed to decide it
	Remedy string
	Ask    string
	Rule   string // the rule of the Raft paper that it violates, if any
}

// All lists everything that a report can name: hypotheses in the order of
// the gates, then causes, impossible states and notes.
func All() []Doc {
	var out []Doc
	for _, class := range []string{"hypothesis", "cause", "violation", "note"} {
		for i := range causes.Rows {
			if d, v := newDoc(&causes.Rows[i]), causes.Rows[i].AsViolation; d.Class == class {
				out = append(out, d)
			} else if class == "violation" && v != nil {
				out = append(out, Doc{Name: d.Name, Class: class, Title: v.Title, Doc: v.Doc, Remedy: v.Remedy, Rule: d.Rule})
			}
		}
	}
	return out
}

func newDoc(r *causes.Row) Doc {
	return Doc{Name: r.Name, ID: r.ID, Class: cmp.Or(r.Class, "cause"), Title: r.Title, Doc: r.Doc,
		Under: slices.Clone(r.Points), Needs: slices.Clone(r.Needs), Remedy: r.Remedy, Ask: r.Ask, Rule: r.Rule}
}

// Lookup finds a name or an id (H1, no-broadcast) in the catalogue.
func Lookup(name string) (Doc, bool) {
	i := slices.IndexFunc(causes.Rows, func(r causes.Row) bool {
		return strings.EqualFold(r.Name, name) || r.ID != "" && strings.EqualFold(r.ID, name)
	})
	if i < 0 {
		return Doc{}, false
	}
	return newDoc(&causes.Rows[i]), true
}

// Title returns the title of the catalogue entry with the given name.
func Title(name string) string { return causes.Get(name).Title }

// CiteRules annotates each violation and cause in r with the rule of the Raft paper that it violates.
func CiteRules(r *model.Report) {
	for _, g := range r.Groups {
		for i, v := range g.Violations {
			g.Violations[i].Rule = causes.Get(v.Name).Rule
		}
		for _, e := range g.Episodes {
			for i, c := range e.Causes {
				e.Causes[i].Rule = causes.Get(c.Name).Rule
			}
		}
	}
}
