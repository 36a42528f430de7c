package paperraft

import (
	"strings"
	"testing"
	"time"

	"github.com/raftdiag/raftdiag"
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

func answer(state raftdiag.AnswerState, points ...string) *raftdiag.Report {
	a := &raftdiag.Answer{State: state, Scope: raftdiag.ClusterScope}
	if len(points) == 1 {
		a.FailurePoint = &points[0]
	} else {
		a.OpenPoints = points
	}
	return &raftdiag.Report{Answer: a}
}

func TestGrade(t *testing.T) {
	healthy := plainTruth(Never)
	oneDown := plainTruth(Never, Fault{Effect: Kill, On: OneFollower})
	lost := plainTruth(Never, Fault{Effect: DropOnWire, Types: []Type{Append}})
	ignored := plainTruth(Never, Fault{Effect: IgnoreAcks})
	frozen := plainTruth(Never, Fault{Effect: FreezeCommit})
	frozenWithMatches := plainTruth(OnChange, Fault{Effect: FreezeCommit})

	unsafe := answer(raftdiag.Down, H3)
	unsafe.Answer.Unsafe = true

	// withRow returns the right answer on the lost appends, with one row.
	e := lost.entries[0]
	sent := int64(len(e.links[0].attempts))
	withRow := func(point string, mark raftdiag.Mark, count int64) *raftdiag.Report {
		r := answer(raftdiag.Down, H3)
		r.Answer.Episode = new(0)
		r.Answer.Hypotheses = []raftdiag.HypothesisRow{{ID: "H", Point: point, Mark: mark, Count: &count}}
		r.Groups = []raftdiag.Group{{Episodes: []raftdiag.Episode{{Term: new(uint64(e.term)), Index: new(uint64(e.index))}}}}
		return r
	}

	for _, c := range []struct {
		name   string
		truth  *Truth
		report *raftdiag.Report
		want   string // right, undecided, or the subject of the false statement
	}{
		{"OK without a fault", healthy, answer(raftdiag.Fine), "right"},
		{"UNKNOWN without a fault", healthy, answer(raftdiag.Open), "undecided"},
		{"IMPAIRED without a fault", healthy, answer(raftdiag.Impaired), "state"},
		{"RECOVERED without a fault", healthy, answer(raftdiag.Recovered), "state"},
		{"IMPAIRED with a follower down", oneDown, answer(raftdiag.Impaired), "right"},
		{"DOWN while writes commit", oneDown, answer(raftdiag.Down, H4), "state"},
		{"a hypothesis that no fault touches", oneDown, answer(raftdiag.Impaired, H1), "hypothesis"},

		{"the hypothesis", lost, answer(raftdiag.Down, H3), "right"},
		{"no hypothesis", lost, answer(raftdiag.Down), "undecided"},
		{"one too many", lost, answer(raftdiag.Down, H2, H3), "undecided"},
		{"another", lost, answer(raftdiag.Down, H2), "hypothesis"},
		{"two others", lost, answer(raftdiag.Down, H4, H5), "hypothesis"},
		{"OK in a stall", lost, answer(raftdiag.Fine), "state"},
		{"RECOVERED in a stall", lost, answer(raftdiag.Recovered), "state"},
		{"UNSAFE", lost, unsafe, "state"},

		{"ignored acknowledgements, left open", ignored, answer(raftdiag.Down, H4, H5), "right"},
		{"ignored acknowledgements as H4", ignored, answer(raftdiag.Down, H4), "right"},
		{"ignored acknowledgements as H5", ignored, answer(raftdiag.Down, H5), "hypothesis"},
		{"a stuck commit, left open", frozen, answer(raftdiag.Down, H4, H5), "right"},
		{"a stuck commit as H4", frozen, answer(raftdiag.Down, H4), "hypothesis"},
		{"left open despite match indexes", frozenWithMatches, answer(raftdiag.Down, H4, H5), "undecided"},

		{"the appends to one follower", lost, withRow(H1, raftdiag.MarkShown, sent), "right"},
		{"the appends to both", lost, withRow(H1, raftdiag.MarkShown, 2*sent), "right"},
		{"too few appends", lost, withRow(H1, raftdiag.MarkShown, sent/2), "count"},
		{"no append arrived", lost, withRow(H3, raftdiag.MarkBroken, 0), "right"},
		{"some appends arrived", lost, withRow(H3, raftdiag.MarkBroken, 5), "count"},
		{"too many voters", lost, withRow(H4, raftdiag.MarkNotReached, 2), "count"},
		{"responses shown", lost, withRow(H2, raftdiag.MarkShown, 0), "mark"},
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
