package timeline

import (
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag"
)

// Hints are stored separately from Speaker.Seen so that they do not affect the reconstructed history.

// addHint records a hint, or the error of a harmless line. It keeps one sighting per sign and error class: the first line,
// with a count and the last timestamp.
func (sp *Speaker) addHint(e *raftdiag.Event) {
	y := e.Symptom
	i := slices.IndexFunc(sp.Hints, func(s Sighting) bool { return s.Symptom.Sign == y.Sign && s.Symptom.Trouble == y.Trouble })
	if i >= 0 {
		s := &sp.Hints[i]
		s.Until, s.LastPos, s.Times = max(s.Until, e.Time), e.Pos, s.Times+1
		return
	}
	kept := *e
	kept.Text, kept.Group = strings.Clone(e.Text), ""
	sp.Hints = append(sp.Hints, Sighting{Event: kept, Until: e.Time, LastPos: e.Pos, Times: 1})
}

// hintSpeaker returns a copy of sp with its hints as its sightings, or nil if it has none.
func (sp *Speaker) hintSpeaker() *Speaker {
	only := *sp
	only.Seen = slices.DeleteFunc(slices.Clone(sp.Hints), func(s Sighting) bool { return s.Symptom.What != raftdiag.Hint })
	if only.Hints = nil; len(only.Seen) == 0 {
		return nil
	}
	return &only
}

// HintSpeakers returns the processes that logged only hints. Seen holds those hints.
func (t *Timelines) HintSpeakers() []*Speaker { return t.hinting }
