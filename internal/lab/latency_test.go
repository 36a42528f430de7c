package lab_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"go.etcd.io/raft/v3"

	"github.com/raftdiag/raftdiag/cluster"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/dev/paperraft"
	"github.com/raftdiag/raftdiag/internal/dev/simapp"
	"github.com/raftdiag/raftdiag/internal/dev/sweep"
	"github.com/raftdiag/raftdiag/internal/lab"
	"github.com/raftdiag/raftdiag/internal/lab/simlog"
	"github.com/raftdiag/raftdiag/model"
)

// writesPerPeriod is how many writes a run has before its slowdown, and after it.
const writesPerPeriod = 25

// A timedRun is a simulated run with skewed clocks, in which at most one step slows down.
type timedRun struct {
	description string
	files       []simlog.File

	step  model.LatencyStep // empty for a steady run
	nodes []string
	since time.Time     // by the leader's clock
	slack time.Duration // of since: the writes before it may be slowed in a later step, and the next one takes a while to arrive
}

// grade returns what is missing in the slowdown of a report, or what is false in it.
func (run *timedRun) grade(r *model.Report) (missing, wrong string) {
	var s *model.Slowdown
	if l := r.Groups[0].Latency; l != nil {
		s = l.Slowdown
	}

	switch {
	case s == nil && run.step == "":
		return "", ""
	case s == nil:
		return "no slowdown", ""
	case run.step == "":
		return "", fmt.Sprintf("a steady run has %+v", *s)
	case len(s.Steps) == 0:
		return "no step", ""
	}

	// Some logs print no date.
	first, late := s.Steps[0], phrase.ParseTime(&s.Since).Sub(run.since)
	late -= late.Round(24 * time.Hour)

	isSlowed := func(node string) bool { return slices.Contains(run.nodes, node) }
	switch {
	case !first.Step.Includes(run.step):
		return "", fmt.Sprintf("the steps are %+v", s.Steps)
	case late.Abs() > run.slack:
		return "", fmt.Sprintf("it begins %v after the delay", late)
	case slices.ContainsFunc(first.Nodes, func(node string) bool { return !isSlowed(node) }):
		return "", fmt.Sprint("the nodes are ", first.Nodes)
	case first.Step != run.step && first.Step != model.CommitApplyStep: // without a commit line, nothing separates those two
		return fmt.Sprint("the step is ", first.Step), ""
	case len(first.Nodes) < len(run.nodes):
		return fmt.Sprint("the nodes are only ", first.Nodes), ""
	}
	return "", ""
}

// The slowed step and its nodes are named in 95 % of the runs, no other is named, and a steady run has no slowdown.
func TestSlowedSteps(t *testing.T) {
	for name, simulate := range map[string]func(*testing.T, uint64) *timedRun{"paper": simulateSlowedPaper, "etcd": simulateSlowedEtcd} {
		t.Run(name, func(t *testing.T) {
			count := sweep.Size[uint64](2, 12) // twelve are two of each kind
			if isFlagSet("runs") {
				count = *runs
			}

			var steady, slowed, named, wrongs int
			for seed := *firstSeed; seed < *firstSeed+count; seed++ {
				run := simulate(t, seed)
				r := analyze(t, fmt.Sprint("slowed-", name, "-", seed), run.files)
				if run.step == "" {
					steady++
				} else {
					slowed++
				}

				switch missing, wrong := run.grade(r); {
				case wrong != "":
					wrongs++
					t.Errorf("-seed %d -runs 1: %s on %v: %s; %s", seed, run.step, run.nodes, wrong, run.description)
				case missing != "":
					t.Logf("-seed %d -runs 1: %s on %v: %s; %s", seed, run.step, run.nodes, missing, run.description)
				case run.step != "":
					named++
				}
			}

			t.Logf("%d steady and %d slowed runs; %d named, %d with a false statement", steady, slowed, named, wrongs)
			if 100*named < 95*slowed {
				t.Error("fewer than 95 % of the slowed steps are named")
			}
		})
	}
}

// paperSteps has the steps that a run can slow, and the placements of statements that would put their time into another step.
var paperSteps = []struct {
	slow   paperraft.SlowStep
	step   model.LatencyStep
	hiding simapp.Placements
}{
	{},
	{paperraft.SlowSend, model.LeaderStep, 0},
	{paperraft.SlowNetwork, model.NetworkStep, simapp.ReceiptBeforeLock},
	{paperraft.SlowFollower, model.FollowerStep, 0},
	{paperraft.SlowCommit, model.CommitStep, 0},
	{paperraft.SlowApply, model.ApplyStep, simapp.AppliedAtHandOver | simapp.AppliedBeforeCommit},
}

