package parser

import (
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/parser/internal/dialect"
	"github.com/raftdiag/raftdiag/parser/internal/item"
)

// A describerState tracks the multi-line output of etcd raft's Describe functions in one writer's lines: the current Ready
// or transcript step, and a message whose entries are still to come.
type describerState struct {
	node        raftdiag.NodeID // owner of the following lines, 0 if unknown
	headed      bool            // under a transcript header, which applies until the next one
	section     item.Section
	command     item.Section // section of the latest command, until its output begins
	commandNode raftdiag.NodeID
	time        raftdiag.Stamp
	group       string
	touched     int64 // line of the latest part, counted over all sources
	lines       int   // the writer's line count at that point

	soft    item.Item // a SoftState that waits for the HardState below it
	hasSoft bool
	msg     item.Item // a message that waits for its entries or its snapshot
	hasMsg  bool
	entries bool // inside msg's list of entries
	nested  bool // inside msg's list of responses
	waited  int  // lines that msg has been pending

	recent  [64]printedMessage
	nrecent int

	states map[describerKey]*describerNode
}

// A printedMessage is a recent message that may be logged again with different wording: first in a Ready's list, then when
// it is sent.
type printedMessage struct {
	raftdiag.Message
	kind    raftdiag.Kind
	wording int64
	again   bool
}

// isRepeat reports whether the message was already logged with different wording. If not, it remembers the message.
func (sc *describerState) isRepeat(e *raftdiag.Event, wording int64) bool {
	for i := range min(sc.nrecent, len(sc.recent)) {
		p := &sc.recent[i]
		if p.again || p.wording == wording {
			continue
		}
		if p.kind == e.Kind && p.Message == e.Message {
			p.again = true
			return true
		}
	}

	sc.recent[sc.nrecent%len(sc.recent)] = printedMessage{e.Message, e.Kind, wording, false}
	sc.nrecent++
	return false
}

type describerKey struct {
	node  raftdiag.NodeID
	group string
}

