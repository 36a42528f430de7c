package report

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/charmbracelet/lipgloss"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/phrase"
)

// entryRows is the height of the screen on one entry.
const entryRows = 22

// Entry writes, on one screen for each transcript that has an Entry, how far that entry got on each node, and its
// messages with the resends grouped. Timeline lists every message.
func Entry(w io.Writer, transcripts []raftdiag.Transcript, o Options) error {
	transcripts = slices.DeleteFunc(slices.Clone(transcripts), func(t raftdiag.Transcript) bool { return t.Entry == nil })
	if slices.ContainsFunc(transcripts, showsEntry) {
		transcripts = slices.DeleteFunc(transcripts, func(t raftdiag.Transcript) bool { return !showsEntry(t) })
	}

	p := newPage(o)
	if len(transcripts) == 0 {
		p.line(styled(warn, "These logs contain no Raft messages or proposals."))
	}

	for i := range transcripts {
		if i > 0 {
			p.blank()
		}
		t, top := &transcripts[i], p.height()
		p.writeEntry(t)
		p.writeLosses(t)
		if len(t.Passages) > 0 {
			p.blank()
			p.writeMessageGroups(t.Passages, entryRows-(p.height()-top))
		}
	}

	_, err := io.WriteString(w, p.b.String())
	return err
}

func (p *page) height() int { return strings.Count(p.b.String(), "\n") }

func showsEntry(t raftdiag.Transcript) bool {
	return len(t.Entry.Leaders) > 0 || slices.ContainsFunc(t.Entry.Nodes, func(n raftdiag.EntryProgress) bool {
		return n.Stopped != "" || slices.ContainsFunc(milestones(&n), func(m *raftdiag.Milestone) bool { return m != nil })
	})
}

func milestones(n *raftdiag.EntryProgress) []*raftdiag.Milestone {
	return []*raftdiag.Milestone{n.Sent, n.Received, n.Acknowledged, n.Committed, n.Applied}
}

// writeEntry writes the outcome of an entry and the table of nodes.
func (p *page) writeEntry(t *raftdiag.Transcript) {
	x := t.Entry
	title := fmt.Sprintf("Entry %d", x.Index)
	if t.Group != "" {
		title += " of group " + groupName(t.Group)
	}
	if !showsEntry(*t) {
		p.wrap(nil, styled(warn, title+" does not appear in these logs."))
		return
	}

	p.wrap(nil, styled(strong, title+":"), entryOutcome(x))
	if origin := entryOrigin(x); origin != "" {
		p.wrap(nil, styled(normal, origin))
	}

	p.blank()
	rows := entryTable(x, clockTime)
	if tableWidth(rows) > p.width {
		if start := firstMilestone(x); start != nil {
			rows = entryTable(x, func(e *raftdiag.Event) string { return offsetFrom(start, e) })
			p.wrap([]span{styled(normal, "  ")}, styled(faint, "Times are relative to "+timeOf(start)+"."))
		}
	}

	p.writeGrid(rows)
	legend := "ACKNOWLEDGED: the leader received the ack. -: not logged."
	if slices.ContainsFunc(x.Nodes, func(n raftdiag.EntryProgress) bool {
		return slices.ContainsFunc(milestones(&n), func(m *raftdiag.Milestone) bool { return m != nil && m.OrEarlier })
	}) {
		legend += " <: at or before."
	}
	p.wrap([]span{styled(normal, "  ")}, styled(faint, legend))
}

func entryOutcome(x *raftdiag.EntryPath) span {
	committed, applied := 0, 0
	for _, n := range x.Nodes {
		if n.Committed != nil {
			committed++
		}
		if n.Applied != nil {
			applied++
		}
	}

	switch {
	case committed == applied && applied > 0:
		return styledf(good, "committed and applied on %d of %s.", applied, phrase.CountOf(len(x.Nodes), "node"))
	case committed > 0 && applied > 0:
		return styledf(good, "committed on %d and applied on %d of %s.", committed, applied, phrase.CountOf(len(x.Nodes), "node"))
	case committed > 0:
		return styledf(good, "committed on %d of %s.", committed, phrase.CountOf(len(x.Nodes), "node"))
	case applied > 0:
		return styledf(good, "applied on %d of %s.", applied, phrase.CountOf(len(x.Nodes), "node"))
	case len(x.Leaders) > 0 && x.Leaders[len(x.Leaders)-1].Fate == "stuck":
		return styled(badStrong, "stuck, not committed when the logs end.")
	}
	return styled(warn, "no log shows that it committed.")
}

