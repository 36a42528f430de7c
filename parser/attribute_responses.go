package parser

import "github.com/raftdiag/raftdiag"

type replica struct {
	node  raftdiag.NodeID
	group string
}

// lastLeaders holds the sender of the last append that each replica received.
type lastLeaders map[replica]raftdiag.NodeID

// completeResponse infers the receiver of a response whose line omits it. Otherwise the leader's receipt would
// have no matching line, and the follower's log would seem to have lost lines.
func (m *lastLeaders) completeResponse(e *raftdiag.Event) {
	switch key := (replica{e.Node, e.Group}); {
	case e.Kind == raftdiag.Received && e.Type == raftdiag.MsgApp:
		if *m == nil {
			*m = lastLeaders{}
		}
		(*m)[key] = e.From
	case e.Kind == raftdiag.Sent && e.Type == raftdiag.MsgAppResp && !e.Has(raftdiag.HasTo):
		if leader := (*m)[key]; leader != 0 {
			e.To, e.Set = leader, e.Set|raftdiag.HasTo|raftdiag.InferredTo
		}
	}
}
