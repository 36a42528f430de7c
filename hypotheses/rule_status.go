package hypotheses

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag"
)

// A statusProof is what status outputs prove of a group.
type statusProof struct {
	point    *Hypothesis
	summary  string
	from     *look // that shows it first
	until    *look // by which it was over; nil if it is not
	leader   *member
	term     figure
	index    uint64 // the first entry that waits; 0 if unknown
	causes   []blamed
	evidence []raftdiag.Quote
	slight   bool // it costs no write
	slow     bool
	behind   []raftdiag.Place
	among    []*Hypothesis // of which one is the point, where the outputs do not tell which
	ask      string        // what would tell
	on       string        // where a command was not run that would tell; empty if none would
}

// A blamed is a cause with the members that it concerns.
type blamed struct {
	name     string
	who      []*member
	summary  string
	evidence []raftdiag.Quote
}

// A movement is a commit index that rises between two looks at one member.
type movement struct{ a, b *look }

// A question is what outputs leave open, with what would decide it.
type question struct {
	summary  string
	ask      string
	evidence []raftdiag.Quote
	about    []*Hypothesis
}

// rulings are what the outputs prove, the gravest first.
func (s *sight) rulings() (out []statusProof, asks []question) {
	for _, m := range s.members {
		r, q := s.waiting(m)
		out, asks = append(out, r...), append(asks, q...)
	}
	r, q := s.vacant()
	out, asks = append(out, r...), append(asks, q...)
	out = append(out, s.refusing()...)
	for _, m := range s.members {
		out = append(out, s.unapplied(m)...)
		out = append(out, s.slowDisk(m)...)
	}
	return out, asks
}

// standing are runs of looks at a leader in one term in which its commit does not move.
func (s *sight) standing(m *member) [][]*look {
	var out [][]*look
	var run []*look
	for _, l := range s.of(m) {
		if l.role == raftdiag.UnknownRole || l.leads() && !l.commit.ok() {
			continue
		}
		if len(run) > 0 && (!l.leads() || run[0].commit.n != l.commit.n || run[0].term.ok() && l.term.ok() && run[0].term.n != l.term.n) {
			out, run = append(out, run), nil
		}
		if l.leads() {
			run = append(run, l)
		}
	}
	if len(run) > 0 {
		out = append(out, run)
	}
	return out
}

// waiting judges entries that a leader has beyond its commit.
func (s *sight) waiting(m *member) (out []statusProof, asks []question) {
	runs := s.standing(m)
	for i, run := range runs {
		last := run[len(run)-1]
		if !last.last.ok() && !last.waiting.ok() {
			continue
		}
		waits := func(l *look) bool {
			t, ok := s.matches(l)
			return ok && t.quorum > l.commit.n || l.last.ok() && l.last.n > l.commit.n || l.waiting.ok() && l.waiting.n > 0
		}
		if !waits(last) {
			continue
		}
		begins := slices.IndexFunc(run, waits)
		first := run[begins]
		twice := first != last && apart(first, last)
		r, ok := s.decide(m, first, last, twice)
		if !ok {
			if i == len(runs)-1 && !s.later(last) {
				q := s.again(last)
				if twice {
					q.summary = fmt.Sprintf("entries above commit %d wait on leader %s in two outputs, and these do not show which of the members have a vote", last.commit.n, last.by.name)
					q.ask = "give the list of members too (for etcd: etcdctl member list)"
				}
				asks = append(asks, q)
			}
			continue
		}
		r.until = s.commits(last)
		out = append(out, r)
	}
	return out, asks
}

// commits is the first look behind another that shows a higher commit.
func (s *sight) commits(l *look) *look {
	at := slices.Index(s.looks, l)
	for _, o := range s.looks[at+1:] {
		if o.commit.ok() && o.commit.n > l.commit.n {
			return o
		}
	}
	return nil
}

// later reports whether another look shows that the commit went on.
func (s *sight) later(l *look) bool { return s.commits(l) != nil }

