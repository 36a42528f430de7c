package cluster

import (
	"fmt"
	"log/slog"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"
)

// logTransport prints a line of the voice Transport:
//
//	2025/10/20 12:00:00.074438 send 1->2 MsgApp Term:2 Log:2/7 Commit:7 Entries:[2/8 EntryNormal "..."]
//	2025/10/20 12:00:00.075834 recv 2->1 MsgAppResp Term:2 Log:0/8
//	2025/10/20 12:00:00.076018 failed to send message to 3: no address for peer 3
//
// With several groups the lines are logfmt, and a field names the group.
func (n *node) logTransport(group string, level slog.Level, format string, args ...any) {
	if n.c.o.Transport == nil && !n.writes(Transport) {
		return
	}

	line := n.report(n.c.o.Transport, group, level, fmt.Sprintf(format, args...))
	if !n.writes(Transport) {
		return
	}

	at := line.Time.Time().UTC()
	if len(n.c.groups) == 1 {
		fmt.Fprintf(n.processLog, "%s %s\n", at.Format("2006/01/02 15:04:05.000000"), line.Text)
	} else {
		fmt.Fprintf(n.processLog, "time=%s level=%s msg=%q group=%s\n", at.Format("2006-01-02T15:04:05.000000Z"), level, line.Text, group)
	}
}

// A described message prints as the library describes it, with the first bytes
// of each entry.
type described raftpb.Message

func (m described) String() string {
	return raft.DescribeMessage(raftpb.Message(m), func(data []byte) string {
		return fmt.Sprintf("%q", data[:min(len(data), 12)])
	})
}

// sendFailed logs, in every voice, that the transport gave up on m.
func (r *replica) sendFailed(m raftpb.Message, err error) {
	r.log.sendFailed(m, err)
	r.env.logTransport(r.group, slog.LevelWarn, "failed to send message to %x: %v", m.To, err)
}

// stepFailed logs, in every voice, that m arrived and was refused.
func (r *replica) stepFailed(m raftpb.Message, err error) {
	r.log.stepFailed(m, err)
	r.env.logTransport(r.group, slog.LevelWarn, "failed to process raft message from %x: %v", m.From, err)
}
