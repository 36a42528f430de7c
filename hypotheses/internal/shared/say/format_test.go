package say

import (
	"testing"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

func TestFormat(t *testing.T) {
	missing := Index(timeline.Proof{}, 7)
	for _, test := range []struct {
		template Phrase
		values   []Value
		want     string
	}{
		{"{} sent {}", []Value{Node(model.NodeNames{}, 2), CountOf(3, "request")}, "node 2 sent 3 requests"},
		{"{} lost[[ entry {} of {}]] {}", []Value{Node(model.NodeNames{}, 2), missing, Node(model.NodeNames{}, 1), Times(2)},
			"node 2 lost twice"},
		{"[[{}: ]]{}[[, {}]]", []Value{Node(model.NodeNames{}, 2), Total(1204), Part("")}, "node 2: 1,204"},
		{"{} lost entry {}", []Value{Node(model.NodeNames{}, 2), missing}, ""},
		{"{} and {}", []Value{Node(model.NodeNames{}, 2)}, ""},
		{"{}: {}", []Value{Part("got {} and [[1]]"), Count(1)}, "got {} and [[1]]: 1"},
	} {
		if got := Format(test.template, test.values...); got != test.want {
			t.Errorf("%s: got %q, want %q", test.template, got, test.want)
		}
	}
}
