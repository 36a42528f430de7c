package report

import (
	"cmp"
	"fmt"
	"io"
	"iter"
	"maps"
	"slices"
	"strings"

	"github.com/charmbracelet/lipgloss"

	"github.com/raftdiag/raftdiag/internal/base/privacy/payload"
	"github.com/raftdiag/raftdiag/internal/base/privacy/secrets"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/base/text/termtext"
	"github.com/raftdiag/raftdiag/model"
)

// A Topic is a category of events. Topics form a bit set: a lost append is both a replication event and an error.
type Topic uint8

// The topics.
const (
	electionTopic Topic = 1 << iota
	Replication
	Commits
	errorTopic
	Nodes
)

// A topicStyle is the name and appearance of a topic.
type topicStyle struct {
	topic Topic
	name  string
	glyph string
	tone  tone
}

// topics is in order of precedence: an event is drawn in the style of its first topic.
var topics = []topicStyle{
	{errorTopic, "errors", "✗", bad},
	{electionTopic, "elections", "●", warn},
	{Commits, "commits", "=", good},
	{Replication, "replication", "·", place},
	{Nodes, "nodes", "+", strong},
}

// TopicNames lists the names that TopicByName knows.
func TopicNames() []string {
	return []string{"elections", "replication", "commits", "errors", "nodes"}
}

// TopicByName finds a topic by its name.
func TopicByName(name string) (Topic, bool) {
	if name == "trouble" { // the former name of errors
		return errorTopic, true
	}
	for _, t := range topics {
		if t.name == name {
			return t.topic, true
		}
	}
	return 0, false
}

// Columns shows the events of one group with a column for each node. Events are added lane by lane, in log order, and only
// their rendered text is kept.
type Columns struct {
	Group        string
	Topics       Topic       // only events about one of these; 0 means all
	Since, Until model.Stamp // only events in this range; NoStamp means unbounded

	nodes   []*columnNode
	cells   []cell
	sources map[string]int // by name, in the order of their first events
	writers map[int]int    // by source, the node whose lane is in it; -1 for several
	rows    []progressRow
}

// A columnNode is a column and the latest logged state of its node.
type columnNode struct {
	id     model.NodeID // 0 for a node that is known by a name only
	name   string
	last   model.Stamp    // the latest timestamp, used to preserve log order
	recent map[string]int // index into cells, by text
	shown  int            // how many cells the node has

	role             model.Role
	term             model.Term
	lead             model.NodeID
	vote             model.NodeID
	commit, applied  model.Index
	sends            bool // its log prints the messages that Raft generates
	progress, before map[model.NodeID]progressCell
	touched          map[model.NodeID]bool // since the progress row began
	at               cell                  // the position of that row
}

// A cell is one event, or several with the same text.
type cell struct {
	order        model.Stamp // sort key: the time, clamped so that it never decreases within a log
	source, line int
	node         int
	time, until  model.Stamp
	topics       Topic
	text         string
	times        int
	index        int // among the node's cells, from 0
}

// mergeWindow is how many of a node's cells may separate a repeated event from the cell that it is merged into.
const mergeWindow = 8

// Add appends the events of a node's lane. fate returns the outcome of the message logged at a position, or "" if it was
// delivered or its outcome is unknown.
func (c *Columns) Add(id model.NodeID, events iter.Seq[model.Event], fate func(model.Position) model.Fate) {
	k := slices.IndexFunc(c.nodes, func(n *columnNode) bool { return n.id == id })
	if k < 0 {
		name := id.String()
		if id == 0 {
			name = "unnamed node"
		}
		k = c.addColumn(id, name)
	}

	n := c.nodes[k]
	*n = columnNode{id: id, name: n.name, last: n.last, shown: n.shown, recent: map[string]int{}}
	for e := range events {
		at := c.newCell(k, &e)
		for _, s := range n.describeEvent(&e, fate) {
			c.addCell(n, at, s)
		}
		c.addProgress(n, at, &e)
	}
	c.closeRow(n)
}

