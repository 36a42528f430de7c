package report

import (
	"cmp"
	"encoding/json"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag"
)

const (
	briefLines  = 19 // of the whole answer at 80 columns
	briefProofs = 3
	briefLabel  = 11 // columns of the row names
)

// Brief writes the first screen of a report: in fewer than 20 lines what is
// wrong and whether it still is, which nodes are concerned, since when, what to
// do first and the lines that prove it. Text writes everything.
func Brief(w io.Writer, r *raftdiag.Report, o Options) error {
	p := newPage(o)
	p.width = max(p.width, 60) // narrower rows would take more lines than a screen has
	p.measure = min(p.width, maxMeasure)
	groups := ranked(r)
	p.alone, p.dir = len(groups) == 1, commonDir(r.Inputs)
	b := &briefing{page: p, r: r, o: o, end: newest(r.Inputs)}
	switch {
	case r.Verdict == nil:
		b.unread()
	case len(groups) == 0:
		b.title(*r.Verdict, "", r.Summary)
	case *r.Verdict == raftdiag.Healthy:
		b.healthy(groups)
	default:
		b.trouble(groups)
	}
	_, err := io.WriteString(w, p.b.String())
	return err
}

// A briefing writes the rows of a first screen.
type briefing struct {
	*page
	r   *raftdiag.Report
	o   Options
	end time.Time // of the logs; zero without times
}

// row writes one row, of at most limit lines, and returns how many it took.
func (b *briefing) row(name string, limit int, spans ...span) int {
	if len(spans) == 0 {
		return 0
	}
	return b.flow([]span{say(strong, pad(name, briefLabel))}, b.measure, limit, spans...)
}

// title writes the verdict, whether it still holds, and the headline.
func (b *briefing) title(v raftdiag.RunVerdict, state, headline string) {
	word := strings.ToUpper(string(v))
	if v == raftdiag.Healthy && state != "" {
		word, state = state, ""
	}
	label := []span{say(verdictTone(v), word)}
	if state != "" {
		label = append(label, say(normal, ", "+state))
	}
	b.flow(append(label, say(normal, "   ")), b.measure, 2, say(strong, headline))
}

func (b *briefing) trouble(groups []*raftdiag.Group) {
	g := groups[0]
	e := worst(g)
	v := unsafeFirst(g, e)
	b.title(g.Verdict, b.state(g, e), groupHeadline(g))
	if len(groups) > 1 || g.Group != "" && g.Alike > 1 {
		b.row("group", 1, say(normal, b.groupRow(groups)))
	}
	switch {
	case v != nil:
		b.row("nodes", 1, b.about(v.Nodes, true)...)
		if len(v.Evidence) > 0 {
			b.row("since", 1, at(v.Evidence[0].Source, v.Evidence[0].Line))
		}
	case e != nil:
		if e.FailurePoint == nil && e.Impact != raftdiag.NoImpact {
			if began(e) || len(e.Causes) > 0 { // else the headline says it
				b.row("logs show", 3, say(normal, e.Summary))
			}
			if len(e.Causes) == 0 && ordered(e.Suspects) {
				b.row("suspects", 1, say(normal, suspects(e)))
			}
		}
		if e.FailurePoint != nil && len(e.Causes) == 0 { // the headline has only the point
			b.row("logs show", 3, say(normal, e.Summary))
			if len(e.Suspects) > 1 {
				b.row("suspects", 1, say(normal, suspects(e)))
			}
		}
		counted := len(e.Causes) > 0 && e.Causes[0].Name == "dead-voters" // the headline says how many, not which
		b.row(b.trait(e), 2, b.about(involved(e), !counted)...)
		if followed(e) {
			b.row("entry", 1, say(normal, entryOf(e)))
		}
		if began(e) || g.Verdict != raftdiag.Undecided {
			b.row("since", 2, b.sinceRow(e)...)
		}
	default:
		b.row("logs show", 3, say(normal, g.Summary))
	}
	b.writes(g, e)
	b.act(g, e)
	b.proof(g, e, v)
	b.brokenRule(e, v)
	b.others(g, e)
	b.harmless()
	b.noted()
	b.more(g, e, v)
}

