package verify

import (
	"slices"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
)

// The claims about times and counts.

// checkSince requires the time to be that of a line about Raft, and to come before the end of the incident.
func checkSince(in *Input, _ model.Claim) string {
	since := phrase.DecodeStamp(in.Since())
	if in.Symptom.Until != nil && phrase.DecodeStamp(in.Symptom.Until) < since {
		return "the incident ends before that time"
	}
	if in.Events == nil || len(in.Events.findQuoted(in.Lines())) < len(in.Lines()) {
		return ""
	}

	if len(in.Nodes()) == 1 && in.Scope() == model.NodeScope && in.State() == model.Down {
		if start := in.Events.findRejoin(in.Nodes()[0]); start != nil && since < start.From-in.Events.Timeout {
			return "the node has restarted and found a leader since that time"
		}
	}

	return unless(slices.ContainsFunc(in.Events.Lines, func(l Line) bool { // an incident may begin in another group
		return l.From-in.Events.Timeout <= since && since <= l.To+in.Events.Timeout
	}), "no line about Raft has that time")
}

// checkCount requires at least the claimed number of lines of the kinds that the answer quotes.
func checkCount(in *Input, c model.Claim) string {
	if in.Events == nil {
		return ""
	}

	quoted := in.Events.findQuoted(in.Lines())
	n, _ := in.Events.count(func(l *Line) bool {
		return slices.ContainsFunc(quoted, func(q *Line) bool {
			areOfElections, areOfLinks := q.isAboutElection() && l.isAboutElection(), q.isFailedContact() && l.isFailedContact()
			return q.Sign == l.Sign || areOfElections || areOfLinks
		})
	})
	return unless(c.Count <= n, "fewer lines show it")
}

// checkDuration requires a line of one of the nodes that prints at least that duration.
func checkDuration(in *Input, c model.Claim) string {
	return unless(in.Events == nil || in.Events.last(func(l *Line) bool {
		return slices.Contains(c.Nodes, l.By) && l.Duration.Milliseconds() >= int64(c.Count)
	}) != nil, "no line of the node prints that duration")
}
