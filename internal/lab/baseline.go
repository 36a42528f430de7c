package lab

import (
	"cmp"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/internal/lab/simlog"
	"github.com/raftdiag/raftdiag/model"
)

// A Baseline is a naive diagnosis method that raftdiag is compared with.
type Baseline struct {
	Name string
	Ask  func(r *Run, files []simlog.File, rng *rand.Rand) *model.Report
}

// Baselines returns all baselines.
func Baselines() []Baseline {
	return []Baseline{
		{"grep", func(_ *Run, files []simlog.File, _ *rand.Rand) *model.Report { return grep(files) }},
		{"merge", func(_ *Run, files []simlog.File, _ *rand.Rand) *model.Report { return merge(files) }},
		{"random", func(_ *Run, _ []simlog.File, rng *rand.Rand) *model.Report {
			return guess(pick(rng, "", "no-leader", "proposal-dropped", "no-broadcast", "no-delivery",
				"no-response", "no-quorum", "no-commit-advance", "apply-stalled"))
		}},
	}
}

// Compare grades a baseline's guess by the same rules as raftdiag's diagnosis.
func (r *Run) Compare(b Baseline, files []simlog.File, d Damage) *Scorecard {
	m := &Scorecard{Tool: b.Name, Case: r.Case.Name, Seed: r.Seed, Damage: d.Name, Voice: r.Style.Voice, Impact: r.Impact}
	r.fill(m, d, Diagnosis{Report: b.Ask(r, files, source(r.Seed, b.Name+" "+r.Case.Name))})
	return m
}

// A known message maps a substring to the diagnosis that the grep baseline gives for it.
type known struct{ words, point, cause string }

var knownMessages = []known{
	{"connection refused", "no-delivery", "connection-refused"},
	{"no address for", "no-delivery", "no-address"},
	{"deadline exceeded", "no-delivery", "slow-network"},
	{"deadlineexceeded", "no-delivery", "slow-network"},
	{"operation timed out", "no-delivery", "slow-network"},
	{"failed to decode", "no-delivery", "undecodable"},
	{"cluster id mismatch", "no-delivery", "cluster-id-mismatch"},
	{"certificate", "no-delivery", "tls-failure"},
	{"buffer full", "no-delivery", "buffer-full"},
	{"reject=true", "no-quorum", "rejected"},
	{`reject":true`, "no-quorum", "rejected"},
	{`reject": true`, "no-quorum", "rejected"},
	{"candidate", "no-leader", "election-storm"},
	{"proposal_dropped", "proposal-dropped", "not-leader"},
	{"failed to propose", "proposal-dropped", "not-leader"},
	{"database space exceeded", "proposal-dropped", "quota-exceeded"},
	{"panic", "no-quorum", "dead-voters"},
	{"tocommit(", "no-quorum", "log-lost"},
	{"no space left", "no-quorum", "disk-full"},
	{"paused=true", "no-broadcast", "progress-paused"},
	{`paused":true`, "no-broadcast", "progress-paused"},
	{"statesnapshot", "no-broadcast", "snapshot-pending"},
	{"i/o took", "no-commit-advance", "slow-disk"},
	{"failed to process message", "no-response", "step-error"},
	{"step_failed", "no-response", "step-error"},
	{"timed out after", "apply-stalled", "waiter-not-notified"},
	{"proposal_timeout", "apply-stalled", "waiter-not-notified"},
}

// grep counts lines with known messages. The most frequent one determines the failure point.
func grep(files []simlog.File) *model.Report {
	counts := make([]int, len(knownMessages))
	for _, f := range files {
		for _, l := range f.Lines {
			text := strings.ToLower(l.Text)
			for i, k := range knownMessages {
				if strings.Contains(text, k.words) {
					counts[i]++
				}
			}
		}
	}

	order := make([]int, 0, len(counts))
	for i, n := range counts {
		if n > 0 {
			order = append(order, i)
		}
	}

	slices.SortStableFunc(order, func(a, b int) int { return cmp.Compare(counts[b], counts[a]) })
	var points, causes []string
	for _, i := range order {
		if k := knownMessages[i]; !slices.Contains(points, k.point) {
			points = append(points, k.point)
		}
		causes = append(causes, knownMessages[i].cause)
	}

	if len(points) == 0 {
		return guess("")
	}

	r := guess(points[0], points[1:]...)
	for _, c := range causes {
		e := &r.Groups[0].Episodes[0]
		e.Causes = append(e.Causes, model.Cause{Name: c})
	}
	return r
}

