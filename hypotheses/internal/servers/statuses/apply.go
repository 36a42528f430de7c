package statuses

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// maxApplyLag is how many entries etcd's applied index may lag behind its commit index before it rejects writes.
const maxApplyLag = 5000

// busyQueue is how many batches may wait for a state machine that keeps up with new commits.
const busyQueue = 16

// judgeUnapplied judges a state machine that stays behind the commit.
func (s *outputSet) judgeUnapplied(m *history.Member) ([]draft, []Question) {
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
	commit, applied := b.commit.value(), b.applied.value()
	isFarBehind := b.commit.exceeds(b.applied) && b.commit.n-b.applied.n > maxApplyLag
	isLasting := a != b && areApart(a, b)
	switch {
	case !b.applied.ok():
		isJustBusy := b.commit.n > a.commit.n && b.unapplied.n < busyQueue
		if !isLasting || b.unapplied.n == 0 || isJustBusy {
			return nil, nil
		}
		words = "in two outputs, committed entries are waiting to be applied on " + m.Name
	case isLasting && a.applied.equals(b.applied):
		words = say.Format("{} has committed[[ entry {}]], but its applied index is stuck at {}", nameOf(m), commit, applied)
	case isLasting && a.applied.ok() && b.applied.n < a.commit.n, s.system == model.Etcd && isFarBehind:
		name = causes.SlowApply
		words = say.Format("{} applies entries but lags behind: [[commit index {}, ]]applied index {}", nameOf(m), commit, applied)
		if a == b || a.applied.n == b.applied.n {
			name = causes.StateMachineBlocked
			words = say.Format("{} has commit index {} and applied index {}; it rejects writes while it is that far behind",
				nameOf(m), commit, applied)
		}
	default:
		return nil, nil
	}

	ev := s.quote(b.unapplied.from, "{}: {} waiting to be applied", nameOf(m), b.unapplied.value())
	if b.applied.ok() {
		ev = check.AddQuotes(s.quote(b.applied.from, "{}: [[commit {}, ]]applied {}", nameOf(m), commit, applied),
			s.quote(b.commit.from, "{}: commit {}", nameOf(m), commit)...)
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
func (s *outputSet) findLeader() *history.Member {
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