func (s *sight) again(l *look) question {
	what := l.answers[0].Status
	n := uint64(0)
	if l.last.ok() {
		n = l.last.n - l.commit.n
	} else {
		n = l.waiting.n
	}
	return question{
		summary:  fmt.Sprintf("%s leads with commit %d, %s above it; every busy leader looks like that for a moment", l.by.name, l.commit.n, entriesAbove(n)),
		ask:      "run the same command again after 5 seconds, with the time above each output (date -u; " + commandOf(what) + ")",
		evidence: s.figures(l), about: []*Hypothesis{noQuorum, noCommitAdvance},
	}
}

func entriesAbove(n uint64) string {
	if n == 1 {
		return "and 1 entry"
	}
	return fmt.Sprintf("and %d entries", n)
}

// commandOf is the command that an output came from.
func commandOf(y *raftdiag.Status) string {
	if y.Command != "" && len(y.Command) < 160 {
		return y.Command
	}
	return y.Format
}

// figures quote a leader's commit and last index.
func (s *sight) figures(l *look) []raftdiag.Quote {
	y := l.commit.from.Status
	if !l.last.ok() || l.last.from == l.commit.from && len(y.Lines) == 0 {
		says := fmt.Sprintf("%s: commit %d", l.by.name, l.commit.n)
		if l.last.ok() {
			says += fmt.Sprintf(", last index %d", l.last.n)
		}
		return s.quote(l.commit.from, "%s", says)
	}
	out := s.quote(l.commit.from, "%s: commit %d", l.by.name, l.commit.n)
	if l.last.from == l.commit.from {
		return add(out, s.cite(l.commit.from.Pos.Source, y.Lines[0], fmt.Sprintf("%s: last index %d", l.by.name, l.last.n))...)
	}
	return add(out, s.quote(l.last.from, "%s: last index %d", l.by.name, l.last.n)...)
}

// A tally is how the voters stand towards an entry of the leader's.
type tally struct {
	match  map[*member]uint64 // what the leader knows to be stored
	quorum uint64             // the highest index that a majority has
	last   uint64
}

// majority is the highest index that more than half of the voters have.
func majority(voters []*member, match map[*member]uint64) uint64 {
	list := make([]uint64, len(voters))
	for i, m := range voters {
		list[i] = match[m]
	}
	slices.Sort(list)
	if len(list) == 0 {
		return 0
	}
	return list[(len(list)-1)/2]
}

// matches is what the leader's rows say of the voters; false if they do not say it of a
// majority's worth of them.
func (s *sight) matches(l *look) (tally, bool) {
	t := tally{match: map[*member]uint64{}, last: l.last.n}
	if len(s.voters) == 0 || l.peers == nil {
		return t, false
	}
	for _, m := range s.voters {
		p := l.peers[m]
		switch {
		case p != nil && p.Match != nil:
			t.match[m] = uint64(*p.Match)
		case m == l.by && l.last.ok():
			t.match[m] = l.last.n
		default:
			return t, false
		}
	}
	t.quorum = majority(s.voters, t.match)
	return t, true
}

// mayDiffer reports whether another verdict would follow if one of the rows were that of
// a learner, which some outputs do not tell from voters.
func (s *sight) mayDiffer(l *look, t tally) bool {
	above := t.quorum > l.commit.n
	if above && s.unmarked && slices.ContainsFunc(s.voters, func(m *member) bool { return t.match[m] == 0 }) {
		return true // it may be half of a joint configuration that has no majority
	}
	if !s.unmarked || len(s.voters) < 4 {
		return false
	}
	for i, m := range s.voters {
		if m == l.by {
			continue
		}
		rest := slices.Delete(slices.Clone(s.voters), i, i+1)
		if q := majority(rest, t.match); q >= l.commit.n && (q > l.commit.n) != above {
			return true
		}
	}
	return false
}

