package meaning

import (
	"fmt"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/record"
	v "github.com/raftdiag/raftdiag/parser/internal/vocabulary"
)

func (s *shape) hasPeer() bool    { return s.has(v.From, v.To, v.Peer) }
func (s *shape) hasOutcome() bool { return s.has(v.Success, v.Granted, v.Reject) }

// hasRaftField reports whether the shape has a term and a field that other protocols lack.
func (s *shape) hasRaftField() bool {
	return s.has(v.Term) && s.has(v.LogTerm, v.PrevIndex, v.PrevTerm, v.LastTerm)
}

func (s *shape) hasRequestFields() bool {
	return s.has(v.PrevIndex, v.PrevTerm, v.LastTerm) || s.has(v.Entries) && !s.isInProse(v.Entries)
}

// hasRoute reports whether the shape tells of something that goes from one node to another.
func (s *shape) hasRoute() bool {
	return s.hasPeer() && s.Way != 0 || s.has(v.From) && s.has(v.To) && !s.Says(v.Becomes|v.Changes|v.Commits|v.Applies|v.Appends)
}

func (s *shape) reportsFailure() bool {
	if s.mapped != nil {
		return s.mapped.kind == model.SendFailed || s.mapped.kind == model.StepFailed || s.has(v.Error)
	}

	// In a text about a response, "failed" may be its result. A request that is refused has arrived.
	isResult := s.IsNamedResponse && !s.Says(v.Drops|v.TimesOut) && !s.example.HasFields && !s.failsToSend()
	isRefusal := s.Says(v.Rejects) && !s.has(v.Error) && !s.failsToSend() && !strings.Contains(s.Text, "onnection refused")

	// A response that is ignored has arrived all the same.
	isIgnored := s.Way == v.Receives && (s.IsNamedResponse || s.Says(v.Response)) && !s.Says(v.Fails|v.TimesOut) && !s.has(v.Error)
	return (s.Says(v.Fails|v.Drops|v.TimesOut) || s.has(v.Error) && s.example.HasFields) && !isResult && !isRefusal && !isIgnored
}

// failsToSend reports whether a word for a failure precedes that for sending, as in "failed to send".
func (s *shape) failsToSend() bool {
	words := v.Split([]byte(s.Text))
	failure := slices.IndexFunc(words, func(w string) bool { return v.Words[w]&v.Fails != 0 })
	return failure >= 0 && slices.ContainsFunc(words[failure:], func(w string) bool { return v.Words[w]&v.Sends != 0 })
}

// nameByFields gives a type to a shape whose words name none, if its fields leave no doubt.
func (s *shape) nameByFields() {
	if s.Naming > 0 || !s.hasPeer() && !s.has(v.Leader) || s.mapped != nil && !isMessageKind(s.mapped.kind) {
		return
	}

	// Each program has its own name for a proposal that a follower passes on.
	label := v.Parse([]byte(s.Label))
	isForward := s.Says(v.Redirects) && s.Says(v.Proposal|v.Write|v.Request) && s.has(v.To) && !s.example.HasFields

	name := v.TypeName{Naming: v.Generic}
	switch {
	case s.hasRoute() && label.Says(v.Proposal|v.Write|v.Redirects) && !label.Says(v.OtherTopic) || isForward:
		name.Type = model.MsgProp
	case s.hasOutcome() && s.hasRequestFields(): // one struct for all types
		return
	case s.has(v.PrevIndex) && s.has(v.Entries, v.Commit) && s.has(v.Term):
		name.Type = model.MsgApp
	case s.has(v.LastIndex) && s.has(v.LastTerm) && s.has(v.Term) && (s.hasRoute() || s.has(v.Candidate)):
		name.Type = model.MsgVote
	case s.has(v.Granted) && s.has(v.Term) && s.hasRoute():
		name.Type = model.MsgVoteResp
	default:
		return
	}
	s.TypeName = name
}