// Say adds the events that are not messages. If a log already has a column, its events go there.
func (c *Columns) Say(list []model.Saying) {
	for i := range list {
		s := &list[i]
		k, read := c.writers[c.sourceIndex(s.Event)]
		hasLane := read
		if id := s.Event.Node; id != 0 {
			hasLane = slices.ContainsFunc(c.nodes, func(n *columnNode) bool { return n.id == id })
		}
		if s.Event.Symptom == nil && hasLane {
			continue // Add has already handled it
		}
		if !read || k < 0 {
			k = slices.IndexFunc(c.nodes, func(n *columnNode) bool { return n.name == s.Node })
		}

		if k < 0 {
			k = c.addColumn(0, s.Node)
		}

		c.nodes[k].name = s.Node // prefer the name to the numeric ID
		at := c.newCell(k, s.Event)
		at.times, at.until = max(s.Times, 1), max(s.Until, s.Event.Time)
		text := s.Says
		if s.Longest > 0 {
			text += ", " + formatDuration(s.Longest)
		}
		c.addCell(c.nodes[k], at, statement{topics: sayingTopics(s), text: text})
	}
}

func (c *Columns) addColumn(id model.NodeID, name string) int {
	c.nodes = append(c.nodes, &columnNode{id: id, name: name, recent: map[string]int{}})
	return len(c.nodes) - 1
}

// sourceIndex returns the index of the input that e was read from.
func (c *Columns) sourceIndex(e *model.Event) int {
	if c.sources == nil {
		c.sources, c.writers = map[string]int{}, map[int]int{}
	}
	k, ok := c.sources[e.Pos.Source]
	if !ok {
		k = len(c.sources)
		c.sources[e.Pos.Source] = k
	}
	return k
}

// newCell returns a cell with the sort position of a node's event.
func (c *Columns) newCell(node int, e *model.Event) cell {
	source := c.sourceIndex(e)
	order := e.Time
	if e.Symptom == nil { // symptoms are added after the lanes
		n := c.nodes[node]
		order = max(e.Time, n.last)
		n.last = order
		if k, ok := c.writers[source]; !ok {
			c.writers[source] = node
		} else if k != node {
			c.writers[source] = -1
		}
	}
	return cell{order: order, source: source, line: int(e.Pos.Line), node: node, time: e.Time, until: e.Time, times: 1}
}

// isInRange reports whether a time span is in the requested range.
func (c *Columns) isInRange(from, to model.Stamp) bool {
	endsBefore := c.Since != model.NoStamp && to < c.Since
	startsAfter := c.Until != model.NoStamp && from > c.Until
	return !endsBefore && !startsAfter
}

// addCell adds a cell, or merges it into an earlier one with the same text.
func (c *Columns) addCell(n *columnNode, at cell, s statement) {
	if c.Topics != 0 && s.topics&c.Topics == 0 || !c.isInRange(at.order, max(at.order, at.until)) {
		return
	}

	if i, ok := n.recent[s.text]; ok {
		if x := &c.cells[i]; (s.isPeriodic || n.shown-x.index <= mergeWindow) && !x.pausedBefore(at.time) {
			x.times += at.times
			x.until = max(x.until, at.until)
			return
		}
	}

	if s.isRoleChange {
		clear(n.recent) // never merge events across a role change
	}

	at.topics, at.text, at.index = s.topics, s.text, n.shown
	n.shown++
	n.recent[s.text] = len(c.cells)
	c.cells = append(c.cells, at)
}

// pausedBefore reports whether a regularly repeated event stopped for a while before t.
func (x *cell) pausedBefore(t model.Stamp) bool {
	if x.times < 3 || t == model.NoStamp || x.time == model.NoStamp {
		return false
	}
	return t-x.until > mergeWindow*max((x.until-x.time)/model.Stamp(x.times-1), 1e6)
}

// compare orders two cells by position.
func (x *cell) compare(y *cell) int {
	return cmp.Or(cmp.Compare(x.order, y.order), cmp.Compare(x.source, y.source), cmp.Compare(x.line, y.line))
}

