package main

import (
	"cmp"
	"io"
	"iter"
	"slices"

	"github.com/raftdiag/raftdiag/internal/base/process/exit"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report"
	"github.com/raftdiag/raftdiag/timeline"
)

// A grid collects the columns of the groups that timeline shows.
type grid struct {
	topics report.Topic
	groups []*report.Columns
}

// newGrid returns a grid for the named topics, or for all if there are none.
func newGrid(topics []string) (*grid, error) {
	g := &grid{}
	for _, name := range topics {
		t, ok := report.TopicByName(name)
		if !ok {
			hint := cmp.Or(didYouMean(name, report.TopicNames()), " (hint: choose from "+quoteFirstFew(report.TopicNames())+")")
			return nil, exit.Usagef("unknown topic %q%s", name, hint)
		}
		g.topics |= t
	}
	return g, nil
}

// forGroup returns the columns of a group, creating them if needed.
func (g *grid) forGroup(group string, f timeline.Filter) *report.Columns {
	k := slices.IndexFunc(g.groups, func(c *report.Columns) bool { return c.Group == group })
	if k < 0 {
		k = len(g.groups)
		g.groups = append(g.groups, &report.Columns{Group: group, Topics: g.topics, Since: f.Since, Until: f.Until})
	}
	return g.groups[k]
}

// add adds the events of one incarnation of a group. x identifies the lost messages.
func (g *grid) add(t *timeline.Timeline, x *model.Transcript, f timeline.Filter) {
	lost := map[model.Position]model.Fate{}
	for i := range x.Passages {
		if m := &x.Passages[i]; m.Sent != nil && (m.Fate == model.LostOnWay || m.Fate == model.NotSent) {
			lost[m.Sent.Pos] = m.Fate
		}
	}
	c := g.forGroup(t.Group, f)
	for _, l := range t.Lanes {
		c.Add(l.Node, laneEvents(l), func(p model.Position) model.Fate { return lost[p] })
	}
}

func laneEvents(l *timeline.Lane) iter.Seq[model.Event] {
	return func(yield func(model.Event) bool) {
		lo, hi := l.Bounds()
		for i := lo; i < hi; i++ {
			if !yield(l.Event(i)) {
				return
			}
		}
	}
}

// addChronology adds the events that are not messages. An event without a group appears in every group.
func (g *grid) addChronology(sayings []model.Saying, f timeline.Filter) {
	for i := range sayings {
		if name := sayings[i].Event.Group; name != "" || len(g.groups) == 0 {
			g.forGroup(name, f)
		}
	}
	for _, c := range g.groups {
		c.Say(slices.DeleteFunc(slices.Clone(sayings), func(s model.Saying) bool {
			return s.Event.Group != "" && s.Event.Group != c.Group
		}))
	}
}

// write draws the groups one after the other.
func (g *grid) write(w io.Writer, o report.Options) error {
	for i, c := range g.groups {
		if i > 0 {
			if _, err := io.WriteString(w, "\n"); err != nil {
				return err
			}
		}
		if err := c.Write(w, o); err != nil {
			return err
		}
	}
	return nil
}