// state says whether the trouble goes on.
func (b *briefing) state(g *raftdiag.Group, e *raftdiag.Episode) string {
	switch {
	case unsafeFirst(g, e) != nil || e == nil || g.Verdict == raftdiag.Undecided && !began(e):
		return ""
	case g.Verdict == raftdiag.Undecided && !followed(e):
		return "" // no line shows more than that it began
	case e.Impact == raftdiag.NoImpact && e.Served == nil && lasts(e) && leads(g) != nil:
		return "a leader is known"
	case lasts(e) && e.Impact == raftdiag.NoImpact && e.Served != nil:
		return "writes go on"
	case lasts(e):
		return "still going on"
	case e.Impact == raftdiag.NoImpact && e.Served != nil:
		return "writes went on"
	}
	return "recovered"
}

// leads is the last leadership of a group that lasts where the logs end, nil if none does.
func leads(g *raftdiag.Group) *raftdiag.TermRow {
	list := g.Ledgers.Leadership
	if n := len(list); n > 0 && list[n-1].Leader != nil && list[n-1].Ended == raftdiag.LogEnd {
		return &list[n-1]
	}
	return nil
}

// writes says who leads where no line shows whether writes went on.
func (b *briefing) writes(g *raftdiag.Group, e *raftdiag.Episode) {
	if e == nil || g.Verdict != raftdiag.Degraded || e.Impact != raftdiag.NoImpact || e.Served != nil {
		return
	}
	text := "whether writes commit"
	if l := leads(g); l != nil {
		text += "; " + node(*l.Leader) + " leads"
		if from := instant(l.From); !from.IsZero() {
			text += " since " + moment(from)
		}
	}
	b.row("not shown", 2, say(normal, text))
}

// trait is the name of the row of an episode's nodes.
func (b *briefing) trait(e *raftdiag.Episode) string {
	if len(e.Causes) == 0 {
		return "nodes"
	}
	switch e.Causes[0].Name {
	case "dead-voters", "node-down":
		return "down"
	case "partition", "one-way-partition", "connection-refused", "wrong-peer-address", "no-address", "tls-failure", "cluster-id-mismatch":
		return "cut off"
	case "process-paused":
		return "frozen"
	case "slow-disk", "overloaded", "slow-apply":
		return "slow"
	}
	return "nodes"
}

// about names nodes with what their logs tell of them: that there is none, or
// that it ends before the others. It is empty where that says no more than the
// headline, if that names the nodes when they are few.
func (b *briefing) about(ids []string, named bool) []span {
	if named && len(ids) <= namedInHeadline && !slices.ContainsFunc(ids, func(id string) bool { return b.logOf(id) != "" }) {
		return nil
	}
	var out []span
	for i, id := range ids {
		if i == 4 && len(ids) > 5 {
			out = append(out, sayf(normal, "and %s more", count(len(ids)-i)))
			break
		}
		text := node(id)
		if fact := b.logOf(id); fact != "" {
			text += " (" + fact + ")"
		}
		if i < len(ids)-1 {
			text += ","
		}
		out = append(out, together(normal, text))
	}
	return out
}

// logOf says when the log of a node ends, if that is before the others end.
func (b *briefing) logOf(id string) string {
	var last time.Time
	found := false
	for _, in := range b.r.Inputs {
		if in.Node == nil || *in.Node != id {
			continue
		}
		found = true
		if t := instant(in.Last); t.After(last) {
			last = t
		}
	}
	switch {
	case !found && (slices.ContainsFunc(b.r.Inputs, func(in raftdiag.Input) bool { return in.Node == nil }) || !b.silent(id)):
		return "" // its lines may be in a log of several nodes, or under another name
	case !found:
		return "no log given"
	case last.IsZero() || b.end.Sub(last) < time.Second:
		return ""
	}
	return "log ends " + last.Format(time.TimeOnly)
}

