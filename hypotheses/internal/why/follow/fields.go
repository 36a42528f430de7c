package follow

import (
	"fmt"
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/check"
	"github.com/raftdiag/raftdiag/internal/phrase"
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
			r.filled[field] = c
		}
	}
}

func (r *Result) findUnread(o check.Options) (found []raftdiag.Deviation) {
	for _, field := range r.unread {
		c := r.filled[field]
		if c == nil {
			continue
		}

		id := c.Instance.ID
		summary := fmt.Sprintf("%s got a Ready with %s, and no line of the program reads that field.", phrase.Subject([]string{id.String()}), field)
		d := newDeviation(FieldNotRead, []nodeID{id}, c.Site, 1, summary)
		d.Call, d.IsNear = "Ready."+field, true
		addProof(&d, o, id, c)

		switch field {
		case "Messages", "ReadStates":
			d.Explains, d.Level, d.Certainty = true, raftdiag.FaultLevel, raftdiag.Likely
		case "CommittedEntries": // a test may look only at the commit index
			d.IsSuspect = true
		} // the contract's rules read the other fields back from Storage, and know when that does harm
		found = append(found, d)
	}
	return found
}
