package chart

import (
	"fmt"
	"slices"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

func (b *entryBuilder) nameEntry() string {
	if b.Life.Group != "" {
		return fmt.Sprintf("Entry %d of group %s", b.path.Index, b.Life.Group)
	}
	return fmt.Sprintf("Entry %d", b.path.Index)
}

func (b *entryBuilder) describeOutcome(e *Entry) string {
	entry, progress, stopped := b.nameEntry(), b.describeProgress(), b.listStopped(e)
	switch {
	case e.Outcome == Replaced:
		return entry + " was lost: a later leader replaced it."
	case e.IsDisputed:
		return entry + " may differ between the nodes: these logs show a safety violation."
	case e.Outcome == Stuck && progress == "":
		return entry + " is stuck."
	case e.Outcome == Stuck && len(stopped) > 0:
		return fmt.Sprintf("%s is stuck for %s. It is %s.", entry, phrase.Nodes(stopped), progress)
	case e.Outcome == Stuck && e.IsHeldUp:
		return fmt.Sprintf("%s is stuck. It is %s.", entry, progress)
	case e.Outcome == Delayed && progress != "":
		return fmt.Sprintf("%s was delayed. It is %s.", entry, progress)
	case e.Outcome == Last:
		return entry + " is the last committed write."
	case progress != "":
		return fmt.Sprintf("%s is %s.", entry, progress)
	case e.Outcome == Waiting:
		return entry + " is still waiting when the logs end."
	}
	return entry + " is not known to be committed."
}

// listStopped returns the followers that have not committed the write, and at which the judge has it stop.
func (b *entryBuilder) listStopped(e *Entry) (nodes []string) {
	for _, n := range b.path.Nodes {
		name, isStopped := b.Life.NodeName(n.Node), n.Stopped != ""
		if k := slices.IndexFunc(e.Places, func(p model.Place) bool { return p.Node == name && !p.Leader }); k >= 0 {
			status := e.Places[k].Status
			isStopped = status == "blocked" || status == "down" || isStopped && status != "passed"
		}
		if isStopped && n.Committed == nil {
			nodes = append(nodes, name)
		}
	}
	return nodes
}

// countProgress returns how many nodes have committed the write, and how many have applied it.
func (b *entryBuilder) countProgress() (committed, applied int) {
	for _, n := range b.path.Nodes {
		if n.Committed != nil && n.Committed.At != nil {
			committed++
		}
		if n.Applied != nil && n.Applied.At != nil {
			applied++
		}
	}
	return committed, applied
}

// describeProgress says on how many nodes the write is committed and applied, or returns "" if on none.
func (b *entryBuilder) describeProgress() string {
	committed, applied := b.countProgress()
	all := phrase.CountOf(len(b.path.Nodes), "node")
	switch {
	case committed == applied && applied > 0:
		return fmt.Sprintf("committed and applied on %d of %s", applied, all)
	case committed > 0 && applied > 0:
		return fmt.Sprintf("committed on %d and applied on %d of %s", committed, applied, all)
	case committed > 0:
		return fmt.Sprintf("committed on %d of %s", committed, all)
	case applied > 0:
		return fmt.Sprintf("applied on %d of %s", applied, all)
	}
	return ""
}

// describeOrigin names the leader that appended the write, or returns "". current is the one that replicates it.
func (b *entryBuilder) describeOrigin(current string) string {
	if b.appended == nil {
		return ""
	}

	first := b.leaders[0]
	text := "Leader " + b.Life.NodeName(first.Leader) + " appended it"
	if first.Term != nil {
		text += fmt.Sprint(" in term ", *first.Term)
	}
	if at := b.formatTime(b.appended.Time); at != "" {
		text += " at " + at
	}
	if b.earlier > 0 {
		text += ", in place of an entry of an earlier term"
	}
	if current != b.Life.NodeName(first.Leader) {
		text += ". Leader " + current + " inherited it"
	}
	return text + "."
}

// describeFailure says that the write failed for its client, or returns "". result may be no proof.
func (b *entryBuilder) describeFailure(result timeline.Proof) string {
	if !result.OK() || !isFailedWrite(new(result.Event())) {
		return ""
	}

	verb := "failed"
	if result.Event().Kind == model.ProposalTimedOut {
		verb = "timed out"
	}
	text := "The client's write " + verb + " on " + phrase.NodeID(b.Life, result.Lane.Node)
	if at := b.formatTime(result.Time()); at != "" {
		text += " at " + at
	}
	return text + "."
}

// stops have a verb for the node.
var stops = map[model.EntryStop]string{
	model.AppendNotSent:   "The append for %s is not sent.",
	model.AppendLost:      "The append to %s is lost.",
	model.AppendRejected:  "The append to %s is rejected.",
	model.ResponseNotSent: "The response of %s is not sent.",
	model.ResponseLost:    "The response of %s is lost.",
}

// describeStop says why a node has not acknowledged the write, if the fates of its messages show that.
func (b *entryBuilder) describeStop(n model.EntryProgress) []string {
	if n.Stopped == "" {
		return nil
	}
	return []string{fmt.Sprintf(stops[n.Stopped], phrase.NodeID(b, n.Node))}
}
