package members

import (
	"cmp"

	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/model"
)

// findLastRole returns the last role that the log of a member states for a group, or its logged exit. It returns nil if
// there is neither. Unlike a status, it infers nothing from silence or from the lines of peers.
func (l *Logs) findLastRole(m *history.Member, group string) (last *model.LoggedRole) {
	if status, f := l.findExit(m); f != nil {
		last = &model.LoggedRole{Role: "failed", Since: *l.locate(f.LastPos, f.End)}
		if status == model.MemberStopped {
			last.Role = "stopped"
		}
		return last
	}

	for _, f := range l.h.FactsBy[m.Index] {
		role := nameLoggedRole(f)
		if role == "" || f.Group != group && !f.BeginsRun {
			continue
		}

		var term uint64
		if f.Has(model.HasTerm) {
			term = uint64(f.Term)
		}

		// A candidate has a new term for each election that it loses, and loses its leader along the way.
		wasCandidate := last != nil && (last.Role == "candidate" || last.Role == "pre-candidate")
		isSameTerm := last != nil && (term == 0 || last.Term == 0 || term == last.Term)
		switch {
		case wasCandidate && role == "leaderless":
		case last != nil && last.Role == role && !f.BeginsRun && (isSameTerm || wasCandidate):
			last.Term = cmp.Or(term, last.Term)
		default:
			last = &model.LoggedRole{Role: role, Term: term, Since: *l.locate(f.Pos, f.At)}
		}
	}

	if last != nil && last.Role == "leader" {
		last.IsReplaced = l.IsReplaced(m, group)
	}
	return last
}

// nameLoggedRole returns the role that a line states for its own node, or "".
func nameLoggedRole(f *history.Fact) string {
	switch {
	case f.BeginsRun:
		return "started"
	case f.View == history.Leads:
		return "leader"
	case f.Sign == model.RoleTaken && f.Has(model.HasRole):
		return generic.Deref(NameRole(f.Role))
	case f.Sign == model.LeaderKnown && f.View == history.KnowsLeader:
		return "follower"
	case f.Sign == model.CampaignBegun:
		return "candidate"
	case f.HasSign(model.QuorumLost, model.LeaderLost):
		return "leaderless"
	}
	return ""
}
