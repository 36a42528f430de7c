package traced

import (
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/hypotheses/internal/audit"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/shows"
	"github.com/raftdiag/raftdiag/hypotheses/internal/why/rules"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/timeline"
)

// A Profile says which rules the trace of a group can decide.
type Profile struct {
	obstacle    string      // why it decides none; may be empty
	Hidden      stage.Facts // see check.Options
	conventions []*convention
	isTrace     bool // rather than a log, for which nobody expects the rules to run
}

// ProfileOf returns the profile of the lives of a group.
func ProfileOf(lives []*timeline.Timeline, o check.Options) Profile {
	for _, t := range lives {
		if obstacle := findObstacle(t, o); obstacle != "" {
			return blockedProfile(obstacle, t.Lanes)
		}
	}

	p := Profile{isTrace: true}
	runs := splitRuns(lives, o.Test)
	for _, t := range runs {
		if len(runs) > 1 && slices.ContainsFunc(t.lanes, func(l *timeline.Lane) bool { return l.Adrift }) {
			return blockedProfile("it is unknown to which run of the cluster some lines belong", t.lanes)
		}
		if obstacle := findRunObstacle(t.lanes, o); obstacle != "" {
			return blockedProfile(obstacle, t.lanes)
		}
		p.Hidden |= t.hidden
		p.conventions = append(p.conventions, t.conventions...)
	}
	return p
}

func blockedProfile(obstacle string, lanes []*timeline.Lane) Profile {
	return Profile{obstacle: obstacle, isTrace: slices.ContainsFunc(lanes, func(l *timeline.Lane) bool { return l.Tracer() != "" })}
}

// findObstacle returns the need of all rules that t does not meet, or "".
func findObstacle(t *timeline.Timeline, o check.Options) string {
	isOfNoNode := func(l *timeline.Lane) bool { return l.Len() == 0 || l.Node == 0 }
	isNoTrace := func(log shows.Log) bool { return !log.IsTrace() }

	switch {
	case shows.OriginOf(t.Lanes) == shows.Library:
		return "the program uses a Raft library, whose handlers are not traced"
	case len(t.Lanes) == 0, slices.ContainsFunc(t.Lanes, isOfNoNode), shows.Of(t.Lanes, &o).Any(isNoTrace):
		return "some lines are not event lines of a known node"
	case len(t.Nodes) > mostNodes:
		return "the cluster has too many nodes"
	}
	return ""
}

// findRunObstacle is the same for a whole run. One life of it may have a single node, or one end of an RPC.
func findRunObstacle(lanes []*timeline.Lane, o check.Options) string {
	hasPanicked := o.Failure != nil && o.Failure.IsPanic // perhaps before a second node started
	switch {
	case !isOneCluster(lanes) && !hasPanicked:
		return "the trace does not show several nodes of one cluster from their start"
	case !tracesWholeCalls(lanes):
		return "the trace does not show both ends of each RPC"
	}
	return ""
}

// mostNodes bounds the work of the rules, which compare each pair of nodes.
const mostNodes = 63

// HasEachStep reports whether the trace meets the needs that all rules share.
func (p Profile) HasEachStep() bool { return p.obstacle == "" }

// Apply tells the judges what the trace records.
func (p Profile) Apply(o *check.Options) {
	if p.HasEachStep() {
		o.Trace, o.Traced, o.Hidden = check.PaperTrace, usualFacts&^p.Hidden, p.Hidden
		o.IsCommitExclusive = slices.Contains(p.conventions, exclusiveCommit)
	}
}

// needNames describes what a trace can lack. A skipped rule is listed under the first that it needs.
var needNames = []struct {
	stage.Facts
	name string
}{
	{stage.Sends | stage.Receipts, "every message"}, {stage.States, "every change of the term and the vote"},
	{stage.LogEnds, "where each log ends (last, in boot and appended)"}, {stage.Commits | stage.AppendCommits, "every commit"},
	{stage.Applies, "every applied entry"}, {stage.Saves, "the saved state"}, {stage.Proposals | stage.NewEntries, "every proposal"},
	{stage.Votes | stage.VoteLogs, "the elections"}, {stage.AppendIndexes, "the number of entries in each request"},
}

// DescribeSkipped returns the rules that do not run and the reasons, or "".
func (p Profile) DescribeSkipped() string {
	if !p.HasEachStep() {
		return textIf(p.isTrace, "all rules of the Raft paper, because "+p.obstacle)
	}

	var reasons []string
	var listed stage.Facts
	for _, need := range needNames {
		names := listSkipped(need.Facts&p.Hidden, listed)
		listed |= need.Facts & p.Hidden
		if len(names) == 0 {
			continue
		}

		reason := strings.Join(names, ", ") + phrase.Plural(len(names), ", which needs", ", which need") + " a trace of " + need.name
		if i := slices.IndexFunc(p.conventions, func(c *convention) bool { return c.hides&need.Facts != 0 }); i >= 0 {
			reason += " (here " + p.conventions[i].reason + ")"
		}
		reasons = append(reasons, reason)
	}
	return strings.Join(reasons, "; ")
}

// listSkipped returns the names of the rules that need one of some facts, and none of those that are already listed.
func listSkipped(lacking, listed stage.Facts) (names []string) {
	for name, needs := range eachRule {
		if needs&lacking != 0 && needs&listed == 0 && !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	return names
}

// eachRule yields the rules that a trace is checked against, with their needs. It has neither clients nor a library.
func eachRule(yield func(name string, needs stage.Facts) bool) {
	for _, v := range audit.All {
		if !v.NeedsClients() && !yield(v.Rule.Name, v.Needs) {
			return
		}
	}
	for _, r := range rules.InOrderOfCause {
		if !r.Check.IsOfWiring && r.Part != rules.ClientPart && !yield(r.Name, r.Check.Needs) {
			return
		}
	}
}

// HasRule reports whether a trace is checked against the rule with a name.
func HasRule(name string) bool {
	for known := range eachRule {
		if known == name {
			return true
		}
	}
	return false
}

func textIf(applies bool, text string) string {
	if applies {
		return text
	}
	return ""
}
