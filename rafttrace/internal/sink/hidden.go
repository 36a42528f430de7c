package sink

import "sync"

// A mutex can be hidden from the race detector. An ordinary lock orders all goroutines that trace,
// so that the detector no longer reports the program's own races between them.
type mutex struct {
	mu       sync.Mutex
	isHidden bool
}

func (m *mutex) Lock() {
	if m.isHidden {
		hide()
		defer reveal()
	}
	m.mu.Lock()
}

func (m *mutex) Unlock() {
	if m.isHidden {
		hide()
		defer reveal()
	}
	m.mu.Unlock()
}

// A Cell is a variable that a hidden mutex guards, so the race detector must not check it.
// What it points to is still checked: keep slices and maps out of it.
type Cell[T any] struct{ value T }

// Get returns the value.
//
//go:norace
func (c *Cell[T]) Get() T { return c.value }

// Set changes the value.
//
//go:norace
func (c *Cell[T]) Set(value T) { c.value = value }
