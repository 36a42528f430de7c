package parser

import (
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/parser/internal/dialect"
	"github.com/raftdiag/raftdiag/parser/internal/item"
)

// A describerState is what is open of the texts of etcd raft's describers in one
// writer's lines: the Ready or the transcript's step that the lines belong to,
// and a message whose entries are still to come.
type describerState struct {
	node    raftdiag.NodeID // that the lines below are of, 0 if nothing says so
	headed  bool            // a transcript's head holds until the next one
	section item.Section
	command item.Section // of the newest command, until its answer begins
	asked   raftdiag.NodeID
	time    raftdiag.Stamp
	group   string
	touched int64 // the line of the newest part, over all sources
	lines   int   // of the writer, by then

	soft    item.Item // a SoftState that waits for the HardState below it
	hasSoft bool
	msg     item.Item // a message that waits for its entries or its snapshot
	hasMsg  bool
	entries bool // within its list of entries
	nested  bool // within its list of answers
	waited  int  // lines

	recent  [64]printedMessage
	nrecent int

	states map[describerKey]*describerNode
}

// A printedMessage message is one that may be printed once more, in other words, when
// it is handed on: in a Ready's list and then as it is sent.
type printedMessage struct {
	raftdiag.Message
	kind    raftdiag.Kind
	wording int64
	again   bool
}

