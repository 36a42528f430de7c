package parser

import (
	"slices"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/item"
)

// A merged stream interleaves the lines of several nodes with no distinguishing prefix. A line is attributed by its own
// content, or else by the sender of the messages in its Ready. Ambiguous lines keep node 0.

type blockKey struct {
	thread uint32
	group  string
}

// A readyBlock is the lines of one Ready, from HAS_READY to the next one of
// the same group.
type readyBlock struct {
	begin    int64
	id       model.NodeID
	role     model.Role
	term     model.Term
	hasTerm  bool
	doubtful bool // lines of several nodes are interleaved
	closed   bool
	extracts int
	rows     int
	// The nodes named by this group's other lines, after and before the latest line of this Ready. A different node in
	// within means that lines are interleaved.
	after, within []model.NodeID
	announced     [2]int64 // messages before and after the append, as EXTRACTING counts them, or -1
	sent          int64
}

// A heldItem waits until the node of its Ready is known.
type heldItem struct {
	it    item.Item
	id    *identity
	block *readyBlock
}

// blockLife is how many lines a Ready may take.
const blockLife = 256

// attributeMerged attributes an event of a merged stream.
func (r *resolver) attributeMerged(w *writer, h *head, it *item.Item) {
	e := &it.Event
	id := w.ident(e.Group)
	key := blockKey{it.Thread, e.Group}
	var b *readyBlock

	// A duplicated line gets the same node as its first copy.
	content := *e
	content.Pos, content.Config = model.Position{}, nil
	if c := &r.claimed; e.Time != model.NoStamp && r.at == c.line+1 && content == c.ev {
		c.line = r.at
		e.Node = c.node
		if e.Node == 0 && c.block != nil && c.block.closed {
			e.Node = c.block.writer()
		}
		r.emitInOrder(it, id, c.block)
		return
	}

	switch {
	case e.Kind == model.State:
		prev := w.blocks[key]
		b = &readyBlock{begin: r.at, announced: [2]int64{-1, -1}, role: e.Role, term: e.Term, hasTerm: e.Has(model.HasTerm)}
		if prev != nil {
			prev.closed = true
			// This log has more than a header per Ready, so two headers in a row come from two nodes, and the following
			// lines could belong to either.
			b.doubtful = w.seenExtracting && prev.extracts == 0 && r.at-prev.begin < blockLife
		}

		if e.Role == model.Leader && e.Has(model.HasLead) && e.Lead != 0 {
			b.id = e.Lead
			if e.Node == 0 {
				e.Node = e.Lead
			}
		}
		if b.id == 0 {
			b.id = w.roleChange.take(e, r.at)
		}
		w.blocks[key] = b
	case e.Node != 0:
	case e.Kind == model.Received:
		if e.Has(model.HasTo) {
			e.Node = e.To
		}
	case it.Role == item.MessageRow || e.Kind == model.Sent || e.Kind == model.HandedOver:
		b = r.openBlock(w, key)
		if hasNetworkSender(e) {
			e.Node = e.From
			if h != nil && h.block != nil {
				h.block.addMessage(e, it.Role == item.MessageRow)
			}
			if b != nil {
				b.addMessage(e, it.Role == item.MessageRow)
			}
			b = nil
		} else if h != nil && h.block != nil {
			b = h.block
		}
	case it.Role == item.MessageHead:
		// A list's header belongs to the sender of its rows.
		b = &readyBlock{begin: r.at, announced: [2]int64{-1, -1}}
		if open := r.openBlock(w, key); open != nil && !open.doubtful {
			b.id = open.id
		}
		if h != nil {
			h.block = b
		}
	case e.Kind == model.Ready:
		b = r.openBlock(w, key)
		if b != nil {
			b.extracts++
			w.seenExtracting = true
			if e.Has(model.HasImmediate) {
				b.announced[0] = int64(min(e.Immediate, 1<<40))
			}
			if e.Has(model.HasPersisted) {
				b.announced[1] = int64(min(e.Persisted, 1<<40))
			}
			if b.id == 0 && b.role == model.Candidate && b.hasTerm && e.Term == b.term {
				b.id = e.Vote // a candidate votes for itself, which identifies it even if it sends nothing
			}
			if b.extracts > 1 {
				b.doubtful = true
			}
		}
	case e.Kind == model.LogRow:
		b = r.openBlock(w, key)
		if b != nil {
			b.rows++
			if b.rows > 1 {
				b.doubtful = true
			}
		}
	case it.Role == item.ProgressRow, it.Role == item.EntryRow:
		if h != nil { // the Ready of its head
			b = h.block
		}
	case e.Kind == model.Committed:
		b = r.openBlock(w, key)
		if b != nil && w.seenExtracting && b.extracts == 0 {
			b = nil // entries follow EXTRACTING, so these belong to another node
		}
		if h != nil {
			h.block = b
		}
	}

	if open := w.blocks[key]; open != nil && open != b && !open.closed {
		switch {
		case e.Node != 0:
			open.after = appendNode(open.after, e.Node)
		case b != nil:
			open.addLine()
		}
	}

	if b != nil {
		b.addLine()
		if b.closed && e.Node == 0 {
			e.Node = b.writer()
		}
	}

	w.links.attribute(e, r.at) // after the check for interleaving: another task logs a send error, at any point of a Ready
	r.claimed.ev, r.claimed.line, r.claimed.node, r.claimed.block = content, r.at, e.Node, b
	r.emitInOrder(it, id, b)
}

