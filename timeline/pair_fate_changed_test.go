package timeline

import (
	"fmt"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/model"
)

// changedResponses returns a log in which node 2 acknowledges entries 2 and 3, then entry 4 n times, and then entry 5 in a later
// term. Of the n responses, node 1 receives only the first few, whose index has changed.
func changedResponses(n, few, index int) string {
	var sends, receives strings.Builder
	for i := range n {
		fmt.Fprintf(&sends, "2 %d sent 2->1 MsgAppResp term=1 index=4\n", 2+i)
		if i < few {
			fmt.Fprintf(&receives, "1 %d.1 received 2->1 MsgAppResp term=1 index=%d\n", 2+i, index)
		}
	}
	return "2 0.5 sent 2->1 MsgAppResp term=1 index=2\n2 1 sent 2->1 MsgAppResp term=1 index=3\n" +
		sends.String() + "2 30 sent 2->1 MsgAppResp term=2 index=5\n" +
		"1 0.6 received 2->1 MsgAppResp term=1 index=2\n1 1.1 received 2->1 MsgAppResp term=1 index=3\n" +
		receives.String() + "1 30.1 received 2->1 MsgAppResp term=2 index=5\n"
}

func TestChangedMessagesAreNotLost(t *testing.T) {
	for name, c := range map[string]struct {
		log                      string
		delivered, lost, unknown int
		listedSends              int
	}{
		"they equal an earlier message": {changedResponses(6, 6, 3), 3, 0, 6, 9},
		"they equal no message":         {changedResponses(6, 6, 1), 3, 0, 6, 9},
		"two are lost and two repeated": {changedResponses(2, 2, 3), 3, 2, 0, 7},
		"most have no replacement":      {changedResponses(8, 3, 3), 3, 8, 0, 14},
		"most replace nothing": {strings.Replace(changedResponses(3, 3, 3), "1 30.1 ",
			strings.Repeat("1 20 received 2->1 MsgAppResp term=1 index=3\n", 4)+"1 30.1 ", 1), 3, 3, 0, 13},
	} {
		tl := build(readEvents(t, c.log))
		if l := tl.Links(Filter{})[0]; l.Delivered != c.delivered || l.Lost != c.lost || l.Unknown != c.unknown {
			t.Errorf("%s: the link has %d delivered, %d lost and %d unknown", name, l.Delivered, l.Lost, l.Unknown)
		}

		var row model.PairRow
		link := tl.pairLink(2, 1)
		link.countFates(link.pairings[0], &row)
		if int(row.Delivered) != c.delivered || int(row.Lost) != c.lost {
			t.Errorf("%s: the summary has %d delivered and %d lost", name, row.Delivered, row.Lost)
		}

		sends := 0
		for _, m := range tl.sequenceMessages(Filter{}).messages {
			if m.sent >= 0 {
				sends++
			}
		}
		if sends != c.listedSends {
			t.Errorf("%s: %d messages have a send, want %d", name, sends, c.listedSends)
		}
	}
}