// entryOrigin names the leader that last created an entry at the index, and those that did so before.
func entryOrigin(x *raftdiag.EntryPath) string {
	created := slices.DeleteFunc(slices.Clone(x.Leaders), func(l raftdiag.ProposalPath) bool { return appendedAt(&l) == nil })
	if len(created) == 0 {
		return ""
	}

	in := func(l *raftdiag.ProposalPath) string {
		if l.Term == nil {
			return ""
		}
		return " in term " + formatNumber(l.Term)
	}

	last := &created[len(created)-1]
	text := "Leader " + last.Leader.String() + " appended it" + in(last)
	if e := appendedAt(last); e.Time != raftdiag.NoStamp {
		text += " on " + e.Time.Time().Format(time.DateOnly) + " at " + timeOf(e)
	}

	switch earlier := len(created) - 1; {
	case earlier == 1:
		text += ". Leader " + created[0].Leader.String() + " had appended another entry at this index" + in(&created[0])
	case earlier > 1:
		text += fmt.Sprintf(". %d earlier leaders had appended other entries at this index", earlier)
	}
	return text + "."
}

func appendedAt(l *raftdiag.ProposalPath) *raftdiag.Event {
	if len(l.Steps) > 0 && l.Steps[0].Gate == "proposed" {
		return l.Steps[0].At
	}
	return nil
}

// stops are the column and the words for where an entry stopped on its way to a node.
var stops = map[raftdiag.EntryStop]struct {
	column int
	words  string
}{
	raftdiag.AppendNotSent: {0, "not sent"}, raftdiag.AppendLost: {1, "lost"},
	raftdiag.AppendRejected: {2, "rejected"}, raftdiag.ResponseNotSent: {2, "not sent"}, raftdiag.ResponseLost: {2, "lost"},
}

func entryTable(x *raftdiag.EntryPath, when func(*raftdiag.Event) string) [][]span {
	var head []span
	for _, name := range []string{"NODE", "SENT", "RECEIVED", "ACKNOWLEDGED", "COMMITTED", "APPLIED"} {
		head = append(head, styled(faint, name))
	}

	rows := [][]span{head}
	for i := range x.Nodes {
		n := &x.Nodes[i]
		isLeader := len(x.Leaders) > 0 && x.Leaders[len(x.Leaders)-1].Leader == n.Node
		row := []span{styled(strong, n.Node.String())}
		stop, isStopped := stops[n.Stopped]
		for k, m := range milestones(n) {
			cell := styled(faint, "-")
			switch isOwnLine := k != 0 && k != 2; {
			case m != nil && m.At != nil && m.OrEarlier:
				cell = styled(normal, "<"+when(m.At))
			case m != nil && m.At != nil:
				cell = styled(normal, when(m.At))
			case isStopped && stop.column == k:
				cell = styled(badStrong, stop.words)
			case isLeader && k == 0:
				cell = styled(faint, "(leader)")
			case isLeader && k <= 2:
				cell = styled(faint, "")
			case isOwnLine && !n.Logged:
				cell = styled(faint, "no log")
			}
			row = append(row, cell)
		}
		rows = append(rows, row)
	}
	return rows
}

// clockTime is an event's time of day, or its line in a log without timestamps.
func clockTime(e *raftdiag.Event) string {
	if e.Time == raftdiag.NoStamp {
		return fmt.Sprintf("line %d", e.Pos.Line)
	}
	return timeOf(e)
}

func offsetFrom(start, e *raftdiag.Event) string {
	if e.Time == raftdiag.NoStamp {
		return clockTime(e)
	}
	return fmt.Sprintf("%+.3fs", time.Duration(e.Time-start.Time).Seconds())
}

