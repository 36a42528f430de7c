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

// Why a group whose logs show messages has no leader.

// emptyVoterCauses names the nodes that have no voters in their configuration.
func (in *input) emptyVoterCauses() (out []cause) {
	for _, l := range in.timeline.Lanes {
		configs := l.Configs()
		if len(configs) == 0 {
			continue
		}
		p := configs[len(configs)-1]
		_, hi := l.Bounds()
		if len(p.Event().Config.Voters) == 0 && l.Elections(p.I, hi) == 0 && !in.isWaitingToJoin(l) {
			out = append(out,
				cause{causes.EmptyVoters, []model.NodeID{l.Node}, say.Format("node {}'s configuration has no voters", say.ID(in, l.Node)),
					in.quote(p, "the configuration")})
		}
	}

	for _, l := range in.timeline.Lanes {
		_, hi := l.Bounds()
		if p, ok := l.Last(model.Misconfigured, hi); ok && reportsNoVoters(p.Event().Text) {
			out = append(out, cause{causes.EmptyVoters, []model.NodeID{l.Node}, say.Format("node {} reports: {}", say.ID(in, l.Node), sayText(p)),
				in.cite(p, p.Event().Text)})
		}
	}
	return out
}

// explainVacancies explains why the nodes of an incident have no leader.
func explainVacancies(x symptom) explanation {
	if len(x.vacancies) == 0 {
		return explanation{}
	}

	in, v := x.in, x.vacancies[0]
	found := in.vacancyCauses(x.vacancies, in.allVoters())

	// The failed campaigns of a single node follow from whatever cuts it off.
	if x.account == model.MembersAccount {
		found = slices.DeleteFunc(found, func(c cause) bool { return causes.Has(c.name, causes.IsConsequence) })
	}

	switch n := v.Lane.Node; {
	case len(found) == 0 && !x.affectsWrites:
		found = []cause{{causes.Partition, []model.NodeID{n},
			say.Format("node {} campaigns alone while the others have a leader", say.ID(x.in, n)),
			in.quote(v.Lane.Proof(v.From), "no leader from here on")}}
	case len(found) > 0 && x.point == catalogue.NoLeader && v.Open:
		return in.nameElectionMistake(mergeCauses(x.in, found), v)
	}
	return explanation{causes: mergeCauses(x.in, found)}
}

// vacancyCauses explains why no candidate wins.
func (in *input) vacancyCauses(vacs []timeline.Vacancy, voters timeline.Voters) []cause {
	if misrouted, ok := in.misroutedVoteCause(); ok {
		return []cause{misrouted} // the other causes rely on who received what
	}

	out := append(in.emptyVoterCauses(), in.uncountedVoteCauses(vacs, voters)...)

	candidates := in.sortCandidates(vacs, voters)
	for _, v := range candidates.undrained {
		out = append(out, cause{causes.ReadyNotDrained, []model.NodeID{v.Lane.Node},
			say.Format("node {} campaigns {}, but no Ready is consumed: its vote requests are never sent",
				say.ID(in, v.Lane.Node), say.Times(v.Campaigns)),
			in.quote(timeline.Proof{Lane: v.Lane, I: v.From}, "no Ready from here on")})
	}

	if len(candidates.unanswered) > 0 && !candidates.isAnyAnswered {
		out = append(out, in.silenceCauses(vacs, voters, candidates.unanswered)...)
	} else {
		out = append(out, in.transportCauses(vacs, voters)...)
	}

	if split := in.countSplitTerms(); split >= 2 && candidates.isAnyAnswered {
		out = append(out, cause{causes.SplitVote, nil, say.Format("{} terms had several candidates, and no known leader", say.Count(split)),
			in.quote(timeline.Proof{Lane: vacs[0].Lane, I: vacs[0].From}, "no leader from here on")})
	}

	late := candidates.lateVotes
	if len(late) >= 2 {
		out = append(out, cause{causes.SlowNetwork, nil, say.Format("votes arrive after their term has ended ({})", say.Times(len(late))),
			check.AddQuotes(in.quote(late[0], "a late vote"), in.quote(late[len(late)-1], "another late vote")...)})
	}

	if candidates.campaigns == 0 {
		return out
	}

	// The campaigns themselves come first if they outrun their votes, or if nothing else is wrong.
	storm := cause{causes.ElectionStorm, nil, say.Format("the nodes campaign {}", say.Times(candidates.campaigns)),
		in.quote(timeline.Proof{Lane: vacs[0].Lane, I: vacs[0].From}, "no leader from here on")}
	if len(late) >= 2 || candidates.isAnyAnswered && len(out) == 0 {
		return append([]cause{storm}, out...)
	}
	return append(out, storm)
}

