package ordinary

import (
	"context"
	"fmt"
	"math/rand/v2"
	"time"

	"github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/internal/dev/paperraft"
	"github.com/raftdiag/raftdiag/internal/dev/simapp"
	"github.com/raftdiag/raftdiag/internal/lab/simlog"
)

func simulatePaper(_ context.Context, c, main *Conditions) (*outcome, error) {
	conf := c.paperConfig(main)
	if c.HasFault() {
		conf.Faults = append(conf.Faults, c.drawPaperFault(stream(c.Seed, faultStream), conf.Dialect))
	}
	return outcomeOf(simapp.SimulatePaper(conf, main.hiddenPlacements())), nil
}

// paperConfig returns the run under c without its fault. The program and the clocks are those of main.
func (c *Conditions) paperConfig(main *Conditions) paperraft.Config {
	conf := paperraft.Config{
		Seed: c.Seed, Nodes: c.nodes(), Learners: c.Learners,
		Changes: listChanges(c, paperraft.Join, paperraft.Promote, paperraft.Leave), ChangesAt: c.ChangesAt,
		Heartbeat: c.Heartbeat, Election: c.election(), Writes: c.Writes, Duration: c.Duration,
	}
	for _, s := range c.Speeds {
		conf.Phases = append(conf.Phases, paperraft.Phase{From: s.From, Latency: s.Latency, Jitter: s.jitter(), Disk: s.Disk})
	}
	conf.Dialect, conf.Logging = main.drawPaperProgram(stream(main.Seed, programStream))

	for _, e := range c.Events {
		conf.Faults = append(conf.Faults, e.paperFault())
	}
	return conf
}

// hiddenPlacements tells the simulator whether match indexes are logged, which its truth has to know.
func (c *Conditions) hiddenPlacements() simapp.Placements {
	if c.Hidden == stage.Progress {
		return simapp.NoProgress
	}
	return 0
}

func outcomeOf(run *paperraft.Run, logs simapp.Logs) *outcome {
	o := summarizePaper(run)
	o.logs = logs
	o.program = fmt.Sprintf("%+v, faults %v", run.Dialect, run.Faults)
	return o
}

func (c *Conditions) drawPaperProgram(rng *rand.Rand) (paperraft.Dialect, paperraft.Logging) {
	d := paperraft.DrawDialect(rng, c.Heartbeat)
	d.KeepsOrder = !oneIn(rng, 4)
	d.SkipsBack = true // one entry in a round trip would not catch up with a peak
	d.CallTimeout = max(d.CallTimeout, c.slowestRoundTrip()*3/2)
	if c.Pipelines {
		d.SendsAtOnce, d.OneInFlight = true, false
	}

	// Runs that share their files are on one machine.
	l := paperraft.Logging{FromZero: oneIn(rng, 3), ClockOffsets: map[paperraft.NodeID]time.Duration{}}
	if most := pick(rng, 0, 0, 5*time.Millisecond, 500*time.Millisecond); c.EarlierRuns == 0 {
		for i := range c.nodes() {
			l.ClockOffsets[paperraft.NodeID(i+1)] = scale(rng, most, -1, 1)
		}
	}
	return d, l
}

func (e Event) paperFault() paperraft.Fault {
	f := paperraft.Fault{Effect: paperraft.Kill, At: e.At, For: e.For}
	switch {
	case e.Kind.isPause():
		f.Effect = paperraft.Suspend
	case e.IsClean:
		f.Effect = paperraft.ShutDown
	}

	f.On = map[EventKind]paperraft.Nodes{
		LeaderStops: paperraft.TheLeader, FollowerStops: paperraft.OneFollower, LearnersStop: paperraft.Learners,
		LeaderPauses: paperraft.TheLeader, FollowerPauses: paperraft.OneFollower, FollowersPause: paperraft.Followers,
	}[e.Kind]
	return f
}

// drawPaperFault draws one of the simulator's faults, or followers that never resume.
func (c *Conditions) drawPaperFault(rng *rand.Rand, d paperraft.Dialect) paperraft.Fault {
	switch {
	case c.nodes() == 1, oneIn(rng, 12): // a single node has no messages to lose
		return paperraft.Fault{Effect: paperraft.FreezeCommit, At: c.FaultAt}
	case oneIn(rng, 16):
		return paperraft.Fault{Effect: paperraft.Suspend, On: paperraft.Followers, At: c.FaultAt}
	}
	return paperraft.DrawFault(rng, d, c.FaultAt)
}

// summarizePaper returns the outcome of a run, without its logs.
func summarizePaper(run *paperraft.Run) *outcome {
	truth := run.Truth()
	o := &outcome{end: run.End, wait: truth.Wait, points: truth.Points, touched: truth.Touched, isMatchHidden: truth.Open != nil}
	o.clock = func(node simlog.NodeID, at time.Duration) time.Time {
		return run.Clock(paperraft.NodeID(node), at)
	}

	var commit paperraft.Index
	var elections []paperraft.Record
	last := map[paperraft.NodeID]paperraft.Record{}
	for _, r := range run.Records {
		last[r.Node] = r
		if r.Commit > commit {
			commit, o.lastCommit = r.Commit, r.At
		}
		if r.Kind == paperraft.RoleChanged && r.Role == paperraft.Leader {
			elections = append(elections, r)
		}
		if run.Logging.Shows(r) {
			o.silence = run.End - r.At
		}
	}
	if elections == nil {
		return o
	}

	elected := elections[len(elections)-1]
	now := last[elected.Node]
	o.isSmooth = len(elections) == 1 && elected.At < run.Writes[0]
	o.hasLeader = now.Role == paperraft.Leader && now.Kind != paperraft.Suspended
	if o.hasLeader {
		o.led = run.End - elected.At
		o.isLeaderIdle = now.Last == max(now.Commit, elected.Last)
	}
	return o
}