// merge sorts all events by timestamp and examines the first entry that does not commit.
func merge(files []simlog.File) *model.Report {
	var events []*model.Event
	for _, f := range files {
		for _, l := range f.Lines {
			if l.Number > 0 {
				events = append(events, l.Event)
			}
		}
	}

	slices.SortStableFunc(events, func(a, b *model.Event) int { return cmp.Compare(a.Time, b.Time) })
	groups := map[string][]*model.Event{}
	for _, e := range events {
		groups[e.Group] = append(groups[e.Group], e)
	}

	for _, g := range slices.Sorted(maps.Keys(groups)) {
		if p := firstMissing(groups[g]); p != "" {
			return guess(p)
		}
	}
	return guess("")
}

// firstMissing returns the failure point of the first step that the first stuck entry lacks, or "" if nothing is stuck.
func firstMissing(events []*model.Event) string {
	var commit, last, applied model.Index
	dropped, leads := 0, false
	for _, e := range events {
		commit = max(commit, e.Commit)
		switch e.Kind {
		case model.Sent:
			if e.Type == model.MsgApp {
				last = max(last, e.LastIndex())
			}
		case model.LogRow:
			last = max(last, e.Last)
		case model.Applied:
			applied = max(applied, e.Index)
		case model.ProposalDropped:
			dropped++
		case model.State:
			leads = e.Lead != 0
		}
	}

	if last <= commit {
		switch {
		case !leads:
			return "no-leader"
		case dropped > 0:
			return "proposal-dropped"
		case applied < commit:
			return "apply-stalled"
		}
		return ""
	}

	stuck := commit + 1
	steps := []struct {
		point string
		is    func(e *model.Event) bool
	}{
		{"no-broadcast", func(e *model.Event) bool {
			return e.Kind == model.Sent && e.Type == model.MsgApp && e.LastIndex() >= stuck
		}},
		{"no-delivery", func(e *model.Event) bool {
			return e.Kind == model.Received && e.Type == model.MsgApp && e.LastIndex() >= stuck
		}},
		{"no-response", func(e *model.Event) bool {
			return e.Kind == model.Sent && e.Type == model.MsgAppResp && e.Index >= stuck
		}},
		{"no-delivery", func(e *model.Event) bool {
			return e.Kind == model.Received && e.Type == model.MsgAppResp && e.Index >= stuck
		}},
		{"no-quorum", func(e *model.Event) bool {
			return e.Kind == model.ProgressRow && e.Match >= stuck && e.Peer != e.Node
		}},
	}

	at := model.Stamp(0)
	for _, s := range steps {
		found := false
		for _, e := range events {
			if e.Time >= at && s.is(e) {
				at, found = e.Time, true
				break
			}
		}
		if !found {
			return s.point
		}
	}
	return "no-commit-advance"
}

// guess returns a report that confirms point and suspects the others. If point is empty, the report is healthy.
func guess(point string, others ...string) *model.Report {
	verdict := model.Healthy
	g := model.Group{}
	if point != "" {
		verdict = model.Fault
		e := model.Episode{FailurePoint: &point, Impact: model.Blocked}
		for i, p := range append([]string{point}, others...) {
			e.Suspects = append(e.Suspects, model.Suspect{Name: p, Score: 1 / float64(i+1)})
		}
		g.Episodes = append(g.Episodes, e)
		g.Hypotheses = append(g.Hypotheses, model.HypothesisResult{Name: point, Verdict: model.Confirmed})
	}

	g.Verdict = verdict
	return &model.Report{Verdict: &verdict, Groups: []model.Group{g}}
}
