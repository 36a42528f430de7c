// Package unfinished finds the work that a program on a library has left unfinished at the end of its trace. The library obeys the
// rules of Raft, so only the final state of each node matters.
package unfinished

import (
	"cmp"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/internal/base/majority"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

const (
	leastWait     = 250 * time.Millisecond // a scheduler or a disk may delay any write by this much
	roundWait     = 650 * time.Millisecond // for each round of the patience
	recentTimeout = time.Second            // an older one says nothing of the end
	recentWrites  = 64                     // the sample for the usual latency
)

// A Kind is a kind of unfinished work.
type Kind uint8

// The kinds of work.
const (
	FirstAppend Kind = iota // a new leader's empty entry
	Apply
	Commit
	pendingProposal
	pendingElection
	CatchUp
	pendingReply
)

// Work is work that is pending when a trace ends, while nothing advances.
type Work struct {
	Kind      Kind
	Nodes     []model.NodeID
	Index     model.Index // of the entry, if there is one
	Says      string
	Since     timeline.Proof // when it became due, or last advanced
	Until     timeline.Proof // the last line that shows time passing
	IsOverdue bool           // it has outlasted the patience, and either is proven not to be done or was interrupted

	Absence timeline.AbsenceProof // of the line that would show it done
	Missing string                // without that proof, what no line shows
}

// doneLines has the line that shows each kind of waiting work to be done.
var doneLines = map[Kind]timeline.Statement{
	FirstAppend:     timeline.LineOf(model.Appended),
	Apply:           timeline.LineOf(model.Applied),
	Commit:          timeline.LineOf(model.Committed),
	pendingProposal: timeline.LineOf(model.Committed),
	CatchUp:         timeline.ReceiptLine(model.MsgAppResp),
}

func (u *Work) age() time.Duration { return time.Duration(u.Until.Time() - u.Since.Time()) }

// An ending is the state of a cluster at the end of its trace.
type ending struct {
	*timeline.Timeline
	nodes    []*node
	leader   *node // nil if no traced node leads the newest term
	tenure   *timeline.Tenure
	patience timeline.Patience

	usualLatency func() time.Duration // the result of measureLatency
}

// Find returns the work that keeps the end of a library's trace from being clean, or nil.
func Find(t *timeline.Timeline, p timeline.Patience) *Work {
	x := &ending{Timeline: t, patience: p}
	x.usualLatency = sync.OnceValue(x.measureLatency)
	for _, l := range t.Lanes {
		x.nodes = append(x.nodes, finalState(l))
	}

	if all, claims := t.Tenures(), t.Leaders(); len(all) > 0 && len(claims) > 0 {
		ten := all[len(all)-1]
		// A leader that was shut down has not been deposed, so the work that it left still counts.
		isLasting := ten.Ended == "log end" || ten.Ended == "stop"
		if isLasting && ten.Term == claims[len(claims)-1].Term {
			x.leader = x.nodes[slices.Index(t.Lanes, ten.Lane)]
			x.tenure = ten
		}
	}

	// Causes come before their effects: a client times out because of any of the others.
	return cmp.Or(x.findIdleLeader(), x.findUnapplied(), x.findUncommitted(), x.findVacancy(), x.findProposal(), x.findStraggler(),
		x.findTimeouts())
}

// A node has the last values of a lane.
type node struct {
	lane *timeline.Lane
	isUp bool

	last, commit, applied model.Index
	commitAt, appliedAt   timeline.Proof
}

func finalState(l *timeline.Lane) *node {
	start, end := l.Incarnations[len(l.Incarnations)-1].Begin, l.End().I+1
	n := &node{lane: l, isUp: l.Count(model.Stopped, start, end)+l.Count(model.Panicked, start, end) == 0}
	n.last, _ = l.LastAt(end)
	n.commit, _ = l.CommitAt(end)
	n.applied, _ = l.AppliedAt(end)
	n.commitAt = l.Reaches(l.CommitAt, n.commit)
	n.appliedAt = l.Reaches(l.AppliedAt, n.applied)
	return n
}

// waits returns the work if it has been pending for far longer than the run's writes took, and otherwise nil. Its age is
// measured from the latest line in since to the end of the same log, because other logs may have different clocks or end at
// different times.
func (x *ending) waits(w Kind, n *node, i model.Index, since ...timeline.Proof) *Work {
	from := slices.MaxFunc(since, func(a, b timeline.Proof) int { return a.I - b.I })
	if !from.OK() || from.Time() == model.NoStamp {
		return nil
	}

	u := &Work{Kind: w, Nodes: []model.NodeID{n.lane.Node}, Index: i, Since: from, Until: from.Lane.End()}
	// Every trace of a busy cluster ends with writes in flight, and a slow program may always take long over them.
	if u.age() < leastWait || u.age() < 10*x.usualLatency() {
		return nil
	}

	x.prove(u)
	return u
}

// prove decides whether it counts that no line shows some work done.
func (x *ending) prove(u *Work) {
	l, p := u.Since.Lane, x.patience
	p.IsTrace = l.Tracer() != "" // a tracer records each step of its library

	u.Absence = x.ProveAbsence(timeline.Expectation{Line: doneLines[u.Kind], Due: u.Since, Log: l, From: u.Since.I, To: l.End().I + 1,
		Wait: leastWait}, p)
	hasWaited := p.Complete || u.age() >= time.Duration(p.Rounds)*roundWait
	u.IsOverdue = hasWaited && (u.Absence.OK() || u.Absence.Interruption().IsError)
}

// measureLatency returns the median time from appending an entry to committing and applying it, on the slowest node.
func (x *ending) measureLatency() (usual time.Duration) {
	for _, n := range x.nodes {
		l := n.lane
		done := cmp.Or(n.applied, n.commit)
		var took []time.Duration
		for i := done; i > 0 && i+recentWrites > done; i-- {
			from := l.Reaches(l.LastAt, i)
			to := cmp.Or(l.Reaches(l.AppliedAt, i), l.Reaches(l.CommitAt, i))
			// An entry that was restored at boot has no time of its append.
			if from.OK() && to.OK() && from.Event().Kind != model.Booted {
				took = append(took, time.Duration(to.Time()-from.Time()))
			}
		}
		slices.Sort(took)
		if len(took) > 0 {
			usual = max(usual, took[(len(took)-1)/2])
		}
	}
	return usual
}

// findIdleLeader looks for a leader that has not appended the empty entry with which libraries start a term.
func (x *ending) findIdleLeader() *Work {
	if x.leader == nil {
		return nil
	}

	l := x.tenure.Lane
	won := l.Proof(x.tenure.Begin)
	work := 0
	for _, k := range [...]model.Kind{model.Proposed, model.Appended, model.Ready, model.Sent} {
		work += l.Count(k, won.I, x.tenure.End)
	}

	if work > 0 {
		return nil
	}

	u := x.waits(FirstAppend, x.leader, 0, won)
	for _, other := range x.Lanes { // a blocked leader may log nothing more, while the others still wait for their first message
		late := Work{Kind: FirstAppend, Nodes: []model.NodeID{l.Node}, Since: won, Until: other.End()}
		isWaiting := other.Shows(model.Received)+other.Shows(model.Sent) == 0 && late.age() >= x.patience.Clock
		if u == nil && x.leader.isUp && isWaiting {
			u = &late
			x.prove(u)
		}
	}

	if u == nil || u.mayBeUnlogged() {
		return nil
	}
	return u.sayWait(x, "leader {id} won term {term}, and has appended and sent nothing for at least {took}",
		"that leader {id} appended or sent anything after it won term {term}",
		say.Values{"term": say.Term(won, int64(x.tenure.Term))})
}

// mayBeUnlogged reports whether the log has no precedent for the missing line. Many programs log neither their appends nor their applies.
func (u *Work) mayBeUnlogged() bool {
	isAssumed := u.Absence.Assumes() != "" && u.Since.Lane.Tracer() == ""
	return isAssumed || u.Absence.Doubt() == timeline.NoStatement
}

// sayWait is say for work that is proven not to be done. For other work, missing completes "no line shows".
func (u *Work) sayWait(namer model.Namer, proven, missing string, further say.Values) *Work {
	if u == nil || u.Absence.OK() {
		return u.say(namer, proven, further)
	}

	u.Missing = u.fill(namer, missing, further)
	return u.say(namer, "no line shows "+missing, further)
}

// say sets the summary of u, which may be nil. Besides the further values, the template may have its nodes, its entry and its age.
func (u *Work) say(namer model.Namer, template string, further say.Values) *Work {
	if u != nil {
		u.Says = u.fill(namer, template, further)
	}
	return u
}

func (u *Work) fill(namer model.Namer, template string, further say.Values) string {
	values := say.Values{"node": say.Nodes(namer, u.Nodes), "id": say.ID(namer, u.Nodes[0]), "index": say.Index(u.Since, int64(u.Index)),
		"took": say.Elapsed(u.Since, u.Until, u.age())}
	maps.Copy(values, further)
	return say.Wording{Template: template, Nodes: say.NodeNames(namer, u.Nodes...), Values: values}.Clause()
}

// findUnapplied looks for nodes that have committed a client's entry and do not apply it.
func (x *ending) findUnapplied() (oldest *Work) {
	due := map[model.Index][]model.NodeID{}
	for _, n := range x.nodes {
		l := n.lane
		if n.commit <= n.applied {
			continue
		}

		from := l.Proof(l.Reaches(l.CommitAt, n.applied+1).I - 1)
		p := from.Next(model.EntryCommitted, func(e model.Event) bool { return e.Index > n.applied && x.isCommand(e) })
		if !p.OK() || p.Next(model.SnapshotInstalled, nil).OK() { // a snapshot replaces the entries before it
			continue
		}

		i := p.Event().Index
		u := x.waits(Apply, n, i, p, n.appliedAt)
		if u == nil || u.mayBeUnlogged() {
			continue
		}

		due[i] = append(due[i], n.lane.Node)
		if oldest == nil || u.age() > oldest.age() {
			oldest = u
		}
	}

	if oldest == nil {
		return nil
	}

	oldest.Nodes = due[oldest.Index]
	return oldest.sayWait(x, "entry {index} is committed, but {node} {has|have} not applied it for at least {took}",
		"that {node} applied the committed entry {index}", nil)
}

// isCommand reports whether a committed entry is a client's. Programs skip other entries without logging an apply.
func (x *ending) isCommand(e model.Event) bool {
	if e.Has(model.HasSize) {
		return e.Size > 0 && e.EntryType == model.EntryNormal
	}
	return slices.ContainsFunc(x.Lanes, func(l *timeline.Lane) bool {
		p := l.Reaches(l.LastAt, e.Index)
		return l.Tracer() != "" || p.OK() && p.Event().Kind == model.Proposed
	})
}

// findUncommitted looks for an entry of the leader's own term that does not commit.
func (x *ending) findUncommitted() *Work {
	n := x.leader
	if n == nil || n.last <= n.commit || !x.tenure.Lane.SamplesCommit() {
		return nil
	}

	l := x.tenure.Lane
	own := x.OwnTerm(x.tenure)
	// Entries of earlier terms may stay uncommitted until the leader has one of its own (section 5.4.2).
	if own == 0 || own > n.last {
		return nil
	}

	i := max(n.commit+1, own)
	appended := l.Reaches(l.LastAt, i)
	if commit, _ := l.CommitAt(x.tenure.End); commit >= n.last || !l.WouldShowCommit(appended.I) {
		return nil
	}

	u := x.waits(Commit, n, i, appended, n.commitAt, l.Proof(x.tenure.Begin))
	return u.sayWait(x, "entry {index} of leader {id} has not committed for at least {took}",
		"that entry {index} of leader {id} committed", nil)
}

// findVacancy looks for a trace that ends without a leader. That is undecidable if a log is missing or the cluster is
// shutting down.
func (x *ending) findVacancy() *Work {
	if len(x.Lanes) < len(x.Nodes) || slices.ContainsFunc(x.nodes, func(n *node) bool { return !n.isUp }) {
		return nil
	}

	var led model.Term
	for _, claim := range x.Leaders() {
		led = claim.Term
	}

	var u *Work
	for _, n := range x.nodes {
		l := n.lane
		role, ok := l.RoleAt(l.End().I + 1)
		isCampaigning := role.Role == model.Candidate || role.Role == model.PreCandidate
		isWithoutLeader := ok && (isCampaigning || n.lane.Term() > led)
		if isWithoutLeader && !n.followsSince(l.Proof(int(role.At))) {
			u = cmp.Or(u, &Work{Kind: pendingElection, Since: l.Proof(int(role.At)), Until: l.End()})
			u.Nodes = append(u.Nodes, n.lane.Node)
		}
	}

	// A minority that is cut off may campaign for ever, while the others have a leader.
	if u == nil || x.leader != nil && !majority.LostWithout(len(u.Nodes), len(x.nodes)) {
		return nil
	}

	return u.say(x, "the logs end during an election: {node} {has|have} no leader", nil)
}

// followsSince reports whether later messages show that the node has a leader. A transport's log has no line for that change.
func (n *node) followsSince(p timeline.Proof) bool {
	isFromLeader := func(e model.Event) bool {
		return (e.Type == model.MsgApp || e.Type == model.MsgHeartbeat) && e.Term >= n.lane.Term()
	}
	isAccept := func(e model.Event) bool {
		isCurrent := e.Type == model.MsgAppResp && e.Term >= n.lane.Term()
		return isCurrent && !e.Reject && e.Index > 0
	}
	return p.Next(model.Received, isFromLeader).OK() || p.Next(model.Sent, isAccept).OK()
}

// findProposal looks for a proposal after a node's last commit that was not rejected.
func (x *ending) findProposal() *Work {
	for _, n := range x.nodes {
		l := n.lane
		if n.commit == 0 || x.leader != nil && x.leader.commit > n.commit {
			continue // this log does not show what became of it
		}
		waiting := l.All(model.Proposing, n.commitAt.I, l.End().I+1)
		// A rejection does not name its proposal. Pairing it with the oldest leaves the shortest wait.
		dropped := l.Count(model.ProposalDropped, n.commitAt.I, l.End().I+1)
		for _, reply := range l.All(model.Replied, n.commitAt.I, l.End().I+1) {
			if e := reply.Event(); !e.Has(model.HasIndex) { // a redirect, or an error of the application
				dropped++
			}
		}

		if dropped < len(waiting) {
			if u := x.waits(pendingProposal, n, 0, waiting[dropped]); u != nil {
				return u.sayWait(x, "a proposal on {node} has been neither committed nor rejected for at least {took}",
					"that a proposal on {node} was committed or rejected", nil)
			}
		}
	}
	return nil
}

// findStraggler looks for a running voter or learner that lacks committed entries and gets no more of them.
func (x *ending) findStraggler() *Work {
	for _, n := range x.nodes {
		if x.leader == nil || n.last >= x.leader.commit || !n.isUp {
			continue
		}

		l := x.tenure.Lane
		match, isKnown := x.tenure.Match(n.lane.Node)
		match = max(match, n.commit) // its last accept may precede the logs
		acceptsUnknownIndex := !isKnown && x.tenure.FirstAccept(n.lane.Node, 0) < x.tenure.End
		since, isResponding := check.RespondsSince(x.tenure, n.lane.Node, x.patience)

		// A member that is cut off may lag. One that has acknowledged the entries has them, and only its log ends early.
		if !isResponding || match >= x.leader.commit || acceptsUnknownIndex {
			continue
		}

		advanced := l.Proof(x.tenure.MatchedAt(n.lane.Node, match))
		if u := x.waits(CatchUp, n, match+1, l.Proof(since), advanced, l.Reaches(l.CommitAt, match+1)); u != nil {
			const missing = "that {node} has the committed entries, although it responds to leader {leader}"
			leader := say.Values{"leader": say.ID(x, l.Node)}
			if match == 0 { // no line shows an entry that it has
				return u.sayWait(x, "{node} responds to leader {leader}, but has lacked committed entries for at least {took}", missing, leader)
			}
			return u.sayWait(x, "{node} responds to leader {leader}, but has lacked committed entry {index} for at least {took}", missing, leader)
		}
	}
	return nil
}

// findTimeouts looks for a leader whose last clients give up.
func (x *ending) findTimeouts() *Work {
	if x.leader == nil {
		return nil
	}

	l, end := x.tenure.Lane, x.tenure.End
	last, ok := l.Last(model.ProposalTimedOut, end)

	// Proposals that follow the timeout may have succeeded.
	if !ok || l.Count(model.Proposing, last.I, end) > 1 || l.Shows(model.Replied) > 0 {
		return nil
	}

	u := &Work{Kind: pendingReply, Nodes: []model.NodeID{l.Node}, Since: last, Until: l.End()}

	// A client may time out during an election, and an old timeout says nothing about the end.
	if last.I < x.tenure.Begin || u.age() > recentTimeout {
		return nil
	}
	return u.say(x, "the logs end while clients of leader {id} time out", nil)
}

// FindLostCommits returns the last commit of a cluster and the restart that lost it, if the same nodes
// come back empty within a minute. A longer pause is taken for a new run of the program.
func FindLostCommits(before, after *timeline.Timeline) (commit model.Index, committed, restart timeline.Proof) {
	if !slices.Equal(before.Nodes, after.Nodes) {
		return 0, committed, restart
	}

	for _, l := range before.Lanes {
		n := finalState(l)
		again := after.Lane(l.Node)
		// A cluster without proposals has committed only the library's own entries, so no client has lost a write.
		if again == nil || !again.BeginsWithBoot() || l.Shows(model.Proposing) == 0 {
			continue
		}
		lo, _ := again.Bounds()
		pause := time.Duration(again.StampNear(lo) - l.End().Time())
		if n.commit > commit && pause > 0 && pause < time.Minute {
			commit = n.commit
			committed = n.commitAt
			restart = again.Proof(lo)
		}
	}
	return commit, committed, restart
}
