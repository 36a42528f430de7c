package picture

import (
	"cmp"
	"iter"
	"slices"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/input/journal"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report"
	"github.com/raftdiag/raftdiag/report/chart"
	"github.com/raftdiag/raftdiag/report/redact"
	"github.com/raftdiag/raftdiag/report/screen"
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
	Sequence func(*chart.Subject) *chart.Diagram // draws a write, or the answer's for nil
	Text     func(model.Position) string         // rereads a line
	Mask     func(line string) string            // gives a line its [model.Quote.Masked]
	Writer   func(model.Position) model.NodeID   // attributes a line of a log that several nodes share
	Writes   []TimedWrite                        // for the plot of latencies

	Events     []model.Event // the lines that the page quotes and searches; see [MostLines]
	LeftEvents int           // those that Events leaves out

	// These are set for a run of raftdiag stress.
	Faults      []model.Saying
	Operations  []journal.Operation
	ReadJournal func(isWanted map[int64]bool) map[int64]string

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
	sources map[string]int      // the index of each in Model.Sources
	dir     string              // that they share
	wanted  []model.Event       // the lines that marks refer to, in addition to Events
}

// Build makes the model of one group. It has no credentials, unless the report shows payloads.
func Build(in Input) *Model {
	if in.Report.ShowsPayloads {
		return buildWhole(in)
	}
	return redact.HideCredentials(buildWhole(in))
}

func buildWhole(in Input) *Model {
	b := &builder{Input: in, lane: map[string]int{}, sources: map[string]int{}, dir: screen.SharedDir(in.Report.Inputs)}
	b.m = &Model{Version: 1, Clock: -1, Culprits: []int{}, Episodes: []Episode{}, History: []HistoryRow{}, Proof: []Proof{},
		Troubles: []Trouble{}, Entries: []Entry{}, Groups: []GroupRow{}, Nodes: []Node{}, Notes: in.Report.Notes}
	b.head()
	if v := in.Report.Verdict; v != nil {
		b.m.Verdict = string(*v)
	}

	for _, g := range in.Report.Groups {
		b.m.Groups = append(b.m.Groups, GroupRow{g.Group, string(g.Verdict), g.Summary, g.Alike})
	}

	if b.Group == nil {
		b.m.Summary = answer.Capitalize(in.Report.Summary, b.names)
		return b.m
	}

	b.m.Group = b.Group.Group
	if r := b.Group.Replay; r != nil && r.Scene != nil && len(r.Deviations) > 0 {
		b.m.Deviation = &brokenStep{r.Deviations[0].Node, r.Deviations[0].Summary, new(*r.Scene)}
		b.quoteScene(b.m.Deviation.Scene)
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
	b.lines()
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

	b.Group, b.answer = g, a
	if a == nil {
		b.nothingRead()
		return
	}

	if b.IsOnlyLanes {
		return
	}

	b.m.Screen = screen.New(b.Report, a, b.withShownCommands(g), screen.Options{})
	b.m.Screen.Procedures = report.AllProcedures(b.m.Screen, b.Report, a, g)
	b.m.Label, b.m.Headline = string(b.m.Screen.Label), b.m.Screen.Headline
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
		from, to := b.findPeriod(i)
		start, ok := parse(from)
		if !ok {
			continue
		}

		x := Episode{From: b.at(start), To: b.m.End, Open: true, IsMain: b.main == &b.Group.Episodes[i], Impact: string(e.Impact), Says: e.Summary}
		if end, ok := parse(to); ok {
			x.To, x.Open = b.at(end), false
		}
		if e.FailurePoint != nil {
			x.Point = *e.FailurePoint
		}
		b.m.Episodes = append(b.m.Episodes, x)
	}
}

// findPeriod returns the start and the end of the episode with an index. That of the answer has the times which its headline states.
func (b *builder) findPeriod(i int) (from, to *string) {
	e, a := &b.Group.Episodes[i], b.answer
	if a == nil || a.Since == nil || e.Start == nil || a.IsNoStall() || e != answer.FindIncident(a, b.Group) {
		return e.Start, e.End
	}

	first, last := answer.PeriodOf(a, b.Group)
	switch {
	case !last.IsZero():
		return new(first.Format(time.RFC3339Nano)), new(last.Format(time.RFC3339Nano))
	case e.End != nil && phrase.ParseTime(e.End).Before(first): // the answer dates something that followed
		return e.Start, e.End
	}
	return a.Since, e.End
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
	hasLane := func(p model.Place) bool { return !p.Leader && b.laneOf(p.Node) >= 0 }
	if e == nil || e.Leader == nil || b.laneOf(*e.Leader) < 0 || !slices.ContainsFunc(e.Followers, hasLane) {
		return nil
	}
	return &Stuck{Index: *cmp.Or(e.Index, new(uint64(0))), Leader: b.laneOf(*e.Leader), Gate: *cmp.Or(e.Gate, new(""))}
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
	if b.main != nil {
		m.Summary, m.Remedy = answer.Capitalize(b.main.Summary, b.names), b.main.Remedy
	}
}

// quote positions a line of evidence on the lanes.
func (b *builder) quote(q model.Quote) Proof {
	p := Proof{Node: b.laneOf(q.Node), Says: q.Says, Text: screen.ShownText(q), Place: b.placeOf(q.Position())}
	if p.Node < 0 && b.Writer != nil {
		p.Node = b.laneOf(b.Writer(q.Position()).String())
	}
	if t, ok := parse(&q.Time); ok {
		p.At = new(b.at(t))
	}
	return p
}
