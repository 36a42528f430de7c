package stored

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/members"
	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/model"
)

// A logReader follows the log of one node.
type logReader struct {
	*replicaSet
	*node
	id            string        // its member ID
	led           *history.Fact // the line with the leader of its highest term
	lastIndexLine *history.Fact // the line with its last index
	applied       *history.Fact // the line with its database's applied index at this start
	started       *history.Fact // the last start that logged its term and last index
	file          *history.Fact // it found a recovery file, and has not finished starting yet

	dir, ledDir string // its data directory now, and when it logged led; empty if it does not log one
}

// readLog reads a node's newest term and indexes from its own log, or else from the vote requests that others received from
// it.
func (s *replicaSet) readLog(n *node) {
	r := &logReader{replicaSet: s, node: n}
	for _, f := range s.h.FactsBy[n.member.Index] {
		if f.Group == s.group {
			r.read(f)
		}
		if f.BeginsRun {
			n.lostState = nil
		} else if f.Sign == model.LogRecovered && f.What() == model.NoState && s.wasMember(n.member, f) {
			n.lostState = f
		}
	}

	for _, f := range slices.Backward(s.h.FactsAbout[n.member.Index]) {
		isVoteRequest := f.Group == s.group && f.HasSign(model.VoteGranted, model.VoteRefused, model.VoteIgnored)
		if !n.member.HasLog() && isVoteRequest && f.Has(model.HasIndex|model.HasLogTerm) {
			r.setLast(f, f.Index, new(uint64(f.LogTerm)))
			break
		}
	}

	n.IsCurrent = r.lastIndexLine != nil && s.isFinal(n.member, r.lastIndexLine)
	if !n.IsCurrent && generic.Deref(n.LastIndex) == 0 {
		n.LastIndex, n.Commit, n.Applied, n.From = nil, nil, nil, nil // it may have received entries since it was empty
	}
	if f := s.h.FindDeath(n.member); f != nil && f.Trouble == model.Corrupted {
		n.Damage, n.damageLine = "the process exited because it cannot read its data", locate(f.Pos)
	}
}

func (r *logReader) read(f *history.Fact) {
	r.dir = cmp.Or(f.DataDir(), r.dir)
	switch {
	case f.Sign == model.NamesItself && f.What() == model.InCluster:
		r.readIdentity(f)
	case f.Sign == model.LogRecovered && f.Has(model.HasApplied):
		r.applied = f
	case f.Sign == model.StartedUp && f.Has(model.HasTerm|model.HasLast):
		r.readStart(f)
	case f.IsUnconfiguredStart():
		r.noteEmptyStart(f)
		r.setLast(f, 0, nil)
	case f.Sign == model.Membership && f.What() == model.RecoveryFile:
		r.file = f
	case f.Sign == model.Died:
		r.file = nil
	case f.Sign == model.StartedUp && r.file != nil:
		r.Forced, r.force, r.file = true, &force{line: r.file}, nil
	case f.Sign == model.VoteAsked && f.Has(model.HasIndex|model.HasLogTerm):
		r.setLast(f, f.Index, new(uint64(f.LogTerm)))
	case f.HasSign(model.VoteGranted, model.VoteRefused) && f.Has(model.HasLast) && f.Last > 0:
		r.setLast(f, f.Last, nil)
	}

	if !knowsLeader(f) || !f.Has(model.HasTerm) || !f.HasSign(model.LeaderKnown, model.RoleTaken) {
		return
	}
	if x := r.reset; x != nil && x.reusedTerm == nil && f.Term <= x.before.Term {
		x.reusedTerm = f
	}
	if r.led == nil || f.Term > r.led.Term {
		r.led, r.ledDir = f, r.dir
	}
}

// wasMember reports whether a member took part in a cluster with a leader before the start that a line belongs to.
func (s *replicaSet) wasMember(m *history.Member, f *history.Fact) bool {
	before := f.At - s.h.Timeouts(history.AtOnce)
	isLinked := len(history.Between(s.h.Disconnects[m.Index], 0, before)) > 0
	return slices.ContainsFunc(history.Between(s.h.FactsBy[m.Index], 0, before), knowsLeader) || isLinked && s.h.FirstLeaderAt < before
}

