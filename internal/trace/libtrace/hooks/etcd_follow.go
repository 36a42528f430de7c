//go:build ignore

// This file is the runtime of the probes that package follow puts into the user's code. The runtime's lock guards all its
// state, so it keeps to the rules in runtime.go: go:norace, and linked lists in place of maps and slices.

package hooks

import (
	"unsafe"

	pb "go.etcd.io/raft/v3/raftpb"
)

// The aliases keep their pointers in the versions of the library whose messages are values.
type (
	raftdiagMessage = pb.Message
	raftdiagEntry   = pb.Entry
)

const (
	raftdiagMostTwins  = 16      // items in a bucket. Retries and heartbeats are equal, and only the newest are followed.
	raftdiagMostSites  = 96      // of one path
	raftdiagMostPaths  = 1 << 15 // of one node
	raftdiagMostErrors = 3       // of one item
	raftdiagMostNodes  = 256     // that are searched for the recipient of a message
)

var (
	raftdiagBuckets   [4096]*raftdiagItem // newest first
	raftdiagFollowers *raftdiagFollower   // newest first
	raftdiagClock     uint64              // counts the probes
)

// A raftdiagKey identifies a message by its header, or a command by its index, its term and the address of its data.
type raftdiagKey struct {
	isCommand, reject                                         bool
	kind                                                      int32
	from, to, term, logTerm, index, commit, hint, count, data uint64
}

// A raftdiagItem is a message or a committed command that is being followed.
type raftdiagItem struct {
	key       raftdiagKey
	owner     *raftdiagFollower // its sender, unless it is inbound
	path      *raftdiagPath
	errors    *raftdiagFailures
	lastProbe uint64       // by raftdiagClock
	alone     raftdiagHeld // the list of only this item, which spares a probe an allocation
	batch     uint64       // the number of the last slice that was found to have it

	isInbound bool // it comes from another process
	isShared  bool // another node has the same command in the same memory
	isStepped bool
	isChanged bool // the program has overwritten it, so its address no longer identifies it
	isPending bool // its path has changed since it was written
	hasWaited bool // for one pulse
	isVoid    bool // its Ready was never taken

	nextTwin, nextPending, nextOffered *raftdiagItem
}

type raftdiagFailure struct{ site, text string }

type raftdiagFailures [raftdiagMostErrors]raftdiagFailure

// raftdiagNoErrors is shared by the items without any, which makes them a third smaller.
var raftdiagNoErrors raftdiagFailures

// A raftdiagPath is the sites that an item has reached, in the order of their first visit. The paths of a node form a tree.
type raftdiagPath struct {
	site                   string
	isPlain                bool // the site is known to need no escapes in JSON
	length                 int
	parent, child, sibling *raftdiagPath
	stepped                uint64 // the types of the stepped messages with this path that are written, as bits
}

// A raftdiagFollower holds the items of one node.
type raftdiagFollower struct {
	next             *raftdiagFollower
	node             *raftdiagNode
	labels           unsafe.Pointer // of the goroutine that created the node; they tell parallel tests apart
	root             raftdiagPath
	pathCount        int
	offered, pending *raftdiagItem
	pendingCount     int
	stepped          *raftdiagSteppedSite
}

type raftdiagHeld struct {
	item *raftdiagItem
	next *raftdiagHeld
}

// RaftdiagUndecoded notes an error in a function that decodes messages. Nothing shows which message it concerns.
//
//go:norace
func RaftdiagUndecoded(site string, err error) {
	if err == nil || raftdiagIsIdle() {
		return
	}
	text := raftdiagErrorText(err)

	raftdiagLock()
	defer raftdiagUnlock()
	if f := raftdiagFindFollower(0); f != nil {
		item := &raftdiagItem{owner: f, path: &f.root, errors: &raftdiagNoErrors, isInbound: true}
		item.fail(site, text)
	}
}