// decide says at which gate the entries wait that a leader has beyond its commit, from
// one look or from two that are far enough apart.
func (s *sight) decide(m *member, first, last *look, twice bool) (statusProof, bool) {
	r := statusProof{from: first, leader: m, term: last.term, index: last.commit.n + 1}
	r.evidence = s.figures(last)
	if first != last {
		r.evidence = add(r.evidence, s.figures(first)...)
	}
	span := "at that moment"
	if twice {
		span = "in two outputs"
		if d := last.at - first.at; first.at != raftdiag.NoStamp && d > 0 {
			span = "for " + lasting(time.Duration(d))
		}
	}
	if t, ok := s.matches(last); ok {
		switch {
		case s.mayDiffer(last, t):
			return r, false
		case t.quorum > last.commit.n && s.ownTerm(first, last, t):
			r.point = noCommitAdvance
			r.summary = fmt.Sprintf("a majority of the voters has entry %d, and the commit index of leader %s stays at %d", t.quorum, m.name, last.commit.n)
			if own, ok := t.match[m]; ok && own < t.quorum {
				r.causes = append(r.causes, blamed{"leader-unmatched", []*member{m}, fmt.Sprintf("the own match of leader %s is %d, behind what its followers have", m.name, own), s.row(last, m)})
			}
			for _, v := range s.voters {
				if t.match[v] >= t.quorum {
					r.evidence = add(r.evidence, s.row(last, v)...)
				}
			}
			r.behind = s.places(last, t)
			return r, true
		case t.quorum > last.commit.n:
			return r, false
		}
		lost := s.lost(last)
		if !twice && len(lost) <= len(s.voters)-(len(s.voters)/2+1) {
			return r, false
		}
		r.point = noQuorum
		r.summary = fmt.Sprintf("entry %d of leader %s is stored on less than a majority of the %d voters %s", r.index, m.name, len(s.voters), span)
		r.causes = s.why(last, t, lost)
		r.behind = s.places(last, t)
		if len(r.causes) == 0 {
			s.leavePoint(&r, last, func(m *member) bool { return t.match[m] > last.commit.n })
		} else if r.causes[0].name == "partition" {
			r.point = noDelivery
		}
		return r, true
	}
	return s.decideStored(r, last, twice, span)
}

// leavePoint leaves open at which gate the followers stop where nothing shows that they
// are lost: appends that are not sent, that get lost, or that are not answered or refused
// look the same in a status, for it has no messages.
func (s *sight) leavePoint(r *statusProof, l *look, has func(*member) bool) {
	var behind, unasked []*member
	for _, m := range s.voters {
		if m == l.by || has(m) {
			continue
		}
		behind = append(behind, m)
		if answered, silent := s.near(m); answered == nil && silent == nil {
			unasked = append(unasked, m)
		}
	}
	r.point, r.among = nil, []*Hypothesis{noBroadcast, noDelivery, noResponse, noQuorum}
	r.summary += fmt.Sprintf("; %s %s not acknowledge it", names(behind), verbOf(behind, "does", "do"))
	if r.ask = "log the messages between " + l.by.name + " and the others: a status has none (raftdiag explain logging says how)"; len(unasked) > 0 {
		r.ask = "run the same command on " + names(unasked) + " too (" + commandOf(l.answers[0].Status) + "): whether they run and know the leader tells most"
		r.on = names(unasked)
	}
}

// ownTerm reports whether the entry that a majority has is of the leader's own term: a
// leader commits no other by counting. The last entry of a leader always is, for it
// begins its term with one.
func (s *sight) ownTerm(first, last *look, t tally) bool {
	switch {
	case last.lastTerm.ok() && last.term.ok() && last.lastTerm.n != last.term.n:
		return false
	case last.last.ok() && t.quorum >= last.last.n:
		return true
	}
	return first != last && first.last.ok() && t.quorum >= first.last.n
}

// row quotes what an output says of a member.
func (s *sight) row(l *look, m *member) []raftdiag.Quote {
	p := l.peers[m]
	if p == nil || p.Line == 0 {
		return nil
	}
	var says []string
	if p.Match != nil {
		says = append(says, fmt.Sprintf("match %d", *p.Match))
	}
	if p.Down {
		says = append(says, "no connection")
	}
	if p.Contact != nil && !p.Self {
		says = append(says, heardWords(p.Contact))
	}
	name := m.name
	if s.paired[m] {
		name = "a voter that gives no answer"
	}
	return s.cite(l.rows.Pos.Source, p.Line, name+": "+strings.Join(says, ", "))
}

