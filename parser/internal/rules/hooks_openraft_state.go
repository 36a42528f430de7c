package rules

import (
	"bytes"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/dialect"
	"github.com/raftdiag/raftdiag/parser/internal/item"
)

// readOpenraftIndexes reads the log IDs in the holes index_id, last_id and applied_id.
func readOpenraftIndexes(l *line) bool {
	for _, hole := range [...]string{"index", "last", "applied"} {
		if n, ok := openraftIndex(l.get(hole + "_id")); ok {
			l.fillNumber(hole, uint64(n))
		}
	}
	return true
}

// readOpenraftStart compares the stored vote with the log. A node saves a leader's vote before it appends that leader's entries.
func readOpenraftStart(l *line) bool {
	if term, _ := ascii.ReadUint(bytes.TrimLeft(l.get("last_id"), "=: T")); model.Term(term) > l.ev.Term {
		l.ev.Symptom.Condition = "openraft/vote-lost"
	}
	return readOpenraftIndexes(l)
}

// readOpenraftFlush marks writes that are submitted and not yet flushed. The text is the last flushed write.
func readOpenraftFlush(l *line) bool {
	if flushed := l.get("flushed"); !bytes.Equal(flushed, l.get("submitted")) {
		l.fill("text", flushed)
	}
	return true
}

// readOpenraftVoters reads the last set in the hole configs, which in a joint configuration is the new one:
//
//	{1, 2}, {2, 3}
//	{1: BasicNode { addr: "a:70" }, 2: BasicNode { addr: "b:70" }}
//
// For Raft::initialize, a member's second word is its whole node, if that has an address.
func readOpenraftVoters(l *line) bool {
	y, text := l.ev.Symptom, l.get("configs")
	depth, from := 0, 0
	for i, c := range text {
		if depth == 1 && (c == ',' || c == '}') {
			id, node, _ := bytes.Cut(text[from:i], []byte(":"))
			l.member(false, id)
			hasAddress := bytes.Contains(node, []byte("addr")) && !bytes.Contains(node, []byte(`addr: ""`))
			if n := len(y.Members); n > 0 && hasAddress && y.What == "openraft initialize" {
				y.Members[n-1].Words = append(y.Members[n-1].Words, string(bytes.TrimSpace(node)))
			}
			from = i + 1
		}

		switch c {
		case '{', '[', '(':
			depth++
			if depth == 1 {
				y.Members, from = nil, i+1
			}
		case '}', ']', ')':
			depth--
		}
	}
	return true
}

// readOpenraftMetrics reads a node's report of its metrics, and adds it as a sample of its state. The text marks
// a report outside RaftCore's span, which is the last one.
func readOpenraftMetrics(l *line) bool {
	if l.Get("id") == nil {
		l.fill("text", []byte("no span"))
	}

	readOpenraftIndexes(l)
	e := l.ev
	if l.fill("role", l.get("state")) {
		state := model.Event{Kind: model.State, Set: e.Set &^ (model.HasSymptom | model.HasText),
			Role: e.Role, Last: e.Last, Applied: e.Applied}
		state.Term, state.Set = e.Term, state.Set|model.HasLead
		if leader, ok := openraftNode(l.get("leader")); ok {
			state.Lead = leader
		}
		addOpenraftEvent(l, state)
	}
	return readOpenraftVoters(l)
}

// addOpenraftStop also ends the node's messages, if a span identifies it.
func addOpenraftStop(l *line) bool {
	addOpenraftEvent(l, model.Event{Kind: model.Stopped})
	return true
}

func addOpenraftEvent(l *line, e model.Event) {
	if self, ok := openraftNode(openraftSelf(l)); ok {
		e.Node, e.Group, e.Time, e.Writer = self, l.ev.Group, l.ev.Time, l.ev.Writer
		l.p.Extra = append(l.p.Extra, item.Item{Event: e, Row: -1, Dialect: dialect.Openraft, Envelope: l.Envelope})
	}
}
