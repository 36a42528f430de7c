package check

import (
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/model"
)

// AddQuotes appends quotes without repeating a line.
func AddQuotes(list []model.Quote, more ...model.Quote) []model.Quote {
	isQuoted := map[model.Where]bool{}
	for _, q := range list {
		isQuoted[model.Where{Source: q.Source, Line: q.Line}] = true
	}

	for _, q := range more {
		if line := (model.Where{Source: q.Source, Line: q.Line}); !isQuoted[line] {
			isQuoted[line] = true
			list = append(list, q)
		}
	}
	return list
}

// NewFinding returns the row of a hypothesis in a report.
func NewFinding(h *catalogue.Hypothesis, v model.Verdict, summary string) model.HypothesisResult {
	f := model.HypothesisResult{Name: h.Name, Verdict: v, Summary: summary, Evidence: []model.Quote{}, Missing: []string{}}
	if h.ID != "" {
		f.ID = &h.ID
	}
	return f
}

// MissingMessages is what logs without messages lack for every hypothesis.
var MissingMessages = []string{"Raft messages (MsgApp and others)"}

// AskMessages asks for what MissingMessages names.
const AskMessages = "log messages and Progress rows (see raftdiag explain logging)"
