package chart

import (
	"fmt"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// describe says at which step and on which nodes w stops. isOpen is set if the logs do not decide that.
func (s *stuckWrite) describe(w *Write) (finding string, isOpen bool) {
	stops := "stops"
	if !s.Stall.IsOngoing() {
		stops = "waited"
	}

	switch {
	case s.IsWaiting:
		return "The logs end before it is known whether the entry commits.", true
	case len(s.OpenPoints) > 0:
		return answer.NamePoints(s.OpenPoints, "or") + ": the logs do not show at which of these steps the entry " + stops + ".", true
	case s.Point == "":
		return "The logs do not show where the entry " + stops + ".", true
	}

	name := join(causes.Get(s.Point).ID, strings.ReplaceAll(s.Point, "-", " "))
	clauses := s.listClauses(w)
	if len(clauses) == 0 {
		return name + ".", false
	}
	return name + ": " + strings.Join(clauses, "; ") + ".", false
}

// A fault is what a step contributes to the finding.
type fault struct {
	point  string // the hypothesis that it belongs to
	clause string // with {leader} and {nodes}
	node   string
}

// blame records a fault of a node.
func (s *stuckWrite) blame(point, clause, node string) {
	s.faults = append(s.faults, fault{point, clause, s.names.Replace(node)})
}

// blameAbsence records that a node is down or silent.
func (s *stuckWrite) blameAbsence(node, status string) {
	s.blame(causes.NoQuorum, "{nodes} "+status, node)
}

// blameStage records that a message does not pass a stage, or passes it late.
//
// The clause names the entry and not the message, since heartbeats of the same name may well get through.
func (s *stuckWrite) blameStage(step *model.SceneStep, g stage, node string) {
	subject := "new entries"
	if s.Stall.Index != nil {
		subject = fmt.Sprintf("entry %d", s.index())
	}
	if g >= responded {
		subject = "response to " + subject
	}

	verb := [numStages]string{"sent", "received", "sent", "received"}[g]
	if step.State == model.StepLate {
		verb += " late"
	} else {
		verb = "not " + verb
	}

	point := [numStages]string{causes.NoBroadcast, causes.NoDelivery, causes.NoResponse, causes.NoDelivery}[g]
	ends := [numStages]string{"by {leader} to {nodes}", "by {nodes}", "by {nodes}", "by {leader} from {nodes}"}[g]
	s.blame(point, join(subject, verb, ends), node)
}

// listClauses describes the faults that belong to the hypothesis. Nodes with the same fault share a clause.
func (s *stuckWrite) listClauses(w *Write) (clauses []string) {
	nodes := map[string][]string{}
	for _, f := range s.faults {
		if f.point != s.Point {
			continue
		}
		if nodes[f.clause] == nil {
			clauses = append(clauses, f.clause)
		}
		nodes[f.clause] = append(nodes[f.clause], f.node)
	}

	for i, c := range clauses {
		slices.SortFunc(nodes[c], compareNames)
		clauses[i] = strings.NewReplacer("{leader}", "leader "+w.Leader(), "{nodes}", phrase.Nodes(nodes[c])).Replace(c)
	}
	return clauses
}
