package chart

import (
	"cmp"
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/input/journal"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report/screen"
	"github.com/raftdiag/raftdiag/timeline"
)

// An Input is one group of a report, with its logs.
type Input struct {
	Group *model.Group
	Lives []*timeline.Timeline // oldest first; only [OfQuotes], [OfKey] and [OfAll] do without any

	// These are set for the logs of raftdiag stress.

	Faults     []model.Saying      // what it did to the nodes
	Operations []journal.Operation // of its clients
}

// A row is a step in the making.
type row struct {
	model.SceneStep
	event model.Event

	// at is where the row is drawn. A line that is no event is drawn before the event at that position, and has no lane if its node is
	// unknown.
	at        timeline.Proof
	isBetween bool
	isChange  bool // it is drawn without the lines around it
	isNotSent bool // its message was created, and never passed to the transport

	captions []string // of the findings' quotes of its line

	other timeline.Proof // the line of a message in its peer's log, if it has one
}

// A look is what a row shows, apart from its time and its line.
type look struct {
	from, to, label, text string
	isLost, isUnconfirmed bool
}

func (r *row) look() look { return look{r.From, r.To, r.Label, r.Text, r.IsLost, r.IsUnconfirmed} }

// A builder collects the rows of one scene.
type builder struct {
	Input
	rows    []*row
	covered map[timeline.Proof]*row // by each line that a row stands for
	lifeOf  map[*timeline.Lane]*timeline.Timeline
	ends    map[*timeline.Timeline]*timeline.Ends
	offsets map[model.NodeID]model.Stamp // by how much each node's clock is proven to be ahead of the first one's
	hexIDs  model.NodeNames              // see screen.HexIDs; findings have these IDs in decimal

	filter
}

func newBuilder(in Input) *builder {
	b := &builder{Input: in, covered: map[timeline.Proof]*row{}, lifeOf: map[*timeline.Lane]*timeline.Timeline{},
		ends: map[*timeline.Timeline]*timeline.Ends{}, offsets: map[model.NodeID]model.Stamp{}, hexIDs: screen.HexIDs(in.Group)}
	for _, t := range in.Lives {
		b.ends[t] = t.Ends()
		for _, l := range t.Lanes {
			b.lifeOf[l] = t
		}
	}
	return b
}

// alignClocks makes the times of all nodes comparable with those of one lane.
func (b *builder) alignClocks(to *timeline.Lane) {
	t := b.lifeOf[to]
	for _, l := range t.Lanes {
		offset, _ := t.Offset(to.Node, l.Node)
		b.offsets[l.Node] = model.Stamp(offset)
	}
}

// timeAt returns the aligned time of a line.
func (b *builder) timeAt(p timeline.Proof) model.Stamp {
	_, hi := p.Lane.Bounds()
	return p.Lane.StampNear(min(p.I, hi-1)) - b.offsets[p.Lane.Node]
}

func (b *builder) timeOf(r *row) model.Stamp {
	if r.event.Time == model.NoStamp && r.at.OK() {
		return b.timeAt(r.at)
	}
	return r.event.Time - b.offsets[r.event.Node]
}

// findLine returns the event of a line in any life, or no proof. An apply also yields the commit that it implies, which is not its event.
func (b *builder) findLine(at model.Position) timeline.Proof { return b.findEvent(at, model.Applied) }

// findEvent returns the event of a kind among those of a line, or else its first, or no proof.
func (b *builder) findEvent(at model.Position, kind model.Kind) timeline.Proof {
	for _, t := range slices.Backward(b.Lives) {
		first := t.FindLine(at)
		if !first.OK() {
			continue
		}

		_, hi := first.Lane.Bounds()
		for i := first.I; i < hi && first.Lane.Position(i) == at; i++ {
			if first.Lane.Event(i).Kind == kind {
				return first.Lane.Proof(i)
			}
		}
		return first
	}
	return timeline.Proof{}
}

