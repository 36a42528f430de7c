package sink

// A Message is the header of a Raft message, in the terms of etcd's raft.
type Message struct {
	Type     string // MsgApp, MsgAppResp, MsgVote and so on
	From, To uint64
	Term     uint64
	Index    uint64 // MsgApp: the previous index; MsgAppResp: the match, or the rejected previous index; MsgVote, MsgSnap: the last index
	LogTerm  uint64 // of the entry at Index
	Entries  uint64
	Commit   uint64
	NoCommit bool // this MsgApp has no commit index
	Reject   bool
	HasHint  bool
	Hint     uint64 // of a rejected append: the follower's last index that may match
	Request  uint64 // pairs a response with its request; 0 if unknown
}

// Message adds an event with the fields that are meaningful for the type of m.
func (b *Batch) Message(kind string, m Message) *Batch {
	b.Event(kind).Word("type", m.Type).ID("from", m.From).ID("to", m.To).Num("term", m.Term)
	switch m.Type {
	case "MsgApp":
		b.Num("log_term", m.LogTerm).Index("index", m.Index).Num("entries", m.Entries)
		if !m.NoCommit {
			b.Index("commit", m.Commit)
		}
	case "MsgAppResp":
		b.Index("index", m.Index).Flag("reject", m.Reject)
		if m.Reject && m.HasHint {
			b.Index("hint", m.Hint)
		}
	case "MsgVote", "MsgPreVote":
		b.Num("log_term", m.LogTerm).Index("index", m.Index)
	case "MsgVoteResp", "MsgPreVoteResp":
		b.Flag("reject", m.Reject)
	case "MsgSnap":
		b.Index("snapshot", m.Index)
	case "MsgHeartbeat":
		b.Index("commit", m.Commit)
	case "MsgProp":
		b.Num("entries", m.Entries)
	}

	if m.Request != 0 {
		b.Num("request", m.Request)
	}
	return b
}

// Response returns the response to the request m. A snapshot is acknowledged like an append.
func (m Message) Response(term uint64, accepted bool) Message {
	r := Message{From: m.To, To: m.From, Term: term, Reject: !accepted, Request: m.Request}
	switch m.Type {
	case "MsgVote":
		r.Type = "MsgVoteResp"
	case "MsgPreVote":
		r.Type = "MsgPreVoteResp"
	default:
		r.Type, r.Index = "MsgAppResp", m.Index
		if accepted {
			r.Index += m.Entries
		}
	}
	return r
}
