package hypotheses

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/serverlogs/history"
	"github.com/raftdiag/raftdiag/internal/answer"
	"github.com/raftdiag/raftdiag/internal/phrase"
	"github.com/raftdiag/raftdiag/internal/verify"
)

// A verifier checks answers against the lines of their clusters. It lists the lines of a cluster once.
type verifier struct {
	histories history.Histories
	lines     map[*history.History][]verify.Line
}

// verify weakens the answer of a group where the events do not support it. An answer that is
// worded later, from the episodes, is verified then.
func (v *verifier) verify(g *raftdiag.Group) {
	h, name := v.histories.FindCluster(g.Group)
	if g.Answer == nil || h == nil {
		return
	}
	if v.lines[h] == nil {
		v.lines = map[*history.History][]verify.Line{h: listLines(h.Evidence)}
	}
	events := &verify.Events{Lines: v.lines[h], Timeout: h.Timeouts(1), IsOrdered: h.IsAligned, Group: name}
	answer.Verify(verify.Input{Answer: g.Answer, Group: g, Events: events})
	if a := g.Answer; a.Since != nil {
		a.IsStartUnknown = !h.ShowsStateBefore(phrase.DecodeStamp(a.Since))
	}
}

// listLines returns the events with their members and their common times, and nothing that was concluded from them.
func listLines(e *history.Evidence) []verify.Line {
	lines := make([]verify.Line, len(e.Facts))
	for i, f := range e.Facts {
		lines[i] = verify.Line{Event: &f.Event, Sign: f.Sign, From: f.At, To: f.End, Times: f.Times, By: f.By.Name}
		if f.About != nil {
			lines[i].About = f.About.Name
		}
	}
	for _, m := range e.Members { // errors that no rule knows
		for _, sp := range m.Logs {
			for i := range sp.Hints {
				if s := &sp.Hints[i]; s.Symptom.What == raftdiag.Hint && s.Time != raftdiag.NoStamp {
					lines = append(lines, verify.Line{Event: &s.Event, Sign: s.Symptom.Sign, From: s.Time, To: s.Until, Times: s.Times, By: m.Name})
				}
			}
		}
	}
	slices.SortStableFunc(lines, func(a, b verify.Line) int { return cmp.Compare(a.From, b.From) })
	return lines
}
