package conditions

import (
	"regexp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
)

const maxProofs = 4

// addProof quotes lines, skipping those equivalent to one that is already quoted.
func (v *view) addProof(a *model.Answer, lines ...*history.Fact) {
	for _, f := range lines {
		note := ""
		if peer := f.PeerName(); peer != "" && history.IsLink[f.Sign] {
			note = "about " + peer
			if f.IsUnfinishedProbe {
				note = "an old error; the next probe of " + peer + " has no response"
			}
		}

		isAlike := slices.ContainsFunc(v.quoted, func(o *history.Fact) bool {
			isRepeat := o.By == f.By && statementOf(o) == statementOf(f) && o.Trouble == f.Trouble
			return isRepeat && slices.ContainsFunc(a.Proof, func(q model.Quote) bool { return q.Position() == o.Pos })
		})

		if len(a.Proof) < maxProofs && !isAlike {
			v.quoted = append(v.quoted, f)
			q := v.Quote(f, note)
			isReasonCutOff := strings.HasSuffix(q.Text, "…") && !strings.Contains(q.Text, f.Text)
			if isReasonCutOff && (v.reasons[f.Trouble.String()] != nil || note == "") {
				q.Says = phrase.Shorten(f.Text)
			}
			a.Proof = check.AddQuotes(a.Proof, slices.Concat([]model.Quote{q}, v.quoteException(f, q), v.quoteErrorChain(f))...)
		}
	}
}

// addLastErrors quotes the first of the unexplained errors that immediately precede a crash. A signal or a nil dereference
// gives no reason of its own.
func (v *view) addLastErrors(a *model.Answer, crash *history.Fact) {
	const within = 5 // lines
	for _, s := range crash.By.Lines {
		isAbove := s.Pos.Source == crash.Pos.Source && s.Pos.Line < crash.Pos.Line && crash.Pos.Line-s.Pos.Line <= within
		if isAbove && history.SignOf(&s.Event) == model.UnknownError && s.Time >= crash.At-v.Timeouts(history.Around) {
			a.Proof = check.AddQuotes(a.Proof, v.Quote(&history.Fact{Sighting: s, By: crash.By}, "just before the crash"))
			return
		}
	}
}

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
