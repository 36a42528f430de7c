package meaning

import (
	"bytes"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag"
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
	if kind == raftdiag.NoKind {
		kind = s.findKind()
	}

	p := s.newPlan(kind)
	e := &p.event
	index := func(fields ...v.Field) bool { return take(p, &e.Index, raftdiag.HasIndex, indexForm, fields...) }
	if isFailure(kind) {
		take(p, &e.Text, 0, textForm, v.Error)
	}

	ok := true
	switch kind {
	case raftdiag.State:
		s.planState(p)
	case raftdiag.Booted:
		s.planLog(p)
		s.planVoters(p)
	case raftdiag.ConfigChanged:
		ok = s.planVoters(p)
	case raftdiag.ProgressRow:
		ok = s.planProgress(p, s.has(v.Self))

	case raftdiag.Committed:
		ok = take(p, &e.Commit, raftdiag.HasCommit, indexForm, s.orRangeEnd(v.Commit, v.Index)...)
	case raftdiag.Applied:
		ok = index(s.orRangeEnd(v.Index, v.Applied)...)
	case raftdiag.LogRow:
		ok = take(p, &e.Last, raftdiag.HasLast, indexForm, v.LastIndex, v.Index)
		take(p, &e.Commit, raftdiag.HasCommit, indexForm, v.Commit)

	case raftdiag.Proposed:
		index(v.Index)
		take(p, &e.Term, raftdiag.HasTerm, termForm, v.Term, v.OwnTerm, v.LogTerm)
	case raftdiag.Waiting, raftdiag.ProposalTimedOut, raftdiag.ApplyFailed:
		index(v.Index, v.Commit)

	case raftdiag.SendFailed:
		ok = take(p, &e.Peer, raftdiag.HasPeer, mentionForm, v.To, v.Peer)
	case raftdiag.Proposing, raftdiag.Replied, raftdiag.Stopped, raftdiag.ProposalDropped, raftdiag.StorageFailed:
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
func (s *shape) findKind() raftdiag.Kind {
	isOfWrite := s.Says(v.Proposal | v.Write)
	hasPosition := s.hasOwnTerm() || s.has(v.Commit, v.LastIndex)
	role, roleField := s.newRole()
	hasRole := role != raftdiag.UnknownRole || roleField != v.None
	isProse := !s.example.HasFields
	isOfMessage := s.Naming > 0 && !s.IsLoose // its values may be those of a message

	switch {
	case role != raftdiag.UnknownRole, roleField == v.To, hasRole && s.Says(v.Becomes) && !s.Says(v.Fails):
		return raftdiag.State
	case s.Says(v.OtherTopic):
	case s.reportsFailure(), s.Says(v.Redirects), isOfWrite && s.Says(v.Rejects):
		return s.findFailure()

	case s.has(v.From) && s.hasOutcome() && !s.has(v.Next): // the index is that of a response, and not what the leader counts
	case s.has(v.Match) && s.has(v.Peer, v.Member, v.To, v.From, v.ID), s.has(v.Next) && (isProse || s.has(v.Inflight)) &&
		s.has(v.Peer, v.Member, v.To):
		return raftdiag.ProgressRow
	case isOfMessage, s.has(v.Peer) && !s.isInProse(v.Peer):
	case s.Says(v.Waits):
		if isOfWrite || s.Says(v.Commits) {
			return raftdiag.Waiting
		}

	case s.Says(v.Applies) && s.Says(v.Occasional): // without the other entries, the applied index would seem stuck
		if s.has(v.Voters) {
			return raftdiag.ConfigChanged
		}
	case s.Says(v.Starts) && isProse && s.has(v.Self) && hasPosition && !isOfWrite && s.Naming == 0 && !s.Says(v.Elects|v.Applies):
		return raftdiag.Booted
	case s.Says(v.Applies) && s.has(v.Index, v.Applied, v.To):
		return raftdiag.Applied
	case s.isInProse(v.LastIndex) && s.Naming == 0 && !s.Says(v.Elects):
		return raftdiag.LogRow
	case s.Says(v.Commits) && s.has(v.Commit, v.Index, v.To) && (s.has(v.Index) || !s.Says(v.Proposal|v.Write)):
		return raftdiag.Committed

	case s.Says(v.Proposal) && s.Says(v.Finishes|v.Commits|v.Applies):
		return raftdiag.Replied
	case s.has(v.Index) && isOfWrite && !s.Says(v.Finishes|v.Response|v.Commits|v.Applies) &&
		(isProse || s.Says(v.Proposal|v.Appends|v.Accepts) || s.Naming > 0):
		return raftdiag.Proposed
	case s.Says(v.Proposal) && s.SaysOnly(v.Proposal|v.Write|v.Node|v.Receives|v.Sends|v.Request),
		s.Says(v.Proposal) && s.Way == v.Receives && !s.Says(v.Response) && !s.hasPeer():
		return raftdiag.Proposing
	case s.Says(v.Appends) && s.has(v.LastIndex, v.Index):
		return raftdiag.LogRow

	case s.Says(v.Starts) && s.SaysOnly(v.Starts|v.Node) && (hasPosition || s.has(v.Voters, v.Peers)):
		return raftdiag.Booted
	case s.Says(v.Stops) && s.SaysOnly(v.Stops|v.Node):
		return raftdiag.Stopped

	case hasRole && s.key(roleField).Origin != record.InHead, s.hasOwnCommit() && !s.hasPeer():
		return raftdiag.State
	case s.has(v.Applied) && !s.hasPeer():
		return raftdiag.Applied
	case s.Way != 0: // the values are those of a message of another protocol
	case s.has(v.Voters):
		return raftdiag.ConfigChanged
	case isProse && s.has(v.LastIndex) && s.key(v.LastIndex).Origin != record.InHead && !s.has(v.LastTerm):
		return raftdiag.LogRow
	case isProse && (s.isInProse(v.Leader) && !s.has(v.From) || s.has(v.Vote) || s.isInProse(v.OwnTerm) && !s.hasPeer() ||
		s.hasOwnTerm() && s.has(v.Self) && !s.hasPeer()):
		return raftdiag.State
	}
	return raftdiag.NoKind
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
func (s *shape) findFailure() raftdiag.Kind {
	var err []byte
	if s.has(v.Error) {
		err = s.slot(s.at[v.Error]).Value
	}

	trouble := max(scan.Trouble(err), scan.Trouble([]byte(s.Text)))
	isOfTimer := err == nil && strings.Contains(strings.ToLower(s.Text), "timeout") && !s.Says(v.Fails) // "timeout extended for 2"
	isOfTransport := trouble > raftdiag.NoTrouble && trouble < raftdiag.UnclearTrouble && !isOfTimer
	isLate := s.Says(v.TimesOut) || scan.Trouble(err) == raftdiag.TimedOut
	isOfClient := s.Says(v.Write) && !s.Says(v.Response) && !isSocketError(err) // not a write to a socket
	isOfProposal := s.Says(v.Proposal|v.Commits|v.Applies) || isOfClient
	isProse := !s.example.HasFields

	switch {
	case s.has(v.To, v.Peer) && (s.Way == v.Sends || isOfTransport && isProse) && !s.Says(v.Redirects):
		return raftdiag.SendFailed
	case s.Naming > 0 && !s.IsLoose, s.has(v.Peer), s.isInProse(v.From):
	case isOfProposal && isLate:
		return raftdiag.ProposalTimedOut
	case s.Says(v.Proposal) && s.Says(v.Drops), isDropError(err), isProse && s.Says(v.Proposal|v.Write) && s.Says(v.Rejects|v.Drops):
		return raftdiag.ProposalDropped
	case isProse && s.Says(v.Commits|v.Applies) && s.has(v.Index, v.Commit) && !s.Says(v.Proposal|v.Write):
		return raftdiag.ApplyFailed
	case s.Says(v.Proposal|v.Write) && !isProse:
		return raftdiag.Replied // with a redirect or an error, so the client no longer waits
	}
	return raftdiag.NoKind
}

// newRole returns the role that the words give the writer, as in "became leader", or else the field that has it, as in role=leader
// and from=candidate to=leader.
func (s *shape) newRole() (raftdiag.Role, v.Field) {
	isRole := func(f v.Field) bool {
		if !s.has(f) {
			return false
		}
		_, ok := v.ParseRole(s.slot(s.at[f]).Value)
		return ok
	}

	isOfOther := s.Role == raftdiag.Leader && s.isInProse(v.Leader) || s.Role == raftdiag.Candidate && s.isInProse(v.Candidate) ||
		s.Role == raftdiag.Follower && s.isInProse(v.Peer) && strings.Contains(strings.ToLower(s.key(v.Peer).Path), "follower")
	isChange := s.Says(v.Becomes) || s.Says(v.Changes|v.Wins) && !s.example.HasFields
	isElection := s.Says(v.Elects) && !s.Says(v.OtherTopic|v.Stops) && s.Naming == 0

	switch {
	case isRole(v.To):
		return raftdiag.UnknownRole, v.To
	case s.Says(v.Fails):
	case isChange && s.Role != raftdiag.UnknownRole && !isOfOther:
		return s.Role, v.None
	case isElection && s.Says(v.Wins):
		return raftdiag.Leader, v.None
	case isElection && s.Says(v.Starts) && !s.Says(v.TimesOut) && !s.example.HasFields:
		return raftdiag.Candidate, v.None
	}

	// A span keeps the role that the node had when the span began.
	if isRole(v.Role) && !strings.HasPrefix(s.key(v.Role).Path, "span") {
		return raftdiag.UnknownRole, v.Role
	}
	return raftdiag.UnknownRole, v.None
}

func (s *shape) planState(p *plan) {
	e := &p.event
	role, field := s.newRole()
	if !take(p, &e.Role, raftdiag.HasRole, roleForm, field) && role != raftdiag.UnknownRole {
		e.Role = role
		e.Set |= raftdiag.HasRole
	}

	s.planLog(p)
	take(p, &e.Lead, raftdiag.HasLead, mentionForm, v.Leader)
	take(p, &e.Vote, raftdiag.HasVote, mentionForm, v.Vote)
}

func (s *shape) planLog(p *plan) {
	e := &p.event
	if s.isOfEntry() || !take(p, &e.Term, raftdiag.HasTerm, termForm, v.Term) {
		take(p, &e.Term, raftdiag.HasTerm, termForm, v.OwnTerm)
	}
	take(p, &e.Commit, raftdiag.HasCommit, indexForm, v.Commit)
	take(p, &e.Applied, raftdiag.HasApplied, indexForm, v.Applied)
	take(p, &e.Last, raftdiag.HasLast, indexForm, v.LastIndex)
}

func (s *shape) planVoters(p *plan) bool {
	config := &p.event.Config
	return take(p, config, raftdiag.HasConfig, votersForm, v.Voters) || take(p, config, raftdiag.HasConfig, peersForm, v.Peers)
}

// planProgress takes what a leader knows of a peer. hasWriter says that the key id is not the writer's.
func (s *shape) planProgress(p *plan, hasWriter bool) bool {
	e := &p.event
	peers := []v.Field{v.Peer, v.To, v.Member, v.From}
	if hasWriter {
		peers = append(peers, v.ID)
	}
	if !take(p, &e.Peer, raftdiag.HasPeer, mentionForm, peers...) {
		return false
	}

	return s.planIndexesOfPeer(p) || s.mapped != nil
}

// planIndexesOfPeer takes the fields of a Progress, and reports whether there is an index among them.
func (s *shape) planIndexesOfPeer(p *plan) bool {
	e := &p.event
	hasMatch := take(p, &e.Match, raftdiag.HasMatch, indexForm, v.Match)
	hasNext := take(p, &e.Next, raftdiag.HasNext, indexForm, v.Next)
	take(p, &e.Inflight, raftdiag.HasInflight, countForm, v.Inflight)
	take(p, &e.Paused, raftdiag.HasPaused, flagForm, v.Paused)
	take(p, &e.RecentActive, raftdiag.HasRecentActive, flagForm, v.Active)
	take(p, &e.Learner, raftdiag.HasLearner, flagForm, v.Learner)
	take(p, &e.State, raftdiag.HasProgressState, stateForm, v.Role)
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
			s.plans = append(s.plans, s.newPlan(raftdiag.State))
			s.planState(s.plans[0])
		}
		s.plans[0].rows, s.used[table-1] = table, v.Match
	}
	if len(s.plans) == 0 {
		return
	}

	// A leader's line about a response often has the indexes that follow from it. A response itself has no next index.
	main := &s.plans[0].event
	if isMessage && main.Kind == raftdiag.Received && main.Type == raftdiag.MsgAppResp && s.has(v.Match) && s.has(v.Next) {
		if p := s.newPlan(raftdiag.ProgressRow); s.planProgress(p, false) {
			s.plans = append(s.plans, p)
		}
	}

	if main.Kind == raftdiag.Committed && s.has(v.LogTerm) { // "commits entry 7 of term 2"
		p := s.newPlan(raftdiag.EntryCommitted)
		take(p, &p.event.Term, raftdiag.HasTerm, termForm, v.LogTerm)
		take(p, &p.event.Index, raftdiag.HasIndex, indexForm, v.Commit, v.Index)
		s.plans = append(s.plans, p)
	}

	if _, field := s.newRole(); field == v.Role && s.key(v.Role).Origin == record.InHead && main.Kind != raftdiag.State {
		p := s.newPlan(raftdiag.State)
		p.RepeatsRole = true
		take(p, &p.event.Role, raftdiag.HasRole, roleForm, v.Role)
		take(p, &p.event.Term, raftdiag.HasTerm, termForm, v.OwnTerm)
		s.plans = append(s.plans, p)
	}
}
