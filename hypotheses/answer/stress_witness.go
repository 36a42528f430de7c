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
	const byDesign = " If reads may be stale by design, omit --linearizable."
	if w := run.Witness; w != nil && len(w.Leaders) > 0 {
		node := w.WrongRead().Node
		switch isLeader := slices.ContainsFunc(w.Leaders, func(l model.StressLeader) bool { return l.Node == node }); {
		case leadsOldTerm(w, node):
			return "Have the leader confirm its term with a majority before it serves a read (ReadIndex, Raft section 8). " +
				"If it uses a lease, check that this ends before another node can be elected."
		case !isLeader:
			return "If " + node + " answers a get from its own state, have it forward the get to the leader, or wait until it has applied " +
				"the leader's commit index (Raft section 8)." + byDesign
		}
	}
	return "Log the applied index where a put is answered and where a get reads its value, and repeat the run. " +
		"That shows whether the put was answered too early, or the get read too soon." + byDesign
}
