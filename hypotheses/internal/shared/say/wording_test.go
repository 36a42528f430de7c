package say

import (
	"testing"

	"github.com/raftdiag/raftdiag/internal/trace/calltrace"
	"github.com/raftdiag/raftdiag/model"
)

func TestWording(t *testing.T) {
	c := &calltrace.Call{}
	values := Values{"index": Recorded(c, 7), "lost": Recorded(nil, 7), "error": RecordedError(c, "No space\n  left.")}

	for template, want := range map[string][2]string{
		"{Node} called {advance()} for entry {index}": {"Node 2 called advance() for entry 7.", "node 2 called advance() for entry 7"},
		"A write failed[[ at {lost}]]: {error}.":      {"A write failed: No space left.", "a write failed: No space left"},
		"Raft has stopped on {node}":                  {"Raft has stopped on node 2.", "Raft has stopped on node 2"},
		"RaftCore waits":                              {"RaftCore waits.", "RaftCore waits"},
		"{Node} lost entry {lost}":                    {"Node 2 broke a rule.", "node 2 broke a rule"},
	} {
		w := Wording{Template: template, Fallback: "{Node} broke a rule", Library: model.RaftRs, Nodes: []string{"2"}, Values: values}
		if got := [2]string{w.Sentence(), w.Clause()}; got != want {
			t.Errorf("%s: got %q, want %q", template, got, want)
		}
	}
}

func TestCallsOfValues(t *testing.T) {
	first, second := &calltrace.Call{}, &calltrace.Call{}
	values := Values{"change": Clause("{} became {}", Recorded(first, 1), Recorded(second, 2)), "unused": Recorded(&calltrace.Call{}, 3)}
	if got := values.Calls("{Node} saw that {change}"); len(got) != 2 || got[0] != first || got[1] != second {
		t.Errorf("got %v", got)
	}
}
