package members

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
)

// The tail of a log may lack the lines that tie its writer to the ID or address by which peers know it. The table would then
// list that member twice: once for its log, and once as a member without one.

// pairUnidentified pairs each such log with a member that may have written it, so that only one of the two is listed. The pairs
// are no identities, and nothing else is concluded from them. The statuses must not yet include the timeouts of cut-off members.
func (l *Logs) pairUnidentified() {
	h := l.h
	logs := generic.Filter(h.Members, func(m *history.Member) bool { return h.LogsAsServer(m) && !m.IsUnattributed })
	if len(logs) < AssumedVoters { // fewer are more likely the survivors' logs
		return
	}

	for _, m := range h.Members {
		isListed := h.IsVoter(m, "") || m == h.Groups[""].Leader
		if !isListed || m.HasLog() {
			continue
		}

		i := slices.IndexFunc(logs, func(log *history.Member) bool { return l.mayBeSame(log, m) })
		if i < 0 {
			continue
		}

		// Keep the row that says more.
		if l.StatusOf(m).IsAbsent() {
			l.listedAs[logs[i]] = m
		} else {
			l.listedAs[m] = logs[i]
		}
		logs = slices.Delete(logs, i, i+1)
	}
}

// mayBeSame reports whether nothing distinguishes the writer of a log from a member without one.
func (l *Logs) mayBeSame(writer, m *history.Member) bool {
	hasOtherAlias := slices.ContainsFunc(writer.Aliases, func(own string) bool {
		return slices.ContainsFunc(m.Aliases, func(w string) bool { return history.KindOf(w) == history.KindOf(own) })
	})
	isItsPeer := slices.ContainsFunc(l.h.FactsAbout[m.Index], func(f *history.Fact) bool { return f.By == writer })
	outlivesIt := l.StatusOf(m).IsAbsent() && writer.LastLineAt() > l.AbsentSince(m)
	return !hasOtherAlias && !isItsPeer && !outlivesIt && !l.StatusOf(writer).IsAbsent()
}
