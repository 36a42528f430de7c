package answer

import (
	"fmt"
	"slices"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/input/journal"
	"github.com/raftdiag/raftdiag/model"
)

// sayCircumstances returns the faults and the leaders at the beginning of the wrong read. It names no cause: a node may forward reads.
func sayCircumstances(run *model.StressRun) string {
	w, read := run.Witness, run.Witness.WrongRead()

	inForce := journal.ListFaults(run, read.Began, read.Began)
	faults := describeFaults(inForce)
	if len(faults) == 0 {
		faults = []string{"no fault was in force"}
	}
	text := "When that get began, " + phrase.List(faults) + "."

	// The node may have recovered before it responded.
	hasEnded := func(f model.StressFault) bool {
		return f.Until != "" && !phrase.ParseTime(&f.Until).After(phrase.ParseTime(&read.Ended))
	}
	if slices.ContainsFunc(inForce, hasEnded) {
		text += phrase.Plural(len(inForce), " That", " One of those") + " ended before the get did."
	}

	var leaders []string
	for _, l := range w.Leaders {
		verb := "led"
		if leadsOldTerm(w, l.Node) {
			verb = "still led"
		}
		leaders = append(leaders, fmt.Sprintf("%s %s term %d", l.Node, verb, l.Term))
	}
	if len(leaders) > 0 {
		text += " By the logs, " + phrase.List(leaders) + "."
	}
	return text
}

// describeFaults returns a clause for each of some faults.
func describeFaults(faults []model.StressFault) (clauses []string) {
	for _, f := range faults {
		clauses = append(clauses, phrase.List(f.Nodes)+phrase.Plural(len(f.Nodes), " was ", " were ")+journal.DescribeState(f))
	}
	return clauses
}

// leadsOldTerm reports whether a node led a term while another led a later one.
func leadsOldTerm(w *model.StressWitness, node string) bool {
	return slices.ContainsFunc(w.Leaders, func(l model.StressLeader) bool {
		return l.Node == node && l.Term < w.Leaders[len(w.Leaders)-1].Term
	})
}

func adviseOnWitness(run *model.StressRun) string {
	if w := run.Witness; w != nil && leadsOldTerm(w, w.WrongRead().Node) {
		return "Have the leader confirm its term with a majority before it serves a read (ReadIndex, Raft section 8). " +
			"If it uses a lease, check that this ends before another node can be elected."
	}
	return "In the timeline of these logs, find the newer put's entry. If it committed after its success, the write path is at fault, " +
		"and otherwise the read or that node's state. If reads may be stale by design, omit --linearizable."
}
