package rules

import (
	"cmp"
	"fmt"
	"regexp"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/why/recent"
	"github.com/raftdiag/raftdiag/internal/causes"
	"github.com/raftdiag/raftdiag/internal/rule"
	"github.com/raftdiag/raftdiag/internal/stage"
	"github.com/raftdiag/raftdiag/internal/text/phrase"
	"github.com/raftdiag/raftdiag/timeline"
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
	InLogs: &LogTest{Explains: AnyStep, Needs: stage.Sends | stage.Receipts, PrecedesCrash: true, Find: findChangedMessages,
		Part:      TransportPart,
		Says:      "{count} {type} from {sender} reached {node} with {field}={got}, which was sent as {want}",
		Step:      "Check how that field is encoded and decoded: one that is not exported or is named differently is dropped silently",
		OnLibrary: "Check the transport's encoding and decoding: serialise the whole message instead of copying some fields"},
}

// A field is one that both ends of a message log.
type field struct {
	name  string
	types []raftdiag.MessageType
	value func(*recent.Line) int64
}

func flagOf(l *recent.Line) int64 {
	return map[timeline.Answer]int64{timeline.CannotSay: recent.Unknown, timeline.Yes: 1}[l.Success]
}

// The term of a response is left out: many programs log their own where the call returns.
var fields = []field{
	{"term", []raftdiag.MessageType{raftdiag.MsgApp, raftdiag.MsgVote}, recent.TermOf},
	{"success", []raftdiag.MessageType{raftdiag.MsgAppResp}, flagOf},
	{"granted", []raftdiag.MessageType{raftdiag.MsgVoteResp}, flagOf},
	{"entries", []raftdiag.MessageType{raftdiag.MsgApp}, func(l *recent.Line) int64 { return l.Entries }},
	{"prev_log_index", []raftdiag.MessageType{raftdiag.MsgApp}, recent.IndexOf},
	{"prev_log_term", []raftdiag.MessageType{raftdiag.MsgApp}, func(l *recent.Line) int64 { return l.LogTerm }},
	{"commit", []raftdiag.MessageType{raftdiag.MsgApp}, recent.CommitOf},
	{"last_log_index", []raftdiag.MessageType{raftdiag.MsgVote}, recent.IndexOf},
	{"last_log_term", []raftdiag.MessageType{raftdiag.MsgVote}, func(l *recent.Line) int64 { return l.LogTerm }},
}

func findChangedMessages(s *Symptom) *Finding {
	for _, from := range s.Voters {
		for _, to := range s.Voters {
			sent, received := s.Of(from).With(to).Sent(), s.Of(to).With(from).Received()
			for _, f := range fields {
				for _, t := range f.types {
					if found := f.findChange(s, sent.Sent(t), received.Received(t)); found != nil {
						return found
					}
				}
			}
		}
	}
	return nil
}

// findChange compares the sends and the receipts of one link and type.
func (f *field) findChange(s *Symptom, sent, received recent.Lines) *Finding {
	isLogged := func(l *recent.Line) bool { return f.value(l) != recent.Unknown }
	sent, received = sent.Where(isLogged), received.Where(isLogged)
	if len(sent) == 0 {
		return nil
	}

	// A log that lacks lines has receipts without a send. So the two ends must have as many lines, apart from those in flight.
	since := max(s.Since, sent[0].At)
	received = received.Since(since).Until(sent.Last().At + handling)
	during := sent.Since(since - handling)
	if len(received) < repeated || len(received) > len(during) || 10*len(received) < 8*len(during) {
		return nil
	}

	unsent := map[int64]int{}
	for _, l := range received {
		unsent[f.value(l)]++
	}
	isConstant := len(unsent) == 1
	for _, l := range sent.Since(since - s.Grace) {
		unsent[f.value(l)]--
	}
	if isConstant { // a field that is dropped reads as zero, which earlier messages may really have had
		unsent[f.value(received[0])] = len(received) - len(during.Where(func(l *recent.Line) bool { return f.value(l) == f.value(received[0]) }))
	}

	count := 0
	for _, n := range unsent {
		count += max(0, n)
	}

	got := received.Where(func(l *recent.Line) bool { return unsent[f.value(l)] > 0 }).Last()
	others := during.Where(func(l *recent.Line) bool { return got != nil && f.value(l) != f.value(got) })
	isMostChanged := 10*count >= 9*len(received) || isConstant && 10*count >= 7*len(others)
	if count < repeated || !isMostChanged || len(others) == 0 {
		return nil
	}

	want := cmp.Or(others.Until(got.At).Last(), others[0])
	values := rule.Values{"count": count, "type": nameRPC(got.Type), "sender": phrase.NodeID(got.Peer), "field": f.name,
		"got": f.format(got), "want": f.format(want)}
	found := blame(got, count, values, mark(want, ""), expect(got, "%s should be %s", f.name, f.format(want))).in(TransportPart)
	found.Site = nil // either end may be at fault
	return found
}

func (f *field) format(l *recent.Line) string {
	if l.Type.IsResponse() {
		return fmt.Sprint(l.Succeeds())
	}
	return fmt.Sprint(f.value(l))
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
