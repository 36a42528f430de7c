package picture

import (
	"iter"
	"path"
	"slices"
	"strconv"
	"strings"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report"
	"github.com/raftdiag/raftdiag/report/redact"
	"github.com/raftdiag/raftdiag/report/screen"
	"github.com/raftdiag/raftdiag/report/sequence"
)

// An Input holds the data that a model is built from.
type Input struct {
	Report    *model.Report
	Group     *model.Group                                    // the one to draw; nil means the worst of the report
	LoggedAs  *string                                         // its name in the events, if the report has renamed it
	Recorder  *Recorder                                       // of the run that read the inputs
	Node      func(source, writer, group string) model.NodeID // attributes lines that name no node; may be nil
	Messages  iter.Seq[model.Passage]                         // those of the group; nil where the logs have none
	Proposals iter.Seq[model.ProposalPath]                    // all entries of the group; nil as above
	Sayings   []model.Saying                                  // the chronology of everything other than messages

	LeftMessages int // those that Messages leaves out; see [MostMessages]

	IsOnlyLanes bool // the model is for [Model.Lanes], and needs no screen, proof or diagram

	// These need the logs, and may be nil.
	Sequence func(*sequence.Subject) *sequence.Diagram // draws a write, or the answer's for nil
	Text     func(model.Position) string               // rereads a line
	Mask     func(line string) string                  // gives a line its [model.Quote.Masked]
	Writer   func(model.Position) model.NodeID         // attributes a line of a log that several nodes share
	Writes   []TimedWrite                              // for the plot of latencies

	// Scenes draws the findings of an answer. hasWrite says that the page has its stuck write. It may be nil.
	Scenes func(a *model.Answer, hasWrite bool) []model.Scene
}

// A builder holds what the parts of the model share.
type builder struct {
	Input
	m      *Model
	answer *model.Answer  // nil if nothing was read
	main   *model.Episode // the episode that the page is about
	names  []string       // of the lanes
	lane   map[string]int // by each alias of a node
	start  model.Stamp

	writers map[string][]string // the nodes that write into each source
}

// Build makes the model of one group. It has no credentials, unless the report shows payloads.
func Build(in Input) *Model {
	if in.Report.ShowsPayloads {
		return buildWhole(in)
	}
	return redact.HideCredentials(buildWhole(in))
}

func buildWhole(in Input) *Model {
	b := &builder{Input: in, lane: map[string]int{}, m: &Model{Version: 1, Clock: -1, Culprits: []int{}, Episodes: []Episode{}, History: []HistoryRow{}, Proof: []Proof{},
		Troubles: []Trouble{}, Entries: []Entry{}, Stages: []Stage{}, Hypotheses: []Finding{}, Harmless: []Harmless{}, Remedies: []Remedy{}, Groups: []GroupRow{}, Nodes: []Node{}, Notes: in.Report.Notes}}
	b.head()
	if v := in.Report.Verdict; v != nil {
		b.m.Verdict = string(*v)
	}

	for _, g := range in.Report.Groups {
		if !b.m.Unproven && b.m.Verdict == string(model.Healthy) {
			b.m.Unproven = len(g.Nodes) > 0 && !answer.SeesCommits(&g)
		}
		b.m.Groups = append(b.m.Groups, GroupRow{g.Group, string(g.Verdict), g.Summary, g.Alike})
	}

	if b.Group == nil {
		b.m.Summary = answer.Capitalize(in.Report.Summary, b.names)
		return b.m
	}

	b.m.Group = b.Group.Group
	if r := b.Group.Replay; r != nil && r.Scene != nil && len(r.Deviations) > 0 {
		b.m.Deviation = &brokenStep{r.Deviations[0].Node, r.Deviations[0].Summary, r.Scene}
	}

	b.main = answer.ShownEpisode(b.answer, b.Group)
	if b.answer != nil && len(b.Group.History) > 0 { // for servers' logs, the page lists past incidents, and draws only that of the answer
		b.main = answer.FindIncident(b.answer, b.Group)
	}

	b.order()
	b.nodes()
	b.clocks()
	b.episodes()
	if in.IsOnlyLanes {
		b.loggedErrors()
		return b.m
	}

	b.history()
	b.staged()
	if !b.answer.IsNoStall() {
		b.m.Stuck = b.stuck(b.main)
	}
	b.m.Proof = b.proof(b.answer, b.m.Screen)
	b.m.Culprits = b.culprits(b.main)
	b.incidents()
	b.messages()
	b.entries()
	b.loggedErrors()
	b.texts()
	b.latency()
	return b.m
}

// head chooses the group to draw, and fills in its answer.
func (b *builder) head() {
	a, g := answer.OfReport(b.Report)
	if b.Group != nil && b.Group != g {
		a, g = answer.NewSource(b.Report).OfGroup(b.Group), b.Group
	}
	if g == nil {
		g = answer.MainGroup(b.Report)
	}

	b.Group, b.answer, b.m.Rows = g, a, []Row{}
	if a == nil {
		b.nothingRead()
		return
	}

	if b.IsOnlyLanes {
		return
	}

	b.m.Screen = screen.New(b.Report, a, b.withShownCommands(g), screen.Options{})
	b.m.Label = string(b.m.Screen.Label)
	b.m.State, b.m.Headline, b.m.Rows = string(a.State), b.m.Screen.Headline, listRows(b.m.Screen)
	if a.Unsafe {
		b.m.State = "unsafe"
	}
	if a.Cause != nil {
		b.m.Cause = *a.Cause
	}
}

