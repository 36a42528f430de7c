package diagnose

import (
	"cmp"
	"fmt"
	"slices"
	"sync"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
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

// describeReading returns what the answers of a report need to know about its inputs. quotes are the lines of all its findings.
func (l *Logs) describeReading(r *model.Report, quotes []*model.Quote, formats *parser.Described) answer.Reading {
	reading := answer.Reading{MissingFields: l.describeMissingFields(), FindUnread: sync.OnceValue(l.findUnreadStages),
		Annotate: func(a *model.Answer, g *model.Group) *answer.Footnotes { return l.annotate(r, a, g, quotes, formats) }}

	g := l.findGuess()
	if g == nil || len(r.Groups) == 0 {
		return reading
	}

	// A bad guess has withdrawn all groups alike.
	reading.Guess = &model.Guess{Lines: g.GuessedLines, Problem: r.Groups[0].BadGuess}
	if reading.Guess.Problem != "" {
		reading.Stopped = append(l.quoteCrash(), l.quoteStopped()...)
		reading.AskForMapping = askForMapping("Say what the lines mean in a mapping.", g.sources)
	}
	return reading
}

// findUnreadStages returns what was not understood, if that may be why an answer is undecided. Otherwise it returns nil.
func (l *Logs) findUnreadStages() *answer.UnreadStages {
	var sources []string
	isUnverified := false
	for _, in := range l.Inputs {
		v, hasUnread := l.Verification(in.Source), l.Records(in.Source).Unread.Lines > 0
		if v.IsOfProgram || hasUnread {
			sources, isUnverified = append(sources, in.Source), isUnverified || v.Problem != "" || hasUnread
		}
	}

	if len(sources) == 0 {
		return nil
	}

	list := l.Statements()
	missing := l.Verification(sources[0]).Missing(list)
	mayBeUnread := missing != 0
	if l.Records(sources[0]).IsStated && !isUnverified {
		mayBeUnread, list = skipsStage(list, missing), withoutRareKinds(list)
	}

	quotes := quoteUnread(list, l.End())
	if len(quotes) == 0 || !mayBeUnread && !isUnverified {
		return nil
	}
	for i := range quotes {
		quotes[i].Text = l.Text(quotes[i].Position())
	}

	return &answer.UnreadStages{Lines: quotes, Missing: missing.Names(), IsVerified: !isUnverified,
		Step: askForMapping("If a line that was not read shows a stage, name it in a mapping.", sources)}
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
