package messages

import (
	"bytes"
	"strings"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/item"
	"github.com/raftdiag/raftdiag/parser/internal/scan"
)

// ReadLoopText reads one message of a Ready loop, without its envelope:
//
//	ready() HAS_READY for __meta-0: raft_state=Leader, term=1, commit=0, leader=2
//	Outgoing messages from __meta-0: total=1
//	  Msg[0]: type=3, from=2, to=1, term=1, log_term=0, index=0, commit=0, entries=1
//
// It dispatches on literal prefixes, so other lines are rejected without parsing.
func (p *Reader) ReadLoopText(s []byte, it *item.Item) item.Outcome {
	s = withoutEmoji(s)
	if len(s) < 8 {
		return item.NotRaft
	}
	switch s[0] {
	case 'r':
		if ascii.HasPrefix(s, "ready") {
			return p.readReady(s, it)
		}
	case 'R':
		switch {
		case ascii.HasPrefix(s, "Received Raft message for "):
			return p.readLoopMessage(s[len("Received Raft message for "):], it, raftdiag.Received)
		case ascii.HasPrefix(s, "Raft log for "):
			return p.readGroupFields(s[len("Raft log for "):], it, raftdiag.LogRow,
				raftdiag.HasLast|raftdiag.HasCommit|raftdiag.HasApplied|raftdiag.HasUnstable)
		case ascii.HasPrefix(s, "Received snapshot for "):
			return p.readGroupFields(s[len("Received snapshot for "):], it, raftdiag.SnapshotReceived, 0)
		case ascii.HasPrefix(s, "Received SIGTERM"), ascii.HasPrefix(s, "Received SIGINT"), ascii.HasPrefix(s, "Received signal "),
			ascii.HasPrefix(s, "Received shutdown signal"):
			it.Event.Kind, it.Role = raftdiag.Stopped, item.Groupless
			p.setTrimmedText(it, withoutRemark(s))
			return item.Raft
		case ascii.HasPrefix(s, "REPLICA: "):
			return p.ReadLoopText(bytes.TrimLeft(s[len("REPLICA: "):], " "), it)
		case ascii.HasPrefix(s, "Raft state transition"):
			return p.readTransition(s[len("Raft state transition"):], it)
		case ascii.HasPrefix(s, "Raft RPC succeeded"):
			return p.readStructured(s[len("Raft RPC succeeded"):], it, raftdiag.HandedOver)
		case ascii.HasPrefix(s, "Raft RPC rejected by peer"), ascii.HasPrefix(s, "Raft RPC failed "),
			ascii.HasPrefix(s, "Raft RPC connection error"):
			return p.readRPCFailure(s, it)
		case ascii.HasPrefix(s, "Raft I/O took "):
			return p.readSlow(s[len("Raft I/O took "):], it, "Raft I/O")
		case ascii.HasPrefix(s, "Raft tick took "):
			return p.readSlow(s[len("Raft tick took "):], it, "Raft tick")
		}
	case 'P':
		switch {
		case ascii.HasPrefix(s, "Peer "):
			return p.readPeerRow(s[len("Peer "):], it)
		case ascii.HasPrefix(s, "Progress tracker for "):
			return p.readHeadLine(s[len("Progress tracker for "):], it, raftdiag.NoKind, item.ProgressHead)
		case ascii.HasPrefix(s, "Progress for peer "):
			return p.readPeerRow(s[len("Progress for peer "):], it)
		case ascii.HasPrefix(s, "Proposing entry of "):
			return p.readProposing(s[len("Proposing entry of "):], it)
		case ascii.HasPrefix(s, "Proposed entry at index "):
			return p.readIndexed(s[len("Proposed entry at index "):], " to ", it, raftdiag.Proposed)
		case ascii.HasPrefix(s, "Persisted message "):
			return p.readPersistedMessage(s[len("Persisted message "):], it)
		}
	case 'O':
		if ascii.HasPrefix(s, "Outgoing messages from ") {
			return p.readHeadLine(s[len("Outgoing messages from "):], it, raftdiag.Outgoing, item.MessageHead)
		}
	case 'M':
		switch {
		case ascii.HasPrefix(s, "Msg["):
			return p.readRow(s[len("Msg["):], ']', it, raftdiag.Sent, item.MessageRow)
		case ascii.HasPrefix(s, "Message sender: "):
			return p.readSenderLine(s[len("Message sender: "):], it)
		case ascii.HasPrefix(s, "Message "):
			return p.readRow(s[len("Message "):], 0, it, raftdiag.Sent, item.MessageRow)
		case ascii.HasPrefix(s, "MISMATCH: "):
			it.Event.Kind = raftdiag.Misconfigured
			p.setTrimmedText(it, s)
			return item.Raft
		}
	case 'C':
		switch {
		case ascii.HasPrefix(s, "Committed entries ready for application"):
			return p.readCommitted(s[len("Committed entries ready for application"):], it)
		case ascii.HasPrefix(s, "Committed entries for "):
			return p.readHeadLine(s[len("Committed entries for "):], it, raftdiag.Committed, item.EntryHead)
		case ascii.HasPrefix(s, "Committed["):
			return p.readRow(s[len("Committed["):], ']', it, raftdiag.EntryCommitted, item.EntryRow)
		case ascii.HasPrefix(s, "Committed entry "):
			return p.readRow(s[len("Committed entry "):], 0, it, raftdiag.EntryCommitted, item.EntryRow)
		case ascii.HasPrefix(s, "Created Raft replica for "):
			return p.readReplicaStart(s[len("Created Raft replica for "):], it)
		case ascii.HasPrefix(s, "Creating snapshot for "):
			return p.readGroupFields(s[len("Creating snapshot for "):], it, raftdiag.SnapshotCreated, 0)
		case ascii.HasPrefix(s, "Cannot send "):
			return p.readCannotSend(s, it)
		}
	case 'S':
		switch {
		case ascii.HasPrefix(s, "Sending "):
			return p.readSending(s[len("Sending "):], it)
		case ascii.HasPrefix(s, "SIG"):
			return p.readPanic(s, it)
		case ascii.HasPrefix(s, "Step: failed to "):
			return p.readStepFailure(s, it)
		case ascii.HasPrefix(s, "Step message for "):
			return p.readGroupFields(s[len("Step message for "):], it, raftdiag.Received, 0)
		case ascii.HasPrefix(s, "StepBatch: replica "), ascii.HasPrefix(s, "Step: replica "):
			return p.readStepFailure(s, it)
		case ascii.HasPrefix(s, "Successfully installed snapshot for "):
			return p.readGroupFields(s[len("Successfully installed snapshot for "):], it, raftdiag.SnapshotInstalled, 0)
		case ascii.HasPrefix(s, "Shutting down Raft"), ascii.HasPrefix(s, "Stopping Raft"):
			return p.readStop(s, it)
		}
	case 'F':
		switch {
		case ascii.HasPrefix(s, "Failed to propose "):
			return p.readRefusedProposal(s[len("Failed to propose "):], it)
		case ascii.HasPrefix(s, "Failed to persist "), ascii.HasPrefix(s, "Failed to append entries "):
			return p.readPersistFailure(s, it)
		case ascii.HasPrefix(s, "Failed to send "):
			return p.readSendFailure(s, it)
		case ascii.HasPrefix(s, "Failed to apply entry "):
			return p.readIndexed(s[len("Failed to apply entry "):], " for ", it, raftdiag.ApplyFailed)
		}
	case 'A':
		if ascii.HasPrefix(s, "Applied entry ") {
			return p.readIndexed(s[len("Applied entry "):], " for ", it, raftdiag.Applied)
		}
	case 'E':
		if ascii.HasPrefix(s, "Entry ") {
			return p.readEntryCommitted(s[len("Entry "):], it)
		}
	case 'W':
		if ascii.HasPrefix(s, "Waiting for entry ") {
			return p.readIndexed(s[len("Waiting for entry "):], " on ", it, raftdiag.Waiting)
		}
	case 'T':
		if ascii.HasPrefix(s, "Timed out ") || ascii.HasPrefix(s, "Timeout ") {
			return p.readProposalTimeout(s, it)
		}
	case 'B':
		if ascii.HasPrefix(s, "Became Raft leader") {
			return p.readBecameLeader(s[len("Became Raft leader"):], it)
		}
	case 'L':
		if ascii.HasPrefix(s, "Leader change detected") {
			return p.readLeaderChange(s[len("Leader change detected"):], it)
		}
	case 'I':
		if ascii.HasPrefix(s, "Installing snapshot for ") {
			return p.readGroupFields(s[len("Installing snapshot for "):], it, raftdiag.SnapshotReceived, 0)
		}
	case 'p', 't', 'f':
		if ascii.HasPrefix(s, "propose() called for ") {
			return p.readGroupFields(s[len("propose() called for "):], it, raftdiag.Proposing, 0)
		}
		return p.readPanic(s, it)
	case 'n':
		if ascii.HasPrefix(s, "newRaft") {
			return p.readBoot(s[len("newRaft"):], it)
		}
	}
	return item.NotRaft
}

