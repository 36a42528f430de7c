package diagnose

import (
	"slices"
	"time"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses"
	"github.com/raftdiag/raftdiag/internal/answer"
	"github.com/raftdiag/raftdiag/parser"
	"github.com/raftdiag/raftdiag/systems"
)

// annotate adds to the report's answer what the packs know of single lines: the note on its
// proof, the last error without a rule, and documented bugs. quotes are all that the report has.
func (l *Logs) annotate(r *raftdiag.Report, quotes []*raftdiag.Quote, formats *parser.Described) {
	if r.Answer == nil {
		return
	}
	a := *r.Answer
	if len(a.Proof) > 0 && a.State != raftdiag.Fine {
		if reading, ok := formats.ReadLine(a.Proof[0].Text); ok && reading.Rule != nil {
			a.Means = reading.Rule.Note
		}
	}
	if a.UnknownError = l.findUnknownError(r.Inputs, formats); a.UnknownError != nil {
		quotes = append(quotes, &a.UnknownError.Last)
	}
	a.Bugs = l.findBugs(quotes, formats.Packs())
	if len(a.Bugs) > 0 && a.Bugs[0].LosesData {
		answer.PutCopyFirst(&a)
	}
	r.Answer = &a
}

// oldestError is how long before the end of its log an error without a rule is still shown.
const oldestError = 24 * time.Hour

// findUnknownError returns the last error without a rule, or nil. Of several logs it takes
// the first in which that error has a known reason.
func (l *Logs) findUnknownError(inputs []raftdiag.Input, formats *parser.Described) *raftdiag.ErrorLine {
	var found *raftdiag.ErrorLine
	for _, in := range inputs {
		errors := l.UnknownErrors(in.Source)
		if errors.Lines == 0 || in.IsPassedOver {
			continue
		}
		last := raftdiag.Quote{Source: in.Source, Line: errors.Last}
		last.Text = l.Text(last.Position())
		place([]*raftdiag.Quote{&last}, inputs, formats)
		if at := stamp(&last.Time); at != raftdiag.NoStamp && time.Duration(stamp(in.Last)-at) > oldestError {
			continue
		}
		message := formats.ReadMessage(last.Text)
		reason := hypotheses.ExplainError(parser.ClassifyError(message)).Means
		if message != "" && (found == nil || reason != "") {
			found = &raftdiag.ErrorLine{Lines: errors.Lines, Last: last, Message: message, Reason: reason}
		}
		if reason != "" {
			break
		}
	}
	return found
}

// findBugs lists the bugs whose signature is quoted from a log of a version that has them.
// Those that lose data come first.
func (l *Logs) findBugs(quotes []*raftdiag.Quote, packs systems.Set) (found []raftdiag.KnownBug) {
	for _, q := range quotes {
		for _, version := range l.Versions(q.Source) {
			for _, pack := range packs.Lineage(l.SystemOf(q.Source)) {
				bugs, _ := pack.Bugs() // checked when the pack was loaded
				for _, bug := range bugs {
					fix := bug.FindFix(version)
					if fix != "" && bug.IsShownBy(q.Text) && !slices.ContainsFunc(found, func(b raftdiag.KnownBug) bool { return b.Says == bug.Says }) {
						found = append(found, raftdiag.KnownBug{Product: pack.Title, Version: string(version), Fixed: string(fix), Says: bug.Says,
							LosesData: bug.LosesData, Source: bug.Source, Shown: *q})
					}
				}
			}
		}
	}
	losing := slices.DeleteFunc(slices.Clone(found), func(b raftdiag.KnownBug) bool { return !b.LosesData })
	return append(losing, slices.DeleteFunc(found, func(b raftdiag.KnownBug) bool { return b.LosesData })...)
}
