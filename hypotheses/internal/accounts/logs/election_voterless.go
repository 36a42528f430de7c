package logs

import (
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// findVoterlessNode looks for a node that reports an empty configuration as an error, and takes no part in Raft afterwards.
// The other nodes may still work, so one such log proves no outage.
func (in *input) findVoterlessNode(l *timeline.Lane) []*span {
	_, hi := l.Bounds()
	report, ok := l.Last(model.Misconfigured, hi)
	if !ok || !reportsNoVoters(report.Event().Text) || len(in.timeline.Leaders()) > 0 {
		return nil
	}

	// A restart, a message or a configuration with voters may have ended it.
	for _, k := range []model.Kind{model.Booted, model.Sent, model.Received} {
		if l.Count(k, report.I, hi) > 0 {
			return nil
		}
	}
	hasVoters := func(e model.Event) bool { return e.Config != nil && len(e.Config.Voters) > 0 }
	if report.Next(model.ConfigChanged, hasVoters).OK() || l.Elections(report.I, hi) > 0 {
		return nil
	}

	summary := say.Format("node {} reports that its configuration has no voters", say.ID(in, l.Node))
	found := cause{causes.EmptyVoters, []model.NodeID{l.Node}, summary, in.cite(report, report.Event().Text)}
	r := in.newSpan(check.Down, report, termAt(report), summary, found)
	return one(in.suspect(r, catalogue.NoLeader, "add the logs of all nodes, from their start", "the logs of all nodes"))
}
