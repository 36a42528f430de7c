package stress

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"

	"github.com/raftdiag/raftdiag/internal/base/process/exit"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/command/stress/network"
	"github.com/raftdiag/raftdiag/internal/input/journal"
)

// Another cluster may have the same ports, and no check can rule that out, since addresses are also in configuration files. So nodes and
// clients share a network namespace from which they reach nothing else. Only the user can choose the host's network,
// even where there can be no namespace.

// chooseNetwork sets o.home and o.ports. On the host's network, it returns an error if another server may get the run's requests.
// If it succeeds, the caller must call release after the last command has ended.
func (o *Options) chooseNetwork(ctx context.Context) (release func(), err error) {
	if !o.UsesHostNetwork {
		if o.home, err = network.OpenPlain(o.listServerPorts(o.listPorts(o.firstPort))...); err != nil {
			return nil, exit.Usagef("the run cannot be isolated, so its test keys and messages could reach another cluster: %v "+
				"(hint: stop any cluster that has the same addresses, and pass --host-network)", err)
		}
	}

	if o.home == nil {
		if err := o.claimHostPorts(); err != nil {
			return nil, err
		}
		o.printPorts()
		return func() {}, o.checkNoServer(ctx)
	}

	if len(o.SharedPorts) > 0 {
		fmt.Fprintln(o.Errors, "raftdiag: warning: --shared-port has no effect, since the run has a network of its own "+
			"(hint: to reach that port, add --host-network)")
	}
	o.ports = o.listPorts(o.firstPort)
	o.printPorts()
	return o.home.Close, nil
}

// listServerPorts returns the given values of $PORT, and the ports that the commands then name.
func (o *Options) listServerPorts(ports []int) []int {
	return slices.Concat(ports, slices.Sorted(maps.Keys(o.findNamedPorts(ports))))
}

func (o *Options) printPorts() {
	if len(o.ports) == 0 {
		return
	}

	var ports []string
	for _, port := range o.ports {
		ports = append(ports, fmt.Sprint(port))
	}
	fmt.Fprintln(o.Progress, "$PORT:", phrase.List(ports))
}

// mayNeedHost reports whether err has ended a start that could not reach the host's network, in a way that this can cause.
func (r *run) mayNeedHost(err error) bool {
	return r.home != nil && r.isStarting && isOutage(err)
}

// adviseOnIsolation adds the ways out of the namespace to a usage error of the start. The screen has them for a failure.
func (r *run) adviseOnIsolation(err error) error {
	hasWorked := len(r.readBack) > 0
	if _, isUnusable := errors.AsType[exit.Error](err); !isUnusable || hasWorked || !r.mayNeedHost(err) {
		return err
	}
	return exit.Usagef("%w; %s", err, journal.IsolationHint)
}
