//go:build ignore

// This file has what the user's code calls.

package hooks

import (
	"strings"
	"unsafe"
)

// A RaftdiagProbe stands for a variable of the user's code.
type RaftdiagProbe struct {
	item     *raftdiagItem // in a variable that has a copy
	ref      *raftdiagRef  // in any other
	batch    *raftdiagRef  // the slice that the variable is an element of; may be nil
	site     string        // at which the variable was set
	isUnread bool          // the program has not dereferenced it since
}

// RaftdiagError is for probes in a scope that has its own meaning for error.
type RaftdiagError = error

// raftdiagIsIdle reports whether no node is traced. It needs no lock, since a node starts before its messages exist.
//
//go:norace
func raftdiagIsIdle() bool { return raftdiagFollowers == nil }

// In comes first for the variable of a loop over a slice.
//
//go:norace
func (p *RaftdiagProbe) In(slice *RaftdiagProbe) { p.batch = slice.ref }

// Bind takes the address of a message or an entry that the program has just copied, and notes that this has reached a site.
//
//go:norace
func (p *RaftdiagProbe) Bind(site string, copied interface{}) {
	if raftdiagIsIdle() {
		return
	}
	raftdiagLock()
	defer raftdiagUnlock()

	k, isKnown := raftdiagViewAt(copied).key()
	p.item = raftdiagFind(k, site)
	p.ref = nil
	if !isKnown {
		p.enter(site, raftdiagNewRef(raftdiagView{}))
		return
	}

	p.batch.learn(p.item)
	p.visit(site)
}

// Refer is Bind for a variable that is a pointer or a slice. It reads nothing behind it.
//
//go:norace
func (p *RaftdiagProbe) Refer(site string, variable interface{}) {
	if !raftdiagIsIdle() {
		p.refer(site, raftdiagViewOf(variable))
	}
}

// ReferTo is Refer for a message or an entry in a struct behind a pointer.
//
//go:norace
func (p *RaftdiagProbe) ReferTo(site string, field interface{}) { p.refer(site, raftdiagViewAt(field)) }

// ReferUnread is Refer for a pointer or a slice that is itself behind a pointer.
//
//go:norace
func (p *RaftdiagProbe) ReferUnread(site string, isEntry, isSlice bool) {
	if raftdiagIsIdle() {
		return
	}
	raftdiagLock()
	defer raftdiagUnlock()

	p.enter(site, raftdiagNewRef(raftdiagView{isEntry: isEntry, isSlice: isSlice}))
}

// ReferAt is Refer for one element of a slice.
//
//go:norace
func (p *RaftdiagProbe) ReferAt(site string, slice interface{}, i int) {
	if raftdiagIsIdle() {
		return
	}
	raftdiagLock()
	defer raftdiagUnlock()

	v := raftdiagViewOf(slice)
	if i < 0 || i >= v.length {
		return
	}
	element := raftdiagView{isEntry: v.isEntry}
	if !v.hasPointers {
		element = v.element(i)
	}

	r := raftdiagNewRef(element)
	if all := raftdiagFindRef(v); all != nil && all.elements != nil {
		if item := all.elements[i].item; item == nil || !item.isChanged {
			r.identify(item)
		}
	}
	p.enter(site, r)
}

//go:norace
func (p *RaftdiagProbe) refer(site string, v raftdiagView) {
	if v.count() == 0 && p.ref == nil {
		return
	}
	if raftdiagIsIdle() {
		return
	}
	raftdiagLock()
	defer raftdiagUnlock()

	if v.count() == 0 {
		p.ref = nil
		return
	}

	r := p.ref
	if r == nil || r.view != v {
		r = raftdiagFindRef(v)
	}
	if r == nil || r.isOutdatedAt(site) {
		r = raftdiagNewRef(v)
	}
	r.keep()

	// The address has become known, and the sites so far were those of the same contents.
	if before := p.ref; before != nil && before.view.address == nil && r.isKnown {
		before.arrive()
		for h := r.held; h != nil; h = h.next {
			h.item.retrace(before.trail)
		}
	}
	p.enter(site, r)
}

//go:norace
func (p *RaftdiagProbe) enter(site string, r *raftdiagRef) {
	p.ref = r
	p.site = site
	p.isUnread = true

	switch {
	case r.isKnown && r.held != nil:
		p.batch.learn(r.held.item)
	case !r.isKnown && !r.view.isEntry && (p.batch != nil || strings.HasPrefix(site, "take ")):
		r.await(site)
	}
	p.visit(site)
}

