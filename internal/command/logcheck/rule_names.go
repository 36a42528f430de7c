package logcheck

import (
	"bytes"
	"fmt"
	"regexp"
	"slices"

	"github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/model"
)

const spellingRemedy = "Log each node's ID in one spelling, in node, peer and voters."

// twoSpellings finds a node that has two names, such as its ID and its address.
//
//	sending message node=1 peer=10.0.0.2:7000 type=AppendEntries term=3
//	received message node=2 peer=1 type=AppendEntries term=3
//
// A peer without a log is not enough, since its log may not have been passed.
var twoSpellings = &rule{name: "two-spellings", readsMessages: true,
	after: []*rule{unknownPeer, wrongWriter, droppedFields, swappedEnds, peerIsSelf, foreignMessage}, find: findTwoSpellings}

func findTwoSpellings(in *logs) []Finding {
	for _, joined := range in.read.JoinedNames() {
		if at := in.findName(joined.Name); !at.IsZero() { // otherwise only the program's other lines have that name
			return []Finding{{
				Text:     fmt.Sprintf("One node is logged as both %s and %s.", joined.Node, joined.Name),
				Remedy:   spellingRemedy,
				Evidence: in.quote(at),
			}}
		}
	}

	for _, find := range []func(*logs, *group) *Finding{findSplitExchange, findUnknownProgress, findUnknownVoters} {
		if found := inFirstGroup(find)(in); found != nil {
			return found
		}
	}
	return nil
}

// findName returns the first statement that has a name as the value of a key for nodes. Its position is zero if there is none.
func (in *logs) findName(name string) (at model.Position) {
	keys := fmt.Sprintf(`(?:%v|%v|%v|%v)`, stage.Node, stage.Peer, stage.Voters, stage.Learners)
	value := regexp.MustCompile(`\b` + keys + `\\?"?[=:] ?\\?"?(?:\[(?:[^\]]*[ ,"'])?)?` + regexp.QuoteMeta(name) + `(?:[\s,"'\\\]}]|$)`)

	for _, f := range in.feeds {
		_ = in.read.Raw(f.source, func(line int64, raw []byte) bool { // the first reading has reported any error
			hasText := func(s *stage.Stage) bool { return bytes.Contains(raw, []byte(s.Text)) }
			if slices.ContainsFunc(stage.All, hasText) && value.Match(raw) {
				at = model.Position{Source: f.source, Line: line}
			}
			return at.IsZero()
		})
		if !at.IsZero() {
			break
		}
	}
	return at
}

// findSplitExchange finds two exchanges of one term that have different steps of the same messages.
func findSplitExchange(in *logs, g *group) *Finding {
	// Each name of a node that has two lacks either the node's own lines or those of its peers.
	isHalfKnown := func(n model.NodeID) bool { return !g.talkers[n] || !g.peers[n] }

	for _, t := range g.terms {
		for i, x := range t.appends {
			for _, y := range t.appends[i+1:] {
				a, b := x.caller, y.caller
				if a == b {
					a, b = x.callee, y.callee
				}

				areMany := x.total().lines >= fewLines && y.total().lines >= fewLines
				areComplementary := x.logged()&y.logged() == 0 && x.isConcurrent(y)
				if !areMany || !areComplementary || !isHalfKnown(a) && !isHalfKnown(b) {
					continue
				}

				f := &Finding{
					Text:      fmt.Sprintf("The leader%s is logged as both %s and %s.", t.describe(), in.name(a), in.name(b)),
					Remedy:    spellingRemedy,
					Otherwise: "two nodes lead the same term",
					Evidence:  in.quote(x.steps[x.firstStep()].at, y.steps[y.firstStep()].at),

					isCorroborated: in.hasHashicorpAdapter(), // it logs the IDs that the library uses
				}
				if x.caller == y.caller { // which name belongs to which follower is unknown
					f.Text = fmt.Sprintf("The statements disagree on the followers' IDs: one has %s, and another %s.", in.name(a), in.name(b))
					f.Otherwise = "messages reach the wrong node"
				}
				return f
			}
		}
	}
	return nil
}

// findUnknownProgress finds a match index under a name that no message has, such as the peer's position in an array.
func findUnknownProgress(in *logs, g *group) *Finding {
	for _, l := range g.lanes {
		// A member that was removed may keep its row. But then each peer that replies has one too.
		lacksRow := slices.IndexFunc(l.links, func(k *link) bool {
			replies := func(c *channel) bool {
				return c.message == model.MsgAppResp && c.step == replyReceived && c.lines >= fewLines
			}
			return k.peer != 0 && k.peer != l.node && k.progress.lines == 0 && slices.ContainsFunc(k.channels, replies)
		})

		for _, k := range l.links {
			if isUnknown := !g.writers[k.peer] && !g.peers[k.peer]; isUnknown && k.progress.lines >= fewLines && lacksRow >= 0 {
				return &Finding{
					Text: fmt.Sprintf("%q has the peer %s, which no message names, and never %s.",
						stage.Progress.Text, in.name(k.peer), in.name(l.links[lacksRow].peer)),
					Remedy:     spellingRemedy,
					Otherwise:  "the leader records replies under the wrong ID",
					Evidence:   in.quote(k.progress.at),
					statements: []*stage.Stage{stage.Progress},
				}
			}
		}
	}
	return nil
}

// findUnknownVoters finds a list of voters that has none of the nodes that its writer exchanges messages with.
func findUnknownVoters(in *logs, g *group) *Finding {
	isKnown := func(n model.NodeID) bool { return g.writers[n] || g.peers[n] }
	for _, l := range g.lanes {
		if len(l.voters) > 0 && len(g.peers) > 0 && !slices.ContainsFunc(l.voters, isKnown) {
			return &Finding{
				Text:     fmt.Sprintf("No voter in %q is the node or the peer of any statement.", stage.Starting.Text),
				Remedy:   spellingRemedy,
				Evidence: in.quote(l.votersAt),
			}
		}
	}
	return nil
}

// votersWithoutSelf finds nodes that log their peers as the voters, which makes the quorum look smaller than it is.
// A node that joins is not yet a voter, but two that list each other are both members.
var votersWithoutSelf = &rule{name: "voters-without-self", after: []*rule{twoSpellings}, find: inFirstGroup(findVotersWithoutSelf)}

func findVotersWithoutSelf(in *logs, g *group) *Finding {
	omitting := map[model.NodeID]*lane{}
	for _, l := range g.lanes {
		if slices.Contains(l.voters, l.node) || in.guessed[stage.Starting] {
			continue
		}

		omitting[l.node] = l
		for _, voter := range l.voters {
			if other := omitting[voter]; other != nil && slices.Contains(other.voters, l.node) {
				return &Finding{
					Text: fmt.Sprintf("%s list each other as voters in %q, but not themselves.",
						in.subject(l.node, voter), stage.Starting.Text),
					Remedy:    "Log all voters, with the node itself.",
					Otherwise: "the nodes have different configurations",
					Evidence:  in.quote(other.votersAt),
				}
			}
		}
	}
	return nil
}
