package loggers

import (
	"log/slog"
	"slices"
	"testing"
	"time"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"

	"github.com/raftdiag/raftdiag/internal/dev/documented"
	"github.com/raftdiag/raftdiag/internal/dev/paperraft"
	"github.com/raftdiag/raftdiag/model"
)

const root = "../../.."

// logEvent writes an event with the documented statements for etcd's raft.
func logEvent(e *model.Event, data []byte, isHeaderOnly bool) {
	id, peer, commit := uint64(e.Node), uint64(e.Peer), uint64(max(e.Commit, e.Last))
	matchIndex, nextIndex := uint64(e.Match), uint64(e.Next)
	m := raftpb.Message{Type: raftpb.MessageType(e.Type), From: uint64(e.From), To: uint64(e.To), Term: uint64(e.Term),
		LogTerm: uint64(e.LogTerm), Index: uint64(e.Index), Commit: uint64(e.Commit), Reject: e.Reject, RejectHint: uint64(e.Hint)}
	for i := range e.Entries {
		m.Entries = append(m.Entries, raftpb.Entry{Term: uint64(e.EntryTerm), Index: m.Index + i + 1, Data: data})
		data = nil
	}

	noData := func([]byte) string { return "" }
	switch {
	case e.Kind == model.Sent && isHeaderOnly:
		slog.Info("sending message", "node", id, "raft", raft.DescribeMessage(m, noData))
	case e.Kind == model.Received && isHeaderOnly:
		slog.Info("received message", "node", id, "raft", raft.DescribeMessage(m, noData))
	case e.Kind == model.Sent:
		slog.Info("sending message", "node", id, "raft", m)
	case e.Kind == model.Received:
		slog.Info("received message", "node", id, "raft", m)
	case e.Kind == model.Booted:
		term, lastIndex, voters, learners := uint64(e.Term), uint64(e.Last), documented.IDs(e.Config.Voters), documented.IDs(e.Config.Learners)
		slog.Info("starting node", "node", id, "term", term, "last_index", lastIndex, "voters", voters, "learners", learners)
	case e.Kind == model.Proposing:
		slog.Info("proposing", "node", id)
	case e.Kind == model.Committed:
		slog.Info("committed", "node", id, "commit", commit)
	case e.Kind == model.ProgressRow:
		slog.Info("progress", "node", id, "peer", peer, "match", matchIndex, "next", nextIndex)
	}
}

func TestDocumentedStatements(t *testing.T) {
	for name, isHeaderOnly := range map[string]bool{"whole": false, "header": true} {
		t.Run(name, func(t *testing.T) {
			documented.ReplayEtcd(t, root, func(e *model.Event, data []byte) { logEvent(e, data, isHeaderOnly) })
		})
	}
	documented.CheckTexts(t, root, "documented_test.go", func(string) bool { return true })
}

// logRecord writes a record of the paper's Raft with the README's statements for a Raft of one's own.
func logRecord(r paperraft.Record, voters []paperraft.NodeID) {
	id, peer, term, commit, m := r.Node, r.Peer, r.Term, r.Commit, r.Message
	switch r.Kind {
	case paperraft.Started:
		lastIndex, learners := r.Last, []paperraft.NodeID(nil)
		slog.Info("starting node", "node", id, "term", term, "last_index", lastIndex, "voters", voters, "learners", learners)
	case paperraft.Proposed:
		slog.Info("proposing", "node", id)
	case paperraft.Committed:
		slog.Info("committed", "node", id, "commit", commit)
	case paperraft.Progressed:
		matchIndex, nextIndex := r.Match, r.Next
		slog.Info("progress", "node", id, "peer", peer, "match", matchIndex, "next", nextIndex)
	case paperraft.Sent:
		logMessage("sending message", id, m.To, m)
	case paperraft.Received:
		logMessage("received message", id, m.From, m)
	}
}

