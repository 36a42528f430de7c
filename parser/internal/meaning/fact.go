package meaning

import (
	"bytes"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/record"
	"github.com/raftdiag/raftdiag/parser/internal/scan"
	v "github.com/raftdiag/raftdiag/parser/internal/vocabulary"
)

// planFact plans the event of a shape that has no message: a state, a proposal, a commit, an apply or a Progress. It adds none if
// the shape lacks what its kind needs.
func (s *shape) planFact() {
	kind := s.lesson.kind
	if s.mapped != nil {
		kind = s.mapped.kind
	}
	if kind == model.NoKind {
		kind = s.findKind()
	}

	p := s.newPlan(kind)
	e := &p.event
	index := func(fields ...v.Field) bool { return take(p, &e.Index, model.HasIndex, indexForm, fields...) }
	if isFailure(kind) {
		take(p, &e.Text, 0, textForm, v.Error)
	}

	ok := true
	switch kind {
	case model.State:
		s.planState(p)
	case model.Booted:
		s.planLog(p)
		s.planVoters(p)
	case model.ConfigChanged:
		ok = s.planVoters(p)
	case model.ProgressRow:
		ok = s.planProgress(p, s.has(v.Self))

	case model.Committed:
		ok = take(p, &e.Commit, model.HasCommit, indexForm, s.orRangeEnd(v.Commit, v.Index)...)
	case model.Applied:
		ok = index(s.orRangeEnd(v.Index, v.Applied)...)
	case model.LogRow:
		ok = take(p, &e.Last, model.HasLast, indexForm, v.LastIndex, v.Index)
		take(p, &e.Commit, model.HasCommit, indexForm, v.Commit)

	case model.Proposed:
		index(v.Index)
		take(p, &e.Term, model.HasTerm, termForm, v.Term, v.OwnTerm, v.LogTerm)
	case model.Waiting, model.ProposalTimedOut, model.ApplyFailed:
		index(v.Index, v.Commit)

	case model.SendFailed:
		ok = take(p, &e.Peer, model.HasPeer, mentionForm, v.To, v.Peer)
	case model.Proposing, model.Replied, model.Stopped, model.ProposalDropped, model.StorageFailed:
	default:
		ok = false
	}

	if ok {
		s.plans = append(s.plans, p)
	} else {
		clear(s.used)
	}
}

// orRangeEnd adds the new index of "commit advanced from=4 to=5" to some fields.
func (s *shape) orRangeEnd(fields ...v.Field) []v.Field {
	if s.has(v.To) && s.Way == 0 && s.slot(s.at[v.To]).Class == record.Number {
		return append(fields, v.To)
	}
	return fields
}

