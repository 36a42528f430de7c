package statuses

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
)

// A result is a check's finding, or else an open Question.
type result struct {
	check.Result
	Question *Question

	About *catalogue.Hypothesis // the point that the lines show, even if it blocks no write
	Lines []model.Quote
	Order int // the position of the member, for a check of each member
}

// A Question is something that the outputs leave undecided, with a request for the evidence that would decide it.
type Question struct {
	Says  string
	Ask   string
	Lines []model.Quote
	About []*catalogue.Hypothesis
}

// A draft is a result in terms of members and snapshots.
type draft struct {
	point      *catalogue.Hypothesis
	summary    string
	from       *snapshot // the first snapshot that shows it
	until      *snapshot // the first snapshot after it; nil if it is ongoing
	leader     *history.Member
	term       number
	index      uint64 // the first entry that waits; 0 if unknown
	causes     []cause
	evidence   []model.Quote
	isHarmless bool // it blocks no write
	isSlow     bool
	behind     []model.Place
	among      []*catalogue.Hypothesis // the candidates, if the point is unknown
	ask        string                  // a request for the evidence that would decide among them
	on         string                  // the members on which running a command would decide it, if any
}

// A cause is a catalogue entry with the members that it concerns.
type cause struct {
	name     string
	who      []*history.Member
	summary  string
	evidence []model.Quote
}

func newResults(drafts []draft, questions []Question) (results []*result) {
	for i := range drafts {
		results = append(results, drafts[i].newResult())
	}
	for i := range questions {
		results = append(results, &result{Question: &questions[i]})
	}
	return results
}

func (d *draft) newResult() *result {
	r := &result{Result: check.Result{State: check.Down, Says: d.summary, From: d.from.moment(), To: d.until.moment(), Followers: d.behind},
		About: d.point, Lines: d.evidence}
	switch {
	case d.isHarmless || d.point == nil && len(d.among) == 0:
		r.State = check.Impaired
	case d.isSlow || d.until != nil:
		r.State = check.Delayed
	}

	if d.leader != nil {
		r.Leader = new(d.leader.Name)
	}
	if d.term.ok() {
		r.Term = new(d.term.n)
	}
	if d.index > 0 {
		r.Index = new(d.index)
	}

	var causes []model.Cause
	for _, c := range d.causes {
		doc, _ := catalogue.Lookup(c.name)
		x := model.Cause{Name: c.name, Nodes: []string{}, Summary: c.summary,
			Evidence: append([]model.Quote{}, c.evidence...), Remedy: doc.Remedy}
		for _, m := range c.who {
			x.Nodes = append(x.Nodes, m.Name)
		}
		causes = append(causes, x)
	}

	r.SetCauses(causes)
	if r.State == check.Impaired {
		r.RuleOutAll("no sign that a write was delayed")
		return r
	}

	for _, h := range catalogue.Points {
		d.judgePoint(r, h)
	}

	if d.ask != "" {
		r.Ask(d.ask)
		r.ToDecide.Read = true
		if d.on != "" {
			r.ToDecide = &model.Question{On: d.on}
		}
	}
	return r
}

// judgePoint sets the finding of one failure point. A status output shows no messages, so it cannot distinguish H1, H2 and
// H3.
func (d *draft) judgePoint(r *result, h *catalogue.Hypothesis) {
	switch {
	case slices.Contains(d.among, h):
		*r.Finding(h) = check.Finding{Says: d.summary, Proof: slices.Clone(d.evidence), Missing: check.MissingMessages, Ask: d.ask}
		r.AddSuspect(h, 1/float64(len(d.among)))
	case h == d.point:
		r.Confirm(h, slices.Clone(d.evidence))
	case d.point == catalogue.NoLeader:
		r.RuleOut(h, "without a leader and a quorum, proposals do not get this far")
	case d.point == catalogue.ProposalDropped:
		r.RuleOut(h, "writes are rejected before they become entries")
	case d.point == catalogue.ApplyStalled:
		r.RuleOut(h, "the entries are committed")
	case h == catalogue.ProposalDropped:
		r.RuleOut(h, "the pending entry has an index")
	case h == catalogue.NoLeader:
		r.RuleOut(h, "there is a leader")
	case h == catalogue.ApplyStalled:
		r.RuleOut(h, "the pending entry is not committed")
	case d.point == catalogue.NoCommitAdvance:
		r.RuleOut(h, "a majority has the entry")
	case d.point == catalogue.NoDelivery && h == catalogue.NoQuorum:
		r.RuleOut(h, "the voters are running, but a network partition separates them")
	case h == catalogue.NoCommitAdvance:
		r.RuleOut(h, "no majority has the entry")
	default: // H1 to H3 may underlie H4
		*r.Finding(h) = check.Finding{Says: "status output has no messages, so it does not show where replication to the followers stops",
			Missing: check.MissingMessages, Ask: check.AskMessages}
	}
}

// moment returns the time and the first line of a snapshot, which may be nil.
func (l *snapshot) moment() check.Moment {
	if l == nil {
		return check.Moment{}
	}
	first := l.outputs[0].Pos
	return check.Moment{Time: phrase.Stamp(l.at), Line: &model.Where{Source: first.Source, Line: first.Line}}
}

// askForSecondOutput returns the question for outputs that show neither a fault nor health.
func (s *outputSet) askForSecondOutput() *Question {
	const ask = "repeat the command after 5 seconds, with the time before each output (date -u"
	q := &Question{Says: "these outputs do not show whether writes commit", Ask: ask + ")", About: catalogue.Points}
	if len(s.snapshots) > 0 {
		first := s.snapshots[0].outputs[0]
		q.Ask, q.Lines = ask+"; "+commandOf(first.Status)+")", s.quote(first, "the first output")
	}

	for _, l := range slices.Backward(s.snapshots) {
		if l.isLeader() && l.last.equals(l.commit) {
			q.Says = "leader " + l.by.Name + " had committed all its entries, so nothing was stuck at that moment; " +
				"one output cannot show whether later writes commit"
			q.Lines = s.quoteIndexes(l)
			break
		}
	}
	return q
}

// Result returns the question as a result in which every failure point is unknown.
func (q *Question) Result() *check.Result {
	r := &check.Result{Says: q.Says, Remedy: "to narrow this down, " + q.Ask}
	for _, h := range catalogue.Points {
		*r.Finding(h) = check.Finding{Says: q.Says, Proof: slices.Clone(q.Lines),
			Missing: []string{"a second output, a few seconds later"}, Ask: q.Ask}
	}
	return r
}
