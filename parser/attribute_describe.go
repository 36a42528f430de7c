package parser

import (
	"slices"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/dialect"
	"github.com/raftdiag/raftdiag/parser/internal/item"
)

// A describerState tracks the multi-line output of etcd raft's Describe functions in one writer's lines: the current Ready
// or transcript step, and a message whose entries are still to come. For example:
//
//	> 1 handling Ready                              NodeHead: the lines below are node 1's
//	  Ready MustSync=true:                          ReadyHead
//	  Lead:1 State:StateLeader                      SoftState: held back, and emitted with the next line
//	  HardState Term:2 Vote:1 Commit:4              HardState
//	  Messages:                                     SectionHead: the messages below are sent
//	  1->2 MsgApp Term:2 Log:2/4 Commit:4 Entries:[ MessagePart: held back until its entries are counted
//	    2/5 EntryNormal "a"                         EntryPart
//	    2/6 EntryNormal "b"
//	  ]                                             ListEnd: emits the MsgApp, with two entries
//
// Each line is parsed alone into one such part. This file gives it the node, the time and the direction of the lines above it.
type describerState struct {
	node          model.NodeID // owner of the following lines, 0 if unknown
	isUnderHeader bool         // under a transcript header, which applies until the next one
	section       item.Section
	command       item.Section // section of the latest command, until its output begins
	commandNode   model.NodeID
	time          model.Stamp
	group         string
	lastLine      int64 // line of the latest part, counted over all sources
	writerLines   int   // the writer's line count at that point

	soft          item.Item // a SoftState that waits for the HardState below it
	hasSoft       bool
	msg           item.Item // a message that waits for its entries or its snapshot
	hasMsg        bool
	isInEntries   bool // inside msg's list of entries
	isInResponses bool // inside msg's list of responses
	waitedLines   int  // lines that msg has been pending

	recent      [64]printedMessage
	recentCount int

	states map[describerKey]*describerNode
}

// A printedMessage is a recent message that may be logged again with different wording: first in a Ready's list, then when
// it is sent.
type printedMessage struct {
	model.Message
	kind        model.Kind
	wording     int64
	wasRepeated bool
}

// isRepeat reports whether the message was already logged with different wording. If not, it remembers the message.
func (d *describerState) isRepeat(e *model.Event, wording int64) bool {
	for i := range min(d.recentCount, len(d.recent)) {
		p := &d.recent[i]
		if p.wasRepeated || p.wording == wording {
			continue
		}
		if p.kind == e.Kind && p.Message == e.Message {
			p.wasRepeated = true
			return true
		}
	}

	d.recent[d.recentCount%len(d.recent)] = printedMessage{e.Message, e.Kind, wording, false}
	d.recentCount++
	return false
}

type describerKey struct {
	node  model.NodeID
	group string
}

// A describerNode is the known state of one node in one group.
type describerNode struct {
	isLeader bool
	acked    model.Index // the highest index that it acknowledged
	state    model.Event // the newest state that a trace printed
	config   *model.Config
	hasState bool
}

// maxWaitingLines is how many lines a message waits for the rest of its list.
const maxWaitingLines = 1 << 14

func (w *writer) openDescriber() *describerState {
	if w.describer == nil {
		w.describer = &describerState{states: map[describerKey]*describerNode{}}
	}
	return w.describer
}

func (d *describerState) stateOf(e *model.Event) *describerNode {
	key := describerKey{e.Node, e.Group}
	node := d.states[key]
	if node == nil {
		node = &describerNode{}
		d.states[key] = node
	}
	return node
}

