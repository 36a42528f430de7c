package agree

import (
	"bytes"
	"encoding/json"
	"time"

	"github.com/raftdiag/raftdiag/internal/trace/calltrace"
	"github.com/raftdiag/raftdiag/model"
)

// A channel is the sends or the receipts of one type of message.
type channel struct {
	kind model.Kind // Sent or Received
	of   model.MessageType
}

func (c channel) String() string { return c.of.String() + " " + c.kind.String() }

// A census is what the lines of a trace record. It is taken without the parser, which it checks.
type census struct {
	counts    map[channel]int
	optional  map[channel]int // those of counts that belong to the teardown of a test, which the timeline may leave out
	times     map[channel][]time.Time
	finalDrop time.Time // the first after the last start or proposal, which may begin a teardown
	teardown  time.Time // zero if the trace has none
	calls     int
	processes map[int]bool
	isTraced  bool // a tracer wrote it
	isOverlay bool
	isPartial bool // the timeline leaves out some of its calls by design
}

// A traceLine has the fields of an event that the census needs.
type traceLine struct {
	Kind, Type, Tracer, Text string
	Node                     json.Number
	Time                     time.Time
	Call                     *struct {
		Op                string
		PID               int
		Teardown          bool
		Message           message
		Messages          []message
		PersistedMessages []message `json:"persisted_messages"`
	}
}

// A message begins with its type, its sender and its receiver.
type message []json.RawMessage

func (m message) typeName() string { return string(bytes.Trim(m[0], `"`)) }

func takeCensus(texts [][]byte) *census {
	c := &census{
		counts:    map[channel]int{},
		optional:  map[channel]int{},
		times:     map[channel][]time.Time{},
		processes: map[int]bool{},
	}
	for _, text := range texts {
		for line := range bytes.Lines(text) {
			var l traceLine
			if json.Unmarshal(line, &l) == nil {
				c.add(&l)
			}
		}
	}

	c.noteTeardown(c.finalDrop)
	for ch, times := range c.times {
		for _, at := range times {
			c.counts[ch]++
			if !c.teardown.IsZero() && !at.Before(c.teardown) {
				c.optional[ch]++
			}
		}
	}
	return c
}

func (c *census) add(l *traceLine) {
	c.isTraced = c.isTraced || l.Tracer != "" || l.Call != nil
	c.isOverlay = c.isOverlay || l.Tracer == "overlay"

	switch {
	case l.Call != nil:
		c.addCall(l)
	case l.Kind == "injected" && l.Text == "judged":
		c.noteTeardown(l.Time)
	case l.Kind == "sent":
		c.count(l, model.Sent, l.Type)
	case l.Kind == "received":
		c.count(l, model.Received, l.Type)
	}
}

func (c *census) addCall(l *traceLine) {
	call := l.Call
	if op := calltrace.Op(call.Op); op == calltrace.TestFailed || op == calltrace.TestTeardown {
		c.noteTeardown(l.Time)
		return
	}

	c.calls++
	c.processes[call.PID] = true
	c.isPartial = c.isPartial || call.Op == "cut" || c.calls > calltrace.MostEmitted
	switch {
	case call.Teardown:
		c.noteTeardown(l.Time)
	case call.Op == "new" || call.Op == "propose":
		c.finalDrop = time.Time{}
	case call.Op == "drop" && c.finalDrop.IsZero():
		c.finalDrop = l.Time
	}

	for _, list := range [][]message{call.Messages, call.PersistedMessages} {
		for _, m := range list {
			c.count(l, model.Sent, m.typeName())
		}
	}

	switch {
	case len(call.Message) < 3:
	case call.Op == "send":
		c.count(l, model.Sent, call.Message.typeName())
	case call.Op == "step" && string(call.Message[1]) != l.Node.String(): // a leader steps its own acknowledgements
		c.count(l, model.Received, call.Message.typeName())
	}
}

func (c *census) noteTeardown(at time.Time) {
	if !at.IsZero() && (c.teardown.IsZero() || at.Before(c.teardown)) {
		c.teardown = at
	}
}

func (c *census) count(l *traceLine, kind model.Kind, name string) {
	if t, ok := model.MessageTypeByName(name); ok && t.IsNetwork() {
		ch := channel{kind, t}
		c.times[ch] = append(c.times[ch], l.Time)
	}
}

// isTooFew reports whether n messages are fewer than a timeline must have.
func (c *census) isTooFew(ch channel, n int) bool { return n < c.counts[ch]-c.optional[ch] }

// isExact reports whether the timeline must have every message of the trace.
func (c *census) isExact() bool { return c.isTraced && !c.isPartial }

// hasOneClock reports whether one process wrote the trace.
func (c *census) hasOneClock() bool { return c.isOverlay || len(c.processes) == 1 }
