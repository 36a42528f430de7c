package report

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/charmbracelet/lipgloss"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/base/text/termtext"
	"github.com/raftdiag/raftdiag/model"
)

// StuckWrite writes what became of a write, and a table of its steps to each node. A nil path writes nothing.
func StuckWrite(w io.Writer, path *WritePath, o Options) error {
	path = maskInput(path, o)
	p := newPage(o)
	p.writePath(path)
	_, err := io.WriteString(w, p.b.String())
	return err
}

// Diagram is [StuckWrite] with the sequence diagram in place of the table, if the write has one that a terminal can show.
func Diagram(w io.Writer, path *WritePath, o Options) error {
	path = maskInput(path, o)
	p := newPage(o)
	if path != nil {
		p.writeDiagram(path)
	}
	_, err := io.WriteString(w, p.b.String())
	return err
}

// writeDiagram writes what became of a write, its sequence diagram, and where its time went. Without a diagram that fits, it writes
// the table.
func (p *page) writeDiagram(w *WritePath) {
	if !canDraw(w.Sequence) {
		p.writePath(w)
		p.writeTimes(w.Times)
		return
	}

	p.writeOutcome(w)
	p.blank()
	p.writeSequence(w.Sequence)

	if first := &w.Sequence.Writes[0]; first.Index != w.Index && first.Times != nil {
		title := styledf(faint, "Entry %d by step:", first.Index)
		p.wrap([]span{styled(normal, "  ")}, append([]span{title}, listParts(faint, first.Times)...)...)
	}
	p.writeTimes(w.Times)
}

// writePath is StuckWrite on a page. The table is the short form of the diagram, and has room for any number of nodes.
func (p *page) writePath(w *WritePath) {
	if w == nil {
		return
	}

	p.writeOutcome(w)
	if w.Outcome == WriteAbsent {
		return
	}

	p.blank()
	t := newPathTable(w)
	notes := p.writePathTable(t)
	p.writeNote(strings.Join(append(notes, t.listNotes()...), " "))
}

func (p *page) writeOutcome(w *WritePath) {
	p.wrap(nil, w.describeOutcome(), keepTogether(normal, w.describeOrigin()), keepTogether(badStrong, w.describeFailure()))
}

// describeFailure says that the write failed for its client, or returns "".
func (w *WritePath) describeFailure() string {
	r := w.Result
	if r == nil || !r.HasFailed {
		return ""
	}

	text := "The client's write failed on "
	if r.IsTimeout {
		text = "The client's write timed out on "
	}
	text += phrase.Node(r.Node)
	if r.Time != model.NoStamp {
		text += " at " + formatClock(r.Time, w.Resolution)
	}
	return text + "."
}

// writeNote writes a remark below a table, unless it is empty.
func (p *page) writeNote(text string) {
	if text != "" {
		p.wrap([]span{styled(normal, "  ")}, styled(faint, text))
	}
}

func (w *WritePath) describeOutcome() span {
	entry := fmt.Sprintf("Entry %d", w.Index)
	if w.Group != "" {
		entry += " of group " + w.Group
	}

	var stopped []string
	for _, n := range w.Nodes {
		if n.Stop != nil && n.Steps[StepCommitted] == nil {
			stopped = append(stopped, n.Name)
		}
	}

	progress := w.describeProgress()
	switch {
	case w.Outcome == WriteAbsent:
		return styledf(warnStrong, "%s does not appear in these logs.", entry)
	case w.Outcome == WriteReplaced:
		return styledf(badStrong, "%s was lost: a later leader replaced it.", entry)
	case w.IsDisputed:
		return styledf(badStrong, "%s may differ between the nodes: these logs show a safety violation.", entry)
	case w.Outcome == WriteStuck && progress == "":
		return styledf(badStrong, "%s is stuck.", entry)
	case w.Outcome == WriteStuck && len(stopped) > 0:
		return styledf(badStrong, "%s is stuck for %s. It is %s.", entry, phrase.Nodes(stopped), progress)
	case w.Outcome == WriteStuck && !w.isHeldUp():
		return styledf(strong, "%s is %s.", entry, progress)
	case w.Outcome == WriteStuck:
		return styledf(badStrong, "%s is stuck. It is %s.", entry, progress)
	case w.Outcome == WriteDelayed && progress != "":
		return styledf(warnStrong, "%s was delayed. It is %s.", entry, progress)
	case w.Outcome == WriteLast:
		return styledf(strong, "%s is the last committed write.", entry)
	case progress != "":
		return styledf(strong, "%s is %s.", entry, progress)
	case w.Outcome == WriteWaiting:
		return styledf(warnStrong, "%s is still waiting when the logs end.", entry)
	}
	return styledf(warnStrong, "%s is not known to be committed.", entry)
}