func firstMilestone(x *raftdiag.EntryPath) (first *raftdiag.Event) {
	for i := range x.Nodes {
		for _, m := range milestones(&x.Nodes[i]) {
			isTimed := m != nil && m.At != nil && m.At.Time != raftdiag.NoStamp
			if isTimed && (first == nil || m.At.Time < first.Time) {
				first = m.At
			}
		}
	}
	return first
}

func columnWidths(rows [][]span) (widths []int) {
	for _, row := range rows {
		for k, cell := range row {
			if k == len(widths) {
				widths = append(widths, 0)
			}
			widths[k] = max(widths[k], lipgloss.Width(cell.text))
		}
	}
	return widths
}

func tableWidth(rows [][]span) (width int) {
	for _, w := range columnWidths(rows) {
		width += 2 + w
	}
	return width
}

// writeGrid writes rows in aligned columns.
func (p *page) writeGrid(rows [][]span) {
	widths := columnWidths(rows)
	for _, row := range rows {
		var line []span
		for k, cell := range row {
			cell.text = "  " + cell.text
			if k < len(row)-1 {
				cell.text = pad(cell.text, 2+widths[k])
			}
			line = append(line, cell)
		}
		p.line(line...)
	}
}

// A messageGroup identifies the messages of one type, term and fate from one node to another.
type messageGroup struct {
	from, to raftdiag.NodeID
	kind     raftdiag.MessageType
	term     raftdiag.Term
	reject   bool
	fate     raftdiag.Fate
}

// writeMessageGroups writes the messages in groups, in about as many rows as are left. Messages
// that were not delivered get the room first.
func (p *page) writeMessageGroups(list []raftdiag.Passage, room int) {
	var order []messageGroup
	groups := map[messageGroup][]*raftdiag.Event{}
	for i := range list {
		if e := sendOrReceive(&list[i]); e != nil {
			k := messageGroup{cmp.Or(e.From, e.Node), cmp.Or(e.To, e.Node), e.Type, e.Term, e.Reject, list[i].Fate}
			groups[k] = append(groups[k], e)
			if len(groups[k]) == 1 {
				order = append(order, k)
			}
		}
	}

	const frame, fewest = 2, 3 // the heading and the last row; groups
	shown := slices.Clone(order)
	isRoutine := func(k messageGroup) int {
		if _, _, t := describeFate(k.fate); t == badStrong || k.reject {
			return 0
		}
		return 1
	}

	slices.SortStableFunc(shown, func(a, b messageGroup) int { return isRoutine(a) - isRoutine(b) })
	shown = shown[:min(len(shown), max(room-frame, fewest))]
	rows := [][]span{{styled(faint, "FIRST"), styled(faint, "LAST"), styled(faint, "COUNT"), styled(faint, "MESSAGE"),
		styled(faint, "RESULT")}}
	for _, k := range order {
		if !slices.Contains(shown, k) {
			continue
		}

		events, last := groups[k], ""
		if len(events) > 1 {
			last = clockTime(events[len(events)-1])
		}

		message := fmt.Sprintf("%s->%s %s", k.from, k.to, k.kind)
		if k.reject {
			message += " reject"
		}
		if k.term > 0 {
			message += fmt.Sprintf(" term %d", k.term)
		}

		word, _, t := describeFate(k.fate)
		if k.fate == raftdiag.InFlight { // it may not have been sent yet
			word = "logs end first"
		}

		rows = append(rows, []span{styled(normal, clockTime(events[0])), styled(normal, last), styled(normal, phrase.Count(len(events))),
			styled(normal, message), styled(t, strings.ToLower(word))})
	}

	if tableWidth(rows) > p.width {
		for i := range rows {
			rows[i] = slices.Delete(rows[i], 1, 2)
		}
	}

	p.writeGrid(rows)
	more := "Add --full to list"
	if left := len(order) - len(shown); left > 0 {
		more = phrase.CountOf(left, "row") + " omitted. " + more
	}
	p.line(styledf(faint, "  %s %s.", more, phrase.Plural(len(list), "the message", "all "+phrase.Count(len(list))+" messages")))
}
