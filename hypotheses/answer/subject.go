package answer

import (
	"slices"

	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// A report makes two statements, which can be about different groups and episodes. Its answer is about the end of the logs, and
// its verdict about the worst that happened in them. If group a has recovered from an outage and group b still has a lagging
// follower, the answer is about b, and the verdict about a.
//
// The decision chooses the subject of the answer. Outputs look that choice up here. The full report also explains the verdict, and
// so describes [model.Group.WorstEpisode]: for servers' logs, the answer's own episode may only restate the first screen.

// MainGroup returns the group that the report's answer is about, or without an answer [GroupOfVerdict].
func MainGroup(r *model.Report) *model.Group {
	if r.Answer != nil {
		if i := slices.IndexFunc(r.Groups, func(g model.Group) bool { return g.Group == r.Answer.Group }); i >= 0 {
			return &r.Groups[i]
		}
	}
	return GroupOfVerdict(r)
}

// GroupOfVerdict returns the first group with the worst verdict, or nil if there is no group.
func GroupOfVerdict(r *model.Report) *model.Group {
	var worst *model.Group
	for i := range r.Groups {
		if g := &r.Groups[i]; worst == nil || g.Verdict.Worse(worst.Verdict) {
			worst = g
		}
	}
	return worst
}

// ShownEpisode returns the episode that a diagram draws: the one that a names, or else [MainEpisode]. a may be nil.
func ShownEpisode(a *model.Answer, g *model.Group) *model.Episode {
	if e := episodeAt(g, deref(a).Episode); e != nil {
		return e
	}
	return MainEpisode(g)
}

// episodeAt returns the episode of a group at an index, or nil. index may be nil.
func episodeAt(g *model.Group, index *int) *model.Episode {
	if index == nil || *index < 0 || *index >= len(g.Episodes) {
		return nil
	}
	return &g.Episodes[*index]
}

// A subject identifies the incident that an answer is about. The same lookups serve its findings, before it is made.
type subject struct {
	state             model.AnswerState
	point             string
	episode           *int
	since             *string
	isCauseInHeadline bool
}

func subjectOfAnswer(a *model.Answer) subject {
	return subject{a.State, deref(a.FailurePoint), a.Episode, a.Since, a.Cause != nil && a.Because == ""}
}

func subjectOfFindings(found *model.Findings) subject {
	return subject{found.State(), found.Point(), found.Episode(), found.Since(), found.CauseName() != "" && found.Cause.Summary == ""}
}

// FindIncident returns the episode that an answer is about, or nil. For an answer that names none, it is the last one with a beginning.
func FindIncident(a *model.Answer, g *model.Group) *model.Episode {
	return subjectOfAnswer(a).findIncident(g)
}

func (about subject) findIncident(g *model.Group) *model.Episode {
	if e := episodeAt(g, about.episode); e != nil {
		return e
	}

	// An answer about a misuse of a library is not about a member that lags beside it, or an incident that is over.
	isOfCall := g.Replay.IsExplained() && g.Replay.Contract != "" && about.point == ""
	for i := range slices.Backward(g.Episodes) {
		e := &g.Episodes[i]
		if isOfCall && (e.Impact == model.NoImpact || !e.IsOngoing()) {
			continue
		}
		if about.state != model.Fine && (i == 0 || HasBeginning(e)) {
			return e
		}
	}
	return nil
}

// MainFinding returns the violation or the episode that a derived answer is about, if any. A safety violation comes first,
// then an ongoing episode.
func MainFinding(g *model.Group) (*model.Violation, *model.Episode) {
	if i := slices.IndexFunc(g.Violations, func(v model.Violation) bool { return v.Unsafe }); i >= 0 {
		return &g.Violations[i], nil
	}

	e := MainEpisode(g)
	if len(g.Violations) == 0 {
		return nil, e
	}

	v := &g.Violations[0]
	if e == nil {
		return v, nil
	}
	if StopPoint(e) != "" || deref(e.Explanation).Deviation != nil || len(e.Causes) > 0 && e.Causes[0].Name == v.Name {
		return nil, e // unlike a violation, it has a start time and remedies
	}
	return v, nil
}

// MainEpisode returns the most important episode, or nil.
func MainEpisode(g *model.Group) *model.Episode {
	return MainEpisodeAmong(g, func(*model.Episode) bool { return true })
}

// MainEpisodeAmong returns the eligible episode that explains the present incident best, or nil. It is one of another incident
// only if none of those is eligible.
func MainEpisodeAmong(g *model.Group, isEligible func(*model.Episode) bool) *model.Episode {
	if present := findPresent(g); present != nil {
		if e := present.findMain(g, isEligible); e != nil {
			return e
		}
	}

	all := make([]*model.Episode, len(g.Episodes))
	for i := range all {
		all[i] = &g.Episodes[i]
	}
	return rankEpisodes(g, all, isEligible)
}

// rankEpisodes returns the most important of the eligible episodes, or nil. Each criterion outranks all later ones, and the first
// episode wins a tie.
func rankEpisodes(g *model.Group, episodes []*model.Episode, isEligible func(*model.Episode) bool) *model.Episode {
	var best *model.Episode
	most := -1
	for _, e := range episodes {
		if !isEligible(e) {
			continue
		}

		isRedirect := len(e.Causes) > 0 && e.Causes[0].Name == causes.NotLeader // any fault of a member says more
		isActive := e.IsOngoing() && HasBeginning(e)
		weight := 0
		for _, counts := range []bool{
			isActive && deref(e.Span).State == model.Down,
			isActive && e.Impact != model.NoImpact && !isRedirect,
			e.Mistake != "" && !e.IsTentative,
			StopPoint(e) != "" && len(g.Ledgers.Pairs) > 0 && !isRedirect, // with messages, the failure point is the headline
			isActive,
			!isRedirect,
			StopPoint(e) != "",
			e.Impact != model.NoImpact,
			e.Impact == model.Blocked || e.Impact == model.Lost,
		} {
			weight *= 2
			if counts {
				weight++
			}
		}

		if weight > most {
			best, most = e, weight
		}
	}
	return best
}

// MayLackStart reports whether g is from a part of a trace of calls, so that its incident may be older than the lines show.
func MayLackStart(g *model.Group) bool {
	return g.Replay != nil && g.Replay.Contract != "" && g.Replay.IsIncomplete
}
