package timeline

import (
	"fmt"
	"reflect"
	"slices"
	"testing"

	"github.com/raftdiag/raftdiag/model"
)

func TestCertainPairs(t *testing.T) {
	lane := buildCase(t, "1 1 > 4+1; 1 1.1 > 5+1; 1 1.2 < index=6 reject=false").Lane(1)

	var got []string
	for pair := range lane.Pairs(lane.Bounds()) {
		if pair.IsCertain {
			got = append(got, fmt.Sprint(lane.Event(pair.Request).Index, lane.Event(pair.Response).Index))
		}
	}
	if want := []string{"5 6"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

// A line of the transport belongs to the last message for its peer.
func TestExchangeOfTransportLine(t *testing.T) {
	for _, line := range []string{"handed_over 1->2 MsgApp", "send_failed 1->2 MsgApp text=refused"} {
		life := buildCase(t, "1 1 > 4+1; 1 1.001 sent 1->3 MsgApp term=1 index=2 entries=1; 1 1.002 "+line)
		at := func(line int64) Proof { return life.FindLine(model.Position{Source: "n1.log", Line: line}) }

		got, want := life.ExchangeOf(at(6)), life.ExchangeOf(at(4))
		if want == nil || !reflect.DeepEqual(got, want) {
			t.Errorf("%s: got %+v, want %+v", line, got, want)
		}
	}
}