// withoutEmoji strips leading symbols and spaces, as in "✅ Proposed entry".
func withoutEmoji(s []byte) []byte {
	for len(s) > 0 && (s[0] >= 0x80 || s[0] == ' ') {
		s = s[1:]
	}
	return s
}

// finish puts group and node of a line's fields into the event.
func (p *Reader) finish(it *item.Item, x *lineExtras) {
	if x.node != 0 {
		it.Event.Node = x.node
	}
	if it.Event.Group != "" {
		return
	}
	switch {
	case len(x.group) > 0:
		it.Event.Group = p.Names.String(x.group)
	case len(x.topic) > 0 && len(x.partition) > 0:
		p.join = append(append(append(p.join[:0], x.topic...), '-'), x.partition...)
		it.Event.Group = p.Names.String(p.join)
	case len(x.topic) > 0:
		it.Event.Group = p.Names.String(x.topic)
	}
}

const maxText = 512

func (p *Reader) setTrimmedText(it *item.Item, s []byte) {
	s = bytes.TrimRight(s, " \t")
	s = s[:min(len(s), maxText)]
	if len(s) > 0 {
		it.Event.Text, it.Event.Set = p.Names.String(s), it.Event.Set|raftdiag.HasText
	}
}

// readGroupFields reads "G: key=value, ...". If need is not 0, at least one of its fields must be present.
func (p *Reader) readGroupFields(s []byte, it *item.Item, k raftdiag.Kind, need raftdiag.Field) item.Outcome {
	e := &it.Event
	var ok bool
	if e.Group, s, ok = p.groupName(s); !ok {
		return item.Unreadable
	}
	e.Kind = k
	var x lineExtras
	if !p.readFields(s, e, &x) || need != 0 && e.Set&need == 0 {
		return item.Unreadable
	}
	p.finish(it, &x)
	return item.Raft
}

