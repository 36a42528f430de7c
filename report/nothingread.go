package report

import (
	"fmt"
	"slices"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report/screen"
)

const (
	nothingReadHeadline = "No line of these inputs was recognised."
	nothingReadStep     = "Pass the logs of the cluster's nodes, at level info or more verbose. " +
		"For your own program, add tracing."
	stoppedStep = "If these are the logs of a Raft program, say what their lines mean in a mapping."
)

// listedInputs is how many inputs the screen lists, with the row that counts the rest.
const listedInputs = 5

// NothingRead returns the label and the headline of a report without an answer.
func NothingRead(r *model.Report) (label, headline string) {
	if program := findProgramWithoutRaft(r.Inputs); program != nil {
		return "NO RAFT", program.Says
	}
	return "NOTHING READ", nothingReadHeadline
}

// findProgramWithoutRaft returns the program that wrote all inputs, if it is known to run no Raft, or else nil.
func findProgramWithoutRaft(inputs []model.Input) *model.WithoutRaft {
	i := slices.IndexFunc(inputs, func(in model.Input) bool { return in.WithoutRaft != nil })
	if i < 0 || !isOfOneProgram(inputs, inputs[i].WithoutRaft) {
		return nil
	}
	return inputs[i].WithoutRaft
}

// nothingRead is the screen for inputs in which no line was recognised.
func (p *page) nothingRead(r *model.Report) {
	label, headline := NothingRead(r)
	if program := findProgramWithoutRaft(r.Inputs); program != nil {
		p.wrapToWidth([]span{styled(warnStrong, label), styled(normal, "  ")}, p.measure, 0, styled(strong, headline))
		p.blank()
		p.writeLabelled("Next step:", program.Hint)
		return
	}

	f := &fitter{page: p}
	f.add(headSection, func(p *page) {
		p.wrapToWidth([]span{styled(badStrong, label), styled(normal, "  ")}, p.measure, 2, styled(strong, headline))
	})

	inputs := f.add(tableSection, nil)
	f.offer(rankTable, inputs, func(p *page) { p.listUnread(r.Inputs, 2) })
	f.offer(rankRest, inputs, func(p *page) { p.listUnread(r.Inputs, listedInputs) })

	step, run := nothingReadStep, []string{"raftdiag explain logging"}
	if last := chooseLastError(r.Inputs); last != nil {
		f.addLastError(last, screen.SharedDir(r.Inputs))
		if last.Step != "" {
			step, run = last.Step, last.Run
		}
	} else if len(r.Inputs) == 1 && r.Inputs[0].LastText != nil {
		x := screen.Quote(*r.Inputs[0].LastText, "")
		f.offer(rankFirstEvidence, f.add(evidenceSection, nil), func(p *page) {
			p.line(styled(strong, "Last line"))
			p.evidence(x, p.positionColumn([]screen.Evidence{x}), 3)
		})
	}

	hasStopped := r.Stopped != nil && len(r.Stopped.Lines) > 0
	if hasStopped {
		f.addStopped(r)
	}
	if hasStopped && step == nothingReadStep {
		step, run = stoppedStep, r.Stopped.Run
	}

	if len(r.Notes) > 0 {
		f.offer(rankWarning, f.add(noteSection, nil), func(p *page) { p.writeLabelled("Note:", r.Notes[0]) })
	}

	f.add(nextSection, func(p *page) {
		p.writeLabelled("Next step:", step)
		p.commands(run, 2)
	})
	f.add(moreSection, func(p *page) {
		p.line(styled(strong, "More: "), styled(normal, "raftdiag formats FILE"))
		p.line(styled(normal, "      raftdiag formats learn --mapping FILE > mapping.yaml"))
	})

	p.b.WriteString(f.fit(screenRows))
}

// addStopped adds the kinds of line that stop before the logs end, as many as fit.
func (f *fitter) addStopped(r *model.Report) {
	var list []screen.Evidence
	for _, q := range r.Stopped.Lines {
		list = append(list, screen.Quote(q, screen.SharedDir(r.Inputs)))
	}

	draw := func(list []screen.Evidence) func(*page) {
		return func(p *page) {
			p.line(styled(strong, "Kinds of line that stopped"))
			for _, x := range list {
				p.evidence(x, p.positionColumn(list), 2)
			}
		}
	}
	f.offer(rankWholeEvidence, f.add(evidenceSection, draw(list[:1])), draw(list))
}

// listUnread says for each input why it has no events, in at most limit entries.
func (p *page) listUnread(inputs []model.Input, limit int) {
	for i, in := range inputs {
		if i == limit-1 && len(inputs) > limit {
			p.line(styledf(faint, "  and %s more", phrase.Count(len(inputs)-i)))
			break
		}

		why := fmt.Sprintf("%s: %s", in.Source, countOf(in.Lines, "line"))
		if in.Error != nil {
			why = *in.Error
		}
		p.wrapToWidth([]span{styled(normal, "  ")}, p.measure, 2, styled(normal, why))
	}
}

// chooseLastError returns the first of the inputs' last errors that can be explained, or else the first, or nil.
func chooseLastError(inputs []model.Input) (first *model.LastError) {
	for _, in := range inputs {
		if e := in.LastError; e != nil && (first == nil || first.Means == "" && e.Means != "") {
			first = e
		}
	}
	return first
}

// addLastError adds the error of an input, as much of it as fits, and what it means.
func (f *fitter) addLastError(e *model.LastError, dir string) {
	x := screen.QuoteError(*e, dir)
	draw := func(rows int) func(*page) {
		return func(p *page) {
			p.line(styled(strong, "Last error"))
			p.evidence(x, p.positionColumn([]screen.Evidence{x}), rows)
		}
	}

	part := f.add(evidenceSection, draw(3))
	f.offer(rankWholeEvidence, part, draw(6))
	f.offer(rankWholeErrors, part, draw(0))

	if e.Means != "" {
		f.offer(rankCause, f.add(noteSection, nil), func(p *page) { p.note(screen.Note{Kind: screen.MeaningNote, Text: e.Means}) })
	}
}

// isOfOneProgram reports whether the inputs show only that program: none is empty, unreadable, about Raft or from another
// one.
func isOfOneProgram(inputs []model.Input, program *model.WithoutRaft) bool {
	return !slices.ContainsFunc(inputs, func(in model.Input) bool {
		if in.WithoutRaft != nil {
			return *in.WithoutRaft != *program
		}
		return in.Lines == 0 || in.Missed > 0
	})
}
