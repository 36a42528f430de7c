package main

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/raftdiag/raftdiag/hypotheses"
	"github.com/raftdiag/raftdiag/hypotheses/remedies"
	"github.com/raftdiag/raftdiag/internal/base/process/exit"
	"github.com/raftdiag/raftdiag/internal/base/process/stream"
	"github.com/raftdiag/raftdiag/internal/base/text/termtext"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/internal/command/lookup"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser"
)

func newExplain() *cobra.Command {
	var system string
	var files []string
	cmd := &cobra.Command{
		Use:   "explain [\"LINE\" | NAME | logging LANGUAGE | commands SYSTEM]",
		Short: "Explain a log line, an error or a name in a report",
		Long: `Explain what a log line or an error message means, what its impact is and what
to do next. Pass the whole line or a part of it. With piped input or -, each
distinct message is explained once.

It also explains the names used in reports: states (DOWN), hypotheses (H3),
causes, safety violations, rules, mistakes, the findings of check, and log formats.
Without arguments, it lists all names and topics.
Add --system to print the recovery procedures for a cause.

Other topics:

  logging            what to log, how to trace a program, and products' levels
  logging LANGUAGE   the log statements and the logger's set-up, ready to paste
  logging LIBRARY    the helper or setting for one Raft library
  logging json       event lines; add a LANGUAGE for a helper that writes them
  mapping            how to say what your program's existing lines mean
  inputs             how exports, clocks and bundles are read
  latency            the steps of a write's commit latency
  commands [SYSTEM]  read-only status commands that complement the logs
  limits             what logs without Raft messages can and cannot show
  restore            how to recover when every member's data is damaged
  exit-codes         the exit codes
  systems            the supported systems`,
		Example: `  raftdiag explain "mvcc: database space exceeded"
  grep -i error node1.log | raftdiag explain
  raftdiag explain IMPAIRED
  raftdiag explain H3
  raftdiag explain dead-voters --system etcd
  raftdiag explain logging python
  raftdiag explain commands consul`,
		Args: cobra.ArbitraryArgs,
		ValidArgsFunction: func(_ *cobra.Command, args []string, _ string) ([]string, cobra.ShellCompDirective) {
			if len(args) == 1 && args[0] == "logging" {
				return loggingTopics(), cobra.ShellCompDirectiveNoFileComp
			}
			if slices.Equal(args, []string{"logging", "json"}) {
				return helperLanguages(), cobra.ShellCompDirectiveNoFileComp
			}
			if len(args) == 1 && args[0] == "commands" {
				return systemsWithCommands(), cobra.ShellCompDirectiveNoFileComp
			}
			if len(args) > 0 {
				return nil, cobra.ShellCompDirectiveNoFileComp
			}

			var words []string
			for _, s := range explainable() {
				for _, t := range s.topics {
					words = append(words, t.name+"\t"+t.title)
				}
			}
			return words, cobra.ShellCompDirectiveNoFileComp
		},
		RunE: func(cmd *cobra.Command, args []string) error {
			out := cmd.OutOrStdout()
			formats, err := formatFiles(files)
			if err != nil {
				return err
			}

			packs := formats.Packs()
			p := page{width: pageWidth(out), advice: remedies.Advisor{Packs: packs}}
			if system != "" {
				s, err := systemNamed(system, packs)
				if err != nil {
					return err
				}
				p.system = s
			}

			if err := p.explain(args, formats, cmd.InOrStdin()); err != nil {
				return err
			}
			return p.print(out)
		},
	}

	cmd.Flags().StringVar(&system, "system", "", "show the commands for `SYSTEM`, such as etcd, k3s or consul")
	formatFileFlag(cmd, &files)
	_ = cmd.RegisterFlagCompletionFunc("system", cobra.FixedCompletions(systemNames(nil), cobra.ShellCompDirectiveNoFileComp))
	return cmd
}

// A topic is a name that explain accepts.
type topic struct {
	name, title string
	show        func(p *page)
}

type section struct {
	title  string
	topics []topic
}

