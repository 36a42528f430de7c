package lab_test

import (
	"slices"
	"testing"
	"time"

	"github.com/raftdiag/raftdiag/internal/dev/ordinary"
	"github.com/raftdiag/raftdiag/internal/dev/paperraft"
	"github.com/raftdiag/raftdiag/internal/dev/sweep"
)

func TestOrdinarySimulators(t *testing.T) {
	sweep.OnlyFull(t)
	for _, s := range ordinary.Simulators() {
		t.Run(s.Name, func(t *testing.T) { checkSimulator(t, s) })
	}
}

// The kills, restarts and pauses that mutants get do no harm to the correct program.
func TestStressIsHarmless(t *testing.T) {
	for seed := range sweep.Size[uint64](3, 30) {
		for _, s := range []*ordinary.Stress{ordinary.DrawStress(seed), ordinary.DrawServer(seed)} {
			if truth, _ := s.Run(); !truth.IsHealthy() || truth.IsVisible {
				t.Errorf("seed %d: %v, lost %v, diverged %v\n%s", seed, truth.Harm, truth.Outcome.Lost, truth.Outcome.Diverged, truth.Story)
			}
		}
	}
}

// checkSimulator checks the truth of some runs, and that the logs of some show each condition. It does not run raftdiag.
func checkSimulator(t *testing.T, s ordinary.Simulator) {
	type need struct {
		label    string
		hasFault bool
	}
	isShown := map[need]bool{}

	// To save time, only runs with a condition that none has shown are simulated, the short ones first.
	drawn := drawOrdinary(300)
	slices.SortStableFunc(drawn, func(a, b *ordinary.Conditions) int { return costPerLabel(a) - costPerLabel(b) })

	for _, c := range drawn {
		isNew := func(label string) bool { return !isShown[need{label, c.HasFault()}] }
		if !slices.ContainsFunc(c.Labels(), isNew) {
			continue
		}

		run, err := s.Run(t.Context(), c)
		if err != nil {
			t.Fatal(err)
		}
		seen := observe(run)
		checkTruth(t, run, seen)

		// A run may rightly not show a condition, as when its program lacks the statement.
		for _, label := range c.Labels() {
			if signs[label](seen) {
				isShown[need{label, c.HasFault()}] = true
			}
		}
	}

	for _, label := range ordinary.AllLabels() {
		if healthy, faulty := isShown[need{label, false}], isShown[need{label, true}]; !healthy || !faulty {
			t.Errorf("%s: shown by a healthy run: %t; by a run with a fault: %t", label, healthy, faulty)
		}
	}
}

// costPerLabel estimates the messages of a run, divided by its conditions.
func costPerLabel(c *ordinary.Conditions) int {
	rounds := int(c.Duration/c.Heartbeat) + 2*len(c.Writes)
	return (c.Voters + c.Learners) * rounds / len(c.Labels())
}

func drawOrdinary(seeds uint64) (list []*ordinary.Conditions) {
	for seed := range seeds {
		list = append(list, ordinary.Draw(seed))
	}
	return list
}

// checkTruth compares the truth of a run with its conditions, and with what its logs plainly show.
func checkTruth(t *testing.T, run *ordinary.Run, seen *observation) {
	// The costliest runs have seven nodes, or twenty heartbeats in an election timeout. The average has an eighth of this.
	const mostLines = 20000

	truth := run.Truth
	isQuietLong := seen.length-seen.commitAt > 4*time.Duration(run.Beats)*run.Heartbeat

	isComplete := !seen.lacksStatement && !seen.hidesMatches && run.Sampler == ordinary.Sampler{}

	// A majority may be lost without any message being sent to it.
	isUntouched := func(point string) bool { return point != paperraft.H4 && !slices.Contains(truth.Touched, point) }

	var problem string
	switch {
	case seen.lines > mostLines:
		problem = "the logs are too long"
	case !run.HasFault() && truth.IsStalled:
		problem = "it stalls without a fault"
	case !run.HasFault() && len(run.Events) == 0 && !truth.IsServing:
		problem = "nothing happens, and it does not serve"
	case truth.IsStalled && seen.commit > 0 && !isQuietLong:
		problem = "it stalls, and commits shortly before the end"
	case truth.IsServing && seen.commit > 0 && seen.timeoutAt > seen.commitAt:
		problem = "it serves, and its last write timed out"
	case slices.ContainsFunc(truth.Points, isUntouched):
		problem = "no fault acts at a point of its stall"
	case truth.Points != nil && !truth.IsDecidable() && isComplete:
		problem = "complete logs do not decide its stall"
	default:
		return
	}
	t.Errorf("seed %d: %s: %v\n%v\n%s", run.Seed, problem, truth, run.Conditions, run.Program)
}

// The draws reach both ends of each range, and each condition is common with and without a fault.
func TestOrdinaryDraws(t *testing.T) {
	var latencies, disks, intervals []time.Duration
	var nodes []int
	counts := map[bool]map[string]int{false: {}, true: {}}

	const seeds = 2000
	for _, c := range drawOrdinary(seeds) {
		for _, s := range c.Speeds {
			latencies, disks = append(latencies, s.Latency), append(disks, s.Disk)
		}
		intervals = append(intervals, c.WriteEvery)
		nodes = append(nodes, c.Voters+c.Learners)

		for _, label := range c.Labels() {
			counts[c.HasFault()][label]++
		}
	}

	checkRange(t, "latency", latencies, time.Millisecond, 800*time.Millisecond)
	checkRange(t, "disk", disks, time.Millisecond, 800*time.Millisecond)
	checkRange(t, "write interval", intervals, time.Second/5000, time.Minute)
	checkRange(t, "nodes", nodes, 1, 7)

	for _, label := range ordinary.AllLabels() {
		if healthy, faulty := counts[false][label], counts[true][label]; min(healthy, faulty) < seeds/100 {
			t.Errorf("%s: %d healthy runs and %d with a fault, of %d", label, healthy, faulty, seeds)
		}
	}
}

func checkRange[T time.Duration | int](t *testing.T, name string, values []T, least, most T) {
	if slices.Min(values) != least || slices.Max(values) != most {
		t.Errorf("%s: got %v to %v, want %v to %v", name, slices.Min(values), slices.Max(values), least, most)
	}
}
