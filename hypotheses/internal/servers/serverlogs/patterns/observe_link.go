package patterns

import (
	"net/netip"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/internal/base/majority"
	"github.com/raftdiag/raftdiag/model"
)

// Campaigns act as network probes: a vote request gets no response, a timely one, or one for an earlier term.

var (
	cutOff     = &observation{"it reports having no leader, and other members do not", seeCutOff}
	neverJoins = &observation{"it has had no leader since it started, while the others have one, and it has no connection to them",
		seeNeverJoining}
	closesSince    = &observation{"its connections have closed since it last started", seeClosingSince}
	losesPeers     = &observation{"it has lost contact with several peers", seeLostPeers}
	othersLive     = &observation{"the peers that it cannot reach are still running", seeOthersLive}
	heard          = &observation{"others receive its messages, but it has no leader", seeHeard}
	onlyRefused    = &observation{"others reject its vote requests, and it hears from no leader", seeOnlyRefused}
	unanswered     = &observation{"its vote requests get no response", seeUnanswered}
	answered       = &observation{"others receive its vote requests, but it hears from no leader", seeAnswered}
	halfAnswered   = &observation{"only some of its vote requests get a response", seeHalfAnswered}
	ignored        = &observation{"others ignore its vote requests because they have an active leader", seeIgnored}
	lateResponses  = &observation{"responses arrive after their requests have expired", seeLateResponses}
	heardBetween   = &observation{"it regains contact with the leader and loses it again", seeHeardBetween}
	hearsSuccessor = &observation{"it learns of its successor immediately, although it cannot reach any peer", seeSuccessor}
	leftBehind     = &observation{"the others elected a new leader, and it learned of that late",
		func(c *incident, m *history.Member) []*history.Fact {
			return c.ownLines(m, func(f *history.Fact) bool { return m != nil && c.LateLosses[f] })
		}}
	splits = &observation{"all links between two parts of the cluster fail together, while those within each part keep working",
		seeSplit}
	timesOut     = observeLinkError("connections time out", model.TimedOut, model.NoRoute)
	allLinksWeak = &observation{"every node loses contact with the others at times, but there is still a leader", seeAllLinksWeak}
	linkFlaps    = &observation{"its connections fail and recover, and it has a leader in between", seeLinkFlapping}
	findsAgain   = &observation{"it loses and regains the leader, but the others do not", seeFindingAgain}
	badTLS       = observeIdentity("certificate verification fails", model.TLSExpired,
		model.TLSAuthority, model.TLSHost, model.TLSOther)
	failsHandshakes = &observation{"TLS handshakes with it fail, for peers or clients", func(c *incident, m *history.Member) []*history.Fact {
		own := c.ownLines(m, func(f *history.Fact) bool { return f.What() == model.AnyCaller })
		if len(own) > 0 && slices.ContainsFunc(c.Errors, func(f *history.Fact) bool {
			return f.HasTrouble(model.Refused, model.TimedOut, model.NoRoute, model.NameUnknown)
		}) {
			return nil // the links to peers fail before any handshake
		}
		return own
	}}
	badCluster     = observeIdentity("the cluster IDs differ", model.ClusterMismatch)
	noAddress      = observeIdentity("no address is known for it", model.AddressUnknown)
	otherNode      = observeIdentity("another node responds at its address", model.PeerMismatch)
	routesToSender = &observation{"messages sent to it return to the sender", seeRoutingToSender}
	atLoopback     = &observation{"its address is a loopback address, but that of the connecting node is not", seeLoopback}
	movedBefore    = &observation{"its address was changed shortly before", seeMove}
	badVoterKey    = &observation{"it rejects its entry in the voter set", func(c *incident, m *history.Member) []*history.Fact {
		return c.linesAbout(m, func(f *history.Fact) bool { return f.Sign == model.PeerRefuses && f.What() == "voter key" })
	}}
)

// observeIdentity matches certificate, cluster ID and address errors, which only an operator can fix.
func observeIdentity(text string, classes ...model.Trouble) *observation {
	return &observation{text, func(c *incident, m *history.Member) []*history.Fact { return c.identityLines(m, classes...) }}
}

func (c *incident) identityLines(m *history.Member, classes ...model.Trouble) []*history.Fact {
	return generic.Filter(c.attributedTo(m), func(f *history.Fact) bool {
		preventsContact := history.IsLink[f.Sign] || history.IsRefusal[f.Sign] || f.HasSign(model.Died, model.JoinFailed)
		return preventsContact && f.HasTrouble(classes...) && f.What() != model.AnyCaller
	})
}

