package answer

import (
	"fmt"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/trait"
)

// CopyFirst is what the step says that keeps every copy of the data.
const CopyFirst = "Copy the data directory of every member to a safe place before you start, remove or restore any."

// PutCopyFirst makes the copy the first step, unless a step has it already.
func PutCopyFirst(a *raftdiag.Answer) {
	if !slices.ContainsFunc(a.Steps, func(s raftdiag.AnswerStep) bool { return strings.HasPrefix(s.Says, CopyFirst) }) {
		a.Steps = slices.Insert(slices.Clone(a.Steps), 0, raftdiag.AnswerStep{Says: CopyFirst, Run: []string{}})
	}
}

// DestroysData reports whether any step of an answer moves or deletes data.
func DestroysData(a *raftdiag.Answer) bool {
	return slices.ContainsFunc(a.Steps, func(s raftdiag.AnswerStep) bool { return s.Destroys })
}

// dataRows returns a row for each node with figures, and one that says whose data to keep. It
// returns none where the choice of a copy plays no part in the answer.
func dataRows(a *raftdiag.Answer) []Row {
	d := a.Data
	if d == nil {
		return nil
	}
	ids := map[string]bool{}
	for _, n := range d.Nodes {
		ids[n.ClusterID] = true
	}
	delete(ids, "")
	var rows []Row
	for _, n := range d.Nodes {
		if text := describeData(n, len(ids) > 1); text != "" {
			rows = append(rows, Row{Label: LabelData, Text: n.Node + ": " + text})
		}
	}
	isChoice := len(rows) > 1 && (a.Cause == nil || trait.Has(*a.Cause, trait.LacksQuorum|trait.RemedyMovesData))
	if d.Risk == raftdiag.NoRisk && !isChoice && !DestroysData(a) && !slices.ContainsFunc(d.Nodes, func(n raftdiag.NodeData) bool { return n.IsStored }) {
		return nil
	}
	return append(rows, Row{Label: LabelKeep, Text: d.Says})
}

// describeData lists the figures of a node. It is empty if there are none.
func describeData(n raftdiag.NodeData, showsCluster bool) string {
	var parts []string
	add := func(is bool, format string, args ...any) {
		if is {
			parts = append(parts, fmt.Sprintf(format, args...))
		}
	}
	last, term := deref(n.LastIndex), ""
	if n.LastTerm != nil {
		term = fmt.Sprintf(" (term %d)", *n.LastTerm)
	}
	add(n.LastIndex != nil && n.IsCurrent && last == 0, "no entries")
	add(n.IsCurrent && last > 0, "last index %d%s", last, term)
	add(!n.IsCurrent && last > 0 && (deref(n.Commit) > 0 || n.IsStored), "last index %d%s or later", last, term)
	add(deref(n.Commit) > 0, "commit %d", deref(n.Commit))
	add(deref(n.Applied) > max(last, deref(n.Commit)), "applied %d", deref(n.Applied))
	add(showsCluster && n.ClusterID != "", "cluster %s", n.ClusterID)
	add(n.StartedEmpty, "started empty")
	add(n.Forced, "forced")
	add(n.Damage != "", "damaged")
	return strings.Join(parts, ", ")
}
