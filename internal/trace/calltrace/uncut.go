package calltrace

// The calls after a cutoff matter only if they break safety, and judging the trace again adds half its cost. Most clusters just go
// on replicating. A violation that calls prove needs more: two leaders and a double vote need an election, and a conflict needs two
// different entries that are committed at one index.

import (
	"slices"

	"github.com/raftdiag/raftdiag/model"
)

// mostLaterCommits bounds the entries that are compared. A cluster with more is judged again.
const mostLaterCommits = 1 << 14

// laterWork is what a cluster did after its cutoff.
type laterWork struct {
	mayBeUnsafe bool
	commits     map[model.Index]Entry
}

type roleInTerm struct {
	role model.Role
	term model.Term
	vote model.NodeID
}

func roleOf(s *State) roleInTerm { return roleInTerm{s.Role, s.Term, s.Vote} }

// add takes a call after the cutoff.
func (w *laterWork) add(c *Call) {
	if w.mayBeUnsafe {
		return
	}

	// The violations of another library are found in its events.
	library := model.System(c.Instance.Cluster.Library)
	hasContract := slices.Contains([]model.System{"", model.RaftRs, model.EtcdRaft, model.HashicorpRaft}, library)
	w.mayBeUnsafe = c.concernsElection() || !hasContract || len(w.commits) >= mostLaterCommits

	w.compareCommits(c.Committed)
	for _, e := range c.Committed {
		if w.commits == nil {
			w.commits = map[model.Index]Entry{}
		}
		w.commits[e.Index] = e
	}
}

// concernsElection reports whether a call after the cutoff starts a node, changes a role, a term or a vote, or steps a vote.
func (c *Call) concernsElection() bool {
	hasNewRole := c.State != nil && roleOf(c.State) != c.Instance.roleAtCutoff
	stepsVote := c.Op == Step && c.Message.Type == model.MsgVoteResp
	setsRole := c.Op == SetTerm || c.Op == SetRole // hashicorp/raft, whose calls have no state
	return c.Op == New || setsRole || hasNewRole || stepsVote
}

// compareCommits takes entries that a node has committed at any time.
func (w *laterWork) compareCommits(entries []Entry) {
	for _, e := range entries {
		if later, isKnown := w.commits[e.Index]; isKnown && later != e {
			w.mayBeUnsafe = true
		}
	}
}

// Uncut returns the trace without cutoffs, and passes its events to the functions that open returns for each source. It returns nil
// if nothing after a cutoff can break safety. The result has the same clusters, and is valid until t is closed.
func (t *Trace) Uncut(open func(source string, order int) func(*model.Event)) *Trace {
	if !slices.ContainsFunc(t.Clusters, func(c *Cluster) bool { return c.later.mayBeUnsafe }) {
		return nil
	}
	return t.Whole(open)
}

// Whole is like [Trace.Uncut], whatever follows the cutoffs.
func (t *Trace) Whole(open func(source string, order int) func(*model.Event)) *Trace {
	whole := &Trace{spool: t.spool, dictionary: t.dictionary}
	emitters := map[string]func(*model.Event){}
	for _, s := range t.segments {
		if emitters[s.source] == nil {
			emitters[s.source] = open(s.source, len(emitters))
		}

		again := *s
		again.emit = emitters[s.source]
		whole.segments = append(whole.segments, &again)
	}

	_ = whole.Join(TestOfThread) // it has accepted these calls before
	whole.Emit()
	return whole
}
