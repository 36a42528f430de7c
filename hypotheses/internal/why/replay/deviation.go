package replay

import (
	"cmp"
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/why/rules"
	"github.com/raftdiag/raftdiag/timeline"
)

// mostKept is how many occurrences of one rule are kept: the first ones and the latest ones.
const mostKept = 512

// A certainty is the degree to which the trace proves a rule's violation.
type certainty uint8

const (
	unproven         certainty = iota
	provenIfComplete           // by the model, which a missing line can mislead
	proven                     // by lines that are present
)

func (c certainty) onlyIf(holds bool) certainty {
	if holds {
		return c
	}
	return unproven
}

// A deviation is one occurrence of a broken rule. An open obligation is a deviation that has not been recorded yet.
type deviation struct {
	rule       *rules.Rule
	part, also rules.Part // part overrides that of the rule
	node       *node
	term       term   // the node's
	at         line   // the offending step, or the one that created the obligation
	site       line   // locates the faulty code, if at does not
	because    line   // a further line of proof, which the rule describes
	step       string // overrides the next step of the rule
	time       time.Duration
	until      time.Duration // when it was last seen
	due        time.Duration // of an obligation

	// The values of the rule's sentence.
	peer, rival  *node
	request      *request
	got, want    entry
	count, total int
	elapsed      time.Duration // from its first line to lastLine
	lastLine     line

	// Inputs of the ranking.
	absence    timeline.AbsenceProof // of the line that it owes, if any
	violation  certainty
	isCutOff   bool        // the node stopped before the patience ran out
	damage     span        // the entries that it put at risk
	elects     candidacy   // the election that it helped to win
	cause      *deviation  // the earlier deviation that led to this one
	leader     *leadership // of an early commit, which acknowledgements may still justify
	call       *message    // that the leader may be waiting for
	busyRounds int         // the rounds of a streak in which something was waiting
	group      *group      // nil until it is recorded

	// Inputs of replay.isIdle.
	seemsHarmless bool // as judged when it happened; fixed once it is recorded
	isUnchecked   bool // it may be legal, but its node could not know that
	misledPeer    bool // its wrong field decided a peer's response
	wasUndone     bool // the entries that it removed are back
	isStreak      bool
}

// A group is the occurrences of one rule at one location.
type group struct {
	first *deviation
	count int
	nodes nodeSet
}

type groupKey struct {
	rule *rules.Rule
	file string
	line int
}

type findings struct {
	found  map[*rules.Rule][]*deviation
	groups map[groupKey]*group
}

// deviate records that n breaks a rule with the current event. It returns nil if the trace cannot decide the rule.
func (r *replay) deviate(n *node, rule *rules.Rule, d deviation) *deviation {
	d.rule = rule
	d.node = n
	d.term = n.term
	d.at = cmp.Or(d.at, r.line)
	d.time, d.until = r.now, r.now
	d.lastLine = r.line
	return r.record(&d)
}

// measure sets for how long d has lasted by the current line.
func (r *replay) measure(d *deviation) { d.elapsed, d.lastLine = r.now-d.time, r.line }

// listLines returns the lines that prove d, in the order of the trace.
func (d *deviation) listLines() []line {
	lines := []line{d.at, d.because}
	if d.request != nil {
		lines = append(lines, d.request.at)
	}

	lines = generic.Filter(lines, line.OK)
	slices.SortFunc(lines, func(a, b line) int { return a.step - b.step })
	return slices.Compact(lines)
}

func (r *replay) record(d *deviation) *deviation {
	if !r.covers(d.rule.Needs|rules.CoversMessages) || r.isStateUnknown && d.violation != proven {
		return nil
	}
	return r.keep(d)
}

// keep records a deviation that the trace is known to decide.
func (r *replay) keep(d *deviation) *deviation {
	if r.found == nil {
		r.found = map[*rules.Rule][]*deviation{}
		r.groups = map[groupKey]*group{}
	}

	if d.owesLine() {
		d.absence = r.proveUnmet(d)
	}

	key := groupKey{rule: d.rule}
	if at := r.locate(d); at != nil {
		key.file, key.line = at.File, at.Line
	}
	if r.groups[key] == nil {
		r.groups[key] = &group{first: d}
	}

	d.group = r.groups[key]
	d.group.count++
	d.group.nodes = d.group.nodes.with(d.node)

	list := r.found[d.rule]
	if len(list) >= mostKept {
		// The first occurrences show the origin, and the latest the failure. A proven violation between them must survive too.
		dropped := list[mostKept/4 : mostKept/2]
		surest := slices.MaxFunc(dropped, func(a, b *deviation) int { return cmp.Compare(a.violation, b.violation) })
		list = slices.Replace(list, mostKept/4, mostKept/2, surest)
	}
	r.found[d.rule] = append(list, d)
	return d
}

// owed returns an open obligation, or nil. peer is nil unless the rule is owed to each peer.
func (n *node) owed(rule *rules.Rule, peer *node) *deviation {
	for i := range n.obligations {
		if d := &n.obligations[i]; d.rule == rule && d.peer == peer {
			return d
		}
	}
	return nil
}