func namesCluster(facts []*history.Fact) bool {
	return slices.ContainsFunc(facts, func(f *history.Fact) bool { return f.What() == model.InCluster })
}

func knowsLeader(f *history.Fact) bool {
	return f.View == history.Leads || f.View == history.KnowsLeader
}

// setLast records the last entry. If term is nil, a term already known for the same index is kept.
func (r *logReader) setLast(f *history.Fact, index model.Index, term *uint64) {
	if term != nil || r.LastIndex == nil || *r.LastIndex != uint64(index) {
		r.LastTerm = term
	}
	r.lastIndexLine, r.LastIndex, r.From = f, new(uint64(index)), locate(f.Pos)
}

// readIdentity handles the line in which a starting node logs its member ID and cluster ID.
func (r *logReader) readIdentity(f *history.Fact) {
	if len(f.Symptom.Self) > 0 && f.Symptom.Self[0] != r.id { // a new member ID starts a new history
		r.id, r.led, r.reset = f.Symptom.Self[0], nil, nil
	}
	if f.Text != "" && f.Text != r.ClusterID {
		r.formerCluster, r.ClusterID, r.clusterLine, r.led, r.reset = r.ClusterID, f.Text, locate(f.Pos), nil, nil
	}
	if !f.IsForcedStart() {
		return
	}
	if r.force != nil && r.force.commit > 0 {
		return // it was the first forced start that removed the others
	}

	r.Forced, r.force = true, &force{line: f, commit: uint64(f.Commit)}
	if f.Has(model.HasIndex) {
		r.force.commit = uint64(f.Index)
	}
	if r.lastIndexLine != nil && !r.hasKnownLeaderBetween(r.member, r.lastIndexLine, f.Seq) {
		r.force.last = *r.LastIndex
	}
}

// readStart records the term and indexes with which a node starts, and compares them with its earlier ones.
func (r *logReader) readStart(f *history.Fact) {
	if r.started != nil && isSameStart(r.started, f) {
		return
	}

	hasLowerIndex := r.started != nil && f.Last < r.started.Last
	hasLowerTerm := r.led != nil && f.Term < r.led.Term
	hasStartedForced := r.force != nil && r.started != nil && r.started.Seq > r.force.line.Seq
	if hasStartedForced && (hasLowerIndex || hasLowerTerm) {
		r.Forced, r.force, r.led = false, nil, nil // it had forced a temporary copy, as k3s does at each start, or was restored since
	}

	isBackInFormerDir := r.reset != nil && r.reset.formerDir != "" && r.reset.formerDir == r.dir
	if x := r.reset; isBackInFormerDir && f.Term >= x.before.Term {
		r.reset, r.led, r.reversion = nil, nil, nil
		if x.reusedTerm != nil && x.isOtherElection() {
			r.reversion = f
		}
	}

	// Only a cluster ID shows that the start belongs to the same group: a library logs the same lines for every new group.
	if r.led != nil && r.ClusterID != "" && isTermReset(r.led.Term, f.Term) {
		if r.reset == nil {
			r.reset = &reset{before: r.led}
			if r.dir != r.ledDir {
				r.reset.formerDir = r.ledDir
			}
		}
		r.reset.start, r.led = f, nil
	} else if r.reset != nil && f.Term > r.reset.before.Term && r.reset.reusedTerm == nil {
		r.reset = nil // it has its old data again
	}

	if f.Term == 0 && f.Last == 0 {
		r.noteEmptyStart(f)
	}

	r.setLast(f, f.Last, nil)
	r.started = f
	if f.Has(model.HasCommit) {
		r.Commit, r.commitLine = new(uint64(f.Commit)), locate(f.Pos)
	}

	r.Applied, r.Damage, r.truncation = nil, "", ""
	if r.applied != nil {
		r.Applied, r.appliedLine, r.applied = new(uint64(r.applied.Applied)), locate(r.applied.Pos), nil
		r.compareWithDatabase(locate(f.Pos))
	}
}

