package lab

import (
	"slices"
	"time"

	"go.etcd.io/raft/v3/raftpb"

	"github.com/raftdiag/raftdiag/cluster"
)

// An Explanation is why a run of one group has not committed since its last commit, by the simulator's records alone.
type Explanation struct {
	LastCommit cluster.Moment

	Points  []string // the hypotheses that are right if the run is stalled
	Touched []string // those at which any message of the run ended
}

// Explain follows the stuck entries of a run. It ignores one whose leader had it for less than flight, since its messages may
// just have been on their way.
func Explain(o *cluster.Outcome, flight time.Duration) Explanation {
	faulty := *o
	faulty.Messages = dropRepairs(o.Messages)

	entries := slices.DeleteFunc(listStuckEntries(&faulty), func(e *stuckEntry) bool { return e.to.Sub(e.from) < flight })
	return Explanation{LastCommit: lastCommit(o), Points: explainEntries(o, entries), Touched: touchedPoints(o)}
}

// dropRepairs returns the messages without each rejection that its leader has stepped, and the append that it answers. No fault
// has ended those exchanges, which are common when many appends are in flight and overtake each other.
func dropRepairs(messages []cluster.Message) (kept []cluster.Message) {
	type exchange struct{ leader, follower, term, previous uint64 }
	rejections := map[exchange]int{}

	for _, m := range slices.Backward(messages) {
		isStepped := m.Fate == cluster.Arrived && !m.IsUnstepped
		begun := exchange{m.From, m.To, m.Term, m.Index}

		switch {
		case isStepped && m.Type == raftpb.MsgAppResp && m.Reject:
			rejections[exchange{m.To, m.From, m.Term, m.Index}]++
		case isStepped && m.Type == raftpb.MsgApp && rejections[begun] > 0:
			rejections[begun]--
		default:
			kept = append(kept, m)
		}
	}

	slices.Reverse(kept)
	return kept
}
