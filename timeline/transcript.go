package timeline

import (
	"cmp"
	"fmt"
	"slices"
	"sort"
	"time"

	"go.etcd.io/raft/v3/quorum"

	"github.com/raftdiag/raftdiag"
)

// A Filter selects the content of a transcript. Zero fields match everything.
type Filter struct {
	Index        raftdiag.Index // messages and proposals that concern this entry
	From, To     raftdiag.NodeID
	Since, Until raftdiag.Stamp
	Limit        int // maximum number of messages, and of proposals, keeping the newest; 0 means 50000
}

const defaultLimit = 50000

func (f Filter) includesTime(at raftdiag.Stamp) bool {
	isEarly, isLate := f.Since != raftdiag.NoStamp && at < f.Since, f.Until != raftdiag.NoStamp && at > f.Until
	return !isEarly && !isLate
}

// Transcript returns the messages and proposals of the group.
//
// The order of the messages is consistent with every node's log, and none is received before it is sent. Timestamps only
// break ties.
func (t *Timeline) Transcript(f Filter) raftdiag.Transcript {
	if f.Limit <= 0 {
		f.Limit = defaultLimit
	}
	out := raftdiag.Transcript{Group: t.Group, Names: t.Names, Passages: []raftdiag.Passage{}, Proposals: []raftdiag.ProposalPath{},
		Clocks: []raftdiag.ClockRow{}, Notes: []string{}}
	note := func(format string, args ...any) { out.Notes = append(out.Notes, fmt.Sprintf(format, args...)) }
	clocks, ticks := t.clocksAndResolutions()
	for _, c := range t.Clocks() {
		out.Clocks = append(out.Clocks, c.reportRow())
	}
	s := t.sequenceMessages(Filter{})
	if s.cycles > 0 {
		note("the logs disagree on the order of events %d times (hint: is a log labelled with the wrong node, or sorted by time?)", s.cycles)
	}
	if f.Index > 0 {
		out.Entry = t.traceEntry(f.Index, s.messages)
	}
	kept := s.filter(f)
	if n := len(kept) - f.Limit; n > 0 {
		note("%d earlier messages are not shown", n)
		kept = kept[n:]
	}
	for _, m := range kept {
		out.Passages = append(out.Passages, m.toPassage(t.Lanes, clocks, ticks))
	}
	var left int
	out.Proposals, left = t.traceProposals(f)
	if left > 0 {
		note("%d earlier proposals are not shown", left)
	}
	for _, n := range t.Nodes {
		if t.Lane(n) == nil {
			note("node %s's log was not provided", n)
		}
	}
	if t.Lives > 1 {
		note("the cluster was bootstrapped again; this is incarnation %d of %d", t.Life+1, t.Lives)
	}
	return out
}

// A tracedMessage is one message: a send, a receive, or both.
type tracedMessage struct {
	sender, receiver *Lane
	sent, received   int32 // positions, or -1
	verdict          messageFate
	channel          Channel
}

// A messageSequence holds all messages of a timeline in a causally consistent order.
type messageSequence struct {
	messages []tracedMessage
	cycles   int // number of causality violations
}

// sequenceMessages collects and orders the messages in the time range of f.
func (t *Timeline) sequenceMessages(f Filter) *messageSequence {
	s := &messageSequence{}
	add := func(m tracedMessage) {
		if m.isInTimeRange(f.Since, f.Until) {
			s.messages = append(s.messages, m)
		}
	}
	for _, w := range t.nodePairs() {
		r := t.pairLink(w.from, w.to)
		for _, p := range r.pairings {
			sends, receives := r.decideFates(p)
			for k, j := range p.ReceiveOf {
				l := tracedMessage{p.From, p.To, p.Sends[k], -1, sends[k], p.Channel}
				if j >= 0 {
					l.received = p.Receives[j]
				}
				add(l)
			}
			for j, k := range p.SendOf {
				switch {
				case k < 0:
					add(tracedMessage{p.From, p.To, -1, p.Receives[j], receives[j], p.Channel})
				case p.Twice[j]:
					add(tracedMessage{p.From, p.To, p.Sends[k], p.Receives[j], receives[j], p.Channel})
				}
			}
		}
		// Add the messages that were delivered to the wrong node.
		for n, l := range t.Lanes {
			if l.Node == w.to {
				continue
			}
			for _, c := range l.receives.channels {
				if c.From != w.from || c.To != w.to {
					continue
				}
				v := messageFate{fate: unseenSend, reason: strayed, by: int32(n)}
				for _, i := range l.Receives(c) {
					add(tracedMessage{nil, l, -1, i, v, c})
				}
			}
		}
	}
	s.sortCausally(t.Lanes)
	return s
}

