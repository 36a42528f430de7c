package eventlog

import (
	"io"
	"strconv"
	"strings"
	"sync"
	"time"
	"unicode"

	"github.com/raftdiag/raftdiag/model"
)

// The texts of Slow events: a slow storage write and a late tick.
const (
	SlowAppend = "append"
	SlowTick   = "tick"
)

// Text returns a Sink that prints the Ready loop as applications on raft-rs
// print theirs. Bare leaves out the time, level and target of each line.
func Text(w io.Writer, bare bool) BlockSink { return &textSink{w: w, bare: bare} }

type textSink struct {
	bare bool

	mu  sync.Mutex
	w   io.Writer
	buf []byte
	cur line
	// The header above the next row.
	kind  model.Kind
	node  model.NodeID
	group string
	row   int
}

func (s *textSink) Enabled() bool { return true }

func (s *textSink) Emit(e *model.Event) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.buf = s.buf[:0]
	s.print(e, e.Time.Time())
	s.flush()
}

// EmitBlock writes the events with one Write, under headers of their own.
func (s *textSink) EmitBlock(events []*model.Event) {
	if len(events) == 0 {
		return
	}

	s.mu.Lock()
	defer s.mu.Unlock()

	s.buf, s.kind = s.buf[:0], model.NoKind
	at := events[0].Time.Time()
	for _, e := range events {
		s.print(e, at)
	}
	s.flush()
}

func (s *textSink) flush() {
	if len(s.buf) > 0 {
		// A log that cannot be written must not stop Raft.
		_, _ = s.w.Write(s.buf)
	}
}

// A line is one line under construction.
type line struct {
	b     []byte
	comma bool
}

func (l *line) str(s string) *line { l.b = append(l.b, s...); return l }
func (l *line) num(n uint64) *line { l.b = strconv.AppendUint(l.b, n, 10); return l }

// key begins the next field of a list.
func (l *line) key(k string) *line {
	if l.comma {
		l.str(", ")
	}
	l.comma = true
	return l.str(k).str("=")
}

func (l *line) numIf(has bool, k string, n uint64) *line {
	if has {
		l.key(k).num(n)
	}
	return l
}

func (l *line) flagIf(has bool, k string, v bool) *line {
	if has {
		l.key(k)
		l.b = strconv.AppendBool(l.b, v)
	}
	return l
}

func (s *textSink) begin(at time.Time, level string) *line {
	s.cur = line{b: s.buf}
	l := &s.cur
	if !s.bare {
		l.b = at.UTC().AppendFormat(l.b, "2006-01-02T15:04:05.000000Z ")
		l.str(level).str(" raftdiag::replica: ")
	}
	return l
}

func (s *textSink) end(l *line) { s.buf = append(l.b, '\n') }

const (
	levelInfo  = " INFO"
	levelWarn  = " WARN"
	levelError = "ERROR"
)

// header prints the header for e's row, unless it is already the current one.
func (s *textSink) header(e *model.Event, at time.Time, text string) {
	if s.kind == e.Kind && s.node == e.Node && s.group == e.Group {
		return
	}
	s.kind, s.node, s.group, s.row = e.Kind, e.Node, e.Group, 0
	s.end(s.begin(at, levelInfo).str(text).str(groupName(e)).str(":"))
}

func groupName(e *model.Event) string {
	if e.Group == "" {
		return "raft-0"
	}
	return oneLine(e.Group)
}

// oneLine keeps control characters in s from splitting a log line.
func oneLine(s string) string {
	if strings.IndexFunc(s, isControl) < 0 {
		return s
	}
	return strings.Join(strings.FieldsFunc(s, isControl), " ")
}

func isControl(r rune) bool { return unicode.IsControl(r) || r == '\u2028' || r == '\u2029' }

