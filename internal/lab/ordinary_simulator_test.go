package lab_test

import (
	"slices"
	"testing"
	"time"

	"github.com/raftdiag/raftdiag/internal/dev/ordinary"
	"github.com/raftdiag/raftdiag/internal/dev/paperraft"
)

// checkSimulator checks the truth of some runs, and that the logs of some show each condition. It does not run raftdiag.
func checkSimulator(t *testing.T, s ordinary.Simulator) {
	simulated := map[uint64]*ordinary.Run{}
	simulate := func(c *ordinary.Conditions) *ordinary.Run {
		if simulated[c.Seed] == nil {
			run, err := s.Run(t.Context(), c)
			if err != nil {
				t.Fatal(err)
			}
			checkTruth(t, run)
			simulated[c.Seed] = run
		}
		return simulated[c.Seed]
	}

	// A run may rightly not show a condition, as when its program lacks the statement.
	const attempts = 4
	drawn := drawOrdinary(500)
	for _, label := range ordinary.AllLabels() {
		for _, hasFault := range []bool{false, true} {
			lacksIt := func(c *ordinary.Conditions) bool {
				return c.HasFault() != hasFault || !slices.Contains(c.Labels(), label)
			}
			candidates := slices.DeleteFunc(slices.Clone(drawn), lacksIt)

			shows := func(c *ordinary.Conditions) bool { return signs[label](observe(simulate(c))) }
			if len(candidates) < attempts || !slices.ContainsFunc(candidates[:attempts], shows) {
				t.Errorf("%s, with a fault %t: drawn %d times, and not shown by the first logs", label, hasFault, len(candidates))
			}
		}
	}
}

func drawOrdinary(seeds uint64) (list []*ordinary.Conditions) {
	for seed := range seeds {
		list = append(list, ordinary.Draw(seed))
	}
	return list
}

// checkTruth compares the truth of a run with its conditions, and with what its logs plainly show.
func checkTruth(t *testing.T, run *ordinary.Run) {
	// The costliest runs have seven nodes, or twenty heartbeats in an election timeout. The average has an eighth of this.
	const mostLines = 20000

	truth, seen := run.Truth, observe(run)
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
