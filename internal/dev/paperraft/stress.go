package paperraft

import (
	"fmt"
	"math"
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/internal/input/journal"
	"github.com/raftdiag/raftdiag/model"
)

// These files follow package stress on the virtual clock. That package asks the judges who leads, who lags and whether an invariant is
// broken. Here the simulator's own state answers, so that the journal can be the oracle of those judges.

const (
	journalSchema = "raftdiag/stress/v1" // as released, whatever the runner comes to write

	pollInterval = 20 * time.Millisecond
	signalTime   = 2 * time.Millisecond // the runner records an action just before it takes effect
)

// A StressPlan has the arguments of a simulated run of raftdiag stress.
type StressPlan struct {
	Steps     []string      // "start" or "late-start", and then any of [StressSteps]
	Timeout   time.Duration // of each wait
	ReadsBack bool
	Compacts  bool          // the running nodes take a snapshot before another one returns
	Interrupt time.Duration // when the user ends the run; 0 for never
}

// A runner stages the steps. Once the run has its outcome, its actions and waits do nothing, so that a step needs no error handling.
type runner struct {
	*simulation
	plan    StressPlan
	journal []journal.Record
	outcome *journal.Record

	writers  int // how many are to write now
	calls    []*clientCall
	readBack map[int]bool

	observed int                         // how many records
	machines map[NodeID]map[WriteID]bool // the state machine of each node
}

// SimulateStress runs a cluster of voters through the steps of a plan, up to the first that fails. It ignores the writes, the scenario,
// the mutation and the duration of c, whose faults must neither stop nodes nor end.
// The last record has no Line, since no log is printed yet.
func SimulateStress(c Config, plan StressPlan) (*Run, []journal.Record) {
	c.HasService, c.Logging.ClockOffsets = true, nil // all processes are on one machine
	r := &runner{simulation: newStoppedCluster(c), plan: plan, writers: 1, readBack: map[int]bool{}, machines: map[NodeID]map[WriteID]bool{}}
	r.End = math.MaxInt64

	arguments := []string{"Procfile", "--write", "./put $I $N", "--timeout", plan.Timeout.String()}
	if plan.ReadsBack {
		arguments = append(arguments, "--read", "./get $I $N")
	}
	r.add(journal.Record{Schema: journalSchema, Kind: journal.Began, Nodes: processNames(r.nodes...),
		Origin: journal.Origin{Arguments: arguments}})

	for _, f := range c.Faults {
		r.after(f.At, func() { r.inject(f) })
	}
	if plan.Interrupt > 0 {
		r.after(plan.Interrupt, func() { r.conclude(journal.Record{Outcome: model.StressUnfinished}) })
	}
	for slot := range mostWriters {
		r.keepWriting(slot, slot)
	}

	r.runSteps()
	r.failCalls(r.nodes...)
	r.outcome.Kind, r.outcome.ReadBack = journal.Ended, len(r.readBack)
	r.add(*r.outcome)

	r.End = r.now
	return r.finish(), r.journal
}

// ProcessName returns the name of a node in the Procfile.
func ProcessName(id NodeID) string { return fmt.Sprint("node", id) }

func processNames(nodes ...*node) (names []string) {
	for _, n := range nodes {
		names = append(names, ProcessName(n.id))
	}
	return names
}

func (r *runner) runSteps() {
	for _, step := range r.plan.Steps {
		r.add(journal.Record{Kind: journal.StepBegan, Step: step})
		r.stage(step)
		r.expectRecovery()
		if r.outcome != nil {
			return
		}
		r.add(journal.Record{Kind: journal.StepPassed, Step: step})
	}
	r.conclude(journal.Record{Outcome: model.StressPassed})
}

func (r *runner) add(record journal.Record) {
	record.Time = epoch.Add(r.now)
	r.journal = append(r.journal, record)
}

// conclude sets the outcome, unless the run has one.
func (r *runner) conclude(outcome journal.Record) {
	if r.outcome == nil {
		r.outcome = &outcome
	}
}

// sleep lets the cluster and the clients run for d.
func (r *runner) sleep(d time.Duration) {
	isOver := false
	r.after(d, func() { isOver = true })
	for !isOver && r.step() {
		r.observe()
	}
}

// await reports whether a condition comes to hold within limit.
func (r *runner) await(limit time.Duration, holds func() bool) bool {
	for deadline := r.now + limit; r.outcome == nil && r.now < deadline && !holds(); {
		r.sleep(pollInterval)
	}
	return holds()
}

// observe passes the new records to the clients and the state machines.
func (r *runner) observe() {
	for _, record := range r.Records[r.observed:] {
		switch n := r.node(record.Node); {
		case record.Kind == Started, record.IsSnapshot:
			r.machines[n.id] = map[WriteID]bool{}
			for _, e := range n.log[:n.compacted] {
				r.machines[n.id][e.Write] = true
			}
		case record.Kind == Applied:
			r.machines[n.id][record.Write] = true
		case record.Kind == Answered:
			i := slices.IndexFunc(r.calls, func(c *clientCall) bool { return c.write == record.Write })
			r.endCall(r.calls[i], record.Error == "")
		case record.Kind == Crashed:
			r.failCalls(n)
		case record.Kind == Panicked:
			r.conclude(journal.Record{Outcome: model.StressExited, Nodes: processNames(n),
				Summary: fmt.Sprintf("The process %s exited by itself (exit status 2).", ProcessName(n.id))})
		}
	}
	r.observed = len(r.Records)
}

// act starts, kills, pauses or resumes nodes.
func (r *runner) act(action journal.Kind, nodes ...*node) {
	if r.outcome != nil {
		return
	}
	r.add(journal.Record{Kind: action, Nodes: processNames(nodes...)})
	r.sleep(signalTime)

	for _, n := range nodes {
		switch action {
		case journal.Started:
			n.start()
		case journal.Killed:
			n.stop(Kill)
		case journal.Paused:
			r.activate(&activeFault{Fault: Fault{Effect: Suspend}, on: []NodeID{n.id}})
		case journal.Resumed:
			r.heal(n.fault(Suspend))
		}
	}
	r.sleep(pollInterval)
}

func (r *runner) listNodes(is func(*node) bool) []*node {
	return slices.DeleteFunc(slices.Clone(r.nodes), func(n *node) bool { return !is(n) })
}

func isRunning(n *node) bool { return n.isUp && !n.isPaused() }
