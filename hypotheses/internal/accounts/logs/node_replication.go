package logs

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/hypotheses/internal/where"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// findUnknownVoter looks for a node that considers itself a voter, campaigns and hears from no leader, and that has never
// been in the leader's configurations or Progress rows. A removed node would have appeared there earlier.
func (in *input) findUnknownVoter(n model.NodeID) []*span {
	l := in.timeline.Lane(n)
	if l == nil || l.Elections(l.Bounds()) < in.patience.Rounds {
		return nil
	}
	if l.Prints(timeline.In, model.MsgApp)+l.Prints(timeline.In, model.MsgHeartbeat)+l.Prints(timeline.In, model.MsgSnap) > 0 {
		return nil
	}

	own := l.Configs()
	if len(own) == 0 || !slices.Contains(own[len(own)-1].Event().Config.Voters, n) {
		return nil
	}

	for _, ten := range slices.Backward(in.timeline.Tenures()) {
		theirs := ten.Lane.Configs()
		listsFollowers := slices.ContainsFunc(ten.Lane.Peers(), func(p model.NodeID) bool { return p != ten.Leader })
		if len(theirs) == 0 || ten.Leader == n || !listsFollowers {
			continue
		}
		if slices.Contains(ten.Lane.Peers(), n) || slices.ContainsFunc(theirs, includesNode(n)) {
			return nil
		}

		at := own[len(own)-1]
		found := cause{causes.NotAVoter, []model.NodeID{n},
			say.Format("the configuration of leader {} does not include node {}", say.ID(in, ten.Leader), say.ID(in, n)),
			check.AddQuotes(in.quote(at, "the configuration according to node {}", say.ID(in, n)),
				in.quote(theirs[len(theirs)-1], "the configuration of leader {}", say.ID(in, ten.Leader))...)}

		return one(in.newDegraded(at, []cause{found},
			say.Format("node {} considers itself a voter, but is not in the leader's configuration", say.ID(in, n))))
	}
	return nil
}

// canOthersCommit reports whether the voters that are not down form a quorum, and a node other than n commits.
func (in *input) canOthersCommit(n model.NodeID, down map[model.NodeID]timeline.Proof, voters *timeline.Voters) bool {
	isOtherCommitting := func(l *timeline.Lane) bool { return l.Node != n && l.Committed() }
	return !lacksQuorum(down, voters) && slices.ContainsFunc(in.timeline.Lanes, isOtherCommitting)
}

// findLaggingVoter looks for a voter whose match index stays behind the newest leader's commit index.
func (in *input) findLaggingVoter(n model.NodeID) []*span {
	tenures := in.timeline.Tenures()
	voters := in.allVoters()
	if len(tenures) == 0 {
		return nil
	}

	ten := tenures[len(tenures)-1]
	if ten.Leader == n {
		return nil
	}

	mayBeRemoved := func() bool { return voters.From != "config" && !ten.StillAddresses(n, in.patience) }
	if !voters.Has(n) && (voters.From == "config" || mayBeRemoved()) {
		return nil
	}

	s, ok := ten.Behind(n, in.patience)
	if !ok {
		return nil
	}
	if r := in.findAwaitedTransfer(n); r != nil {
		return one(r)
	}

	entry := &where.Entry{Timeline: in.timeline, Patience: in.patience, Stall: &s, Voters: voters}
	entry.Places = []timeline.Place{in.timeline.Place(&s, n, in.patience)}
	c := &stalledEntry{Entry: entry, in: in, isOfOneVoter: true}
	p := &c.Places[0]
	isCatchingUp := p.Stop == timeline.Matched && isBackingOff(p.Rejects, in.patience.Rounds) || in.isProbingBackwards(ten, n)
	if p.Stop == timeline.Committed || isCatchingUp || p.Ledger.Silent.OK() { // a silent voter is reported as absent
		return nil
	}
	if p.Stop == timeline.Sent && in.hasCommitted(n, s.Last) { // a new leader has no match index for it, and it lacks nothing
		return nil
	}
	if p.Marks[p.Stop].Answer != timeline.No {
		return in.findStuckProgress(&s, n)
	}

	// Where no line shows the break, only a long lag of a node that is surely a member counts.
	isWithheld := p.Row.OK() && (p.Row.Event().Paused || p.Row.Event().State == model.Snapshot) || len(p.Failures) > 0
	isShown := p.Stop > timeline.Sent || p.Head.OK() || isWithheld
	if !isShown && (!ten.Lane.Passed(in.patience, 3*manyRounds, s.From, s.To) || mayBeRemoved()) {
		return nil
	}

	at := ten.Lane.Proof(s.From)
	if p.Head.OK() {
		at = p.Head
	}

	c.ruling.Point, c.blocked = catalogue.PointAt(p.Stop), []*timeline.Place{p}
	r := in.newDegraded(at, nil, say.Format("node {} lags behind while a quorum continues without it", say.ID(in, n)))
	r.entries, r.To = []*stalledEntry{c}, momentAt(in.findUnloggedLeader(n))
	r.Followers = []model.Place{*c.place(p)}
	r.Absence = p.Marks[p.Stop].Absence
	r.Assumes, r.isOfValues = r.Absence.Assumes(), p.Marks[p.Stop].Answer == timeline.No
	r.stopMember(p.Stop, ten.Leader)
	return one(r)
}

