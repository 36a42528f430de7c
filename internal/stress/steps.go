package stress

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/raftdiag/raftdiag/internal/stress/journal"
)

// A Step stages one kind of failure, and leaves all nodes running. The cluster must then recover.
type Step struct {
	Name, Does string

	stage       func(*run, roles) error
	needsLeader bool
	isFirst     bool // it starts the cluster
}

var (
	// plainStart precedes steps of which none starts the cluster.
	plainStart = Step{Name: journal.PlainStart, isFirst: true, stage: (*run).startAll}

	// EachLeader ends each run that has a command for reads.
	EachLeader = Step{Name: "each-leader", Does: "pauses leaders in turn, and reads all writes under each", stage: (*run).stageEachLeader}
)

// AllSteps returns the steps of a default run.
func AllSteps() []Step {
	kill, start, pause, resume := (*run).kill, (*run).start, (*run).pause, (*run).resume
	follower, leader := func(x roles) *node { return x.followers[0] }, func(x roles) *node { return x.leader }

	return []Step{
		{Name: "late-start", Does: "starts the last node after some writes", isFirst: true, stage: (*run).startLate},
		{Name: "steady", Does: "runs one writer", stage: writeWith(1)},
		{Name: "concurrent", Does: "runs six writers", stage: writeWith(mostWriters)},
		{Name: "follower-restart", Does: "kills a follower, writes, and starts it", needsLeader: true, stage: stopOne(follower, kill, start)},
		{Name: "leader-restart", Does: "kills the leader, writes, and starts it", needsLeader: true, stage: stopOne(leader, kill, start)},
		{Name: "follower-pause", Does: "pauses a follower, writes, and resumes it", needsLeader: true, stage: stopOne(follower, pause, resume)},
		{Name: "leader-pause", Does: "pauses the leader, writes, and resumes it", needsLeader: true, stage: stopOne(leader, pause, resume)},
		{Name: "majority-pause", Does: "pauses a majority; no write may succeed", needsLeader: true, stage: stopMajority(pause, resume)},
		{Name: "majority-restart", Does: "kills a majority; no write may succeed", needsLeader: true, stage: stopMajority(kill, start)},
		{Name: "stale-leader", Does: "restarts a leader with entries that the next one lacks", needsLeader: true, stage: (*run).stageStaleLeader},
		{Name: "deposed-leader", Does: "resumes such a leader, whose clients still wait", needsLeader: true,
			stage: (*run).stageDeposedLeader},
		{Name: "lagging-voter", Does: "kills the leader while a voter lacks entries", needsLeader: true, stage: (*run).stageLaggingVoter},
		{Name: "idle", Does: "restarts a follower, which must catch up without writes", needsLeader: true, stage: (*run).stageIdle},
		{Name: "long-lag", Does: "keeps a follower down for --lag writes", needsLeader: true, stage: (*run).stageLongLag},
		{Name: "all-restart", Does: "kills all nodes, and starts them", stage: (*run).restartAll},
	}
}

// ParseSteps returns the steps of a list whose items are NAME or NAME:COUNT, or all steps for an empty list.
func ParseSteps(list []string, hasReads bool) (steps []Step, err error) {
	if len(list) == 0 {
		steps = AllSteps()
	}

	known := append(AllSteps(), plainStart, EachLeader)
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

	if !steps[0].isFirst {
		steps = slices.Insert(steps, 0, plainStart)
	}
	if hasReads && steps[len(steps)-1].Name != EachLeader.Name {
		steps = append(steps, EachLeader)
	}
	return steps, nil
}
