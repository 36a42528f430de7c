package logs

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/internal/base/majority"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// An applyStall is a node's applied index that stays behind its commit index.
type applyStall struct {
	timeline.ApplyStall
	lane     *timeline.Lane
	absence  timeline.AbsenceProof // of its lines, unless rows show the applied index
	repeated timeline.Proof        // a Ready that has the same entries as the one before, if storage seems to lack them
}

func (in *input) findUnapplied(l *timeline.Lane) (applyStall, bool) {
	stall, ok := l.ApplyStall(in.patience)
	if !ok {
		stall, ok = in.timeline.Unapplied(l, in.patience)
	}

	a := applyStall{ApplyStall: stall, lane: l}
	if !ok {
		return a, false
	}
	if !a.IsSampled {
		a.absence = in.prove(a.Expectation())
	}

	if a.Open && a.Unstored.OK() {
		if again, isRepeated := l.RepeatsReady(in.patience, a.CommitBy.I, a.To); isRepeated { // so they were never handed to the disk
			a.repeated, a.Unstored = again, timeline.Proof{}
		}
	}
	return a, a.absence.Doubt() != timeline.NoStatement
}

// findApplyStalls returns a span for each apply stall that has ended, and one for all nodes whose stall goes on.
func (in *input) findApplyStalls() (spans []*span) {
	var open []applyStall
	var applying []*timeline.Lane
	for _, l := range in.timeline.Lanes {
		switch a, ok := in.findUnapplied(l); {
		case !ok:
			spans, applying = append(spans, in.findSkippedEntries(l)...), append(applying, l)
		case !a.IsSampled && !a.absence.OK():
			what := say.Format("that node {} applies committed entry {}", say.ID(in, l.Node), sayIndex(a.CommitBy, a.Commit))
			spans = append(spans, in.restOn(in.newApplySpan([]applyStall{a}), a.absence, what)...)
		case a.Open:
			open = append(open, a)
		default:
			spans = append(spans, in.newApplySpan([]applyStall{a}))
		}
	}

	if len(open) > 0 {
		spans = slices.Insert(spans, 0, in.newApplySpan(open))
	}
	return append(spans, in.findWaitingClients(applying)...)
}

// newApplySpan returns the span of some apply stalls. One for which clients wait gives its times.
func (in *input) newApplySpan(stalls []applyStall) *span {
	k := slices.IndexFunc(stalls, in.blocksWrites)
	a := stalls[max(k, 0)]
	role, _ := a.lane.RoleAt(a.CommitBy.I + 1)

	var r *span
	if k < 0 {
		r = in.newDegraded(a.CommitBy, nil, a.describe(in))
		if !a.Unstored.OK() {
			r.stopMember(timeline.Applied, role.Lead)
		}
	} else {
		r = in.newSpan(check.Down, a.CommitBy, role.Term, a.describe(in))
		r.Index = in.reportIndex(a.Applied + 1)
		r.setLeader(role.Lead)
		in.confirm(r, catalogue.ApplyStalled)
	}

	if !a.Open {
		r.To = momentAt(a.lane.Proof(a.To))
	}
	if !a.Open && k >= 0 {
		r.State = check.Delayed
	}

	r.Absence, r.Assumes, r.isOfValues = a.absence, a.absence.Assumes(), a.IsSampled
	r.unapplied = slices.Concat([]applyStall{a}, stalls[:max(k, 0)], stalls[max(k, 0)+1:])
	for _, o := range r.unapplied {
		r.Nodes = append(r.Nodes, o.lane.Node)
	}
	return r
}

func (a applyStall) describe(namer model.Namer) string {
	n, commit, applied := say.ID(namer, a.lane.Node), sayIndex(a.CommitBy, a.Commit), sayIndex(a.AppliedBy, a.Applied)
	switch {
	case a.Hang.Last.OK():
		return say.Format("node {} commits entry {} but does not apply it, and its Raft loop stops logging", n, commit)
	case a.repeated.OK():
		return say.Format("every Ready on node {} repeats the same entries, so Advance is not being called", n)
	case a.Unstored.OK():
		return say.Format("entry {} is committed before the storage of node {} has it, and waits to be applied", commit, n)
	case a.Moving:
		return say.Format("node {} applies entries but lags behind: commit index {}[[, applied index {}]]", n, commit, applied)
	case !a.AppliedBy.OK():
		return say.Format("node {} has committed entry {}, but does not apply it", n, commit)
	}
	return say.Format("node {} has committed entry {}, but its applied index is stuck at {}", n, commit, applied)
}

