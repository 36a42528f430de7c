package chart

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// An Entry is what became of one write. Its nodes have their names.
type Entry struct {
	Index   uint64
	Outcome Outcome

	Summary string // the outcome, as a sentence
	Origin  string // who appended it and when; may be empty
	Failure string // that its client's write failed; may be empty

	IsHeldUp   bool // it is stuck, and some node has yet to apply it
	IsDisputed bool // after a safety violation, the nodes may have different entries at its index

	Leader   string        // that replicates it; may be empty
	Appended model.Stamp   // NoStamp if no line shows that
	Places   []model.Place // of the stall that it is the subject of, with the counts of the rows H1 to H3

	Scene   *model.Scene // the first line of each of its steps; nil if it is absent
	Diagram *Diagram     // beside the last write that committed; may be nil
	Times   *Times       // nil unless the leader that appended it is seen to commit it
}

// An Outcome is what became of a write, or why it was chosen.
type Outcome string

// The outcomes.
const (
	Stuck        Outcome = "stuck"         // an incident that lasts until the end of the logs stops it
	Waiting      Outcome = "waiting"       // it is not known to be committed at the end, nor to be overdue
	Delayed      Outcome = "delayed"       // by an incident that has ended
	Replaced     Outcome = "replaced"      // by the entry of a later leader
	Last         Outcome = "last"          // the newest committed write
	LastAppended Outcome = "last appended" // the newest write, where no commit is logged
	Selected     Outcome = "selected"      // by its index, and no incident is about it
	Absent       Outcome = "absent"        // no line shows its index
)

// IsStuck reports whether the write is the subject of an incident or is still waiting. e may be nil.
func (e *Entry) IsStuck() bool {
	return e != nil && slices.Contains([]Outcome{Stuck, Waiting, Delayed, Replaced}, e.Outcome)
}

// A Choice is the write to follow, with what the judges say of it.
type Choice struct {
	Life    *timeline.Timeline
	Index   model.Index
	Outcome Outcome
	Stall   *model.Episode // that follows this entry; may be nil

	IsUnsafe bool // the answer is a safety violation
	IsQuoted bool // its proof has this index
}

// An entryBuilder follows one write.
type entryBuilder struct {
	*builder
	Choice
	path *model.EntryPath

	leaders  []model.ProposalPath // the one that appended it, and those that inherited it
	appended *model.Event         // may be nil
	earlier  int                  // how many other entries earlier leaders had appended at this index
}

// OfEntry follows a write to each node and back. Its result has no diagram and no times yet.
func OfEntry(in Input, c Choice) *Entry {
	b := &entryBuilder{builder: newBuilder(in), Choice: c, path: c.Life.Entry(c.Index)}
	e := &Entry{Index: uint64(b.path.Index), Outcome: c.Outcome}
	if c.Stall != nil {
		e.Places = c.Stall.Followers
	}
	if !showsEntry(b.path) && len(e.Places) == 0 {
		e.Outcome, e.Summary = Absent, b.nameEntry()+" does not appear in these logs."
		return e
	}

	b.chooseLeaders()
	if len(b.leaders) > 0 {
		e.Leader = c.Life.NodeName(b.leaders[len(b.leaders)-1].Leader)
	}
	if c.Stall != nil && c.Stall.Leader != nil {
		e.Leader = *c.Stall.Leader
	}
	if b.appended != nil {
		e.Appended = b.appended.Time
	}

	_, applied := b.countProgress()
	e.IsHeldUp = e.IsStuck() && (e.Outcome != Stuck || applied < len(b.path.Nodes))
	e.IsDisputed = c.IsUnsafe && (b.earlier > 0 || c.IsQuoted)

	result := b.findOwnResult()
	e.Summary, e.Origin, e.Failure = b.describeOutcome(e), b.describeOrigin(e.Leader), b.describeFailure(result)
	e.Scene = b.draw(result)
	return e
}

func showsEntry(x *model.EntryPath) bool {
	return len(x.Leaders) > 0 || slices.ContainsFunc(x.Nodes, func(n model.EntryProgress) bool {
		return n.Stopped != "" || cmp.Or(n.Sent, n.Received, n.Acknowledged, n.Committed, n.Applied) != nil
	})
}

