package logs

import (
	"cmp"
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
	"go.etcd.io/raft/v3/quorum"
)

// findLongElections judges leaderless periods that ended: between the same two leaders, enough voters to block a quorum went
// through many campaigns. For the group's first leader its own campaigns suffice, since the other nodes, whose logs begin at
// boot, had no leader either.
func (in *input) findLongElections() (spans []*span) {
	if len(in.sortVacancies().closed) == 0 {
		return nil
	}

	var terms []model.Term
	for _, c := range in.timeline.Leaders() {
		terms = append(terms, c.Term)
	}
	slices.Sort(terms)

	voters := in.allVoters()
	var before model.Term
	for _, after := range slices.Compact(terms) {
		vacs := in.listVacanciesBetween(before, after, voters)

		canLead := map[model.NodeID]bool{}
		for _, v := range vacs {
			canLead[v.Lane.Node] = false
		}

		hasCampaigns := slices.ContainsFunc(vacs, func(v timeline.Vacancy) bool { return v.Campaigns > 0 })
		if hasCampaigns && voters.Vote(canLead) == quorum.VoteLost {
			spans = append(spans, in.confirmLongElection(vacs, before, after))
		}
		before = after
	}
	return spans
}

// listVacanciesBetween returns the vacancies of voters between the terms of two leaders. before is 0 for the first leader.
func (in *input) listVacanciesBetween(before, after model.Term, voters timeline.Voters) (vacs []timeline.Vacancy) {
	for n, list := range in.sortVacancies().closed {
		for _, v := range list {
			_, hi := v.Lane.Bounds()
			from, _ := v.Lane.RoleAt(v.From)
			to, _ := v.Lane.RoleAt(min(v.To+1, hi))

			isBetweenLeaders := from.Term >= before && from.Term < after && to.Term <= after
			adjoinsLeader := to.Term == after || from.Term == before
			if isBetweenLeaders && adjoinsLeader && voters.Has(n) {
				vacs = append(vacs, v)
			}
		}
	}
	if before != 0 {
		return vacs
	}

	// If the first leader had to campaign for long, the others have been without a leader since their start.
	leads := func(v timeline.Vacancy) bool {
		role, _ := v.Lane.RoleAt(v.To + 1)
		return role.Role == model.Leader && role.Term == after
	}
	if slices.ContainsFunc(vacs, leads) {
		for n, v := range in.sortVacancies().initial {
			if role, _ := v.Lane.RoleAt(v.To + 1); voters.Has(n) && role.Term == after {
				vacs = append(vacs, v)
			}
		}
	}

	if in.isStaggeredStart(vacs, voters) {
		return nil
	}
	return vacs
}

// confirmLongElection returns the span for the vacancies between two leaders. The longest gives its times.
func (in *input) confirmLongElection(vacs []timeline.Vacancy, before, after model.Term) *span {
	slices.SortStableFunc(vacs, func(a, b timeline.Vacancy) int { return cmp.Or(b.Rounds-a.Rounds, int(a.Lane.Node)-int(b.Lane.Node)) })
	v := vacs[0]
	at := v.Lane.Proof(v.From)

	summary := say.Format("there was no leader until term {}, after {}",
		sayTerm(in.findClaim(after), after), say.CountOf(countCampaigns(vacs), "campaign"))
	r := in.newSpan(check.Delayed, at, termAt(at), summary)
	r.vacancies = vacs
	r.To = check.Moment{Time: phrase.Stamp(v.Lane.StampNear(v.To)), Line: lineOf(v.Lane.Proof(min(v.To, v.From+v.Lane.Len()-1)))}
	r.LeaderTerms = []model.Term{before}
	return in.confirm(r, catalogue.NoLeader)
}

// findClaim returns a line that shows the leader of a term, if there is one.
func (in *input) findClaim(term model.Term) timeline.Proof {
	for _, c := range in.timeline.Leaders() {
		if c.Term == term {
			return c.By
		}
	}
	return timeline.Proof{}
}

// findDisruptiveNodes looks for a node that repeatedly deposes leaders with a higher term, and never leads.
func (in *input) findDisruptiveNodes() (spans []*span) {
	type deposed struct {
		first   timeline.Proof
		last    timeline.Proof
		leaders []*timeline.Tenure
	}

	by := map[model.NodeID]*deposed{}
	leaders := map[model.NodeID]bool{}
	for _, c := range in.timeline.Leaders() {
		leaders[c.Leader] = true
	}

	for _, ten := range in.timeline.Tenures() {
		n, p, ok := ten.Deposer()
		isDeposedByNonLeader := ok && !leaders[n]
		if !isDeposedByNonLeader || in.timeline.Transferred(ten.Term+1) || in.isNeverAccepted(ten) {
			continue
		}
		d := by[n]
		if d == nil {
			d = &deposed{first: p}
			by[n] = d
		}
		d.leaders = append(d.leaders, ten)
		d.last = p
	}

	for _, n := range generic.SortedKeys(by) {
		d := by[n]
		if len(d.leaders) < in.patience.Rounds {
			continue
		}
		tenures := in.timeline.Tenures() // the newest leader's log may be missing
		s, waits := tenures[len(tenures)-1].Waiting()
		if waits && s.Commit > 0 && !in.findCommitSince(d.first).OK() && len(in.listStalledEntries()) > 0 {
			continue // the elections do not merely delay writes, and may follow from the stall
		}
		r := in.newSpan(check.Delayed, d.first, d.leaders[0].Term,
			say.Format("node {} deposes the leader with a higher term ({}) but never becomes leader", say.ID(in, n), say.Times(len(d.leaders))),
			cause{causes.DisruptiveNode, []model.NodeID{n},
				say.Format("node {} raises the term without winning an election", say.ID(in, n)),
				check.AddQuotes(in.quote(d.first, "first occurrence"), in.quote(d.last, "last occurrence")...)})
		r.To = momentAt(in.findSteadyLeader(d.leaders))
		r.isOfValues = true
		spans = append(spans, in.confirm(r, catalogue.NoLeader))
	}
	return spans
}

