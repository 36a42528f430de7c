package main

import (
	"fmt"
	"strings"

	"github.com/raftdiag/raftdiag/internal/catalog/snippet"
	"github.com/raftdiag/raftdiag/internal/catalog/stage"
)

// levelTitles says what each level of statements is for.
var levelTitles = map[stage.Level]string{
	stage.Where:     "Level 1: where writes stop (H1 to H5)",
	stage.Why:       "Level 2: why they stop",
	stage.OnLibrary: "Optional, on etcd's raft and raft-rs: the library or the program",
}

// statementNotes has what an author must know about a statement's values, beyond their keys.
var statementNotes = map[*stage.Stage]string{
	stage.Starting:  "voters includes this node, if it votes. last_index is that of the last entry in its log.",
	stage.Proposing: "Log it on any node, before the check for leadership and before any lock or queue.",
	stage.Progress: "Log it once the reply is handled, also if it rejects or changes nothing. " +
		"match and next are the leader's own matchIndex and nextIndex for that peer.",
	stage.Committed:      "commit is the new value.",
	stage.Proposed:       "index and term are those of the new entry.",
	stage.ProposalDone:   "Leave out index if it is not known.",
	stage.ProposalFailed: `Leave out index if it is not known. After a timeout, the error must contain "timeout".`,
	stage.Applied:        "index is the last one applied.",
	stage.RoleChanged:    `role is the string "leader", "candidate" or "follower".`,
	stage.SendFailed:     `type is the name of the message's type, such as "AppendEntries".`,
}

// typeNotes is the same for the types of message, by name.
var typeNotes = map[string]string{
	"AppendEntries": "commit is the message's leaderCommit. A heartbeat that is an empty append has this type, with 0 entries.",
	"AppendEntriesReply": "Keep match only if the reply itself carries the follower's last matching index. " +
		"Do not compute it, and do not log a conflict hint as match.",
	"PreVote":    "Only if the program has a pre-vote phase.",
	"Heartbeat":  "Only if heartbeats are a message of their own.",
	"TimeoutNow": "Only if the program transfers leadership.",
}

// statementList prints the statements and the types of message, in no language.
func (p *page) statementList() {
	p.text("", "Each line has a time, one of these texts, the key node, and the keys below. Add group if a process runs several Raft groups.")

	row := func(name, text string) { p.entry(name, 23, text) }
	var level stage.Level
	for _, s := range stage.All {
		if s.Level != level {
			level = s.Level
			p.line("\n" + levelTitles[level])
		}
		row(s.Text, keyList(s.Keys))
		row("", "("+s.Where+")")
	}

	p.line("\nA message also has the keys of its type:")
	for _, t := range stage.Types {
		row(t.Name, keyList(t.Keys))
	}

	p.line("\nOptional additions:")
	p.additions()

	p.text("", "Any logger and any language will do. On a healthy run, raftdiag check LOG... tells whether the logging is right. "+
		"For lines in other words, raftdiag formats LOG shows how each kind was read, "+
		"and raftdiag formats learn --mapping LOG drafts an exact mapping.")
}

// additions prints what a program may log beyond the two levels.
func (p *page) additions() {
	for _, a := range stage.Additions {
		p.hanging("* ", "  ", fmt.Sprintf("%q: add %s. It shows %s.", a.To, a.What, a.Shows))
	}

	p.line("")
	p.text("", stage.HashNote)
	p.line("")
}

func keyList(keys []stage.Key) string {
	if len(keys) == 0 {
		return "no other keys"
	}

	names := make([]string, len(keys))
	for i, k := range keys {
		names[i] = k.String()
	}
	return strings.Join(names, ", ")
}

// A guide is a page of Markdown with the statements in one language. Its width is fixed, like that of its code.
type guide struct {
	page
	language string
}

func newGuide(language string) *guide {
	return &guide{page: page{width: snippet.Width}, language: language}
}

// languageGuide returns all that an author needs to add the statements in one of [snippet.Languages].
// .ci/loggers runs each of its blocks of code.
func languageGuide(language string) string {
	g := newGuide(language)
	g.line(loggingFile("setup/" + language + ".md"))
	g.line(loggingFile("rules.md"))

	g.level(stage.Where)
	g.level(stage.Why)

	g.line("# Optional additions\n")
	g.additions()

	g.line("# Several Raft groups\n")
	g.text("", "If a process runs several groups, add group to every statement, with the same value on all members of a group:")
	g.code(func() { g.line(snippet.CodeWithGroup(language, stage.Committed, nil)) })

	g.WriteString(loggingFile("check.md"))
	return g.String()
}

// level prints the statements of one level.
func (g *guide) level(level stage.Level) {
	g.line("# " + levelTitles[level])
	g.code(func() {
		for _, s := range stage.All {
			if s.Level == level && !s.IsMessage() {
				g.comment(strings.ToUpper(s.Where[:1]) + s.Where[1:] + ". " + statementNotes[s])
				g.line(snippet.Code(g.language, s, nil))
			}
		}
	})

	if level == stage.Sending.Level {
		g.messages()
	}
}

// messages prints both statements for each type of message.
func (g *guide) messages() {
	g.line("Log each request and each reply at both ends:\n")
	for _, s := range []*stage.Stage{stage.Sending, stage.Received} {
		g.hanging("* ", "  ", fmt.Sprintf("%q goes %s.", s.Text, s.Where))
	}

	g.code(func() {
		for _, t := range stage.Types {
			g.comment(t.Name + ". " + typeNotes[t.Name])
			g.line(snippet.Code(g.language, stage.Sending, t))
			g.line(snippet.Code(g.language, stage.Received, t))
		}
	})
}

// code prints a block of code with the lines that write prints.
func (g *guide) code(write func()) {
	g.line("\n```" + g.language)
	write()
	g.line("```\n")
}

// comment starts a paragraph of code.
func (g *guide) comment(text string) {
	if !strings.HasSuffix(g.String(), "```"+g.language+"\n") {
		g.line("")
	}

	mark := "// "
	if g.language == "python" {
		mark = "# "
	}
	g.text(mark, text)
}
