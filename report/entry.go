package report

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report/chart"
	"github.com/raftdiag/raftdiag/report/screen"
)

// messageRows is the room for the messages of one entry: two thirds of a screen.
const messageRows = 15

// IntroduceSlowest returns the line above the slowest of some writes.
func IntroduceSlowest(writes int) string {
	return "The slowest of " + phrase.Count(writes) + phrase.Plural(writes, " timed write:", " timed writes:")
}

// WriteEntry writes the write of each part with the positions of its lines, and its messages in groups.
func (v *TimelineView) WriteEntry(w io.Writer, o Options) error {
	v = maskInput(v, o)
	parts := v.Parts
	isAbsent := func(part TimelinePart) bool { return part.Write.Outcome == chart.Absent }
	if shown := slices.DeleteFunc(slices.Clone(parts), isAbsent); len(shown) > 0 {
		parts = shown
	}

	p := newPage(o)
	p.resolution = v.findResolution()
	p.dir = positionSpan(screen.SharedDir(v.Inputs), 0).text
	if v.Heading != "" {
		p.wrap(nil, styled(normal, v.Heading))
	}
	if len(parts) == 0 {
		p.line(styled(warn, noMessages))
	}
	for i, part := range parts {
		if i > 0 {
			p.blank()
		}

		p.writeEntry(part.Write, true)
		p.writeScenes(part.Scenes)
		top := p.height()
		p.writeLosses(part.Transcript)
		if list := part.Transcript.Passages; len(list) > 0 {
			p.separate()
			p.writeMessageGroups(list, part.Judged, messageRows-(p.height()-top))
		}
	}

	_, err := io.WriteString(w, p.b.String())
	return err
}

func (p *page) height() int { return strings.Count(p.b.String(), "\n") }

// clockTime is an event's time of day, or its line in a log without timestamps.
func (p *page) clockTime(e *model.Event) string {
	if e.Time == model.NoStamp {
		return fmt.Sprintf("line %d", e.Pos.Line)
	}
	return p.timeOf(e)
}

// A messageGroup identifies the messages of one type, term and fate from one node to another.
type messageGroup struct {
	from, to model.NodeID
	kind     model.MessageType
	term     model.Term
	reject   bool
	fate     model.Fate

	isOfSnapshot bool
}

// writeMessageGroups writes the messages in groups, in about as many rows as are left. Messages
// that were not delivered get the room first.
func (p *page) writeMessageGroups(list []model.Passage, g *model.Group, room int) {
	var order []messageGroup
	groups := map[messageGroup][]*model.Event{}
	for i := range list {
		if e := sendOrReceive(&list[i]); e != nil {
			k := messageGroup{cmp.Or(e.From, e.Node), cmp.Or(e.To, e.Node), e.Type, e.Term, e.Reject, list[i].Fate, e.OfSnapshot}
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
			last = p.clockTime(events[len(events)-1])
		}

		message := fmt.Sprintf("%s->%s %s", k.from, k.to, answer.NameLine(g, k.kind, k.isOfSnapshot))
		if k.reject {
			message += " rejected"
		}
		if k.term > 0 {
			message += fmt.Sprintf(" term=%d", k.term)
		}

		word, _, t := describeFate(k.fate)
		if k.fate == model.InFlight { // it may not have been sent yet
			word = "logs end first"
		}

		rows = append(rows, []span{styled(normal, p.clockTime(events[0])), styled(normal, last), styled(normal, phrase.Count(len(events))),
			styled(normal, message), styled(t, strings.ToLower(word))})
	}

	if p.gridWidth(rows) > p.width {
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
