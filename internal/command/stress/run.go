// Package stress runs a cluster from a Procfile, and stages failures while clients write to it.
//
// It checks only what a client and a supervisor can see (expect.go, catchup.go, readback.go, loss.go, history.go).
// What it needs to know of Raft comes from package diagnose (observe.go). Its result is a folder with the logs and a journal, which is
// analyzed like any other input.
package stress

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"math"
	"slices"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/internal/base/process/abort"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/command/stress/disk"
	"github.com/raftdiag/raftdiag/internal/command/stress/network"
	"github.com/raftdiag/raftdiag/internal/input/journal"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser"
)

// Options describe a run.
type Options struct {
	Procfile *Procfile
	Members  []string // the processes that are nodes; if it is empty, the logs decide
	Env      []string // additions to the environment of each command
	TraceEnv []string // further ones for the build and the nodes, if those are traced

	Allowed []string // the rules whose breach fails no step

	UsesHostNetwork bool  // the run gets no network namespace of its own
	SharedPorts     []int // are no node's, so they may be in use on the host

	Write, Read  string  // shell commands or requests; only Write is required
	Setup, Build string  // shell commands
	HasKeys      bool    // Write and Read are those of --put and --get
	IsLasting    bool    // both are the command of --client; needs HasKeys
	OKText       *string // without which the output of Write is no success; nil unless --ok is given
	Rate         int     // the most writes a second; 0 for DefaultRate

	Steps   []Step
	Skipped []string      // the names that --skip has removed from them
	Lag     int           // the writes that a follower misses in long-lag
	Timeout time.Duration // of each wait
	Formats *parser.Described

	IsLinearizable bool          // needs HasKeys and Read
	ShrinkTime     time.Duration // for shorter lists of steps after a failure; 0 to try none

	Dir      string         // an empty folder for the logs and the journal
	Origin   journal.Origin // clients run in its folder
	Progress io.Writer      // gets a line for each step, and for each long wait
	Errors   io.Writer      // gets warnings, and the output of a build that fails

	firstPort int              // the first choice of $PORT; 0 if the commands get none
	ports     []int            // the $PORT of each process; may be empty
	home      *network.Network // where nodes and clients run outside of partitions; nil for the host's network
}

// A Command is one of the user's commands, with its flag or its label in the Procfile.
type Command struct{ Name, Text string }

const buildFlag = "--build"

func (c Command) isOfProcess() bool { return strings.HasSuffix(c.Name, ":") }

// IsRequest reports whether no shell runs the command.
func (c Command) IsRequest() bool {
	return slices.Contains([]string{"--put", "--get", "--write", "--read"}, c.Name) && isRequest(c.Text)
}

// ListCommands returns all that a run executes.
func (o *Options) ListCommands() []Command {
	list := []Command{{buildFlag, o.Build}}
	for i, name := range o.Procfile.Names {
		list = append(list, Command{name + ":", o.Procfile.Commands[i]})
	}

	list = append(list, Command{"--setup", o.Setup}, Command{o.flagOf(journal.Wrote), o.Write}, Command{o.flagOf(journal.ReadFrom), o.Read})
	return filter(slices.Compact(list), func(c Command) bool { return c.Text != "" })
}

// A run is the state of the goroutine that stages the steps.
type run struct {
	*Options
	ctx       context.Context
	processes []*node
	clients   *clients
	registers *registers
	journal   *journal.Writer

	network      *network.Network // nil until a step needs it
	misfit       string           // how the first step has failed in the namespaces for partitions, if this run repeats it at home
	noPartitions string           // why no step can cut a link, as a clause; empty unless that is known

	mounter     *disk.Mounter // nil until a step needs it
	mountsData  bool          // nodes that start now get their $DATA on a mount
	noPowerLoss string        // as noPartitions

	hasPartialCut   bool // links are impaired in a way that may stall a correct cluster
	isAwaitingWrite bool // and that wait has its own timeout

	haveAllResponded map[journal.Kind]bool // to a read or a write, after some step

	nodes             []*node // the processes that are members, or may be
	areMembersSettled bool
	isStarting        bool // processes were started, and the first step has not passed

	seen          *observation // the newest
	marks         []mark       // the oldest first
	hasReadWindow bool
	readWholeAt   time.Time
	checkedAt     [2]time.Duration // the last two checks of the registers' history, in its time

	readBack      map[int]bool // by $N
	passes        int          // over the writes, to read them back
	usualServices []service    // of each node, after the last step
	begun         []Step       // that have passed or failed
	untested      []string     // what the steps had to leave out

	// These are how long writes have failed after the leader was stopped, and after the start or the stop of any other node.
	shortestFailover, longestOutage time.Duration
}