// isRepeat reports whether the message was printed before in other words.
func (sc *describerState) isRepeat(e *raftdiag.Event, wording int64) bool {
	for i := range min(sc.nrecent, len(sc.recent)) {
		if p := &sc.recent[i]; !p.again && p.kind == e.Kind && p.wording != wording && p.Message == e.Message {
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

// A describerNode is what is known of one node in one group.
type describerNode struct {
	leads  bool
	acked  raftdiag.Index // the highest accept that it sent
	state  raftdiag.Event // the newest state that a trace printed
	config *raftdiag.Config
	told   bool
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

// addDescriberPart takes a line of a describer's text, in the order of the lines.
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
	below := sc.headed || r.at <= sc.touched+1 || w.name != "" && w.lines <= sc.lines+1
	if !below {
		r.close(w, sc)
		sc.section, sc.node, sc.command = item.NoSection, 0, item.NoSection
	}
	sc.touched, sc.lines = r.at, w.lines
	if e.Time == raftdiag.NoStamp && below {
		e.Time = sc.time // the head's: the logger stamps the first line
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
		sc.command, sc.asked = item.Section(it.Row), e.Node
		sc.section, sc.node, sc.headed = item.NoSection, 0, false
	case item.AnswerRule:
		r.close(w, sc)
		sc.section, sc.node, sc.headed = sc.command, sc.asked, sc.command != item.NoSection
		sc.command, sc.asked = item.NoSection, 0
		if sc.section == item.ReceivingSection {
			sc.node = 0 // of several nodes: each message says whose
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

// setSectionNode gives an event the node that its section is known to be of.
func (r *resolver) setSectionNode(w *writer, sc *describerState, it *item.Item) {
	if it.Event.Node == 0 {
		it.Event.Node = sc.node
	}
}

// emitPart notes whether the node of a part leads, and passes the event on.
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

// close ends what is open above a head.
func (r *resolver) close(w *writer, sc *describerState) {
	r.flush(w)
	sc.nested = false
}

// flush passes on what waits.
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
		if sc.entries && sc.msg.Row&item.EntriesOpen != 0 && !sc.nested && it.Event.Entries == 0 {
			it.Event.Set &^= raftdiag.HasEntries
		}
		sc.entries, sc.nested, sc.waited = false, false, 0
		r.resolveDirection(w, sc, &it)
	}
}

// addEntry takes an entry: of the message that waits, or of a list of the Ready.
func (r *resolver) addEntry(w *writer, sc *describerState, it *item.Item) {
	e := &it.Event
	if sc.hasMsg {
		m := &sc.msg.Event
		if sc.waited++; sc.nested || sc.waited > maxWaitingLines {
			return
		}
		if sc.msg.Row&(item.ToThread|item.FromThread) != 0 && m.Entries == 0 {
			m.Index = max(e.Index, 1) - 1
		}
		if e.Index != m.Index+raftdiag.Index(m.Entries)+1 {
			return // another's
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
			// The log's end, where no truncation may have moved it below
			// what the node has promised.
			last := e.Index
			e.Kind, e.Set, e.EntryType, e.Term, e.Index = raftdiag.LogRow, raftdiag.HasLast, 0, 0, 0
			e.Last = last
			r.emitPart(w, sc, it)
		}
	}
}

// addMessage takes a message, and keeps it until its lists are complete.
func (r *resolver) addMessage(w *writer, sc *describerState, it *item.Item) {
	if sc.nested {
		return // an answer that leaves when its append is stored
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

// resolveDirection tells a message's direction and passes it on.
func (r *resolver) resolveDirection(w *writer, sc *describerState, it *item.Item) {
	e := &it.Event
	if e.Kind == raftdiag.NoKind {
		switch sc.section {
		case item.MessagesSection, item.ResponsesSection:
			e.Kind = raftdiag.Sent
			if self := r.knownNode(w, sc, e); self != 0 && it.Row&(item.FromThread|item.ToThread) == 0 && e.From != self {
				// Not of this list: a line that follows it.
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
		// Raft made it, even if only its failure is printed.
		made := *it
		made.Event.Kind, made.Event.Text, made.Event.Set = raftdiag.Sent, "", e.Set&^raftdiag.HasText
		if !sc.isRepeat(&made.Event, it.Row&item.WordingBits) {
			r.emitPart(w, sc, &made)
		}
		e.Peer, e.Set = e.To, e.Set|raftdiag.HasPeer
	}
	if (e.Kind == raftdiag.Sent || e.Kind == raftdiag.Received) && it.Dialect == dialect.Describe && sc.isRepeat(e, it.Row&item.WordingBits) {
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

// addSelfMessage takes a message that a node has sent itself: its storage says how far
// the log is stored.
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
		// A leader takes its own answer as it takes its peers'.
		x := *it
		x.Event = raftdiag.Event{Kind: raftdiag.ProgressRow, Set: raftdiag.HasPeer | raftdiag.HasMatch, Pos: e.Pos, Time: e.Time, Writer: e.Writer, Group: e.Group, Node: e.Node}
		x.Event.Peer, x.Event.Match = e.Node, e.Index
		r.attribute(w, nil, &x)
	}
}

// addStorageWork takes a storage thread's work.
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

// knownNode is the node that the lines are surely of, or 0.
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

// noteEnds notes who a message that says no direction is between.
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

// nodeByEnds is the node that the name of the log calls, if every message is from
// it or to it. Names may count from 0: then the log is the next node's, unless
// that has messages that are none of its own.
func (p *writerParts) nodeByEnds() raftdiag.NodeID {
	if p.namedNode != 0 && slices.Contains(p.ends, p.namedNode) && !slices.Contains(p.ends, p.namedNode+1) {
		return p.namedNode
	}
	return 0
}

// addTraceState passes on the state of a state trace's line where it differs from the
// newest one of its node: every line prints it.
func (r *resolver) addTraceState(w *writer, sc *describerState, it *item.Item) {
	e := &it.Event
	config := e.Config
	st := sc.stateOf(e)
	boot := e.Kind == raftdiag.Booted
	if boot {
		st.told = false
	}
	if config != nil && (boot || st.config == nil || !sameConfig(st.config, config)) {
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
		if st.told && st.state == now {
			return
		}
		st.state, st.told = now, true
		st.leads = e.Role == raftdiag.Leader
	}
	r.attribute(w, nil, it)
}

func sameConfig(a, b *raftdiag.Config) bool {
	return slices.Equal(a.Voters, b.Voters) && slices.Equal(a.VotersOutgoing, b.VotersOutgoing)
}