func (s *textSink) print(e *model.Event, at time.Time) {
	switch e.Kind {
	case model.ProgressRow:
		s.header(e, at, "Progress tracker for ")
	case model.Sent:
		s.header(e, at, "Outgoing messages from ")
	case model.EntryCommitted:
		if s.kind != model.EntryCommitted || s.node != e.Node || s.group != e.Group {
			// Without its own header, the row would be attributed to another one.
			return
		}
	default:
		s.kind = model.NoKind
	}

	group := groupName(e)
	switch e.Kind {
	case model.State:
		l := s.begin(at, levelInfo).str("ready() HAS_READY for ").str(group).str(": ")
		if e.Has(model.HasRole) {
			l.key("raft_state").str(e.Role.String())
		}
		l.numIf(e.Has(model.HasTerm), "term", uint64(e.Term))
		l.numIf(e.Has(model.HasCommit), "commit", uint64(e.Commit))
		l.numIf(e.Has(model.HasLead), "leader", uint64(e.Lead))
		s.end(l)
	case model.Ready:
		s.ready(e, at, group)
	case model.ProgressRow:
		l := s.begin(at, levelInfo).str("  Peer ").num(uint64(e.Peer)).str(": ")
		l.numIf(e.Has(model.HasMatch), "matched", uint64(e.Match))
		l.numIf(e.Has(model.HasNext), "next_idx", uint64(e.Next))
		if e.Has(model.HasProgressState) {
			l.key("state").str(e.Progress.State.String())
		}
		l.flagIf(e.Has(model.HasPaused), "paused", e.Paused)
		l.numIf(e.Has(model.HasPendingSnapshot), "pending_snapshot", uint64(e.PendingSnapshot))
		l.flagIf(e.Has(model.HasRecentActive), "recent_active", e.RecentActive)
		s.end(l)
	case model.LogRow:
		l := s.begin(at, levelInfo).str("Raft log for ").str(group).str(": ")
		l.numIf(e.Has(model.HasLast), "last_index", uint64(e.Last))
		l.numIf(e.Has(model.HasCommit), "committed", uint64(e.Commit))
		l.numIf(e.Has(model.HasApplied), "applied", uint64(e.Applied))
		l.numIf(e.Has(model.HasUnstable), "unstable entries", e.Unstable)
		s.end(l)
	case model.Sent:
		l := s.begin(at, levelInfo).str("  Message ").num(uint64(s.row)).str(": ")
		s.row++
		s.message(l, e)
	case model.Received:
		s.message(s.begin(at, levelInfo).str("Received Raft message for ").str(group).str(": "), e)
	case model.HandedOver:
		s.handedOver(e, at)
	case model.SendFailed:
		peer := e.Peer
		if !e.Has(model.HasPeer) {
			peer = e.To
		}
		s.end(s.begin(at, levelError).str("Failed to send message to peer ").num(uint64(peer)).str(": ").str(oneLine(e.Text)))
	case model.StepFailed:
		l := s.begin(at, levelError).str("Step: ")
		if !strings.HasPrefix(e.Text, "failed to ") {
			l.str("failed to process message: ")
		}
		s.end(l.str(oneLine(e.Text)))
	case model.Booted:
		l := s.begin(at, levelInfo).str("Created Raft replica for ").str(group).str(": ")
		l.numIf(e.Node != 0, "node_id", uint64(e.Node))
		l.numIf(e.Has(model.HasTerm), "term", uint64(e.Term))
		l.numIf(e.Has(model.HasVote), "vote", uint64(e.Vote))
		l.numIf(e.Has(model.HasCommit), "commit", uint64(e.Commit))
		l.numIf(e.Has(model.HasApplied), "applied", uint64(e.Applied))
		l.numIf(e.Has(model.HasFirst), "first_index", uint64(e.First))
		l.numIf(e.Has(model.HasLast), "last_index", uint64(e.Last))
		if e.Has(model.HasConfig) && e.Config != nil {
			rustConfig(l.key("conf_state"), e.Config)
		}
		s.end(l)
	case model.Stopped:
		l := s.begin(at, levelInfo)
		if e.Group != "" {
			l.str("Stopping Raft replica for ").str(group)
		} else if e.Node != 0 {
			l.str("Shutting down Raft node ").num(uint64(e.Node))
		} else {
			l.str("Shutting down Raft node")
		}
		s.because(l, e)
	case model.ConfigChanged:
		if e.Config != nil {
			l := s.begin(at, levelInfo).str("Conf state for ").str(group).str(": ")
			rustConfig(l, e.Config)
			s.end(l)
		}
	case model.StorageFailed:
		s.because(s.begin(at, levelError).str("Failed to persist Raft state for ").str(group), e)
	case model.ProposalDropped:
		l := s.begin(at, levelWarn).str("Failed to propose ")
		if e.Has(model.HasSize) {
			l.str("entry of ").num(e.Size).str(" bytes ")
		}
		s.because(l.str("to ").str(group), e)
	case model.ProposalTimedOut:
		l := s.begin(at, levelWarn).str("Timed out ")
		if e.Has(model.HasDuration) {
			l.str("after ").str(e.Duration.Round(time.Millisecond).String()).str(" ")
		}
		l.str("waiting for entry ")
		if e.Has(model.HasIndex) {
			l.num(uint64(e.Index)).str(" ")
		}
		s.end(l.str("to commit on ").str(group))
	case model.Applied:
		if e.Has(model.HasIndex) {
			s.end(s.begin(at, levelInfo).str("Applied entry ").num(uint64(e.Index)).str(" to state machine for ").str(group))
		}
	case model.Proposing:
		s.end(s.begin(at, levelInfo).str("Proposing entry of ").num(e.Size).str(" bytes to ").str(group))
	case model.Proposed:
		if e.Has(model.HasIndex) {
			s.end(s.begin(at, levelInfo).str("Proposed entry at index ").num(uint64(e.Index)).str(" to ").str(group).str(", waiting for commit"))
		}
	case model.Waiting:
		s.end(s.begin(at, levelInfo).str("Waiting for entry ").num(uint64(e.Index)).str(" to commit on ").str(group))
	case model.Replied:
		if e.Has(model.HasIndex) {
			s.end(s.begin(at, levelInfo).str("Entry ").num(uint64(e.Index)).str(" committed on ").str(group))
		}
	case model.Committed:
		l := s.begin(at, levelInfo).str("Committed entries for ").str(group).str(": ")
		l.numIf(e.Has(model.HasCount), "count", e.Count)
		some(l, e.Has(model.HasFirst), "first_index", e.First)
		some(l, e.Has(model.HasLast), "last_index", e.Last)
		s.end(l)
		s.kind, s.node, s.group, s.row = model.EntryCommitted, e.Node, e.Group, 0
	case model.EntryCommitted:
		l := s.begin(at, levelInfo).str("  Committed entry ").num(uint64(s.row)).str(": ")
		s.row++
		l.numIf(e.Has(model.HasIndex), "index", uint64(e.Index))
		l.numIf(e.Has(model.HasTerm), "term", uint64(e.Term))
		if e.Has(model.HasEntryType) {
			l.key("type").str(e.EntryType.String())
		}
		l.numIf(e.Has(model.HasSize), "data_len", e.Size)
		s.end(l)
	case model.RoleChanged:
		l := s.begin(at, levelInfo).str("Raft state transition for ").str(group).str(": ").
			str(e.OldRole.String()).str(" -> ").str(e.Role.String()).str(" (leader=").num(uint64(e.Lead))
		if e.Has(model.HasTerm) {
			l.str(", term=").num(uint64(e.Term))
		}
		s.end(l.str(")"))
	case model.ApplyFailed:
		s.end(s.begin(at, levelError).str("Failed to apply entry ").num(uint64(e.Index)).
			str(" to state machine for ").str(group).str(": ").str(oneLine(e.Text)))
	case model.SnapshotReceived:
		s.snapshot(s.begin(at, levelInfo).str("Received snapshot for ").str(group).str(": "), e)
	case model.SnapshotCreated:
		s.snapshot(s.begin(at, levelInfo).str("Creating snapshot for ").str(group).str(" at "), e)
	case model.SnapshotInstalled:
		s.snapshot(s.begin(at, levelInfo).str("Successfully installed snapshot for ").str(group).str(": "), e)
	case model.Slow:
		switch took := uint64(max(0, e.Duration.Milliseconds())); {
		case strings.Contains(e.Text, SlowAppend):
			s.end(s.begin(at, levelWarn).str("⚠️ Raft I/O took ").num(took).str("ms"))
		case strings.Contains(e.Text, SlowTick):
			s.end(s.begin(at, levelWarn).str("⚠️ Raft tick took ").num(took).str("ms"))
		}
	case model.Panicked:
		s.buf = append(s.buf, "panic: "...)
		s.buf = append(s.buf, oneLine(e.Text)...)
		s.buf = append(s.buf, '\n')
	}
}

