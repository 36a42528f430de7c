package fields

import (
	"fmt"
	"strings"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/parser/internal/freeform"
	"github.com/raftdiag/raftdiag/parser/internal/item"
	v "github.com/raftdiag/raftdiag/parser/internal/vocabulary"
)

// readMessage reads a record about one message. The event has no kind if only the writer's ID can give the direction.
func (p *Reader) readMessage(r *record, it *item.Item) bool {
	if !r.isAboutMessage() {
		return false
	}

	e := &it.Event
	it.Row = r.flags | IsMessage | int64(r.wording)<<item.WordingShift&item.WordingBits
	if r.Naming == 0 {
		it.Row |= IsUnread
		e.Text = p.Names.String([]byte(r.describeUnknownType()))
		return true
	}

	e.Type = r.messageType()
	e.Set = raftdiag.HasType
	e.Text = r.doubt
	r.setDirection(it)
	p.setEnds(r, e)
	r.classify(it)
	r.setHeader(it)

	if it.Row&TypeIsNumber != 0 {
		e.Text = r.unknownType.key.path
	}
	if r.reportsFailure() {
		it.Row = it.Row&^IsCertain | item.Failing
		p.setFailure(r, e)
	}
	return true
}

func (r *record) hasPeer() bool { return r.hasAny(v.From, v.To, v.Peer) }

func (r *record) hasOutcome() bool { return r.hasAny(v.Success, v.Granted, v.Reject) }

// hasRaftField reports whether the record has a term and a field that other protocols lack.
func (r *record) hasRaftField() bool {
	return r.has(v.Term) && r.hasAny(v.LogTerm, v.PrevIndex, v.PrevTerm, v.LastTerm)
}

func (r *record) reportsFailure() bool {
	if r.kind != raftdiag.NoKind {
		return r.kind == raftdiag.SendFailed || r.kind == raftdiag.StepFailed || r.has(v.Error)
	}
	return r.says(v.Fails|v.Drops|v.TimesOut) || r.has(v.Error)
}

// isAboutMessage reports whether the record reports that a message was sent, received or lost, and does not merely mention one.
func (r *record) isAboutMessage() bool {
	hasDirection := r.way != 0 || r.says(v.MaySend|v.MayReceive)
	isInText := r.flags&TypeInText != 0

	switch {
	case r.kind != raftdiag.NoKind:
		return isMessageKind(r.kind) && (r.Naming > 0 || !r.reportsFailure())
	case r.Naming == 0, r.flags&TypeIsNumber != 0:
		hasRoute := r.hasPeer() && r.way != 0 || r.has(v.From) && r.has(v.To) && !r.says(v.Becomes|v.Changes|v.Commits|v.Applies|v.Appends)
		isTypedOrSent := r.Naming > 0 || !r.reportsFailure()
		return hasRoute && isTypedOrSent && (r.has(v.Term) || r.hasAny(v.LogTerm, v.PrevIndex) || r.Naming > 0)
	case r.says(v.OtherTopic | v.Waits):
		return !isInText && r.way != 0
	case r.says(v.Decides|v.Becomes) && r.way == 0: // "rejecting AppendEntries" comments on a message
		return false
	case isInText && r.Naming == v.Generic:
		// "received vote" may be a request or a response, and "sending snapshot" a transfer beside Raft.
		isClear := r.Type == raftdiag.MsgHeartbeat || r.says(v.Request|v.Response) || r.hasOutcome() || r.hasRaftField()
		return isClear && (hasDirection || r.hasAny(v.From, v.To))
	}
	return hasDirection || r.hasPeer() || !isInText
}

func isMessageKind(k raftdiag.Kind) bool {
	return k == raftdiag.Sent || k == raftdiag.Received || k == raftdiag.SendFailed || k == raftdiag.StepFailed
}

func (r *record) describeUnknownType() string {
	if t := r.unknownType; t.key != nil {
		return fmt.Sprintf("field %q has the unknown message type %.32q", t.key.path, t.value)
	}
	return `no field has the message's type; add "type"`
}

// messageType returns the type. RPCs name a response after its request, as in rpc=AppendEntries msg="got reply".
func (r *record) messageType() raftdiag.MessageType {
	if r.Naming == v.OfLibrary || r.flags&TypeIsNumber != 0 {
		return r.Type
	}

	isVoteItself := r.flags&TypeInText != 0 && r.Naming == v.Generic && r.has(v.Granted) && !r.says(v.Request)
	if response, ok := freeform.ResponseTypes[r.Type]; ok && (r.says(v.Response) || isVoteItself) {
		return response
	}
	return r.Type
}