// describeProgress says on how many nodes the write is committed and applied, or returns "" if on none.
func (w *WritePath) describeProgress() string {
	committed, applied := w.countPassed(StepCommitted), w.countPassed(StepApplied)
	all := phrase.CountOf(len(w.Nodes), "node")
	switch {
	case committed == applied && applied > 0:
		return fmt.Sprintf("committed and applied on %d of %s", applied, all)
	case committed > 0 && applied > 0:
		return fmt.Sprintf("committed on %d and applied on %d of %s", committed, applied, all)
	case committed > 0:
		return fmt.Sprintf("committed on %d of %s", committed, all)
	case applied > 0:
		return fmt.Sprintf("applied on %d of %s", applied, all)
	}
	return ""
}

// describeOrigin names the leader that appended the write, or returns "".
func (w *WritePath) describeOrigin() string {
	if w.Appended == nil {
		return ""
	}

	text := "Leader " + w.Leader + " appended it"
	if w.Term != nil {
		text += " in term " + formatNumber(w.Term)
	}
	if w.Appended.Time != model.NoStamp {
		text += " at " + formatClock(w.Appended.Time, w.Resolution)
	}
	if w.Earlier > 0 {
		text += ", in place of an entry of an earlier term"
	}
	if k := slices.IndexFunc(w.Nodes, func(n WriteNode) bool { return n.IsLeader }); k >= 0 && w.Nodes[k].Name != w.Leader {
		text += ". The steps below are those of leader " + w.Nodes[k].Name
	}
	return text + "."
}

// A pathTable is the layout of a WritePath.
type pathTable struct {
	*WritePath
	origin model.Stamp // that times are relative to
	steps  WriteStep   // how many have a column
	nodes  []WriteNode // that have a row
}

var stepTitles = [numSteps]string{"SENT", "RECEIVED", "RESPONDED", "RESPONSE RECEIVED", "COMMITTED", "APPLIED"}

func newPathTable(w *WritePath) *pathTable {
	t := &pathTable{WritePath: w, steps: numSteps, nodes: slices.Clone(w.Nodes)}
	slices.SortStableFunc(t.nodes, func(a, b WriteNode) int { return compareNames(a.Name, b.Name) })

	// Until the write commits somewhere, the last two columns and the leader's row would be empty.
	isAlone := !slices.ContainsFunc(w.Nodes, func(n WriteNode) bool { return !n.IsLeader })
	if w.describeProgress() == "" && !isAlone {
		t.steps = StepCommitted
		t.nodes = slices.DeleteFunc(t.nodes, func(n WriteNode) bool { return n.IsLeader })
	}

	if w.Appended != nil && w.Appended.Time != model.NoStamp {
		t.origin = w.Appended.Time
		return t
	}
	for i := range t.nodes {
		for step := range t.steps {
			if at := t.nodes[i].timeOf(step); at != model.NoStamp && (t.origin == model.NoStamp || at < t.origin) {
				t.origin = at
			}
		}
	}
	return t
}

// compareNames orders the names of nodes, node9 before node10.
func compareNames(a, b string) int { return cmp.Or(cmp.Compare(len(a), len(b)), cmp.Compare(a, b)) }

// isOwn reports whether a step is logged by the node that it leads to, and not by the leader.
func (s WriteStep) isOwn() bool { return s != stepSent && s != StepAcknowledged }

// timeOf returns when a node passed a step, on the leader's clock, or NoStamp.
func (n *WriteNode) timeOf(step WriteStep) model.Stamp {
	at := n.Steps[step]
	switch {
	case at == nil || at.Time == model.NoStamp:
		return model.NoStamp
	case step.isOwn():
		return at.Time - model.Stamp(n.Offset)
	}
	return at.Time
}