// silent reports whether a group has the node, and no log of it.
func (b *briefing) silent(id string) bool {
	return slices.ContainsFunc(b.r.Groups, func(g raftdiag.Group) bool {
		i := slices.IndexFunc(g.Nodes, func(n raftdiag.NodeState) bool { return n.Node == id })
		return i >= 0 && !g.Nodes[i].Logged || i < 0 && slices.Contains(g.Voters, id)
	})
}

func (b *briefing) groupRow(groups []*raftdiag.Group) string {
	g := groups[0]
	text := groupName(g.Group)
	if g.Alike > 1 {
		text += " and " + count(g.Alike-1) + " more like it"
	}
	all, bad := sum(groups), 0
	for _, o := range groups {
		if o.Verdict != raftdiag.Healthy {
			bad += max(o.Alike, 1)
		}
	}
	if all > max(g.Alike, 1) {
		text += fmt.Sprintf(", the worst of %s groups, of which %s %s findings", count(all), count(bad), plural(bad, "has", "have"))
	}
	return text
}

// began reports whether a line shows the beginning of an incident. Without one the
// logs only lack what would show that all is well.
func began(e *raftdiag.Episode) bool { return e.StartAt != nil || e.Start != nil }

// ordered reports whether some suspects are likelier than others.
func ordered(list []raftdiag.Suspect) bool {
	return len(list) == 1 || len(list) > 1 && list[0].Score > list[len(list)-1].Score
}

// suspects are the hypotheses of an open question, best first.
func suspects(e *raftdiag.Episode) string {
	var names []string
	for i, s := range e.Suspects {
		if i == 3 {
			names = append(names, "…")
			break
		}
		names = append(names, point(s.Name))
	}
	if len(names) == 0 {
		return "none; the logs do not narrow it down"
	}
	return strings.Join(names, ", ")
}

// sinceRow says when an episode began, how long it lasted or that it lasts.
func (b *briefing) sinceRow(e *raftdiag.Episode) []span {
	var out []span
	from := instant(e.Start)
	if !from.IsZero() {
		text := moment(from)
		switch to := instant(e.End); {
		case !lasts(e) && to.Sub(from) >= 10*time.Millisecond:
			text += ", for " + lasting(to.Sub(from))
		case lasts(e) && b.end.After(from):
			text += ", " + lasting(b.end.Sub(from)) + " before the logs end"
		}
		out = append(out, say(normal, text))
	}
	if e.StartAt != nil {
		out = append(out, after(2, at(e.StartAt.Source, e.StartAt.Line)))
	}
	if len(out) == 0 {
		out = append(out, say(normal, "the beginning of the logs"))
	}
	return out
}

// act writes what to do first and what it risks, or what would decide an open
// question.
func (b *briefing) act(g *raftdiag.Group, e *raftdiag.Episode) {
	if g.Verdict == raftdiag.Undecided {
		if m := provenRemedy(e); m != nil {
			b.row("do first", 2, say(strong, m.Title))
		}
		if q := toDecide(g); q != nil {
			b.ask(q)
		} else if text := remedy(g); text != "" { // a report of before there were questions
			b.row("to decide", 3, say(normal, text))
		}
		return
	}
	if e != nil && len(e.Remedies) > 0 && unsafeFirst(g, e) == nil {
		first := slices.IndexFunc(e.Remedies, func(m raftdiag.Remedy) bool { return len(e.Causes) > 0 && m.Cause == e.Causes[0].Name })
		m, label := &e.Remedies[max(first, 0)], "do first"
		if m.Cause == "dead-voters" && !lasts(e) {
			label = "next time" // they are back
		}
		b.remedy(label, m, len(e.Remedies)-1)
		return
	}
	name := "do first"
	if e != nil && !lasts(e) && unsafeFirst(g, e) == nil {
		name = "do next"
	}
	if text := remedy(g); text != "" {
		b.row(name, 3, say(normal, text))
	}
}

// provenRemedy mends the first cause, if a line proves it: that need not wait for the
// answer to what is open. It is nil if there is none.
func provenRemedy(e *raftdiag.Episode) *raftdiag.Remedy {
	if e == nil || len(e.Causes) == 0 || !e.Causes[0].Proven {
		return nil
	}
	for i := range e.Remedies {
		if m := &e.Remedies[i]; m.Cause == e.Causes[0].Name && m.Destroys == "" {
			return m
		}
	}
	return nil
}

