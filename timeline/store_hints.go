package timeline

import (
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/model"
)

// Hints are stored separately from Speaker.Seen so that they do not affect the reconstructed history.

// addHint records a hint, or the error of a harmless line. It keeps one sighting per sign and error class: the first line,
// with a count and the last timestamp.
func (proc *Speaker) addHint(e *model.Event) {
	y := e.Symptom
	i := slices.IndexFunc(proc.Hints, func(s Sighting) bool { return s.Symptom.Sign == y.Sign && s.Symptom.Trouble == y.Trouble })
	if i >= 0 {
		s := &proc.Hints[i]
		s.Until, s.LastPos, s.Times = max(s.Until, e.Time), e.Pos, s.Times+1
		return
	}
	kept := *e
	kept.Text, kept.Group = strings.Clone(e.Text), ""
	proc.Hints = append(proc.Hints, Sighting{Event: kept, Until: e.Time, LastPos: e.Pos, Times: 1})
}

// hintsOnly returns a copy of sp with its hints as its sightings, or nil if it has none.
func (proc *Speaker) hintsOnly() *Speaker {
	only := *proc
	only.Seen = slices.DeleteFunc(slices.Clone(proc.Hints), func(s Sighting) bool { return s.Symptom.What != model.Hint })
	only.Hints = nil
	if len(only.Seen) == 0 {
		return nil
	}
	return &only
}

// HintSpeakers returns the processes that logged only hints. Seen holds those hints.
func (t *Timelines) HintSpeakers() []*Speaker { return t.hintProcesses }