// writePathTable writes the table. It returns the notes on what did not fit into a row.
func (p *page) writePathTable(t *pathTable) (notes []string) {
	head := []span{styled(faint, "NODE")}
	for _, title := range stepTitles[:t.steps] {
		head = append(head, styled(faint, title))
	}

	rows := [][]span{head}
	for i := range t.nodes {
		rows = append(rows, t.listCells(&t.nodes[i]))
	}

	var names []string
	for _, n := range t.nodes {
		names = append(names, n.Name)
	}
	shorten := p.shortenNames(names, p.gridWidth(rows)-p.width)
	for _, row := range rows[1:] {
		row[0].text = shorten(row[0].text)
	}

	cells := p.paintCells(rows)
	lines, widths := termtext.Table(cells), termtext.Measure(cells)
	p.writeRow(lines[0])

	// A stop takes the place of all further cells.
	for i, n := range t.nodes {
		line := lines[i+1]
		if !t.endsAtStop(&n) {
			p.writeRow(line)
			continue
		}

		text, used := t.describeStop(&n), widths[:len(rows[i+1])].Total()+termtext.Gap
		if place := n.Stop.LastSeen; place != "" {
			note := "The messages are last seen at " + place + "."
			if long := text + ", last seen at " + place; used+lipgloss.Width(long) <= p.width {
				text = long
			} else if !slices.Contains(notes, note) {
				notes = append(notes, note)
			}
		}

		if used+lipgloss.Width(text) <= p.width {
			p.writeRow(termtext.Pad(line, used) + p.paint(t.stopTone(), p.displayText(text)))
			continue
		}
		p.writeRow(line)
		p.wrap([]span{styled(normal, "    ")}, styled(faint, stepTitles[n.Stop.Step]), styled(t.stopTone(), text))
	}
	return notes
}

// endsAtStop reports whether nothing follows the stop of a node. A node whose responses are lost may still commit.
func (t *pathTable) endsAtStop(n *WriteNode) bool {
	return n.Stop != nil && n.Steps[StepCommitted] == nil && n.Steps[StepApplied] == nil
}

func (t *pathTable) stopTone() tone {
	if t.Outcome == WriteWaiting {
		return warnStrong
	}
	return badStrong
}

// listCells returns the row of a node, up to the stop that ends it.
func (t *pathTable) listCells(n *WriteNode) []span {
	row := []span{styled(strong, n.Name)}
	for step := range t.steps {
		isStop := n.Stop != nil && n.Stop.Step == step
		if isStop && t.endsAtStop(n) {
			break
		}

		cell := styled(faint, "-")
		switch {
		case isStop && n.Stop.Reason != "":
			cell = styled(t.stopTone(), string(n.Stop.Reason))
		case isStop:
			cell = styled(t.stopTone(), "never")
		case n.Steps[step] != nil:
			cell = styled(normal, t.formatStep(n, step))
		case n.IsLeader && step == stepSent:
			cell = styled(faint, "(leader)")
		case n.IsLeader && step < StepCommitted:
			cell = styled(faint, "")
		case step.isOwn() && !n.IsLogged:
			cell = styled(faint, "no log")
		}
		row = append(row, cell)
	}
	return row
}

// formatStep formats the time from the origin to a step, or its line in a log without timestamps.
func (t *pathTable) formatStep(n *WriteNode, step WriteStep) string {
	at := n.timeOf(step)
	if at == model.NoStamp {
		return fmt.Sprintf("line %d", n.Steps[step].Line)
	}

	d, sign := time.Duration(at-t.origin).Round(100*time.Microsecond), "+"
	if d < 0 {
		d, sign = -d, "-"
	}
	if n.Steps[step].OrEarlier {
		sign = "<" + sign
	}
	if t.isOfLaterTerm(n.Steps[step]) {
		return sign + formatDelay(d, t.Resolution) + "*"
	}
	return sign + formatDelay(d, t.Resolution)
}

// describeStop says that a node does not pass its step, with the counts of the rows H1 to H3.
func (t *pathTable) describeStop(n *WriteNode) string {
	never := "never"
	if t.Outcome == WriteWaiting {
		never = "not yet"
	}

	detail := string(n.Stop.Reason)
	if counts := describeTraffic(n); counts != "" && n.Stop.Reason != StopDown {
		detail = counts
	}

	switch {
	case detail == "":
		return never
	case !t.IsStuck(): // a later message may still repair that
		return detail
	}
	return never + ": " + detail
}