// addDescriberPart processes one line of Describe output. Lines must arrive in order.
func (r *resolver) addDescriberPart(w *writer, it *item.Item) {
	d := w.openDescriber()
	if it.Part == item.TracePart {
		r.addTraceState(w, d, it)
		return
	}
	if it.Dialect == dialect.StateTrace {
		r.addMessage(w, d, it)
		return
	}

	// Without a header, any other line of the same writer ends the block.
	e := &it.Event
	isNextOfWriter := w.name != "" && w.lines <= d.writerLines+1
	continuesBlock := d.isUnderHeader || r.at <= d.lastLine+1 || isNextOfWriter
	if !continuesBlock {
		r.endSection(w, d)
		d.section, d.node, d.command = item.NoSection, 0, item.NoSection
	}

	d.lastLine, d.writerLines = r.at, w.lines
	if e.Time == model.NoStamp && continuesBlock {
		e.Time = d.time // the logger timestamps only the first line
	} else {
		d.time = e.Time
	}

	if e.Group == "" && continuesBlock {
		e.Group = d.group
	} else {
		d.group = e.Group
	}

	switch it.Part {
	case item.NodeHead:
		r.endSection(w, d)
		d.isUnderHeader, d.section, d.node = true, item.Section(it.Row), e.Node
	case item.CommandPart:
		r.endSection(w, d)
		d.command, d.commandNode = item.Section(it.Row), e.Node
		d.section, d.node, d.isUnderHeader = item.NoSection, 0, false
	case item.AnswerRule:
		r.endSection(w, d)
		d.section, d.node, d.isUnderHeader = d.command, d.commandNode, d.command != item.NoSection
		d.command, d.commandNode = item.NoSection, 0
		if d.section == item.ReceivingSection {
			d.node = 0 // the section covers several nodes; each message names its own
		}
	case item.ReadyHead:
		r.endSection(w, d)
		if !d.isUnderHeader {
			d.node = 0
		}
		d.section = item.ReadySection
		r.emitPart(w, d, it)
	case item.SectionHead:
		r.endSection(w, d)
		if d.section != item.NoSection {
			d.section = item.Section(it.Row)
		}
	case item.SoftState:
		r.flush(w)
		r.setSectionNode(w, d, it)
		d.soft, d.hasSoft = *it, true
	case item.HardState:
		if d.hasSoft && !d.hasMsg {
			it.Event.Role, it.Event.Lead = d.soft.Event.Role, d.soft.Event.Lead
			it.Event.Set |= model.HasRole | model.HasLead
			d.hasSoft = false
		}
		r.flush(w)
		r.emitPart(w, d, it)
	case item.EntryPart:
		r.addEntry(w, d, it)
	case item.ListEnd:
		switch {
		case d.isInResponses:
			d.isInResponses = false
		case d.hasMsg:
			r.flush(w)
			d.isInResponses = it.Row == item.ResponsesOpen
		}
	case item.SnapshotPart:
		if d.hasMsg && d.msg.Event.Type == model.MsgSnap {
			d.msg.Event.Snapshot, d.msg.Event.Set = e.Index, d.msg.Event.Set|model.HasSnapshot
			r.flush(w)
			return
		}

		r.flush(w)
		if d.section == item.ReadySection || d.section == item.EntriesSection {
			c := e.Config
			e.Config = nil
			r.emitPart(w, d, it)
			if c != nil {
				derived := *it
				derived.Event = model.Event{Kind: model.ConfigChanged, Set: model.HasConfig | model.HasIndex, Config: c,
					Pos: e.Pos, Time: e.Time, Writer: e.Writer, Group: e.Group, Node: e.Node}
				derived.Event.Index = e.Index
				r.emitPart(w, d, &derived)
			}
		}
	case item.ProgressPart:
		r.flush(w)
		if d.section == item.StatusSection || d.section == item.NoSection {
			r.emitPart(w, d, it)
		}
	case item.MessagePart:
		r.addMessage(w, d, it)
	}
}

// setSectionNode attributes an event without a node to the node of the current section.
func (r *resolver) setSectionNode(w *writer, d *describerState, it *item.Item) {
	if it.Event.Node == 0 {
		it.Event.Node = d.node
	}
}

