package serverlogs

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/model"
)

// addLeaderships fills the report's leadership table: who led when, and how each leadership ended.
func (r *groupBuilder) addLeaderships(g *model.Group, name string) {
	l := r.Groups[name]
	if l == nil {
		return
	}

	votes := r.votesByTerm(name)
	for i, c := range l.Changes {
		v := votes[c.Term]
		row := model.TermRow{Term: uint64(c.Term), Leader: new(c.New.Name),
			Candidates: append([]string{}, v.Candidates...), Grants: append([]string{}, v.Grants...),
			Refusals: append([]string{}, v.Refusals...), Ended: "log end",
			At: &model.Where{Source: c.Line.Pos.Source, Line: c.Line.Pos.Line}}

		next := history.Forever
		if i+1 < len(l.Changes) {
			next, row.Ended = l.Changes[i+1].At, "another leader was elected"
		}

		ends := next
		for _, s := range l.OutageIndex.Touching(c.At, next) {
			if s.From >= c.At && s.OldLeader == c.New {
				row.Ended, ends = describeEnd(s.First, c.New), s.From
				break
			}
		}

		if i+1 < len(l.Changes) && l.Changes[i+1].IsLearnedLate {
			ends = l.Changes[i+1].LearnedAt
		}

		row.From, row.To = r.FormatStamp(c.At), r.FormatStamp(ends)
		g.Ledgers.Leadership = append(g.Ledgers.Leadership, row)
	}
}

// votesByTerm lists the candidates, grants and refusals of each term of a group.
func (r *groupBuilder) votesByTerm(group string) map[model.Term]model.TermRow {
	put := func(list *[]string, s string) {
		if !slices.Contains(*list, s) {
			*list = append(*list, s)
		}
	}

	rows := map[model.Term]model.TermRow{}
	for _, f := range r.Facts {
		isOtherGroup := group != "" && f.Group != group
		if isOtherGroup || !f.Has(model.HasTerm) || f.Term == 0 {
			continue
		}

		row := rows[f.Term]
		switch {
		case f.Sign == model.VoteGranted && f.About != nil && f.Type != model.MsgPreVote:
			put(&row.Grants, f.By.Name+" for "+f.About.Name)
		case f.HasSign(model.VoteRefused, model.VoteIgnored) && f.About != nil:
			put(&row.Refusals, f.By.Name+" refused "+f.About.Name)
		case f.Sign == model.RoleTaken && f.Role == model.Candidate:
			put(&row.Candidates, f.By.Name)
		}
		rows[f.Term] = row
	}
	return rows
}

func describeEnd(f *history.Fact, leader *history.Member) string {
	switch {
	case f.Sign == model.QuorumLost:
		return "stepped down: lost contact with a majority"
	case f.By == leader:
		return "it stepped down"
	}
	return "the others lost contact with it"
}

// noteTwoLeaders returns a note for each leader that was unaware of its successor's election.
func (r *groupBuilder) noteTwoLeaders(group string) []model.Note {
	l := r.Groups[group]
	if l == nil {
		return nil
	}

	var list []model.Note
	for _, c := range l.Changes {
		if !c.IsLearnedLate {
			continue
		}
		when := ""
		if from, to := r.FormatStamp(c.At), r.FormatStamp(c.LearnedAt); from != nil && to != nil {
			when = " from " + *from + " to " + *to
		}
		list = append(list, model.Note{Name: "two-leaders-at-once", Evidence: []model.Quote{r.Quote(c.Line, "another leader is elected")},
			Summary: say.Format("{} still considered itself the leader{} while {} led a newer term; it could not commit anything",
				say.Input(c.Old.String()), say.Input(when), say.Input(c.New.String()))})
	}
	return list
}

// noteCampaigner returns a note if there were many campaigns, and one member started most of them.
func (r *groupBuilder) noteCampaigner(group string) []model.Note {
	all, most := 0, 0
	var who *history.Member
	var first *history.Fact
	for _, m := range r.Members {
		campaigns := generic.Filter(r.Campaigns[m.Index], func(f *history.Fact) bool { return f.Group == group })
		n := history.CountLines(campaigns)
		all += n
		if n > most {
			most, who, first = n, m, slices.MinFunc(campaigns, func(a, b *history.Fact) int { return a.Seq - b.Seq })
		}
	}

	if all <= history.Repeated || 2*most <= all {
		return nil
	}

	return []model.Note{{Name: "starts-elections", Evidence: []model.Quote{r.Quote(first, "its first election")},
		Summary: say.Format("{} starts {} of {}", say.Input(who.String()), say.Count(most), say.CountOf(all, "election"))}}
}

// describeLeaders summarises the leadership history of a group.
func (r *groupBuilder) describeLeaders(group string) string {
	l := r.Groups[group]
	if l == nil || l.Leader == nil {
		return ""
	}

	leaders := map[*history.Member]bool{}
	for _, c := range l.Changes {
		leaders[c.New] = true
	}

	if len(leaders) <= 1 {
		return l.Leader.String() + " was the leader throughout"
	}
	return say.Format("{} leaders, most recently {}", say.Count(len(leaders)), say.Input(l.Leader.String()))
}
