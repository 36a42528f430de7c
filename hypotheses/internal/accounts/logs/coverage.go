package logs

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/internal/base/majority"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// findGaps returns the evidence that is missing from the logs of the group's last life.
func (in *input) findGaps() []check.CoverageGap {
	var out []check.CoverageGap
	if b, ok := in.findMissingLogs(); ok {
		out = append(out, b)
	}
	if b, ok := in.findWarningsOnly(); ok {
		out = append(out, b)
	}
	return append(out, in.findMissingLines()...)
}

// findMissingLines returns a gap for each incomplete part of a log: peers received messages that the sender's log does not
// show.
func (in *input) findMissingLines() []check.CoverageGap {
	var out []check.CoverageGap
	for _, l := range in.timeline.Lanes {
		head, tail, within, shown := in.timeline.Lacking(l)
		for _, part := range []struct {
			n        int
			what, is say.Phrase
		}{{head, "the beginning", "is"}, {tail, "the end", "is"}, {within, "lines in the middle", "are"}} {
			if part.n < in.patience.Rounds || 100*part.n < shown {
				continue
			}
			what := say.Format("{} of node {}'s log", say.Words(part.what), say.ID(in, l.Node))
			isMissing := say.Format("{} {} missing", say.Part(what), say.Words(part.is))
			out = append(out, check.CoverageGap{
				Why: say.Format("these logs contain no evidence for it, but {}: other nodes received {} that the log does not show",
					say.Part(isMissing), say.CountOf(part.n, "message")),
				Summary: isMissing,
				Missing: what,
				Ask:     say.Format("add the complete log of node {}: {} {} missing", say.ID(in, l.Node), say.Words(part.what), say.Words(part.is)),
				Open:    catalogue.Points,
			})
		}
	}
	return out
}

// findMissingLogs returns the gap for known nodes whose logs were not provided. A leader's log shows where its own entries
// stopped whichever logs are missing, but only a node's own log shows how its clients were served.
func (in *input) findMissingLogs() (check.CoverageGap, bool) {
	voters := in.allVoters()
	var missing []model.NodeID
	for _, n := range slices.Concat(voters.All(), in.timeline.Nodes) {
		if n != 0 && in.timeline.Lane(n) == nil {
			missing = append(missing, n)
		}
	}

	if len(missing) == 0 {
		return check.CoverageGap{}, false
	}

	slices.Sort(missing)
	missing = slices.Compact(missing)

	open := []*catalogue.Hypothesis{catalogue.ProposalDropped, catalogue.ApplyStalled}
	isLeaderMissing := slices.ContainsFunc(in.timeline.Leaders(), func(c timeline.Claim) bool { return slices.Contains(missing, c.Leader) })
	if isLeaderMissing || len(in.timeline.Tenures()) == 0 {
		open = slices.DeleteFunc(slices.Clone(catalogue.Points), func(h *catalogue.Hypothesis) bool { return h == catalogue.NoLeader })
	}

	if majority.Reached(len(missing), len(voters.All())) {
		open = append(open, catalogue.NoLeader)
	}
	return check.NewLogGap(say.Format("{}", say.Nodes(in, missing)), open), true
}

// findWarningsOnly returns the gap for logs that contain only warnings and errors, and so cannot show a silent stall.
func (in *input) findWarningsOnly() (check.CoverageGap, bool) {
	var who []model.NodeID
	for _, l := range in.timeline.Lanes {
		if !printsRoutineLines(l) {
			who = append(who, l.Node)
		}
	}

	if len(who) == 0 {
		return check.CoverageGap{}, false
	}

	summary := "these logs contain only warnings and errors"
	of := "the logs"
	if len(who) < len(in.timeline.Lanes) {
		of = describeLogOf(in, who)
		summary = of + " contains only warnings and errors"
	}

	return check.CoverageGap{
		Why:     summary + ", so a silent stall would not appear",
		Summary: summary,
		Missing: of + " at info or debug level: role, term, commit index and the messages of every Ready",
		Ask:     "log at info or debug level and analyze the new logs (raftdiag explain logging lists the lines that matter)",
		Open:    catalogue.Points,
		IsTotal: len(who) == len(in.timeline.Lanes),
	}, true
}

// printsRoutineLines reports whether a lane has any events of normal operation.
func printsRoutineLines(l *timeline.Lane) bool {
	for _, k := range []model.Kind{model.State, model.Ready, model.ProgressRow, model.LogRow,
		model.Outgoing, model.Sent, model.HandedOver, model.Received,
		model.Appended, model.HardStateSaved, model.Proposing, model.Proposed, model.Waiting,
		model.Committed, model.EntryCommitted, model.Applied,
		model.Replied, model.RoleChanged, model.SnapshotCreated, model.SnapshotReceived,
		model.SnapshotInstalled, model.SymptomSeen} {
		if l.Shows(k) > 0 {
			return true
		}
	}
	return false
}