// blocksWrites reports whether clients wait for an apply stall.
func (in *input) blocksWrites(a applyStall) bool {
	l := a.lane
	if isDiskDelay := a.Unstored.OK() && (a.Moving || !a.Open); isDiskDelay {
		return false
	}

	// A stall that rests on an assumption about the log needs a failing client to support it.
	isOnlyAssumed := a.absence.Assumes() != "" && !a.Hang.Last.OK()
	if isOnlyAssumed && !in.showsClientFailure(l, a.CommitBy.I, a.To+1) {
		return false
	}

	var lastLeader model.NodeID
	for _, c := range in.timeline.Leaders() {
		lastLeader = c.Leader
	}

	role, _ := l.RoleAt(a.CommitBy.I + 1)
	isAwaitedAtEnd := a.Open && (role.Role == model.Leader || in.test == model.TestFailed)
	return l.Node == lastLeader || l.ClientsWait(a.ApplyStall) || isAwaitedAtEnd
}

// findSkippedEntries looks for committed entries that never reach the state machine, although the applied index passes them.
func (in *input) findSkippedEntries(l *timeline.Lane) []*span {
	isAlone := len(in.timeline.Nodes) == 1
	listsEntries := l.Shows(model.Committed)+l.Shows(model.EntryCommitted) > 0
	if l.Tracer() != "" || !listsEntries && !isAlone {
		return nil
	}

	skips := l.Skips(isAlone)
	if len(skips) == 0 {
		return in.suspectSkippedEntry(l)
	}

	first := skips[0]
	node, entry := say.ID(in, l.Node), sayIndex(first.Pending, first.Index)
	summary := say.Format("node {} skips committed entry {}", node, entry)
	if len(skips) > 1 {
		summary += say.Format(" and at least {} more", say.Count(len(skips)-1))
	}
	lines := append(in.quote(first.Pending, "entry {} is not persisted yet", entry),
		in.quote(first.Applied, "counted as applied, but never listed as committed")...)

	r := in.newMistake("light-ready-dropped", causes.ReadyNotDrained, []model.NodeID{l.Node}, first.Pending, lines, summary)
	r.Assumes = "the program logs every committed entry that it applies"
	if !listsEntries { // a sole voter gets all of its entries that way, so nothing shows that it would log one
		r.State = check.Open
		r.Says = say.Format("node {} commits entries, but no line shows that it applies them", node)
		r.SuspectAny([]*catalogue.Hypothesis{catalogue.ApplyStalled}, lines, "log each committed entry where it is applied")
		return one(r)
	}

	end := skips[len(skips)-1].Applied.I + 1
	proof := in.prove(expectUntil(first.Pending, end, timeline.LineOf(model.EntryCommitted), len(skips)), timeline.LineOf(model.Committed))
	return in.restOn(r, proof, say.Format("that node {} applies committed entry {}", node, entry))
}

// suspectSkippedEntry covers a stream of several nodes, in which Readies that interleave are attributed to none of them.
func (in *input) suspectSkippedEntry(l *timeline.Lane) []*span {
	if len(in.othersInStream(l)) == 0 {
		return nil
	}

	skips := l.PossibleSkips()
	if len(skips) == 0 {
		return nil
	}

	at := skips[0].Applied
	r := in.newSpan(check.Open, at, termAt(at),
		say.Format("no line shows that node {} applies committed entry {}", say.ID(in, l.Node), sayIndex(at, skips[0].Index)))
	r.SuspectAny([]*catalogue.Hypothesis{catalogue.ApplyStalled}, in.quote(at, "counted as applied, but never listed as committed"),
		"pass one log per node, because some lines of this stream could belong to any node")
	return one(r)
}

