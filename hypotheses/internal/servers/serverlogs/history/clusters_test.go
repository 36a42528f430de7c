package history

import (
	"testing"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// The databases of OVN are clusters of their own; regions of one store are not.
func TestClusters(t *testing.T) {
	newLog := func(source, group string) *timeline.Speaker {
		return &timeline.Speaker{Source: source, Seen: []timeline.Sighting{{Event: model.Event{Group: group}}}}
	}
	ovn := []*timeline.Speaker{newLog("a", "OVN_Northbound"), newLog("b", "OVN_Southbound"), newLog("c", "OVN_Northbound")}
	if got := SplitClusters(ovn, check.Options{}); len(got) != 2 || len(got[0].Logs) != 2 {
		t.Errorf("%d clusters of OVN", len(got))
	}
	if got := SplitClusters([]*timeline.Speaker{newLog("a", "12"), newLog("b", "13"), newLog("c", "")}, check.Options{}); len(got) != 1 {
		t.Errorf("%d clusters of groups that share their nodes", len(got))
	}
}

// A log without Raft activity joins the cluster whose nodes it mentions, or else the one in its directory.
func TestQuietLogJoinsItsCluster(t *testing.T) {
	newLog := func(source string, sign model.Sign, self, peer string) *timeline.Speaker {
		symptom := &model.Symptom{Sign: sign, Self: []string{self}, Peer: []string{peer}}
		return &timeline.Speaker{Source: source, Seen: []timeline.Sighting{{Event: model.Event{Symptom: symptom}}}}
	}

	for _, c := range []struct{ source, peer, want string }{
		{"red/quiet.log", "10.0.9.9:2380", "red/a.log"},
		{"blue/quiet.log", "10.0.9.9:2380", "blue/b.log"},
		{"red/quiet.log", "10.0.2.1:2380", "blue/b.log"},
	} {
		clusters := []*Cluster{
			{Logs: []*timeline.Speaker{newLog("red/a.log", model.LeaderKnown, "10.0.1.1:2380", "10.0.1.2:2380")}},
			{Logs: []*timeline.Speaker{newLog("blue/b.log", model.LeaderKnown, "10.0.2.1:2380", "10.0.2.2:2380")}},
		}
		quiet := newLog(c.source, model.OtherLine, "10.0.9.1:2380", c.peer)

		for _, cluster := range attachLog(clusters, quiet, origin{}) {
			if hasJoined := len(cluster.Logs) == 2; hasJoined != (cluster.Logs[0].Source == c.want) {
				t.Errorf("%s mentions %s: it does not join %s alone", c.source, c.peer, c.want)
			}
		}
	}
}
