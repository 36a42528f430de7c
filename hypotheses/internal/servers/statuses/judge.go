package statuses

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/generic"
)

// statusChecks lists the checks, the most serious first. The results of one row are ordered by member. silentVoter runs
// after them, if no write is blocked.
var statusChecks = [][]*statusCheck{
	{waitingEntries},
	{noLeaderKnown},
	{reportedAlarm},
	{unappliedEntries},
}

// Judge adds the findings from status outputs to the groups found in the logs, and appends the groups that have no logs. It
// never retracts what the logs prove: an output describes only one moment, and looks healthy if it was taken after an
// incident.
func Judge(groups []raftdiag.Group, outputs []*raftdiag.Event, o check.Options) []raftdiag.Group {
	byGroup := SortByGroup(generic.Filter(outputs, func(e *raftdiag.Event) bool { return e.Status.Stored == nil }))
	for _, name := range generic.SortedKeys(byGroup) {
		isWanted := o.Groups == nil || slices.Contains(o.Groups, name)
		at := FindGroup(groups, name, byGroup[name])
		if !isWanted && (name != "" || at < 0) {
			continue
		}
		hasLogs := at >= 0
		if !hasLogs {
			at, groups = len(groups), append(groups, check.NewGroup(name))
		}
		g := &groups[at]
		combineStatus(g, Read(byGroup[name], g.Nodes, o), hasLogs)
	}
	return groups
}

// combineStatus adds the findings from one group's outputs to g.
func combineStatus(g *raftdiag.Group, outputs *Outputs, hasLogs bool) {
	outputs.describe(g, hasLogs)
	var questions []*Question
	for _, row := range statusChecks {
		questions = append(questions, runStatusChecks(g, outputs, row...)...)
	}
	commits := outputs.findCommits()
	if commits != nil {
		closeWithCommits(g, commits)
	}
	if !hasBlockedWrites(g) {
		runStatusChecks(g, outputs, silentVoter)
	}
	if hasLogs {
		addQuestions(g, questions)
		check.RankAgain(g)
		return
	}
	activity := ""
	switch idle := outputs.noteIdle(); {
	case commits != nil:
		activity = fmt.Sprintf("the commit index rises from %d to %d between two outputs", commits.From, commits.To)
	case hasBlockedWrites(g):
	case idle != nil:
		g.Notes, activity = append(g.Notes, *idle), idle.Summary
	default:
		g.Episodes = append(g.Episodes, check.NewEpisode(append(questions, outputs.askForSecondOutput())[0].Result()))
	}
	check.SumUp(g, activity, nil)
}

// runStatusChecks adds the results of the checks to g, and returns their open questions.
func runStatusChecks(g *raftdiag.Group, outputs *Outputs, checks ...*statusCheck) (questions []*Question) {
	var results []*result
	for _, c := range checks {
		results = append(results, c.Run(outputs)...)
	}
	slices.SortStableFunc(results, func(a, b *result) int { return a.Order - b.Order })
	for _, r := range results {
		if r.Question != nil {
			questions = append(questions, r.Question)
		} else if !decideOpenEpisode(g, r) && !supportEpisode(g, r) {
			g.Episodes = append(g.Episodes, check.NewEpisode(&r.Result))
		}
	}
	return questions
}

func hasBlockedWrites(g *raftdiag.Group) bool {
	return slices.ContainsFunc(g.Episodes, func(e raftdiag.Episode) bool { return e.Impact != raftdiag.NoImpact })
}

// isOpenAtEnd reports whether an episode is undecided and has not ended.
func isOpenAtEnd(e *raftdiag.Episode) bool {
	return e.Verdict() == raftdiag.Undecided && e.End == nil && e.EndAt == nil
}