// A messageEnd is the send or the receive of a message in its lane.
type messageEnd struct {
	at      int32
	message int32
	receive bool
}

// sortCausally orders the messages by their first ends. Lanes are read in parallel, a receive waits
// for its send, and the lowest timestamp breaks ties.
func (s *messageSequence) sortCausally(lanes []*Lane) {
	ends := make([][]messageEnd, len(lanes))
	number := map[*Lane]int{}
	for n, l := range lanes {
		number[l] = n
	}
	for k := range s.messages {
		m := &s.messages[k]
		if m.sent >= 0 && m.verdict.fate != duplicated {
			n := number[m.sender]
			ends[n] = append(ends[n], messageEnd{m.sent, int32(k), false})
		}
		if m.received >= 0 {
			n := number[m.receiver]
			ends[n] = append(ends[n], messageEnd{m.received, int32(k), true})
		}
	}
	for n := range ends {
		slices.SortStableFunc(ends[n], func(a, b messageEnd) int { return cmp.Compare(a.at, b.at) })
	}
	next := make([]int, len(lanes))
	now := make([]int64, len(lanes)) // the latest timestamp of each lane, including its next row
	sent := make([]bool, len(s.messages))
	listed := make([]bool, len(s.messages))
	out := make([]tracedMessage, 0, len(s.messages))
	look := func(n int) {
		if next[n] < len(ends[n]) {
			if x := lanes[n].rec(int(ends[n][next[n]].at)).time; x != 0 {
				now[n] = x
			}
		}
	}
	for n := range lanes {
		look(n)
	}
	for {
		best, waiting, unsure := -1, -1, -1
		for n := range lanes {
			if next[n] >= len(ends[n]) {
				continue
			}
			e := ends[n][next[n]]
			m := &s.messages[e.message]
			hasOwnSend := m.sent >= 0 && m.verdict.fate != duplicated
			if e.receive && hasOwnSend && !sent[e.message] {
				if waiting < 0 || now[n] < now[waiting] {
					waiting = n
				}
				if m.verdict.ambiguous && (unsure < 0 || now[n] < now[unsure]) {
					unsure = n
				}
				continue
			}
			if best < 0 || now[n] < now[best] {
				best = n
			}
		}
		switch {
		case best >= 0:
		case unsure >= 0:
			// The ambiguous pairing is wrong, since this send comes after the receive. Split them.
			best = unsure
			e := &ends[best][next[best]]
			m := &s.messages[e.message]
			alone := *m
			alone.sent, alone.verdict = -1, messageFate{fate: unseenSend, reason: ambiguousHeader, ambiguous: true}
			m.received, m.verdict = -1, messageFate{fate: undetermined, reason: ambiguousHeader, ambiguous: true}
			e.message = int32(len(s.messages))
			s.messages, sent, listed = append(s.messages, alone), append(sent, false), append(listed, false)
		case waiting >= 0:
			best = waiting
			s.cycles++
		default:
			s.messages = out
			return
		}
		e := ends[best][next[best]]
		sent[e.message] = sent[e.message] || !e.receive
		if !listed[e.message] {
			listed[e.message] = true
			out = append(out, s.messages[e.message])
		}
		next[best]++
		look(best)
	}
}

// filter returns the messages that match f.
func (s *messageSequence) filter(f Filter) []tracedMessage {
	var carry map[Channel]map[uint64]bool // previous indexes of appends that carry the entry, by their channel
	acked := map[Channel]raftdiag.Term{}
	if f.Index > 0 {
		carry = map[Channel]map[uint64]bool{}
	}
	out := s.messages[:0]
	for _, m := range s.messages {
		fromMatches, toMatches := f.From == 0 || m.channel.From == f.From, f.To == 0 || m.channel.To == f.To
		if !fromMatches || !toMatches || !m.isInTimeRange(f.Since, f.Until) {
			continue
		}
		if f.Index > 0 && !m.concernsEntry(f.Index, carry, acked) {
			continue
		}
		out = append(out, m)
	}
	return out
}

