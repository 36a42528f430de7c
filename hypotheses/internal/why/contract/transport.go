package contract

import (
	"cmp"
	"maps"
	"reflect"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/shows"
	"github.com/raftdiag/raftdiag/internal/trace/calltrace"
	"github.com/raftdiag/raftdiag/model"
)

const (
	mostInbound = 64 // messages to a node among which the original of a changed one is sought
	mostChanged = 32 // changed messages of one type that a node keeps
	mostChanges = 4  // fields in which a message may differ from its original
	manyLost    = 3  // messages of one type on one link
)

// A sent is a message that the library has created. Equal messages of one node share it.
type sent struct {
	*message
	kind      messageKind // of message, which has left the processor's cache by the time of its eviction
	sender    *node
	batch     *batch // the first that had it
	part      calltrace.Part
	usage     []*usage // of each channel that had it
	firstStep *call    // nil if none

	copies, steps int // how often it was created, and stepped
}

// sayType returns the library's name for the type of m, which a peer has stepped.
func (m *sent) sayType() say.Value { return say.Recorded(m.firstStep, m.Name) }

// A messageKind is the type of a message, with a further bit if it is a rejection.
type messageKind uint16

const messageKinds = 1 << 9

func kindOf(m *message) messageKind {
	if m.Reject {
		return messageKind(m.Type) + messageKinds/2
	}
	return messageKind(m.Type)
}

type route struct {
	to   nodeID
	name string // of the message type
}

// A link counts the messages that a node handed over on one route while the recipient existed.
type link struct {
	route       route
	first, last *batch
	message     *message // the first
	part        calltrace.Part
	count       int
	arrivedAt   model.Stamp // of the last
	hasArrived  bool
}

type change struct {
	original   *sent
	step       *call
	wasUnknown bool // no node had created the stepped message by then
}

type transportState struct {
	links           map[route]*link
	recentLinks     [16]*link // they save most lookups in links
	inbound         []*sent
	changedMessages []change
	stepsBySender   map[nodeID]int

	// The newest promises that a peer has stepped.
	promisedEntry, promisedVote, promisedTerm *sent

	sentEarly *sent // a peer stepped it before the writes of its Ready were read
}

func (n *node) noteCreated(b *batch) {
	g := n.cluster
	for _, part := range messageParts {
		messages := b.MessagesOf(part)
		for i := range messages {
			m := g.sent.Get(messages[i].Key)
			if m == nil || m.sender != n {
				m = &sent{message: &messages[i], kind: kindOf(&messages[i]), sender: n, batch: b, part: part}
			}
			m.copies++
			if u := g.usage(b.isLight(), part); !slices.Contains(m.usage, u) {
				m.usage = append(m.usage, u)
			}

			for _, old := range g.sent.Put(m.Key, m) {
				g.forgotten[old.kind] = true
			}

			if to := g.find(m.To, b.Time); to != nil && m.firstStep == nil {
				to.inbound = append(to.inbound[max(len(to.inbound)-mostInbound, 0):], m)
			}
			if m.Metadata != nil {
				n.lastSnapshotTo[m.To] = m
			}
		}
	}
}

func (n *node) link(m *message) *link {
	r := route{m.To, m.Name}
	recent := &n.recentLinks[(uint(m.To)+uint(m.Type)*3)%uint(len(n.recentLinks))]
	if *recent != nil && (*recent).route == r {
		return *recent
	}

	l := n.links[r]
	if l == nil {
		l = &link{route: r}
		n.links[r] = l
	}
	*recent = l
	return l
}

// neededPart returns the writes that must be durable before m leaves, if its Ready has them.
func (m *sent) neededPart() calltrace.Part {
	switch {
	case m.part != calltrace.PersistedMessages || m.Reject: // a rejection promises nothing
	case m.Type == model.MsgAppResp && len(m.batch.Entries) > 0 && m.Index >= m.batch.Entries[0].Index:
		return calltrace.Entries
	case (m.Type == model.MsgVote || m.Type == model.MsgVoteResp) && m.batch.HardState != nil:
		return calltrace.HardStatePart
	}
	return ""
}

