package logs

import (
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// commitCauses explains H5: a majority has acknowledged the entry, but the leader's commit index does not advance.
func commitCauses(c *stalledEntry) []cause {
	var out []cause
	leader := c.Stall.Tenure.Leader
	who := []model.NodeID{leader}
	l := c.Stall.Tenure.Lane
	if l == nil {
		return nil
	}

	for _, p := range c.Places {
		if !p.Leader {
			continue
		}

		m := p.Marks[timeline.Matched]
		row, lastIndex, ok := l.LastRow(c.Stall.From, c.Stall.To)
		ok = ok && lastIndex < c.Stall.Index
		if at, held := c.MajorityAt(); !ok && held { // the leader's log may have been too short only for a while
			row, lastIndex, ok = l.ShortRow(at, c.Stall.To, c.Stall.Index)
		}

		switch {
		case ok:
			out = append(out, cause{causes.LogRegressed, who,
				say.Format("the leader's own log ends at {}, but followers have acknowledged entry {}", sayIndex(row, lastIndex), c.sayIndex()),
				check.AddQuotes(c.in.quote(row, "the leader's last index is {}", sayIndex(row, lastIndex)), c.quoteMatches()...)})
		case m.Answer == timeline.No:
			out = append(out, cause{causes.LeaderUnmatched, who, m.Why, check.AddQuotes(c.in.cite(m.Proof, m.Why), c.quoteMatches()...)})
		case m.Answer == timeline.CannotSay && m.Proof.OK():
			out = append(out, cause{causes.LeaderUnmatched, who, m.Why + ", and nothing shows that it counts itself",
				check.AddQuotes(c.in.cite(m.Proof, m.Why), c.quoteMatches()...)})
		}
	}

	if q, ok := l.CommitFellBack(c.Stall.From, c.Stall.To, c.Stall.Index); ok {
		out = append(out, cause{causes.HardstateUnpersisted, who,
			say.Format("a Ready carries a HardState with commit index {}, but the commit index then reverts", sayIndex(q, q.Event().Commit)),
			c.in.quote(q, "the commit index advanced here")})
	}

	if q, ok := l.Last(model.Misconfigured, c.Stall.To); ok {
		out = append(out, cause{causes.WrongQuorum, who, q.Event().Text, c.in.cite(q, q.Event().Text)})
	}
	return out
}

// quoteMatches quotes the lines that show the followers matching the entry.
func (c *stalledEntry) quoteMatches() []model.Quote {
	var out []model.Quote
	for _, p := range c.Places {
		if m := p.Marks[timeline.Matched]; !p.Leader && m.Answer == timeline.Yes {
			out = check.AddQuotes(out, c.in.quote(m.Proof, "node {}: {}", say.ID(c, p.Node), say.Part(m.Why))...)
		}
	}
	return out
}
