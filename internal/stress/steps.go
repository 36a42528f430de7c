package stress

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/internal/majority"
	"github.com/raftdiag/raftdiag/internal/privacy/secrets"
	"github.com/raftdiag/raftdiag/internal/process/exit"
)

// A Step stages one kind of failure, and leaves all nodes running. The cluster must then recover.
type Step struct {
	Name, Does string

	stage       func(*run, roles) error
	needsLeader bool
	isFirst     bool // it starts the cluster
}

// roles are the voters at the beginning of a step.
type roles struct {
	leader    *node
	followers []*node
}

// An action stops nodes, or brings them back.
type action func(*run, ...*node) error

// plainStart precedes steps of which none starts the cluster.
var plainStart = Step{Name: "start", isFirst: true, stage: (*run).startAll}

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
		{Name: "lagging-voter", Does: "kills the leader while a voter lacks entries", needsLeader: true, stage: (*run).stageLaggingVoter},
		{Name: "all-restart", Does: "kills all nodes, and starts them", stage: (*run).restartAll},
	}
}

// mostRepeats catches a mistyped count. A thousand steps take about an hour.
const mostRepeats = 1000

// ParseSteps returns the steps of a list whose items are NAME or NAME:COUNT, or all steps for an empty list.
func ParseSteps(list []string) (steps []Step, err error) {
	if len(list) == 0 {
		return AllSteps(), nil
	}

	known := append(AllSteps(), plainStart)
	for _, item := range list {
		name, times, hasCount := strings.Cut(strings.TrimSpace(item), ":")
		i := slices.IndexFunc(known, func(s Step) bool { return s.Name == name })
		if i < 0 {
			return nil, fmt.Errorf("unknown step %q (hint: raftdiag stress --help lists them)", name)
		}

		count := 1
		if hasCount {
			if count, err = strconv.Atoi(times); err != nil || count < 1 || count > mostRepeats {
				return nil, fmt.Errorf("the count of %q must be from 1 to %d", item, mostRepeats)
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
	return steps, nil
}

func (r *run) startAll(roles) error {
	if r.Setup == "" {
		r.clients.writers.Store(1)
		return r.start(r.nodes...)
	}
	if err := r.start(r.nodes...); err != nil {
		return err
	}

	// A join needs a leader, but the command may also be what bootstraps the cluster.
	_, err := r.poll(r.Timeout/3, probeInterval, func() (bool, error) {
		err := r.observe()
		return err == nil && r.seen.leader != nil, err
	})
	if err != nil {
		return err
	}

	if result := r.clients.call(r.Setup, r.nodes[0], neverWritten-1); !result.ok {
		return exit.Usagef("--setup failed: %q (hint: it runs once, so let it retry until the nodes are ready)", secrets.Hide(result.output))
	}
	r.clients.writers.Store(1)
	return nil
}

func (r *run) startLate(x roles) error {
	if r.Setup != "" { // it may need every node
		return r.startAll(x)
	}

	last := len(r.nodes) - 1
	r.clients.writers.Store(1)
	if err := r.start(r.nodes[:last]...); err != nil {
		return err
	}
	return r.bringBack((*run).start, r.nodes[last])
}

// bringBack expects writes without a node, and then starts or resumes it.
func (r *run) bringBack(back action, n *node) error {
	if err := r.expectWrites(someWrites); err != nil {
		return err
	}
	return back(r, n)
}

func writeWith(writers int) func(*run, roles) error {
	return func(r *run, _ roles) error {
		r.clients.writers.Store(int32(writers))
		defer r.clients.writers.Store(1)
		return r.expectWrites(2 * someWrites * writers)
	}
}

func stopOne(choose func(roles) *node, stop, back action) func(*run, roles) error {
	return func(r *run, x roles) error {
		if err := stop(r, choose(x)); err != nil {
			return err
		}
		return r.bringBack(back, choose(x))
	}
}

func stopMajority(stop, back action) func(*run, roles) error {
	return func(r *run, x roles) error {
		stopped := x.followers[:majority.Of(len(x.followers)+1)]
		if err := stop(r, stopped...); err != nil {
			return err
		}

		// Some servers report success when their own wait for the commit times out, and others wait forever.
		if err := r.expectNoWrites(x.leader, r.Timeout/2); err != nil {
			return err
		}
		return back(r, stopped...)
	}
}

func (r *run) stageStaleLeader(x roles) error {
	if err := r.kill(x.followers...); err != nil {
		return err
	}

	// The writes only have to reach the leader's log.
	if err := r.expectNoWrites(x.leader, min(r.Timeout, 3*time.Second)); err != nil {
		return err
	}
	return r.replaceLeader(x.leader, x.followers...)
}

func (r *run) stageLaggingVoter(x roles) error {
	if err := r.kill(x.followers[0]); err != nil {
		return err
	}
	if err := r.expectWrites(someWrites); err != nil {
		return err
	}
	return r.replaceLeader(x.leader, x.followers[0])
}

// replaceLeader kills the leader and starts the nodes that are down. The old leader returns once writes succeed without it.
func (r *run) replaceLeader(leader *node, down ...*node) error {
	if err := r.kill(leader); err != nil {
		return err
	}
	if err := r.start(down...); err != nil {
		return err
	}
	return r.bringBack((*run).start, leader)
}

func (r *run) restartAll(roles) error {
	if err := r.kill(r.nodes...); err != nil {
		return err
	}
	return r.start(r.nodes...)
}
