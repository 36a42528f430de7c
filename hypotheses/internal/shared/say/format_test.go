package say

import (
	"testing"

	"github.com/raftdiag/raftdiag/timeline"
)

func TestFormat(t *testing.T) {
	missing := Index(timeline.Proof{}, 7)
	for _, test := range []struct {
		template Phrase
		values   []Value
		want     string
	}{
		{"{} sent {}", []Value{Node(2), CountOf(3, "request")}, "node 2 sent 3 requests"},
		{"{} lost[[ entry {} of {}]] {}", []Value{Node(2), missing, Node(1), Times(2)}, "node 2 lost twice"},
		{"[[{}: ]]{}[[, {}]]", []Value{Node(2), Total(1204), Part("")}, "node 2: 1,204"},
		{"{} lost entry {}", []Value{Node(2), missing}, ""},
		{"{} and {}", []Value{Node(2)}, ""},
		{"{}: {}", []Value{Part("got {} and [[1]]"), Count(1)}, "got {} and [[1]]: 1"},
	} {
		if got := Format(test.template, test.values...); got != test.want {
			t.Errorf("%s: got %q, want %q", test.template, got, test.want)
		}
	}
}
