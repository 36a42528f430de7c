package answer

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/internal/base/majority"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// StateOfGroup returns the state in which its open spans and its breaches leave a group. OK and RECOVERED are never the default.
func (s *Source) StateOfGroup(g *model.Group) model.AnswerState {
	open := findOpenState(g)
	showsWork := deref(g.Accounts).Writes.Newest != model.WriteNotShown

	switch main := MainEpisode(g); {
	case open == model.Down:
		return model.Down
	case open == model.Impaired, g.Stress != nil && len(g.Violations) > 0: // the journal shows whether writes succeed
		return model.Impaired
	case len(g.Violations) > 0:
		return s.stateOfViolation(g, &g.Violations[0])
	case len(g.Breaches()) > 0:
		return model.Impaired
	case open == model.Open:
		return model.Open
	case main != nil && showsWork:
		return s.StateOf(g, main)
	case main == nil && showsWork && g.Verdict == model.Healthy:
		return model.Fine
	}
	return model.Open
}

// findOpenState returns the worst state of the ongoing episodes, or the empty string if there is none. A member's fault does not
// settle a doubt about the writes: they may be down.
func findOpenState(g *model.Group) model.AnswerState {
	var ofWrites, ofMembers []model.AnswerState
	for i := range g.Episodes {
		switch e := &g.Episodes[i]; {
		case !e.IsOngoing(), !HasBeginning(e) && len(g.Episodes) > 1:
		case e.Impact == model.NoImpact:
			ofMembers = append(ofMembers, model.Impaired)
		default:
			ofWrites = append(ofWrites, OngoingStateOf(g, e))
		}
	}

	for _, state := range []model.AnswerState{model.Down, model.Impaired, model.Open} {
		if slices.Contains(ofWrites, state) {
			return state
		}
	}
	return cmp.Or(ofMembers...)
}

// stateOfViolation is the state of a group whose answer is about an impossible state.
func (s *Source) stateOfViolation(g *model.Group, v *model.Violation) model.AnswerState {
	switch {
	case s.findOutage(g) != nil:
		return model.Down
	case SeesCommits(g), deref(g.Accounts).Writes.Newest == model.WriteSucceeded:
		return model.Impaired
	case causes.Has(v.Name, causes.StopsNode):
		return model.Down
	}
	return model.Open
}

// findOutage returns the main episode if it leaves the group down, or nil.
func (s *Source) findOutage(g *model.Group) *model.Episode {
	if e := MainEpisode(g); e != nil && s.StateOf(g, e) == model.Down {
		return e
	}
	return nil
}

// StateOf is the state in which an episode leaves its group.
func (s *Source) StateOf(g *model.Group, e *model.Episode) model.AnswerState {
	isDecided := e.FailurePoint != nil || e.Impact == model.NoImpact || e.Index != nil || e.Overdue != nil
	switch {
	case e.IsOngoing():
		return OngoingStateOf(g, e)
	case !isDecided || !s.showsSuccess(g, e):
		return model.Open
	case len(s.listAbsent(g, e))+len(nodesBehind(g, e)) == 0:
		return model.Recovered
	case e.Span != nil: // a member that is overdue has a span of its own, so it is too early to tell
		return model.Open
	}
	return model.Impaired
}

// OngoingStateOf returns the state of a group during an episode that has not ended.
func OngoingStateOf(g *model.Group, e *model.Episode) model.AnswerState {
	if e.Span != nil {
		return e.Span.State
	}

	hasProvenCause := len(e.Causes) > 0 && certaintyOf(g, e, &e.Causes[0]) == model.Proven
	isTracedElection := deref(e.FailurePoint) == causes.NoLeader && len(g.Ledgers.Pairs) > 0
	isOnlyDelayed := e.Impact == model.SlowedBy && (FollowsEntry(e) || isTracedElection)
	switch {
	case e.Impact == model.NoImpact, e.Served != nil && g.Accounts != nil:
		return model.Impaired
	case e.Overdue != nil && e.Impact == model.Blocked:
		return model.Down
	case e.IsTentative && e.FailurePoint == nil:
		return model.Open
	case deref(e.Gate) == "forwarded": // the leader still commits what reaches it
		return model.Impaired
	case deref(e.FailurePoint) == causes.ApplyStalled && len(e.Causes) > 0 && isOfFollowers(g, e.Causes[0].Nodes):
		return model.Impaired
	case e.FailurePoint != nil && isOnlyDelayed:
		return model.Impaired
	case e.FailurePoint != nil, e.Index != nil && e.Impact == model.Blocked:
		return model.Down
	case hasProvenCause && causes.Has(e.Causes[0].Name, causes.NodeIsDown|causes.StopsNode) && !hasLeaderWithQuorum(g):
		return model.Down
	case hasProvenCause:
		return model.Impaired
	}
	return model.Open
}

// hasLeaderWithQuorum reports whether the member table has a majority of the voters as running, with a leader among them.
func hasLeaderWithQuorum(g *model.Group) bool {
	running := slices.DeleteFunc(slices.Clone(g.Members), func(m model.MemberState) bool { return m.Status != model.MemberRunning })
	hasLeader := slices.ContainsFunc(running, func(m model.MemberState) bool { return deref(m.Role) == "leader" })
	return hasLeader && majority.Reached(running.CountVoters(), g.Members.CountVoters())
}

// isOfFollowers reports whether none of some nodes has led, and they are a minority of the voters or the leader applies all its entries.
func isOfFollowers(g *model.Group, nodes []string) bool {
	leader := LastLeader(g)
	isLeaderCurrent := leader != nil && slices.ContainsFunc(g.Nodes, func(n model.NodeState) bool {
		return n.Node == *leader.Leader && n.Applied != nil && *n.Applied >= deref(n.Commit)
	})
	hasLed := func(t model.TermRow) bool { return slices.Contains(nodes, deref(t.Leader)) }
	areFollowers := leader != nil && !slices.ContainsFunc(g.Ledgers.Leadership, hasLed)
	return areFollowers && (majority.Reached(len(g.Voters)-len(nodes), len(g.Voters)) || isLeaderCurrent)
}

// showsSuccess reports whether the logs show a recovery: a commit of the episode's entry, or activity of the nodes that were
// down.
func (s *Source) showsSuccess(g *model.Group, e *model.Episode) bool {
	if e.Index != nil {
		if !slices.ContainsFunc(g.Nodes, func(n model.NodeState) bool { return n.Commit != nil }) {
			return e.Impact == model.SlowedBy
		}
		return slices.ContainsFunc(g.Nodes, func(n model.NodeState) bool { return deref(n.Commit) >= *e.Index })
	}

	if e.FailurePoint != nil || len(e.Causes) == 0 || !causes.Has(e.Causes[0].Name, causes.NodeIsDown) {
		return true // a leader, a quorum or a write is what ended it
	}

	return !slices.ContainsFunc(e.Causes[0].Nodes, func(n string) bool {
		return g.Members.StatusOf(n) == model.MemberUnknown && s.lastLine[n].IsZero()
	})
}
