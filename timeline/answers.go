package timeline

import (
	"cmp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag"
)

// mostAnswers is how many answers to status commands of one source are kept: the newest.
const mostAnswers = 1 << 14

// addStatus stores a node's response to a status command. It belongs to no lane: a status output
// shows no messages, so their absence from it proves nothing.
func (f *sourceFeed) addStatus(e *raftdiag.Event) {
	if len(f.answers) == mostAnswers {
		f.answers = slices.Delete(f.answers, 0, mostAnswers/4)
	}
	kept := *e
	kept.Text, kept.Group, kept.Writer = strings.Clone(e.Text), strings.Clone(e.Group), strings.Clone(e.Writer)
	f.answers = append(f.answers, &kept)
}

// collectAnswers puts the answers of all sources into the order of the inputs.
func (t *Timelines) collectAnswers(feeds []*sourceFeed) {
	feeds = slices.Clone(feeds)
	slices.SortStableFunc(feeds, func(a, b *sourceFeed) int { return cmp.Compare(a.order, b.order) })
	for _, f := range feeds {
		t.answers = append(t.answers, f.answers...)
	}
}

// Answers are what nodes answered to status commands, as events of kind status, in the
// order of the inputs.
func (t *Timelines) Answers() []*raftdiag.Event { return t.answers }