// readReady reads the lines that begin with ready() or ready_non_blocking().
func (p *Reader) readReady(s []byte, it *item.Item) item.Outcome {
	switch {
	case ascii.HasPrefix(s, "ready() "):
		s = s[len("ready() "):]
	case ascii.HasPrefix(s, "ready_non_blocking() "):
		s = s[len("ready_non_blocking() "):]
	default:
		return item.NotRaft
	}
	switch {
	case ascii.HasPrefix(s, "HAS_READY for "):
		return p.readGroupFields(s[len("HAS_READY for "):], it, raftdiag.State,
			raftdiag.HasRole|raftdiag.HasTerm|raftdiag.HasCommit|raftdiag.HasLead)
	case ascii.HasPrefix(s, "EXTRACTING for "):
		return p.readGroupFields(s[len("EXTRACTING for "):], it, raftdiag.Ready,
			raftdiag.HasImmediate|raftdiag.HasEntries|raftdiag.HasCount|raftdiag.HasPersisted)
	case ascii.HasPrefix(s, "for "):
		if bytes.Contains(s, []byte("raft_state=")) {
			return p.readGroupFields(s[len("for "):], it, raftdiag.State, raftdiag.HasRole|raftdiag.HasTerm|raftdiag.HasCommit)
		}
	}
	return item.NotRaft
}

func (p *Reader) readLoopMessage(s []byte, it *item.Item, k raftdiag.Kind) item.Outcome {
	it.Role = item.Plain
	return p.readGroupFields(s, it, k, raftdiag.HasType|raftdiag.HasFrom|raftdiag.HasTo)
}

// readHeadLine reads the header of a list of rows.
func (p *Reader) readHeadLine(s []byte, it *item.Item, k raftdiag.Kind, r item.Role) item.Outcome {
	it.Role = r
	return p.readGroupFields(s, it, k, 0)
}

// cutGroup strips an optional " for G" from the start of s. It reports false if G is not a valid name.
func (p *Reader) cutGroup(s []byte, e *raftdiag.Event) (rest []byte, ok bool) {
	if !ascii.HasPrefix(s, " for ") {
		return s, true
	}
	e.Group, rest, ok = p.groupName(s[len(" for "):])
	return rest, ok
}

// readCommitted reads the structured form of the header above committed entries.
func (p *Reader) readCommitted(s []byte, it *item.Item) item.Outcome {
	it.Role = item.EntryHead
	e := &it.Event
	e.Kind = raftdiag.Committed
	var x lineExtras
	s, ok := p.cutGroup(s, e)
	if !ok {
		return item.Unreadable
	}
	if !p.readFields(s, e, &x) {
		return item.Unreadable
	}
	p.finish(it, &x)
	if e.Group == "" && e.Set == 0 {
		return item.Unreadable
	}
	return item.Raft
}

// readRow reads "0]: type=3, ..." or "0: index=1, ...".
func (p *Reader) readRow(s []byte, closing byte, it *item.Item, k raftdiag.Kind, r item.Role) item.Outcome {
	n, w := ascii.ReadUint(s)
	if w == 0 {
		return item.NotRaft
	}
	s = s[w:]
	if closing != 0 {
		if len(s) == 0 || s[0] != closing {
			return item.NotRaft
		}
		s = s[1:]
	}
	if len(s) == 0 || s[0] != ':' || bytes.IndexByte(s, '=') < 0 {
		return item.NotRaft
	}
	it.Role, it.Row = r, int64(n&(1<<31-1))
	e := &it.Event
	e.Kind = k
	var x lineExtras
	if !p.readFields(s[1:], e, &x) || e.Set == 0 {
		return item.Unreadable
	}
	p.finish(it, &x)
	return item.Raft
}

