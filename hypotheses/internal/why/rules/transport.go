package rules

import (
	"regexp"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/why/recent"
	"github.com/raftdiag/raftdiag/internal/causes"
	"github.com/raftdiag/raftdiag/internal/rule"
	"github.com/raftdiag/raftdiag/internal/stage"
	"github.com/raftdiag/raftdiag/internal/text/phrase"
)

// The transport.

// MessageChanged is broken if a field has one value where a message leaves, and another where it arrives:
//
//	node2.log  sending message  peer=1 type=AppendEntriesReply success=true
//	node1.log  received message peer=2 type=AppendEntriesReply success=false
var MessageChanged = &Rule{
	Rule: rule.Rule{
		Name: "message-changed", Part: "send", IsMust: true,
		Title: "deliver messages unchanged",
		Says:  "{Node} stepped a {type} that changed in transit: {changes}",
		Step:  "Check the transport's encoding and decoding: serialise the whole message instead of copying some fields",
		Docs:  "{RawNode.step}",
	},
	InLogs: &LogTest{Explains: AnyStep, Needs: stage.Sends | stage.Receipts, PrecedesCrash: true, Find: fromAudit("message-changed"),
		Part:      TransportPart,
		Step:      "Check how that field is encoded and decoded: one that is not exported or is named differently is dropped silently",
		OnLibrary: "Check the transport's encoding and decoding: serialise the whole message instead of copying some fields"},
}

// MessageUnsendable is broken if sends fail with an error that no network causes:
//
//	send failed peer=2 type=AppendEntries error="NotSerializableException: LogEntry"
var MessageUnsendable = &Rule{
	Rule: rule.Rule{
		Name: "message-unsendable", Part: TransportPart, Cause: causes.Undecodable,
		Title: "encode and decode every message",
		Says:  "{count} sends from {node} to {peer} failed in encoding or decoding",
		Step:  "Read the quoted error, and make every type that a message can contain known to the codec on both ends",
	},
	InLogs: &LogTest{Explains: AnyStep, PrecedesCrash: true, Find: findUnsendable,
		OnLibrary: "Read the quoted error, and make every type that a message can contain known to the codec on both ends"},
}

// A test harness may report its partitions in any words, so only these count.
var codecError = regexp.MustCompile(`(?i)seriali[sz]|marshal|\b(en|de)cod|pickle|\bgob\b|\bjson\b|protobuf|ClassNotFound`)

func findUnsendable(s *Symptom) *Finding {
	failures := s.All.Since(s.Since).Of(raftdiag.SendFailed).Where(func(l *recent.Line) bool {
		// A connection that breaks in the middle of a message also fails in the codec, and its error says so.
		return codecError.MatchString(l.Text) && !brokenConnection.MatchString(l.Text)
	})
	if len(failures) < repeated {
		return nil
	}

	last := failures.Last()
	failures = failures.With(last.Peer).Where(func(l *recent.Line) bool { return l.Node == last.Node })
	values := rule.Values{"count": len(failures), "peer": "its peers"}
	if last.Peer != 0 {
		values["peer"] = phrase.NodeID(last.Peer)
	}
	return blame(last, len(failures), values, mark(s.Of(last.Node).Before(last).With(last.Peer).Sent().Last(), ""), mark(last, ""))
}

var brokenConnection = regexp.MustCompile(`(?i)\bEOF|connect|broken pipe|time(d )?out|closed|reset`)
