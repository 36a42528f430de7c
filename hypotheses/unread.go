package hypotheses

import (
	"fmt"
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/check"
	"github.com/raftdiag/raftdiag/internal/phrase"
)

// A Unread is a log that speaks of Raft in lines that were not understood, so many
// that what was understood of it proves nothing to be well.
type Unread struct {
	Source string
	Lines  int64 // that were not understood
	Read   int64 // events that were

	Incomplete bool // its end could not be read; Lines and Read are not set

	CutEnds, CutStarts bool // many lines have lost that part; Lines and Read are not set
}

// doubtUnread keeps a group from passing for healthy where a log of its nodes is mostly
// unread, or one that nothing tells the group of.
func doubtUnread(groups []raftdiag.Group, unread []Unread) {
	if len(unread) == 0 {
		return
	}
	placed := map[string]bool{}
	for i := range groups {
		for _, n := range groups[i].Nodes {
			for _, source := range n.Sources {
				placed[source] = true
			}
		}
	}
	for i := range groups {
		g := &groups[i]
		at := slices.IndexFunc(unread, func(u Unread) bool {
			return !placed[u.Source] || slices.ContainsFunc(g.Nodes, func(n raftdiag.NodeState) bool { return slices.Contains(n.Sources, u.Source) })
		})
		if at >= 0 && g.Verdict == raftdiag.Healthy {
			summary, ask := unread[at].words()
			doubt(g, summary, ask)
		} else if at >= 0 && (unread[at].CutEnds || unread[at].CutStarts) && g.Answer != nil {
			doubtCause(g.Answer, unread[at])
		}
	}
}

// doubtCause says that lines were cut. A cause that no line states may rest on an error text
// being absent, which is only lost.
func doubtCause(a *raftdiag.Answer, u Unread) {
	lost := "What the cut ends of the lines said: the text of an error stands there."
	if u.CutStarts {
		lost = "What the cut starts of the lines said: the time and the level stand there."
	}
	a.Unknown = slices.Insert(slices.Clone(a.Unknown), 0, lost)
	if a.Cause != nil && a.Certainty == raftdiag.Likely {
		a.Certainty = raftdiag.Possible
	}
}

// doubtLeaderless keeps logs from passing for healthy that list the voters, and tell of no leader and no
// message in any group.
func doubtLeaderless(groups []raftdiag.Group) {
	if slices.ContainsFunc(groups, func(g raftdiag.Group) bool {
		return g.Verdict != raftdiag.Healthy || len(g.Voters) < 2 || len(g.Ledgers.Leadership)+len(g.Ledgers.Pairs) > 0 ||
			slices.ContainsFunc(g.Nodes, func(n raftdiag.NodeState) bool { return n.Commit != nil || n.Applied != nil })
	}) {
		return
	}
	for i := range groups {
		doubt(&groups[i], "no line names a leader", "add the later lines of these logs, or log more (raftdiag explain logging)")
	}
}

// words says what was not read, and what to do.
func (u Unread) words() (summary, ask string) {
	summary = fmt.Sprintf("%s of %s about Raft could not be read, and what they say may be the fault", phrase.CountOf(int(u.Lines), "line"), u.Source)
	ask = "save the log again as the program wrote it, or describe its format (raftdiag formats LOG lists the lines, raftdiag explain format-files says how)"
	if u.Incomplete {
		summary, ask = u.Source+" could not be read to its end, and the rest may show a fault", "copy "+u.Source+" again, or unpack it and give the logs"
	}
	if u.CutEnds || u.CutStarts {
		summary, ask = "lines of "+u.Source+" are cut, and what is missing may show a fault", "save the log again with whole lines, by redirecting it into a file"
	}
	return summary, ask
}

// doubt makes g undecided.
func doubt(g *raftdiag.Group, summary, ask string) {
	r := check.Result{Says: summary}
	r.Ask(ask)
	for _, h := range catalogue.Points {
		*r.Finding(h) = check.Finding{Says: "too little of these logs was understood", Missing: slices.Clone(h.Lines), Ask: ask}
	}
	ep := newEpisode(&r)
	g.Episodes, g.Answer = append(g.Episodes, ep), nil
	g.Verdict, g.Summary, g.Hypotheses = raftdiag.Undecided, ep.Summary, slices.Clone(ep.Hypotheses)
}