// chooseLeaders finds the leader that appended the write.
func (b *entryBuilder) chooseLeaders() {
	all := b.path.Leaders

	// The entries that took the place of a replaced one are other writes.
	if b.Outcome == Replaced {
		isOfStall := func(l model.ProposalPath) bool {
			return b.Stall.Term != nil && l.Term != nil && *l.Term == *b.Stall.Term
		}
		all = all[:min(max(slices.IndexFunc(all, isOfStall), 0)+1, len(all))]
	}

	b.leaders = all
	for k, l := range all {
		if len(l.Steps) == 0 || l.Steps[0].Gate != "proposed" {
			continue
		}
		if b.appended != nil {
			b.earlier++
		}
		b.leaders, b.appended = all[k:], l.Steps[0].At
	}
}

// findOwnResult returns the first result with the write's index that its leader logs, before it uses that index again or restarts.
func (b *entryBuilder) findOwnResult() timeline.Proof {
	if b.appended == nil {
		return timeline.Proof{}
	}
	from := b.findLine(b.appended.Pos)
	if !from.OK() {
		return from
	}

	_, hi := from.Lane.Bounds()
	for i := from.I + 1; i < hi; i++ {
		e := from.Lane.Event(i)
		switch isOwn := e.Index == b.Index; {
		case e.Kind == model.Booted, isOwn && e.Kind == model.Proposed:
			return timeline.Proof{}
		case isOwn && (e.Kind == model.ProposalTimedOut || e.Kind == model.Replied):
			return from.Lane.Proof(i)
		}
	}
	return timeline.Proof{}
}

// draw returns the scene of the lines that first show each step on each node. result may be no proof.
func (b *entryBuilder) draw(result timeline.Proof) *model.Scene {
	s := &model.Scene{Nodes: []model.SceneNode{}}
	b.addStep(b.appended)
	for _, l := range b.leaders {
		for _, peer := range l.Peers {
			for _, step := range peer.Steps {
				b.addStep(step.At)
			}
		}
	}

	var unlogged []string
	for _, n := range b.path.Nodes {
		s.Nodes = append(s.Nodes, model.SceneNode{Node: b.NodeName(n.Node)})
		if !n.Logged {
			unlogged = append(unlogged, b.NodeName(n.Node))
		}
		if b.Outcome != Replaced { // the milestones are those of its successor
			b.addMilestones(n)
			s.Notes = append(s.Notes, b.describeStop(n)...)
		}
	}
	b.addWithPosition(result)

	if len(unlogged) > 0 {
		s.Notes = append(s.Notes, "There is no log of "+phrase.Nodes(unlogged)+".")
	}
	if len(b.rows) > 0 {
		b.alignClocks(b.rows[0].at.Lane)
		s.Notes = append(s.Notes, "Drawn: the first line of each step.")
	}
	b.sortRows()
	return b.finish(s)
}

func (b *entryBuilder) addMilestones(n model.EntryProgress) {
	for _, m := range []*model.Milestone{n.Sent, n.Received, n.Acknowledged, n.Committed, n.Applied} {
		if m == nil {
			continue
		}

		r := b.addStep(m.At)
		switch {
		case r == nil:
		case m.OrEarlier:
			r.Caption = "the step may precede this log"
		case m == n.Committed && isMessage(m.At):
			r.Caption = "shows the commit on " + phrase.NodeID(b, n.Node)
		}
	}
}

// addStep adds the line of an event, which may be nil, and returns its row or nil.
func (b *entryBuilder) addStep(e *model.Event) *row {
	if e == nil {
		return nil
	}
	return b.addWithPosition(b.findEvent(e.Pos, e.Kind))
}

// addWithPosition adds a line, and has its row show the positions of both its ends. Without a proof, it returns nil.
func (b *builder) addWithPosition(p timeline.Proof) *row {
	if !p.OK() {
		return nil
	}

	r := b.add(p)
	r.Lines = nil
	for _, end := range []timeline.Proof{r.at, r.other} {
		if end.OK() {
			r.Lines = append(r.Lines, model.Quote{Source: end.Position().Source, Line: end.Position().Line})
		}
	}
	return r
}
