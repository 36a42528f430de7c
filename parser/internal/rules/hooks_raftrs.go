package rules

import (
	"bytes"
	"strings"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/scan"
)

// readMembersFrom reads a configuration out of a field.
func readMembersFrom(key string) hook {
	return func(l *line) bool {
		if v := l.get(key); v != nil {
			if c := scan.Config(v); c != nil {
				l.ev.Config, l.ev.Set = c, l.ev.Set|model.HasConfig
			}
		}
		return true
	}
}

// nameRegionPeers prefixes the IDs of a region's peers, to distinguish them from store IDs, which are numbers too.
func nameRegionPeers(l *line) bool {
	s := l.ev.Symptom
	if !strings.HasPrefix(l.ev.Group, "region-") {
		return true
	}

	l.ignoreReplicaStart()
	for _, list := range [...][]string{s.Self, s.Peer} {
		for i, w := range list {
			if w != "" && ascii.IsDigit(w[0]) {
				list[i] = l.p.Names.String(append([]byte("tikv-peer-"), w...))
			}
		}
	}
	return true
}

// readRaftRsMessage converts the line that raft-rs logs when it creates a message to a Sent event. The sender and, except in
// votes, the term are not yet set in that message, so their zeros are ignored.
func readRaftRsMessage(l *line) bool {
	text := l.get("msg")
	if text == nil { // before 0.6 it follows a colon
		i := bytes.Index(l.Msg, []byte(": "))
		if i < 0 {
			return true
		}
		text = l.Msg[i+2:]
	}

	e := l.ev
	if len(e.Symptom.Self) == 0 || len(e.Symptom.Peer) == 0 {
		return true
	}

	from, ok := ascii.ParseUint([]byte(e.Symptom.Self[0]))
	to, ok2 := ascii.ParseUint([]byte(e.Symptom.Peer[0]))
	if !ok || !ok2 {
		return true
	}

	m := model.Event{Time: e.Time, Writer: e.Writer, Group: e.Group, Kind: model.Sent, Node: model.NodeID(from)}
	if !eraftMessage(text, l.IsCut, &m) || m.Type == model.MsgHup || m.Type == model.MsgBeat {
		return true
	}

	m.From, m.To = model.NodeID(from), model.NodeID(to)
	m.Set |= model.HasFrom | model.HasTo
	*e = m
	return true
}

// eraftMessage reads a message of raft-rs in either rendering:
//
//	msg_type: MsgAppend to: 13 log_term: 6 index: 92 entries {term: 6 index: 93 data: "x"} commit: 92
//	Message { msg_type: MsgAppend, to: 13, from: 0, term: 0, log_term: 6, index: 92, entries: [Entry { ... }], ... }
//
// The first leaves out what is zero.
func eraftMessage(s []byte, cut bool, e *model.Event) bool {
	debug := ascii.HasPrefix(s, "Message {")
	if debug {
		s = s[len("Message {"):]
	}

	entries, open := uint64(0), false
	for len(s) > 0 {
		s = bytes.TrimLeft(s, " ,")
		n := ascii.InIdentifier.Span(s, len(s))
		if n == 0 {
			break
		}

		key := s[:n]
		s = bytes.TrimLeft(s[n:], ": ")
		end := debugEnd(s)
		value := s[:min(end, len(s))]
		s = s[min(end, len(s)):]
		open = end > len(value)

		switch string(key) {
		case "msg_type":
			if len(value) == 0 {
				break
			}
			if t, ok := scan.MessageType(value); ok {
				e.Type, e.Set = t, e.Set|model.HasType
			}
		case "term":
			if scan.SetNumber(e, model.HasTerm, &e.Term, value) && e.Term == 0 {
				e.Set &^= model.HasTerm
			}
		case "log_term":
			scan.SetNumber(e, model.HasLogTerm, &e.LogTerm, value)
		case "index":
			scan.SetNumber(e, model.HasIndex, &e.Index, value)
		case "commit":
			scan.SetNumber(e, model.HasCommit, &e.Commit, value)
		case "reject":
			e.Reject = string(value) == "true"
		case "reject_hint":
			scan.SetNumber(e, model.HasHint, &e.Hint, value)
		case "entries":
			if !debug {
				entries++
				break
			}
			entries = uint64(bytes.Count(value, []byte("Entry {")))
		case "snapshot":
			if at := bytes.Index(value, []byte("index: ")); at >= 0 {
				if n, w := ascii.ReadUint(value[at+len("index: "):]); w > 0 {
					e.Snapshot, e.Set = model.Index(n), e.Set|model.HasSnapshot
				}
			}
		}
	}

	if !e.Has(model.HasType) {
		return false
	}

	if !cut && !open { // the message is complete, so omitted fields are zero
		e.Set |= model.HasReject
		switch e.Type {
		case model.MsgApp:
			e.Set |= model.HasIndex | model.HasLogTerm | model.HasCommit | model.HasEntries
			e.Entries = entries
		case model.MsgAppResp:
			e.Set |= model.HasIndex | model.HasCommit | model.HasHint
		case model.MsgHeartbeat:
			e.Set |= model.HasCommit
		case model.MsgVote, model.MsgPreVote:
			e.Set |= model.HasIndex | model.HasLogTerm
		}
	}

	switch e.Type { // index and log term are meaningless for other types
	case model.MsgApp, model.MsgAppResp, model.MsgVote, model.MsgPreVote:
	default:
		e.Set &^= model.HasIndex | model.HasLogTerm
	}

	if e.Type != model.MsgAppResp || !e.Reject {
		e.Set &^= model.HasHint
	}
	return true
}

// debugEnd is where a value of a Debug or protobuf text ends, beyond the end
// of s if its brackets or quotes are not closed.
func debugEnd(s []byte) int {
	depth, quoted := 0, false
	for i := 0; i < len(s); i++ {
		switch c := s[i]; {
		case quoted:
			if c == '\\' {
				i++
			} else if c == '"' {
				quoted = false
			}
		case c == '"':
			quoted = true
		case c == '{' || c == '[' || c == '(':
			depth++
		case c == '}' || c == ']' || c == ')':
			if depth == 0 {
				return i
			}
			depth--
			if depth == 0 {
				return i + 1
			}
		case (c == ',' || c == ' ') && depth == 0:
			// A Debug struct has its name before its brackets.
			if ascii.HasAnyPrefix(s[i:], " {", " [") {
				continue
			}
			return i
		}
	}

	if depth > 0 || quoted {
		return len(s) + 1
	}
	return len(s)
}
