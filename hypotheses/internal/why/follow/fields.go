package follow

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/model"
)

func (r *Result) noteFilled(c *call) {
	if len(r.unread) == 0 {
		return
	}

	// With asynchronous writes, messages carry the rest.
	isSync := !c.Instance.IsAsync
	for field, hasContents := range map[string]bool{
		"Messages":         len(c.Messages)+len(c.PersistedMessages) > 0,
		"ReadStates":       len(c.ReadStates) > 0,
		"CommittedEntries": isSync && slices.ContainsFunc(c.Committed, isCommand),
		"Entries":          isSync && len(c.Entries) > 0,
		"Snapshot":         isSync && c.Snapshot != nil,
		"HardState":        isSync && c.HardState != nil,
	} {
		if hasContents {
			r.lastFilled[field] = c
		}
	}
}

func (r *Result) findUnread(o check.Options) (found []model.Deviation) {
	for _, field := range r.unread {
		c := r.lastFilled[field]
		if c == nil {
			continue
		}

		id := c.Instance.ID
		w := say.Wording{Template: fieldNotRead.Says, Nodes: say.NodeNames(o.Names, id), Values: say.Values{"field": say.Recorded(c, field)}}
		d := newDeviation(o.Names, fieldNotRead, model.ProvenBasis, []nodeID{id}, c.Site, w)
		d.Call = "Ready." + field
		d.IsNear = true
		addProof(&d, o, id, c)

		switch field {
		case "Messages", "ReadStates":
			d.Explains = true
			d.Level = model.FaultLevel
			d.Certainty = model.Likely
		case "CommittedEntries": // a test may look only at the commit index
			d.IsSuspect = true
		} // the contract's rules read the other fields back from Storage, and know when that does harm
		found = append(found, d)
	}
	return found
}