// Write draws the columns, and below them match and next of each follower over
// time where the logs print them.
func (c *Columns) Write(w io.Writer, o Options) error {
	if !o.ShowCredentials {
		c = c.masked()
	}

	p := newPage(o)
	p.line(styled(strong, groupTitle(c.Group)))
	if len(c.cells) == 0 {
		p.line(styled(warn, "No events."))
	} else if err := c.draw(w, p); err != nil {
		return err
	}

	if len(c.rows) > 0 && (c.Topics == 0 || c.Topics&Replication != 0) {
		c.drawProgress(p)
	}

	_, err := io.WriteString(w, p.b.String())
	return err
}

// masked returns a copy of c without credentials and payloads.
func (c *Columns) masked() *Columns {
	shown := *c
	shown.Group, shown.nodes, shown.cells = secrets.Hide(c.Group), nil, slices.Clone(c.cells)
	for _, n := range c.nodes {
		renamed := *n
		renamed.name = secrets.Hide(n.name)
		shown.nodes = append(shown.nodes, &renamed)
	}
	for i := range shown.cells {
		shown.cells[i].text = secrets.Hide(payload.Mask(shown.cells[i].text))
	}
	return &shown
}

const (
	clockWidth   = 13 // a time and a trailing space
	cellWidth    = 30 // minimum text width; text in narrower columns overlaps the next ones
	headEvery    = 60 // lines between two headings
	maxCellLines = 4
	cellsMargin  = 4 // a bar, a space, a glyph and a space
)

// columnOffsets returns where each column starts, and the width of a cell.
func columnOffsets(width, columns int) (at []int, cell int) {
	room := width - clockWidth
	cell = min(max(room/columns, cellWidth), room)
	for i := range columns {
		x := 0
		if columns > 1 {
			x = i * min(room/columns*(columns-1), room-cell) / (columns - 1)
		}
		at = append(at, clockWidth+x)
	}
	return at, cell
}

func (c *Columns) draw(w io.Writer, p *page) error {
	order := make([]int, len(c.nodes)) // named nodes first, then those with only an ID
	for i := range order {
		order[i] = i
	}
	slices.SortFunc(order, func(a, b int) int {
		x, y := c.nodes[a], c.nodes[b]
		if xn, yn := x.name != x.id.String(), y.name != y.id.String(); xn != yn {
			if xn {
				return -1
			}
			return 1
		}
		return cmp.Or(cmp.Compare(len(x.name), len(y.name)), strings.Compare(x.name, y.name)) // node9 before node10
	})
	column := make([]int, len(order))
	for i, k := range order {
		column[k] = i
	}
	slices.SortStableFunc(c.cells, func(a, b cell) int { return a.compare(&b) })

	var stamps resolutionFinder
	for i := range c.cells {
		stamps.add(&model.Event{Time: c.cells[i].time})
	}
	p.resolution = stamps.resolution()

	var legend []span
	for _, name := range TopicNames() {
		for _, t := range topics {
			if t.name == name && (c.Topics == 0 || c.Topics&t.topic != 0) {
				legend = append(legend, withLeadingSpaces(2, keepTogether(t.tone, t.glyph+" "+t.name)))
			}
		}
	}
	p.wrap([]span{styled(normal, "  ")}, legend...)
	at, width := columnOffsets(p.width, len(order))
	day, clock, rows := "", "", 0
	for i := range c.cells {
		x := &c.cells[i]
		e := &model.Event{Time: x.time}
		if rows%headEvery == 0 {
			p.blank()
			c.writeHeader(p, order, at)
		}

		rows++
		was := day
		p.writeDateChange(e, &day)
		now := p.timeOf(e)
		if now == clock && was == day {
			now = ""
		} else {
			clock = now
		}

		p.writeCell(x, now, at, column[x.node], width, len(at) > 1 && at[1]-at[0] < 6, c.nodes[x.node].name)
		if p.b.Len() >= 1<<16 {
			if _, err := io.WriteString(w, p.b.String()); err != nil {
				return err
			}
			p.b.Reset()
		}
	}
	return nil
}