// hasCommitted reports whether a node's own log ends with a commit index that covers an entry.
func (in *input) hasCommitted(n model.NodeID, index model.Index) bool {
	l := in.timeline.Lane(n)
	if l == nil {
		return false
	}
	commit, isKnown := l.CommitAt(l.End().I + 1)
	return isKnown && commit >= index
}

// isProbingBackwards reports whether each of a leader's last appends to a node starts below the one before. That repairs its log,
// also where rejections have no index to show it.
func (in *input) isProbingBackwards(ten *timeline.Tenure, n model.NodeID) bool {
	sends := ten.Lane.Sends(timeline.Channel{From: ten.Leader, To: n, Type: model.MsgApp})
	sends = sends[max(0, len(sends)-in.patience.Rounds):]
	for k := 1; k < len(sends); k++ {
		if ten.Lane.Event(int(sends[k])).Index >= ten.Lane.Event(int(sends[k-1])).Index {
			return false
		}
	}
	return len(sends) == in.patience.Rounds
}

// findStuckProgress handles a lagging voter whose gate is unknown. The leader's Progress rows still prove the lag if they
// show the same match index for a long time.
func (in *input) findStuckProgress(s *timeline.Stall, n model.NodeID) []*span {
	l := s.Tenure.Lane
	rows := slices.DeleteFunc(l.Rows(n, s.From, s.To), func(p timeline.Proof) bool {
		e := p.Event()
		return !e.Has(model.HasMatch) || e.Progress.Match != s.Commit
	})

	if len(rows) < 2 || !l.Passed(in.patience, manyRounds, rows[0].I, rows[len(rows)-1].I) {
		return nil
	}

	last := rows[len(rows)-1]
	summary := say.Format("the leader's match index for node {} stays at {} while a quorum commits up to {}",
		say.ID(in, n), sayIndex(last, s.Commit), sayIndex(l.Proof(s.To-1), s.Last))
	var found []cause
	if last.Event().Progress.State == model.Snapshot {
		found = []cause{{causes.SnapshotPending, []model.NodeID{n}, summary, in.quote(last, "the leader's Progress for node {}", say.ID(in, n))}}
	}
	r := in.newDegraded(rows[0], found, summary)
	r.To = momentAt(in.findUnloggedLeader(n))
	return one(r)
}

// isLagging reports whether the gates show why a voter stays behind.
func (in *input) isLagging(n model.NodeID) bool {
	return slices.ContainsFunc(in.findLaggingVoter(n), func(r *span) bool { return len(r.Followers)+len(r.Causes) > 0 })
}

