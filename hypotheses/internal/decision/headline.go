package decision

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/answer"
	"github.com/raftdiag/raftdiag/internal/phrase"
)

// setHeadlines fills the Headline and Ongoing fields of a report, its groups and its episodes.
func setHeadlines(r *raftdiag.Report) {
	for i := range r.Groups {
		g := &r.Groups[i]
		g.Ongoing = false
		for k := range g.Episodes {
			e := &g.Episodes[k]
			e.Headline, e.Ongoing = episodeHeadline(g, e), e.IsOngoing()
			g.Ongoing = g.Ongoing || e.Ongoing
		}
		g.Headline = groupHeadline(g)
	}

	r.Headline, r.Ongoing = "", false
	if r.Verdict == nil {
		r.Headline = "no input yielded a Raft event"
		return
	}

	var worst *raftdiag.Group
	for i := range r.Groups {
		g := &r.Groups[i]
		if worst == nil || g.Verdict.Worse(worst.Verdict) {
			worst, r.Headline = g, g.Headline
		}
		r.Ongoing = r.Ongoing || g.Ongoing
	}
}

// groupHeadline says in a few words what is wrong with a group.
func groupHeadline(g *raftdiag.Group) string {
	if g.Short() && g.Summary != "" {
		return g.Summary
	}
	if e := g.WorstEpisode(); findLeadingViolation(g, e) == nil && e != nil {
		return episodeHeadline(g, e)
	}

	var titles []string
	unsafe := slices.ContainsFunc(g.Violations, func(v raftdiag.Violation) bool { return v.Unsafe })
	for _, v := range g.Violations {
		if title := cmp.Or(v.Title, v.Name) + answer.DescribeNodes(v.Nodes); v.Unsafe == unsafe && !slices.Contains(titles, title) {
			titles = append(titles, title)
		}
	}

	switch {
	case len(titles) > 0:
		return strings.Join(titles, "; ")
	case g.Replay.IsExplained():
		return g.Summary
	case g.Verdict == raftdiag.Undecided:
		return "nothing shows that proposals commit"
	case answer.ShowsCommit(g):
		return "proposals commit"
	}

	if answer.HasNote(g, "nothing-waits") {
		return "no entries were uncommitted when the status was taken"
	}
	return "commits are not visible in these logs"
}

func episodeHeadline(g *raftdiag.Group, e *raftdiag.Episode) string {
	cause, likely, joint := "", "not proven, but likely: ", ": "
	if len(e.Causes) > 0 {
		cause = causeWords(g, &e.Causes[0], e.IsOngoing())
		if e.Causes[0].Proven {
			likely = ""
		}
		if e.Causes[0].Suggested {
			likely, joint = "not proven; check first whether ", "; check first whether "
		}
	}

	isInferredDelay := e.Impact == raftdiag.SlowedBy && !answer.FollowsEntry(e)
	hasUsableCause := cause != "" && (answer.HasBeginning(e) || e.Causes[0].Suggested)
	point := ""
	switch {
	case len(e.OpenPoints) > 0 && e.Impact != raftdiag.NoImpact:
		point = "writes stop at " + answer.NamePoints(e.OpenPoints, "or")
	case e.FailurePoint != nil:
		point = answer.PointTitles[*e.FailurePoint]
		if point == "" {
			point = *e.FailurePoint
		}
	case e.Impact == raftdiag.NoImpact && cause != "" && e.Causes[0].Suggested:
		return likely + cause
	case e.Impact == raftdiag.NoImpact && cause != "":
		return cause
	case e.Impact == raftdiag.NoImpact && e.Summary != "":
		return e.Summary
	case e.Impact == raftdiag.NoImpact && e.Served == nil:
		return "no blocked write is logged"
	case e.Impact == raftdiag.NoImpact:
		return "writes were not affected"
	case isInferredDelay && hasUsableCause:
		return likely + cause
	case isInferredDelay && answer.HasBeginning(e):
		return "errors without a known cause"
	case e.Impact == raftdiag.SlowedBy && cause != "":
		return "writes were delayed; " + likely + cause
	case e.Impact == raftdiag.SlowedBy && !answer.HasBeginning(e):
		return e.Summary
	case e.Impact == raftdiag.SlowedBy:
		return "writes were delayed; the logs do not show why"
	case cause != "":
		return "writes do not commit; " + likely + cause
	case e.Index != nil && len(votersWithoutEntry(e)) > 0:
		return fmt.Sprintf("entry %d does not commit: %s %s not acknowledge it", *e.Index, phrase.Nodes(votersWithoutEntry(e)),
			phrase.Plural(len(votersWithoutEntry(e)), "does", "do"))
	default:
		return "writes do not commit; the logs do not show where they stop"
	}

	if cause == "" {
		return point
	}
	return point + joint + cause
}

// votersWithoutEntry returns the voters that are known to lack the episode's entry.
func votersWithoutEntry(e *raftdiag.Episode) []string {
	var out []string
	for _, f := range e.Followers {
		if f.Status == "blocked" && f.Gate == "matched" && !f.Leader {
			out = append(out, f.Node)
		}
	}
	if len(out) > answer.MostInHeadline {
		return nil
	}
	return out
}

// causeWords names a cause with its nodes.
func causeWords(g *raftdiag.Group, c *raftdiag.Cause, lasts bool) string {
	n := len(c.Nodes)
	is := phrase.Plural(n, "is", "are")
	if !lasts {
		is = "went" // it may still be down although the cluster recovered
	}

	switch {
	case c.Name == "dead-voters" && n > 0 && len(g.Voters) >= n:
		return fmt.Sprintf("%d of %d voters %s down", n, len(g.Voters), is)
	case c.Name == "node-down" && n > 0:
		return phrase.Nodes(c.Nodes) + " " + is + " down"
	}
	return cmp.Or(c.Title, c.Name) + answer.DescribeNodes(c.Nodes)
}

// findLeadingViolation returns the violation for the group's headline, or nil. An episode with the same cause is preferred,
// because it has a start time and remedies.
func findLeadingViolation(g *raftdiag.Group, e *raftdiag.Episode) *raftdiag.Violation {
	if i := slices.IndexFunc(g.Violations, func(v raftdiag.Violation) bool { return v.Unsafe }); i >= 0 {
		return &g.Violations[i]
	}
	if len(g.Violations) == 0 {
		return nil
	}

	isFirst := func(c raftdiag.Cause) bool { return c.Name == g.Violations[0].Name }
	if e == nil || e.FailurePoint == nil && !slices.ContainsFunc(e.Causes, isFirst) {
		return &g.Violations[0]
	}
	return nil
}
