package exchange

import (
	"slices"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// A Request selects the messages to follow: those of one node to a peer, within a part of its log.
type Request struct {
	Since timeline.Proof // the sender's line from which they are due
	Until int            // the position in that log at which they no longer are
	To    model.NodeID

	Types []model.MessageType // the usual one first
	Entry model.Index         // if set, only the requests that carry this entry
}

// The requests of Raft. A leader may send a snapshot in place of entries, and an empty append in place of a heartbeat.
var (
	Appends    = []model.MessageType{model.MsgApp, model.MsgSnap}
	Heartbeats = []model.MessageType{model.MsgApp, model.MsgSnap, model.MsgHeartbeat}
	Votes      = []model.MessageType{model.MsgVote}
	PreVotes   = []model.MessageType{model.MsgPreVote}
)

// From returns the sender.
func (q Request) From() model.NodeID { return q.Since.Lane.Node }

// IsVote reports whether the requests are those of a candidate.
func (q Request) IsVote() bool { return q.Types[0] == model.MsgVote || q.Types[0] == model.MsgPreVote }

// ReplyTo returns the type of the reply to a request.
func ReplyTo(request model.MessageType) model.MessageType {
	switch request {
	case model.MsgVote:
		return model.MsgVoteResp
	case model.MsgPreVote:
		return model.MsgPreVoteResp
	case model.MsgHeartbeat:
		return model.MsgHeartbeatResp
	}
	return model.MsgAppResp
}

func (q Request) replyTypes() (types []model.MessageType) {
	for _, t := range q.Types {
		types = append(types, ReplyTo(t))
	}
	return slices.Compact(types)
}

// selects reports whether a request of one of the types is to be followed. What its line leaves out counts in its favour.
func (q Request) selects(e *model.Event) bool {
	switch {
	case q.Entry == 0, e.Type == model.MsgSnap, !e.Has(model.HasEntries):
		return true
	case e.Entries == 0:
		return false
	}
	return !e.Has(model.HasIndex) || e.LastIndex() >= q.Entry
}

// A header has the values of a request that no transport may change, and that tell it from those of other rounds.
type header struct {
	kind  model.MessageType
	term  model.Term
	index model.Index
}

func headerOf(e *model.Event) header { return header{e.Type, e.Term, e.Index} }

// A side is the part of one node's log that concerns a request.
type side struct {
	lane     *timeline.Lane // nil if the node has no log
	from, to int
	peer     model.NodeID
}

// list returns the lines of a kind about messages of some types, to or from the peer. A line whose sender is missing counts too:
// that may be the fault.
func (s side) list(kind model.Kind, types []model.MessageType) (lines []timeline.Proof) {
	if s.lane == nil {
		return nil
	}

	var e model.Event
	for _, line := range s.lane.All(kind, s.from, s.to) {
		s.lane.ReadEvent(line.I, &e)
		other := e.From
		if kind == model.Created || kind == model.Sent {
			other = e.To
		}

		isOfPeer := other == s.peer || other == 0
		if isOfPeer && slices.Contains(types, e.Type) {
			lines = append(lines, line)
		}
	}
	return lines
}

// listArrivals returns the receipts of messages. If those could not be read, the errors of Step show that the messages have arrived.
func (s side) listArrivals(types []model.MessageType) []timeline.Proof {
	if receipts := s.list(model.Received, types); len(receipts) > 0 {
		return receipts
	}
	return s.list(model.StepFailed, types)
}

// filter returns the lines whose events fit.
func filter(lines []timeline.Proof, fits func(*model.Event) bool) (kept []timeline.Proof) {
	var e model.Event
	for _, line := range lines {
		line.Lane.ReadEvent(line.I, &e)
		if fits(&e) {
			kept = append(kept, line)
		}
	}
	return kept
}
