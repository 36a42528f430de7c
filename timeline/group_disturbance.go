package timeline

import (
	"cmp"
	"slices"
	"sort"
	"time"

	"github.com/raftdiag/raftdiag/model"
)

// A Disturbance is a period in which the leaders' own logs show a voter, or the quorum, out of step, and after which it is in step
// again. It marks where to look for an incident, and is no finding.
//
// A voter is in step when it responds to the leader and is catching up or lacks no committed entry. The quorum is in step when a
// majority is, and no entry is stuck.
type Disturbance struct {
	Node     model.NodeID  // 0 for the quorum
	From, To Proof         // the last line that shows it in step, and the next
	Lasts    time.Duration // 0 in logs without timestamps
	Rounds   int           // set instead in such logs: the heartbeats and elections from From to To

	from, to place
}

// A place orders the rows of several leaders by their terms, so that no clocks are compared.
type place struct{ tenure, i int }

func (a place) compare(b place) int { return cmp.Or(a.tenure-b.tenure, a.i-b.i) }

// overlaps reports whether two disturbances share a moment.
func (d Disturbance) overlaps(o Disturbance) bool {
	return d.from.compare(o.to) < 0 && o.from.compare(d.to) < 0
}

// IsMostOf reports whether d overlaps o, and is more than half as long.
func (d Disturbance) IsMostOf(o Disturbance) bool {
	return d.overlaps(o) && (2*d.Lasts > o.Lasts || 2*d.Rounds > o.Rounds)
}

// A Period is the part of a life between two moments at which every voter is in step. Neighbouring periods share some of the healthy
// traffic between their disturbances.
type Period struct {
	Disturbances []Disturbance // by their start

	Begin     Proof // none for the first period
	Recovered Proof // where its last disturbance ends; none for the last period
	End       Proof // a while after that, and before the next disturbance; likewise
}

// aftermathFactor is for how many times the patience a period goes on after its recovery: two of the longest waits of any check.
const aftermathFactor = 2 * timeoutFactor

// Periods splits a life after each series of disturbances. The last period lasts to the end of the logs, and may be healthy. The
// result is nil if there is no disturbance, or the leaders log no heartbeats by which to measure one.
func (t *Timeline) Periods(p Patience) (periods []Period) {
	s := &sweep{t: t, patience: p}
	if !s.run() || len(s.found) == 0 {
		return nil
	}
	slices.SortStableFunc(s.found, func(a, b Disturbance) int { return a.from.compare(b.from) })

	var current Period
	var recovered place
	last := s.findLastCommon()
	for k, d := range s.found {
		current.Disturbances = append(current.Disturbances, d)
		recovered = slices.MaxFunc([]place{recovered, d.to}, place.compare)

		next := last
		if k+1 < len(s.found) && s.found[k+1].from.compare(last) < 0 {
			next = s.found[k+1].from
		}

		// The next period begins once the messages of the recovery have arrived, and needs some healthy rounds of its own.
		begin := s.afterRounds(recovered, p.Rounds)
		if s.afterRounds(begin, p.Rounds).compare(next) < 0 {
			end := slices.MinFunc([]place{next, s.afterRounds(recovered, aftermathFactor*p.Rounds)}, place.compare)
			current.Recovered, current.End = s.proofAt(recovered), s.proofAt(end)
			periods = append(periods, current)
			current = Period{Begin: s.proofAt(begin)}
		}
	}
	return append(periods, current)
}

// A sweep passes over the responses that the leaders receive, in the order of their terms.
type sweep struct {
	t        *Timeline
	patience Patience
	beat     time.Duration // the interval of heartbeats
	timeout  time.Duration // of elections; estimated when it is first needed

	isUntimed bool // the heartbeats have no timestamps, so their number is the only measure

	stuck  model.Index // the entry that an earlier leader has not committed, or 0
	quorum party
	nodes  []party // parallel to t.Nodes
	found  []Disturbance
}

// A party is a voter or the quorum.
type party struct {
	node   model.NodeID
	last   place // at which it was in step
	isSeen bool  // last is set

	// These are about the current tenure.
	match      model.Index // the highest that it has accepted
	advanced   int         // the position of that accept, or of the start of the tenure
	hasReplied bool        // since the quorum was last in step
	isVoter    bool
}

// run reports whether the logs allow a sweep.
func (s *sweep) run() bool {
	for _, l := range s.t.Lanes {
		if s.beat == 0 && len(l.rounds[beatRound]) > timeoutFactor*s.patience.Rounds {
			s.beat = l.sentBeatInterval()
			s.isUntimed = l.StampNear(int(l.rounds[beatRound][0])) == model.NoStamp
		}
	}
	// With faster heartbeats, any delay of the machine is a disturbance, and the series of them is the incident.
	if s.beat < time.Duration(minBeatInterval) && !s.isUntimed || len(s.t.tenures) == 0 ||
		slices.ContainsFunc(s.t.Lanes, func(l *Lane) bool { return l.Adrift }) {
		return false
	}

	s.nodes = make([]party, len(s.t.Nodes))
	for k, n := range s.t.Nodes {
		s.nodes[k].node = n
	}

	s.quorum = party{last: place{0, s.t.tenures[0].Begin}, isSeen: true} // a fault may be there from the start
	for k := range s.t.tenures {
		s.visitTenure(k)
	}
	return true
}