// describeTraffic counts the messages that should have passed the stop of a node, or returns "".
func describeTraffic(n *WriteNode) string {
	x := n.Traffic
	if x == nil {
		return ""
	}

	switch step := n.Stop.Step; {
	case n.Stop.Reason == StopRejected && x.Rejections > 0:
		return phrase.Count(x.Rejections) + " rejected"
	case step == stepSent && x.AppendsHeld > 0:
		return phrase.Count(x.AppendsHeld) + " created, not sent"
	case step == StepAnswered && x.ResponsesHeld > 0:
		return phrase.Count(x.ResponsesHeld) + " created, not sent"
	case step == stepReceived:
		return describeArrivals(x.AppendsReceived, x.AppendsSent, x.AppendsHeld)
	case step == StepAcknowledged:
		return describeArrivals(x.ResponsesReceived, x.ResponsesSent, x.ResponsesHeld)
	}
	return ""
}

func describeArrivals(received, sent *int, held int) string {
	if sent != nil {
		sent = new(*sent - held)
	}

	switch counts := formatShare(received, sent); {
	case counts == "":
		return ""
	case *received > 0:
		return counts + " arrived, none for it"
	default:
		return counts + " arrived"
	}
}

// formatShare formats "0 of 23", or returns "" unless both figures are known and can be compared.
func formatShare(received, sent *int) string {
	if received == nil || sent == nil || *sent == 0 || *sent < *received {
		return ""
	}
	return phrase.Count(*received) + " of " + phrase.Count(*sent)
}

// listNotes explains what the table shows, where that is not obvious.
func (t *pathTable) listNotes() (notes []string) {
	var cells []span
	var shifted []string
	isUntraced := false
	for i := range t.nodes {
		n := &t.nodes[i]
		cells = append(cells, t.listCells(n)[1:]...)
		isUntraced = isUntraced || n.Stop != nil && n.Stop.IsUntraced
		if n.Offset != 0 {
			shifted = append(shifted, n.Name)
		}
	}
	hasCell := func(prefix string) bool {
		return slices.ContainsFunc(cells, func(c span) bool { return strings.HasPrefix(c.text, prefix) })
	}

	if isUntraced {
		notes = append(notes, "Messages are seen when Raft creates them, not when they are sent.")
	}
	if t.origin != model.NoStamp && (t.Appended == nil || t.Appended.Time != t.origin) {
		notes = append(notes, "Times are from "+formatClock(t.origin, t.Resolution)+".")
	}
	if len(shifted) > 0 {
		notes = append(notes, "The times of "+phrase.Nodes(shifted)+" are corrected for an estimated clock offset.")
	} else if !t.HasOneClock && hasCell("+") {
		notes = append(notes, "Times are by each node's own clock.")
	}

	if slices.ContainsFunc(cells, func(c span) bool { return c.text == "-" }) {
		notes = append(notes, "-:\u00A0no line shows it.")
	}
	if slices.ContainsFunc(cells, func(c span) bool { return strings.HasSuffix(c.text, "*") }) {
		notes = append(notes, "*:\u00A0in a later term.")
	}
	if hasCell("<") {
		notes = append(notes, "<:\u00A0at or before.")
	}
	return notes
}

// formatClock formats a time of day, in UTC, from a log whose timestamps have the given resolution.
func formatClock(s model.Stamp, resolution time.Duration) string {
	if resolution >= time.Second {
		return phrase.FormatTime(s.Time(), time.TimeOnly)
	}
	return phrase.FormatTime(s.Time(), "15:04:05.000")
}

// formatDelay formats a duration for a table: 2.1 ms, 4.5 s. It has no digits beyond the resolution of the timestamps.
func formatDelay(d, resolution time.Duration) string {
	const millisecond = float64(time.Millisecond)
	switch {
	case resolution >= time.Second && d < time.Minute:
		return fmt.Sprintf("%.0f s", d.Seconds())
	case resolution >= time.Millisecond && d < time.Second:
		return fmt.Sprintf("%.0f ms", float64(d)/millisecond)
	case d < 100*time.Millisecond:
		return fmt.Sprintf("%.1f ms", float64(d)/millisecond)
	case d < 10*time.Second && d >= time.Second:
		return fmt.Sprintf("%.2f s", d.Seconds())
	}
	return phrase.Duration(d)
}