// findKind classifies a shape by its words and its fields.
func (s *shape) findKind() model.Kind {
	isOfWrite := s.Says(v.Proposal | v.Write)
	hasPosition := s.hasOwnTerm() || s.has(v.Commit, v.LastIndex)
	role, roleField := s.newRole()
	hasRole := role != model.UnknownRole || roleField != v.None
	isProse := !s.example.HasFields
	isOfMessage := s.Naming > 0 && !s.IsLoose // its values may be those of a message

	switch {
	case role != model.UnknownRole, roleField == v.To, hasRole && s.Says(v.Becomes) && !s.Says(v.Fails):
		return model.State
	case s.Says(v.OtherTopic):
	case s.reportsFailure(), s.Says(v.Redirects), isOfWrite && s.Says(v.Rejects):
		return s.findFailure()

	case s.has(v.From) && s.hasOutcome() && !s.has(v.Next): // the index is that of a response, and not what the leader counts
	case s.has(v.Match) && s.has(v.Peer, v.Member, v.To, v.From, v.ID), s.has(v.Next) && (isProse || s.has(v.Inflight)) &&
		s.has(v.Peer, v.Member, v.To):
		return model.ProgressRow
	case isOfMessage, s.has(v.Peer) && !s.isInProse(v.Peer):
	case s.Says(v.Waits):
		if isOfWrite || s.Says(v.Commits) {
			return model.Waiting
		}

	case s.Says(v.Applies) && s.Says(v.Occasional): // without the other entries, the applied index would seem stuck
		if s.has(v.Voters) {
			return model.ConfigChanged
		}
	case s.Says(v.Starts) && isProse && s.has(v.Self) && hasPosition && !isOfWrite && s.Naming == 0 && !s.Says(v.Elects|v.Applies):
		return model.Booted
	case s.Says(v.Applies) && s.has(v.Index, v.Applied, v.To):
		return model.Applied
	case s.isInProse(v.LastIndex) && s.Naming == 0 && !s.Says(v.Elects):
		return model.LogRow
	case s.Says(v.Commits) && s.has(v.Commit, v.Index, v.To) && (s.has(v.Index) || !s.Says(v.Proposal|v.Write)):
		return model.Committed

	case s.Says(v.Proposal) && s.Says(v.Finishes|v.Commits|v.Applies):
		return model.Replied
	case s.has(v.Index) && isOfWrite && !s.Says(v.Finishes|v.Response|v.Commits|v.Applies) &&
		(isProse || s.Says(v.Proposal|v.Appends|v.Accepts) || s.Naming > 0):
		return model.Proposed
	case s.Says(v.Proposal) && s.SaysOnly(v.Proposal|v.Write|v.Node|v.Receives|v.Sends|v.Request),
		s.Says(v.Proposal) && s.Way == v.Receives && !s.Says(v.Response) && !s.hasPeer():
		return model.Proposing
	case s.Says(v.Appends) && s.has(v.LastIndex, v.Index):
		return model.LogRow

	case s.Says(v.Starts) && s.SaysOnly(v.Starts|v.Node) && (hasPosition || s.has(v.Voters, v.Peers)):
		return model.Booted
	case s.Says(v.Stops) && s.SaysOnly(v.Stops|v.Node):
		return model.Stopped

	case hasRole && s.key(roleField).Origin != record.InHead, s.hasOwnCommit() && !s.hasPeer():
		return model.State
	case s.has(v.Applied) && !s.hasPeer():
		return model.Applied
	case s.Way != 0: // the values are those of a message of another protocol
	case s.has(v.Voters):
		return model.ConfigChanged
	case isProse && s.has(v.LastIndex) && s.key(v.LastIndex).Origin != record.InHead && !s.has(v.LastTerm):
		return model.LogRow
	case isProse && (s.isInProse(v.Leader) && !s.has(v.From) || s.has(v.Vote) || s.isInProse(v.OwnTerm) && !s.hasPeer() ||
		s.hasOwnTerm() && s.has(v.Self) && !s.hasPeer()):
		return model.State
	}
	return model.NoKind
}

// isOfEntry reports whether the term of a shape is that of an entry, because an index is beside it in a printed struct.
func (s *shape) isOfEntry() bool {
	return s.has(v.Term) && s.has(v.Index) && s.key(v.Term).Parent == s.key(v.Index).Parent && s.key(v.Term).Parent.Inside != v.OfRecord &&
		s.key(v.Term).Origin == record.InField
}

// hasOwnTerm reports whether the shape has a term outside of its head and of any printed struct.
func (s *shape) hasOwnTerm() bool {
	isOutside := func(f v.Field) bool {
		return s.has(f) && (s.key(f).Origin == record.InProse || s.key(f).Parent.Inside == v.OfRecord)
	}
	return isOutside(v.OwnTerm) || isOutside(v.Term) && !s.has(v.Index)
}

// hasOwnCommit reports whether the shape has a commit index that is not just one of several values in its head.
func (s *shape) hasOwnCommit() bool {
	return s.has(v.Commit) && s.key(v.Commit).Origin != record.InHead
}

func isDropError(err []byte) bool   { return bytes.Contains(err, []byte("proposal dropped")) }
func isSocketError(err []byte) bool { return bytes.Contains(err, []byte("i/o timeout")) }

