package where

import (
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/text/phrase"
)

// followers are the places of one entry.
type followers []raftdiag.Place

func (list followers) where(keep func(*raftdiag.Place) bool) followers {
	return slices.DeleteFunc(slices.Clone(list), func(f raftdiag.Place) bool { return !keep(&f) })
}

func (list followers) thatPassed(gate string) followers {
	return list.where(func(f *raftdiag.Place) bool { return f.Status == "passed" || slices.Contains(f.Passed, gate) })
}

// withUnseenSend returns the followers whose message of a step was created, and is not seen to be sent or to arrive.
func (list followers) withUnseenSend(st step) followers {
	return list.where(func(f *raftdiag.Place) bool { return f.IsSendUnseen && senderGates[f.Gate] == st.gate })
}

// withSeenSend returns the others.
func (list followers) withSeenSend(st step) followers {
	return list.where(func(f *raftdiag.Place) bool { return !f.IsSendUnseen || senderGates[f.Gate] != st.gate })
}

// lostMostAppends reports whether so few appends arrived that delivery cannot be said to work.
func (list followers) lostMostAppends() bool {
	received := list.count(appendsReceived)
	return received.total > 0 && 4*received.total < list.count(appendsSent).total
}

func (list followers) names() string { return list.say("{node}") }

func (list followers) say(template string) string {
	var v phrase.Values
	for _, f := range list {
		v.Nodes = append(v.Nodes, f.Node)
	}
	return v.Fill(template)
}

// A count sums one figure over some followers. It is zero unless it is known for all of them.
type count struct {
	isKnown             bool
	nodes, total, least int
}

func (list followers) count(figure func(*raftdiag.Traffic) *int) (c count) {
	for i, f := range list {
		if f.Traffic == nil || figure(f.Traffic) == nil {
			return count{}
		}
		n := *figure(f.Traffic)
		if i == 0 || n < c.least {
			c.least = n
		}
		c.isKnown = true
		c.nodes++
		c.total += n
	}
	return c
}

// of formats the count as "46 MsgApp each" or "91 MsgApp".
func (c count) of(messageType string) string {
	if c.nodes > 1 && c.total == c.nodes*c.least {
		return phrase.Count(c.least) + " " + messageType + " each"
	}
	return phrase.Count(c.total) + " " + messageType
}

// outOf formats the count as "0 of 92 MsgAppResp".
func (c count) outOf(all count, messageType string) fact {
	if all.total == 0 || all.total < c.total {
		return say("%s %s", phrase.Count(c.total), messageType).counting(c.total)
	}
	return say("%s of %s %s", phrase.Count(c.total), phrase.Count(all.total), messageType).counting(c.total).outOf(all.total)
}

func appendsSent(t *raftdiag.Traffic) *int        { return t.AppendsSent }
func appendsHeld(t *raftdiag.Traffic) *int        { return &t.AppendsHeld }
func appendsReceived(t *raftdiag.Traffic) *int    { return t.AppendsReceived }
func snapshotsSent(t *raftdiag.Traffic) *int      { return &t.SnapshotsSent }
func responsesSent(t *raftdiag.Traffic) *int      { return t.ResponsesSent }
func responsesHeld(t *raftdiag.Traffic) *int      { return &t.ResponsesHeld }
func responsesReceived(t *raftdiag.Traffic) *int  { return t.ResponsesReceived }
func rejections(t *raftdiag.Traffic) *int         { return &t.Rejections }
func heartbeatResponses(t *raftdiag.Traffic) *int { return &t.HeartbeatResponses }