// emitPart tracks whether the part's node is the leader, and emits the event.
func (r *resolver) emitPart(w *writer, d *describerState, it *item.Item) {
	r.setSectionNode(w, d, it)
	e := &it.Event
	switch e.Kind {
	case model.State, model.RoleChanged:
		if e.Has(model.HasRole) {
			d.stateOf(e).isLeader = e.Role == model.Leader
		}
	case model.Sent:
		switch e.Type {
		case model.MsgApp, model.MsgHeartbeat, model.MsgSnap:
			d.stateOf(e).isLeader = true
		case model.MsgAppResp:
			node := d.stateOf(e)
			node.isLeader = false
			if !e.Reject && e.Index > node.acked {
				node.acked = e.Index
			}
		case model.MsgVote, model.MsgPreVote, model.MsgHeartbeatResp:
			d.stateOf(e).isLeader = false
		}
	}
	r.attribute(w, nil, it)
}

// endSection finishes the previous section when a new header begins.
func (r *resolver) endSection(w *writer, d *describerState) {
	r.flush(w)
	d.isInResponses = false
}

// flush emits the pending SoftState and message, if any.
func (r *resolver) flush(w *writer) {
	d := w.describer
	if d == nil {
		return
	}

	if d.hasSoft {
		d.hasSoft = false
		it := d.soft
		r.emitPart(w, d, &it)
	}

	if d.hasMsg {
		d.hasMsg = false
		it := d.msg
		isListOpen := d.isInEntries && d.msg.Row&item.EntriesOpen != 0 && !d.isInResponses
		if isListOpen && it.Event.Entries == 0 {
			it.Event.Set &^= model.HasEntries
		}
		d.isInEntries, d.isInResponses, d.waitedLines = false, false, 0
		r.resolveDirection(w, d, &it)
	}
}

// addEntry adds an entry to the pending message, or else to the current list of the Ready.
func (r *resolver) addEntry(w *writer, d *describerState, it *item.Item) {
	e := &it.Event
	if d.hasMsg {
		m := &d.msg.Event
		d.waitedLines++
		if d.isInResponses || d.waitedLines > maxWaitingLines {
			return
		}
		if d.msg.Row&(item.ToThread|item.FromThread) != 0 && m.Entries == 0 {
			m.Index = max(e.Index, 1) - 1
		}
		if e.Index != m.Index+model.Index(m.Entries)+1 {
			return // not contiguous, so it belongs to something else
		}

		m.Entries++
		m.EntryTerm, m.Set = e.Term, m.Set|model.HasEntryTerm
		return
	}

	r.flush(w)
	switch d.section {
	case item.CommittedSection:
		r.emitPart(w, d, it)
	case item.EntriesSection:
		r.setSectionNode(w, d, it)
		node := d.stateOf(e)
		switch {
		case node.isLeader && it.Row > 0:
			e.Kind, e.Set, e.EntryType = model.Proposed, model.HasTerm|model.HasIndex, 0
			r.emitPart(w, d, it)
		case !node.isLeader && e.Index >= node.acked:
			// Record the last index, unless a truncation may have moved it below what the node has acknowledged.
			last := e.Index
			e.Kind, e.Set, e.EntryType, e.Term, e.Index = model.LogRow, model.HasLast, 0, 0, 0
			e.Last = last
			r.emitPart(w, d, it)
		}
	}
}

// addMessage processes a message, holding it back until its lists are complete.
func (r *resolver) addMessage(w *writer, d *describerState, it *item.Item) {
	if d.isInResponses {
		return // a response that is sent only once its append is stored
	}

	r.flush(w)
	e := &it.Event
	if r.firstPass && it.Row&(item.ToThread|item.FromThread) == 0 {
		w.all.noteEnds(e.From, e.To)
	}
	if it.Row&item.EntriesOpen != 0 || e.Type == model.MsgSnap && !e.Has(model.HasSnapshot) {
		d.msg, d.hasMsg, d.isInEntries = *it, true, it.Row&item.EntriesOpen != 0
		return
	}

	d.isInResponses = it.Row&item.ResponsesOpen != 0
	r.resolveDirection(w, d, it)
}