// command writes a command whole and alone on its line. A remark after it would be
// copied too, and zsh would run what a node's name in that remark holds.
func (b *briefing) command(run string) {
	b.line(say(normal, strings.Repeat(" ", briefLabel)), span{text: Safe(run), tone: good, whole: true})
}

// firstSteps are the steps of a remedy that the first screen shows. Of a remedy that
// destroys something it skips none: a later step may be safe only after it.
func firstSteps(m *raftdiag.Remedy) []raftdiag.RemedyStep {
	limit := 3
	if m.Destroys != "" {
		limit = 2 // each takes two lines
	}
	var steps []raftdiag.RemedyStep
	for _, s := range m.Steps {
		isOneLine := s.Run != "" && !strings.Contains(s.Run, "\n")
		if len(steps) == limit || !isOneLine && m.Destroys != "" {
			break
		}
		if isOneLine {
			steps = append(steps, s)
		}
	}
	return steps
}

// remedy writes the first commands of a remedy and what it destroys. Below each
// command stands where to run it and what it does: always if the remedy destroys
// something, else if the proof keeps its room.
func (b *briefing) remedy(label string, m *raftdiag.Remedy, others int) {
	shown := firstSteps(m)
	risk := "destroys nothing"
	if m.Destroys != "" {
		risk = "destroys " + m.Destroys
	}
	if m.NotWhen != "" {
		risk += "; not when " + m.NotWhen
	}
	if m.Keep != "" {
		risk += "; keep " + m.Keep
	}
	if left := len(m.Steps) - len(shown); left > 0 || others > 0 {
		risk += "; all steps: --full"
	}
	if m.Destroys != "" { // to be read before the commands
		b.row("risk", 3, say(warn, risk))
	}
	b.row(label, 2, say(strong, m.Title))
	const later = 8 // lines of the risk, the proof and the last rows
	withRemarks := m.Destroys != "" || b.lines()+2*len(shown)+later <= briefLines
	for _, s := range shown {
		b.command(s.Run)
		if withRemarks && s.Does != "" {
			b.row("", 1, say(faint, "- "+s.Does))
		}
	}
	if m.Destroys == "" {
		b.row("risk", 3, say(normal, risk))
	}
}

// proof writes the lines that prove the finding, from as many logs as there are,
// and their text where the screen has room for it.
func (b *briefing) proof(g *raftdiag.Group, e *raftdiag.Episode, v *raftdiag.Violation) {
	name := "proof"
	if g.Verdict == raftdiag.Undecided {
		name = "see"
	}
	const behind = 3 // rows that follow
	room := briefLines - behind - b.lines()
	list := pick(evidence(g, e, v), briefProofs)
	if len(list) > max(room, 1) {
		list = list[:max(room, 1)]
	}
	for i, q := range list {
		if i > 0 {
			name = ""
		}
		line := []span{at(q.Source, q.Line)}
		if q.Says != "" {
			line = append(line, after(2, say(normal, q.Says)))
		}
		left := len(list) - 1 - i
		room -= b.row(name, min(max(room-2*left-1, 1), 2), line...)
		if text := said(q.Text, b.measure-briefLabel-2, b.ellipsis()); text != "" && room > left {
			b.line(say(normal, strings.Repeat(" ", briefLabel)), say(faint, "│ "), say(normal, text))
			room--
		}
	}
}

// evidence is what proves the finding that a group is headed by, best first.
func evidence(g *raftdiag.Group, e *raftdiag.Episode, v *raftdiag.Violation) []raftdiag.Quote {
	if v != nil {
		return v.Evidence
	}
	var out []raftdiag.Quote
	if e != nil {
		for i, c := range e.Causes {
			if i == 0 || slices.ContainsFunc(c.Nodes, func(n string) bool { return slices.Contains(e.Causes[0].Nodes, n) }) {
				out = append(out, c.Evidence...)
			}
		}
		for _, f := range e.Followers {
			if f.Status != "passed" {
				out = append(out, f.Evidence...)
			}
		}
		for _, f := range e.Hypotheses {
			if f.Verdict == raftdiag.Confirmed {
				out = append(out, f.Evidence...)
			}
		}
		if len(out) == 0 && g.Verdict == raftdiag.Undecided {
			for _, f := range e.Hypotheses {
				out = append(out, f.Evidence...)
			}
		}
	}
	return out
}

