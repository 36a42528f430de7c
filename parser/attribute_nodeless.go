package parser

import (
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/dialect"
	"github.com/raftdiag/raftdiag/parser/internal/item"
)

// In a merged stream, a node that sends nothing cannot be told from the others, and a failed cluster sends little. Its lines
// enter no lane, but still describe the group.

// NodelessFailures counts the lines at the end of a source that name no node, and show that its group does not work.
type NodelessFailures struct {
	Leaderless int64 `json:",omitempty"` // states without a leader, since the last sign of one
	Timeouts   int64 `json:",omitempty"` // of proposals, since the last commit
}

// noteNodeless updates the counts of the event's group. In a log that has groups, no commit would end a timeout without one.
func (s *source) noteNodeless(e *model.Event, hasGroups bool) {
	if e.Node != 0 && len(s.nodeless) == 0 {
		return
	}

	n := s.nodeless[e.Group]
	switch {
	case e.Role == model.Leader, e.Kind == model.Sent && isAppendOrHeartbeat(e.Type):
		n.Leaderless = 0
	case e.Kind == model.Committed, e.Kind == model.EntryCommitted, e.Kind == model.Applied:
		n.Timeouts = 0
	case e.Node != 0:
		return
	case e.Kind == model.State && (e.Role == model.Candidate || e.Role == model.PreCandidate):
		n.Leaderless++
	case e.Kind == model.ProposalTimedOut && (e.Group != "" || !hasGroups):
		n.Timeouts++
	}

	if n == (NodelessFailures{}) {
		delete(s.nodeless, e.Group)
		return
	}
	if s.nodeless == nil {
		s.nodeless = map[string]NodelessFailures{}
	}
	s.nodeless[e.Group] = n
}

// Nodeless returns, by group, the failures at the end of a source that could not be attributed to a node.
func (r *Result) Nodeless(source string) map[string]NodelessFailures {
	if s := r.sources[source]; s != nil {
		return s.nodeless
	}
	return nil
}

// A roleChange is the last one that raft-rs logged, with the node's ID. The Ready that follows has that role and term.
type roleChange struct {
	node model.NodeID
	role model.Role
	term model.Term
	line int64
}

func (c *roleChange) note(it *item.Item, line int64) {
	e := &it.Event
	if it.Dialect != dialect.RaftRs || e.Symptom.Sign != model.RoleTaken || len(e.Symptom.Self) == 0 {
		return
	}
	if n, ok := ascii.ParseUint([]byte(e.Symptom.Self[0])); ok {
		*c = roleChange{model.NodeID(n), e.Role, e.Term, line}
	}
}

// take returns the node whose new role the state e shows, or 0.
func (c *roleChange) take(e *model.Event, line int64) model.NodeID {
	const linesOfCampaign = 4 // the library logs its vote requests in between
	was := *c
	*c = roleChange{}

	// A state with a leader may be that of any follower.
	if was.role != e.Role || was.term != e.Term || e.Lead != 0 || line > was.line+linesOfCampaign {
		return 0
	}
	return was.node
}