// errNotStaged ends a step that this machine or cluster does not allow. The cluster has recovered from whatever it did.
var errNotStaged = errors.New("the step was not staged")

// A failure is the error of a step that the cluster has failed. Any other error leaves the run unfinished.
type failure struct{ journal.Record }

func (f *failure) Error() string { return f.Summary }

func fail(outcome model.StressOutcome, format string, args ...any) *failure {
	return &failure{journal.Record{Outcome: outcome, Summary: fmt.Sprintf(format, args...)}}
}

// asFailure returns err if that is a failure with an outcome, and otherwise nil.
func asFailure(err error, outcome model.StressOutcome) *failure {
	if f, hasFailed := errors.AsType[*failure](err); hasFailed && f.Outcome == outcome {
		return f
	}
	return nil
}

// Run runs the steps up to the first that fails, which is no error: the journal has the outcome. It leaves no process behind.
// The end of ctx is an error only before that failure, and otherwise ends the shrinking.
func Run(ctx context.Context, o Options) error {
	if err := o.checkRequests(); err != nil {
		return err
	}
	if err := o.build(ctx); err != nil {
		return err
	}

	defer adoptOrphans()()
	release, err := o.chooseNetwork(ctx)
	if err != nil {
		return err
	}
	defer release()

	first, err := o.runAnywhere(ctx)
	if err != nil || o.ShrinkTime == 0 || first.outcome == model.StressPassed {
		return err
	}
	return o.shrink(ctx, first)
}

// A summary is what the shrinker needs to know of a run.
type summary struct {
	outcome model.StressOutcome
	rule    string // of the breach, if that is the outcome
	steps   []Step // that it began
	data    *model.StressData
	took    time.Duration
}

// runOnce runs the steps on new nodes. misfit may say how an earlier start has failed in namespaces.
func (o *Options) runOnce(ctx context.Context, misfit string) (summary, error) {
	data, err := abort.MkdirTemp("raftdiag-data-")
	if err != nil {
		return summary{}, explainStorage(err)
	}
	var end journal.Record
	defer func() {
		if end.Data == nil {
			_ = abort.RemoveAll(data) // a leftover does no harm
		}
	}()

	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)

	began := time.Now()
	r := &run{Options: o, ctx: ctx, seen: &observation{}, readBack: map[int]bool{}, haveAllResponded: map[journal.Kind]bool{},
		misfit: misfit}
	for i := range o.Procfile.Names {
		n, err := r.newNode(i, data)
		if err != nil {
			return summary{}, explainStorage(err)
		}
		defer n.log.file.Close()
		r.processes = append(r.processes, n)
	}
	r.nodes = r.processes

	if r.clients, err = newClients(ctx, o, cancel); err != nil {
		return summary{}, err
	}
	if r.journal, err = journal.Create(o.Dir, o.Procfile.Names, o.Origin); err != nil {
		return summary{}, explainStorage(err)
	}
	r.clients.nodes, r.clients.journal = r.processes, r.journal
	r.registers = &registers{clients: r.clients, origin: began, puts: map[int]place{}, replies: map[int]write{}}
	r.clients.startWriters()
	if o.IsLinearizable {
		r.registers.startClients()
	}

	// An interrupt kills the clients, and so voids a failure that is found after it, but no earlier one.
	err = r.runSteps()
	err = r.adviseOnIsolation(cmp.Or(context.Cause(ctx), err))
	err = r.blameFullDisk(err, data)
	r.recordFailure(err)

	// A process that has escaped was never stopped, which voids the result.
	err = cmp.Or(r.stopProcesses(err), err)
	cancel(nil)
	r.clients.close()
	if r.network != nil {
		r.network.Close()
	}

	end, err = r.describeEnd(err, data)
	end.HasEscaped = slices.ContainsFunc(r.processes, func(n *node) bool { return n.hasEscaped })
	r.journal.Add(end)

	result := summary{outcome: end.Outcome, steps: r.begun, data: end.Data, took: time.Since(began)}
	if end.Outcome == model.StressBreach {
		result.rule = r.seen.rule
	}
	return result, cmp.Or(err, explainStorage(r.journal.Close()))
}

