package report

import (
	"fmt"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/answer"
	"github.com/raftdiag/raftdiag/internal/phrase"
)

// pointWords say what a failure point means for the cluster, in a few words.
var pointWords = map[string]string{
	"proposal-dropped":  "proposals are rejected",
	"no-leader":         "no leader",
	"no-broadcast":      "the leader does not send appends",
	"no-delivery":       "Raft messages are lost between nodes",
	"no-response":       "followers do not respond to appends",
	"no-quorum":         "no quorum",
	"no-commit-advance": "the commit index does not advance",
	"apply-stalled":     "committed entries are not applied",
}

// Headlines fills the headline and ongoing fields of a report, its groups and
// its episodes from their other fields. Titles of causes and violations, where
// they are set, stand in the headlines instead of the names.
//
// It also sets the answers. A group keeps the answer that it has: after changing its
// findings, set that to nil.
func Headlines(r *raftdiag.Report) {
	answer.Fill(r)
	for i := range r.Groups {
		g := &r.Groups[i]
		g.Ongoing = false
		for k := range g.Episodes {
			e := &g.Episodes[k]
			e.Headline, e.Ongoing = episodeHeadline(g, e), isOngoing(e)
			g.Ongoing = g.Ongoing || e.Ongoing
		}
		g.Headline = groupHeadline(g)
	}
	r.Headline, r.Ongoing = "", false
	if r.Verdict == nil {
		r.Headline = "no input yielded a Raft event"
		return
	}
	for i, g := range groupsWorstFirst(r) {
		if i == 0 {
			r.Headline = g.Headline
		}
		r.Ongoing = r.Ongoing || g.Ongoing
	}
}

// isOngoing reports whether an episode is still open when the logs end.
func isOngoing(e *raftdiag.Episode) bool { return e.End == nil && e.EndAt == nil }

// groupHeadline says in a few words what is wrong with a group.
func groupHeadline(g *raftdiag.Group) string {
	if g.Short() && g.Summary != "" {
		return g.Summary
	}
	if e := worstEpisode(g); unsafeFirst(g, e) == nil && e != nil {
		return episodeHeadline(g, e)
	}
	var titles []string
	unsafe := slices.ContainsFunc(g.Violations, func(v raftdiag.Violation) bool { return v.Unsafe })
	for _, v := range g.Violations {
		if title := titleOrName(v.Name, v.Title) + describeNodes(v.Nodes); v.Unsafe == unsafe && !slices.Contains(titles, title) {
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
	case SeesCommits(g):
		return "proposals commit"
	}
	if hasNote(g, "nothing-waits") {
		return "no entries were uncommitted when the status was taken"
	}
	return "commits are not visible in these logs"
}

// hasNote reports whether a group has a note with the given name.
func hasNote(g *raftdiag.Group, name string) bool {
	return slices.ContainsFunc(g.Notes, func(n raftdiag.Note) bool { return n.Name == name })
}

// SeesCommits reports whether the logs show how far the group committed.
func SeesCommits(g *raftdiag.Group) bool { return answer.SeesCommits(g) }

func episodeHeadline(g *raftdiag.Group, e *raftdiag.Episode) string {
	cause, likely, joint := "", "not proven, but likely: ", ": "
	if len(e.Causes) > 0 {
		cause = causeWords(g, &e.Causes[0], isOngoing(e))
		if e.Causes[0].Proven {
			likely = ""
		}
		if e.Causes[0].Suggested {
			likely, joint = "not proven; check first whether ", "; check first whether "
		}
	}
	point := ""
	switch {
	case e.FailurePoint != nil:
		if point = pointWords[*e.FailurePoint]; point == "" {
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
	case e.Impact == raftdiag.SlowedBy && !answer.FollowsEntry(e) && cause != "" && (hasOnsetEvidence(e) || e.Causes[0].Suggested):
		return likely + cause
	case e.Impact == raftdiag.SlowedBy && !answer.FollowsEntry(e) && hasOnsetEvidence(e):
		return "errors without a known cause"
	case e.Impact == raftdiag.SlowedBy && cause != "":
		return "writes were delayed; " + likely + cause
	case e.Impact == raftdiag.SlowedBy && !hasOnsetEvidence(e):
		return e.Summary
	case e.Impact == raftdiag.SlowedBy:
		return "writes were delayed; the logs do not show why"
	case cause != "":
		return "writes do not commit; " + likely + cause
	case e.Index != nil && len(votersWithoutEntry(e)) > 0:
		return fmt.Sprintf("entry %d does not commit: %s %s not acknowledge it", *e.Index, phrase.Nodes(votersWithoutEntry(e)),
			plural(len(votersWithoutEntry(e)), "does", "do"))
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
	if len(out) > namedInHeadline {
		return nil
	}
	return out
}

// causeWords names a cause with its nodes.
func causeWords(g *raftdiag.Group, c *raftdiag.Cause, lasts bool) string {
	n := len(c.Nodes)
	is := plural(n, "is", "are")
	if !lasts {
		is = "went" // and may still be down, though others go on
	}
	switch {
	case c.Name == "dead-voters" && n > 0 && len(g.Voters) >= n:
		return fmt.Sprintf("%d of %d voters %s down", n, len(g.Voters), is)
	case c.Name == "node-down" && n > 0:
		return phrase.Nodes(c.Nodes) + " " + is + " down"
	}
	return titleOrName(c.Name, c.Title) + describeNodes(c.Nodes)
}

// titleOrName returns title, or name if title is empty.
func titleOrName(name, title string) string {
	if title == "" {
		return name
	}
	return title
}

// namedInHeadline is how many nodes a headline names at most.
const namedInHeadline = 3

// describeNodes names the nodes of a finding, or counts them.
func describeNodes(ids []string) string {
	switch {
	case len(ids) == 0:
		return ""
	case len(ids) > namedInHeadline:
		return fmt.Sprintf(" (%s nodes)", phrase.Count(len(ids)))
	}
	return " (" + phrase.Nodes(ids) + ")"
}

// hasOnsetEvidence reports whether a line shows the start of an incident. Without one, the logs
// merely lack evidence of health.
func hasOnsetEvidence(e *raftdiag.Episode) bool { return e.StartAt != nil || e.Start != nil }

// unsafeFirst is the violation that a group is headed by, if one is. An episode with the
// same cause says more: since when, and the commands that repair it.
func unsafeFirst(g *raftdiag.Group, e *raftdiag.Episode) *raftdiag.Violation {
	if i := slices.IndexFunc(g.Violations, func(v raftdiag.Violation) bool { return v.Unsafe }); i >= 0 {
		return &g.Violations[i]
	}
	isFirst := func(c raftdiag.Cause) bool { return c.Name == g.Violations[0].Name }
	if len(g.Violations) > 0 && (e == nil || e.FailurePoint == nil && !slices.ContainsFunc(e.Causes, isFirst)) {
		return &g.Violations[0]
	}
	return nil
}