// writeHeader writes the names of the nodes above their columns.
func (c *Columns) writeHeader(p *page, order, at []int) {
	runs := []span{{text: strings.Repeat(" ", clockWidth)}}
	for i, k := range order {
		end := p.width
		if i+1 < len(at) {
			end = at[i+1]
		}
		name := p.displayText(c.nodes[k].name)
		if name == c.nodes[k].id.String() && lipgloss.Width(name)+6 < end-at[i] {
			name = "node " + name
		}
		if room := end - at[i] - 1; room > 0 {
			runs = appendRun(runs, strong, termtext.Pad(p.truncate(name, room), room+1))
		}
	}
	p.writeRuns(runs)
}

// writeCell writes one event in its column, with bars for the columns that its text leaves free. If the columns are too
// crowded to distinguish, the text is prefixed with the node's name.
func (p *page) writeCell(x *cell, clock string, at []int, column, width int, crowded bool, name string) {
	look := topics[len(topics)-1]
	for _, t := range topics {
		if x.topics&t.topic != 0 {
			look = t
			break
		}
	}

	text := x.text
	if crowded {
		text = name + ": " + text
	}

	spans := []span{styled(look.tone, text)}
	if x.times > 1 {
		often := phrase.Count(x.times) + " times"
		if x.until > x.time {
			often += " until " + formatClock(x.until, p.resolution)
		}
		spans = append(spans, keepTogether(faint, often))
	}

	room := max(width-cellsMargin-1, 8)
	lines := p.breakLines(room, spans)
	if len(lines) > maxCellLines {
		lines = lines[:maxCellLines]
		lines[maxCellLines-1] = p.cutWords(lines[maxCellLines-1], room)
	}

	for i, l := range lines {
		runs := []span{{text: termtext.Pad(clock, clockWidth), tone: faint}}
		clock = ""
		reached := clockWidth
		for k, start := range at {
			if start < reached {
				continue
			}

			runs = appendRun(runs, normal, strings.Repeat(" ", start-reached))
			if k != column {
				if k > 0 && start == at[k-1] {
					continue
				}
				runs = appendRun(runs, faint, p.displayText("│"))
				reached = start + 1
				continue
			}

			glyph := p.displayText(look.glyph)
			if i > 0 {
				glyph = " "
			}

			runs = appendRun(appendRun(runs, faint, p.displayText("│")+" "), look.tone, glyph+" ")
			reached = start + cellsMargin
			for j, word := range l {
				lead := ""
				if j > 0 {
					lead = strings.Repeat(" ", word.lead)
				}
				runs = appendRun(runs, word.tone, lead+word.text)
				reached += len(lead) + lipgloss.Width(word.text)
			}

			reached++ // a space before the next bar
			runs = appendRun(runs, normal, " ")
		}
		p.writeRuns(runs)
	}
}

// A progressCell is a leader's view of one follower.
type progressCell struct {
	match, next int64 // as logged
	has         model.Field
	state       model.ProgressState
}

// A progressRow is a leader's view of its followers at one time.
type progressRow struct {
	at        cell // its node is the leader
	peers     map[model.NodeID]progressCell
	regressed map[model.NodeID]bool // match is lower than in the row before
}

// addProgress collects a leader's progress lines, with one row each time the numbers change.
func (c *Columns) addProgress(n *columnNode, at cell, e *model.Event) {
	hasIndexes := e.Has(model.HasMatch) || e.Has(model.HasNext)
	if e.Kind != model.ProgressRow || e.Peer == n.id || !hasIndexes {
		return
	}
	if n.role != model.Leader && n.role != model.UnknownRole {
		return // progress is stale on any node but the leader
	}
	if n.touched[e.Peer] || n.touched != nil && at.time != n.at.time {
		c.closeRow(n)
	}
	if n.touched == nil {
		n.touched, n.at = map[model.NodeID]bool{}, at
	}

	if n.progress == nil {
		n.progress = map[model.NodeID]progressCell{}
	}

	n.touched[e.Peer] = true
	match, _ := e.Logged(model.HasMatch)
	next, _ := e.Logged(model.HasNext)
	n.progress[e.Peer] = progressCell{match, next, e.Set & (model.HasMatch | model.HasNext), e.State}
}

// supersedes reports whether r may replace prev: the same leader logged both in one millisecond, and neither shows a regression.
func (r *progressRow) supersedes(prev *progressRow) bool {
	isSameMillisecond := r.at.time != model.NoStamp && r.at.time/1e6 == prev.at.time/1e6
	return isSameMillisecond && r.at.node == prev.at.node && len(r.regressed)+len(prev.regressed) == 0
}

