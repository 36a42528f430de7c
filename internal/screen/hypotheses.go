package screen

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/answer"
	"github.com/raftdiag/raftdiag/internal/phrase"
)

// A Hypothesis is one stage of a write, with the counts that decide whether it fails there.
type Hypothesis struct {
	ID     string `json:"id"`   // H1 to H5; empty for a stage before or after them, which is listed only if it fails
	Name   string `json:"name"` // the stage: broadcast, response, delivery, quorum, commit
	Mark   Mark   `json:"mark"`
	Counts string `json:"counts"` // a fragment
}

// A Mark is the outcome of a stage.
type Mark string

// The marks.
const (
	Passed     Mark = "passed" // lines show that the stage works, which rules the hypothesis out
	Failed     Mark = "failed"
	NotReached Mark = "not reached"
	NotLogged  Mark = "not logged" // the logs do not decide it
)

// Glyph is the mark's symbol.
func (m Mark) Glyph() string {
	return map[Mark]string{Passed: "✓", Failed: "✗", NotReached: "-", NotLogged: "?"}[m]
}

// A stage is a row of the table.
type stage struct {
	id, name, point string
	gate            string // the first that a follower must pass for the stage to work
}

var stages = []stage{
	{"", "proposal", "proposal-dropped", ""},
	{"", "election", "no-leader", ""},
	{"H1", "broadcast", "no-broadcast", "sent"},
	{"H2", "response", "no-response", "answered"},
	{"H3", "delivery", "no-delivery", "received"},
	{"H4", "quorum", "no-quorum", "matched"},
	{"H5", "commit", "no-commit-advance", "committed"},
	{"", "apply", "apply-stalled", ""},
}

// hypotheses returns the table, or nil where the logs have no Raft messages or the answer is not about replication.
func (b *builder) hypotheses() []Hypothesis {
	a, g, e := b.answer, b.group, b.episode
	point := deref(a.FailurePoint)
	if e != nil && point != deref(e.FailurePoint) && point != e.MemberPoint {
		e = nil
	}
	isOfMistake := e != nil && e.Mistake != "" && !answer.FollowsEntry(e)
	if v, _ := answer.MainFinding(g); isOfMistake || v != nil && v.Mistake != "" {
		return nil // the member table shows who is behind or has no vote
	}
	if a.Unsafe && point == "" {
		return nil
	}
	isStall := e != nil && (point != "" || answer.FollowsEntry(e))
	isUnexplained := a.State == raftdiag.Open && a.Cause == nil
	commitsNormally := a.State == raftdiag.Fine && answer.SeesCommits(g)
	isAboutWrites := isStall || isUnexplained || commitsNormally
	hasMessages := slices.ContainsFunc(g.Ledgers.Pairs, func(p raftdiag.PairRow) bool {
		bearsOnElection := point == "no-leader" && p.Type != "any" && !answer.IsProduct(b.report.System)
		return p.Type == "MsgApp" || p.Type == "MsgAppResp" || bearsOnElection
	})
	showsLibraryFollowers := e != nil && len(e.Followers) > 0 && !answer.IsProduct(cmp.Or(e.System, b.report.System))
	isForAuthor := showsLibraryFollowers || g.IsInstrumented && point != ""
	if !isAboutWrites || !hasMessages && !isForAuthor {
		return nil
	}
	var rows []Hypothesis
	for _, st := range stages {
		row := Hypothesis{ID: st.id, Name: st.name}
		switch {
		case st.id == "" && st.point != point:
			continue
		case st.id == "":
			row.Mark, row.Counts = Failed, b.describeOtherStage(e, st)
		case e != nil && len(e.Followers) > 0:
			row.Mark, row.Counts = newEntry(g, e).weigh(st, point)
		default:
			row.Mark, row.Counts = weighByLedgers(g, e, st, point)
		}
		rows = append(rows, row)
	}
	isDecided := func(h Hypothesis) bool { return h.Mark == Passed || h.Mark == Failed }
	if !hasMessages && !g.IsInstrumented && !slices.ContainsFunc(rows, isDecided) {
		return nil // a status output shows a stuck entry, and none of its stages
	}
	return rows
}

