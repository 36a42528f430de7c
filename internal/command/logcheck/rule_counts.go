package logcheck

import (
	"fmt"
	"slices"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/model"
)

// missingLog points to peers that log nothing.
var missingLog = &rule{name: "missing-log", isHint: true,
	after: []*rule{unknownPeer, droppedFields, foreignMessage, twoSpellings}, find: inFirstGroup(findMissingLog)}

func findMissingLog(in *logs, g *group) *Finding {
	silent := g.silentPeers(g.writers)
	if len(silent) == 0 {
		return nil
	}

	f := &Finding{
		Text:   fmt.Sprintf("Messages name %s, which %s no statement.", in.nodes(silent...), phrase.Plural(len(silent), "logs", "log")),
		Remedy: "Pass the logs of all nodes, and spell each ID the same in node and in peer.",
	}
	for _, l := range g.lanes {
		if k := l.peers[silent[0]]; k != nil && len(k.channels) > 0 {
			f.Evidence = in.quote(k.channels[0].at)
			break
		}
	}
	return f
}

// oneEnd points to a step of an append that a node never logs, although the other end logs those messages.
var oneEnd = &rule{name: "one-end", isHint: true,
	after: []*rule{droppedFields, badValue, swappedEnds, peerIsSelf, foreignMessage, twoSpellings}, find: inFirstGroup(findOneEnd)}

func findOneEnd(in *logs, g *group) *Finding {
	var isLogged [numSteps]bool
	logs := map[model.NodeID][numSteps]bool{}
	for _, l := range g.lanes {
		steps := logs[l.node]
		for _, c := range l.channels() {
			if !isVote(c.message) {
				steps[c.step], isLogged[c.step] = true, true
			}
		}
		logs[l.node] = steps
	}

	for s := range numSteps {
		var nodes []model.NodeID
		var other tally
		for _, x := range g.links {
			n, t := x.writer(s), x.steps[s.otherEnd()]
			// If others log such receipts, this node may have been down. Its replies show that it was not.
			mayBeDown := !s.isSend() && isLogged[s] && (s == replyReceived || x.steps[replySent].lines == 0)
			omitsStep := g.writers[n] && !logs[n][s]
			if omitsStep && t.lines >= fewLines && !mayBeDown && !slices.Contains(nodes, n) {
				nodes = append(nodes, n)
				other.join(t)
			}
		}
		if len(nodes) == 0 {
			continue
		}

		f := &Finding{
			Text: fmt.Sprintf("Only one end logs %s: %s %s no %q for it.", s.appendType().Name,
				in.nodes(nodes...), phrase.Plural(len(nodes), "has", "have"), s.statement().Text),
			Remedy:   fmt.Sprintf("Log it %s.", placeOf(s)),
			Evidence: in.quote(other.at),
		}
		if !s.isSend() { // what was received has been sent
			f.Otherwise = "none of those messages arrives"
		}
		return f
	}
	return nil
}

// unequalCounts points to a link on which one step has many more lines than the next, as when heartbeats or rejections take a
// path without a statement. Any fault looks the same.
var unequalCounts = &rule{name: "unequal-counts", isHint: true,
	after: []*rule{droppedFields, badValue, swappedEnds, peerIsSelf, foreignMessage, twoSpellings, loggedTwice, oneEnd},
	find:  inFirstGroup(findUnequalCounts)}

func findUnequalCounts(in *logs, g *group) *Finding {
	verbs := [numSteps]string{"sends", "receives", "answers", "receives replies to"}

	for _, x := range g.links {
		for s := range numSteps - 1 {
			before, after := x.steps[s].lines, x.steps[s+1].lines

			// A quarter and five more lines allow for messages in flight, and for nodes that start and stop one after the other.
			isClose := 4*max(before, after) <= 5*min(before, after)+4*5
			isExplained := before > after && s.isSend() && g.showsOutage(x)
			if isClose || isExplained || before == 0 || after == 0 {
				continue
			}

			f := &Finding{
				Text: fmt.Sprintf("%s %s %s appends and heartbeats, but %s %s %s.", in.subject(x.writer(s)), verbs[s], phrase.Count(before),
					in.nodes(x.writer(s+1)), verbs[s+1], phrase.Count(after)),
				Remedy:    "Log every message, also heartbeats and rejections, without sampling.",
				Otherwise: "messages were lost, or a node was down",
				Evidence:  in.quote(x.steps[s].at),
			}
			if after > before {
				f.Otherwise = "messages were duplicated, or a log is incomplete"
			}
			return f
		}
	}
	return nil
}

// showsOutage reports whether the logs say why messages between two nodes are lost: one fails to send, stops or restarts.
func (g *group) showsOutage(x *exchange) bool {
	return slices.ContainsFunc(g.lanes, func(l *lane) bool {
		isEnd := l.node == x.caller || l.node == x.callee
		return isEnd && (l.statements[stage.SendFailed] > 0 || l.statements[stage.Stopping] > 0 || l.statements[stage.Starting] > 1)
	})
}