// closeRow ends the progress row of a node, and keeps it if it differs from the previous one.
func (c *Columns) closeRow(n *columnNode) {
	if n.touched == nil {
		return
	}

	n.touched = nil
	if maps.Equal(n.progress, n.before) || !c.isInRange(n.at.order, n.at.order) {
		return
	}

	row := progressRow{at: n.at, peers: maps.Clone(n.progress), regressed: map[model.NodeID]bool{}}
	for peer, now := range n.progress {
		was := n.before[peer]
		bothHaveMatch := now.has&was.has&model.HasMatch != 0
		if bothHaveMatch && now.match < was.match && n.role == model.Leader {
			row.regressed[peer] = true
		}
	}

	n.before = row.peers
	if k := len(c.rows) - 1; k >= 0 && row.supersedes(&c.rows[k]) {
		c.rows[k] = row
		return
	}
	c.rows = append(c.rows, row)
}

// drawProgress writes the table of match and next, with as many followers beside
// each other as fit.
func (c *Columns) drawProgress(p *page) {
	slices.SortStableFunc(c.rows, func(a, b progressRow) int { return a.at.compare(&b.at) })
	peers, leaders, width, regressed := map[model.NodeID]bool{}, len("leader"), 0, false
	name := func(id model.NodeID) string {
		if k := slices.IndexFunc(c.nodes, func(n *columnNode) bool { return n.id == id && n.name != id.String() }); k >= 0 {
			return p.displayText(c.nodes[k].name)
		}
		return "node " + id.String()
	}

	text := func(r *progressRow, peer model.NodeID) string {
		x, ok := r.peers[peer]
		if !ok {
			return ""
		}
		t := indexOr(x.has.Has(model.HasMatch), x.match) + "/" + indexOr(x.has.Has(model.HasNext), x.next)
		if x.state != model.UnknownProgress && x.state != model.Replicate {
			t += " " + strings.ToLower(x.state.String())
		}
		if r.regressed[peer] {
			t += " ✗"
		}
		return p.displayText(t)
	}

	for i := range c.rows {
		r := &c.rows[i]
		leaders = max(leaders, lipgloss.Width(p.displayText(c.nodes[r.at.node].name)))
		regressed = regressed || len(r.regressed) > 0
		for peer := range r.peers {
			peers[peer] = true
			width = max(width, lipgloss.Width(text(r, peer)), lipgloss.Width(name(peer)))
		}
	}

	p.section("Match and next of each follower")
	if regressed {
		p.wrap([]span{styled(normal, "  ")}, styled(bad, "✗ match decreased, which Raft forbids within a term"))
	}

	perTable := max((p.width-clockWidth-leaders)/(width+2), 1)
	for list := range slices.Chunk(slices.Sorted(maps.Keys(peers)), perTable) {
		p.blank()
		runs := []span{{text: strings.Repeat(" ", clockWidth) + termtext.Pad("leader", leaders), tone: strong}}
		for _, peer := range list {
			runs = appendRun(runs, strong, "  "+termtext.Pad(name(peer), width))
		}

		p.writeRuns(runs)
		day := ""
		var before string
		for i := range c.rows {
			r := &c.rows[i]
			e := &model.Event{Time: r.at.time}
			runs := []span{{text: termtext.Pad(p.displayText(c.nodes[r.at.node].name), leaders)}}
			for _, peer := range list {
				t := normal
				if r.regressed[peer] {
					t = bad
				}
				runs = appendRun(runs, t, "  "+termtext.Pad(text(r, peer), width))
			}

			if now := fmt.Sprint(runs); now == before {
				continue // the change concerns a follower in another part of the table
			} else {
				before = now
			}

			p.writeDateChange(e, &day)
			p.writeRuns(append([]span{{text: termtext.Pad(p.timeOf(e), clockWidth), tone: faint}}, runs...))
		}
	}
}

func indexOr(known bool, i int64) string {
	if !known {
		return "?"
	}
	return fmt.Sprint(i)
}