// explainable lists every topic, by section.
func explainable() []section {
	classes := []struct{ class, title string }{
		{"hypothesis", "Hypotheses, in the order in which a write can fail"},
		{"cause", "Causes"},
		{"violation", "Safety violations"},
		{"note", "Notes"},
	}

	all := hypotheses.Catalogue()
	states := section{title: "States"}
	for _, s := range lookup.States() {
		states.topics = append(states.topics, topic{s.Label, s.Title, func(p *page) { p.cards([]lookup.Card{s.Card()}) }})
	}

	list := []section{states}
	for _, c := range classes {
		s := section{title: c.title}
		for _, d := range all {
			if d.Class == c.class {
				s.topics = append(s.topics, topic{d.Name, title(d), func(p *page) { p.doc(d) }})
			}
		}
		list = append(list, s)
	}

	list = append(list,
		ruleSection(handWritten, hypotheses.Rules()),
		contractSection(),
		ruleSection("a program on hashicorp/raft", hypotheses.HashicorpRules()),
		ruleSection("a Go program's own code", hypotheses.ProbeRules()),
		mistakeSection(), openraftSection(), checkSection())

	logs := section{title: "Log formats"}
	for _, f := range parser.Formats() {
		logs.topics = append(logs.topics, topic{f.Name, firstSentence(f.Doc), func(p *page) { p.format(f) }})
	}

	return append(list, logs, guideSection(), section{"More", []topic{
		{"commands", "read-only status commands for each system", (*page).commands},
		{"gates", "the stages of a write, and the hypothesis for a failure at each", (*page).gates},
		{"exit-codes", "what each exit code means", (*page).exitCodes},
		{"format-files", "how to describe your own log format", (*page).formatFiles},
		{"limits", "what logs without Raft messages can and cannot show", (*page).limits},
		{"logging", "how to trace a program, and what to log", (*page).logging},
		{"restore", "how to recover when the only member, or every member, is damaged", (*page).restore},
		{"systems", "the supported systems", (*page).systems},
	}})
}

func title(d hypotheses.Doc) string {
	if d.ID != "" {
		return d.ID + ": " + d.Title
	}
	return d.Title
}

// explain writes the page for the command's arguments.
func (p *page) explain(args []string, formats *parser.Described, stdin io.Reader) (err error) {
	text := strings.Join(args, " ")
	switch {
	case len(args) == 0:
		stdin = findPiped(stdin)
		if stdin == nil {
			p.list(explainable())
			return nil
		}
	case len(args) == 2 && strings.EqualFold(args[0], "commands"):
		if p.system, err = systemNamed(args[1], p.advice.Packs); err == nil {
			p.commands()
		}
		return err
	case len(args) == 2 && strings.EqualFold(args[0], "logging"):
		return p.loggingIn(args[1])
	case len(args) == 3 && strings.EqualFold(args[0], "logging") && strings.EqualFold(args[1], "json"):
		return p.eventLinesIn(args[2])
	case p.explainName(text):
		return nil
	case strings.Contains(text, "\n"):
		stdin = strings.NewReader(text)
	case text != "-":
		stdin = nil
	}

	index, err := lookup.NewIndex(formats)
	switch {
	case err != nil:
		return err
	case stdin != nil:
		return p.explainPiped(index, stdin)
	case p.explainText(index, text):
		return nil
	case strings.Contains(text, " "):
		return exit.Usagef("no known name or log line matches %q (hint: leave out its values, or run raftdiag analyze on the whole log)", text)
	}

	var names []string
	for _, s := range explainable() {
		for _, t := range s.topics {
			names = append(names, t.name)
		}
	}
	return exit.Usagef("unknown name %q%s", text, cmp.Or(didYouMean(text, names), " (hint: raftdiag explain lists the names)"))
}

// explainName writes every topic with the given name, and reports whether there is one. A name can be both a safety
// violation and a cause.
func (p *page) explainName(name string) bool {
	found := false
	show := func(t topic) {
		if found {
			p.line("")
		}
		found = true
		t.show(p)
	}

	if d, ok := hypotheses.Lookup(name); ok {
		name = d.Name // resolves an ID such as H3
	}
	if s, ok := lookup.FindState(name); ok {
		name = s.Label
	}

	for _, s := range explainable() {
		for _, t := range s.topics {
			if strings.EqualFold(t.name, name) {
				show(t)
			}
		}
	}
	return found
}

// A page accumulates text, wrapped to its width.
type page struct {
	strings.Builder
	width  int
	system model.System // whose remedies to print; UnknownSystem for an overview of all
	advice remedies.Advisor
}

// pageWidth returns the width at which to wrap text for w: the terminal's, capped for readability.
func pageWidth(w io.Writer) int {
	if n := renderOptions(w, colorNever).Width; n > 0 {
		return min(n, 100)
	}
	return 80
}

// print writes the page. A closed pipe is not an error.
func (p *page) print(w io.Writer) error {
	if _, err := io.WriteString(w, p.String()); err != nil && !stream.IsClosed(err) {
		return err
	}
	return nil
}

func (p *page) line(s string) { p.WriteString(s + "\n") }

// text wraps a paragraph, every line indented.
func (p *page) text(indent, s string) { p.hanging(indent, indent, s) }

// hanging wraps a paragraph with a hanging indent.
func (p *page) hanging(first, rest, s string) {
	if text := termtext.Hang(first, rest, termtext.Squeeze(s), p.width); text != "" {
		p.line(text)
	}
}

