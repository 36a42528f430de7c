package stress

import (
	"io"
	"os/exec"
	"testing"

	"github.com/raftdiag/raftdiag/internal/command/stress/disk"
	"github.com/raftdiag/raftdiag/internal/dev/sweep"
	"github.com/raftdiag/raftdiag/model"
)

func TestPowerLossOutcomes(t *testing.T) {
	sweep.OnlyFull(t)
	t.Parallel()
	if _, err := disk.FindMounter(func(cmd *exec.Cmd) (func(), error) {
		g, err := startGroup(cmd, io.Discard)
		return func() { g.closeAfter(ample) }, err
	}, ample); err != nil {
		t.Skip(err)
	}

	const (
		steps     = "power-loss"
		appends   = `echo line >>"$DATA/log"; `
		isMounted = `grep -q fuse.raftdiag /proc/self/mounts`
		needsDisk = appends + isMounted + " && exit 1; " + mockNode
	)
	unnamed := func(o *Options) { o.Steps = chosen(byDefault, o.Steps) }

	checkOutcomes(t, map[string]mockCase{
		// The line of the second start is gone at the third.
		"it undoes a write": {node: appends + `echo >>starts$I; [ $(wc -l <starts$I) = $(wc -l <"$DATA/log") ] || exit 9; ` + mockNode,
			steps: steps, outcome: model.StressExited, says: "exit status 9"},
		"sync keeps it": {node: appends + `sync; echo >>starts$I; [ $(wc -l <starts$I) = $(wc -l <"$DATA/log") ] || exit 9; ` + mockNode,
			steps: steps, outcome: passed},
		"on the host": {node: appends + mockNode, steps: steps, edit: onHost, outcome: passed, says: "torn writes"},

		"no data, by default": {steps: steps, edit: unnamed, outcome: passed, says: `power loss \(no node writes to \$DATA`},
		"no data, by name":    {steps: steps, outcome: unfinished, says: "power-loss cannot be staged: no node writes"},
		"no new data": {node: `[ -e "$DATA/id" ] || : >"$DATA/id"; ` + mockNode, steps: steps, edit: unnamed, outcome: passed,
			says: `power loss \(no node writes to \$DATA`},

		"not on FUSE, by default": {node: needsDisk, steps: steps, edit: unnamed, outcome: passed, says: "restarts, but not with .* FUSE"},
		"not on FUSE, by name":    {node: needsDisk, steps: steps, outcome: unfinished, says: "cannot be staged: the cluster restarts"},
		"no restart at all":       {node: onRestart + "exit 1; " + mockNode, steps: steps, edit: unnamed, outcome: model.StressExited},
	})
}