// noteHandedOver is called for the first access to a part.
func (n *node) noteHandedOver(b *batch, part calltrace.Part) {
	if m := n.sentEarly; m != nil && m.batch == b && m.neededPart() == part {
		n.deviate(sentBeforeStored, latent, b.accessOf(m.part), values{"type": m.sayType()}).because(b.accessOf(part))
	}

	messages := b.MessagesOf(part)
	for i := range messages {
		m := &messages[i]
		l := n.link(m)
		if n.cluster.find(m.To, b.Time) != nil {
			l.count++
			l.last = b
			if l.first == nil {
				l.first = b
				l.message = m
				l.part = part
			}
		}
	}
}

func (n *node) checkStep(c *call) {
	g := n.cluster
	m := c.Message
	original := g.sent.Get(m.Key)

	// A program may step a local message of its own making.
	isLocal := m.Term == 0 && (m.From == 0 || m.From == n.ID)
	if original == nil && isLocal {
		return
	}
	if m.To != 0 && m.To != n.ID {
		n.deviate(wrongRecipient, fault, c, values{"type": say.Recorded(c, m.Name), "peer": say.ID(n, m.To)})
		return
	}

	n.stepsBySender[m.From]++
	if from := g.find(m.From, c.Time); from != nil {
		l := from.link(m)
		l.hasArrived, l.arrivedAt = true, c.Time
	}

	if original != nil {
		original.noteStep(c)

		// A changed response may equal an earlier one. A network may duplicate that, and lose another, but not every time.
		// The copies from before a checkpoint are not counted.
		if m.Type == model.MsgAppResp && original.steps >= 2*original.copies+manyLost && !original.sender.IsResumed() {
			n.findOriginal(c, manyLost)
		}

		// A program may send the data separately, or attach it in its transport.
		if a, b := original.Metadata, m.Metadata; a != nil && b != nil && a.Data != b.Data && min(a.Size, b.Size) > 0 {
			n.deviate(snapshotChanged, hint, c, values{"index": say.Recorded(c, b.Index), "peer": say.ID(n, m.From),
				"size": say.Recorded(c, b.Size), "sentSize": say.Recorded(original.batch.call, a.Size)})
		}
	} else if !g.forgotten[kindOf(m)] { // or the original may just have been evicted
		n.findOriginal(c, 1)
	}
}

func (m *sent) noteStep(c *call) {
	n := m.sender
	m.steps++
	m.firstStep = cmp.Or(m.firstStep, c)
	n.link(m.message).hasArrived = true
	for _, u := range m.usage {
		u.isStepped = u.isStepped || u.isRead
	}

	// The rest is about the promises that a message makes.
	isPreVote := m.Type == model.MsgPreVote || m.Type == model.MsgPreVoteResp // its term is not the sender's
	if m.Reject || isPreVote || m.batch.accessOf(m.part) == nil {
		return
	}

	n.checkVote(m)
	if p := m.neededPart(); p != "" && m.batch.accessOf(p) == nil {
		n.sentEarly = m
	}

	if m.Type == model.MsgAppResp && m.supersedes(n.promisedEntry) {
		n.promisedEntry = m
	}
	if m.Type == model.MsgVoteResp && m.supersedes(n.promisedVote) {
		n.promisedVote = m
	}

	// A sole voter leads before its term is durable.
	promisesTerm := m.part == calltrace.PersistedMessages || m.batch.Number <= n.lastPersisted
	if promisesTerm && m.supersedes(n.promisedTerm) {
		n.promisedTerm = m
	}
}

// supersedes reports whether m promises more than old, which may be nil.
func (m *sent) supersedes(old *sent) bool {
	if old == nil || m.Term > old.Term {
		return true
	}
	return m.Term == old.Term && m.Type == model.MsgAppResp && m.Index > old.Index
}