// messageType returns the type. RPCs name a response after its request, as in rpc=AppendEntries msg="got reply".
func (s *shape) messageType() model.MessageType {
	response, isRequest := v.Responses[s.Type]
	if s.Naming == v.OfLibrary || s.isNumbered || !isRequest || s.mapped != nil && s.mapped.message != 0 {
		return s.Type
	}

	isInReply := s.has(v.Term) && v.Words[s.key(v.Term).Parent.Spelling]&v.Response != 0
	isVoteItself := s.IsLoose && s.Type == model.MsgVote && !s.Says(v.Request)
	switch {
	case s.IsNamedResponse, s.Says(v.Response) && !(s.IsNamedRequest && s.hasRequestFields() && !s.hasOutcome()):
		return response
	case s.hasOutcome() && !s.has(v.Entries) && s.typeSlot == 0 && s.Way == 0 && !s.IsNamedRequest: // a handler prints what it returns
		return response
	case s.hasRequestFields() && !s.isDecision():
		return s.Type
	case s.hasOutcome() && (!s.IsNamedRequest || s.typeSlot == 0 && !s.example.HasFields), isInReply,
		s.Says(v.Decides) && s.Way != v.Sends && !s.hasOutcome(), isVoteItself:
		return response
	}
	return s.Type
}

// isDecision reports whether the line comments on a request, as in "rejecting AppendEntries", and so implies a response.
func (s *shape) isDecision() bool {
	return s.Says(v.Decides) && s.Way == 0 && !s.IsNamedResponse && !s.Says(v.Response) && s.typeSlot == 0 && s.mapped == nil
}

// isAboutMessage reports whether the shape says that a message was sent, received or lost, and does not merely mention one.
func (s *shape) isAboutMessage() bool {
	hasDirection := s.Way != 0 || s.Says(v.MaySend|v.MayReceive)
	isInText := s.typeSlot == 0 && s.lesson.name.Naming == 0

	switch {
	case s.mapped != nil:
		return isMessageKind(s.mapped.kind) && (s.Naming > 0 || !s.reportsFailure())
	case s.lesson.kind != model.NoKind:
		return false

	case s.Naming == 0, s.isNumbered:
		isTypedOrSent := s.Naming > 0 || !s.reportsFailure()
		return s.hasRoute() && isTypedOrSent && (s.has(v.Term, v.LogTerm, v.PrevIndex) || s.Naming > 0) && !s.Says(v.Becomes)

	case isInText && s.has(v.Match) && s.has(v.Next) && s.Way == 0 && !s.IsNamedResponse && !s.hasRequestFields():
		return false // the leader's indexes after a call
	case s.Says(v.OtherTopic | v.Waits):
		return !isInText && s.Way != 0
	case s.Says(v.Becomes|v.Wins) && (s.Way == 0 || s.Role != model.UnknownRole):
		return false
	case isInText && s.IsLoose:
		return s.isLooseMessage(hasDirection)
	}
	return hasDirection || s.isBroadcastStart() || s.hasPeer() || !isInText || s.has(v.Leader, v.Candidate) && s.hasRequestFields() ||
		s.messageType().IsResponse() && (s.hasOutcome() || s.Says(v.Decides|v.Fails) || s.hasClass(record.Flag))
}

// isBroadcastStart reports whether a line has the fields of a vote request that is about to go to all peers.
func (s *shape) isBroadcastStart() bool {
	return s.Says(v.Starts) && s.Type == model.MsgVote && s.hasRequestFields() && !s.hasPeer()
}

// isLooseMessage decides on an ordinary word: "received vote" may be a request or a response, and "sending snapshot" a transfer
// beside Raft.
func (s *shape) isLooseMessage(hasDirection bool) bool {
	if s.Type == model.MsgVote && !s.Says(v.Request) {
		isDecided := s.Says(v.Decides) && (s.has(v.From, v.To, v.Vote) || s.FollowsDecision && s.has(v.Self))
		if isDecided || s.isInProse(v.Vote) && !s.Says(v.Fails) || s.isInProse(v.From) && s.Way == v.Receives {
			return true
		}
	}

	isClear := s.Type == model.MsgHeartbeat && !s.Says(v.Elects) || s.Type == model.MsgPreVote || s.Type == model.MsgProp ||
		s.Says(v.Request|v.Response) || s.hasOutcome() ||
		s.hasRaftField()
	return isClear && (hasDirection || s.has(v.From, v.To))
}

