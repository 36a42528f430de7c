package timeline

import "github.com/raftdiag/raftdiag/model"

// Accessors for records that hold a message. See pack for the layout.

func (r *record) term() model.Term   { return model.Term(r.a >> 32) }
func (r *record) index() model.Index { return model.Index(r.b) }

func (r *record) hasTerm(t model.Term) bool     { return r.has(model.HasTerm) && r.term() == t }
func (r *record) mayHaveTerm(t model.Term) bool { return !r.has(model.HasTerm) || r.term() == t }

// isAccept reports whether a MsgAppResp is successful and its index is logged.
func (r *record) isAccept() bool { return !r.isReject() && r.has(model.HasIndex) }

func (r *record) accepts(i model.Index) bool      { return r.isAccept() && r.index() >= i }
func (r *record) acceptsBelow(i model.Index) bool { return r.isAccept() && r.index() < i }

// mayRespondTo reports whether a MsgAppResp may belong to an append that ends at index i.
func (r *record) mayRespondTo(i model.Index) bool { return !r.acceptsBelow(i) }

// hintCovers reports whether a rejection's hint shows that the follower's log reaches index i.
func (r *record) hintCovers(i model.Index) bool {
	return r.has(model.HasHint) && model.Index(uint32(r.d)) >= i
}

func (r *record) carriesEntries() bool {
	return r.mtype == model.MsgApp && r.has(model.HasEntries) && uint32(r.d) > 0
}

func isAppendOrHeartbeat(mt model.MessageType) bool {
	return mt == model.MsgApp || mt == model.MsgHeartbeat
}

func isVoteRequest(mt model.MessageType) bool {
	return mt == model.MsgVote || mt == model.MsgPreVote
}

// isPreVote reports whether mt is part of a pre-vote, whose term need not be the sender's current one.
func isPreVote(mt model.MessageType) bool {
	return mt == model.MsgPreVote || mt == model.MsgPreVoteResp
}

// isLeaderMessage reports whether messages of the type come from leaders.
func isLeaderMessage(mt model.MessageType) bool {
	return mt == model.MsgApp || mt == model.MsgHeartbeat || mt == model.MsgSnap
}

// lastIndexCarried returns the last index that an append or a snapshot carries.
func lastIndexCarried(r *record) model.Index {
	if r.mtype == model.MsgSnap && r.has(model.HasSnapshot) {
		return model.Index(uint32(r.d))
	}
	return r.index() + model.Index(uint32(r.d))
}

// hasLastIndex reports whether the fields that lastIndexCarried needs are logged.
func hasLastIndex(r *record) bool {
	return r.has(model.HasIndex) || r.mtype == model.MsgSnap && r.has(model.HasSnapshot)
}

// entries returns the number of entries in an append, or 0 if that is not logged.
func (r *record) entries() uint32 { return uint32(r.d) }

// isEmptyAppend reports whether an append is known to carry no entry.
func (r *record) isEmptyAppend() bool {
	return r.mtype == model.MsgApp && r.has(model.HasEntries) && r.entries() == 0
}

// isUncounted reports whether an append is logged without its number of entries. A missing field is unknown, and never zero.
func (r *record) isUncounted() bool { return r.mtype == model.MsgApp && !r.has(model.HasEntries) }

// announcedMessages returns how many messages a Ready row says that it has.
func (r *record) announcedMessages() uint64 { return r.a>>32 + uint64(uint32(r.a)) }
