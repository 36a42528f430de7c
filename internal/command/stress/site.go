package stress

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/internal/base/process/exit"
	"github.com/raftdiag/raftdiag/internal/command/stress/network"
	"github.com/raftdiag/raftdiag/model"
)

// For partitions, each process runs in the network namespace of its position, behind a switch that not every cluster tolerates. So a
// default run moves there only for its last steps, and any other run with a partition starts there. Whatever fails in those namespaces
// before the first cut is tried again at home, and counts only there. Home is the network that isolation.go has chosen for the run.

const clientNamespace = 0

func (c *clients) siteOf(namespace int) site {
	if n := c.network.Load(); n != nil {
		return site{n, namespace}
	}
	return site{network: c.home}
}

// checkSwitch returns an error if the process has ended through which commands run in namespaces. They then only seem to exit.
func (c *clients) checkSwitch() error {
	if n := c.siteOf(clientNamespace).network; n != nil {
		return n.Err()
	}
	return nil
}

// A misfit is the error of a first step that may have failed only because of the namespaces for partitions.
type misfit struct{ error }

// explain returns why there are no partitions, once the same step has passed at home.
func (m misfit) explain() string {
	return fmt.Sprintf("the cluster passed in one network, but not with a namespace for each node: %q", firstSentence(m))
}

func firstSentence(err error) string {
	what, _, _ := strings.Cut(err.Error(), " (hint: ")
	what, _, _ = strings.Cut(what, ". ")
	return strings.TrimSuffix(what, ".")
}

// runAnywhere is runOnce, with a new start at home if the first step needs that.
func (o *Options) runAnywhere(ctx context.Context) (summary, error) {
	result, err := o.runOnce(ctx, "")
	m, isMisfit := errors.AsType[misfit](err)
	if !isMisfit {
		return result, err
	}

	fmt.Fprintln(o.Progress, "The first step failed with a namespace for each node. Starting again without them.")
	if err := o.removeFiles(); err != nil {
		return summary{}, explainStorage(err)
	}
	return o.runOnce(ctx, m.explain())
}

// isOutage reports whether a step has ended with an error that an unreachable address can cause. A loss or a breach is the cluster's own.
func isOutage(err error) bool {
	outages := []model.StressOutcome{model.StressNoWrites, model.StressExited, model.StressBehind, model.StressUnreadable,
		model.StressUnreliable}
	if f, hasFailed := errors.AsType[*failure](err); hasFailed {
		return slices.Contains(outages, f.Outcome)
	}

	_, isUnusable := errors.AsType[exit.Error](err)
	return isUnusable
}

// blameNamespaces returns a misfit for an outage in the namespaces for partitions.
func (r *run) blameNamespaces(err error) error {
	if r.clients.network.Load() == nil || r.ctx.Err() != nil || !isOutage(err) {
		return err
	}

	if unsafe := cmp.Or(r.checkHistory(nil), r.expectNoBreach()); unsafe != nil {
		return unsafe
	}
	return misfit{err}
}

// chooseSite opens the namespaces before the first step, if a later one needs them.
func (r *run) chooseSite() error {
	if r.misfit != "" || !slices.ContainsFunc(r.Steps, func(s Step) bool { return s.cutsLinks && s.choice != byDefault }) {
		return nil
	}
	if err := r.openNamespaces(); err != nil || r.network == nil {
		return err
	}

	r.clients.network.Store(r.network)
	return nil
}

// openNamespaces sets r.network, or else gives up partitions.
func (r *run) openNamespaces() (err error) {
	if r.network, err = network.Open(len(r.processes)+1, r.listServerPorts(r.ports)...); err != nil {
		return r.forgoPartitions(err.Error(), "docs/STRESS.md has the settings for CI and Docker")
	}
	return nil
}

// checkSite follows the first step, if that has passed.
func (r *run) checkSite() error {
	switch {
	case r.clients.network.Load() != nil:
		return r.checkTraffic()
	case r.misfit != "":
		return r.forgoPartitions(r.misfit, misfitHint)
	}
	return nil
}

const misfitHint = "partitions pass only TCP and UDP among nodes and clients; download in --build, and put other services into the Procfile"

// checkTraffic gives up partitions unless each voter has exchanged data with another node.
func (r *run) checkTraffic() error {
	sent, err := r.network.CountBytes()
	if err != nil {
		return err
	}

	voters, _ := r.listVoters()
	for _, n := range voters {
		if !slices.ContainsFunc(r.listOtherNodes(n), func(peer *node) bool {
			return sent[network.Link{From: n.position, To: peer.position}]+sent[network.Link{From: peer.position, To: n.position}] > 0
		}) {
			return r.forgoPartitions(n.name+" has exchanged no TCP or UDP data with another node",
				"Unix sockets, shared files and proxies bypass a cut")
		}
	}
	return nil
}

// forgoPartitions returns an error if the user has named a step that needs them.
func (r *run) forgoPartitions(reason, hint string) error {
	r.noPartitions = reason
	if i := slices.IndexFunc(r.Steps, func(s Step) bool { return s.cutsLinks && s.choice == byName }); i >= 0 {
		return exit.Usagef("%s cannot be staged: %s (hint: %s)", r.Steps[i].Name, reason, hint)
	}

	fmt.Fprintf(r.Progress, "No partitions: %s (hint: %s).\n", reason, hint)
	return nil
}

// enterNamespaces restarts the processes in namespaces, unless they are there or cannot be. If the cluster fails that, it is an
// all-restart that has failed.
func (r *run) enterNamespaces() error {
	if r.network != nil || r.noPartitions != "" {
		return nil
	}
	if err := r.openNamespaces(); err != nil || r.network == nil {
		return err
	}
	if err := r.checkProcesses(); err != nil {
		return err
	}

	fmt.Fprintln(r.Progress, "Restarting each node in a network namespace of its own")
	others := filter(r.processes, func(n *node) bool { return n.isOther.Load() && !isClosed(n.group.exited) })
	began := time.Now()
	r.clients.pace.restoreLoad()
	if err := r.loadCluster(); err != nil {
		return err
	}

	err := r.blameNamespaces(r.moveTo(r.network, others))
	if err == nil {
		return r.checkTraffic()
	}

	if m, isMisfit := errors.AsType[misfit](err); isMisfit {
		fmt.Fprintln(r.Progress, "That failed. Restarting them as before")
		if err = r.moveTo(nil, others); err == nil {
			return r.forgoPartitions(m.explain(), misfitHint)
		}
	}
	return r.concludeStep(allRestart, began, err)
}

// moveTo restarts the nodes and some other processes in the namespaces of a network, or at home for nil.
func (r *run) moveTo(site *network.Network, others []*node) error {
	restart := allRestart
	restart.stage = func(r *run, _ roles) (err error) {
		err = r.killAll(others...)
		r.clients.network.Store(site)
		for _, n := range others {
			err = cmp.Or(err, r.launch(n))
		}
		if err != nil {
			return err
		}
		return r.start(r.nodes...)
	}
	return r.runStep(restart)
}
