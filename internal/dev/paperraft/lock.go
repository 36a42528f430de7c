package paperraft

// A lock is a node's mutex. Handlers take no time, so only a bug ever makes other work wait for it.
type lock struct {
	isHeld  bool
	call    *Message // whose end releases it, if any
	waiting []func()
}

// locked does a piece of work now, or when the lock is free.
func (n *node) locked(work func()) {
	if n.lock.isHeld {
		n.lock.waiting = append(n.lock.waiting, work)
		return
	}
	n.do(work)
}

// holdLockDuring keeps the lock until a call has ended, or for ever if call is nil.
func (n *node) holdLockDuring(call *Message) {
	if !n.lock.isHeld {
		n.lock.isHeld, n.lock.call = true, call
	}
}

// releaseLockAfter frees the lock if it was held during a call that has now ended.
func (n *node) releaseLockAfter(call *Message) {
	if n.lock.call != call {
		return
	}

	waiting := n.lock.waiting
	n.lock = lock{}
	for _, work := range waiting {
		n.locked(work)
	}
}
