package timeline

import (
	"cmp"
	"slices"
	"sort"
	"time"

	"go.etcd.io/raft/v3/quorum"

	"github.com/raftdiag/raftdiag/model"
)

// The fates of a proposal.
const (
	fateCommitted = "committed"
	fateStuck     = "stuck"
	fateReplaced  = "replaced"
	fateUnknown   = "unknown"
)

// traceProposals follows the entries of every leader whose log is available. left counts those omitted because of f.Limit.
func (t *Timeline) traceProposals(f Filter) (out []model.ProposalPath, left int) {
	out = []model.ProposalPath{}
	tenures := t.Tenures()
	var later *laterTenure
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
	own         model.Index // the lowest index known to be of the tenure's own term, or 0
	first, last model.Index // entries that were proposed or waited in the tenure
	lasts       []Step
	commits     []Step
	applies     []Step
	proposed    map[model.Index]int32
	replied     map[model.Index]int32
	peers       []peerProgress
	configs     []int32
	voters      map[int]*Voters
	stuck       []Stall
	later       *laterTenure // the tenures after it, the next one first; may be nil
	commitEnd   model.Index
	shift       model.Index // by which an index exceeds the logged one
}

type peerProgress struct {
	node                                     model.NodeID
	lane                                     *Lane
	sent, received, answered, heard, matched []Step
}

// A laterTenure is a later tenure that committed more than those in between: its term, its lowest
// own entry and its commit index.
type laterTenure struct {
	term        model.Term
	own, commit model.Index
	next        *laterTenure // earlier tenures share the rest of the list
}

// prependTo returns later with c's tenure in front.
func (c *tenureProgress) prependTo(later *laterTenure) *laterTenure {
	commit, _ := c.l.CommitAt(c.ten.End)
	if c.own == 0 {
		return later
	}
	for later != nil && later.commit <= commit {
		later = later.next
	}
	return &laterTenure{c.ten.Term, c.own, commit, later}
}

// appendIfHigher appends a step if v raises the running maximum.
func appendIfHigher(steps []Step, i int32, v model.Index) []Step {
	if n := len(steps); n == 0 || v > steps[n-1].Value {
		return append(steps, Step{i, v})
	}
	return steps
}

// positionReaching returns the position of the first step that reaches index i, or -1.
func positionReaching(steps []Step, i model.Index) int {
	k := sort.Search(len(steps), func(k int) bool { return steps[k].Value >= i })
	if k == len(steps) {
		return -1
	}
	return int(steps[k].At)
}

