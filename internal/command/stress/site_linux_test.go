package stress

import (
	"slices"
	"testing"

	"github.com/raftdiag/raftdiag/internal/command/stress/network"
	"github.com/raftdiag/raftdiag/internal/dev/sweep"
	"github.com/raftdiag/raftdiag/model"
)

func TestFallbackToHome(t *testing.T) {
	sweep.OnlyFull(t)
	n, err := network.Open(2)
	if err != nil {
		t.Skip(err)
	}
	n.Close()

	// On the host's network, a command can tell whether it is at home.
	isOnHost := testForHost(t)
	as := func(how choice) func(*Options) {
		return func(o *Options) { o.Steps, o.UsesHostNetwork = chosen(how, o.Steps), true }
	}
	const (
		steps    = "steady,isolate-leader,steady"
		hostOnly = `partitions \(the cluster passed in one network, but not with a namespace for each node: .*exited`
	)
	needsHost := isOnHost + " || exit 1; " + mockNode

	checkOutcomes(t, map[string]mockCase{
		"no packets, by default": {steps: steps, edit: as(byDefault), outcome: passed, says: `partitions \(a has exchanged no TCP or UDP`},
		"no packets, by name":    {steps: steps, outcome: unfinished, says: "isolate-leader cannot be staged: a has exchanged no"},

		"needs the host, by default": {node: needsHost, steps: steps, edit: as(byDefault), outcome: passed, says: hostOnly},
		"needs the host, at random":  {node: needsHost, steps: steps, edit: as(byDraw), outcome: passed, says: hostOnly},
		"needs the host, by name": {node: needsHost, steps: steps, edit: onHost, outcome: unfinished,
			says: "cannot be staged: the cluster passed"},
		"setup needs the host": {setup: isOnHost, steps: steps, timeout: short, edit: as(byDraw), outcome: passed,
			says: "not with a namespace for each node: .*--setup failed"},
		"a proxy moves too": {fourth: isOnHost + " || : >moved; exec sleep 600", write: isOnHost + " || [ -e moved ]", steps: steps,
			edit: func(o *Options) {
				o.Members, o.Steps, o.UsesHostNetwork = []string{"a", "b", "c"}, chosen(byDefault, o.Steps), true
			},
			outcome: passed, says: "has exchanged no"},

		"no start anywhere":   {node: "exit 1", steps: steps, outcome: model.StressExited},
		"no restart anywhere": {node: onRestart + "exit 1; " + mockNode, steps: steps, edit: as(byDefault), outcome: model.StressExited},
		"a loss in namespaces": {write: isOnHost + " && : >old$N; : >k$N", read: "[ -e old$N ] && ! " + isOnHost + " && exit 1; " + mockRead,
			steps: steps, edit: as(byDefault), timeout: ample, outcome: model.StressLost},
	})
}

func TestDefaultCutsComeLast(t *testing.T) {
	steps := filter(AllSteps(), func(s Step) bool { return !s.cutsPower }) // which stays in the namespaces
	first := slices.IndexFunc(steps, func(s Step) bool { return s.cutsLinks })
	if first < 0 || slices.ContainsFunc(steps[first:], func(s Step) bool { return !s.cutsLinks }) {
		t.Errorf("got %s", joinSteps(steps))
	}
}
