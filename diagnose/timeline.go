package diagnose

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report"
	"github.com/raftdiag/raftdiag/timeline"
)

// Timeline sums up the lives of a group of r, which are as [timeline.Timelines.Build] returns them. The parts come with the life
// of the stuck write first, and then from the newest. Their transcripts have no messages or proposals yet.
//
// It also returns the events of the nodes, in no order. With f.Index, it follows that entry and returns nothing else.
func (l *Logs) Timeline(r *model.Report, lives []*timeline.Timeline, f timeline.Filter, o Options) ([]report.TimelinePart, []model.Saying) {
	if len(lives) == 0 {
		return nil, nil
	}

	g := findGroup(r, lives[0].Group)
	s := l.findSubject(r, g, lives, o)

	var parts []report.TimelinePart
	var events []model.Saying
	for _, t := range lives {
		part := report.TimelinePart{Judged: g, Transcript: &model.Transcript{Group: t.Group}, Life: t.Life, Lives: t.Lives}
		if g != nil && t.Life == t.Lives-1 {
			part.Transcript.Losses = answer.ListLosses(g)
		}

		links := t.Links(f)
		if len(links) > 0 || s.stall != nil || f.Index != 0 {
			part.Write = s.follow(t, f)
		}
		if part.Write != nil {
			part.Resolution = t.Resolution()
		}
		if f.Index == 0 {
			part.Links = nameLinks(links, t)
			events = append(events, listEvents(t, links, g, f)...)
		}
		isOfAll := f.Index == 0 && f.From == 0 && f.To == 0
		if isOfAll && t == s.life || f.Index != 0 && part.Write.IsDisputed {
			part.Scenes = l.drawFindings(answerOn(r, g), g, lives, s.hasDiagram())
		}
		parts = append(parts, part)
	}

	slices.Reverse(parts)
	first := slices.IndexFunc(parts, func(part report.TimelinePart) bool { return part.Life == s.life.Life })
	return slices.Concat(parts[first:first+1], parts[:first], parts[first+1:]), events
}

func nameLinks(links []timeline.Link, t *timeline.Timeline) (named []report.Link) {
	name := func(id model.NodeID) string {
		if id == 0 {
			return "?"
		}
		return t.NodeName(id)
	}

	for _, l := range links {
		named = append(named, report.Link{From: name(l.From), To: name(l.To), Type: l.Type, OfSnapshot: l.OfSnapshot,
			Sent: l.Sent, Delivered: l.Delivered, Lost: l.Lost, NotSent: l.NotSent, InFlight: l.InFlight, Unknown: l.Unknown,
			Median: l.Median, Resolution: t.Resolution()})
	}
	return named
}
