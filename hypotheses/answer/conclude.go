package answer

import (
	"fmt"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// A Topic is the kind of thing that an answer is about.
type Topic int

// The topics, with the fields of [Subject] that each needs.
const (
	// WholeGroup is the present state of a group: Logs, and the Deviation, Violation or Episode that leads, or else Says.
	WholeGroup Topic = iota

	// These are one finding, whatever else the group has: Logs, and Violation or Episode.
	OneFinding
	DuringEpisode
	AfterEpisode

	// Listed is an incident as its group lists it: Incident.
	Listed

	// These are facts from outside the accounts.
	Journal    // of a stress run
	Panic      // that ended a test: Says
	BrokenRule // of the paper or of a library's contract, in a trace: Logs, Deviation
	Stacks     // a hang or a data race in a test's output: Deviation
	LongWait   // an obligation that a trace leaves open: Says

	// These say less than was found, since the lines do not support more.
	Undecided         // Says
	Unrecovered       // a member has not returned, or the verdict allows no outage: Says
	UnreachableVoters // they leave no quorum, and may not be down
	OpenPoints        // the answer names several hypotheses: Says, which is appended
)

// A Subject is what an answer is about.
type Subject struct {
	Topic     Topic
	Logs      *Source
	Violation *model.Violation
	Episode   *model.Episode
	Incident  *model.Incident
	Deviation *model.Deviation
	Says      string
}

// Conclude sets the state and the headline of an answer about g. Nothing else does, except for the judges of servers' own logs.
func Conclude(a *model.Answer, g *model.Group, about Subject) {
	state, headline := model.Open, about.Says

	switch about.Topic {
	case WholeGroup:
		state, headline = about.Logs.StateOfGroup(g), about.sayOfGroup(g)
	case OneFinding:
		state, headline = about.stateOfFinding(g), about.sayFinding(g)
	case DuringEpisode:
		state, headline = stateDuring(g, about.Episode), about.Logs.HeadlineOf(g, about.Episode)
	case AfterEpisode:
		state, headline = model.Recovered, about.Logs.HeadlineOf(g, about.Episode)
	case Listed:
		state, headline = about.Incident.State, about.Incident.Headline
	case Journal:
		state, headline = stateOfRun(g.Stress), SayStress(g.Stress)
	case Panic:
		state = stateAfterPanic(g)
	case BrokenRule:
		state, headline = about.stateOfBrokenRule(g), about.sayFinding(g)
	case Stacks:
		state, headline = stateOfDeviation(about.Deviation), about.Deviation.Summary
	case LongWait:
		state = stateOfWait(g)
	case Unrecovered:
		state = model.Impaired
	case UnreachableVoters:
		state, headline = a.State, Say("plain/no-quorum", phrase.Values{})
	case OpenPoints:
		state, headline = a.State, leadWithPoints(a.Headline+about.Says, a.OpenPoints)
	}

	a.State, a.Headline = state, spell(headline, g)
}

// sayOfGroup returns the headline for the present state of a group.
func (about Subject) sayOfGroup(g *model.Group) string {
	if about.IsBelowJournal(g) {
		return g.Stress.Summary
	}

	headline := about.sayFinding(g)
	if remaining := about.FindRemainingFault(g); remaining != nil {
		return headline + " " + about.Logs.HeadlineOf(g, remaining)
	}
	if crash := findCrash(g); headline == crash.brief && !crash.isExplainedBy(deref(deref(about.Episode).Explanation).Deviation) {
		return crash.whole
	}
	return headline
}

// IsBelowJournal reports whether the clients of a stress run have seen worse than the subject's finding, which then only explains that.
func (about Subject) IsBelowJournal(g *model.Group) bool {
	if deref(about.Violation).Unsafe {
		return false
	}

	isOutage := about.Episode != nil && OngoingStateOf(g, about.Episode) == model.Down
	outcome := deref(g.Stress).Outcome
	return outcome == model.StressLost || outcome == model.StressNoWrites && !isOutage
}

// FindRemainingFault returns an episode that goes on after the subject's has ended, or nil.
func (about Subject) FindRemainingFault(g *model.Group) *model.Episode {
	i := slices.IndexFunc(g.Episodes, func(e model.Episode) bool { return HasBeginning(&e) && e.IsOngoing() })
	if i < 0 || about.Episode == nil || about.Logs.StateOf(g, about.Episode) != model.Recovered {
		return nil
	}
	return &g.Episodes[i]
}

// sayFinding returns the symptom of an episode, or else the sentence of a broken rule or an impossible state.
func (about Subject) sayFinding(g *model.Group) string {
	switch d, v := about.Deviation, about.Violation; {
	case about.Episode != nil:
		return about.Logs.sayEpisode(g, about.Episode)
	case d != nil && d.Loss != nil:
		return fmt.Sprintf("%s %s: %s", causes.Get(d.Loss.Point).ID, strings.ReplaceAll(d.Loss.Point, "-", " "), d.Summary)
	case d != nil:
		return d.Summary
	case v != nil && v.Mistake != "":
		return ToSentence(v.Summary)
	case v != nil:
		return SayCause(v.Name, v.Title, About(g, v.Nodes))
	}
	return about.Says
}

// sayEpisode returns the symptom of an episode, and what is left of it.
func (s *Source) sayEpisode(g *model.Group, e *model.Episode) string {
	headline := s.HeadlineOf(g, e)
	if out := s.listAbsent(g, e); len(out) > 0 {
		headline += " " + Say("not-back", About(g, out))
	} else if behind := nodesBehind(g, e); len(behind) > 0 && s.showsSuccess(g, e) {
		headline += " " + Say("behind", About(g, behind))
	}

	// That rule does not explain why a member is absent, but why the others have suffered from it.
	if deref(deref(e.Explanation).Deviation).Rule == waitsForAll && e.Impact == model.NoImpact {
		headline += " " + Say("delayed-others", phrase.Values{})
	}
	return headline
}
