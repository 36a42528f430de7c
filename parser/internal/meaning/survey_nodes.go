package meaning

import (
	"cmp"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/record"
	v "github.com/raftdiag/raftdiag/parser/internal/vocabulary"
)

// One line cannot tell how a program spells its nodes:
//
//	node=101 from=65 to=66      the ends are hexadecimal
//	node=kv-east from=1 to=2    the writer has a name beside its ID
//	id=8812 from=1 to=2         the ID is that of a request
//	[raft-2] node1 ...          a thread precedes the writer
//	node=0 peer=1               0 is a node, whereas to a library it means none

// fewNodes is the size of a large cluster. A key with more values, and few lines for each, has requests or connections.
const fewNodes = 9

func (c *column) hasManyValues() bool {
	const linesOfRPC = 4
	n := c.distinct()
	return n > fewNodes && linesOfRPC*n >= len(c.lines)
}

// findBases decides which IDs are hexadecimal, by the IDs in a library's own lines.
func (s *survey) findBases() {
	// vote is positive if only the hexadecimal reading is a known node, and negative if only the plain one is.
	vote := func(l *line, f v.Field, self model.NodeID) int {
		if !l.shape.has(f) {
			return 0
		}
		plain, _ := s.spell(l.value(f), false)
		hex, _ := s.spell(l.value(f), true)
		known := l.voice.log.Exact.Nodes
		return int(flagByte(known[hex] || hex == self)) - int(flagByte(known[plain] || plain == self))
	}

	selves, ends := 0, 0
	for _, l := range s.lines {
		selves += vote(l, v.Self, 0) + vote(l, v.ID, 0)
	}
	for _, l := range filter(s.lines, (*line).isExchanged) {
		var self model.NodeID
		if l.shape.has(v.Self) {
			self, _ = s.spell(l.value(v.Self), selves > 0)
		}
		ends += vote(l, v.From, self) + vote(l, v.To, self)
	}

	if !s.isFrozen && (selves > 0 || ends > 0) {
		s.isSelfHex, s.areEndsHex, s.isStale = selves > 0, ends >= 0, true
	}
}

// A writerKey is a column that may name the writer, and the evidence about that.
type writerKey struct {
	*column
	covers    int // lines about Raft
	messages  int // those with a far end
	conflicts int // those in which it is the far end

	isConstant bool // in each voice and group
	isShared   bool // several voices have one of its values
	recurs     bool // other keys have most of its values
}

// isConfirmed reports whether it names the nodes that exchange messages, and never the far end of its own line.
func (k *writerKey) isConfirmed() bool { return k.recurs && k.messages > 0 && !k.isRefuted() }

// isRefuted allows a few conflicts, since a node with a wrong address list does message itself.
func (k *writerKey) isRefuted() bool {
	return !k.isConstant && 10*k.conflicts > k.messages || !k.recurs && k.hasManyValues()
}

// findWriters decides which keys name the writer.
func (s *survey) findWriters() {
	all := columns(s.lines, func(x *record.Slot) bool {
		isOfRequest := ascii.HasAnyPrefix(x.Value, v.RequestPrefixes...)
		isWord := x.Class == record.Word && x.Key.Origin == record.InProse
		return isNodeID(x.Value, x.Class) && (s.isUnused(x) && !isOfRequest || s.fieldOf(x.Key).IsNode() && !s.isUnused(x)) && !isWord
	})
	ofRaft := len(filter(s.lines, (*line).isOfRaft))
	users := s.listUsers(all)

	var proposed, others []*writerKey
	for _, c := range all {
		switch f := s.fieldOf(c.key); {
		case f == v.Self:
			proposed = append(proposed, s.weighWriter(c, users))
		case s.isUnused(c.slots[0]) && c.key.Origin != record.InProse && c.key.Scope != v.OfMessage:
			others = append(others, s.weighWriter(c, users))
		}
	}

	covered := 0
	for _, k := range proposed {
		// In the logs of single nodes, a key with several values has the subject of its line, or a thread.
		varies := len(s.samples) > 1 && !k.isConstant && !k.isConfirmed()
		isOfOthers := varies && (k.isShared || 2*k.covers < ofRaft)
		isCommonHead := k.isConstant && k.isShared && k.key.Origin == record.InHead && !k.recurs
		isOutranked := slices.ContainsFunc(proposed, func(o *writerKey) bool { return o.outranks(k) })
		if k.isRefuted() || isOfOthers || isOutranked || isCommonHead {
			s.learnKey(k.key, v.None)
		} else {
			covered += k.covers
		}
	}

	slices.SortStableFunc(others, func(a, b *writerKey) int { return cmp.Compare(len(b.lines), len(a.lines)) })
	for _, k := range others {
		isProposed := s.fieldOf(k.key) != v.None
		isOwn := k.isConstant && (!k.isShared || k.recurs) && (isProposed || len(s.voices) > 1 && k.recurs)
		isOfMerged := len(s.voices) == 1 && (isProposed && k.messages == 0 || k.recurs && isMost(k.covers, ofRaft)) || k.isConfirmed()
		if (isOwn || isOfMerged) && !k.isRefuted() && 2*k.covers >= ofRaft-covered && !isMost(covered, ofRaft) && (2*covered < ofRaft || isOwn) {
			s.learnKey(k.key, v.Self)
			covered += k.covers
		}
	}
}

