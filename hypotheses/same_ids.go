package hypotheses

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/decision"
	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// The merged logs of clusters with the same IDs prove neither a fault nor health, so their group is left undecided.

// leastSharedIDs is how many IDs must run twice. A single one is a misconfiguration of one cluster, and is reported as a duplicate ID.
const leastSharedIDs = 2

// sameIDsNote names the note that marks such a group between [Alone] and [Conclude].
const sameIDsNote = "same-ids"

// judgeSameIDs returns the group for lives whose messages are those of several clusters, and whether they are.
func judgeSameIDs(lives []*timeline.Timeline) (model.Group, bool) {
	all := timeline.ListConcurrentLogs(lives)

	// One pair that differs is enough: the followers of two clusters may log the same messages.
	i := slices.IndexFunc(all, func(logs timeline.ConcurrentLogs) bool { return logs.Differ })
	if len(all) < leastSharedIDs || i < 0 {
		return model.Group{}, false
	}

	g := newSameIDsGroup(lives[0].Group, describeSameIDs(len(all), all[i].Sources))
	g.Notes = append(g.Notes, model.Note{Name: sameIDsNote, Summary: g.Summary, Evidence: []model.Quote{}})
	return g, true
}

// listSameIDs returns the summary of each group that judgeSameIDs has left undecided, by its name.
func listSameIDs(groups []model.Group) map[string]string {
	summaries := map[string]string{}
	for i := range groups {
		for _, n := range groups[i].Notes {
			if n.Name == sameIDsNote {
				summaries[groups[i].Group] = n.Summary
			}
		}
	}
	return summaries
}

// findSameIDs returns the summary for a group whose server logs are those of several clusters, or "".
func findSameIDs(histories history.Histories, group string) string {
	h, _ := histories.FindCluster(group)
	if h == nil {
		return ""
	}

	pairs := h.ListDuplicatedLogs()
	if len(pairs) < leastSharedIDs {
		return ""
	}

	a, b := pairs[0][0], pairs[0][1]
	if a.Source == b.Source {
		return describeSameIDs(len(pairs), [2]string{a.Writer, b.Writer})
	}
	return describeSameIDs(len(pairs), [2]string{a.Source, b.Source})
}

// describeSameIDs takes the number of IDs that run twice, and the logs of one of them.
func describeSameIDs(ids int, logs [2]string) string {
	slices.Sort(logs[:])
	return say.Format("these logs seem to be of several clusters with the same IDs: {} each run twice at once, as in {} and {}",
		say.CountOf(ids, "ID"), say.Input(logs[0]), say.Input(logs[1]))
}

func newSameIDsGroup(name, summary string) model.Group {
	doubt := newDoubt(summary, "pass one cluster's folder or files at a time")
	doubt.ToDecide.Read = true // so that no status command is suggested first
	for _, h := range catalogue.Points {
		f := doubt.Finding(h)
		f.Says, f.Missing = "the logs of several clusters are mixed", nil
	}

	g := check.NewGroup(name)
	decision.LeaveUndecided(&g, doubt)
	return g
}
