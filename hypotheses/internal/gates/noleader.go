package gates

import (
	"fmt"
	"slices"

	"go.etcd.io/raft/v3/quorum"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/phrase"
	"github.com/raftdiag/raftdiag/internal/transporterr"
	"github.com/raftdiag/raftdiag/timeline"
)

// ManyRounds is how many times the patience a time without a leader must have lasted
// to count although a leader was found in the end.
const ManyRounds = 2

// bootPatience is how many times the patience nodes may wait without a campaign
// until it is clear that none will come: they sample their state several times
// in an election timeout.
const bootPatience = 6

// leaderless looks for times in which no leader can have existed, for leaders
// that one node deposes again and again, and for leaders that commit nothing.
func (j *judgement) leaderless() {
	open := map[raftdiag.NodeID]timeline.Vacancy{}
	closed := map[raftdiag.NodeID][]timeline.Vacancy{}
	founding := map[raftdiag.NodeID]timeline.Vacancy{} // from boot to the first leader, however short
	need := j.pat.Rounds
	if j.pat.Complete {
		need = 1
	}
	for _, l := range j.t.Lanes {
		for _, v := range l.Vacancies() {
			switch {
			case v.Ignored > 0:
				// Somebody leads in an earlier term, and this node does not follow.
			case v.Open && v.Rounds >= need:
				open[l.Node] = v
			case !v.Open && (v.Rounds >= ManyRounds*j.pat.Rounds || j.isUnanswered(v)):
				closed[l.Node] = append(closed[l.Node], v)
			case !v.Open && l.BeginsWithBoot() && v.From <= l.FirstRole():
				founding[l.Node] = v
			}
		}
	}
	j.vacantNow(open)
	j.vacantOnce(closed, founding)
	j.disruptive()
	j.flapping()
}

// isUnanswered reports whether most campaigns of a vacancy that ended brought no answer, and more
// than one: a vote that is split by chance is answered. Before the first leader, nodes wait for others to start.
func (j *judgement) isUnanswered(v timeline.Vacancy) bool {
	role, _ := v.Lane.RoleAt(v.From + 1)
	if v.Open || !slices.ContainsFunc(j.t.Leaders(), func(c timeline.Claim) bool { return c.Term <= role.Term }) {
		return false
	}
	n := v.Unanswered().Campaigns
	return n >= max(2, j.pat.Rounds-1) && 2*n >= v.Campaigns
}

// allVoters are the voters as any log shows them.
func (j *judgement) allVoters() timeline.Voters {
	if j.voters == nil {
		v := j.findVoters()
		j.voters = &v
	}
	return *j.voters
}

func (j *judgement) findVoters() timeline.Voters {
	for _, l := range j.t.Lanes {
		_, hi := l.Bounds()
		if v := j.t.VotersOf(l, hi); v.From == "config" {
			return v
		}
	}
	if len(j.t.Lanes) > 0 {
		l := j.t.Lanes[0]
		_, hi := l.Bounds()
		return j.t.VotersOf(l, hi)
	}
	return timeline.Voters{Incoming: j.t.Nodes, From: "seen"}
}