func (t *Timeline) newTenureProgress(ten *Tenure, later *laterTenure) *tenureProgress {
	l := ten.Lane
	c := &tenureProgress{t: t, ten: ten, l: l, own: t.OwnTerm(ten), later: later, voters: map[int]*Voters{},
		proposed: map[model.Index]int32{}, replied: map[model.Index]int32{}, shift: t.IndexOf(0)}
	begin, lastKnown := l.LastAt(ten.Begin + 1)
	commit, commitKnown := l.CommitAt(ten.Begin + 1)
	steps := stepsBetween(l.lasts, ten.Begin, ten.End)

	if !lastKnown {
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
		if !r.shows(model.Proposed, model.HasIndex) && !r.shows(model.Replied, model.HasIndex) {
			continue
		}
		m := c.proposed
		if r.kind == model.Replied {
			m = c.replied
		}
		if _, ok := m[model.Index(r.a)]; !ok {
			m[model.Index(r.a)] = int32(i)
		}
	}

	c.first = begin + 1
	if commitKnown {
		c.first = min(c.first, commit+1)
	}

	r := l.rec(ten.Begin)
	if r.kind == model.Sent && r.mtype == model.MsgApp && ten.Begin > l.lo && c.own > 0 {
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

func (c *tenureProgress) tracePeer(n model.NodeID) peerProgress {
	p := peerProgress{node: n, lane: c.t.Lane(n)}
	leader, term := c.ten.Leader, c.ten.Term
	appends := func(l *Lane, d Direction, lo, hi int) (steps []Step) {
		positions := slices.Concat(positionsIn(l.messagesInTerm(d, Channel{leader, n, model.MsgApp}, term), lo, hi),
			positionsIn(l.messagesInTerm(d, Channel{leader, n, model.MsgSnap}, term), lo, hi))
		slices.Sort(positions)
		for _, i := range positions {
			if r := l.rec(int(i)); r.has(model.HasIndex) || r.has(model.HasSnapshot) {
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
			if r.mayHaveTerm(term) && r.isAccept() && (r.kind != model.Sent || c.t.isHandedOver(l, int(i))) {
				steps = appendIfHigher(steps, i, r.index())
			}
		}
		return steps
	}

	back := Channel{n, leader, model.MsgAppResp}
	p.sent = appends(c.l, Out, c.ten.Begin, c.ten.End)
	p.heard = accepts(c.l, positionsIn(c.l.Receives(back), c.ten.Begin, c.ten.End))
	var matched []Step
	for _, i := range positionsIn(c.l.progressRows(n), c.ten.Begin, c.ten.End) {
		if r := c.l.rec(int(i)); r.has(model.HasMatch) {
			matched = append(matched, Step{i, model.Index(r.a)})
		}
	}

	// An accept raises the match index before any Progress row shows it.
	matched = append(matched, p.heard...)
	slices.SortStableFunc(matched, func(a, b Step) int { return cmp.Compare(a.At, b.At) })
	for _, s := range matched {
		p.matched = appendIfHigher(p.matched, s.At, s.Value)
	}

	if p.lane != nil {
		p.received = appends(p.lane, In, p.lane.lo, p.lane.hi)
		p.answered = accepts(p.lane, p.lane.messagesInTerm(Out, back, term))
	}
	return p
}

// messagesInTerm returns the positions of a channel's messages that may be of a term, in order. Callers must not change them.
func (l *Lane) messagesInTerm(d Direction, c Channel, term model.Term) []int32 {
	type index struct {
		byTerm      map[model.Term][]int32
		withoutTerm []int32
	}

	all := l.messagesOf(d, c)
	x := remember(&l.memo, memoKey{topic: topicMessagesByTerm, direction: d, channel: c}, len(all), func() index {
		x := index{byTerm: map[model.Term][]int32{}}
		for _, i := range all {
			if r := l.rec(int(i)); r.has(model.HasTerm) {
				x.byTerm[r.term()] = append(x.byTerm[r.term()], i)
			} else {
				x.withoutTerm = append(x.withoutTerm, i)
			}
		}
		return x
	})

	if len(x.byTerm[term]) == 0 {
		return x.withoutTerm
	}
	positions := slices.Concat(x.byTerm[term], x.withoutTerm)
	slices.Sort(positions)
	return positions
}

// firstPositionOf returns the position at which the leader's log first shows entry i.
func (c *tenureProgress) firstPositionOf(i model.Index) int {
	shown := positionReaching(c.lasts, i)

	// The proposal's line may follow its Ready. After an exchange with the peers, it is that of another entry with this index.
	if at, ok := c.proposed[i]; ok && (shown < 0 || shown >= int(at) || c.l.Count(model.Received, shown, int(at)) == 0) {
		return int(at)
	}
	return max(shown, c.ten.Begin)
}

func (c *tenureProgress) proposalPath(i model.Index, at int) model.ProposalPath {
	l := c.l
	p := model.ProposalPath{Index: i - c.shift, Leader: c.ten.Leader, Steps: []model.Step{}, Peers: []model.PeerPath{}}
	if c.own > 0 && i >= c.own {
		p.Term = new(uint64(c.ten.Term))
	}

	step := func(steps []model.Step, gate Gate, l *Lane, at int) []model.Step {
		if at < 0 {
			return steps
		}
		return append(steps, model.Step{Gate: gate.String(), At: new(l.Event(at))})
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
		p.Steps = append(p.Steps, model.Step{Gate: "replied", At: new(l.Event(int(r)))})
	}

	for k := range c.peers {
		q := &c.peers[k]
		path := model.PeerPath{Node: q.node, Steps: []model.Step{}}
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
func (c *tenureProgress) isInherited(i model.Index) bool {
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
	return new(time.Duration(b - a))
}

// entryFate returns the outcome of an entry of the tenure.
func (c *tenureProgress) entryFate(i model.Index) string {
	if i <= c.commitEnd {
		return fateCommitted
	}

	for o := c.later; o != nil; o = o.next {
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
func (c *tenureProgress) decidingPeer(i model.Index, committed int) model.NodeID {
	v := c.votersAt(committed)
	if v == nil || !v.Printed() && v.From != "progress" {
		return 0
	}

	type match struct {
		node model.NodeID
		at   int
	}

	var list []match
	for k := range c.peers {
		if at := positionReaching(c.peers[k].matched, i); at >= 0 {
			list = append(list, match{c.peers[k].node, at})
		}
	}

	slices.SortStableFunc(list, func(a, b match) int { return cmp.Compare(a.at, b.at) })
	votes := map[model.NodeID]bool{c.ten.Leader: true}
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
