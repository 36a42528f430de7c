package paperraft

import (
	"fmt"
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/model"
)

// checkRows returns the false marks and counts among the rows that follow a stuck entry.
func (t *Truth) checkRows(r *model.Report) (wrong []string) {
	e := t.findEntry(r)
	if e == nil {
		return nil
	}

	// A stall continues across terms, so a step may have been passed under any of its leaders.
	entries := append(slices.Clone(t.entries), e)
	for _, row := range r.Answer.Hypotheses {
		if row.ID == "" {
			continue
		}

		isPassed := slices.ContainsFunc(entries, func(e *stuckEntry) bool { return e.hasPassed(row.Point) })
		if row.Mark == model.MarkShown && !isPassed {
			wrong = append(wrong, fmt.Sprintf("mark: %s is shown, but no follower passed it", row.ID))
		}
		if row.Count != nil && !t.isTrueCount(e, row) {
			wrong = append(wrong, fmt.Sprintf("count: %s %s", row.ID, row.Counts))
		}
	}
	return wrong
}

// findEntry returns the entry that the answer's episode follows, or nil if that episode is not about the stall.
func (t *Truth) findEntry(r *model.Report) *stuckEntry {
	if r.Answer.Episode == nil || len(r.Groups) == 0 {
		return nil
	}

	// The rows of an election are about votes.
	episode := r.Groups[0].Episodes[*r.Answer.Episode]
	if episode.Term == nil || ListNamed(r.Answer) == nil {
		return nil
	}

	i := slices.IndexFunc(t.entries, func(e *stuckEntry) bool { return e.term == Term(*episode.Term) })
	if i < 0 {
		return nil
	}
	e := t.entries[i]
	if episode.Index == nil {
		return e
	}

	// A report may follow a later entry, or one of an earlier term.
	index := Index(int(*episode.Index) - t.run.Logging.Printed(0))
	if index <= e.commit {
		return nil
	}
	return t.run.followEntry(e.leadership, index)
}

// hasPassed reports whether the entry passed the step of a hypothesis towards any follower.
func (e *stuckEntry) hasPassed(point string) bool {
	passes := func(m *Message) bool {
		switch point {
		case H1:
			return m.isSent()
		case H2:
			return m.Reply != nil && m.Reply.isSent()
		case H3:
			return m.hasArrived()
		}
		return false
	}

	return point != H5 && slices.ContainsFunc(e.links, func(k link) bool {
		return k.furthest == counted || slices.ContainsFunc(k.attempts, passes)
	})
}

// isTrueCount reports whether the figure of a row is that of the truth.
func (t *Truth) isTrueCount(e *stuckEntry, row model.HypothesisRow) bool {
	n := int(*row.Count)
	isReplySent := func(m *Message) bool { return m.Reply != nil && m.Reply.isSent() }
	hasReplyArrived := func(m *Message) bool { return m.Reply != nil && m.Reply.hasArrived() }

	switch row.Point {
	case H1:
		return t.isSum(n, e, (*Message).isSent)
	case H2:
		return t.isSum(n, e, isReplySent)
	case H3:
		return t.isSum(n, e, (*Message).hasArrived) || t.isSum(n, e, hasReplyArrived)
	case H5: // a report has no negative index
		return n == 0 || n < t.run.Logging.Printed(e.index)
	}

	// The lines may leave open which acknowledgements the leader counts.
	voters := 1 + e.count(counted)
	if row.Mark == model.MarkUndecided || !t.run.showsMatch(e.leader) {
		return voters <= n && n <= voters+e.count(uncounted)
	}
	return n == voters
}

// isSum reports whether n is a fair count of the leader's appends that satisfy counts, while the entry waited.
func (t *Truth) isSum(n int, e *stuckEntry, counts func(*Message) bool) bool {
	choices := []func(*Message) bool{
		func(*Message) bool { return true },
		func(m *Message) bool { return len(m.Entries) > 0 && m.last() > m.Match }, // with entries that the follower lacks
		func(m *Message) bool { return m.Index < e.index && e.index <= m.last() }, // with the stuck entry among them
	}

	// The entry still waits if its leader is elected again.
	for _, until := range []time.Duration{e.to, t.run.End} {
		for _, isChosen := range choices {
			sums := t.listSums(e, until, func(m *Message) bool { return isChosen(m) && counts(m) })
			if slices.ContainsFunc(sums, func(s bounds) bool { return s.least <= n && n <= s.most }) {
				return true
			}
		}
	}
	return false
}

type bounds struct{ least, most int }

// listSums counts the chosen appends for each subset of the followers. Those in flight at either end of the time may be counted
// or not, and so may those that a lagging follower was owed before the entry.
func (t *Truth) listSums(e *stuckEntry, until time.Duration, counts func(*Message) bool) (sums []bounds) {
	flight := 2*(t.run.Latency+t.run.Jitter) + time.Millisecond

	// A leader that was elected during the stall has owed a commit from its first append.
	start := e.since
	if e.term > t.run.lastCommit(t.run.End).Term {
		start = e.from
	}

	for _, k := range e.links {
		owedSince := start
		for _, m := range k.attempts {
			owedSince = min(owedSince, m.Made)
		}

		var own bounds
		for _, m := range t.run.Messages {
			isOnLink := m.Type == Append && m.From == e.leader && m.To == k.follower
			if !isOnLink || m.Made < owedSince-flight || m.Made > until || !counts(m) {
				continue
			}
			own.most++
			if m.Made > e.since+flight && m.Made < until-flight {
				own.least++
			}
		}

		for _, s := range sums {
			sums = append(sums, bounds{s.least + own.least, s.most + own.most})
		}
		sums = append(sums, own)
	}
	return sums
}
