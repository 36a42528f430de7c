package cluster

import (
	"bytes"
	"io"
	"testing"
	"time"

	"github.com/raftdiag/raftdiag/model"
	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"
)

// A keeper is a sink that keeps copies of events.
type keeper []model.Event

func (k *keeper) Enabled() bool       { return true }
func (k *keeper) Emit(e *model.Event) { *k = append(*k, *e) }

// keptLog returns the log of node 1, and what it writes.
func keptLog() (*eventLog, *keeper) {
	kept := &keeper{}
	return newEventLog(&hostSink{c: &cluster{o: &options{}}, host: &host{}, sink: kept}, 1, "g"), kept
}

func TestLogRowHasOnlyKnownFields(t *testing.T) {
	entries := raft.Ready{HardState: raftpb.HardState{Term: 2, Commit: 5}}
	entries.Entries = []raftpb.Entry{{Index: 5, Term: 2}, {Index: 6, Term: 2}}
	snapshot := raft.Ready{HardState: raftpb.HardState{Term: 2, Commit: 9}}
	snapshot.Snapshot.Metadata.Index = 9

	for _, c := range []struct {
		name         string
		ready        *raft.Ready
		isStored     bool
		commit, last uint64
		want         string
	}{
		{"the entries of a Ready are unstable", &entries, false, 5, 4, "log First:2 Last:6 Commit:5 Applied:0 Unstable:2"},
		{"a Ready may shorten the log", &entries, false, 5, 9, "log First:2 Last:6 Commit:5 Applied:0 Unstable:2"},
		{"stored entries", &entries, true, 5, 6, "log First:2 Last:6 Commit:5 Applied:0"},
		{"a snapshot ends the log", &snapshot, false, 9, 4, "log First:2 Last:9 Commit:9 Applied:0 Unstable:0"},
		{"a commit beyond all known entries", nil, false, 7, 6, "log First:2 Commit:7 Applied:0"},
		{"a lost log stays visible", nil, false, 5, 1, "log First:2 Last:1 Commit:5 Applied:0"},
	} {
		u := unstableLog{commit: 5}
		if c.ready != nil {
			u.take(*c.ready)
		}
		if c.isStored {
			u.confirm(*c.ready)
		}

		var st raft.Status
		st.Commit = c.commit
		if got := u.row(st, 2, c.last).String(); got != c.want {
			t.Errorf("%s: got %s, want %s", c.name, got, c.want)
		}
	}
}

func TestLocalMessagesAreOmitted(t *testing.T) {
	l, kept := keptLog()
	own := raftpb.Message{Type: raftpb.MsgAppResp, From: 1, To: 1}
	for _, m := range []raftpb.Message{own, {Type: raftpb.MsgStorageAppendResp, From: raft.LocalAppendThread, To: 1}} {
		l.received(m)
		l.stepFailed(m, io.EOF)
	}
	for _, m := range []raftpb.Message{own, {Type: raftpb.MsgStorageAppend, From: 1, To: raft.LocalAppendThread}} {
		l.handedOver(m)
		l.sendFailed(m, io.EOF)
	}

	l.received(raftpb.Message{Type: raftpb.MsgApp, From: 1, To: 2}) // from another process with this ID
	if len(*kept) != 1 || (*kept)[0].To != 2 {
		t.Errorf("got %v, want only the misrouted message", *kept)
	}
}

func TestPanicHasItsIndexes(t *testing.T) {
	l, kept := keptLog()
	l.panicked("tocommit(7) is out of range [lastIndex(1)]")
	l.panicked("3 is out of range")

	if e := (*kept)[0]; e.Commit != 7 || e.Last != 1 || e.Set != model.HasText|model.HasCommit|model.HasLast {
		t.Errorf("got %s, want commit 7 and last 1", e.String())
	}
	if e := (*kept)[1]; e.Set != model.HasText {
		t.Errorf("got %s, want only the text", e.String())
	}
}

// Each line of the voice Events is an event, and each Ready counts the messages that follow it.
func TestEventLinesAddUp(t *testing.T) {
	for _, isAsync := range []bool{false, true} {
		_, logs := virtually(t, Config{Duration: 2 * time.Second, AsyncWrites: isAsync, Virtual: &Virtual{Seed: 1}})

		var counted, sent uint64
		for line := range bytes.Lines(logs[1].Bytes()) {
			var e model.Event
			if err := e.UnmarshalJSON(line); err != nil || e.Time == model.NoStamp || e.Node != 1 {
				t.Fatalf("%v: %s", err, line)
			}

			counted += e.Immediate + e.Persisted
			if e.Kind == model.Sent {
				sent++
			}
		}

		if sent == 0 || counted != sent {
			t.Errorf("async=%v: %d messages are counted, and %d are logged", isAsync, counted, sent)
		}
	}
}
