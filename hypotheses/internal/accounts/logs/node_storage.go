package logs

import (
	"cmp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/hypotheses/internal/where"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// findStorageFault looks for a storage error on a node, or else for repeatedly slow storage.
func (in *input) findStorageFault(l *timeline.Lane) []*span {
	lo, hi := l.Bounds()
	if p, ok := l.First(model.StorageFailed, lo, hi); ok {
		return in.judgeStorageError(p)
	}

	slow := generic.Filter(l.All(model.Slow, lo, hi), func(p timeline.Proof) bool { return where.IsAboutStorage(p.Event().Text) })
	if len(slow) < in.patience.Rounds {
		return in.findSlowWrites(l)
	}

	first, last := slow[0], slow[len(slow)-1]
	return one(in.newDegraded(first,
		[]cause{{causes.SlowDisk, []model.NodeID{l.Node},
			say.Format("node {}'s storage is slow ({})[[: {} took {}]]", say.ID(in, l.Node), say.Times(len(slow)), sayText(first), say.Took(first)),
			check.AddQuotes(in.quote(first, "first occurrence"), in.quote(last, "last occurrence")...)}},
		say.Format("node {}'s storage is slow", say.ID(in, l.Node))))
}

// findSlowWrites infers a slow disk from timestamps: the node's loop repeatedly delays work by a heartbeat interval after
// iterations that write, but rarely after those that do not.
func (in *input) findSlowWrites(l *timeline.Lane) []*span {
	t := l.Turns()
	if n := len(t.Slow); n < 2*in.patience.Rounds || 2*n < t.Writes || n < 4*t.Others {
		return nil
	}

	first, last := t.Slow[0], t.Slow[len(t.Slow)-1]
	return one(in.newDegraded(first,
		[]cause{{causes.SlowDisk, []model.NodeID{l.Node},
			say.Format(
				"incoming messages on node {} wait {} for disk writes ({}), with a heartbeat interval of {}: its disk is too slow for this cluster",
				say.ID(in, l.Node), say.Median(first, t.Wait), say.Times(len(t.Slow)), say.Median(first, t.Beat)),
			check.AddQuotes(in.quote(first, "the first slow write"), in.quote(last, "the last slow write")...)}},
		say.Format("node {}'s writes are slow", say.ID(in, l.Node))))
}

// judgeStorageError judges a storage error. It is known to have blocked no write only if the node commits afterwards, or the
// other voters form a quorum and commit.
func (in *input) judgeStorageError(p timeline.Proof) []*span {
	l := p.Lane
	found := []cause{in.storageErrorCause(p)}
	_, hi := l.Bounds()
	before, _ := l.CommitAt(p.I)
	after, _ := l.CommitAt(hi)
	if voters := in.allVoters(); after > before || in.canOthersCommit(l.Node, map[model.NodeID]timeline.Proof{l.Node: p}, &voters) {
		return one(in.newDegraded(p, found, say.Format("node {}'s storage failed, and a quorum kept working", say.ID(in, l.Node))))
	}

	role, _ := l.RoleAt(p.I)
	r := in.newSpan(check.Open, p, role.Term, found[0].summary, found...)
	r.SuspectAny(catalogue.Points, found[0].evidence, "add later logs from all nodes to show whether a majority is still working")
	return one(r)
}

// mentions reports whether a text has one of the words, which are in lower case.
func mentions(text string, words ...string) bool {
	text = strings.ToLower(text)
	return slices.ContainsFunc(words, func(w string) bool { return strings.Contains(text, w) })
}

// findLostHardState looks for a node that comes back with its log and without its term. One
// that has lost both has lost its disk.
func (in *input) findLostHardState(l *timeline.Lane) []*span {
	vote, row, was, now, ok := in.timeline.TermLostAfterRestart(l)
	hasLostLog := func(v *violation) bool {
		return v.Name == causes.LogLost && slices.Contains(v.Nodes, in.NodeName(l.Node))
	}
	if !ok || in.isTrace() || slices.ContainsFunc(in.violations, hasLostLog) {
		return nil
	}

	lastRow, last, _ := l.LastRow(row.I, row.I+16)
	last = max(last, row.Event().Last)
	if last <= 1 {
		return nil
	}

	found := cause{causes.HardstateUnpersisted, []model.NodeID{l.Node},
		say.Format("node {} restarts with its log up to {}, but in term {} instead of {}: its {} was not persisted",
			say.ID(in, l.Node), sayIndex(cmp.Or(lastRow, row), last), sayTerm(row, now), sayTerm(vote, was), say.Part(in.word("{HardState}"))),
		check.AddQuotes(in.quote(vote, "it voted or responded in term {}", sayTerm(vote, was)),
			in.quote(row, "after a restart its term is {}", sayTerm(row, now))...)}
	r := in.newDegraded(row, []cause{found}, say.Format("node {} lost its term and vote in a restart, but kept its log", say.ID(in, l.Node)))
	r.isBreach = true
	return one(r)
}
