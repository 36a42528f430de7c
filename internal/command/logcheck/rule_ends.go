package logcheck

import (
	"fmt"
	"slices"

	"github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/model"
)

// fewLines is how many lines make a pattern. One or two may come from a change of leader, when a line gets the term or the
// role of the moment after.
const fewLines = 3

const endsRemedy = `Log the writer as node and the other end as peer, with "sending message" for what node sends.`

// swappedEnds finds messages in the wrong direction: node and peer are swapped, or the two texts. A term has one leader, so its
// appends all leave one node.
//
//	sending message node=1 peer=2 type=AppendEntries term=3
//	received message node=1 peer=2 type=AppendEntries term=3
var swappedEnds = &rule{name: "swapped-ends", readsMessages: true, find: inFirstGroup(findSwappedEnds)}

func findSwappedEnds(in *logs, g *group) *Finding {
	if f := findReversedMessages(in, g); f != nil {
		return f
	}

	for _, t := range g.terms {
		if f := findReversedAppends(in, g, t); f != nil {
			return f
		}
		if f := findSharedFollower(in, g, t); f != nil {
			return f
		}
	}
	if f := findReversedProgress(in, g); f != nil || in.areVotesGuessed {
		return f
	}
	return findReversedVotes(in, g)
}

// findReversedProgress finds a follower that seems to log the match index of its leader, which logs none for it.
//
//	sending message node=1 peer=2 type=AppendEntries
//	progress node=2 peer=1 match=7
func findReversedProgress(in *logs, g *group) *Finding {
	for _, l := range g.lanes {
		for _, k := range l.links {
			if in.guessed[stage.Progress] || k.progress.lines < fewLines || find(g.links, l.node, k.peer).total().lines > 0 {
				continue
			}

			// The leader's own lines show that the program logs that end, so the writer would have them too if it had led.
			x := find(g.links, k.peer, l.node)
			ofLeader := x.steps[requestSent]
			ofLeader.join(x.steps[replyReceived])
			if ofLeader.lines < fewLines || g.hasProgress(k.peer, l.node) {
				continue
			}

			return &Finding{
				Text: fmt.Sprintf("%q has a follower, %s, as node, and its leader, %s, as peer.",
					stage.Progress.Text, in.name(l.node), in.name(k.peer)),
				Remedy:     "Log the leader as node, and the follower as peer.",
				Evidence:   in.quote(k.progress.at, ofLeader.at),
				statements: []*stage.Stage{stage.Progress},
			}
		}
	}
	return nil
}

// hasProgress reports whether a node logs a match index above 0 for a peer.
func (g *group) hasProgress(node, peer model.NodeID) bool {
	return slices.ContainsFunc(g.lanes, func(l *lane) bool {
		return l.node == node && l.peers[peer] != nil && l.peers[peer].progress.lines > 0
	})
}

// findReversedMessages examines whole messages, which name their sender and their receiver.
func findReversedMessages(in *logs, g *group) *Finding {
	for _, l := range g.lanes {
		for s, t := range l.reversed {
			if t.lines < fewLines {
				continue
			}

			role, right := "sender", step(s).otherEnd().statement()
			if step(s).isSend() {
				role = "receiver"
			}
			return &Finding{
				Text:      fmt.Sprintf("%s logs %q for messages that name it as their %s.", in.subject(l.node), step(s).statement().Text, role),
				Remedy:    fmt.Sprintf("Log %q there, with the writer as node.", right.Text),
				Otherwise: "the program swaps the ends of its messages",
				Evidence:  in.quote(t.at),

				isCorroborated: l.isAtWrongAddress(step(s)),
			}
		}
	}
	return nil
}

// isAtWrongAddress reports whether the messages of a step name another node because they were meant for it: the writer sends
// under the ID that it logs, and receives nothing under it.
func (l *lane) isAtWrongAddress(s step) bool {
	own := l.channels()
	return !s.isSend() && len(own) > 0 && !slices.ContainsFunc(own, func(c *channel) bool { return !c.step.isSend() })
}

