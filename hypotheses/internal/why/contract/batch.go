package contract

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/internal/trace/calltrace"
	"github.com/raftdiag/raftdiag/model"
)

// mostBatches is how many batches of a node may wait to be read or persisted.
const mostBatches = 256

// A batch is a Ready, or the work that advancing one returns.
type batch struct {
	moment
	accesses   [len(allParts)]*call // in the order of allParts
	lastAccess *call
	advancedBy *call       // of a Ready
	followedAt model.Stamp // the time of the next Ready, if this one was still open then
}

// A channel is one part of all Readys, or of all that advancing them returns.
type channel struct {
	isLight bool
	part    calltrace.Part
}

// accessor returns the method that takes the part, as a template.
func (ch channel) accessor() string {
	if ch.isLight {
		return "{LightReady." + string(ch.part) + "}"
	}
	return "{Ready." + string(ch.part) + "}"
}

// A usage is what the nodes of a cluster have done with the contents of a channel.
type usage struct{ isRead, isTaken, isStepped bool }

// channelUsages has the usage of each part, in the order of allParts. It is on the path of every Ready, where a map is too slow.
type channelUsages struct{ ready, light [len(allParts)]usage }

type batchState struct {
	lastReady        *batch
	openBatches      []*batch // with a part that is not taken
	lastTakeOf       map[channel]*call
	lastLightNumber  uint64
	firstCommitBatch *batch
}

var (
	messageParts = []calltrace.Part{calltrace.Messages, calltrace.PersistedMessages}
	owedParts    = append(slices.Clip(messageParts), calltrace.CommittedEntries, calltrace.ReadStates)

	allParts = [...]calltrace.Part{calltrace.Messages, calltrace.PersistedMessages, calltrace.CommittedEntries, calltrace.ReadStates,
		calltrace.Entries, calltrace.HardStatePart}
)

// accessOf returns the take of a part, or else its first borrow, or nil.
func (b *batch) accessOf(p calltrace.Part) *call {
	if i := slices.Index(allParts[:], p); i >= 0 {
		return b.accesses[i]
	}
	return nil
}

// setAccess ignores the parts that no rule is about.
func (b *batch) setAccess(p calltrace.Part, c *call) {
	if i := slices.Index(allParts[:], p); i >= 0 {
		b.accesses[i] = c
	}
}

func (b *batch) isLight() bool   { return b.Op != calltrace.Ready }
func (b *batch) writesLog() bool { return len(b.Entries) > 0 || b.Snapshot != nil }

func (b *batch) has(p calltrace.Part) bool {
	switch p {
	case calltrace.CommittedEntries:
		return len(b.Committed) > 0
	case calltrace.ReadStates:
		return len(b.ReadStates) > 0
	}
	return len(b.MessagesOf(p)) > 0
}

func (g *cluster) usage(isLight bool, p calltrace.Part) *usage {
	i := slices.Index(allParts[:], p)
	switch {
	case i < 0: // no rule is about that part
		return &usage{}
	case isLight:
		return &g.usages.light[i]
	}
	return &g.usages.ready[i]
}

// readsCommitted is false for a program that reads committed entries from its own log.
func (g *cluster) readsCommitted() bool {
	return g.usage(false, calltrace.CommittedEntries).isRead || g.usage(true, calltrace.CommittedEntries).isRead
}

// isUnread reports whether a part was not handled. Programs borrow messages to log them, so that counts only if some arrive.
func (g *cluster) isUnread(b *batch, p calltrace.Part) bool {
	if !b.has(p) {
		return false
	}
	if b.accessOf(p) == nil {
		return true
	}

	u := g.usage(b.isLight(), p)
	if p == calltrace.CommittedEntries { // a loop applies both kinds in the same way
		return !u.isTaken && g.usage(!b.isLight(), p).isTaken
	}
	return slices.Contains(messageParts, p) && !u.isTaken && !u.isStepped
}

func (n *node) addBatch(c *call) {
	b := &batch{moment: n.now(c)}
	isRepeat := !n.HasAccessors() && n.holdsReady() // etcd's raft returns committed entries until they are advanced

	if !b.isLight() {
		n.lastReady = b
	}
	if len(c.Committed) > 0 {
		n.firstCommitBatch = cmp.Or(n.firstCommitBatch, b)
	}

	// Without accessors, all parts of a Ready count as taken at once.
	if n.HasAccessors() {
		if len(n.openBatches) >= mostBatches {
			n.pruneBatches()
		}
		n.openBatches = append(n.openBatches, b)
	}

	if !isRepeat {
		n.checkEntries(b)
		n.checkCommitted(b)
	} else if k := len(c.Committed); k > 0 {
		n.lastCommitted = c.Committed[k-1].Index
	}

	n.noteCreated(b)
	if !n.HasAccessors() {
		n.takeAll(b)
	}
}

// pruneBatches forgets the batches that were read, and as many others as it takes to halve the list.
func (n *node) pruneBatches() {
	n.openBatches = slices.DeleteFunc(n.openBatches, func(b *batch) bool {
		return !slices.ContainsFunc(owedParts, func(p calltrace.Part) bool { return n.cluster.isUnread(b, p) })
	})

	// The oldest are the evidence, and the newest may still be read.
	if excess := len(n.openBatches) - mostBatches/2; excess > 0 {
		n.openBatches = slices.Delete(n.openBatches, mostBatches/4, mostBatches/4+excess)
	}
}