// ignoreStrayWriters keeps a key from naming the writer in the statements in which it has another node than the messages of the
// same log, as in "new leader id: 3" and "send failed node=10.0.0.3".
func (s *survey) ignoreStrayWriters() {
	type place struct {
		voice *voice
		group string
	}

	own := map[place]model.NodeID{}
	for _, l := range filter(s.lines, func(l *line) bool { return l.isExchanged() && l.e.Node != 0 }) {
		at := place{l.voice, l.e.Group}
		if cmp.Or(own[at], l.e.Node) != l.e.Node {
			return // a merged log, in which any part may have the messages of only one node by chance
		}
		own[at] = l.e.Node
	}

	for _, st := range s.statements {
		isStray := func(l *line) bool {
			return l.e.Node != 0 && cmp.Or(own[place{l.voice, l.e.Group}], l.e.Node) != l.e.Node
		}
		if len(s.voices) > 1 && st.has(v.Self) && st.key(v.Self).Origin != record.InHead && slices.ContainsFunc(st.lines, isStray) {
			s.learn(st, func(l *lesson) { l.notPeer = st.key(v.Self).Path })
		}
	}
}

// findWritersInText looks for the writer in messages whose text names both ends in unknown words. It is the first of the two if that
// is constant in each log, and differs between logs.
func (s *survey) findWritersInText() {
	isName := func(x *record.Slot) bool {
		return s.isUnused(x) && x.Key.Origin == record.InProse && x.Class == record.Name
	}
	lines := filter(s.lines, func(l *line) bool {
		return l.shape.Naming > v.Generic && !l.shape.has(v.Self) && !l.shape.hasPeer() && len(columns([]*line{l}, isName)) > 1
	})
	all := columns(lines, isName)
	if len(all) == 0 {
		return
	}

	k := s.weighWriter(all[0], s.listUsers(all))
	for _, st := range s.statements {
		if k.isConstant && !k.isShared && k.recurs && slices.Contains(k.lines, st.lines[0]) {
			s.learn(st, func(l *lesson) { l.writer = k.key.Path })
		}
	}
}

// outranks reports whether k is the better one of two names in the head of the same lines.
func (k *writerKey) outranks(o *writerKey) bool {
	rank := func(x *writerKey) int {
		return 4*int(flagByte(x.isConfirmed())) + 2*int(flagByte(x.recurs)) + int(flagByte(!strings.HasPrefix(x.key.Name, "@[")))
	}
	isInSameLines := func(l *line) bool { return slices.Contains(k.lines, l) }
	return o.key.Origin == record.InHead && !k.isRefuted() && rank(k) > rank(o) && isInSameLines(o.lines[len(o.lines)/2])
}