// claimsToLead reports whether a node logs that it has become the leader of a term. That statement has no ends to swap.
func (g *group) claimsToLead(n model.NodeID, t term) bool {
	return slices.ContainsFunc(g.lanes, func(l *lane) bool { return l.node == n && slices.Contains(l.ledTerms, t.number) })
}

// findReversedAppends finds two nodes of which each seems to lead the other.
func findReversedAppends(in *logs, g *group, t term) *Finding {
	for _, wrong := range t.appends {
		right := find(t.appends, wrong.callee, wrong.caller)

		// Two clusters in one log have all four steps in both directions, or three where one statement is missing.
		areSameMessages := wrong.countSteps()+right.countSteps() <= int(numSteps)+1 && wrong.isConcurrent(right)
		areMany := wrong.total().lines >= fewLines && right.total().lines >= fewLines
		if !areMany || !areSameMessages || t.countLed(wrong.caller) > t.countLed(right.caller) {
			continue
		}

		w, r := wrong.firstStep(), right.firstStep()
		return &Finding{
			Text: fmt.Sprintf("Appends%s are logged in both directions between %s.",
				t.describe(), in.nodes(wrong.caller, wrong.callee)),
			Remedy:    endsRemedy,
			Otherwise: "both nodes lead the same term",
			Evidence:  in.quote(wrong.steps[w].at, right.steps[r].at),

			isCorroborated: g.claimsToLead(wrong.caller, t) && g.claimsToLead(right.caller, t),
		}
	}
	return nil
}

// findSharedFollower finds the pattern of a program that swaps the ends in every statement: the leader seems to follow all others.
func findSharedFollower(in *logs, g *group, t term) *Finding {
	for i, x := range t.appends {
		for _, y := range t.appends[i+1:] {
			areMany := x.total().lines >= fewLines && y.total().lines >= fewLines
			areSameSteps := x.logged() == y.logged() // otherwise the leaders may be two spellings of one
			if x.callee != y.callee || !areMany || !areSameSteps || !x.isConcurrent(y) {
				continue
			}

			// Real leaders would also send to the other nodes.
			leadsOthers := slices.ContainsFunc(t.appends, func(z *exchange) bool { return z.callee != x.callee })
			if leadsOthers || !g.writers[x.caller] || !g.writers[y.caller] {
				continue
			}

			return &Finding{
				Text: fmt.Sprintf("Appends%s are logged as going from both %s to %s.",
					t.describe(), in.nodes(x.caller, y.caller), in.nodes(x.callee)),
				Remedy:    endsRemedy,
				Otherwise: "both nodes lead the same term",
				Evidence:  in.quote(x.steps[x.firstStep()].at, y.steps[y.firstStep()].at),

				isCorroborated: g.claimsToLead(x.caller, t) && g.claimsToLead(y.caller, t),
			}
		}
	}
	return nil
}

// findReversedVotes finds a type of vote whose receipts all mirror a send instead of matching one.
func findReversedVotes(in *logs, g *group) *Finding {
	for _, sent := range []step{requestSent, replySent} {
		var evidence []model.Position
		mirrored, matched := 0, 0
		for _, t := range g.terms {
			for _, x := range t.votes {
				send, mirror := x.steps[sent], find(t.votes, x.callee, x.caller).steps[sent.otherEnd()]

				// Only the receiver can have swapped the ends. In a log without its lines, the receipt is that of a rival's message.
				receiver := x.callee
				if sent == replySent {
					receiver = x.caller
				}

				switch {
				case send.lines == 0:
				case x.steps[sent.otherEnd()].lines > 0:
					matched++
				case mirror.lines > 0 && in.hasWriter(mirror.at.Source, receiver):
					mirrored++
					evidence = append(evidence, send.at, mirror.at)
				}
			}
		}

		// One mirror image may be a rival candidate's request, whose send is before the start of its log.
		if mirrored >= 2 && matched == 0 {
			return &Finding{
				Text:      "Votes are logged as sent in one direction, and as received in the other.",
				Remedy:    endsRemedy,
				Otherwise: "the transport returns messages to their sender",
				Evidence:  in.quote(evidence[:2]...),
			}
		}
	}
	return nil
}

