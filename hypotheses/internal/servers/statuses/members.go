package statuses

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/members"
	"github.com/raftdiag/raftdiag/model"
)

// ListMembers returns the member table by the newest output about each member. A data directory
// gives the last index, and no status.
func (s *outputSet) ListMembers() model.Members {
	rows := make(model.Members, len(s.members))
	wasAsked := make([]bool, len(s.members))
	indexes := map[string]int{}
	for i, m := range s.members {
		rows[i] = model.MemberState{Name: m.Name, Status: model.MemberUnknown, Voter: slices.Contains(s.voters, m)}
		indexes[m.Name] = i
	}

	for _, l := range s.snapshots {
		for _, e := range l.outputs {
			if l.by == nil {
				continue
			}

			i := indexes[l.by.Name]
			row := &rows[i]
			wasAsked[i] = true
			if l.last.ok() {
				row.LastIndex = new(l.last.n)
			}

			switch {
			case e.Status.Stored != nil:
			case e.Status.Failed == "" || len(e.Status.Troubles) > 0:
				row.Status, row.Role, row.Evidence = model.MemberRunning, members.NameRole(l.role), members.Locate(e.Pos, e.Time)
			case slices.ContainsFunc(l.outputs, func(o *model.Event) bool { return o.Status.Failed == "" && o.Status.Stored == nil }):
			case e.Status.Refused:
				row.Status, row.Role, row.Evidence = model.MemberDown, nil, members.Locate(e.Pos, e.Time)
			default:
				row.Status, row.Role, row.Evidence = model.MemberUnreachable, nil, members.Locate(e.Pos, e.Time)
			}
		}
	}

	for i, m := range s.members { // for members that were not queried, use their peers' view
		for _, l := range s.snapshots {
			p := l.peers[m]
			if p == nil || wasAsked[i] || l.rows.Status.Stored != nil {
				continue
			}

			at := members.Locate(model.Position{Source: l.rows.Pos.Source, Line: max(p.Line, l.rows.Status.Begin)}, l.rows.Time)
			if s.system == model.Kafka && p.State == "Observer" { // it fetches, though not as the voter
				rows[i].Status, rows[i].Evidence = model.MemberRunning, at
			} else if slices.Contains(s.findLost(l), m) {
				rows[i].Status, rows[i].Evidence = model.MemberUnreachable, at
			} else if p.Contact != nil && !p.Contact.Never {
				rows[i].Status, rows[i].Evidence = model.MemberRunning, at
			}

			if p.Last != nil {
				rows[i].LastIndex = new(uint64(*p.Last))
			}
		}
	}
	return slices.DeleteFunc(rows, func(m model.MemberState) bool { return !m.Voter && m.Evidence == nil && m.LastIndex == nil })
}
