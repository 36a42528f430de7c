package parser

import (
	"slices"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/item"
)

// A program may log one message at several stages, each in other words:
//
//	queued message   type=MsgApp to=2 index=7
//	sending message  type=MsgApp to=2 index=7
//	sent message     type=MsgApp to=2
//
// The same words again are another message, however equal its fields.

// A pathStage is what a line adds to the path of its message.
type pathStage uint8

const (
	firstStage pathStage = iota
	handOver             // from a queue to the transport
	laterStage           // nothing: "sent" may mean that the peer has responded, so its absence does not blame the sender
)

// messageStages holds the recent messages of a writer.
type messageStages struct {
	recent []stagedMessage // a ring
	count  int

	// The wording of the first send and the first receipt. While there is no other, no line can be a later stage.
	wordings   [2]uint32
	hasSeveral [2]bool
}

type stagedMessage struct {
	model.Message
	set      model.Field
	kind     model.Kind
	group    string
	isQueued bool
	wordings [4]uint32
	stages   int
}

// stagedMessages is how many other messages may be logged between two stages of one.
const stagedMessages = 128

// add records the line of a message, and returns its stage.
func (s *messageStages) add(it *item.Item) pathStage {
	e, shape := &it.Event, it.Shape
	wording := uint32(it.Row&item.WordingBits>>item.WordingShift) + 1
	way := s.noteWording(e, wording)

	if s.hasSeveral[way] && !shape.IsRetry {
		if m := s.find(e, wording); m != nil {
			m.wordings[m.stages] = wording
			m.stages++
			if m.isQueued && e.Kind == model.Sent && !shape.IsQueued {
				m.isQueued = false
				return handOver
			}
			return laterStage
		}
	}

	m := s.begin(e, wording)
	m.isQueued = shape.IsQueued

	// A retry takes the place of the usual first line, so that line is the next message again.
	if shape.IsRetry {
		m.wordings[1] = s.wordings[way]
		m.stages++
	}
	return firstStage
}

// noteWording records the wording of e, and returns the index of its direction in wordings.
func (s *messageStages) noteWording(e *model.Event, wording uint32) (way int) {
	if e.Kind == model.Received {
		way = 1
	}

	if s.wordings[way] == 0 {
		s.wordings[way] = wording
	}
	s.hasSeveral[way] = s.hasSeveral[way] || s.wordings[way] != wording
	return way
}

// begin records the first line of a message.
func (s *messageStages) begin(e *model.Event, wording uint32) *stagedMessage {
	if len(s.recent) < stagedMessages {
		s.recent = append(s.recent, stagedMessage{})
	}
	m := &s.recent[s.count%stagedMessages]
	s.count++
	*m = stagedMessage{e.Message, e.Set, e.Kind, e.Group, false, [4]uint32{wording}, 1}
	return m
}

// find returns the newest message that agrees with e and has not been logged in its words, or nil.
func (s *messageStages) find(e *model.Event, wording uint32) *stagedMessage {
	for i := s.count - 1; i >= s.count-len(s.recent); i-- {
		m := &s.recent[i%stagedMessages]
		if m.wordings[0] != wording && m.stages < len(m.wordings) && m.agrees(e) && !slices.Contains(m.wordings[:], wording) {
			return m
		}
	}
	return nil
}

// agrees reports whether the fields that both lines have are equal.
func (m *stagedMessage) agrees(e *model.Event) bool {
	if m.kind != e.Kind || m.Type != e.Type || m.group != e.Group {
		return false
	}

	both := m.set & e.Set
	differs := both.Has(model.HasFrom) && m.From != e.From ||
		both.Has(model.HasTo) && m.To != e.To ||
		both.Has(model.HasTerm) && m.Term != e.Term ||
		both.Has(model.HasIndex) && m.Index != e.Index ||
		both.Has(model.HasCommit) && m.Commit != e.Commit ||
		both.Has(model.HasEntries) && m.Entries != e.Entries ||
		both.Has(model.HasReject) && m.Reject != e.Reject
	return !differs
}

// addOfLibrary records a message that a library has logged at its creation, so that the program's line for it is no second one.
// The library's line is never a later stage of an equal message.
func (s *messageStages) addOfLibrary(e *model.Event) {
	const wording = uint32(item.WordingBits>>item.WordingShift) + 1

	s.noteWording(e, wording)
	s.begin(e, wording)
}
