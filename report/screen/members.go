package screen

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
)

// A Table is the member table, without the columns of which the logs show nothing. A cell whose value no line shows is empty.
type Table struct {
	Columns []string `json:"columns"` // MEMBER comes first, and then its status or its last role
	Rows    []Member `json:"rows"`
	Folded  string   `json:"folded,omitempty"` // counts the members that have no row
}

// A Member is one row of the table.
type Member struct {
	Status model.MemberStatus `json:"status"`
	Cells  []string           `json:"cells"`
}

// maxMembers is how many rows the table has, with the one that counts the rest.
const maxMembers = 5

// members returns the table, or nil for a single node and where no member's status is known.
func (b *builder) members() *Table {
	list := slices.Clone(b.group.Members)
	if b.group.IsStatusInferred {
		return b.roleTable(list)
	}

	if len(list) < 2 || !slices.ContainsFunc(list, func(m model.MemberState) bool { return m.Status != model.MemberUnknown }) {
		return nil
	}
	if b.Logs == 1 && !b.addsPeer() {
		return nil
	}

	t := &Table{Columns: []string{"MEMBER", "STATUS", "ROLE", "LAST INDEX", "LAST LINE"}}
	list, folded := b.foldMembers(list)
	t.Folded = countRows(folded, func(m model.MemberState) string { return cmp.Or(string(b.findStagedStop(&m)), string(m.Status)) })

	for _, m := range list {
		status, role := string(m.Status), deref(m.Role)
		if fault := b.findStagedStop(&m); fault != "" {
			status, role = string(fault), ""
		}
		t.Rows = append(t.Rows, Member{m.Status, []string{b.nameMember(&m), status, role, b.describeLastIndex(&m), b.describeLastLine(&m)}})
	}

	t.dropEmptyColumns()
	return t
}

// hasMessages reports whether the logs show Raft messages, which say more about the members than a table does.
func (b *builder) hasMessages() bool {
	return b.answer.Hypotheses != nil || b.group.IsInstrumented && len(b.group.Ledgers.Pairs) > 0
}

// hasMemberDown reports whether a member is absent at the end of the logs. If none runs, a clean shutdown is only the end of the run.
func (b *builder) hasMemberDown() bool {
	members := b.group.Members
	isAnyRunning := slices.ContainsFunc(members, func(m model.MemberState) bool { return m.Status == model.MemberRunning })
	return slices.ContainsFunc(members, func(m model.MemberState) bool {
		if m.Status == model.MemberStopped {
			return isAnyRunning && !m.IsInFinalShutdown
		}
		return m.Status.IsAbsent()
	})
}

// describeLastIndex is empty unless the index is known. One below the member's commit or applied index is from an earlier time.
func (b *builder) describeLastIndex(m *model.MemberState) string {
	if m.LastIndex == nil {
		return ""
	}

	isBeyond := func(n model.NodeState) bool {
		return n.Node == m.Name && max(deref(n.Commit), deref(n.Applied)) > *m.LastIndex
	}
	if slices.ContainsFunc(b.group.Nodes, isBeyond) {
		return ""
	}
	return strconv.FormatUint(*m.LastIndex, 10)
}

// foldMembers sorts the members by name, and splits off the least interesting ones if there are too many for a table.
func (b *builder) foldMembers(list model.Members) (shown, folded model.Members) {
	slices.SortStableFunc(list, func(m, o model.MemberState) int {
		return cmp.Or(cmp.Compare(len(m.Name), len(o.Name)), cmp.Compare(m.Name, o.Name))
	})
	if len(list) <= maxMembers {
		return list, nil
	}

	slices.SortStableFunc(list, func(m, o model.MemberState) int { return cmp.Compare(b.interestOf(&o), b.interestOf(&m)) })
	return list[:maxMembers-1], list[maxMembers-1:]
}

func (t *Table) dropEmptyColumns() {
	for i := len(t.Columns) - 1; i >= 2; i-- {
		if !slices.ContainsFunc(t.Rows, func(m Member) bool { return !slices.Contains([]string{"", "?", noLog}, m.Cells[i]) }) {
			t.Columns = slices.Delete(t.Columns, i, i+1)
			for k := range t.Rows {
				t.Rows[k].Cells = slices.Delete(t.Rows[k].Cells, i, i+1)
			}
		}
	}
}

// addsPeer reports whether the table of a single input has the status of a peer that the answer is not about.
// A status output, or a log that several members share, always does.
func (b *builder) addsPeer() bool {
	peers := slices.DeleteFunc(slices.Clone(b.group.Members), func(m model.MemberState) bool { return m.LastLine != nil })
	named := slices.Concat(b.answer.Nodes, b.answer.CauseNodes)
	return len(b.group.Members)-len(peers) != 1 || slices.ContainsFunc(peers, func(m model.MemberState) bool {
		return m.Status != model.MemberUnknown && !slices.Contains(named, m.Name)
	})
}

// interestOf ranks a member for a table that cannot list them all.
func (b *builder) interestOf(m *model.MemberState) int {
	switch {
	case slices.Contains(b.answer.CauseNodes, m.Name):
		return 4
	case m.Status.IsAbsent():
		return 3
	case deref(m.Role) == "leader":
		return 2
	case m.Status == model.MemberRunning:
		return 1
	}
	return 0
}

// countRows counts the members that have no row, by the word that describes each. It is empty if there are none.
func countRows(list model.Members, describe func(model.MemberState) string) string {
	if len(list) == 0 {
		return ""
	}

	counts := map[string]int{}
	var order []string
	for _, m := range list {
		word := describe(m)
		counts[word]++
		if counts[word] == 1 {
			order = append(order, word)
		}
	}

	var parts []string
	for _, word := range order {
		parts = append(parts, phrase.Count(counts[word])+" "+word)
	}
	return "and " + phrase.Count(len(list)) + " more: " + strings.Join(parts, ", ")
}

const noLog = "no log"

// findLastLine returns the last line of a member. In a log of its own, that may follow the last one about Raft.
func (b *builder) findLastLine(m *model.MemberState) *model.LineTime {
	last := *m.LastLine
	isShared := slices.ContainsFunc(b.group.Members, func(o model.MemberState) bool {
		return o.Name != m.Name && deref(o.LastLine).Source == last.Source
	})

	for _, in := range b.report.Inputs {
		if at := phrase.ParseTime(&in.LastLine); in.Source == last.Source && !isShared && !last.Time.IsZero() && at.After(last.Time) {
			last.Time = at
		}
	}
	return &last
}

func (b *builder) describeLastLine(m *model.MemberState) string {
	if m.LastLine == nil && answer.FindUnreadLog(b.group, m.Name) != "" {
		return "not recognised"
	}
	if m.LastLine == nil {
		return noLog
	}

	text := b.describeMoment(b.findLastLine(m))
	isSeenDown := m.Status == model.MemberDown && m.Evidence != nil && m.Evidence.Source != m.LastLine.Source
	if isSeenDown && !b.group.IsStatusInferred && b.findStagedStop(m) == "" {
		text += ", no shutdown message"
	}
	return text
}