// findIgnoredNode looks for a node that has started, and to which no leader has ever sent an
// append or a heartbeat, while the others commit.
func (in *input) findIgnoredNode(n model.NodeID) []*span {
	f := in.timeline.Lane(n)
	tenures := in.timeline.Tenures()
	if f == nil || len(tenures) == 0 {
		return nil
	}
	if !f.BeginsWithBoot() || f.Shows(model.Stopped) != 0 || len(f.Incarnations) > 1 || f.EverLed() {
		return nil
	}
	if !f.IsRaftlog() && f.Committed() && f.Shows(model.Sent) == 0 { // it takes part without logging its messages
		return nil
	}

	lo, hi := f.Bounds()
	boot, _ := f.Last(model.Booted, min(hi, lo+nearFailure))
	var held []timeline.Proof
	waited := 0 // rounds and commits of the leaders since its start
	for _, ten := range tenures {
		l := ten.Lane
		if !l.IsRaftlog() && l.Prints(timeline.Out, model.MsgApp) == 0 {
			return nil
		}

		for _, mt := range [...]model.MessageType{model.MsgApp, model.MsgHeartbeat, model.MsgSnap} {
			c := timeline.Channel{From: l.Node, To: n, Type: mt}
			unsent := l.HeldBack(c, 0, ten.End, in.patience)
			held = append(held, unsent...)
			if len(l.Sends(c)) > 0 && len(unsent) == 0 {
				return nil
			}
		}

		if since, ok := l.PlaceAt(f.StampNear(boot.I)); ok && since < ten.End && ten.RaisedCommit() {
			since = max(since, ten.Begin)
			waited += max(l.Rounds(since, ten.End), in.patience.Rounds*(l.Commits(since)-l.Commits(ten.End)))
		}
	}

	if waited < 3*manyRounds*in.patience.Rounds {
		return nil
	}

	ten := tenures[len(tenures)-1]
	summary := say.Format("node {} has started, but no leader sends it an append or a heartbeat", say.ID(in, n))
	var found []cause
	voters := in.timeline.VotersOf(ten.Lane, ten.End)
	if len(held) > 0 {
		found = []cause{{causes.DroppedBeforeSend, []model.NodeID{n}, summary, in.quote(held[0], heldCaption)}}
	} else if !voters.Has(n) && !slices.Contains(voters.Learners, n) {
		found = []cause{{causes.NotAVoter, []model.NodeID{n}, summary,
			check.AddQuotes(in.quote(boot, "node {} starts", say.ID(in, n)), in.quote(voters.At, "the leader's voters")...)}}
	}

	r := in.newDegraded(boot, found, summary)
	r.Followers = []model.Place{{Node: in.NodeName(n), Voter: found == nil || len(held) > 0, Logged: true,
		Passed: []string{}, Gate: timeline.Sent.String(), Status: "blocked",
		Summary: summary, Evidence: in.quote(boot, "node {} starts", say.ID(in, n))}}
	r.stopMember(timeline.Sent, ten.Leader)

	unsent := expectInTenure(ten, timeline.SendLine(model.MsgApp), waited)
	if len(held) > 0 {
		unsent = timeline.ExpectHandOver(held[0], held[0].Lane.End().I+1, len(held))
	}
	return in.restOn(r, in.prove(unsent), say.Format("an append or a heartbeat to node {}", say.ID(in, n)))
}

// findDownNode looks for a node that is down while a quorum commits without it.
func (in *input) findDownNode(n model.NodeID) []*span {
	by, why := in.timeline.DownProof(n, in.patience)
	if voters := in.allVoters(); !by.OK() || !in.canOthersCommit(n, in.findDownNodes(), &voters) || in.isRemoved(n) || in.mayHaveLeft(n) {
		return nil
	}
	if in.statusInJournal(n) == model.MemberDown && in.lacksQuorumWithStopped() { // it has exited during a staged fault
		return nil
	}
	found := []cause{in.downCause(n, by, why)}

	// The logs may end before the others have elected a leader, or have had anything to commit.
	rest := "the other voters are enough for a quorum"
	if in.findCommitSince(by).OK() {
		rest = "a quorum continues without it"
	}
	return one(in.newDegraded(by, append(found, in.panicCauses(n)...), say.Format("node {} is down, and {}", say.ID(in, n), say.Part(rest))))
}

