package rule

import (
	"slices"
	"testing"

	"github.com/raftdiag/raftdiag/model"
)

func TestFill(t *testing.T) {
	rust, etcd := Facts{Library: model.RaftRs}, Facts{Library: model.EtcdRaft}
	for _, c := range []struct {
		template string
		facts    Facts
		want     string
	}{
		{"{Node} lost {its|their} entry {index}", Facts{Nodes: []string{"2"}, Values: Values{"index": 7}}, "Node 2 lost its entry 7"},
		{"{Node} lost {its|their} log", Facts{Nodes: []string{"2", "3"}}, "Nodes 2 and 3 lost their log"},
		{"{advance}, {advance()}", rust, "advance, advance()"},
		{"{advance}, {advance()}", etcd, "Advance, Advance()"},
		{"{Ready.entries()}", rust, "Ready::entries()"},
		{"{Ready.entries()}", etcd, "Ready.Entries"},
		{"{snapshots}", Facts{Library: model.HashicorpRaft}, "the SnapshotStore"},
		{"{become_leader()} and {index}", etcd, "{become_leader()} and {index}"},

		// The text of a program's error must stay as it is.
		{"{error}", Facts{Library: model.EtcdRaft, Values: Values{"error": "bad {tick} in {a|b}"}}, "bad {tick} in {a|b}"},
		{"{call}", Facts{Library: model.EtcdRaft, Values: Values{"call": Template("{tick()}")}}, "Tick()"},
	} {
		if got := c.facts.Fill(c.template); got != c.want {
			t.Errorf("%s with %+v: got %q, want %q", c.template, c.facts, got, c.want)
		}
	}
}

func TestDescribe(t *testing.T) {
	r := Rule{Says: "{Node} panicked: {error}"}
	got := r.Describe(Facts{Nodes: []string{"1"}, Values: Values{"error": "out of range\n  at index 4."}})
	if want := "Node 1 panicked: out of range at index 4."; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestNextStep(t *testing.T) {
	ofLibrary := Rule{Step: "Call {tick()}", Docs: "{doc.tick}", ByLibrary: map[model.System]Advice{model.EtcdRaft: {"Tick", "Node"}}}
	for _, c := range []struct {
		rule    Rule
		library model.System
		want    string
	}{
		{Rule{Step: "Unlock"}, model.UnknownSystem, "Unlock."},
		{Rule{Step: "Vote once", Paper: "figure 2"}, model.UnknownSystem, "Vote once (Raft figure 2)."},
		{ofLibrary, model.RaftRs, "Call tick() (" + string(model.RaftRs) + " docs: Ticking the Raft node)."},
		{ofLibrary, model.EtcdRaft, "Tick (" + string(model.EtcdRaft) + " docs: Node)."},
	} {
		if got := c.rule.NextStep(c.library); got != c.want {
			t.Errorf("got %q, want %q", got, c.want)
		}
	}
}

func TestValueNames(t *testing.T) {
	got := ValueNames("{Node} {has|have} not passed Ready {number} to {advance()} or {become_leader} for {took}")
	if want := []string{"number", "took"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
