package where

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/generic"
	"github.com/raftdiag/raftdiag/internal/answer"
	"github.com/raftdiag/raftdiag/internal/text/phrase"
)

// A Stop is where the writes of a group stop, if anywhere.
type Stop struct {
	Group   *raftdiag.Group
	Episode *raftdiag.Episode // the stall; may be nil
	Point   string            // the confirmed failure point, or empty
	Nodes   []string          // that the stall is about

	IsDown       bool // writes fail at the end of the logs, so counts over the whole logs do not show that a step works
	IsUnsafe     bool // a safety property is broken, so a commit does not stand for a majority
	IsUnsent     bool // the messages that the logs list never reach the transport
	IsSplit      bool // every node has elected itself
	IsMiscounted bool // a leader's own count of its voters is impossible, so they may well have the entry
	IsHeuristic  bool // all lines were parsed heuristically, so a missing one may just not be recognised
}

// A step is a row of the table.
type step struct {
	id, name, point string
	gate            string // the first that a follower must pass for the step to work
}

var steps = []step{
	{"", "proposal", "proposal-dropped", ""},
	{"", "election", "no-leader", ""},
	{"H1", "broadcast", "no-broadcast", "sent"},
	{"H2", "response", "no-response", "answered"},
	{"H3", "delivery", "no-delivery", "received"},
	{"H4", "quorum", "no-quorum", "matched"},
	{"H5", "commit", "no-commit-advance", "committed"},
	{"", "apply", "apply-stalled", "applied"},
}

// A fact is the text of a row, with the figures in it.
type fact struct {
	text         string
	count, total *int64
}

// The facts of a row without figures.
var (
	notReached = fact{text: "not reached"}
	notLogged  = fact{text: "not logged"}
)

// say returns a fact without figures.
func say(format string, args ...any) fact { return fact{text: fmt.Sprintf(format, args...)} }

// counting sets the figure that decides the row.
func (f fact) counting(n int) fact {
	f.count = new(int64(n))
	return f
}

// outOf sets what the figure is out of.
func (f fact) outOf(n int) fact {
	f.total = new(int64(n))
	return f
}

func (f fact) after(prefix string) fact {
	f.text = prefix + f.text
	return f
}

func (st step) row(mark raftdiag.Mark, f fact) raftdiag.HypothesisRow {
	return raftdiag.HypothesisRow{ID: st.id, Step: st.name, Point: st.point, Mark: mark, Counts: f.text, Count: f.count, Total: f.total}
}

// Rows returns H1 to H5, and the step before or after them if that is the failure point.
func (s *Stop) Rows() []raftdiag.HypothesisRow {
	weigh := s.weighByLedgers
	if s.Episode != nil && len(s.Episode.Followers) > 0 {
		weigh = newEntryRows(s).weigh
	}

	var rows []raftdiag.HypothesisRow
	for _, st := range steps {
		switch {
		case st.id != "":
			mark, f := weigh(st)
			if f == notLogged && s.IsHeuristic {
				f.text = "not recognised"
			}
			rows = append(rows, st.row(mark, f))
		case st.point == s.Point:
			rows = append(rows, st.row(raftdiag.MarkBroken, s.describeOtherStep()))
		}
	}
	return rows
}

// ReplayedRows is Rows for a stall whose steps the replay of a trace has counted.
func (s *Stop) ReplayedRows() (rows []raftdiag.HypothesisRow) {
	for _, st := range steps {
		f := findHypothesis(s.Episode.Hypotheses, st)
		if f == nil || st.id == "" && st.point != s.Point {
			continue
		}

		mark := raftdiag.MarkUndecided
		switch {
		case st.point == s.Point:
			mark = raftdiag.MarkBroken
		case f.IsConsequence:
			mark = raftdiag.MarkNotReached
		case f.Verdict == raftdiag.RuledOut:
			mark = raftdiag.MarkShown
		}
		rows = append(rows, st.row(mark, fact{text: f.Summary}))
	}
	return rows
}

// findHypothesis returns the finding on a step, or nil.
func findHypothesis(findings []raftdiag.Finding, st step) *raftdiag.Finding {
	if i := slices.IndexFunc(findings, func(f raftdiag.Finding) bool { return f.Name == st.point }); i >= 0 {
		return &findings[i]
	}
	return nil
}

// describeOtherStep gives the counts of a failure before or after the five hypotheses.
func (s *Stop) describeOtherStep() fact {
	switch s.Point {
	case "proposal-dropped":
		return say("proposals are rejected before they reach the log")
	case "no-leader":
		return s.describeElection()
	}

	isOngoing := s.Episode != nil && s.Episode.IsOngoing()
	for _, n := range s.Group.Nodes {
		isBehind := n.Commit != nil && n.Applied != nil && *n.Applied < *n.Commit
		if isBehind && isOngoing && slices.Contains(s.Nodes, n.Node) {
			return say("%s applied up to %d of %d", phrase.Node(n.Node), *n.Applied, *n.Commit)
		}
	}
	return say("committed entries are not applied in time")
}

func (s *Stop) describeElection() fact {
	if s.IsSplit {
		return say("each node elected itself")
	}

	terms := s.Group.Ledgers.Leadership
	leaders := "no leader elected"
	if won := len(generic.Filter(terms, func(t raftdiag.TermRow) bool { return t.Leader != nil })); won > 0 {
		leaders = fmt.Sprintf("%d of %d terms had a leader", won, len(terms))
	}

	names := map[string]string{
		"MsgVote":    answer.NameMessage(s.Group, raftdiag.MsgVote),
		"MsgPreVote": answer.NameMessage(s.Group, raftdiag.MsgPreVote),
	}

	isOnlyCreated := s.IsUnsent || HidesTransport(s.Group)
	for _, request := range []string{"MsgVote", "MsgPreVote"} {
		switch n := sumPairs(s.Group, request); {
		case n.Sent == 0:
		case isOnlyCreated && n.Delivered > 0:
			return say("%s %s created, %s received, %s", phrase.Count(n.Sent), names[request], phrase.Count(n.Delivered), leaders)
		case isOnlyCreated:
			return say("%s %s created, %s", phrase.Count(n.Sent), names[request], leaders)
		case n.Lost > 0:
			return say("%s of %s %s not delivered, %s", phrase.Count(n.Lost), phrase.Count(n.Sent), names[request], leaders)
		default:
			return say("%s %s sent, %s", phrase.Count(n.Sent), names[request], leaders)
		}
	}
	return say("no %s logged, %s", names["MsgVote"], leaders)
}

// OngoingPoint returns where writes stop at the end of the logs, or nil. e may be nil.
func OngoingPoint(e *raftdiag.Episode) *catalogue.Hypothesis {
	for _, h := range catalogue.Points {
		if e != nil && e.IsOngoing() && h.Name == cmp.Or(generic.Deref(e.FailurePoint), e.MemberPoint) {
			return h
		}
	}
	return nil
}