// readPeerRow reads "1: matched=0, next_idx=1, state=Replicate, ...".
func (p *Reader) readPeerRow(s []byte, it *item.Item) item.Outcome {
	n, w := ascii.ReadUint(s)
	if w == 0 || w == len(s) || s[w] != ':' {
		return item.NotRaft
	}
	e := &it.Event
	e.Kind, it.Role = raftdiag.ProgressRow, item.ProgressRow
	e.Peer, e.Set = raftdiag.NodeID(n), raftdiag.HasPeer
	var x lineExtras
	if !p.readFields(s[w+1:], e, &x) {
		return item.Unreadable
	}
	if e.Set == raftdiag.HasPeer {
		return item.NotRaft
	}
	p.finish(it, &x)
	return item.Raft
}

// readProposing reads "123 bytes to G (with wait)".
func (p *Reader) readProposing(s []byte, it *item.Item) item.Outcome {
	e := &it.Event
	n, w := ascii.ReadUint(s)
	if w == 0 || !ascii.HasPrefix(s[w:], " bytes to ") {
		return item.Unreadable
	}
	var ok bool
	if e.Group, _, ok = p.groupName(s[w+len(" bytes to "):]); !ok {
		return item.Unreadable
	}
	e.Kind, e.Size, e.Set = raftdiag.Proposing, n, raftdiag.HasSize
	return item.Raft
}

// readIndexed reads "7 ... to G". before is the text that precedes the group, here " to ".
func (p *Reader) readIndexed(s []byte, before string, it *item.Item, k raftdiag.Kind) item.Outcome {
	e := &it.Event
	n, w := ascii.ReadUint(s)
	if w == 0 {
		return item.Unreadable
	}
	at := bytes.Index(s[w:], []byte(before))
	if at < 0 {
		if k != raftdiag.Applied || w == len(s) {
			return item.Unreadable
		}
		it.Role = item.Groupless
	} else {
		rest := s[w+at+len(before):]
		var ok bool
		if e.Group, rest, ok = p.groupName(rest); !ok {
			return item.Unreadable
		}
		s, w = rest, 0
	}
	e.Kind, e.Index, e.Set = k, raftdiag.Index(n), raftdiag.HasIndex
	switch k {
	case raftdiag.ApplyFailed:
		p.setTrimmedText(it, withoutRemark(bytes.TrimLeft(s, ": ")))
	case raftdiag.Proposed:
		var x lineExtras
		if !p.readFields(s, e, &x) {
			return item.Unreadable
		}
	}
	return item.Raft
}

// readEntryCommitted reads "7 committed on G", which is logged when the waiting proposer wakes up.
func (p *Reader) readEntryCommitted(s []byte, it *item.Item) item.Outcome {
	n, w := ascii.ReadUint(s)
	if w == 0 || !ascii.HasPrefix(s[w:], " committed on ") {
		return item.NotRaft
	}
	e := &it.Event
	var ok bool
	if e.Group, _, ok = p.groupName(s[w+len(" committed on "):]); !ok {
		return item.Unreadable
	}
	e.Kind, e.Index, e.Set = raftdiag.Replied, raftdiag.Index(n), raftdiag.HasIndex
	return item.Raft
}

// readRefusedProposal reads "to G: error" and "entry of 123 bytes to G: error".
func (p *Reader) readRefusedProposal(s []byte, it *item.Item) item.Outcome {
	e := &it.Event
	at := bytes.Index(s, []byte("to "))
	if startsWord := at == 0 || ascii.At(s, at-1) == ' '; !startsWord || at > 40 {
		return item.NotRaft
	}
	if what := s[:at]; ascii.HasPrefix(what, "entry of ") {
		if n, w := ascii.ReadUint(what[len("entry of "):]); w > 0 {
			e.Size, e.Set = n, raftdiag.HasSize
		}
	}
	var ok bool
	if e.Group, s, ok = p.groupName(s[at+len("to "):]); !ok {
		return item.Unreadable
	}
	e.Kind = raftdiag.ProposalDropped
	p.setTrimmedText(it, withoutRemark(bytes.TrimLeft(s, ": ")))
	return item.Raft
}

// readProposalTimeout reads "Timed out waiting for entry 7 to commit on G" and "Timed out
// after 1s waiting for entry to commit on G".
func (p *Reader) readProposalTimeout(s []byte, it *item.Item) item.Outcome {
	e := &it.Event
	at := bytes.Index(s, []byte("waiting for entry "))
	if at < 0 || at > 40 {
		return item.NotRaft
	}
	if after := bytes.Index(s[:at], []byte(" after ")); after >= 0 {
		if d, ok := durationAt(s[after+len(" after "):]); ok {
			e.Duration, e.Set = d, raftdiag.HasDuration
		}
	}
	s = s[at+len("waiting for entry "):]
	if n, w := ascii.ReadUint(s); w > 0 {
		e.Index, e.Set = raftdiag.Index(n), e.Set|raftdiag.HasIndex
		s = bytes.TrimLeft(s[w:], " ")
	}
	if !ascii.HasPrefix(s, "to commit on ") {
		return item.NotRaft
	}
	var ok bool
	if e.Group, _, ok = p.groupName(s[len("to commit on "):]); !ok {
		return item.Unreadable
	}
	e.Kind = raftdiag.ProposalTimedOut
	return item.Raft
}

