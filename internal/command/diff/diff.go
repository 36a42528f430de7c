// Package diff compares a bad run of a cluster with a good one. It reports where the bad run first diverged, which stages of
// a write became slower, and which findings appear in only one run.
//
// Runs are aligned by the order of their terms, by index and by role. Wall-clock times, node names and the length of the
// logs are ignored.
package diff

import (
	"cmp"
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/model"
)

// schema is the version of the JSON form of a Result.
const schema = "raftdiag/diff/v1"

// A Result describes how BAD differs from GOOD.
type Result struct {
	Schema string   `json:"schema"`
	Same   bool     `json:"same"` // no difference was found
	Good   Side     `json:"good"`
	Bad    Side     `json:"bad"`
	Groups []Group  `json:"groups"` // those that differ
	Notes  []string `json:"notes"`  // what could not be compared
}

// A Side summarises one run.
type Side struct {
	Verdict  model.RunVerdict `json:"verdict"`
	Headline string           `json:"headline"`
	Commit   Times            `json:"commit"` // latency from proposal to commit; zero if the logs show no entries
}

// A Group holds the differences in one Raft group.
type Group struct {
	Group    string      `json:"group"`
	Verdicts []Change    `json:"verdicts"`
	First    *Divergence `json:"first_divergence"` // nil if only verdicts or times differ
	Slower   []Stage     `json:"slower"`
}

// A Change is a verdict or a finding that is not the same in both runs.
type Change struct {
	Name string `json:"name"` // "verdict", or the name of a failure point, cause or violation
	Good string `json:"good"` // empty if absent
	Bad  string `json:"bad"`
}

// Compare compares two runs. A stage counts as slower only if its latency grew by at least minSlowdown.
func Compare(good, bad *Run, minSlowdown time.Duration) *Result {
	r := &Result{Schema: schema, Good: side(good), Bad: side(bad), Groups: []Group{}, Notes: []string{}}
	measured := false
	for _, p := range pairs(good.report.Groups, bad.report.Groups) {
		g := Group{Group: cmp.Or(p.bad, p.good).Group, Verdicts: changes(p.good, p.bad), Slower: []Stage{}}
		if p.bad != nil {
			a, b := &groupStats{}, bad.stats[p.bad.Group]
			if p.good != nil {
				a = good.stats[p.good.Group]
			}
			measured = measured || a.entries > 0 && b.entries > 0
			g.Slower = slower(a, b, minSlowdown)
			g.First = diverges(p, a, b)
		}
		if len(g.Verdicts) > 0 || len(g.Slower) > 0 || g.First != nil {
			r.Groups = append(r.Groups, g)
		}
	}

	if !measured {
		r.Notes = append(r.Notes, "no group has entries in both runs, so the stages of a write were not compared")
	}

	r.Same = len(r.Groups) == 0
	return r
}

func side(r *Run) Side {
	s := Side{Headline: r.report.Headline, Commit: r.commit}
	if v := r.report.Verdict; v != nil {
		s.Verdict = *v
	}
	return s
}

// A pair is one group in both runs; one side may lack it.
type pair struct{ good, bad *model.Group }

// pairs matches groups by name. If the runs share no name, it matches them by position, since names may be generated for
// each run.
func pairs(good, bad []model.Group) []pair {
	indexes := make(map[string]int, len(good))
	for i, g := range good {
		indexes[g.Group] = i
	}

	renamed := !slices.ContainsFunc(bad, func(g model.Group) bool { _, ok := indexes[g.Group]; return ok })
	var out []pair
	taken := make([]bool, len(good))
	for i := range bad {
		k, ok := indexes[bad[i].Group]
		if renamed {
			k, ok = i, i < len(good)
		}
		if !ok {
			out = append(out, pair{bad: &bad[i]})
			continue
		}
		taken[k] = true
		out = append(out, pair{&good[k], &bad[i]})
	}

	for i := range good {
		if !taken[i] {
			out = append(out, pair{good: &good[i]})
		}
	}
	return out
}

// changes lists the verdicts and findings that only one side has. A missing group counts as healthy.
func changes(good, bad *model.Group) []Change {
	out := []Change{}
	a, b := model.Healthy, model.Healthy
	if good != nil {
		a = good.Verdict
	}
	if bad != nil {
		b = bad.Verdict
	}
	if a != b {
		out = append(out, Change{"verdict", string(a), string(b)})
	}

	before, after := findings(good), findings(bad)
	for _, f := range before {
		if !slices.Contains(after, f) {
			out = append(out, Change{Name: f, Good: "found"})
		}
	}

	for _, f := range after {
		if !slices.Contains(before, f) {
			out = append(out, Change{Name: f, Bad: "found"})
		}
	}
	return out
}

// findings returns the names of a group's violations, failure points and causes.
func findings(g *model.Group) []string {
	if g == nil || g.Verdict == model.Healthy {
		return nil
	}

	var out []string
	add := func(name string) {
		if !slices.Contains(out, name) {
			out = append(out, name)
		}
	}

	for _, v := range g.Violations {
		add(v.Name)
	}

	for i := range g.Episodes {
		for _, name := range names(&g.Episodes[i]) {
			add(name)
		}
	}
	return out
}

// names returns the failure point and the causes of an episode.
func names(e *model.Episode) []string {
	var out []string
	if e.FailurePoint != nil {
		out = append(out, *e.FailurePoint)
	}
	for _, c := range e.Causes {
		out = append(out, c.Name)
	}
	return out
}
