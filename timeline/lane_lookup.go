package timeline

import (
	"slices"
	"sort"

	"github.com/raftdiag/raftdiag/model"
)

// Peers are the nodes that the lane prints Progress rows for.
func (l *Lane) Peers() []model.NodeID {
	var out []model.NodeID
	for _, p := range l.peers {
		if p.node != 0 {
			out = append(out, p.node)
		}
	}
	slices.Sort(out)
	return out
}

// AnyPeer returns the last Progress row for any peer before position i.
func (l *Lane) AnyPeer(i int) Proof {
	best := Proof{}
	for _, p := range l.peers {
		if k := lastIndexBefore(p.rows, i); k >= 0 && (!best.OK() || int(p.rows[k]) > best.I) {
			best = Proof{l, int(p.rows[k])}
		}
	}
	return best
}

// Rows returns the Progress rows for peer in [lo, hi).
func (l *Lane) Rows(peer model.NodeID, lo, hi int) []Proof {
	return l.proofsBetween(l.progressRows(peer), lo, hi)
}

// nextBehind returns the first Progress row for peer in [lo, hi) with next <= match.
func (l *Lane) nextBehind(peer model.NodeID, lo, hi int) (Proof, bool) {
	for _, i := range positionsIn(l.progressRows(peer), lo, hi) {
		r := l.rec(int(i))
		mayCountFromZero := r.a == 0 && l.HasLooseLines() // match=-1 next=0 is then an empty log
		if r.has(model.HasMatch|model.HasNext) && r.b <= r.a && !mayCountFromZero {
			return Proof{l, int(i)}, true
		}
	}
	return Proof{}, false
}

// StartupEnd returns the position of the first message from peer if that lies before position i and the peer refused
// connections until then, and otherwise 0. Send errors before it only show that the peer started later.
func (l *Lane) StartupEnd(peer model.NodeID, i int) int {
	first := i
	for _, positions := range l.MessagesWith(In, peer) {
		if len(positions) > 0 {
			first = min(first, int(positions[0]))
		}
	}
	if last, ok := l.FailuresTo(peer, l.lo, first); ok && first < i && refused(last.Event().Text) {
		return first
	}
	return 0
}

// Failures returns the transport errors for peer in [lo, hi).
func (l *Lane) Failures(peer model.NodeID, lo, hi int) []Proof {
	return l.proofsBetween(l.failures[peer], lo, hi)
}

// sharedFailures is [Lane.Failures] without a copy for each caller. Each stall asks for those since the start of its tenure.
func (l *Lane) sharedFailures(peer model.NodeID, lo, hi int) []Proof {
	positions := l.failures[peer]
	n := len(positionsIn(positions, lo, hi))
	if n <= shortList {
		return l.Failures(peer, lo, hi)
	}

	key := memoKey{topic: topicFailures, channel: Channel{To: peer}}
	all := remember(&l.memo, key, n, func() []Proof { return l.Failures(peer, l.lo, l.hi) })
	return slices.Clip(all[lastIndexBefore(positions, lo)+1:][:n])
}

func (l *Lane) proofsBetween(positions []int32, lo, hi int) []Proof {
	found := positionsIn(positions, lo, hi)
	if len(found) == 0 {
		return nil
	}
	out := make([]Proof, 0, len(found))
	for _, i := range found {
		out = append(out, Proof{l, int(i)})
	}
	return out
}

// Count returns the number of events of kind k in [lo, hi).
func (l *Lane) Count(k model.Kind, lo, hi int) int {
	return len(l.positionsOf(k, lo, hi))
}

// First returns the first event of kind k in [lo, hi).
func (l *Lane) First(k model.Kind, lo, hi int) (Proof, bool) {
	if list := l.positionsOf(k, lo, hi); len(list) > 0 {
		return Proof{l, int(list[0])}, true
	}
	return Proof{}, false
}