// entry writes a name in a column of the given width, and wraps its text beside it.
func (p *page) entry(name string, width int, text string) {
	p.hanging("  "+termtext.Pad(name+" ", width), strings.Repeat(" ", 2+width), text)
}

// block writes a titled paragraph, unless s is empty.
func (p *page) block(title, s string) {
	if s == "" {
		return
	}
	p.line("")
	p.line(title)
	p.text("  ", s)
}

// lines writes a title and unwrapped lines.
func (p *page) lines(title string, lines []string) {
	if len(lines) == 0 {
		return
	}
	p.line("")
	p.line(title)
	for _, l := range lines {
		for s := range strings.SplitSeq(strings.TrimRight(l, "\n"), "\n") {
			p.line("    " + s)
		}
	}
}

func (p *page) list(sections []section) {
	wide := 0
	for _, s := range sections {
		for _, t := range s.topics {
			wide = max(wide, len(t.name))
		}
	}

	for i, s := range sections {
		if len(s.topics) == 0 {
			continue
		}
		if i > 0 {
			p.line("")
		}
		p.line(s.title)
		for _, t := range s.topics {
			p.entry(t.name, wide+2, t.title)
		}
	}

	p.line("")
	p.line(`For details, run raftdiag explain NAME or raftdiag explain "LOG LINE".`)
}

var classTitles = map[string]string{
	"hypothesis": "hypothesis", "cause": "cause", "violation": "safety violation", "note": "note, not a fault",
}

func (p *page) doc(d hypotheses.Doc) {
	head := d.Name
	if d.ID != "" {
		head = d.ID + " " + head
	}

	p.hanging(head+" ("+classTitles[d.Class]+"): ", "  ", d.Title)
	p.block("What it means", d.Doc)
	p.block("The Raft rule involved", d.Rule)
	p.block("Hypotheses it explains", under(d))
	p.lines("Log lines needed", d.Needs)
	p.block("What to do", d.Remedy)
	p.block("What to collect if the logs are inconclusive", d.Ask)
	p.deciders(d.Name)
	if d.Class == "cause" {
		p.remedies(d.Name)
		p.alike(d.Name)
	}

	if d.Class != "hypothesis" {
		return
	}

	var causes []string
	for _, c := range hypotheses.Catalogue() {
		for _, u := range c.Under {
			if u == d.Name && c.Class == "cause" {
				causes = append(causes, c.Name)
			}
		}
	}
	p.block("Causes", strings.Join(causes, ", "))
}

// alike lists the causes that logs cannot distinguish from this one.
func (p *page) alike(name string) {
	for _, c := range hypotheses.Alikes() {
		if !slices.Contains(c.Causes, name) {
			continue
		}
		others := slices.DeleteFunc(slices.Clone(c.Causes), func(s string) bool { return s == name })
		p.block("Looks the same in logs as", strings.Join(others, ", ")+". "+c.Why+" To distinguish them: "+c.Tells+".")
	}
}

func under(d hypotheses.Doc) string {
	switch {
	case d.Class != "cause":
		return ""
	case len(d.Under) == 0:
		return "Any."
	}
	return strings.Join(d.Under, ", ") + "."
}

func (p *page) format(f parser.Format) {
	p.hanging(f.Name+" ("+f.Class+"): ", "  ", f.Doc)
	p.lines("Example lines", f.Samples)
}

// firstSentence returns s up to its first line break, full stop, colon or semicolon.
func firstSentence(s string) string {
	for _, end := range []string{"\n", ". ", ": ", "; "} {
		s, _, _ = strings.Cut(s, end)
	}
	return strings.TrimSuffix(s, ".")
}

func (p *page) exitCodes() {
	p.line("Exit codes of raftdiag analyze. They do not depend on the output format.")
	p.line("")
	for _, c := range exitCodes {
		p.hanging(fmt.Sprintf("  %2d  ", c.code), "      ", c.doc)
	}

	p.line("")
	p.text("",
		"run exits with the code of its command, or with 3 if that is 0 and --fail-on unsafe finds a violation. "+
			"demo exits with 0 if the diagnosis matches the injected fault, and 1 otherwise. "+
			"diff exits with 0 if nothing differs, and 1 otherwise. "+
			"digest, events and timeline exit with 0, 64, 65 or 70. watch exits like analyze, and with --until as docs/WATCH.md says.")
}