func heardWords(c *raftdiag.Contact) string {
	if c.Never {
		return "never heard"
	}
	return "heard " + lasting(c.Ago) + " ago"
}

// lost are the voters that the leader has not heard for so long that they count as
// lost, or has no connection to.
func (s *sight) lost(l *look) []*member {
	var out []*member
	for _, m := range s.voters {
		p := l.peers[m]
		if m == l.by || p == nil {
			continue
		}
		if p.Down || p.Unknown || p.Contact != nil && !p.Contact.Never && p.Contact.Ago >= s.silence(l) {
			out = append(out, m)
		}
	}
	return out
}

// near is what a member itself answered last, if it was asked.
func (s *sight) near(m *member) (answered, silent *look) { return nearIn(s.looks, m) }

func nearIn(looks []*look, m *member) (answered, silent *look) {
	for _, l := range looks {
		if l.by != m {
			continue
		}
		if l.silent != nil {
			silent = l
		} else {
			answered = l
		}
	}
	return answered, silent
}

// why finds out what the voters that lack an entry have in common; nothing if a status
// does not show it.
func (s *sight) why(l *look, t tally, lost []*member) []blamed {
	var down, cut []*member
	var downLines, cutLines []raftdiag.Quote
	for _, m := range s.voters {
		if m == l.by || t.match[m] > l.commit.n {
			continue
		}
		answered, silent := s.near(m)
		switch {
		case answered != nil && answered.term.ok() && l.term.ok() && answered.term.n > l.term.n: // it ignores this leader
		case answered != nil && answered.noLeader != nil && answered.term.ok() && l.term.ok():
			cut = append(cut, m)
			cutLines = add(add(cutLines, s.row(l, m)...), s.quoteLeader(answered.noLeader, m.name+" runs and knows no leader")...)
		case answered != nil && slices.Contains(lost, m):
			cut = append(cut, m)
			cutLines = add(add(cutLines, s.row(l, m)...), s.quote(answered.answers[0], "%s runs", m.name)...)
		case answered != nil:
		case silent != nil || slices.Contains(lost, m):
			down = append(down, m)
			downLines = add(downLines, s.row(l, m)...)
			if silent != nil {
				downLines = add(downLines, s.quote(silent.silent, "%s gives no answer: %s", m.name, short(silent.silent.Status.Failed))...)
			}
		}
	}
	least := len(s.voters) - len(s.voters)/2 // so many are missing where no quorum is left
	switch {
	case len(down) >= least:
		return []blamed{{"dead-voters", down, fmt.Sprintf("%d of %d voters do not answer (%s), so no quorum acknowledges: they are down or cut off", len(down), len(s.voters), names(down)), downLines}}
	case len(cut) > 0 && len(cut)+len(down) >= least:
		return []blamed{{"partition", cut, fmt.Sprintf("%s %s, and leader %s and they do not hear one another: the network between them is cut", names(cut), verbOf(cut, "runs", "run"), l.by.name), cutLines}}
	}
	return nil
}

func verbOf(list []*member, one, many string) string {
	if len(list) == 1 {
		return one
	}
	return many
}

// places are the voters with how far they came.
func (s *sight) places(l *look, t tally) []raftdiag.Place {
	out := []raftdiag.Place{}
	for _, m := range s.voters {
		p := raftdiag.Place{Node: m.name, Leader: m == l.by, Voter: true, Gate: "matched", Status: "blocked", Passed: []string{}, Evidence: s.row(l, m)}
		if p.Evidence == nil {
			p.Evidence = []raftdiag.Quote{}
		}
		p.Summary = fmt.Sprintf("has entries up to %d", t.match[m])
		if t.match[m] > l.commit.n {
			p.Status = "passed"
		}
		out = append(out, p)
	}
	return out
}