// owe opens an obligation and returns it for the caller to complete. It returns nil if it is already open.
func (r *replay) owe(n *node, rule *rules.Rule, peer *node, patience time.Duration) *deviation {
	if n.owed(rule, peer) != nil {
		return nil
	}
	n.obligations = append(n.obligations, deviation{})
	d := &n.obligations[len(n.obligations)-1]
	d.rule = rule
	d.node = n
	d.peer = peer
	d.term = n.term
	d.at = r.line
	d.time = r.now
	d.due = r.now + patience
	return d
}

// settle closes an obligation, whether it was met or has lapsed. It is a deviation if it was open for too long.
func (r *replay) settle(n *node, rule *rules.Rule, peer *node) {
	d := n.owed(rule, peer)
	if d == nil {
		return
	}
	if r.now > d.due {
		r.recordUnmet(n, *d)
	}

	// The last obligation takes its place.
	last := len(n.obligations) - 1
	*d = n.obligations[last]
	n.obligations = n.obligations[:last]
}

func (r *replay) settleAll(n *node, settled ...*rules.Rule) {
	for i := len(n.obligations) - 1; i >= 0; i-- {
		if d := &n.obligations[i]; slices.Contains(settled, d.rule) {
			r.settle(n, d.rule, d.peer)
		}
	}
}

// abandonObligations closes a node's obligations when it stops. A short test may give up before they are due, so those that
// have been open for a while are kept as weak candidates.
func (r *replay) abandonObligations(n *node) {
	n.abandoned = nil
	for _, d := range n.obligations {
		r.measure(&d)
		n.abandoned = append(n.abandoned, d)

		// A follower may wait for its whole election timeout, so a campaign that is not yet due suggests nothing.
		d.isCutOff = r.now <= d.due
		isCandidate := d.elapsed > minTimeout && d.rule != rules.NoCampaign
		if !d.isCutOff || isCandidate {
			r.recordUnmet(n, d)
		}
	}

	for _, d := range n.streaks {
		if d.group == nil && d.count >= r.rounds {
			d.isCutOff = true
			r.record(d)
		}
	}

	n.obligations, n.streaks = nil, nil
}

func (r *replay) recordUnmet(n *node, d deviation) {
	if d.rule == rules.NoResponse {
		r.recordBlocked(n, d)
		return
	}

	// A node that responds to nothing can do nothing else either.
	if blocked := n.owed(rules.NoResponse, nil); blocked != nil && r.now-blocked.time > minTimeout {
		d.cause = r.recordBlocked(n, *blocked)
	}

	d.until = r.now
	r.measure(&d)

	// The test may have cut that peer off.
	if d.call != nil && !d.call.isDelivered {
		d.seemsHarmless = true
	}

	switch d.rule {
	case rules.NoCommit:
		// A leader that has not recorded the acknowledgement cannot count it.
		if l := n.link(r.node(d.at.Event().From)); l.next > 0 && l.match < d.want.index {
			d.also = rules.ProgressPart
			d.site = d.at
		}
	case rules.NoHeartbeat:
		// A leader that has been silent since a commit blocks while it applies.
		if apply := n.owed(rules.NoApply, nil); apply != nil && apply.at.step > d.at.step {
			d.seemsHarmless = true
		}
	}

	r.record(&d)
}

// recordBlocked records an overdue response once, however many other obligations it explains.
func (r *replay) recordBlocked(n *node, d deviation) *deviation {
	if n.blocked == nil || n.blocked.at != d.at {
		n.blocked = &d
		r.record(&d)
	}
	n.blocked.until = r.now
	n.blocked.elapsed, n.blocked.lastLine = r.now-d.time, r.line
	n.blocked.isCutOff = r.now <= d.due
	n.blocked.absence = r.proveUnmet(n.blocked)
	return n.blocked
}

// repeat counts an exchange with a peer that makes no progress. Time alone would blame a node for the test's partitions.
func (r *replay) repeat(n *node, rule *rules.Rule, round deviation) {
	d := r.streak(n, rule, round)
	d.count++
	if !round.seemsHarmless {
		d.busyRounds++
	}

	d.until = r.now
	r.measure(d)
	d.because = r.line

	// Rounds alone would blame a burst of requests that were all sent before the first response came.
	if d.group == nil && d.count >= r.rounds && d.elapsed > r.patience() {
		r.record(d)
	}
}

// streak returns the streak that a round belongs to, which begins with that round if there is none.
func (r *replay) streak(n *node, rule *rules.Rule, round deviation) *deviation {
	for _, d := range n.streaks {
		if d.rule == rule && d.peer == round.peer {
			return d
		}
	}

	first := round
	first.rule = rule
	first.node = n
	first.term = n.term
	first.at = r.line
	first.time = r.now
	first.isStreak = true
	n.streaks = append(n.streaks, &first)
	return &first
}

func (n *node) endStreak(rule *rules.Rule, peer *node) {
	if len(n.streaks) > 0 {
		n.streaks = slices.DeleteFunc(n.streaks, func(d *deviation) bool { return d.rule == rule && d.peer == peer })
	}
}
