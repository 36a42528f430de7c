package logs

import (
	"cmp"
	"fmt"
	"slices"
	"sort"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/where"
	"github.com/raftdiag/raftdiag/internal/text/phrase"
	"github.com/raftdiag/raftdiag/timeline"
)

// newSpan returns a span with the stall's start, end and state, and the progress of each voter.
func (c *stalledEntry) newSpan() *span {
	s := c.Stall
	ten := c.Stall.Tenure
	at, end := s.Receipt, s.CommitHeard
	if l := ten.Lane; l != nil {
		at = l.Proof(s.From)
		end = timeline.Proof{}
		_, hi := l.Bounds()
		if !s.Open {
			end = l.Proof(s.To)
		} else if ten.End < hi && !c.leavesNoLeader() {
			end = l.Proof(ten.End)
		}
	}

	state := check.Down
	if !s.Open {
		state = check.Delayed
	} else if c.in.timeline.Replaced(s) {
		state = check.Lost
		end = cmp.Or(end, c.in.timeline.CommitUnderLaterLeader(s)) // a leader that is cut off never learns of its successor
	} else if by, ok := c.in.timeline.CommittedLater(s); ok {
		state = check.Delayed
		c.later = by
		end = by
	} else if by := c.in.timeline.CommitUnderLaterLeader(s); by.OK() {
		end = by
	}

	r := c.in.newSpan(state, at, 0, "")
	r.To = momentAt(end)
	r.Stall, r.entries = s, []*stalledEntry{c}
	r.IsStuck = s.Open
	r.Leader = new(ten.Leader.String())
	r.Term = new(uint64(ten.Term))
	r.Index = new(uint64(s.Index))
	r.Followers = make([]raftdiag.Place, len(c.Places))
	for i := range c.Places {
		p := &c.Places[i]
		r.Followers[i] = *c.place(p)
		if p.Stop != timeline.Committed || p.Down.OK() {
			r.Nodes = append(r.Nodes, p.Node)
		}
	}
	return r
}

// leavesNoLeader reports whether the leader steps down, and the logs of all voters show no successor. Its entry is then still stuck.
func (c *stalledEntry) leavesNoLeader() bool {
	ten := c.Stall.Tenure
	return ten.Ended == "stepped down" && c.in.lastLeaderTerm() == ten.Term && c.in.seesAllVoters()
}

// seesAllVoters reports whether the logs would show any later leader and its commits. A test may simply end during the election.
func (in *input) seesAllVoters() bool {
	return in.test == raftdiag.NoTest && len(in.votersWithoutLog()) == 0
}

// describe sets r's summary, and the findings for all failure points except the ruling's.
func (c *stalledEntry) describe(r *span, ruling where.Ruling) {
	ten := c.Stall.Tenure
	what := fmt.Sprintf("entry %d of leader %s in term %d", c.Stall.Index, ten.Leader, ten.Term)
	still := "does not commit"
	switch {
	case !c.Stall.Open && ten.Lane == nil:
		still = "was reported committed late"
	case !c.Stall.Open:
		still = "committed late"
	case c.later.OK():
		still = fmt.Sprintf("commits only under a later leader, node %s", c.later.Lane.Node)
	}

	clock := ""
	if c.Stall.ByClock {
		clock = " (based on timestamps alone: the log shows no heartbeat rounds)"
	}

	if ruling.Point != nil {
		r.Says = fmt.Sprintf("%s %s: %s%s", what, still, cmp.Or(ruling.Why, c.describeGate(ruling.Gate, c.blocked)), clock)
	} else {
		r.Says = fmt.Sprintf("%s %s; the failure point is unknown: %s%s", what, still, ruling.Why, clock)
		r.Suspects = c.suspects(ruling)
		r.Ask(c.ask(ruling))
	}

	for _, h := range catalogue.Points {
		switch h {
		case ruling.Point:
		case catalogue.ProposalDropped:
			r.RuleOut(h, "the entry has an index, so the proposal was accepted")
		case catalogue.NoLeader:
			r.RuleOut(h, fmt.Sprintf("node %s leads in term %d", ten.Leader, ten.Term))
		case catalogue.ApplyStalled:
			r.RuleOut(h, "the entry is not committed, so there is nothing to apply")
		default:
			c.judgeOtherPoint(r, h, ruling)
		}
	}
}