// takeAll assumes that the program reads all fields of a Ready. One that it ignores shows only by its effects.
func (n *node) takeAll(b *batch) {
	for _, p := range allParts {
		u := n.cluster.usage(false, p)
		u.isRead = true
		u.isTaken = true

		b.setAccess(p, b.call)
		n.noteHandedOver(b, p)
	}
	if n.IsAsync {
		n.noteAdvanced(b.call)
	}
}

// access takes a call that borrows or takes a part of a batch.
func (n *node) access(c *call) {
	isTake := c.Op == calltrace.Take
	if isTake {
		n.lastTakeOf[channel{c.IsLight, c.Part}] = c
	}
	if c.IsLight {
		n.lastLightNumber = max(n.lastLightNumber, c.Number)
	}

	i := generic.LastIndex(n.openBatches, func(b *batch) bool { return b.Number == c.Number && b.isLight() == c.IsLight })
	if i < 0 {
		return
	}

	b := n.openBatches[i]
	b.lastAccess = c
	if b.accessOf(c.Part) == nil {
		b.setAccess(c.Part, c)
		n.noteHandedOver(b, c.Part)
	}

	u := n.cluster.usage(c.IsLight, c.Part)
	switch {
	case b.has(c.Part):
		u.isRead = true
		if isTake {
			u.isTaken = true
			b.setAccess(c.Part, c)
		}
	case c.Part == calltrace.CommittedEntries && isTake:
		u.isTaken = true // even an empty part shows how the loop applies entries
	}
}

// locate returns the line that handles part p of a batch, or should. A take is best. A borrow is often in a log statement,
// and the call that returned the batch is often a case of a select or in a wrapper, so both come after the advance.
func (n *node) locate(b *batch, p calltrace.Part) *call {
	candidates := []*call{b.accessOf(p), n.lastTakeOf[channel{b.isLight(), p}]}
	if b.lastAccess != nil && b.lastAccess.Op == calltrace.Take {
		candidates = append(candidates, b.lastAccess)
	}
	for _, other := range owedParts {
		candidates = append(candidates, n.lastTakeOf[channel{b.isLight(), other}])
	}
	for _, c := range candidates {
		if c != nil && c.Op == calltrace.Take {
			return c
		}
	}

	// A Ready of AsyncStorageWrites counts as its own advance, and a light batch is returned by one.
	if b.advancedBy != nil || b.isLight() {
		return cmp.Or(b.advancedBy, b.call)
	}
	return cmp.Or(b.lastAccess, b.call)
}

func (n *node) checkUnread() {
	for _, b := range n.openBatches {
		// The last batches may be cut off by a shutdown, or still be queued for another thread.
		hasMovedOn := n.readys > b.readys+1 || n.timeoutsSince(b.moment) > 0
		isGone := b.advancedBy != nil && b.advancedBy.Panic == ""
		if b.isLight() { // it is never advanced, so only later calls show that the loop is done with it
			isGone = hasMovedOn && (n.cluster.Gap == nil || n.lastLightNumber > b.Number)
		}
		for _, p := range owedParts {
			mayBeInFlight := b.accessOf(p) != nil && (!hasMovedOn || n.cluster.Gap != nil)
			if isGone && !mayBeInFlight && n.cluster.isUnread(b, p) {
				n.reportUnread(b, p)
			}
		}
	}
}

func (n *node) reportUnread(b *batch, p calltrace.Part) {
	g := n.cluster
	ch := channel{b.isLight(), p}
	u := g.usage(ch.isLight, p)
	isBorrowed := b.accessOf(p) != nil

	rule := notTaken
	level := fault
	what := say.Words("read states")

	switch messages := b.MessagesOf(p); {
	case len(messages) > 0:
		if isBorrowed && !n.TakesMessages {
			return // it may send copies, which the transport loses
		}
		what = say.Recorded(b.call, messages[0].Name)

		// Messages for a peer that is not running are lost in any case, and skipping some is how a test cuts a link.
		hasPeer := slices.ContainsFunc(messages, func(m message) bool { return g.find(m.To, b.Time) != nil })
		level = faultIf(hasPeer && !u.isTaken && !u.isStepped, hint)

	case p == calltrace.CommittedEntries:
		// A new leader's empty entry changes no state machine, so dropping it does no harm yet.
		i := slices.IndexFunc(b.Committed, func(e calltrace.Entry) bool { return e.Data != 0 || e.Type != 0 })
		hasContents := i >= 0
		if isBorrowed && !hasContents {
			return
		}
		what = say.Clause("committed entry {}", say.Recorded(b.call, b.Committed[max(i, 0)].Index))

		mayBeQueued := ch.isLight && u.isRead && n.lastLightNumber < b.Number // for a thread that has not reached it
		switch {
		case isBorrowed: // it may apply them in place
			rule = onlyBorrowed
			level = hint
		case mayBeQueued || !g.readsCommitted():
			level = hint
		case !hasContents:
			level = latent
		}
	}

	// The program is done with a Ready when it advances it. Only its later calls show that for what an advance returns.
	missing := n.lacks(b.call, cmp.Or(b.advancedBy, n.lastCall).Time)
	o := n.omit(rule.naming(ch.accessor()), level, n.locate(b, p), values{"what": what, "call": asCall(ch.accessor())}, missing)
	o.only(b.call, b.advancedBy)
	o.touchPart(b, p)
}
