package logs

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// blockedPoints has the step that each impossible state blocks. The others let writes commit.
var blockedPoints = map[string]*catalogue.Hypothesis{
	causes.LogRegressed:     catalogue.NoCommitAdvance,
	causes.LeaderUnmatched:  catalogue.NoCommitAdvance,
	causes.ProgressBroken:   catalogue.NoQuorum,
	causes.AppliedAhead:     catalogue.ApplyStalled,
	causes.WrongPeerAddress: catalogue.NoDelivery,
	causes.DuplicateID:      catalogue.NoLeader,
}

// isOfLeader reports whether v keeps the leader of a stall from counting acknowledgements, or from committing. s may be nil.
func (v *violation) isOfLeader(namer model.Namer, s *timeline.Stall) bool {
	h := blockedPoints[v.Name]
	isOfCounting := h == catalogue.NoCommitAdvance || h == catalogue.NoQuorum
	return isOfCounting && s != nil && termAt(v.At) == s.Tenure.Term && slices.Contains(v.Nodes, namer.NodeName(s.Tenure.Leader))
}

// findBlocking returns the impossible state of a stall's leader, and the step at which that stops the entry. located is the ledger's.
func (in *input) findBlocking(s *timeline.Stall, located *catalogue.Hypothesis) (found *violation, point *catalogue.Hypothesis) {
	point = located
	for _, v := range in.violations {
		switch {
		case !v.isOfLeader(in, s):
		case v.Name != causes.ProgressBroken:
			// A leader that has lost its own entries cannot commit them, whatever its messages then do.
			if found == nil || found.Name != causes.LogRegressed {
				found, point = v, catalogue.NoCommitAdvance
			}
		case found == nil && (located == nil || located == catalogue.NoQuorum || located == catalogue.NoBroadcast):
			found, point = v, cmp.Or(located, catalogue.NoQuorum)
		}
	}
	return found, point
}

// confirmBlocked makes h the failure point of a stall that an impossible state blocks. proof has the ledger's lines for h.
func (s *span) confirmBlocked(h *catalogue.Hypothesis, proof []model.Quote) {
	v := s.violation
	s.Says = say.Format("{} does not commit: {}", s.entries[0].sayEntry(), say.Part(v.Summary))

	for _, other := range catalogue.Points {
		if f := s.Finding(other); !f.IsRuledOut {
			s.RuleOut(other, "its symptoms follow from a violated invariant: "+v.Summary, f.Proof...)
			f.IsConsequence = true
		}
	}
	s.ToDecide = nil
	s.Confirm(h, check.AddQuotes(slices.Clone(v.Evidence), proof...))
}

// listBlockedByViolations returns a span for each impossible state that blocks a step. No patience applies, since waiting cannot help.
func (in *input) listBlockedByViolations() (spans []*span) {
	for _, v := range in.violations {
		h := blockedPoints[v.Name]
		if h == nil || slices.ContainsFunc(in.listStalledEntries(), func(c *stalledEntry) bool { return v.isOfLeader(in, c.Stall) }) {
			continue
		}

		s := in.followBlockedEntry(v)
		if s == nil {
			s = in.confirmViolation(v, h)
		}

		// A next index that is too low only makes the leader send entries again. If a member lags for it, its own account shows that.
		if v.Name != causes.ProgressBroken || !in.findCommitSince(v.At).OK() {
			spans = append(spans, s)
		}
	}
	return spans
}

// followBlockedEntry follows the entry that is pending under a leader with an impossible state. It returns nil if there is none.
func (in *input) followBlockedEntry(v *violation) *span {
	for _, ten := range in.timeline.Tenures() {
		if ten.Lane != v.At.Lane || v.At.I < ten.Begin || v.At.I >= ten.End {
			continue
		}
		if stall, ok := ten.Waiting(); ok && v.isOfLeader(in, &stall) {
			return in.follow(&stall).newConfirmedSpan()
		}
	}
	return nil
}

// confirmViolation returns the span of an impossible state that blocks step h, where no entry shows that.
func (in *input) confirmViolation(v *violation, h *catalogue.Hypothesis) *span {
	s := in.newSpan(check.Impaired, v.At, cmp.Or(v.Term, termAt(v.At)), v.Summary)
	if l := v.At.Lane; l != nil {
		_, hi := l.Bounds()
		then, _ := l.CommitAt(v.At.I + 1)
		if now, _ := l.CommitAt(hi); now <= then && !in.findCommitSince(v.At).OK() {
			s.State = check.Down
		}

		role, _ := l.RoleAt(v.At.I + 1)
		s.setLeader(role.Lead)
		if role.Role == model.Leader {
			s.setLeader(l.Node)
		}
		s.Nodes = []model.NodeID{l.Node}
	}

	s.violation = v
	s.SetCauses([]model.Cause{v.asCause()})
	s.ruleOutOthers(h)
	s.Confirm(h, v.Evidence)
	return s
}

// suspectViolation returns the span for an impossible state that its lines do not prove.
func (in *input) suspectViolation(v *violation) *span {
	condition, ask := ", if the lines were parsed correctly", askFormat
	if slices.ContainsFunc(v.Evidence, in.isInferred) {
		condition, ask = ", if the inferred fields are correct", askExact
	}

	s := in.newSpan(check.Open, v.At, v.Term, v.Summary+condition, cause{name: v.Name, summary: v.Summary, evidence: v.Evidence})
	s.Causes[0].Nodes = v.Nodes
	s.Causes[0].Suggested = true // one wrong node or term would give the same lines
	s.isBreach = true
	s.SuspectAny(catalogue.Points, v.Evidence, ask)
	return s
}
