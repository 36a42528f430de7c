package main

import (
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/internal/base/process/exit"
	"github.com/raftdiag/raftdiag/model"
)

// A helper is code to copy into an application that writes event lines.
type helper struct{ language, file string }

var helpers = []helper{
	{"Rust", "event.rs"}, {"Java", "RaftEvents.java"},
	{"C++", "event.hpp"}, {"Python", "event.py"}, {"TypeScript", "event.ts"},
}

func (h helper) code() string { return loggingFile(h.file) }

func helperLanguages() (names []string) {
	for _, h := range helpers {
		names = append(names, strings.ToLower(h.language))
	}
	return names
}

// lineFields are the fields of a line other than its time.
var lineFields = []struct{ name, doc string }{
	{"node", "ID of the node that logs the line: a name or a number, which may be 0"},
	{"kind", "the event, from the table below"},
	{"term", "the node's current term. For a message, the term that it carries; for entry and appended, the entry's term"},
	{"index", "log index, starting at 1. MsgApp: prevLogIndex. MsgAppResp: the last matching index, or the rejected prevLogIndex. " +
		"MsgVote: lastLogIndex"},
	{"log_term", "MsgApp: prevLogTerm. MsgVote and MsgPreVote: lastLogTerm"},
	{"vote", `in boot and hardstate: votedFor. Write "0" for no vote, and omit the field for a vote for node 0`},
	{"last", "in boot and appended: the last index of the log, or 0 if it is empty"},
	{"text", "the error message, verbatim; otherwise empty"},
	{"type", "message type: MsgApp and MsgAppResp (AppendEntries), MsgVote and MsgVoteResp (RequestVote), " +
		"MsgPreVote and MsgPreVoteResp, MsgSnap (InstallSnapshot)"},
	{"from", "the message's sender"},
	{"to", "the message's receiver"},
	{"entries", "number of entries in the message; 0 in a heartbeat"},
	{"commit", "leaderCommit of a MsgApp, both sent and received. Omit it if unknown: 0 means that nothing has committed"},
	{"reject", "true if the response rejects the append or denies the vote"},
}

// lineKinds lists when an application should log each kind of event.
var lineKinds = []struct {
	kind  model.Kind
	where string
}{
	{model.Booted, "the node starts; give the term, vote and last index that it has restored"},
	{model.HardStateSaved, "the term or the vote is saved, before any message that depends on it"},
	{model.Sent, "Raft creates a request or a response"},
	{model.HandedOver, "the message is passed to the transport; needed only if it is queued first"},
	{model.SendFailed, "the transport returns an error; put it in text"},
	{model.Received, "a request or a response arrives, before Raft handles it"},
	{model.Proposing, "a client submits a command, on any node"},
	{model.Proposed, "the leader appends the command to its log; give the entry's index"},
	{model.ProposalDropped, "the node rejects a client's command"},
	{model.ProposalTimedOut, "a client's request times out"},
	{model.Appended, "the log is saved, truncated or restored; give its last entry's index and term"},
	{model.EntryCommitted, "this node's commit index passes index; one line per entry"},
	{model.Applied, "the state machine has applied entries up to index"},
	{model.Stopped, "the node shuts down"},
}

// eventLines prints the event format, and where to find the code that writes it.
func (p *page) eventLines() {
	p.eventFormat()
	p.line("")
	p.line(loggingFile("events.md"))
	p.text("", "For a helper that writes these lines in "+strings.Join(helperLanguages(), ", ")+":")
	p.line("\n    raftdiag explain logging json LANGUAGE\n")
	p.text("", "In Go, package rafttrace writes them (see raftdiag explain logging rafttrace).")
}

// eventLinesIn prints the event format, and the helper that writes it in a language.
func (p *page) eventLinesIn(language string) error {
	language = loggingTopic(language)
	if language == "go" {
		p.WriteString(goGuide)
		return nil
	}

	i := slices.Index(helperLanguages(), language)
	if i < 0 {
		return exit.Usagef("no helper writes event lines in %q (hint: choose one of go, %s)", language, strings.Join(helperLanguages(), ", "))
	}

	p.eventFormat()
	p.line("")
	p.line("Copy this " + helpers[i].language + " helper into your program:")
	p.line("")
	p.line(strings.TrimSpace(helpers[i].code()))
	p.line("")
	p.text("", "These fields do not identify the voters, and a proposal that a follower fails to forward may go unnoticed. "+
		"To cover both, add the fields config and lead from docs/event.schema.json.")
	p.line("")
	p.text("", "Redirect each node's standard output to a file, then run:")
	p.line("\n    raftdiag analyze node1.log node2.log node3.log")
	return nil
}

func (p *page) eventFormat() {
	p.text("", "To diagnose any Raft implementation, log one line of JSON for each message and for each step of an entry. "+
		"A line has an RFC 3339 timestamp in time, and the fields below. Other output may be mixed with these lines.")
	p.line("")
	for _, f := range lineFields {
		p.entry(f.name, 9, f.doc)
	}

	p.line("")
	p.line("When to log each kind:")
	p.line("")
	for _, k := range lineKinds {
		p.entry(k.kind.String(), 18, k.where)
	}
}