// readPersistFailure reads "Failed to persist Raft state for G: error".
func (p *Reader) readPersistFailure(s []byte, it *item.Item) item.Outcome {
	e := &it.Event
	at := bytes.Index(s, []byte(" for "))
	if at < 0 || at > 60 {
		return item.NotRaft
	}
	rest := s[at+len(" for "):]
	var ok bool
	if e.Group, rest, ok = p.groupName(rest); !ok {
		return item.Unreadable
	}
	e.Kind = raftdiag.StorageFailed
	p.setTrimmedText(it, withoutRemark(bytes.TrimLeft(rest, ": ")))
	return item.Raft
}

// readStop reads "Shutting down Raft node 2: reason" and "Stopping Raft replica
// for G".
func (p *Reader) readStop(s []byte, it *item.Item) item.Outcome {
	e := &it.Event
	e.Kind = raftdiag.Stopped
	what, why, _ := bytes.Cut(s, []byte(": "))
	if at := bytes.Index(what, []byte(" for ")); at >= 0 {
		var ok bool
		if e.Group, _, ok = p.groupName(what[at+len(" for "):]); !ok {
			return item.Unreadable
		}
	}
	if at := bytes.Index(what, []byte(" node ")); at >= 0 {
		if n, w := ascii.ReadUint(what[at+len(" node "):]); w > 0 {
			e.Node = raftdiag.NodeID(n)
		}
	}
	p.setTrimmedText(it, withoutRemark(why))
	return item.Raft
}

// readReplicaStart reads "G: node_id=2, term=1, commit=1, ..., conf_state=ConfState {
// voters: [1, 2, 3], ... }": a replica comes up.
func (p *Reader) readReplicaStart(s []byte, it *item.Item) item.Outcome {
	at := bytes.Index(s, []byte("ConfState { voters: ["))
	if got := p.readGroupFields(s, it, raftdiag.Booted, 0); got != item.Raft || at < 0 {
		return got
	}
	c := scan.Config(s[at:])
	if c == nil && ascii.HasPrefix(s[at:], "ConfState { voters: []") {
		c = &raftdiag.Config{} // bootstrapped without voters
	}
	if e := &it.Event; c != nil {
		e.Config, e.Set = c, e.Set|raftdiag.HasConfig
	}
	return item.Raft
}

// readPersistedMessage reads "1/2 for G: type=4, from=2, ...": a message that is sent once the append is stored.
func (p *Reader) readPersistedMessage(s []byte, it *item.Item) item.Outcome {
	at := bytes.Index(s, []byte(" for "))
	if _, w := ascii.ReadUint(s); w == 0 || at < 0 || at > 24 {
		return item.Unreadable
	}
	return p.readLoopMessage(s[at+len(" for "):], it, raftdiag.Sent)
}

// readSending reads "2 messages to peers for G", "Raft message for G: type=.." and "Raft message via gRPC topic=..".
func (p *Reader) readSending(s []byte, it *item.Item) item.Outcome {
	e := &it.Event
	if rest, ok := bytes.CutPrefix(s, []byte("Raft message for ")); ok {
		if _, fields, ok := p.groupName(rest); ok && ascii.HasPrefix(bytes.TrimLeft(fields, ": "), "type=") {
			return p.readLoopMessage(rest, it, raftdiag.HandedOver)
		}
	}
	if ascii.HasPrefix(s, "Raft message") {
		return p.readStructured(s, it, raftdiag.HandedOver)
	}
	n, w := ascii.ReadUint(s)
	if w == 0 || !ascii.HasPrefix(s[w:], " message") {
		return item.NotRaft
	}
	at := bytes.Index(s[w:], forWord)
	if at < 0 || !bytes.Contains(s[w:w+at], toPeer) {
		return item.NotRaft
	}
	var ok bool
	if e.Group, _, ok = p.groupName(s[w+at+len(" for "):]); !ok {
		return item.Unreadable
	}
	e.Kind, e.Count, e.Set = raftdiag.HandedOver, n, raftdiag.HasCount
	return item.Raft
}

// These are searched for once per Ready, and converting them at the call site may allocate.
var forWord, toPeer = []byte(" for "), []byte("to peer")

// readStructured reads a message whose data is entirely in key=value fields.
func (p *Reader) readStructured(s []byte, it *item.Item, k raftdiag.Kind) item.Outcome {
	it.Event.Kind = k
	var x lineExtras
	if !p.readFields(s, &it.Event, &x) {
		return item.Unreadable
	}
	p.finish(it, &x)
	if it.Event.Set == 0 {
		return item.NotRaft
	}
	if it.Event.Group == "" {
		it.Role = item.Groupless
	}
	return item.Raft
}

func (p *Reader) readRPCFailure(s []byte, it *item.Item) item.Outcome {
	it.Event.Kind = raftdiag.SendFailed
	var x lineExtras
	if !p.readFields(s, &it.Event, &x) {
		return item.Unreadable
	}
	p.finish(it, &x)
	if it.Event.Group == "" {
		it.Role = item.Groupless
	}
	p.setTrimmedText(it, withoutRemark(s))
	return item.Raft
}