// vacantNow judges lanes that end without a leader.
func (j *judgement) vacantNow(open map[raftdiag.NodeID]timeline.Vacancy) {
	if len(open) == 0 {
		return
	}
	var newest raftdiag.Term
	for _, v := range open {
		newest = max(newest, v.Lane.Term())
	}
	led := raftdiag.NodeID(0) // somebody's log ends as a leader of their term
	for _, l := range j.t.Lanes {
		if _, vacant := open[l.Node]; vacant {
			continue
		}
		if by, _ := j.t.DownProof(l.Node, j.pat); by.OK() {
			continue
		}
		if term, leads := l.LeadsAtEnd(); leads && term >= newest {
			led = l.Node
		}
	}
	if j.consequence(open) {
		return
	}
	voters := j.allVoters()
	votes := map[raftdiag.NodeID]bool{}
	var vacs []timeline.Vacancy
	for _, n := range voters.All() {
		if v, vacant := open[n]; vacant {
			votes[n] = false
			vacs = append(vacs, v)
		} else if by, _ := j.t.DownProof(n, j.pat); by.OK() {
			votes[n] = false
		}
	}
	if len(vacs) == 0 {
		j.outsiders(open, voters)
		return
	}
	slices.SortStableFunc(vacs, func(a, b timeline.Vacancy) int { return b.Rounds - a.Rounds })
	who := make([]raftdiag.NodeID, len(vacs))
	for i, v := range vacs {
		who[i] = v.Lane.Node
	}
	slices.Sort(who)
	at := timeline.Proof{Lane: vacs[0].Lane, I: vacs[0].From}
	role, _ := vacs[0].Lane.RoleAt(vacs[0].From + 1)
	causeList := j.vacancyCauses(vacs, voters)
	if gone := j.findDeadVoters(voters); len(gone) > 0 {
		ep := j.plain(catalogue.NoQuorum, timeline.Matched, at, role.Term, fmt.Sprintf("%s %s down or never there, so no quorum can form and nobody can lead: %s",
			phrase.Nodes(gone), phrase.Plural(len(gone), "is", "are"), j.describeCampaigns(vacs)))
		j.settle(ep, causeList)
		return
	}
	// Voters that say nothing and have no log here may be down: then the point is
	// the quorum.
	maybe := map[raftdiag.NodeID]bool{}
	var unheard []raftdiag.NodeID
	for _, n := range voters.All() {
		by, _ := j.t.DownProof(n, j.pat)
		maybe[n] = !by.OK() && j.t.Lane(n) != nil
		if !by.OK() && j.t.Lane(n) == nil {
			unheard = append(unheard, n)
		}
	}
	lost := voters.Vote(votes) == quorum.VoteLost
	if led != 0 {
		if lost {
			ep := j.plain(catalogue.NoLeader, timeline.Proposed, at, role.Term, fmt.Sprintf("%s %s no leader (%s), and node %s's log ends as a leader's: whether it still led more of its log would show",
				phrase.Nodes(who), phrase.Plural(len(who), "knows", "know"), j.describeCampaigns(vacs), led))
			j.settle(ep, causeList)
			j.unsettle(ep, catalogue.NoLeader, fmt.Sprintf("give more of node %s's log", led), []string{fmt.Sprintf("more of node %s's log", led)})
		}
		return // somebody leads; those without a leader are cut off
	}
	if lost && len(unheard) > 0 && voters.Vote(maybe) == quorum.VoteLost {
		ep := j.plain(catalogue.NoLeader, timeline.Proposed, at, role.Term, fmt.Sprintf("%s %s no leader (%s); whether %s %s down the logs of those would show",
			phrase.Nodes(who), phrase.Plural(len(who), "knows", "know"), j.describeCampaigns(vacs), phrase.Nodes(unheard), phrase.Plural(len(unheard), "is", "are")))
		j.settle(ep, causeList)
		j.unsettle(ep, catalogue.NoLeader, fmt.Sprintf("give the log of %s", phrase.Nodes(unheard)), []string{fmt.Sprintf("the log of %s", phrase.Nodes(unheard))})
		ep.Suspects = []raftdiag.Suspect{{Name: catalogue.NoLeader.Name, Score: 0.5}, {Name: catalogue.NoQuorum.Name, Score: 0.5}}
		for i := range ep.Hypotheses {
			if f := &ep.Hypotheses[i]; f.Name == catalogue.NoQuorum.Name {
				f.Verdict, f.Summary, f.Ask = raftdiag.Unknown, "whether so many voters are down is not known", fmt.Sprintf("give the log of %s", phrase.Nodes(unheard))
			}
		}
		return
	}
	if lost {
		ep := j.plain(catalogue.NoLeader, timeline.Proposed, at, role.Term, fmt.Sprintf("%s %s no leader, and without %s none can be elected: %s",
			phrase.Nodes(who), phrase.Plural(len(who), "knows", "know"), phrase.Plural(len(who), "it", "them"), j.describeCampaigns(vacs)))
		j.settle(ep, causeList)
		if len(causeList) == 0 && !slices.ContainsFunc(vacs, func(v timeline.Vacancy) bool { return v.Campaigns > 0 || v.Rounds >= bootPatience*j.pat.Rounds }) {
			// The first election may be to come.
			j.unsettle(ep, catalogue.NoLeader, "give more of the logs: nobody has campaigned yet", []string{"more of the logs"})
		}
		return
	}
	// A voter whose log is missing, or knows a leader, may lead.
	var missing []raftdiag.NodeID
	for _, n := range voters.All() {
		l := j.t.Lane(n)
		if l == nil {
			missing = append(missing, n)
			continue
		}
		_, hi := l.Bounds()
		if role, ok := l.RoleAt(hi); ok && (role.Lead != 0 || role.Role == raftdiag.Leader) {
			return
		}
	}
	if len(missing) == 0 {
		return
	}
	ep := j.plain(catalogue.NoLeader, timeline.Proposed, at, role.Term, fmt.Sprintf("%s %s no leader (%s); whether %s one %s would show",
		phrase.Nodes(who), phrase.Plural(len(who), "knows", "know"), j.describeCampaigns(vacs), phrase.Nodes(missing)+phrase.Plural(len(missing), " has", " have"), phrase.Plural(len(missing), "its log", "their logs")))
	j.settle(ep, causeList)
	j.unsettle(ep, catalogue.NoLeader, fmt.Sprintf("give the log of %s", phrase.Nodes(missing)), []string{fmt.Sprintf("the log of %s", phrase.Nodes(missing))})
}

