package journal

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/internal/base/text/shell"
)

const (
	repeatStart = "raftdiag stress "

	// PlainStart is the step that precedes a list of which none starts the cluster.
	PlainStart = "start"

	// PowerLossStep is the step that undoes unsynced writes.
	PowerLossStep = "power-loss"

	// MostRepeats is the highest count of a step. It catches a mistyped one: a thousand steps take about an hour.
	MostRepeats = 1000

	// mostListed is more than the steps of a default run. A random list may be longer than the screen.
	mostListed = 20
)

// ListSteps returns the items of --steps for each step that the run began. A failure may need any of them.
func (j *Journal) ListSteps() (items []string) {
	names := slices.Clone(j.Run.Passed)
	if j.Run.Step != "" {
		names = append(names, j.Run.Step)
	}
	if len(names) > 1 && names[0] == PlainStart {
		names = names[1:]
	}

	for len(names) > 0 {
		count := 1
		for count < min(len(names), MostRepeats) && names[count] == names[0] {
			count++
		}

		item := names[0]
		if count > 1 {
			item = fmt.Sprintf("%s:%d", item, count)
		}
		items, names = append(items, item), names[count:]
	}
	return items
}

// formatRepeats returns the command that repeats the run, with the user's commands and with a reference to the journal.
func (j *Journal) formatRepeats() (whole, short string) {
	steps := []string{"--steps", strings.Join(j.ListSteps(), ",")}
	whole = repeatStart + shell.Join(slices.Concat(j.Origin.Arguments, steps))
	short = repeatStart + "--from " + shell.Files(filepath.Dir(j.path)) + " " + shell.Join(steps)

	// Without --steps, --from takes the same list from the journal.
	if len(j.ListSteps()) > mostListed {
		short = repeatStart + "--from " + shell.Files(filepath.Dir(j.path))
	}
	return whole, short
}

// SplitRepeat returns the words of a text, if that is the Repeat of a run.
func SplitRepeat(text string) (words []string, ok bool) {
	if !strings.HasPrefix(text, repeatStart) || !strings.Contains(text, " --steps ") {
		return nil, false
	}
	return shell.Split(text)
}
