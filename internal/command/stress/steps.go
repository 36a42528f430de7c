package stress

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"

	"github.com/raftdiag/raftdiag/internal/input/journal"
)

// A Step stages one kind of failure, and leaves all nodes running. The cluster must then recover.
type Step struct {
	Name, Does string

	stage       func(*run, roles) error
	needsLeader bool
	isFirst     bool // it starts the cluster
	cutsLinks   bool
	cutsPower   bool
	choice      choice
}

// A choice is how a step came into the list.
type choice int

const (
	byName choice = iota
	byDefault
	byDraw
)

var (
	// plainStart precedes steps of which none starts the cluster.
	plainStart = Step{Name: journal.PlainStart, isFirst: true, stage: (*run).startAll}

	// EachLeader ends each run that has a command for reads.
	EachLeader = Step{Name: journal.EachLeaderStep, Does: "pauses leaders in turn, and reads all writes under each",
		stage: (*run).stageEachLeader}

	// Random stands for any step that neither starts nor ends a run, until [DrawSteps] replaces it.
	Random = Step{Name: "random", Does: "draws a step by --seed; random:20 draws twenty"}

	allRestart = Step{Name: "all-restart", Does: "kills all nodes, and starts them", stage: (*run).restartAll}
)

// AllSteps returns the steps of a default run.
func AllSteps() []Step {
	kill, start, pause, resume := (*run).kill, (*run).start, (*run).pause, (*run).resume
	follower, leader := chooseFollower, chooseLeader

	return []Step{
		{Name: "late-start", Does: "starts the last node after some writes", isFirst: true, stage: (*run).startLate},
		{Name: "steady", Does: "runs one writer", stage: (*run).stageSteady},
		{Name: "concurrent", Does: "runs all writers", stage: (*run).stageConcurrent},
		{Name: "follower-restart", Does: "kills a follower, writes, and starts it", needsLeader: true, stage: stopOne(follower, kill, start)},
		{Name: "leader-restart", Does: "kills the leader, writes, and starts it", needsLeader: true, stage: (*run).restartLeader},
		{Name: "follower-pause", Does: "pauses a follower, writes, and resumes it", needsLeader: true, stage: stopOne(follower, pause, resume)},
		{Name: "leader-pause", Does: "pauses the leader, writes, and resumes it", needsLeader: true, stage: stopOne(leader, pause, resume)},
		{Name: "majority-pause", Does: "pauses a majority; no write may succeed", needsLeader: true, stage: stopMajority(pause, resume)},
		{Name: "majority-restart", Does: "kills a majority; no write may succeed", needsLeader: true, stage: stopMajority(kill, start)},
		{Name: "stale-leader", Does: "restarts a leader with entries that its successors lack", needsLeader: true,
			stage: (*run).stageStaleLeader},
		{Name: "deposed-leader", Does: "resumes such a leader, whose clients still wait", needsLeader: true,
			stage: (*run).stageDeposedLeader},
		{Name: "lagging-voter", Does: "lets a voter that lacks entries campaign first", needsLeader: true, stage: (*run).stageLaggingVoter},
		{Name: "idle", Does: "restarts a follower, which must catch up without writes", needsLeader: true, stage: (*run).stageIdle},
		{Name: "long-lag", Does: "keeps a follower down for --lag writes", needsLeader: true, stage: (*run).stageLongLag},
		allRestart,
		cutting("isolate-leader", "cuts the leader off, writes, and heals", isolate(leader)),
		cutting("isolate-follower", "cuts a follower off, writes, and heals", isolate(follower)),
		{Name: journal.PowerLossStep, Does: "kills all nodes, undoes unsynced writes, and starts them", cutsPower: true,
			stage: (*run).stagePowerLoss},
	}
}

// ExtraSteps returns the steps that run only by name or at random. A correct cluster may stall during each.
func ExtraSteps() []Step {
	return []Step{
		cutting("one-way", "blocks what the leader receives, then what it sends", (*run).stageOneWay),
		cutting("bridge", "splits the voters into two sides that share one", (*run).stageBridge),
		cutting("slow-link", "delays the leader's links", (*run).stageSlowLink),
	}
}

func cutting(name, does string, stage func(*run, roles) error) Step {
	return Step{Name: name, Does: does, stage: stage, needsLeader: true, cutsLinks: true}
}

// ParseSteps returns the steps of a list whose items are NAME or NAME:COUNT, or all steps for an empty list.
func ParseSteps(list []string, hasReads bool) (steps []Step, err error) {
	if len(list) == 0 {
		steps = chosen(byDefault, AllSteps())
	}

	known := slices.Concat(AllSteps(), ExtraSteps(), []Step{plainStart, EachLeader, Random})
	for _, item := range list {
		name, times, hasCount := strings.Cut(strings.TrimSpace(item), ":")
		i := slices.IndexFunc(known, func(s Step) bool { return s.Name == name })
		if i < 0 {
			return nil, fmt.Errorf("unknown step %q (hint: raftdiag stress --help lists them)", name)
		}
		if name == EachLeader.Name && !hasReads {
			return nil, fmt.Errorf("%s needs --get or --read", name)
		}

		count := 1
		if hasCount {
			if count, err = strconv.Atoi(times); err != nil || count < 1 || count > journal.MostRepeats {
				return nil, fmt.Errorf("the count of %q must be from 1 to %d", item, journal.MostRepeats)
			}
		}

		steps = append(steps, slices.Repeat(known[i:i+1], count)...)
		if known[i].isFirst && len(steps) > 1 {
			return nil, fmt.Errorf("%s starts the cluster, so it can only be the first step", name)
		}
	}

	steps = withStart(steps)
	if hasReads && steps[len(steps)-1].Name != EachLeader.Name {
		steps = append(steps, EachLeader)
	}
	return steps, nil
}

func withStart(steps []Step) []Step {
	if len(steps) > 0 && steps[0].isFirst {
		return steps
	}
	return slices.Concat([]Step{plainStart}, steps)
}

func chosen(how choice, steps []Step) []Step {
	steps = slices.Clone(steps)
	for i := range steps {
		steps[i].choice = how
	}
	return steps
}

// SkipSteps returns a list without the steps of some names.
func SkipSteps(steps []Step, skipped []string) ([]Step, error) {
	known := slices.Concat(AllSteps(), ExtraSteps(), []Step{EachLeader})
	for _, name := range skipped {
		if !slices.ContainsFunc(known, func(s Step) bool { return s.Name == name }) {
			return nil, fmt.Errorf("unknown step %q (hint: raftdiag stress --help lists them)", name)
		}
	}
	if len(listDrawable(skipped)) == 0 && slices.ContainsFunc(steps, func(s Step) bool { return s.Name == Random.Name }) {
		return nil, errors.New("no step is left for random")
	}
	return withStart(filter(steps, func(s Step) bool { return !slices.Contains(skipped, s.Name) })), nil
}

func listDrawable(skipped []string) []Step {
	return filter(slices.Concat(AllSteps(), ExtraSteps()), func(s Step) bool { return !s.isFirst && !slices.Contains(skipped, s.Name) })
}

// DrawSteps replaces each [Random] in steps by one that is not skipped, and reports whether there was one.
// A seed gives the same steps on each machine.
func DrawSteps(steps []Step, seed uint64, skipped ...string) (hasDrawn bool) {
	pool := chosen(byDraw, listDrawable(skipped))
	source := rand.NewPCG(seed, seed)
	for i, s := range steps {
		if s.Name == Random.Name {
			steps[i], hasDrawn = pool[source.Uint64()%uint64(len(pool))], true
		}
	}
	return hasDrawn
}