func (m *tracedMessage) rec() *record {
	if m.sent >= 0 {
		return m.sender.rec(int(m.sent))
	}
	return m.receiver.rec(int(m.received))
}

// isInTimeRange reports whether either end of the message lies in a time range.
func (m *tracedMessage) isInTimeRange(since, until raftdiag.Stamp) bool {
	if since == raftdiag.NoStamp && until == raftdiag.NoStamp {
		return true
	}
	within := func(l *Lane, i int32) bool {
		if i < 0 {
			return false
		}
		x := l.StampNear(int(i))
		isLate := until != raftdiag.NoStamp && x > until
		return x != raftdiag.NoStamp && x >= since && !isLate
	}
	return within(m.sender, m.sent) || within(m.receiver, m.received)
}

// concernsEntry reports whether the message carries an entry or responds to one that does: the
// appends and snapshots with it, their rejections, and the accepts up to the first that arrived
// from each follower in each term.
func (m *tracedMessage) concernsEntry(i raftdiag.Index, carry map[Channel]map[uint64]bool, acked map[Channel]raftdiag.Term) bool {
	r := m.rec()
	if !r.has(raftdiag.HasIndex) && r.mtype != raftdiag.MsgSnap {
		return false
	}
	switch r.mtype {
	case raftdiag.MsgApp:
		if r.index() >= i || lastIndexCarried(r) < i {
			return false
		}
		back := Channel{m.channel.To, m.channel.From, raftdiag.MsgAppResp}
		if carry[back] == nil {
			carry[back] = map[uint64]bool{}
		}
		carry[back][r.b] = true
		return true
	case raftdiag.MsgSnap:
		return lastIndexCarried(r) >= i
	case raftdiag.MsgAppResp:
		if r.isReject() {
			return carry[m.channel][r.b]
		}
		term := r.term()
		if was, ok := acked[m.channel]; r.index() < i || ok && was >= term {
			return false
		}
		if m.received >= 0 {
			acked[m.channel] = term
		}
		return true
	}
	return false
}

// toPassage returns the message with its events and its latency.
func (m *tracedMessage) toPassage(lanes []*Lane, clocks map[nodePair]*Clock, ticks map[*Lane]int64) raftdiag.Passage {
	p := raftdiag.Passage{Fate: fateNames[m.verdict.fate], Why: m.verdict.explain(m.channel, m.sender, lanes), Ambiguous: m.verdict.ambiguous}
	if m.sent >= 0 {
		e := m.sender.Event(int(m.sent))
		p.Sent = &e
	}
	if m.received >= 0 {
		e := m.receiver.Event(int(m.received))
		p.Received = &e
	}
	isPaired := p.Sent != nil && p.Received != nil && !p.Ambiguous
	if !isPaired || p.Sent.Time == raftdiag.NoStamp || p.Received.Time == raftdiag.NoStamp {
		return p
	}
	ticked := max(ticks[m.sender], ticks[m.receiver])
	sent, received := int64(p.Sent.Time), int64(p.Received.Time)
	if c := clocks[nodePair{m.channel.From, m.channel.To}]; c != nil {
		p.Low, p.High = c.latency(sent, sent, received, m.sent, m.received, true, ticked)
	} else if c := clocks[nodePair{m.channel.To, m.channel.From}]; c != nil {
		p.Low, p.High = c.latency(received, sent, received, m.received, m.sent, false, ticked)
	}
	return p
}

// The fates of a proposal.
const (
	fateCommitted = "committed"
	fateStuck     = "stuck"
	fateReplaced  = "replaced"
	fateUnknown   = "unknown"
)

// traceProposals follows the entries of every leader whose log is available. left counts those omitted because of f.Limit.
func (t *Timeline) traceProposals(f Filter) (out []raftdiag.ProposalPath, left int) {
	out = []raftdiag.ProposalPath{}
	tenures := t.Tenures()
	var later []laterTenure
	for k := len(tenures) - 1; k >= 0; k-- {
		c := t.newTenureProgress(tenures[k], later)
		lo, hi := c.first, c.last
		if f.Index > 0 {
			lo, hi = max(lo, f.Index), min(hi, f.Index)
		}
		for i := hi; i >= lo && i > 0; i-- {
			at := c.firstPositionOf(i)
			if !f.includesTime(c.l.StampNear(at)) {
				continue
			}
			if len(out) == f.Limit {
				left++
				continue
			}
			out = append(out, c.proposalPath(i, at))
		}
		later = c.prependTo(later)
	}
	slices.Reverse(out)
	return out, left
}

