package timeline

import (
	"slices"

	"github.com/raftdiag/raftdiag/model"
)

// Entry follows the entry at index to each node, as in a transcript with that index. It orders only the messages that can
// concern the entry.
func (t *Timeline) Entry(index model.Index) *model.EntryPath {
	mayConcern := func(m tracedMessage) bool {
		switch r := m.rec(); r.mtype {
		case model.MsgApp:
			return r.index() < index && lastIndexCarried(r) >= index
		case model.MsgAppResp:
			return r.isReject() || r.index() >= index
		default:
			return r.mtype == model.MsgSnap
		}
	}
	return t.traceEntry(index, t.dropLaterAccepts(index, t.sequenceSelected(mayConcern).messages))
}

// dropLaterAccepts removes the accepts that cover an entry only because a later leader has it already. It keeps those of the terms in
// which the entry waited for its commit, and of the links that carry it in their own term. It changes messages.
func (t *Timeline) dropLaterAccepts(index model.Index, messages []tracedMessage) []tracedMessage {
	var committedIn model.Term
	for _, ten := range t.Tenures() {
		if commit, _ := ten.Lane.CommitAt(ten.End); commit >= index {
			committedIn = ten.Term
			break
		}
	}

	type linkTerm struct {
		leader, follower model.NodeID
		term             model.Term
	}
	isCarried := map[linkTerm]bool{}

	return slices.DeleteFunc(messages, func(m tracedMessage) bool {
		r, c := m.rec(), m.channel
		if isLeaderMessage(r.mtype) && (&exchange{request: r}).carries(index) {
			isCarried[linkTerm{c.From, c.To, r.term()}] = true
		}

		isLater := committedIn != 0 && r.term() > committedIn
		return r.mtype == model.MsgAppResp && isLater && !isCarried[linkTerm{c.To, c.From, r.term()}]
	})
}

// traceEntry follows the entry at index to each node, given all messages of the group.
func (t *Timeline) traceEntry(index model.Index, messages []tracedMessage) *model.EntryPath {
	f := Filter{Index: index, Limit: defaultLimit}
	paths, _ := t.traceProposals(f)
	out := &model.EntryPath{Index: model.Index(t.Logged(index)), Leaders: paths, Nodes: make([]model.EntryProgress, len(t.Nodes))}
	since := t.findCurrentTerm(index)
	for k, n := range t.Nodes {
		out.Nodes[k] = t.Lane(n).progressOf(n, index)
	}

	row := func(n model.NodeID) *model.EntryProgress {
		if k := slices.Index(t.Nodes, n); k >= 0 {
			return &out.Nodes[k]
		}
		return new(model.EntryProgress)
	}

	for _, m := range (&messageSequence{messages: slices.Clone(messages)}).filter(f) {
		r := m.rec()
		if r.has(model.HasTerm) && r.term() < since || m.channel.From == m.channel.To {
			continue
		}
		if r.mtype == model.MsgAppResp {
			m.noteResponse(row(m.channel.From))
		} else {
			m.noteAppend(row(m.channel.To))
		}
	}
	return out
}

// findCurrentTerm returns the first term from which all messages that cover index refer to the same entry. It returns 0 if
// no leader's log shows the index.
func (t *Timeline) findCurrentTerm(index model.Index) (since model.Term) {
	created := 0
	for _, ten := range t.Tenures() {
		c := t.newTenureProgress(ten, nil)
		if index < c.first || index > c.last {
			continue
		}
		if !c.isInherited(index) {
			created++
		}
		if !c.isInherited(index) || created > 1 { // a leader may inherit either of two entries
			since = ten.Term
		}
	}
	return since
}

// progressOf returns when node n committed and applied index. l is nil if the node's log is missing.
func (l *Lane) progressOf(n model.NodeID, index model.Index) model.EntryProgress {
	p := model.EntryProgress{Node: n, Logged: l != nil}
	if l == nil {
		return p
	}

	first := func(steps []Step) *model.Milestone {
		k := slices.IndexFunc(steps, func(s Step) bool { return s.Value >= index })
		if k < 0 {
			return nil
		}
		e := l.Event(int(steps[k].At))
		isSample := e.Kind != model.Applied && e.Kind != model.Committed && e.Kind != model.EntryCommitted
		isFirst := k == 0 || l.incarnationAt(int(steps[k-1].At)) != l.incarnationAt(int(steps[k].At))
		return &model.Milestone{At: &e, OrEarlier: isFirst && (isSample || steps[k].Value > index)}
	}

	p.Committed = first(l.commits)
	p.Applied = first(l.machine)
	if p.Applied == nil && len(l.machine) == 0 {
		p.Applied = first(l.applies)
	}
	return p
}

// noteAppend records the first send and the first receipt of an append that carries the entry.
func (m *tracedMessage) noteAppend(p *model.EntryProgress) {
	isSent := m.sent >= 0 && (m.received >= 0 || m.sender.handOver(int(m.sent), DefaultPatience) != No)
	switch {
	case isSent && p.Sent == nil:
		p.Sent = m.sender.milestone(m.sent)
	case p.Sent == nil && m.sent >= 0:
		p.Stopped = model.AppendNotSent
	}

	if m.received >= 0 && m.receiver.Node == p.Node && m.arrivesBefore(p.Received) {
		p.Received, p.Stopped = m.receiver.milestone(m.received), ""
	}

	if isSent && p.Received == nil && p.Stopped != model.AppendLost {
		p.Stopped = ""
		if m.verdict.fate == lost {
			p.Stopped = model.AppendLost
		}
	}
}

// noteResponse records the first acknowledgment that reaches the leader, or else what became of the responses.
func (m *tracedMessage) noteResponse(p *model.EntryProgress) {
	switch {
	case p.Acknowledged != nil:
	case m.rec().isReject():
		p.Stopped = model.AppendRejected
	case m.received >= 0 && m.receiver.Node == m.channel.To:
		p.Acknowledged, p.Stopped = m.receiver.milestone(m.received), ""
	case m.sent >= 0 && m.sender.handOver(int(m.sent), DefaultPatience) == No:
		p.Stopped = model.ResponseNotSent
	case m.verdict.fate == lost:
		p.Stopped = model.ResponseLost
	case p.Stopped == model.AppendRejected:
		p.Stopped = ""
	}
}

// arrivesBefore reports whether the message is received before a milestone in the same log, or there is none. A resend may overtake
// the first append.
func (m *tracedMessage) arrivesBefore(first *model.Milestone) bool {
	at := m.receiver.Position(int(m.received))
	return first == nil || at.Source == first.At.Pos.Source && at.Line < first.At.Pos.Line
}

func (l *Lane) milestone(i int32) *model.Milestone {
	return &model.Milestone{At: new(l.Event(int(i)))}
}
