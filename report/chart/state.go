package chart

import (
	"cmp"
	"slices"

	statements "github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// listStates returns what each node's own lines show last, up to the moment of a row. Without reads, it only names the nodes.
func (b *builder) listStates(r *row, reads bool) (states []model.SceneNode) {
	t := b.lifeOf[r.at.Lane]
	for _, id := range t.Nodes {
		var end timeline.Proof
		if reads {
			end = b.findPlace(r, id)
		}
		states = append(states, b.readState(id, end))
	}
	return states
}

// findPlace returns the position that follows a row in a node's log, or no proof if the node has logged nothing by then. A node that has
// not started again is still in an earlier life.
func (b *builder) findPlace(r *row, id model.NodeID) timeline.Proof {
	for _, t := range slices.Backward(b.Lives) {
		l := t.Lane(id)
		if l == nil || t.Life > b.lifeOf[r.at.Lane].Life {
			continue
		}
		if lo, _ := l.Bounds(); b.placeAfter(r, l) > lo {
			return timeline.Proof{Lane: l, I: b.placeAfter(r, l)}
		}
	}
	return timeline.Proof{}
}

// readState returns the state of a node before a position. Each value is the newest, and not the highest: a faulty node may lower it.
func (b *builder) readState(id model.NodeID, end timeline.Proof) model.SceneNode {
	s := model.SceneNode{Node: b.NodeName(id), IsTermUnknown: true, IsCommitUnknown: true}
	if !end.OK() {
		return s
	}

	l := end.Lane
	lo, _ := l.Bounds()
	for _, run := range l.Incarnations {
		if run.Begin < end.I && run.Opened == "boot" {
			lo = max(lo, run.Begin)
		}
	}

	var e model.Event
	for i := lo; i < end.I; i++ {
		l.ReadEvent(i, &e)
		e.Set = statements.LoggedFields(&e)
		updateRole(&s, &e)
		updateIndexes(&s, &e)
	}
	s.CommitBefore, s.AsOf, s.Time = s.Commit, new(model.Where(e.Pos)), b.formatTime(e.Time)
	return s
}

// updateRole takes the role and the term from a line that states them, or from a message that only one role sends.
func updateRole(s *model.SceneNode, e *model.Event) {
	const stopped = string(model.MemberStopped)
	role := model.UnknownRole

	switch e.Kind {
	case model.Booted:
		s.Role = ""
	case model.Stopped, model.Panicked:
		s.Role = stopped
		return
	case model.RoleChanged, model.State, model.Ready, model.HardStateSaved:
		role = e.Role
	case model.Sent:
		// A pre-vote has the next term, and a message may be logged after its sender has entered a later one.
		isOfOwnTerm := e.Type.IsNetwork() && !isPreVote(e) && uint64(e.Term) >= s.Term
		if !isOfOwnTerm {
			return
		}

		// A winner may repeat its request.
		if isStated := s.Role != "" && uint64(e.Term) == s.Term; !isStated || e.Type != model.MsgVote {
			role = roleOfSender(e)
		}
	default:
		return
	}

	if e.Has(model.HasTerm) {
		if uint64(e.Term) != s.Term {
			s.Role = ""
		}
		s.Term, s.IsTermUnknown = uint64(e.Term), e.Listed(model.HasTerm) == "-1"
	}
	s.Role = cmp.Or(nameRole(role), s.Role)
}

func roleOfSender(e *model.Event) model.Role {
	switch e.Type {
	case model.MsgApp, model.MsgHeartbeat, model.MsgSnap:
		return model.Leader
	case model.MsgVote:
		return model.Candidate
	case model.MsgAppResp, model.MsgVoteResp, model.MsgHeartbeatResp:
		if !e.Reject {
			return model.Follower
		}
	}
	return model.UnknownRole
}

func updateIndexes(s *model.SceneNode, e *model.Event) {
	setCommit := func(index model.Index) {
		if isPlausible(index) {
			s.Commit, s.IsCommitUnknown = uint64(index), false
		}
	}

	switch e.Kind {
	case model.Committed:
		if e.Set&(model.HasCommit|model.HasLast) != 0 {
			setCommit(max(e.Commit, e.Last))
		}
	case model.EntryCommitted:
		setCommit(max(e.Index, model.Index(s.Commit)))
	case model.Sent: // a heartbeat may have less than the leader's commit index
		if e.Type == model.MsgApp && e.Has(model.HasCommit) && uint64(e.Commit) > s.Commit {
			setCommit(e.Commit)
		}
	case model.Applied:
		if e.Has(model.HasIndex) {
			s.Applied = new(uint64(e.Index))
		}
	case model.Booted, model.State, model.Ready, model.HardStateSaved, model.LogRow:
		if e.Has(model.HasCommit) {
			setCommit(e.Commit)
		}
		if e.Has(model.HasApplied) {
			s.Applied = new(uint64(e.Applied))
		}
	}
}

// unshift gives states with [model.ShiftedIndexes] the indexes that their nodes logged. A state cannot hold -1, and then has none.
func unshift(states []model.SceneNode) {
	for k := range states {
		s := &states[k]
		s.IsCommitUnknown = s.IsCommitUnknown || s.Commit == 0
		s.Commit = max(s.Commit, 1) - 1
		s.CommitBefore = s.Commit
		if s.Applied != nil {
			s.Applied = numberIf(true, int64(*s.Applied)-1)
		}

		for i := range s.Log {
			s.Log[i].First--
			s.Log[i].Last--
		}
	}
}

// isPlausible reports whether a number has not wrapped around below zero, and is exact in the page's script.
func isPlausible[T ~uint64](n T) bool { return n < 1<<53 }

// addLogs gives the nodes of s, as listStates returns them, their logs at the moment of a row.
func (b *builder) addLogs(s *model.Scene, r *row) {
	s.Moment = "after the last quoted line"
	if at := b.formatTime(r.event.Time); at != "" {
		s.Moment = "at " + at
	}

	for k, id := range b.lifeOf[r.at.Lane].Nodes {
		b.readEntries(b.findPlace(r, id)).describe(&s.Nodes[k])
	}
}

// addLostEntries adds the state of each node before it lost entries, if it did so between two rows.
func (b *builder) addLostEntries(s *model.Scene, first, last *row) {
	for _, id := range b.lifeOf[last.at.Lane].Nodes {
		from, to := b.findPlace(first, id), b.findPlace(last, id)
		if !from.OK() || !to.OK() {
			continue
		}

		if from.Lane != to.Lane { // the cluster has begun anew
			_, from.I = from.Lane.Bounds()
		} else {
			losses := b.readEntries(to).losses
			k, _ := slices.BinarySearch(losses, from.I)
			if k == len(losses) {
				continue
			}
			from.I = losses[k]
		}

		state := b.readState(id, from)
		b.readEntries(from).describe(&state)
		s.Before = append(s.Before, state)
	}
}