//go:norace
func (k raftdiagKey) bucket() **raftdiagItem {
	sum := uint64(k.kind)
	for _, n := range [...]uint64{k.from, k.to, k.term, k.index, k.commit, k.count, k.data} {
		sum = (sum + n) * 0x9e3779b97f4a7c15
		sum ^= sum >> 32
	}
	return &raftdiagBuckets[sum%uint64(len(raftdiagBuckets))]
}

// raftdiagFind returns the item that has arrived at a site, or nil. Of equal ones, that is the newest that was not there yet.
//
//go:norace
func raftdiagFind(k raftdiagKey, site string) *raftdiagItem {
	if k == (raftdiagKey{}) {
		return nil
	}

	var again *raftdiagItem
	for item := *k.bucket(); item != nil; item = item.nextTwin {
		if item.key != k || !item.owner.isOfThisTest() {
			continue
		}
		if !item.isStepped && !item.path.has(site) {
			return item
		}
		if again == nil && !item.isInbound {
			again = item
		}
	}
	if again != nil || k.isCommand {
		return again
	}

	// With its sender in this process, the program has made or changed the message.
	to := raftdiagFindFollower(k.to)
	if to == nil || k.from == None || raftdiagFindFollower(k.from) != nil {
		return nil
	}
	item := to.add(k)
	item.isInbound = true
	return item
}

// raftdiagFindFollower returns a running node of the goroutine's test, or nil. The ID 0 matches any.
//
//go:norace
func raftdiagFindFollower(id uint64) *raftdiagFollower {
	f := raftdiagFollowers
	for i := 0; f != nil && i < raftdiagMostNodes; i++ {
		if (id == 0 || id == f.node.id) && !f.node.isStopped && f.isOfThisTest() {
			return f
		}
		f = f.next
	}
	return nil
}

// isOfThisTest is false if the node's test is over, or if the goroutine belongs to another test that has nodes.
//
//go:norace
func (f *raftdiagFollower) isOfThisTest() bool {
	labels := raftdiagLabels()
	if f.node.file.isEnded || labels == f.labels {
		return !f.node.file.isEnded
	}

	other := raftdiagFollowers
	for i := 0; other != nil && i < raftdiagMostNodes; i++ {
		if other.labels == labels {
			return other.node.file == f.node.file
		}
		other = other.next
	}
	return true
}

//go:norace
func (f *raftdiagFollower) add(k raftdiagKey) *raftdiagItem {
	bucket := k.bucket()
	item := &raftdiagItem{key: k, owner: f, path: &f.root, errors: &raftdiagNoErrors, nextTwin: *bucket}
	item.alone.item = item
	*bucket = item

	twins := 1
	for last := item; last.nextTwin != nil; {
		twin := last.nextTwin
		if twin.isVoid || twins == raftdiagMostTwins {
			last.nextTwin = twin.nextTwin
			twin.nextTwin = nil
			continue
		}
		if k.isCommand && twin.key == k && twin.owner.node.id != f.node.id {
			item.isShared, twin.isShared = true, true
		}
		last = twin
		twins++
	}

	item.markPending()
	return item
}

//go:norace
func (p *raftdiagPath) has(site string) bool {
	for ; p.parent != nil; p = p.parent {
		if p.site == site {
			return true
		}
	}
	return false
}

// extend returns the path that has also reached a site, or nil at a limit. count is the size of the tree.
//
//go:norace
func (p *raftdiagPath) extend(site string, count *int) *raftdiagPath {
	for next := p.child; next != nil; next = next.sibling {
		if next.site == site {
			return next
		}
	}
	if p.has(site) {
		return p
	}
	if p.length == raftdiagMostSites || *count == raftdiagMostPaths {
		return nil
	}

	p.child = &raftdiagPath{site: site, length: p.length + 1, parent: p, sibling: p.child}
	*count++
	return p.child
}

//go:norace
func (item *raftdiagItem) visit(site string) {
	raftdiagClock++
	item.lastProbe = raftdiagClock

	switch next := item.path.extend(site, &item.owner.pathCount); {
	case next == nil: // a path with a missing site would show a wrong end
		item.isVoid = true
	case next != item.path:
		item.path = next
		item.markPending()
	}
}

