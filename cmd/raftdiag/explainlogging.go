package main

import (
	"cmp"
	"embed"
	"fmt"
	"strings"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/process/exit"
	"github.com/raftdiag/raftdiag/raftlog"
)

//go:embed logging/trace.md
var traceGuide string

//go:embed logging/go.md
var goGuide string

//go:embed logging
var loggingHelpers embed.FS

// A helper is code to copy into an application that writes event lines.
type helper struct{ language, file string }

var helpers = []helper{
	{"Rust", "event.rs"}, {"Java", "RaftEvents.java"},
	{"C++", "event.hpp"}, {"Python", "event.py"}, {"TypeScript", "event.ts"},
}

func (h helper) code() string {
	b, err := loggingHelpers.ReadFile("logging/" + h.file)
	if err != nil {
		panic(err) // the file is embedded
	}
	return string(b)
}

func helperLanguages() []string {
	names := []string{"go"}
	for _, h := range helpers {
		names = append(names, strings.ToLower(h.language))
	}
	return names
}

// A libraryGuide says how a program on one Raft library logs what raftdiag needs.
type libraryGuide struct {
	name, title string
	text        func() string
}

var libraryGuides = []libraryGuide{
	{"etcd-raft", "etcd's raft", func() string { return goGuideFor("go.etcd.io/raft") + "\n" + raftlog.GoGuide }},
	{"hashicorp-raft", "hashicorp/raft", func() string { return goGuideFor("github.com/hashicorp/raft") }},
	{"raft-rs", "raft-rs", func() string { return raftlog.RustGuide }},
	{"openraft", "openraft", func() string { return "# Logging from an application on openraft\n\n" + openraftGuide }},
}

const openraftGuide = "Run it with RUST_LOG=openraft=debug, and pass the logs of all nodes to analyze."

// goGuideFor returns the introduction of goGuide, and the section whose heading begins with a module's path.
func goGuideFor(module string) string {
	sections := strings.Split(goGuide, "\n## ")

	text := sections[0]
	for _, s := range sections[1:] {
		if strings.HasPrefix(s, module) {
			text += "\n## " + s
		}
	}
	return text
}

// loggingTopics returns the arguments of explain logging.
func loggingTopics() (names []string) {
	for _, g := range libraryGuides {
		names = append(names, g.name)
	}
	return append(names, helperLanguages()...)
}

// logging prints the index of the guides, and the log levels of products.
func (p *page) logging() {
	p.line(traceGuide)

	p.line("# Your own program\n")
	row := func(title, topic string) { p.line(fmt.Sprintf("  %-22s raftdiag explain logging %s", title, topic)) }
	for _, g := range libraryGuides {
		row(g.title, g.name)
	}
	row("a Raft of your own", "LANGUAGE")
	row("the log format alone", "json")
	p.line("")
	p.text("", "Supported languages: "+strings.Join(helperLanguages(), ", ")+".")

	p.line("\n# An existing product\n")
	p.logLevels()
}

func (p *page) logLevels() {
	p.text("", "With an existing product, you can only change the log level. Pass the logs of all nodes, since peers often report what "+
		"a node does not. Unless noted below, the default level includes elections, "+
		"lost connections and slow disks. Few products log Raft messages.")
	p.line("")

	var texts []string
	titles := map[string][]string{} // of the systems that share a text

	for _, pack := range p.advice.Packs.All() {
		if pack.Logging != "" && titles[pack.Logging] == nil {
			texts = append(texts, pack.Logging)
		}
		titles[pack.Logging] = append(titles[pack.Logging], pack.Title)
	}

	for _, text := range texts {
		p.hanging(fmt.Sprintf("  %-22s ", strings.Join(titles[text], ", ")), strings.Repeat(" ", 25), text)
	}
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
	kind  raftdiag.Kind
	where string
}{
	{raftdiag.Booted, "the node starts; give the term, vote and last index that it has restored"},
	{raftdiag.HardStateSaved, "the term or the vote is saved, before any message that depends on it"},
	{raftdiag.Sent, "Raft creates a request or a response"},
	{raftdiag.HandedOver, "the message is passed to the transport; needed only if it is queued first"},
	{raftdiag.SendFailed, "the transport returns an error; put it in text"},
	{raftdiag.Received, "a request or a response arrives, before Raft handles it"},
	{raftdiag.Proposing, "a client submits a command, on any node"},
	{raftdiag.Proposed, "the leader appends the command to its log; give the entry's index"},
	{raftdiag.ProposalDropped, "the node rejects a client's command"},
	{raftdiag.ProposalTimedOut, "a client's request times out"},
	{raftdiag.Appended, "the log is saved, truncated or restored; give its last entry's index and term"},
	{raftdiag.EntryCommitted, "this node's commit index passes index; one line per entry"},
	{raftdiag.Applied, "the state machine has applied entries up to index"},
	{raftdiag.Stopped, "the node shuts down"},
}

// loggingIn prints the guide for a library, or the event format and the helper that writes it in a language. Go has a module
// instead, and json is the format alone.
func (p *page) loggingIn(language string) error {
	language = strings.ToLower(language)
	if other, ok := map[string]string{"golang": "go", "cpp": "c++", "py": "python", "ts": "typescript", "rs": "rust"}[language]; ok {
		language = other
	}

	for _, g := range libraryGuides {
		if g.name == language {
			p.line(traceGuide)
			p.line(strings.TrimSpace(g.text()))
			return nil
		}
	}

	switch language {
	case "go":
		p.WriteString(traceGuide + "\n" + goGuide)
		return nil
	case "rust":
		p.line(traceGuide)
		p.text("", `For raft-rs, "raftdiag explain logging raft-rs" has a file to copy. For openraft, set RUST_LOG=openraft=debug. `+
			"What follows is for a Raft of your own.")
		p.line("")
	case "json":
		p.eventFormat()
		return nil
	}

	for _, h := range helpers {
		if strings.ToLower(h.language) != language {
			continue
		}

		p.eventFormat()
		p.line("")
		p.line("Copy this " + h.language + " helper into your program:")
		p.line("")
		p.WriteString(strings.TrimSpace(h.code()) + "\n")
		p.line("")
		p.text("", "These fields do not identify the voters, and a proposal that a follower fails to forward may go unnoticed. "+
			"To cover both, add the fields config and lead from docs/event.schema.json.")
		p.line("")
		p.text("", "Redirect each node's standard output to a file, then run:")
		p.line("\n    raftdiag analyze node1.log node2.log node3.log")
		return nil
	}

	hint := cmp.Or(didYouMean(language, loggingTopics()), " (hint: choose one of "+strings.Join(loggingTopics(), ", ")+")")
	return exit.Usagef("no guide for the library or language %q%s", language, hint)
}

func (p *page) eventFormat() {
	p.text("", "To diagnose any Raft implementation, log one line of JSON for each message and for each step of an entry. "+
		"A line has an RFC 3339 timestamp in time, and the fields below. Other output may be mixed with these lines.")
	p.line("")
	for _, f := range lineFields {
		p.hanging(fmt.Sprintf("  %-8s ", f.name), strings.Repeat(" ", 11), f.doc)
	}

	p.line("")
	p.line("When to log each kind:")
	p.line("")
	for _, k := range lineKinds {
		p.hanging(fmt.Sprintf("  %-17s ", k.kind), strings.Repeat(" ", 20), k.where)
	}
}
