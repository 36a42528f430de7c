package stress

import (
	"time"

	"github.com/raftdiag/raftdiag/internal/base/process/exit"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
)

// checkProcesses returns an error if a process has exited by itself, or what the run records cannot be stored.
func (r *run) checkProcesses() error {
	if err := r.journal.Err(); err != nil {
		return explainStorage(err)
	}

	for _, n := range r.processes {
		if err := n.log.check(); err != nil {
			return err
		}
		if !n.isUp.Load() || !isClosed(n.group.exited) {
			continue
		}
		if err := r.explainExit(n); err != nil {
			return err
		}
	}
	return nil
}

// explainExit distinguishes a node that has failed from a command that is unfit for a Procfile, and from one that is no member.
// It returns nil if the run can go on.
func (r *run) explainExit(n *node) error {
	if err := r.clients.checkSwitch(); err != nil {
		return err
	}

	code, state := n.group.exit.Code, n.group.exit.Status
	isUnrunnable := code == notExecutable || code == notFound

	switch {
	case n.isOther.Load() && code == 0: // it was meant to run once
		return nil
	case n.isOther.Load():
		return exit.Usagef("%s, which is no member, exited (%v) (hint: see %s)", n.name, state, n.log.file.Name())
	case r.mayHaveOthers() && !isUnrunnable && !r.seen.hasRaftLine[n]: // settleMembers decides
		return nil
	}

	if err := n.release(false); err != nil {
		return err
	}

	switch {
	case n.hasPassed:
	case code == 0:
		return exit.Usagef("the command of %s returned with exit code 0, like one that daemonizes %s", n.name, foregroundHint)
	case isUnrunnable:
		return exit.Usagef("the command of %s cannot be run: %v (hint: it runs in the Procfile's folder; see %s)",
			n.name, state, n.log.file.Name())
	}

	f := fail(model.StressExited, "The process %s exited by itself (%v).", n.name, state)
	f.Nodes, f.Line = []string{n.name}, n.findLastLine()
	if err := r.addOtherExits(f); err != nil {
		return err
	}
	return f
}

// exitSpread is how long after one node the others usually exit, if all have started together with the same bug.
const exitSpread = 300 * time.Millisecond

// addOtherExits adds the nodes that exit with the first, which the journal would otherwise show as running.
func (r *run) addOtherExits(f *failure) error {
	sleep(r.ctx, exitSpread)

	hasExited := func(n *node) bool { return n.isUp.Load() && isClosed(n.group.exited) }
	others := filter(r.nodes, hasExited)
	for _, n := range others {
		if err := n.release(false); err != nil {
			return err
		}
		f.Nodes, f.OtherLines = append(f.Nodes, n.name), append(f.OtherLines, n.findLastLine())
	}

	if len(others) > 0 {
		f.Summary += " So did " + phrase.List(namesOf(others)) + "."
	}
	return nil
}

// findLastLine returns the number of the last line that n has logged since it returned, or 0.
func (n *node) findLastLine() int64 {
	if last := n.log.size().lines; last > n.returnedAt.lines {
		return last
	}
	return 0
}