// A candidateSet is the nodes that campaign during some vacancies, by how far their requests get.
type candidateSet struct {
	undrained     []timeline.Vacancy              // their Ready is never consumed
	unanswered    map[model.NodeID]timeline.Tally // fewer than a quorum respond to them
	isAnyAnswered bool

	campaigns int
	lateVotes []timeline.Proof // that arrive after their term has ended
}

func (in *input) sortCandidates(vacs []timeline.Vacancy, voters timeline.Voters) candidateSet {
	set := candidateSet{unanswered: map[model.NodeID]timeline.Tally{}}
	for _, v := range vacs {
		if v.Campaigns == 0 {
			continue
		}
		set.campaigns += v.Campaigns

		if in.isReadyUndrained(v) {
			set.undrained = append(set.undrained, v)
			continue
		}
		if in.isUnanswered(v) {
			v = v.Unanswered()
		}

		t := v.Lane.Tally(v.From, v.To)
		set.lateVotes = append(set.lateVotes, t.Late...)

		responded := map[model.NodeID]bool{v.Lane.Node: true}
		for _, n := range voters.All() {
			if n != v.Lane.Node {
				responded[n] = hasResponded(&t, n)
			}
		}

		if voters.Vote(responded) == quorum.VoteLost && t.Unattributed == 0 {
			set.unanswered[v.Lane.Node] = t
		} else {
			set.isAnyAnswered = true
		}
	}
	return set
}

// isReadyUndrained reports whether a candidate keeps logging its state while its application, which otherwise logs each
// Ready, consumes none.
func (in *input) isReadyUndrained(v timeline.Vacancy) bool {
	l := v.Lane
	states := l.Count(model.State, v.From, v.To)
	if l.Shows(model.Sent) == 0 || states < in.patience.Rounds || l.Count(model.Ready, v.From, v.To)+l.Count(model.Sent, v.From, v.To) > 0 {
		return false
	}
	return in.prove(expectUntil(l.Proof(v.From), v.To, timeline.LineOf(model.Ready), states)).OK()
}

// transportCauses returns the send errors of candidates that did get responses eventually, if the errors recur in at least
// half of the campaigns and affect enough voters to prevent a win.
func (in *input) transportCauses(vacs []timeline.Vacancy, voters timeline.Voters) []cause {
	var out []cause
	for _, v := range vacs {
		if v.Campaigns == 0 {
			continue
		}

		me := v.Lane.Node
		votes := map[model.NodeID]bool{}
		var found []cause
		for _, n := range voters.All() {
			votes[n] = true
			fails := v.Lane.Failures(n, v.From, v.To)
			if n == me || len(fails) == 0 || 2*len(fails) < v.Campaigns {
				continue
			}
			p := fails[0]
			if name := errclass.Of(p.Event().Text).InTransport; name != "" {
				votes[n] = false
				found = append(found, cause{name, []model.NodeID{me, n},
					"while there is no leader, " + describeSendError(in, p, n),
					in.cite(p, p.Event().Text)})
			}
		}

		if voters.Vote(votes) == quorum.VoteLost {
			out = append(out, found...)
		}
	}
	return out
}

// reportsNoVoters reports whether an application's message is about an empty configuration.
func reportsNoVoters(text string) bool {
	return mentions(text, " 0 voters", "no voters", "empty voter", "without voters")
}