// withShownCommands returns g with the commands that the page may offer. In the model they are mere texts, so masking it cannot
// replace them. g may be nil.
func (b *builder) withShownCommands(g *model.Group) *model.Group {
	if g == nil || b.Report.ShowsPayloads {
		return g
	}

	shown := *g
	shown.TestRun, shown.Stress = redact.HideCredentials(g.TestRun), redact.HideCredentials(g.Stress)
	return &shown
}

// nothingRead fills in the screen of inputs without Raft events.
func (b *builder) nothingRead() {
	var text strings.Builder
	_ = report.Plain(&text, b.Report) // writing to a builder does not fail

	_, rest, _ := strings.Cut(text.String(), "\n")
	b.m.Label, b.m.Headline = report.NothingRead(b.Report)
	b.m.Unread = strings.Split(strings.Trim(rest, "\n"), "\n")
}

// listRows returns the sentences and the procedures of a screen as labelled rows.
func listRows(s *screen.Screen) []Row {
	rows := []Row{}
	for _, line := range s.Lines {
		rows = append(rows, Row{Text: line, Run: []string{}})
	}
	if s.Rerun != "" {
		rows = append(rows, Row{Label: "Rerun", Text: "Run the failed test again.", Run: []string{s.Rerun}})
	}

	for _, n := range slices.Concat(s.Notes, s.Details) {
		rows = append(rows, Row{Label: string(n.Kind), Text: n.Text, Run: []string{}})
	}

	for _, p := range s.Procedures {
		label := "Procedure " + strconv.Itoa(p.Number)
		rows = append(rows, Row{label, strings.TrimSpace(p.Pointer().Text + " " + p.Caution()), p.Run, true, p.IsDestructive})
		for _, step := range p.Steps {
			rows = append(rows, Row{label, step.Text, step.Run, true, p.IsDestructive})
		}
	}
	return rows
}

// order puts the incident's leader in the middle lane, so that its messages cross no other lane.
func (b *builder) order() {
	alias := Names(b.Group)
	b.writers = map[string][]string{}
	for _, n := range b.Group.Nodes {
		b.names = append(b.names, n.Node)
		for _, source := range slices.Compact(slices.Sorted(slices.Values(n.Sources))) {
			b.writers[source] = append(b.writers[source], n.Node)
		}
	}

	if leader := b.leader(); leader != "" && b.Messages != nil {
		if i := slices.Index(b.names, leader); i >= 0 {
			b.names = slices.Insert(slices.Delete(b.names, i, i+1), len(b.names)/2, leader)
		}
	}

	aliasesOf := map[string][]string{}
	for w, node := range alias {
		aliasesOf[node] = append(aliasesOf[node], w)
	}

	for i, n := range b.names {
		for _, w := range aliasesOf[n] {
			b.lane[w], b.lane[model.HashName(w).String()] = i, i
		}
	}
}

// leader is the node that led during the incident, else the last one that led.
func (b *builder) leader() string {
	if b.main != nil && b.main.Leader != nil && slices.Contains(b.names, *b.main.Leader) {
		return *b.main.Leader
	}
	last := ""
	for _, t := range b.Group.Ledgers.Leadership {
		if t.Leader != nil && slices.Contains(b.names, *t.Leader) {
			last = *t.Leader
		}
	}
	return last
}

// laneOf returns the lane of the node with the given alias, or -1.
func (b *builder) laneOf(word string) int {
	if i, ok := b.lane[word]; ok {
		return i
	}
	return -1
}

// writer returns the lane of the node that wrote t, or -1.
func (b *builder) writer(t *track) int {
	if t.node != 0 {
		return b.laneOf(t.node.String())
	}
	if i := b.laneOf(t.writer); i >= 0 && t.writer != "" {
		return i
	}

	if b.Node != nil {
		if n := b.Node(t.source, t.writer, t.group); n != 0 {
			if i := b.laneOf(n.String()); i >= 0 {
				return i
			}
		}
	}

	found := -1
	for _, node := range b.writers[t.source] {
		if found >= 0 {
			return -1 // several nodes write into it
		}
		found = b.laneOf(node)
	}
	return found
}

// at converts a timestamp to the time of the model, in microseconds after its start.
func (b *builder) at(t model.Stamp) int64 { return int64(t-b.start) / 1000 }

func (b *builder) episodes() {
	for i, e := range b.Group.Episodes {
		start, ok := parse(e.Start)
		if !ok {
			continue
		}
		x := Episode{From: b.at(start), To: b.m.End, Open: true, IsMain: b.main == &b.Group.Episodes[i], Impact: string(e.Impact), Says: e.Summary}
		if end, ok := parse(e.End); ok {
			x.To, x.Open = b.at(end), false
		}
		if e.FailurePoint != nil {
			x.Point = *e.FailurePoint
		}
		b.m.Episodes = append(b.m.Episodes, x)
	}
}

