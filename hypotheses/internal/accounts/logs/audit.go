package logs

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/accounts/owed"
	"github.com/raftdiag/raftdiag/hypotheses/internal/audit"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/model"
)

// An auditor collects the audits of all lives of a group, and puts their breaches into words.
type auditor struct {
	last       *audit.Result
	facts      stage.Facts
	breaches   []*audit.Breach
	deviations map[*audit.Breach]model.Deviation
	isOfTrace  bool

	earlySuccess *model.Deviation // see [Findings]
}

// run audits the next life. Package traced audits the trace of a hand-written Raft, and a library's has the rules of its contract.
func (a *auditor) run(in *input) {
	if a.isOfTrace = in.shows.HasEachCall() || in.shows.HasEachStep(); a.isOfTrace {
		in.audit = audit.RunOnTrace(in.timeline, in.shows, &in.options)
		for _, b := range in.audit.Suspects {
			a.earlySuccess = new(in.describeBreach(b))
		}
		return
	}

	in.audit = audit.Run(in.timeline, in.shows, &in.options, a.last)
	a.last, a.facts = in.audit, a.facts|in.audit.Facts
	for _, b := range in.audit.Breaches {
		if d := in.describeBreach(b); !slices.ContainsFunc(d.Proof, in.isInferred) {
			if a.deviations == nil {
				a.deviations = map[*audit.Breach]model.Deviation{}
			}
			a.breaches, a.deviations[b] = append(a.breaches, b), d
		}
	}
}

// sumUp returns the audit of the group, or nil if its logs are not those of a program. It moves the violation of the worst breach to
// the front of states, and gives it its history if it has no cause. judge may be nil.
func (a *auditor) sumUp(states []*violation, judge *owed.Judge) *model.Audit {
	if a.isOfTrace || !a.last.IsOfProgram || a.facts&(stage.Sends|stage.Receipts|stage.Proposals|stage.AppliedHashes) == 0 {
		return nil
	}

	// The lane of a shared ID mixes two nodes, and a violation whose lines do not prove it has been set aside.
	isShared := slices.ContainsFunc(states, func(s *violation) bool { return s.Name == causes.DuplicateID })
	findState := func(b *audit.Breach) int {
		return slices.IndexFunc(states, func(s *violation) bool {
			return s.Name == b.Violation && slices.Equal(s.Nodes, a.deviations[b].Nodes)
		})
	}
	breaches := generic.Filter(a.breaches, func(b *audit.Breach) bool { return b.Severity == audit.AtRisk && !isShared || findState(b) >= 0 })

	summary := &model.Audit{Untested: audit.Untested(a.facts)}
	if len(breaches) == 0 {
		return summary
	}

	harm, cause := audit.Explain(breaches)
	k := findState(harm)
	if isUnexplained := cause.IsHarm && k >= 0 && states[k].Mistake == ""; isUnexplained && cause.Measurement != "" {
		states[k].Explanation = judge.ExplainHarm(cause)
	}
	if k > 0 && harm.Severity == audit.Unsafe {
		states[0], states[k] = states[k], states[0]
	}
	for _, b := range slices.Concat([]*audit.Breach{harm, cause}, breaches) {
		if !slices.ContainsFunc(summary.Breaches, func(d model.Deviation) bool { return d.Rule == b.Rule.Name }) {
			d := a.deviations[b]
			d.Explains = b == cause
			summary.Breaches = append(summary.Breaches, d)
		}
	}
	return summary
}

func (in *input) quoteBreach(b *audit.Breach) (quotes []model.Quote) {
	for _, m := range b.Lines {
		quotes = check.AddQuotes(quotes, in.cite(m.At, m.Says)...)

		// The audit pairs replies by itself.
		e := m.At.Event()
		isLogged := e.Set&(model.InferredTerm|model.InferredTo) == 0
		if e.Type == model.MsgAppResp && isLogged && in.audit.IsOfProgram && !b.UsesReplyIndex {
			delete(in.inferred, e.Pos)
		}
	}

	for i := range quotes {
		quotes[i].IsDecisive = quotes[i].Position() == b.At.Position()
	}
	return quotes
}

func (in *input) describeBreach(b *audit.Breach) model.Deviation {
	d := b.Describe(in, in.audit.IsOnLibrary)
	d.Nodes, d.Proof = formatIDs(in, b.Nodes), in.quoteBreach(b)
	if in.options.Text != nil && !b.IsHarm {
		d.Location = owed.LocateStatement(b.At, in.options.Text)
		d.IsNear = d.Location != nil
	}
	return d
}

// listViolatedInvariants returns the breaches that are worse than a risk.
func (in *input) listViolatedInvariants() (found []*violation) {
	for _, b := range generic.Deref(in.audit).Breaches {
		if b.Severity > audit.AtRisk {
			found = append(found, in.newViolation(b.Violation, b.Severity == audit.Unsafe, b.Nodes, b.At, b.Term,
				in.quoteBreach(b), b.Says))
		}
	}
	return found
}
