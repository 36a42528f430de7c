// Package owed judges the end of a program's exactly read logs in two steps.
//
// First, one table says what the cluster owes: a leader, an entry for each proposal, a commit, each follower's commit index, and the
// client's result (table.go). A row counts only where the logs show its stage. Then the rules of the step at which writes stop are
// tested, and the first that is broken is the likely cause (explain.go). A rule explains a symptom, and never creates one.
//
// Between a proposal and its commit, and for a follower's log, the ledger is that table. Package logs reads it.
package owed

import (
	"cmp"
	"slices"
	"time"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shows"
	"github.com/raftdiag/raftdiag/internal/text/phrase"
	"github.com/raftdiag/raftdiag/timeline"
)

// A Judge judges the last life of a group.
type Judge struct {
	t       *timeline.Timeline
	options check.Options
	shows   *shows.Group
	voters  []raftdiag.NodeID
	grace   time.Duration // after which anything is overdue

	offsets map[*timeline.Lane]time.Duration // see align
}

const (
	// leastGrace is the least time after which anything is overdue. It is well above the usual election timeouts.
	leastGrace = 2 * time.Second
	// graceBeats is that time in heartbeats, for a slow cluster.
	graceBeats = 6
	// repeated is how often a pattern must occur to be no race.
	repeated = 3
	// mostVoters bounds the work of the rules, which compare each pair of nodes.
	mostVoters = 32
)

// New returns the judge of one life of a group, or nil if its logs do not suit the table. They do not if they are guessed, are those
// of a server, lack timestamps, or have each step of a library's loop, which other checks read more exactly.
func New(t *timeline.Timeline, voters []raftdiag.NodeID, o check.Options) *Judge {
	j := &Judge{t: t, options: o, voters: voters, shows: shows.Of(t.Lanes, &o), grace: leastGrace}
	if len(t.Lanes) == 0 || max(len(voters), len(t.Lanes)) > mostVoters || o.Test == raftdiag.TestPassed {
		return nil
	}

	for _, l := range t.Lanes {
		if l.Len() == 0 || l.Adrift || l.StampNear(l.End().I) == raftdiag.NoStamp || !j.shows.IsOfProgram(l) {
			return nil
		}
		j.grace = max(j.grace, graceBeats*l.HeartbeatInterval())
	}
	j.grace = max(j.grace, 3*t.Resolution())
	return j
}

// An overdue is something that the cluster still owes at the end of the logs.
type overdue struct {
	isDown bool   // no write succeeds
	ask    string // what to log, if no line shows whether any does
	says   string
	nodes  []raftdiag.NodeID // that owe it
	lines  []mark            // the first is where it begins
}

// A mark is a line with what it shows.
type mark struct {
	timeline.Proof
	says string
}

// table lists what a cluster owes, in the order of a write.
var table = []struct {
	owed  raftdiag.Owed
	point *catalogue.Hypothesis // nil if the ledger names the point, or writes do not stop
	find  func(*Judge) *overdue
}{
	{raftdiag.OwedLeader, catalogue.NoLeader, (*Judge).findNoLeader},
	{raftdiag.OwedSteadyLeader, catalogue.NoLeader, (*Judge).findFruitlessLeaders},
	{raftdiag.OwedEntry, catalogue.ProposalDropped, (*Judge).findRefusals},
	{raftdiag.OwedCommit, nil, (*Judge).findUncommittedTimeouts},
	{raftdiag.OwedDurability, nil, (*Judge).findReusedIndex},
	{raftdiag.OwedCommit, nil, (*Judge).findTrailingCommit},
	{raftdiag.OwedCommit, nil, (*Judge).findGrowingBacklog},
	{raftdiag.OwedFollowerCommit, nil, (*Judge).findUninformedFollowers},
	{raftdiag.OwedApply, nil, (*Judge).findIdleStateMachines},
	{raftdiag.OwedResult, nil, (*Judge).findFailingWrites},
	{raftdiag.OwedLeader, nil, (*Judge).findEndOfHeartbeats},
	{raftdiag.OwedCommit, nil, (*Judge).findEntriesAfterLastCommit},
	{raftdiag.OwedCommit, nil, (*Judge).findHiddenWrites},
}

// steps has the next step for each thing that is owed, if no rule explains why.
var steps = map[raftdiag.Owed]string{
	raftdiag.OwedLeader:         "check that the election timer runs on each node, and that its vote requests are sent and answered",
	raftdiag.OwedSteadyLeader:   "check that a new leader sends heartbeats at once and steadily, and that they reset the followers' timers",
	raftdiag.OwedEntry:          "check the condition under which the leader refuses a write",
	raftdiag.OwedCommit:         "on the leader, follow one entry from its first append to the commit rule",
	raftdiag.OwedDurability:     "check the log comparison before a vote, the commit rule, and what a node stores before it responds",
	raftdiag.OwedFollowerCommit: "check that each append carries the leader's commit index, and that followers adopt it",
	raftdiag.OwedApply:          "check that each change of the commit index wakes the loop that applies entries, on followers too",
	raftdiag.OwedResult:         "follow one write from its commit to its client, and compare the time that it takes with its timeout",
}

