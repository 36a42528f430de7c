package remedies

import (
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/systems"
)

// A remedy is chosen by the name of a cause. This file checks what its steps assume against the rest of the evidence.

// quorumPurpose removes the purpose with which the packs end the template for the title of a start.
var quorumPurpose = strings.NewReplacer(" to restore a quorum", "", " to restore a majority of the voters", "")

// showsAbsentMajority reports whether the member table lacks a quorum. Without a list of the voters, a table of one or two
// rows is probably incomplete.
func showsAbsentMajority(g *model.Group) bool {
	return g.Members.LacksQuorum() && (countVoters(g) > 0 || g.Members.CountVoters() > 2)
}

// chooseTitle returns the template of a remedy's title that assumes no more than the scene shows.
func (s *scene) chooseTitle(r *systems.Remedy) string {
	title := r.Title
	if s.mayHaveQuorum {
		title = quorumPurpose.Replace(title)
	}
	if when, _, _ := r.SplitTitle(); when == "" && s.mayBeRunning {
		title = "If it is not running: " + answer.Uncapitalize(title, nil)
	}
	return title
}

// withoutUnmet removes the remedies for missing nodes whose assumptions the member table or the answer contradicts.
func withoutUnmet(list []model.Remedy, s *scene) []model.Remedy {
	g, nodes := s.group, s.roles[concerned]
	mayBeDown := func(m model.MemberState) bool { return m.Status != model.MemberRunning }
	isComplete := g.Members.CountVoters() >= max(countVoters(g), 3) // see showsAbsentMajority
	if causes.Has(s.cause, causes.NamesObservers) && len(nodes) == 0 && isComplete && !slices.ContainsFunc(g.Members, mayBeDown) {
		return nil // there is no voter to start, and none is lost
	}

	if s.mayHaveQuorum && causes.Has(s.cause, causes.LacksQuorum|causes.NamesObservers) { // no forced recovery is offered
		return slices.DeleteFunc(list, func(r model.Remedy) bool { return r.Destroys != "" })
	}

	// A node that has just logged a fatal error still has its machine and its disk, and removing a member takes a leader.
	isLeaderless := claims(g, model.ClaimNoLeader)

	// The address that a client dials may be that of a proxy, and does not show which member to remove.
	hasOnlyClients := len(g.Members) > 0 && !slices.ContainsFunc(g.Members, func(m model.MemberState) bool {
		return m.LastLine != nil || m.Status == model.MemberRunning
	})
	if s.cause == causes.NodeDown && (isLeaderless || hasOnlyClients || len(listCrashed(g, nodes)) > 0) {
		return slices.DeleteFunc(list, func(r model.Remedy) bool { return r.Destroys != "" })
	}
	return list
}

// listCrashed returns those of nodes whose own logs end in a fatal error.
func listCrashed(g *model.Group, nodes []string) []string {
	return slices.DeleteFunc(slices.Clone(nodes), func(name string) bool {
		m := g.Members.Find(name)
		if m == nil || m.Evidence == nil || m.LastLine == nil {
			return true
		}
		// In a stream that several nodes share, a peer's refused connection follows the node's last line.
		isOwnLine := m.Evidence.Source == m.LastLine.Source && !m.Evidence.Time.After(m.LastLine.Time)
		return m.Status != model.MemberDown || !isOwnLine
	})
}

// withFixFirst puts a step before the start of nodes that crashed. A crash loop has its own.
func withFixFirst(steps []model.AnswerStep, g *model.Group, cause string, nodes []string) []model.AnswerStep {
	crashed := listCrashed(g, nodes)
	if len(crashed) == 0 || !causes.Has(cause, causes.NodeIsDown) || claims(g, model.ClaimCrashLoop) {
		return steps
	}

	at := 0
	if len(steps) > 0 && steps[0].IsFromQuote { // that step says how to fix it
		at = 1
	}
	return slices.Insert(slices.Clone(steps), at, model.AnswerStep{Says: answer.Say("fix-exit", answer.About(g, crashed))})
}
