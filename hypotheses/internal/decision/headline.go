package decision

import (
	"cmp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// setHeadlines fills the Headline and Ongoing fields of a report, its groups and its episodes.
func setHeadlines(r *model.Report) {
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

	if g := answer.GroupOfVerdict(r); g != nil {
		r.Headline = g.Headline
	}
	r.Ongoing = slices.ContainsFunc(r.Groups, func(g model.Group) bool { return g.Ongoing })
}

// groupHeadline says in a few words what is wrong with a group.
func groupHeadline(g *model.Group) string {
	if g.Short() && g.Summary != "" {
		return g.Summary
	}
	if e := g.WorstEpisode(); findLeadingViolation(g, e) == nil && e != nil {
		return episodeHeadline(g, e)
	}

	var titles []string
	unsafe := slices.ContainsFunc(g.Violations, func(v model.Violation) bool { return v.Unsafe })
	for _, v := range g.Violations {
		if title := cmp.Or(v.Title, v.Name) + answer.DescribeNodes(v.Nodes); v.Unsafe == unsafe && !slices.Contains(titles, title) {
			titles = append(titles, title)
		}
	}

	switch {
	case len(titles) > 0:
		return strings.Join(titles, "; ")
	case g.Replay.IsExplained(), g.Stress != nil:
		return g.Summary
	case g.Verdict == model.Undecided:
		return "nothing shows that proposals commit"
	case answer.ShowsCommit(g):
		return "proposals commit"
	}

	if answer.HasNote(g, "nothing-waits") {
		return "no entries were uncommitted when the status was taken"
	}
	return "commits are not visible in these logs"
}

// episodeHeadline says where writes stop and why, or as much of that as is known.
func episodeHeadline(g *model.Group, e *model.Episode) string {
	var cause headlineCause
	if len(e.Causes) > 0 {
		cause = headlineCause{causeWords(g, &e.Causes[0], e.IsOngoing()), e.Causes[0].Proven, e.Causes[0].Suggested}
	}

	switch {
	case len(e.OpenPoints) > 0 && e.Impact != model.NoImpact:
		return cause.after("writes stop at " + answer.NamePoints(e.OpenPoints, "or"))
	case e.FailurePoint != nil:
		return cause.after(cmp.Or(answer.PointTitles[*e.FailurePoint], *e.FailurePoint))
	case e.Impact == model.NoImpact:
		return harmlessHeadline(e, cause)
	case e.Impact == model.SlowedBy:
		return delayHeadline(e, cause)
	case cause.words != "":
		return "writes do not commit; " + cause.hedged()
	}

	if lacking := votersWithoutEntry(e); e.Index != nil && len(lacking) > 0 {
		return phrase.Values{Nodes: lacking}.Fill("an entry does not commit: {node} {does|do} not acknowledge it")
	}
	return "writes do not commit; the logs do not show where they stop"
}

// A headlineCause is the first cause of an episode. Its words are empty if there is none.
type headlineCause struct {
	words                 string
	isProven, isSuggested bool
}

// hedged returns the cause, and says so if it is not proven.
func (c headlineCause) hedged() string {
	switch {
	case c.isSuggested:
		return "not proven; check first whether " + c.words
	case c.isProven:
		return c.words
	}
	return "not proven, but likely: " + c.words
}

// after appends the cause to a failure point.
func (c headlineCause) after(point string) string {
	switch {
	case c.words == "":
		return point
	case c.isSuggested:
		return point + "; check first whether " + c.words
	}
	return point + ": " + c.words
}

// harmlessHeadline is for an episode that blocks no write.
func harmlessHeadline(e *model.Episode, cause headlineCause) string {
	switch {
	case cause.isSuggested:
		return cause.hedged()
	case cause.words != "":
		return cause.words
	case e.Summary != "":
		return e.Summary
	case e.Served == nil:
		return "no blocked write is logged"
	}
	return "writes were not affected"
}

// delayHeadline is for an episode that slows writes. Unless it follows an entry, the delay is only inferred.
func delayHeadline(e *model.Episode, cause headlineCause) string {
	isInferred := !answer.FollowsEntry(e)
	hasCause := cause.words != ""

	switch {
	case isInferred && hasCause && (answer.HasBeginning(e) || cause.isSuggested):
		return cause.hedged()
	case isInferred && answer.HasBeginning(e):
		return "errors without a known cause"
	case hasCause:
		return "writes were delayed; " + cause.hedged()
	case !answer.HasBeginning(e):
		return e.Summary
	}
	return "writes were delayed; the logs do not show why"
}

// votersWithoutEntry returns the voters that are known to lack the episode's entry.
func votersWithoutEntry(e *model.Episode) []string {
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
func causeWords(g *model.Group, c *model.Cause, lasts bool) string {
	n := len(c.Nodes)
	is := phrase.Plural(n, "is", "are")
	if !lasts {
		is = "went" // it may still be down although the cluster recovered
	}

	switch {
	case c.Name == causes.DeadVoters && n > 0 && len(g.Voters) >= n:
		text, _ := say.Clause("{} of {} voters {} down", say.Count(n), say.Count(len(g.Voters)), say.Words(say.Phrase(is))).Text()
		return text
	case c.Name == causes.NodeDown && n > 0:
		return phrase.Nodes(c.Nodes) + " " + is + " down"
	}
	return cmp.Or(c.Title, c.Name) + answer.DescribeNodes(c.Nodes)
}

// findLeadingViolation returns the violation for the group's headline, or nil. An episode with the same cause is preferred,
// because it has a start time and remedies.
func findLeadingViolation(g *model.Group, e *model.Episode) *model.Violation {
	if i := slices.IndexFunc(g.Violations, func(v model.Violation) bool { return v.Unsafe }); i >= 0 {
		return &g.Violations[i]
	}
	if len(g.Violations) == 0 {
		return nil
	}

	isFirst := func(c model.Cause) bool { return c.Name == g.Violations[0].Name }
	if e == nil || e.FailurePoint == nil && !slices.ContainsFunc(e.Causes, isFirst) {
		return &g.Violations[0]
	}
	return nil
}