// FindOverdue returns the episode of the first row that stops all writes, or else of the first. It returns nil if nothing is owed.
func (j *Judge) FindOverdue() (found *raftdiag.Episode) {
	for _, row := range table {
		d := row.find(j)
		if d == nil || found != nil && !d.isDown {
			continue
		}

		found = j.describe(d, row.owed, row.point)
		if d.isDown {
			break
		}
	}
	return found
}

func (j *Judge) describe(d *overdue, owed raftdiag.Owed, point *catalogue.Hypothesis) *raftdiag.Episode {
	start := d.lines[0]
	at := start.Position()
	r := &check.Result{State: check.Impaired, Says: d.says, Remedy: steps[owed],
		From: check.Moment{Time: phrase.Stamp(start.Lane.StampNear(start.I)), Line: &raftdiag.Where{Source: at.Source, Line: at.Line}}}
	if ten := j.lastTenure(); ten != nil && point != catalogue.NoLeader {
		r.Leader, r.Term = new(ten.Leader.String()), new(uint64(ten.Term))
	}

	proof := j.quote(d.lines)
	switch ten := j.lastTenure(); {
	case d.isDown:
		r.State = check.Down
	case d.ask != "":
		r.State, r.Remedy = check.Open, d.ask
	case ten != nil:
		commit, _ := ten.Lane.CommitAt(ten.End)
		if served := ten.Lane.Reaches(ten.Lane.CommitAt, commit); served.OK() {
			r.Served = &raftdiag.Where{Source: served.Position().Source, Line: served.Position().Line}
		}
	}

	switch {
	case d.ask != "":
	case point != nil:
		r.RuleOutAll("proposals fail at another point: " + point.Title)
		r.Confirm(point, proof)
	case owed != raftdiag.OwedCommit || !d.isDown:
		r.RuleOutAll("entries commit")
	}

	e := check.NewEpisode(r)
	e.Overdue = &raftdiag.Overdue{What: owed, Nodes: formatIDs(d.nodes), Evidence: proof}
	return &e
}

func (j *Judge) quote(lines []mark) []raftdiag.Quote {
	quotes := []raftdiag.Quote{}
	for _, m := range lines {
		if !m.OK() {
			continue
		}

		at := m.Position()
		q := raftdiag.Quote{Source: at.Source, Line: at.Line, Says: m.says}
		if j.options.Text != nil {
			q.Text = j.options.Text(at)
		}
		quotes = check.AddQuotes(quotes, q)
	}
	return quotes
}

// formatIDs returns the names of some nodes, numbers in their numeric order.
func formatIDs(nodes []raftdiag.NodeID) []string {
	names := make([]string, len(nodes))
	for i, n := range nodes {
		names[i] = n.String()
	}

	slices.SortFunc(names, func(a, b string) int { return cmp.Or(len(a)-len(b), cmp.Compare(a, b)) })
	return names
}

// lastTenure returns the newest leader's tenure, or nil if there is none or its log is missing.
func (j *Judge) lastTenure() *timeline.Tenure {
	tenures, claims := j.t.Tenures(), j.t.Leaders()
	if len(tenures) == 0 || len(claims) > 0 && claims[len(claims)-1].Term > tenures[len(tenures)-1].Term {
		return nil
	}
	return tenures[len(tenures)-1]
}

// lastingTenure returns the last tenure if it lasts to the end of the logs, or nil.
func (j *Judge) lastingTenure() *timeline.Tenure {
	ten := j.lastTenure()
	if ten == nil {
		return nil
	}
	if _, hi := ten.Lane.Bounds(); ten.End < hi && ten.Ended != "stop" {
		return nil
	}
	return ten
}

// logs reports whether any node logs events of a kind.
func (j *Judge) logs(kind raftdiag.Kind) bool {
	return slices.ContainsFunc(j.t.Lanes, func(l *timeline.Lane) bool { return l.Shows(kind) > 0 })
}

// span returns the time from the first of some lines of one lane to the last.
func span(lines []timeline.Proof) time.Duration {
	if len(lines) == 0 {
		return 0
	}
	return timeOf(lines[len(lines)-1]) - timeOf(lines[0])
}

// timeOf returns the time of a line by its own node's clock.
func timeOf(p timeline.Proof) time.Duration { return time.Duration(p.Lane.StampNear(p.I)) }

// dueIn returns the position before which work in a tenure is overdue at its end.
func (j *Judge) dueIn(ten *timeline.Tenure) int {
	due, _ := ten.Lane.PlaceAt(ten.Lane.StampNear(ten.End-1) - raftdiag.Stamp(j.grace))
	return max(due, ten.Begin)
}
