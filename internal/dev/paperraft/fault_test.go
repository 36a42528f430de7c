package paperraft

import (
	"slices"
	"testing"
	"time"
)

// Held messages all arrive after the heal, and in order only if the program's transport keeps it.
func TestHeldMessages(t *testing.T) {
	const cut, heal = 2 * time.Second, 4 * time.Second
	for _, keepsOrder := range []bool{false, true} {
		run := Simulate(Config{Nodes: 3, Heartbeat: 50 * time.Millisecond, Election: 300 * time.Millisecond, Latency: time.Millisecond,
			Dialect: Dialect{KeepsOrder: keepsOrder}, Duration: heal + time.Second,
			Faults: []Fault{{Effect: HoldOnWire, At: cut, For: heal - cut}}})
		isHeld := func(m *Message) bool { return m.From == 1 && m.To == 2 && cut < m.Made && m.Made < heal }

		var sent, received []*Message
		for _, r := range run.Records {
			switch {
			case r.Kind == Sent && isHeld(r.Message):
				sent = append(sent, r.Message)
			case r.Kind == Received && isHeld(r.Message) && r.At > heal:
				received = append(received, r.Message)
			}
		}

		if isInOrder := slices.Equal(sent, received); len(received) != len(sent) || isInOrder != keepsOrder {
			t.Errorf("KeepsOrder %t: %d of %d arrive after the heal, in order: %t", keepsOrder, len(received), len(sent), isInOrder)
		}
	}
}
