package audit

import (
	"cmp"
	"slices"
	"sort"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/hypotheses/internal/why/rules"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/internal/catalog/rule"
	"github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// oldTermCommitted is broken where a leader commits an entry of an earlier term by counting its replicas (Raft, figure 8):
//
//	sending message  type=AppendEntries term=4 prev_log_index=7 prev_log_term=2 entries=0 commit=5
//	received message type=AppendEntriesReply term=4 success=true
//	committed        commit=7
var oldTermCommitted = &invariant{
	Rule: &rule.Rule{
		Name: causes.OldTermCommitted, Part: rules.CommitPart, Cause: causes.OldTermCommitted, IsMust: true,
		Title: "count copies only for an entry of the current term",
		Step:  "Commit index N only if log[N].term equals currentTerm",
		Paper: "section 5.4.2",
	},
	Needs:    exchanges | stage.AppendTerms | stage.AppendCommits,
	Severity: Fault, Violation: causes.OldTermCommitted, SuitsAnyLog: true,
	Says: "{leader} of term {term} commits entry {index}, which is from an earlier term, before any entry of its own term",
}

func (r *run) checkOldTermCommits() {
	for _, ten := range r.timeline.Tenures() {
		if ten.Lane != nil && !ten.Lane.Adrift && ten.End-ten.Begin >= 2 {
			r.checkFirstCommit(ten)
		}
	}
}

// checkFirstCommit checks the first rise of a leader's commit index after an accept.
func (r *run) checkFirstCommit(ten *timeline.Tenure) {
	l := ten.Lane
	shown, ok := findFirstCommit(ten)
	if !ok {
		return
	}

	before, _ := l.CommitAt(shown.I + 1)
	n := sort.Search(ten.End-shown.I-1, func(i int) bool { now, _ := l.CommitAt(shown.I + i + 2); return now > before })
	if n == ten.End-shown.I-1 {
		return
	}

	rise := l.Proof(shown.I + 1 + n)
	now, _ := l.CommitAt(rise.I + 1)
	old, ok := findOlderUpTo(ten, now, rise.I)
	if !ok || !isAcceptedBetween(l, shown.I, rise.I, 0) {
		return
	}

	// The last index of a vote request may be a length.
	if g := r.findAudited(ten); g != nil && g.firstWrite.at.OK() && g.firstWrite.value <= int64(now) {
		return
	}

	// Commits may be logged entry by entry, and the leader's own entry then follows. Once that is accepted, all before it are safe.
	last := old.Event().Index
	next, _ := l.First(model.Received, rise.I, ten.End)
	then, _ := l.CommitAt(cmp.Or(next.I, ten.End))
	isMatched := slices.ContainsFunc(l.All(model.ProgressRow, shown.I, rise.I), func(p timeline.Proof) bool {
		row := p.Event()
		return row.Peer != l.Node && row.Match > last
	})
	if then > last || isMatched || isAcceptedBetween(l, shown.I, rise.I, last+1) || r.isOnEveryVoter(ten, rise) {
		return
	}

	values := say.Values{"term": say.Term(old, int64(ten.Term)), "last": say.Index(old, int64(last)), "index": say.Index(rise, int64(now))}
	r.blame(oldTermCommitted, rise, int64(ten.Term), values,
		mark(old, "entry {last} is from a term before {term}"), mark(rise, "the commit index is {index}"))
}

// isOnEveryVoter reports whether each voter has sent a leader an accept before a commit. No later leader can lack an entry that all
// voters store (section 5.4.2).
func (r *run) isOnEveryVoter(ten *timeline.Tenure, commit timeline.Proof) bool {
	l := ten.Lane
	voters := r.fewestVoters(commit)
	if voters == nil {
		voters = r.timeline.Nodes

		// Hardly any cluster has two voters, so these logs show only a part of theirs.
		const smallestCluster = 3
		if len(voters) < smallestCluster {
			return false
		}
	}

	index, _ := l.CommitAt(commit.I + 1)
	mayCover := func(reply *line) bool { return orUnbounded(reply.index()) >= int64(index) }
	return !slices.ContainsFunc(voters, func(voter model.NodeID) bool {
		replies := timeline.Channel{From: voter, To: l.Node, Type: model.MsgAppResp}
		return voter != l.Node && !isAcceptedOn(l, replies, ten.Begin, commit.I, mayCover)
	})
}

// findFirstCommit returns the first line of a leadership that prints the leader's commit index.
func findFirstCommit(ten *timeline.Tenure) (timeline.Proof, bool) {
	for i := ten.Begin; i < ten.End; i++ {
		e := ten.Lane.Event(i)
		isStateRow := e.Kind == model.State || e.Kind == model.LogRow || e.Kind == model.Ready
		isSentAppend := e.Kind == model.Sent && e.Type == model.MsgApp // a heartbeat may carry a lower commit index
		if e.Has(model.HasCommit) && (isStateRow || isSentAppend) {
			return ten.Lane.Proof(i), true
		}
	}
	return timeline.Proof{}, false
}

// findOlderUpTo returns a line before end that shows the leader's entries up to index to be from earlier terms: its vote
// request, or the append of its first entry.
func findOlderUpTo(ten *timeline.Tenure, index model.Index, end int) (timeline.Proof, bool) {
	l := ten.Lane
	for _, c := range l.Channels(timeline.Out) {
		if c.Type != model.MsgVote && c.Type != model.MsgApp {
			continue
		}

		for _, i := range l.MessagesAround(timeline.Out, c, ten.Term) {
			if int(i) >= end {
				break
			}
			p := l.Proof(int(i))
			e := p.Event()
			if e.Term != ten.Term || !e.Has(model.HasTerm|model.HasIndex) || e.Index < index {
				continue
			}
			if c.Type == model.MsgVote || e.Has(model.HasLogTerm) && e.LogTerm < ten.Term {
				return p, true
			}
		}
	}
	return timeline.Proof{}, false
}

// isAcceptedBetween reports whether l receives an acknowledgement of at least index between two positions.
func isAcceptedBetween(l *timeline.Lane, from, to int, index model.Index) bool {
	covers := func(reply *line) bool { return reply.Index >= index }
	return slices.ContainsFunc(l.Channels(timeline.In), func(c timeline.Channel) bool {
		return c.Type == model.MsgAppResp && isAcceptedOn(l, c, from, to, covers)
	})
}

// isAcceptedOn reports whether l receives a fitting acknowledgement from one follower between two positions.
func isAcceptedOn(l *timeline.Lane, replies timeline.Channel, from, to int, fits func(*line) bool) bool {
	positions := l.Receives(replies)
	for _, i := range positions[sort.Search(len(positions), func(k int) bool { return int(positions[k]) > from }):] {
		if int(i) > to {
			break
		}
		if reply := lineAt(l.Proof(int(i))); !reply.Reject && fits(&reply) {
			return true
		}
	}
	return false
}