// listUsers returns the keys that have each name. Numbers of unknown keys count only if those have few values.
func (s *survey) listUsers(all []*column) map[model.NodeID][]*column {
	users := map[model.NodeID][]*column{}
	for _, c := range all {
		if c.key.Origin == record.InHead || s.isUnused(c.slots[0]) && c.distinct() > fewNodes {
			continue
		}
		for _, x := range c.slots {
			if id, _ := s.spell(x.Value, s.areEndsHex); !slices.Contains(users[id], c) {
				users[id] = append(users[id], c)
			}
		}
	}
	return users
}

func (s *survey) weighWriter(c *column, users map[model.NodeID][]*column) *writerKey {
	type place struct {
		voice *voice
		group string
	}
	k := &writerKey{column: c, isConstant: true}
	valueAt, voiceOf := map[place]model.NodeID{}, map[model.NodeID]*voice{}
	equal, total := map[*shape]int{}, map[*shape]int{}

	ofMessages := map[place]model.NodeID{}
	for i, l := range c.lines {
		if l.isExchanged() {
			ofMessages[place{l.voice, l.e.Group}], _ = s.spell(c.slots[i].Value, s.isSelfHex)
		}
	}

	strays := 0 // see ignoreStrayWriters
	for i, l := range c.lines {
		id, _ := s.spell(c.slots[i].Value, s.isSelfHex)
		at := place{l.voice, l.e.Group}
		if len(s.voices) > 1 && !l.isExchanged() && cmp.Or(ofMessages[at], id) != id && isMost(len(c.lines)-strays-1, len(c.lines)) {
			strays++
			continue
		}

		k.isConstant = k.isConstant && cmp.Or(valueAt[at], id) == id
		other := cmp.Or(voiceOf[id], l.voice)
		k.isShared = k.isShared || other.log != l.voice.log || other.writer != l.Writer
		valueAt[at], voiceOf[id] = id, l.voice

		k.covers += int(flagByte(l.isOfRaft()))
		if l.isExchanged() && l.peer != 0 && l.e.From != l.e.To {
			total[l.shape]++
			equal[l.shape] += int(flagByte(l.peer == id))
		}
	}

	// A statement in which the two are always equal has the wrong peer, unless only values propose the writer.
	always := 0
	for shape, n := range total {
		k.messages += n
		if isMost(equal[shape], n) {
			always += n
		} else {
			k.conflicts += equal[shape]
		}
	}
	if 2*always > k.messages && s.fieldOf(c.key) != v.Self {
		k.conflicts, k.isConstant = k.conflicts+always, false
	}

	recurring := 0
	for id := range voiceOf {
		recurring += int(flagByte(slices.ContainsFunc(users[id], func(o *column) bool { return o != c })))
	}
	k.recurs = 2*recurring > len(voiceOf)
	return k
}

var address = regexp.MustCompile(`^(\w+://|/)?([\w.-]+|\[[\da-f:]+\]):\d+/?$`)

// findPeers gives the lines that lack a far end the key whose values are the other nodes.
func (s *survey) findPeers() {
	writers := s.writerSet()
	for id := range writers { // a word in a text is a node only if it is known as one
		s.nodes[id] = true
	}
	s.isStale = true
	s.read()

	lacksPeer := func(l *line) bool {
		isFact := l.plan != nil && !l.plan.IsMessage && !l.shape.has(v.Match)
		return l.isOfRaft() && !isFact && !l.shape.has(v.Peer) && !l.hasBothEnds() && (l.peer == 0 || l.peer == l.node || l.plan == nil)
	}
	lines := filter(s.lines, lacksPeer)

	var found []*column
	for _, c := range columns(lines, func(x *record.Slot) bool { return s.isUnused(x) && isNodeID(x.Value, x.Class) }) {
		known, own, addresses := 0, 0, 0
		for i, l := range c.lines {
			id, _ := s.spell(c.slots[i].Value, s.areEndsHex)
			known += int(flagByte(writers[id]))
			own += int(flagByte(id == l.node))
			addresses += int(flagByte(address.Match(c.slots[i].Value)))
		}

		// A small number may be anything, but the same one is not the peer of every node. Half of the nodes may have no log.
		n, values := len(c.lines), c.distinct()
		isNodes := 2*known > n && (values > 1 || c.slots[0].Class != record.Number)
		switch {
		case n < fewLines || values > fewNodes || c.key.Origin == record.InHead || isMost(own, n):
		case own == 0 && (isNodes || isMost(addresses, n) && values > 1):
			s.learnKey(c.key, v.Peer)
		case isNodes && isMost(known, n):
			found = append(found, c)
		}
	}
	s.findEnds(found)
}

