package screen

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/raftdiag/raftdiag/model"
)

// roleTable returns the member table of an untested server: what each member last logged, and not whether it is running. It
// returns nil unless several members have a log and one of them states a role.
func (b *builder) roleTable(list model.Members) *Table {
	logs := len(slices.DeleteFunc(slices.Clone(list), func(m model.MemberState) bool { return m.LastLine == nil }))
	if logs < 2 || !slices.ContainsFunc(list, func(m model.MemberState) bool { return m.LastRole != nil }) {
		return nil
	}

	t := &Table{Columns: []string{"MEMBER", "LAST ROLE", "SINCE", "LAST LINE"}}
	list, folded := b.foldMembers(list)
	t.Folded = countRows(folded, func(m model.MemberState) string {
		if m.LastRole == nil {
			return "without a logged role"
		}
		return m.LastRole.Role
	})

	for _, m := range list {
		row := Member{model.MemberUnknown, []string{b.nameMember(&m), "", "", b.describeLastLine(&m)}}
		if fault := b.findStagedStop(&m); fault != "" {
			row.Cells[1] = string(fault)
		} else if r := m.LastRole; r != nil {
			row.Cells[1], row.Cells[2] = describeRole(r), b.describeMoment(&r.Since)
			if r.Role == "failed" {
				row.Status = model.MemberDown
			}
		}
		t.Rows = append(t.Rows, row)
	}
	return t
}

func describeRole(r *model.LoggedRole) string {
	switch {
	case r.Role == "failed":
		return "fatal error"
	case r.Role == "stopped":
		return "shut down"
	case r.IsReplaced:
		return "leader, replaced"
	case r.Role == "leader" && r.Term > 0:
		return fmt.Sprintf("leader, term %d", r.Term)
	}
	return r.Role
}

// describeMoment returns the time of a line, or its number if the log prints no times.
func (b *builder) describeMoment(at *model.LineTime) string {
	if at.Time.IsZero() {
		return "line " + strconv.FormatInt(at.Line, 10)
	}
	return strings.TrimSuffix(b.Clock(at.Time), " UTC")
}
