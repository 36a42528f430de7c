package logs

import (
	"fmt"
	"slices"

	"go.etcd.io/raft/v3/quorum"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/generic"
	"github.com/raftdiag/raftdiag/internal/causes"
	"github.com/raftdiag/raftdiag/internal/errclass"
	"github.com/raftdiag/raftdiag/internal/phrase"
	"github.com/raftdiag/raftdiag/timeline"
)

// Why a group whose logs show messages has no leader.

// emptyVoterCauses names the nodes that have no voters in their configuration.
func (in *input) emptyVoterCauses() (out []cause) {
	for _, l := range in.t.Lanes {
		configs := l.Configs()
		if len(configs) == 0 {
			continue
		}
		p := configs[len(configs)-1]
		_, hi := l.Bounds()
		if len(p.Event().Config.Voters) == 0 && l.Elections(p.I, hi) == 0 && !in.isWaitingToJoin(l) {
			out = append(out, cause{"empty-voters", []raftdiag.NodeID{l.Node}, fmt.Sprintf("node %s's configuration has no voters", l.Node),
				in.quote(p, "the configuration")})
		}
	}

	for _, l := range in.t.Lanes {
		_, hi := l.Bounds()
		if p, ok := l.Last(raftdiag.Misconfigured, hi); ok && reportsNoVoters(p.Event().Text) {
			out = append(out, cause{"empty-voters", []raftdiag.NodeID{l.Node}, fmt.Sprintf("node %s reports: %s", l.Node, p.Event().Text),
				in.cite(p, p.Event().Text)})
		}
	}
	return out
}

// vacancyCauses explains why no candidate wins.
func (in *input) vacancyCauses(vacs []timeline.Vacancy, voters timeline.Voters) []cause {
	if misrouted, ok := in.misroutedVoteCause(); ok {
		return []cause{misrouted} // the other causes rely on who received what
	}

	out := append(in.emptyVoterCauses(), in.uncountedVoteCauses(vacs, voters)...)
	for _, v := range in.duplicateIDs {
		out = append(out, cause{name: v.Name, summary: v.Summary, evidence: v.Evidence})
	}

	silent := map[raftdiag.NodeID]timeline.Tally{}
	var late []timeline.Proof
	contested := 0                   // candidates that get responses from a quorum
	var undrained []timeline.Vacancy // candidates whose Ready is never consumed
	for _, v := range vacs {
		if v.Campaigns == 0 {
			continue
		}
		if in.isReadyUndrained(v) {
			undrained = append(undrained, v)
			continue
		}
		if in.isUnanswered(v) {
			v = v.Unanswered()
		}

		t := v.Lane.Tally(v.From, v.To)
		late = append(late, t.Late...)
		answered := map[raftdiag.NodeID]bool{v.Lane.Node: true}
		for _, n := range voters.All() {
			if n != v.Lane.Node {
				answered[n] = hasResponded(&t, n)
			}
		}

		if voters.Vote(answered) == quorum.VoteLost && t.Unattributed == 0 {
			silent[v.Lane.Node] = t
		} else {
			contested++
		}
	}

	for _, v := range undrained {
		out = append(out, cause{"ready-not-drained", []raftdiag.NodeID{v.Lane.Node},
			fmt.Sprintf("node %s campaigns %s, but no Ready is consumed: its vote requests are never sent", v.Lane.Node, phrase.Times(v.Campaigns)),
			in.quote(timeline.Proof{Lane: v.Lane, I: v.From}, "no Ready from here on")})
	}

	if len(silent) > 0 && contested == 0 {
		out = append(out, in.silenceCauses(vacs, voters, silent)...)
	} else {
		out = append(out, in.transportCauses(vacs, voters)...)
	}

	if split := in.countSplitTerms(); split >= 2 && contested > 0 {
		out = append(out, cause{"split-vote", nil, fmt.Sprintf("%d terms had several candidates, none of which won a majority", split),
			in.quote(timeline.Proof{Lane: vacs[0].Lane, I: vacs[0].From}, "no leader from here on")})
	}
	if len(late) >= 2 {
		out = append(out, cause{"slow-network", nil, fmt.Sprintf("votes arrive after their term has ended (%s)", phrase.Times(len(late))),
			check.AddQuotes(in.quote(late[0], "a late vote"), in.quote(late[len(late)-1], "another late vote")...)})
	}

	campaigns := 0
	for _, v := range vacs {
		campaigns += v.Campaigns
	}

	if campaigns > 0 {
		storm := cause{"election-storm", nil, fmt.Sprintf("%d consecutive campaigns", campaigns),
			in.quote(timeline.Proof{Lane: vacs[0].Lane, I: vacs[0].From}, "no leader from here on")}
		if len(late) >= 2 || contested > 0 && len(out) == 0 {
			out = append([]cause{storm}, out...)
		} else {
			out = append(out, storm)
		}
	}
	return out
}