// decideStored is decide for systems that print no match: what a member's own log holds
// is at most more than the leader knows of it.
func (s *sight) decideStored(r statusProof, last *look, twice bool, span string) (statusProof, bool) {
	voters := len(s.voters)
	if voters == 0 {
		if twice && last.waiting.ok() { // nothing tells of the others
			r.among = []*Hypothesis{noBroadcast, noDelivery, noResponse, noQuorum, noCommitAdvance}
			r.summary = fmt.Sprintf("proposals wait on leader %s, and its commit index stays at %d %s", r.leader.name, last.commit.n, span)
			r.ask, r.on = "run the command on every member that shows how far each is", "every member"
		}
		return r, len(r.among) > 0
	}
	stored, have, gone := 0, 0, []*member{}
	lost := s.lost(last)
	var lines []raftdiag.Quote
	for _, m := range s.voters {
		answered, silent := s.near(m)
		switch {
		case m == last.by:
			stored++
		case answered != nil && answered.last.ok():
			have++
			if answered.last.n > last.commit.n {
				stored++
			}
			lines = add(lines, s.quote(answered.last.from, "%s: last index %d", m.name, answered.last.n)...)
		case last.peers[m] != nil && last.peers[m].Last != nil && !last.peers[m].Down:
			have++
			if uint64(*last.peers[m].Last) > last.commit.n {
				stored++
			}
			lines = add(lines, s.cite(last.rows.Pos.Source, last.peers[m].Line, fmt.Sprintf("%s: last index %d", m.name, *last.peers[m].Last))...)
		case silent != nil:
			gone = append(gone, m)
			lines = add(lines, s.quote(silent.silent, "%s gives no answer: %s", m.name, short(silent.silent.Status.Failed))...)
		case slices.Contains(lost, m):
			gone = append(gone, m)
			lines = add(lines, s.row(last, m)...)
		}
	}
	if have+len(gone)+1 < voters || !twice && 2*(voters-len(gone)) > voters {
		return r, false // some were not asked, or it may go on at once
	}
	if 2*stored > voters {
		return r, false // whether the leader knows is not printed
	}
	r.point = noQuorum
	r.summary = fmt.Sprintf("entry %d of leader %s is stored on %d of %d voters %s", r.index, r.leader.name, stored, voters, span)
	r.evidence = add(r.evidence, lines...)
	if 2*(voters-len(gone)) <= voters {
		r.causes = append(r.causes, blamed{"dead-voters", gone, fmt.Sprintf("%d of %d voters do not answer (%s)", len(gone), voters, names(gone)), lines})
		return r, true
	}
	s.leavePoint(&r, last, func(m *member) bool {
		answered, _ := s.near(m)
		return answered != nil && answered.last.n > last.commit.n
	})
	return r, true
}

// refusing judges what members say is wrong with themselves.
func (s *sight) refusing() (out []statusProof) {
	seen := map[string]int{}
	for _, l := range s.looks {
		for _, e := range l.answers {
			for _, t := range e.Status.Troubles {
				i, ok := seen[t]
				if !ok {
					i = len(out)
					seen[t] = i
					r := statusProof{from: l, point: proposalDropped, summary: "writes are refused before Raft sees them: the store is over its quota"}
					switch t {
					case "quota-exceeded":
					case "overloaded", "disk-full":
						r.summary = "writers are blocked before Raft sees their messages: " + title(t)
					default:
						r.point, r.summary = nil, "a member reports: "+title(t)
					}
					r.causes = []blamed{{name: t, summary: r.summary}}
					out = append(out, r)
				}
				ev := s.quote(e, "%s", title(t))
				out[i].evidence, out[i].causes[0].evidence = add(out[i].evidence, ev...), add(out[i].causes[0].evidence, ev...)
				if l.by != nil && !slices.Contains(out[i].causes[0].who, l.by) {
					out[i].causes[0].who = append(out[i].causes[0].who, l.by)
				}
			}
		}
	}
	return out
}

func title(name string) string {
	d, _ := Lookup(name)
	return d.Title
}

// refusesAt is how far an etcd server may apply behind its commit before it refuses writes.
const refusesAt = 5000

// busyQueue is how many batches may wait for a state machine that keeps up with new commits.
const busyQueue = 16