// Last returns the last event of kind k before position i.
func (l *Lane) Last(k model.Kind, i int) (Proof, bool) {
	list := l.byKind[k&63]
	if n := lastIndexBefore(list, i); n >= 0 {
		return Proof{l, int(list[n])}, true
	}
	return Proof{}, false
}

// lastReceiptFrom returns the position of the last message received from n, or -1.
func (l *Lane) lastReceiptFrom(n model.NodeID) int {
	last := -1
	for _, positions := range l.MessagesWith(In, n) {
		if len(positions) > 0 {
			last = max(last, int(positions[len(positions)-1]))
		}
	}
	return last
}

// Stray returns the first message between from and to that was misdelivered to this node.
func (l *Lane) Stray(from, to model.NodeID) (Proof, bool) {
	if l.Node == to {
		return Proof{}, false
	}

	best := Proof{}
	for c, positions := range l.MessagesWith(In, from) {
		isStray := c.To == to && len(positions) > 0
		if isStray && (!best.OK() || int(positions[0]) < best.I) {
			best = Proof{l, int(positions[0])}
		}
	}
	return best, best.OK()
}

// Elections counts the node's campaigns in (lo, hi).
func (l *Lane) Elections(lo, hi int) int { return countBetween(l.rounds[electionRound], lo, hi) }

// Grew returns the first event in [lo, hi) that shows the log reaching index i, or a Ready with entries.
func (l *Lane) Grew(lo, hi int, i model.Index) Proof {
	for k := lo; k < hi; k++ {
		r := l.rec(k)
		switch {
		case r.isWide():
		case r.kind == model.LogRow && r.has(model.HasLast) && model.Index(r.a) >= i,
			r.kind == model.Appended && max(model.Index(r.a), model.Index(r.d)) >= i,
			r.kind == model.Ready && r.b>>32 > 0:
			return Proof{l, k}
		}
	}
	return Proof{}
}

// Commits counts the increases of the commit index after position i.
func (l *Lane) Commits(i int) int {
	return len(stepsBetween(l.commits, i, l.hi+1))
}

// StaysUnstable reports whether at least the last three log rows in [lo, hi) have unstable entries, and returns the first
// row of that run.
func (l *Lane) StaysUnstable(lo, hi int) (Proof, bool) {
	n := 0
	var first Proof
	for k := lo; k < hi; k++ {
		r := l.rec(k)
		if r.kind != model.LogRow || r.isWide() || !r.has(model.HasUnstable) {
			continue
		}
		if r.d == 0 {
			n, first = 0, Proof{}
			continue
		}
		if n == 0 {
			first = Proof{l, k}
		}
		n++
	}
	return first, n >= 3
}

// LastRow returns the last log row in [lo, hi) that has a last index, and that index.
func (l *Lane) LastRow(lo, hi int) (Proof, model.Index, bool) {
	for i := min(hi, l.hi) - 1; i >= lo; i-- {
		if r := l.rec(i); r.shows(model.LogRow, model.HasLast) {
			return Proof{l, i}, model.Index(r.a), true
		}
	}
	return Proof{}, 0, false
}

// ShortRow returns the last log row in [lo, hi) whose last index is below index.
func (l *Lane) ShortRow(lo, hi int, index model.Index) (Proof, model.Index, bool) {
	for i := min(hi, l.hi) - 1; i >= lo; i-- {
		if r := l.rec(i); r.shows(model.LogRow, model.HasLast) && model.Index(r.a) < index {
			return Proof{l, i}, model.Index(r.a), true
		}
	}
	return Proof{}, 0, false
}

// CommitFellBack finds a Ready that carries a HardState with a commit at or
// above an index, after which rows show a lower one.
func (l *Lane) CommitFellBack(lo, hi int, i model.Index) (Proof, bool) {
	at := Proof{}
	for k := lo; k < hi; k++ {
		r := l.rec(k)
		switch {
		case r.isWide():
		case r.kind == model.Ready && r.has(model.HasCommit) && model.Index(r.d) >= i:
			at = Proof{l, k}
		case r.shows(model.State, model.HasCommit) && model.Index(r.b) < i && at.OK():
			return at, true
		}
	}
	return Proof{}, false
}

