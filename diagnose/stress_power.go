package diagnose

import (
	"slices"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser"
)

// doubtPowerLoss returns the function for [hypotheses.Options.MayStemFromBlindLoss], or nil.
func (l *Logs) doubtPowerLoss(formats *parser.Described) func([]model.Quote) bool {
	if l.journal == nil || !l.journal.HasBlindLoss() {
		return nil
	}

	// The quotes of a report get their times only once it is judged.
	return func(lines []model.Quote) bool {
		lines = slices.Clone(lines)
		var quotes []*model.Quote
		for i := range lines {
			lines[i].Text = l.Text(lines[i].Position())
			quotes = append(quotes, &lines[i])
		}

		annotateQuotes(quotes, l.Inputs, formats)
		return l.journal.MayStemFromBlindLoss(lines)
	}
}
