package timeline

import (
	"slices"
	"testing"
)

// In each case the second append has no receipt, and the third has one.
func TestLossNeedsProof(t *testing.T) {
	const (
		sends = "1 1 sent 1->2 MsgApp term=1 index=1 entries=1; 1 1.1 sent 1->2 MsgApp term=1 index=2 entries=1;" +
			"1 1.2 sent 1->2 MsgApp term=1 index=3 entries=1; 2 1.001 received 1->2 MsgApp term=1 index=1 entries=1;"
		third = "2 1.201 received 1->2 MsgApp term=1 index=3 entries=1"
	)

	for between, want := range map[string]messageFate{
		"":                    {fate: lost, reason: laterOnesShow},
		"2 1.15 boot term=1;": {fate: undetermined, reason: receiverInterrupted},
		"2 1.101 garbled;":    {fate: undetermined, reason: receiverLacksLines},
	} {
		link := buildScript(t, sends+between+third).pairLink(1, 2)
		if got, _ := link.decideFates(link.pairings[0]); got[1] != want {
			t.Errorf("%q: got %+v, want %+v", between, got[1], want)
		}
	}
}

func TestCountTouching(t *testing.T) {
	gaps := []gap{{-1, 3}, {2, 9}, {2, 4}, {7, 8}, {8, 20}}
	ends := sortEnds(gaps)
	for lo := range 22 {
		for hi := lo; hi < 22; hi++ {
			apart := func(g gap) bool { return int(g.before) < lo || int(g.after) > hi }
			if got, want := ends.countTouching(lo, hi), len(slices.DeleteFunc(slices.Clone(gaps), apart)); got != want {
				t.Errorf("from %d to %d: got %d, want %d", lo, hi, got, want)
			}
		}
	}
}
