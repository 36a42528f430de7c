package instrument

import (
	"slices"

	"github.com/raftdiag/raftdiag/internal/trace/instrument/probe"
)

// Each convention in this file looks like a bug under the paper's, so each needs evidence that the bug would not give.

// makeCommitInclusive converts a commitIndex that is the first uncommitted index. It starts at 1, and applies stay below it.
// A program that only initializes it wrongly applies the entry at commitIndex.
func (r *run) makeCommitInclusive() {
	empty := *r.nodes[0].boot.state
	if empty[probe.SlotCommit] != 1 {
		return
	}

	var staysBelow tally
	shiftsRequests := true
	for _, e := range r.records {
		switch {
		case e.node == nil:
		case e.what == probe.Offered && isCommand(e.values):
			staysBelow = staysBelow.with(e.values[probe.DeliveryIndex] < e.state[probe.SlotCommit])
		case e.what == probe.Called && e.values[probe.HeaderType] == probe.TypeAppend && e.values[probe.HeaderCommit] == 0:
			shiftsRequests = false
		}
	}

	r.hasExclusiveCommit = staysBelow.agreed == staysBelow.total
	if !r.hasExclusiveCommit {
		r.untrace("commit", "%s starts at 1 with an empty log", r.program.state[probe.SlotCommit])
		return
	}

	for _, e := range r.records {
		switch e.what {
		case probe.Booted, probe.Assigned, probe.Unlocked, probe.Saved:
			e.values[probe.SlotCommit]--
			e.values[probe.SlotApplied] -= probe.Flag(empty[probe.SlotApplied] == 1)
		case probe.Called, probe.Entered:
			e.values[probe.HeaderCommit] -= probe.Flag(shiftsRequests)
		}
	}
}

// findPreVotes recognises pre-votes under any name: there are two variants of the vote request, and voters record their grants
// of only one. A program that forgets to record votes has one variant.
func (r *run) findPreVotes() {
	recorded := map[int64]tally{}
	for _, c := range r.calls {
		if h := c.sent.values; h[probe.HeaderType] == probe.TypeVote && c.left != nil && c.left.values[probe.ResponseOK] == 1 {
			isRecorded := c.left.state[probe.SlotTerm] >= h[probe.HeaderTerm] && c.left.state[probe.SlotVote] == c.sent.node.id
			isCampaign := c.sent.state[probe.SlotTerm] >= h[probe.HeaderTerm] && c.sent.state[probe.SlotVote] == c.sent.node.id
			recorded[h[probe.HeaderVariant]] = recorded[h[probe.HeaderVariant]].with(isRecorded && isCampaign)
		}
	}

	// A handler may lose a race with a later term, so the majority of a variant's grants decides.
	var loose []int64
	for variant, t := range recorded {
		if t.agreed*2 < t.total {
			loose = append(loose, variant)
		}
	}

	if len(recorded) != 2 || len(loose) != 1 {
		return
	}

	for _, c := range r.calls {
		if h := c.sent.values; h[probe.HeaderType] == probe.TypeVote && h[probe.HeaderVariant] == loose[0] {
			h[probe.HeaderIsPreVote] = 1
		}
	}
}

// hidesNoOps reports whether leaders append entries of their own, and the service's indexes fall behind those of the log.
func (r *run) hidesNoOps() bool {
	var noOps, committed, applied int64
	var hasProposals, returnsLess bool
	for _, n := range r.nodes {
		for i, e := range n.records[1:] {
			c := e.call
			grows := e.state[probe.SlotLength] > n.records[i].state[probe.SlotLength]
			committed = max(committed, e.state[probe.SlotCommit]+r.commitShift)

			switch {
			case grows && c == nil && e.state[probe.SlotVote] == n.id:
				noOps++
			case grows && c != nil && c.sent == nil:
				hasProposals = true
			case e.what == probe.Offered && isCommand(e.values):
				applied = max(applied, e.values[probe.DeliveryIndex]+r.applyShift)
			case e.isAccepted() && c != nil && c.last != nil:
				last, _ := r.lastEntry(c.last)
				returnsLess = returnsLess || e.index()+r.applyShift < last
			}
		}
	}

	if !hasProposals || noOps == 0 { // without the former, another goroutine appends the commands, which then look like no-ops
		return false
	}
	if r.program.propose.returnsIndex() {
		return returnsLess
	}
	return r.program.applyMessage != nil && applied < committed && committed-applied <= noOps
}

// hasEncodedEntries reports whether AppendEntries carries its entries in a form that cannot be counted.
func (p *program) hasEncodedEntries() bool {
	return slices.ContainsFunc(p.functions, func(f *function) bool { return p.handlers[f] != nil && p.handlers[f].isEncoded })
}