// A tenureProgress records how the entries of one tenure advanced. Each gate has a list of index increases, so that an entry
// can be found by binary search.
type tenureProgress struct {
	t           *Timeline
	ten         *Tenure
	l           *Lane
	own         raftdiag.Index // the lowest index known to be of the tenure's own term, or 0
	first, last raftdiag.Index // entries that were proposed or waited in the tenure
	lasts       []Step
	commits     []Step
	applies     []Step
	proposed    map[raftdiag.Index]int32
	replied     map[raftdiag.Index]int32
	peers       []peerProgress
	configs     []int32
	voters      map[int]*Voters
	stuck       []Stall
	later       []laterTenure // the tenures after it, the next one last
	commitEnd   raftdiag.Index
}

type peerProgress struct {
	node                                     raftdiag.NodeID
	lane                                     *Lane
	sent, received, answered, heard, matched []Step
}

// A laterTenure is a later tenure that committed more than those in between: its term, its lowest
// own entry and its commit index.
type laterTenure struct {
	term        raftdiag.Term
	own, commit raftdiag.Index
}

// prependTo returns later with c's tenure in front.
func (c *tenureProgress) prependTo(later []laterTenure) []laterTenure {
	commit, _ := c.l.CommitAt(c.ten.End)
	if c.own == 0 {
		return later
	}
	for len(later) > 0 && later[len(later)-1].commit <= commit {
		later = later[:len(later)-1]
	}
	return append(later, laterTenure{c.ten.Term, c.own, commit})
}

// appendIfHigher appends a step if v raises the running maximum.
func appendIfHigher(steps []Step, i int32, v raftdiag.Index) []Step {
	if n := len(steps); n == 0 || v > steps[n-1].Value {
		return append(steps, Step{i, v})
	}
	return steps
}

// positionReaching returns the position of the first step that reaches index i, or -1.
func positionReaching(steps []Step, i raftdiag.Index) int {
	k := sort.Search(len(steps), func(k int) bool { return steps[k].Value >= i })
	if k == len(steps) {
		return -1
	}
	return int(steps[k].At)
}

func (t *Timeline) newTenureProgress(ten *Tenure, later []laterTenure) *tenureProgress {
	l := ten.Lane
	c := &tenureProgress{t: t, ten: ten, l: l, own: t.OwnTerm(ten), later: later, voters: map[int]*Voters{},
		proposed: map[raftdiag.Index]int32{}, replied: map[raftdiag.Index]int32{}}
	begin, lastKnown := l.LastAt(ten.Begin + 1)
	commit, commitKnown := l.CommitAt(ten.Begin + 1)
	if steps := stepsBetween(l.lasts, ten.Begin, ten.End); !lastKnown {
		// The log starts mid-tenure, so treat the first entries that it shows as inherited.
		begin = commit
		if !commitKnown && len(steps) > 0 {
			begin = steps[0].Value
		}
	}
	c.lasts = append([]Step{{int32(ten.Begin), begin}}, stepsBetween(l.lasts, ten.Begin, ten.End)...)
	c.commits = append([]Step{{int32(ten.Begin), commit}}, stepsBetween(l.commits, ten.Begin, ten.End)...)
	c.applies = stepsBetween(l.applies, ten.Begin, ten.End)
	if a, ok := l.AppliedAt(ten.Begin + 1); ok {
		c.applies = append([]Step{{int32(ten.Begin), a}}, c.applies...)
	}
	for i := ten.Begin; i < ten.End; i++ {
		r := l.rec(i)
		if !r.shows(raftdiag.Proposed, raftdiag.HasIndex) && !r.shows(raftdiag.Replied, raftdiag.HasIndex) {
			continue
		}
		m := c.proposed
		if r.kind == raftdiag.Replied {
			m = c.replied
		}
		if _, ok := m[raftdiag.Index(r.a)]; !ok {
			m[raftdiag.Index(r.a)] = int32(i)
		}
	}
	c.first = begin + 1
	if commitKnown {
		c.first = min(c.first, commit+1)
	}
	r := l.rec(ten.Begin)
	if startsWithAppend := r.kind == raftdiag.Sent && r.mtype == raftdiag.MsgApp; startsWithAppend && ten.Begin > l.lo && c.own > 0 {
		c.first = min(c.first, max(c.own, r.index()+1)) // the append that shows the leadership carries its first entries
	}
	c.last, c.commitEnd = c.lasts[len(c.lasts)-1].Value, c.commits[len(c.commits)-1].Value
	for _, i := range l.configs {
		if int(i) > ten.Begin && int(i) < ten.End {
			c.configs = append(c.configs, i)
		}
	}
	for _, s := range ten.Stalls(DefaultPatience) {
		if s.Open {
			c.stuck = append(c.stuck, s)
		}
	}
	for _, n := range t.Nodes {
		if n != ten.Leader {
			if p := c.tracePeer(n); len(p.sent)+len(p.received)+len(p.answered)+len(p.heard)+len(p.matched) > 0 {
				c.peers = append(c.peers, p)
			}
		}
	}
	return c
}

