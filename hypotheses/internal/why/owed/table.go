// Package owed judges the end of a program's exactly read logs in two steps.
//
// First it keeps two accounts, which decide the state: what became of the writes (results.go, writes*.go), and where each member
// stands (members*.go). The table of this file says what is owed if either does not balance. Then the rules of the step at which writes
// stop are tested, and the first that is broken is the likely cause (explain.go). A rule explains a symptom, and never creates one.
//
// Between an entry and its commit, the ledger times a write. Package logs reads it.
package owed

import (
	"cmp"
	"slices"
	"time"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shows"
	"github.com/raftdiag/raftdiag/internal/causes"
	"github.com/raftdiag/raftdiag/internal/text/phrase"
	"github.com/raftdiag/raftdiag/timeline"
)

// A Judge judges the last life of a group.
type Judge struct {
	t       *timeline.Timeline
	options check.Options
	shows   *shows.Group
	config  timeline.Voters
	voters  []raftdiag.NodeID
	grace   time.Duration // after which anything is overdue

	// hasRules is false if the logs have the steps of a library's loop. Other checks read its elections and its mistakes more exactly.
	hasRules bool

	demand      raftdiag.Kind // of the first line of a write
	writes      raftdiag.WriteAccount
	lastSuccess timeline.Proof
	unserved    *overdue // what is owed for the newest writes, or nil

	commit      raftdiag.Index // the highest of any node
	committed   timeline.Proof // the first line that shows it
	showsCommit bool

	offsets  map[*timeline.Lane]time.Duration // see align
	shutdown map[*timeline.Lane]int           // see endOf
	meanings map[string]meaning               // see meaningOf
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

// New returns the judge of one life of a group, or nil if its logs do not suit the accounts. They do not if they are guessed, are those
// of a server or of a library alone, or lack timestamps.
func New(t *timeline.Timeline, config timeline.Voters, o check.Options) *Judge {
	j := &Judge{t: t, options: o, config: config, voters: config.All(), shows: shows.Of(t.Lanes, &o), grace: leastGrace, hasRules: true}
	if !slices.ContainsFunc(t.Lanes, showsWork) || max(len(j.voters), len(t.Lanes)) > mostVoters || o.Test == raftdiag.TestPassed {
		return nil
	}

	for _, l := range t.Lanes {
		if l.Len() == 1 && findCrash(l).OK() { // it died before its first statement
			continue
		}
		if l.Len() == 0 || l.Adrift || l.StampNear(l.End().I) == raftdiag.NoStamp || !j.shows.IsOfProgram(l) {
			return nil
		}
		j.hasRules = j.hasRules && !j.shows.HasLibraryLoop(l)
		j.grace = max(j.grace, graceBeats*l.HeartbeatInterval())
	}
	j.grace = max(j.grace, 3*t.Resolution())

	j.demand, j.shutdown = raftdiag.Proposing, t.ShutdownBegins()
	if !j.logs(j.demand) {
		j.demand = raftdiag.Proposed
	}
	j.findLastCommit()
	j.countWrites()
	j.unserved = j.findOverdue()
	return j
}

// showsWork reports whether a program has logged more than its library's own lines.
func showsWork(l *timeline.Lane) bool {
	return l.Shows(raftdiag.Sent)+l.Shows(raftdiag.Received)+l.Shows(raftdiag.Proposing) > 0 || l.HasLooseLines() || l.Tracer() != ""
}

// An overdue is something that the cluster still owes at the end of the logs.
type overdue struct {
	owed    raftdiag.Owed
	outcome raftdiag.WriteOutcome // of the newest writes; empty if only members are at fault
	point   *catalogue.Hypothesis // nil if the ledger names the point, or writes do not stop
	cause   string                // set if the lines state one
	isPast  bool                  // the cluster has recovered since, and has had no write to show that

	says  string
	step  string            // empty for the usual one
	nodes []raftdiag.NodeID // that owe it
	lines []mark            // the first is where it begins
}

// A mark is a line with what it shows.
type mark struct {
	timeline.Proof
	says string
}

// table lists what a cluster owes its clients, in the order of a write.
var table = []struct {
	find       func(*Judge) *overdue
	needsRules bool
}{
	{(*Judge).findNoLeader, true},
	{(*Judge).findFruitlessLeaders, true},
	{(*Judge).findReusedIndex, true},
	{(*Judge).findTrailingCommit, true},
	{(*Judge).findGrowingBacklog, true},
	{(*Judge).findUnserved, false},
	{(*Judge).findFailingShare, false},
	{(*Judge).findEndOfHeartbeats, true},
	{(*Judge).findEntriesAfterLastCommit, true},
	{(*Judge).findHiddenWrites, true},
}

// steps has the next step for each thing that is owed, if no rule explains why.
var steps = map[raftdiag.Owed]string{
	raftdiag.OwedLeader:         "check that the election timer runs on each node, and that its vote requests are sent and answered",
	raftdiag.OwedSteadyLeader:   "check that a new leader sends heartbeats at once and steadily, and that they reset the followers' timers",
	raftdiag.OwedRedirect:       "make clients retry on the leader, or make followers forward writes to it",
	raftdiag.OwedEntry:          "find where the quoted error is returned, between the arrival of a write and its append to the log",
	raftdiag.OwedSuccess:        "follow the write of a quoted line from its arrival to its result, and compare it with one that succeeds",
	raftdiag.OwedMember:         "follow the leader's newest append to that node: what it carries, the response, and the next index after it",
	raftdiag.OwedCommit:         "on the leader, follow one entry from its first append to the commit rule",
	raftdiag.OwedDurability:     "check the log comparison before a vote, the commit rule, and what a node stores before it responds",
	raftdiag.OwedFollowerCommit: "check that each append carries the leader's commit index, and that followers adopt it",
	raftdiag.OwedApply:          "check that each change of the commit index wakes the loop that applies entries, on followers too",
	raftdiag.OwedResult:         "follow one write from its commit to its client, and compare the time that it takes with its timeout",
}

// findOverdue returns the first row that stops all writes, or else the first. It returns nil if nothing is owed.
func (j *Judge) findOverdue() (found *overdue) {
	for _, row := range table {
		if row.needsRules && !j.hasRules {
			continue
		}

		d := row.find(j)
		if d != nil && d.outcome.IsOutage() {
			return d
		}
		found = cmp.Or(found, d)
	}
	return found
}

// Account returns both accounts, and an episode for each thing that is or was owed. g has the member table and the ledger's episodes.
func (j *Judge) Account(g *raftdiag.Group) (a *raftdiag.Accounts, episodes []raftdiag.Episode) {
	members, owed := j.accountForMembers(g.Members)
	a = &raftdiag.Accounts{Writes: j.writes, Members: members}

	isPastOutage := func(e raftdiag.Episode) bool { return !e.IsOngoing() && e.Impact != raftdiag.NoImpact }
	switch d := j.unserved; {
	case d == nil:
		a.Writes.Newest = j.findNewest()
	case d.isPast && slices.ContainsFunc(g.Episodes, isPastOutage):
		a.Writes.Newest = raftdiag.NoWrite
	default:
		a.Writes.Newest = d.outcome
		owed = append(owed, d)
	}

	episodes = j.listPastFailures(g.Episodes)
	for _, d := range owed {
		episodes = append(episodes, j.describe(d))
	}
	return a, episodes
}

// findNewest returns the outcome of the newest writes, where nothing is owed for them.
func (j *Judge) findNewest() raftdiag.WriteOutcome {
	w, committed := &j.writes, j.committed
	hasRisen := committed.OK() && (committed.Lane.Commits(startOf(committed.Lane)-1) > 1 || j.logs(raftdiag.Committed))
	isRecent := hasRisen && committed.I >= j.placeBeforeEnd(committed.Lane, j.grace) && !j.isOutlasted(committed.Lane)
	commitsWrite := w.Stage == raftdiag.ToCommit && slices.ContainsFunc(j.t.Lanes, func(l *timeline.Lane) bool {
		first, ok := l.First(j.demand, 0, j.endOf(l))
		return ok && j.isBefore(first, committed)
	})

	switch {
	case w.Stage == raftdiag.ToResult && len(j.t.Leaders()) == 0: // no line would name the leader
		return raftdiag.WriteSucceeded
	case (w.Stage == raftdiag.ToResult || commitsWrite) && (isRecent || j.coversLeader()), w.Stage == raftdiag.EntriesOnly && isRecent:
		return raftdiag.WriteSucceeded
	case len(j.t.Leaders()) == 0 && !commitsWrite && !isRecent, w.Failed > 0 && w.Succeeded == 0 && !commitsWrite:
		return raftdiag.WriteNotShown
	}
	return raftdiag.NoWrite
}

// FindService returns the line at which the lasting leader commits its newest entry, if writes succeed up to the end of the logs and
// for a grace after a given line. It refutes an outage that begins there.
func (j *Judge) FindService(after timeline.Proof) timeline.Proof {
	ten := j.lastingTenure()
	isServing := j.unserved == nil || j.unserved.outcome == raftdiag.WriteDegraded
	if ten == nil || !isServing || !after.OK() || j.isOutlasted(ten.Lane) || !j.hearsQuorum(ten) {
		return timeline.Proof{}
	}

	committed := ten.Lane.Reaches(ten.Lane.CommitAt, j.commit)
	served := j.findLastServed()
	if !served.OK() || !committed.OK() || committed.I < ten.Begin || min(j.align(served), j.align(committed))-j.align(after) < j.grace {
		return timeline.Proof{}
	}
	return committed
}

func (j *Judge) describe(d *overdue) raftdiag.Episode {
	start := d.lines[0]
	r := &check.Result{State: check.Impaired, Says: d.says, Remedy: cmp.Or(d.step, steps[d.owed]),
		From: check.Moment{Time: phrase.Stamp(start.Lane.StampNear(start.I)), Line: locate(start.Proof)}}
	if ten := j.lastTenure(); ten != nil && d.point != catalogue.NoLeader {
		r.Leader, r.Term = new(ten.Leader.String()), new(uint64(ten.Term))
	}

	proof := j.quote(d.lines)
	if d.cause != "" {
		r.Causes = []raftdiag.Cause{{Name: d.cause, Nodes: formatIDs(d.nodes), Summary: d.says, Evidence: proof,
			Remedy: cmp.Or(d.step, causes.Get(d.cause).Remedy), Kind: raftdiag.StatedCause}}
	}

	switch {
	case d.outcome.IsOutage():
		r.State = check.Down
	case d.outcome == raftdiag.WriteNotShown:
		r.State = check.Open
	case j.isBefore(start.Proof, j.committed):
		r.Served = locate(j.committed)
	}

	switch {
	case d.point != nil:
		r.RuleOutAll("proposals fail at another point: " + d.point.Title)
		r.Confirm(d.point, proof)
	case r.State == check.Impaired || d.owed == raftdiag.OwedResult:
		r.RuleOutAll("entries commit")
	}

	e := check.NewEpisode(r)
	e.Overdue = &raftdiag.Overdue{What: d.owed, Nodes: formatIDs(d.nodes), Evidence: proof}
	return e
}

func locate(p timeline.Proof) *raftdiag.Where {
	return &raftdiag.Where{Source: p.Position().Source, Line: p.Position().Line}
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