// readSendFailure reads "Failed to send message to peer 2: Configuration error: ...".
func (p *Reader) readSendFailure(s []byte, it *item.Item) item.Outcome {
	rest := s[len("Failed to send "):]
	at := bytes.Index(rest, []byte(" to "))
	if at < 0 || at > 40 || !bytes.Contains(rest[:at], []byte("essage")) {
		return item.NotRaft
	}
	rest = rest[at+len(" to "):]
	switch {
	case ascii.HasPrefix(rest, "peer "):
		rest = rest[len("peer "):]
	case ascii.HasPrefix(rest, "node "):
		rest = rest[len("node "):]
	default:
		return item.NotRaft
	}
	n, w := ascii.ReadUint(rest)
	if w == 0 {
		return item.Unreadable
	}
	e := &it.Event
	e.Kind, e.Peer, e.Set = raftdiag.SendFailed, raftdiag.NodeID(n), raftdiag.HasPeer
	rest = rest[w:]
	it.Role = item.Groupless
	if ascii.HasPrefix(rest, " for ") {
		if g, after, ok := p.groupName(rest[len(" for "):]); ok {
			e.Group, rest, it.Role = g, after, item.Plain
		}
	}
	p.setTrimmedText(it, withoutRemark(bytes.TrimLeft(rest, ": ")))
	return item.Raft
}

func (p *Reader) readCannotSend(s []byte, it *item.Item) item.Outcome {
	n, w := ascii.ReadUint(s[len("Cannot send "):])
	if w == 0 || !ascii.HasPrefix(s[len("Cannot send ")+w:], " message") {
		return item.NotRaft
	}
	e := &it.Event
	e.Kind, e.Count, e.Set = raftdiag.SendFailed, n, raftdiag.HasCount
	it.Role = item.Groupless
	if at := bytes.LastIndex(s, []byte("not found for ")); at >= 0 {
		if g, _, ok := p.groupName(s[at+len("not found for "):]); ok {
			it.Event.Group, it.Role = g, item.Plain
		}
	} else if at := bytes.Index(s, []byte(" for ")); at >= 0 {
		if g, _, ok := p.groupName(s[at+len(" for "):]); ok && bytes.IndexByte([]byte(g), '-') > 0 {
			e.Group, it.Role = g, item.Plain
		}
	}
	p.setTrimmedText(it, withoutRemark(s))
	return item.Raft
}

// readSenderLine reads "sending MsgAppend to peer 2" and "FAILED to send MsgAppend to
// peer 2 after 3 retries - MESSAGE LOST: error".
func (p *Reader) readSenderLine(s []byte, it *item.Item) item.Outcome {
	e := &it.Event
	lost := ascii.HasPrefix(s, "FAILED to send ")
	switch {
	case lost:
		s = s[len("FAILED to send "):]
		e.Kind = raftdiag.SendFailed
	case ascii.HasPrefix(s, "sending "):
		s = s[len("sending "):]
		e.Kind = raftdiag.HandedOver
	default:
		return item.NotRaft
	}
	it.Role = item.Groupless
	at := bytes.Index(s, []byte(" to peer "))
	if at < 0 {
		return item.Unreadable
	}
	if t, ok := scan.MessageType(scan.BareValue(s[:max(at, 0)])); ok && at > 0 {
		e.Type, e.Set = t, raftdiag.HasType
	}
	s = s[at+len(" to peer "):]
	n, w := ascii.ReadUint(s)
	if w == 0 {
		return item.Unreadable
	}
	e.Peer, e.Set = raftdiag.NodeID(n), e.Set|raftdiag.HasPeer
	s = s[w:]
	if lost {
		if at := bytes.Index(s, []byte("MESSAGE LOST: ")); at >= 0 {
			s = s[at+len("MESSAGE LOST: "):]
		}
		p.setTrimmedText(it, withoutRemark(bytes.TrimLeft(s, ": ")))
	}
	return item.Raft
}

// readStepFailure reads lines such as "StepBatch: replica not found for G: error" and "Step: failed to decode message:
// error".
func (p *Reader) readStepFailure(s []byte, it *item.Item) item.Outcome {
	it.Event.Kind, it.Role = raftdiag.StepFailed, item.Groupless
	if at := bytes.Index(s, []byte(" for ")); at >= 0 {
		// In "for field Type", the word after "for" is not a group.
		g, rest, ok := p.groupName(s[at+len(" for "):])
		endsClause := ascii.At(rest, 0) != ' ' || bytes.IndexByte(s[at:len(s)-len(rest)], ':') >= 0
		if ok && (endsClause || strings.IndexByte(g, '-') > 0) {
			it.Event.Group, it.Role = g, item.Plain
		}
	}
	p.setTrimmedText(it, withoutRemark(s))
	return item.Raft
}