func (s *textSink) ready(e *model.Event, at time.Time, group string) {
	l := s.begin(at, levelInfo).str("ready() EXTRACTING for ").str(group).str(": ")
	l.numIf(e.Has(model.HasImmediate), "immediate_msgs", e.Immediate)
	l.numIf(e.Has(model.HasPersisted), "persisted_msgs", e.Persisted)
	l.numIf(e.Has(model.HasEntries), "entries", e.Entries)
	l.numIf(e.Has(model.HasCount), "committed", e.Count)

	if e.Has(model.HasRole) {
		l.key("soft_state").str("Some(SoftState { leader_id: ").num(uint64(e.Lead)).str(", raft_state: ").str(e.Role.String()).str(" })")
	} else {
		l.key("soft_state").str("None")
	}

	if e.Has(model.HasTerm) {
		l.key("hard_state").str("Some(HardState { term: ").num(uint64(e.Term)).str(", vote: ").num(uint64(e.Vote)).
			str(", commit: ").num(uint64(e.Commit)).str(" })")
	} else {
		l.key("hard_state").str("None")
	}
	s.end(l)
}

// message prints a message header in raft-rs's terms. reject is printed only for responses, where it is meaningful.
func (s *textSink) message(l *line, e *model.Event) {
	if e.Has(model.HasType) {
		l.key("type").str(rustName(e.Type))
	}

	l.numIf(e.Has(model.HasFrom), "from", uint64(e.From))
	l.numIf(e.Has(model.HasTo), "to", uint64(e.To))
	l.numIf(e.Has(model.HasTerm), "term", uint64(e.Term))
	l.numIf(e.Has(model.HasLogTerm), "log_term", uint64(e.LogTerm))
	l.numIf(e.Has(model.HasIndex), "index", uint64(e.Index))
	l.numIf(e.Has(model.HasCommit), "commit", uint64(e.Commit))
	l.numIf(e.Has(model.HasEntries), "entries", e.Entries)
	l.flagIf(e.Has(model.HasReject), "reject", e.Reject)
	l.numIf(e.Has(model.HasHint), "reject_hint", uint64(e.Hint))
	l.numIf(e.Has(model.HasSnapshot), "snapshot_index", uint64(e.Snapshot))
	s.end(l)
}

