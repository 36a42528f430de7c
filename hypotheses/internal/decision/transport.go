package decision

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/generic"
	"github.com/raftdiag/raftdiag/internal/causes"
)

// leaveTransportOpen removes what an episode claims about the way from a Ready to a peer's Step. The calls into etcd's raft
// show only those two ends, so an unsent message, a lost one and one that is never stepped all look the same.
func leaveTransportOpen(e *raftdiag.Episode) {
	e.Causes, e.Hypotheses = slices.Clone(e.Causes), slices.Clone(e.Hypotheses)
	e.Assumes = "" // every Ready and every Step is traced
	point := cmp.Or(generic.Deref(e.FailurePoint), e.MemberPoint)
	if len(e.Causes) > 0 && locatesLoss(e.Causes[0]) {
		first := e.Causes[0]
		e.Causes, e.Remedy = []raftdiag.Cause{}, check.FollowMessages // the other causes are less likely still
		if point == "" {                                              // the headline needs a cause
			e.Causes = append(e.Causes, raftdiag.Cause{Name: "unreachable", Nodes: first.Nodes, Evidence: first.Evidence, Remedy: e.Remedy,
				Summary: "messages are lost or delayed between Ready and Step"})
		}
	}
	if e.Causes = slices.DeleteFunc(e.Causes, locatesLoss); point != catalogue.NoDelivery.Name {
		return
	}
	for gate, h := range map[string]*catalogue.Hypothesis{"received": catalogue.NoBroadcast, "heard": catalogue.NoResponse} {
		if slices.ContainsFunc(e.Followers, func(f raftdiag.Place) bool { return f.Gate == gate && f.Status != "passed" }) {
			f := check.NewFinding(h, raftdiag.Unknown, "a Ready has the message, but the trace does not show whether it is sent")
			f.Missing, f.Ask = []string{"hand-overs to the transport"}, "log each message where the transport sends and receives it"
			e.Hypotheses[slices.Index(catalogue.Points, h)] = f
		}
	}
}

func locatesLoss(c raftdiag.Cause) bool {
	return causes.Has(c.Name, causes.BlamesNetwork) ||
		slices.Contains([]string{"answer-not-sent", "dropped-before-send", "sender-blocked"}, c.Name)
}