// resolveDirection decides whether a message was sent or received, and emits it.
func (r *resolver) resolveDirection(w *writer, d *describerState, it *item.Item) {
	e := &it.Event
	if e.Kind == model.NoKind {
		switch d.section {
		case item.MessagesSection, item.ResponsesSection:
			e.Kind = model.Sent
			if self := r.knownNode(w, d, e); self != 0 && it.Row&(item.FromThread|item.ToThread) == 0 && e.From != self {
				// Another node's message: the list has ended.
				e.Kind = model.NoKind
			}
		case item.ReceivingSection:
			e.Kind = model.Received
		case item.ProcessingSection:
			r.addStorageWork(w, d, it)
			return
		case item.NoSection, item.ReadySection, item.OtherSection, item.EntriesSection, item.CommittedSection, item.StatusSection:
		}

		if e.Kind == model.NoKind {
			switch self := r.knownNode(w, d, e); {
			case self == 0 || e.From == e.To:
			case e.From == self:
				e.Kind = model.Sent
				if it.Row&item.Failing != 0 {
					e.Kind = model.SendFailed
				}
			case e.To == self:
				e.Kind = model.Received
				if it.Row&item.Failing != 0 {
					e.Kind = model.StepFailed
				}
			}
		}
	}

	if it.Row&item.ToThread != 0 {
		return
	}

	if e.Kind == model.NoKind {
		if !r.firstPass && it.Row&item.FromThread == 0 {
			r.src.undirected++
		}
		return
	}

	r.setSectionNode(w, d, it)
	if e.Kind == model.Received && e.Node == 0 && d.isUnderHeader {
		e.Node = e.To
	}

	switch {
	case it.Row&item.FromThread != 0, e.From == e.To && e.From != 0:
		r.addSelfMessage(w, d, it)
		return
	case e.Kind == model.SendFailed:
		// Raft created the message, even if only its failure is logged.
		made := *it
		made.Event.Kind, made.Event.Text, made.Event.Set = model.Sent, "", e.Set&^model.HasText
		if !d.isRepeat(&made.Event, it.Row&item.WordingBits) {
			r.emitPart(w, d, &made)
		}
		e.Peer, e.Set = e.To, e.Set|model.HasPeer
	}

	// A send that is logged twice was first created in a Ready, and then given to the transport.
	hasDirection := e.Kind == model.Sent || e.Kind == model.Received
	if hasDirection && it.Dialect == dialect.Describe && d.isRepeat(e, it.Row&item.WordingBits) {
		if e.Kind == model.Received {
			return
		}
		e.Kind = model.HandedOver
	}

	if d.section == item.MessagesSection && d.node == 0 && e.Kind == model.Sent && e.Type.IsNetwork() {
		d.node = e.From
	}
	r.emitPart(w, d, it)
}

// addSelfMessage converts a node's message to itself, which reports how far the log is stored or applied.
func (r *resolver) addSelfMessage(w *writer, d *describerState, it *item.Item) {
	e := &it.Event
	if e.Kind != model.Received {
		return
	}
	if e.Node == 0 {
		e.Node = e.To
	}

	switch {
	case e.Type == model.MsgAppResp && !e.Reject && e.Index > 0:
		e.Kind, e.Set = model.Appended, model.HasTerm|model.HasIndex
	case e.Type == model.MsgStorageAppendResp && e.Index > 0:
		e.Kind, e.Term, e.Set = model.Appended, e.LogTerm, model.HasTerm|model.HasIndex
	case e.Type == model.MsgStorageApplyResp && e.Entries > 0:
		last := e.LastIndex()
		e.Kind, e.Set, e.Index = model.Applied, model.HasIndex, last
	default:
		return
	}

	acked := e.Type == model.MsgAppResp
	e.Message = model.Message{Term: e.Term, Index: e.Index}
	r.emitPart(w, d, it)
	if acked && d.stateOf(e).isLeader {
		// A leader tracks its own acknowledgement like those of its peers.
		derived := *it
		derived.Event = model.Event{Kind: model.ProgressRow, Set: model.HasPeer | model.HasMatch,
			Pos: e.Pos, Time: e.Time, Writer: e.Writer, Group: e.Group, Node: e.Node}
		derived.Event.Peer, derived.Event.Match = e.Node, e.Index
		r.attribute(w, nil, &derived)
	}
}