// isNeverAccepted reports whether a leader's log shows that no follower accepted any of its appends.
func (in *input) isNeverAccepted(ten *timeline.Tenure) bool {
	return !ten.IsAccepted() && in.prove(expectInTenure(ten, timeline.ReceiptLine(model.MsgAppResp), len(in.timeline.Nodes)-1)).OK()
}

// expectInTenure returns count lines that are due once a node leads, and overdue when it no longer does.
func expectInTenure(ten *timeline.Tenure, line timeline.Statement, count int) timeline.Expectation {
	return expectUntil(ten.Lane.Proof(ten.Begin), ten.End, line, count)
}

// isRejectedAtOnce reports whether the first response to a leader's appends has deposed it. It has had no time for a heartbeat.
func isRejectedAtOnce(ten *timeline.Tenure) bool {
	n, by, isDeposed := ten.Deposer()
	if !isDeposed || by.Event().Type != model.MsgAppResp {
		return false
	}
	first, hasResponded := ten.FirstResponse(n)
	return !ten.IsAccepted() && (!hasResponded || first.I >= by.I)
}

// findFlappingLeaders looks for consecutive leaders that commit nothing, and for logs that end with a series of brief
// leaderships.
func (in *input) findFlappingLeaders() (spans []*span) {
	const leaders = 5
	tenures := in.timeline.Tenures()
	brief := in.findBriefRun(tenures)

	if run := tenures[brief:]; len(run) >= leaders || len(run) >= in.patience.Rounds && !slices.ContainsFunc(run, hasHeartbeats) {
		if r := in.judgeFlapping(run); len(run) >= leaders || r.Causes[0].Name == causes.NoTick {
			spans = one(r)
			tenures = tenures[:brief]
		}
	}

	begin := 0
	for i := range len(tenures) + 1 {
		if i == len(tenures) || tenures[i].RaisedCommit() || in.timeline.Transferred(tenures[i].Term) {
			// Two processes with one ID split a single leadership into many.
			if i-begin >= leaders && (tenures[begin].Term == 0 || tenures[begin].Term < tenures[i-1].Term) {
				spans = append(spans, in.judgeFlapping(tenures[begin:i]))
			}
			begin = i + 1
		}
	}
	return spans
}

// findBriefRun returns the first of the last leaderships that were all lost to an election or for lack of a quorum, within a few
// seconds on average. One of them may last while its appends take the place of heartbeats.
func (in *input) findBriefRun(tenures []*timeline.Tenure) int {
	first := len(tenures)
	var total time.Duration
	for k, ten := range slices.Backward(tenures) {
		isLast := k == len(tenures)-1
		isLost := ten.Ended == "term" || ten.Ended == "stepped down" || ten.Ended == "log end" && (isLast || k == len(tenures)-2)
		if !isLost || in.timeline.Transferred(ten.Term) || ten.Lane.StampNear(ten.Begin) == model.NoStamp {
			break
		}

		total += ten.Duration()
		if total >= time.Duration(len(tenures)-k)*in.patience.Clock {
			break
		}
		if ten.Duration() < in.patience.Clock {
			first = k
		}
	}
	return first
}

func hasHeartbeats(ten *timeline.Tenure) bool { return ten.Heartbeats() > 0 }

