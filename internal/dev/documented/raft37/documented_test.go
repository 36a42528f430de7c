// Package raft37 tests the documented statements on raft v3.7, whose messages are pointers with optional fields.
package raft37

import (
	"log/slog"
	"strings"
	"testing"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"

	"github.com/raftdiag/raftdiag/internal/dev/documented"
	"github.com/raftdiag/raftdiag/model"
)

const root = "../../../.."

// optional leaves a zero unset, as the library does.
func optional[T comparable](value T) *T {
	if value == *new(T) {
		return nil
	}
	return &value
}

// logEvent writes an event with the documented statements for etcd's raft.
func logEvent(e *model.Event, data []byte, isHeaderOnly bool) {
	id, peer, commit := uint64(e.Node), uint64(e.Peer), uint64(max(e.Commit, e.Last))
	matchIndex, nextIndex := uint64(e.Match), uint64(e.Next)
	m := &raftpb.Message{Type: new(raftpb.MessageType(e.Type)), From: new(uint64(e.From)), To: new(uint64(e.To)),
		Term: optional(uint64(e.Term)), LogTerm: optional(uint64(e.LogTerm)), Index: optional(uint64(e.Index)),
		Commit: optional(uint64(e.Commit)), Reject: optional(e.Reject), RejectHint: optional(uint64(e.Hint))}
	for i := range e.Entries {
		m.Entries = append(m.Entries, &raftpb.Entry{Term: new(uint64(e.EntryTerm)), Index: new(m.GetIndex() + i + 1), Data: data})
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
	documented.CheckTexts(t, root, "documented_test.go", func(s string) bool { return !strings.HasPrefix(s, "slog.Info(text") })
}