// silenceCauses explains why too few voters respond to the candidates in unanswered.
func (in *input) silenceCauses(vacs []timeline.Vacancy, voters timeline.Voters, unanswered map[model.NodeID]timeline.Tally) []cause {
	// Causes that are certain go into out. Those in links may also be the effect of a node that is down.
	var out, links []cause

	absent := in.findAbsentVoters(vacs[0], voters)
	if absent.leavesNoQuorum {
		out = append(out, downVotersCause(in, absent.down, absent.downProof))
	}

	var campaigns []model.Quote
	for _, v := range vacs {
		t, ok := unanswered[v.Lane.Node]
		if !ok {
			continue
		}

		campaigns = check.AddQuotes(campaigns, in.quote(t.Ask, "node {} campaigns", say.ID(in, v.Lane.Node))...)
		if c, ok := in.unsentVoteCause(v); ok {
			out = append(out, c)
			continue
		}

		for _, n := range t.Asked {
			if hasResponded(&t, n) || slices.Contains(absent.down, n) {
				continue
			}

			_, isCandidate := unanswered[n]
			switch c, isOfLink := in.silentVoterCause(&v, &t, n, isCandidate); {
			case c == nil:
			case isOfLink:
				links = append(links, *c)
			default:
				out = append(out, *c)
			}
		}
	}

	if len(absent.down) > 0 {
		links = append(links, cause{causes.NodeDown, absent.down, say.Format("{} down", sayAre(in, absent.down)), absent.downProof})
	}

	// If voters that were heard before are silent too, the unseen ones may just be behind the same partition.
	ghosts := absent.ghosts
	isOtherSilent := slices.ContainsFunc(voters.All(), func(n model.NodeID) bool {
		return !slices.Contains(ghosts, n) && !slices.Contains(absent.down, n) && ignoresCandidate(n, unanswered)
	})
	mayBlameGhosts := len(out) == 0 && len(ghosts) > 0 && !in.hasCommittedWith(voters, ghosts)
	if mayBlameGhosts && (!isOtherSilent || slices.ContainsFunc(ghosts, in.isUnknownToAll)) {
		ghost := ghostVotersCause(in, ghosts, check.AddQuotes(in.quote(voters.At, "the configuration"), absent.ghostProof...))

		if slices.ContainsFunc(ghosts, in.isUnknownToAll) || len(in.timeline.Lanes) > 1 && in.areAllFromBoot() {
			out = append(out, ghost)
		} else {
			links = append(links, ghost)
		}
	}

	mayBeDown := func(c cause) bool {
		isQuiet := func(n model.NodeID) bool {
			_, isCandidate := unanswered[n]
			return !isCandidate
		}
		if c.name == causes.NoAddress {
			return false // no request leaves the sender, whether or not the peer runs
		}
		looksLikeDown := slices.Contains([]string{causes.Partition, causes.ConnectionRefused, causes.NodeDown}, c.name)
		return looksLikeDown && slices.ContainsFunc(c.nodes, isQuiet) || slices.ContainsFunc(c.nodes, in.isNeverHeard)
	}

	lost := cause{causes.QuorumLost, nil, "vote requests are sent, but fewer than a majority respond", campaigns}
	if len(campaigns) == 0 {
		lost.summary = "the candidates log no vote requests, and no responses from a majority"
	}
	if len(links) > 0 && !slices.ContainsFunc(links, mayBeDown) {
		// The voters are running, so the link faults are the primary cause.
		return slices.Concat(out, links, []cause{lost})
	}
	return slices.Concat(out, []cause{lost}, links)
}

// absentVoters are the voters that cannot respond during a vacancy.
type absentVoters struct {
	down           []model.NodeID
	downProof      []model.Quote
	leavesNoQuorum bool // without those that are down

	ghosts     []model.NodeID // only the configuration has them
	ghostProof []model.Quote
}

func (in *input) findAbsentVoters(v timeline.Vacancy, voters timeline.Voters) (absent absentVoters) {
	const mostGhostQuotes = 3

	isAlive := map[model.NodeID]bool{}
	for _, n := range voters.All() {
		// DownProof describes the end of the logs, so it does not explain a vacancy that ended earlier.
		by, why := in.timeline.DownProof(n, in.patience)
		isDown := by.OK() && (v.Open || by.Lane.StampNear(by.I) <= v.Lane.StampNear(v.To))
		isAlive[n] = !isDown

		switch {
		case isDown:
			absent.down = append(absent.down, n)
			absent.downProof = check.AddQuotes(absent.downProof, in.cite(by, why)...)

		case voters.From == "config" && !in.timeline.EverHeard(n) && in.timeline.Lane(n) == nil:
			absent.ghosts = append(absent.ghosts, n)
			for _, l := range in.timeline.Lanes {
				lo, hi := l.Bounds()
				if p, ok := l.FailuresTo(n, lo, hi); ok && len(absent.ghostProof) < mostGhostQuotes {
					absent.ghostProof = check.AddQuotes(absent.ghostProof, in.cite(p, p.Event().Text)...)
				}
			}
		}
	}

	absent.leavesNoQuorum = len(absent.down) > 0 && voters.Vote(isAlive) == quorum.VoteLost
	return absent
}