// judgeFlapping judges a run of leaderships.
func (in *input) judgeFlapping(run []*timeline.Tenure) *span {
	first, last := run[0], run[len(run)-1]
	var who []model.NodeID
	var terms []model.Term
	for _, ten := range run {
		who, terms = append(who, ten.Leader), append(terms, ten.Term)
	}

	slices.Sort(who)
	who = slices.Compact(who)

	point := catalogue.NoLeader
	state := check.Down
	what := say.Phrase("commit nothing")
	found := cause{causes.LeaderFlapping, nil, "each leader is deposed before its first entry commits", in.quoteLeaders(first, last)}
	if slices.ContainsFunc(run, (*timeline.Tenure).RaisedCommit) {
		what = "are short-lived"
		found.summary = "each leader is deposed soon after its election"

		// Writes are only delayed if none is waiting, or if a recent leader has committed some.
		recent := run[len(run)-min(len(run), in.patience.Rounds):]
		if _, waits := last.Waiting(); !waits || slices.ContainsFunc(recent, (*timeline.Tenure).RaisedCommit) {
			state = check.Delayed
		}
	}

	// Leaders may keep changing while no write fails for it.
	if state == check.Down && in.owed != nil && (in.owed.ServesAllWrites() || in.isServedSince(first.Lane.Proof(first.Begin))) {
		state = check.Delayed
	}

	// Leaders that send no heartbeats are the reason for the elections.
	silence := in.prove(expectInTenure(first, timeline.SendLine(model.MsgHeartbeat), len(run)))
	isSilent := silence.OK() && !slices.ContainsFunc(run, hasHeartbeats) && first.Lane.Prints(timeline.Out, model.MsgHeartbeat) == 0
	if own := first.Lane.Receives(timeline.Channel{From: first.Leader, To: first.Leader, Type: model.MsgApp}); len(own) > 0 {
		isSilent = false // a leader that steps down for its own append has no time for a heartbeat
		found.evidence = check.AddQuotes(in.quote(first.Lane.Proof(int(own[0])), "the leader receives its own append"), found.evidence...)
	}
	if slices.ContainsFunc(run, isRejectedAtOnce) {
		isSilent = false
	}
	if isSilent && in.shows.Library != model.HashicorpRaft { // it runs its own timers
		found.name = causes.NoTick
		found.nodes = who
		found.summary = "the leaders send no heartbeats, so their followers campaign"
		in.assume(silence.Assumes(), first.Lane.Proof(first.Begin))
	}
	if isSilent && !slices.ContainsFunc(run, func(ten *timeline.Tenure) bool { return !ten.SentNothing() }) {
		point = catalogue.NoBroadcast
		state = check.Down
		what = "send nothing"
	}

	// A leader from before the window was elected long ago, and the trouble begins when it is deposed.
	begin := first.Begin
	if first.IsCutByWindow() {
		begin = first.End - 1
	}

	r := in.newSpan(state, first.Lane.Proof(begin), first.Term,
		say.Format("the leaders of terms {} to {} {}", sayTenure(first), sayTenure(last), say.Words(what)), found)
	r.LeaderTerms, r.To, r.isOfValues = terms, momentAt(in.findSteadyLeader(run)), true
	if point == catalogue.NoBroadcast {
		r.Absence = silence
	}

	// Each leader is then taken to commit, but nothing shows whether writes are delayed or fail.
	if state == check.Delayed && !in.hasCommit() {
		const missing = "the commit index"
		r.State = check.Down
		return in.suspect(r, point, "log "+missing, missing)
	}
	return in.confirm(r, point)
}

// findEndlessVotes looks for an election storm in heuristically parsed logs: vote requests in many terms, and no sign of a
// leader.
func (in *input) findEndlessVotes() (spans []*span) {
	if !in.shows.IsAllGuessed() {
		return spans
	}

	for _, l := range in.timeline.Lanes {
		hearsLeader := l.Prints(timeline.In, model.MsgApp)+l.Prints(timeline.In, model.MsgHeartbeat) > 0
		if l.EverLed() || hearsLeader || l.Prints(timeline.Out, model.MsgApp) > 0 {
			return spans // there was a leader
		}
	}

	for _, l := range in.timeline.Lanes {
		lo, hi := l.Bounds()
		var first, last timeline.Proof
		terms := map[model.Term]bool{}
		by := []model.NodeID{}
		for _, p := range l.All(model.Received, lo, hi) {
			e := p.Event()
			if e.Type != model.MsgVote || !e.Has(model.HasTerm) {
				continue
			}
			terms[e.Term] = true
			if !first.OK() {
				first = p
			}
			last = p
			if e.From != 0 && !slices.Contains(by, e.From) {
				by = append(by, e.From)
			}
		}

		if len(terms) < manyRounds*in.patience.Rounds {
			continue
		}

		e := last.Event()
		summary := say.Format("{} campaign in term after term ({} so far), and no line shows a leader", say.Nodes(in, by), say.Count(len(terms)))
		lines := check.AddQuotes(in.quote(first, "a vote request in term {}", sayTerm(first, first.Event().Term)),
			in.quote(last, "another vote request in term {}", sayTerm(last, e.Term))...)
		storm := cause{causes.ElectionStorm, by, summary, lines}
		return one(in.confirm(in.newSpan(check.Down, first, e.Term, summary, storm), catalogue.NoLeader))
	}
	return spans
}

func (in *input) quoteLeaders(a, b *timeline.Tenure) []model.Quote {
	return check.AddQuotes(in.quote(a.Lane.Proof(a.Begin), "node {} leads term {}", say.ID(in, a.Leader), sayTenure(a)),
		in.quote(b.Lane.Proof(b.Begin), "node {} leads term {}", say.ID(in, b.Leader), sayTenure(b))...)
}
