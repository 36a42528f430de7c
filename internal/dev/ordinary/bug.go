package ordinary

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/internal/dev/paperraft"
	"github.com/raftdiag/raftdiag/internal/dev/simapp"
	"github.com/raftdiag/raftdiag/internal/lab/simlog"
)

// After its scenario, a run with a bug lasts for this many of the longest election timeouts, and for this many writes. That is
// enough for a stall, and for three leaders that each take two timeouts to be replaced.
const (
	harmElections = 10
	harmWrites    = 3
)

// A BugRun is a run of the paper's Raft in the scenario of a bug, with or without that bug.
type BugRun struct {
	Bug   paperraft.Bug
	IsOn  bool
	Harm  *paperraft.Harm
	Story string // its conditions and its program, for a failed test

	// IsHarmHidden is set if the program lacks the statements that would show its failing writes or its stalled member.
	IsHarmHidden bool

	Files func() []simlog.File // prints the logs, which takes longer than the run

	hasEarlierRuns bool
}

// RunPlain runs the scenario of a bug on a fast network, in a program that logs all statements as documented.
func RunPlain(bug paperraft.Bug, isOn bool) *BugRun {
	c := &Conditions{
		Seed: 1, Voters: 3, Heartbeat: 100 * time.Millisecond, Beats: 4, WriteEvery: 450 * time.Millisecond,
		Speeds: []Speed{{Latency: time.Millisecond, Disk: time.Millisecond}},
	}

	// These scenarios are about the size of a majority.
	if bug.Scenario == paperraft.BareMajority || bug.Scenario == paperraft.RivalsCampaign {
		c.Voters = 5
	}
	c.FaultAt = (warmUpElections + 1) * c.longestElection()
	c.Writes = []time.Duration{firstWriteElections * c.longestElection()}
	c.extendFor(bug.Scenario)

	conf := c.paperConfig(c)
	conf.Logging = paperraft.Logging{}
	conf.Dialect = paperraft.Dialect{
		RPC: true, CallTimeout: 2 * c.Heartbeat, SendsAtOnce: true, RetriesAtOnce: true, SkipsBack: true, KeepsOrder: true,
	}
	bug.Adapt(&conf)

	r := &BugRun{Bug: bug, IsOn: isOn}
	_, logs := r.simulate(c, conf, 0)
	r.Files = func() []simlog.File { return logs.Write(simlog.Plain()) }
	return r
}

// RunBug runs the scenario of a bug under the conditions, the program and the placements of a seed.
func RunBug(ctx context.Context, bug paperraft.Bug, isOn bool, seed uint64) (*BugRun, error) {
	r := &BugRun{Bug: bug, IsOn: isOn}
	c := drawFor(bug.Scenario, seed)
	placed := simapp.DrawPlacements(seed) | c.hiddenPlacements()

	// A node without a log has nothing to replay.
	if bug.Scenario == paperraft.FollowerRestarts {
		placed &^= simapp.StartAfterReplay
	}

	var last *paperraft.Run
	simulate := func(_ context.Context, this, main *Conditions) (*outcome, error) {
		conf := this.paperConfig(main)
		bug.Adapt(&conf)

		// The earlier runs in the same files are from before the mistake was made.
		if this != main {
			return outcomeOf(simapp.SimulatePaper(conf, placed)), nil
		}
		run, logs := r.simulate(this, conf, placed)
		last = run
		return outcomeOf(run, logs), nil
	}

	run, err := Simulator{"paper", simulate}.Run(ctx, c)
	if err != nil {
		return nil, err
	}
	r.Files, r.hasEarlierRuns = run.Files, c.EarlierRuns > 0
	r.IsHarmHidden = (&harmLogs{c, last, r.Harm, placed, run.logs[len(run.logs)-1]}).hidesHarm()
	return r, nil
}

// simulate plays the bug's scenario in place of the fault of c, and sets the harm and the story.
func (r *BugRun) simulate(c *Conditions, conf paperraft.Config, placed simapp.Placements) (*paperraft.Run, simapp.Logs) {
	conf.Scenario, conf.ScenarioAt = r.Bug.Scenario, c.FaultAt
	if r.IsOn {
		conf.Bug = r.Bug.Rule
	}

	run, logs := simapp.SimulatePaper(conf, placed)
	r.Harm = run.Harm()
	r.Story = fmt.Sprintf("%v at %v; %v\n%+v, statements %v", conf.Scenario, conf.ScenarioAt, c, conf.Dialect, placed)
	if c.Hidden != nil {
		r.Story += fmt.Sprintf(" without %q", c.Hidden.Text)
	}
	return run, logs
}

// drawFor returns conditions that leave room for a scenario.
func drawFor(scenario paperraft.Scenario, seed uint64) *Conditions {
	c := drawUntil(seed, func(c *Conditions) bool { return c.HasFault() && (scenario == paperraft.Steady || c.canLoseVoter()) })
	c.extendFor(scenario)
	return c
}

// canLoseVoter reports whether all voters run after the events, and a majority would without one of them.
func (c *Conditions) canLoseVoter() bool {
	losesVoter := func(e Event) bool { return e.For == 0 && e.Kind != LearnersStop }
	return c.finalVoters() >= 3 && !slices.ContainsFunc(c.Events, losesVoter)
}

// extendFor lets the run and its steady load go on until a scenario at the time of the fault has shown its harm.
func (c *Conditions) extendFor(scenario paperraft.Scenario) {
	interval := c.steadyInterval()
	aftermath := max(harmElections*c.longestElection(), harmWrites*interval+(stuckElections+1)*c.longestElection())
	c.Duration = max(c.Duration, c.FaultAt+scenario.Length(c.longestElection())+aftermath)

	for at := slices.Max(c.Writes) + interval; at < c.Duration; at += interval {
		c.Writes = append(c.Writes, at)
	}
}
