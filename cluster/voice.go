package cluster

import (
	"fmt"
	"io"
	"log/slog"
	"time"

	"github.com/raftdiag/raftdiag/internal/base/eventlog"
	"github.com/raftdiag/raftdiag/model"
)

// A Voice is the form in which nodes write their logs.
type Voice int

// The voices.
const (
	Events    Voice = iota // raftdiag's events as JSON lines
	ReadyLoop              // the Ready-loop text
	Transport              // each message where it is sent and received, and the errors there
	Mixed                  // the Ready-loop text and the lines of the library's logger
)

// Voices lists all voices.
func Voices() []Voice { return []Voice{Events, ReadyLoop, Transport, Mixed} }

// String is the voice's name: events, readyloop, transport or mixed.
func (v Voice) String() string {
	switch v {
	case ReadyLoop:
		return "readyloop"
	case Transport:
		return "transport"
	case Mixed:
		return "mixed"
	}
	return "events"
}

// ParseVoice reads a voice's name.
func ParseVoice(s string) (Voice, error) {
	for _, v := range Voices() {
		if s == v.String() {
			return v, nil
		}
	}
	return Events, fmt.Errorf("unknown voice %q (hint: events, readyloop, transport or mixed)", s)
}

// Hides returns why logs in this voice cannot show the failure point of the
// named fault, or "" if they can. The reasons follow from what the fault does
// and what the voice prints, not from any diagnosis.
func (v Voice) Hides(fault string) string {
	if v != Transport {
		return ""
	}

	switch fault {
	case "forwarding-disabled", "not-leader", "quota-exceeded":
		return "the proposal is rejected before it becomes a message"
	case "empty-voters", "one-node-groups":
		return "no node ever sends a message"
	case "ready-not-drained":
		return "all nodes stop sending at once, as if the logs ended"
	case "progress-uninitialised", "leader-unmatched", "log-regressed":
		return "a majority accepts but commit is stuck; only the leader's Progress distinguishes no-quorum from no-commit-advance"
	case "joint-half":
		return "a majority of the addressed nodes accepts; no message shows the joint configuration"
	case "state-machine-blocked", "slow-apply", "waiter-not-notified":
		return "no message shows what was applied"
	}
	return ""
}

// sink returns nil for Transport, whose lines are not events: logTransport writes them.
func (v Voice) sink(w io.Writer) eventlog.Sink {
	switch v {
	case ReadyLoop, Mixed:
		return eventlog.Text(w, false)
	case Transport:
		return nil
	}
	return eventlog.Slog(slog.New(slog.NewJSONHandler(w, nil)))
}

// voice returns the sink of a host's log.
func (c *cluster) voice(b *host, w io.Writer) *hostSink {
	if c.o.Sink != nil {
		return &hostSink{c, b, c.o.Sink(b.id, w)}
	}
	return &hostSink{c, b, c.o.Voice.sink(w)}
}

// A hostSink writes events with the time of a host's clock.
type hostSink struct {
	c    *cluster
	host *host
	sink eventlog.Sink
}

func (s *hostSink) enabled() bool { return s.sink != nil && s.sink.Enabled() }

func (s *hostSink) write(events []*model.Event) {
	if s.c.o.Virtual != nil {
		for _, e := range events {
			s.writeVirtual(e)
		}
		return
	}

	for _, e := range events {
		e.Time = model.Stamp(time.Now().UnixNano() + s.host.skew.Load())
	}

	// On the real clock, the groups of a node write concurrently.
	if block, ok := s.sink.(eventlog.BlockSink); ok {
		block.EmitBlock(events)
		return
	}
	for _, e := range events {
		s.sink.Emit(e)
	}
}

// writeVirtual writes e on the virtual clock, where each line takes a microsecond. It records the line numbers of sent messages.
func (s *hostSink) writeVirtual(e *model.Event) {
	b := s.host
	b.lastLineAt = max(b.lastLineAt+int64(time.Microsecond), s.c.clock.Now().UnixNano())
	at := time.Unix(0, b.lastLineAt).UTC()
	if f := s.c.o.Virtual.Clock; f != nil {
		at = f(b.id, at)
	}

	e.Time = model.Stamp(at.UnixNano() + b.skew.Load())
	sent := e.Kind == model.Sent
	before := b.out.count()
	s.sink.Emit(e)
	if !sent {
		return
	}

	line := b.out.count()
	if line == before {
		line = 0
	}
	b.sent[e.Group] = append(b.sent[e.Group], line)
}

// printed dequeues the line number of the group's oldest logged message, or returns 0.
func (b *host) printed(group string) int {
	list := b.sent[group]
	if len(list) == 0 {
		return 0
	}
	b.sent[group] = list[1:]
	return list[0]
}