// outsiders judges nodes that are no voters by their own configuration, know no
// leader and refuse proposals over and over, where no voter has a log here or is
// ever heard: they wait for somebody whom these logs do not know. A process that
// was given an id that is not its own waits so for ever.
func (j *judgement) outsiders(open map[raftdiag.NodeID]timeline.Vacancy, voters timeline.Voters) {
	if voters.From != "config" || slices.ContainsFunc(voters.All(), func(n raftdiag.NodeID) bool { return j.t.Lane(n) != nil || j.t.EverHeard(n) }) {
		return
	}
	for _, n := range generic.SortedKeys(open) {
		v := open[n]
		lo, hi := v.Lane.Bounds()
		refused := v.Lane.All(raftdiag.ProposalDropped, lo, hi)
		if len(refused) < j.pat.Rounds || v.Lane.EverLed() {
			continue
		}
		role, _ := v.Lane.RoleAt(v.From + 1)
		ep := j.plain(catalogue.NoLeader, timeline.Proposed, timeline.Proof{Lane: v.Lane, I: v.From}, role.Term,
			fmt.Sprintf("node %s knows no leader and refuses proposals, %s; by its configuration it is no voter, and of the voters, %s, nothing shows", n, phrase.Times(len(refused)), phrase.Nodes(voters.All())))
		at := check.AddQuotes(j.quote(voters.At, "the voters"), j.quote(refused[0], "the first proposal that is refused")...)
		j.settle(ep, []cause{
			{"duplicate-id", []raftdiag.NodeID{n}, fmt.Sprintf("the process takes itself for node %s, which its configuration does not count: its id may be another's", n), at},
			{"member-removed", []raftdiag.NodeID{n}, fmt.Sprintf("or node %s was a member and is none any more", n), at},
		})
		j.unsettle(ep, catalogue.NoLeader, fmt.Sprintf("give the log of %s, and see which id each process was given", phrase.Nodes(voters.All())), []string{fmt.Sprintf("the log of %s", phrase.Nodes(voters.All()))})
	}
}

// isUnknownToAll reports whether nobody ever heard a node, and everybody who writes to it
// has no address for it.
func (j *judgement) isUnknownToAll(n raftdiag.NodeID) bool {
	if j.t.EverHeard(n) {
		return false
	}
	found := false
	for _, l := range j.t.Lanes {
		lo, hi := l.Bounds()
		p, ok := l.FailuresTo(n, lo, hi)
		if !ok || transporterr.Cause(p.Event().Text) != "no-address" {
			return false
		}
		found = true
	}
	return found
}

// hasCommittedWith reports whether entries were committed, one after another, under the
// voters' configuration, though without some of the voters no quorum can form:
// then these were there, whether the logs at hand hear them or not. A follower
// hears its leader alone.
func (j *judgement) hasCommittedWith(voters timeline.Voters, without []raftdiag.NodeID) bool {
	there := map[raftdiag.NodeID]bool{}
	for _, n := range voters.All() {
		there[n] = !slices.Contains(without, n)
	}
	if voters.Vote(there) != quorum.VoteLost || !voters.At.OK() {
		return false
	}
	return voters.At.Lane.Commits(voters.At.I) >= j.pat.Rounds
}

// findDeadVoters are the voters that are down or never were, if the others are no quorum.
func (j *judgement) findDeadVoters(voters timeline.Voters) []raftdiag.NodeID {
	ghosts := slices.DeleteFunc(voters.All(), func(n raftdiag.NodeID) bool { return !j.isUnknownToAll(n) })
	if j.hasCommittedWith(voters, ghosts) {
		ghosts = nil
	}
	alive := map[raftdiag.NodeID]bool{}
	var gone []raftdiag.NodeID
	for _, n := range voters.All() {
		by, _ := j.t.DownProof(n, j.pat)
		if alive[n] = !by.OK() && !slices.Contains(ghosts, n); !alive[n] {
			gone = append(gone, n)
		}
	}
	if len(gone) == 0 || voters.Vote(alive) != quorum.VoteLost {
		return nil
	}
	return gone
}

