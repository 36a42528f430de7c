package diagnose

import (
	"cmp"
	"maps"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses"
	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/input/journal"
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

	in.Text, in.Mask = l.Text, l.MaskMapped
	if l.journal != nil {
		in.Faults, in.Operations, in.ReadJournal = l.journal.Faults, l.Operations(), l.journal.ReadLines
	}

	if lives := l.Timelines.Build(name); len(lives) > 0 {
		if l.Timelines.HadLateLines(name) {
			in.Recorder = recordLanes(lives)
		}

		last := lives[len(lives)-1]
		in.Messages, in.LeftMessages = last.PassagesNear(l.listMoments(in.Group), picture.MostMessages)
		in.Proposals = last.Proposals(timeline.Filter{})
		in.Events, in.LeftEvents = listEventsNear(last, l.listMoments(in.Group))
		in.Writer = last.Writer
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

// listMoments returns the times around which a long log is drawn in detail: its end, the answer's evidence and operations, and both
// ends of the first episode and of the newest ones.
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
	marked := journal.ListMarked(l.Operations())
	for _, o := range marked[:min(len(marked), mostEpisodes)] {
		moments = append(moments, o.Ended)
	}
	return slices.DeleteFunc(moments, func(at model.Stamp) bool { return at == model.NoStamp })
}

// listEventsNear returns up to [picture.MostLines] events, and how many it leaves out. Those are the changes of role and process, and
// the lines nearest to some moments in each lane.
func listEventsNear(t *timeline.Timeline, moments []model.Stamp) (events []model.Event, left int) {
	for _, lane := range t.Lanes {
		lo, hi := lane.Bounds()
		room := picture.MostLines / len(t.Lanes)

		kept := map[int]bool{}
		roles := lane.Roles()
		for _, r := range roles[max(len(roles)-room/8, 0):] {
			kept[int(r.At)] = true
		}
		for _, run := range lane.Incarnations[max(len(lane.Incarnations)-room/8, 0):] {
			kept[run.Begin] = true
		}

		centres := []int{hi}
		for _, at := range moments {
			i, _ := lane.PlaceAt(at)
			centres = append(centres, i)
		}
		slices.Sort(centres)
		centres = slices.Compact(centres)

		for distance := 0; distance <= hi-lo && len(kept) < room; distance++ {
			for _, i := range centres {
				kept[max(i-distance-1, lo)], kept[max(min(i+distance, hi-1), lo)] = true, true
			}
		}

		left += hi - lo
		for _, i := range slices.Sorted(maps.Keys(kept)) {
			if i < hi {
				e := lane.Event(i)
				e.Node = lane.Node
				events, left = append(events, e), left-1
			}
		}
	}
	return events, left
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
