package parser

import "github.com/raftdiag/raftdiag/model"

type replica struct {
	node  model.NodeID
	group string
}

// lastAppends holds the last append that each replica of openraft received.
type lastAppends map[replica]model.Message

// completeResponse infers the receiver and the index of a response whose line omits them. Otherwise the leader's receipt
// would have no matching line, and the follower's log would seem to have lost lines.
func (m *lastAppends) completeResponse(e *model.Event) {
	switch key := (replica{e.Node, e.Group}); {
	case e.Kind == model.Received && e.Type == model.MsgApp:
		if *m == nil {
			*m = lastAppends{}
		}
		(*m)[key] = e.Message
	case e.Kind == model.Sent && e.Type == model.MsgAppResp && !e.Has(model.HasTo):
		request, ok := (*m)[key]
		if !ok {
			return
		}
		e.To, e.Set = request.From, e.Set|model.HasTo|model.InferredTo
		if !e.Has(model.HasIndex) { // 0.9, which responds to a request before it reads the next
			e.Index, e.Set = request.LastIndex(), e.Set|model.HasIndex
			if e.Reject {
				e.Index = request.Index
			}
		}
	}
}
