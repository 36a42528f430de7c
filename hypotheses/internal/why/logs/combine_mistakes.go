package logs

import (
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/check"
	"github.com/raftdiag/raftdiag/internal/causes"
)

// mistakeEffects lists the impossible states that a mistake leads to.
var mistakeEffects = map[string][]string{
	"all-bootstrap":       {causes.TwoLeaders, causes.CommittedConflict},
	"joiner-bootstraps":   {causes.TwoLeaders, causes.CommittedConflict},
	"restart-bootstraps":  {causes.TwoLeaders, causes.CommittedConflict, causes.LogLost, causes.TermRegressed},
	"snapshot-not-stored": {causes.LogLost},
	"wrong-member-id":     {causes.WrongPeerAddress},
}

// concerns reports whether o is about one of a mistake's nodes, and is either ongoing or a violation that the mistake leads
// to.
func concerns(mistake, o *result) bool {
	isNamed := func(n string) bool { return slices.Contains(mistake.Causes[0].Nodes, n) || n == mistake.Node.String() }
	if v := o.Violation; v != nil {
		return slices.Contains(mistakeEffects[mistake.Mistake], v.Name) && slices.ContainsFunc(v.Nodes, isNamed)
	}
	isBlamed := len(o.Causes) > 0 && slices.ContainsFunc(o.Causes[0].Nodes, isNamed)
	isOwn := o.Node != 0 && isNamed(o.Node.String())
	isBlocked := slices.ContainsFunc(o.Followers, func(p raftdiag.Place) bool { return p.Status != "passed" && isNamed(p.Node) })
	isAbout := isBlamed || isOwn || isBlocked
	return o.IsOngoing() && isAbout
}

// unlessHarmless drops a mistake that had no consequences.
func unlessHarmless(c *combiner, r *result) bool {
	return slices.ContainsFunc(slices.Concat(c.states, c.results), func(o *result) bool { return concerns(r, o) })
}

// explainByMistake attaches the mistake r to the impossible states and stalls that it caused. If there are none, r is kept
// as a separate result, and replaces what other checks have found about its nodes.
func explainByMistake(c *combiner, r *result) bool {
	isFiled := false
	for _, s := range c.states {
		v := s.Violation
		if !concerns(r, s) || v.Mistake != "" {
			continue
		}

		// A safety violation keeps its own words, and stands for the mistake in the report.
		if v.Unsafe {
			v.Summary = r.Says + ": " + v.Summary
			isFiled = true
		} else {
			v.Summary = r.Says
		}

		v.Mistake = r.Mistake
		v.Remedy = r.Remedy
		v.Evidence = check.AddQuotes(slices.Clone(r.Causes[0].Evidence), v.Evidence...)
	}

	isOfReplication := r.MemberPoint != "" || mistakeEffects[r.Mistake] != nil
	c.results = slices.DeleteFunc(c.results, func(o *result) bool {
		if !concerns(r, o) || o.Mistake != "" {
			return false
		}

		// A result without a failure point or a stall says less than the mistake.
		if o.Point() == nil && o.Stall == nil {
			return isOfReplication || r.Point() != nil
		}

		if isOfReplication {
			o.Mistake = r.Mistake
			o.Says = r.Says
			o.Remedy = r.Remedy
			o.Causes = check.AppendNewCauses(o.Causes, r.Causes...)
			isFiled = true
		}
		return false
	})
	return !isFiled
}
