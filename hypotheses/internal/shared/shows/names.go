package shows

import (
	"cmp"

	"github.com/raftdiag/raftdiag/internal/catalog/msgname"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// Names returns what the program calls its messages.
func (g *Group) Names() msgname.Names {
	if g.names != nil {
		return *g.names
	}

	g.names = &msgname.Names{Library: g.Library, IsHandWritten: g.HasEachStep() && g.Library == model.UnknownSystem}
	if g.IsOwnRaft() {
		// A response without a name of its own is the reply to its request.
		request := cmp.Or(g.findOwnName(model.MsgApp), "AppendEntries")
		response := cmp.Or(g.findOwnName(model.MsgAppResp), request+" reply")
		g.names.Own = map[string]string{model.MsgApp.String(): request, model.MsgAppResp.String(): response}
	}
	return *g.names
}

// findOwnName returns the word for a type of message in the first line that sends one, or the empty string.
func (g *Group) findOwnName(t model.MessageType) string {
	for _, l := range g.lanes {
		for _, c := range l.Channels(timeline.Out) {
			if c.Type != t {
				continue
			}
			for _, i := range l.Sends(c) {
				if p := (timeline.Proof{Lane: l, I: int(i)}); !p.Event().OfSnapshot {
					return g.Spell(p, t)
				}
			}
		}
	}
	return ""
}