// isSameStart reports whether two lines show one start. A collector may write a line twice.
func isSameStart(a, b *history.Fact) bool {
	isDuplicate := a.At == b.At && a.Term == b.Term && a.Last == b.Last
	return a.Pos == b.Pos || isDuplicate
}

// isTermReset reports whether a term has fallen further than a crash explains, which can lose only the last one.
func isTermReset(before, now model.Term) bool { return now+1 < before || now <= 1 && before > 1 }

// compareWithDatabase notes a log that ends before the entries that its database has applied.
func (n *node) compareWithDatabase(at *model.Where) {
	if last := generic.Deref(n.LastIndex); last == 0 || generic.Deref(n.Applied) <= last {
		return
	}

	n.truncation = say.Format("ends at entry {}, but the database has applied entry {}",
		stated(n.From, n.LastIndex), stated(n.appliedLine, n.Applied))
	if n.Damage == "" {
		n.Damage, n.damageLine = "the log "+n.truncation, at
	}
}

func (r *logReader) noteEmptyStart(f *history.Fact) {
	r.emptyStart, r.Forced, r.force = f, false, nil
	r.StartedEmpty = r.h.IsAligned && r.h.FirstLeaderAt < f.At-r.h.Timeouts(history.Missed)
	r.LastTerm, r.Commit = nil, nil
}

// hasKnownLeaderBetween reports whether m knows a leader between the line after and the sequence number until.
func (s *replicaSet) hasKnownLeaderBetween(m *history.Member, after *history.Fact, until int) bool {
	return slices.ContainsFunc(history.Between(s.h.FactsBy[m.Index], after.At, history.Forever), func(f *history.Fact) bool {
		return after.Seq < f.Seq && f.Seq < until && f.Group == s.group && knowsLeader(f)
	})
}

// isFinal reports whether m received no entry after f. Many followers do not log their leader, so silence is no evidence: f
// must be among the member's last lines.
func (s *replicaSet) isFinal(m *history.Member, f *history.Fact) bool {
	h := s.h
	soon := h.Timeouts(history.Missed)
	later := generic.Filter(history.Between(h.FactsBy[m.Index], f.At, history.Forever), func(x *history.Fact) bool {
		return x.Seq > f.Seq && (x.Group == s.group || x.Group == "")
	})
	hasEnded := slices.ContainsFunc(later, history.WithSign(model.Died, model.ShuttingDown))
	isLeaderless := h.IsAligned && !h.HasLeaderSince(f.End+1)

	switch {
	case slices.ContainsFunc(later, func(x *history.Fact) bool { return x.Group == s.group && knowsLeader(x) }):
		return false
	case f.IsUnconfiguredStart():
		staysLeaderless := isLeaderless && (hasEnded || members.ReadLogs(h).IsLeaderless(s.group))
		return staysLeaderless && staysUnconfigured(later)
	case !m.HasLog():
		return isLeaderless && h.End-f.End <= soon
	}

	isLogCurrent := hasEnded || isLeaderless || h.End-m.LastLineAt() <= soon
	return isLogCurrent && m.LastLineAt()-f.End <= soon
}

// staysUnconfigured reports whether the lines after an unconfigured start show that the node still has no member list.
func staysUnconfigured(later []*history.Fact) bool {
	takesPart := func(f *history.Fact) bool {
		startsConfigured := isStartWithIndex(f) && !f.IsUnconfiguredStart()
		return startsConfigured ||
			f.HasSign(model.CampaignBegun, model.LeaderLost, model.VoteGranted, model.AppendRefused, model.SnapshotApplied)
	}
	return slices.ContainsFunc(later, history.WithSign(model.CampaignBarred, model.Died)) && !slices.ContainsFunc(later, takesPart)
}

func isStartWithIndex(f *history.Fact) bool {
	return f.Sign == model.StartedUp && f.Has(model.HasIndex)
}