// maxProof is how many lines a failure point quotes.
const maxProof = 12

// quoteProof returns the lines that show the point of the ruling.
func (c *stalledEntry) quoteProof(r *span, ruling where.Ruling) (proof []raftdiag.Quote) {
	// The line at the break leads.
	for _, p := range c.blocked {
		m := p.Marks[p.Stop]
		proof = check.AddQuotes(proof, c.in.cite(m.Proof, m.Why)...)
	}
	for _, p := range c.blocked {
		proof = check.AddQuotes(proof, c.place(p).Evidence...)
	}

	if ruling.Point == catalogue.NoCommitAdvance {
		for i := range c.Places {
			proof = check.AddQuotes(proof, c.place(&c.Places[i]).Evidence...)
		}
		proof = check.AddQuotes(proof, c.quoteCommit()...)
	}

	if len(proof) == 0 { // the evidence is the absence of a line
		return c.in.quote(r.At, "the incident starts here")
	}
	return proof[:min(len(proof), maxProof)]
}

// judgeOtherPoint sets the finding for h, one of H1 to H5 that the ruling does not confirm.
func (c *stalledEntry) judgeOtherPoint(r *span, h *catalogue.Hypothesis, ruling where.Ruling) {
	first, final := h.Gates[0], h.Gates[len(h.Gates)-1]
	switch isKnown := ruling.Point != nil; {
	case isKnown && first < ruling.Gate, !isKnown && final < ruling.From:
		r.RuleOut(h, c.passedWhy(first), c.passedEvidence(first)...)
	case isKnown:
		r.RuleOut(h, fmt.Sprintf("not reached: the entry stopped at stage %s", ruling.Gate))
	case !slices.Contains(ruling.Open, h.Name):
		r.RuleOut(h, fmt.Sprintf("the quorum is lost before stage %s", first))
	default:
		f := r.Finding(h)
		f.Says, f.Ask = ruling.Why, h.Ask
		for _, p := range c.Places {
			for _, g := range h.Gates {
				isUnknown := g <= timeline.Matched && c.Answer(&p, g) == timeline.CannotSay
				if isUnknown && p.Marks[g].Missing != "" && !slices.Contains(f.Missing, p.Marks[g].Missing) {
					f.Missing = append(f.Missing, p.Marks[g].Missing)
				}
			}
		}
		if len(f.Missing) > 0 {
			f.Ask = "add " + f.Missing[0]
		} else if ruling.Ask != "" {
			f.Ask = ruling.Ask
		}
	}
}

// place is describePlace with a cache.
func (c *stalledEntry) place(p *timeline.Place) *raftdiag.Place {
	// The places are sorted by node.
	i := sort.Search(len(c.Places), func(i int) bool { return c.Places[i].Node >= p.Node })
	if i == len(c.Places) || p != &c.Places[i] {
		return new(c.describePlace(p))
	}

	if c.described == nil {
		c.described = make([]raftdiag.Place, len(c.Places))
	}
	if c.described[i].Node == "" {
		c.described[i] = c.describePlace(p)
		c.described[i].Evidence = slices.Clip(c.described[i].Evidence) // callers append to it
	}
	return &c.described[i]
}

