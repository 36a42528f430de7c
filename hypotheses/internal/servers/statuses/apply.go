package statuses

import (
	"fmt"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// maxApplyLag is how many entries etcd's applied index may lag behind its commit index before it rejects writes.
const maxApplyLag = 5000

// busyQueue is how many batches may wait for a state machine that keeps up with new commits.
const busyQueue = 16

// judgeUnapplied judges a state machine that stays behind the commit.
func (s *Outputs) judgeUnapplied(m *history.Member) ([]draft, []Question) {
	snapshots := s.snapshotsOf(m)
	var behind []*snapshot
	for _, l := range snapshots {
		if l.commit.exceeds(l.applied) || l.unapplied.n > 0 {
			behind = append(behind, l)
		} else if l.commit.ok() && l.applied.ok() || l.unapplied.ok() {
			behind = nil
		}
	}

	if len(behind) == 0 {
		return nil, nil
	}

	a, b := behind[0], behind[len(behind)-1]
	name, words := causes.StateMachineBlocked, ""
	gap := func(l *snapshot) uint64 { return l.commit.n - l.applied.n }
	isLasting := a != b && areApart(a, b)
	switch {
	case !b.applied.ok():
		isJustBusy := b.commit.n > a.commit.n && b.unapplied.n < busyQueue
		if !isLasting || b.unapplied.n == 0 || isJustBusy {
			return nil, nil
		}
		words = fmt.Sprintf("in two outputs, committed entries are waiting to be applied on %s", m.Name)
	case isLasting && a.applied.equals(b.applied):
		words = fmt.Sprintf("%s has committed entry %d, but its applied index is stuck at %d", m.Name, b.commit.n, b.applied.n)
	case isLasting && a.applied.ok() && b.applied.n < a.commit.n, s.system == model.Etcd && gap(b) > maxApplyLag:
		name, words = causes.SlowApply,
			fmt.Sprintf("%s applies entries but lags behind: commit index %d, applied index %d", m.Name, b.commit.n, b.applied.n)
		if a == b || a.applied.n == b.applied.n {
			name, words = causes.StateMachineBlocked,
				fmt.Sprintf("%s has commit index %d and applied index %d; it rejects writes while it is that far behind",
					m.Name, b.commit.n, b.applied.n)
		}
	default:
		return nil, nil
	}

	ev := s.quote(b.outputs[0], "%s: commit %d, applied %d", m.Name, b.commit.n, b.applied.n)
	if !b.applied.ok() {
		ev = s.quote(b.unapplied.from, "%s: %d waiting to be applied", m.Name, b.unapplied.n)
	}
	if a != b {
		ev = check.AddQuotes(ev, s.quote(a.outputs[0], "the earlier output")...)
	}

	r := draft{point: catalogue.ApplyStalled, summary: words, from: a, evidence: ev,
		causes: []cause{{name, []*history.Member{m}, words, ev}}, isSlow: name == causes.SlowApply}
	if b.isLeader() {
		r.leader, r.term = m, b.term
	} else if leader := s.findLeader(); leader != nil && leader != m {
		r.isHarmless = true // a follower's state machine blocks no write
	}

	if b.applied.ok() {
		r.index = b.applied.n + 1
	}
	return []draft{r}, nil
}

// findLeader returns the leader according to the newest snapshot that identifies one, or nil.
func (s *Outputs) findLeader() *history.Member {
	for _, l := range slices.Backward(s.snapshots) {
		switch {
		case l.isLeader():
			return l.by
		case l.leader != nil:
			return l.leader
		}
	}
	return nil
}