func (c *tenureProgress) tracePeer(n raftdiag.NodeID) peerProgress {
	p := peerProgress{node: n, lane: c.t.Lane(n)}
	leader, term := c.ten.Leader, c.ten.Term
	appends := func(l *Lane, x *traffic, lo, hi int) (steps []Step) {
		positions := slices.Concat(positionsIn(x.positionsOf(Channel{leader, n, raftdiag.MsgApp}), lo, hi),
			positionsIn(x.positionsOf(Channel{leader, n, raftdiag.MsgSnap}), lo, hi))
		slices.Sort(positions)
		for _, i := range positions {
			if r := l.rec(int(i)); r.mayHaveTerm(term) && (r.has(raftdiag.HasIndex) || r.has(raftdiag.HasSnapshot)) {
				steps = appendIfHigher(steps, i, lastIndexCarried(r))
			}
		}
		return steps
	}
	accepts := func(l *Lane, positions []int32) (steps []Step) {
		for _, i := range positions {
			r := l.rec(int(i))
			if n := len(steps); n > 0 && r.index() <= steps[n-1].Value {
				continue
			}
			if isAck := r.mayHaveTerm(term) && r.isAccept(); isAck && (r.kind != raftdiag.Sent || c.t.isHandedOver(l, int(i))) {
				steps = appendIfHigher(steps, i, r.index())
			}
		}
		return steps
	}
	back := Channel{n, leader, raftdiag.MsgAppResp}
	p.sent = appends(c.l, &c.l.sends, c.ten.Begin, c.ten.End)
	p.heard = accepts(c.l, positionsIn(c.l.Receives(back), c.ten.Begin, c.ten.End))
	var matched []Step
	for _, i := range positionsIn(c.l.progressRows(n), c.ten.Begin, c.ten.End) {
		if r := c.l.rec(int(i)); r.has(raftdiag.HasMatch) {
			matched = append(matched, Step{i, raftdiag.Index(r.a)})
		}
	}
	// An accept raises the match index before any Progress row shows it.
	matched = append(matched, p.heard...)
	slices.SortStableFunc(matched, func(a, b Step) int { return cmp.Compare(a.At, b.At) })
	for _, s := range matched {
		p.matched = appendIfHigher(p.matched, s.At, s.Value)
	}
	if p.lane != nil {
		p.received = appends(p.lane, &p.lane.receives, p.lane.lo, p.lane.hi)
		p.answered = accepts(p.lane, p.lane.Sends(back))
	}
	return p
}

// firstPositionOf returns the position at which the leader's log first shows entry i.
func (c *tenureProgress) firstPositionOf(i raftdiag.Index) int {
	if at, ok := c.proposed[i]; ok {
		return int(at)
	}
	if at := positionReaching(c.lasts, i); at >= 0 {
		return at
	}
	return c.ten.Begin
}