// silentVoterCause explains why the voter n does not respond to the candidate of v, or returns nil. A cause that is not of the
// link is a mistake in the program.
func (in *input) silentVoterCause(v *timeline.Vacancy, t *timeline.Tally, n model.NodeID, isCandidate bool) (_ *cause, isOfLink bool) {
	if p, failed := v.Lane.FailuresTo(n, v.From, v.To); failed {
		repeated, isRepeated := in.repeatedErrorCause(v.Lane, n, v.From, v.To)
		switch stated := in.sendErrorCause(p, n); {
		case in.lacksGroup(n, *v):
			return &repeated, false
		case stated.name != causes.Unreachable || isCandidate || isRepeated: // an error without a class is still the best evidence
			return &stated, true
		}
	}

	c, ok := in.voteCause(v, t, n)
	if !ok {
		return nil, false
	}
	return &c, causes.Has(c.name, causes.LooksLikeDown)
}

// ignoresCandidate reports whether one of the candidates has asked the voter n in vain.
func ignoresCandidate(n model.NodeID, candidates map[model.NodeID]timeline.Tally) bool {
	for candidate, t := range candidates {
		if candidate != n && slices.Contains(t.Asked, n) && !hasResponded(&t, n) {
			return true
		}
	}
	return false
}

func hasResponded(t *timeline.Tally, n model.NodeID) bool {
	return slices.Contains(t.Granted, n) || slices.Contains(t.Refused, n)
}

func (in *input) isNeverHeard(n model.NodeID) bool { return !in.timeline.EverHeard(n) }

// areAllFromBoot reports whether each log begins with the start of its node.
func (in *input) areAllFromBoot() bool {
	return !slices.ContainsFunc(in.timeline.Lanes, func(l *timeline.Lane) bool { return !l.BeginsWithBoot() })
}

// mostArrive reports whether most vote requests of one node show in the log of another.
func mostArrive(from, to *timeline.Lane) bool {
	sent, received := 0, 0
	for _, t := range []model.MessageType{model.MsgVote, model.MsgPreVote} {
		c := timeline.Channel{From: from.Node, To: to.Node, Type: t}
		sent = sent + len(from.Sends(c))
		received = received + len(to.Receives(c))
	}
	return 3*received > 2*sent
}

// countSplitTerms counts the terms with several candidates and no leader.
func (in *input) countSplitTerms() int {
	led := map[model.Term]bool{}
	for _, c := range in.timeline.Leaders() {
		led[c.Term] = true
	}

	n := 0
	for term, who := range in.timeline.Candidates() {
		if len(who) >= 2 && !led[term] {
			n++
		}
	}
	return n
}

// misroutedVoteCause looks for a vote that a node addresses to itself, which etcd's raft does but raft-rs never. In one stream
// that is the only sign of a request that reached the wrong process, because a receipt is attributed to its addressee.
func (in *input) misroutedVoteCause() (cause, bool) {
	if len(in.timeline.Leaders()) > 0 || in.shows.Library != model.RaftRs {
		return cause{}, false
	}

	for _, l := range in.timeline.Lanes {
		votes := l.Sends(timeline.Channel{From: l.Node, To: l.Node, Type: model.MsgVoteResp})
		others := in.othersInStream(l)
		if len(votes) == 0 || len(others) == 0 {
			continue
		}
		name := causes.DuplicateID
		if slices.ContainsFunc(others, func(o *timeline.Lane) bool { return o.Shows(model.Sent) > 0 }) {
			name = causes.WrongPeerAddress // the other processes have IDs of their own
		}
		return cause{name, []model.NodeID{l.Node},
			say.Format("a vote request from node {} to a peer is answered under its own ID", say.ID(in, l.Node)),
			in.quote(l.Proof(int(votes[0])), "a vote from node {} to itself", say.ID(in, l.Node))}, true
	}
	return cause{}, false
}

// othersInStream returns the other nodes that write to the same file as l.
func (in *input) othersInStream(l *timeline.Lane) []*timeline.Lane {
	source := l.End().Position().Source
	return generic.Filter(in.timeline.Lanes, func(o *timeline.Lane) bool { return o != l && o.End().Position().Source == source })
}