func (r *record) setDirection(it *item.Item) {
	e := &it.Event
	switch {
	case r.kind == raftdiag.Sent, r.kind == raftdiag.SendFailed:
		e.Kind = raftdiag.Sent
	case r.kind != raftdiag.NoKind, r.way == v.Receives:
		e.Kind = raftdiag.Received
	case r.way == v.Sends, r.has(v.To) && !r.hasAny(v.From, v.Peer):
		e.Kind = raftdiag.Sent
	case r.has(v.From) && !r.hasAny(v.To, v.Peer):
		e.Kind = raftdiag.Received
	case r.says(v.MaySend), r.reportsFailure() && !r.has(v.From) && !r.says(v.Drops|v.MayReceive):
		e.Kind = raftdiag.Sent
		it.Row |= WeakDirection
	case r.says(v.MayReceive):
		e.Kind = raftdiag.Received
		it.Row |= WeakDirection
	}
}

// setEnds sets the sender and the receiver, as far as the record has them.
func (p *Reader) setEnds(r *record, e *raftdiag.Event) {
	hasFrom := p.setNode(r, e, &e.From, raftdiag.HasFrom, v.From)
	hasTo := p.setNode(r, e, &e.To, raftdiag.HasTo, v.To)

	// The paper's requests name their sender.
	requester := v.None
	switch e.Type {
	case raftdiag.MsgApp, raftdiag.MsgAppResp, raftdiag.MsgHeartbeat, raftdiag.MsgHeartbeatResp, raftdiag.MsgSnap:
		requester = v.Leader
	case raftdiag.MsgVote, raftdiag.MsgVoteResp, raftdiag.MsgPreVote, raftdiag.MsgPreVoteResp:
		requester = v.Candidate
	}
	if e.Type.IsResponse() != (e.Kind == raftdiag.Sent) {
		requester = v.None // the writer
	}

	member := v.None
	if r.has(v.Self) {
		member = v.Member
	}

	switch {
	case e.Kind == raftdiag.Sent && !hasTo:
		p.setNode(r, e, &e.To, raftdiag.HasTo, v.Peer, requester, member)
	case e.Kind == raftdiag.Received && !hasFrom:
		p.setNode(r, e, &e.From, raftdiag.HasFrom, v.Peer, requester, member)
	case e.Kind == raftdiag.NoKind && r.has(v.Peer) && !(hasFrom && hasTo):
		e.Text = fmt.Sprintf(`field %q may be the sender or the receiver; add "direction"`, r.keys[v.Peer].path)
	}
}

// classify sets the flags that say how far the message can be trusted.
func (r *record) classify(it *item.Item) {
	e := &it.Event
	hasBothEnds := e.Has(raftdiag.HasFrom | raftdiag.HasTo)

	// Only raftpb and eraftpb have a reject hint beside a log term, and they number their types alike.
	isPrinted := r.omitsZeros || r.has(v.LogTerm) && r.has(v.Hint) && r.keys[v.Hint].spelling == "rejecthint"
	isMarshalled := it.Row&ListsEntries != 0 && r.has(v.LogTerm) && strings.EqualFold(r.keys[v.LogTerm].name, "logTerm")
	isOfLibrary := r.Naming == v.OfLibrary || it.Row&TypeIsNumber != 0
	if isOfLibrary && (isPrinted || isMarshalled) && r.typeIn != nil {
		it.Row = it.Row&^TypeIsNumber | IsSpecific
		if r.keys[v.Type].spelling == "type" && (r.omitsZeros || isMarshalled) {
			it.Row |= IsWhole
		}
	}

	if isOfLibrary || r.has(v.LogTerm) {
		it.Row |= OfLibrary
	}
	if r.Naming > v.Generic || r.hasRaftField() && it.Row&TypeIsNumber == 0 {
		it.Row |= IsSpecific
	}
	if r.typeIn != nil && r.typeIn.inside != v.OfRecord {
		it.Row |= IsNested
	}
	if r.isCut {
		it.Row |= IsCut
	}
	if r.says(v.Retries) {
		it.Row |= IsRetry
	}
	if r.says(v.Queues) {
		it.Row |= IsQueued
	}

	isTypeInField := it.Row&TypeInText == 0
	if isTypeInField && hasBothEnds {
		it.Row &^= IsProse
	}
	if it.Row&(IsSpecific|IsProse) == IsSpecific && HasPeer(e) && (isTypeInField || r.hasFields) {
		it.Row |= IsCertain
	}
}

// HasPeer reports whether a message names the node at the other end, whichever its writer is.
func HasPeer(e *raftdiag.Event) bool {
	switch e.Kind {
	case raftdiag.Sent:
		return e.Has(raftdiag.HasTo)
	case raftdiag.Received:
		return e.Has(raftdiag.HasFrom)
	}
	return e.Has(raftdiag.HasFrom | raftdiag.HasTo)
}

// Header has the fields of a message that an encoding may omit if they are zero.
const Header = raftdiag.HasTerm | raftdiag.HasLogTerm | raftdiag.HasIndex | raftdiag.HasCommit | raftdiag.HasEntries | raftdiag.HasReject