// findEnds names the columns that have the writer in some lines and its peer in others. A term has one sender of appends.
func (s *survey) findEnds(found []*column) {
	for _, c := range found {
		senders := map[tenure]string{}
		appends, changes := 0, 0
		isOwn := map[*shape][2]int{} // the lines without and with the writer
		for i, l := range c.lines {
			id, _ := s.spell(c.slots[i].Value, s.areEndsHex)
			counts := isOwn[l.shape]
			counts[flagByte(id == l.node)]++
			isOwn[l.shape] = counts

			if l.shape.has(v.PrevIndex, v.Entries) && !l.shape.hasOutcome() || l.isMessage() && l.e.Type == model.MsgApp {
				value := string(c.slots[i].Value)
				appends++
				changes += int(flagByte(cmp.Or(senders[l.tenure()], value) != value))
				senders[l.tenure()] = value
			}
		}

		// A statement has its writer at one end. One without a direction has it at either, on each node.
		isMixed := false
		for shape, counts := range isOwn {
			isMixed = isMixed || shape.Way != 0 && min(counts[0], counts[1]) > 0
		}

		switch shape := c.lines[0].shape; {
		case appends < fewLines || isMixed || c.distinct() < 2:
		case changes == 0 && !shape.has(v.From):
			s.learnKey(c.key, v.From)
		case changes > 0 && !shape.has(v.To):
			s.learnKey(c.key, v.To)
		}
	}
}

// nameVoices takes the name of a writer from its own requests, which have a field for the leader or the candidate.
func (s *survey) nameVoices() {
	writers := s.writerSet()
	names := map[model.NodeID]model.NodeID{} // by writer; 0 if it has several
	voices := map[model.NodeID]*voice{}
	for _, l := range s.lines {
		if !l.isExchanged() || l.e.Kind != model.Sent || l.e.Type.IsResponse() {
			continue
		}

		var e model.Event
		if f := requester(l.e.Type); l.shape.has(f) {
			name := s.reader.parseNode(l.value(f), asEnd, &e)
			if was, ok := names[l.node]; ok && was != name {
				name = 0
			}
			names[l.node], voices[l.node] = name, l.voice
			s.noteNames(&e)
			s.noteNames(&l.e)
		}
	}

	for _, node := range slices.Sorted(maps.Keys(names)) {
		if name := names[node]; name != 0 && !writers[name] {
			s.join(name, node, voices[node])
			writers[name] = true
		}
	}
}

// refutePeers takes the far end from the statements in which it is the writer itself, or the port of a connection.
func (s *survey) refutePeers() {
	known := s.writerSet()
	for _, l := range s.lines {
		if l.isExchanged() && l.e.Kind == model.Sent && !l.e.Type.IsResponse() {
			known[l.peer] = true
		}
	}
	hasOtherNames := slices.ContainsFunc(s.lines, func(l *line) bool {
		return l.isExchanged() && l.peer != l.node && l.peer != 0 &&
			known[l.peer]
	})

	for _, st := range s.statements {
		first := st.lines[0]
		if !first.isExchanged() || first.peer == 0 || first.hasBothEnds() || !hasOtherNames {
			continue
		}

		own := len(filter(st.lines, func(l *line) bool { return l.peer == l.node }))
		unknown := len(filter(st.lines, func(l *line) bool { return !known[l.peer] && !slices.Contains(s.unjoined, l.peer) }))
		isPort := unknown == len(st.lines) && first.e.Trace.Names != nil && len(known) > len(s.voices)/2 && len(s.voices) > 1
		if !isMost(own, len(st.lines)) && !isPort {
			continue
		}

		for _, step := range first.plan.steps {
			if step.form == endForm {
				s.learn(st, func(l *lesson) { l.notPeer = st.slot(step.slot).Key.Path })
			}
		}
	}
}
