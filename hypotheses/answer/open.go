package answer

import (
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/internal/base/majority"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// NamePoints joins the numbers of several hypotheses with a conjunction: "H2 or H3", "H1, H2 or H3".
func NamePoints(points []string, conjunction string) string {
	ids := make([]string, len(points))
	for i, point := range points {
		ids[i] = causes.Get(point).ID
	}
	slices.Sort(ids)

	if len(ids) < 2 {
		return strings.Join(ids, "")
	}
	return strings.Join(ids[:len(ids)-1], ", ") + " " + conjunction + " " + ids[len(ids)-1]
}

// AskToDecide returns the logging that would decide between the open points of an episode, as an imperative clause.
func AskToDecide(e *model.Episode) string {
	var senders []string
	for _, f := range e.Followers {
		switch {
		case !f.IsSendUnseen || e.Gate != nil && f.Gate != *e.Gate:
		case f.Gate == "heard":
			senders = append(senders, f.Node)
		case e.Leader != nil:
			senders = []string{*e.Leader}
		}
	}

	if len(senders) == 0 {
		return "log every Raft message where it is sent and where it is received"
	}
	return "log each send to the transport on " + phrase.Nodes(senders)
}

// StopPoint returns the step at which the writes of an episode are seen to stop, confirmed or not. It is empty if none is known.
func StopPoint(e *model.Episode) string {
	if n := len(e.OpenPoints); n > 0 && e.Impact != model.NoImpact {
		return e.OpenPoints[n-1]
	}
	return deref(e.FailurePoint)
}

// LacksRunningQuorum reports whether too many voters are absent for a quorum: at the end of the logs, or while the entry of e
// waited. e may be nil.
func LacksRunningQuorum(g *model.Group, e *model.Episode) bool {
	voters, down := 0, 0
	for _, f := range deref(e).Followers {
		if f.Voter {
			voters++
		}
		if f.Voter && f.Status == "down" {
			down++
		}
	}

	absent := len(AbsentVotersDuring(g, e))
	return majority.LostWithout(down, voters) || majority.LostWithout(absent, g.Members.CountVoters())
}

// AbsentVotersDuring returns the absent voters, without those that were only shut down after the start of e, which may be nil.
func AbsentVotersDuring(g *model.Group, e *model.Episode) []string {
	return slices.DeleteFunc(g.Members.AbsentVoters(), func(n string) bool {
		return e != nil && !slices.Contains(InvolvedNodes(e), n) && !slices.Contains(g.Members.AbsentAfter(phrase.ParseTime(e.Start)), n)
	})
}

// ShowsCommit reports whether the logs show that a write committed. A commit index that a node starts with does not.
func ShowsCommit(g *model.Group) bool {
	return HasNote(g, "writes-commit") || SeesCommits(g) && !g.IsCommitStatic
}