// decideOpenEpisode gives the last episode that is open at the end of the logs the point and the
// causes of r. It reports whether there was one.
func decideOpenEpisode(g *raftdiag.Group, r *result) bool {
	i := generic.LastIndex(g.Episodes, func(e raftdiag.Episode) bool { return isOpenAtEnd(&e) })
	if i < 0 || r.State == check.Impaired {
		return false
	}
	open, by := &g.Episodes[i], check.NewEpisode(&r.Result)
	open.FailurePoint, open.Gate, open.Summary, open.Suspects, open.Hypotheses = by.FailurePoint,
		by.Gate, by.Summary, by.Suspects, by.Hypotheses
	open.Impact, open.End, open.EndAt = by.Impact, by.End, by.EndAt
	if open.StartAt == nil {
		open.Start, open.StartAt = by.Start, by.StartAt
	}
	open.Leader, open.Term, open.Index = cmp.Or(by.Leader, open.Leader), cmp.Or(by.Term, open.Term), cmp.Or(by.Index, open.Index)
	open.Causes, open.Remedy = check.AppendNewCauses(by.Causes, open.Causes...), by.Remedy
	if len(by.Followers) > 0 {
		open.Followers = by.Followers
	}
	return true
}

// supportEpisode adds the lines and causes of r to an ongoing episode whose failure point is the
// same or explains it. It reports whether there was one.
func supportEpisode(g *raftdiag.Group, r *result) bool {
	if r.About == nil {
		return false
	}
	i := slices.IndexFunc(g.Episodes, func(e raftdiag.Episode) bool {
		isOngoingFailure := e.FailurePoint != nil && e.End == nil && e.EndAt == nil
		return isOngoingFailure && (*e.FailurePoint == r.About.Name || explains(*e.FailurePoint, r.About))
	})
	if i < 0 {
		return false
	}
	e := &g.Episodes[i]
	for k := range e.Hypotheses {
		if f := &e.Hypotheses[k]; f.Name == r.About.Name && f.Verdict == raftdiag.Confirmed {
			f.Evidence = check.AddQuotes(f.Evidence, r.Lines...)
		}
	}
	e.Causes = check.AppendNewCauses(e.Causes, r.Causes...)
	return true
}

// explains reports whether h follows from the failure point that the logs prove: no leader lasts without a quorum, and
// no entry reaches a quorum without a leader or without replication.
func explains(proven string, h *catalogue.Hypothesis) bool {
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
func closeWithCommits(g *raftdiag.Group, commits *commitRise) {
	note, since := commits.Note, commits.Since
	g.Notes = append(g.Notes, note)
	for i := range g.Episodes {
		e := &g.Episodes[i]
		beganEarlier := since.Time != nil && e.Start != nil && *since.Time > *e.Start
		if beganEarlier && isOpenAtEnd(e) {
			e.End, e.EndAt = since.Time, new(*since.Line)
			e.Summary += "; " + note.Summary
		}
	}
	if hasBlockedWrites(g) {
		return
	}
	for i := range g.Hypotheses {
		if f := &g.Hypotheses[i]; f.Verdict == raftdiag.Unknown && f.Name != catalogue.ApplyStalled.Name &&
			f.Name != catalogue.ProposalDropped.Name {
			f.Verdict, f.Summary, f.Evidence, f.Missing, f.Ask = raftdiag.RuledOut, note.Summary, slices.Clone(note.Evidence), []string{}, ""
		}
	}
}

// addQuestions adds the open questions as notes to a group with logs. A missing leader makes a healthy group undecided; a
// busy leader does not.
func addQuestions(g *raftdiag.Group, questions []*Question) {
	i := slices.IndexFunc(questions, func(q *Question) bool { return slices.Contains(q.About, catalogue.NoLeader) })
	if i >= 0 && g.Verdict == raftdiag.Healthy {
		g.Episodes = append(g.Episodes, check.NewEpisode(questions[i].Result()))
	}
	for _, q := range questions {
		g.Notes = append(g.Notes, raftdiag.Note{Name: "status-open", Summary: q.Says + "; to narrow this down, " + q.Ask, Evidence: q.Lines})
		for i := range g.Hypotheses {
			if f := &g.Hypotheses[i]; f.Verdict == raftdiag.Unknown && slices.ContainsFunc(q.About,
				func(h *catalogue.Hypothesis) bool { return h.Name == f.Name }) {
				f.Ask = q.Ask
			}
		}
	}
}
