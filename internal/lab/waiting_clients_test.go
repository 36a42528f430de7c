package lab_test

import (
	"strings"
	"testing"
)

// Node 3 falls silent, and the leader commits writes without answering them.
func TestClientWaitsForSilentPeer(t *testing.T) {
	for name, c := range map[string]struct {
		silentFrom, unappliedFrom int // of 40 writes, of which the first 6 succeed
		isBlamed                  bool
	}{
		"at the same write":         {6, 40, true},
		"apply had stopped before":  {6, 3, true},
		"apply stops there too":     {6, 6, false},
		"writes succeeded without":  {3, 40, false},
		"writes had stopped before": {9, 40, false},
	} {
		s := newScript()
		for i := range 40 {
			if i == c.silentFrom {
				s.followers = []int{2}
			}
			if i == c.unappliedFrom {
				s.omitted = append(s.omitted, "applied")
			}
			if i == 6 {
				s.omitted = append(s.omitted, "proposal done")
			}
			s.serve(1)
		}

		// Only their time ties the clients to that peer, and an inferred cause is not on the first screen.
		screen := render(t, analyze(t, "client-waits", s.files()), "full")
		if strings.Contains(screen, "acknowledged none after node 3 stopped") != c.isBlamed {
			t.Errorf("%s: %s", name, screen)
		}
	}
}
