package follow

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/model"
)

func (r *Result) noteFilled(c *call) {
	for _, field := range r.unread {
		if isFilled(c, field) {
			r.lastFilled[field] = c
		}
	}
}

// isFilled reports whether a field of a Ready has contents.
func isFilled(c *call, field string) bool {
	isSync := !c.Instance.IsAsync // with asynchronous writes, messages carry the rest
	switch field {
	case "Messages":
		return len(c.Messages)+len(c.PersistedMessages) > 0
	case "ReadStates":
		return len(c.ReadStates) > 0
	case "CommittedEntries":
		return isSync && slices.ContainsFunc(c.Committed, isCommand)
	case "Entries":
		return isSync && len(c.Entries) > 0
	case "Snapshot":
		return isSync && c.Snapshot != nil
	case "HardState":
		return isSync && c.HardState != nil
	}
	return false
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
