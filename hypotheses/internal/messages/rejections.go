package messages

import (
	"fmt"
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/check"
	"github.com/raftdiag/raftdiag/internal/phrase"
	"github.com/raftdiag/raftdiag/timeline"
)

// A refusal is a follower's repeated rejection of appends at one index.
type refusal struct {
	follower, leader raftdiag.NodeID
	index            raftdiag.Index
	times            int
	isCommitted      bool // the follower has committed that index
	first, last      timeline.Proof
}

// findEndlessRejections looks for followers whose rejections never end. A correct leader backs up by one entry per
// rejection, or follows the hint, until it reaches an index at which both logs agree (Raft, section 5.3).
func (in *Input) findEndlessRejections() (results []*Result) {
	told := map[[2]raftdiag.NodeID]bool{}
	for _, l := range in.t.Lanes {
		for _, d := range [...]timeline.Direction{timeline.In, timeline.Out} {
			for _, c := range l.Channels(d) {
				if c.Type != raftdiag.MsgAppResp || told[[2]raftdiag.NodeID{c.From, c.To}] {
					continue
				}
				places := l.Receives(c)
				if d == timeline.Out {
					places = l.Sends(c)
				}
				if r, ok := in.findRejections(l, places); ok {
					r.follower, r.leader = c.From, c.To
					told[[2]raftdiag.NodeID{c.From, c.To}] = true
					found := in.judgeRejections(r)
					found.Node = r.follower
					results = append(results, found)
				}
			}
		}
	}
	return results
}

// findRejections examines the responses at the given positions that follow the last accept.
func (in *Input) findRejections(l *timeline.Lane, places []int32) (r refusal, ok bool) {
	count := map[raftdiag.Index]int{}
	isCommitted := true // all are at an entry that the follower has committed, which no leader may lack
	for _, i := range slices.Backward(places) {
		p := l.Proof(int(i))
		e := p.Event()
		isAtCommit := e.Has(raftdiag.HasIndex|raftdiag.HasCommit) && e.Index > 0 && e.Index == e.Commit
		isCommitted = isCommitted && isAtCommit
		if !e.Reject && isCommitted {
			continue // a follower responds to a stale append with its commit index, and appends nothing
		} else if !e.Reject {
			break
		}
		if !r.last.OK() {
			r.last = p
		}
		r.first = p
		if e.Has(raftdiag.HasIndex) {
			if count[e.Index]++; count[e.Index] > r.times {
				r.times, r.index, r.isCommitted = count[e.Index], e.Index, isCommitted
			}
		}
	}
	isRepeated := r.times > in.pat.Rounds || r.isCommitted && r.times > 1
	return r, isRepeated && !l.RestartBetween(r.first.I, r.last.I)
}

// isBackingOff reports whether the last of some rejections are at falling indexes: the leader
// is still searching for the entry at which the two logs agree.
func isBackingOff(rejects []timeline.Proof, rounds int) bool {
	n := len(rejects)
	return n > 1 && rejects[n-1].Event().Index < rejects[max(0, n-1-2*rounds)].Event().Index
}

// judgeRejections reports a fault of one follower if the group commits afterwards, and otherwise suspects a lost quorum.
func (in *Input) judgeRejections(r refusal) *Result {
	leader := "the leader"
	if r.leader != 0 {
		leader = "leader " + r.leader.String()
	}
	summary := fmt.Sprintf("node %s rejects appends from %s at entry %d (%s) and never accepts one",
		r.follower, leader, r.index, phrase.Times(r.times))
	if r.isCommitted {
		summary = fmt.Sprintf("node %s rejects appends from %s at entry %d (%s), although it has committed that entry",
			r.follower, leader, r.index, phrase.Times(r.times))
	}
	found := []cause{{"rejected", []raftdiag.NodeID{r.follower}, summary,
		check.AddQuotes(in.quote(r.first, "it rejects entry %d", r.index), in.quote(r.last, "it still rejects it")...)}}
	if in.findCommitSince(r.first).OK() {
		degraded := in.newDegraded(r.first, found, summary)
		degraded.stopMember(timeline.Matched, r.leader)
		return degraded
	}
	return in.suspect(in.newResult(check.Down, r.first, termAt(r.first), summary, found...), catalogue.NoQuorum,
		"add the logs of the other nodes to show whether a majority accepts", "the logs of the other nodes")
}