// mayHaveLeft reports whether a node that has shut down may have been removed before the leader's log begins: no logged configuration
// lists it any more, and the leader has long been committing without trying to reach it.
func (in *input) mayHaveLeft(n model.NodeID) bool {
	f, ten, voters := in.timeline.Lane(n), in.lastTenure(), in.allVoters()
	if f == nil || ten == nil || ten.Lane.BeginsWithBoot() {
		return false
	}

	_, hasStopped := f.FinalStop()
	failure, _ := ten.Lane.FailuresTo(n, ten.Begin, ten.End)
	isListed := voters.From == "config" && voters.At.Lane == ten.Lane && voters.Has(n)
	isTried := ten.StillAddresses(n, in.patience) || ten.Lane.Commits(max(failure.I, ten.Begin)) < in.patience.Rounds
	return hasStopped && !isListed && !isTried
}

// isRemoved reports whether the newest leader's last configuration lacks a node that an earlier one had.
func (in *input) isRemoved(n model.NodeID) bool {
	tenures := in.timeline.Tenures()
	if len(tenures) == 0 || in.allVoters().From != "config" { // inferring the voters again for each node is quadratic
		return false
	}

	// Both may precede a window.
	l := tenures[len(tenures)-1].Lane
	last := in.timeline.VotersOf(l, l.End().I+1)
	if last.From != "config" || includesNode(n)(last.At) {
		return false
	}
	return slices.ContainsFunc(last.At.Lane.Configs(), func(p timeline.Proof) bool { return p.I < last.At.I && includesNode(n)(p) })
}

// includesNode returns a test for configurations that list n in any role.
func includesNode(n model.NodeID) func(config timeline.Proof) bool {
	return func(config timeline.Proof) bool {
		return slices.Contains(membersOf(config), n) || slices.Contains(config.Event().Config.LearnersNext, n)
	}
}

// findReturnedNode looks for a node that refused connections, and then restarted and caught up.
func (in *input) findReturnedNode(n model.NodeID) []*span {
	_, refused := in.timeline.Refusal(n)
	if !refused.OK() {
		return nil
	}

	l := in.timeline.Lane(n)
	start := l.Proof(l.Incarnations[len(l.Incarnations)-1].Begin)
	if in.timeline.CutAt(start, 0).Precedes(refused) { // that start cannot have ended the refusals
		return nil
	}

	summary := say.Format("node {} was down, then restarted and caught up", say.ID(in, n))
	r := in.newDegraded(refused, []cause{{causes.NodeRestart, []model.NodeID{n}, summary,
		check.AddQuotes(in.quote(refused, "node {} refuses connections", say.ID(in, n)),
			in.quote(start, "node {} restarts", say.ID(in, n))...)}}, summary)
	r.To = momentAt(start)
	return one(r)
}

// findIsolatedNode looks for the first period in which a node repeatedly campaigned alone.
func (in *input) findIsolatedNode(n model.NodeID) []*span {
	l := in.timeline.Lane(n)
	if l == nil || in.isRemoved(n) { // a removed node may never learn of that, and its requests are rightly ignored
		return nil
	}

	for _, v := range l.Vacancies() {
		if v.Rounds < manyRounds*in.patience.Rounds || v.Campaigns < manyRounds*in.patience.Rounds || in.precedesFirstLeader(v) {
			continue
		}

		if len(in.timeline.Lanes) == 1 || len(in.timeline.Leaders()) == 0 || v.Open && in.mayOutliveOthers(v) {
			return one(in.judgeSingleLog(v))
		}

		// A stress run knows that it has healed its cuts.
		did := "was isolated and campaigned"
		if j := in.options.Journal; j != nil && j.OwnsNetwork() {
			did = "campaigned"
		}

		r := in.newDegraded(l.Proof(v.From), nil,
			say.Format("node {} {} {} while the others had a leader", say.ID(in, n), say.Part(did), say.Times(v.Campaigns)))
		r.vacancies, r.isOfValues = []timeline.Vacancy{v}, true
		last := l.Vacancies()[len(l.Vacancies())-1]
		if !last.Open && (l.Commits(last.To) > 0 || isFollowing(l, last.To)) {
			r.To = momentAt(l.Proof(v.To))
		}
		return one(r)
	}
	return nil
}