// newRow returns the row of a line, without adding it.
func (b *builder) newRow(p timeline.Proof) *row {
	r := &row{event: p.Event(), at: p}
	r.event.Node, r.From = p.Lane.Node, b.NodeName(p.Lane.Node)
	b.describe(&r.SceneStep, &r.event)
	if isMessage(&r.event) {
		b.addDelivery(r)
	}
	return r
}

// addDelivery gives the row of a message its ends and its fate.
func (b *builder) addDelivery(r *row) {
	e := &r.event
	peer := peerOf(e)
	if peer == 0 || peer == e.Node {
		r.Label = e.Kind.String() + " " + r.Label
		return
	}

	ends := b.ends[b.lifeOf[r.at.Lane]]
	if e.Kind == model.Received {
		r.From, r.To = b.NodeName(peer), b.NodeName(e.Node)
		r.other = ends.Send(r.at, timeline.Channel{From: peer, To: e.Node, Type: e.Type})
		return
	}

	receipt, fate := ends.Receipt(r.at, timeline.Channel{From: e.Node, To: peer, Type: e.Type})
	r.To, r.other = b.NodeName(peer), receipt
	switch fate {
	case model.Delivered, model.Duplicated, model.Reordered:
	case model.LostOnWay:
		r.IsLost = true
	case model.NotSent: // an arrow would say that it left the node
		r.To, r.Text, r.isNotSent = "", "for "+phrase.NodeID(b, peer)+" is not sent", true
	default:
		r.IsUnconfirmed = true
	}
}

// add returns the row that stands for a line, and adds one if there is none.
func (b *builder) add(p timeline.Proof) *row {
	if b.covered[p] == nil {
		b.insert(b.newRow(p))
	}
	return b.covered[p]
}

func (b *builder) insert(r *row) {
	b.rows = append(b.rows, r)
	if !r.isBetween {
		b.cover(r, r)
	}
}

// cover records that a row stands for the lines of r.
func (b *builder) cover(r, by *row) {
	b.covered[r.at] = by
	if r.other.OK() {
		b.covered[r.other] = by
	}
}

// finish adds the rows to s, which must be in order.
func (b *builder) finish(s *model.Scene) *model.Scene {
	s.Steps = make([]model.SceneStep, 0, len(b.rows))
	for _, r := range b.rows {
		r.At, r.Time = model.Where(r.event.Pos), b.formatTime(r.event.Time)
		s.Steps = append(s.Steps, r.SceneStep)
	}
	s.Notes = append(b.explainNotation(), s.Notes...)
	if slices.ContainsFunc(b.Lives, func(t *timeline.Timeline) bool { return t.Logged(0) < 0 }) {
		unshift(s.Nodes)
		unshift(s.Before)
	}

	slices.SortFunc(s.Nodes, func(x, y model.SceneNode) int { return compareNames(x.Node, y.Node) })
	return s
}

// NodeName returns the name of a node, or its ID as the screen shows it.
func (b *builder) NodeName(id model.NodeID) string {
	return cmp.Or(b.hexIDs[id.String()], b.Lives[0].NodeName(id))
}

// compareNames puts node9 before node10.
func compareNames(a, b string) int { return cmp.Or(len(a)-len(b), cmp.Compare(a, b)) }

func (b *builder) formatTime(at model.Stamp) string {
	switch {
	case at == model.NoStamp:
		return ""
	case len(b.Lives) > 0 && b.Lives[0].Resolution() >= time.Second:
		return phrase.FormatTime(at.Time(), time.TimeOnly)
	}
	return phrase.FormatTime(at.Time(), "15:04:05.000")
}

func isMessage(e *model.Event) bool { return e.Kind == model.Sent || e.Kind == model.Received }

// peerOf returns the other node that a line is about, or 0.
func peerOf(e *model.Event) model.NodeID {
	if e.Kind == model.Received || e.Kind == model.StepFailed {
		return e.From
	}
	return cmp.Or(e.To, e.Peer)
}
