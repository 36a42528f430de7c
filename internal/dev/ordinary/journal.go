package ordinary

import (
	"bytes"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/internal/dev/paperraft"
	"github.com/raftdiag/raftdiag/internal/dev/simapp"
	"github.com/raftdiag/raftdiag/internal/input/journal"
	"github.com/raftdiag/raftdiag/internal/lab/simlog"
	"github.com/raftdiag/raftdiag/model"
)

// A Flaw is what is wrong with the program of a [JournaledRun]. The zero value is a correct program.
type Flaw struct {
	Bug      paperraft.Bug
	HasFault bool // one that the seed draws, such as lost messages or ignored acknowledgements
}

// A JournaledRun is the paper's Raft under a simulated raftdiag stress.
type JournaledRun struct {
	Journal []journal.Record
	Files   []simlog.File     // of the run's folder: a log for each node, and then the journal
	Names   map[string]string // of the process of each node, by its name in the logs

	Election time.Duration // the longest election timeout
	Story    string        // its steps and its program, for a failed test
}

// RunJournaled runs a program with a flaw through the steps of a seed.
func RunJournaled(flaw Flaw, seed uint64) (*JournaledRun, error) {
	rng := stream(seed, journalStream)

	// The runner has all nodes on one machine.
	c := &Conditions{
		Seed: seed, Voters: pick(rng, 3, 3, 3, 5), Beats: 4 + rng.IntN(4),
		Heartbeat: scale(rng, 100*time.Millisecond, 0.5, 1.5),
		Speeds:    []Speed{{Latency: leastDelay, Disk: drawBetween(rng, leastDelay, fastTime)}},
	}
	conf, plan := c.paperConfig(c), drawPlan(rng, c.longestElection())
	flaw.apply(rng, &conf, &plan)

	// The logs must not invent calls of clients that the journal lacks, or accepts of the heartbeats of a deposed leader that resumes.
	const unfit = inventingPlacements | simapp.ForwardedWrites | simapp.RefusedWrites | simapp.ZeroHeartbeats
	var placed simapp.Placements
	if oneIn(rng, 2) {
		placed = simapp.DrawPlacements(seed) &^ unfit
	}

	run, records := paperraft.SimulateStress(conf, plan)
	r := &JournaledRun{Journal: records, Names: map[string]string{}, Election: c.longestElection()}
	r.Story = fmt.Sprintf("%+v; bug %q from %v; %v; statements %v", plan, conf.Bug, conf.BugFrom, run.Config, placed)
	r.printLogs(conf.Nodes, simapp.OfPaper(run, placed))
	return r, r.printJournal()
}

func drawPlan(rng *rand.Rand, longestElection time.Duration) paperraft.StressPlan {
	steps := paperraft.StressSteps()
	rng.Shuffle(len(steps), func(i, j int) { steps[i], steps[j] = steps[j], steps[i] })

	plan := paperraft.StressPlan{
		Steps:     append([]string{pick(rng, "start", "late-start")}, steps[:3+rng.IntN(len(steps)-2)]...),
		Timeout:   max(10*time.Second, harmElections*longestElection).Round(time.Second),
		ReadsBack: !oneIn(rng, 3),
		Compacts:  oneIn(rng, 3),
	}
	if oneIn(rng, 12) {
		plan.Interrupt = scale(rng, longestElection, 2, 8)
	}
	return plan
}

func (f Flaw) apply(rng *rand.Rand, c *paperraft.Config, plan *paperraft.StressPlan) {
	// Most flaws would fail the first step. A later onset puts staged faults before the failure, and beside it.
	var from time.Duration
	if !oneIn(rng, 4) {
		from = scale(rng, c.LongestElection(), 1, float64(len(plan.Steps)))
	}

	if f.Bug.Rule != "" {
		c.Bug, c.BugFrom = f.Bug.Rule, from
		f.Bug.Adapt(c)

		// The simulator reads a snapshot from the log, which other bugs may lose.
		plan.Compacts = f.Bug.Scenario == paperraft.FollowerMissesCompaction
	}

	// Only the runner stops processes.
	for f.HasFault && c.Faults == nil {
		if fault := paperraft.DrawFault(rng, c.Dialect, from); fault.Effect != paperraft.Kill && fault.Effect != paperraft.ShutDown {
			c.Faults = []paperraft.Fault{fault}
		}
	}
}

func (r *JournaledRun) printLogs(nodes int, logs simapp.Logs) {
	printed, end := logs.Write(simlog.Plain()), &r.Journal[len(r.Journal)-1]
	for id := 1; id <= nodes; id++ {
		name := paperraft.ProcessName(paperraft.NodeID(id))
		r.Names[fmt.Sprint(id)] = name

		// A node that was never started has an empty log.
		var f simlog.File
		if i := slices.IndexFunc(logs, func(l simapp.Log) bool { return int(l.Node) == id }); i >= 0 {
			f = printed[i]
		}
		f.Name = journal.LogOf("", name)
		r.Files = append(r.Files, f)

		if end.Outcome == model.StressExited && end.Nodes[0] == name {
			end.Line = int64(len(f.Lines))
		}
	}
}

func (r *JournaledRun) printJournal() error {
	var text bytes.Buffer
	for _, record := range r.Journal {
		if err := json.NewEncoder(&text).Encode(record); err != nil {
			return fmt.Errorf("print the journal: %w", err)
		}
	}
	r.Files = append(r.Files, simlog.File{Name: journal.FileName, Data: text.Bytes()})
	return nil
}