func isMessageKind(k model.Kind) bool {
	return k == model.Sent || k == model.Received || k == model.SendFailed || k == model.StepFailed
}

// planMessage plans the event of a shape about one message. It has no kind if only the writer's ID can give the direction.
func (s *shape) planMessage() bool {
	if s.isInProse(v.Vote) && s.Naming == 0 { // "S1 voted for S2"
		s.TypeName, s.IsLoose = v.TypeName{Type: model.MsgVote, Naming: v.Generic}, true
	}
	if !s.isAboutMessage() {
		return false
	}

	p := s.newPlan(model.NoKind)
	p.IsMessage = true
	p.event.Type, p.event.Set = s.messageType(), model.HasType
	s.classify(p)
	if s.findProblem(p) {
		return false
	}

	s.planDirection(p)
	s.planEnds(p)
	s.planHeader(p)
	if s.isRemark(p) {
		s.IsRepeat = true
		return true
	}
	if p.IsFailure {
		take(p, &p.event.Text, 0, textForm, v.Error)
	}

	isReadable := s.isSpecific && p.namesPeer() && (s.typeSlot != 0 || s.example.HasFields)
	p.IsCertain = isReadable && !p.isProse && !p.IsFailure && !p.isImplied && s.lesson.name.Naming == 0
	s.plans = append(s.plans, p)
	s.planReplyOfError(p)
	return true
}

// isRemark reports whether a message is the subject of a line that another statement logs in full.
func (s *shape) isRemark(p *plan) bool {
	isRemark := func(kind model.Kind) bool {
		c, ok := s.reading.chosen[exchangeStep{kind, p.event.Type}]
		if !ok && p.event.Type == model.MsgHeartbeat && !p.namesPeer() { // "sending heartbeats" announces the appends
			c = s.reading.chosen[exchangeStep{kind, model.MsgApp}]
		}

		isVague := p.isImplied || p.isProse || s.typeSlot == 0 && !s.example.HasFields
		lacksPeer := c.namesPeer && !p.namesPeer() && (c.showsAll || !p.event.Type.IsResponse())
		return c.wording != s.wording && (c.showsAll && isVague || lacksPeer)
	}
	if s.mapped != nil || p.IsFailure {
		return false
	}
	return isRemark(p.event.Kind) || p.event.Kind == model.NoKind && (isRemark(model.Sent) || isRemark(model.Received))
}

// findProblem reports whether a message cannot be read, and says why in the statement.
func (s *shape) findProblem(p *plan) bool {
	switch {
	case s.Type == model.MsgProp && s.Naming == v.Generic && s.Says(v.Response|v.Rejects):
		return true // the client's line shows whether a proposal was accepted
	case s.Naming == 0 && v.Parse([]byte(s.Label)).Says(v.OtherTopic|v.Write):
		return true // reads and clients have messages of their own
	case s.lesson.problem != "":
		s.Problem = s.lesson.problem
	case s.Naming == 0 && s.typeSlot != 0:
		x := s.slot(s.typeSlot)
		s.UnknownType = string(x.Value)
		s.Problem = fmt.Sprintf("field %q has the unknown message type %.32q", x.Key.Path, x.Value)
	case s.Naming == 0 && s.Label != "":
		s.UnknownType = s.Label[strings.LastIndexByte(s.Label, ' ')+1:]
		s.Problem = fmt.Sprintf("%.32q is an unknown message type", s.UnknownType)
	case s.Naming == 0:
		s.Problem = `no field has the message's type; add "type"`
	case s.isNumbered && !s.isSpecific && !s.reading.knowsTypeNumbers:
		s.UnknownType = string(s.slot(s.typeSlot).Value)
		s.Problem = fmt.Sprintf("field %q is a number, and no line identifies the library; log the type's name", s.slot(s.typeSlot).Key.Path)
	default:
		return false
	}

	// Other protocols have numbered types too, and a text has many words that are no type.
	isOfRaft := s.has(v.Term) && !s.isInProse(v.Term) || s.has(v.LogTerm, v.PrevIndex) || s.lesson.problem != ""
	s.IsUnread = isOfRaft && !p.IsFailure
	if !s.IsUnread {
		s.Problem = ""
	}
	return true
}

