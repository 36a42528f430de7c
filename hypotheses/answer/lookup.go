package answer

import (
	"path"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// Gates are the gates that an entry passes, in order.
var Gates = []string{"forwarded", "proposed", "sent", "received", "answered", "heard", "matched", "committed", "applied"}

// firstGates are, by hypothesis, the first gate at which it stops a write.
var firstGates = map[string]string{causes.ProposalDropped: "forwarded", causes.NoLeader: "proposed",
	causes.NoBroadcast: "sent", causes.NoDelivery: "received",
	causes.NoResponse: "answered", causes.NoQuorum: "matched", causes.NoCommitAdvance: "committed", causes.ApplyStalled: "applied"}

// IsConsequence reports whether a hypothesis holds only as a result of e's failure point. Its verdict is ruled_out although
// no line refutes it.
func IsConsequence(e *model.Episode, f *model.HypothesisResult) bool {
	if e == nil || StopPoint(e) == "" || e.Impact == model.NoImpact || f.Verdict != model.RuledOut {
		return false
	}
	if f.IsConsequence {
		return true
	}
	if f.Name == causes.NoLeader && StopPoint(e) == causes.NoQuorum {
		return !FollowsEntry(e)
	}

	stop := firstGates[StopPoint(e)]
	if e.Gate != nil {
		stop = *e.Gate
	}
	return slices.Index(Gates, firstGates[f.Name]) > slices.Index(Gates, stop)
}

// FollowsEntry reports whether an episode follows an entry through the gates. Logs
// that print no messages show no entry.
func FollowsEntry(e *model.Episode) bool { return len(e.Followers) > 0 || e.Index != nil }

// SeesCommits reports whether the logs show how far the group committed.
func SeesCommits(g *model.Group) bool {
	return HasNote(g, "writes-commit") || slices.ContainsFunc(g.Nodes, func(n model.NodeState) bool {
		return n.HasCommitted() && (len(g.Ledgers.Pairs) > 0 || n.Applied != nil) // a commit index alone may be from startup
	})
}

// HasNote reports whether a group has a note with the given name.
func HasNote(g *model.Group, name string) bool {
	return slices.ContainsFunc(g.Notes, func(n model.Note) bool { return n.Name == name })
}

// HasBeginning reports whether a line shows the start of an incident. Without one, the logs merely lack evidence of health.
func HasBeginning(e *model.Episode) bool { return e.StartAt != nil || e.Start != nil }

// IsProduct reports whether a system's users run it and cannot change its code.
func IsProduct(s model.System) bool {
	_, isKnown := model.SystemByName(string(s))
	return isKnown && !s.IsLibrary()
}

// IsNamedByFile reports whether a node is the only one with a log, and has no name but
// that of the file.
func IsNamedByFile(g *model.Group, node string) bool {
	found := false
	for _, n := range g.Nodes {
		if !n.Logged {
			continue
		}
		if n.Node != node || len(n.Also) > 0 {
			return false
		}
		found = slices.ContainsFunc(n.Sources, func(source string) bool {
			file := path.Base(strings.ReplaceAll(source, `\`, "/"))
			return file == node || strings.HasPrefix(file, node+".")
		})
	}
	return found
}

// InvolvedNodes are the nodes that an episode is about: those that are stopped at its
// gate, else those of its first cause.
func InvolvedNodes(e *model.Episode) []string {
	if e.Overdue != nil && len(e.Overdue.Nodes) > 0 {
		return e.Overdue.Nodes
	}

	var atGate, stopped []string
	for _, f := range e.Followers {
		if f.Status == "passed" || f.Leader {
			continue
		}
		stopped = append(stopped, f.Node)
		if f.Gate == deref(e.Gate) {
			atGate = append(atGate, f.Node)
		}
	}

	switch {
	case len(atGate) > 0:
		return atGate
	case len(e.Causes) > 0 && len(e.Causes[0].Nodes) > 0:
		return e.Causes[0].Nodes
	case len(stopped) == 0 && deref(e.Span).Account == model.MembersAccount:
		return e.Span.Nodes
	}
	return stopped
}

// NodesWithoutLog are the members whose own logs are not among the inputs.
func NodesWithoutLog(g *model.Group) []string {
	var out []string
	for _, n := range g.Nodes {
		if !n.Logged && n.Node != phrase.UnnamedNode {
			out = append(out, n.Node)
		}
	}
	return out
}

// LastLeader is the leadership in the newest term, or nil if that term has none.
func LastLeader(g *model.Group) *model.TermRow {
	if list := g.Ledgers.Leadership; len(list) > 0 && list[len(list)-1].Leader != nil {
		return &list[len(list)-1]
	}
	return nil
}

// MainDeviation returns the deviation that a group's answer is about, or nil if there are only hints.
func MainDeviation(g *model.Group) *model.Deviation {
	if a := g.Answer; a != nil && len(a.Deviations) > 0 && a.Deviations[0].Explains {
		if d := &a.Deviations[0]; len(d.Stacks) > 0 || g.Replay == nil { // stacks and logs need no replay
			return d
		}
	}
	r := g.Replay
	leadsToViolation := r != nil && r.Scene != nil && len(r.Deviations) > 0
	if leadsToViolation || r.IsExplained() {
		return &r.Deviations[0]
	}
	return nil
}

// StalledAtEnd names the note on a stall that ends a failed test, and that the test may have injected.
const StalledAtEnd = "stalled-at-end"

// RestartedEmpty names the note on a cluster whose nodes all start again without their logs.
const RestartedEmpty = "restarted-empty"

// Reach names the note that says up to which step the logs follow a write.
const Reach = "reach"

// SeveralRuns names the note on logs that hold earlier runs of the cluster, which the counts leave out.
const SeveralRuns = "several-runs"

// NotAtFailure names the note on a cluster that a test was not using at its first failure.
const NotAtFailure = "not-at-failure"

// FindUnreadLog returns the input that is named after a node and has no recognised line, or the empty string.
func FindUnreadLog(g *model.Group, node string) string {
	for _, n := range g.Nodes {
		if n.Node == node {
			return n.UnreadLog
		}
	}
	return ""
}

// PassesHeartbeats reports whether the leader kept hearing a follower's responses to heartbeats while an entry waited. A single
// one may have been in flight when the link failed.
func PassesHeartbeats(f *model.Place) bool {
	t := deref(f.Traffic)
	if t.WithEntries != nil { // the heartbeats are empty appends
		return deref(t.ResponsesReceived)-deref(t.WithEntries.Heard) > 1
	}
	return t.HeartbeatResponses > 1
}

// IsRisk reports whether a deviation is a breach that only puts writes at risk, and so is no violation.
func IsRisk(d model.Deviation) bool { return d.IsInvariant && d.Cause == nil }

// IsFirmBreach reports whether d is a broken invariant that is more than possible.
func IsFirmBreach(d model.Deviation) bool {
	return d.IsInvariant && d.Certainty != model.Possible
}
