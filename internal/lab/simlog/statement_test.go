package simlog

import (
	"bytes"
	"log/slog"
	"strings"
	"testing"
	"time"

	"go.etcd.io/raft/v3/raftpb"

	"github.com/raftdiag/raftdiag/internal/catalog/stage"
)

var noon = time.Date(2025, time.March, 4, 12, 0, 0, 250_000_000, time.UTC)

// write returns the first file for the statements of node 1, in a cluster of two.
func write(style StatementStyle, statements ...*Statement) string {
	files := style.Write([]NodeID{1, 2}, func(yield func(NodeID, *Statement) bool) {
		for _, s := range statements {
			yield(1, s)
		}
	})
	return string(files[0].Data)
}

func TestStatementStyles(t *testing.T) {
	statements := []*Statement{
		{Time: noon, Stage: stage.Starting, Fields: Fields{stage.Term: int64(0), stage.Voters: []NodeID{1, 2}, stage.Learners: []NodeID(nil)}},
		{Time: noon, Level: slog.LevelDebug, Stage: stage.Sending, Group: "g",
			Fields: Fields{stage.Peer: NodeID(2), stage.MessageType: "RequestVoteReply", stage.Granted: true}},
	}

	for _, c := range []struct {
		style StatementStyle
		want  string
	}{
		{StatementStyle{Format: prefix{}.asJSON(pinoLogger), Naming: FromZero, isNilNull: true, Layout: Kubectl}, `
[pod/raft-0/server] {"time":1741089600250,"level":30,"node":0,"term":0,"voters":[0,1],"learners":null,"msg":"starting node"}
[pod/raft-0/server] {"time":1741089600250,"level":20,"node":0,"group":"g","peer":1,"type":"RequestVoteReply","granted":true,"msg":"sending message"}
`},
		{StatementStyle{
			Format: prefix{
				time: TimeOfDay, levelFormat: " %-5s", logger: "NodeImpl", loggerFormat: "%s - ", isUnquoted: true,
			}.asText(keyValue),
			syntax: keyValue, Naming: ByName, list: javaList, trueWord: "True",
		}, `
12:00:00.250 INFO  NodeImpl - starting node node=kv-a term=0 voters=[kv-a, kv-b] learners=[]
12:00:00.250 DEBUG NodeImpl - sending message node=kv-a group=g peer=kv-b type=RequestVoteReply granted=True
`},
		{StatementStyle{
			Format: prefix{time: Zoned, levelFormat: "|%-5v|"}.asText(textAndJSON),
			syntax: textAndJSON, constants: []slog.Attr{slog.String("server", "kv")}, trueWord: "1",
		}, `
2025-03-04T14:00:00.250+02:00|info |starting node {"server":"kv","node":1,"term":0,"voters":[1,2],"learners":[]}
2025-03-04T14:00:00.250+02:00|debug|sending message {"server":"kv","node":1,"group":"g","peer":2,"type":"RequestVoteReply","granted":1}
`},
	} {
		if got := write(c.style, statements...); got != c.want[1:] {
			t.Errorf("got:\n%swant:%s", got, c.want)
		}
	}
}

// A whole message looks as it does under slog's handlers.
func TestWholeMessageIsSlogs(t *testing.T) {
	m := raftpb.Message{Type: raftpb.MsgApp, From: 1, To: 2, Term: 3, Entries: []raftpb.Entry{{Term: 3, Index: 1, Data: []byte("set x")}}}
	sending := &Statement{Time: noon, Stage: stage.Sending, Fields: Fields{stage.Raft: m}}

	var printed bytes.Buffer
	for notation, handler := range map[syntax]slog.Handler{jsonRecord: slog.NewJSONHandler(&printed, nil),
		keyValue: slog.NewTextHandler(&printed, nil)} {
		printed.Reset()
		slog.New(handler).Info("sending message", "node", 1, "raft", m)
		_, want, _ := strings.Cut(printed.String(), "sending message")

		style := Plain()
		style.syntax, style.Messages = notation, Whole
		if notation == keyValue {
			style.Format = prefix{}.asLogfmt(slogLogger)
		}
		if _, got, _ := strings.Cut(write(style, sending), "sending message"); got != want {
			t.Errorf("%v: got %s, want %s", notation, got, want)
		}
	}
}
