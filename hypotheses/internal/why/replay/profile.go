package replay

import (
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/shows"
	"github.com/raftdiag/raftdiag/hypotheses/internal/why/rules"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/timeline"
)

// A Profile says which rules the trace of a group can decide.
type Profile struct {
	obstacle    string // why it decides none; may be empty
	coverage    rules.Coverage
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

	p := Profile{coverage: ^rules.Coverage(0), isTrace: true}
	runs := splitRuns(lives, o.Test)
	for _, t := range runs {
		if len(runs) > 1 && slices.ContainsFunc(t.lanes, func(l *timeline.Lane) bool { return l.Adrift }) {
			return blockedProfile("it is unknown to which run of the cluster some lines belong", t.lanes)
		}
		if obstacle := findRunObstacle(t.lanes, o); obstacle != "" {
			return blockedProfile(obstacle, t.lanes)
		}
		p.coverage = p.coverage & t.coverage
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
	case len(t.Nodes) >= mostNodes:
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

// IsReplayable reports whether the trace meets the needs that all rules share.
func (p Profile) IsReplayable() bool { return p.obstacle == "" }

// CoversCommits reports whether the trace records every commit.
func (p Profile) CoversCommits() bool { return p.coverage&rules.CoversCommit != 0 }

// CoversApplies reports whether the trace records every applied entry.
func (p Profile) CoversApplies() bool { return p.coverage&rules.CoversApply != 0 }

// needNames describes the needs. A skipped rule is listed under the first that it lacks.
var needNames = []struct {
	rules.Coverage
	name string
}{
	{rules.CoversMessages, "every message"}, {rules.CoversTerm, "every change of term"}, {rules.CoversVote, "every vote"},
	{rules.CoversLog, "where each log ends (last, in boot and appended)"}, {rules.CoversCommit, "every commit"},
	{rules.CoversApply, "every applied entry"}, {rules.CoversSaves, "the saved state"}, {rules.CoversProposals, "every proposal"},
	{rules.CoversElections, "the elections from the first term on"},
	{rules.CoversClock, "the time"}, {rules.CoversEntries, "the number of entries in each request"},
}

// DescribeSkipped returns the rules that do not run and the reasons, or "".
func (p Profile) DescribeSkipped() string {
	if !p.IsReplayable() {
		return textIf(p.isTrace, "all rules of the Raft paper, because "+p.obstacle)
	}

	var reasons []string
	var listed rules.Coverage
	for _, need := range needNames {
		names := p.listSkipped(need.Coverage, listed)
		listed |= need.Coverage
		if len(names) == 0 {
			continue
		}

		reason := strings.Join(names, ", ") + phrase.Plural(len(names), ", which needs", ", which need") + " a trace of " + need.name
		if i := slices.IndexFunc(p.conventions, func(c *convention) bool { return c.hides&need.Coverage != 0 }); i >= 0 {
			reason += " (here " + p.conventions[i].reason + ")"
		}
		reasons = append(reasons, reason)
	}
	return strings.Join(reasons, "; ")
}

// listSkipped returns the names of the rules that lack one need, and none of those that are already listed.
func (p Profile) listSkipped(need, listed rules.Coverage) (names []string) {
	for _, rule := range rules.Traced {
		lacks := (rule.Needs | rules.CoversMessages) &^ p.coverage
		if lacks&need != 0 && lacks&listed == 0 && rule != rules.Panic {
			names = append(names, rule.Name)
		}
	}
	return names
}