// findUnnotifiedClients looks for a leader whose clients keep timing out while it commits and applies their entries.
func (in *input) findUnnotifiedClients() []*span {
	tenures := in.timeline.Tenures()
	if len(tenures) == 0 || in.hasResults() {
		return nil
	}

	ten := tenures[len(tenures)-1]
	l := ten.Lane
	first, ok := l.First(model.ProposalTimedOut, ten.Begin, ten.End)
	if !ok || ten.Ended != "log end" || !l.TimesOut(in.patience, first.I) {
		return nil
	}

	applied, _ := l.Last(model.Applied, ten.End)
	timeouts := l.Count(model.ProposalTimedOut, first.I, ten.End)
	if l.Count(model.Applied, first.I, ten.End) < l.Count(model.Proposing, first.I, ten.End)-1 {
		return nil
	}

	summary := say.Format("leader {} keeps applying entries, but its clients time out ({})", say.ID(in, l.Node), say.Times(timeouts))
	r := in.newSpan(check.Down, first, ten.Term, summary,
		cause{causes.WaiterNotNotified, []model.NodeID{l.Node}, summary,
			check.AddQuotes(in.quote(first, "the first client timeout"), in.quote(applied, "entries are applied")...)})
	r.setLeader(l.Node)
	r.Assumes = "the clients' timeout is long enough for a commit"
	return one(in.confirm(r, catalogue.ApplyStalled))
}

// findWaitingClients looks in some logs for clients that get no reply for an entry that is applied.
func (in *input) findWaitingClients(lanes []*timeline.Lane) []*span {
	var waiters []timeline.Proof
	var found []cause
	for _, l := range lanes {
		if w, applied, ok := l.Untold(in.patience); ok && !in.answersOthers(w) {
			summary := say.Format("a client of node {} waits for entry {}, which has been applied, and is never notified",
				say.ID(in, l.Node), sayIndex(w, w.Event().Index))
			waiters = append(waiters, w)
			found = append(found, cause{causes.WaiterNotNotified, []model.NodeID{l.Node}, summary,
				check.AddQuotes(in.quote(w, "the client waits"), in.quote(applied, "the entry is applied")...)})
		}
	}
	if len(found) == 0 {
		return nil
	}

	r := in.newSpan(check.Down, waiters[0], termAt(waiters[0]), found[0].summary, found...)
	r.Index, r.waiters = in.reportIndex(waiters[0].Event().Index), waiters
	r = in.confirm(r, catalogue.ApplyStalled)
	if waiters[0].Kind() == model.ProposalTimedOut { // that line states it
		return one(r)
	}
	return in.restOn(r, in.prove(timeline.ExpectReplies(waiters[0])), "the reply to a client whose entry has been applied")
}

// answersOthers reports whether a node tells many clients of their success after one has got no reply. The account of writes then decides
// whether enough of them fail.
func (in *input) answersOthers(wait timeline.Proof) bool {
	_, hi := wait.Lane.Bounds()
	isSuccess := func(p timeline.Proof) bool { return p.Event().Text == "" }
	return in.owed != nil && len(generic.Filter(wait.Lane.All(model.Replied, wait.I, hi), isSuccess)) >= manyRounds*in.patience.Rounds
}

// findApplyFailures looks for a state machine that fails repeatedly and applies nothing after the first failure.
func (in *input) findApplyFailures(l *timeline.Lane) []*span {
	lo, hi := l.Bounds()
	fails := l.All(model.ApplyFailed, lo, hi)
	if len(fails) <= in.patience.Rounds {
		return nil
	}

	first, last := fails[0], fails[len(fails)-1]
	if applied, ok := l.Last(model.Applied, hi); ok && applied.I > first.I {
		return nil
	}

	summary := say.Format("{} fails to apply entries ({})[[, beginning with entry {}]]",
		say.Node(in, l.Node), say.Times(len(fails)), say.Field(first, model.HasIndex))
	r := in.newSpan(check.Down, first, 0, summary,
		cause{causes.StateMachineBlocked, []model.NodeID{l.Node}, summary,
			check.AddQuotes(in.cite(first, first.Event().Text), in.quote(last, "still failing")...)})
	return one(in.suspect(r, catalogue.ApplyStalled, "add the lines before the first failure, and the state machine's log",
		"the state machine's log"))
}