// findFailure classifies a shape that reports a failure. An application's own errors have no kind.
func (s *shape) findFailure() model.Kind {
	var err []byte
	if s.has(v.Error) {
		err = s.slot(s.at[v.Error]).Value
	}

	trouble := max(scan.Trouble(err), scan.Trouble([]byte(s.Text)))
	isOfTimer := err == nil && strings.Contains(strings.ToLower(s.Text), "timeout") && !s.Says(v.Fails) // "timeout extended for 2"
	isOfTransport := trouble > model.NoTrouble && trouble < model.UnclearTrouble && !isOfTimer
	isLate := s.Says(v.TimesOut) || scan.Trouble(err) == model.TimedOut
	isOfClient := s.Says(v.Write) && !s.Says(v.Response) && !isSocketError(err) // not a write to a socket
	isOfProposal := s.Says(v.Proposal|v.Commits|v.Applies) || isOfClient
	isProse := !s.example.HasFields

	switch {
	case s.has(v.To, v.Peer) && (s.Way == v.Sends || isOfTransport && isProse) && !s.Says(v.Redirects):
		return model.SendFailed
	case s.Naming > 0 && !s.IsLoose, s.has(v.Peer), s.isInProse(v.From):
	case isOfProposal && isLate:
		return model.ProposalTimedOut
	case s.Says(v.Proposal) && s.Says(v.Drops), isDropError(err), isProse && s.Says(v.Proposal|v.Write) && s.Says(v.Rejects|v.Drops):
		return model.ProposalDropped
	case isProse && s.Says(v.Commits|v.Applies) && s.has(v.Index, v.Commit) && !s.Says(v.Proposal|v.Write):
		return model.ApplyFailed
	case s.Says(v.Proposal|v.Write) && !isProse:
		return model.Replied // with a redirect or an error, so the client no longer waits
	}
	return model.NoKind
}

// newRole returns the role that the words give the writer, as in "became leader", or else the field that has it, as in role=leader
// and from=candidate to=leader.
func (s *shape) newRole() (model.Role, v.Field) {
	isRole := func(f v.Field) bool {
		if !s.has(f) {
			return false
		}
		_, ok := v.ParseRole(s.slot(s.at[f]).Value)
		return ok
	}

	isOfOther := s.Role == model.Leader && s.isInProse(v.Leader) || s.Role == model.Candidate && s.isInProse(v.Candidate) ||
		s.Role == model.Follower && s.isInProse(v.Peer) && strings.Contains(strings.ToLower(s.key(v.Peer).Path), "follower")
	isChange := s.Says(v.Becomes) || s.Says(v.Changes|v.Wins) && !s.example.HasFields
	isElection := s.Says(v.Elects) && !s.Says(v.OtherTopic|v.Stops) && s.Naming == 0

	switch {
	case isRole(v.To):
		return model.UnknownRole, v.To
	case s.Says(v.Fails):
	case isChange && s.Role != model.UnknownRole && !isOfOther:
		return s.Role, v.None
	case isElection && s.Says(v.Wins):
		return model.Leader, v.None
	case isElection && s.Says(v.Starts) && !s.Says(v.TimesOut) && !s.example.HasFields:
		return model.Candidate, v.None
	}

	// A span keeps the role that the node had when the span began.
	if isRole(v.Role) && !strings.HasPrefix(s.key(v.Role).Path, "span") {
		return model.UnknownRole, v.Role
	}
	return model.UnknownRole, v.None
}

func (s *shape) planState(p *plan) {
	e := &p.event
	role, field := s.newRole()
	if !take(p, &e.Role, model.HasRole, roleForm, field) && role != model.UnknownRole {
		e.Role = role
		e.Set |= model.HasRole
	}

	s.planLog(p)
	take(p, &e.Lead, model.HasLead, mentionForm, v.Leader)
	take(p, &e.Vote, model.HasVote, mentionForm, v.Vote)
}

