package report

import (
	"cmp"
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report/sequence"
)

// A WritePath is how far one write got on its way to each node and back. It holds no log text, and its nodes have their names.
type WritePath struct {
	Group   string
	Index   uint64
	Outcome WriteOutcome

	Leader   string   // that appended it; empty if no log shows that
	Term     *uint64  // nil if unknown
	Appended *Instant // nil if no log shows it
	Earlier  int      // how many other entries earlier leaders had appended at this index

	Result     *WriteResult // nil unless a line shows what its client was told
	IsDisputed bool         // after a safety violation, the nodes may have different entries at its index

	Nodes       []WriteNode
	HasOneClock bool
	Resolution  time.Duration // of the timestamps; 0 if they have nanoseconds

	// Sequence is the write as a diagram, beside the last one that committed. Without it, outputs show the table of Nodes.
	Sequence *sequence.Diagram
	Times    *sequence.Times // nil unless the leader that appended the write is seen to commit it
}

// A WriteResult is the line on which a client's write ends.
type WriteResult struct {
	Instant
	Node      string
	HasFailed bool
	IsTimeout bool
}

// A WriteOutcome is what became of a write, or why it was chosen.
type WriteOutcome string

// The outcomes.
const (
	WriteStuck        WriteOutcome = "stuck"         // an incident that lasts until the end of the logs stops it
	WriteWaiting      WriteOutcome = "waiting"       // it is not known to be committed at the end, nor to be overdue
	WriteDelayed      WriteOutcome = "delayed"       // by an incident that has ended
	WriteReplaced     WriteOutcome = "replaced"      // by the entry of a later leader
	WriteLast         WriteOutcome = "last"          // the newest committed write
	WriteLastAppended WriteOutcome = "last appended" // the newest write, where no commit is logged
	WriteSelected     WriteOutcome = "selected"      // by its index, and no incident is about it
	WriteAbsent       WriteOutcome = "absent"        // no line shows its index
)

// IsStuck reports whether the write is the subject of an incident or is still waiting. w may be nil.
func (w *WritePath) IsStuck() bool {
	return w != nil && slices.Contains([]WriteOutcome{WriteStuck, WriteWaiting, WriteDelayed, WriteReplaced}, w.Outcome)
}

// isHeldUp is IsStuck, except for a write that all nodes have applied while its client waits.
func (w *WritePath) isHeldUp() bool {
	return w.IsStuck() && (w.Outcome != WriteStuck || w.countPassed(StepApplied) < len(w.Nodes))
}

// A WriteStep is a step of a write between the leader and one node.
type WriteStep int

// The steps, in order.
const (
	stepSent WriteStep = iota
	stepReceived
	StepAnswered
	StepAcknowledged // the leader received the response
	StepCommitted
	StepApplied
	numSteps
)

// A WriteNode is the way of a write to one node.
type WriteNode struct {
	Name     string
	IsLeader bool
	IsLogged bool               // its own log is among the inputs
	Steps    [numSteps]*Instant // nil where no line shows the step
	Offset   time.Duration      // how far its clock is proven to be ahead of the leader's
	Stop     *WriteStop         // nil unless the write is known not to pass some step

	// Traffic counts the messages while the write waited, as the rows H1 to H3 do. It is nil if no write waited.
	Traffic *model.Traffic
}

// An Instant is the line that shows a step.
type Instant struct {
	Time      model.Stamp
	Source    string
	Line      int64
	Term      uint64 // of a message; 0 if unknown
	OrEarlier bool   // the step may precede the node's log
}

// A WriteStop is the step that a write does not pass.
type WriteStop struct {
	Step       WriteStep
	Reason     StopReason // empty if only the missing step is known
	LastSeen   string     // FILE:LINE of the statement at which the messages end; may be empty
	IsUntraced bool       // the missing message was created, and no line shows whether it was sent
}

// A StopReason is what became of the message that a write waits for.
type StopReason string

