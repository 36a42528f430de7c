package hypotheses

import (
	"fmt"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/model"
)

func TestChronology(t *testing.T) {
	c := newLogBuilder()
	c.self("a.log", 0, "8e9e05c52164694d", "etcd-0")
	c.self("b.log", 0, "91bc3c398fb3c146", "etcd-1")
	c.put("b.log", 1, inTerm(2, model.Leader, &model.Symptom{Sign: model.RoleTaken}))
	for at := 3.0; at < 60; at += 7 {
		c.put("a.log", at, model.Event{Symptom: &model.Symptom{Sign: model.LinkDown, Trouble: model.Refused, Peer: []string{"91bc3c398fb3c146"}}})
	}
	c.put("a.log", 61, inTerm(2, 0, &model.Symptom{Sign: model.CampaignBegun}))
	c.put("a.log", 62, model.Event{Symptom: &model.Symptom{Sign: model.LinkDown, Trouble: model.Refused, Peer: []string{"91bc3c398fb3c146"}}})
	c.put("b.log", 2, model.Event{Group: "other", Symptom: &model.Symptom{Sign: model.QuorumLost}})
	processes := c.processes() // a store is finished once
	render := func(groups ...string) string {
		var out strings.Builder
		for _, s := range Chronology(processes, groups) {
			fmt.Fprintf(&out, "%v %s %s (%s) %d\n", (s.Event.Time - logStart).Time().Format("05"), s.Node, s.Says, s.Mood, s.Times)
		}
		return out.String()
	}
	want := `01 etcd-1 is the leader in term 2 (ruling) 1
02 etcd-1 has lost its quorum (ailing) 1
03 etcd-0 has no connection with etcd-1: connection refused (ailing) 9
01 etcd-0 campaigns in term 2 (ruling) 1
02 etcd-0 has no connection with etcd-1: connection refused (ailing) 1
`
	if got := render(); got != want {
		t.Errorf("got\n%swant\n%s", got, want)
	}
	if got := render("db"); strings.Contains(got, "quorum") || !strings.Contains(got, "is the leader") {
		t.Errorf("of another group:\n%s", got)
	}
}