// ReadyMessages sums the message counts of the Ready rows in [lo, hi).
func (l *Lane) ReadyMessages(lo, hi int) int {
	n := uint64(0)
	for k := lo; k < hi; k++ {
		if r := l.rec(k); r.kind == model.Ready && !r.isWide() {
			n += r.a>>32 + uint64(uint32(r.a))
		}
	}
	return int(n)
}

// Reconfigured reports whether the lane prints more than one configuration.
func (l *Lane) Reconfigured() bool { return len(l.configs) > 1 }

// Configs are the configurations that the lane prints, in order.
func (l *Lane) Configs() []Proof { return l.proofsBetween(l.configs, l.lo, l.hi) }

// Channels are the channels that the lane shows in a direction.
func (l *Lane) Channels(d Direction) []Channel {
	if d == In {
		return l.receives.channels
	}
	return l.sends.channels
}

// Turn returns the start of the Raft loop iteration that logged row i, or i if no start is found nearby.
func (l *Lane) Turn(i int) int {
	for k := i; k > l.lo && k > i-4*blockRows; k-- {
		switch l.rec(k).kind {
		case model.State:
			return k
		case model.Ready:
			if l.kinds[model.State] == 0 {
				return k
			}
		}
	}
	return i
}

// Tracer returns the name of the tracer that wrote the lane, or the empty string.
func (l *Lane) Tracer() string {
	if l.col.tracer != nil {
		return l.col.tracer.Name
	}

	// Lines without a group are copied into each group, and only their boot names the tracer.
	boots := l.byKind[model.Booted]
	for _, i := range boots[:min(len(boots), blockRows)] { // a library may log its own start first
		if tracer := l.Event(int(i)).Trace.Tracer; tracer != nil {
			return tracer.Name
		}
	}
	return ""
}

// End is the lane's last event.
func (l *Lane) End() Proof { return Proof{l, l.hi - 1} }

// Time is the time of the event, or of the nearest one that has a time.
func (p Proof) Time() model.Stamp { return p.Lane.StampNear(p.I) }

// Next returns the first later event of a kind for which fits is true, or no proof. A nil fits accepts any.
func (p Proof) Next(k model.Kind, fits func(model.Event) bool) Proof {
	for _, i := range p.Lane.positionsOf(k, p.I+1, p.Lane.hi) {
		if fits == nil || fits(p.Lane.Event(int(i))) {
			return Proof{p.Lane, int(i)}
		}
	}
	return Proof{}
}

// Reaches returns the first event of the last incarnation after which a number such as CommitAt is at least i, or no proof.
func (l *Lane) Reaches(valueAt func(position int) (model.Index, bool), i model.Index) Proof {
	start := l.Incarnations[len(l.Incarnations)-1].Begin
	at := start + sort.Search(l.hi-start, func(k int) bool {
		value, ok := valueAt(start + k + 1)
		return ok && value >= i
	})
	if at == l.hi {
		return Proof{}
	}
	return Proof{l, at}
}

// RowsWithNextZero are the Progress rows whose next index is 0.
func (l *Lane) RowsWithNextZero() (rows []Proof) {
	for _, i := range l.byKind[model.ProgressRow] {
		if r := l.rec(int(i)); r.has(model.HasNext) && r.b == 0 && l.Event(int(i)).Next == 0 {
			rows = append(rows, Proof{l, int(i)})
		}
	}
	return rows
}

// All returns the events of kind k in [lo, hi).
func (l *Lane) All(k model.Kind, lo, hi int) []Proof {
	return l.proofsBetween(l.byKind[k&63], lo, hi)
}

// positionsOf returns the positions of the events of kind k in [lo, hi).
func (l *Lane) positionsOf(k model.Kind, lo, hi int) []int32 {
	return positionsIn(l.byKind[k&63], lo, hi)
}