// Message wraps a pointer where the program dereferences it.
//
//go:norace
func (p *RaftdiagProbe) Message(m *raftdiagMessage) *raftdiagMessage {
	if p.isUnread {
		p.read(raftdiagView{address: unsafe.Pointer(m)})
	}
	return m
}

// Entry is like Message.
//
//go:norace
func (p *RaftdiagProbe) Entry(e *raftdiagEntry) *raftdiagEntry {
	if p.isUnread {
		p.read(raftdiagView{address: unsafe.Pointer(e), isEntry: true})
	}
	return e
}

// Read takes the address of a pointer or a slice whose contents the program encodes, sends or has decoded.
//
//go:norace
func (p *RaftdiagProbe) Read(variable interface{}) {
	if p.isUnread {
		p.read(raftdiagViewOf(variable))
	}
}

//go:norace
func (p *RaftdiagProbe) read(v raftdiagView) {
	raftdiagLock()
	defer raftdiagUnlock()

	// The variable may have been set where no probe is.
	r := p.ref
	if r == nil || r.view.address != nil && r.view != v {
		return
	}
	p.isUnread = false

	if v.isSlice {
		for i := 0; i < v.length && !r.isKnown; i++ {
			if k, isKnown := v.element(i).key(); isKnown {
				r.learn(raftdiagFind(k, p.site))
			}
		}
		return
	}

	k, isKnown := v.key()
	isAsExpected := r.held != nil && r.held.item.key == k
	if isKnown && !isAsExpected {
		p.identify(v, k)
	}
}

// identify sets or corrects what a pointer refers to.
//
//go:norace
func (p *RaftdiagProbe) identify(v raftdiagView, k raftdiagKey) {
	if p.ref.isKnown {
		p.ref = raftdiagNewRef(v)
		p.visit(p.site)
	}
	p.ref.view = v
	p.ref.keep()

	item := raftdiagFind(k, p.site)
	p.batch.learn(item)
	p.ref.identify(item)
}

// RaftdiagDecoded takes the address of a variable whose messages a decoder has just written, with their payloads.
//
//go:norace
func RaftdiagDecoded(variable interface{}) {
	if raftdiagIsIdle() {
		return
	}
	raftdiagLock()
	defer raftdiagUnlock()

	v := raftdiagViewOf(variable)
	if m, isCopy := variable.(*raftdiagMessage); isCopy {
		v = raftdiagViewAt(m)
	}
	for i := 0; i < v.count(); i++ {
		v.element(i).notePayload()
	}
}

// Change precedes an assignment to a message that other variables may refer to.
//
//go:norace
func (p *RaftdiagProbe) Change() {
	if raftdiagIsIdle() {
		return
	}
	raftdiagLock()
	defer raftdiagUnlock()

	if h := p.held(); h != nil {
		h.item.isChanged = true
	}
}

// At notes that what the variable holds has reached a site.
//
//go:norace
func (p *RaftdiagProbe) At(site string) {
	if p.item != nil || p.ref != nil {
		raftdiagLock()
		p.visit(site)
		raftdiagUnlock()
	}
}

//go:norace
func (p *RaftdiagProbe) visit(site string) {
	r := p.ref
	if r != nil && !r.isKnown && r.trail != nil {
		r.trail = r.trail.extend(site, &raftdiagTrailCount)
	}

	isSlice := r != nil && r.view.isSlice
	for h := p.held(); h != nil; h = h.next {
		if !isSlice || !h.item.isChanged {
			h.item.visit(site)
		}
	}
}

//go:norace
func (p *RaftdiagProbe) held() *raftdiagHeld {
	switch {
	case p.ref != nil:
		return p.ref.held
	case p.item != nil:
		return &p.item.alone
	}
	return nil
}

// Failed is At for an error, which may be nil.
//
//go:norace
func (p *RaftdiagProbe) Failed(site string, err error) {
	if err == nil || p.item == nil && p.ref == nil {
		return
	}
	text := raftdiagErrorText(err)

	raftdiagLock()
	defer raftdiagUnlock()
	for h := p.held(); h != nil; h = h.next {
		h.item.fail(site, text)
	}
}

// Retried is for the other branch of a check in a loop. If that check finds no error now, the one that it found before has been
// overcome, as have those that led to it.
//
//go:norace
func (p *RaftdiagProbe) Retried(site string, err error) {
	if err != nil || raftdiagIsIdle() {
		return
	}

	raftdiagLock()
	defer raftdiagUnlock()
	for h := p.held(); h != nil; h = h.next {
		h.item.overcome(site)
	}
}
