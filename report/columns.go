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

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/phrase"
)

// A Topic is what an event is about. Topics are bits: an append that was lost is
// about replication and trouble.
type Topic uint8

// The topics.
const (
	Elections Topic = 1 << iota
	Replication
	Commits
	Trouble
	Nodes
)

// A topicLook is how a topic is called and drawn.
type topicStyle struct {
	topic Topic
	name  string
	glyph string
	tone  tone
}

// topics are in the order in which they decide the look of an event.
var topics = []topicStyle{
	{Trouble, "errors", "✗", bad},
	{Elections, "elections", "●", warn},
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
		return Trouble, true
	}
	for _, t := range topics {
		if t.name == name {
			return t.topic, true
		}
	}
	return 0, false
}

// Columns are the events of one group's nodes, one column a node. Events are added
// lane by lane, in the order of each log, and kept as the lines that they become.
type Columns struct {
	Group        string
	Topics       Topic          // only events about one of these; 0 means all
	Since, Until raftdiag.Stamp // only events in this time; NoStamp leaves an end open

	nodes   []*columnNode
	cells   []cell
	sources map[string]int // by name, in the order of their first events
	writers map[int]int    // by source, the node whose lane is in it; -1 for several
	rows    []progressRow
}

// A columnNode is a column, and what its node's log has said last.
type columnNode struct {
	id     raftdiag.NodeID // 0 for a node that is known by a name only
	name   string
	last   raftdiag.Stamp // of the newest event, so that the order of the log stays
	recent map[string]int // by what was said, its place in cells
	shown  int            // how many cells the node has

	role             raftdiag.Role
	term             raftdiag.Term
	lead             raftdiag.NodeID
	vote             raftdiag.NodeID
	commit, applied  raftdiag.Index
	sends            bool // its log prints the messages that Raft generates
	progress, before map[raftdiag.NodeID]progressCell
	touched          map[raftdiag.NodeID]bool // since the progress row began
	at               cell                     // where that row stands
}

// A cell is one event, or several that say the same.
type cell struct {
	order        raftdiag.Stamp // time, or that of the line before where the clock went back
	source, line int
	node         int
	time, until  raftdiag.Stamp
	topics       Topic
	text         string
	times        int
	index        int // among the node's cells, from 0
}

// near is within how many cells of a node a repetition is folded into the first.
const mergeWindow = 8