// seeRoutingToSender finds a node that cannot reach m and rejects a connection from itself: the address of m points at that
// node.
func seeRoutingToSender(c *incident, m *history.Member) []*history.Fact {
	misses := map[*history.Member]bool{}
	for _, f := range c.linesAbout(m, history.WithSign(history.LinkSigns...)) {
		misses[f.By] = true
	}

	var list []*history.Fact
	for peer := range misses {
		list = append(list, c.ownLines(peer, func(f *history.Fact) bool {
			return history.IsRefusal[f.Sign] && f.Trouble == model.PeerMismatch && f.About == f.By
		})...)
	}
	slices.SortFunc(list, func(a, b *history.Fact) int { return a.Seq - b.Seq })
	return list
}

// seeLoopback finds a node with a routable address that dials m at a loopback address, where nothing listens.
func seeLoopback(c *incident, m *history.Member) []*history.Fact {
	if m == nil || !hasAddress(m, netip.Addr.IsLoopback) || hasAddress(m, netip.Addr.IsGlobalUnicast) {
		return nil
	}
	return generic.Filter(c.observe(refuses, m), func(f *history.Fact) bool {
		return hasAddress(f.By, netip.Addr.IsGlobalUnicast) && !hasAddress(f.By, netip.Addr.IsLoopback)
	})
}

func hasAddress(m *history.Member, is func(netip.Addr) bool) bool {
	return slices.ContainsFunc(m.Aliases, func(w string) bool {
		a, err := netip.ParseAddrPort(w)
		return err == nil && is(a.Addr())
	})
}

func seeCutOff(c *incident, m *history.Member) []*history.Fact {
	if m == nil {
		return nil
	}
	var out []*history.Fact
	for _, s := range c.isolated[m.Index] {
		out = append(out, s.First)
	}
	return out
}

func seeNeverJoining(c *incident, m *history.Member) []*history.Fact {
	if !c.isStillIsolated(m) || len(c.Runs[m.Index]) == 0 {
		return nil
	}

	start := c.Runs[m.Index][len(c.Runs[m.Index])-1].At
	lost := history.Between(c.observe(cutOff, m), start, history.Forever)
	if len(lost) == 0 || c.KnowsLeaderSince(m, start) {
		return nil
	}

	isPeerTraffic := func(f *history.Fact) bool {
		return history.IsLink[f.Sign] || history.IsRefusal[f.Sign] || f.Sign == model.LinkUp
	}
	if slices.ContainsFunc(history.Between(c.FactsBy[m.Index], lost[0].At, history.Forever), isPeerTraffic) ||
		slices.ContainsFunc(history.Between(c.FactsAbout[m.Index], lost[0].At, c.ShutdownAt-1), isPeerTraffic) {
		return nil
	}
	return lost
}

// seeClosingSince ignores connections that a restart closed, since a restart is also when addresses change.
func seeClosingSince(c *incident, m *history.Member) []*history.Fact {
	if len(c.observe(neverJoins, m)) > 0 {
		return nil
	}
	return c.observe(closes, m)
}

func seeLostPeers(c *incident, m *history.Member) []*history.Fact {
	list := generic.Filter(c.errorsOf[m], func(f *history.Fact) bool {
		isOwnLinkError := f.By == m && f.About != nil && history.IsLink[f.Sign]
		hasOtherCause := f.HasTrouble(model.Refused, model.Closed, model.Reset, model.NameUnknown) || history.IsIdentity[f.Trouble]
		return isOwnLinkError && !hasOtherCause
	})
	if len(list) > 0 && slices.ContainsFunc(list, func(f *history.Fact) bool { return f.About != list[0].About }) {
		return list
	}
	return nil
}

// seeOthersLive finds that the peers that m has lost keep logging. Without their logs, they might just as well be down.
func seeOthersLive(c *incident, m *history.Member) []*history.Fact {
	return generic.Filter(c.observe(losesPeers, m), func(f *history.Fact) bool { return f.About.LastLineAt() > f.At })
}

var isMessageOfPeer = history.WithSign(model.VoteIgnored, model.VoteRefused, model.VoteGranted, model.HigherTermSeen)

// seeHeard finds that peers receive messages from m while it stays leaderless. A link that had recovered in both directions
// would have given it a leader.
func seeHeard(c *incident, m *history.Member) []*history.Fact {
	return generic.Filter(c.mentions(m, isMessageOfPeer), func(f *history.Fact) bool {
		persists := func(s *history.Span) bool { return min(s.To, c.End)-f.At > c.Timeouts(history.Missed) }
		return len(c.isolated[f.By.Index]) == 0 &&
			slices.ContainsFunc(c.LeaderlessIndex[m.Index].Touching(f.At-c.Timeouts(history.Around), f.At), persists)
	})
}