// indexOf returns the entry index of the event at position i. It is valid only for the kinds whose index pack stores in
// field a.
func (l *Lane) indexOf(i int32) (model.Index, bool) {
	r := l.rec(int(i))
	if r.isWide() {
		e := l.store.wide.at(r.a)
		return e.Index, e.Has(model.HasIndex)
	}
	return model.Index(r.a), r.has(model.HasIndex)
}

// Uncommitted reports whether the node is known to have uncommitted entries before position i.
func (l *Lane) Uncommitted(i int) bool {
	commit, ok := l.CommitAt(i)
	last, known := l.LastAt(i)
	return ok && known && last > commit
}

// CommitRange is the first and the last commit index that the lane shows.
func (l *Lane) CommitRange() []model.Index {
	if len(l.commits) == 0 {
		return nil
	}
	top := model.Index(0)
	for _, s := range l.commits {
		top = max(top, s.Value)
	}
	return []model.Index{l.commits[0].Value, top}
}

// Committed reports whether the lane shows any commit above 0.
func (l *Lane) Committed() bool {
	return slices.ContainsFunc(l.commits, func(s Step) bool { return s.Value > 0 })
}

// FirstEntry returns the first event that shows an entry awaiting commit, such as a proposal or an append, and a description
// of it.
func (l *Lane) FirstEntry() (Proof, string, bool) {
	for i := l.lo; i < l.hi; i++ {
		r := l.rec(i)
		if r.isWide() {
			continue
		}
		switch {
		case r.kind == model.Proposing, r.kind == model.Proposed, r.kind == model.Waiting:
			return Proof{l, i}, "a proposal", true
		case (r.kind == model.Sent || r.kind == model.Received) && r.carriesEntries():
			return Proof{l, i}, "an append with entries", true
		case r.kind == model.Ready && r.has(model.HasEntries) && r.b>>32 > 0:
			return Proof{l, i}, "entries in a Ready", true
		}
	}
	return Proof{}, "", false
}

// HasOldAnswer reports whether the lane may contain a MsgAppResp whose term is below the node's own, either on arrival or up
// to rows events later.
func (l *Lane) HasOldAnswer(rows int) bool {
	for _, c := range l.Channels(In) {
		if c.Type != model.MsgAppResp {
			continue
		}
		k, term := 0, model.Term(0) // the highest so far
		for _, i := range l.Receives(c) {
			for ; k < len(l.roles) && int(l.roles[k].At) <= int(i)+rows; k++ {
				term = max(term, l.roles[k].Term)
			}
			if r := l.rec(int(i)); r.isWide() || r.term() < term {
				return true
			}
		}
	}
	return false
}

// Panic is the lane's last panic.
func (l *Lane) Panic() (Proof, bool) { return l.Last(model.Panicked, l.hi) }

// CommitBetween returns the first event in (lo, hi) that shows index committed, or the zero Proof.
func (l *Lane) CommitBetween(lo, hi int, index model.Index) Proof {
	for _, s := range stepsBetween(l.commits, lo, hi) {
		if s.Value >= index {
			return Proof{l, int(s.At)}
		}
	}
	return Proof{}
}

// Term returns the term of a message event, if it is logged.
func (p Proof) Term() (model.Term, bool) {
	r := p.Lane.rec(p.I)
	if r.isWide() {
		return 0, false
	}
	return r.term(), r.has(model.HasTerm)
}

// AcceptsAfter reports whether the node's last response to some leader follows r, and accepts an append in its term. Only a follower does
// that, and a program may not log a role that it has had since its start.
func (l *Lane) AcceptsAfter(r RoleStep) bool {
	for _, c := range l.Channels(Out) {
		sends := l.Sends(c)
		if c.Type != model.MsgAppResp || len(sends) == 0 {
			continue
		}

		at := sends[len(sends)-1]
		if last := l.rec(int(at)); at >= r.At && !last.isReject() && last.term() == r.Term {
			return true
		}
	}
	return false
}
