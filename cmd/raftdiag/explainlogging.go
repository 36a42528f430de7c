package main

import (
	"cmp"
	"embed"
	"fmt"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/docs"
	"github.com/raftdiag/raftdiag/internal/base/process/exit"
	"github.com/raftdiag/raftdiag/internal/catalog/snippet"
)

//go:embed logging/trace.md
var traceGuide string

//go:embed logging/go.md
var goGuide string

//go:embed logging
var loggingFiles embed.FS

func loggingFile(name string) string {
	b, err := loggingFiles.ReadFile("logging/" + name)
	if err != nil {
		panic(err) // the file is embedded
	}
	return string(b)
}

// A libraryGuide says how a program on one Raft library logs what raftdiag needs.
type libraryGuide struct {
	name, title string
	text        func() string
}

var libraryGuides = []libraryGuide{
	{"etcd-raft", "etcd's raft", func() string { return loggingFile("etcd.md") }},
	{"hashicorp-raft", "hashicorp/raft", func() string { return afterTracing(goGuideFor("github.com/hashicorp/raft")) }},
	{"raft-rs", "raft-rs", func() string { return loggingFile("raft-rs.md") }},
	{"raft-rs-module", "raft-rs, with a module", func() string { return afterTracing(docs.RaftRS) }},
	{"openraft", "openraft", func() string { return afterTracing("# Logging from an application on openraft\n\n" + openraftGuide) }},
	{"rafttrace", "our Go module", func() string { return afterTracing(goGuide) }},
}

// afterTracing puts the ways that need fewer edits before a guide.
func afterTracing(guide string) string { return traceGuide + "\n" + guide }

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
	return slices.Concat(names, snippet.Languages, []string{"json"})
}

// loggingTopic returns the topic that an argument of explain logging stands for.
func loggingTopic(arg string) string {
	aliases := map[string]string{
		"golang": "go", "slog": "go", "rs": "rust", "py": "python", "slf4j": "java", "cpp": "c++",
		"ts": "typescript", "js": "typescript", "javascript": "typescript", "pino": "typescript",
	}
	arg = strings.ToLower(arg)
	return cmp.Or(aliases[arg], arg)
}

// logging prints the index of the guides, and the log levels of products.
func (p *page) logging() {
	p.line(traceGuide)

	p.line("# What to log\n")
	p.statementList()

	p.line("\n# Your own program\n")
	row := func(title, topic string) { p.line(fmt.Sprintf("  %-22s raftdiag explain logging %s", title, topic)) }
	row("a Raft of your own", "LANGUAGE")
	for _, g := range libraryGuides {
		row(g.title, g.name)
	}
	row("event lines in JSON", "json")
	p.line("")
	p.text("", "Supported languages: "+strings.Join(snippet.Languages, ", ")+".")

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
		p.entry(strings.Join(titles[text], ", "), 23, text)
	}
}

// loggingIn prints the guide for a library, the statements in a language, or the event format.
func (p *page) loggingIn(arg string) error {
	topic := loggingTopic(arg)
	for _, g := range libraryGuides {
		if g.name == topic {
			p.line(strings.TrimSpace(g.text()))
			return nil
		}
	}

	switch {
	case topic == "json":
		p.eventLines()
	case slices.Contains(snippet.Languages, topic):
		p.WriteString(languageGuide(topic))
	default:
		hint := cmp.Or(didYouMean(topic, loggingTopics()), " (hint: choose one of "+strings.Join(loggingTopics(), ", ")+")")
		return exit.Usagef("no guide for the library or language %q%s", topic, hint)
	}
	return nil
}