// hasWriter reports whether a source has statements of a node.
func (in *logs) hasWriter(source string, n model.NodeID) bool {
	return slices.ContainsFunc(in.feeds, func(f *feed) bool {
		return f.source == source && slices.ContainsFunc(f.lanes, func(l *lane) bool { return l.node == n })
	})
}

// countLed counts the steps in which a node appears as the leader.
func (t term) countLed(n model.NodeID) (steps int) {
	for _, x := range t.appends {
		if x.caller == n {
			steps += x.countSteps()
		}
	}
	return steps
}

func (t term) describe() string {
	if t.number == 0 {
		return ""
	}
	return fmt.Sprintf(" of term %d", t.number)
}

// peerIsSelf finds a statement whose peer is always its writer, as when it logs the receiver of an incoming message.
// Some programs do send to themselves, and then log both ends of those messages.
var peerIsSelf = &rule{name: "peer-is-self", readsMessages: true, find: inFirstGroup(findPeerIsSelf)}

func findPeerIsSelf(in *logs, g *group) *Finding {
	for _, l := range g.lanes {
		var self, others [numSteps]tally
		for _, c := range l.channels() {
			switch {
			case isVote(c.message):
			case c.peer == l.node:
				self[c.step].join(c.tally)
			default:
				others[c.step].join(c.tally)
			}
		}

		for s := range numSteps {
			isAlwaysSelf := self[s].lines >= fewLines && others[s].lines == 0
			logsBothDirections := self[s.counterpart()].lines+others[s.counterpart()].lines > 0
			if isAlwaysSelf && logsBothDirections && self[s.otherEnd()].lines == 0 {
				return &Finding{
					Text:      fmt.Sprintf("%s logs itself as the peer in each %s.", in.subject(l.node), s.describe()),
					Remedy:    "Log the other end as peer: the receiver of a sent message, and the sender of a received one.",
					Otherwise: "the program puts the wrong ID into its messages",
					Evidence:  in.quote(self[s].at),
				}
			}
		}
	}
	return findProgressOfSelf(in, g)
}

// findProgressOfSelf finds rows that all have one ID as both node and peer, although the leader gets replies from others.
func findProgressOfSelf(in *logs, g *group) *Finding {
	var self tally
	for _, l := range g.lanes {
		if l.hasProgressOfOthers { // a leader may log its own row too
			return nil
		}
		if k := l.peers[l.node]; k != nil {
			self.join(k.progress)
		}
	}

	hasReplies := slices.ContainsFunc(g.links, func(x *exchange) bool { return x.steps[replyReceived].lines >= fewLines })
	if self.lines < fewLines || !hasReplies || in.guessed[stage.Progress] {
		return nil
	}
	return &Finding{
		Text:       fmt.Sprintf("Each %q has the same ID as node and as peer.", stage.Progress.Text),
		Remedy:     "Log the leader as node, and the follower as peer.",
		Otherwise:  "the leader records replies under its own ID",
		Evidence:   in.quote(self.at),
		statements: []*stage.Stage{stage.Progress},
	}
}

// foreignMessage finds whole messages of which the writer is neither the sender nor the receiver.
var foreignMessage = &rule{name: "foreign-message", readsMessages: true, after: []*rule{swappedEnds},
	find: inFirstGroup(findForeignMessage)}

func findForeignMessage(in *logs, g *group) *Finding {
	for _, l := range g.lanes {
		for s, t := range l.foreign {
			if t.lines >= fewLines {
				return &Finding{
					Text:      fmt.Sprintf("%s logs %q for messages between two other IDs.", in.subject(l.node), step(s).statement().Text),
					Remedy:    "Log the writer's Raft ID as node.",
					Otherwise: "messages reach the wrong node",
					Evidence:  in.quote(t.at),

					isCorroborated: l.isAtWrongAddress(step(s)),
				}
			}
		}
	}
	return nil
}