// classify sets the flags that say how far the message can be trusted.
func (s *shape) classify(p *plan) {
	r := s.example
	isNamedByLibrary := s.Naming == v.OfLibrary || s.isNumbered

	// Only raftpb and eraftpb have a reject hint beside a log term, or these keys in an object, and they number their types alike.
	isPrinted := r.OmitsZeros || s.has(v.LogTerm) && s.has(v.Hint) && s.key(v.Hint).Spelling == "rejecthint"
	isMarshalled := s.has(v.LogTerm) && strings.EqualFold(s.key(v.LogTerm).Name, "logTerm") && s.has(v.From) && s.has(v.To) &&
		(s.listsEntries() || s.isNested() && !s.has(v.Entries))
	if isNamedByLibrary && (isPrinted || isMarshalled) && s.typeIn != nil {
		s.isSpecific = true
		p.IsWhole = s.slot(s.typeSlot).Key.Spelling == "type" && (r.OmitsZeros || isMarshalled)
	}

	s.isSpecific = s.isSpecific || s.Naming > v.Generic || s.hasRaftField() && !s.isNumbered ||
		s.isNumbered && s.reading.knowsTypeNumbers && s.has(v.From) && s.has(v.To) && s.has(v.Term)
	p.IsOfLibrary = isNamedByLibrary || s.has(v.LogTerm) && s.has(v.Reject) && !s.isInProse(v.LogTerm)
	p.IsOfOneType = s.typeSlot == 0 && !p.IsOfLibrary && !s.reading.wordings[s.wording]
	p.IsRetry, p.IsQueued = s.Says(v.Retries), s.Says(v.Queues)
	p.IsFailure = s.reportsFailure()
	p.isImplied = p.event.Type.IsResponse() && (s.isDecision() || s.IsLoose && s.Type == model.MsgVote && s.Way == 0)

	// Debug prints begin with their writer's name, without a key.
	p.isProse = s.has(v.Self) && s.key(v.Self).Origin == record.InHead && !s.example.HasFields && !(s.has(v.From) && s.has(v.To))
}

func (s *shape) listsEntries() bool {
	return s.has(v.Entries) && s.slot(s.at[v.Entries]).Class != record.Number
}

// isNested reports whether the message is an object of its own, which an encoder has written. A key such as "raft" may only
// group fields that were picked by hand, but those have the name of the type.
func (s *shape) isNested() bool {
	in := s.typeIn
	if s.has(v.Term) && (in == nil || in.Inside == v.OfRecord) {
		in = s.key(v.Term).Parent
	}
	return in != nil && (in.Inside != v.OfRecord || s.isNumbered) && in.Origin == record.InField
}

func (s *shape) planDirection(p *plan) {
	e := &p.event
	isResponse := e.Type.IsResponse()
	learnt, isLearnt := s.reading.directions[direction{s.wording, isResponse}]
	asksForVote := e.Type == model.MsgVote && (s.Says(v.MaySend) || s.isBroadcastStart()) && s.Way == 0

	switch {
	case s.mapped != nil && (s.mapped.kind == model.Sent || s.mapped.kind == model.SendFailed):
		e.Kind = model.Sent
	case s.mapped != nil:
		e.Kind = model.Received
	case isLearnt:
		e.Kind = learnt
	case s.Way == v.Receives:
		e.Kind = model.Received
	case s.Way == v.Sends, s.has(v.To) && !s.has(v.From, v.Peer), asksForVote && !s.has(v.To):
		e.Kind = model.Sent
	case p.isImplied && (e.Type != model.MsgVoteResp || !s.has(v.From) || s.FollowsDecision) && !s.has(v.Peer):
		e.Kind = model.Sent
	case s.has(v.From) && !s.has(v.To, v.Peer):
		e.Kind = model.Received
	case s.Says(v.MaySend), p.IsFailure && !s.has(v.From) && !s.Says(v.Drops|v.MayReceive):
		e.Kind, p.HasWeakDirection = model.Sent, true
	case s.Says(v.MayReceive):
		e.Kind, p.HasWeakDirection = model.Received, true
	case isResponse && !s.hasPeer(): // a handler prints what it returns
		e.Kind = model.Sent
	}
	p.isImplied = p.isImplied && e.Kind != model.Received
}

