package screen

import (
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
)

// staleAfter is for how long steady logs may pause: three of the usual election timeouts.
const staleAfter = 3 * time.Second

// IsOutdated reports whether a live view must stop showing an answer after its logs have been quiet for some time. Only DOWN and
// UNSAFE stay, since the other answers imply that writes commit.
func IsOutdated(r *model.Report, a *model.Answer, quiet time.Duration) bool {
	return quiet >= staleAfter && a.State != model.Down && !a.Unsafe && logsSteadily(r)
}

// SayOutdated is the headline that replaces such an answer.
func SayOutdated(quiet time.Duration) string {
	return "No new line for " + phrase.Duration(quiet.Truncate(time.Second)) + ": all nodes may be paused, or their logs have stopped."
}

// logsSteadily reports whether the logs have several messages a second. Those of a server are quiet while all is well.
func logsSteadily(r *model.Report) bool {
	const leastRate = 2 // a heartbeat every second, to each of two followers

	var messages int64
	for _, p := range deref(answer.MainGroup(r)).Ledgers.Pairs {
		messages += max(p.Sent, p.Delivered)
	}
	extent := answer.NewSource(r).Extent()
	return messages > 0 && float64(messages) >= leastRate*extent.To.Sub(extent.From).Seconds()
}
