package parser

import "github.com/raftdiag/raftdiag"

type replica struct {
	node  raftdiag.NodeID
	group string
}

// lastAppends holds the last append that each replica of openraft received.
type lastAppends map[replica]raftdiag.Message

// completeResponse infers the receiver and the index of a response whose line omits them. Otherwise the leader's receipt
// would have no matching line, and the follower's log would seem to have lost lines.
func (m *lastAppends) completeResponse(e *raftdiag.Event) {
	switch key := (replica{e.Node, e.Group}); {
	case e.Kind == raftdiag.Received && e.Type == raftdiag.MsgApp:
		if *m == nil {
			*m = lastAppends{}
		}
		(*m)[key] = e.Message
	case e.Kind == raftdiag.Sent && e.Type == raftdiag.MsgAppResp && !e.Has(raftdiag.HasTo):
		request, ok := (*m)[key]
		if !ok {
			return
		}
		e.To, e.Set = request.From, e.Set|raftdiag.HasTo|raftdiag.InferredTo
		if !e.Has(raftdiag.HasIndex) { // 0.9, which responds to a request before it reads the next
			e.Index, e.Set = request.LastIndex(), e.Set|raftdiag.HasIndex
			if e.Reject {
				e.Index = request.Index
			}
		}
	}
}
