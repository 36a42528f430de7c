package diagnose

import (
	"fmt"
	"slices"

	"github.com/raftdiag/raftdiag/model"
)

// withdrawMixedGroups accuses nobody if a key that raftdiag does not know separates the statements of several Raft groups. Read as
// one group, they would break almost every invariant.
func (l *Logs) withdrawMixedGroups(r *model.Report) {
	if r.Verdict == nil || *r.Verdict == model.Healthy {
		return
	}

	if key := l.FindGroupKey(listAccusingLines(r)); key != "" {
		l.withdraw(r, fmt.Sprintf("the key %q seems to separate several Raft groups, whose lines conflict if they are read as one", key),
			fmt.Sprintf(`log %q under the key "group", or pass --format-file with "fields: {keys: {%s: group}}"`, key, key), "")
	}
}

// listAccusingLines returns the first few lines that the findings of a report rest on.
func listAccusingLines(r *model.Report) (lines []model.Position) {
	const mostLines = 8 // the lines around each are read again
	add := func(quotes []model.Quote) {
		for _, q := range quotes {
			if len(lines) < mostLines && !slices.Contains(lines, q.Position()) {
				lines = append(lines, q.Position())
			}
		}
	}

	for i := range r.Groups {
		for _, breach := range r.Groups[i].Breaches() {
			add(breach.Proof)
		}
		for _, violation := range r.Groups[i].Violations {
			add(violation.Evidence)
		}
	}

	for i := range r.Groups {
		for _, episode := range r.Groups[i].Episodes {
			for _, finding := range episode.Hypotheses {
				add(finding.Evidence)
			}
		}
	}
	return lines
}
