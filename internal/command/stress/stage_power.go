package stress

import (
	"cmp"
	"fmt"
	"io"
	"os"
	"os/exec"
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/internal/base/process/exit"
	"github.com/raftdiag/raftdiag/internal/command/stress/disk"
	"github.com/raftdiag/raftdiag/internal/input/journal"
	"github.com/raftdiag/raftdiag/model"
)

// A kill keeps the page cache. For a power loss, the nodes restart with $DATA on mounts that can undo unsynced writes. Not every
// server works on FUSE, so an outage on those mounts counts only if a restart without them fails too.

// preparePowerLoss sets r.mounter, or else gives up power loss.
func (r *run) preparePowerLoss() (err error) {
	if r.noPowerLoss != "" {
		return nil
	}

	hasData := func(n *node) bool {
		entries, _ := os.ReadDir(n.data) // one that is gone has none
		return len(entries) > 0
	}
	if !slices.ContainsFunc(r.nodes, hasData) {
		return r.forgoPowerLoss(writesNothing, dataHint)
	}

	start := func(cmd *exec.Cmd) (wait func(), err error) {
		g, err := r.clients.siteOf(clientNamespace).startGroup(cmd, io.Discard)
		return func() { g.closeAfter(r.Timeout) }, err
	}
	if r.mounter, err = disk.FindMounter(start, r.Timeout); err != nil {
		return r.forgoPowerLoss(err.Error(), "docs/STRESS.md has the settings for CI and Docker")
	}

	if reason := r.mounter.WhyNoSyncs(); reason != "" {
		fmt.Fprintf(r.Progress, "The power loss cannot see sync and syncfs, so a lost write would be unproven: %s.\n", reason)
	}
	return nil
}

const (
	writesNothing = "no node writes to $DATA"
	dataHint      = "pass $DATA to each node as its data folder"
)

// forgoPowerLoss returns an error if the user has named that step.
func (r *run) forgoPowerLoss(reason, hint string) error {
	r.noPowerLoss = reason
	if slices.ContainsFunc(r.Steps, func(s Step) bool { return s.cutsPower && s.choice == byName }) {
		return exit.Usagef("%s cannot be staged: %s (hint: %s)", journal.PowerLossStep, reason, hint)
	}

	fmt.Fprintf(r.Progress, "No power loss: %s (hint: %s).\n", reason, hint)
	return nil
}

func (r *run) stagePowerLoss(roles) error {
	if err := r.kill(r.nodes...); err != nil {
		return err
	}
	if err := r.writeOnMounts(); err != nil {
		return r.retryWithoutMounts(err)
	}

	disks := map[*node]*disk.Disk{}
	if err := r.killAnd(r.nodes, func(n *node) {
		n.disk.Cut()
		disks[n], n.disk = n.disk, nil
	}); err != nil {
		return err
	}

	hasWritten, err := r.undoWrites(disks)
	if err != nil {
		return err
	}
	if err := r.readBeforeWrites(func() error { return r.start(r.nodes...) }); err != nil || hasWritten {
		return err
	}
	return r.giveUpPowerLoss(writesNothing, dataHint)
}

func (r *run) writeOnMounts() error {
	r.mountsData = true
	defer func() { r.mountsData = false }()

	if err := r.start(r.nodes...); err != nil {
		return err
	}
	if err := r.expectWrites(someWrites); err != nil {
		return err
	}
	return r.keepWriting(someWrites)
}

// undoWrites records what each node has lost, and reports whether any has written to its mount.
func (r *run) undoWrites(disks map[*node]*disk.Disk) (hasWritten bool, err error) {
	// A store may have a file for each key.
	const mostFiles = 20

	record := journal.Record{Kind: journal.PowerLost, Lines: map[string]int64{}}
	for _, n := range r.nodes {
		loss, undoErr := disks[n].Undo()
		err, hasWritten = cmp.Or(err, undoErr), hasWritten || loss.HasWritten

		listed := loss.Files[:min(len(loss.Files), mostFiles)]
		record.Disks = append(record.Disks, model.StressDisk{Node: n.name, HasSynced: loss.HasSynced, SeesSyncs: loss.SeesSyncs,
			Files: listed, OtherFiles: len(loss.Files) - len(listed)})
		record.Lines[n.name] = n.log.size().lines
	}

	if err == nil && hasWritten {
		r.journal.Add(record)
	}
	return hasWritten, err
}

// retryWithoutMounts returns the error of a step that has ended with cause while the nodes were on their mounts.
func (r *run) retryWithoutMounts(cause error) error {
	if r.ctx.Err() != nil || !isOutage(cause) {
		return cause
	}

	fmt.Fprintln(r.Progress, "That failed with $DATA on FUSE. Restarting the nodes as before")
	if err := r.killAll(); err != nil {
		return err
	}
	if err := r.start(r.nodes...); err != nil {
		return err
	}
	return r.giveUpPowerLoss(fmt.Sprintf("the cluster restarts, but not with $DATA on FUSE: %q", firstSentence(cause)),
		"the logs have that attempt; a longer --timeout may help")
}

func (r *run) giveUpPowerLoss(reason, hint string) error {
	if err := r.expectRecovery(sample); err != nil {
		return err
	}
	return cmp.Or(r.forgoPowerLoss(reason, hint), errNotStaged)
}

// startOnMount starts the command of a node with its $DATA on a new disk.
func (r *run) startOnMount(n *node, cmd *exec.Cmd, start func(*exec.Cmd) error) (err error) {
	if n.disk, err = r.mounter.Start(cmd, n.data, start); err != nil && n.group != nil {
		n.group.close()
		n.group = nil
	}
	return err
}

// closeAfter is close for a command that ends by itself. It does nothing for nil.
func (g *group) closeAfter(limit time.Duration) {
	if g == nil {
		return
	}

	select {
	case <-g.exited:
	case <-time.After(limit):
	}
	g.close()
}
