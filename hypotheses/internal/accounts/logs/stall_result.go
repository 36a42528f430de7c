package logs

import (
	"cmp"
	"slices"
	"sort"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/hypotheses/internal/where"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// findEnd returns what became of the entry under its own leader or the next, and the line that shows it, if there is one.
func (c *stalledEntry) findEnd() (check.State, timeline.Proof) {
	s, ten := c.Stall, c.Stall.Tenure
	end := s.CommitHeard
	if l := ten.Lane; l != nil {
		end = timeline.Proof{}
		if !s.Open {
			end = l.Proof(s.To)
		} else if _, hi := l.Bounds(); ten.End < hi && !c.leavesNoLeader() {
			end = l.Proof(ten.End)
		}
	}

	if !s.Open {
		return check.Delayed, end
	}
	if c.Timeline.Replaced(s) { // a leader that is cut off never learns of its successor
		return check.Lost, cmp.Or(end, c.Timeline.CommitUnderLaterLeader(s))
	}
	if by, ok := c.Timeline.CommittedLater(s); ok {
		return check.Delayed, by
	}
	return check.Down, cmp.Or(c.Timeline.CommitUnderLaterLeader(s), end)
}

// newSpan returns the entry's span, with the progress of each voter. It confirms no failure point.
func (c *stalledEntry) newSpan() *span {
	s := c.Stall
	state, end := c.findEnd()

	r := c.in.newSpan(state, c.Begin(), c.term(), "")
	r.To, r.Assumes = momentAt(end), c.findAssumption()
	r.Stall, r.entries = s, []*stalledEntry{c}
	r.Leader, r.Term, r.Index = new(c.NodeName(s.Tenure.Leader)), new(uint64(c.term())), c.in.reportIndex(s.Index)
	if c.oldest != s.Index && c.IsHeldByMajority(c.oldest) {
		r.Note = c.noteOldTerm()
	}

	r.Followers = make([]model.Place, len(c.Places))
	for i := range c.Places {
		p := &c.Places[i]
		r.Followers[i] = *c.place(p)
		if p.Stop != timeline.Committed || p.Down.OK() {
			r.Nodes = append(r.Nodes, p.Node)
		}
	}

	c.describe(r, c.ruling)
	return r
}

// newConfirmedSpan is newSpan for an entry that is overdue, or that can never commit.
func (c *stalledEntry) newConfirmedSpan() *span {
	r, l := c.newSpan(), c.Stall.Tenure.Lane

	var proof []model.Quote
	if c.point != nil && c.point == c.ruling.Point {
		proof = c.quoteProof()
	}
	if u := c.Stall.Proposals; u != nil && c.point == catalogue.NoBroadcast {
		proof = c.doubtProposals(r, u, proof)
	}

	switch {
	case c.violation != nil:
		r.violation = c.violation
		r.confirmBlocked(c.point, proof)
	case c.point != nil:
		r.Confirm(c.point, proof)
		r.Gate = c.ruling.Gate
	case l != nil && c.Stall.Open && !c.Patience.Complete:
		// Ready blocks follow each other at any speed: only timestamps or heartbeats measure the wait.
		outlastsBurst := l.Shows(model.Ready) == 0 && c.Stall.Rounds >= bootPatience*c.Patience.Rounds
		r.IsTentative = r.From.Time == nil && l.Prints(timeline.Out, model.MsgHeartbeat) == 0 && !outlastsBurst
	}
	return r
}

// findAssumption returns what the program must do for the ledger's ruling to hold, or the empty string.
func (c *stalledEntry) findAssumption() string {
	l, isOfCommit := c.Stall.Tenure.Lane, c.ruling.Point == catalogue.NoCommitAdvance
	switch {
	case c.Stall.Unlogged && c.point == catalogue.NoCommitAdvance:
		return timeline.LineOf(model.Committed).Assumption(c.in.shows.Names())
	case isOfCommit && logsOnlyTransport(l):
		return "the leader passes each response that it logs to Raft"
	case isOfCommit && c.in.shows.HasEachStep() && l.Shows(model.ProgressRow) == 0:
		return "the leader raises its match index with each acknowledgement"
	}

	// A program that logs what the library creates and gets does so for every message.
	handOvers := c.findHandOvers()
	if len(handOvers) > 0 && !slices.ContainsFunc(handOvers, func(h handOver) bool { return h.cause.name == "" }) {
		return ""
	}

	for _, p := range c.blocked {
		if assumption := p.Marks[p.Stop].Absence.Assumes(); assumption != "" {
			return assumption
		}
	}
	if silent := c.listSilent(); len(silent) > 0 && c.ruling.Point != nil && !c.LacksQuorumWithout(c.DownVoters()) {
		return say.ForIDs(c, "the {log|logs} of {node} {was|were} not cut short", silent)
	}
	return ""
}

// listSilent returns the voters that are taken for absent only because their logs end.
func (c *stalledEntry) listSilent() []model.NodeID {
	return where.NodesOf(slices.DeleteFunc(c.AbsentVoters(), func(p *timeline.Place) bool { return p.Down.OK() }))
}

func (c *stalledEntry) noteOldTerm() *model.Note {
	return &model.Note{
		Name: causes.OldTermEntries,
		Summary: say.Format("a majority has entry {}, which is from before leader {}'s term {}; "+
			"Raft requires it to wait for entry {} of the leader's own term",
			sayIndex(c.Begin(), c.oldest), say.ID(c, c.Stall.Tenure.Leader), c.sayTerm(), sayIndex(c.Begin(), c.OwnAt)),
		Evidence: c.in.quote(timeline.Proof{Lane: c.Stall.Tenure.Lane, I: c.Stall.From}, "the leader's log extends past it"),
	}
}

// logsOnlyTransport reports whether a program on a library logs its messages, and nothing of what the library does with them.
func logsOnlyTransport(l *timeline.Lane) bool {
	return l.Prints(timeline.Out, model.MsgHeartbeat) > 0 && l.Shows(model.ProgressRow)+l.Shows(model.Ready) == 0
}

// leavesNoLeader reports whether the leader steps down, and the logs of all voters show no successor. Its entry is then still stuck.
func (c *stalledEntry) leavesNoLeader() bool {
	ten := c.Stall.Tenure
	return ten.Ended == "stepped down" && c.in.lastLeaderTerm() == ten.Term && c.in.seesAllVoters()
}

// seesAllVoters reports whether the logs would show any later leader and its commits. A test may simply end during the election.
func (in *input) seesAllVoters() bool {
	return in.test == model.NoTest && len(in.votersWithoutLog()) == 0
}

// describe sets r's summary, and the findings for all failure points except the ruling's.
func (c *stalledEntry) describe(r *span, ruling where.Ruling) {
	ten := c.Stall.Tenure

	still := "does not commit"
	switch later, isCommitted := c.Timeline.CommittedLater(c.Stall); {
	case !c.Stall.Open && ten.Lane == nil:
		still = "was reported committed late"
	case !c.Stall.Open:
		still = "committed late"
	case isCommitted && r.State == check.Delayed:
		still = say.Format("commits only under a later leader, node {}", say.ID(c, later.Lane.Node))
	}

	if ruling.Point != nil {
		why := cmp.Or(ruling.Why, describeGate(c, ruling.Gate, c.blocked))
		r.Says = say.Format("{} {}: {}", c.sayEntry(), say.Part(still), say.Part(why))
	} else {
		r.Says = say.Format("{} {}; the failure point is unknown[[: {}]]", c.sayEntry(), say.Part(still), say.Part(ruling.Why))
		r.Suspects = c.suspects(ruling)
		r.Ask(c.ask(ruling))
	}
	if c.Stall.ByClock {
		r.Says += " (based on timestamps alone: the log shows no heartbeat rounds)"
	}

	for _, h := range catalogue.Points {
		switch h {
		case ruling.Point:
		case catalogue.ProposalDropped:
			r.RuleOut(h, "the entry has an index, so the proposal was accepted")
		case catalogue.NoLeader:
			r.RuleOut(h, say.Format("node {} leads in term {}", say.ID(c, ten.Leader), c.sayTerm()))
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
func (c *stalledEntry) quoteProof() (proof []model.Quote) {
	// The line at the break leads.
	for _, p := range c.blocked {
		m := p.Marks[p.Stop]
		proof = check.AddQuotes(proof, c.in.cite(m.Proof, m.Why)...)
	}
	for _, p := range c.blocked {
		proof = check.AddQuotes(proof, c.place(p).Evidence...)
	}

	if c.ruling.Point == catalogue.NoCommitAdvance {
		for i := range c.Places {
			proof = check.AddQuotes(proof, c.place(&c.Places[i]).Evidence...)
		}
		proof = check.AddQuotes(proof, c.quoteCommit()...)
	}

	if len(proof) == 0 { // the evidence is the absence of a line
		return c.in.quote(c.Begin(), "the incident starts here")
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
		r.RuleOut(h, say.Format("not reached: the entry stopped at stage {}", say.Part(ruling.Gate.String())))
	case !slices.Contains(ruling.Open, h.Name):
		r.RuleOut(h, say.Format("the quorum is lost before stage {}", say.Part(first.String())))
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
func (c *stalledEntry) place(p *timeline.Place) *model.Place {
	// The places are sorted by node.
	i := sort.Search(len(c.Places), func(i int) bool { return c.Places[i].Node >= p.Node })
	if i == len(c.Places) || p != &c.Places[i] {
		return new(c.describePlace(p))
	}

	if c.described == nil {
		c.described = make([]model.Place, len(c.Places))
	}
	if c.described[i].Node == "" {
		c.described[i] = c.describePlace(p)
		c.described[i].Evidence = slices.Clip(c.described[i].Evidence) // callers append to it
	}
	return &c.described[i]
}

// describePlace returns a voter's progress through the gates, with the lines that show it.
func (c *stalledEntry) describePlace(p *timeline.Place) model.Place {
	out := c.Describe(p)
	if p.Stop == timeline.Committed {
		m := p.Marks[timeline.Matched]
		out.Evidence = check.AddQuotes(out.Evidence, c.in.quote(m.Proof, "node {}: {}", say.ID(c, p.Node), say.Part(m.Why))...)
		return out
	}

	m := p.Marks[p.Stop]
	out.Evidence = check.AddQuotes(out.Evidence, c.in.cite(p.Down, p.DownWhy)...)
	if p.Head.OK() && !p.Leader {
		out.Evidence = check.AddQuotes(out.Evidence, c.in.quote(p.Head, "the leader's append to node {}", say.ID(c, p.Node))...)
	}
	for g := timeline.Received; g < p.Stop; g++ {
		if pr := p.Marks[g].Proof; pr.OK() {
			out.Evidence = check.AddQuotes(out.Evidence, c.in.cite(pr, g.String())...)
		}
	}
	out.Evidence = check.AddQuotes(out.Evidence, c.in.cite(m.Proof, m.Why)...)
	out.Evidence = check.AddQuotes(out.Evidence, c.quoteRow(p)...)
	return out
}

// quoteRow quotes the leader's record of one follower, if it has logged that.
func (c *stalledEntry) quoteRow(p *timeline.Place) []model.Quote {
	return c.in.quote(p.Row, "the leader's {} for node {}", say.Part(c.in.word("Progress", "match index")), say.ID(c, p.Node))
}

// describeGate returns a sentence on how the voters in because fail at gate g.
func describeGate(namer model.Namer, g timeline.Gate, because []*timeline.Place) string {
	at := where.NodesOf(because)
	who := say.Nodes(namer, at)
	switch g {
	case timeline.Sent:
		return say.Format("the leader sends {} no append that carries it", who)
	case timeline.Received:
		return say.Format("the append does not reach {}", who)
	case timeline.Answered:
		return say.Format("{} received the append but {} not respond", who, say.Plural(len(at), "does", "do"))
	case timeline.Heard:
		return say.Format("the responses from {} do not reach the leader", who)
	case timeline.Matched:
		if len(at) == 0 {
			return "no majority has acknowledged it"
		}
		return say.Format("the responses from {} arrive but do not acknowledge it", who)
	}
	return "a majority has acknowledged it, but the leader's commit index does not advance"
}

// quoteCommit quotes the last row that shows the commit index.
func (c *stalledEntry) quoteCommit() []model.Quote {
	l := c.Stall.Tenure.Lane
	if l == nil {
		return nil
	}
	if p, ok := l.CommitRow(c.Stall.From, c.Stall.To); ok {
		return c.in.quote(p, "the commit index is still {}", sayIndex(p, c.Stall.Commit))
	}
	return nil
}

func (c *stalledEntry) passedWhy(g timeline.Gate) string {
	var who []model.NodeID
	for _, p := range c.Places {
		if !p.Leader && p.Marks[g].Answer == timeline.Yes {
			who = append(who, p.Node)
		}
	}

	if len(who) == 0 {
		return "the entry reached a later stage"
	}

	return say.Format(passedGates[g], say.Nodes(c, who))
}

// passedGates says what some followers show that pass the first gate of a hypothesis.
var passedGates = map[timeline.Gate]say.Phrase{
	timeline.Sent:     "the append was sent to {}",
	timeline.Received: "{} received the append",
	timeline.Answered: "{} responded to the append",
	timeline.Matched:  "{} acknowledged the entry",
}

func (c *stalledEntry) passedEvidence(g timeline.Gate) []model.Quote {
	var out []model.Quote
	for _, p := range c.Places {
		if m := p.Marks[g]; !p.Leader && m.Answer == timeline.Yes && len(out) < 2 {
			out = check.AddQuotes(out, c.in.cite(m.Proof, m.Why)...)
		}
	}
	return out
}
