package decision

import (
	"slices"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/hypotheses/internal/decision/verify"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/internal/dev/facts"
	"github.com/raftdiag/raftdiag/model"
)

// stallWith returns the answer for a stuck entry with one cause. Only a program's stall has messages.
func stallWith(c model.Cause, system model.System) *model.Answer {
	c.Nodes, c.Evidence = []string{"2"}, []model.Quote{{Source: "log", Line: 1}}
	g := model.Group{Verdict: model.Fault, IsInstrumented: !answer.IsProduct(system),
		Episodes: []model.Episode{{FailurePoint: new("no-leader"), Impact: model.Blocked, Start: early, Causes: []model.Cause{c}}}}

	r := &model.Report{Verdict: &g.Verdict, System: system, Groups: []model.Group{g}}
	New(r).Fill()
	return r.Answer
}

// Every inference about a program reads as an observation, in the words of any library. Two are only made from errors.
func TestInferencesBecomeObservations(t *testing.T) {
	for _, row := range causes.Rows {
		isFromErrors := row.Name == "connection-refused" || row.Name == "overloaded"
		isNeverFirst := row.Name == "wrong-state"
		if !causes.Has(row.Name, causes.IsInferred|causes.RestsOnSilence) || isFromErrors || isNeverFirst {
			continue
		}

		for _, library := range []model.System{model.UnknownSystem, model.RaftRs, model.HashicorpRaft} {
			a := stallWith(model.Cause{Name: row.Name}, library)
			text := a.Because + answer.SayPossibleCauses(a) + a.Steps[0].Says

			isOffered := a.Certainty == model.Possible && a.CauseKind == model.InferredCause && len(a.PossibleCauses) > 1
			if !isOffered || len(a.Withdrawn) > 0 || strings.ContainsAny(text, "{}[]|") {
				t.Errorf("%s on %q: %+v", row.Name, library, *a)
			}
			if a.State != model.Down || *a.FailurePoint != "no-leader" || *a.Cause != row.Name {
				t.Errorf("%s on %q changes the finding: %+v", row.Name, library, *a)
			}
		}
	}
}

func TestCauseByOrigin(t *testing.T) {
	for _, c := range []struct {
		system model.System
		kind   model.CauseKind
		want   []string // the cause and its certainty; nil if it is withheld
	}{
		{"etcd", "", []string{"partition", "likely"}},
		{"tikv", "", nil},
		{model.RaftRs, "", []string{"partition", "possible"}},
		{model.RaftRs, model.StatedCause, []string{"partition", "likely"}},
	} {
		a := stallWith(model.Cause{Name: "partition", Kind: c.kind}, c.system)

		var got []string
		if a.Cause != nil {
			got = []string{*a.Cause, string(a.Certainty)}
		}
		if !slices.Equal(got, c.want) || len(a.Withdrawn) > 0 {
			t.Errorf("%s, kind %q: %+v", c.system, c.kind, *a)
		}
	}
}

// A stuck entry of a program gets the observation of its hypothesis, unless its episode has a cause to offer.
func TestObservationWithoutCause(t *testing.T) {
	followers := []model.Place{{Node: "2", Gate: "answered"}}
	for name, c := range map[string]struct {
		system     model.System
		episode    model.Episode
		isObserved bool
	}{
		"program":      {episode: model.Episode{Followers: followers}, isObserved: true},
		"server":       {system: model.Etcd, episode: model.Episode{Followers: followers}},
		"no entry":     {},
		"with a cause": {episode: model.Episode{Followers: followers, Causes: []model.Cause{{Name: "partition"}}}},
	} {
		c.episode.FailurePoint = new("no-response")
		a := &model.Answer{State: model.Down, FailurePoint: c.episode.FailurePoint, Episode: new(0)}
		g := &model.Group{Episodes: []model.Episode{c.episode}, IsInstrumented: c.system == ""}
		a = flatten(g, chooseCause(verify.Input{Findings: *facts.FindingsOf(a), Group: g, System: c.system}))

		if isObserved := len(a.PossibleCauses) > 0; isObserved != c.isObserved {
			t.Errorf("%s: %+v", name, *a)
		}
	}
}
