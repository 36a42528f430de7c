package hypotheses

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/decision"
	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
)

// An UnknownError is the last error of a log that no rule recognises.
type UnknownError struct {
	model.ErrorLine
	At model.Stamp // NoStamp if the line has no time

	IsExit bool // a program has ended with it

	// If it IsOngoing, Since is an earlier line from which on it recurs, and SinceAt the time of that line or NoStamp.
	Since   model.Position
	SinceAt model.Stamp
}

// judgeUnknownErrors adds a result to each group for the first of the errors that goes on to the end, or that no sign of health follows.
func judgeUnknownErrors(groups []model.Group, ends check.Endings, histories history.Histories, o Options) {
	errors := o.Errors
	if len(errors) == 0 {
		return
	}

	isOpen := map[*history.History]map[int]bool{} // many groups share one history
	for _, h := range histories {
		isOpen[h] = map[int]bool{}
		for k, e := range errors {
			isOpen[h][k] = slices.ContainsFunc(h.Members, func(m *history.Member) bool {
				return hasWritten(h, m, e.Last.Source) && !h.HasOutlived(m, e.At) && !h.IsHealthyAfter(m, e.Last.Position(), e.At)
			})
		}
	}

	placed := listPlacedSources(groups)
	for i := range groups {
		g := &groups[i]
		h, _ := histories.FindGroup(g.Group)
		for k, e := range errors {
			isDuring, isAfter := decision.CompareWithMessages(g, &model.Where{Source: e.Last.Source, Line: e.Last.Line})
			counts := isAfter || !isDuring && isOpen[h][k]
			if e.IsOngoing {
				counts = concerns(g, e.Last.Source, placed) && !e.isAccountedFor(g, h) && !e.isOfEarlierLog(g, o.EndOf)
			}

			if counts {
				ends[g.Group] = append(ends[g.Group], claimUnknownError(e, ends[g.Group]))
				break
			}
		}
	}
}

// isAccountedFor reports whether the logs of g show what came of an ongoing error. A server logs little once it works again, so the
// errors of an incident that is over can be its last lines. h may be nil.
func (e UnknownError) isAccountedFor(g *model.Group, h *history.History) bool {
	endsLater := func(x model.Episode) bool {
		return e.SinceAt != model.NoStamp && phrase.DecodeStamp(x.End) >= e.SinceAt
	}
	if slices.ContainsFunc(g.Episodes, endsLater) {
		return true
	}
	if h == nil {
		return false
	}

	// Without a server's log, a client's failed connections are judged as a link.
	isJudged := func(f *history.Fact) bool { return f.What() == model.ClientLink && f.LastPos == e.Last.Position() }
	isOfShutdown := h.HasStamps && h.ShutdownAt <= h.End && e.SinceAt >= h.ShutdownAt
	if isOfShutdown || slices.ContainsFunc(h.Facts, isJudged) {
		return true
	}

	// Messages and commits go on beside errors, and so do not show that those have ended.
	return len(g.Ledgers.Pairs) == 0 && slices.ContainsFunc(h.Members, func(m *history.Member) bool {
		return hasWritten(h, m, e.Since.Source) && h.IsHealthyAfter(m, e.Since, e.SinceAt)
	})
}

func hasWritten(h *history.History, m *history.Member, source string) bool {
	return slices.ContainsFunc(h.FactsBy[m.Index], func(f *history.Fact) bool { return f.Pos.Source == source })
}

// isOfEarlierLog reports whether the writer of an ongoing error went on in another log, as after a rotation or a restart, for longer
// than the error took to recur. endOf may be nil.
func (e UnknownError) isOfEarlierLog(g *model.Group, endOf func(source string) model.Stamp) bool {
	if endOf == nil {
		return false
	}

	goesOn := func(source string) bool { return endOf(source)-endOf(e.Last.Source) > e.At-e.SinceAt }
	return slices.ContainsFunc(g.Nodes, func(n model.NodeState) bool {
		return slices.Contains(n.Sources, e.Last.Source) && slices.ContainsFunc(n.Sources, goesOn)
	})
}

// claimUnknownError returns the result for e. It keeps what the other results quote from the lines below e.
func claimUnknownError(e UnknownError, others []*check.Result) *check.Result {
	says := "These logs do not show whether the cluster is healthy: no sign of health follows an unrecognised error."
	switch {
	case e.IsExit:
		says = "These logs end with a fatal error, and do not show whether the cluster is healthy."
	case e.IsOngoing:
		says = "Errors recur until these logs end, and no line shows that they are harmless."
	}

	lines := []model.Quote{e.Last}
	for _, r := range others {
		isBelow := func(q model.Quote) bool { return q.Source == e.Last.Source && q.Line > e.Last.Line }
		lines = check.AddQuotes(lines, generic.Filter(r.Claim.Lines(), isBelow)...)
	}

	symptom := check.NewSymptom(model.Open, model.ObservedBasis, says, nil, lines)
	symptom.Detail, symptom.UnknownError = e.Reason, &e.ErrorLine
	symptom.Steps = []model.AnswerStep{{Says: "Read this error and the lines around it.", Run: []string{}}}
	if e.At != model.NoStamp && e.Lines == 1 {
		symptom.Since = phrase.Stamp(e.At)
	}

	r := check.NewClaim(check.UnknownError, "", model.Findings{Symptom: symptom})
	r.Claim.IsExit = e.IsExit
	return r
}
