package report

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag"
)

// A Locator knows which inputs are files of the repository that CI has checked out.
type Locator interface {
	// Path is the file's path in the repository, with slashes, or empty.
	Path(source string) string
}

// A notable is one finding as CI platforms show them: with a level, a rule, and the
// lines that prove it.
type notable struct {
	group    string
	verdict  raftdiag.RunVerdict // that it stands for
	rule     string              // a name that raftdiag explain knows; empty if there is none
	title    string              // what the name means
	headline string
	summary  string
	remedy   string
	nodes    []string
	lines    []raftdiag.Quote // best first
}

// notables are the findings of a group, the one that sums it up first. A healthy group
// has none; any other has at least one.
func notables(g *raftdiag.Group) []notable {
	if g.Verdict == raftdiag.Healthy {
		return nil
	}
	var out []notable
	top := worst(g)
	first := unsafeFirst(g, top)
	violation := func(v *raftdiag.Violation) {
		n := notable{group: g.Group, verdict: v.Verdict(), rule: v.Name, title: called(v.Name, v.Title), summary: v.Summary, remedy: v.Remedy, nodes: v.Nodes, lines: v.Evidence}
		n.headline = n.title + involving(v.Nodes)
		out = append(out, n)
	}
	episode := func(e *raftdiag.Episode) {
		n := notable{group: g.Group, verdict: e.Verdict(), headline: episodeHeadline(g, e), summary: e.Summary, nodes: involved(e), lines: evidence(g, e, nil)}
		if e.FailurePoint != nil {
			n.rule, n.title = *e.FailurePoint, cmp.Or(pointWords[*e.FailurePoint], *e.FailurePoint)
		}
		if len(e.Causes) > 0 {
			n.rule, n.title = e.Causes[0].Name, called(e.Causes[0].Name, e.Causes[0].Title)
		}
		if n.remedy = e.Remedy; n.verdict == raftdiag.Undecided {
			n.remedy = cmp.Or(asked(e.ToDecide), e.Remedy)
		} else if len(e.Remedies) > 0 {
			n.remedy = e.Remedies[0].Title
		}
		if len(n.lines) == 0 && e.StartAt != nil {
			n.lines = []raftdiag.Quote{{Source: e.StartAt.Source, Line: e.StartAt.Line, Says: "it begins here"}}
		}
		out = append(out, n)
	}
	if first != nil {
		violation(first)
	}
	if top != nil {
		episode(top)
	}
	for i := range g.Violations {
		if v := &g.Violations[i]; v != first && !repeated(out, v) {
			violation(v)
		}
	}
	for i := range g.Episodes {
		if e := &g.Episodes[i]; e != top {
			episode(e)
		}
	}
	if !slices.ContainsFunc(out, func(n notable) bool { return !g.Verdict.Worse(n.verdict) }) {
		out = slices.Insert(out, 0, notable{group: g.Group, verdict: g.Verdict, headline: groupHeadline(g), summary: g.Summary, remedy: cmp.Or(asked(toDecide(g)), remedy(g))})
	}
	return out
}

// repeated reports whether a finding is the one of an impossible state.
func repeated(list []notable, v *raftdiag.Violation) bool {
	for _, n := range list {
		if n.rule == v.Name {
			return true
		}
	}
	return false
}