// seeOnlyRefused finds that m is repeatedly denied votes and stays leaderless, while no other member is: the voters hear
// from a leader that m does not.
func seeOnlyRefused(c *incident, m *history.Member) []*history.Fact {
	list := c.ownLines(m, history.WithSign(model.VoteDenied))
	if m == nil || history.CountEvents(list, c.Timeouts(history.AtOnce)) < 2 ||
		!slices.ContainsFunc(c.LeaderlessIndex[m.Index].Touching(c.From, c.To), (*history.Span).IsOpen) {
		return nil
	}

	for _, n := range c.Members {
		if n != m && len(c.LeaderlessIndex[n.Index].Touching(list[0].At, list[len(list)-1].End)) > 0 {
			return nil
		}
	}
	return list
}

// seeHeardBetween finds that an isolated member regains a leader and loses it again, so some messages get through.
func seeHeardBetween(c *incident, m *history.Member) []*history.Fact {
	if m == nil || len(c.isolated[m.Index]) == 0 {
		return nil
	}

	var out []*history.Fact
	last := map[string]*history.Span{}
	knows := c.KnewLeaderAt[m.Index]
	for _, s := range c.LeaderlessIndex[m.Index].Touching(c.From-c.Timeouts(history.Around), c.To) {
		if len(knows) == 0 || s.From < knows[0] {
			continue // still starting, so it has not lost a leader yet
		}
		if old := last[s.Group]; old != nil && old.Last != nil && !old.Last.BeginsRun {
			out = append(out, old.Last)
		}
		last[s.Group] = s
	}
	return out
}

var isReaction = history.WithSign(model.VoteIgnored, model.VoteRefused, model.VoteGranted, model.VoteGot,
	model.VoteDenied, model.HigherTermSeen, model.LowerTermIgnored)

// isReactionTo reports whether f shows that a peer which is not isolated itself received a vote request of the candidate.
func (c *incident) isReactionTo(candidate *history.Member, f *history.Fact) bool {
	if !isReaction(f) || !f.IsAboutPeer() {
		return false
	}
	if f.By == candidate {
		return f.HasSign(model.VoteGot, model.VoteDenied) && len(c.isolated[f.About.Index]) == 0
	}
	return f.About == candidate && len(c.isolated[f.By.Index]) == 0
}

// splitCampaigns divides the campaigns of m, or of all members if m is nil, by whether a peer reacted before the next one.
func (c *incident) splitCampaigns(m *history.Member) (yes, no []*history.Fact) {
	who := c.Members
	if m != nil {
		who = []*history.Member{m}
	}

	for _, n := range who {
		list := history.Between(c.Campaigns[n.Index], c.From-c.Timeouts(history.Around), c.To)
		for i, f := range list {
			end := f.At + 2*c.Timeout
			if i+1 < len(list) {
				end = min(end, list[i+1].At)
			} else if c.End <= end {
				continue // the logs end before a response is due
			}
			if slices.ContainsFunc(history.Between(c.Facts, f.At, end-1), func(x *history.Fact) bool { return c.isReactionTo(n, x) }) {
				yes = append(yes, f)
			} else {
				no = append(no, f)
			}
		}
	}
	return yes, no
}

// isChance reports whether n out of all is few enough to be coincidence.
func isChance(n, all int) bool { return float64(n) <= max(1, history.ChanceShare*float64(all)) }

func seeUnanswered(c *incident, m *history.Member) []*history.Fact {
	if !c.ShowsVotes || m != nil && len(c.observe(barred, m)) > 0 { // a node that may not campaign sends no requests
		return nil
	}
	yes, no := c.splitCampaigns(m)
	if len(no) >= 2 && isChance(len(yes), len(yes)+len(no)) {
		return no
	}
	return nil
}

func seeAnswered(c *incident, m *history.Member) []*history.Fact {
	yes, no := c.splitCampaigns(m)
	if len(yes) >= 2 && isChance(len(no), len(yes)+len(no)) && len(c.observe(cutOff, m)) > 0 {
		return yes
	}
	return nil
}