func logMessage(text string, id, peer paperraft.NodeID, m *paperraft.Message) {
	switch term := m.Term; m.Type {
	case paperraft.Append:
		prevLogIndex, prevLogTerm, entries, commit := m.Index, m.LogTerm, m.Entries, m.Commit
		slog.Info(text, "node", id, "peer", peer, "type", "AppendEntries", "term", term,
			"prev_log_index", prevLogIndex, "prev_log_term", prevLogTerm, "entries", len(entries), "commit", commit)
	case paperraft.AppendReply:
		success := m.Success
		slog.Info(text, "node", id, "peer", peer, "type", "AppendEntriesReply", "term", term, "success", success)
	case paperraft.Vote:
		lastLogIndex, lastLogTerm := m.Index, m.LogTerm
		slog.Info(text, "node", id, "peer", peer, "type", "RequestVote", "term", term,
			"last_log_index", lastLogIndex, "last_log_term", lastLogTerm)
	case paperraft.VoteReply:
		granted := m.Success
		slog.Info(text, "node", id, "peer", peer, "type", "RequestVoteReply", "term", term, "granted", granted)
	}
}

// logRecordAsReleased writes a record with the statements that the README of 0.9 gave.
func logRecordAsReleased(r paperraft.Record, _ []paperraft.NodeID) {
	id, peer, match, commit, m := r.Node, r.Peer, r.Match, r.Commit, r.Message
	switch r.Kind {
	case paperraft.Proposed:
		slog.Info("proposing", "node", id)
	case paperraft.Committed:
		slog.Info("committed", "node", id, "commit", commit)
	case paperraft.Progressed:
		slog.Info("progress", "node", id, "peer", peer, "match", match)
	case paperraft.Sent, paperraft.Received:
		text, peer := "sending message", m.To
		if r.Kind == paperraft.Received {
			text, peer = "received message", m.From
		}

		term, prev, entries, commit, success := m.Term, m.Index, m.Entries, m.Commit, m.Success
		switch m.Type {
		case paperraft.Append:
			slog.Info(text, "node", id, "peer", peer, "type", "AppendEntries", "term", term,
				"prev_log_index", prev, "entries", len(entries), "commit", commit)
		case paperraft.AppendReply:
			slog.Info(text, "node", id, "peer", peer, "type", "AppendEntriesReply", "term", term,
				"success", success)
		case paperraft.Vote:
			slog.Info(text, "node", id, "peer", peer, "type", "RequestVote", "term", term)
		case paperraft.VoteReply:
			slog.Info(text, "node", id, "peer", peer, "type", "RequestVoteReply", "term", term,
				"granted", success)
		}
	}
}

// Each seed is a run in which heartbeats are empty appends. Together they have each hypothesis, and a healthy cluster.
func TestDocumentedStatementsOfOwnRaft(t *testing.T) {
	t.Run("current", func(t *testing.T) { checkOwnRaft(t, logRecord) })
	t.Run("0.9", func(t *testing.T) { checkOwnRaft(t, logRecordAsReleased) })
}

func checkOwnRaft(t *testing.T, write func(r paperraft.Record, voters []paperraft.NodeID)) {
	seeds := map[string]uint64{"no-broadcast": 58, "no-response": 42, "no-delivery": 3, "no-quorum": 7, "no-commit-advance": 110, "fine": 34}
	for name, seed := range seeds {
		run := paperraft.Simulate(paperraft.Draw(seed))
		var voters []paperraft.NodeID
		for _, r := range run.Records {
			if r.Kind == paperraft.Started && !slices.Contains(voters, r.Node) {
				voters = append(voters, r.Node)
			}
		}

		for _, handler := range documented.Handlers {
			t.Run(name+"/"+handler, func(t *testing.T) {
				logs := documented.Capture(t, handler)
				for _, r := range run.Records {
					logs.At(time.Date(2026, 1, 2, 10, 0, 0, 0, time.UTC).Add(r.At), uint64(r.Node))
					write(r, voters)
				}

				a := logs.Judge(t).Answer
				got := string(a.State)
				if a.State == model.Down && a.FailurePoint != nil {
					got = *a.FailurePoint
				}
				if got != name {
					t.Errorf("got %s: %s %s", got, a.Headline, a.Detail)
				}
			})
		}
	}
}
