package picture

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/model"
)

// adoptLeaders gives a node the leaderships that the judge of servers' logs has dated. A node's own lines may be about other groups, and
// do not show when it was killed or replaced. It reports false if the report dates none, as for logs with messages.
func (b *builder) adoptLeaders(n *Node, name string) bool {
	rows := b.Group.Ledgers.Leadership
	if len(b.Group.Ledgers.Pairs) > 0 || !slices.ContainsFunc(rows, func(row model.TermRow) bool { return row.From != nil }) {
		return false
	}

	n.Roles = slices.DeleteFunc(n.Roles, func(r Role) bool { return r.Role == "leader" })
	for _, row := range rows {
		from, isDated := parse(row.From)
		if !isDated || row.Leader == nil || *row.Leader != name {
			continue
		}

		r := Role{From: b.at(from), To: b.m.End, Role: "leader", Term: row.Term}
		if to, ok := parse(row.To); ok {
			r.To = b.at(to)
		}
		n.addLeadership(r)
	}
	slices.SortStableFunc(n.Roles, func(x, y Role) int { return cmp.Compare(x.From, y.From) })
	return true
}

// addLeadership adds a band, which ends with the run of the process. It adds none while the node is down.
func (n *Node) addLeadership(r Role) {
	k := slices.IndexFunc(n.Runs, func(run Run) bool { return r.From <= run.To })
	isBeforeLog := k == 0 && r.From < n.Runs[0].From
	switch {
	case len(n.Runs) == 0: // only the other nodes' logs show it
	case k < 0, r.From < n.Runs[k].From && !isBeforeLog:
		return
	default:
		r.To = min(r.To, n.Runs[k].To)
	}

	// A peer may name the winner before its own log does.
	for i := range n.Roles {
		if own := &n.Roles[i]; own.Role == "candidate" && own.From <= r.From && r.From < own.To {
			own.To = r.From
		}
	}
	n.Roles = append(n.Roles, r)
}