// pick takes up to n quotes, of different logs as long as there are any.
func pick(list []raftdiag.Quote, n int) []raftdiag.Quote {
	var out []raftdiag.Quote
	lines, sources := map[raftdiag.Where]bool{}, map[string]bool{}
	for _, fresh := range []bool{true, false} {
		for _, q := range list {
			w := raftdiag.Where{Source: q.Source, Line: q.Line}
			if len(out) == n || lines[w] || fresh && sources[q.Source] {
				continue
			}
			lines[w], sources[q.Source] = true, true
			out = append(out, q)
		}
	}
	return out
}

// others counts what else was found in the group.
func (b *briefing) others(g *raftdiag.Group, e *raftdiag.Episode) {
	more, going := 0, 0
	for i := range g.Episodes {
		if o := &g.Episodes[i]; o != e && o.Impact != raftdiag.NoImpact {
			more++
			if lasts(o) {
				going++
			}
		}
	}
	if more == 0 {
		return
	}
	text := fmt.Sprintf("%s more %s in these logs", count(more), plural(more, "incident", "incidents"))
	if going > 0 && !lasts(e) {
		text += fmt.Sprintf(", %s still going on", count(going))
	}
	b.row("also", 1, say(normal, text))
}

// more says how to see and share the rest.
func (b *briefing) more(g *raftdiag.Group, e *raftdiag.Episode, v *raftdiag.Violation) {
	name, text := "", ""
	switch {
	case v != nil:
		name, text = v.Name, v.Name
	case e != nil:
		text = episodeTitle(e)
		if len(e.Causes) > 0 {
			name = e.Causes[0].Name
			if e.FailurePoint == nil {
				text = name
			}
		} else if e.FailurePoint != nil {
			name = *e.FailurePoint
		}
	}
	if name != "" {
		b.row("finding", 2, say(normal, text), after(3, together(normal, "raftdiag explain "+name)))
	}
	b.commands()
}

func (b *briefing) commands() {
	if b.o.Command != "" {
		b.row("more", 1, together(normal, b.o.Command+" --full …"), after(3, together(normal, "to share: --redact -o html=incident.html")))
	}
}

// healthy is the answer where nothing was found. It says what was looked at, so
// that nobody takes a short log for a healthy cluster.
func (b *briefing) healthy(groups []*raftdiag.Group) {
	g := groups[0]
	for _, o := range groups { // the one that the logs say least about
		if !SeesCommits(o) {
			g = o
			break
		}
	}
	word := noFault
	if SeesCommits(g) {
		word = ""
	}
	b.title(raftdiag.Healthy, word, groupHeadline(g))
	b.row("looked at", 2, say(normal, b.extent(groups)))
	if len(groups) == 1 {
		if l := leaders(g); l != "" {
			b.row("leaders", 1, say(normal, strings.TrimPrefix(strings.TrimPrefix(l, "leaders: "), "leader: ")))
		}
	}
	if lacks := unshown(g); len(lacks) > 0 {
		b.row("not shown", 2, say(normal, strings.Join(lacks, "; ")))
		b.row("next", 3, say(normal, ifWritesFail(g)))
		if q := g.ToDecide; q != nil && q.Run != "" {
			b.command(q.Run)
		}
	} else {
		b.row("next", 1, say(normal, "No action needed."))
	}
	b.harmless()
	b.noted()
	b.commands()
}

// noFault is the verdict in place of HEALTHY where the logs do not show commits:
// they cannot prove that writes succeed.
const noFault = "NO FAULT FOUND"

