package answer

import (
	"cmp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// A Headline is the state and the sentence of a symptom.
type Headline struct {
	State  model.AnswerState
	Says   string
	Clause string // if Says begins with the name of a hypothesis, the text after that name

	// Incident is set if the symptom stands for all episodes of that incident, and so has its times.
	Incident *model.Incident
}

// titled returns the headline that begins with the name of a hypothesis.
func titled(title, clause string) Headline {
	return Headline{Says: title + ": " + clause, Clause: clause}
}

// TitleOf returns the number and the name of a hypothesis, as a headline begins with them: H3 no delivery. It is empty for a
// failure point that has no number.
func TitleOf(point string) string {
	if id := causes.Get(point).ID; id != "" {
		return id + " " + strings.ReplaceAll(point, "-", " ")
	}
	return ""
}

// under returns h with the hypotheses that are open, in place of the one that it names.
func (h Headline) under(points []string) Headline {
	return titled(NamePoints(points, "or"), cmp.Or(h.Clause, Uncapitalize(h.Says, nil))).in(h.State)
}

func (h Headline) in(state model.AnswerState) Headline {
	return Headline{State: state, Says: h.Says, Clause: h.Clause}
}

// and returns h with a further sentence.
func (h Headline) and(sentence string) Headline {
	if h.Clause == "" {
		return Headline{State: h.State, Says: h.Says + " " + sentence}
	}
	return Headline{State: h.State, Says: h.Says + " " + sentence, Clause: h.Clause + " " + sentence}
}

// NewSymptom returns a symptom about single nodes, whose state is proven. f has its rule, its basis, its nodes and its lines.
func NewSymptom(h Headline, f model.Finding) *model.StateFinding {
	return &model.StateFinding{State: h.State, Clause: h.Clause, Scope: model.NodeScope, Certainty: model.Proven,
		Finding: model.Finding{Rule: f.Rule, Basis: f.Basis, Nodes: f.Nodes, Summary: h.Says, Lines: f.Lines}}
}

// Undecided returns the symptom of logs that do not show the state. why is its sentence.
func Undecided(why string, steps ...model.AnswerStep) *model.StateFinding {
	symptom := NewSymptom(Headline{State: model.Open, Says: why}, model.Finding{Basis: model.InferredBasis})
	symptom.Steps = steps
	return symptom
}

// HeadlineOfGroup returns the present state of a group whose answer is about an episode.
func (s *Source) HeadlineOfGroup(g *model.Group, e *model.Episode) Headline {
	h := s.HeadlineAfter(g, e).in(s.StateOfGroup(g))
	if remaining := s.FindRemainingFault(g, e); remaining != nil {
		return h.and(s.HeadlineOf(g, remaining))
	}

	// A broken rule has the message of the crash already, or adds to the headline.
	crash, d := findCrash(g), deref(e.Explanation).Deviation
	isOnlyCrash := crash.isAllOf(e) && e.FailurePoint == nil && e.IsOngoing()
	if isOnlyCrash && !crash.isExplainedBy(d) && deref(d).Rule != waitsForAll {
		return Headline{State: h.State, Says: crash.says}
	}
	return h
}

// HeadlineAfter returns the symptom of an episode with what is left of it, and the state in which it leaves its group.
func (s *Source) HeadlineAfter(g *model.Group, e *model.Episode) Headline {
	h := s.sayEpisode(g, e).in(s.StateOf(g, e))
	if out := s.listAbsent(g, e); len(out) > 0 {
		h = h.and(Say("not-back", About(g, out)))
	} else if behind := nodesBehind(g, e); len(behind) > 0 && s.showsSuccess(g, e) {
		h = h.and(Say("behind", About(g, behind)))
	}

	// That rule does not explain why a member is absent, but why the others have suffered from it.
	if deref(deref(e.Explanation).Deviation).Rule == waitsForAll && e.Impact == model.NoImpact {
		h = h.and(Say("delayed-others", phrase.Values{}))
	}
	return h
}

// waitsForAll names the rule that a node breaks if it waits for more than a majority.
const waitsForAll = "waits-for-all"

// HeadlineDuring returns the symptom of an episode, and the state while it lasted.
func (s *Source) HeadlineDuring(g *model.Group, e *model.Episode) Headline {
	return s.sayEpisode(g, e).in(stateDuring(g, e))
}

// HeadlineOf returns the sentence for the symptom of an episode.
func (s *Source) HeadlineOf(g *model.Group, e *model.Episode) string { return s.sayEpisode(g, e).Says }

// FindRemainingFault returns an episode that goes on after e has ended, or nil. e may be nil.
func (s *Source) FindRemainingFault(g *model.Group, e *model.Episode) *model.Episode {
	i := slices.IndexFunc(g.Episodes, func(e model.Episode) bool { return HasBeginning(&e) && e.IsOngoing() })
	if i < 0 || e == nil || s.StateOf(g, e) != model.Recovered {
		return nil
	}
	return &g.Episodes[i]
}

// HeadlineOfDeviation returns the sentence of a broken rule with a state. Lost messages have their hypothesis before it.
func HeadlineOfDeviation(d *model.Deviation, state model.AnswerState) Headline {
	if d.Loss != nil {
		return titled(TitleOf(d.Loss.Point), d.Summary).in(state)
	}
	return Headline{State: state, Says: d.Summary}
}
