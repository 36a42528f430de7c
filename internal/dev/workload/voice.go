package workload

import (
	"fmt"
	"log/slog"
	"strconv"
	"strings"

	"github.com/raftdiag/raftdiag/internal/base/eventlog"
	"github.com/raftdiag/raftdiag/internal/lab/simlog"
	"github.com/raftdiag/raftdiag/model"
)

// A voice decides which lines a program logs for an event.
type voice struct {
	say func(*node, *model.Event)

	// These are set for Ready-loop text.
	text, noise *simlog.Format
}

var (
	slogJSON      = newSlogJSON(simlog.Nanoseconds)
	unknownPrefix = &simlog.Format{Pattern: "~edge/raftd~ %t (7) >> %m", Time: "2006-01-02T15:04:05.000000"}
)

// newSlogJSON returns the format of slog's JSON handler.
func newSlogJSON(t simlog.TimeFormat) *simlog.Format {
	f := &simlog.Format{Pattern: `{"time":"%t","level":"%l","msg":"%m"%f}`, Time: t, Levels: simlog.UpperCase, Fields: simlog.JSON}

	// No text of this package needs escapes, and looking for them would take a tenth of the time.
	f.Fields.Quote = func(b []byte, s string) []byte { return append(append(append(b, '"'), s...), '"') }
	return f
}

var voices = map[Form]*voice{
	Events:        {say: (*node).sayEvent},
	Slog:          {say: (*node).sayRecord},
	Statements:    {say: (*node).sayStatement},
	UnknownPrefix: {(*node).sayReadyLoop, unknownPrefix, unknownPrefix},
	ReadyLoop: {
		say:   (*node).sayReadyLoop,
		text:  &simlog.Format{Pattern: "%t  INFO app::replica: %m", Time: simlog.Microseconds},
		noise: &simlog.Format{Pattern: "%t DEBUG app::http: %m", Time: simlog.Microseconds},
	},
}

func (n *node) sayEvent(e *model.Event) {
	if e.Kind == model.HandedOver {
		return
	}

	n.object = e.AppendJSON(n.object[:0])
	n.fields = append(n.fields[:0], slog.String("", string(n.object[1:len(n.object)-1])))
	n.print(slogJSON, eventlog.LevelOf(e.Kind), e.Kind.String(), n.fields...)
}

// sayReadyLoop logs the state before each Ready, and no boot state, applied index or timeout.
func (n *node) sayReadyLoop(e *model.Event) {
	switch e.Kind {
	case model.State, model.Applied, model.ProposalTimedOut:
		return
	case model.Booted:
		n.print(n.voice.text, slog.LevelInfo, "Starting replica "+e.Group)
		return
	case model.HandedOver:
		n.print(n.voice.text, slog.LevelInfo, "Sending "+strconv.FormatUint(e.Count, 10)+" messages to peers for "+e.Group)
		return
	case model.Ready:
		ready := e.Set
		e.Kind, e.Set = model.State, model.HasRole|model.HasTerm|model.HasCommit|model.HasLead
		n.print(n.voice.text, slog.LevelInfo, n.loop.Text(e))
		e.Kind, e.Set = model.Ready, ready
	case model.Sent, model.Received:
		e.Set |= model.HasLogTerm | model.HasIndex | model.HasCommit | model.HasEntries
		if e.Kind == model.Received || isResponse(&e.Message) {
			e.Set |= model.HasReject
		}
	}

	for line := range strings.Lines(n.loop.Text(e)) {
		n.print(n.voice.text, slog.LevelInfo, strings.TrimSuffix(line, "\n"))
	}
}

// record logs a line with the node and the group of an event.
func (n *node) record(e *model.Event, text string, fields ...slog.Attr) {
	n.fields = append(n.fields[:0], number("node", e.Node), slog.String("group", e.Group))
	n.fields = append(n.fields, fields...)
	n.print(slogJSON, slog.LevelInfo, text, n.fields...)
}

func number[N ~uint64](key string, n N) slog.Attr { return slog.Uint64(key, uint64(n)) }

var (
	voters       = slog.Any("voters", simlog.Raw("[1,2,3]"))
	messageTexts = map[model.Kind]string{model.Sent: "sending message", model.Received: "received message"}
)

// sayRecord logs as a program that knows nothing of raftdiag.
func (n *node) sayRecord(e *model.Event) {
	switch e.Kind {
	case model.Booted:
		n.record(e, "node started", number("term", e.Term), number("commit", e.Commit), voters)
	case model.RoleChanged:
		n.record(e, "role changed", slog.String("role", e.Role.String()), number("term", e.Term), number("leader", e.Lead))
	case model.Proposed:
		n.record(e, "proposed", number("index", e.Index), number("bytes", e.Size))
	case model.Sent, model.Received:
		n.record(e, messageTexts[e.Kind], slog.String("type", e.Type.String()), number("from", e.From), number("to", e.To),
			number("term", e.Term), number("index", e.Index), number("log_term", e.LogTerm), number("commit", e.Commit),
			number("entries", e.Entries), slog.Bool("reject", e.Reject))
	case model.Applied:
		n.record(e, "applied entry", number("index", e.Index))
	case model.ProposalTimedOut:
		n.record(e, "proposal timed out", number("index", e.Index))
	}
}

func (n *node) sayStatement(e *model.Event) {
	switch e.Kind {
	case model.Booted:
		n.record(e, "starting node", number("term", e.Term), number("last_index", e.Last), voters)
	case model.RoleChanged:
		n.record(e, "role changed", slog.String("role", e.Role.String()), number("term", e.Term))
	case model.Proposing:
		n.record(e, "proposing")
	case model.Proposed:
		n.record(e, "proposed", number("index", e.Index), number("term", e.Term))
	case model.Sent:
		n.stateMessage(e, e.To)
	case model.Received:
		n.stateMessage(e, e.From)
		if e.Type == model.MsgAppResp {
			n.record(e, "progress", number("peer", e.From), number("match", e.Match), number("next", e.Match+1))
		}
	case model.Committed:
		n.record(e, "committed", number("commit", e.Last))
	case model.Applied:
		n.record(e, "applied", number("index", e.Index))
	case model.Replied:
		n.record(e, "proposal done", number("index", e.Index))
	case model.ProposalTimedOut:
		n.record(e, "proposal failed", number("index", e.Index), slog.String("error", e.Text))
	}
}

func (n *node) stateMessage(e *model.Event, peer model.NodeID) {
	fields := append(make([]slog.Attr, 0, 7), number("peer", peer), slog.String("type", simlog.TypeOf(&e.Message).Name))
	for key, value := range simlog.MessageFields(&e.Message) {
		fields = append(fields, slog.Attr{Key: key.String(), Value: value})
	}
	n.record(e, messageTexts[e.Kind], fields...)
}

// sayNoise logs a line that is not about Raft.
func (n *node) sayNoise() {
	x := n.gen.rand.Uint64N(500)
	switch took := fmt.Sprint(x, ".41ms"); {
	case n.voice.noise != nil:
		n.print(n.voice.noise, slog.LevelDebug, "GET /metrics status=200 took="+took)
	case n.gen.rand.IntN(3) > 0:
		n.print(slogJSON, slog.LevelInfo, "http request", slog.String("node", n.id.String()), slog.String("method", "GET"),
			slog.String("path", "/metrics"), slog.Int("status", 200), slog.String("took", took))
	default:
		const source simlog.Raw = `{"function":"store.(*DB).compact","file":"store/compact.go","line":217}`
		n.print(slogJSON, slog.LevelDebug, "compaction finished", slog.Any("source", source), number("tables", x))
	}
}
