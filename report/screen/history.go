package screen

import (
	"fmt"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
)

// describeEarlier describes each kind of incident that began before that of the answer, newest first.
func (b *builder) describeEarlier() (texts []string) {
	a, g := b.answer, b.group
	now := phrase.ParseTime(a.Since)
	if e := b.episode; e != nil && e.Start != nil {
		if start := phrase.ParseTime(e.Start); now.IsZero() || start.Before(now) {
			now = start
		}
	}

	for i := range g.History {
		row := &g.History[i]
		isAtEnd := row.First != nil && !phrase.ParseTime(row.First).Before(b.To)
		isEarlier := a.State == model.Fine || row.First != nil && phrase.ParseTime(row.First).Before(now)
		if isEarlier && !row.IsRoutine && !isAtEnd {
			texts = append(texts, b.describeHistoryRow(row))
		}
	}
	return texts
}

// describeHistoryRow formats a row, as in "431 leader changes in 51 days, 12 on the last day, the last at …".
func (b *builder) describeHistoryRow(row *model.HistoryRow) string {
	text := phrase.Count(row.Count) + " " + answer.NameEvents(row.Kind, row.Count)
	if row.Says != "" {
		text = answer.WithoutStop(row.Says)
		if row.Certainty != model.Proven {
			text += " (likely)"
		}
		if row.Count > 1 {
			text += ", " + phrase.Times(row.Count)
		}
	}

	first, last := phrase.ParseTime(row.First), phrase.ParseTime(row.Last)
	switch n := len(row.Days); {
	case last.IsZero():
	case row.Count == 1:
		text += ", at " + b.Moment(last)
	case n > 1 && row.Days[n-1].Day == b.To.UTC().Format(time.DateOnly):
		text += fmt.Sprintf(" in %s, %s on the last day, the last at %s",
			phrase.Duration(last.Sub(first)), phrase.Count(row.Days[n-1].Count), last.UTC().Format(time.TimeOnly))
	default:
		text += fmt.Sprintf(" in %s, the last at %s", phrase.Duration(last.Sub(first)), b.Moment(last))
	}

	// Shorter periods are failovers, whose length adds little.
	if from, to := phrase.ParseTime(row.LeaderlessFrom), phrase.ParseTime(row.LeaderlessTo); to.Sub(from) >= 30*time.Second {
		text += fmt.Sprintf(". Longest time without a leader: %s from %s", phrase.Duration(to.Sub(from)), b.Moment(from))
	}

	if row.Count > 1 && len(row.Nodes) > 1 && row.Nodes[0].Count > row.Nodes[len(row.Nodes)-1].Count {
		lead := ". By node: "
		if row.Kind == model.KindLeaderChange {
			lead = ". By old leader: "
		}
		text += lead + answer.CountByNode(row, 3)
	}
	return text + "."
}

// describeRoutine counts the routine events in one sentence. It is empty where the
// logs have no more than a first start and a last stop.
func (b *builder) describeRoutine() string {
	var parts []string
	var last time.Time
	hasMore := false
	for _, row := range b.group.History {
		if row.IsRoutine && row.Kind != model.KindStart {
			parts = append(parts, phrase.Count(row.Count)+" "+answer.NameEvents(row.Kind, row.Count))
			hasMore = hasMore || row.Kind != model.KindStop
			if at := phrase.ParseTime(row.Last); at.After(last) {
				last = at
			}
		}
	}

	switch {
	case !hasMore:
		return ""
	case last.IsZero():
		return phrase.List(parts) + "."
	}
	return phrase.List(parts) + ", up to " + b.Moment(last) + "."
}
