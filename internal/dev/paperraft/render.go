package paperraft

import (
	"bytes"
	"fmt"
	"log/slog"
	"time"

	"github.com/raftdiag/raftdiag/internal/lab/simlog"
)

// epoch is the start of every run, by the true clock.
var epoch = time.Date(2025, time.March, 4, 10, 0, 0, 0, time.UTC)

// Clock returns the time that a node's clock shows at a time of the run.
func (c *Config) Clock(node NodeID, at time.Duration) time.Time {
	return epoch.Add(at + c.Logging.ClockOffsets[node])
}

// Shows reports whether the program has a log statement for a record.
func (l *Logging) Shows(r Record) bool {
	switch r.Kind {
	case Crashed, Requested, NoOpAdded, Suspended, Resumed, SendFailed, Panicked, WriteArrived, Applied, Answered:
		return false
	case RoleChanged:
		return l.Roles
	case CallTimedOut:
		return l.CallErrors
	case Progressed:
		return l.Matches == OnReply || l.Matches == OnChange && r.IsChange
	case Committed:
		return l.Commits
	}
	return true
}

// Logs returns the log of each node as slog's JSON:
//
//	{"time":"…","level":"INFO","msg":"proposed","node":1,"index":7,"term":2}
//	{"time":"…","level":"DEBUG","msg":"sending AppendEntries","node":1,"to":2,"term":2,"prevLogIndex":6,…}
//	{"time":"…","level":"DEBUG","msg":"received AppendEntries reply","node":1,"from":2,"term":2,"success":true}
func (run *Run) Logs() []simlog.File {
	buffers := make([]bytes.Buffer, run.Nodes)
	for _, r := range run.Records {
		if run.Logging.Shows(r) {
			run.writeLine(&buffers[r.Node-1], r)
		}
	}

	files := make([]simlog.File, run.Nodes)
	for i := range files {
		files[i] = simlog.File{Name: fmt.Sprintf("node%d.log", i+1), Data: buffers[i].Bytes()}
	}
	return files
}

// writeLine logs a record with the time of its node's clock.
func (run *Run) writeLine(w *bytes.Buffer, r Record) {
	layout := "2006-01-02T15:04:05.000Z07:00"
	if run.Logging.Nanoseconds {
		layout = time.RFC3339Nano
	}
	stamp := run.Clock(r.Node, r.At).Format(layout)

	setTime := func(_ []string, a slog.Attr) slog.Attr {
		if a.Key == slog.TimeKey {
			a.Value = slog.StringValue(stamp)
		}
		return a
	}
	handler := slog.NewJSONHandler(w, &slog.HandlerOptions{Level: slog.LevelDebug, ReplaceAttr: setTime})
	run.logRecord(slog.New(handler).With("node", r.Node), r)
}

func (run *Run) logRecord(log *slog.Logger, r Record) {
	l := &run.Logging
	switch r.Kind {
	case Started:
		log.Info("starting node", "peers", without(r.Members.all(), r.Node), "term", r.Term, "lastLogIndex", l.Printed(r.Last))
	case Reconfigured:
		log.Info("membership changed", "voters", r.Members.Voters, "learners", r.Members.Learners)
	case Stopped:
		log.Info("shutting down")
	case RoleChanged:
		log.Info("became "+r.Role.String(), "term", r.Term)
	case Sent:
		run.logMessage(log, "sending", "to", r.Message.To, r.Message)
	case Received:
		run.logMessage(log, "received", "from", r.Message.From, r.Message)
	case CallTimedOut:
		log.Warn("sending "+r.Message.Type.String()+" failed", "to", r.Message.To, "err", "context deadline exceeded")
	case Proposed:
		if l.ProposalIndex {
			log.Info("proposed", "index", l.Printed(r.Last), "term", r.Term)
		} else {
			log.Info("received proposal", "command", fmt.Sprint("set x", r.At.Milliseconds()))
		}
	case Progressed:
		log.Debug("progress", "peer", r.Peer, "matchIndex", l.Printed(r.Match), "nextIndex", l.Printed(r.Next))
	case Committed:
		log.Info("committed", "commitIndex", l.Printed(r.Commit))
	}
}

// logMessage logs one end of a message. An RPC has a statement for each method, and a one-way transport one for all types.
func (run *Run) logMessage(log *slog.Logger, verb, peerKey string, peer NodeID, m *Message) {
	fields := append([]any{peerKey, peer, "term", m.Term}, run.listFields(m)...)

	switch {
	case !run.Dialect.RPC:
		log.Debug(verb+" message", append([]any{"type", m.Type.String()}, fields...)...)
	case m.Request != nil:
		log.Debug(verb+" "+m.Request.Type.String()+" reply", fields...)
	default:
		log.Debug(verb+" "+m.Type.String(), fields...)
	}
}

// listFields returns the keys and values that depend on the type of a message.
func (run *Run) listFields(m *Message) []any {
	l := &run.Logging
	switch m.Type {
	case Append:
		return []any{"prevLogIndex", l.Printed(m.Index), "prevLogTerm", m.LogTerm, "entries", l.describeEntries(m),
			"leaderCommit", l.Printed(m.Commit)}
	case AppendReply:
		fields := []any{"success", m.Success}
		switch run.Dialect.Reply {
		case LastIndex:
			fields = append(fields, "lastLogIndex", l.Printed(m.Index))
		case MatchIndex:
			fields = append(fields, "matchIndex", l.Printed(m.Index))
		}
		return fields
	case Heartbeat:
		return []any{"leaderCommit", l.Printed(m.Commit)}
	case Vote:
		return []any{"lastLogIndex", l.Printed(m.Index), "lastLogTerm", m.LogTerm}
	case VoteReply:
		return []any{"voteGranted", m.Success}
	case Snapshot:
		return []any{"lastIncludedIndex", l.Printed(m.Index), "lastIncludedTerm", m.LogTerm}
	}
	return nil
}

// describeEntries returns the entries of an append, or their count.
func (l *Logging) describeEntries(m *Message) any {
	if !l.ListsEntries {
		return len(m.Entries)
	}

	type entry struct {
		Index int  `json:"index"`
		Term  Term `json:"term"`
	}
	list := []entry{}
	for i, e := range m.Entries {
		list = append(list, entry{l.Printed(m.Index + 1 + Index(i)), e.Term})
	}
	return list
}
