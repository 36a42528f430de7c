package lab

import (
	"context"
	"math/rand/v2"
	"time"

	"go.etcd.io/raft/v3/raftpb"

	"github.com/raftdiag/raftdiag/cluster"
	"github.com/raftdiag/raftdiag/internal/lab/simlog"
)

// lastingElections is for how many election timeouts the last disruptions of a generated run are in effect.
const lastingElections = 8

// Generate runs a cluster with random faults, which no catalogue lists: one or two that last to the end, and in a third of the
// runs an earlier one that has healed. It returns the run and its logs, in one of the cluster's voices.
func Generate(ctx context.Context, seed uint64) (*Generated, error) {
	healthy, _ := cluster.Lookup("healthy")
	p, err := Draw(healthy, seed, func(conf *cluster.Config) {
		conf.Nodes = min(max(conf.Nodes, 3), 5)
		conf.Groups = 1
		conf.Election = min(conf.Election, 6*conf.Heartbeat) // more heartbeats only make the logs longer
	})
	if err != nil {
		return nil, err
	}

	// The truth ends before a staggered shutdown, and a write can only be stuck while clients write.
	conf := &p.Config
	conf.Virtual.StartGap = 0
	conf.Virtual.StopGap = 0
	conf.Virtual.IdleFor = 0
	conf.Rate = min(conf.Rate, 3/p.election().Seconds())

	rng := source(seed, "disruptions")
	at := times(p.election(), between(rng, 3, 4))
	if rng.IntN(3) == 0 {
		earlier := DrawDisruption(rng, at, conf.Size)
		earlier.For = times(p.election(), between(rng, 0.5, 3))
		conf.Disruptions = append(conf.Disruptions, earlier)
		at += earlier.For + times(p.election(), between(rng, 2, 4))
	}
	for range pick(rng, 1, 1, 2) {
		conf.Disruptions = append(conf.Disruptions, DrawDisruption(rng, at, conf.Size))
	}
	conf.Duration = at + lastingElections*p.election()

	r, err := p.Do(ctx)
	if err != nil {
		return nil, err
	}
	voice := pick(rng, append(VoiceDamages(), Damages()[0])...)
	return &Generated{Run: r, Voice: voice.Name, Files: r.Logs(voice), HidesProgress: voice.Name == cluster.Transport.String()}, nil
}

// A Generated is a run with random faults, and its logs.
type Generated struct {
	*Run
	Voice string // the name of a Damage that loses no message, or a description of other logs
	Files []simlog.File

	HidesProgress bool // no line has a leader's match indexes
}

func (p *Plan) election() time.Duration { return time.Duration(p.Config.Election) * p.Config.Tick }

// DrawDisruption draws a fault that lasts. size is that of one proposal. Most choices concern a majority, so that most runs
// get stuck.
func DrawDisruption(rng *rand.Rand, at time.Duration, size int) cluster.Disruption {
	d := cluster.Disruption{At: at}
	followers := pick(rng, "followers", "followers", "followers", "majority", "follower", "others")
	if rng.IntN(6) == 0 {
		d.Site = pick(rng, cluster.Killed, cluster.ShutDown)
		d.From = pick(rng, followers, followers, followers, "leader")
		return d
	}

	type types = []raftpb.MessageType
	d.Site = pick(rng, cluster.BeforeSend, cluster.OnWire, cluster.BeforeStep)
	if rng.IntN(5) < 2 {
		d.From, d.To = followers, "leader"
		d.Types = pick(rng, types{raftpb.MsgAppResp}, types{raftpb.MsgAppResp}, types{raftpb.MsgAppResp},
			types{raftpb.MsgAppResp, raftpb.MsgHeartbeatResp}, types{raftpb.MsgHeartbeatResp}, nil)
	} else {
		d.From, d.To = "leader", followers
		d.Types = pick(rng, types{raftpb.MsgApp}, types{raftpb.MsgApp}, types{raftpb.MsgApp},
			types{raftpb.MsgApp, raftpb.MsgHeartbeat}, types{raftpb.MsgHeartbeat}, nil)

		switch rng.IntN(8) {
		case 0, 1:
			d.OnlyFull = true
		case 2, 3:
			d.MinBytes = pick(rng, size/2, size/2, 2*size)
		case 4:
			d.OnlyEmpty = true
		}
	}

	// A bug in the program affects every link, and so each later leader too.
	if rng.IntN(4) == 0 {
		d.From, d.To = "all", "all"
	}
	return d
}