// findOriginal looks for the message of which a step has a changed copy, among those created at least so many times.
func (n *node) findOriginal(c *call, copies int) {
	g := n.cluster
	m := c.Message
	if from := g.find(m.From, c.Time); m.From != 0 && (from == nil || !from.ShowsCreation(c)) {
		return // its sender is not traced at that time
	}

	var best *sent
	least := 2*mostChanges + 1
	for _, o := range slices.Backward(n.inbound) {
		if o.firstStep != nil || o.copies < copies {
			continue
		}
		var d difference
		d.compare(o.message, m)
		distance := d.fields
		if o.Type != m.Type || o.From != m.From && m.From != 0 { // then nothing else may differ
			distance *= mostChanges + 1
		}
		if distance < least && d.fields <= mostChanges {
			best = o
			least = distance
		}
	}

	if best == nil {
		g.isStaged = g.isStaged || m.Type.IsNetwork() && g.sent.Get(m.Key) == nil
		return
	}

	for _, u := range best.usage {
		u.isStepped = true
	}

	// The harmless changes of every message must leave room for a harmful one, and heartbeats for the other types.
	kept := len(generic.Filter(n.changedMessages, func(x change) bool { return x.original.Type == best.Type }))
	var d difference
	d.compare(best.message, m)
	if kept < mostChanged/2 || d.level == fault && kept < mostChanged {
		n.changedMessages = append(n.changedMessages, change{best, c, g.sent.Get(m.Key) == nil})
	}
}

// A difference is how one message differs from another.
type difference struct {
	fields int
	level  level // of the gravest

	// Some programs change every message, and each is then compared with dozens of others. Wording is too slow for that.
	created, stepped *call // of the two messages; nil unless the changes are wanted
	changes          []say.Value
}

// count adds a field, and reports whether it is to be described.
func (d *difference) count(l level) bool {
	d.fields++
	d.level = min(d.level, l)
	return d.stepped != nil
}

func compareField[T comparable](d *difference, name say.Phrase, l level, was, is T) {
	if was != is && d.count(l) {
		d.changes = append(d.changes, say.Clause(name+" {} became {}", say.Recorded(d.created, was), say.Recorded(d.stepped, is)))
	}
}

// compare finds how b differs from a, and how grave that is.
func (d *difference) compare(a, b *message) {
	d.level = hint

	// A field is a fault where the receiver needs it for replication, and latent where Raft works without it.
	compareField(d, "type", fault, a.Name, b.Name)
	compareField(d, "from", faultIf(a.Type.IsNetwork(), hint), a.From, b.From)
	compareField(d, "to", latent, a.To, b.To)
	compareField(d, "term", fault, a.Term, b.Term)
	compareField(d, "log term", fault, a.LogTerm, b.LogTerm)
	compareField(d, "index", fault, a.Index, b.Index)
	compareField(d, "commit", faultIf(a.Type == model.MsgApp || a.Type == model.MsgHeartbeat, latent), a.Commit, b.Commit)
	compareField(d, "commit term", latent, a.CommitTerm, b.CommitTerm)
	compareField(d, "reject", fault, a.Reject, b.Reject)
	compareField(d, "reject hint", fault, a.Hint, b.Hint)
	compareField(d, "entry count", fault, a.Entries, b.Entries)

	// Programs add a context of their own, and replace a snapshot by a newer one.
	if a.Context != b.Context && d.count(faultIf(b.Context == 0, hint)) {
		d.changes = append(d.changes, say.Words("the context differs"))
	}
	if a.Metadata != nil && !reflect.DeepEqual(a.Metadata, b.Metadata) {
		isLost := b.Metadata == nil || len(b.Metadata.Conf.Voters) == 0
		if d.count(faultIf(isLost, hint)) {
			d.changes = append(d.changes, say.Words("the snapshot's metadata differs"))
		}
	}

	for i, e := range a.Log[:min(len(a.Log), len(b.Log))] {
		if e == b.Log[i] {
			continue
		}
		if d.count(levelOfChange(a.Type, e, b.Log[i])) {
			d.changes = append(d.changes, say.Clause("the {} of {} differs", say.Words(differingField(e, b.Log[i])), sayEntry(d.created, e)))
		}
		break
	}
}