// retrace visits the sites that the item reached before it was identified. trail is nil if there were too many.
//
//go:norace
func (item *raftdiagItem) retrace(trail *raftdiagPath) {
	if trail == nil {
		item.isVoid = true
	} else if trail.parent != nil {
		item.retrace(trail.parent)
		item.visit(trail.site)
	}
}

//go:norace
func (item *raftdiagItem) fail(site, text string) {
	if item.errors == &raftdiagNoErrors {
		item.errors = new(raftdiagFailures)
	}

	for i := range item.errors {
		if item.errors[i].site == site {
			return
		}
		if item.errors[i].site == "" {
			item.errors[i] = raftdiagFailure{site, text}
			item.markPending()
			break
		}
	}
	item.visit(site)
}

//go:norace
func (item *raftdiagItem) overcome(site string) {
	for i := range item.errors {
		if item.errors[i].site == site {
			item.errors = &raftdiagNoErrors
			item.markPending()
		}
	}
}

//go:norace
func (item *raftdiagItem) markPending() {
	f := item.owner
	if !item.isPending {
		item.isPending = true
		item.hasWaited = false
		item.nextPending = f.pending
		f.pending = item
		f.pendingCount++
	}
}

// offer starts to follow the contents of a Ready. It replaces the previous one, unless that was taken.
//
//go:norace
func (f *raftdiagFollower) offer(rd *Ready) {
	if f == nil {
		return
	}
	raftdiagLock()
	defer raftdiagUnlock()

	for item := f.offered; item != nil; item = item.nextOffered {
		item.isVoid = true
	}
	f.offered = nil

	f.offerSlice(raftdiagViewOf(&rd.Messages))
	for _, m := range rd.Messages {
		_ = m // before v3.6, the next line does not use it
		responses := m.GetResponses()
		f.offerSlice(raftdiagViewOf(&responses))
	}
	f.offerSlice(raftdiagViewOf(&rd.CommittedEntries))
}

// offerSlice reads what the library still owns, so that the probes know it by its address.
//
//go:norace
func (f *raftdiagFollower) offerSlice(v raftdiagView) {
	if v.length == 0 {
		return
	}
	slice := raftdiagNewRef(v)
	slice.elements = make([]raftdiagHeld, v.length)
	slice.isKnown = true

	for i := range slice.elements {
		element := v.element(i)
		element.notePayload()
		k, _ := element.key()
		if k == (raftdiagKey{}) {
			continue
		}

		item := f.add(k)
		item.nextOffered = f.offered
		f.offered = item

		slice.elements[i] = raftdiagHeld{item: item, next: slice.held}
		slice.held = &slice.elements[i]
		if v.hasPointers {
			raftdiagNewRef(element).identify(item)
		}
	}
}

// take notes that the program has the offered Ready.
//
//go:norace
func (f *raftdiagFollower) take() {
	if f == nil {
		return
	}
	raftdiagLock()
	defer raftdiagUnlock()

	f.offered = nil
	if f.pendingCount > raftdiagMostPending {
		f.flush(false)
	}
}

// step ends the way of a message. Of equal ones, it is the one that has moved last.
//
//go:norace
func (f *raftdiagFollower) step(m *raftdiagMessage) {
	if f == nil {
		return
	}
	k := raftdiagMessageKey(m)
	if k.hasPayload() {
		k.data = raftdiagHash(m.Entries[0].Data)
	}
	raftdiagLock()
	defer raftdiagUnlock()

	var last *raftdiagItem
	for item := *k.bucket(); item != nil; item = item.nextTwin {
		isCandidate := item.key == k && !item.isStepped && item.owner.node.file == f.node.file
		if isCandidate && (last == nil || item.lastProbe > last.lastProbe) {
			last = item
		}
	}
	if last != nil {
		last.isStepped = true
		last.markPending()
	}
}
