package diagnose

import (
	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses"
	"github.com/raftdiag/raftdiag/picture"
	"github.com/raftdiag/raftdiag/timeline"
)

// Picture makes the page about the group of a report that is worst off. rec must
// have been tapped into the reading (Options.Tap).
func (l *Logs) Picture(r *raftdiag.Report, rec *picture.Recorder) *picture.Model {
	return l.draw(r, rec, true)
}

// Lanes sets the lanes of the group of a report that is worst off. It takes far less
// than Picture, which pairs the messages; rec is as there.
func (l *Logs) Lanes(r *raftdiag.Report, rec *picture.Recorder) {
	if g := picture.Worst(r); g != nil {
		g.Lanes = l.draw(r, rec, false).Lanes()
	}
}

func (l *Logs) draw(r *raftdiag.Report, rec *picture.Recorder, messages bool) *picture.Model {
	in := picture.Input{Report: r, Group: picture.Worst(r), Recorder: rec, Node: l.Node}
	if in.Group == nil {
		return picture.Build(in)
	}
	name := in.Group.Group
	in.Sayings = hypotheses.GroupChronology(l.Timelines.Speakers(), name, l.judging(Options{}))
	if !messages {
		return picture.Build(in)
	}
	if lives := l.Timelines.Build(name); len(lives) > 0 {
		last := lives[len(lives)-1]
		in.Messages, in.Proposals = last.Passages(timeline.Filter{}), last.Proposals(timeline.Filter{})
	}
	return picture.Build(in)
}
