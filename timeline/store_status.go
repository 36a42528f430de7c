package timeline

import (
	"cmp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/model"
)

// maxStatuses limits the status outputs kept per source. The oldest are dropped.
const maxStatuses = 1 << 14

// addStatus stores a node's response to a status command. It belongs to no lane: a status output
// shows no messages, so their absence from it proves nothing.
func (f *sourceFeed) addStatus(e *model.Event) {
	if len(f.answers) == maxStatuses {
		f.answers = slices.Delete(f.answers, 0, maxStatuses/4)
	}
	kept := *e
	kept.Text, kept.Group, kept.Writer = strings.Clone(e.Text), strings.Clone(e.Group), strings.Clone(e.Writer)
	f.answers = append(f.answers, &kept)
}

// collectStatuses gathers the status outputs of all sources in input order.
func (t *Timelines) collectStatuses(feeds []*sourceFeed) {
	feeds = slices.Clone(feeds)
	slices.SortStableFunc(feeds, func(a, b *sourceFeed) int { return cmp.Compare(a.order, b.order) })
	for _, f := range feeds {
		t.answers = append(t.answers, f.answers...)
	}
}

// Answers returns the nodes' responses to status commands, as status events in input order.
func (t *Timelines) Answers() []*model.Event { return t.answers }
