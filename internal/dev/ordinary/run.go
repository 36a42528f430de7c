package ordinary

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/internal/dev/simapp"
	"github.com/raftdiag/raftdiag/internal/lab/simlog"
)

// A Simulator is one of the simulated Rafts.
type Simulator struct {
	Name string

	// simulate runs a cluster under c. The program and the clocks are those of main, the last run in the files.
	simulate func(ctx context.Context, c, main *Conditions) (*outcome, error)
}

// Simulators lists the simulated Rafts.
func Simulators() []Simulator { return []Simulator{{"paper", simulatePaper}, {"etcd", simulateEtcd}} }

// An outcome is what a simulator recorded, in terms that apply to any Raft.
type outcome struct {
	logs    simapp.Logs // complete
	program string      // with its fault, for a failed test

	// clock returns what a node's clock shows at a time of the run.
	clock func(node simlog.NodeID, at time.Duration) time.Time

	end        time.Duration
	silence    time.Duration // from the last line of any node to the end
	wait       time.Duration // at the end, of the oldest demand that the last commit does not cover
	lastCommit time.Duration

	hasLeader    bool          // one runs at the end
	led          time.Duration // by that leader
	isLeaderIdle bool          // it has committed all entries of its term
	isSmooth     bool          // one leader was elected before the first write, and no other after it

	points, touched []string // as in Truth
	isMatchHidden   bool     // acknowledgements arrive, and no line shows whether the leader counts them
}

// A Run is a simulated run with its logs and its truth.
type Run struct {
	*Conditions
	Truth   *Truth
	Program string // with its fault, for a failed test

	logs []simapp.Logs // of each run in the files, as the program prints them
}

// Run simulates the conditions.
func (s Simulator) Run(ctx context.Context, c *Conditions) (*Run, error) {
	o, err := s.simulate(ctx, c, c)
	if err != nil {
		return nil, fmt.Errorf("simulate seed %d on %s: %w", c.Seed, s.Name, err)
	}

	logs, isStallSampled := c.thin(o)
	r := &Run{Conditions: c, Truth: c.findTruth(o, isStallSampled), Program: o.program, logs: []simapp.Logs{logs}}

	// The next run starts as soon as a test has cleaned up, or when someone starts it again.
	gap := pick(stream(c.Seed, logStream), 50*time.Millisecond, 2*time.Second, time.Minute)
	var before time.Duration
	for n := 1; n <= c.EarlierRuns; n++ {
		earlier, err := s.simulate(ctx, c.earlier(n), c)
		if err != nil {
			return nil, fmt.Errorf("simulate earlier run %d of seed %d on %s: %w", n, c.Seed, s.Name, err)
		}

		before += gap + earlier.end
		logs, _ := c.thin(earlier)
		r.logs = slices.Insert(r.logs, 0, shift(logs, -before))
		r.Truth.isUndisturbed = r.Truth.isUndisturbed && earlier.isSmooth
		r.Truth.hasEarlierRuns = true
	}
	return r, nil
}

// thin returns the logs without the hidden statement and the lines that the sampler drops. isStallSampled is set if it
// dropped any since a round trip before the last commit.
func (c *Conditions) thin(o *outcome) (logs simapp.Logs, isStallSampled bool) {
	for _, log := range o.logs {
		lines := slices.DeleteFunc(log.Lines, func(l *simapp.Line) bool { return c.Hidden != nil && l.Stage == c.Hidden })
		lines, lastDropped := c.Sampler.sample(lines)
		logs = append(logs, simapp.Log{Node: log.Node, Lines: lines})

		isStallSampled = isStallSampled || lastDropped.After(o.clock(log.Node, o.lastCommit-c.slowestRoundTrip()))
	}
	return logs, isStallSampled
}

func shift(logs simapp.Logs, by time.Duration) simapp.Logs {
	for _, log := range logs {
		for _, l := range log.Lines {
			l.Time = l.Time.Add(by)
		}
	}
	return logs
}

// Files prints the logs as slog's JSON. Each run is appended to the files of the one before.
func (r *Run) Files() (files []simlog.File) {
	// Other notations and prefixes yield the same events, and take several times as long to read.
	drawn, style := simapp.DrawStyle(r.Seed, r.logs[len(r.logs)-1]), simlog.Plain()
	style.Layout, style.Naming, style.Messages = drawn.Layout, drawn.Naming, drawn.Messages

	for _, logs := range r.logs {
		for _, f := range logs.Write(style) {
			i := slices.IndexFunc(files, func(old simlog.File) bool { return old.Name == f.Name })
			if i < 0 {
				files = append(files, f)
				continue
			}
			files[i].Data = append(files[i].Data, f.Data...)
			files[i].Lines = append(files[i].Lines, f.Lines...)
		}
	}
	return files
}

// Logs returns the statements of each run in the files, in the order of time.
func (r *Run) Logs() []simapp.Logs { return r.logs }