// MarkOf returns the mark for a hypothesis; e may be nil. A hypothesis is also ruled_out when another one is the failure
// point, but it is marked Passed only if lines support that.
func MarkOf(g *raftdiag.Group, e *raftdiag.Episode, f *raftdiag.Finding) Mark {
	i := slices.IndexFunc(stages, func(st stage) bool { return st.point == f.Name && st.id != "" })
	point := ""
	if e != nil && e.Impact != raftdiag.NoImpact {
		point = deref(e.FailurePoint)
	}
	switch {
	case f.Verdict == raftdiag.Confirmed:
		return Failed
	case f.Verdict != raftdiag.RuledOut:
		return NotLogged
	case answer.IsConsequence(e, f):
		return NotReached
	case i >= 0 && e != nil && len(e.Followers) > 0:
		mark, _ := newEntry(g, e).weigh(stages[i], cmp.Or(point, e.MemberPoint))
		return mark
	case (point == "no-leader" || point == "no-quorum") && !answer.FollowsEntry(e):
		return NotReached
	case i < 0:
		return Passed
	case point != "" && point != "apply-stalled":
		return NotLogged
	case answer.SeesCommits(g) || len(f.Evidence) > 0:
		return Passed
	}
	return NotLogged
}

// weighByLedgers decides a stage where no entry is followed. Its counts are those of the whole logs.
func weighByLedgers(g *raftdiag.Group, e *raftdiag.Episode, st stage, point string) (Mark, string) {
	switch isOfMember := e != nil && e.MemberPoint != "" && e.MemberPoint == point; {
	case isOfMember && st.point == point:
		return Failed, "fails for " + (&phrase.Values{Nodes: answer.InvolvedNodes(e)}).Fill("{node}")
	case isOfMember: // a quorum passes the other stages
	case st.point == point && point == "no-quorum" && !hasViolationAsCause(g, e):
		if absent := listUnavailable(g, e); len(absent) > 0 {
			return Failed, fmt.Sprintf("%d of %d voters unavailable", len(absent), g.Members.CountVoters())
		}
		return Failed, "no majority responds"
	case st.point == point && describeLedgers(g, st) == "":
		return Failed, "fails"
	case st.point == point:
		return Failed, "fails (whole log: " + describeLedgers(g, st) + ")"
	case point == "no-quorum" && st.id < "H4" && hasViolationAsCause(g, e): // there is a leader, and it may well replicate
		return NotLogged, "not checked"
	case point == "no-leader" || point == "proposal-dropped" || point == "no-quorum":
		return NotReached, string(NotReached)
	}
	findings := g.Hypotheses
	if e != nil {
		findings = e.Hypotheses
	}
	mark, counts := NotLogged, describeLedgers(g, st)
	if i := slices.IndexFunc(findings, func(f raftdiag.Finding) bool { return f.Name == st.point }); i >= 0 {
		mark = MarkOf(g, e, &findings[i])
	}
	switch {
	case mark == NotReached:
		return mark, string(mark)
	case counts == "" || mark == Failed: // in another episode
		return NotLogged, string(NotLogged)
	case mark == NotLogged:
		return mark, "undecided: " + counts
	}
	return mark, counts
}

// listUnavailable returns the absent voters, without those that were only shut down after the start of e, which may be nil.
func listUnavailable(g *raftdiag.Group, e *raftdiag.Episode) []string {
	return slices.DeleteFunc(g.Members.AbsentVoters(), func(n string) bool {
		return e != nil && !slices.Contains(answer.InvolvedNodes(e), n) && !slices.Contains(g.Members.AbsentAfter(phrase.ParseTime(e.Start)), n)
	})
}

