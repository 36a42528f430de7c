package ordinary

import (
	"fmt"
	"math/rand/v2"
	"time"

	"github.com/raftdiag/raftdiag/internal/dev/paperraft"
	"github.com/raftdiag/raftdiag/internal/dev/simapp"
)

// healingScenarios leave all members running, so that the right answer on a correct program is OK or RECOVERED.
var healingScenarios = []paperraft.Scenario{
	paperraft.LeaderChallenged, paperraft.LeaderIsolated, paperraft.RivalsCampaign, paperraft.VotersRestart, paperraft.AllRestart,
	paperraft.FollowerMissesElection, paperraft.FollowerMissesCompaction, paperraft.StaleFollowerReturns,
}

// inventingPlacements derive lines from others as a correct program would, and so would misstate what a broken one did.
const inventingPlacements = simapp.DoneBeforeCommit | simapp.AppliedAtHandOver | simapp.StartAfterReplay

// A Stress is a run of the paper's Raft under concurrent writes. A leader and a follower are killed and restarted, nodes are
// paused, a scenario is played, and then nothing disturbs the cluster.
type Stress struct {
	Config paperraft.Config

	conditions *Conditions
	placed     simapp.Placements
}

// DrawStress returns the cluster, the program and the schedule of a seed.
func DrawStress(seed uint64) *Stress {
	rng := stream(seed, stressStream)
	c := &Conditions{Seed: seed, Voters: pick(rng, 3, 3, 3, 5)}
	c.drawSpeeds(rng)
	c.Speeds = c.Speeds[:1]
	c.drawTimeouts(rng)

	longest := c.longestElection()
	c.Events = []Event{{Kind: LeaderStops}, {Kind: FollowerStops}, {Kind: pick(rng, LeaderPauses, FollowerPauses, FollowersPause)}}
	at := (warmUpElections + 1) * longest
	for _, i := range rng.Perm(len(c.Events)) {
		e := &c.Events[i]
		e.At, e.For = at, scale(rng, longest, 0.2, 1.5)
		at += e.For + settleElections*longest
	}

	scenario := pick(rng, healingScenarios...)
	c.Duration = at + scenario.Length(longest) + harmElections*longest
	c.drawBursts(rng)

	s := &Stress{Config: c.paperConfig(c), conditions: c}
	s.Config.HasService = true
	s.Config.Scenario, s.Config.ScenarioAt = scenario, at
	s.Config.WriteEvery = c.election() // these go on if the run is extended
	if oneIn(rng, 2) {
		s.placed = simapp.DrawPlacements(seed) &^ inventingPlacements
	}
	return s
}

// DrawServer is DrawStress for a program with some of the habits of real servers.
func DrawServer(seed uint64) *Stress {
	s, rng := DrawStress(seed), stream(seed, serverStream)
	c := &s.Config

	// In one heartbeat interval, a leader must get through the replies to a burst of writes.
	const repliesOfPeer = 8
	c.Server = paperraft.Server{
		LockWait:      pick(rng, 0, c.Heartbeat/20, c.Heartbeat/2),
		HandlerTime:   pick(rng, 0, c.Heartbeat/time.Duration(repliesOfPeer*c.Nodes)),
		FailsOneIn:    pick(rng, 0, 0, 20),
		ForwardsOneIn: pick(rng, 0, 1, 3),
		SnapshotEvery: pick[paperraft.Index](rng, 0, 3, 10),
	}
	if c.Dialect.RPC {
		c.Dialect.CallTimeout += 2 * c.Server.LockWait
	}
	return s
}

// DrawLateBug returns a run without other failures than the scenario of a bug, which sets in after the first writes have succeeded.
// It ends at a random time after a stall could show.
func DrawLateBug(bug paperraft.Bug, seed uint64) *Stress {
	s := DrawStress(seed)
	c, longest := &s.Config, s.Config.LongestElection()
	c.Faults = nil
	c.Bug, c.BugFrom = bug.Rule, warmUpElections*longest
	c.Scenario, c.ScenarioAt = bug.Scenario, c.BugFrom+longest

	aftermath := scale(stream(seed, faultStream), longest, lastingElections, harmElections)
	c.Duration = c.ScenarioAt + bug.Scenario.Length(longest) + aftermath
	bug.Adapt(c)
	return s
}