// describePlace returns a voter's progress through the gates, with the lines that show it.
func (c *stalledEntry) describePlace(p *timeline.Place) raftdiag.Place {
	out := c.Describe(p)
	if p.Stop == timeline.Committed {
		m := p.Marks[timeline.Matched]
		out.Evidence = check.AddQuotes(out.Evidence, c.in.quote(m.Proof, "node %s: %s", p.Node, m.Why)...)
		return out
	}

	m := p.Marks[p.Stop]
	out.Evidence = check.AddQuotes(out.Evidence, c.in.cite(p.Down, p.DownWhy)...)
	if p.Head.OK() && !p.Leader {
		out.Evidence = check.AddQuotes(out.Evidence, c.in.quote(p.Head, "the leader's append to node %s", p.Node)...)
	}
	for g := timeline.Received; g < p.Stop; g++ {
		if pr := p.Marks[g].Proof; pr.OK() {
			out.Evidence = check.AddQuotes(out.Evidence, c.in.cite(pr, g.String())...)
		}
	}
	out.Evidence = check.AddQuotes(out.Evidence, c.in.cite(m.Proof, m.Why)...)
	if p.Row.OK() {
		out.Evidence = check.AddQuotes(out.Evidence, c.in.quote(p.Row, "the leader's %s for node %s", c.in.nameProgress(), p.Node)...)
	}
	return out
}

// describeGate returns a sentence on how the voters in because fail at gate g.
func (c *stalledEntry) describeGate(g timeline.Gate, because []*timeline.Place) string {
	at := where.NodesOf(because)
	who := phrase.NodeIDs(at)
	switch g {
	case timeline.Sent:
		return fmt.Sprintf("the leader sends %s no append that carries it", who)
	case timeline.Received:
		return fmt.Sprintf("the append does not reach %s", who)
	case timeline.Answered:
		return fmt.Sprintf("%s received the append but %s not respond", who, phrase.Plural(len(at), "does", "do"))
	case timeline.Heard:
		return fmt.Sprintf("the responses from %s do not reach the leader", who)
	case timeline.Matched:
		if len(at) == 0 {
			return "no majority has acknowledged it"
		}
		return fmt.Sprintf("the responses from %s arrive but do not acknowledge it", who)
	}
	return "a majority has acknowledged it, but the leader's commit index does not advance"
}

// quoteCommit quotes the last row that shows the commit index.
func (c *stalledEntry) quoteCommit() []raftdiag.Quote {
	l := c.Stall.Tenure.Lane
	if l == nil {
		return nil
	}
	if p, ok := l.CommitRow(c.Stall.From, c.Stall.To); ok {
		return c.in.quote(p, "the commit index is still %d", c.Stall.Commit)
	}
	return nil
}

func (c *stalledEntry) passedWhy(g timeline.Gate) string {
	var who []raftdiag.NodeID
	for _, p := range c.Places {
		if !p.Leader && p.Marks[g].Answer == timeline.Yes {
			who = append(who, p.Node)
		}
	}

	if len(who) == 0 {
		return "the entry reached a later stage"
	}

	text := map[timeline.Gate]string{
		timeline.Sent:     "the append was sent to %s",
		timeline.Received: "%s received the append",
		timeline.Answered: "%s responded to the append",
		timeline.Heard:    "the leader received the responses from %s",
		timeline.Matched:  "%s acknowledged the entry",
	}[g]

	if text == "" {
		text = "%s passed stage " + g.String()
	}
	return fmt.Sprintf(text, phrase.NodeIDs(who))
}

func (c *stalledEntry) passedEvidence(g timeline.Gate) []raftdiag.Quote {
	var out []raftdiag.Quote
	for _, p := range c.Places {
		if m := p.Marks[g]; !p.Leader && m.Answer == timeline.Yes && len(out) < 2 {
			out = check.AddQuotes(out, c.in.cite(m.Proof, m.Why)...)
		}
	}
	return out
}

// suspects scores the possible failure points. Each follower spreads an equal weight over the gates at which it may have
// stopped, and the scores are normalised to a sum of 1.
func (c *stalledEntry) suspects(r where.Ruling) []raftdiag.Suspect {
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

	out := []raftdiag.Suspect{}
	for _, h := range catalogue.Points {
		if s := score[h]; s > 0 {
			percent := int(100*s/total + 0.5)
			out = append(out, raftdiag.Suspect{Name: h.Name, Score: float64(percent) / 100})
		}
	}

	slices.SortStableFunc(out, func(a, b raftdiag.Suspect) int { return cmp.Compare(b.Score, a.Score) })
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
	var nodes []raftdiag.NodeID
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
	return phrase.Values{Nodes: formatIDs(nodes)}.Fill(ask)
}