// handedOver prints the group as topic and partition. Other group names get no line, since one without these fields would
// apply to every group.
func (s *textSink) handedOver(e *model.Event, at time.Time) {
	group := groupName(e)
	dash := strings.LastIndexByte(group, '-')
	if dash <= 0 || dash == len(group)-1 || strings.ContainsAny(group, " =") {
		return
	}
	l := s.begin(at, levelInfo).str("Sending Raft message topic=").str(group[:dash]).str(" partition=").str(group[dash+1:])
	s.end(l.str(" to=").num(uint64(e.To)).str(" from=").num(uint64(e.From)).
		str(" msg_type=").str(rustName(e.Type)).str(" term=").num(uint64(e.Term)))
}

func (s *textSink) snapshot(l *line, e *model.Event) {
	l.numIf(e.Has(model.HasIndex), "index", uint64(e.Index))
	l.numIf(e.Has(model.HasTerm), "term", uint64(e.Term))
	s.end(l)
}

// because ends the line with the reason, if there is one.
func (s *textSink) because(l *line, e *model.Event) {
	if e.Text != "" {
		l.str(": ").str(oneLine(e.Text))
	}
	s.end(l)
}

// rustConfig prints a configuration as Rust prints a ConfState.
func rustConfig(l *line, c *model.Config) {
	list := func(name string, ids []model.NodeID) {
		l.str(name).str(": [")
		for i, id := range ids {
			if i > 0 {
				l.str(", ")
			}
			l.num(uint64(id))
		}
		l.str("], ")
	}

	l.str("ConfState { ")
	list("voters", c.Voters)
	list("learners", c.Learners)
	list("voters_outgoing", c.VotersOutgoing)
	list("learners_next", c.LearnersNext)
	l.str("auto_leave: ")
	l.b = strconv.AppendBool(l.b, c.AutoLeave)
	l.str(" }")
}

func some(l *line, has bool, key string, i model.Index) {
	if has {
		l.key(key).str("Some(").num(uint64(i)).str(")")
	}
}

// rustName is the type's name in raft-rs, which spells some of them out.
func rustName(t model.MessageType) string {
	switch t {
	case model.MsgProp:
		return "MsgPropose"
	case model.MsgApp:
		return "MsgAppend"
	case model.MsgAppResp:
		return "MsgAppendResponse"
	case model.MsgVote:
		return "MsgRequestVote"
	case model.MsgVoteResp:
		return "MsgRequestVoteResponse"
	case model.MsgSnap:
		return "MsgSnapshot"
	case model.MsgHeartbeatResp:
		return "MsgHeartbeatResponse"
	case model.MsgPreVote:
		return "MsgRequestPreVote"
	case model.MsgPreVoteResp:
		return "MsgRequestPreVoteResponse"
	}
	return t.String()
}
