package chart

import (
	"maps"
	"slices"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

const (
	// The decisive line gets the rows of two round trips on each side. Any other line gets the one that led to it.
	rowsAroundDecisive, rowsBefore = 4, 1

	// spareRows are for the rest of a broadcast, or of the responses to one, among five nodes.
	spareRows = 4

	// farthest is how many lines from the evidence a row or a repeat may be. It bounds the time on a log of any length.
	farthest = 20_000
)

// A topic is a class of lines. The values are their names in a scene's note.
type topic string

const (
	never      topic = "" // the samples of a state, and the inner steps of a library
	always     topic = "votes, roles and errors"
	appends    topic = "appends"
	heartbeats topic = "heartbeats"
	progress   topic = "match indexes"
	commits    topic = "commits"
	applies    topic = "applies"
	arrivals   topic = "arriving writes"
	results    topic = "other clients' results"
	sendErrors topic = "send errors"
)

var kindTopics = map[model.Kind]topic{
	model.Booted: always, model.Stopped: always, model.Panicked: always, model.RoleChanged: always,
	model.StepFailed: always, model.StorageFailed: always, model.ApplyFailed: always, model.SnapshotFailed: always,

	model.Proposed: appends, model.ProgressRow: progress, model.Committed: commits, model.Applied: applies,
	model.Proposing: arrivals, model.SendFailed: sendErrors,
	model.Replied: results, model.ProposalDropped: results, model.ProposalTimedOut: results,
}

func topicOf(e *model.Event) topic {
	switch {
	case !isMessage(e):
		return kindTopics[e.Kind]
	case e.Type == model.MsgHeartbeat, e.Type == model.MsgHeartbeatResp:
		return heartbeats
	case e.Type == model.MsgApp, e.Type == model.MsgAppResp:
		return appends
	}
	return always
}

// A filter selects the lines that bear on some evidence.
type filter struct {
	topics map[topic]bool
	nodes  map[model.NodeID]bool // whose messages count; nil for all

	hidden map[topic]bool // the topics of the lines that were passed over
}

// chooseFilter selects the messages, the commits, and the other kinds of line that the evidence has. If all of that is about replication
// on some links, it leaves out the other links.
func (b *builder) chooseFilter(evidence []*row) {
	b.topics, b.hidden = map[topic]bool{always: true, appends: true, commits: true}, map[topic]bool{}
	nodes, isOfLinks := map[model.NodeID]bool{}, true
	for _, r := range evidence {
		t, peer := topicOf(&r.event), peerOf(&r.event)
		b.topics[t] = t != never
		b.topics[applies] = b.topics[applies] || t == commits || t == results
		b.topics[progress] = b.topics[progress] || t == commits // a leader commits by its match indexes

		nodes[r.event.Node], nodes[peer] = true, true
		isOfLinks = isOfLinks && peer != 0 && !isVote(&r.event)
	}

	if isOfLinks && len(nodes) < len(b.lifeOf[evidence[0].at.Lane].Nodes) {
		b.nodes = nodes
	}
}

func (f *filter) selects(e *model.Event) bool {
	peer := peerOf(e)
	return f.topics[topicOf(e)] && (f.nodes == nil || peer == 0 || f.nodes[peer])
}

// describeFilter says what is not drawn, so that no reader takes it to be missing from the logs.
func (b *builder) describeFilter(evidence []*row) []string {
	var writers []model.NodeID
	for _, r := range evidence {
		writers = append(writers, r.event.Node)
	}

	text := "Drawn: the messages of " + b.nameNodes(writers)
	if b.nodes != nil {
		text = "Drawn: the messages between " + b.nameNodes(slices.Collect(maps.Keys(b.nodes)))
	}
	notes := []string{text + " near the evidence."}

	var names []string
	for _, t := range slices.Sorted(maps.Keys(b.hidden)) {
		if t != never && !b.topics[t] {
			names = append(names, string(t))
		}
	}
	if len(names) > 0 {
		notes = append(notes, "Left out: "+phrase.List(names)+".")
	}
	return notes
}

func (b *builder) nameNodes(ids []model.NodeID) string {
	var names []string
	for _, id := range ids {
		names = append(names, b.NodeName(id))
	}
	slices.SortFunc(names, compareNames)
	return phrase.Nodes(slices.Compact(names))
}

// addContext adds the lines before and after each line of evidence, from its own log. The first is the decisive one.
func (b *builder) addContext(evidence []*row) {
	for k, r := range evidence {
		before, after := rowsBefore, 0
		if k == 0 {
			before, after = rowsAroundDecisive, rowsAroundDecisive
		} else if r.event.Type.IsResponse() && findLastMessage(r.at).I < r.at.I-1 {
			before++ // a new role or a commit lies between it and its request
		}

		next := r.at.I + 1
		if r.isBetween {
			next = r.at.I
		}
		b.walk(r.at.Lane, r.at.I-1, -1, before)
		b.walk(r.at.Lane, next, +1, after)
	}
}

// A stream is the lines of one kind about one peer.
type stream struct {
	kind    model.Kind
	message model.MessageType
	peer    model.NodeID
}

// walk adds up to so many rows from a position on, in a direction. It ends at the rows of another line of evidence.
func (b *builder) walk(l *timeline.Lane, from, direction, rows int) {
	lo, hi := l.Bounds()
	var lines []*row
	seen := map[look]bool{}
	for i := from; i >= max(lo, from-farthest) && i < min(hi, from+farthest) && len(seen) <= rows+spareRows; i += direction {
		p := l.Proof(i)
		e := p.Event()
		if r := b.covered[p]; r != nil && r.at.Lane == l {
			break
		} else if r != nil {
			rows--
			continue
		}

		if !b.selects(&e) {
			b.hidden[topicOf(&e)] = true
			continue
		}

		r := b.newRow(p)
		lines = append(lines, r)
		seen[r.look()] = true
	}

	if direction < 0 {
		slices.Reverse(lines)
	}
	b.insertGroups(keepNearest(foldRepeats(lines), max(rows, 0), direction))
}

// keepNearest returns the first so many groups, or against the direction of time the last. It keeps a few more where the cut would make a
// request look unanswered, or a peer left out of a broadcast.
func keepNearest(groups [][]*row, rows, direction int) [][]*row {
	splitsExchange := func(k int) bool {
		next := groups[k][0]
		return isMessage(&next.event) && (next.event.Type.IsResponse() || k > 0 && next.Label == groups[k-1][0].Label)
	}

	n := min(rows, len(groups))
	most := min(rows+spareRows, len(groups))
	if direction < 0 {
		for n > 0 && n < most && splitsExchange(len(groups)-n) {
			n++
		}
		return groups[len(groups)-n:]
	}

	for n < most && splitsExchange(n) {
		n++
	}
	return groups[:n]
}

// foldRepeats groups the equal rows of one log, which must be in order.
//
// A line is folded into an equal row only while nothing changes: once a stream has a new value, or the node acts, every line gets a row
// again. So the reply to a new append is never counted with those to the heartbeats before it.
func foldRepeats(rows []*row) (groups [][]*row) {
	open := map[stream]int{}
	for _, r := range rows {
		key := stream{r.event.Kind, r.event.Type, peerOf(&r.event)}
		k, isOpen := open[key]
		if isOpen && groups[k][0].look() == r.look() {
			groups[k] = append(groups[k], r)
			continue
		}

		isRequest := isMessage(&r.event) && !r.event.Type.IsResponse()
		switch t := topicOf(&r.event); {
		case t == arrivals, t == results: // these change nothing on the node
		case key.peer == 0:
			clear(open)
		case isOpen, isRequest:
			maps.DeleteFunc(open, func(s stream, _ int) bool { return s.peer == key.peer })
		}
		open[key], groups = len(groups), append(groups, []*row{r})
	}
	return groups
}

// insertGroups adds the first row of each group, which stands for the others.
func (b *builder) insertGroups(groups [][]*row) {
	for _, group := range groups {
		b.insert(group[0])
		for _, r := range group[1:] {
			b.cover(r, group[0])
			group[0].Count = len(group)
		}
	}
}

// addResults adds what the clients were told whose proposals are quoted, or drawn before the decisive line. If the scene has no result
// then, it adds the next result on the leader, or else on the decisive node, if that is a failure.
func (b *builder) addResults(evidence []*row) {
	for _, r := range b.rows {
		if r.event.Kind == model.Proposed && r.event.Has(model.HasIndex) {
			isOwn := func(e *model.Event) bool { return e.Has(model.HasIndex) && e.Index == r.event.Index }
			if p := findResult(r.at, isOwn); p.OK() && (b.timeOf(r) <= b.timeOf(evidence[0]) || r.IsEvidence) {
				b.add(p)
			}
		}
	}
	if slices.ContainsFunc(b.rows, func(r *row) bool { return topicOf(&r.event) == results }) {
		return
	}

	from, isOnLeader := evidence[0].at, false
	for _, l := range b.lifeOf[from.Lane].Lanes {
		i := b.placeAfter(evidence[0], l)
		_, hi := l.Bounds()
		if role, _ := l.RoleAt(i); role.Role == model.Leader && i < hi {
			from, isOnLeader = timeline.Proof{Lane: l, I: i}, true
		}
	}

	p := findResult(from, func(*model.Event) bool { return true })
	if !p.OK() || !isFailedWrite(new(p.Event())) {
		return
	}

	// Any follower refuses writes, so one that it refuses after the scene says nothing.
	if isOnLeader || slices.ContainsFunc(b.rows, func(r *row) bool { return b.timeOf(r) >= b.timeAt(p) }) {
		b.add(p)
	}
}

// findResult returns the first result that fits from a line on, within that run of the process, or no proof.
func findResult(from timeline.Proof, fits func(*model.Event) bool) timeline.Proof {
	_, hi := from.Lane.Bounds()
	for i := from.I; i < min(hi, from.I+farthest); i++ {
		e := from.Lane.Event(i)
		if e.Kind == model.Booted && i > from.I {
			break
		}
		if topicOf(&e) == results && fits(&e) {
			return from.Lane.Proof(i)
		}
	}
	return timeline.Proof{}
}

// addVotesOf adds the requests and the votes that the candidate has logged, for each election that the evidence is about.
func (b *builder) addVotesOf(evidence []*row) {
	for _, r := range evidence {
		e := &r.event
		isRequest, isWin := e.Kind == model.Sent && e.Type == model.MsgVote, e.Kind == model.RoleChanged && e.Role == model.Leader
		if !isRequest && !isWin {
			continue
		}

		var votes []*row
		for _, p := range listElectionLines(r.at.Lane, e.Term) {
			if b.covered[p] == nil {
				votes = append(votes, b.newRow(p))
			}
		}
		groups := foldRepeats(votes)
		b.insertGroups(groups[:min(len(groups), mostElectionRows)])
	}
}