func seeHalfAnswered(c *incident, m *history.Member) []*history.Fact {
	yes, no := c.splitCampaigns(m)
	if len(yes) == 1 && len(no) > 0 && yes[0].Seq > no[len(no)-1].Seq {
		return nil // the link recovered before its last campaign
	}
	n := float64(len(yes) + len(no))
	isMixed := float64(len(no)) > history.ChanceShare*n && float64(len(no)) < (1-history.ChanceShare)*n
	if n > history.Repeated && isMixed && len(c.observe(unanswered, m)) == 0 {
		return no
	}
	return nil
}

func seeIgnored(c *incident, m *history.Member) []*history.Fact {
	return generic.Filter(c.errorsOf[m], func(f *history.Fact) bool { return f.Sign == model.VoteIgnored && f.About == m && m != nil })
}

func seeLateResponses(c *incident, m *history.Member) []*history.Fact {
	late := c.ownLines(m, func(f *history.Fact) bool { // any node that was offline sends vote requests with an old term
		return f.Sign == model.LowerTermIgnored && f.Type != model.MsgVote && f.Type != model.MsgPreVote
	})
	yes, no := c.splitCampaigns(m)
	n := history.CountEvents(late, c.Timeouts(history.AtOnce))
	if n >= history.Repeated && float64(n) >= history.ChanceShare*float64(len(yes)+len(no)) {
		return late
	}
	return nil
}

// seeSuccessor finds a replaced leader that learns of its successor immediately: its inbound links work, although its
// outbound links do not.
func seeSuccessor(c *incident, m *history.Member) []*history.Fact {
	if m == nil {
		return nil
	}

	var out []*history.Fact
	for _, x := range c.changesNear() {
		if x.Old != m || x.New == m || !x.IsUnplanned {
			continue
		}
		for _, f := range history.Between(c.FactsBy[m.Index], x.At-c.Timeouts(history.AtOnce), x.At+c.Timeouts(history.AtOnce)) {
			if f.About == x.New && f.HasSign(model.LeaderKnown, model.HigherTermSeen) {
				out = append(out, f)
			}
		}
	}
	return out
}

// seeAllLinksWeak finds that every voter has too many failed links for any partition to leave a quorum, and yet there is a
// leader. Some messages must therefore get through.
func seeAllLinksWeak(c *incident, _ *history.Member) []*history.Fact {
	_, size := c.Voters("")
	list := generic.Filter(c.Errors, func(f *history.Fact) bool {
		isUnexplainedLoss := f.Trouble == model.NoTrouble && !c.refused[f.About] // a peer that refuses connections has closed them itself
		isSilentLoss := isUnexplainedLoss || f.Trouble == model.TimedOut
		return history.IsLink[f.Sign] && f.About != nil && isSilentLoss
	})

	links, all := map[*history.Member]map[*history.Member]bool{}, history.Forever // all: since when every voter is affected
	weak := map[*history.Member]bool{}
	for _, f := range list {
		for _, p := range [][2]*history.Member{{f.By, f.About}, {f.About, f.By}} {
			if links[p[0]] == nil {
				links[p[0]] = map[*history.Member]bool{}
			}
			links[p[0]][p[1]] = true
			if len(links[p[0]]) >= c.Quorum("") && c.IsVoter(p[0], "") {
				weak[p[0]] = true
			}
		}
		if size >= history.Repeated && len(weak) == size {
			all = f.At
			break
		}
	}

	if all == history.Forever {
		return nil
	}

	// A partition that heals leaves errors for a while after the next election.
	until := list[len(list)-1].End - c.Timeouts(history.Missed)
	outages := generic.Filter(c.OutagesNear, func(o *history.Span) bool { return o.Group == c.OutagesNear[0].Group })
	if timeWithLeader := until - all - history.Covered(outages, all, until); timeWithLeader <= c.Timeouts(history.Around) {
		return nil
	}
	return list
}

// A split is a moment at which all links between two parts of the voters are lost, in
// both directions, and none within a part.
type split struct {
	minority []*history.Member
	lines    []*history.Fact
}

