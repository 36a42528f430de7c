package export

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/picture"
)

// A link is the key by which messages are merged into one arrow.
type link struct {
	from, to int
	kind     string
	fate     model.Fate
}

// A step is an arrow between two nodes, or a note over one, or over all (from -1).
type step struct {
	at int64
	link
	note  bool
	gap   bool // where steps are left out
	text  string
	times int   // the number of messages merged into the arrow
	index int64 // the last entry that they are about

	message *picture.Message // the first of them
}

// An excerpt is the chronological steps of the incident, or of the whole log if there was none.
type excerpt struct {
	*Run
	steps         []step
	beats         int64 // delivered heartbeats, which get no step
	before, after int64 // messages outside of the incident
	from, to      int64
}

// leadIn is how many messages from before the incident an excerpt has.
const leadIn = 12

func (r *Run) excerpt() *excerpt {
	m := r.Model
	d := &excerpt{Run: r, to: m.End}
	e := d.incident()
	var list []picture.Message
	for x := range m.All() {
		if routine(&x) {
			d.beats++
			continue
		}
		list = append(list, x)
	}

	if e != nil {
		d.from, d.to = e.From, e.To
		first, _ := slices.BinarySearchFunc(list, e.From, func(x picture.Message, t int64) int { return cmp.Compare(x.Sent, t) })
		if first > 0 {
			d.from = min(d.from, list[max(0, first-leadIn)].Sent)
		}
		d.note(e.From, -1, "Incident starts: "+e.Says)
		if !e.Open {
			d.note(e.To, -1, "The incident ends")
		}
	}

	for i := range list {
		x := &list[i]
		switch {
		case x.Sent < d.from:
			d.before++
		case x.Sent > d.to:
			d.after++
		default:
			s := step{at: x.Sent, link: link{x.From, x.To, x.Type, x.Fate}, times: 1, index: x.LoggedIndex(), message: x}
			if x.Type == "append" {
				s.index += int64(x.Entries) // the message names the entry before those that it carries
			}
			d.steps = append(d.steps, s)
		}
	}

	for i := range m.Nodes {
		d.addNodeNotes(i)
	}

	for _, t := range m.Troubles {
		if at := m.Aligned(t.Node, t.From); t.Kind != "lost" && at <= d.to && m.Aligned(t.Node, t.Until) >= d.from {
			d.note(max(at, d.from), t.Node, t.Says+times(t.Times))
		}
	}

	slices.SortStableFunc(d.steps, func(x, y step) int { return cmp.Compare(x.at, y.at) })
	return d
}

func times(n int) string {
	if n < 2 {
		return ""
	}
	return fmt.Sprintf(" (%d times)", n)
}

func (d *excerpt) note(at int64, node int, text string) {
	d.steps = append(d.steps, step{at: at, link: link{from: node, to: node}, note: true, text: text})
}

// addNodeNotes adds a node's state at the start of the incident, and its changes during it.
func (d *excerpt) addNodeNotes(i int) {
	n := &d.Model.Nodes[i]
	at := func(us int64) int64 { return d.Model.Aligned(i, us) }
	within := func(us int64) bool { return at(us) >= d.from && at(us) <= d.to }
	for k, run := range n.Runs {
		if k > 0 && within(run.From) {
			d.note(at(run.From), i, "restarts")
		}
		switch {
		case run.End == "runs":
		case within(run.To) && run.End == "stopped":
			d.note(at(run.To), i, "shuts down")
		case within(run.To):
			d.note(at(run.To), i, "dies")
		case at(run.To) < d.from && (k+1 == len(n.Runs) || at(n.Runs[k+1].From) > d.from):
			d.note(d.from, i, "is down")
		}
	}

	for _, r := range n.Roles {
		text := "becomes leader"
		if r.Role == "candidate" {
			text = "campaigns"
		}
		if r.Term > 0 {
			text += fmt.Sprintf(" in term %d", r.Term)
		}
		if r.Role == "candidate" {
			text += times(r.Times)
		}

		switch {
		case within(r.From):
			d.note(at(r.From), i, text)
		case at(r.From) < d.from && at(r.To) >= d.from:
			d.note(d.from, i, text+", since "+d.clock(at(r.From)))
		}

		if r.Role == "leader" && within(r.To) && r.To < d.Model.End && !d.ends(n, r.To) {
			d.note(at(r.To), i, "loses leadership")
		}
	}

	if p := n.Pause; p != nil && at(p[0]) <= d.to && at(p[1]) >= d.from {
		d.note(max(at(p[0]), d.from), i, "is paused")
		if within(p[1]) {
			d.note(at(p[1]), i, "resumes")
		}
	}
}

// ends reports whether a node's process or log ends at the given time, which would explain its loss of leadership.
func (d *excerpt) ends(n *picture.Node, at int64) bool {
	return slices.ContainsFunc(n.Runs, func(r picture.Run) bool { return r.To == at || r.Last == at }) || n.Pause != nil && n.Pause[0] == at
}

// cutMiddle shortens steps to the limit by removing those in the middle, and returns the number of messages removed.
func cutMiddle(steps []step, limit int) ([]step, int) {
	if len(steps) <= limit {
		return steps, 0
	}

	head := limit * 2 / 3
	tail := len(steps) - (limit - head - 1)
	cut := 0
	for _, s := range steps[head:tail] {
		cut += s.times
	}

	gap := step{at: steps[head].at, link: link{from: -1, to: -1}, note: true, gap: true}
	return slices.Concat(steps[:head], []step{gap}, steps[tail:]), cut
}

// clock is the time of day, in UTC, or the value of the counter of logs without a clock.
func (d *excerpt) clock(at int64) string {
	return phrase.FormatTime(time.UnixMicro(d.Model.Start+at).UTC(), "15:04:05.000")
}

// describeOmitted reports how many messages are left out.
func (d *excerpt) describeOmitted(cut int) string {
	var parts []string
	for _, p := range []struct {
		n    int64
		what string
	}{{d.beats, "delivered heartbeats"}, {d.before, "messages before the incident"}, {d.after, "after it"},
		{int64(cut), "in the middle"}, {d.Model.Messages.Left, "far from the incident"}} {
		if p.n > 0 {
			parts = append(parts, fmt.Sprintf("%d %s", p.n, p.what))
		}
	}

	switch {
	case len(parts) > 0:
		return "Omitted: " + strings.Join(parts, ", ")
	case len(d.Model.Messages.Sent) == 0 && len(d.Model.Nodes) > 0:
		return "Raft messages are not recorded at this log level"
	}
	return ""
}

func (s *step) describe() string { return s.describeMessage() + s.describeFate() + times(s.times) }

func (s *step) describeMessage() string {
	if s.index > 0 && (s.kind == "append" || s.kind == "answer") {
		return fmt.Sprintf("%s up to %d", s.message.Label, s.index)
	}
	return s.message.Label
}

// describeFate describes the fate of a message, unless it arrived.
func (s *step) describeFate() string {
	if w := fateWords[s.fate]; w != "" {
		return ", " + w
	}
	return ""
}