func (s *shape) planLog(p *plan) {
	e := &p.event
	if s.isOfEntry() || !take(p, &e.Term, model.HasTerm, termForm, v.Term) {
		take(p, &e.Term, model.HasTerm, termForm, v.OwnTerm)
	}
	take(p, &e.Commit, model.HasCommit, indexForm, v.Commit)
	take(p, &e.Applied, model.HasApplied, indexForm, v.Applied)
	take(p, &e.Last, model.HasLast, indexForm, v.LastIndex)
}

func (s *shape) planVoters(p *plan) bool {
	config := &p.event.Config
	return take(p, config, model.HasConfig, votersForm, v.Voters) || take(p, config, model.HasConfig, peersForm, v.Peers)
}

// planProgress takes what a leader knows of a peer. hasWriter says that the key id is not the writer's.
func (s *shape) planProgress(p *plan, hasWriter bool) bool {
	e := &p.event
	peers := []v.Field{v.Peer, v.To, v.Member, v.From}
	if hasWriter {
		peers = append(peers, v.ID)
	}
	if !take(p, &e.Peer, model.HasPeer, mentionForm, peers...) {
		return false
	}

	return s.planIndexesOfPeer(p) || s.mapped != nil
}

// planIndexesOfPeer takes the fields of a Progress, and reports whether there is an index among them.
func (s *shape) planIndexesOfPeer(p *plan) bool {
	e := &p.event
	hasMatch := take(p, &e.Match, model.HasMatch, indexForm, v.Match)
	hasNext := take(p, &e.Next, model.HasNext, indexForm, v.Next)
	take(p, &e.Inflight, model.HasInflight, countForm, v.Inflight)
	take(p, &e.Paused, model.HasPaused, flagForm, v.Paused)
	take(p, &e.RecentActive, model.HasRecentActive, flagForm, v.Active)
	take(p, &e.Learner, model.HasLearner, flagForm, v.Learner)
	take(p, &e.State, model.HasProgressState, stateForm, v.Role)
	return hasMatch || hasNext
}

// progressTable returns the slot that has the Progress of several peers, or 0.
func (s *shape) progressTable() slot {
	return slot(1 + slices.IndexFunc(s.example.Slots, func(x record.Slot) bool {
		f := s.reading.fieldOf(x.Key)
		return x.Class == record.List && (f == v.Match || x.Key.Spelling == "progress" || f == v.Peers && bytes.ContainsRune(x.Value[1:], '{'))
	}))
}

func (s *shape) listsProgress() bool { return s.progressTable() != 0 }

// planSideFacts adds the events that a line shows beside its main one.
func (s *shape) planSideFacts(isMessage bool) {
	if table := s.progressTable(); table != 0 {
		if len(s.plans) == 0 {
			s.plans = append(s.plans, s.newPlan(model.State))
			s.planState(s.plans[0])
		}
		s.plans[0].rows, s.used[table-1] = table, v.Match
	}
	if len(s.plans) == 0 {
		return
	}

	// A leader's line about a response often has the indexes that follow from it. A response itself has no next index.
	main := &s.plans[0].event
	if isMessage && main.Kind == model.Received && main.Type == model.MsgAppResp && s.has(v.Match) && s.has(v.Next) {
		if p := s.newPlan(model.ProgressRow); s.planProgress(p, false) {
			s.plans = append(s.plans, p)
		}
	}

	if main.Kind == model.Committed && s.has(v.LogTerm) { // "commits entry 7 of term 2"
		p := s.newPlan(model.EntryCommitted)
		take(p, &p.event.Term, model.HasTerm, termForm, v.LogTerm)
		take(p, &p.event.Index, model.HasIndex, indexForm, v.Commit, v.Index)
		s.plans = append(s.plans, p)
	}

	if _, field := s.newRole(); field == v.Role && s.key(v.Role).Origin == record.InHead && main.Kind != model.State {
		p := s.newPlan(model.State)
		p.RepeatsRole = true
		take(p, &p.event.Role, model.HasRole, roleForm, v.Role)
		take(p, &p.event.Term, model.HasTerm, termForm, v.OwnTerm)
		s.plans = append(s.plans, p)
	}
}