func (s *sweep) find(n model.NodeID) *party {
	if k, ok := slices.BinarySearch(s.t.Nodes, n); ok {
		return &s.nodes[k]
	}
	return nil
}

func (s *sweep) visitTenure(k int) {
	ten := s.t.tenures[k]
	l, leader := ten.Lane, s.find(ten.Leader)
	if leader == nil {
		return
	}

	voters := s.t.VotersOf(l, ten.End)
	for i := range s.nodes {
		n := &s.nodes[i]
		n.match, n.advanced, n.hasReplied, n.isVoter = 0, ten.Begin, false, voters.Has(n.node)
	}

	stalls, commits := s.t.Stalls(ten, s.patience), stepsBetween(l.commits, ten.firstAppend(), ten.End)
	lastCommit, replies, needed := ten.Begin, 0, len(voters.All())/2
	for _, at := range positionsIn(l.byKind[model.Received], ten.Begin, s.findEffectiveEnd(ten)) {
		i, r := int(at), l.rec(int(at))
		if r.mtype != model.MsgAppResp && r.mtype != model.MsgHeartbeatResp || r.isWide() || r.isReject() || !r.mayHaveTerm(ten.Term) {
			continue
		}
		peer := s.find(l.store.nodes.list[r.from])
		if peer == nil || peer == leader {
			continue
		}

		for ; len(commits) > 0 && int(commits[0].At) < i; commits = commits[1:] {
			lastCommit = int(commits[0].At)
		}
		for len(stalls) > 0 && stalls[0].To <= i {
			stalls = stalls[1:]
		}

		if !peer.takeResponse(l, i, lastCommit) {
			continue
		}
		s.note(peer, place{k, i})

		if peer.isVoter && !peer.hasReplied {
			peer.hasReplied = true
			replies++
		}
		if isStuck := len(stalls) > 0 && stalls[0].From <= i; replies >= needed && !isStuck && s.hasPassedStall(ten, i) {
			s.note(&s.quorum, place{k, i})
			s.note(leader, place{k, i})
			replies = 0
			for n := range s.nodes {
				s.nodes[n].hasReplied = false
			}
		}
	}

	if n := len(stalls); n > 0 && stalls[n-1].Open {
		s.stuck = stalls[n-1].Index
	}
}

// findEffectiveEnd returns the end of a tenure, or the pause during which its leader was replaced. As it resumes, such a leader still
// logs the responses that had queued up, which show nobody in step.
func (s *sweep) findEffectiveEnd(ten *Tenure) int {
	if ten.Ended != "term" || s.isUntimed {
		return ten.End
	}

	pause := time.Duration(timeoutFactor*s.patience.Rounds) * s.beat
	for i := ten.End; i > max(ten.Begin, ten.End-4*blockRows); i-- {
		if ten.Lane.elapsed(i-1, i+1) >= pause {
			return i
		}
	}
	return ten.End
}

// hasPassedStall reports whether the stall of an earlier leader is over at position i of a tenure: its index has committed, or
// this leader has had nothing to commit for a long time.
func (s *sweep) hasPassedStall(ten *Tenure, i int) bool {
	if s.stuck == 0 {
		return true
	}
	if commit, _ := ten.Lane.CommitAt(i); commit >= s.stuck || ten.Lane.Passed(s.patience, timeoutFactor, ten.Begin, i) {
		s.stuck = 0
	}
	return s.stuck == 0
}

// takeResponse notes the response at position i of the leader's lane, and reports whether it shows the voter in step: it has accepted
// more than before, or it lacks nothing that has committed by position lastCommit.
func (x *party) takeResponse(l *Lane, i, lastCommit int) bool {
	r := l.rec(i)
	if r.mtype == model.MsgAppResp {
		index, isKnown := l.findAccepted(x.node, i)
		if !isKnown || index > x.match {
			x.match, x.advanced = index, i
			return true
		}
	}
	if lastCommit <= x.advanced {
		return true
	}

	// The entry that has just committed may be the one that it accepted last.
	has := x.match
	if accept := l.rec(x.advanced); accept.mtype != model.MsgAppResp || !accept.has(model.HasIndex) {
		has, _ = l.LastAt(x.advanced)
	}
	commit, _ := l.CommitAt(lastCommit + 1)
	return has >= commit
}

// findAccepted returns the index up to which the accept at position i shows a peer's log to match. If the line has none, that is the
// previous index of the last append, which rises only as the leader counts accepts.
func (l *Lane) findAccepted(peer model.NodeID, i int) (index model.Index, isKnown bool) {
	r := l.rec(i)
	if !r.has(model.HasIndex) {
		sends := l.Sends(Channel{l.Node, peer, model.MsgApp})
		if k := lastIndexBefore(sends, i); k >= 0 {
			r = l.rec(int(sends[k]))
		}
	}
	return r.index(), r.has(model.HasIndex)
}

