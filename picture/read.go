package picture

import (
	"iter"
	"slices"

	"github.com/raftdiag/raftdiag/model"
)

// A Message is one message of a model, in microseconds after Model.Start on the
// clock of Model.Clock.
type Message struct {
	Sent     int64 // when it was received, if its send is not in the logs
	Received int64 // only if Arrived
	Arrived  bool
	From, To int    // indexes into Model.Nodes
	Type     string // one of Messages.Types
	Label    string // the display name of Type
	Fate     model.Fate
	Why      string
	Term     uint64
	Index    uint64
	Entries  uint64
	SentLine int64 // in the log of From; 0 if it is not logged
	ReadLine int64 // in the log of To; 0 if it is not logged

	IsMinusOne bool // the index was logged as -1, and Index is 0
}

// LoggedIndex returns the index as the program logged it.
func (m *Message) LoggedIndex() int64 {
	if m.IsMinusOne {
		return -1
	}
	return int64(m.Index)
}

// All yields the messages of a model in the order in which they were sent.
func (m *Model) All() iter.Seq[Message] {
	return func(yield func(Message) bool) {
		c, at := &m.Messages, int64(0)
		for i := range c.Sent {
			at += c.Sent[i]
			x := Message{From: c.From[i], To: c.To[i], Type: c.Types[c.Type[i]], Label: messageLabels[c.Type[i]],
				Fate: model.Fate(c.Fates[c.Fate[i]]), Why: c.Whys[c.Why[i]],
				Term: c.Term[i], Index: c.Index[i], Entries: c.Entries[i], SentLine: c.SentLine[i], ReadLine: c.ReadLine[i]}
			_, x.IsMinusOne = slices.BinarySearch(c.MinusOne, i)
			x.Sent = m.Aligned(x.From, at)
			if x.SentLine == 0 {
				x.Sent = m.Aligned(x.To, at)
			}
			if c.Latency[i] != noTime {
				x.Received, x.Arrived = m.Aligned(x.To, at+c.Latency[i]), true
			}
			if !yield(x) {
				return
			}
		}
	}
}

// Aligned returns a time of a node's log on the clock of Model.Clock, where
// messages prove that the two differ.
func (m *Model) Aligned(node int, at int64) int64 {
	if node < 0 || m.Nodes[node].Shift == 0 && m.Nodes[node].Drift == 0 {
		return at
	}
	n := &m.Nodes[node]
	return at + n.Shift + int64(n.Drift*float64(at-m.End/2)/1e6)
}
