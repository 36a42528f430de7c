package catalogue

import (
	"slices"
	"strings"
	"sync"
)

// A Doc explains a name that reports use.
type Doc struct {
	Name   string
	ID     string // H1 to H5, or empty
	Class  string // hypothesis, cause, violation or note
	Title  string
	Doc    string
	Under  []string // for a cause: the hypotheses that it may stand under; none means any
	Needs  []string // the log lines that it takes
	Remedy string
	Ask    string
	Rule   string // of the Raft paper, where code that shows this breaks one
}

// All lists everything that a report can name: hypotheses in the order of
// the gates, then causes, impossible states and notes.
func All() []Doc {
	var out []Doc
	for _, h := range Points {
		out = append(out, Doc{Name: h.Name, ID: h.ID, Class: "hypothesis", Title: h.Title, Doc: h.Doc,
			Needs: h.Lines, Remedy: h.Remedy, Ask: h.Ask})
	}
	for _, c := range causeDocs {
		out = append(out, Doc{Name: c.name, Class: "cause", Title: c.title, Doc: c.evidence, Under: strings.Fields(c.under), Remedy: c.remedy, Rule: paperRules[c.name]})
	}
	for _, v := range violationDocs {
		out = append(out, Doc{Name: v.name, Class: "violation", Title: v.title, Doc: v.evidence, Remedy: v.remedy, Rule: paperRules[v.name]})
	}
	return append(out, Doc{Name: "old-term-entries", Class: "note", Title: "entries of an older term wait for one of the leader's own",
		Doc: "A majority holds an entry of an earlier term and commit does not cover it. That is legal: a leader commits by counting only entries of its own term (Raft, section 5.4.2). " +
			"The entry commits together with the leader's own empty entry; what holds that one up is the question.",
		Remedy: "Look at the leader's first entry of its own term."})
}

// allDocs is Catalogue's, made once: each finding looks its name up.
var allDocs = sync.OnceValue(All)

// Lookup finds a name or an id (H1, no-broadcast) in the catalogue.
func Lookup(name string) (Doc, bool) {
	all := allDocs()
	i := slices.IndexFunc(all, func(d Doc) bool {
		return strings.EqualFold(d.Name, name) || d.ID != "" && strings.EqualFold(d.ID, name)
	})
	if i < 0 {
		return Doc{}, false
	}
	return all[i], true
}

type entry struct{ name, under, title, evidence, remedy string }

// Title returns the title of a name of the catalogue.
func Title(name string) string {
	d, _ := Lookup(name)
	return d.Title
}