// readTransition reads " node_id=1 topic=T ... old_role=A new_role=B" and
// " for G: A -> B (leader=2)".
func (p *Reader) readTransition(s []byte, it *item.Item) item.Outcome {
	e := &it.Event
	e.Kind = raftdiag.RoleChanged
	var x lineExtras
	if ascii.HasPrefix(s, " for ") {
		var ok bool
		if e.Group, s, ok = p.groupName(s[len(" for "):]); !ok {
			return item.Unreadable
		}
		from, to, ok := arrow(s)
		if !ok {
			return item.Unreadable
		}
		if r, ok := scan.Role(lastWord(from)); ok {
			e.OldRole, e.Set = r, e.Set|raftdiag.HasOldRole
		}
		if r, ok := scan.Role(firstWord(to)); ok {
			e.Role, e.Set = r, e.Set|raftdiag.HasRole
		}
		s = to
	}
	if !p.readFields(s, e, &x) || e.Set == 0 {
		return item.Unreadable
	}
	p.finish(it, &x)
	return item.Raft
}

func (p *Reader) readBecameLeader(s []byte, it *item.Item) item.Outcome {
	e := &it.Event
	e.Kind = raftdiag.RoleChanged
	var x lineExtras
	s, ok := p.cutGroup(s, e)
	if !ok {
		return item.Unreadable
	}
	if !p.readFields(s, e, &x) {
		return item.Unreadable
	}
	e.Role, e.Set = raftdiag.Leader, e.Set|raftdiag.HasRole
	p.finish(it, &x)
	if e.Group == "" {
		it.Role = item.OnlyGroup
	}
	return item.Raft
}

// readLeaderChange reads ": 1 → 2 (term=3)".
func (p *Reader) readLeaderChange(s []byte, it *item.Item) item.Outcome {
	e := &it.Event
	e.Kind = raftdiag.RoleChanged
	s, ok := p.cutGroup(s, e)
	if !ok {
		return item.Unreadable
	}
	_, to, ok := arrow(s)
	if !ok {
		return item.Unreadable
	}
	w := scan.BareValue(firstWord(to))
	if n, ok := ascii.ParseUint(w); ok {
		e.Lead, e.Set = raftdiag.NodeID(n), raftdiag.HasLead
	} else if string(w) == "None" || string(w) == "none" {
		e.Lead, e.Set = 0, raftdiag.HasLead
	}
	var x lineExtras
	if !p.readFields(to, e, &x) || e.Set == 0 {
		return item.Unreadable
	}
	p.finish(it, &x)
	if e.Group == "" {
		it.Role = item.OnlyGroup
	}
	return item.Raft
}

// arrow splits s at -> or →.
func arrow(s []byte) (before, after []byte, ok bool) {
	if before, after, ok = bytes.Cut(s, []byte("->")); ok {
		return before, after, true
	}
	return bytes.Cut(s, []byte("→"))
}

func firstWord(s []byte) []byte {
	s = bytes.TrimLeft(s, " :")
	n := 0
	for n < len(s) && s[n] != ' ' && s[n] != ',' {
		n++
	}
	return s[:n]
}

func lastWord(s []byte) []byte {
	s = bytes.TrimRight(s, " ")
	return s[bytes.LastIndexAny(s, " :")+1:]
}

func (p *Reader) readSlow(s []byte, it *item.Item, what string) item.Outcome {
	d, ok := durationAt(s)
	if !ok {
		return item.Unreadable
	}
	e := &it.Event
	e.Kind, e.Duration, e.Text, e.Set = raftdiag.Slow, d, what, raftdiag.HasDuration|raftdiag.HasText
	return item.Raft
}

// readPanic reads the lines of a crash:
//
//	thread 'main' panicked at src/raft_log.rs:321:13:
//	panic: tocommit(7) is out of range [lastIndex(1)]. Was the raft log ...
func (p *Reader) readPanic(s []byte, it *item.Item) item.Outcome {
	text := s
	switch {
	case ascii.HasPrefix(s, "thread '"):
		if !bytes.Contains(s, []byte("' panicked at ")) && !bytes.Contains(s, []byte(") panicked at ")) {
			return item.NotRaft
		}
	case ascii.HasPrefix(s, "panic: "):
		text = s[len("panic: "):]
	case ascii.HasAnyPrefix(s, "fatal error: ", "fatal runtime error: ", "SIGBUS: ", "SIGSEGV: ", "SIGABRT: ", "SIGILL: "):
	case ascii.HasPrefix(s, "tocommit("), ascii.HasPrefix(s, "to_commit "):
	default:
		return item.NotRaft
	}
	if at := bytes.Index(text, []byte(" stacktrace=")); at > 0 { // zap logs the stack trace as a field
		text = text[:at]
	}
	e := &it.Event
	e.Kind, it.Role = raftdiag.Panicked, item.PanicPart
	p.setTrimmedText(it, text)
	for _, opening := range [...]string{"tocommit(", "to_commit ", "state.commit "} {
		at := bytes.Index(s, []byte(opening))
		if at < 0 {
			continue
		}
		rest := s[at+len(opening):]
		n, w := ascii.ReadUint(rest)
		if w == 0 || !bytes.Contains(rest[w:], []byte("out of range")) {
			break
		}
		e.Commit, e.Set = raftdiag.Index(n), e.Set|raftdiag.HasCommit
		for _, last := range [...]string{"lastIndex(", "last_index ", ", "} { // state.commit 9 is out of range [3, 7]
			if at := bytes.Index(rest, []byte(last)); at >= 0 {
				if n, w := ascii.ReadUint(rest[at+len(last):]); w > 0 {
					e.Last, e.Set = raftdiag.Index(n), e.Set|raftdiag.HasLast
					break
				}
			}
		}
	}
	if (ascii.HasPrefix(s, "tocommit(") || ascii.HasPrefix(s, "to_commit ")) && !e.Has(raftdiag.HasCommit) {
		return item.NotRaft
	}
	return item.Raft
}

