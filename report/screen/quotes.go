package screen

import (
	"slices"

	"github.com/raftdiag/raftdiag/model"
)

// ListQuotes returns each line that the screen of an answer can quote, with its caption.
func ListQuotes(r *model.Report, a *model.Answer, g *model.Group) (quotes []model.Quote) {
	known := slices.Clone(a.Proof)
	for _, f := range a.Findings {
		known = append(known, f.Lines...)
	}
	for _, e := range g.LastErrors {
		known = append(known, e.Line)
	}
	if a.UnknownError != nil {
		known = append(known, a.UnknownError.Last)
	}

	add := func(x Evidence) {
		q := model.Quote{Source: x.Source, Line: x.Line, Text: x.Text, ShowsPayload: true} // as the screen has it
		if k := slices.IndexFunc(known, func(o model.Quote) bool { return o.Position() == q.Position() }); k >= 0 {
			q = known[k]
		}
		q.Says = x.Note
		quotes = append(quotes, q)
	}

	s := New(r, a, g, Options{})
	for _, x := range s.Evidence {
		add(x)
	}
	for _, n := range s.Notes {
		if n.Line != nil {
			x := *n.Line
			x.Note = n.Text // what it shows is another finding than the headline's
			add(x)
		}
	}
	return quotes
}
