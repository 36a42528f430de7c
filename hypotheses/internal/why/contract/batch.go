package contract

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/raftdiag/raftdiag/internal/trace/calltrace"
)

// mostBatches is how many batches of a node may wait to be read or persisted.
const mostBatches = 256

// A batch is a Ready, or the work that advancing one returns.
type batch struct {
	moment
	looks    [len(allParts)]*call // see look
	lastLook *call
	advanced *call // of a Ready
}

// A channel is one part of all Readys, or of all that advancing them returns.
type channel struct {
	isLight bool
	part    calltrace.Part
}

// String returns the accessor, as a template.
func (ch channel) String() string {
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
	ready       *batch            // the last
	open        []*batch          // with a part that is not taken
	takes       map[channel]*call // the last
	lastLight   uint64            // the number of the last light batch that was accessed
	firstCommit *batch
}

var (
	messageParts = []calltrace.Part{calltrace.Messages, calltrace.PersistedMessages}
	owedParts    = append(slices.Clip(messageParts), calltrace.CommittedEntries, calltrace.ReadStates)

	allParts = [...]calltrace.Part{calltrace.Messages, calltrace.PersistedMessages, calltrace.CommittedEntries, calltrace.ReadStates,
		calltrace.Entries, calltrace.HardStatePart}
)

// look returns the take of a part, or else its first borrow, or nil.
func (b *batch) look(p calltrace.Part) *call {
	if i := slices.Index(allParts[:], p); i >= 0 {
		return b.looks[i]
	}
	return nil
}

// setLook ignores the parts that no rule is about.
func (b *batch) setLook(p calltrace.Part, c *call) {
	if i := slices.Index(allParts[:], p); i >= 0 {
		b.looks[i] = c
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
	if b.look(p) == nil {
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
		n.ready = b
	}
	if len(c.Committed) > 0 {
		n.firstCommit = cmp.Or(n.firstCommit, b)
	}

	if len(n.open) >= mostBatches {
		n.open = slices.DeleteFunc(n.open, func(b *batch) bool {
			return !slices.ContainsFunc(owedParts, func(p calltrace.Part) bool { return n.cluster.isUnread(b, p) })
		})
		if excess := len(n.open) - mostBatches/2; excess > 0 { // the oldest are the evidence, and the newest may still be read
			n.open = slices.Delete(n.open, mostBatches/4, mostBatches/4+excess)
		}
	}

	n.open = append(n.open, b)
	if !isRepeat {
		n.checkEntries(b)
		n.checkCommitted(b)
	} else if k := len(c.Committed); k > 0 {
		n.given = c.Committed[k-1].Index
	}

	n.noteCreated(b)
	if !n.HasAccessors() && !b.isLight() {
		n.takeAll(b)
	}
}

// takeAll assumes that the program reads all fields of a Ready. One that it ignores shows only by its effects.
func (n *node) takeAll(b *batch) {
	for _, p := range allParts {
		u := n.cluster.usage(false, p)
		u.isRead = true
		u.isTaken = true

		b.setLook(p, b.call)
		n.noteHandedOver(b, p)
	}
	if n.IsAsync {
		n.noteAdvanced(b.call)
	}
}

func (n *node) access(c *call) {
	if c.Op == calltrace.Take {
		n.takes[channel{c.IsLight, c.Part}] = c
	}
	if c.IsLight {
		n.lastLight = max(n.lastLight, c.Number)
	}

	for _, b := range slices.Backward(n.open) {
		if b.Number != c.Number || b.isLight() != c.IsLight {
			continue
		}

		b.lastLook = c
		if b.look(c.Part) == nil {
			b.setLook(c.Part, c)
			n.noteHandedOver(b, c.Part)
		}

		u := n.cluster.usage(c.IsLight, c.Part)
		if b.has(c.Part) {
			u.isRead = true
			if c.Op == calltrace.Take {
				u.isTaken = true
				b.setLook(c.Part, c)
			}
		} else if c.Part == calltrace.CommittedEntries && c.Op == calltrace.Take {
			u.isTaken = true // even an empty part shows how the loop applies entries
		}
		return
	}
}

// locate returns the line that handles part p of a batch, or should. A take is best. A borrow is often in a log statement,
// and the call that returned the batch is often a case of a select or in a wrapper, so both come after the advance.
func (n *node) locate(b *batch, p calltrace.Part) *call {
	candidates := []*call{b.look(p), n.takes[channel{b.isLight(), p}]}
	if b.lastLook != nil && b.lastLook.Op == calltrace.Take {
		candidates = append(candidates, b.lastLook)
	}
	for _, other := range owedParts {
		candidates = append(candidates, n.takes[channel{b.isLight(), other}])
	}
	for _, c := range candidates {
		if c != nil && c.Op == calltrace.Take {
			return c
		}
	}

	// A Ready of AsyncStorageWrites counts as its own advance, and a light batch is returned by one.
	if b.advanced != nil || b.isLight() {
		return cmp.Or(b.advanced, b.call)
	}
	return cmp.Or(b.lastLook, b.call)
}

func (n *node) checkUnread() {
	for _, b := range n.open {
		// The last batches may be cut off by a shutdown, or still be queued for another thread.
		hasMovedOn := n.counts[calltrace.Ready] > b.readys+1 || n.timeoutsSince(b.moment) > 0
		isGone := b.advanced != nil && b.advanced.Panic == ""
		if b.isLight() { // it is never advanced, so only later calls show that the loop is done with it
			isGone = hasMovedOn && (n.cluster.Gap == nil || n.lastLight > b.Number)
		}
		for _, p := range owedParts {
			mayBeInFlight := b.look(p) != nil && (!hasMovedOn || n.cluster.Gap != nil)
			if isGone && !mayBeInFlight && n.cluster.isUnread(b, p) {
				n.reportUnread(b, p)
			}
		}
	}
}

func (n *node) reportUnread(b *batch, p calltrace.Part) {
	g, ch := n.cluster, channel{b.isLight(), p}
	u, rule, level, what := g.usage(ch.isLight, p), notTaken.naming(ch.String()), fault, "read states"
	switch messages := b.MessagesOf(p); {
	case len(messages) > 0:
		if b.look(p) != nil && !n.TakesMessages {
			return // it may send copies, which the transport loses
		}
		// Messages for a peer that is not running are lost in any case.
		hasPeer := slices.ContainsFunc(messages, func(m message) bool { return g.find(m.To, b.Time) != nil })
		// Skipping some messages is how a test cuts a link.
		level, what = faultIf(hasPeer && !u.isTaken && !u.isStepped, hint), messages[0].Name
	case p == calltrace.CommittedEntries:
		// A new leader's empty entry changes no state machine, so dropping it does no harm yet.
		i := slices.IndexFunc(b.Committed, func(e calltrace.Entry) bool { return e.Data != 0 || e.Type != 0 })
		level, what = faultIf(i >= 0, latent), fmt.Sprint("committed entry ", b.Committed[max(i, 0)].Index)
		mayBeQueued := ch.isLight && u.isRead && n.lastLight < b.Number // for a thread that has not reached it
		if mayBeQueued || !g.readsCommitted() {
			level = hint
		}
		if b.look(p) != nil { // it may apply them in place
			if i < 0 {
				return
			}
			level, rule = hint, onlyBorrowed.naming(ch.String())
		}
	}

	o := n.deviate(rule, level, n.locate(b, p), values{"what": what, "call": asCall(ch.String())})
	o.only(b.call, b.advanced)
	o.touchPart(b, p)
}
