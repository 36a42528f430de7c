package stress

import (
	"cmp"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"sync/atomic"
	"time"

	"github.com/raftdiag/raftdiag/internal/base/process/exit"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/command/stress/disk"
	"github.com/raftdiag/raftdiag/internal/input/journal"
	"github.com/raftdiag/raftdiag/internal/trace/inject/host"
)

// A node is one line of the Procfile. Clients read only its constants and its atomic fields.
type node struct {
	name, command, data string
	position            int      // from 1
	variables           []string // for its command, and for its clients
	log                 *nodeLog

	isUp, isPaused atomic.Bool
	isOther        atomic.Bool // it is no member
	isCutOff       atomic.Bool // from all other nodes
	openWrites     atomic.Int32
	input          *os.File   // our end of its standard input
	group          *group     // nil while it is down
	disk           *disk.Disk // nil unless it runs with $DATA on a mount
	pausedAt       time.Time

	hasEscaped  bool // a process of it has left its group
	hasPassed   bool // any step
	isRestarted bool // since it last served a client
	hasLed      bool // while all writes were read back

	hasUnreadWrites    bool // the timeout has ended a reading, and no full one has followed
	isStartUnconfirmed bool // the wait for its first line after a restart has timed out

	returnedAt moment       // when it was last started or resumed
	hasFound   map[int]bool // the writes that were read back from it

	// These are places in the order of the acknowledgements.
	readUpTo int   // its readings have chosen among the writes before that
	due      []int // chosen, and perhaps not found yet
}

func (r *run) newNode(i int, data string) (n *node, err error) {
	n = &node{name: r.Procfile.Names[i], command: r.Procfile.Commands[i], position: i + 1, hasFound: map[int]bool{}}
	n.variables = listNodeVariables(i, r.ports)

	if n.data, err = filepath.Abs(filepath.Join(data, n.name)); err != nil {
		return nil, err
	}
	if err := os.Mkdir(n.data, 0o700); err != nil {
		return nil, err
	}

	n.log = &nodeLog{limit: MaxLogMiB << 20}
	n.log.file, err = os.OpenFile(journal.LogOf(r.Dir, n.name), os.O_RDWR|os.O_CREATE|os.O_EXCL, 0o600) // it is not masked
	return n, err
}

func namesOf(nodes []*node) (names []string) {
	for _, n := range nodes {
		names = append(names, n.name)
	}
	return names
}

func (n *node) isRunning() bool { return n.isUp.Load() && !n.isPaused.Load() }

func (n *node) isApart() bool { return n.isPaused.Load() || n.isCutOff.Load() }

// recordFault adds the beginning or the end of a fault to the journal.
func (r *run) recordFault(record journal.Record) {
	r.journal.Add(record)
	r.clients.noteFault()
	r.clients.outage.noteFault()
	r.clients.pace.noteFault(r.Lag)
}

// start starts nodes, and waits for their first lines.
func (r *run) start(nodes ...*node) error {
	r.recordFault(journal.Record{Kind: journal.Started, Nodes: namesOf(nodes)})
	for _, n := range nodes {
		if err := r.launch(n); err != nil {
			return err
		}
	}

	// A server need not print anything, so only the waits that follow can fail.
	defer r.announce(r.Timeout, "waiting for the first lines of %s", phrase.List(namesOf(nodes)))()
	interval := pollInterval
	if r.mayHaveOthers() {
		interval = probeInterval
	}

	haveStarted, err := r.poll(r.Timeout, interval, func() (bool, error) {
		isQuiet := !slices.ContainsFunc(r.nodes, func(n *node) bool { return n.log.size().lines > 0 })
		isStarting := slices.ContainsFunc(nodes, func(n *node) bool { return n.log.size().lines == n.returnedAt.lines })
		if !isStarting || isQuiet && r.clients.countAcknowledged() > 0 {
			return true, nil
		}
		if !r.mayHaveOthers() {
			return false, nil
		}

		// The silent process may be no member.
		err := r.observe()
		return r.seen.hasAllVoters && r.seen.leader != nil, err
	})

	for _, n := range nodes {
		n.isStartUnconfirmed = !haveStarted && n.isRestarted
	}
	return err
}

