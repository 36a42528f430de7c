package rafttrace

import "github.com/raftdiag/raftdiag/rafttrace/internal/sink"

// A Message is the header of a request or a response. Its fields are those of figures 2 and 13 of the Raft paper.
type Message interface {
	header(n *Node) sink.Message
}

// A Request is an [AppendEntries], a [RequestVote] or an [InstallSnapshot].
type Request interface {
	Message
	// Reply returns the response with the responder's term. ok is success or voteGranted.
	Reply(term int, ok bool) Message
}

// AppendEntries replicates entries. Without any it is a heartbeat.
type AppendEntries struct {
	Term, PrevLogIndex, PrevLogTerm int
	Entries                         int // how many
	LeaderCommit                    int
}

// AppendEntriesReply is the response to [AppendEntries] and [InstallSnapshot].
// Build it yourself only where the request is not at hand.
type AppendEntriesReply struct {
	Term    int
	Success bool
	Index   int // on success the last index that matches the leader's log, otherwise the rejected PrevLogIndex
}

// RequestVote asks for a vote. In a pre-vote, Term is the term that the candidate would campaign in.
type RequestVote struct {
	Term, LastLogIndex, LastLogTerm int
	PreVote                         bool
}

// RequestVoteReply is the response to [RequestVote].
type RequestVoteReply struct {
	Term                 int
	VoteGranted, PreVote bool
}

// InstallSnapshot sends a snapshot. Trace it once, however many chunks it has.
type InstallSnapshot struct{ Term, LastIncludedIndex int }

// Reply implements [Request].
func (m AppendEntries) Reply(term int, ok bool) Message {
	if ok {
		return AppendEntriesReply{term, true, m.PrevLogIndex + m.Entries}
	}
	return AppendEntriesReply{term, false, m.PrevLogIndex}
}

// Reply implements [Request].
func (m RequestVote) Reply(term int, ok bool) Message { return RequestVoteReply{term, ok, m.PreVote} }

// Reply implements [Request].
func (m InstallSnapshot) Reply(term int, ok bool) Message {
	return AppendEntriesReply{term, ok, m.LastIncludedIndex}
}

func (m AppendEntries) header(n *Node) sink.Message {
	return sink.Message{Type: "MsgApp", Term: unsigned(m.Term), Index: n.index(m.PrevLogIndex), LogTerm: unsigned(m.PrevLogTerm),
		Entries: unsigned(m.Entries), Commit: n.index(m.LeaderCommit)}
}

func (m AppendEntriesReply) header(n *Node) sink.Message {
	return sink.Message{Type: "MsgAppResp", Term: unsigned(m.Term), Index: n.index(m.Index), Reject: !m.Success}
}

func (m RequestVote) header(n *Node) sink.Message {
	h := sink.Message{Type: "MsgVote", Term: unsigned(m.Term), Index: n.index(m.LastLogIndex), LogTerm: unsigned(m.LastLogTerm)}
	if m.PreVote {
		h.Type = "MsgPreVote"
	}
	return h
}

func (m RequestVoteReply) header(*Node) sink.Message {
	h := sink.Message{Type: "MsgVoteResp", Term: unsigned(m.Term), Reject: !m.VoteGranted}
	if m.PreVote {
		h.Type = "MsgPreVoteResp"
	}
	return h
}

func (m InstallSnapshot) header(n *Node) sink.Message {
	return sink.Message{Type: "MsgSnap", Term: unsigned(m.Term), Index: n.index(m.LastIncludedIndex)}
}

// WithID returns r with an ID, which its Reply inherits. With IDs, raftdiag pairs each response with its request even if
// the network reorders them. The requester counts its requests from 1, across restarts, and sends the ID along.
func WithID(r Request, id uint64) Request { return identifiedRequest{r, id} }

// WithHint returns a rejection of [AppendEntries] with the index that the follower suggests to the leader.
func WithHint(reply Message, conflictIndex int) Message { return hintedReply{reply, conflictIndex} }

type (
	identifiedRequest struct {
		Request
		id uint64
	}
	identified struct {
		Message
		id uint64
	}
	hintedReply struct {
		Message
		index int
	}
)

func (m identifiedRequest) Reply(term int, ok bool) Message {
	return identified{m.Request.Reply(term, ok), m.id}
}

func (m identifiedRequest) header(n *Node) sink.Message { return identified{m.Request, m.id}.header(n) }

func (m identified) header(n *Node) sink.Message {
	h := m.Message.header(n)
	h.Request = m.id
	return h
}

func (m hintedReply) header(n *Node) sink.Message {
	h := m.Message.header(n)
	h.Hint, h.HasHint = n.index(m.index), true
	return h
}

// headerOf reports false for a nil message, in an interface or not.
func (n *Node) headerOf(m Message) (h sink.Message, ok bool) {
	defer func() { _ = recover() }()
	return m.header(n), true
}
