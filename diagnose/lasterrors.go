package diagnose

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/hypotheses"
	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/internal/command/lookup"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser"
)

// mostSearched is how many inputs are read again for their last error. A screen has room for fewer.
const mostSearched = 8

// addLastErrors completes the last errors of the group that the answer is about, and adds those of the inputs in which nothing
// was recognised.
func (l *Logs) addLastErrors(r *model.Report, formats *parser.Described) {
	isOfAnswer := func(g model.Group) bool { return r.Answer != nil && g.Group == r.Answer.Group }
	if i := slices.IndexFunc(r.Groups, isOfAnswer); i >= 0 {
		g := &r.Groups[i]
		for k := range g.LastErrors {
			l.completeError(&g.LastErrors[k])
		}
		if g.Replay == nil {
			g.LastErrors = append(g.LastErrors, l.listPanics(r.Inputs, g, r.Answer.State == model.Fine)...)
		}
	}

	var unread []*model.LastError
	searched := 0
	for i := range r.Inputs {
		in := &r.Inputs[i]
		if in.Events > 0 || in.Lines == 0 || in.IsPassedOver || searched == mostSearched {
			continue
		}

		searched++
		in.LastError = cmp.Or(l.quoteExit(in), l.findLastError(in, model.Error))
		if in.LastError != nil {
			unread = append(unread, in.LastError)
		}
	}

	if r.Answer == nil && len(unread) > 0 {
		explainErrors(unread, formats)
	}

	// Nobody has seen what a pipe has swallowed, so its last line is quoted even if it is no error.
	if in := r.Inputs; r.Answer == nil && len(in) == 1 && in[0].Source == "-" && in[0].LastError == nil && in[0].Lines > 0 {
		at := model.Position{Source: "-", Line: in[0].Lines}
		if text := l.Text(at); strings.TrimSpace(text) != "" {
			in[0].LastText = &model.Quote{Source: at.Source, Line: at.Line, Text: text}
		}
	}
}

// findExit returns the line of an input that says why a program has crashed or failed, or 0. A server's pack knows its own errors.
func (l *Logs) findExit(in *model.Input) int64 {
	if answer.IsProduct(in.System) {
		return 0
	}
	return max(l.LastCrash(in.Source), l.FindExit(in.Source))
}

// quoteExit returns that line as the last error of an input, or nil.
func (l *Logs) quoteExit(in *model.Input) *model.LastError {
	at := model.Position{Source: in.Source, Line: l.findExit(in)}
	if at.Line == 0 {
		return nil
	}

	e := &model.LastError{Line: model.Quote{Source: at.Source, Line: at.Line, Text: l.Text(at)}}
	e.IsCrash = at.Line == l.LastCrash(in.Source)
	if e.IsCrash {
		l.completeError(e)
	} else if in.Events == 0 && in.Source == "-" {
		e.Step = "Fix this error first: the program has ended before it logged any Raft line."
	}
	return e
}

// listPanics returns the fatal lines near the ends of a program's logs. The judges know only those that they can attribute to
// a node, which a panic in a process of several nodes is not. If all is well, it returns only crashes, such as that of one task.
func (l *Logs) listPanics(inputs []model.Input, g *model.Group, isFine bool) (list []model.LastError) {
	searched := 0
	for i := range inputs {
		in := &inputs[i]
		isOfProgram := in.Events > 0 && (g.IsInstrumented || l.ByWords(in.Source))
		isKnown := slices.ContainsFunc(g.LastErrors, func(e model.LastError) bool { return e.Line.Source == in.Source })
		if !isOfProgram || isKnown || searched == mostSearched || isFine && l.LastCrash(in.Source) == 0 {
			continue
		}

		searched++
		if e := cmp.Or(l.quoteExit(in), l.findLastError(in, model.Fatal)); e != nil && !isOnlyProminent(in, e) {
			list = append(list, *e)
		}
	}
	return list
}

// failureWord matches a word that makes a line an error, whatever its level.
var failureWord = regexp.MustCompile(`(?i)err|fail|fatal|panic|exception|abort|assert|violat|invalid|corrupt|mismatch|conflict|unable|` +
	`unexpected|lost|\bno\b|not\b|n't\b`)

// isOnlyProminent reports whether a line has the highest level only to stand out, as some programs log a change of their role. It
// names no failure, and its process goes on logging.
func isOnlyProminent(in *model.Input, e *model.LastError) bool {
	const lastWords = 3 // lines that a process may log while it exits
	return !e.IsCrash && in.Lines-e.Line.Line > lastWords && !failureWord.MatchString(e.Line.Text+" "+e.Message)
}

// findLastError returns the last line near the end of an input that has at least the given level, or nil.
func (l *Logs) findLastError(in *model.Input, least model.Level) *model.LastError {
	at := model.Position{Source: in.Source, Line: l.FindLastError(in.Source, least)}
	if at.Line == 0 {
		return nil
	}

	e := &model.LastError{Line: model.Quote{Source: at.Source, Line: at.Line, Text: l.Text(at)}}
	l.completeError(e)
	return e
}

// completeError sets the whole message of an error.
func (l *Logs) completeError(e *model.LastError) {
	// The other records of several lines are joined in the quote already.
	joined := l.completeFatalRecords([]model.Quote{e.Line})[0]
	if joined != e.Line {
		e.Line = joined
		return
	}
	e.Message = l.WholeMessage(e.Line.Position())
}

// explainErrors adds what raftdiag explain knows about each error: a well-known message in it, or else its class. A rule
// that merely resembles the line is left out, since nothing shows which system wrote it.
func explainErrors(list []*model.LastError, formats *parser.Described) {
	index, err := lookup.NewMessageIndex(formats)
	if err != nil {
		return // the packs were checked when they were loaded
	}

	for _, e := range list {
		text := cmp.Or(e.Message, e.Line.Text)
		known := hypotheses.ExplainError(parser.ClassifyError(text))
		if entries := index.FindMessages(text, model.UnknownSystem); len(entries) > 0 {
			known = entries[0].Explanation
		}
		e.Means, e.Step, e.Run = known.Means, cmp.Or(known.Step, e.Step), known.Run
	}
}
