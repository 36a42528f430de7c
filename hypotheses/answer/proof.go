package answer

import (
	"slices"

	"github.com/raftdiag/raftdiag/model"
)

// mostProof is how many lines an answer quotes.
const mostProof = 6

// proofOf returns the evidence for an episode, the strongest first.
func proofOf(e *model.Episode) []model.Quote {
	list := slices.Clone(deref(e.Overdue).Evidence)
	isConfirmed := func(f model.HypothesisResult) bool { return f.Verdict == model.Confirmed }
	if len(e.Causes) > 0 {
		list = append(list, e.Causes[0].Evidence...)
	} else if i := slices.IndexFunc(e.Hypotheses, isConfirmed); i >= 0 && list == nil {
		list = withoutGateNotes(e.Hypotheses[i].Evidence)
	}

	for _, f := range e.Followers {
		if f.Status == "passed" || len(f.Evidence) == 0 {
			continue
		}
		if len(list) > 0 && list[0].Position() == f.Evidence[0].Position() && len(f.Evidence) > 2 && f.Status != "down" {
			// The cause quotes the entry's whole path; its last lines show where the entry stops.
			list = append(withoutGateNotes(f.Evidence[len(f.Evidence)-2:]), list...)
		}
		list = append(list, withoutGateNotes(f.Evidence)...)
	}

	for _, c := range e.Causes[min(len(e.Causes), 1):] {
		if slices.ContainsFunc(c.Nodes, func(n string) bool { return slices.Contains(e.Causes[0].Nodes, n) }) {
			list = append(list, c.Evidence...)
		}
	}

	hasLines := len(list) > 0
	for _, f := range e.Hypotheses {
		if f.Verdict == model.Confirmed || !hasLines && f.Verdict == model.Unknown {
			list = append(list, f.Evidence...)
		}
	}

	if len(list) == 0 { // how far the entry came
		for _, f := range e.Followers {
			list = append(list, withoutGateNotes(f.Evidence)...)
		}
	}

	if len(list) == 0 {
		list = slices.Clone(e.Opening)
	}
	if len(list) == 0 && e.StartAt != nil {
		list = []model.Quote{{Source: e.StartAt.Source, Line: e.StartAt.Line, Says: "start of the incident"}}
	}

	return selectProof(list)
}

// withoutGateNotes returns the lines of a follower without the notes that only name a gate, which the line itself shows.
func withoutGateNotes(list []model.Quote) []model.Quote {
	list = slices.Clone(list)
	for i := range list {
		if slices.Contains(Gates, list[i].Says) {
			list[i].Says = ""
		}
	}
	return list
}

// selectProof returns the first lines of a list, each once.
func selectProof(list []model.Quote) []model.Quote {
	var out []model.Quote
	for _, q := range list {
		if len(out) < mostProof && !isQuoted(out, q) {
			out = append(out, q)
		}
	}
	return out
}

// AddLines returns some lines, followed by those of more that they lack.
func AddLines(lines, more []model.Quote) []model.Quote {
	lines = slices.Clone(lines)
	for _, q := range more {
		if !isQuoted(lines, q) {
			lines = append(lines, q)
		}
	}
	return lines
}

func isQuoted(lines []model.Quote, q model.Quote) bool {
	return slices.ContainsFunc(lines, func(o model.Quote) bool { return o.Position() == q.Position() })
}

// HeldCaption is the caption for the line of a message that was created and never sent.
const HeldCaption = "logged at its creation; it never left the node"