func (r *run) runSteps() error {
	if err := r.chooseSite(); err != nil {
		return err
	}

	r.isStarting = true
	if err := r.startOthers(); err != nil {
		return err
	}

	for i, s := range r.Steps {
		err := r.prepareStep(s)
		if err != nil && !errors.Is(err, errNotStaged) {
			return err
		}

		began := time.Now()
		if err == nil {
			err = r.settleMembersAfter(r.runStep(s))
		}
		if errors.Is(err, errNotStaged) {
			fmt.Fprintf(r.Progress, "skip  %s\n", s.Name)
			continue
		}

		if s.isFirst {
			err = r.blameNamespaces(err)
		}

		if i == len(r.Steps)-1 && err == nil {
			err = r.finishChecks()
		}
		if err := r.concludeStep(s, began, err); err != nil {
			return err
		}

		if s.isFirst {
			r.isStarting = false
			if err := r.checkSite(); err != nil {
				return err
			}
		}
	}

	if r.registers.isRunning() { // the last step was skipped
		return r.checkHistory(r.finishChecks())
	}
	return nil
}

// prepareStep returns errNotStaged if a step has to be skipped.
func (r *run) prepareStep(s Step) (err error) {
	obstacle := ""
	switch {
	case s.cutsLinks:
		err = r.enterNamespaces()
		obstacle = r.noPartitions
	case s.cutsPower:
		err = r.preparePowerLoss()
		obstacle = r.noPowerLoss
	}

	if err == nil && obstacle != "" {
		return errNotStaged
	}
	return err
}

// finishChecks follows the last step.
func (r *run) finishChecks() error {
	// The journal must not count a read that the last check has not seen.
	r.registers.stop()
	r.clients.useWriters(0)
	return r.auditAll()
}

// concludeStep reports and records how a step has ended, and returns its error.
func (r *run) concludeStep(s Step, began time.Time, err error) error {
	r.begun = append(r.begun, s)
	err = r.checkHistory(err)

	status := "ok"
	if _, hasFailed := errors.AsType[*failure](err); hasFailed {
		status = "FAIL"
	} else if err != nil {
		return err
	}

	if s.isFirst {
		r.warnIfUntraced()
	}

	writes := phrase.CountOf(len(r.clients.acknowledgedSince(began))+r.registers.countPuts(began), "write")
	fmt.Fprintf(r.Progress, "%-4s  %-16s  %5.1f s  %s\n", status, s.Name, time.Since(began).Seconds(), writes)
	if err != nil {
		return err
	}

	r.journal.Add(journal.Record{Kind: journal.StepPassed, Step: s.Name})
	for _, n := range r.nodes {
		n.hasPassed = true
	}
	return nil
}

func (r *run) runStep(s Step) error {
	turns := []roles{{}}
	if s.needsLeader {
		var err error
		if turns, err = r.assignRoles(); err != nil {
			return err
		}
	}

	for _, turn := range turns {
		lines := map[string]int64{}
		for _, n := range r.nodes {
			lines[n.name] = n.log.size().lines
		}
		r.journal.Add(journal.Record{Kind: journal.StepBegan, Step: s.Name, Lines: lines})

		r.clients.pace.restoreLoad()
		if err := s.stage(r, turn); err != nil {
			return err
		}
		if err := r.expectRecovery(sample); err != nil {
			return err
		}
		if err := r.expectVotes(); err != nil {
			return err
		}
	}
	return nil
}

// recordFailure adds err to the journal if it is a failure. Taking the stacks may last longer than the runner is allowed to.
func (r *run) recordFailure(err error) {
	if f, hasFailed := errors.AsType[*failure](err); hasFailed {
		f.Kind, f.MayNeedHost = journal.Failed, r.mayNeedHost(f)
		r.journal.Add(f.Record)
	}
}

// describeEnd returns the record of how the steps ended, and err unless that is a failure. A failure keeps the folder data.
func (r *run) describeEnd(err error, data string) (journal.Record, error) {
	var end journal.Record
	switch f, hasFailed := errors.AsType[*failure](err); {
	case hasFailed:
		end, err = f.Record, nil
		end.Data = keepData(data)
	case err != nil:
		end.Outcome = model.StressUnfinished
	default:
		end.Outcome, end.Untested = model.StressPassed, r.listUntested()
		end.Rate = math.Round(10*float64(r.clients.successes)/time.Since(r.registers.origin).Seconds()) / 10
	}

	end.Kind, end.ReadBack = journal.Ended, len(r.readBack)
	return end, err
}