// DrawBacklogs returns a correct program whose nodes are cut off or paused in turn, and then get all that was sent to them meanwhile.
// No node restarts.
func DrawBacklogs(seed uint64) *Stress {
	s, rng := DrawStress(seed), stream(seed, backlogStream)
	c, longest := &s.Config, s.Config.LongestElection()
	c.Faults, c.Scenario = nil, paperraft.Steady
	c.Dialect.KeepsOrder = oneIn(rng, 4)

	// This placement prints each heartbeat as accepted, which would be a breach for those of a deposed leader.
	s.placed &^= simapp.ZeroHeartbeats

	// It is mostly the leader, so that most nodes come to have a backlog with an election in it.
	at := (warmUpElections + 1) * longest
	for range c.Nodes + rng.IntN(3) {
		node := pick(rng, paperraft.TheLeader, paperraft.TheLeader, paperraft.TheLeader, paperraft.OneFollower)
		lasts := scale(rng, longest, 1.5, 3)
		c.Faults = append(c.Faults,
			paperraft.Fault{Effect: paperraft.HoldOnWire, At: at, For: lasts, To: node},
			paperraft.Fault{Effect: pick(rng, paperraft.HoldOnWire, paperraft.HoldOnWire, paperraft.Suspend), At: at, For: lasts, On: node})
		at += lasts + settleElections*longest
	}
	c.Duration = at + lastingElections*longest
	return s
}

// drawBursts adds groups of writes that are in flight together.
func (c *Conditions) drawBursts(rng *rand.Rand) {
	longest := c.longestElection()
	for at := firstWriteElections * longest; at < c.Duration; at += scale(rng, longest, 1, 3) {
		for i := range time.Duration(pick(rng, 2, 3, 5)) {
			c.Writes = append(c.Writes, at+i*c.Speeds[0].Latency/4)
		}
	}
}

// Mutate turns on a mutant, on all nodes or on one: from the start, after the first writes, or after the scenario.
func (s *Stress) Mutate(number int) {
	rng, longest := stream(s.Config.Seed, faultStream), s.Config.LongestElection()
	s.Config.Mutation = paperraft.Mutation{
		Number: number,
		Node:   pick(rng, 0, 0, paperraft.NodeID(1+rng.IntN(s.Config.Nodes))),
		From:   pick(rng, 0, 0, warmUpElections*longest, s.Config.Duration-(harmElections-settleElections)*longest),
	}
}

// A StressTruth is what happened in a [Stress], by the simulator's clients and nodes. Indexes count from 1, and times from the start.
type StressTruth struct {
	Story          string // the conditions and the program
	PrintsFromZero bool   // the logs' indexes are lower by one

	// IsVisible is set if the statements show that writes fail at the end, or that a member is stalled or has crashed.
	IsVisible bool
	// ShareFails is set if writes succeed, but a third of them fails in both halves of the time that a stall takes.
	ShareFails bool

	Harm    *paperraft.Harm
	Outcome *paperraft.Outcome
}

// Run returns the truth and the statements. The truth is nil if a mutant ran without end.
func (s *Stress) Run() (*StressTruth, simapp.Logs) {
	run, logs := simapp.SimulatePaper(s.Config, s.placed)
	if run.IsRunaway {
		return nil, nil
	}
	return s.findTruth(run, logs), logs
}

func (s *Stress) findTruth(run *paperraft.Run, logs simapp.Logs) *StressTruth {
	h, o := run.Harm(), run.Outcome()
	t := &StressTruth{Harm: h, Outcome: o, PrintsFromZero: run.Logging.FromZero}
	t.Story = fmt.Sprintf("%v; %v at %v; %+v; %+v; statements %v", run.Config, run.Scenario, run.ScenarioAt, run.Phases, run.Server, s.placed)

	// Later writes may still be in flight.
	until, half := run.End-run.LongestElection(), (run.End-h.Since)/2
	t.ShareFails = !h.WritesFail && o.HasFailingShare(until-2*half, until-half) && o.HasFailingShare(until-half, until)

	shown := &harmLogs{s.conditions, run, h, s.placed, logs}
	showsFailures := (h.WritesFail || t.ShareFails) && shown.showsFailingWrites()
	t.IsVisible = showsFailures || h.Stalled != nil && shown.showsStall()
	return t
}

// IsUnsafe reports whether a write was lost, or a safety property was broken.
func (t *StressTruth) IsUnsafe() bool {
	return t.Harm.Violation != "" || t.Outcome.Lost != nil || t.Outcome.Diverged != nil
}

// IsHealthy reports whether all writes succeed at the end, and nothing is wrong.
func (t *StressTruth) IsHealthy() bool {
	return t.Harm.IsServing && !t.Harm.IsVisible() && !t.ShareFails && !t.IsUnsafe()
}

// Class names the worst harm to writes or members.
func (t *StressTruth) Class() string {
	switch {
	case !t.IsVisible:
		return "no visible harm"
	case t.Outcome.Crashed != nil:
		return "crash"
	case t.Harm.WritesFail && t.Harm.IsCommitting:
		return "writes fail beside commits"
	case t.Harm.WritesFail:
		return "nothing commits"
	case t.Harm.Stalled != nil:
		return "stalled member"
	}
	return "a share of writes fails"
}
