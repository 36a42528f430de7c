package diagnose

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses"
	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/picture"
	"github.com/raftdiag/raftdiag/timeline"
)

// Picture builds the HTML model for the report's worst group. rec must have been attached with Options.Tap.
func (l *Logs) Picture(r *model.Report, rec *picture.Recorder) *picture.Model {
	return l.draw(picture.Input{Report: r, Recorder: rec})
}

// PictureAs is Picture for a report that has renamed its groups, as one on several test runs does. logged is the name of the worst group
// in these logs.
func (l *Logs) PictureAs(r *model.Report, rec *picture.Recorder, logged string) *picture.Model {
	return l.draw(picture.Input{Report: r, Recorder: rec, LoggedAs: &logged})
}

// Lanes sets the lanes of the report's worst group. It is much cheaper than Picture, which pairs the messages, and takes the
// same rec.
func (l *Logs) Lanes(r *model.Report, rec *picture.Recorder) {
	if g := answer.MainGroup(r); g != nil {
		whole := *r
		whole.ShowsPayloads = true // they become a part of the report, which is masked when it is written
		g.Lanes = l.draw(picture.Input{Report: &whole, Recorder: rec, IsOnlyLanes: true}).Lanes()
	}
}

func (l *Logs) draw(in picture.Input) *picture.Model {
	r := in.Report
	in.Group, in.Node = answer.MainGroup(r), l.Node
	if in.Group == nil {
		return picture.Build(in)
	}

	name := *cmp.Or(in.LoggedAs, &in.Group.Group)
	in.Sayings = hypotheses.GroupChronology(l.Timelines.Speakers(), name, l.judgeOptions(Options{}))
	if in.IsOnlyLanes || l.Timelines.CountNodes(name) > hypotheses.MostNodes {
		return picture.Build(in)
	}
	if lives := l.Timelines.Build(name); len(lives) > 0 {
		if l.Timelines.HadLateLines(name) {
			in.Recorder = recordLanes(lives)
		}

		last := lives[len(lives)-1]
		in.Messages, in.LeftMessages = last.PassagesNear(l.listMoments(in.Group), picture.MostMessages)
		in.Proposals = last.Proposals(timeline.Filter{})
		in.Text, in.Mask, in.Writer = l.Text, l.MaskMapped, last.Writer
		if len(in.Group.Ledgers.Pairs) > 0 {
			in.Sequence = l.findSubject(r, in.Group, lives, Options{}).drawer(lives)
		}
		in.Scenes = func(a *model.Answer, hasWrite bool) []model.Scene {
			return l.drawFindings(a, in.Group, lives, hasWrite)
		}
		if in.Group.Latency != nil {
			in.Writes = plotWrites(last, in.Group)
		}
	}
	return picture.Build(in)
}

// listMoments returns the times around which a long log is drawn in detail: its end, the answer's evidence, and both ends of
// the first episode and of the newest ones.
func (l *Logs) listMoments(g *model.Group) []model.Stamp {
	const mostEpisodes = 50 // each end then has some thousand messages

	moments := []model.Stamp{l.End()}
	for i, e := range g.Episodes {
		if i == 0 || i >= len(g.Episodes)-mostEpisodes {
			moments = append(moments, phrase.DecodeStamp(e.Start), phrase.DecodeStamp(e.End))
		}
	}
	if g.Answer != nil {
		for _, q := range g.Answer.Proof {
			moments = append(moments, phrase.DecodeStamp(&q.Time))
		}
	}
	return slices.DeleteFunc(moments, func(at model.Stamp) bool { return at == model.NoStamp })
}

// recordLanes records the lines that the lanes of one source have kept. The recorder of the reading has also seen those of stopped
// instances, and would draw a node as the leader for the last heartbeat of its predecessor.
func recordLanes(lives []*timeline.Timeline) *picture.Recorder {
	var rows []timeline.Proof
	for _, life := range lives {
		for _, lane := range life.Lanes {
			for i, end := lane.Bounds(); i < end; i++ {
				rows = append(rows, lane.Proof(i))
			}
		}
	}
	slices.SortStableFunc(rows, func(a, b timeline.Proof) int { return cmp.Compare(a.Position().Line, b.Position().Line) })

	rec := &picture.Recorder{}
	add := rec.Tap(rows[0].Position().Source, 0, func(*model.Event) {})
	var e model.Event
	for _, p := range rows {
		p.Lane.ReadEvent(p.I, &e)
		add(&e)
	}
	return rec
}