// note records that x is in step, and the disturbance that this ends.
func (s *sweep) note(x *party, at place) {
	if x.isSeen {
		d, isLong := Disturbance{Node: x.node, From: s.proofAt(x.last), To: s.proofAt(at), from: x.last, to: at}, false
		if s.isUntimed {
			d.Rounds, isLong = s.countRounds(x.last, at)
		} else {
			d.Lasts, isLong = s.measure(x.last, at)
		}
		if isLong {
			s.found = append(s.found, d)
		}
	}
	x.last, x.isSeen = at, true
}

// failoverTimeouts is how many election timeouts a routine change of leader may take, with a split vote.
const failoverTimeouts = 3

// measure returns the time between two places, and whether that is a disturbance.
func (s *sweep) measure(a, b place) (lasts time.Duration, isLong bool) {
	from, to := s.proofAt(a), s.proofAt(b)
	if a.tenure == b.tenure {
		// Counting heartbeats keeps a step of the clock from looking like one.
		need := timeoutFactor * s.patience.Rounds
		if b.i-a.i < need || to.Lane.rec(b.i).time-from.Lane.rec(a.i).time < int64(s.beat) && to.Lane.rec(b.i).time != 0 {
			return 0, false
		}
		lasts = from.Lane.elapsed(a.i, b.i+1)
		proposals := from.Lane.Count(model.Proposed, a.i, b.i) + from.Lane.Count(model.Proposing, a.i, b.i)
		isActive := from.Lane.Rounds(a.i, b.i) >= need || proposals >= healedFactor*s.patience.Rounds // a leader that sends nothing
		return lasts, isActive && lasts >= time.Duration(need)*s.beat
	}

	if s.timeout == 0 {
		s.timeout = s.t.EstimateElectionTimeout(to.Lane)
	}
	lasts = time.Duration(to.Time()-from.Time()) - s.t.offsetAt(from, to.Lane)
	return lasts, lasts >= max(time.Duration(timeoutFactor*s.patience.Rounds)*s.beat, failoverTimeouts*s.timeout)
}

// countRounds is measure for logs without timestamps. Between two leaders it counts campaigns, since nobody sends heartbeats then.
func (s *sweep) countRounds(a, b place) (rounds int, isLong bool) {
	need := timeoutFactor * s.patience.Rounds
	if a.tenure == b.tenure && b.i-a.i < need {
		return 0, false
	}

	rounds = len(s.t.listBeats(a, b))
	campaigns := 0
	for _, l := range s.t.Lanes {
		from, to := l.findTerm(s.t.tenures[a.tenure].Term), l.findTerm(s.t.tenures[b.tenure].Term)
		campaigns = max(campaigns, countBetween(l.rounds[electionRound], from, to))
	}
	return rounds + campaigns, rounds >= need || campaigns > failoverTimeouts
}

// findTerm returns the position from which the node is in a term or a later one, or else the end of the lane.
func (l *Lane) findTerm(term model.Term) int {
	if k := sort.Search(len(l.roles), func(k int) bool { return l.roles[k].Term >= term }); k < len(l.roles) {
		return int(l.roles[k].At)
	}
	return l.hi
}

// listBeats returns the rounds of heartbeats that the leaders send between two places.
func (t *Timeline) listBeats(a, b place) (beats []Proof) {
	for k := a.tenure; k <= b.tenure; k++ {
		ten := t.tenures[k]
		lo, hi := ten.Begin, ten.End
		if k == a.tenure {
			lo = a.i
		}
		if k == b.tenure {
			hi = b.i
		}

		for _, i := range positionsIn(ten.Lane.rounds[beatRound], lo, hi) {
			beats = append(beats, Proof{ten.Lane, int(i)})
		}
	}
	return beats
}

// findLastCommon returns the last place up to which every member is in step. A node that never is keeps the life in one piece, since
// only the start of the logs may show why.
func (s *sweep) findLastCommon() place {
	ten := s.t.tenures[len(s.t.tenures)-1]
	voters := s.t.VotersOf(ten.Lane, ten.End)

	last := s.quorum.last
	for _, n := range s.nodes {
		isRemoved := n.isSeen && voters.From == "config" && !voters.Has(n.node)
		if !isRemoved && n.last.compare(last) < 0 {
			last = n.last
		}
	}
	return last
}

// afterRounds returns the place that is some heartbeats after another, which may be in a later tenure or past the last.
func (s *sweep) afterRounds(from place, rounds int) place {
	for k := from.tenure; k < len(s.t.tenures); k++ {
		ten := s.t.tenures[k]
		lo := ten.Begin
		if k == from.tenure {
			lo = from.i
		}
		if beats := positionsIn(ten.Lane.rounds[beatRound], lo, ten.End); len(beats) > rounds {
			return place{k, int(beats[rounds])}
		}
	}
	return place{tenure: len(s.t.tenures)}
}

func (s *sweep) proofAt(p place) Proof { return Proof{s.t.tenures[p.tenure].Lane, p.i} }
