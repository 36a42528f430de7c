package paths

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/programs/exchange"
	"github.com/raftdiag/raftdiag/hypotheses/internal/programs/finding"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
)

// A hypothesis is that a write stops at one of some steps. An election has the same rows, without their numbers.
type hypothesis struct {
	id, step, title, rule string
	steps                 []exchange.Step

	describe func(stop) string   // a clause, if it holds
	counts   func(stop) string   // of its row
	checks   func(stop) []string // at most three sentences
}

// five returns them in the order of their rows.
func five() []hypothesis {
	return []hypothesis{noBroadcast(), noResponse(), noDelivery(), noQuorum(), noCommitAdvance()}
}

func hypothesisOf(step exchange.Step) hypothesis {
	all := five()
	return all[slices.IndexFunc(all, func(h hypothesis) bool { return slices.Contains(h.steps, step) })]
}

// rules returns the hypotheses that the lines leave open, in the order of the path.
func (s stop) rules() (rules []string) {
	steps := s.Open
	switch {
	case len(steps) == 0:
		steps = []exchange.Step{exchange.Done}
	case len(s.Emptied) > 0:
		steps = steps[:1]
	case s.Step() == exchange.Counted && !s.showsNotCounted():
		steps = []exchange.Step{exchange.Counted, exchange.Done}
	}

	for _, step := range steps {
		if rule := hypothesisOf(step).rule; !slices.Contains(rules, rule) {
			rules = append(rules, rule)
		}
	}
	return rules
}

// headline returns the sentence about a stop of appends.
func (s stop) headline() string {
	h, rules := hypothesisOf(s.Step()), s.rules()
	if len(rules) == 1 {
		return h.id + " " + h.title + ": " + s.describe() + "."
	}

	var ids []string
	for _, open := range five() {
		if slices.Contains(rules, open.rule) {
			ids = append(ids, open.id)
		}
	}
	return phrase.Or(ids) + ": " + s.describe() + "."
}

func (s stop) rows() (rows []finding.Row) {
	open := s.rules()
	for _, h := range five() {
		row := finding.Row{ID: h.id, Step: h.step, Rule: h.rule, Mark: model.MarkNotReached, Counts: "not reached"}
		switch isOpen := slices.Contains(open, h.rule); {
		case isOpen && len(open) == 1:
			row.Mark, row.Counts = model.MarkBroken, h.counts(s)
		case isOpen:
			row.Mark, row.Counts = model.MarkUndecided, "undecided: "+h.counts(s)
		case h.steps[0] < s.Step():
			row.Mark, row.Counts = model.MarkShown, h.counts(s)
		}

		if s.IsVote() {
			row.ID = ""
		}
		rows = append(rows, row)
	}
	return rows
}