// extent says how much was read: logs, lines and the time that they cover.
func (b *briefing) extent(groups []*raftdiag.Group) string {
	var lines int64
	var logs int
	first := time.Time{}
	for _, in := range b.r.Inputs {
		if in.Events == 0 {
			continue
		}
		lines += in.Lines
		logs++
		if t := instant(in.First); !t.IsZero() && (first.IsZero() || t.Before(first)) {
			first = t
		}
	}
	text := fmt.Sprintf("%s %s, %s %s", count(logs), plural(logs, "log", "logs"), count(lines), plural(int(lines), "line", "lines"))
	if n := sum(groups); n > 1 {
		text = count(n) + " groups in " + text
	}
	if !first.IsZero() && !b.end.Before(first) {
		text += ", " + lasting(b.end.Sub(first)) + " up to " + moment(b.end)
	}
	return text
}

// unshown is what a group's logs do not carry.
func unshown(g *raftdiag.Group) []string {
	var unheard, out []string
	for _, n := range g.Nodes {
		if !n.Logged {
			unheard = append(unheard, n.Node)
		}
	}
	if len(unheard) > 0 {
		out = append(out, plural(len(unheard), "the log of ", "the logs of ")+nodes(unheard[:min(len(unheard), 5)]))
	}
	switch {
	case len(g.Ledgers.Pairs) > 0:
	case SeesCommits(g):
		out = append(out, "Raft messages (not recorded at this log level)")
	default:
		out = append(out, "Raft messages and commits (not recorded at this log level)")
	}
	return out
}

// unread is the answer where no line of Raft was found.
func (b *briefing) unread() {
	b.flow([]span{say(badStrong, "NOTHING READ"), say(normal, "   ")}, b.measure, 2, say(strong, "these inputs have no line about Raft that is understood"))
	for i, in := range b.r.Inputs {
		if i == 4 && len(b.r.Inputs) > 5 {
			b.row("", 1, sayf(normal, "and %s more", count(len(b.r.Inputs)-i)))
			break
		}
		name := ""
		if i == 0 {
			name = "inputs"
		}
		why := count(in.Lines) + plural(int(in.Lines), " line", " lines")
		if in.Error != nil {
			why = *in.Error
		}
		b.row(name, 2, say(normal, why))
	}
	b.row("do", 2, say(normal, "Give the logs of the cluster's nodes, at level info or more detailed."))
	b.row("own", 2, say(normal, "For a program of your own:"), together(normal, "raftdiag formats learn FILE"), say(normal, "drafts a description of its log."))
	b.row("more", 2, together(normal, "raftdiag explain"), say(normal, "(the formats)"), after(3, together(normal, "raftdiag explain logging")), after(3, together(normal, "raftdiag formats FILE")))
}

// harmless names the most alarming lines that are not the cause, where there is
// room for it.
func (b *briefing) harmless() {
	if len(b.r.Harmless) == 0 || b.lines()+3 > briefLines {
		return
	}
	h := b.r.Harmless[0]
	b.row("ignore", 1, sayf(normal, "%q (%s %s): %s", h.Kind, count(h.Times), plural(int(h.Times), "time", "times"), h.Why))
}

// brokenRule names the rule of the Raft paper to the authors of a program, where there is room for it.
func (b *briefing) brokenRule(e *raftdiag.Episode, v *raftdiag.Violation) {
	rule := ""
	if v != nil {
		rule = v.Rule
	} else if e != nil && len(e.Causes) > 0 {
		rule = e.Causes[0].Rule
	}
	if rule != "" && b.r.System == raftdiag.UnknownSystem && b.lines()+6 <= briefLines {
		b.row("rule", 3, say(normal, rule))
	}
}

// noted writes the first note on the inputs, where there is room for it.
func (b *briefing) noted() {
	n, room := len(b.r.Notes), briefLines-2-b.lines()
	if n == 0 || room < 1 {
		return
	}
	more := ""
	if n > 1 {
		more = fmt.Sprintf("(%s more: --full)", count(n-1))
	}
	b.row("note", room, say(normal, b.r.Notes[0]), say(normal, more))
}