// The reasons.
const (
	StopNotSent  StopReason = "not sent"
	StopLost     StopReason = "lost"
	StopRejected StopReason = "rejected"
	StopDown     StopReason = "node is down"
)

// NewWritePath returns the path of t.Entry, which must not be nil. stall is the episode that follows this entry, or nil. Where
// it has judged a step, it overrides the entry's lines, so that the path agrees with the answer.
func NewWritePath(t *model.Transcript, stall *model.Episode, outcome WriteOutcome) *WritePath {
	x := t.Entry
	w := &WritePath{Group: t.Group, Index: uint64(x.Index), Outcome: outcome}
	if !showsEntry(x) && (stall == nil || len(stall.Followers) == 0) {
		w.Outcome = WriteAbsent
		return w
	}

	leaders := w.chooseLeaders(x.Leaders, stall, t.Names)
	current := ""
	if len(leaders) > 0 {
		current = t.Names.NodeName(leaders[len(leaders)-1].Leader)
	}
	if stall != nil && stall.Leader != nil {
		current = *stall.Leader
	}

	for i := range x.Nodes {
		n := newWriteNode(&x.Nodes[i], leaders, outcome == WriteReplaced)
		n.Name = t.Names.NodeName(x.Nodes[i].Node)
		n.IsLeader = n.Name == current
		if place := findPlace(stall, n.Name); place != nil && !n.IsLeader {
			n.adopt(place, outcome)
		}
		if n.Stop != nil {
			n.Stop.LastSeen = findLastSeen(t.Losses, n.Stop.Step)
		}
		w.Nodes = append(w.Nodes, n)
	}
	return w
}

func showsEntry(x *model.EntryPath) bool {
	return len(x.Leaders) > 0 || slices.ContainsFunc(x.Nodes, func(n model.EntryProgress) bool {
		return n.Stopped != "" || cmp.Or(n.Sent, n.Received, n.Acknowledged, n.Committed, n.Applied) != nil
	})
}

// chooseLeaders sets the origin of the write, and returns the leader that appended it with those that inherited it.
func (w *WritePath) chooseLeaders(all []model.ProposalPath, stall *model.Episode, names model.NodeNames) []model.ProposalPath {
	// The entries that took the place of a replaced one are other writes.
	if w.Outcome == WriteReplaced {
		isOfStall := func(l model.ProposalPath) bool {
			return stall != nil && stall.Term != nil && l.Term != nil && *l.Term == *stall.Term
		}
		if k := slices.IndexFunc(all, isOfStall); k >= 0 {
			all = all[:k+1]
		} else {
			all = all[:min(1, len(all))]
		}
	}

	first := 0
	for k := range all {
		l := &all[k]
		if len(l.Steps) == 0 || l.Steps[0].Gate != "proposed" {
			continue
		}

		if w.Appended != nil {
			w.Earlier++
		}
		first = k
		w.Leader, w.Term, w.Appended = names.NodeName(l.Leader), l.Term, instantOf(l.Steps[0].At)
	}
	return all[first:]
}

// gateSteps are the steps at which the gates of a follower are passed.
var gateSteps = map[string]WriteStep{"sent": stepSent, "received": stepReceived, "answered": StepAnswered, "heard": StepAcknowledged}

// entryStops are the stops that the fates of an entry's messages show.
var entryStops = map[model.EntryStop]WriteStop{
	model.AppendNotSent:   {Step: stepSent, Reason: StopNotSent},
	model.AppendLost:      {Step: stepReceived, Reason: StopLost},
	model.AppendRejected:  {Step: StepAnswered, Reason: StopRejected},
	model.ResponseNotSent: {Step: StepAnswered, Reason: StopNotSent},
	model.ResponseLost:    {Step: StepAcknowledged, Reason: StopLost},
}