// requester returns the field with which the paper's requests name their sender.
func requester(t model.MessageType) v.Field {
	switch t {
	case model.MsgApp, model.MsgAppResp, model.MsgHeartbeat, model.MsgHeartbeatResp, model.MsgSnap:
		return v.Leader
	case model.MsgVote, model.MsgVoteResp, model.MsgPreVote, model.MsgPreVoteResp:
		return v.Candidate
	}
	return v.None
}

// planEnds takes the sender and the receiver, as far as the shape has them.
func (s *shape) planEnds(p *plan) {
	e := &p.event
	isSent, isResponse := e.Kind == model.Sent, e.Type.IsResponse()
	form := endForm
	if p.IsFailure {
		form = mentionForm
	}

	// "Replied to AppendEntries from 3" and "requesting a vote from 2" name the receiver.
	if isSent && s.has(v.From) && !s.has(v.To, v.Peer) && (s.isInProse(v.From) || p.isImplied || !isResponse && !p.IsOfLibrary && s.Way == 0) {
		take(p, &e.To, model.HasTo, form, v.From)
		return
	}

	// "The call to 3 has returned" names the sender of the response.
	if e.Kind == model.Received && isResponse && s.isInProse(v.To) && !s.has(v.From, v.Peer) {
		take(p, &e.From, model.HasFrom, form, v.To)
		return
	}

	hasFrom := take(p, &e.From, model.HasFrom, form, v.From)
	hasTo := take(p, &e.To, model.HasTo, form, v.To)
	others := []v.Field{v.Peer}
	if isResponse == isSent { // otherwise the requester is the writer
		others = append(others, requester(e.Type))
	}
	if s.has(v.Self) {
		others = append(others, v.Member)
	}

	switch {
	case isSent && !hasTo && p.isImplied:
		take(p, &e.To, model.HasTo, form, append(others, v.Vote)...)
	case isSent && !hasTo:
		take(p, &e.To, model.HasTo, form, others...)
	case e.Kind == model.Received && !hasFrom:
		take(p, &e.From, model.HasFrom, form, others...)
	case e.Kind != model.NoKind || hasFrom && hasTo:
	case s.has(v.Peer):
		s.Problem = fmt.Sprintf(`field %q may be the sender or the receiver; add "direction"`, s.key(v.Peer).Path)
	default:
		p.NamesRequester = take(p, &e.From, model.HasFrom, form, requester(e.Type))
	}
}

// namesPeer reports whether a message has the node at the other end, whichever its writer is.
func (p *plan) namesPeer() bool {
	switch p.event.Kind {
	case model.Sent:
		return p.sets(model.HasTo)
	case model.Received:
		return p.sets(model.HasFrom)
	}
	return p.sets(model.HasFrom) && (p.sets(model.HasTo) || p.NamesRequester)
}

// planReplyOfError adds the response that a handler's error implies: "recv RequestVote (...) (err=already voted)".
func (s *shape) planReplyOfError(request *plan) {
	e := &request.event
	i := slices.IndexFunc(s.example.Slots, func(x record.Slot) bool { return x.Key.Field == v.Error })
	_, isPrinted := s.reading.chosen[exchangeStep{model.Sent, model.MsgVoteResp}]
	if i < 0 || isPrinted || s.example.HasFields || e.Kind != model.Received || e.Type != model.MsgVote {
		return
	}

	p := s.newPlan(model.Sent)
	p.IsMessage, p.isImplied = true, true
	p.event.Type, p.event.Reject, p.event.Set = model.MsgVoteResp, s.has(v.Error), model.HasType|model.HasReject
	take(p, &p.event.To, model.HasTo, endForm, v.From, v.Candidate)
	s.plans = append(s.plans, p)
}