// gates is the table of the gates that a write passes.
var gates = []struct{ name, log, passed, before string }{
	{"forwarded", "the node that received the proposal",
		"MsgProp reaches the leader (only when it was proposed on a follower)", causes.ProposalDropped},
	{"proposed", "leader", "the entry has an index", "no-leader, proposal-dropped"},
	{"sent", "leader", "a MsgApp, or a MsgSnap that includes the entry, is sent to that follower", "H1 no-broadcast"},
	{"received", "follower", "that message arrives", "H3 no-delivery of the request"},
	{"answered", "follower", "the follower sends a MsgAppResp in the leader's term, accepting or rejecting", "H2 no-response"},
	{"heard", "leader", "that response arrives", "H3 no-delivery of the response"},
	{"matched", "leader", "the follower's match index reaches the entry", "H4 no-quorum"},
	{"committed", "leader", "the commit index reaches the entry, in that entry's term",
		"H4 until a majority has matched, then H5 no-commit-advance"},
	{"applied", "each node", "the applied index reaches the entry", causes.ApplyStalled},
}

func (p *page) gates() {
	p.text("", "A write goes through these stages. The failure point is the first stage that it fails to complete for a majority.")
	p.line("")
	for _, g := range gates {
		p.entry(g.name, 11, "complete when "+g.passed+".")
		p.entry("", 11, "Logged by: "+g.log+". Failure: "+g.before+".")
	}
}

// limits is the text of raftdiag explain limits.
var limits = []string{
	"Most systems do not log Raft messages. They log elections, connection errors, process starts and stops, and slow operations. " +
		"From these, raftdiag infers who was the leader, which nodes could reach each other and what failed first.",
	"A healthy leader logs nothing about replication. Without messages, no-broadcast, no-response and no-commit-advance remain unknown.",
	"When a process is down, new connections are refused. In a network partition, they time out. When a process is paused, its " +
		"connections stay open and its own log has a gap. One node's log cannot distinguish these cases, so pass the logs of all nodes.",
	"A one-way partition looks much like a full partition. " +
		"The differences are which node campaigned first and whose messages still arrived.",
	"CPU starvation can look like a slow disk. " +
		"Only a measured write proves a slow disk, and hashicorp/raft and NATS log no such measurement.",
	"One wrong address, a learner that is down or a leadership transfer often affects no write. The verdict is then degraded or healthy.",
	"Startup and shutdown produce alarming errors. " +
		"Errors in the first seconds that never recur are ignored unless a later failure depends on them.",
	"Unless requests are logged, the impact on clients is unknown. " +
		"The report shows the time without a leader and the requests logged as slow.",
}

func (p *page) limits() {
	p.text("", "What the logs of etcd, Consul, NATS, TiKV and others can show:")
	for _, l := range limits {
		p.line("")
		p.hanging("  - ", "    ", l)
	}

	p.line("")
	p.text("", "Causes that logs cannot distinguish. If a report identifies one of them, check the others too:")
	for _, c := range hypotheses.Alikes() {
		p.line("")
		names := strings.Join(c.Causes, ", ")
		if c.Healed {
			names += ", after recovery"
		}
		p.hanging("  - ", "    ", names+".")
		p.text("    ", c.Why)
		p.text("    ", "To distinguish them: "+c.Tells+".")
	}
}

func (p *page) formatFiles() {
	p.text("", "To read an unsupported log format, describe it in a YAML file and pass that with --format-file. Each rule has the text of "+
		"a line, with {placeholders} for its values, and the event (kind) or symptom (sign) that it reports. "+
		"docs/FORMATS.md is the reference.")
	p.line("")
	for _, l := range []string{
		"dialects:",
		"  - name: mine",
		"    words: {type: {push: MsgApp, pushed: MsgAppResp}}",
		"    rules:",
		"      - text: \"to {to:int} {type:word} term={term:int} after={log_term:int}/{index:int} n={entries:int}\"",
		"        kind: sent",
		"      - text: \"lost {peer:word}: {err}\"",
		"        sign: link_down",
		"    samples:",
		"      - line: \"to 2 push term=4 after=4/17 n=2\"",
		"        means: \"sent ?->2 MsgApp Term:4 Log:4/17 Entries:2\"",
	} {
		p.line("    " + l)
	}

	p.line("")
	for _, c := range []struct{ command, doc string }{
		{"raftdiag formats learn --mapping LOGS", "for a Raft of your own, draft a mapping instead"},
		{"raftdiag formats kinds", "list the event kinds and their placeholders"},
		{"raftdiag formats signs", "list the symptoms"},
		{"raftdiag formats show NAME", "print built-in rules to start from"},
		{"raftdiag formats test mine.yaml", "test the samples"},
		{"raftdiag formats --format-file mine.yaml LOGS", "list unrecognised lines"},
		{"raftdiag analyze --format-file mine.yaml LOGS", "diagnose the logs"},
	} {
		p.entry(c.command, 47, c.doc)
	}
}