func (b *builder) history() {
	for _, row := range b.Group.History {
		if last, ok := parse(row.Last); ok {
			b.m.History = append(b.m.History, HistoryRow{answer.NameHistoryRow(&row), row.Says, row.IsRoutine, row.Count, b.at(last), row.Days, answer.CountByNode(&row, 5)})
		}
	}
}

// stuck follows the entry of an episode that did not commit, or was late. Both may be nil.
func (b *builder) stuck(e *model.Episode) *Stuck {
	if e == nil || e.Leader == nil || len(e.Followers) == 0 {
		return nil
	}

	s := &Stuck{Leader: b.laneOf(*e.Leader), Followers: []Follower{}}
	if e.Index != nil {
		s.Index = *e.Index
	}
	if e.Gate != nil {
		s.Gate = *e.Gate
	}

	for _, f := range e.Followers {
		if i := b.laneOf(f.Node); i >= 0 && !f.Leader {
			s.Followers = append(s.Followers, Follower{i, f.Gate, f.Status, append([]string{}, f.Passed...), f.Summary})
		}
	}

	if s.Leader < 0 || len(s.Followers) == 0 {
		return nil
	}
	return s
}

// proof places the evidence of an answer's screen on the lanes. Both may be nil.
func (b *builder) proof(a *model.Answer, s *screen.Screen) []Proof {
	list := []Proof{}
	if a == nil {
		return list
	}

	quotes := slices.Clone(a.Proof)
	if e := a.UnknownError; e != nil {
		quotes = append(quotes, e.Last)
	}

	for _, x := range s.Evidence {
		q := model.Quote{Source: x.Source, Line: x.Line, Text: x.Text, Says: x.Note, ShowsPayload: true} // as the screen has it
		if i := slices.IndexFunc(quotes, func(q model.Quote) bool { return q.Source == x.Source && q.Line == x.Line }); i >= 0 {
			q = quotes[i]
		}
		list = append(list, b.quote(q))
	}
	return list
}

// culprits returns the lanes of the first cause of an episode, which may be nil.
func (b *builder) culprits(e *model.Episode) []int {
	lanes := []int{}
	if e == nil || len(e.Causes) == 0 {
		return lanes
	}

	for _, n := range e.Causes[0].Nodes {
		if i := b.laneOf(n); i >= 0 {
			lanes = append(lanes, i)
		}
	}
	return lanes
}

// texts fills in the prose parts of the model.
func (b *builder) texts() {
	m := b.m
	m.Summary = answer.Capitalize(b.Group.Summary, b.names)
	m.Command = b.commandFor(m.Stuck)
	for _, h := range b.Report.Harmless {
		m.Harmless = append(m.Harmless, Harmless{h.Kind, h.Times, h.Why, path.Base(h.First.Source) + ":" + number(uint64(h.First.Line))})
	}

	for _, h := range b.Group.Hypotheses {
		m.Hypotheses = append(m.Hypotheses, Finding{h.Name, string(h.Verdict), h.Summary})
	}

	if b.main == nil {
		return
	}

	m.Summary, m.Remedy = answer.Capitalize(b.main.Summary, b.names), b.main.Remedy
	q := b.main.ToDecide
	asks := q != nil && q.Run != ""
	if q != nil {
		m.Decide = &Question{Says: q.Logs}
	}
	if asks {
		m.Decide = &Question{"Run this on " + q.On + ". It takes " + q.Takes + " and shows " + q.Shows + ".", q.Run}
	}

	for _, r := range b.main.Remedies {
		if asks && r.Cause == "" {
			continue // the same question in short
		}
		x := Remedy{Title: r.Title, Destroys: r.Destroys, NotWhen: r.NotWhen, Keep: r.Keep, Source: r.Source, Steps: []RemedyStep{}}
		for _, s := range r.Steps {
			x.Steps = append(x.Steps, RemedyStep{s.Run, s.Does, s.Destroys})
		}
		m.Remedies = append(m.Remedies, x)
	}

	if len(b.main.Hypotheses) > 0 {
		m.Hypotheses = m.Hypotheses[:0]
		for _, h := range b.main.Hypotheses {
			verdict := string(h.Verdict)
			if answer.IsConsequence(b.main, &h) {
				verdict = "consequence"
			}
			m.Hypotheses = append(m.Hypotheses, Finding{h.Name, verdict, h.Summary})
		}
	}
}

// quote positions a line of evidence on the lanes.
func (b *builder) quote(q model.Quote) Proof {
	p := Proof{Node: b.laneOf(q.Node), Says: q.Says, Text: screen.ShownText(q), Place: path.Base(q.Source) + ":" + number(uint64(q.Line))}
	if p.Node < 0 && b.Writer != nil {
		p.Node = b.laneOf(b.Writer(q.Position()).String())
	}
	if t, ok := parse(&q.Time); ok {
		p.At = new(b.at(t))
	}
	return p
}
