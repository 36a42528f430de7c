// Package stress runs a cluster from a Procfile, and stages failures while clients write to it.
//
// It checks only what a client and a supervisor can see (expect.go, readback.go). What it needs to know of Raft comes from package
// diagnose (observe.go). Its result is a folder with the logs and a journal, which is analyzed like any other input.
package stress

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"time"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/process/abort"
	"github.com/raftdiag/raftdiag/internal/stress/journal"
	"github.com/raftdiag/raftdiag/internal/text/phrase"
	"github.com/raftdiag/raftdiag/parser"
)

// Options describe a run.
type Options struct {
	Procfile           *Procfile
	Write, Read, Setup string // shell commands; only Write is required
	Steps              []Step
	Timeout            time.Duration // of each wait
	Formats            *parser.Described

	Dir       string    // an empty folder for the logs and the journal
	Arguments []string  // with which raftdiag stress repeats the run, apart from --steps
	Progress  io.Writer // gets a line for each step
}

// A run is the state of the goroutine that stages the steps.
type run struct {
	*Options
	ctx     context.Context
	nodes   []*node
	clients *clients
	journal *journal.Writer

	seen     *observation // the newest
	readBack map[int]bool // by $N
}

// A failure is the error of a step that the cluster has failed. Any other error leaves the run unfinished.
type failure struct{ journal.Record }

func (f *failure) Error() string { return f.Summary }

func fail(outcome raftdiag.StressOutcome, format string, args ...any) *failure {
	return &failure{journal.Record{Outcome: outcome, Summary: fmt.Sprintf(format, args...)}}
}

// Run runs the steps up to the first that fails, which is no error: the journal has the outcome. It leaves no process behind.
func Run(ctx context.Context, o Options) error {
	data, err := abort.MkdirTemp("raftdiag-data-")
	if err != nil {
		return err
	}
	defer abort.RemoveAll(data)

	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)

	r := &run{Options: &o, ctx: ctx, seen: &observation{}, readBack: map[int]bool{}}
	for i := range o.Procfile.Names {
		n, err := r.newNode(i, data)
		if err != nil {
			return err
		}
		defer n.log.file.Close()
		r.nodes = append(r.nodes, n)
	}

	if r.journal, err = journal.Create(o.Dir, o.Procfile.Names, o.Arguments); err != nil {
		return err
	}
	r.clients = &clients{Options: &o, ctx: ctx, abort: cancel, nodes: r.nodes, journal: r.journal}
	r.clients.startWriters()

	// A process that has escaped was never stopped, which voids the result.
	err = r.runSteps()
	err = cmp.Or(r.stopNodes(), context.Cause(ctx), err)
	cancel(nil)
	r.clients.running.Wait()
	return r.closeJournal(err)
}

func (r *run) newNode(i int, data string) (n *node, err error) {
	n = &node{name: r.Procfile.Names[i], command: r.Procfile.Commands[i], position: i + 1, hasFound: map[int]bool{}}
	if n.data, err = filepath.Abs(filepath.Join(data, n.name)); err != nil {
		return nil, err
	}
	if err := os.Mkdir(n.data, 0o700); err != nil {
		return nil, err
	}

	n.log = &nodeLog{limit: MaxLogMiB << 20}
	n.log.file, err = os.OpenFile(journal.LogOf(r.Dir, n.name), os.O_RDWR|os.O_CREATE|os.O_EXCL, 0o666)
	return n, err
}

func (r *run) runSteps() error {
	for i, s := range r.Steps {
		began := time.Now()
		err := r.runStep(s, i == len(r.Steps)-1)

		status := "ok"
		if _, hasFailed := errors.AsType[*failure](err); hasFailed {
			status = "FAIL"
		} else if err != nil {
			return err
		}

		writes := phrase.CountOf(len(r.clients.acknowledgedSince(began)), "write")
		fmt.Fprintf(r.Progress, "%-4s  %-16s  %5.1f s  %s\n", status, s.Name, time.Since(began).Seconds(), writes)
		if err != nil {
			return err
		}

		r.journal.Add(journal.Record{Kind: journal.StepPassed, Step: s.Name})
		for _, n := range r.nodes {
			n.hasPassed = true
		}
	}
	return nil
}

func (r *run) runStep(s Step, isLast bool) error {
	turns := []roles{{}}
	if s.needsLeader {
		var err error
		if turns, err = r.assignRoles(); err != nil {
			return err
		}
	}

	for i, turn := range turns {
		r.journal.Add(journal.Record{Kind: journal.StepBegan, Step: s.Name})
		if err := s.stage(r, turn); err != nil {
			return err
		}
		if err := r.expectRecovery(isLast && i == len(turns)-1); err != nil {
			return err
		}
	}
	return nil
}

// closeJournal records how the steps ended, and returns err unless that is a failure.
func (r *run) closeJournal(err error) error {
	end := journal.Record{Outcome: raftdiag.StressPassed}
	if f, ok := errors.AsType[*failure](err); ok {
		end, err = f.Record, nil
	} else if err != nil {
		end.Outcome = raftdiag.StressUnfinished
	}

	end.Kind, end.ReadBack = journal.Ended, len(r.readBack)
	r.journal.Add(end)
	return cmp.Or(err, r.journal.Close())
}

const (
	pollInterval  = 20 * time.Millisecond
	probeInterval = 300 * time.Millisecond // for a condition that reads all logs, or runs clients
)

// poll reports whether a condition comes to hold within limit. It returns an error if the run is interrupted or a node exits.
func (r *run) poll(limit, interval time.Duration, holds func() (bool, error)) (bool, error) {
	for deadline := time.Now().Add(limit); ; sleep(r.ctx, interval) {
		isLate := time.Now().After(deadline)
		ok, err := holds()
		if err := cmp.Or(context.Cause(r.ctx), r.checkNodes(), err); err != nil {
			return false, err
		}
		if ok || isLate {
			return ok, nil
		}
	}
}

// await is poll for a cheap condition.
func (r *run) await(limit time.Duration, holds func() bool) (bool, error) {
	return r.poll(limit, pollInterval, func() (bool, error) { return holds(), nil })
}

// sleep reports whether d has passed before ctx ended.
func sleep(ctx context.Context, d time.Duration) bool {
	select {
	case <-time.After(d):
		return true
	case <-ctx.Done():
		return false
	}
}