// consequence reports whether the leader before the vacancy left a stuck entry
// behind: what follows is filed under it.
func (j *judgement) consequence(open map[raftdiag.NodeID]timeline.Vacancy) bool {
	var last raftdiag.Term
	for _, c := range j.t.Leaders() {
		last = max(last, c.Term)
	}
	for _, e := range j.episodes {
		if !e.isStuck() || e.term != last {
			continue
		}
		var who []raftdiag.NodeID
		for n := range open {
			who = append(who, n)
		}
		slices.Sort(who)
		if e.Impact == raftdiag.Blocked && !slices.ContainsFunc(j.t.Lanes, func(l *timeline.Lane) bool { _, leads := l.LeadsAtEnd(); return leads }) {
			e.End, e.EndAt = nil, nil // that its leader stepped down did not end it
		}
		e.Summary += fmt.Sprintf("; then %s %s left without a leader", phrase.Nodes(who), phrase.Plural(len(who), "is", "are"))
		return true
	}
	return false
}

func (j *judgement) describeCampaigns(vacs []timeline.Vacancy) string {
	n := 0
	for _, v := range vacs {
		n += v.Campaigns
	}
	switch n {
	case 0:
		return "and nobody campaigns"
	case 1:
		return "one campaign, and nobody wins"
	}
	return fmt.Sprintf("%d campaigns, and nobody wins", n)
}

// settle gives an episode its causes and the advice that goes with the first.
func (j *judgement) settle(ep *episode, found []cause) {
	ep.Causes = mergeCauses(found)
	if len(ep.Causes) > 0 {
		ep.Remedy = ep.Causes[0].Remedy
	}
	for i := range ep.Hypotheses {
		if f := &ep.Hypotheses[i]; f.Verdict == raftdiag.Confirmed {
			for _, c := range ep.Causes {
				f.Evidence = check.AddQuotes(f.Evidence, c.Evidence...)
			}
		}
	}
	j.episodes = append(j.episodes, ep)
}

// unsettle takes a confirmed verdict back: the point is suspected, and ask says
// what would settle it.
func (j *judgement) unsettle(ep *episode, h *catalogue.Hypothesis, ask string, missing []string) {
	ep.FailurePoint, ep.Gate = nil, nil
	check.SetQuestion(&ep.Episode, ask)
	for i := range ep.Hypotheses {
		if f := &ep.Hypotheses[i]; f.Name == h.Name {
			f.Verdict, f.Ask, f.Missing = raftdiag.Unknown, ask, missing
		}
	}
}

// vacantOnce judges times without a leader that ended: lanes that are no quorum
// without one another went through many campaigns between the same two
// leaders. Before the first leader of all its own lane is enough: the others,
// whose logs begin with their boot, had none either.
func (j *judgement) vacantOnce(closed map[raftdiag.NodeID][]timeline.Vacancy, founding map[raftdiag.NodeID]timeline.Vacancy) {
	if len(closed) == 0 {
		return
	}
	var terms []raftdiag.Term
	for _, c := range j.t.Leaders() {
		if !slices.Contains(terms, c.Term) {
			terms = append(terms, c.Term)
		}
	}
	slices.Sort(terms)
	voters := j.allVoters()
	before := raftdiag.Term(0)
	for _, after := range terms {
		var vacs []timeline.Vacancy
		votes := map[raftdiag.NodeID]bool{}
		for n, list := range closed {
			for _, v := range list {
				_, hi := v.Lane.Bounds()
				from, _ := v.Lane.RoleAt(v.From)
				to, _ := v.Lane.RoleAt(min(v.To+1, hi))
				if from.Term >= before && from.Term < after && to.Term <= after && (to.Term == after || from.Term == before) && voters.Has(n) {
					votes[n] = false
					vacs = append(vacs, v)
				}
			}
		}
		leads := func(v timeline.Vacancy) bool {
			role, _ := v.Lane.RoleAt(v.To + 1)
			return role.Role == raftdiag.Leader && role.Term == after
		}
		if before == 0 && slices.ContainsFunc(vacs, leads) {
			for n, v := range founding {
				if role, _ := v.Lane.RoleAt(v.To + 1); voters.Has(n) && role.Term == after {
					votes[n] = false
					vacs = append(vacs, v)
				}
			}
		}
		if len(vacs) > 0 && voters.Vote(votes) == quorum.VoteLost && !j.stuckUnder(before) && slices.ContainsFunc(vacs, func(v timeline.Vacancy) bool { return v.Campaigns > 0 }) {
			slices.SortStableFunc(vacs, func(a, b timeline.Vacancy) int {
				if a.Rounds != b.Rounds {
					return b.Rounds - a.Rounds
				}
				return int(a.Lane.Node) - int(b.Lane.Node)
			})
			v := vacs[0]
			role, _ := v.Lane.RoleAt(v.From + 1)
			ep := j.plain(catalogue.NoLeader, timeline.Proposed, timeline.Proof{Lane: v.Lane, I: v.From}, role.Term,
				fmt.Sprintf("nobody led before term %d: %s", after, j.describeCampaigns(vacs)))
			ep.Impact = raftdiag.SlowedBy
			ep.End, ep.EndAt = phrase.Stamp(v.Lane.StampNear(v.To)), where(timeline.Proof{Lane: v.Lane, I: min(v.To, v.From+v.Lane.Len()-1)})
			j.settle(ep, j.vacancyCauses(vacs, voters))
		}
		before = after
	}
}

