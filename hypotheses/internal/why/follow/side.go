package follow

import (
	"github.com/raftdiag/raftdiag/internal/trace/calltrace"
	"github.com/raftdiag/raftdiag/model"
)

// knownSends is what the delivered messages of a process show about its transport. The probes may miss a send, so that of a lost
// message is absent only where delivered ones have one.
type knownSends struct {
	hasSend     map[model.MessageType]bool // of each delivered type
	isAfterSend map[variable]bool          // it gets messages only after their send
}

// A variable is the scope of a site.
type variable struct {
	file string
	line int
}

var isSend = is(calltrace.SiteSend, calltrace.SiteForward)

func newKnownSends() knownSends {
	return knownSends{hasSend: map[model.MessageType]bool{}, isAfterSend: map[variable]bool{}}
}

// add takes the record of a stepped message, whose sites are in reverse order.
func (k knownSends) add(rec *record) {
	send := lastIndex(rec.Sites, isSend)
	if kind, ok := model.MessageTypeByName(rec.Stepped); ok {
		k.hasSend[kind] = k.hasSend[kind] || send >= 0
	}

	// A forward may have been that of the other messages of a slice.
	if send < 0 || rec.Sites[send].Kind != calltrace.SiteSend {
		return
	}
	for i, s := range rec.Sites {
		v := variable{s.File, s.Scope}
		if isAfter, isKnown := k.isAfterSend[v]; i >= send || isBinding(s) {
			k.isAfterSend[v] = i < send && (isAfter || !isKnown)
		}
	}
}

// isOfRecipient reports whether delivered messages reach the variable of a site, which may be nil, only after they were sent.
func (r *Result) isOfRecipient(s *site) bool {
	return s != nil && r.sends.isAfterSend[variable{s.File, s.Scope}]
}

// sideOf takes a statement to be the sender's only in a program with a transport.
func (r *Result) sideOf(m lost) sideOfSend {
	switch {
	case m.isSent:
		return AfterSend
	case m.fate == lastSeen, m.fate == refused, m.mayBeSent:
		return unknownSide
	case !r.nodes[m.From].IsInProcessOf(r.nodes[m.To].Instance):
		return BeforeSend
	}

	// Messages of this type arrive without any known send, so missing that of other types proves nothing.
	if hasSend, isDelivered := r.sends.hasSend[m.Type]; isDelivered && !hasSend {
		return unknownSide
	}

	for s := range r.delivered {
		if isSend(s) {
			return BeforeSend
		}
	}
	return unknownSide
}