// addStorageWork extracts the saved HardState from an append that the storage thread processes.
func (r *resolver) addStorageWork(w *writer, d *describerState, it *item.Item) {
	e := &it.Event
	if e.Type != model.MsgStorageAppend || it.Row&item.ToThread == 0 || e.Term == 0 {
		return
	}
	r.setSectionNode(w, d, it)
	e.Kind, e.Set = model.HardStateSaved, model.HasTerm|model.HasCommit
	e.Message = model.Message{Term: e.Term, Commit: e.Commit}
	r.emitPart(w, d, it)
}

// knownNode returns the node that certainly logged e, or 0.
func (r *resolver) knownNode(w *writer, d *describerState, e *model.Event) model.NodeID {
	switch {
	case e.Node != 0:
		return e.Node
	case d.node != 0:
		return d.node
	case r.node != 0:
		return r.node
	}

	if w.all.merged {
		return 0
	}
	if id := w.idents[e.Group]; id != nil && id.self != 0 {
		return id.self
	}
	if w.namedNode != 0 {
		return w.namedNode
	}
	if len(w.all.selves) == 1 && w.all.selves[0] != 0 {
		return w.all.selves[0]
	}
	return w.all.nodeByEnds()
}

// noteEnds narrows p.ends to the sender and receiver of a message.
func (p *writerParts) noteEnds(from, to model.NodeID) {
	if from == 0 || to == 0 || from == to {
		return
	}
	if !p.hasEnds {
		p.hasEnds, p.ends = true, []model.NodeID{from, to}
		return
	}
	p.ends = slices.DeleteFunc(p.ends, func(n model.NodeID) bool { return n != from && n != to })
}

// nodeByEnds returns the node that the log is named after, if it sends or receives every message. Names may count from 0, so
// it returns 0 if the next higher node would fit too.
func (p *writerParts) nodeByEnds() model.NodeID {
	if p.namedNode != 0 && slices.Contains(p.ends, p.namedNode) && !slices.Contains(p.ends, p.namedNode+1) {
		return p.namedNode
	}
	return 0
}

// addTraceState emits the state in a state trace line only if it has changed, since every line repeats it.
func (r *resolver) addTraceState(w *writer, d *describerState, it *item.Item) {
	e := &it.Event
	config := e.Config
	node := d.stateOf(e)
	boot := e.Kind == model.Booted
	if boot {
		node.hasState = false
	}

	hasNoBaseline := boot || node.config == nil
	if config != nil && (hasNoBaseline || !sameConfig(node.config, config)) {
		node.config = config
		if boot {
			e.Set |= model.HasConfig
		} else if len(config.Voters) > 0 {
			derived := *it
			derived.Event = model.Event{Kind: model.ConfigChanged, Set: model.HasConfig, Config: config,
				Pos: e.Pos, Time: e.Time, Writer: e.Writer, Group: e.Group, Node: e.Node}
			r.attribute(w, nil, &derived)
		}
	}

	if !boot {
		e.Config = nil
		now := model.Event{Role: e.Role, Vote: e.Vote, Last: e.Last, Message: model.Message{Term: e.Term, Commit: e.Commit}}
		if node.hasState && node.state == now {
			return
		}
		node.state, node.hasState = now, true
		node.isLeader = e.Role == model.Leader
	}
	r.attribute(w, nil, it)
}

func sameConfig(a, b *model.Config) bool {
	return slices.Equal(a.Voters, b.Voters) && slices.Equal(a.VotersOutgoing, b.VotersOutgoing)
}