// unapplied judges a state machine that stays behind the commit.
func (s *sight) unapplied(m *member) (out []statusProof) {
	looks := s.of(m)
	var behind []*look
	for _, l := range looks {
		if l.commit.ok() && l.applied.ok() && l.applied.n < l.commit.n || l.undone.ok() && l.undone.n > 0 {
			behind = append(behind, l)
		} else if l.commit.ok() && l.applied.ok() || l.undone.ok() {
			behind = nil
		}
	}
	if len(behind) == 0 {
		return nil
	}
	a, b := behind[0], behind[len(behind)-1]
	name, words := "state-machine-blocked", ""
	gap := func(l *look) uint64 { return l.commit.n - l.applied.n }
	switch {
	case !b.applied.ok():
		if a == b || !apart(a, b) || b.undone.n == 0 || b.commit.n > a.commit.n && b.undone.n < busyQueue {
			return nil
		}
		words = fmt.Sprintf("committed entries wait for the state machine of %s in two outputs", m.name)
	case a != b && apart(a, b) && a.applied.ok() && a.applied.n == b.applied.n:
		words = fmt.Sprintf("%s has committed entry %d and its state machine stays at %d", m.name, b.commit.n, b.applied.n)
	case a != b && apart(a, b) && a.applied.ok() && b.applied.n < a.commit.n, s.system == raftdiag.Etcd && gap(b) > refusesAt:
		name, words = "slow-apply", fmt.Sprintf("%s applies, and stays behind: committed up to %d, applied up to %d", m.name, b.commit.n, b.applied.n)
		if a == b || a.applied.n == b.applied.n {
			name, words = "state-machine-blocked", fmt.Sprintf("%s has committed up to %d and applied up to %d; that far behind, it refuses writes", m.name, b.commit.n, b.applied.n)
		}
	default:
		return nil
	}
	ev := s.quote(b.answers[0], "%s: commit %d, applied %d", m.name, b.commit.n, b.applied.n)
	if !b.applied.ok() {
		ev = s.quote(b.undone.from, "%s: %d wait for the state machine", m.name, b.undone.n)
	}
	if a != b {
		ev = add(ev, s.quote(a.answers[0], "the same before")...)
	}
	r := statusProof{point: applyStalled, summary: words, from: a, evidence: ev, causes: []blamed{{name, []*member{m}, words, ev}}, slow: name == "slow-apply"}
	if b.leads() {
		r.leader, r.term = m, b.term
	} else if leader := s.leader(); leader != nil && leader != m {
		r.slight = true // a follower's state machine holds up no write
	}
	if b.applied.ok() {
		r.index = b.applied.n + 1
	}
	return []statusProof{r}
}

// leader is the member that leads by the newest look that tells.
func (s *sight) leader() *member {
	for _, l := range slices.Backward(s.looks) {
		switch {
		case l.leads():
			return l.by
		case l.leader != nil:
			return l.leader
		}
	}
	return nil
}

// slowDisk judges a member whose disk took long for more than one in a hundred syncs
// between two looks.
func (s *sight) slowDisk(m *member) []statusProof {
	looks := slices.DeleteFunc(s.of(m), func(l *look) bool { return l.syncs == nil })
	if len(looks) < 2 {
		return nil
	}
	a, b := looks[0].syncs.Status.Syncs, looks[len(looks)-1].syncs.Status.Syncs
	if b.Count <= a.Count || b.Slow <= a.Slow || 100*(b.Slow-a.Slow) < b.Count-a.Count {
		return nil
	}
	words := fmt.Sprintf("%d of %d syncs of %s's log took half a second or longer", b.Slow-a.Slow, b.Count-a.Count, m.name)
	ev := add(s.quote(looks[len(looks)-1].syncs, "%d syncs, %d slow", b.Count, b.Slow), s.quote(looks[0].syncs, "%d syncs, %d slow", a.Count, a.Slow)...)
	return []statusProof{{slight: true, from: looks[0], summary: words, evidence: ev, causes: []blamed{{"slow-disk", []*member{m}, words, ev}}}}
}