// describeLedgers gives the counts of a stage over the whole logs. It is empty if they have no line about it.
func describeLedgers(g *raftdiag.Group, st stage) string {
	appends, responses := sumPairs(g, "MsgApp"), sumPairs(g, "MsgAppResp")
	names := answer.NameMessages(g)
	var commits []uint64
	for _, n := range g.Nodes {
		if n.Commit != nil && *n.Commit > 0 {
			commits = append(commits, *n.Commit)
		}
	}
	slices.Sort(commits)
	switch received := appends.Delivered + responses.Delivered; {
	case st.id == "H1" && appends.Sent > 0:
		return phrase.Count(appends.Sent) + " " + names.Append + " sent"
	case st.id == "H2" && responses.Sent > 0:
		return phrase.Count(responses.Sent) + " " + names.Responses + " sent"
	case st.id == "H3" && received > 0:
		return fmt.Sprintf("%s %s and %s %s received",
			phrase.Count(appends.Delivered), names.Append, phrase.Count(responses.Delivered), names.Responses)
	case st.id == "H4" && len(commits) > 0:
		return fmt.Sprintf("a majority stored entry %d", commits[len(commits)-1])
	case st.id == "H5" && len(commits) > 1 && commits[0] == commits[len(commits)-1]:
		return fmt.Sprintf("commit reached %d on %d nodes", commits[0], len(commits))
	case st.id == "H5" && len(commits) > 0:
		return fmt.Sprintf("commit reached %d", commits[len(commits)-1])
	}
	return ""
}

func sumPairs(g *raftdiag.Group, messageType string) (sum raftdiag.PairRow) {
	for _, p := range g.Ledgers.Pairs {
		if p.Type == messageType {
			sum.Sent, sum.Delivered, sum.Lost = sum.Sent+p.Sent, sum.Delivered+p.Delivered, sum.Lost+p.Lost
		}
	}
	return sum
}

// describeOtherStage gives the counts of a failure before or after the five hypotheses. e may be nil.
func (b *builder) describeOtherStage(e *raftdiag.Episode, st stage) string {
	g := b.group
	switch st.point {
	case "proposal-dropped":
		return "proposals are rejected before they reach the log"
	case "no-leader":
		if deref(b.answer.Cause) == "one-node-groups" {
			return "each node elected itself"
		}
		won := 0
		for _, t := range g.Ledgers.Leadership {
			if t.Leader != nil {
				won++
			}
		}
		leaders := "no leader elected"
		if won > 0 {
			leaders = fmt.Sprintf("%d of %d terms had a leader", won, len(g.Ledgers.Leadership))
		}
		for _, request := range []string{"MsgVote", "MsgPreVote"} {
			if n := sumPairs(g, request); n.Lost > 0 {
				return fmt.Sprintf("%s of %s %s not delivered, %s", phrase.Count(n.Lost), phrase.Count(n.Sent), request, leaders)
			} else if n.Sent > 0 && hidesTransport(g) {
				return fmt.Sprintf("%s %s created, %s", phrase.Count(n.Sent), request, leaders)
			} else if n.Sent > 0 {
				return fmt.Sprintf("%s %s sent, %s", phrase.Count(n.Sent), request, leaders)
			}
		}
		return "no MsgVote logged, " + leaders
	}
	isOngoing := e != nil && e.IsOngoing()
	for _, n := range g.Nodes {
		isBehind := n.Commit != nil && n.Applied != nil && *n.Applied < *n.Commit
		if isBehind && isOngoing && slices.Contains(b.answer.Nodes, n.Node) {
			return fmt.Sprintf("%s applied up to %d of %d", phrase.Node(n.Node), *n.Applied, *n.Commit)
		}
	}
	return "committed entries are not applied in time"
}

// hasViolationAsCause reports whether an impossible state is the first cause of an episode, which may be nil.
func hasViolationAsCause(g *raftdiag.Group, e *raftdiag.Episode) bool {
	return e != nil && len(e.Causes) > 0 && slices.ContainsFunc(g.Violations, func(v raftdiag.Violation) bool { return v.Name == e.Causes[0].Name })
}