func (r *run) launch(n *node) error {
	own := []string{"DATA=" + n.data, unbufferedPython}
	if r.TraceEnv != nil {
		folder, err := r.makeTraceFolder(n)
		if err != nil {
			return explainStorage(err)
		}
		own = append(own, host.RecordVariable+"="+folder)
	}

	cmd := shellCommand(n.command, slices.Concat(r.Env, r.TraceEnv, n.variables, own)...)
	cmd.Dir = r.Procfile.Dir
	n.returnedAt, n.isRestarted = n.now(), n.hasPassed

	// A server with a console exits at the end of its input.
	stdin, input, err := os.Pipe()
	if err != nil {
		return fmt.Errorf("start %s: %w", n.name, err)
	}
	defer stdin.Close()

	cmd.Stdin, n.input = stdin, input
	start := func(cmd *exec.Cmd) (err error) {
		n.group, err = r.clients.siteOf(n.position).startGroup(cmd, n.log)
		return err
	}
	if r.mountsData {
		err = r.startOnMount(n, cmd, start)
	} else {
		err = start(cmd)
	}
	if err != nil {
		input.Close()
		return fmt.Errorf("start %s: %w", n.name, err)
	}
	n.isUp.Store(true)
	return nil
}

// kill returns once no process of the nodes is left.
func (r *run) kill(nodes ...*node) error { return r.killAnd(nodes, func(*node) {}) }

// killAnd is kill with a function that follows each signal at once.
func (r *run) killAnd(nodes []*node, signalled func(*node)) error {
	if err := cmp.Or(r.loadCluster(), r.checkProcesses()); err != nil {
		return err
	}

	r.recordFault(journal.Record{Kind: journal.Killed, Nodes: namesOf(nodes)})
	for _, n := range nodes {
		n.isUp.Store(false)
		n.group.signal(sigKill)
		signalled(n)
	}

	err := r.confirm(nodes, "SIGKILL", func(alive, _ int) bool { return alive == 0 })
	for _, n := range nodes {
		err = cmp.Or(err, n.release(true))
	}
	return err
}

// killAll kills the nodes and some other processes. Unlike kill, it accepts those that have exited.
func (r *run) killAll(others ...*node) (err error) {
	r.recordFault(journal.Record{Kind: journal.Killed, Nodes: namesOf(r.nodes)})
	started := filter(slices.Concat(r.nodes, others), func(n *node) bool { return n.group != nil })
	for _, n := range started {
		n.group.signal(sigKill)
	}
	for _, n := range started {
		err = cmp.Or(err, n.release(true))
	}
	return err
}

// pause returns once each process of the nodes is stopped.
func (r *run) pause(nodes ...*node) error {
	if err := r.loadCluster(); err != nil {
		return err
	}

	r.recordFault(journal.Record{Kind: journal.Paused, Nodes: namesOf(nodes)})
	for _, n := range nodes {
		n.isPaused.Store(true)
		n.pausedAt = time.Now()
		n.group.signal(sigStop)
	}
	return r.confirm(nodes, "SIGSTOP", func(alive, paused int) bool { return alive > 0 && paused == alive })
}

// leastPause returns twice the election timeout, as far as the run has observed that. After a shorter pause, no timer may have fired.
func (r *run) leastPause() time.Duration {
	return min(max(2*cmp.Or(r.shortestFailover, r.longestOutage), r.grace()), r.Timeout)
}

// resume first completes the pause of nodes that were paused together.
func (r *run) resume(nodes ...*node) error {
	done := r.announce(r.leastPause(), "keeping %s paused", phrase.List(namesOf(nodes)))
	err := r.linger(r.leastPause() - time.Since(nodes[0].pausedAt))
	done()
	if err != nil {
		return err
	}
	return r.resumeNow(nodes...)
}

func (r *run) resumeNow(nodes ...*node) error {
	// A leader that resumes handles these reads before it has heard of its successor.
	if r.IsLinearizable {
		r.registers.readAll(nodes...)
		if err := r.linger(r.clients.writeTime()); err != nil {
			return err
		}
	}

	r.recordFault(journal.Record{Kind: journal.Resumed, Nodes: namesOf(nodes)})
	for _, n := range nodes {
		n.returnedAt = n.now()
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
	n.input.Close()
	n.group = nil
	n.isUp.Store(false)
	n.log.endProcess(wasKilled)
	if n.disk != nil {
		n.disk.Close()
		n.disk = nil
	}

	if hasEscaped {
		n.hasEscaped = true
		return exit.Usagef("%s daemonizes: a process has left its process group and still runs, so stop it yourself %s", n.name, foregroundHint)
	}
	return nil
}

// stopProcesses ends all processes, after the steps have ended with cause. They are paused first, so that no log ends with errors about
// the other nodes.
func (r *run) stopProcesses(cause error) (err error) {
	started := filter(r.processes, func(n *node) bool { return n.group != nil })
	for _, n := range started {
		n.group.signal(sigStop)
	}

	r.takeStacks(cause)
	for _, n := range started {
		n.group.signal(sigKill)
	}

	for _, n := range started {
		err = cmp.Or(err, n.release(true))
	}
	return err
}