// A describerNode is the known state of one node in one group.
type describerNode struct {
	leads    bool
	acked    raftdiag.Index // the highest index that it acknowledged
	state    raftdiag.Event // the newest state that a trace printed
	config   *raftdiag.Config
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

func (sc *describerState) stateOf(e *raftdiag.Event) *describerNode {
	key := describerKey{e.Node, e.Group}
	st := sc.states[key]
	if st == nil {
		st = &describerNode{}
		sc.states[key] = st
	}
	return st
}

// addDescriberPart processes one line of Describe output. Lines must arrive in order.
func (r *resolver) addDescriberPart(w *writer, it *item.Item) {
	sc := w.openDescriber()
	if it.Part == item.TracePart {
		r.addTraceState(w, sc, it)
		return
	}
	if it.Dialect == dialect.StateTrace {
		r.addMessage(w, sc, it)
		return
	}

	e := &it.Event
	isNextOfWriter := w.name != "" && w.lines <= sc.lines+1
	below := sc.headed || r.at <= sc.touched+1 || isNextOfWriter
	if !below {
		r.close(w, sc)
		sc.section, sc.node, sc.command = item.NoSection, 0, item.NoSection
	}

	sc.touched, sc.lines = r.at, w.lines
	if e.Time == raftdiag.NoStamp && below {
		e.Time = sc.time // the logger timestamps only the first line
	} else {
		sc.time = e.Time
	}

	if e.Group == "" && below {
		e.Group = sc.group
	} else {
		sc.group = e.Group
	}

	switch it.Part {
	case item.NodeHead:
		r.close(w, sc)
		sc.headed, sc.section, sc.node = true, item.Section(it.Row), e.Node
	case item.CommandPart:
		r.close(w, sc)
		sc.command, sc.commandNode = item.Section(it.Row), e.Node
		sc.section, sc.node, sc.headed = item.NoSection, 0, false
	case item.AnswerRule:
		r.close(w, sc)
		sc.section, sc.node, sc.headed = sc.command, sc.commandNode, sc.command != item.NoSection
		sc.command, sc.commandNode = item.NoSection, 0
		if sc.section == item.ReceivingSection {
			sc.node = 0 // the section covers several nodes; each message names its own
		}
	case item.ReadyHead:
		r.close(w, sc)
		if !sc.headed {
			sc.node = 0
		}
		sc.section = item.ReadySection
		r.emitPart(w, sc, it)
	case item.SectionHead:
		r.close(w, sc)
		if sc.section != item.NoSection {
			sc.section = item.Section(it.Row)
		}
	case item.SoftState:
		r.flush(w)
		r.setSectionNode(w, sc, it)
		sc.soft, sc.hasSoft = *it, true
	case item.HardState:
		if sc.hasSoft && !sc.hasMsg {
			it.Event.Role, it.Event.Lead = sc.soft.Event.Role, sc.soft.Event.Lead
			it.Event.Set |= raftdiag.HasRole | raftdiag.HasLead
			sc.hasSoft = false
		}
		r.flush(w)
		r.emitPart(w, sc, it)
	case item.EntryPart:
		r.addEntry(w, sc, it)
	case item.ListEnd:
		switch {
		case sc.nested:
			sc.nested = false
		case sc.hasMsg:
			r.flush(w)
			sc.nested = it.Row == item.ResponsesOpen
		}
	case item.SnapshotPart:
		if sc.hasMsg && sc.msg.Event.Type == raftdiag.MsgSnap {
			sc.msg.Event.Snapshot, sc.msg.Event.Set = e.Index, sc.msg.Event.Set|raftdiag.HasSnapshot
			r.flush(w)
			return
		}

		r.flush(w)
		if sc.section == item.ReadySection || sc.section == item.EntriesSection {
			c := e.Config
			e.Config = nil
			r.emitPart(w, sc, it)
			if c != nil {
				x := *it
				x.Event = raftdiag.Event{Kind: raftdiag.ConfigChanged, Set: raftdiag.HasConfig | raftdiag.HasIndex, Config: c,
					Pos: e.Pos, Time: e.Time, Writer: e.Writer, Group: e.Group, Node: e.Node}
				x.Event.Index = e.Index
				r.emitPart(w, sc, &x)
			}
		}
	case item.ProgressPart:
		r.flush(w)
		if sc.section == item.StatusSection || sc.section == item.NoSection {
			r.emitPart(w, sc, it)
		}
	case item.MessagePart:
		r.addMessage(w, sc, it)
	}
}

// setSectionNode attributes an event without a node to the node of the current section.
func (r *resolver) setSectionNode(w *writer, sc *describerState, it *item.Item) {
	if it.Event.Node == 0 {
		it.Event.Node = sc.node
	}
}

// emitPart tracks whether the part's node is the leader, and emits the event.
func (r *resolver) emitPart(w *writer, sc *describerState, it *item.Item) {
	r.setSectionNode(w, sc, it)
	e := &it.Event
	switch e.Kind {
	case raftdiag.State, raftdiag.RoleChanged:
		if e.Has(raftdiag.HasRole) {
			sc.stateOf(e).leads = e.Role == raftdiag.Leader
		}
	case raftdiag.Sent:
		switch e.Type {
		case raftdiag.MsgApp, raftdiag.MsgHeartbeat, raftdiag.MsgSnap:
			sc.stateOf(e).leads = true
		case raftdiag.MsgAppResp:
			st := sc.stateOf(e)
			st.leads = false
			if !e.Reject && e.Index > st.acked {
				st.acked = e.Index
			}
		case raftdiag.MsgVote, raftdiag.MsgPreVote, raftdiag.MsgHeartbeatResp:
			sc.stateOf(e).leads = false
		}
	}
	r.attribute(w, nil, it)
}

// close finishes the previous section when a new header begins.
func (r *resolver) close(w *writer, sc *describerState) {
	r.flush(w)
	sc.nested = false
}

// flush emits the pending SoftState and message, if any.
func (r *resolver) flush(w *writer) {
	sc := w.describer
	if sc == nil {
		return
	}

	if sc.hasSoft {
		sc.hasSoft = false
		it := sc.soft
		r.emitPart(w, sc, &it)
	}

	if sc.hasMsg {
		sc.hasMsg = false
		it := sc.msg
		isListOpen := sc.entries && sc.msg.Row&item.EntriesOpen != 0 && !sc.nested
		if isListOpen && it.Event.Entries == 0 {
			it.Event.Set &^= raftdiag.HasEntries
		}
		sc.entries, sc.nested, sc.waited = false, false, 0
		r.resolveDirection(w, sc, &it)
	}
}

// addEntry adds an entry to the pending message, or else to the current list of the Ready.
func (r *resolver) addEntry(w *writer, sc *describerState, it *item.Item) {
	e := &it.Event
	if sc.hasMsg {
		m := &sc.msg.Event
		sc.waited++
		if sc.nested || sc.waited > maxWaitingLines {
			return
		}
		if sc.msg.Row&(item.ToThread|item.FromThread) != 0 && m.Entries == 0 {
			m.Index = max(e.Index, 1) - 1
		}
		if e.Index != m.Index+raftdiag.Index(m.Entries)+1 {
			return // not contiguous, so it belongs to something else
		}

		m.Entries++
		m.EntryTerm, m.Set = e.Term, m.Set|raftdiag.HasEntryTerm
		return
	}

	r.flush(w)
	switch sc.section {
	case item.CommittedSection:
		r.emitPart(w, sc, it)
	case item.EntriesSection:
		r.setSectionNode(w, sc, it)
		st := sc.stateOf(e)
		switch {
		case st.leads && it.Row > 0:
			e.Kind, e.Set, e.EntryType = raftdiag.Proposed, raftdiag.HasTerm|raftdiag.HasIndex, 0
			r.emitPart(w, sc, it)
		case !st.leads && e.Index >= st.acked:
			// Record the last index, unless a truncation may have moved it below what the node has acknowledged.
			last := e.Index
			e.Kind, e.Set, e.EntryType, e.Term, e.Index = raftdiag.LogRow, raftdiag.HasLast, 0, 0, 0
			e.Last = last
			r.emitPart(w, sc, it)
		}
	}
}

// addMessage processes a message, holding it back until its lists are complete.
func (r *resolver) addMessage(w *writer, sc *describerState, it *item.Item) {
	if sc.nested {
		return // a response that is sent only once its append is stored
	}

	r.flush(w)
	e := &it.Event
	if r.firstPass && it.Row&(item.ToThread|item.FromThread) == 0 {
		w.all.noteEnds(e.From, e.To)
	}
	if it.Row&item.EntriesOpen != 0 || e.Type == raftdiag.MsgSnap && !e.Has(raftdiag.HasSnapshot) {
		sc.msg, sc.hasMsg, sc.entries = *it, true, it.Row&item.EntriesOpen != 0
		return
	}

	sc.nested = it.Row&item.ResponsesOpen != 0
	r.resolveDirection(w, sc, it)
}

// resolveDirection decides whether a message was sent or received, and emits it.
func (r *resolver) resolveDirection(w *writer, sc *describerState, it *item.Item) {
	e := &it.Event
	if e.Kind == raftdiag.NoKind {
		switch sc.section {
		case item.MessagesSection, item.ResponsesSection:
			e.Kind = raftdiag.Sent
			if self := r.knownNode(w, sc, e); self != 0 && it.Row&(item.FromThread|item.ToThread) == 0 && e.From != self {
				// Another node's message: the list has ended.
				e.Kind = raftdiag.NoKind
			}
		case item.ReceivingSection:
			e.Kind = raftdiag.Received
		case item.ProcessingSection:
			r.addStorageWork(w, sc, it)
			return
		case item.NoSection, item.ReadySection, item.OtherSection, item.EntriesSection, item.CommittedSection, item.StatusSection:
		}

		if e.Kind == raftdiag.NoKind {
			switch self := r.knownNode(w, sc, e); {
			case self == 0 || e.From == e.To:
			case e.From == self:
				e.Kind = raftdiag.Sent
				if it.Row&item.Failing != 0 {
					e.Kind = raftdiag.SendFailed
				}
			case e.To == self:
				e.Kind = raftdiag.Received
				if it.Row&item.Failing != 0 {
					e.Kind = raftdiag.StepFailed
				}
			}
		}
	}

	if it.Row&item.ToThread != 0 {
		return
	}

	if e.Kind == raftdiag.NoKind {
		if !r.firstPass && it.Row&item.FromThread == 0 {
			r.src.undirected++
		}
		return
	}

	r.setSectionNode(w, sc, it)
	if e.Kind == raftdiag.Received && e.Node == 0 && sc.headed {
		e.Node = e.To
	}

	switch {
	case it.Row&item.FromThread != 0, e.From == e.To && e.From != 0:
		r.addSelfMessage(w, sc, it)
		return
	case e.Kind == raftdiag.SendFailed:
		// Raft created the message, even if only its failure is logged.
		made := *it
		made.Event.Kind, made.Event.Text, made.Event.Set = raftdiag.Sent, "", e.Set&^raftdiag.HasText
		if !sc.isRepeat(&made.Event, it.Row&item.WordingBits) {
			r.emitPart(w, sc, &made)
		}
		e.Peer, e.Set = e.To, e.Set|raftdiag.HasPeer
	}

	hasDirection := e.Kind == raftdiag.Sent || e.Kind == raftdiag.Received
	if hasDirection && it.Dialect == dialect.Describe && sc.isRepeat(e, it.Row&item.WordingBits) {
		if e.Kind == raftdiag.Received {
			return
		}
		e.Kind = raftdiag.HandedOver
	}

	if sc.section == item.MessagesSection && sc.node == 0 && e.Kind == raftdiag.Sent && e.Type.IsNetwork() {
		sc.node = e.From
	}
	r.emitPart(w, sc, it)
}

// addSelfMessage converts a node's message to itself, which reports how far the log is stored or applied.
func (r *resolver) addSelfMessage(w *writer, sc *describerState, it *item.Item) {
	e := &it.Event
	if e.Kind != raftdiag.Received {
		return
	}
	if e.Node == 0 {
		e.Node = e.To
	}

	switch {
	case e.Type == raftdiag.MsgAppResp && !e.Reject && e.Index > 0:
		e.Kind, e.Set = raftdiag.Appended, raftdiag.HasTerm|raftdiag.HasIndex
	case e.Type == raftdiag.MsgStorageAppendResp && e.Index > 0:
		e.Kind, e.Term, e.Set = raftdiag.Appended, e.LogTerm, raftdiag.HasTerm|raftdiag.HasIndex
	case e.Type == raftdiag.MsgStorageApplyResp && e.Entries > 0:
		last := e.LastIndex()
		e.Kind, e.Set, e.Index = raftdiag.Applied, raftdiag.HasIndex, last
	default:
		return
	}

	acked := e.Type == raftdiag.MsgAppResp
	e.Message = raftdiag.Message{Term: e.Term, Index: e.Index}
	r.emitPart(w, sc, it)
	if acked && sc.stateOf(e).leads {
		// A leader tracks its own acknowledgement like those of its peers.
		x := *it
		x.Event = raftdiag.Event{Kind: raftdiag.ProgressRow, Set: raftdiag.HasPeer | raftdiag.HasMatch, Pos: e.Pos, Time: e.Time, Writer: e.Writer, Group: e.Group, Node: e.Node}
		x.Event.Peer, x.Event.Match = e.Node, e.Index
		r.attribute(w, nil, &x)
	}
}

// addStorageWork extracts the saved HardState from an append that the storage thread processes.
func (r *resolver) addStorageWork(w *writer, sc *describerState, it *item.Item) {
	e := &it.Event
	if e.Type != raftdiag.MsgStorageAppend || it.Row&item.ToThread == 0 || e.Term == 0 {
		return
	}
	r.setSectionNode(w, sc, it)
	e.Kind, e.Set = raftdiag.HardStateSaved, raftdiag.HasTerm|raftdiag.HasCommit
	e.Message = raftdiag.Message{Term: e.Term, Commit: e.Commit}
	r.emitPart(w, sc, it)
}

// knownNode returns the node that certainly logged e, or 0.
func (r *resolver) knownNode(w *writer, sc *describerState, e *raftdiag.Event) raftdiag.NodeID {
	switch {
	case e.Node != 0:
		return e.Node
	case sc.node != 0:
		return sc.node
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
func (p *writerParts) noteEnds(from, to raftdiag.NodeID) {
	if from == 0 || to == 0 || from == to {
		return
	}
	if !p.hasEnds {
		p.hasEnds, p.ends = true, []raftdiag.NodeID{from, to}
		return
	}
	p.ends = slices.DeleteFunc(p.ends, func(n raftdiag.NodeID) bool { return n != from && n != to })
}

// nodeByEnds returns the node that the log is named after, if it sends or receives every message. Names may count from 0, so
// it returns 0 if the next higher node would fit too.
func (p *writerParts) nodeByEnds() raftdiag.NodeID {
	if p.namedNode != 0 && slices.Contains(p.ends, p.namedNode) && !slices.Contains(p.ends, p.namedNode+1) {
		return p.namedNode
	}
	return 0
}

// addTraceState emits the state in a state trace line only if it has changed, since every line repeats it.
func (r *resolver) addTraceState(w *writer, sc *describerState, it *item.Item) {
	e := &it.Event
	config := e.Config
	st := sc.stateOf(e)
	boot := e.Kind == raftdiag.Booted
	if boot {
		st.hasState = false
	}

	hasNoBaseline := boot || st.config == nil
	if config != nil && (hasNoBaseline || !sameConfig(st.config, config)) {
		st.config = config
		if boot {
			e.Set |= raftdiag.HasConfig
		} else if len(config.Voters) > 0 {
			x := *it
			x.Event = raftdiag.Event{Kind: raftdiag.ConfigChanged, Set: raftdiag.HasConfig, Config: config, Pos: e.Pos, Time: e.Time, Writer: e.Writer, Group: e.Group, Node: e.Node}
			r.attribute(w, nil, &x)
		}
	}

	if !boot {
		e.Config = nil
		now := raftdiag.Event{Role: e.Role, Vote: e.Vote, Last: e.Last, Message: raftdiag.Message{Term: e.Term, Commit: e.Commit}}
		if st.hasState && st.state == now {
			return
		}
		st.state, st.hasState = now, true
		st.leads = e.Role == raftdiag.Leader
	}
	r.attribute(w, nil, it)
}

func sameConfig(a, b *raftdiag.Config) bool {
	return slices.Equal(a.Voters, b.Voters) && slices.Equal(a.VotersOutgoing, b.VotersOutgoing)
}
