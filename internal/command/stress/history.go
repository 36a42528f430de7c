package stress

import (
	"cmp"
	"errors"
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/input/journal"
	"github.com/raftdiag/raftdiag/model"
)

// checkHistory returns the error with which a step ends, given that of its other checks. A history that is not linearizable outranks
// any failure but a loss, which says more.
func (r *run) checkHistory(err error) error {
	other, hasFailed := errors.AsType[*failure](err)
	if err != nil && (!hasFailed || other.Outcome == model.StressLost) {
		return err
	}

	// A step that passes checks its own operations and those of the step before. The end of the run checks all.
	var since time.Duration
	if err == nil && r.registers.isRunning() {
		since = r.checkedAt[0]
	}
	r.checkedAt = [2]time.Duration{r.checkedAt[1], time.Since(r.registers.origin)}

	var histories []*journal.History
	for key := range registerCount {
		h := &journal.History{Key: r.registers.workload.register(key), Origin: r.registers.origin}
		for _, o := range r.registers.listPart(key, since) {
			h.Add(o.node.name, o.Operation)
		}
		histories = append(histories, h)
	}

	if violation := journal.FindViolation(histories); violation != nil {
		return cmp.Or(r.checkNoRefusal(r.registers.listUnread(violation.Witness)), error(&failure{*violation}))
	}
	return err
}

// expectCheckedRead waits until a get returns the value of a put that began after since. A history without one is linearizable whatever
// the cluster does.
func (r *run) expectCheckedRead(since time.Time) error {
	defer r.announce(r.Timeout, "waiting for a get to return an overwritten key")()

	ok, err := r.await(r.Timeout, func() bool {
		isNew, recent := map[int]bool{}, r.registers.listSince(since)
		for _, o := range recent {
			isNew[o.Value] = isNew[o.Value] || o.IsWrite
		}
		return slices.ContainsFunc(recent, func(o operation) bool { return !o.IsWrite && isNew[o.Value] })
	})
	if ok || err != nil {
		return err
	}

	f := fail(model.StressUnreadable, "Linearizability was not checked: for %s, no get of an overwritten key returned a new value. "+
		"A put must overwrite its key, and a get must give only the current value.", phrase.Duration(r.Timeout))

	r.registers.historyMu.Lock()
	defer r.registers.historyMu.Unlock()
	f.Output = r.registers.lastGet
	return f
}

// readBeforeWrites does what causes an election. With --linearizable, clients then only read, until the new leader has served one or
// has had the time to. That leader may not know what is committed before it has committed an entry itself.
func (r *run) readBeforeWrites(depose func() error) error {
	if !r.IsLinearizable {
		return depose()
	}

	r.registers.areReadsAlone.Store(true)
	defer r.registers.areReadsAlone.Store(false)

	// The last commit must be too recent for the followers to have learned of it, so this does not wait for the writers to end.
	if err := r.loadCluster(); err != nil {
		return err
	}
	defer r.clients.useWriters(0)()
	if err := depose(); err != nil {
		return err
	}

	since := time.Now()
	defer r.announce(r.leastPause(), "reading before any write")()
	_, err := r.await(r.leastPause(), func() bool {
		return len(filter(r.registers.listSince(since), func(o operation) bool { return !o.IsWrite })) >= registerCount
	})
	return err
}

// readAfterOverwrite reads through a node that is cut off, once the others have overwritten a key.
func (r *run) readAfterOverwrite(n *node, since time.Time) error {
	isElsewhere := func(o operation) bool { return o.isAcknowledged() && o.node != n }
	if _, err := r.await(r.leastPause(), func() bool { return slices.ContainsFunc(r.registers.listSince(since), isElsewhere) }); err != nil {
		return err
	}

	// A correct node may never respond.
	_, err := r.await(r.clients.patience(), r.registers.readAll(n))
	return err
}