// levelOfChange says how grave it is that an entry of a message was sent as a, and stepped as b.
func levelOfChange(kind model.MessageType, a, b calltrace.Entry) level {
	switch field := differingField(a, b); {
	case field == "context":
		return latent
	case field == "data" && b.Data != 0 && kind != model.MsgApp:
		// The payload of a read or a proposal is in no log yet. It is the program's own, and the receiver may rewrite it.
		return hint
	}
	return fault
}

// sayEntry allows for the entry of a read or a proposal, which has no index.
func sayEntry(c *call, e calltrace.Entry) say.Value {
	if e.Index == 0 {
		return say.Words("its entry")
	}
	return say.Clause("entry {}", say.Recorded(c, e.Index))
}

func (n *node) checkDeliveries() {
	for _, x := range n.changedMessages {
		n.reportChange(x)
	}

	byRoute := func(a, b route) int { return cmp.Or(cmp.Compare(a.to, b.to), cmp.Compare(a.name, b.name)) }
	for _, r := range slices.SortedFunc(maps.Keys(n.links), byRoute) {
		if l := n.links[r]; !l.hasArrived && n.isLost(l) {
			n.reportLoss(r, l)
		}
	}
}

func (n *node) reportChange(x change) {
	// If the original arrived too, the other message was not a changed copy of it.
	original := x.original
	d := difference{created: original.batch.call, stepped: x.step}
	d.compare(original.message, x.step.Message)
	if original.firstStep != nil || d.fields == 0 {
		return
	}

	// Another process created an equal message later, by a clock that no message relates to this one: the pair is ambiguous.
	twin := n.cluster.sent.Get(x.step.Message.Key)
	if x.wasUnknown && twin != nil && !twin.sender.SharesProcess(n.Instance) {
		return
	}

	o := n.deviate(messageChanged.about(original.Type), d.level, x.step,
		values{"type": say.Recorded(d.created, original.Name), "changes": say.Series(d.changes)})
	o.touchChange(original.message, x.step.Message)
}

// reportLoss takes a route on which no message has arrived.
func (n *node) reportLoss(r route, l *link) {
	isOfType := func(o route) bool { return o.name == r.name }
	worksForType := slices.ContainsFunc(n.cluster.nodes, func(p *node) bool { return p.delivers(isOfType) })
	worksForPeer := n.delivers(func(o route) bool { return o.to == r.to })

	// If both the type and the link work otherwise, neither a filter nor an address is wrong.
	if worksForType && worksForPeer {
		return
	}

	// A node that is being stopped for a restart misses its last messages.
	to := n.cluster.find(r.to, l.last.Time)
	if worksForType && to.Next != nil {
		return
	}

	rule := neverStepped
	if r.name == "MsgProp" && !worksForType {
		rule = proposalsLost
	}

	o := n.omit(rule.about(l.message.Type), hint, n.locate(l.first, l.part),
		values{"count": say.Count(l.count), "type": say.Recorded(l.first.call, r.name), "peer": say.ID(n, r.to)},
		shows.MissingCall{Node: r.to, Due: l.first.call, Until: to.End, Count: l.count})
	o.only(l.first.call)
	o.touchLink(n, l)
}

// isLost reports whether the messages of l, of which none has arrived, are too many or too old to be in flight.
func (n *node) isLost(l *link) bool {
	// Raft tolerates lost messages by sending them again, but it forwards a proposal only once.
	if l.count > 0 && l.message.Type == model.MsgProp && l.count < manyLost {
		return n.timeoutsSince(l.first.moment) >= overdue || n.livedAfter(l.first.call) > longSilence
	}
	return l.count >= manyLost
}

func (n *node) delivers(matches func(route) bool) bool {
	for r, l := range n.links {
		if l.hasArrived && matches(r) {
			return true
		}
	}
	return false
}
