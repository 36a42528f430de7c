package report

import (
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

const noMessages = "These logs contain no Raft messages or proposals."

// flushSize is how many bytes of a long listing are collected before they are written.
const flushSize = 1 << 16

// flush moves the text of the page to w if it has at least size bytes.
func (p *page) flush(w io.Writer, size int) error {
	if p.b.Len() < size {
		return nil
	}
	_, err := io.WriteString(w, p.b.String())
	p.b.Reset()
	return err
}

// writeListing writes every message and proposal of a transcript, its clock offsets and its notes. g gives the names of the
// messages, and may be nil.
func (p *page) writeListing(w io.Writer, t *model.Transcript, g *model.Group) error {
	day := ""
	if len(t.Passages) > 0 {
		p.section("Messages")
		p.wrap([]span{styled(normal, "    ")}, styled(faint, "● delivered, with its latency: a range where two clocks can differ."))
		messages := p.messageWidth(t.Passages, g)
		for k := range t.Passages {
			p.writePassage(&t.Passages[k], g, messages, &day)
			if err := p.flush(w, flushSize); err != nil {
				return err
			}
		}
	}

	if len(t.Proposals) > 0 {
		p.section("Proposals")
		for k := range t.Proposals {
			p.writeProposal(&t.Proposals[k], &day)
			if err := p.flush(w, flushSize); err != nil {
				return err
			}
		}
	}

	p.writeClocks(t.Clocks)
	if len(t.Notes) > 0 {
		p.section("Notes")
		for _, n := range t.Notes {
			p.wrap([]span{styled(faint, "    - ")}, styled(normal, n))
		}
	}
	return nil
}

// writeEvents writes a chronology under its heading, unless it is empty.
func (p *page) writeEvents(w io.Writer, sayings []model.Saying) error {
	if len(sayings) == 0 {
		return nil
	}
	p.line(styled(strong, "Events"))

	names, several, day := 0, false, ""
	for i := range sayings {
		names = max(names, lipgloss.Width(p.displayText(sayings[i].Node)))
		several = several || sayings[i].Event.Group != sayings[0].Event.Group
	}
	names = min(names, max(p.width/4, 8), 24) // leaves room for the text

	for i := range sayings {
		p.writeChronologyLine(&sayings[i], names, several, &day)
		if err := p.flush(w, flushSize); err != nil {
			return err
		}
	}
	return nil
}

// writeChronologyLine writes a line of the chronology. names is the width of the node column.
func (p *page) writeChronologyLine(s *model.Saying, names int, groups bool, day *string) {
	p.writeDateChange(s.Event, day)
	glyph, t, text := "·", faint, normal
	switch s.Mood {
	case model.Ruling:
		glyph, t = "●", good
	case model.Ailing:
		glyph, t, text = "✗", bad, bad
	}

	node := termtext.Pad(p.truncate(p.displayText(s.Node), names), names)
	label := []span{styled(faint, "    "+p.timeOf(s.Event)+" "), styled(t, glyph), styled(strong, " "+node), styled(normal, "  ")}
	line := []span{styled(text, p.displayText(s.Says))}
	if groups && s.Event.Group != "" {
		line = append(line, withLeadingSpaces(2, keepTogether(faint, "group "+p.displayText(s.Event.Group))))
	}

	if s.Longest > 0 {
		longest := formatDuration(s.Longest)
		if s.Times > 1 {
			longest = "up to " + longest
		}
		line = append(line, withLeadingSpaces(2, keepTogether(warn, longest)))
	}

	if s.Times > 1 {
		often := phrase.Count(s.Times) + " times"
		if s.Until > s.Event.Time {
			often += " until " + formatClock(s.Until, p.resolution)
		}
		line = append(line, withLeadingSpaces(2, keepTogether(faint, often)))
	}

	if !s.Event.Pos.IsZero() {
		line = append(line, withLeadingSpaces(2, positionSpan(s.Event.Pos.Source, s.Event.Pos.Line)))
	}
	p.wrapToWidth(label, p.width, 0, line...)
}

// describeFate returns the word, glyph and tone of a message's fate.
func describeFate(f model.Fate) (word, glyph string, t tone) {
	switch f {
	case model.Delivered:
		return "delivered", "●", good
	case model.LostOnWay:
		return "LOST", "✗", badStrong
	case model.NotSent:
		return "NOT SENT", "✗", badStrong
	case model.Duplicated:
		return "duplicated", "◐", warn
	case model.Reordered:
		return "reordered", "◐", warn
	case model.InFlight:
		return "in flight", "·", faint
	case model.Superseded:
		return "superseded", "·", faint
	case model.Unsent:
		return "send not logged", "◐", faint
	case model.CannotTell:
		return "unknown", "?", warn
	}
	return string(f), "?", warn
}

// writeTotals counts the fates and the proposals.
func (p *page) writeTotals(t *model.Transcript) {
	fates := []model.Fate{model.Delivered, model.LostOnWay, model.NotSent, model.Duplicated, model.Reordered,
		model.InFlight, model.Superseded, model.Unsent, model.CannotTell}
	n := map[model.Fate]int{}
	for i := range t.Passages {
		n[t.Passages[i].Fate]++
	}

	parts := []span{styled(normal, phrase.Count(len(t.Passages))+phrase.Plural(len(t.Passages), " message", " messages"))}
	for _, f := range fates {
		if n[f] > 0 {
			word, _, tone := describeFate(f)
			parts = append(parts, withLeadingSpaces(2, keepTogether(tone, phrase.Count(n[f])+" "+strings.ToLower(word))))
		}
	}

	parts = append(parts, withLeadingSpaces(2, keepTogether(normal,
		phrase.Count(len(t.Proposals))+phrase.Plural(len(t.Proposals), " proposal", " proposals"))))
	p.wrap([]span{styled(normal, "  ")}, parts...)
}

// messageWidth returns the width of the message column, so that the fates line up if there is room.
func (p *page) messageWidth(list []model.Passage, g *model.Group) int {
	most := p.width - 18 - 24
	n := 0
	for i := range list {
		if e := sendOrReceive(&list[i]); e != nil {
			if w := lipgloss.Width(p.displayText(describeHeader(e, g, p.names))); w <= most {
				n = max(n, w)
			}
		}
	}
	return n
}

// sendOrReceive returns the send of a passage, or the receive if no send was logged.
func sendOrReceive(x *model.Passage) *model.Event {
	if x.Sent != nil {
		return x.Sent
	}
	return x.Received
}

func (p *page) writePassage(x *model.Passage, g *model.Group, messages int, day *string) {
	e := sendOrReceive(x)
	if e == nil {
		return
	}

	p.writeDateChange(e, day)
	word, glyph, t := describeFate(x.Fate)
	label := []span{styled(faint, "    "+p.timeOf(e)+" "), styled(t, glyph), styled(normal, " ")}
	message := normal
	if t == badStrong {
		message = bad
	}

	line := []span{}
	text := p.displayText(describeHeader(e, g, p.names))
	fits := lipgloss.Width(text) <= p.width-20
	if fits {
		line = append(line, span{text: text, tone: message, keep: true})
	} else {
		line = append(line, styled(message, text))
	}

	end := word
	if x.Fate == model.Delivered {
		end = "" // the normal case needs only the glyph
	}
	if l := formatLatency(x.Low, x.High); l != "" {
		end = strings.TrimSpace(end + " " + l)
	}

	gap := max(messages-lipgloss.Width(text), 0) + 2
	if end != "" {
		line = append(line, withLeadingSpaces(gap, keepTogether(t, end)))
		gap = 2
	}
	if x.Ambiguous {
		line = append(line, withLeadingSpaces(gap, keepTogether(warn, "(ambiguous match)")))
		gap = 2
	}
	if x.Why != "" {
		line = append(line, withLeadingSpaces(gap, styled(faint, x.Why)))
		gap = 2
	}

	if t == badStrong || p.width >= 110 {
		for _, o := range []*model.Event{x.Sent, x.Received} {
			if o != nil && !o.Pos.IsZero() {
				line = append(line, withLeadingSpaces(gap, positionSpan(o.Pos.Source, o.Pos.Line)))
				gap = 2
			}
		}
	}
	p.wrapToWidth(label, p.width, 0, line...)
}

// writeDateChange writes the date where it changes.
func (p *page) writeDateChange(e *model.Event, day *string) {
	if e.Time == model.NoStamp {
		return
	}
	if d := e.Time.Time().Format("2006-01-02"); d != *day && phrase.Counter(e.Time.Time()) == "" {
		*day = d
		p.line(styled(faint, "    "+d))
	}
}

// timeOf formats the time of day in a fixed number of columns.
func (p *page) timeOf(e *model.Event) string {
	width := len(formatClock(0, p.resolution))
	if e == nil || e.Time == model.NoStamp {
		return termtext.Pad("", width)
	}
	return termtext.Pad(formatClock(e.Time, p.resolution), width)
}

// formatWait formats the difference of two timestamps of one log.
func (p *page) formatWait(d time.Duration) string {
	if d < p.resolution {
		return "less than " + formatDuration(p.resolution)
	}
	return formatDuration(d)
}

// formatLatency formats an interval whose bounds may be unknown.
func formatLatency(low, high *time.Duration) string {
	switch {
	case low != nil && high != nil && *low == *high:
		return formatDuration(*low)
	case low != nil && high != nil:
		return formatDuration(*low) + " to " + formatDuration(*high)
	case low != nil:
		return "at least " + formatDuration(*low)
	case high != nil:
		return "at most " + formatDuration(*high)
	}
	return ""
}

func (p *page) writeProposal(x *model.ProposalPath, day *string) {
	t := warn
	switch x.Fate {
	case "committed":
		t = good
	case "stuck", "replaced":
		t = badStrong
	}

	for _, s := range x.Steps {
		if s.At != nil {
			p.writeDateChange(s.At, day)
			break
		}
	}

	head := []span{styled(strong, fmt.Sprintf("entry %d", x.Index))}
	if x.Term != nil {
		head = append(head, withLeadingSpaces(2, keepTogether(normal, "term="+formatNumber(x.Term))))
	}
	if x.Leader != 0 {
		head = append(head, withLeadingSpaces(2, keepTogether(normal, "leader "+x.Leader.String())))
	}

	head = append(head, withLeadingSpaces(2, styled(t, x.Fate)))
	if x.ToCommit != nil {
		head = append(head, withLeadingSpaces(2, keepTogether(faint, "committed after "+p.formatWait(*x.ToCommit))))
	}
	if x.ToApply != nil {
		head = append(head, withLeadingSpaces(2, keepTogether(faint, "applied after "+p.formatWait(*x.ToApply))))
	}
	if x.Decider != 0 {
		head = append(head, withLeadingSpaces(2, keepTogether(faint, "quorum completed by node "+x.Decider.String())))
	}

	p.wrap([]span{styled(normal, "    ")}, head...)
	names := len("leader")
	for _, peer := range x.Peers {
		names = max(names, len(p.displayText("node "+peer.Node.String())))
	}

	names = min(names, p.width/3)
	if len(x.Steps) > 0 {
		p.writeSteps("leader", names, x.Steps)
	}

	for _, peer := range x.Peers {
		p.writeSteps(p.displayText("node "+peer.Node.String()), names, peer.Steps)
	}
}

// writeSteps writes the steps of one node with their times.
func (p *page) writeSteps(who string, names int, steps []model.Step) {
	label := []span{styled(normal, "      "), styled(normal, termtext.Pad(p.truncate(who, names), names)), styled(normal, "  ")}
	var line []span
	for _, s := range steps {
		text := phrase.Stage(s.Gate)
		if when := strings.TrimSpace(p.timeOf(s.At)); when != "" {
			text += " " + when
		} else if s.At != nil && !s.At.Pos.IsZero() {
			line = append(line, withLeadingSpaces(2, keepTogether(normal, text)), positionSpan(s.At.Pos.Source, s.At.Pos.Line))
			continue
		}
		line = append(line, withLeadingSpaces(2, keepTogether(normal, text)))
	}

	if len(line) == 0 {
		line = []span{styled(faint, "not in the logs")}
	}
	p.wrapToWidth(label, p.width, 0, line...)
}

func (p *page) writeClocks(rows []model.ClockRow) {
	// Nodes of one process have no offset to report.
	rows = slices.DeleteFunc(slices.Clone(rows), func(r model.ClockRow) bool {
		return r.Low != nil && r.High != nil && *r.Low == 0 && *r.High == 0
	})
	if len(rows) == 0 {
		return
	}

	p.section("Clock offsets")
	for _, r := range rows {
		line := []span{styled(strong, "node "+r.To)}
		low, high := toDuration(r.Low), toDuration(r.High)
		if l := formatLatency(low, high); l != "" {
			line = append(line, styled(normal, "relative to node "+r.From+": "+l))
		} else {
			line = append(line, styled(normal, "relative to node "+r.From+": unknown"))
		}

		t := good
		switch r.Grade {
		case "approximate", "one-way", "none":
			t = warn
		case "contradictory":
			t = bad
		}

		line = append(line, withLeadingSpaces(2, styled(t, r.Grade)),
			withLeadingSpaces(2, keepTogether(faint, phrase.Count(r.Pairs)+phrase.Plural(r.Pairs, " message", " messages"))))
		if r.DriftPM != nil {
			line = append(line, withLeadingSpaces(2, keepTogether(faint, fmt.Sprintf("drift %.1f ppm", *r.DriftPM))))
		}
		if r.Steps > 0 {
			line = append(line, withLeadingSpaces(2, keepTogether(warn, phrase.Count(r.Steps)+phrase.Plural(r.Steps, " clock step", " clock steps"))))
		}
		p.wrap([]span{styled(normal, "    ")}, line...)
	}
}

func toDuration(n *int64) *time.Duration {
	if n == nil {
		return nil
	}
	return new(time.Duration(*n))
}

// GroupTitle returns the heading of a group.
func GroupTitle(name string) string {
	if name == "" {
		return "Cluster"
	}
	return "Group " + groupName(name)
}
