package screen

import (
	"fmt"
	"strings"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/text/phrase"
)

// The notes on a run of raftdiag stress.
const (
	StepNote         NoteKind = "Step"
	ClientOutputNote NoteKind = "Client"
	RepeatNote       NoteKind = "Repeat" // a command, which must not be wrapped
)

// mostClientOutput keeps the output of a client within two rows.
const mostClientOutput = 140

// stressNotes returns the step that failed, what its clients saw, and the command that repeats it.
func (b *builder) stressNotes() (notes []Note) {
	run := b.group.Stress
	if run == nil {
		return nil
	}
	add := func(kind NoteKind, text string) {
		notes = append(notes, Note{Kind: kind, Text: text, IsOfStress: true})
	}

	if run.Step != "" {
		add(StepNote, b.describeStep(run))
		for line := range strings.Lines(run.Output) {
			add(ClientOutputNote, fmt.Sprintf("%.*s", mostClientOutput, strings.TrimSpace(line)))
		}
	}
	if run.Repeat != "" {
		add(RepeatNote, run.Repeat)
	}

	if b.group.Audit == nil {
		add(HintNote, `to audit the run and name a bug, log the statements of "raftdiag explain logging".`)
	}
	return notes
}

func (b *builder) describeStep(run *raftdiag.StressRun) string {
	text := run.Step
	if run.Staged != "" {
		text += " (" + run.Staged + ")"
	}

	// A breach is the answer itself, and no client has seen it.
	saw := run.Summary
	if saw == "" || saw == b.answer.Headline || run.Outcome == raftdiag.StressBreach {
		saw = fmt.Sprintf("Clients saw %s succeed in this run.", phrase.CountOf(run.Acknowledged, "write"))
	}
	return text + ". " + saw
}
