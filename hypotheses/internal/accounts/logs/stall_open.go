package logs

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/hypotheses/internal/where"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// If the ledger does not locate a stall, its span lists the points that remain, and asks for what would decide between them.

// suspects scores the possible failure points. Each follower spreads an equal weight over the gates at which it may have
// stopped, and the scores are normalised to a sum of 1.
func (c *stalledEntry) suspects(r where.Ruling) []model.Suspect {
	score := map[*catalogue.Hypothesis]float64{}
	total := 0.0
	for i := range c.Places {
		p := &c.Places[i]
		if p.Leader {
			continue
		}

		open := c.listOpenGates(p, r)
		for _, g := range open {
			score[catalogue.PointAt(g)] += 1 / float64(len(open))
			total += 1 / float64(len(open))
		}
	}

	// Followers that have acknowledged the entry leave H4 open if the leader may not count them.
	if score[catalogue.NoQuorum] == 0 && slices.Contains(r.Open, catalogue.NoQuorum.Name) && r.From == timeline.Matched {
		score[catalogue.NoQuorum] += 0.5
		total += 0.5
	}

	// H5 is the leader's own gate, and weighs half as much as a follower.
	if r.To == timeline.Committed {
		score[catalogue.NoCommitAdvance] += 0.5
		total += 0.5
	}

	out := []model.Suspect{}
	for _, h := range catalogue.Points {
		if s := score[h]; s > 0 {
			percent := int(100*s/total + 0.5)
			out = append(out, model.Suspect{Name: h.Name, Score: float64(percent) / 100})
		}
	}

	slices.SortStableFunc(out, func(a, b model.Suspect) int { return cmp.Compare(b.Score, a.Score) })
	return out
}

// listOpenGates returns the gates within a ruling at which a follower may have stopped.
func (c *stalledEntry) listOpenGates(p *timeline.Place, r where.Ruling) (open []timeline.Gate) {
	for g := r.From; g <= min(r.To, timeline.Matched); g++ {
		cannotRespond := g == timeline.Heard && (p.Refused || p.EndsEarly)
		if c.Answer(p, g) != timeline.Yes && !cannotRespond && slices.Contains(r.Open, catalogue.PointAt(g).Name) {
			open = append(open, g)
		}

		// A voter that may be down is H4, wherever its messages stop.
		if c.Answer(p, g) == timeline.No && !p.Refused && !p.IsUnheard {
			break
		}
	}
	return open
}

// ask returns a request for the logs, or else for the one log statement, that would locate the failure.
func (c *stalledEntry) ask(r where.Ruling) string {
	// The first stage that is open decides, for all voters that lack the same thing there.
	ask := r.Ask
	var nodes []model.NodeID
	for g := max(r.From, timeline.Sent); g <= min(r.To, timeline.Matched); g++ {
		for _, p := range c.Places {
			stage := p.Ledger.Stages[g]
			if p.Refused {
				stage.Ask, stage.AskOf = "add the {log|logs} of {node}", p.Node
			} else if c.Answer(&p, g) != timeline.CannotSay {
				continue
			}

			ask = cmp.Or(ask, stage.Ask)
			if stage.Ask == ask && !slices.Contains(nodes, stage.AskOf) {
				nodes = append(nodes, stage.AskOf)
			}
		}
	}

	ask = cmp.Or(ask, "repeat the run for longer, and keep the whole log of each node")
	return say.ForIDs(c, say.Phrase(ask), nodes)
}