func (c *tenureProgress) proposalPath(i raftdiag.Index, at int) raftdiag.ProposalPath {
	l := c.l
	p := raftdiag.ProposalPath{Index: i, Leader: c.ten.Leader, Steps: []raftdiag.Step{}, Peers: []raftdiag.PeerPath{}}
	if c.own > 0 && i >= c.own {
		term := uint64(c.ten.Term)
		p.Term = &term
	}
	step := func(steps []raftdiag.Step, gate Gate, l *Lane, at int) []raftdiag.Step {
		if at < 0 {
			return steps
		}
		e := l.Event(at)
		return append(steps, raftdiag.Step{Gate: gate.String(), At: &e})
	}
	inherited := c.isInherited(i)
	if !inherited {
		p.Steps = step(p.Steps, Proposed, l, at)
	}
	committed := positionReaching(c.commits, i)
	applied := positionReaching(c.applies, i)
	p.Steps = step(p.Steps, Committed, l, committed)
	p.Steps = step(p.Steps, Applied, l, applied)
	if r, ok := c.replied[i]; ok {
		e := l.Event(int(r))
		p.Steps = append(p.Steps, raftdiag.Step{Gate: "replied", At: &e})
	}
	for k := range c.peers {
		q := &c.peers[k]
		path := raftdiag.PeerPath{Node: q.node, Steps: []raftdiag.Step{}}
		path.Steps = step(path.Steps, Sent, l, positionReaching(q.sent, i))
		if q.lane != nil {
			path.Steps = step(path.Steps, Received, q.lane, positionReaching(q.received, i))
			path.Steps = step(path.Steps, Answered, q.lane, positionReaching(q.answered, i))
		}
		path.Steps = step(path.Steps, Heard, l, positionReaching(q.heard, i))
		path.Steps = step(path.Steps, Matched, l, positionReaching(q.matched, i))
		p.Peers = append(p.Peers, path)
	}
	p.Fate = c.entryFate(i)
	if committed >= 0 {
		p.Decider = c.decidingPeer(i, committed)
	}
	if committed >= 0 && !inherited {
		p.ToCommit = c.elapsed(at, committed)
	}
	if applied >= 0 && !inherited {
		p.ToApply = c.elapsed(at, applied)
	}
	return p
}

// isInherited reports whether the entry was already in the leader's log, so that its proposal time
// is unknown.
func (c *tenureProgress) isInherited(i raftdiag.Index) bool {
	if c.own > 0 {
		return i < c.own
	}
	return i <= c.lasts[0].Value
}

// elapsed returns the time between the leader's rows i and j, or nil unless both have timestamps.
func (c *tenureProgress) elapsed(i, j int) *time.Duration {
	a, b := c.l.rec(i).time, c.l.rec(j).time
	if a == 0 || b == 0 || j < i {
		return nil
	}
	d := time.Duration(b - a)
	return &d
}

// entryFate returns the outcome of an entry of the tenure.
func (c *tenureProgress) entryFate(i raftdiag.Index) string {
	if i <= c.commitEnd {
		return fateCommitted
	}
	for k := len(c.later) - 1; k >= 0; k-- {
		o := c.later[k]
		switch {
		case o.commit < i:
		case o.own <= i && o.term > c.ten.Term:
			return fateReplaced
		default:
			return fateCommitted // the later leader inherited it
		}
	}
	for _, s := range c.stuck {
		if s.Index <= i && c.firstPositionOf(i) <= s.To {
			return fateStuck
		}
	}
	return fateUnknown
}

// decidingPeer returns the peer whose match completed the quorum, in the order of the leader's log.
// It returns 0 if that is not logged, or if the leader's own append came last.
func (c *tenureProgress) decidingPeer(i raftdiag.Index, committed int) raftdiag.NodeID {
	v := c.votersAt(committed)
	if v == nil || !v.Printed() && v.From != "progress" {
		return 0
	}
	type match struct {
		node raftdiag.NodeID
		at   int
	}
	var list []match
	for k := range c.peers {
		if at := positionReaching(c.peers[k].matched, i); at >= 0 {
			list = append(list, match{c.peers[k].node, at})
		}
	}
	slices.SortStableFunc(list, func(a, b match) int { return cmp.Compare(a.at, b.at) })
	votes := map[raftdiag.NodeID]bool{c.ten.Leader: true}
	for _, m := range list {
		votes[m.node] = true
		if v.Vote(votes) == quorum.VoteWon {
			if m.at > committed+blockRows {
				return 0 // the match that counted is not in the log
			}
			return m.node
		}
	}
	return 0
}

// votersAt returns the voters at position i, cached per configuration.
func (c *tenureProgress) votersAt(i int) *Voters {
	k := sort.Search(len(c.configs), func(k int) bool { return int(c.configs[k]) >= i })
	if v := c.voters[k]; v != nil {
		return v
	}
	v := c.t.VotersOf(c.l, i)
	c.voters[k] = &v
	return &v
}
