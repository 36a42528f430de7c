package diagnose

import (
	"iter"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// mostMessages is how many messages of an incident a report holds: a quarter from
// before it begins.
const mostMessages = 200

// rowsAround limits the search for messages to this many events on each side of the incident's start.
const rowsAround = 1 << 13

// Messages adds the messages around the start of the main incident to the report, if the logs have messages and timestamps.
func (l *Logs) Messages(r *model.Report) {
	g := answer.MainGroup(r)
	if g == nil || g.Verdict == model.Healthy || len(g.Ledgers.Pairs) == 0 {
		return
	}

	begins, ok := beginning(g)
	if !ok {
		return
	}

	l.Timelines.Visit(g.Group, func(lives []*timeline.Timeline) {
		if len(lives) == 0 {
			return
		}
		t := lives[len(lives)-1]
		for p := range window(t.Passages(t.Around(begins, rowsAround)), begins) {
			g.Messages = append(g.Messages, row(t, &p))
		}
	})
}

// beginning is when the worst incident of a group begins.
func beginning(g *model.Group) (model.Stamp, bool) {
	var first *model.Episode
	for i := range g.Episodes {
		if e := &g.Episodes[i]; first == nil || first.Impact == model.NoImpact && e.Impact != model.NoImpact {
			first = e
		}
	}
	if first == nil || first.Start == nil {
		return 0, false
	}
	return phrase.DecodeStamp(first.Start), true
}

// window yields the last messages from before a moment, and then the next ones.
func window(all iter.Seq[model.Passage], begins model.Stamp) iter.Seq[model.Passage] {
	return func(yield func(model.Passage) bool) {
		var before []model.Passage
		left := mostMessages
		for p := range all {
			if left == mostMessages && at(&p) < begins {
				before = append(before, p)
				if len(before) > mostMessages/2 {
					before = append(before[:0], before[len(before)-mostMessages/4:]...)
				}
				continue
			}

			for _, b := range before[max(0, len(before)-mostMessages/4):] {
				left--
				if !yield(b) {
					return
				}
			}

			before = nil
			left--
			if !yield(p) || left <= 0 {
				return
			}
		}

		for _, b := range before[max(0, len(before)-mostMessages/4):] {
			if !yield(b) {
				return
			}
		}
	}
}

func at(p *model.Passage) model.Stamp {
	if p.Sent != nil {
		return p.Sent.Time
	}
	return p.Received.Time
}

func row(names model.Namer, p *model.Passage) model.MessageRow {
	e := p.Sent
	if e == nil {
		e = p.Received
	}

	out := model.MessageRow{Type: e.Type.String(), From: names.NodeName(e.From), To: names.NodeName(e.To), Fate: p.Fate}
	if e.Has(model.HasTerm) {
		out.Term = new(uint64(e.Term))
	}
	if index := e.Unshift(e.Index); e.Has(model.HasIndex) && index >= 0 {
		out.Index = new(uint64(index))
	}

	end := func(e *model.Event) (when *string, where *model.Where) {
		if e == nil {
			return nil, nil
		}
		if e.Time != model.NoStamp {
			when = new(e.Time.Time().UTC().Format(time.RFC3339Nano))
		}
		return when, &model.Where{Source: e.Pos.Source, Line: e.Pos.Line}
	}

	out.Sent, out.SentAt = end(p.Sent)
	out.Received, out.ReceivedAt = end(p.Received)
	return out
}
