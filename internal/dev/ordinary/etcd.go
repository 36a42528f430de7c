package ordinary

import (
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"time"

	"go.etcd.io/raft/v3"

	"github.com/raftdiag/raftdiag/cluster"
	"github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/internal/dev/paperraft"
	"github.com/raftdiag/raftdiag/internal/dev/simapp"
	"github.com/raftdiag/raftdiag/internal/lab"
	"github.com/raftdiag/raftdiag/internal/lab/simlog"
)

func simulateEtcd(ctx context.Context, c, main *Conditions) (*outcome, error) {
	// The lab draws the program: its IDs, clocks, transport and errors, pre-votes, quorum checks and asynchronous writes.
	healthy, _ := cluster.Lookup("healthy")
	plan, err := lab.Draw(healthy, main.Seed, func(conf *cluster.Config) { conf.Nodes, conf.Groups = main.nodes(), 1 })
	if err != nil {
		return nil, err
	}

	conf := &plan.Config
	c.configureEtcd(conf)
	if main.EarlierRuns > 0 {
		conf.Virtual.Clock = nil // runs that share their files are on one machine
	}

	run, err := plan.Do(ctx)
	if err != nil {
		return nil, err
	}

	o := c.summarizeEtcd(run)
	o.logs = simapp.FromEtcd(run, 0)
	o.program = fmt.Sprintf("pre-vote %t, check quorum %t, asynchronous writes %t, streams %t, faults %v",
		conf.PreVote, conf.CheckQuorum, conf.AsyncWrites, conf.Virtual.Streams, conf.Disruptions)
	return o, nil
}

// configureEtcd replaces what the lab has drawn of the members, the timers, the load and the routine events.
func (c *Conditions) configureEtcd(conf *cluster.Config) {
	conf.Nodes, conf.IDs, conf.Learners = c.nodes(), conf.IDs[:c.nodes()], c.Learners+count(c.Joins)
	conf.Tick, conf.Heartbeat, conf.Election = c.Heartbeat, 1, c.Beats
	conf.Timeout, conf.Duration = c.longestElection(), c.Duration

	v := conf.Virtual
	v.Seed = c.Seed
	v.StartGap, v.StopGap, v.IdleFor = 0, 0, 0
	v.Stray = min(v.Stray, c.Speeds[0].jitter())

	changes := listChanges(c, cluster.Join, cluster.Promote, cluster.Leave)
	v.Schedule = cluster.Schedule{Writes: c.Writes, Changes: changes, ChangesAt: c.ChangesAt}
	for _, s := range c.Speeds {
		v.Schedule.Speeds = append(v.Schedule.Speeds, cluster.Speed{From: s.From, Latency: s.Latency, Jitter: s.jitter(), Disk: s.Disk})
	}

	for _, e := range c.Events {
		conf.Disruptions = append(conf.Disruptions, e.disruption(c.listLearners(conf.IDs)))
	}
	if c.HasFault() {
		conf.Disruptions = append(conf.Disruptions, c.drawDisruption(stream(c.Seed, faultStream), conf.Size))
	}
}

// listLearners returns those of ids that are learners after the changes, as a set of nodes of a disruption.
func (c *Conditions) listLearners(ids []uint64) string {
	var names []string
	for _, id := range ids[c.Voters : c.Voters+c.finalLearners()] {
		names = append(names, strconv.FormatUint(id, 10))
	}
	return strings.Join(names, "+")
}

func (e Event) disruption(learners string) cluster.Disruption {
	d := cluster.Disruption{Site: cluster.Killed, At: e.At, For: e.For}
	switch {
	case e.Kind.isPause():
		d.Site = cluster.Paused
	case e.IsClean:
		d.Site = cluster.ShutDown
	}

	d.From = map[EventKind]string{
		LeaderStops: "leader", FollowerStops: "follower", LearnersStop: learners,
		LeaderPauses: "leader", FollowerPauses: "follower", FollowersPause: "followers",
	}[e.Kind]
	return d
}

// drawDisruption draws one of the lab's faults, or followers that never resume. size is that of one proposal.
func (c *Conditions) drawDisruption(rng *rand.Rand, size int) cluster.Disruption {
	if oneIn(rng, 16) {
		return cluster.Disruption{Site: cluster.Paused, From: "followers", At: c.FaultAt}
	}
	return lab.DrawDisruption(rng, c.FaultAt, size)
}

// summarizeEtcd returns the outcome of a run, without its logs.
func (c *Conditions) summarizeEtcd(run *lab.Run) *outcome {
	truth, v := run.Truth, run.Config.Virtual

	// A new leader needs one round trip to find where the logs match, and one for its entry.
	why := lab.Explain(truth, 2*c.slowestRoundTrip())
	o := &outcome{end: truth.End.Sub(truth.Start), points: why.Points, touched: why.Touched}
	o.lastCommit = why.LastCommit.At.Sub(truth.Start)
	o.wait = truth.End.Sub(findOldestDemand(truth, why.LastCommit))

	o.clock = func(node simlog.NodeID, at time.Duration) time.Time {
		if v.Clock == nil {
			return truth.Start.Add(at)
		}
		return v.Clock(uint64(node), truth.Start.Add(at))
	}

	// Each node that runs logs its shutdown at the end. Without any, the logs may have ended before the demand.
	if !slices.ContainsFunc(truth.Nodes, cluster.NodeState.Runs) {
		o.silence = o.wait
	}

	isIgnoredResponse := func(m cluster.Message) bool { return m.IsUnstepped && raft.IsResponseMsg(m.Type) }
	isUncounted := slices.Contains(o.points, paperraft.H4) && slices.ContainsFunc(truth.Messages, isIgnoredResponse)
	o.isMatchHidden = isUncounted && c.Hidden == stage.Progress

	findEtcdLeader(truth, o)
	return o
}

// findOldestDemand returns since when an entry or a write has waited that the last commit does not cover, or else the end.
func findOldestDemand(truth *cluster.Outcome, last cluster.Moment) time.Time {
	since := truth.End
	if i := slices.IndexFunc(truth.Proposals, func(p cluster.Proposal) bool { return p.At.After(last.At) }); i >= 0 {
		since = truth.Proposals[i].At
	}

	for _, m := range truth.States {
		isUncovered := m.Role == raft.StateLeader && m.Term >= last.Term && m.Last > last.Commit
		if isUncovered && m.At.Before(since) {
			since = m.At
		}
	}

	if since.Before(last.At) {
		return last.At
	}
	return since
}

// findEtcdLeader sets what an outcome says about leaders.
func findEtcdLeader(truth *cluster.Outcome, o *outcome) {
	var elected cluster.Moment
	var elections int
	for _, m := range truth.States {
		if m.Role == raft.StateLeader && m.Term > elected.Term {
			elected = m
			elections++
		}
	}
	o.isSmooth = elections == 1 && truth.Count(cluster.Dropped, truth.Start) == 0

	for _, n := range truth.Nodes {
		if n.Node != elected.Node || !n.Runs() || n.Replicas[0].Role != raft.StateLeader {
			continue
		}
		o.hasLeader = true
		o.led = truth.End.Sub(elected.At)
		o.isLeaderIdle = n.Replicas[0].Commit == n.Replicas[0].Last
	}
}
