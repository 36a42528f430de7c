package diagnose

import (
	"github.com/raftdiag/raftdiag/hypotheses"
	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/picture"
	"github.com/raftdiag/raftdiag/report/chart"
	"github.com/raftdiag/raftdiag/timeline"
)

// Draw builds the HTML model for the report's worst group.
func (l *Logs) Draw(r *model.Report) *picture.Model {
	g := answer.MainGroup(r)
	if g == nil {
		return picture.Build(picture.Input{Report: r})
	}
	return l.draw(r, l.axisInput(g, g.Group, r.Inputs), g.Group)
}

// DrawAs is Draw for a report on more than these logs, as one on several test runs is. logged is the name of its worst group in them.
func (l *Logs) DrawAs(r *model.Report, logged string) *picture.Model {
	return l.draw(r, l.axisInput(answer.MainGroup(r), logged, l.Inputs), logged)
}

// Lanes sets the lanes of the report's worst group. It is much cheaper than Draw, which pairs the messages.
func (l *Logs) Lanes(r *model.Report) {
	g := answer.MainGroup(r)
	if g == nil {
		return
	}

	in := l.axisInput(g, g.Group, r.Inputs)
	add := func(lives []*timeline.Timeline) {
		in.Lives = lives
		g.Lanes = chart.NewAxisBuilder(r, answerOn(r, g), in).Axis.Lanes()
	}
	if !l.hasTimeline(g.Group) {
		add(nil)
		return
	}
	l.Timelines.Visit(g.Group, add)
}

// hasTimeline reports whether a group has few enough nodes to be judged.
func (l *Logs) hasTimeline(group string) bool {
	return l.Timelines.CountNodes(group) <= hypotheses.MostNodes
}

// axisInput returns the input of a group's axis, without its lives. logged is its name in these logs.
func (l *Logs) axisInput(g *model.Group, logged string, inputs []model.Input) chart.AxisInput {
	in := chart.AxisInput{Input: chart.Input{Group: g}, Inputs: inputs, Text: l.Text, Mask: l.MaskedQuote}
	in.Histories, in.Sayings = hypotheses.GroupHistory(l.Timelines.Speakers(), logged, l.judgeOptions(Options{}))
	return in
}

func (l *Logs) draw(r *model.Report, axis chart.AxisInput, logged string) *picture.Model {
	g := axis.Group
	if l.journal != nil {
		axis.Faults, axis.Operations, axis.ReadJournal = l.journal.Faults, l.Operations(), l.journal.ReadLines
	}
	if l.hasTimeline(logged) {
		axis.Lives = l.Timelines.Build(logged)
	}

	in, lives := picture.Input{Report: r, Group: g, Logs: axis}, axis.Lives
	if len(lives) == 0 {
		return picture.Build(in)
	}

	if len(g.Ledgers.Pairs) > 0 {
		in.Sequence = l.findSubject(r, g, lives, Options{}).drawer(lives)
	}
	in.Scenes = func(a *model.Answer, hasWrite bool) []model.Scene { return l.drawFindings(a, g, lives, hasWrite) }
	if g.Latency != nil {
		in.Writes = plotWrites(lives[len(lives)-1], g)
	}
	return picture.Build(in)
}
