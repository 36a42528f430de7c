package calltrace

// Recent is a map that keeps at least its Size newest keys, and at most twice as many.
type Recent[K comparable, V any] struct {
	Size       int
	newer, old map[K]V
}

// Get returns the value of a key, or the zero value.
func (r *Recent[K, V]) Get(key K) V {
	if v, ok := r.newer[key]; ok {
		return v
	}
	return r.old[key]
}

// Put sets the value of a key, and returns what it evicts.
func (r *Recent[K, V]) Put(key K, v V) (evicted map[K]V) {
	if r.newer == nil || len(r.newer) >= r.Size {
		evicted = r.old
		r.old = r.newer
		r.newer = make(map[K]V, len(r.old)) // it is likely to fill up again
	}

	r.newer[key] = v
	return evicted
}