// newWriteNode returns the steps that the lines show. If the entry was replaced, p is about its successor, and only the paths of
// its leaders count.
func newWriteNode(p *model.EntryProgress, leaders []model.ProposalPath, isReplaced bool) WriteNode {
	n := WriteNode{IsLogged: p.Logged}
	for _, l := range leaders {
		k := slices.IndexFunc(l.Peers, func(peer model.PeerPath) bool { return peer.Node == p.Node })
		if k < 0 {
			continue
		}
		for _, s := range l.Peers[k].Steps {
			if step, ok := gateSteps[s.Gate]; ok && n.Steps[step] == nil {
				n.Steps[step] = instantOf(s.At)
			}
		}
	}
	if isReplaced {
		return n
	}

	milestones := map[WriteStep]*model.Milestone{stepSent: p.Sent, stepReceived: p.Received, StepAcknowledged: p.Acknowledged,
		StepCommitted: p.Committed, StepApplied: p.Applied}
	for step, m := range milestones {
		n.Steps[step] = nil
		if m != nil && m.At != nil {
			n.Steps[step] = instantOf(m.At)
			n.Steps[step].OrEarlier = m.OrEarlier
		}
	}

	// A commit belongs to no term, even if only a later message shows it.
	if at := n.Steps[StepCommitted]; at != nil {
		at.Term = 0
	}

	if stop, ok := entryStops[p.Stopped]; ok {
		n.Stop = &stop
	}
	return n
}

func instantOf(e *model.Event) *Instant {
	if e == nil {
		return nil
	}

	at := &Instant{Time: e.Time, Source: e.Pos.Source, Line: e.Pos.Line}
	if e.Kind == model.Sent || e.Kind == model.Received {
		at.Term = uint64(e.Term)
	}
	return at
}

// findPlace returns what a stall, which may be nil, says about a node, or nil.
func findPlace(stall *model.Episode, node string) *model.Place {
	if stall == nil {
		return nil
	}
	if k := slices.IndexFunc(stall.Followers, func(p model.Place) bool { return p.Node == node }); k >= 0 {
		return &stall.Followers[k]
	}
	return nil
}

// adopt takes over the counts of a place, and the step at which it is judged to stop.
func (n *WriteNode) adopt(p *model.Place, outcome WriteOutcome) {
	n.Traffic = p.Traffic
	switch {
	case p.Status == "passed":
		n.Stop = nil
		return
	case outcome == WriteDelayed, p.Status != "blocked" && p.Status != "down":
		return
	}

	step, ok := gateSteps[p.Gate]
	if !ok { // the responses arrive, but do not raise the match index
		if p.Traffic != nil && p.Traffic.Rejections > 0 && n.Steps[StepAcknowledged] == nil {
			n.Stop = &WriteStop{Step: StepAnswered, Reason: StopRejected}
		}
		return
	}

	stop := &WriteStop{Step: step, IsUntraced: p.IsSendUnseen}
	if n.Stop != nil && n.Stop.Step == step {
		stop.Reason = n.Stop.Reason
	}
	if p.Status == "down" {
		stop.Reason = StopDown
	}
	n.Stop = stop
}

// findLastSeen returns the statement at which the messages of a step end, if the probes have found exactly one.
func findLastSeen(losses []model.Deviation, step WriteStep) (place string) {
	for _, d := range losses {
		if d.Rule != answer.MessageLost || d.Loss == nil || d.Location == nil || d.IsNear {
			continue
		}

		lost, _ := model.MessageTypeByName(d.Loss.Type)
		if isResponse := lost == model.MsgAppResp; isResponse != (step >= StepAnswered) {
			continue
		}
		if place != "" && place != d.Location.String() {
			return ""
		}
		place = d.Location.String()
	}
	return place
}

// countPassed returns how many nodes have passed a step.
func (w *WritePath) countPassed(step WriteStep) (n int) {
	for i := range w.Nodes {
		if w.Nodes[i].Steps[step] != nil {
			n++
		}
	}
	return n
}

// findLeader returns the name of the node that replicates the write, or the empty string.
func (w *WritePath) findLeader() string {
	if k := slices.IndexFunc(w.Nodes, func(n WriteNode) bool { return n.IsLeader }); k >= 0 {
		return w.Nodes[k].Name
	}
	return ""
}
