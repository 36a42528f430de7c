package main

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses"
	"github.com/raftdiag/raftdiag/internal/lookup"
	"github.com/raftdiag/raftdiag/parser"
	"github.com/raftdiag/raftdiag/raftlog"
	"github.com/raftdiag/raftdiag/remedies"
)

func newExplain() *cobra.Command {
	var system string
	var files []string
	cmd := &cobra.Command{
		Use:   "explain [\"LOG LINE\" | NAME | logging LANGUAGE | commands SYSTEM]",
		Short: "explain a log line, or a name in a report",
		Long: `explain says what a log line means, whether it matters and what to do. Give the
whole line, a part of it or an error's text. From a pipe, or with -, it explains
each kind of line once.

It also says what a name means: a hypothesis (H3, no-delivery), a cause, an impossible
state, a note or a log format. Without an argument it lists them all.

These names are pages of their own:

  logging            how to make logs show more: code for Go and Rust programs, log
                     levels of etcd, Consul, TiKV and others
  logging LANGUAGE   the line that any Raft implementation can write, with a helper in
                     Go, Rust, Java, C++, Python or TypeScript
  commands [SYSTEM]  the commands that decide what logs leave open, in one system or in all
  limits             what logs without messages can show, and which causes look alike
  exit-codes         the exit codes
  systems            the systems with remedies

With --system, the page of a cause has the commands that repair it in that system, what
they destroy and when not to run them.`,
		Example: `  raftdiag explain "apply request took too long"
  raftdiag explain NOSPACE
  grep -i error node1.log | raftdiag explain
  raftdiag explain
  raftdiag explain H3
  raftdiag explain one-way-partition
  raftdiag explain dead-voters --system etcd
  raftdiag explain logging
  raftdiag explain logging python
  raftdiag explain commands consul`,
		Args: cobra.ArbitraryArgs,
		ValidArgsFunction: func(_ *cobra.Command, args []string, _ string) ([]string, cobra.ShellCompDirective) {
			if len(args) == 1 && args[0] == "logging" {
				return helperLanguages(), cobra.ShellCompDirectiveNoFileComp
			}
			if len(args) == 1 && args[0] == "commands" {
				return askable(), cobra.ShellCompDirectiveNoFileComp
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
	cmd.Flags().StringVar(&system, "system", "", "print the remedies in `SYSTEM`, such as etcd, k3s or consul")
	formatFileFlag(cmd, &files)
	_ = cmd.RegisterFlagCompletionFunc("system", cobra.FixedCompletions(systemNames(nil), cobra.ShellCompDirectiveNoFileComp))
	return cmd
}

// A topic is something that explain knows.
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
		{"hypothesis", "Hypotheses, in the order of the gates"},
		{"cause", "Causes"},
		{"violation", "Impossible states"},
		{"note", "Notes"},
	}
	all := hypotheses.Catalogue()
	var list []section
	for _, c := range classes {
		s := section{title: c.title}
		for _, d := range all {
			if d.Class == c.class {
				s.topics = append(s.topics, topic{d.Name, title(d), func(p *page) { p.doc(d) }})
			}
		}
		list = append(list, s)
	}
	logs := section{title: "Log formats"}
	for _, f := range parser.Formats() {
		logs.topics = append(logs.topics, topic{f.Name, firstSentence(f.Doc), func(p *page) { p.format(f) }})
	}
	return append(list, logs, section{"More", []topic{
		{"commands", "the commands that decide what logs leave open, for each system", (*page).commands},
		{"gates", "the way of a write, and which hypothesis stops it where", (*page).gates},
		{"exit-codes", "what the exit code says", (*page).exitCodes},
		{"format-files", "how to describe a log format of your own", (*page).formatFiles},
		{"limits", "what the logs of etcd, Consul and others can show, and what not; the causes that no log can tell apart", (*page).limits},
		{"logging", "what to add to an application so that its logs can be diagnosed", (*page).logging},
		{"systems", "the systems whose remedies are known", (*page).systems},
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
		if stdin = findPiped(stdin); stdin == nil {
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
		return usagef("no name and no known log line fits %q (hint: try a shorter part without its values, or give the whole log to raftdiag analyze)", text)
	}
	var names []string
	for _, s := range explainable() {
		for _, t := range s.topics {
			names = append(names, t.name)
		}
	}
	return usagef("nothing is called %q%s", text, cmp.Or(didYouMean(text, names), " (hint: raftdiag explain lists the names)"))
}

// explainName writes all that there is under a name, and reports whether there is anything.
// A name can be both an impossible state and a cause.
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
		name = d.Name // an id stands for its hypothesis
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

// A page is text in the making, wrapped to its width.
type page struct {
	strings.Builder
	width  int
	system raftdiag.System // whose remedies to print; UnknownSystem for an overview of all
	advice remedies.Advisor
}

// pageWidth is the width of running text on w: that of the terminal, though not
// wider than is good to read.
func pageWidth(w io.Writer) int {
	if n := look(w, colorNever).Width; n > 0 {
		return min(n, 100)
	}
	return 80
}

// print writes the page. That nobody reads it to its end is no error.
func (p *page) print(w io.Writer) error {
	if _, err := io.WriteString(w, p.String()); err != nil && !isClosed(err) {
		return err
	}
	return nil
}

func (p *page) line(s string) { p.WriteString(s + "\n") }

// text wraps a paragraph, every line indented.
func (p *page) text(indent, s string) { p.hanging(indent, indent, s) }

// hanging wraps a paragraph whose first line begins differently.
func (p *page) hanging(first, rest, s string) {
	line := first
	empty := true
	for _, word := range strings.Fields(s) {
		if !empty && len([]rune(line))+1+len([]rune(word)) > p.width {
			p.line(line)
			line, empty = rest, true
		}
		if !empty {
			line += " "
		}
		line += word
		empty = false
	}
	if !empty || strings.TrimSpace(first) != "" {
		p.line(strings.TrimRight(line, " "))
	}
}

// block writes a titled paragraph, or nothing without a text.
func (p *page) block(title, s string) {
	if s == "" {
		return
	}
	p.line("")
	p.line(title)
	p.text("  ", s)
}

// lines writes titled lines as they are.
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
			p.hanging(fmt.Sprintf("  %-*s  ", wide, t.name), strings.Repeat(" ", wide+4), t.title)
		}
	}
	p.line("")
	p.line(`raftdiag explain NAME says more, and raftdiag explain "LOG LINE" what a line means.`)
}

var classTitles = map[string]string{
	"hypothesis": "hypothesis", "cause": "cause", "violation": "impossible state", "note": "note, no fault",
}

func (p *page) doc(d hypotheses.Doc) {
	head := d.Name
	if d.ID != "" {
		head = d.ID + " " + head
	}
	p.hanging(head+" ("+classTitles[d.Class]+"): ", "  ", d.Title)
	p.block("What it means", d.Doc)
	p.block("The rule that it breaks", d.Rule)
	p.block("Where it stands", under(d))
	p.lines("Log lines that it takes", d.Needs)
	p.block("What to do", d.Remedy)
	p.block("What to fetch when the logs do not decide", d.Ask)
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

// alike tells of the classes of causes that the name belongs to.
func (p *page) alike(name string) {
	for _, c := range hypotheses.Alikes() {
		if !slices.Contains(c.Causes, name) {
			continue
		}
		others := slices.DeleteFunc(slices.Clone(c.Causes), func(s string) bool { return s == name })
		p.block("What no log can tell from it", strings.Join(others, ", ")+". "+c.Why+" What tells: "+c.Tells+".")
	}
}

func under(d hypotheses.Doc) string {
	switch {
	case d.Class != "cause":
		return ""
	case len(d.Under) == 0:
		return "Under any hypothesis."
	}
	return "Under " + strings.Join(d.Under, ", ") + "."
}

func (p *page) format(f parser.Format) {
	p.hanging(f.Name+" ("+f.Class+"): ", "  ", f.Doc)
	p.lines("Lines that it reads", f.Samples)
}

// firstSentence is what a documentation says before it goes into detail.
func firstSentence(s string) string {
	for _, end := range []string{"\n", ". ", ": ", "; "} {
		s, _, _ = strings.Cut(s, end)
	}
	return strings.TrimSuffix(s, ".")
}

func (p *page) exitCodes() {
	p.line("Exit codes of raftdiag analyze. The format of the report never changes them.")
	p.line("")
	for _, c := range exitCodes {
		p.hanging(fmt.Sprintf("  %2d  ", c.code), "      ", c.doc)
	}
	p.line("")
	p.text("", "raftdiag demo is different: 0 when the diagnosis equals the injected fault, 1 when not. diff: 0 when nothing differs, 1 when something does. digest, events and timeline exit with 0, 64, 65 or 70. watch exits like analyze, and with --until as docs/WATCH.md says.")
}

// gates is the table of the gates that a write passes.
var gates = []struct{ name, log, passed, before string }{
	{"forwarded", "the node that took the proposal", "MsgProp reaches the leader (only when it was proposed on a follower)", "proposal-dropped"},
	{"proposed", "leader", "the entry has an index", "no-leader, proposal-dropped"},
	{"sent", "leader", "a MsgApp, or a MsgSnap that includes the entry, leaves for that follower", "H1 no-broadcast"},
	{"received", "follower", "that message arrives", "H3 no-delivery of the request"},
	{"answered", "follower", "a MsgAppResp to it leaves in the leader's term, accept or reject", "H2 no-response"},
	{"heard", "leader", "that answer arrives", "H3 no-delivery of the response"},
	{"matched", "leader", "match for the follower covers the entry", "H4 no-quorum"},
	{"committed", "leader", "commit covers the index with that entry's term", "H4 while no majority matched, else H5 no-commit-advance"},
	{"applied", "each node", "applied covers the index", "apply-stalled"},
}

func (p *page) gates() {
	p.text("", "A write passes gates. The failure point is the first gate at which it lost the quorum.")
	p.line("")
	for _, g := range gates {
		p.hanging(fmt.Sprintf("  %-10s ", g.name), strings.Repeat(" ", 13), "passed when "+g.passed+".")
		p.hanging(strings.Repeat(" ", 13), strings.Repeat(" ", 13), "Shown by: "+g.log+". Stopped before it: "+g.before+".")
	}
}

// limits are what logs without messages show, and do not.
var limits = []string{
	"Most systems do not log Raft messages. Their logs show elections, connection errors, process starts and stops, and slow operations. raftdiag concludes from these who led when, which nodes reached one another and what failed first.",
	"A healthy leader logs nothing about replication. Without messages, no-broadcast, no-response and no-commit-advance stay unknown.",
	"When a process is down, its connections break and new ones are refused. When the network is cut, connections time out. When a process is frozen, neither happens, and its own log has a gap. One node's log cannot tell these apart; pass the logs of all nodes.",
	"A network that is cut in one direction looks almost like one that is cut in both. Who campaigned first, and whose messages still arrived, tells them apart.",
	"\"Slow disk\" can also be a lack of CPU. Only a measured write proves it, and hashicorp/raft and NATS measure none.",
	"One wrong address, a learner that is down or a leadership transfer often affects no write. The verdict is then degraded or healthy.",
	"Starts and stops log errors that look alarming. Errors in the first seconds that never come back are treated as noise unless a later failure depends on them.",
	"Without requests in the logs, the effect on clients is not known. The report shows the time without a leader, and the requests that the servers logged as slow.",
}

func (p *page) limits() {
	p.text("", "What the logs of etcd, Consul, NATS, TiKV and others can show:")
	for _, l := range limits {
		p.line("")
		p.hanging("  - ", "    ", l)
	}
	p.line("")
	p.text("", "Causes that logs cannot tell apart. If a report names one of them, check the others too:")
	for _, c := range hypotheses.Alikes() {
		p.line("")
		names := strings.Join(c.Causes, ", ")
		if c.Healed {
			names += ", once the fault has healed"
		}
		p.hanging("  - ", "    ", names+".")
		p.text("    ", c.Why)
		p.text("    ", "What would tell them apart: "+c.Tells+".")
	}
}

func (p *page) formatFiles() {
	p.text("", "A log that raftdiag does not know is described in a file of YAML and given along with --format-file. So is a whole system, as a folder. docs/FORMATS.md has the form, and an example. "+
		"A dialect has rules: the words of a line, with holes for what varies, and what they state (a kind) or are a sign of.")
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
		{"raftdiag formats kinds", "the kinds of facts, and the holes of each"},
		{"raftdiag formats signs", "the signs"},
		{"raftdiag formats show NAME", "a built-in dialect in this form, to copy and change"},
		{"raftdiag formats test mine.yaml", "tries the samples"},
		{"raftdiag formats --format-file mine.yaml LOGS", "how many lines are recognised, and which are not"},
		{"raftdiag analyze --format-file mine.yaml LOGS", "the diagnosis"},
	} {
		p.hanging(fmt.Sprintf("  %-46s ", c.command), strings.Repeat(" ", 49), c.doc)
	}
}

func (p *page) logging() {
	p.WriteString(strings.TrimSpace(raftlog.GoGuide))
	p.WriteString("\n\n")
	p.WriteString(strings.TrimSpace(raftlog.RustGuide))
	p.WriteString("\n\n## A Raft of your own\n\n")
	p.text("", "raftdiag explain logging LANGUAGE prints the line to write, and a helper that writes it. The languages: "+strings.Join(helperLanguages(), ", ")+".")
	p.WriteString("\n## A system that you only run\n\n")
	p.text("", "Such a system prints what it prints; its log level is all that you choose. Give the logs of all its nodes: what one does not say of itself, the others say. "+
		"Each prints elections, lost connections and slow disks at its default level, unless the table says otherwise; few print messages.")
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