// setHeader sets the message's numbers and its outcome.
func (r *record) setHeader(it *item.Item) {
	e := &it.Event
	isOfLibrary := it.Row&OfLibrary != 0
	if !setNumber(r, e, &e.Term, raftdiag.HasTerm, v.Term) && e.Kind == raftdiag.Sent && e.Type != raftdiag.MsgPreVote {
		setNumber(r, e, &e.Term, raftdiag.HasTerm, v.OwnTerm)
	}

	if e.Type == raftdiag.MsgHeartbeat && r.flags&TypeInText != 0 && !isOfLibrary && r.has(v.PrevIndex) {
		e.Type = raftdiag.MsgApp
		e.Set |= raftdiag.HasEntries
		it.Row |= WasHeartbeat
	}

	if isOfLibrary || !e.Type.IsResponse() {
		setNumber(r, e, &e.Commit, raftdiag.HasCommit, v.Commit)
		r.setEntries(e)
	}
	r.setOutcome(e)
	r.setPosition(e, isOfLibrary)

	if r.omitsZeros && !r.isCut {
		e.Set |= Header
	}
}

func (r *record) setEntries(e *raftdiag.Event) {
	mayLackEntries := r.isCut && r.omitsZeros
	if r.flags&ListsEntries == 0 || mayLackEntries {
		setNumber(r, e, &e.Entries, raftdiag.HasEntries, v.Entries)
		return
	}

	r.use(v.Entries)
	e.Entries = r.entries
	e.Set |= raftdiag.HasEntries
	if r.entryTerm > 0 {
		e.EntryTerm = r.entryTerm
		e.Set |= raftdiag.HasEntryTerm
	}
}

func (r *record) setOutcome(e *raftdiag.Event) {
	// One struct for all types has both flags, and leaves them false where they do not apply.
	own, other := v.Success, v.Granted
	if e.Type == raftdiag.MsgVoteResp || e.Type == raftdiag.MsgPreVoteResp {
		own, other = other, own
	}

	hasOutcome := e.Type.IsResponse() && e.Type != raftdiag.MsgHeartbeatResp
	if !setFlag(r, e, &e.Reject, raftdiag.HasReject, v.Reject) && hasOutcome {
		isAccepted := true
		if !setFlag(r, e, &isAccepted, raftdiag.HasReject, own) {
			setFlag(r, e, &isAccepted, raftdiag.HasReject, other)
		}
		if r.outcome != "" && !e.Has(raftdiag.HasReject) {
			isAccepted = r.outcome == "success"
			e.Set |= raftdiag.HasReject
		}
		e.Reject = !isAccepted
	}

	if e.Reject {
		setNumber(r, e, &e.Hint, raftdiag.HasHint, v.Hint)
	}
}

// setPosition sets the index and the log term, whose names depend on the type.
func (r *record) setPosition(e *raftdiag.Event, isOfLibrary bool) {
	index, term := v.None, v.None
	switch e.Type {
	case raftdiag.MsgApp:
		index, term = v.PrevIndex, v.PrevTerm
	case raftdiag.MsgVote, raftdiag.MsgPreVote:
		index, term = v.LastIndex, v.LastTerm
	case raftdiag.MsgSnap:
		setNumber(r, e, &e.Snapshot, raftdiag.HasSnapshot, v.Snapshot)
	case raftdiag.MsgAppResp:
		// The follower's last index is not what it acknowledges: its log may be longer, and hashicorp/raft reads it first.
		index = v.Match
		if e.Reject {
			index = v.PrevIndex
		}
	}

	switch {
	case isOfLibrary: // one statement for all types calls the two fields the same in each
		setNumber(r, e, &e.LogTerm, raftdiag.HasLogTerm, v.LogTerm, term, v.PrevTerm)
		if e.Type == raftdiag.MsgApp {
			setNumber(r, e, &e.Index, raftdiag.HasIndex, v.PrevIndex, v.Index)
		} else {
			setNumber(r, e, &e.Index, raftdiag.HasIndex, v.Index, index, v.PrevIndex)
		}
	case e.Type == raftdiag.MsgApp && r.has(v.Index) && !r.has(v.PrevIndex):
		e.Text = fmt.Sprintf(`field %q may be the previous index of an append, or an entry's; call it "prev_log_index" if it is the former`,
			r.keys[v.Index].path)
	default:
		setNumber(r, e, &e.LogTerm, raftdiag.HasLogTerm, term)
		setNumber(r, e, &e.Index, raftdiag.HasIndex, index, v.Index)
	}
}

// setFailure gives the event the record's error, or else its text.
func (p *Reader) setFailure(r *record, e *raftdiag.Event) {
	if r.has(v.Error) {
		p.SetText(e, r.use(v.Error))
		return
	}

	// In "cannot send {...}: queue full", the reason follows the message.
	text := string(r.text)
	if end := strings.LastIndex(text, "}: "); end >= 0 {
		text = text[end+len("}: "):]
	}
	p.SetText(e, []byte(text))
}
