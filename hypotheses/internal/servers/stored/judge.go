package stored

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/statuses"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// mostCompared limits the number of groups whose data is compared, since each takes a pass over all lines.
const mostCompared = 16

// A Data holds the copies of one group's data, for advice on which to keep.
type Data struct {
	*replicaSet
	HasDirectories bool
}

// Judge adds the claims from the newest status outputs and the stored data to ends. It appends a group for data directories
// without logs, and returns the data by group index.
func Judge(groups []model.Group, ends check.Endings, histories history.Histories, outputs []*model.Event,
	o check.Options) ([]model.Group, map[int]Data) {
	isStored := func(e *model.Event) bool { return e.Status.Stored != nil }
	byIndex := map[int][]*model.Event{}
	byName := statuses.SortByGroup(outputs)
	for _, name := range generic.SortedKeys(byName) {
		at := statuses.FindGroup(groups, name, byName[name])
		if at < 0 && o.Groups == nil && slices.ContainsFunc(byName[name], isStored) {
			g, r := judgeDirectories(name)
			g.Members = statuses.Read(byName[name], nil, o).ListMembers()
			at, groups, ends[name] = len(groups), append(groups, g), []*check.Result{r}
		}
		byIndex[at] = append(byIndex[at], byName[name]...)
	}

	data := map[int]Data{}
	for i := range groups {
		g, own, logs := &groups[i], byIndex[i], ends.FindLogEnd(groups[i].Group)
		h, name := histories.FindGroup(g.Group)
		logsMatter := logs != nil && (g.Group == "" || logs.Claim.State() != model.Fine)
		hasRoom := len(data) < mostCompared && (len(own) > 0 || logsMatter)
		if !hasRoom && !h.MayBreakSafety(name) {
			continue
		}

		set, outputs := newReplicaSet(h, name, g.Members, o), statuses.Read(own, g.Nodes, o)
		for _, e := range own {
			set.addStatus(outputs.NameOf(e), e)
		}

		if asked := generic.Filter(own, func(e *model.Event) bool { return !isStored(e) }); len(asked) > 0 {
			ends[g.Group] = append(ends[g.Group], statuses.Read(asked, g.Nodes, o).JudgeEnd(g, logs, findLastChange(h))...)
		}

		isMismatch := logs != nil && logs.Claim.IsFailing() && logs.Claim.CauseName() == causes.ClusterIDMismatch
		ends[g.Group] = append(ends[g.Group], set.listClaims(isMismatch)...)
		data[i] = Data{set, slices.ContainsFunc(own, isStored)}
	}
	return groups, data
}

// Recommend returns whose data to keep, or nil if that does not matter for these findings. f may be nil.
func (s Data) Recommend(f *model.Findings) *model.Data {
	if s.replicaSet == nil || f == nil || f.Symptom == nil {
		return nil
	}

	state := f.Symptom.State
	lacksQuorum := state == model.Down && causes.Has(generic.Deref(f.Cause).Rule, causes.LacksQuorum)
	mayNeedRecovery := lacksQuorum || (state == model.Down || state == model.Impaired) && s.hasEvidence()
	if !s.HasDirectories && !mayNeedRecovery {
		return nil
	}
	return s.recommend(state != model.Down && state != model.Open && f.Symptom.Scope == model.ClusterScope)
}

// findLastChange returns the time of the last error, start, stop or leader in the logs. h may be nil.
func findLastChange(h *history.History) (at model.Stamp) {
	if h == nil || !h.HasStamps {
		return model.NoStamp
	}
	for _, f := range h.Facts {
		if history.IsError[f.Sign] || f.BeginsRun || f.Sign == model.ShuttingDown || knowsLeader(f) {
			at = max(at, f.End)
		}
	}
	return at
}

// judgeDirectories returns the group and the result for data directories without logs.
func judgeDirectories(name string) (model.Group, *check.Result) {
	g := check.NewGroup(name)
	q := statuses.Question{Says: "data directories do not show whether the cluster is running",
		Ask: "add the logs of the nodes", About: catalogue.Points}
	g.Episodes = append(g.Episodes, check.NewEpisode(q.Result()))
	check.Describe(&g, "", nil)

	const says = "These data directories show no corruption or conflict. They do not show whether the cluster is running."
	symptom := check.NewSymptom(model.Open, model.ProvenBasis, says, nil, nil)
	symptom.Episode = new(0)
	symptom.Steps = []model.AnswerStep{{Run: []string{},
		Says: "If the cluster has a problem, run raftdiag again with the nodes' logs as well as the directories."}}
	return g, check.NewClaim(check.Directories, "", model.Findings{Symptom: symptom})
}