// emitInOrder emits an event after those of earlier lines, once its Ready (if any) is complete. id is nil for a symptom.
func (r *resolver) emitInOrder(it *item.Item, id *identity, b *readyBlock) {
	if it.Event.Node != 0 {
		b = nil
	}
	if b == nil && len(r.held) == 0 {
		r.emitItem(it, id)
		return
	}
	r.held = append(r.held, heldItem{*it, id, b})
	r.release()
}

func (r *resolver) emitItem(it *item.Item, id *identity) {
	if id == nil {
		r.emitOrHoldFailure(it)
		return
	}
	r.emitOrHoldPanic(it, id)
}

// addLine notes that a line belongs to the Ready.
func (b *readyBlock) addLine() {
	for _, n := range b.after {
		b.within = appendNode(b.within, n)
	}
	b.after = b.after[:0]
}

// writer returns the node that logged the Ready, or 0 if its lines are inconsistent.
func (b *readyBlock) writer() model.NodeID {
	if b.doubtful {
		return 0
	}

	// Applications list the messages before the append, after it, or both.
	before, after := b.announced[0], b.announced[1]
	canCheckCount := before >= 0 && b.sent > 0
	listsLaterMessages := after >= 0 && (b.sent == after || b.sent == before+after)
	if canCheckCount && b.sent != before && !listsLaterMessages {
		return 0
	}

	for _, n := range b.within {
		if n != b.id {
			return 0
		}
	}
	return b.id
}

func appendNode(list []model.NodeID, n model.NodeID) []model.NodeID {
	if len(list) >= 8 || slices.Contains(list, n) {
		return list
	}
	return append(list, n)
}

// openBlock returns the group's Ready in progress, or nil.
func (r *resolver) openBlock(w *writer, key blockKey) *readyBlock {
	b := w.blocks[key]
	if b == nil || b.closed || r.at-b.begin >= blockLife {
		return nil
	}
	return b
}

// addMessage notes that the Ready sends this message.
func (b *readyBlock) addMessage(e *model.Event, row bool) {
	if row {
		b.sent++
	}

	b.addLine()
	carriesOwnTerm := e.Has(model.HasTerm) && !isPreVote(e.Type) && !e.Reject
	switch {
	case b.id != 0 && b.id != e.From:
		b.doubtful = true
	case b.role != model.UnknownRole && e.Has(model.HasType) && !canSend(b.role, e.Type),
		b.hasTerm && carriesOwnTerm && e.Term != b.term:
		b.doubtful = true
	}

	if b.id == 0 {
		b.id = e.From
	}
}

// canSend reports whether a node in this role sends messages of this type.
func canSend(r model.Role, t model.MessageType) bool {
	switch t {
	case model.MsgApp, model.MsgHeartbeat, model.MsgSnap:
		return r == model.Leader
	case model.MsgVote:
		return r == model.Candidate || r == model.Leader
	case model.MsgPreVote:
		return r == model.PreCandidate
	}
	return true
}

// release emits held events up to the first whose Ready is incomplete.
func (r *resolver) release() {
	n := 0
	for ; n < len(r.held); n++ {
		x := &r.held[n]
		if x.block != nil {
			if !x.block.closed && r.at-x.block.begin < blockLife {
				break
			}
			x.it.Event.Node = x.block.writer()
		}
		r.emitItem(&x.it, x.id)
	}

	if n > 0 {
		r.held = r.held[:copy(r.held, r.held[n:])]
	}
}

// closeAll ends every Ready.
func (r *resolver) closeAll() {
	for _, all := range r.writers {
		for _, w := range all.list {
			for _, b := range w.blocks {
				b.closed = true
			}
		}
	}

	for i := range r.held {
		if b := r.held[i].block; b != nil {
			b.closed = true
		}
	}
	r.release()
}