// findSplits returns the splits of the incident.
func (c *incident) findSplits() (list []split) {
	voters, size := c.Voters("")
	if size < history.Repeated || len(voters) < size {
		return nil
	}

	lost := generic.Filter(c.Errors, func(f *history.Fact) bool {
		return f.Sign == model.LinkDown && f.About != nil && f.HasTrouble(model.NoTrouble, model.TimedOut, model.NoRoute)
	})
	for _, first := range history.FirstOfEach(lost, c.Timeouts(history.Missed)) {
		lines := history.Between(lost, first.At, first.At+c.Timeouts(history.Missed))
		isCut := map[[2]*history.Member]bool{}
		for _, f := range lines {
			isCut[[2]*history.Member{f.By, f.About}] = true
		}

		isFar := func(m *history.Member) bool { return isCut[[2]*history.Member{first.By, m}] }

		// A node that is no longer a voter may have lost all of them, which does not divide the voters.
		isClean := c.IsVoter(first.By, "") && !isFar(first.By) && slices.ContainsFunc(voters, isFar)
		isClean = isClean && !slices.ContainsFunc(voters, func(a *history.Member) bool {
			return slices.ContainsFunc(voters, func(b *history.Member) bool { return isCut[[2]*history.Member{a, b}] != (isFar(a) != isFar(b)) })
		})

		if isClean {
			isFarSmaller := !majority.Reached(len(generic.Filter(voters, isFar)), size)
			list = append(list, split{generic.Filter(voters, func(m *history.Member) bool { return isFar(m) == isFarSmaller }), lines})
		}
	}
	return list
}

// seeSplit finds the splits that leave m in the minority, or all splits if m is nil. A single node's links also fail
// together for other reasons, so a minority of one counts only if it happens to several nodes in turn.
func seeSplit(c *incident, m *history.Member) (out []*history.Fact) {
	if c.splits == nil {
		c.splits = generic.OrEmpty(c.findSplits())
	}

	list := c.splits
	isInTurn := len(list) >= history.Repeated && slices.ContainsFunc(list, func(s split) bool { return s.minority[0] != list[0].minority[0] })
	for _, s := range list {
		isPartition := len(s.minority) > 1 || isInTurn
		if isPartition && (m == nil || slices.Contains(s.minority, m)) {
			out = append(out, generic.Filter(s.lines, func(f *history.Fact) bool { return m == nil || f.By == m })...)
		}
	}
	return out
}

func seeLinkFlapping(c *incident, m *history.Member) []*history.Fact {
	if m == nil {
		return nil
	}

	bad := history.FirstOfEach(generic.Filter(c.errorsOf[m], func(f *history.Fact) bool {
		return history.IsLink[f.Sign] && f.HasTrouble(model.Closed, model.Reset, model.TimedOut)
	}), c.Timeouts(history.Around))
	if len(bad) < history.Repeated {
		return nil
	}

	isReconnect := func(f *history.Fact) bool {
		staysLeaderless := func(s *history.Span) bool { return s.From < f.At && s.To > f.At+c.Timeout }
		return f.Sign == model.LinkUp && !slices.ContainsFunc(c.LeaderlessIndex[m.Index].Touching(f.At, f.At), staysLeaderless)
	}

	var out []*history.Fact
	for i := 1; i < len(bad); i++ {
		from, to := bad[i-1].At+1, bad[i].At-1
		if slices.ContainsFunc(history.Between(c.FactsBy[m.Index], from, to), isReconnect) ||
			slices.ContainsFunc(history.Between(c.FactsAbout[m.Index], from, to), isReconnect) {
			out = append(out, bad[i-1])
		}
	}

	if len(out) >= history.Repeated {
		return out
	}
	return nil
}

func seeFindingAgain(c *incident, m *history.Member) []*history.Fact {
	if m == nil {
		return nil
	}

	by := map[string][]*history.Fact{}
	var most []*history.Fact
	for _, s := range c.LeaderlessIndex[m.Index].Touching(c.From-c.Timeouts(history.Around), c.To+c.Timeouts(history.Around)) {
		if s.IsOpen() || slices.ContainsFunc(c.Groups[s.Group].OutageIndex.Touching(s.From, s.From+c.Timeout), func(o *history.Span) bool {
			return o.From-c.Timeout < s.From && s.From < min(o.To, c.End)
		}) {
			continue
		}
		by[s.Group] = append(by[s.Group], s.First)
		if len(by[s.Group]) > len(most) {
			most = by[s.Group]
		}
	}
	return most
}

// seeMove finds an address change of m shortly before the incident. For the whole group, the voters that kept their
// addresses must be fewer than a quorum.
func seeMove(c *incident, m *history.Member) []*history.Fact {
	if len(seeDuplicates(c, m)) > 0 {
		return nil // the other address is that of a second process with its ID
	}

	if m == nil {
		voters, size := c.Voters("")
		moved := generic.Filter(voters, func(v *history.Member) bool { return len(seeMove(c, v)) > 0 })
		if !majority.LostWithout(len(moved), size) {
			return nil
		}
		m = moved[0]
	}
	return generic.Filter(c.AddressChanges[m], func(f *history.Fact) bool { return c.From-c.Timeouts(history.Quiet) < f.At && f.At <= c.To })
}
