package hypotheses

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/decision"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/internal/base/text/logpath"
	"github.com/raftdiag/raftdiag/model"
)

// An Unread is a log with so many unrecognised Raft lines that the rest is no evidence of health.
type Unread struct {
	Source string
	Lines  int64 // unrecognised lines

	Problem string // if Lines look like Raft messages, why they were not read

	Unverified string // why the reading of its lines is not verified; Lines is not set

	Nodeless string // if Lines were read but name no node, the failure that they show
	Group    string // of those lines

	Incomplete bool // it could not be read in full; Lines is not set

	CutEnds, CutStarts bool // many lines have lost that part; Lines is not set

	LastError int64 // the line of the error with which it ends, before any line about Raft; Lines is not set
}

// judgeUnread adds results to each group of which a log is mostly unread.
func judgeUnread(groups []model.Group, ends check.Endings, unread []Unread) {
	if len(unread) == 0 {
		return
	}

	placed := listPlacedSources(groups)
	for i := range groups {
		g := &groups[i]
		at := slices.IndexFunc(unread, func(u Unread) bool {
			if u.Nodeless != "" {
				return u.Group == g.Group
			}
			return concerns(g, u.Source, placed)
		})
		if at < 0 {
			continue
		}

		u := unread[at]
		ends[g.Group] = append(ends[g.Group], newDoubt(u.describe()))
		if u.CutEnds || u.CutStarts {
			lost := "The ends of the lines are truncated, which is where error messages appear."
			if u.CutStarts {
				lost = "The starts of the lines are truncated, which is where timestamps and levels appear."
			}
			ends[g.Group] = append(ends[g.Group], check.NewClaim(check.CutLines, "", model.Findings{Limits: []string{lost}}))
		}
	}
}

// listPlacedSources returns the set of logs that belong to a node of some group.
func listPlacedSources(groups []model.Group) map[string]bool {
	placed := map[string]bool{}
	for i := range groups {
		for _, n := range groups[i].Nodes {
			for _, source := range n.Sources {
				placed[source] = true
			}
		}
	}
	return placed
}

// concerns reports whether a log counts for g. One of no known node counts for all groups.
func concerns(g *model.Group, source string, placed map[string]bool) bool {
	return !placed[source] || slices.ContainsFunc(g.Nodes, func(n model.NodeState) bool { return slices.Contains(n.Sources, source) })
}

// judgeLeaderless prevents an all-clear for logs that list the voters, but show no leader and no progress in any group.
func judgeLeaderless(groups []model.Group, ends check.Endings) {
	if slices.ContainsFunc(groups, func(g model.Group) bool {
		isActive := len(g.Ledgers.Leadership)+len(g.Ledgers.Pairs) > 0 ||
			slices.ContainsFunc(g.Nodes, func(n model.NodeState) bool { return n.Commit != nil || n.Applied != nil })

		// A static commit index is the one that the nodes started with. It is enough only for a whole run without a warning.
		hasShutDown := slices.ContainsFunc(g.Members, func(m model.MemberState) bool { return m.Status == model.MemberStopped })
		if g.IsCommitStatic && !hasShutDown {
			isActive = slices.ContainsFunc(g.Ledgers.Leadership, func(t model.TermRow) bool { return t.Leader != nil })
		}
		return g.Verdict != model.Healthy || len(g.Voters) < 2 || isActive
	}) {
		return
	}

	doubt := newDoubt("no line names a leader", "add the later lines of these logs, or log more (raftdiag explain logging)")
	for _, g := range groups {
		ends[g.Group] = append(ends[g.Group], doubt)
	}
}

// describe returns why the log was not read, and how to fix that.
func (u Unread) describe() (summary, ask string) {
	source, lines := say.Input(u.Source), say.CountOf(int(u.Lines), "line")
	summary = say.Format("{} of {} with Raft terms could not be parsed and may show a fault", lines, source)
	ask = "save the log exactly as the program wrote it, or describe its format " +
		"(raftdiag formats LOG lists the lines; raftdiag explain format-files shows how)"
	if u.Problem != "" {
		summary = say.Format("{} has {} that may be Raft messages and could not be read", source, lines)
		ask = "change their log statement, or correct the mapping that raftdiag formats learn LOG writes: " + u.Problem
	}
	if u.Unverified != "" {
		summary = "the reading of these logs could not be verified: " + u.Unverified
		ask = "check how each kind of line was read (raftdiag formats LOG...), or log more (raftdiag explain logging)"
	}
	if u.Nodeless != "" {
		summary = say.Format("at the end of {}, {} lines show {} and do not identify the node",
			source, say.Count(int(u.Lines)), say.Input(u.Nodeless))
		ask = "log the node's ID in each line, or pass one log per node"
	}
	if u.Incomplete {
		summary, ask = u.Source+" could not be read in full, and may show a fault",
			"correct what the warning or the note about "+u.Source+" names, or leave that input out"
	}
	if u.CutEnds || u.CutStarts {
		summary, ask = "lines of "+u.Source+" are truncated, and the missing text may show a fault",
			"save the log again with complete lines, by redirecting it to a file"
	}
	if u.LastError > 0 {
		summary = u.Source + " ends with an error before any Raft line, so that server may have failed to start"
		ask = "read the error in " + model.Position{Source: u.Source, Line: u.LastError}.String()
	}
	return summary, ask
}

// newDoubt returns the result for logs that could not be judged. ask says what to do about it.
func newDoubt(summary, ask string) *check.Result {
	r := check.NewClaim(check.Unread, summary, model.Findings{})
	r.Ask(ask)
	for _, h := range catalogue.Points {
		*r.Finding(h) = check.Finding{Says: "too little of these logs was recognised", Missing: slices.Clone(h.Lines), Ask: ask}
	}
	return r
}

// Unjudged returns an undecided group of which no line could be judged. summary says why,
// and ask what to do about it.
func Unjudged(summary, ask string) model.Group {
	g := check.NewGroup("")
	decision.LeaveUndecided(&g, newDoubt(summary, ask))
	return g
}

// matchUnreadLogs gives each node without events the input that is named after it. Its log was passed, and
// must not be reported as missing.
func matchUnreadLogs(groups []model.Group, sources []string) {
	for _, g := range groups {
		for i, n := range g.Nodes {
			for _, source := range sources {
				if !n.Logged && logpath.IsNamedAfter(source, n.Node) {
					g.Nodes[i].UnreadLog, g.Nodes[i].Summary = source, "no line of its log was recognised"
				}
			}
		}
	}
}
