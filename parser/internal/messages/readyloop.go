package messages

import (
	"bytes"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/item"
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
			return p.readLoopMessage(s[len("Received Raft message for "):], it, model.Received)
		case ascii.HasPrefix(s, "Raft log for "):
			return p.readGroupFields(s[len("Raft log for "):], it, model.LogRow,
				model.HasLast|model.HasCommit|model.HasApplied|model.HasUnstable)
		case ascii.HasPrefix(s, "Received snapshot for "):
			return p.readGroupFields(s[len("Received snapshot for "):], it, model.SnapshotReceived, 0)
		case ascii.HasPrefix(s, "Received SIGTERM"), ascii.HasPrefix(s, "Received SIGINT"), ascii.HasPrefix(s, "Received signal "),
			ascii.HasPrefix(s, "Received shutdown signal"):
			it.Event.Kind, it.Role = model.Stopped, item.Groupless
			p.setTrimmedText(it, withoutRemark(s))
			return item.Raft
		case ascii.HasPrefix(s, "REPLICA: "):
			return p.ReadLoopText(bytes.TrimLeft(s[len("REPLICA: "):], " "), it)
		case ascii.HasPrefix(s, "Raft state transition"):
			return p.readTransition(s[len("Raft state transition"):], it)
		case ascii.HasPrefix(s, "Raft RPC succeeded"):
			return p.readStructured(s[len("Raft RPC succeeded"):], it, model.HandedOver)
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
			return p.readHeadLine(s[len("Progress tracker for "):], it, model.NoKind, item.ProgressHead)
		case ascii.HasPrefix(s, "Progress tracker after RawNode::new for "):
			group, _, _ := bytes.Cut(s[len("Progress tracker after RawNode::new for "):], []byte(" "))
			return p.readHeadLine(group, it, model.NoKind, item.ProgressHead)
		case ascii.HasPrefix(s, "Progress for peer "):
			return p.readPeerRow(s[len("Progress for peer "):], it)
		case ascii.HasPrefix(s, "Proposing entry of "):
			return p.readProposing(s[len("Proposing entry of "):], it)
		case ascii.HasPrefix(s, "Proposed entry at index "):
			return p.readIndexed(s[len("Proposed entry at index "):], " to ", it, model.Proposed)
		case ascii.HasPrefix(s, "Proposal failed for a client of "):
			return p.readClientError(s[len("Proposal failed for a client of "):], it)
		case ascii.HasPrefix(s, "Persisted message "):
			return p.readPersistedMessage(s[len("Persisted message "):], it)
		}
	case 'O':
		if ascii.HasPrefix(s, "Outgoing messages from ") {
			return p.readHeadLine(s[len("Outgoing messages from "):], it, model.Outgoing, item.MessageHead)
		}
	case 'M':
		switch {
		case ascii.HasPrefix(s, "Msg["):
			return p.readRow(s[len("Msg["):], ']', it, model.Sent, item.MessageRow)
		case ascii.HasPrefix(s, "Message sender: "):
			return p.readSenderLine(s[len("Message sender: "):], it)
		case ascii.HasPrefix(s, "Message "):
			return p.readRow(s[len("Message "):], 0, it, model.Sent, item.MessageRow)
		case ascii.HasPrefix(s, "MISMATCH: "):
			it.Event.Kind = model.Misconfigured
			p.setTrimmedText(it, s)
			return item.Raft
		}
	case 'C':
		switch {
		case ascii.HasPrefix(s, "Committed entries ready for application"):
			return p.readCommitted(s[len("Committed entries ready for application"):], it)
		case ascii.HasPrefix(s, "Committed entries for "):
			return p.readHeadLine(s[len("Committed entries for "):], it, model.Committed, item.EntryHead)
		case ascii.HasPrefix(s, "Committed["):
			return p.readRow(s[len("Committed["):], ']', it, model.EntryCommitted, item.EntryRow)
		case ascii.HasPrefix(s, "Committed entry "):
			return p.readRow(s[len("Committed entry "):], 0, it, model.EntryCommitted, item.EntryRow)
		case ascii.HasPrefix(s, "Created Raft replica for "):
			return p.readReplicaStart(s[len("Created Raft replica for "):], it)
		case ascii.HasPrefix(s, "Creating PartitionReplica for "):
			head, _, _ := bytes.Cut(s[len("Creating PartitionReplica for "):], []byte(" peers=")) // the peers need not be the voters
			return p.readGroupFields(head, it, model.Booted, 0)
		case ascii.HasPrefix(s, "Configuration voter IDs for "):
			return p.readVoterIDs(s[len("Configuration voter IDs for "):], it)
		case ascii.HasPrefix(s, "Creating snapshot for "):
			return p.readGroupFields(s[len("Creating snapshot for "):], it, model.SnapshotCreated, 0)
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
			return p.readGroupFields(s[len("Step message for "):], it, model.Received, 0)
		case ascii.HasPrefix(s, "StepBatch: replica "), ascii.HasPrefix(s, "Step: replica "):
			return p.readStepFailure(s, it)
		case ascii.HasPrefix(s, "Successfully installed snapshot for "):
			return p.readGroupFields(s[len("Successfully installed snapshot for "):], it, model.SnapshotInstalled, 0)
		case ascii.HasPrefix(s, "Shutting down Raft"), ascii.HasPrefix(s, "Stopping Raft"):
			return p.readStop(s, it)
		}
	case 'F':
		switch {
		case ascii.HasPrefix(s, "Failed to propose "):
			return p.readRefusedProposal(s[len("Failed to propose "):], it)
		case ascii.HasPrefix(s, "Failed to persist "), ascii.HasPrefix(s, "Failed to append entries "):
			return p.readPersistFailure(s, it)
		case ascii.HasPrefix(s, "Failed to forward proposal to leader 0:"): // the error that follows is about a peer that does not exist
			it.Event.Kind, it.Role = model.ProposalDropped, item.Groupless
			p.setTrimmedText(it, []byte("no leader"))
			return item.Raft
		case ascii.HasPrefix(s, "Failed to send "):
			return p.readSendFailure(s, it)
		case ascii.HasPrefix(s, "Failed to apply entry "):
			return p.readIndexed(s[len("Failed to apply entry "):], " for ", it, model.ApplyFailed)
		}
	case 'A':
		if ascii.HasPrefix(s, "Applied entry ") {
			return p.readIndexed(s[len("Applied entry "):], " for ", it, model.Applied)
		}
	case 'E':
		if ascii.HasPrefix(s, "Entry ") {
			return p.readEntryCommitted(s[len("Entry "):], it)
		}
	case 'W':
		if ascii.HasPrefix(s, "Waiting for entry ") {
			return p.readIndexed(s[len("Waiting for entry "):], " on ", it, model.Waiting)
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
		if ascii.HasPrefix(s, "Initial state for ") {
			return p.readGroupFields(s[len("Initial state for "):], it, model.RoleChanged, model.HasRole)
		}
		if ascii.HasPrefix(s, "Installing snapshot for ") {
			return p.readGroupFields(s[len("Installing snapshot for "):], it, model.SnapshotReceived, 0)
		}
	case 'p', 't', 'f':
		if ascii.HasPrefix(s, "propose() called for ") {
			return p.readGroupFields(s[len("propose() called for "):], it, model.Proposing, 0)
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
		it.Event.Text, it.Event.Set = p.Names.String(s), it.Event.Set|model.HasText
	}
}

// readGroupFields reads "G: key=value, ...". If need is not 0, at least one of its fields must be present.
func (p *Reader) readGroupFields(s []byte, it *item.Item, k model.Kind, need model.Field) item.Outcome {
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

// readHeadLine reads the header of a list of rows.
func (p *Reader) readHeadLine(s []byte, it *item.Item, k model.Kind, r item.Role) item.Outcome {
	it.Role = r
	return p.readGroupFields(s, it, k, 0)
}

// cutGroup strips an optional " for G" from the start of s. It reports false if G is not a valid name.
func (p *Reader) cutGroup(s []byte, e *model.Event) (rest []byte, ok bool) {
	if !ascii.HasPrefix(s, " for ") {
		return s, true
	}
	e.Group, rest, ok = p.groupName(s[len(" for "):])
	return rest, ok
}

// readRow reads "0]: type=3, ..." or "0: index=1, ...".
func (p *Reader) readRow(s []byte, closing byte, it *item.Item, k model.Kind, r item.Role) item.Outcome {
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
