package timeline

import (
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag"
)

// Hints stand apart from what a speaker was seen to do, so they change no history.

// addHint keeps a hint, or the error of a harmless line, as one sighting for each sign and class of
// error: its first line, with the number of all and the stamp of the last.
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

// hintSpeaker returns a speaker whose sightings are the hints of sp, or nil if it has none.
func (sp *Speaker) hintSpeaker() *Speaker {
	only := *sp
	only.Seen = slices.DeleteFunc(slices.Clone(sp.Hints), func(s Sighting) bool { return s.Symptom.What != raftdiag.Hint })
	if only.Hints = nil; len(only.Seen) == 0 {
		return nil
	}
	return &only
}

// HintSpeakers are the processes of which nothing but hints is known, with these as their sightings.
func (t *Timelines) HintSpeakers() []*Speaker { return t.hinting }
