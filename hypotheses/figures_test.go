package hypotheses

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/raftdiag/raftdiag/model"
)

// elect logs that a node leads in a term.
func (c *logBuilder) elect(node string, at float64, term model.Term) {
	e := model.Event{Set: model.HasRole | model.HasTerm, Role: model.Leader,
		Symptom: &model.Symptom{Sign: model.RoleTaken, Self: []string{node}}}
	e.Term = term
	c.put(node+".log", at, e)
}

func TestUndatedNoteIsNoMember(t *testing.T) {
	c := newLogBuilder()
	c.elect("n1", 1, 2)
	c.say("results.json", -1, model.NoLeaderKnown)

	if g := c.judge().Groups[0]; len(g.Members) != 1 || g.Members[0].Name != "n1" {
		t.Errorf("got the members %+v", g.Members)
	}
}

func TestLeaderThatReturnsCountsOnce(t *testing.T) {
	c := newLogBuilder()
	for k, node := range []string{"n1", "n2", "n1"} {
		c.elect(node, float64(600*k), model.Term(2+k))
	}

	if summary := c.judge().Groups[0].Summary; strings.Contains(summary, "3 leaders") {
		t.Errorf("got %q", summary)
	}
}

func TestLongestDurationIsQuoted(t *testing.T) {
	c := newLogBuilder()
	c.elect("n1", 0, 2)
	for k := range 20 {
		took := 2 * time.Second
		if k == 10 {
			took = 3 * time.Second
		}
		c.put("n1.log", float64(5+5*k), model.Event{Set: model.HasDuration, Duration: took, Symptom: &model.Symptom{Sign: model.DiskSlow}})
	}

	const longest = 12 // its line
	found := c.judge().Groups[0].Server
	if !slices.ContainsFunc(found.Lines(), func(q model.Quote) bool { return q.Line == longest }) {
		t.Errorf("%s\nquotes %+v", found.Symptom.Summary, found.Lines())
	}
}

// Only the followers' rows show that entries wait here.
func TestUncountedEntriesAreNotZero(t *testing.T) {
	status := &model.Status{Self: []string{"n1"}, Complete: true}
	for _, node := range []string{"n1", "n2", "n3"} {
		status.Peers = append(status.Peers, model.Standing{Words: []string{node}, Match: new(model.Index(9))})
	}
	e := model.Event{Kind: model.StatusSeen, Set: model.HasStatus | model.HasRole | model.HasCommit, Role: model.Leader, Status: status}
	e.Commit, status.Waiting = 8, new(uint64(0))

	c := newLogBuilder()
	c.put("status.txt", 0, e)
	if summary := c.judge().Groups[0].Episodes[0].Summary; !strings.Contains(summary, "commit index 8 and entries above it") {
		t.Errorf("got %q", summary)
	}
}
