package conditions

import (
	"regexp"
	"strings"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/serverlogs/history"
)

// exceptionText finds the reason that the parser has taken from a Java stack trace.
var exceptionText = regexp.MustCompile(`(?:^|: )(\w*(?:Exception|Error)\b.{0,40})`)

// longestTrace is how many lines are searched for it.
const longestTrace = 400

// quoteException returns the line below q in which the reason of a failure stands, if q does not hold it.
func (v *view) quoteException(f *history.Fact, q raftdiag.Quote) []raftdiag.Quote {
	found := exceptionText.FindStringSubmatch(f.Text)
	if found == nil || v.Options.Text == nil || strings.HasSuffix(q.Text, "…") || strings.Contains(q.Text, found[1]) {
		return nil
	}
	for line := q.Line + 1; line <= q.Line+longestTrace; line++ {
		if text := v.Options.Text(raftdiag.Position{Source: q.Source, Line: line}); strings.Contains(text, found[1]) {
			return []raftdiag.Quote{{Source: q.Source, Line: line, Text: text, Says: "the reason"}}
		}
	}
	return nil
}