// Add appends the events of a node's lane. Fate is what became of the message whose
// line stands at a position, or empty where it arrived or nothing is known.
func (c *Columns) Add(id raftdiag.NodeID, events iter.Seq[raftdiag.Event], fate func(raftdiag.Position) raftdiag.Fate) {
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

// Say adds what logs say beside messages. A log whose messages are shown already
// adds to the column of its node.
func (c *Columns) Say(list []raftdiag.Saying) {
	for i := range list {
		s := &list[i]
		k, read := c.writers[c.sourceIndex(s.Event)]
		if id := s.Event.Node; s.Event.Symptom == nil && (id == 0 && read ||
			id != 0 && slices.ContainsFunc(c.nodes, func(n *columnNode) bool { return n.id == id })) {
			continue // it is an event of a lane
		}
		if !read || k < 0 {
			k = slices.IndexFunc(c.nodes, func(n *columnNode) bool { return n.name == s.Node })
		}
		if k < 0 {
			k = c.addColumn(0, s.Node)
		}
		c.nodes[k].name = s.Node // its log has a better name than an id
		at := c.newCell(k, s.Event)
		at.times, at.until = max(s.Times, 1), max(s.Until, s.Event.Time)
		text := s.Says
		if s.Longest > 0 {
			text += ", " + formatDuration(s.Longest)
		}
		c.addCell(c.nodes[k], at, statement{topics: sayingTopics(s), text: text})
	}
}

func (c *Columns) addColumn(id raftdiag.NodeID, name string) int {
	c.nodes = append(c.nodes, &columnNode{id: id, name: name, recent: map[string]int{}})
	return len(c.nodes) - 1
}

// sourceIndex returns the index of the input that e was read from.
func (c *Columns) sourceIndex(e *raftdiag.Event) int {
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
func (c *Columns) newCell(node int, e *raftdiag.Event) cell {
	source := c.sourceIndex(e)
	order := e.Time
	if e.Symptom == nil { // symptoms are added behind the lanes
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
func (c *Columns) isInRange(from, to raftdiag.Stamp) bool {
	return (c.Since == raftdiag.NoStamp || to >= c.Since) && (c.Until == raftdiag.NoStamp || from <= c.Until)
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
		clear(n.recent) // what comes after a change of roles is told anew
	}
	at.topics, at.text, at.index = s.topics, s.text, n.shown
	n.shown++
	n.recent[s.text] = len(c.cells)
	c.cells = append(c.cells, at)
}

// pausedBefore reports whether a regularly repeated event stopped for a while before t.
func (x *cell) pausedBefore(t raftdiag.Stamp) bool {
	if x.times < 3 || t == raftdiag.NoStamp || x.time == raftdiag.NoStamp {
		return false
	}
	return t-x.until > mergeWindow*max((x.until-x.time)/raftdiag.Stamp(x.times-1), 1e6)
}

// compare orders two cells by position.
func (x *cell) compare(y *cell) int {
	return cmp.Or(cmp.Compare(x.order, y.order), cmp.Compare(x.source, y.source), cmp.Compare(x.line, y.line))
}

// Write draws the columns, and below them match and next of each follower over
// time where the logs print them.
func (c *Columns) Write(w io.Writer, o Options) error {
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

const (
	clockWidth   = 13 // of a time and the space behind it
	cellWidth    = 30 // the least of a column's text; a narrower column runs into the next ones
	headEvery    = 60 // lines between two headings
	maxCellLines = 4  // lines
	cellsMargin  = 4  // a bar, a space, a glyph and a space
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
	order := make([]int, len(c.nodes)) // columns by name, and behind them those that have an id only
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
		e := &raftdiag.Event{Time: x.time}
		if rows%headEvery == 0 {
			p.blank()
			c.writeHeader(p, order, at)
		}
		rows++
		was := day
		p.writeDateChange(e, &day)
		now := timeOf(e)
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
			runs = appendRun(runs, strong, pad(truncate(name, room, p.ellipsis()), room+1))
		}
	}
	p.writeRuns(runs)
}

// writeCell writes one event in its column, with bars for the columns that its text
// leaves free. Where columns are too near to be told apart, the text names the node.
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
			often += " until " + x.until.Time().Format("15:04:05.000")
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
		runs := []span{{text: pad(clock, clockWidth), tone: faint}}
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

// A progressCell is what a leader holds of a follower.
type progressCell struct {
	match, next raftdiag.Index
	has         raftdiag.Field
	state       raftdiag.ProgressState
}

// A progressRow is what a leader holds of its followers at one time.
type progressRow struct {
	at        cell // its node leads
	peers     map[raftdiag.NodeID]progressCell
	regressed map[raftdiag.NodeID]bool // match is lower than in the row before
}

// addProgress collects a leader's progress lines, with one row each time the numbers change.
func (c *Columns) addProgress(n *columnNode, at cell, e *raftdiag.Event) {
	if e.Kind != raftdiag.ProgressRow || e.Peer == n.id || !e.Has(raftdiag.HasMatch) && !e.Has(raftdiag.HasNext) {
		return
	}
	if n.role != raftdiag.Leader && n.role != raftdiag.UnknownRole {
		return // what another than the leader holds is old
	}
	if n.touched[e.Peer] || n.touched != nil && at.time != n.at.time {
		c.closeRow(n)
	}
	if n.touched == nil {
		n.touched, n.at = map[raftdiag.NodeID]bool{}, at
	}
	if n.progress == nil {
		n.progress = map[raftdiag.NodeID]progressCell{}
	}
	n.touched[e.Peer] = true
	n.progress[e.Peer] = progressCell{e.Match, e.Next, e.Set & (raftdiag.HasMatch | raftdiag.HasNext), e.State}
}

// closeRow ends the progress row of a node, and keeps it if it says something new.
func (c *Columns) closeRow(n *columnNode) {
	if n.touched == nil {
		return
	}
	n.touched = nil
	if maps.Equal(n.progress, n.before) || !c.isInRange(n.at.order, n.at.order) {
		return
	}
	row := progressRow{at: n.at, peers: maps.Clone(n.progress), regressed: map[raftdiag.NodeID]bool{}}
	for peer, now := range n.progress {
		if was, ok := n.before[peer]; ok && now.has&was.has&raftdiag.HasMatch != 0 && now.match < was.match && n.role == raftdiag.Leader {
			row.regressed[peer] = true
		}
	}
	n.before = row.peers
	if k := len(c.rows) - 1; k >= 0 && len(row.regressed)+len(c.rows[k].regressed) == 0 && c.rows[k].at.node == row.at.node &&
		row.at.time != raftdiag.NoStamp && row.at.time/1e6 == c.rows[k].at.time/1e6 {
		c.rows[k] = row // the same millisecond
		return
	}
	c.rows = append(c.rows, row)
}

// drawProgress writes the table of match and next, with as many followers beside
// each other as fit.
func (c *Columns) drawProgress(p *page) {
	slices.SortStableFunc(c.rows, func(a, b progressRow) int { return a.at.compare(&b.at) })
	peers, leaders, width, regressed := map[raftdiag.NodeID]bool{}, len("leader"), 0, false
	name := func(id raftdiag.NodeID) string {
		if k := slices.IndexFunc(c.nodes, func(n *columnNode) bool { return n.id == id && n.name != id.String() }); k >= 0 {
			return p.displayText(c.nodes[k].name)
		}
		return "node " + id.String()
	}
	text := func(r *progressRow, peer raftdiag.NodeID) string {
		x, ok := r.peers[peer]
		if !ok {
			return ""
		}
		t := indexOr(x.has.Has(raftdiag.HasMatch), x.match) + "/" + indexOr(x.has.Has(raftdiag.HasNext), x.next)
		if x.state != raftdiag.UnknownProgress && x.state != raftdiag.Replicate {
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
		runs := []span{{text: strings.Repeat(" ", clockWidth) + pad("leader", leaders), tone: strong}}
		for _, peer := range list {
			runs = appendRun(runs, strong, "  "+pad(name(peer), width))
		}
		p.writeRuns(runs)
		day := ""
		var before string
		for i := range c.rows {
			r := &c.rows[i]
			e := &raftdiag.Event{Time: r.at.time}
			runs := []span{{text: pad(p.displayText(c.nodes[r.at.node].name), leaders)}}
			for _, peer := range list {
				t := normal
				if r.regressed[peer] {
					t = bad
				}
				runs = appendRun(runs, t, "  "+pad(text(r, peer), width))
			}
			if now := fmt.Sprint(runs); now == before {
				continue // what changed stands in another part of the table
			} else {
				before = now
			}
			p.writeDateChange(e, &day)
			p.writeRuns(append([]span{{text: timeOf(e) + " ", tone: faint}}, runs...))
		}
	}
}

func indexOr(known bool, i raftdiag.Index) string {
	if !known {
		return "?"
	}
	return fmt.Sprint(uint64(i))
}
