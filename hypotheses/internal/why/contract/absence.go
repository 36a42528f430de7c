package contract

import (
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/shows"
	"github.com/raftdiag/raftdiag/model"
)

// lacks returns the call that n has not made from due until some time.
func (n *node) lacks(due *call, until model.Stamp) shows.MissingCall {
	return shows.MissingCall{Node: n.ID, Due: due, Until: until}
}

// omit is deviate for a rule that a missing call breaks.
func (n *node) omit(r *libraryRule, l level, at *call, v values, missing shows.MissingCall) *occurrence {
	o := n.deviate(r, l, at, v)
	o.missing = missing
	if o.missingOn != nil {
		o.missingOn[n.ID] = missing
	}
	return o
}

// wordUnproven returns what is left to say of an omission that is not proven.
func (d *deviation) wordUnproven(namer model.Namer, library model.System) say.Wording {
	w := say.Wording{Template: "No line shows the call[[ of {owed}]] that was due on {node}", Library: library,
		Nodes: say.NodeNames(namer, d.missing.Node)}
	if d.rule.call != "" {
		w.Values = values{"owed": asCall(d.rule.call)}
	}
	return w
}
