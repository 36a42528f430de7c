package logcheck

import (
	"math"
	"slices"

	"github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/model"
)

// A laneKey identifies a lane within its source. node is 0 if the lines do not name it.
type laneKey struct {
	writer, group string
	node          model.NodeID
}

// A lane has the counts of what one node logs for one group in one source.
type lane struct {
	laneKey
	statements map[*stage.Stage]int64

	peers   map[model.NodeID]*link
	links   []*link // the same, in the order of their first lines
	commits channel

	isSampled bool // its channels keep the values of their first messages
	hasVotes  bool

	hasProgressOfOthers bool // a row has another peer than the node, whatever its match index

	terms map[termKey]*tally
	// fullFrom is the lowest term that terms had no room for.
	fullFrom model.Term
	ledTerms []model.Term // by "role changed"

	// These count whole messages, which name both ends, that the writer did not send or receive as the text says.
	reversed, foreign [numSteps]tally

	voters   []model.NodeID // of the newest start that lists any
	votersAt model.Position

	indexes indexes
}

// A link has the lines of a lane about one peer.
type link struct {
	peer     model.NodeID
	channels []*channel
	progress tally // the rows in which the peer has matched an entry

	match        model.Index // in the last of those rows
	nextAtMatch  tally       // those in which the match index rises, and the next index equals it
	hasOtherNext bool
}

// A termKey identifies the lines of a lane about one step with one peer in one term. The term is 0 if they print none.
type termKey struct {
	term   model.Term
	peer   model.NodeID
	step   step
	isVote bool
}

// maxTermKeys bounds the memory for a log of endless elections. It has room for about 30 terms of five nodes.
const maxTermKeys = 512

func newLane(key laneKey) *lane {
	return &lane{laneKey: key, statements: map[*stage.Stage]int64{}, peers: map[model.NodeID]*link{},
		terms: map[termKey]*tally{}, fullFrom: math.MaxUint64}
}

func (l *lane) add(e *model.Event, s *stage.Stage) {
	l.statements[s]++
	if s == stage.Progress && (e.Node == 0 || e.Peer != e.Node) {
		l.hasProgressOfOthers = true
	}

	switch {
	case s.IsMessage():
		l.addMessage(e)
		return
	case s == stage.RoleChanged && e.Role == model.Leader && e.Term > 0:
		l.ledTerms = remember(l.ledTerms, e.Term)
	case s == stage.Committed:
		l.commits.add(e)
	case s == stage.Progress && e.Has(model.HasPeer) && e.Match > 0:
		l.linkTo(e.Peer).addProgress(e)
	case s == stage.Starting && e.Config != nil && len(e.Config.Voters) > 0:
		l.voters, l.votersAt = slices.Concat(e.Config.Voters, e.Config.Learners), e.Pos
	}
	l.indexes.addFact(e, s)
}

func (l *lane) addMessage(e *model.Event) {
	if !e.Has(model.HasType) || !e.Type.IsNetwork() {
		return
	}

	s := stepOf(e)
	own, peer := e.From, e.To
	if !s.isSend() {
		own, peer = peer, own
	}

	if isOfOthers := e.Node != 0 && own != 0 && own != e.Node; isOfOthers && peer == e.Node {
		l.reversed[s].add(e)
		return
	} else if isOfOthers {
		l.foreign[s].add(e)
		return
	}

	c := l.linkTo(peer).add(e, channelKey{peer, e.Type, s})
	if l.isSampled {
		if c.lines == 1 {
			c.sample.isFromStart = l.statements[stage.Starting] > 0 || l.hasVotes
		}
		c.sample.add(e)
	}

	l.hasVotes = l.hasVotes || isVote(e.Type)
	l.addToTerm(e, termKey{e.Term, peer, s, isVote(e.Type)})
	if !isVote(e.Type) {
		l.indexes.addMessage(e, s, peer)
	} else if l.indexes.end == 0 && s == requestSent {
		l.indexes.hasSeenElection = true
	}
}

func (l *lane) linkTo(peer model.NodeID) *link {
	k := l.peers[peer]
	if k == nil {
		k = &link{peer: peer}
		l.peers[peer], l.links = k, append(l.links, k)
	}
	return k
}

func (k *link) addProgress(e *model.Event) {
	k.progress.add(e)

	switch {
	case !e.Has(model.HasNext):
	case e.Next != e.Match:
		k.hasOtherNext = true
	case e.Match > k.match:
		k.nextAtMatch.add(e)
	}
	k.match = e.Match
}

func (k *link) add(e *model.Event, key channelKey) *channel {
	var own *channel
	for _, c := range k.channels {
		switch {
		case c.channelKey == key:
			own = c
		case c.step == key.step.counterpart(): // the same request after a reply is a new one, and vice versa
			c.unpaired = c.unpaired[:0]
		}
	}

	if own == nil {
		own = &channel{channelKey: key}
		k.channels = append(k.channels, own)
	}
	own.add(e)
	return own
}

// addToTerm counts a message that shows who leads or campaigns in its term.
func (l *lane) addToTerm(e *model.Event, key termKey) {
	// A rejection has the term of the node that rejects, and some programs leave the term of a reply at 0.
	isOfOtherTerm := e.Reject || e.Has(model.HasTerm) && e.Term == 0
	if isOfOtherTerm || key.peer == 0 {
		return
	}

	t := l.terms[key]
	if t == nil && len(l.terms) == maxTermKeys {
		l.fullFrom = min(l.fullFrom, key.term)
		return
	}
	if t == nil {
		t = &tally{}
		l.terms[key] = t
	}
	t.add(e)
}

// channels returns those of all links.
func (l *lane) channels() (all []*channel) {
	for _, k := range l.links {
		all = append(all, k.channels...)
	}
	return all
}
