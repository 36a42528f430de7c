package diagnose

import (
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses"
	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/internal/base/text/logpath"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/catalog/errclass"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser"
	"github.com/raftdiag/raftdiag/systems"
)

// annotate returns the footnotes of the answer that a report shows: the packs' note on the first quoted line, the known bugs that match
// any of quotes, and an unrecognised error that did not decide the answer.
func (l *Logs) annotate(r *model.Report, a *model.Answer, g *model.Group, quotes []*model.Quote,
	formats *parser.Described) *answer.Footnotes {
	notes := &answer.Footnotes{Proof: l.completeFatalRecords(a.Proof), UnknownError: a.UnknownError}
	if len(a.Deviations) == 0 { // a deviation has its own location
		notes.Proof = l.addLinesBelow(notes.Proof)
	}
	if len(notes.Proof) > 0 && a.State != model.Fine {
		if reading, ok := formats.ReadLine(notes.Proof[0].Text); ok && reading.Rule != nil {
			notes.Means = reading.Rule.Note
		}
	}

	errors := l.listUnknownErrors(r.Inputs, formats, false)
	if g.Stress != nil { // its clients also write to followers
		errors = slices.DeleteFunc(errors, func(e hypotheses.UnknownError) bool { return errclass.IsRedirect(e.Message) })
	}
	if notes.UnknownError == nil && len(errors) > 0 {
		notes.UnknownError = &errors[0].ErrorLine
	}
	if notes.UnknownError != nil {
		quotes = append(slices.Clip(quotes), &notes.UnknownError.Last)
	}

	if len(r.Groups) > 0 {
		notes.Untested = answer.SayUntested(r, a, g, systems.Set(formats.Packs()).Info)
	}
	notes.Bugs = l.findBugs(quotes, formats.Packs())
	return notes
}

// oldestError is how long before the end of its log an error without a rule is still shown.
const oldestError = 24 * time.Hour

// listUnknownErrors returns the last unrecognised error of each log. Those with a known reason come first. withExits adds the
// line with which a program has ended. That prevents an all-clear, and any other answer has it among its last errors.
func (l *Logs) listUnknownErrors(inputs []model.Input, formats *parser.Described, withExits bool) []hypotheses.UnknownError {
	var classified, others []hypotheses.UnknownError
	for _, in := range inputs {
		errors := l.UnknownErrors(in.Source)
		var exit int64
		if withExits {
			exit = l.findExit(&in)
		}
		if exit > errors.Last && in.Events > 0 {
			errors.Lines, errors.Last = errors.Lines+1, exit
		}
		if errors.Lines == 0 || in.IsPassedOver {
			continue
		}

		e := l.readError(&in, errors.Last, formats)
		e.Lines, e.IsExit = errors.Lines, exit == errors.Last
		switch {
		case e.Message == "", e.At != model.NoStamp && time.Duration(phrase.DecodeStamp(in.Last)-e.At) > oldestError:
		case e.Reason != "":
			classified = append(classified, e)
		default:
			others = append(others, e)
		}
	}
	return append(classified, others...)
}

// listOngoingErrors returns the last error of each log whose errors recur until it ends, unless the program has exited since.
func (l *Logs) listOngoingErrors(formats *parser.Described) (list []hypotheses.UnknownError) {
	if l.stressRun() != nil { // it stages faults to the end, and its clients show what came of them
		return nil
	}

	for _, in := range l.Inputs {
		// Most errors of a host's log are those of other programs.
		if in.Events == 0 || in.IsPassedOver || l.IsLeftOut(in.Source) || logpath.IsOfHost(in.Source) {
			continue
		}

		errors := l.OngoingErrors(in.Source)
		if errors.Lines == 0 || l.findExit(&in) >= errors.Last {
			continue
		}

		e, since := l.readError(&in, errors.Last, formats), l.readError(&in, errors.Since, formats)
		e.Lines, e.IsOngoing, e.Since, e.SinceAt = errors.Lines, true, since.Last.Position(), since.At
		list = append(list, e)
	}
	return list
}

// readError returns the error in a line of an input, without a count.
func (l *Logs) readError(in *model.Input, line int64, formats *parser.Described) hypotheses.UnknownError {
	last := model.Quote{Source: in.Source, Line: line}
	last.Text = l.Text(last.Position())
	annotateQuotes([]*model.Quote{&last}, []model.Input{*in}, formats)

	// The message alone would not show that its line is a statement or a mapped line.
	text := last.Text
	if l.Masker().IsListed(text) {
		text = l.Mask(text)
	}

	at, message := phrase.DecodeStamp(&last.Time), formats.ReadMessage(text)
	if t := parser.Times([]string{last.Text}, formats)[0]; at == model.NoStamp && in.Last != nil && t > phrase.DecodeStamp(in.Last) {
		at = t // the error follows the last recognised line
	}

	e := hypotheses.UnknownError{ErrorLine: model.ErrorLine{Last: last, Message: message}, At: at}
	if class := errclass.Trouble(message); class != model.TimedOut || errclass.IsAboutNetwork(message) {
		e.Reason = hypotheses.ExplainError(class).Means
	}
	return e
}

// findBugs lists the bugs whose signature is quoted from a log of a version that has them.
// Those that lose data come first.
func (l *Logs) findBugs(quotes []*model.Quote, packs systems.Set) (found []model.KnownBug) {
	for _, q := range quotes {
		for _, version := range l.Versions(q.Source) {
			for _, pack := range packs.Lineage(l.SystemOf(q.Source)) {
				bugs, _ := pack.Bugs() // checked when the pack was loaded
				for _, bug := range bugs {
					fix := bug.FindFix(version)
					if fix != "" && bug.IsShownBy(q.Text) && !slices.ContainsFunc(found, func(b model.KnownBug) bool { return b.Says == bug.Says }) {
						found = append(found, model.KnownBug{Product: pack.Title, Version: string(version), Fixed: string(fix), Says: bug.Says,
							LosesData: bug.LosesData, Source: bug.Source, Shown: *q})
					}
				}
			}
		}
	}

	losing := slices.DeleteFunc(slices.Clone(found), func(b model.KnownBug) bool { return !b.LosesData })
	return append(losing, slices.DeleteFunc(found, func(b model.KnownBug) bool { return b.LosesData })...)
}
