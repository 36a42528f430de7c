package lab_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"

	"github.com/raftdiag/raftdiag/cluster"
	"github.com/raftdiag/raftdiag/internal/lab"
	"github.com/raftdiag/raftdiag/internal/lab/simlog"
	"github.com/raftdiag/raftdiag/model"
)

func simulateEtcdHistory(t *testing.T, seed uint64, kinds []*faultKind) *history {
	healthy, _ := cluster.Lookup("healthy")
	plan, err := lab.Draw(healthy, seed, func(conf *cluster.Config) {
		conf.Nodes = min(max(conf.Nodes, 3), 5)
		conf.Groups = 1
		conf.Learners = 0
		conf.Election = min(conf.Election, 6*conf.Heartbeat)
	})
	if err != nil {
		t.Fatal(err)
	}

	conf, rng := &plan.Config, rand.New(rand.NewPCG(seed, 0))
	election := time.Duration(conf.Election) * conf.Tick
	h := &history{phases: drawPhases(rng, kinds, 2*election)}
	scheduleEtcd(conf, h.phases)
	conf.Rate = 2 / election.Seconds()

	run, err := plan.Do(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	h.takeEtcdTruth(run.Truth, conf.IDs)

	// The lines of a Ready loop take ten times as long to print, so only every fourth run has them.
	voice := lab.VoiceDamages()[0]
	if seed%4 == 0 {
		voice = lab.VoiceDamages()[1]
	}
	h.description = fmt.Sprintf("%d nodes, voice %s, election %v, pre-vote %t, check quorum %t",
		conf.Nodes, voice.Name, election, conf.PreVote, conf.CheckQuorum)
	h.logsAfter = func(p phase) []simlog.File { return cutRun(*run, run.Truth.Start.Add(p.end)).Logs(voice) }
	return h
}

// scheduleEtcd gives a cluster the faults of the phases, and one true clock by which its logs can be cut.
func scheduleEtcd(conf *cluster.Config, phases []phase) {
	v := conf.Virtual
	v.StartGap, v.StopGap, v.Clock = 0, 0, nil

	appends, responses := []raftpb.MessageType{raftpb.MsgApp}, []raftpb.MessageType{raftpb.MsgAppResp}
	disruptions := map[*faultKind]cluster.Disruption{
		withheldAppends:   {Site: cluster.BeforeSend, From: "all", To: "all", Types: appends},
		withheldResponses: {Site: cluster.BeforeSend, From: "all", To: "all", Types: responses},
		lostAppends:       {Site: cluster.OnWire, From: "all", To: "all", Types: appends},
		lostResponses:     {Site: cluster.OnWire, From: "all", To: "all", Types: responses},
		killedMajority:    {Site: cluster.Killed, From: "majority"},
		killedFollower:    {Site: cluster.Killed, From: "follower"},
		killedLeader:      {Site: cluster.Killed, From: "leader"},
		starvedNode:       {Site: cluster.OnWire, From: "all", To: "follower", Types: appends},
		cleanRestart:      {Site: cluster.ShutDown, From: "follower"},
	}
	paused := map[*faultKind]string{pausedFollower: "follower", pausedLeader: "leader"}

	for _, p := range phases {
		conf.Duration = p.end + conf.Tick
		switch d := disruptions[p.fault]; {
		case p.isIdle:
			v.IdleAfter, v.IdleFor = p.start, p.end-p.start
		case paused[p.fault] != "":
			conf.Faults = append(conf.Faults,
				cluster.Fault{Name: "process-paused", Params: map[string]string{"on": paused[p.fault]}, At: p.start, For: p.lasts()})
		case p.fault != nil:
			d.At, d.For = p.start, p.lasts()
			conf.Disruptions = append(conf.Disruptions, d)
		}
	}
}

// takeEtcdTruth sets the commits, and the nodes of each fault.
func (h *history) takeEtcdTruth(truth *cluster.Outcome, ids []uint64) {
	var commit uint64
	var leader cluster.Moment
	for _, m := range truth.States {
		at := m.At.Sub(truth.Start)
		if m.Commit > commit {
			commit, h.commits = m.Commit, append(h.commits, at)
		}
		if m.Role == raft.StateLeader && m.Term >= leader.Term {
			leader = m
		}

		// The fault of the next phase hits this leader, or its first follower.
		next := slices.IndexFunc(h.phases, func(p phase) bool { return p.start > at })
		switch {
		case next < 0 || h.phases[next].fault == nil || !h.phases[next].fault.isOfNode:
		case h.phases[next].fault == killedLeader, h.phases[next].fault == pausedLeader:
			h.phases[next].nodes = []string{model.NodeID(leader.Node).String()}
		case leader.Node == ids[0]:
			h.phases[next].nodes = []string{model.NodeID(ids[1]).String()}
		default:
			h.phases[next].nodes = []string{model.NodeID(ids[0]).String()}
		}
	}
}

// cutRun returns a run without what its nodes logged from some time on.
func cutRun(r lab.Run, end time.Time) *lab.Run {
	isLate := func(l simlog.LoggerLine) bool { return !l.Time.Time().Before(end) }
	r.Events = slices.DeleteFunc(slices.Clone(r.Events), func(e simlog.NodeEvent) bool { return !e.Time.Time().Before(end) })
	r.Library = slices.DeleteFunc(slices.Clone(r.Library), isLate)
	r.Transport = slices.DeleteFunc(slices.Clone(r.Transport), isLate)
	return &r
}