// readBoot reads the line that etcd raft and raft-rs log when a node starts:
//
//	newRaft 1 [peers: [1,2,3], term: 5, commit: 7, applied: 7, lastindex: 8, lastterm: 5]
//	newRaft, term: 5, commit: 7, last index: 8, peers: Configuration { ... }, raft_id: 1
func (p *Reader) readBoot(s []byte, it *item.Item) item.Outcome {
	e := &it.Event
	e.Kind, it.Role = raftdiag.Booted, item.OnlyGroup
	if ascii.HasPrefix(s, " ") {
		if n, w := ascii.ReadHex(s[1:]); w > 0 && ascii.HasPrefix(s[1+w:], " [") {
			e.Node = raftdiag.NodeID(n)
		}
	}
	for _, f := range [...]struct {
		key string
		bit raftdiag.Field
		at  *uint64
	}{
		{" term: ", raftdiag.HasTerm, (*uint64)(&e.Term)}, {"commit: ", raftdiag.HasCommit, (*uint64)(&e.Commit)},
		{"applied: ", raftdiag.HasApplied, (*uint64)(&e.Applied)}, {"lastindex: ", raftdiag.HasLast, (*uint64)(&e.Last)},
		{"last_index: ", raftdiag.HasLast, (*uint64)(&e.Last)}, {"last index: ", raftdiag.HasLast, (*uint64)(&e.Last)},
		{"raft_id: ", 0, (*uint64)(&e.Node)},
	} {
		if at := bytes.Index(s, []byte(f.key)); at >= 0 {
			if n, w := ascii.ReadUint(s[at+len(f.key):]); w > 0 {
				*f.at = n
				e.Set |= f.bit
			}
		}
	}
	if !e.Has(raftdiag.HasTerm) {
		return item.NotRaft
	}
	if at := bytes.Index(s, []byte("peers: [")); at >= 0 {
		if voters := scan.IDList(s[at+len("peers: "):], true); len(voters) > 0 {
			e.Config, e.Set = &raftdiag.Config{Voters: voters}, e.Set|raftdiag.HasConfig
		}
	} else if c := scan.Config(s); c != nil {
		e.Config, e.Set = c, e.Set|raftdiag.HasConfig
	}
	return item.Raft
}

// readConfigChange reads a line that reports the current configuration:
//
//	1 switched to configuration voters=(1 2 3)&&(1 2) learners=(4)
//	switched to configuration, config: Configuration { voters: ... }
//	conf state for __meta-0: ConfState { voters: [1, 2, 3], learners: [] }
func (p *Reader) readConfigChange(s []byte, it *item.Item) item.Outcome {
	e := &it.Event
	if at := bytes.Index(s, []byte("switched to configuration")); at >= 0 {
		var c *raftdiag.Config
		self, w := ascii.ReadHex(s)
		if w+1 != at || s[w] != ' ' {
			self, w = 0, 0
		}
		if bytes.Contains(s[at:], []byte("voters=(")) {
			c = scan.EtcdVoters(s[at:], self)
		} else {
			c = scan.Config(s[at:])
		}
		if c == nil || len(c.Voters) == 0 {
			return item.NotRaft
		}
		e.Kind, e.Config, e.Set, it.Role = raftdiag.ConfigChanged, c, raftdiag.HasConfig, item.OnlyGroup
		if w > 0 {
			e.Node = raftdiag.NodeID(self)
		}
		return item.Raft
	}
	at := bytes.Index(s, []byte("ConfState { voters: ["))
	if at < 0 || bytes.Contains(s[:at], []byte("napshot")) {
		return item.NotRaft
	}
	before := bytes.ToLower(s[:at])
	if !bytes.Contains(before, []byte("conf")) {
		return item.NotRaft
	}
	c := scan.Config(s[at:])
	if c == nil {
		return item.NotRaft
	}
	e.Kind, e.Config, e.Set, it.Role = raftdiag.ConfigChanged, c, raftdiag.HasConfig, item.OnlyGroup
	if i := bytes.LastIndex(s[:at], []byte(" for ")); i >= 0 {
		if g, _, ok := p.groupName(s[i+len(" for "):]); ok && bytes.IndexByte([]byte(g), '-') > 0 {
			e.Group, it.Role = g, item.Plain
		}
	}
	return item.Raft
}
