package workload

import (
	"fmt"
	"log/slog"
	"strconv"
	"strings"

	"github.com/raftdiag/raftdiag/internal/base/eventlog"
	"github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/internal/lab/simlog"
	"github.com/raftdiag/raftdiag/model"
)

// A voice decides which lines a program logs for an event.
type voice struct {
	say func(*node, *model.Event)

	text *simlog.Format // of Ready-loop text
}

var slogJSON = simlog.SlogJSON(simlog.Nanoseconds)

var voices = map[Form]*voice{
	Events:        {say: (*node).sayEvent},
	Slog:          {say: (*node).sayRecord},
	Statements:    {say: (*node).sayStatement},
	UnknownPrefix: {(*node).sayReadyLoop, &simlog.UnknownPrefix},
	ReadyLoop:     {(*node).sayReadyLoop, &simlog.Tracing},
}

func (n *node) sayEvent(e *model.Event) {
	if e.Kind == model.HandedOver {
		return
	}

	n.object = e.AppendJSON(n.object[:0])
	n.fields = append(n.fields[:0], slog.String("", string(n.object[1:len(n.object)-1])))
	n.printJSON(eventlog.LevelOf(e.Kind), e.Kind.String(), n.fields...)
}

const replicaLogger = "app::replica"

// sayReadyLoop logs the state before each Ready, and no boot state, applied index or timeout.
func (n *node) sayReadyLoop(e *model.Event) {
	switch e.Kind {
	case model.State, model.Applied, model.ProposalTimedOut:
		return
	case model.Booted:
		n.printText(slog.LevelInfo, replicaLogger, "Starting replica "+e.Group)
		return
	case model.HandedOver:
		n.printText(slog.LevelInfo, replicaLogger, "Sending "+strconv.FormatUint(e.Count, 10)+" messages to peers for "+e.Group)
		return
	case model.Ready:
		ready := e.Set
		e.Kind, e.Set = model.State, model.HasRole|model.HasTerm|model.HasCommit|model.HasLead
		n.printText(slog.LevelInfo, replicaLogger, n.loop.Text(e))
		e.Kind, e.Set = model.Ready, ready
	case model.Sent, model.Received:
		e.Set |= model.HasLogTerm | model.HasIndex | model.HasCommit | model.HasEntries
		if e.Kind == model.Received || isResponse(&e.Message) {
			e.Set |= model.HasReject
		}
	}

	for line := range strings.Lines(n.loop.Text(e)) {
		n.printText(slog.LevelInfo, replicaLogger, strings.TrimSuffix(line, "\n"))
	}
}

// record logs a line with the node and the group of an event.
func (n *node) record(e *model.Event, text string, fields ...slog.Attr) {
	n.fields = append(n.fields[:0], number("node", e.Node), slog.String("group", e.Group))
	n.fields = append(n.fields, fields...)
	n.printJSON(slog.LevelInfo, text, n.fields...)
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
		n.state(e, stage.Starting, simlog.Fields{
			stage.Term: int64(e.Term), stage.LastIndex: int64(e.Last), stage.Voters: []simlog.NodeID{1, 2, 3},
		})
	case model.RoleChanged:
		n.state(e, stage.RoleChanged, simlog.Fields{stage.Role: e.Role.String(), stage.Term: int64(e.Term)})
	case model.Proposing:
		n.state(e, stage.Proposing, nil)
	case model.Proposed:
		n.state(e, stage.Proposed, simlog.Fields{stage.Index: int64(e.Index), stage.Term: int64(e.Term)})
	case model.Sent:
		n.state(e, stage.Sending, simlog.FieldsOf(&e.Message, e.To))
	case model.Received:
		n.state(e, stage.Received, simlog.FieldsOf(&e.Message, e.From))
		if e.Type == model.MsgAppResp {
			n.state(e, stage.Progress, simlog.Fields{
				stage.Peer: simlog.NodeID(e.From), stage.Match: int64(e.Match), stage.Next: int64(e.Match + 1),
			})
		}
	case model.Committed:
		n.state(e, stage.Committed, simlog.Fields{stage.Commit: int64(e.Last)})
	case model.Applied:
		n.state(e, stage.Applied, simlog.Fields{stage.Index: int64(e.Index)})
	case model.Replied:
		n.state(e, stage.ProposalDone, simlog.Fields{stage.Index: int64(e.Index)})
	case model.ProposalTimedOut:
		n.state(e, stage.ProposalFailed, simlog.Fields{stage.Index: int64(e.Index), stage.Error: e.Text})
	}
}

// sayNoise logs a line that is not about Raft.
func (n *node) sayNoise() {
	x := n.gen.rand.Uint64N(500)
	switch took := fmt.Sprint(x, ".41ms"); {
	case n.voice.text != nil:
		n.printText(slog.LevelDebug, "app::http", "GET /metrics status=200 took="+took)
	case n.gen.rand.IntN(3) > 0:
		n.printJSON(slog.LevelInfo, "http request", slog.String("node", n.id.String()), slog.String("method", "GET"),
			slog.String("path", "/metrics"), slog.Int("status", 200), slog.String("took", took))
	default:
		const source simlog.Raw = `{"function":"store.(*DB).compact","file":"store/compact.go","line":217}`
		n.printJSON(slog.LevelDebug, "compaction finished", slog.Any("source", source), number("tables", x))
	}
}
