package decision

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/decision/verify"
	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
)

// A Verifier checks findings against the lines of their clusters.
type Verifier struct {
	Histories   history.Histories
	IsHeuristic func(source string) bool // may be nil
	System      model.System
	IsTested    bool // raftdiag has been run against System; the history of a cluster knows better

	cached *history.History // whose lines are listed; the groups of a cluster are adjacent
	lines  []verify.Line
}

// verify returns as much of a group's findings as the evidence supports. data may be nil.
func (v *Verifier) verify(g *model.Group, found model.Findings, data *model.Data) *model.ServerFindings {
	in := verify.Input{Findings: found, Data: data, Group: g, IsHeuristic: v.IsHeuristic, System: v.System, IsUntested: !v.IsTested}
	h, name := v.Histories.FindCluster(g.Group)
	if h != nil {
		if v.cached != h {
			v.cached, v.lines = h, listLines(h.Evidence)
		}
		in.Events = &verify.Events{Lines: v.lines, Timeout: h.Timeouts(1), IsOrdered: h.IsAligned, Group: name}

		// A pack may list the few inferences that its recordings confirm.
		in.IsUntested = !h.IsTested() && !h.MayInfer(found.CauseName())
	}

	verified, withdrawn := chooseSupported(in)
	if verified.State() == model.Open && found.State() != model.Open { // whose data to keep rests on the state
		data = nil
	}

	since := verified.Since()
	isStartUnknown := h != nil && since != nil && !h.ShowsStateBefore(phrase.DecodeStamp(since))
	return &model.ServerFindings{Findings: verified, Withdrawn: withdrawn, IsStartUnknown: isStartUnknown, Data: data}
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
				if s := &sp.Hints[i]; s.Symptom.What == model.Hint && s.Time != model.NoStamp {
					lines = append(lines, verify.Line{Event: &s.Event, Sign: s.Symptom.Sign, From: s.Time, To: s.Until, Times: s.Times, By: m.Name})
				}
			}
		}
	}

	slices.SortStableFunc(lines, func(a, b verify.Line) int { return cmp.Compare(a.From, b.From) })
	return lines
}
