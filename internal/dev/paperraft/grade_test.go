package paperraft

import (
	"strings"
	"testing"
	"time"

	"github.com/raftdiag/raftdiag/model"
)

// plainTruth returns the truth of three nodes that keep their first leader, with faults after healthy traffic.
func plainTruth(matches MatchLogging, faults ...Fault) *Truth {
	c := Config{Nodes: 3, Dialect: Dialect{OwnHeartbeats: true}, Logging: Logging{Matches: matches}, Duration: 12 * time.Second,
		Heartbeat: 100 * time.Millisecond, Election: 500 * time.Millisecond, Latency: time.Millisecond, WriteEvery: time.Second}
	for _, f := range faults {
		f.At = 4 * time.Second
		c.Faults = append(c.Faults, f)
	}
	return Simulate(c).Truth()
}

func answer(state model.AnswerState, points ...string) *model.Report {
	a := &model.Answer{State: state, Scope: model.ClusterScope}
	if len(points) == 1 {
		a.FailurePoint = &points[0]
	} else {
		a.OpenPoints = points
	}
	return &model.Report{Answer: a}
}

func TestGrade(t *testing.T) {
	healthy := plainTruth(Never)
	oneDown := plainTruth(Never, Fault{Effect: Kill, On: OneFollower})
	lost := plainTruth(Never, Fault{Effect: DropOnWire, Types: []Type{Append}})
	ignored := plainTruth(Never, Fault{Effect: IgnoreAcks})
	frozen := plainTruth(Never, Fault{Effect: FreezeCommit})
	frozenWithMatches := plainTruth(OnChange, Fault{Effect: FreezeCommit})

	unsafe := answer(model.Down, H3)
	unsafe.Answer.Unsafe = true

	// withRow returns the right answer on the lost appends, with one row.
	e := lost.entries[0]
	sent := int64(len(e.links[0].attempts))
	withRow := func(point string, mark model.Mark, count int64) *model.Report {
		r := answer(model.Down, H3)
		r.Answer.Episode = new(0)
		r.Answer.Hypotheses = []model.HypothesisRow{{ID: "H", Point: point, Mark: mark, Count: &count}}
		r.Groups = []model.Group{{Episodes: []model.Episode{{Term: new(uint64(e.term)), Index: new(uint64(e.index))}}}}
		return r
	}

	for _, c := range []struct {
		name   string
		truth  *Truth
		report *model.Report
		want   string // right, undecided, or the subject of the false statement
	}{
		{"OK without a fault", healthy, answer(model.Fine), "right"},
		{"UNKNOWN without a fault", healthy, answer(model.Open), "undecided"},
		{"IMPAIRED without a fault", healthy, answer(model.Impaired), "state"},
		{"RECOVERED without a fault", healthy, answer(model.Recovered), "state"},
		{"IMPAIRED with a follower down", oneDown, answer(model.Impaired), "right"},
		{"DOWN while writes commit", oneDown, answer(model.Down, H4), "state"},
		{"a hypothesis that no fault touches", oneDown, answer(model.Impaired, H1), "hypothesis"},

		{"the hypothesis", lost, answer(model.Down, H3), "right"},
		{"no hypothesis", lost, answer(model.Down), "undecided"},
		{"one too many", lost, answer(model.Down, H2, H3), "undecided"},
		{"another", lost, answer(model.Down, H2), "hypothesis"},
		{"two others", lost, answer(model.Down, H4, H5), "hypothesis"},
		{"OK in a stall", lost, answer(model.Fine), "state"},
		{"RECOVERED in a stall", lost, answer(model.Recovered), "state"},
		{"UNSAFE", lost, unsafe, "state"},

		{"ignored acknowledgements, left open", ignored, answer(model.Down, H4, H5), "right"},
		{"ignored acknowledgements as H4", ignored, answer(model.Down, H4), "right"},
		{"ignored acknowledgements as H5", ignored, answer(model.Down, H5), "hypothesis"},
		{"a stuck commit, left open", frozen, answer(model.Down, H4, H5), "right"},
		{"a stuck commit as H4", frozen, answer(model.Down, H4), "hypothesis"},
		{"left open despite match indexes", frozenWithMatches, answer(model.Down, H4, H5), "undecided"},

		{"the appends to one follower", lost, withRow(H1, model.MarkShown, sent), "right"},
		{"the appends to both", lost, withRow(H1, model.MarkShown, 2*sent), "right"},
		{"too few appends", lost, withRow(H1, model.MarkShown, sent/2), "count"},
		{"no append arrived", lost, withRow(H3, model.MarkBroken, 0), "right"},
		{"some appends arrived", lost, withRow(H3, model.MarkBroken, 5), "count"},
		{"too many voters", lost, withRow(H4, model.MarkNotReached, 2), "count"},
		{"responses shown", lost, withRow(H2, model.MarkShown, 0), "mark"},
	} {
		g := c.truth.Grade(c.report)
		got := "undecided"
		if g.IsRight {
			got = "right"
		} else if g.False != nil {
			got, _, _ = strings.Cut(g.False[0], ":")
		}

		if got != c.want {
			t.Errorf("%s: got %+v, want %s", c.name, g, c.want)
		}
	}
}
