package logs

import (
	"slices"

	"go.etcd.io/raft/v3/quorum"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/internal/catalog/errclass"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// bootPatience multiplies the patience for nodes that have not campaigned yet, since they log their state several times per
// election timeout.
const bootPatience = 6

// vacancies holds the relevant leaderless periods of each node.
type vacancies struct {
	open    map[model.NodeID]timeline.Vacancy   // to the end of its log
	closed  map[model.NodeID][]timeline.Vacancy // long ones that ended
	initial map[model.NodeID]timeline.Vacancy   // from its start to the first leader, however short
}

func (in *input) sortVacancies() *vacancies {
	if in.vacancies != nil {
		return in.vacancies
	}

	all := &vacancies{map[model.NodeID]timeline.Vacancy{}, map[model.NodeID][]timeline.Vacancy{}, map[model.NodeID]timeline.Vacancy{}}
	need := in.patience.Rounds
	if in.patience.Complete {
		need = 1
	}

	for _, l := range in.timeline.Lanes {
		if lo, hi := l.Bounds(); len(l.All(model.State, lo, hi))+len(l.Channels(timeline.In))+len(l.Channels(timeline.Out)) == 0 {
			continue // a log without states or messages would not show a leader
		}

		for _, v := range l.Vacancies() {
			switch {
			case v.Ignored > 0:
				// There is a leader of an earlier term, which this node ignores.
			case v.Open && (v.Rounds >= need || in.hasSilentMajority(v)):
				all.open[l.Node] = v
			case !v.Open && (v.Rounds >= manyRounds*in.patience.Rounds || in.isUnanswered(v)):
				all.closed[l.Node] = append(all.closed[l.Node], v)
			case !v.Open && l.BeginsWithBoot() && v.From <= l.FirstRole():
				all.initial[l.Node] = v
			}
		}
	}

	in.vacancies = all
	return all
}

// leaderlessNodes returns the nodes whose logs end without a leader, in order.
func (in *input) leaderlessNodes() []model.NodeID {
	return generic.SortedKeys(in.sortVacancies().open)
}

// lastLeaderTerm returns the highest term that is known to have had a leader.
func (in *input) lastLeaderTerm() (last model.Term) {
	for _, c := range in.timeline.Leaders() {
		last = max(last, c.Term)
	}
	return last
}

// isUnanswered reports whether v has ended, and several of its campaigns, at least half, got no response. A split vote does
// get responses. Vacancies before the first leader do not count, since nodes then wait for others to start.
func (in *input) isUnanswered(v timeline.Vacancy) bool {
	role, _ := v.Lane.RoleAt(v.From + 1)
	if v.Open || !slices.ContainsFunc(in.timeline.Leaders(), func(c timeline.Claim) bool { return c.Term <= role.Term }) {
		return false
	}
	n := v.Unanswered().Campaigns
	return n >= max(2, in.patience.Rounds-1) && 2*n >= v.Campaigns
}

// findLeaderlessEnd judges logs that end without a leader.
func (in *input) findLeaderlessEnd() (spans []*span) {
	open := in.sortVacancies().open
	if len(open) == 0 {
		return nil
	}

	voters := in.allVoters()
	var vacs []timeline.Vacancy
	for _, n := range voters.All() {
		if v, vacant := open[n]; vacant {
			vacs = append(vacs, v)
		}
	}

	if len(vacs) == 0 {
		spans = in.judgeOutsiders(open, voters)
	} else if r := in.judgeLeaderlessVoters(vacs, voters); r != nil {
		spans = one(r)
	}

	terms := []model.Term{in.lastLeaderTerm()}
	for _, ten := range slices.Backward(in.timeline.Tenures()) { // a leader that no follower heard does not end their vacancy
		if ten.Term < terms[0] && len(terms) == 1 {
			break // the last leader's log is missing
		}
		terms = append(terms, ten.Term)
		if !in.isNeverAccepted(ten) {
			break
		}
	}

	for _, r := range spans {
		r.LeaderTerms = terms
	}
	return spans
}

// findLeaderAtEnd returns a node that is not down, and whose log ends as a leader's in a term no
// older than that of the nodes without a leader; or 0.
func (in *input) findLeaderAtEnd() (leader model.NodeID) {
	open := in.sortVacancies().open
	var newest model.Term
	for _, v := range open {
		newest = max(newest, v.Lane.Term())
	}

	// Debug prints rarely name a follower's leader. A follower that stays in a leader's term may well follow it.
	for _, v := range open {
		if role, _ := v.Lane.RoleAt(v.To); role.Role == model.Follower && in.shows.IsAllGuessed() {
			newest = min(newest, v.Lane.Term())
		}
	}

	for _, l := range in.timeline.Lanes {
		if _, vacant := open[l.Node]; vacant || in.isDown(l.Node) {
			continue
		}
		if term, leads := l.LeadsAtEnd(); leads && term >= newest {
			leader = l.Node
		}
	}
	return leader
}

// judgeLeaderlessVoters judges the voters whose logs end without a leader. It returns nil if
// the others have one.
func (in *input) judgeLeaderlessVoters(vacs []timeline.Vacancy, voters timeline.Voters) *span {
	slices.SortStableFunc(vacs, func(a, b timeline.Vacancy) int { return b.Rounds - a.Rounds })

	var who []model.NodeID
	for _, v := range vacs {
		who = append(who, v.Lane.Node)
	}
	slices.Sort(who)

	canLead, isAlive, unheard := in.pollVoters(vacs, voters)

	at := vacs[0].Lane.Proof(vacs[0].From)
	var found []cause
	campaigns := sayCampaigns(vacs)
	report := func(template say.Phrase, values ...say.Value) *span {
		r := in.newSpan(check.Down, at, termAt(at), say.Format(template, values...), found...)
		r.Nodes, r.vacancies = append(r.Nodes, who...), vacs
		r.isOfValues = slices.ContainsFunc(vacs, func(v timeline.Vacancy) bool { return v.Campaigns > 0 }) // its terms rise
		return r
	}

	noLeader := say.Clause("{} {} no leader", say.Nodes(in, who), say.Plural(len(who), "has", "have"))
	if in.options.HasUnreadMember && !voters.Printed() && in.findLeaderAtEnd() == 0 { // the unread nodes may have a quorum
		const missing = "a format for the logs that are not recognised (raftdiag explain format-files)"
		r := report("no recognised line of {} shows a leader, and another node's log was not recognised", say.Nodes(in, who))
		return in.suspect(r, catalogue.NoLeader, "add "+missing, missing)
	}

	if gone := in.findDeadVoters(voters); len(gone) > 0 && !in.stopsAfterStorm(gone) {
		found = in.describeDeaths(gone)

		// One voter may have campaigned while the leader still had a majority.
		if ten := in.lastTenure(); ten != nil && slices.Contains(gone, ten.Leader) && in.commitsAfter(ten, at) {
			at = ten.Lane.Proof(ten.End - 1)
		}
		return in.confirm(report("{} down or never started, so there is no quorum to elect a leader: {}", sayAre(in, gone), campaigns),
			catalogue.NoQuorum)
	}

	if silent, ok := in.findSilentMajority(vacs[0], voters); ok && !in.stopsAfterStorm(silent.nodes) {
		found, vacs = []cause{silent}, nil // their silence says why no vote arrives
		return in.confirm(report("{}: {}", say.Part(silent.summary), campaigns), catalogue.NoQuorum)
	}

	askFor := func(r *span, missing string) *span {
		return in.suspect(r, catalogue.NoLeader, "add "+missing, missing)
	}
	isLost := voters.Vote(canLead) == quorum.VoteLost
	leader := in.findLeaderAtEnd()
	needsUnheard := len(unheard) > 0 && voters.Vote(isAlive) == quorum.VoteLost

	switch {
	case leader != 0 && isLost:
		return askFor(report("{} ({}), but node {} is the leader where its log ends; more of that log would show whether it still was",
			noLeader, campaigns, say.ID(in, leader)), say.Format("more of node {}'s log", say.ID(in, leader)))
	case leader != 0:
		return nil // those without a leader are cut off
	case isLost && needsUnheard && !in.haveNeverRun(unheard, voters):
		logs := describeLogOf(in, unheard)
		r := askFor(report("{} ({}); the missing logs would show whether {} down", noLeader, campaigns, sayAre(in, unheard)), logs)
		r.Suspects[0].Score = 0.5
		r.AddSuspect(catalogue.NoQuorum, 0.5)
		*r.Finding(catalogue.NoQuorum) = check.Finding{Says: "it is unknown whether that many voters are down", Ask: "add " + logs}
		return r
	case isLost:
		r := report("{}, and without {} no leader can be elected: {}", noLeader, say.Plural(len(who), "it", "them"), campaigns)
		isElectionDue := func(v timeline.Vacancy) bool { return v.Campaigns > 0 || v.Rounds >= bootPatience*in.patience.Rounds }
		if len(in.emptyVoterCauses()) == 0 && !slices.ContainsFunc(vacs, isElectionDue) {
			return in.suspect(r, catalogue.NoLeader, "add more of the logs: no node has campaigned yet", "more of the logs")
		}
		if in.shows.IsAllGuessed() && len(in.timeline.Leaders()) > 0 && !slices.ContainsFunc(in.timeline.Lanes, printsVoteRequests) {
			return askFor(r, "the vote requests and their responses") // the last election may be in lines that were not recognised
		}
		return in.confirm(r, catalogue.NoLeader)
	}

	// A voter whose log is missing, or that knows a leader, may lead.
	missing := in.votersWithoutLog()
	if len(missing) == 0 || slices.ContainsFunc(voters.All(), in.knowsLeaderAtEnd) {
		return nil
	}

	return askFor(report("{} ({}); to find out whether {} {} one, check {}", noLeader, campaigns,
		say.Nodes(in, missing), say.Plural(len(missing), "has", "have"), say.Plural(len(missing), "its log", "their logs")),
		describeLogOf(in, missing))
}

func printsVoteRequests(l *timeline.Lane) bool {
	return l.Prints(timeline.In, model.MsgVote)+l.Prints(timeline.Out, model.MsgVote) > 0
}

// describeDeaths returns what the lines state about voters that leave no quorum: the reasons in their panics, and that they are down.
func (in *input) describeDeaths(gone []model.NodeID) (out []cause) {
	var lines []model.Quote
	down := slices.DeleteFunc(slices.Clone(gone), func(n model.NodeID) bool { return !in.isDown(n) })
	for _, n := range down {
		by, why := in.timeline.DownProof(n, in.patience)
		out = append(out, in.panicCauses(n)...)
		lines = check.AddQuotes(lines, in.cite(by, why)...)
	}

	if len(down) == len(gone) {
		out = append(out, downVotersCause(in, down, lines))
	}
	return out
}

func (in *input) knowsLeaderAtEnd(n model.NodeID) bool {
	l := in.timeline.Lane(n)
	if l == nil {
		return false
	}
	_, hi := l.Bounds()
	role, ok := l.RoleAt(hi)
	return ok && (role.Lead != 0 || role.Role == model.Leader)
}

// pollVoters sorts the voters at the end of the logs. canLead is false for those that cannot be the leader, and lacks the others.
// Those in unheard have no log, so they may be down, and then the failure point is the quorum.
func (in *input) pollVoters(vacs []timeline.Vacancy, voters timeline.Voters) (
	canLead, isAlive map[model.NodeID]bool, unheard []model.NodeID,
) {
	canLead = map[model.NodeID]bool{}
	for _, v := range vacs {
		canLead[v.Lane.Node] = false
	}

	isAlive = map[model.NodeID]bool{}
	for _, n := range voters.All() {
		isAlive[n] = false
		switch l := in.timeline.Lane(n); {
		case in.isDown(n):
			canLead[n] = false
		case in.lacksGroup(n, vacs[0]):
			isAlive[n] = true
			canLead[n] = false
		case l == nil:
			unheard = append(unheard, n)
		default:
			isAlive[n] = true

			// If there never was a leader, a node that is repeatedly asked for its vote has none either.
			requests := l.Prints(timeline.In, model.MsgVote) + l.Prints(timeline.In, model.MsgPreVote)
			if len(in.timeline.Leaders()) == 0 && requests >= manyRounds*in.patience.Rounds {
				canLead[n] = false
			}
		}
	}
	return canLead, isAlive, unheard
}

// judgeOutsiders judges leaderless nodes that are not voters in their own configuration and repeatedly reject proposals,
// when no voter has a log or is ever heard from. A process that was given another node's ID stays in that state
// indefinitely.
func (in *input) judgeOutsiders(open map[model.NodeID]timeline.Vacancy, voters timeline.Voters) (spans []*span) {
	isSeen := func(n model.NodeID) bool { return in.timeline.Lane(n) != nil || in.timeline.EverHeard(n) }
	if voters.From != "config" || slices.ContainsFunc(voters.All(), isSeen) {
		return nil
	}

	for _, n := range generic.SortedKeys(open) {
		v := open[n]
		lo, hi := v.Lane.Bounds()
		refused := v.Lane.All(model.ProposalDropped, lo, hi)
		if len(refused) < in.patience.Rounds || v.Lane.EverLed() {
			continue
		}

		at := v.Lane.Proof(v.From)
		others := say.Nodes(in, voters.All())
		lines := check.AddQuotes(in.quote(voters.At, "the voters"), in.quote(refused[0], "the first rejected proposal")...)
		r := in.newSpan(check.Down, at, termAt(at),
			say.Format("node {} has no leader and rejects proposals ({}); it is not a voter in its own configuration, "+
				"and there is no sign of the voters ({})", say.ID(in, n), say.Times(len(refused)), others),
			cause{causes.DuplicateID, []model.NodeID{n},
				say.Format("the process runs as node {}, which is not a voter in its configuration: it may have been given another node's ID",
					say.ID(in, n)), lines},
			cause{causes.MemberRemoved, []model.NodeID{n}, say.Format("or node {} was removed from the cluster", say.ID(in, n)), lines})

		spans = append(spans, in.suspect(r, catalogue.NoLeader,
			say.Format("add the log of {}, and check which ID each process was given", others), describeLogOf(in, voters.All())))
	}
	return spans
}

// isUnknownToAll reports whether no node ever heard from n, and every log reports that it has no address for n.
func (in *input) isUnknownToAll(n model.NodeID) bool {
	if in.timeline.EverHeard(n) {
		return false
	}

	found := false
	for _, l := range in.timeline.Lanes {
		lo, hi := l.Bounds()
		p, ok := l.FailuresTo(n, lo, hi)
		if !ok || errclass.Of(p.Event().Text).InTransport != causes.NoAddress {
			return false
		}
		found = true
	}
	return found
}

// hasCommittedWith reports whether several entries committed under this configuration although every quorum needs one of the
// voters in without. Those voters then exist even if these logs never hear from them, since a follower hears only its
// leader.
func (in *input) hasCommittedWith(voters timeline.Voters, without []model.NodeID) bool {
	there := map[model.NodeID]bool{}
	for _, n := range voters.All() {
		there[n] = !slices.Contains(without, n)
	}
	if voters.Vote(there) != quorum.VoteLost || !voters.At.OK() {
		return false
	}
	return voters.At.Lane.Commits(voters.At.I) >= in.patience.Rounds
}

// findDeadVoters returns the voters that are down or never started, if the others do not form a quorum.
func (in *input) findDeadVoters(voters timeline.Voters) []model.NodeID {
	ghosts := slices.DeleteFunc(voters.All(), func(n model.NodeID) bool { return !in.isUnknownToAll(n) })
	if in.hasCommittedWith(voters, ghosts) {
		ghosts = nil
	}

	alive := map[model.NodeID]bool{}
	var gone []model.NodeID
	for _, n := range voters.All() {
		alive[n] = !in.isDown(n) && !slices.Contains(ghosts, n)
		if !alive[n] {
			gone = append(gone, n)
		}
	}

	if len(gone) == 0 || voters.Vote(alive) != quorum.VoteLost {
		return nil
	}
	return gone
}

// stopsAfterStorm reports whether all nodes are shut down in the end, and the given ones had long been campaigning by then.
// Their stops are then a slow teardown, and not the reason for the elections.
func (in *input) stopsAfterStorm(nodes []model.NodeID) bool {
	runsOn := func(l *timeline.Lane) bool { _, stops := l.FinalStop(); return !stops }
	stopsEarly := func(n model.NodeID) bool {
		l := in.timeline.Lane(n)
		if l == nil || len(l.Vacancies()) == 0 {
			return true
		}
		last := l.Vacancies()[len(l.Vacancies())-1]
		return last.To < l.End().I || last.Campaigns < manyRounds*in.patience.Rounds
	}
	return !slices.ContainsFunc(in.timeline.Lanes, runsOn) && !slices.ContainsFunc(nodes, stopsEarly)
}

// sayCampaigns counts the campaigns of some vacancies that last to the end of the logs.
func sayCampaigns(vacs []timeline.Vacancy) say.Value {
	n := countCampaigns(vacs)
	switch n {
	case 0:
		return say.Words("no line shows a campaign")
	case 1:
		return say.Words("one campaign without a winner")
	}
	return say.Clause("{} campaigns without a winner", say.Count(n))
}

func countCampaigns(vacs []timeline.Vacancy) (n int) {
	for _, v := range vacs {
		n += v.Campaigns
	}
	return n
}

// haveNeverRun reports whether some voters without a log exist only in the configuration. Logs that begin with a start would show them.
func (in *input) haveNeverRun(nodes []model.NodeID, voters timeline.Voters) bool {
	wouldShow := slices.ContainsFunc(nodes, in.isUnknownToAll) || len(in.timeline.Lanes) > 1 && in.areAllFromBoot()
	return wouldShow && !slices.ContainsFunc(nodes, in.timeline.EverHeard) && !in.hasCommittedWith(voters, nodes)
}

// commitsAfter reports whether a leader raises its commit index after a line of another node, by clocks that can be compared.
func (in *input) commitsAfter(ten *timeline.Tenure, p timeline.Proof) bool {
	commit, hasCommitted := ten.Lane.Last(model.Committed, ten.End)
	offset, isComparable := in.timeline.Offset(ten.Leader, p.Lane.Node)
	return hasCommitted && commit.I >= ten.Begin && isComparable && commit.Time() > p.Time()-model.Stamp(offset)
}
