package diagnose

import (
	"regexp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/model"
)

// A fatal record often has several lines, and its first one gives no reason.
var (
	crashBanner = regexp.MustCompile(`(?i)fatal.*[#*=]{8}\s*$`)
	operand     = regexp.MustCompile(`^\s*(left|right): `) // of Rust's assert_eq
)

// completeFatalRecords returns the quotes with the line after a crash handler's banner in place of the banner, and with the
// operands and the message of a failed assertion.
func (l *Logs) completeFatalRecords(quotes []model.Quote) []model.Quote {
	quotes = slices.Clone(quotes)
	for i := range quotes {
		q := &quotes[i]
		below := func(n int64) string { return l.Text(model.Position{Source: q.Source, Line: q.Line + n}) }
		switch {
		case crashBanner.MatchString(q.Text) && strings.Contains(strings.ToLower(below(1)), "fatal"):
			q.Text, q.Line = below(1), q.Line+1
		case strings.Contains(q.Text, "assertion"):
			for n := int64(1); n <= 2; n++ { // since Rust 1.73, the message is on a line of its own
				if operand.MatchString(below(n)) && operand.MatchString(below(n+1)) {
					q.Text += " " + strings.TrimSpace(below(n)) + " " + strings.TrimSpace(below(n+1))
					break
				}
			}
		}
	}
	return quotes
}
