package conditions

import (
	"regexp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
)

// maxProofs is how many lines a symptom and its cause quote together.
const maxProofs = 4

// A line is a quote, with the fact that it shows. That is nil if it only continues the line before it, or is quoted for its note.
type line struct {
	model.Quote
	fact *history.Fact
}

func listQuotes(lines []line) []model.Quote {
	quotes := []model.Quote{}
	for _, l := range lines {
		quotes = append(quotes, l.Quote)
	}
	return quotes
}

// addLines returns the lines of both lists, each once.
func addLines(lines []line, more ...line) []line {
	all := slices.Clone(lines)
	for _, l := range more {
		if !slices.ContainsFunc(all, func(o line) bool { return o.Position() == l.Position() }) {
			all = append(all, l)
		}
	}
	return all
}

// quote returns the lines of the first facts, skipping those that are equivalent to an earlier one.
func (v *view) quote(facts ...*history.Fact) []line {
	return v.quoteBeside(nil, maxProofs, facts...)
}

// quoteBeside is quote for a finding that is shown with other lines. It takes an equivalent one of those where it can, and adds
// lines only until all are as many as most.
func (v *view) quoteBeside(shown []line, most int, facts ...*history.Fact) (own []line) {
	for _, f := range facts {
		all := addLines(shown, own...)
		i := slices.IndexFunc(all, func(l line) bool {
			return l.fact != nil && l.fact.By == f.By && statementOf(l.fact) == statementOf(f) && l.fact.Trouble == f.Trouble
		})

		if i >= 0 {
			own = addLines(own, all[i])
		} else if len(all) < most {
			own = addLines(own, v.quoteFact(f)...)
		}
	}
	return own
}

// quoteFact returns the line of a fact, and those below it that hold its reason.
func (v *view) quoteFact(f *history.Fact) []line {
	note := ""
	if peer := f.PeerName(); peer != "" && history.IsLink[f.Sign] {
		note = "about " + peer
		if f.IsUnfinishedProbe {
			note = "an old error; the next probe of " + peer + " has no response"
		}
	}

	q := v.Quote(f, note)
	isReasonCutOff := strings.HasSuffix(q.Text, "…") && !strings.Contains(q.Text, f.Text)
	if isReasonCutOff && (v.reasons[f.Trouble.String()] != nil || note == "") {
		q.Says = phrase.Shorten(f.Text)
	}

	lines := []line{{q, f}}
	for _, below := range slices.Concat(v.quoteException(f, q), v.quoteErrorChain(f)) {
		lines = append(lines, line{Quote: below})
	}
	return lines
}

// quoteFindings returns the lines of a cause, and those of its symptom, which end with any warnings.
func (v *view) quoteFindings(s symptom, c candidate, warnings []*history.Fact) (ofCause, ofSymptom []line) {
	ofCause = c.lines
	if b := v.findBacktracking(c); b != nil {
		ofCause = addLines([]line{{Quote: v.Quote(b.first, "")}, {Quote: v.Quote(b.last, "")}}, ofCause...)
		ofCause = ofCause[:min(len(ofCause), maxProofs)]
	}

	// The line that shows the end of an incident is its symptom, and must not be crowded out.
	switch {
	case s.recovery != nil:
		ofCause = ofCause[:min(len(ofCause), maxBeforeRecovery)]
		return ofCause, addLines(v.quoteBeside(ofCause, maxBeforeRecovery, s.lines...), line{Quote: v.Quote(s.recovery, "end of the incident")})
	case s.lastError != nil: // the verifier reads the first line as the one that does not recur
		last := []line{{Quote: v.Quote(s.lastError, "the last error")}}
		ofCause = ofCause[:min(len(ofCause), maxProofs-1)]
		return addLines(last, ofCause...), addLines(last, v.quoteBeside(ofCause, maxProofs-1, s.lines...)...)
	}

	// A symptom needs a line even if its cause has taken all the room.
	ofSymptom = v.quoteBeside(ofCause, maxProofs, s.lines...)
	if len(ofSymptom) == 0 && len(s.lines) > 0 {
		ofSymptom = v.quote(s.lines[0])
	}
	if s.fatal != nil {
		ofSymptom = addLines(ofSymptom, v.quoteErrorBefore(s.fatal)...)
	}
	return ofCause, addLines(ofSymptom, v.quoteBeside(addLines(ofCause, ofSymptom...), maxProofs, warnings...)...)
}

// maxBeforeRecovery is how many lines of an incident that is over are quoted, besides its end.
const maxBeforeRecovery = 2

// exceptionText finds the reason that the parser has taken from a Java stack trace.
var exceptionText = regexp.MustCompile(`(?:^|: )(\w*(?:Exception|Error)\b.{0,40})`)

// longestTrace is how many lines are searched for it.
const longestTrace = 400

// quoteException returns the stack trace line below q that holds the reason for a failure, unless q already shows it.
func (v *view) quoteException(f *history.Fact, q model.Quote) []model.Quote {
	found := exceptionText.FindStringSubmatch(f.Text)
	isBelow := found != nil && !strings.HasSuffix(q.Text, "…") && !strings.Contains(q.Text, found[1])
	if !isBelow || v.Options.Text == nil {
		return nil
	}

	for line := q.Line + 1; line <= q.Line+longestTrace; line++ {
		if text := v.Options.Text(model.Position{Source: q.Source, Line: line}); strings.Contains(text, found[1]) {
			return []model.Quote{{Source: q.Source, Line: line, Text: text, Says: "the reason"}}
		}
	}
	return nil
}

// chainedError matches one of several causes of a Rust error.
var chainedError = regexp.MustCompile(`^\s*\d+: `)

// quoteErrorChain returns the innermost cause that a Rust program prints below its fatal error:
//
//	ERROR Panic occurred in file src/main.rs at line 310: Can't initialize consensus
//
//	Caused by:
//	    0: Failed to add peer
//	    1: transport error
func (v *view) quoteErrorChain(f *history.Fact) []model.Quote {
	if f.Sign != model.Died || v.Options.Text == nil {
		return nil
	}

	textOf := func(line int64) string { return v.Options.Text(model.Position{Source: f.Pos.Source, Line: line}) }
	heading := f.Pos.Line + 2 // after an empty line
	if strings.TrimSpace(textOf(heading)) != "Caused by:" {
		return nil
	}

	line := heading + 1
	for chainedError.MatchString(textOf(line + 1)) {
		line++
	}
	if textOf(line) == "" { // the log ends there
		return nil
	}
	return []model.Quote{{Source: f.Pos.Source, Line: line, Text: textOf(line), Says: "the reason"}}
}