// precedesFirstLeader reports whether a node has campaigned from its start until the cluster had its first leader. It only started
// before the others, which had no leader either.
func (in *input) precedesFirstLeader(v timeline.Vacancy) bool {
	leaders, tenures := in.timeline.Leaders(), in.timeline.Tenures()
	if v.Open || len(leaders) == 0 || len(in.timeline.Lanes) == 1 || !v.Lane.BeginsWithBoot() {
		return false
	}
	if role, _ := v.Lane.RoleAt(v.To + 1); role.Role == model.Leader {
		return role.Term == leaders[0].Term
	}
	if len(tenures) == 0 || tenures[0].Term != leaders[0].Term {
		return false
	}

	// Clocks may differ, so the leader's log has to show that it heard the node before its election, and at once after it.
	first, n := tenures[0], v.Lane.Node
	appends := v.Lane.Receives(timeline.Channel{From: first.Leader, To: n, Type: model.MsgApp})
	responses := first.Lane.Receives(timeline.Channel{From: n, To: first.Leader, Type: model.MsgAppResp})
	isBeforeFirstAppend := len(appends) > 0 && int(appends[0]) >= v.To
	isHeardBefore := slices.ContainsFunc(first.Lane.Channels(timeline.In), func(c timeline.Channel) bool {
		receipts := first.Lane.Receives(c)
		return c.From == n && len(receipts) > 0 && int(receipts[0]) < first.Begin
	})
	respondsAtOnce := len(responses) > 0 && !first.Lane.Passed(in.patience, 1, first.Begin, int(responses[0]))
	return isBeforeFirstAppend && first.Lane.BeginsWithBoot() && isHeardBefore && respondsAtOnce
}

// mayOutliveOthers reports whether the other nodes' replication may have ended when a vacancy began. It goes on if they still exchange
// appends in its second half or, without timestamps, if they commit without the node or miss it.
func (in *input) mayOutliveOthers(v timeline.Vacancy) bool {
	l := v.Lane
	middle := l.StampNear(v.From)/2 + l.End().Time()/2

	// A follower need not log its commit index, which its last index bounds.
	commit, isKnown := l.CommitAt(v.To)
	if !isKnown {
		commit, _ = l.LastAt(v.To)
	}

	return !slices.ContainsFunc(in.timeline.Lanes, func(o *timeline.Lane) bool {
		_, leads := o.LeadsAtEnd()
		if later, goesOn := o.PlaceAt(middle); middle != model.NoStamp && o.End().Time() != model.NoStamp {
			return goesOn && (leads || isFollowing(o, later))
		}

		lo, hi := o.Bounds()
		own, _ := o.CommitAt(hi)
		unanswered := in.timeline.UnpairedTail(timeline.Channel{From: o.Node, To: l.Node, Type: model.MsgHeartbeat})
		return own > commit+1 || leads && len(o.Failures(l.Node, lo, hi))+len(unanswered) >= in.patience.Rounds
	})
}

// judgeSingleLog judges a leaderless period that only one node's log covers. The span stays open, since the other nodes
// may have had a leader.
func (in *input) judgeSingleLog(v timeline.Vacancy) *span {
	l := v.Lane
	at := v.Lane.Proof(v.From)
	logs := "the logs of the other nodes"
	if missing := in.votersWithoutLog(); len(missing) > 0 {
		logs = describeLogOf(in, missing)
	} else if len(in.timeline.Lanes) > 1 {
		logs = "more of the other nodes' logs, or check that those nodes are still running"
	}

	r := in.newSpan(check.Open, at, termAt(at),
		say.Format("node {} had no leader and campaigned {}; the other nodes' logs would show whether they had one",
			say.ID(in, l.Node), say.Times(v.Campaigns)))
	r.vacancies = []timeline.Vacancy{v}
	_, hi := l.Bounds()
	if !v.Open {
		r.To = check.Moment{Time: phrase.Stamp(l.StampNear(v.To)), Line: lineOf(l.Proof(min(v.To, hi-1)))}
	}

	in.suspect(r, catalogue.NoLeader, "add "+logs, logs)
	r.Suspects[0].Score = 0.5
	r.AddSuspect(catalogue.NoDelivery, 0.3)
	r.AddSuspect(catalogue.NoQuorum, 0.2)
	open := check.Finding{Says: "the state of the other nodes during that time is unknown", Missing: []string{logs}, Ask: "add " + logs}
	*r.Finding(catalogue.NoDelivery), *r.Finding(catalogue.NoQuorum) = open, open
	return r
}