// stuckUnder reports whether an entry was left stuck by the leader of a term.
func (j *judgement) stuckUnder(term raftdiag.Term) bool {
	return slices.ContainsFunc(j.episodes, func(e *episode) bool { return e.isStuck() && e.term == term })
}

// disruptive looks for a node that deposes leaders by its term, again and
// again, and never leads.
func (j *judgement) disruptive() {
	type deposed struct {
		n     int
		first timeline.Proof
		last  timeline.Proof
		term  raftdiag.Term
	}
	by := map[raftdiag.NodeID]*deposed{}
	leaders := map[raftdiag.NodeID]bool{}
	for _, c := range j.t.Leaders() {
		leaders[c.Leader] = true
	}
	for _, ten := range j.t.Tenures() {
		n, p, ok := ten.Deposer()
		if !ok || leaders[n] || j.t.Transferred(ten.Term+1) {
			continue
		}
		d := by[n]
		if d == nil {
			d = &deposed{first: p, term: ten.Term}
			by[n] = d
		}
		d.n++
		d.last = p
	}
	for _, n := range generic.SortedKeys(by) {
		d := by[n]
		if d.n < j.pat.Rounds {
			continue
		}
		ep := j.plain(catalogue.NoLeader, timeline.Proposed, d.first, d.term, fmt.Sprintf("node %s deposes the leader by a higher term, %s, and never leads", n, phrase.Times(d.n)))
		ep.Impact = raftdiag.SlowedBy
		j.settle(ep, []cause{{"disruptive-node", []raftdiag.NodeID{n}, fmt.Sprintf("node %s brings higher terms %s and wins none", n, phrase.Times(d.n)),
			check.AddQuotes(j.quote(d.first, "the first time"), j.quote(d.last, "the last time")...)}})
	}
}

// flapping looks for leaders one after another that commit nothing.
func (j *judgement) flapping() {
	const leaders = 5
	run := []*timeline.Tenure{}
	flush := func() {
		if len(run) >= leaders && !slices.ContainsFunc(run, func(t *timeline.Tenure) bool { return j.stuckUnder(t.Term) }) {
			first, last := run[0], run[len(run)-1]
			ep := j.plain(catalogue.NoLeader, timeline.Proposed, timeline.Proof{Lane: first.Lane, I: first.Begin}, first.Term,
				fmt.Sprintf("%d leaders in a row, terms %d to %d, commit nothing", len(run), first.Term, last.Term))
			j.settle(ep, []cause{{"leader-flapping", nil, "each leadership ends before its first entry commits",
				check.AddQuotes(j.quote(timeline.Proof{Lane: first.Lane, I: first.Begin}, "node %s leads term %d", first.Leader, first.Term),
					j.quote(timeline.Proof{Lane: last.Lane, I: last.Begin}, "node %s leads term %d", last.Leader, last.Term)...)}})
		}
		run = run[:0]
	}
	for _, ten := range j.t.Tenures() {
		if ten.RaisedCommit() || j.t.Transferred(ten.Term) {
			flush()
			continue
		}
		run = append(run, ten)
	}
	flush()
}
