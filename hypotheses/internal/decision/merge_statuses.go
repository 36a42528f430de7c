package decision

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/statuses"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/model"
)

// MergeStatuses adds what the status outputs show to their group. It never retracts what the logs prove: an output describes
// only one moment, and looks healthy if it was taken after an incident.
func MergeStatuses(g *model.Group, found *statuses.Findings, hasLogs bool) {
	addStatusFaults(g, found.Faults)
	if found.Commits != nil {
		closeWithCommits(g, found.Commits)
	}
	if !hasBlockedWrites(g) {
		addStatusFaults(g, found.Silent)
	}

	if hasLogs {
		addQuestions(g, found.Questions)
		rankAgain(g)
		return
	}

	activity := ""
	switch {
	case found.Commits != nil:
		activity = "the commit index rises between two outputs" // the note has the figures, with their lines
	case hasBlockedWrites(g):
	case found.Idle != nil:
		g.Notes = append(g.Notes, *found.Idle)
		activity = found.Idle.Summary
	case len(found.Questions) > 0:
		g.Episodes = append(g.Episodes, check.NewEpisode(found.Questions[0].Result()))
	default:
		g.Episodes = append(g.Episodes, check.NewEpisode(found.SecondOutput.Result()))
	}
	sumUp(g, activity, nil)
}

func addStatusFaults(g *model.Group, faults []statuses.Finding) {
	for i := range faults {
		if r := &faults[i]; !decideOpenEpisode(g, r) && !supportEpisode(g, r) {
			g.Episodes = append(g.Episodes, check.NewEpisode(r.Result))
		}
	}
}

func hasBlockedWrites(g *model.Group) bool {
	return slices.ContainsFunc(g.Episodes, func(e model.Episode) bool { return e.Impact != model.NoImpact })
}

// isOpenAtEnd reports whether an episode is undecided and has not ended.
func isOpenAtEnd(e *model.Episode) bool {
	return e.Verdict() == model.Undecided && e.IsOngoing()
}

// decideOpenEpisode gives the last episode that is open at the end of the logs the point and the
// causes of r. It reports whether there was one.
func decideOpenEpisode(g *model.Group, r *statuses.Finding) bool {
	i := generic.LastIndex(g.Episodes, func(e model.Episode) bool { return isOpenAtEnd(&e) })
	if i < 0 || r.State == check.Impaired {
		return false
	}

	open := &g.Episodes[i]
	by := check.NewEpisode(r.Result)
	open.Span = nil // the status output decides what the accounts left open
	open.FailurePoint = by.FailurePoint
	open.Gate = by.Gate
	open.Summary = by.Summary
	open.Suspects = by.Suspects
	open.Hypotheses = by.Hypotheses
	open.Impact = by.Impact
	open.End = by.End
	open.EndAt = by.EndAt
	if open.StartAt == nil {
		open.Start, open.StartAt = by.Start, by.StartAt
	}

	open.Leader = cmp.Or(by.Leader, open.Leader)
	open.Term = cmp.Or(by.Term, open.Term)
	open.Index = cmp.Or(by.Index, open.Index)
	open.Causes = check.AppendNewCauses(by.Causes, open.Causes...)
	open.Remedy = by.Remedy
	if len(by.Followers) > 0 {
		open.Followers = by.Followers
	}
	return true
}

// supportEpisode adds the lines and causes of r to an ongoing episode whose failure point is the
// same or explains it. It reports whether there was one.
func supportEpisode(g *model.Group, r *statuses.Finding) bool {
	if r.About == nil {
		return false
	}

	i := slices.IndexFunc(g.Episodes, func(e model.Episode) bool {
		isOngoingFailure := e.FailurePoint != nil && e.IsOngoing()
		return isOngoingFailure && (*e.FailurePoint == r.About.Name || followsFrom(*e.FailurePoint, r.About))
	})

	if i < 0 {
		return false
	}

	e := &g.Episodes[i]
	for k := range e.Hypotheses {
		if f := &e.Hypotheses[k]; f.Name == r.About.Name && f.Verdict == model.Confirmed {
			f.Evidence = check.AddQuotes(f.Evidence, r.Lines...)
		}
	}

	e.Causes = check.AppendNewCauses(e.Causes, r.Causes...)
	return true
}

// followsFrom reports whether h follows from the failure point that the logs prove: no leader lasts without a quorum, and
// no entry reaches a quorum without a leader or without replication.
func followsFrom(proven string, h *catalogue.Hypothesis) bool {
	switch proven {
	case catalogue.NoQuorum.Name:
		return h == catalogue.NoLeader
	case catalogue.NoLeader.Name:
		return h == catalogue.NoQuorum
	case catalogue.NoBroadcast.Name, catalogue.NoDelivery.Name, catalogue.NoResponse.Name:
		return h == catalogue.NoQuorum || h == catalogue.NoLeader
	}
	return false
}

// closeWithCommits notes that writes committed between two outputs, and ends the open episodes that began earlier. If no
// write was blocked, it also rules out the open hypotheses that a commit disproves.
func closeWithCommits(g *model.Group, commits *statuses.CommitRise) {
	note, since := commits.Note, commits.Since
	g.Notes = append(g.Notes, note)
	for i := range g.Episodes {
		e := &g.Episodes[i]
		beganEarlier := since.Time != nil && e.Start != nil && *since.Time > *e.Start
		if beganEarlier && isOpenAtEnd(e) {
			e.End = since.Time
			e.EndAt = new(*since.Line)
			e.Summary += "; " + note.Summary
		}
	}

	if hasBlockedWrites(g) {
		return
	}

	for i := range g.Hypotheses {
		f := &g.Hypotheses[i]
		isDisproved := f.Name != catalogue.ApplyStalled.Name && f.Name != catalogue.ProposalDropped.Name
		if f.Verdict == model.Unknown && isDisproved {
			f.Verdict = model.RuledOut
			f.Summary = note.Summary
			f.Evidence = slices.Clone(note.Evidence)
			f.Missing = []string{}
			f.Ask = ""
		}
	}
}

// addQuestions adds the open questions as notes to a group with logs. A missing leader makes a healthy group undecided; a
// busy leader does not.
func addQuestions(g *model.Group, questions []*statuses.Question) {
	i := slices.IndexFunc(questions, func(q *statuses.Question) bool { return slices.Contains(q.About, catalogue.NoLeader) })
	if i >= 0 && g.Verdict == model.Healthy {
		g.Episodes = append(g.Episodes, check.NewEpisode(questions[i].Result()))
	}

	for _, q := range questions {
		g.Notes = append(g.Notes, model.Note{Name: "status-open", Summary: q.Says + "; to narrow this down, " + q.Ask, Evidence: q.Lines})
		for i := range g.Hypotheses {
			f := &g.Hypotheses[i]
			isAsked := slices.ContainsFunc(q.About, func(h *catalogue.Hypothesis) bool { return h.Name == f.Name })
			if f.Verdict == model.Unknown && isAsked {
				f.Ask = q.Ask
			}
		}
	}
}