// findCommitLags looks for followers that hold committed entries and never commit them. One
// span names them all. Programs log a commit where they apply it, so a node in one of the spans of unapplied has no lag of its own.
func (in *input) findCommitLags(unapplied []*span) []*span {
	tenures := in.timeline.Tenures()
	if len(tenures) == 0 || len(in.violations) > 0 {
		return nil
	}

	ten := tenures[len(tenures)-1]
	var first timeline.CommitLag
	var proof timeline.AbsenceProof
	var who []model.NodeID
	var lines []model.Quote
	for _, f := range in.timeline.Lanes {
		if _, isBehind := ten.Behind(f.Node, in.patience); isBehind {
			continue // it lacks the entries
		}
		if slices.ContainsFunc(unapplied, func(s *span) bool { return s.IsOngoing() && slices.Contains(s.Nodes, f.Node) }) {
			continue
		}
		if lag, ok := in.timeline.CommitLag(ten, f, in.patience); ok && f != ten.Lane && !in.isRemoved(f.Node) {
			absence := in.prove(lag.Expectation())
			if absence.Doubt() == timeline.NoStatement {
				continue
			}

			who = append(who, f.Node)
			if len(who) == 1 {
				first, proof = lag, absence
				lines = in.quote(lag.Committed, "leader {} commits entry {}", say.ID(in, ten.Leader), sayIndex(lag.Committed, lag.Index))
			}
			lines = check.AddQuotes(lines,
				in.quote(lag.Receipt, "node {} still receives the leader's messages but has not committed it", say.ID(in, f.Node))...)
		}
	}

	if len(who) == 0 {
		return nil
	}

	entry := sayIndex(first.Committed, first.Index)
	summary := say.Format("{} stored entry {}, which leader {} has committed, but {} not commit it",
		say.Nodes(in, who), entry, say.ID(in, ten.Leader), say.Plural(len(who), "does", "do"))
	if e := first.Receipt.Event(); e.Has(model.HasCommit) && e.Commit < first.Index {
		summary += say.Format("; the leader's messages still carry commit index {}", say.Field(first.Receipt, model.HasCommit))
	}

	r := in.newDegraded(first.Committed, []cause{{causes.FollowerLagging, who, summary, lines}}, summary)
	if f := first.Receipt.Lane; f.Shows(model.EntryCommitted)+f.Shows(model.State) == 0 {
		r.Assumes = "the program logs commits on followers as it does on the leader"
	}

	r.stopMember(timeline.Applied, ten.Leader)
	if voters := in.allVoters(); in.test == model.TestFailed || len(who) == len(voters.All())-1 {
		r.State = check.Delayed
		r.Index = in.reportIndex(first.Index)
		r.MemberPoint = ""
		in.confirm(r, catalogue.ApplyStalled)
	}
	verb := say.Plural(len(who), "commits", "commit")
	return in.restOn(r, proof, say.Format("that {} {} entry {}", say.Nodes(in, who), verb, entry))
}

// areFollowers reports whether writes succeed while some nodes do not apply them: none of those has led, and they are a minority, or
// the leader applies all its entries.
func (in *input) areFollowers(nodes []model.NodeID) bool {
	claims := in.timeline.Leaders()
	if len(claims) == 0 || slices.ContainsFunc(claims, func(c timeline.Claim) bool { return slices.Contains(nodes, c.Leader) }) {
		return false
	}

	voters, leader := in.allVoters(), in.describeNode(claims[len(claims)-1].Leader)
	isLeaderCurrent := leader.Applied != nil && *leader.Applied >= generic.Deref(leader.Commit)
	return isLeaderCurrent || majority.Reached(len(voters.All())-len(nodes), len(voters.All()))
}
