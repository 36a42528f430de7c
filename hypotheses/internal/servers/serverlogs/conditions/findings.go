package conditions

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// newFindings returns the cause, which may be nil, and the constructor of the symptom: see [End]. It is the only place that makes them.
func (v *view) newFindings(g *model.Group, s symptom, c candidate, ofCause, ofSymptom []line) (*model.CauseFinding,
	func(episode *int, point string) *model.StateFinding) {
	causeSteps, steps := v.chooseSteps(s, c, addLines(ofCause, ofSymptom...))
	cause := &model.CauseFinding{Certainty: v.findCertainty(c, s.isPast), Steps: causeSteps,
		Finding: model.Finding{Basis: v.findBasis(c, s.isPast), Nodes: []string{}, Lines: listQuotes(ofCause)}}

	switch {
	case v.mayName(c, s.isPast):
		cause.Rule, cause.Summary, cause.Possible = c.name, endSentence(c.says), c.possible
		if v.IsTested() || c.name != causes.QuorumLost { // the node that reports a lost quorum is not the one to repair
			cause.Nodes = v.nameSuspects(c)
		}

	case c.name == "" || c.name == causes.QuorumLost && s.isPast:
		cause.Summary = endSentence(c.says)

	case c.source != nil && v.isObservation(c.source): // without its name, it only repeats its lines
		cause.Summary, cause.Basis, cause.Certainty = endSentence(c.says), model.ObservedBasis, model.Likely

	default: // nothing but its lines is left
		cause.Certainty, cause.Steps = model.Likely, nil
		if s.isPast {
			steps = nil
		} else if len(steps) == 0 {
			steps = []model.AnswerStep{{Says: v.States["check-members"]}}
		}
	}

	if s.isPast {
		cause.Summary = v.sayPastCause(g, cause.Rule, cause.Nodes, s)
	}

	// A candidate with neither a name nor a sentence states nothing, so what it has belongs to the symptom.
	certainty := model.Proven
	if cause.Rule == "" && cause.Summary == "" {
		certainty, ofSymptom, steps = cause.Certainty, addLines(ofCause, ofSymptom...), slices.Concat(cause.Steps, steps)
		cause = nil
	}

	return cause, func(episode *int, point string) *model.StateFinding {
		found := &model.StateFinding{State: s.state, Scope: s.scope, Certainty: certainty, Point: point, Episode: episode, Claim: s.claim,
			Finding: model.Finding{Basis: s.basis, Nodes: listMemberNames(s.nodes), Summary: endSentence(s.says),
				Lines: listQuotes(ofSymptom)},
			Since: v.formatSince(s), Steps: steps, Harmless: s.harmless}
		if s.recovery != nil {
			found.Until = v.FormatStamp(s.recovery.At)
		}
		return found
	}
}

// formatSince returns when a symptom began, or nil if no line prints that.
func (v *view) formatSince(s symptom) *string {
	if s.since == model.NoStamp || s.isUndated {
		return nil
	}
	return v.FormatStamp(s.since)
}

// nameSuspects returns the names of the members that have a cause. A log that mixes several nodes is none.
func (v *view) nameSuspects(c candidate) []string {
	return listMemberNames(generic.Filter(c.suspects, func(m *history.Member) bool { return m != v.Interleaved }))
}

// sayPastCause returns the sentence for the cause of an incident that has ended. Only a cause with a name has one in the past tense.
func (v *view) sayPastCause(g *model.Group, name string, suspects []string, s symptom) string {
	switch {
	case name == "":
		return ""
	case name == causes.NodeDown && v.isFirstStartAfter(suspects, s):
		return phrase.Subject(suspects) + " had not been started yet."
	case len(suspects) == 0:
		return answer.SayPastCause(g, name, listMemberNames(s.nodes))
	}
	return answer.SayPastCause(g, name, suspects)
}

// isFirstStartAfter reports whether names is a single member whose log begins after a symptom does, with an empty Raft log.
func (v *view) isFirstStartAfter(names []string, s symptom) bool {
	at := model.NoStamp
	if v.formatSince(s) != nil {
		at = s.since
	}

	return len(names) == 1 && slices.ContainsFunc(v.Members, func(m *history.Member) bool {
		runs := v.Runs[m.Index]
		if m.Name != names[0] || m.FirstLineAt() <= at || len(runs) == 0 {
			return false
		}

		// If a peer had connected to it or followed it by then, its data was wiped since.
		wasReached := len(history.Between(v.Reached[m.Index], -history.Forever, at)) > 0
		return runs[0].IsFirstStart() && !wasReached
	})
}
