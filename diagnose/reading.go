package diagnose

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser"
	"github.com/raftdiag/raftdiag/timeline"
)

// trust returns what the reader has verified of the stages in a source.
func (l *Logs) trust(source string) (untrusted, generic timeline.Gates) {
	v := l.Verification(source)
	if l.Records(source).Unread.Lines > 0 { // they may be the missing ones
		v.Generic = 0
	}
	return timeline.Gates(v.Untrusted), timeline.Gates(v.Generic)
}

// explainReading adds to an undecided answer what was not understood, if that may be why it is undecided.
func (l *Logs) explainReading(r *model.Report) {
	var sources []string
	isUnverified := false
	for _, in := range l.Inputs {
		v, hasUnread := l.Verification(in.Source), l.Records(in.Source).Unread.Lines > 0
		if v.IsOfProgram || hasUnread {
			sources, isUnverified = append(sources, in.Source), isUnverified || v.Problem != "" || hasUnread
		}
	}

	if len(sources) == 0 || !mayLackStage(r.Answer) {
		return
	}

	list := l.Statements()
	missing := l.Verification(sources[0]).Missing(list)
	mayBeUnread := missing != 0
	if l.Records(sources[0]).IsStated && !isUnverified {
		mayBeUnread, list = skipsStage(list, missing), withoutRareKinds(list)
	}

	quotes := quoteUnread(list, l.End())
	if len(quotes) == 0 || !mayBeUnread && !isUnverified {
		return
	}
	for i := range quotes {
		quotes[i].Text = l.Text(quotes[i].Position())
	}

	step := askForMapping("If a line that was not read shows a stage, name it in a mapping.", sources)
	explain := func(a *model.Answer) {
		if missing != 0 {
			a.Detail = strings.TrimSpace(a.Detail + " No kind of line was read as " + phrase.Or(missing.Names()) + ".")
		}

		first, rest := step, a.Steps
		if len(rest) > 0 && len(rest[0].Run) == 0 && rest[0].Heading == nil && !isUnverified {
			first.Says, rest = first.Says+" Otherwise, "+strings.ToLower(rest[0].Says[:1])+rest[0].Says[1:], rest[1:]
		}
		a.Steps, a.Proof = slices.Concat([]model.AnswerStep{first}, rest), slices.Concat(quotes, a.Proof)
	}

	explain(r.Answer)
	for _, g := range r.Groups {
		if g.Answer != r.Answer && g.Group == r.Answer.Group && mayLackStage(g.Answer) {
			explain(g.Answer)
		}
	}
}

// skipsStage reports whether the statements show a stage of an append that comes after a missing one. Otherwise the
// missing stages may never have happened, and the program's other lines do not hide them.
func skipsStage(list []parser.Statement, missing parser.Stages) bool {
	var shown parser.Stages
	for _, x := range list {
		shown |= x.Stages
	}

	isSkipped := false
	for _, stage := range []parser.Stages{parser.AppendSent, parser.AppendReceived, parser.ResponseSent, parser.ResponseReceived} {
		if isSkipped && shown&stage != 0 {
			return true
		}
		isSkipped = isSkipped || missing&stage != 0
	}
	return false
}

// withoutRareKinds drops the kinds of line that are too rare to be a stage of the appends that the statements show.
func withoutRareKinds(list []parser.Statement) []parser.Statement {
	const appendsPerLine = 4 // a line may stand for a broadcast

	var appends int64
	for _, x := range list {
		if x.IsDocumented && x.Type != "" && x.Stages != 0 {
			appends = max(appends, x.Lines)
		}
	}
	return slices.DeleteFunc(slices.Clone(list), func(x parser.Statement) bool { return appendsPerLine*x.Lines < appends })
}

// mayLackStage reports whether an answer is undecided for lack of lines about the stages of a write. a may be nil.
func mayLackStage(a *model.Answer) bool {
	if a == nil || a.Unsafe || a.State != model.Open && (a.State != model.Down || a.FailurePoint != nil) {
		return false
	}

	isProven := a.Certainty == model.Proven
	if a.State == model.Down && isProven && a.Cause != nil || a.State == model.Open && !isProven {
		return false // it is about a finding, whose lines are the better evidence
	}

	isUndecided := func(h model.HypothesisRow) bool { return h.Mark != model.MarkShown }
	return len(a.Hypotheses) == 0 || slices.ContainsFunc(a.Hypotheses, isUndecided)
}

// quoteUnread returns the last lines of the regular statements without a meaning that stop before end, or else of the most
// frequent ones.
func quoteUnread(list []parser.Statement, end model.Stamp) []model.Quote {
	// A statement is regular with this many lines, and has stopped once as many more are overdue.
	const regularLines, mostQuotes = 5, 3

	list = slices.DeleteFunc(slices.Clone(list), func(x parser.Statement) bool {
		return x.Kind != "" || x.IsRepeat || x.Lines < regularLines && x.Problem == "" || len(x.Writers) == 0
	})

	// Stack traces and connections are frequent too. Without any known word, each statement may be the missing one.
	if isLikely := func(x parser.Statement) bool { return x.MentionsRaft || x.Problem != "" }; slices.ContainsFunc(list, isLikely) {
		list = slices.DeleteFunc(list, func(x parser.Statement) bool { return !isLikely(x) })
	}

	var stopped, frequent []model.Quote
	for _, x := range list {
		last := slices.MaxFunc(x.Writers, func(a, b parser.StatementCount) int { return cmp.Compare(a.Last, b.Last) })
		q := model.Quote{Source: last.LastAt.Source, Line: last.LastAt.Line}
		interval := (last.Last - last.First) / model.Stamp(max(last.Lines-1, 1))
		if wait := end - last.Last; last.Last != model.NoStamp && interval > 0 && wait > regularLines*interval {
			q.Says = fmt.Sprintf("not read; the last of %s, %s before the logs end", phrase.CountOf(int(x.Lines), "such line"),
				phrase.Duration(end.Time().Sub(last.Last.Time())))
			stopped = append(stopped, q)
		} else {
			q.Says = "not read; " + phrase.CountOf(int(x.Lines), "such line")
			frequent = append(frequent, q)
		}
	}

	if len(stopped) == 0 {
		stopped = frequent
	}
	return stopped[:min(len(stopped), mostQuotes)]
}
