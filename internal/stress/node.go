package stress

import (
	"cmp"
	"fmt"
	"slices"
	"sync/atomic"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/process/exit"
	"github.com/raftdiag/raftdiag/internal/stress/journal"
)

// A node is one line of the Procfile. Clients read only its constants and its atomic fields.
type node struct {
	name, command, data string
	position            int // from 1
	log                 *nodeLog

	isUp, isPaused atomic.Bool
	group          *group // nil while it is down
	hasPassed      bool   // any step

	returnedAt int64        // the lines in its log when it was last started or resumed
	hasFound   map[int]bool // the writes that were read back from it
}

func namesOf(nodes []*node) (names []string) {
	for _, n := range nodes {
		names = append(names, n.name)
	}
	return names
}

func filter[T any](list []T, keep func(T) bool) []T {
	return slices.DeleteFunc(slices.Clone(list), func(x T) bool { return !keep(x) })
}

func (n *node) isRunning() bool { return n.isUp.Load() && !n.isPaused.Load() }

// start starts nodes, and waits for their first lines.
func (r *run) start(nodes ...*node) error {
	r.journal.Add(journal.Record{Kind: journal.Started, Nodes: namesOf(nodes)})
	for _, n := range nodes {
		// Python buffers a piped output, which a kill would lose.
		cmd := shellCommand(n.command, fmt.Sprint("I=", n.position), "DATA="+n.data, "PYTHONUNBUFFERED=1")
		cmd.Dir, n.returnedAt = r.Procfile.Dir, n.log.size().lines

		// A server with a console exits at the end of its input.
		_, err := cmd.StdinPipe()
		if err == nil {
			n.group, err = startGroup(cmd, n.log)
		}
		if err != nil {
			return fmt.Errorf("start %s: %w", n.name, err)
		}
		n.isUp.Store(true)
	}

	// A server need not print anything, so only the waits that follow can fail.
	_, err := r.await(r.Timeout, func() bool {
		isQuiet := !slices.ContainsFunc(r.nodes, func(n *node) bool { return n.log.size().lines > 0 })
		isStarting := slices.ContainsFunc(nodes, func(n *node) bool { return n.log.size().lines == n.returnedAt })
		return !isStarting || isQuiet && len(r.clients.acknowledged()) > 0
	})
	return err
}

// kill returns once no process of the nodes is left.
func (r *run) kill(nodes ...*node) error {
	if err := r.checkNodes(); err != nil {
		return err
	}

	r.journal.Add(journal.Record{Kind: journal.Killed, Nodes: namesOf(nodes)})
	for _, n := range nodes {
		n.isUp.Store(false)
		n.group.signal(sigKill)
	}

	err := r.confirm(nodes, "SIGKILL", func(alive, _ int) bool { return alive == 0 })
	for _, n := range nodes {
		err = cmp.Or(err, n.release(true))
	}
	return err
}

// pause returns once each process of the nodes is stopped.
func (r *run) pause(nodes ...*node) error {
	r.journal.Add(journal.Record{Kind: journal.Paused, Nodes: namesOf(nodes)})
	for _, n := range nodes {
		n.isPaused.Store(true)
		n.group.signal(sigStop)
	}
	return r.confirm(nodes, "SIGSTOP", func(alive, paused int) bool { return alive > 0 && paused == alive })
}

func (r *run) resume(nodes ...*node) error {
	r.journal.Add(journal.Record{Kind: journal.Resumed, Nodes: namesOf(nodes)})
	for _, n := range nodes {
		n.returnedAt = n.log.size().lines
		n.group.signal(sigCont)
		n.isPaused.Store(false)
	}
	return nil
}

// confirm waits until a signal has had its effect on the processes of each node.
func (r *run) confirm(nodes []*node, name string, hasEffect func(alive, paused int) bool) error {
	for _, n := range nodes {
		ok, err := r.poll(r.Timeout, pollInterval, func() (bool, error) {
			alive, paused, err := n.group.countProcesses()
			return hasEffect(alive, paused), err
		})
		if err != nil {
			return err
		}
		if !ok {
			return exit.Usagef("%s did not stop %s %s", name, n.name, foregroundHint)
		}
	}
	return nil
}

const foregroundHint = "(hint: run the server in the foreground, without &, setsid, sudo or a container)"

// release kills what is left of a node, and completes its log.
func (n *node) release(wasKilled bool) error {
	hasEscaped := n.group.close()
	n.group = nil
	n.isUp.Store(false)
	n.log.endProcess(wasKilled)

	if hasEscaped {
		return exit.Usagef("%s daemonizes: a process has left its process group and still runs, so stop it yourself %s", n.name, foregroundHint)
	}
	return nil
}

// checkNodes returns an error if a node has exited by itself, or its log cannot be stored.
func (r *run) checkNodes() error {
	for _, n := range r.nodes {
		if err := n.log.check(); err != nil {
			return err
		}
		if n.isUp.Load() && isClosed(n.group.exited) {
			return n.explainExit()
		}
	}
	return nil
}

// The shell's exit codes for a command that it cannot run.
const (
	notExecutable = 126
	notFound      = 127
)

// explainExit distinguishes a node that has failed from a command that is unfit for a Procfile.
func (n *node) explainExit() error {
	state := n.group.command.ProcessState
	if err := n.release(false); err != nil {
		return err
	}

	switch code := state.ExitCode(); {
	case n.hasPassed:
	case code == 0:
		return exit.Usagef("the command of %s returned with exit code 0, like one that daemonizes %s", n.name, foregroundHint)
	case code == notExecutable, code == notFound:
		return exit.Usagef("the command of %s cannot be run: %v (hint: it runs in the Procfile's folder; see %s)",
			n.name, state, n.log.file.Name())
	}

	f := fail(raftdiag.StressExited, "The process %s exited by itself (%v).", n.name, state)
	f.Nodes = []string{n.name}
	if last := n.log.size().lines; last > n.returnedAt {
		f.Line = last
	}
	return f
}

// stopNodes ends all nodes. They are paused first, so that no log ends with errors about the other nodes.
func (r *run) stopNodes() (err error) {
	started := filter(r.nodes, func(n *node) bool { return n.group != nil })
	for _, s := range []signal{sigStop, sigKill} {
		for _, n := range started {
			n.group.signal(s)
		}
	}

	for _, n := range started {
		err = cmp.Or(err, n.release(true))
	}
	return err
}