// isReadyUndrained reports whether a candidate keeps logging its state while its application, which otherwise logs each
// Ready, consumes none.
func (in *input) isReadyUndrained(v timeline.Vacancy) bool {
	l := v.Lane
	logsReadies := l.Shows(raftdiag.Ready) > 0 && l.Shows(raftdiag.Sent) > 0
	return logsReadies && l.Count(raftdiag.State, v.From, v.To) >= in.pat.Rounds &&
		l.Count(raftdiag.Ready, v.From, v.To)+l.Count(raftdiag.Sent, v.From, v.To) == 0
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
		votes := map[raftdiag.NodeID]bool{}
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
				found = append(found, cause{name, []raftdiag.NodeID{me, n},
					fmt.Sprintf("while there is no leader, the transport from node %s to node %s reports: %s", me, n, p.Event().Text),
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

// silenceCauses explains why too few voters respond to the candidates in silent.
func (in *input) silenceCauses(vacs []timeline.Vacancy, voters timeline.Voters, silent map[raftdiag.NodeID]timeline.Tally) []cause {
	var out, links []cause
	var gone, ghosts []raftdiag.NodeID
	var goneBy, ghostBy, ask []raftdiag.Quote
	alive := map[raftdiag.NodeID]bool{}
	for _, n := range voters.All() {
		alive[n] = true
		// DownProof describes the end of the logs, so it does not explain a vacancy that ended earlier.
		if by, why := in.t.DownProof(n, in.pat); by.OK() && (vacs[0].Open || by.Lane.StampNear(by.I) <= vacs[0].Lane.StampNear(vacs[0].To)) {
			alive[n] = false
			gone = append(gone, n)
			goneBy = check.AddQuotes(goneBy, in.cite(by, why)...)
		} else if voters.From == "config" && !in.t.EverHeard(n) && in.t.Lane(n) == nil {
			ghosts = append(ghosts, n)
			for _, l := range in.t.Lanes {
				lo, hi := l.Bounds()
				if p, ok := l.FailuresTo(n, lo, hi); ok && len(ghostBy) < 3 {
					ghostBy = check.AddQuotes(ghostBy, in.cite(p, p.Event().Text)...)
				}
			}
		}
	}

	if len(gone) > 0 && voters.Vote(alive) == quorum.VoteLost {
		out = append(out, cause{"dead-voters", gone,
			fmt.Sprintf("%s %s down, which leaves no quorum", phrase.NodeIDs(gone), phrase.Plural(len(gone), "is", "are")), goneBy})
	}

	for _, v := range vacs {
		t, ok := silent[v.Lane.Node]
		if !ok {
			continue
		}

		me := v.Lane.Node
		ask = check.AddQuotes(ask, in.quote(t.Ask, "node %s campaigns", me)...)
		if c, ok := in.unsentVoteCause(v); ok {
			out = append(out, c)
			continue
		}

		for _, n := range t.Asked {
			if hasResponded(&t, n) || slices.Contains(gone, n) {
				continue
			}

			if p, failed := v.Lane.FailuresTo(n, v.From, v.To); failed {
				_, campaigns := silent[n]
				repeated, isRepeated := in.repeatedErrorCause(v.Lane, n, v.From, v.To)
				switch c := in.sendErrorCause(p, n); {
				case in.lacksGroup(n, v):
					out = append(out, repeated)
					continue
				case c.name != "unreachable" || campaigns || isRepeated: // an error without a class is still the best evidence
					links = append(links, c)
					continue
				}
			}

			switch c, ok := in.voteCause(&v, &t, n); {
			case ok && causes.Has(c.name, causes.LooksLikeDown):
				links = append(links, c)
			case ok:
				out = append(out, c) // a mistake in the program explains the silence
			}
		}
	}

	if len(gone) > 0 {
		links = append(links, cause{"node-down", gone,
			fmt.Sprintf("%s %s down", phrase.NodeIDs(gone), phrase.Plural(len(gone), "is", "are")), goneBy})
	}

	lost := cause{"quorum-lost", nil, "vote requests are sent, but fewer than a majority respond", ask}
	// If voters that were heard before are silent too, the unseen ones may just be behind the same partition.
	areOnlyGhostsSilent := !slices.ContainsFunc(voters.All(), func(n raftdiag.NodeID) bool {
		return !slices.Contains(ghosts, n) && !slices.Contains(gone, n) && slices.ContainsFunc(vacs, func(v timeline.Vacancy) bool {
			t, ok := silent[v.Lane.Node]
			return ok && n != v.Lane.Node && slices.Contains(t.Asked, n) && !hasResponded(&t, n)
		})
	})

	mayBlameGhosts := len(out) == 0 && len(ghosts) > 0 && !in.hasCommittedWith(voters, ghosts)
	if mayBlameGhosts && (areOnlyGhostsSilent || slices.ContainsFunc(ghosts, in.isUnknownToAll)) {
		ghost := cause{"ghost-voters", ghosts, fmt.Sprintf("%s %s in the configuration but never seen", phrase.NodeIDs(ghosts),
			phrase.Plural(len(ghosts), "is", "are")), check.AddQuotes(in.quote(voters.At, "the configuration"), ghostBy...)}
		if slices.ContainsFunc(ghosts, in.isUnknownToAll) || len(in.t.Lanes) > 1 && in.areAllFromBoot() {
			out = append(out, ghost)
		} else {
			links = append(links, ghost)
		}
	}

	mayBeDown := func(c cause) bool {
		isQuiet := func(n raftdiag.NodeID) bool { _, campaigns := silent[n]; return !campaigns }
		return slices.Contains([]string{"partition", "connection-refused", "node-down"}, c.name) && slices.ContainsFunc(c.nodes, isQuiet) ||
			slices.ContainsFunc(c.nodes, in.isNeverHeard)
	}

	if len(links) > 0 && !slices.ContainsFunc(links, mayBeDown) {
		// The voters are running, so the link faults are the primary cause.
		return append(append(out, links...), lost)
	}
	return append(append(out, lost), links...)
}

func hasResponded(t *timeline.Tally, n raftdiag.NodeID) bool {
	return slices.Contains(t.Granted, n) || slices.Contains(t.Refused, n)
}

func (in *input) isNeverHeard(n raftdiag.NodeID) bool { return !in.t.EverHeard(n) }

// areAllFromBoot reports whether each log begins with the start of its node.
func (in *input) areAllFromBoot() bool {
	return !slices.ContainsFunc(in.t.Lanes, func(l *timeline.Lane) bool { return !l.BeginsWithBoot() })
}

// mostArrive reports whether most vote requests of one node show in the log of another.
func mostArrive(from, to *timeline.Lane) bool {
	sent, received := 0, 0
	for _, t := range []raftdiag.MessageType{raftdiag.MsgVote, raftdiag.MsgPreVote} {
		c := timeline.Channel{From: from.Node, To: to.Node, Type: t}
		sent, received = sent+len(from.Sends(c)), received+len(to.Receives(c))
	}
	return 3*received > 2*sent
}

// countSplitTerms counts the terms with several candidates and no leader.
func (in *input) countSplitTerms() int {
	led := map[raftdiag.Term]bool{}
	for _, c := range in.t.Leaders() {
		led[c.Term] = true
	}

	n := 0
	for term, who := range in.t.Candidates() {
		if len(who) >= 2 && !led[term] {
			n++
		}
	}
	return n
}

// misroutedVoteCause looks for a vote that a node addresses to itself, which etcd's raft does but raft-rs never. In one stream
// that is the only sign of a request that reached the wrong process, because a receipt is attributed to its addressee.
func (in *input) misroutedVoteCause() (cause, bool) {
	if len(in.t.Leaders()) > 0 || in.library() != raftdiag.RaftRs {
		return cause{}, false
	}

	for _, l := range in.t.Lanes {
		votes := l.Sends(timeline.Channel{From: l.Node, To: l.Node, Type: raftdiag.MsgVoteResp})
		others := in.othersInStream(l)
		if len(votes) == 0 || len(others) == 0 {
			continue
		}
		name := "duplicate-id"
		if slices.ContainsFunc(others, func(o *timeline.Lane) bool { return o.Shows(raftdiag.Sent) > 0 }) {
			name = "wrong-peer-address" // the other processes have IDs of their own
		}
		return cause{name, []raftdiag.NodeID{l.Node}, fmt.Sprintf("a vote request from node %s to a peer is answered under its own ID", l.Node),
			in.quote(l.Proof(int(votes[0])), "a vote from node %s to itself", l.Node)}, true
	}
	return cause{}, false
}

// othersInStream returns the other nodes that write to the same file as l.
func (in *input) othersInStream(l *timeline.Lane) []*timeline.Lane {
	source := l.End().Position().Source
	return generic.Filter(in.t.Lanes, func(o *timeline.Lane) bool { return o != l && o.End().Position().Source == source })
}
