package gates

import (
	"fmt"
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/phrase"
	"github.com/raftdiag/raftdiag/timeline"
)

// A refusal is a follower that rejects appends at one index again and again.
type refusal struct {
	follower, leader raftdiag.NodeID
	index            raftdiag.Index
	times            int
	first, last      timeline.Proof
}

// rejections looks for followers whose rejections never end: a leader that goes
// back one entry for each rejection, or takes the follower's hint, comes to an
// index where both logs agree (Raft, section 5.3).
func (j *judgement) rejections() {
	blamed := map[string]bool{}
	for _, e := range j.episodes {
		if e.Impact != raftdiag.NoImpact && e.stall != nil {
			return // the entry that waits tells it
		}
		for _, c := range e.Causes {
			for _, n := range c.Nodes {
				blamed[n] = true
			}
		}
	}
	told := map[[2]raftdiag.NodeID]bool{}
	for _, l := range j.t.Lanes {
		for _, d := range [...]timeline.Direction{timeline.In, timeline.Out} {
			for _, c := range l.Channels(d) {
				if c.Type != raftdiag.MsgAppResp || told[[2]raftdiag.NodeID{c.From, c.To}] || blamed[c.From.String()] {
					continue
				}
				places := l.Receives(c)
				if d == timeline.Out {
					places = l.Sends(c)
				}
				if r, ok := j.findRejections(l, places); ok {
					r.follower, r.leader = c.From, c.To
					told[[2]raftdiag.NodeID{c.From, c.To}] = true
					j.refuses(r)
				}
			}
		}
	}
}

// findRejections looks at the answers after the last one that accepts.
func (j *judgement) findRejections(l *timeline.Lane, places []int32) (r refusal, ok bool) {
	count := map[raftdiag.Index]int{}
	for _, i := range slices.Backward(places) {
		p := l.Proof(int(i))
		e := p.Event()
		if !e.Reject {
			break
		}
		if !r.last.OK() {
			r.last = p
		}
		r.first = p
		if e.Has(raftdiag.HasIndex) {
			if count[e.Index]++; count[e.Index] > r.times {
				r.times, r.index = count[e.Index], e.Index
			}
		}
	}
	return r, r.times > j.pat.Rounds && !l.RestartBetween(r.first.I, r.last.I)
}

// refuses files a refusal: a fault of one follower where others let the leader
// commit, and an open question where nothing shows that they do.
func (j *judgement) refuses(r refusal) {
	leader := "the leader"
	if r.leader != 0 {
		leader = "leader " + r.leader.String()
	}
	summary := fmt.Sprintf("node %s rejects the appends of %s at entry %d, %s, and never accepts one", r.follower, leader, r.index, phrase.Times(r.times))
	found := []cause{{"rejected", []raftdiag.NodeID{r.follower}, summary, check.AddQuotes(j.quote(r.first, "it rejects entry %d", r.index), j.quote(r.last, "and still does")...)}}
	if j.hasCommitAfter(r) {
		j.slight(r.first, found, summary)
		return
	}
	role, _ := r.first.Lane.RoleAt(r.first.I + 1)
	ep := j.plain(catalogue.NoQuorum, timeline.Matched, r.first, role.Term, summary)
	j.settle(ep, found)
	j.unsettle(ep, catalogue.NoQuorum, "give the logs of the other nodes: they show whether a majority accepts", []string{"the logs of the other nodes"})
}

// hasCommitAfter reports whether a commit index rises after the first rejection.
func (j *judgement) hasCommitAfter(r refusal) bool {
	l := r.first.Lane
	_, hi := l.Bounds()
	before, ok := l.CommitAt(r.first.I)
	after, _ := l.CommitAt(hi)
	return ok && after > before
}