// said is the part of a log line that tells most, on one line: the message and
// the error of a line in JSON, else what follows the time and the level.
func said(text string, width int, ellipsis string) string {
	text = strings.TrimSpace(Safe(text))
	open := strings.IndexByte(text, '{')
	if open < 0 || len(text) > mostBrief {
		return cut(unstamped(text), width, ellipsis)
	}
	fields, _ := objectFields(text[open:])
	if len(fields) < 2 {
		return cut(unstamped(text), width, ellipsis)
	}
	slices.SortStableFunc(fields, func(a, b field) int { return cmp.Compare(a.weight(), b.weight()) })
	if fields[0].weight() > 1 { // it has no words, as the output of a status command
		return cut(unstamped(text), width, ellipsis)
	}
	const telling = 12 // a shorter message says less than the other fields
	out := ""
	for _, f := range fields {
		_, value, _ := strings.Cut(f.text, ":")
		value = strings.TrimSpace(value)
		if plain := ""; json.Unmarshal([]byte(value), &plain) == nil {
			value = Safe(plain)
		}
		switch w := f.weight(); {
		case out == "":
			out = value
		case w <= 1:
			out += ": " + value
		case w == 3 && len(out) < telling || w == 3 && strings.Contains(out, "="):
			out += " " + f.key + "=" + value
		}
	}
	return cut(out, width, ellipsis)
}

// writerHead is the head that syslog and journald put before a program's line.
var writerHead = regexp.MustCompile(`^[^\[\]{}"]{0,80} [\w./@-]+\[[0-9]+\]: `)

// unstamped is a log line without the times and levels at its beginning, and without
// the head of syslog.
func unstamped(text string) string {
	rest := text
	if at := writerHead.FindStringIndex(text); at != nil {
		rest = text[at[1]:]
	}
	for {
		word, after, ok := strings.Cut(rest, " ")
		bare := strings.Trim(word, "[]()|:")
		stamp := strings.Trim(bare, "0123456789-/:.,+TZ") == ""
		level := slices.Contains([]string{"DEBUG", "DBG", "INFO", "INF", "WARN", "WARNING", "WRN", "ERROR", "ERR", "FATAL", "FTL", "TRACE", "TRC"}, strings.ToUpper(bare))
		if !ok || !stamp && !level {
			break
		}
		rest = strings.TrimLeft(after, " ")
	}
	if len(rest) < 8 {
		return text
	}
	return rest
}

// newest is the latest time of the inputs.
func newest(inputs []raftdiag.Input) time.Time {
	var last time.Time
	for _, in := range inputs {
		if t := instant(in.Last); t.After(last) {
			last = t
		}
	}
	return last
}

// instant reads a time of a report; zero if there is none.
func instant(t *string) time.Time {
	if t == nil {
		return time.Time{}
	}
	at, err := time.Parse(time.RFC3339Nano, *t)
	if err != nil {
		return time.Time{}
	}
	return at
}

// moment is a time to the second. Logs without a date are read as of the year
// 2000 or before.
func moment(t time.Time) string {
	layout := time.DateTime
	if t.Year() <= 2000 {
		layout = time.TimeOnly
	}
	if _, offset := t.Zone(); offset == 0 {
		return t.Format(layout) + " UTC"
	}
	return t.Format(layout + " -07:00")
}

// lasting is a duration as people say it: 240 ms, 3.2 s, 4 min, 2 h 5 min.
func lasting(d time.Duration) string {
	switch {
	case d < time.Second:
		return fmt.Sprintf("%d ms", d.Milliseconds())
	case d < 10*time.Second:
		return strings.TrimSuffix(fmt.Sprintf("%.1f", d.Seconds()), ".0") + " s"
	case d < 2*time.Minute:
		return fmt.Sprintf("%.0f s", d.Seconds())
	case d < 2*time.Hour:
		return fmt.Sprintf("%d min", int(d.Minutes()))
	case d < 48*time.Hour:
		return fmt.Sprintf("%d h %d min", int(d.Hours()), int(d.Minutes())%60)
	}
	return fmt.Sprintf("%d days", int(d.Hours())/24)
}

// lines counts the lines that the page has.
func (b *briefing) lines() int { return strings.Count(b.b.String(), "\n") }