func simulateSlowedPaper(_ *testing.T, seed uint64) *timedRun {
	rng, kind := rand.New(rand.NewPCG(seed, 2)), paperSteps[seed%uint64(len(paperSteps))]
	scale := func(d time.Duration, least, most float64) time.Duration {
		return time.Duration(float64(d) * (least + rng.Float64()*(most-least)))
	}

	// The delay is several times what a write takes that waits for a heartbeat. No timeout may notice it.
	c := paperraft.Draw(seed)
	delay := scale(max(c.Heartbeat, 50*time.Millisecond), 3, 6)
	c.Election, c.Dialect.CallTimeout = 4*delay, 3*delay
	c.Faults, c.WritesUntil, c.HasService = nil, 0, true
	c.WriteEvery = scale(delay, 0.5, 2)
	if c.Dialect.OneInFlight { // a longer queue would make the leader's wait the largest step
		c.Dialect.MaxEntries = 0
	}

	from := c.LongestElection() + writesPerPeriod*c.WriteEvery
	c.Duration = from + writesPerPeriod*c.WriteEvery + delay
	c.Logging.ClockOffsets = map[paperraft.NodeID]time.Duration{}
	for i := range c.Nodes {
		c.Logging.ClockOffsets[paperraft.NodeID(i+1)] = scale(5*time.Second, -1, 1)
	}

	// The leader is the same with and without the delay, which begins after its election.
	var leader paperraft.NodeID
	for _, r := range paperraft.Simulate(c).Records {
		if r.Role == paperraft.Leader {
			leader = r.Node
		}
	}

	slowed := []paperraft.NodeID{leader}
	c.Slowness = paperraft.Slowness{Step: kind.slow, From: from, Delay: delay}
	if kind.step.IsOfLink() {
		slowed = nil
		for i := range c.Nodes {
			switch id := paperraft.NodeID(i + 1); {
			case id == leader:
			case c.Nodes == 5 && c.Slowness.Spared == nil && rng.IntN(2) == 0:
				c.Slowness.Spared = []paperraft.NodeID{id}
			default:
				slowed = append(slowed, id)
			}
		}
	}

	placed := simapp.DrawPlacements(seed) &^ kind.hiding
	simulated, logs := simapp.SimulatePaper(c, placed)
	run := &timedRun{step: kind.step, since: simulated.Clock(leader, from), slack: 2*c.WriteEvery + delay}
	run.files, run.description = writeStatements(seed, logs, placed)
	run.description = fmt.Sprintf("delay %v, %v, %s", delay, c, run.description)

	naming := simapp.DrawStyle(seed, logs).Naming
	for _, id := range slowed {
		run.nodes = append(run.nodes, naming.Name(logs.Nodes(), simlog.NodeID(id)))
	}
	return run
}

// etcdSteps has the faults of the reference cluster that slow one step.
var etcdSteps = []struct {
	fault, on string
	step      model.LatencyStep
}{
	{},
	{"slow-network", "", model.NetworkStep},
	{"slow-disk", "followers", model.FollowerStep},
	{"slow-apply", "leader", model.ApplyStep},
}

// simulateSlowedEtcd logs every other run as statements, and the rest as the lines of the Ready loop.
func simulateSlowedEtcd(t *testing.T, seed uint64) *timedRun {
	healthy, _ := cluster.Lookup("healthy")
	plan, err := lab.Draw(healthy, seed, func(conf *cluster.Config) {
		conf.Nodes = min(max(conf.Nodes, 3), 5)
		conf.Groups, conf.Learners = 1, 0
	})
	if err != nil {
		t.Fatal(err)
	}

	conf, rng, kind := &plan.Config, rand.New(rand.NewPCG(seed, 2)), etcdSteps[seed%uint64(len(etcdSteps))]
	delay := time.Duration(80+rng.IntN(120)) * time.Millisecond
	interval := delay * time.Duration(3+rng.IntN(3)) // a follower writes to its disk twice for each entry
	from := 4*time.Second + writesPerPeriod*interval
	conf.Tick, conf.Heartbeat, conf.Election, conf.Timeout = 100*time.Millisecond, 3, 15, 3*time.Second
	conf.Rate, conf.Duration, conf.Faults = 1/interval.Seconds(), from+writesPerPeriod*interval, nil

	// Logs without milliseconds time no write.
	plan.Style.Grain = min(plan.Style.Grain, time.Millisecond)
	plan.Style.Prefix = "tracing"

	offsets := map[uint64]time.Duration{}
	for _, id := range conf.IDs {
		offsets[id] = time.Duration(rng.Int64N(int64(10*time.Second))) - 5*time.Second
	}
	v := conf.Virtual
	v.StartGap, v.StopGap, v.IdleAfter, v.IdleFor = 0, 0, 0, 0
	v.Clock = func(id uint64, at time.Time) time.Time { return at.Add(offsets[id]) }

	if kind.fault != "" {
		params := map[string]string{"delay": delay.String()}
		if kind.on != "" {
			params["on"] = kind.on
		}
		conf.Faults = []cluster.Fault{{Name: kind.fault, Params: params, At: from}}
	}

	simulated, err := plan.Do(t.Context())
	if err != nil {
		t.Fatal(err)
	}

	var leader uint64
	for _, m := range simulated.Truth.States {
		if m.Role == raft.StateLeader {
			leader = m.Node
		}
	}

	run := &timedRun{step: kind.step, since: v.Clock(leader, simulated.Truth.Start.Add(from)), slack: 3 * interval}
	name := func(id uint64) string { return model.NodeID(id).String() }
	if seed/uint64(len(etcdSteps))%2 == 0 {
		logs := simapp.FromEtcd(simulated, 0)
		run.files, run.description = writeStatements(seed, logs, 0)
		name = func(id uint64) string {
			return simapp.DrawStyle(seed, logs).Naming.Name(logs.Nodes(), simlog.NodeID(id))
		}
	} else {
		run.files, run.description = simulated.Logs(lab.VoiceDamages()[1]), "the Ready loop"
	}
	run.description = fmt.Sprintf("delay %v, a write every %v, async %t, %s", delay, interval, conf.AsyncWrites, run.description)

	for _, id := range conf.IDs {
		if (id != leader) == kind.step.IsOfLink() {
			run.nodes = append(run.nodes, name(id))
		}
	}
	return run
}
