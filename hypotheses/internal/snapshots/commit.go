package snapshots

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/history"
	"github.com/raftdiag/raftdiag/hypotheses/internal/phrase"
)

// A StatusProof is what status outputs prove of a group.
type StatusProof struct {
	Point    *catalogue.Hypothesis
	Summary  string
	From     *Snapshot // that shows it first
	Until    *Snapshot // by which it was over; nil if it is not
	Leader   *history.Member
	Term     Number
	Index    uint64 // the first entry that waits; 0 if unknown
	Causes   []blamed
	Evidence []raftdiag.Quote
	Slight   bool // it costs no write
	Slow     bool
	Behind   []raftdiag.Place
	Among    []*catalogue.Hypothesis // of which one is the point, where the outputs do not tell which
	Ask      string                  // what would tell
	On       string                  // where a command was not run that would tell; empty if none would
}

// A blamed is a cause with the members that it concerns.
type blamed struct {
	Name     string
	Who      []*history.Member
	Summary  string
	Evidence []raftdiag.Quote
}

// A Movement is a commit index that rises between two looks at one member.
type Movement struct{ A, B *Snapshot }

// A Question is what outputs leave open, with what would decide it.
type Question struct {
	Summary  string
	Ask      string
	Evidence []raftdiag.Quote
	About    []*catalogue.Hypothesis
}

// Rulings are what the outputs prove, the gravest first.
func (s *Outputs) Rulings() (out []StatusProof, asks []Question) {
	for _, m := range s.Members {
		r, q := s.waiting(m)
		out, asks = append(out, r...), append(asks, q...)
	}
	r, q := s.vacant()
	out, asks = append(out, r...), append(asks, q...)
	out = append(out, s.refusing()...)
	for _, m := range s.Members {
		out = append(out, s.unapplied(m)...)
		out = append(out, s.slowDisk(m)...)
	}
	return out, asks
}

// findStandstills are runs of looks at a leader in one term in which its commit does not move.
func (s *Outputs) findStandstills(m *history.Member) [][]*Snapshot {
	var out [][]*Snapshot
	var run []*Snapshot
	for _, l := range s.snapshotsOf(m) {
		if l.Role == raftdiag.UnknownRole || l.IsLeader() && !l.Commit.Ok() {
			continue
		}
		if len(run) > 0 && (!l.IsLeader() || run[0].Commit.N != l.Commit.N || run[0].Term.Ok() && l.Term.Ok() && run[0].Term.N != l.Term.N) {
			out, run = append(out, run), nil
		}
		if l.IsLeader() {
			run = append(run, l)
		}
	}
	if len(run) > 0 {
		out = append(out, run)
	}
	return out
}

// waiting judges entries that a leader has beyond its commit.
func (s *Outputs) waiting(m *history.Member) (out []StatusProof, asks []Question) {
	runs := s.findStandstills(m)
	for i, run := range runs {
		last := run[len(run)-1]
		if !last.Last.Ok() && !last.waiting.Ok() {
			continue
		}
		waits := func(l *Snapshot) bool {
			t, ok := s.tallyMatches(l)
			return ok && t.quorum > l.Commit.N || l.Last.Ok() && l.Last.N > l.Commit.N || l.waiting.Ok() && l.waiting.N > 0
		}
		if !waits(last) {
			continue
		}
		begins := slices.IndexFunc(run, waits)
		first := run[begins]
		twice := first != last && areApart(first, last)
		r, ok := s.decide(m, first, last, twice)
		if !ok {
			if i == len(runs)-1 && !s.hasLaterCommit(last) {
				q := s.askAgain(last)
				if twice {
					q.Summary = fmt.Sprintf("entries above commit %d wait on leader %s in two outputs, and these do not show which of the members have a vote", last.Commit.N, last.By.Name)
					q.Ask = "give the list of members too (for etcd: etcdctl member list)"
				}
				asks = append(asks, q)
			}
			continue
		}
		r.Until = s.findNextCommit(last)
		out = append(out, r)
	}
	return out, asks
}

// findNextCommit is the first look behind another that shows a higher commit.
func (s *Outputs) findNextCommit(l *Snapshot) *Snapshot {
	at := slices.Index(s.Snapshots, l)
	for _, o := range s.Snapshots[at+1:] {
		if o.Commit.Ok() && o.Commit.N > l.Commit.N {
			return o
		}
	}
	return nil
}

// hasLaterCommit reports whether another look shows that the commit went on.
func (s *Outputs) hasLaterCommit(l *Snapshot) bool { return s.findNextCommit(l) != nil }

func (s *Outputs) askAgain(l *Snapshot) Question {
	what := l.Answers[0].Status
	n := uint64(0)
	if l.Last.Ok() {
		n = l.Last.N - l.Commit.N
	} else {
		n = l.waiting.N
	}
	return Question{
		Summary:  fmt.Sprintf("%s leads with commit %d, %s above it; every busy leader looks like that for a moment", l.By.Name, l.Commit.N, entriesAbove(n)),
		Ask:      "run the same command again after 5 seconds, with the time above each output (date -u; " + CommandOf(what) + ")",
		Evidence: s.QuoteIndexes(l), About: []*catalogue.Hypothesis{catalogue.NoQuorum, catalogue.NoCommitAdvance},
	}
}

func entriesAbove(n uint64) string {
	if n == 1 {
		return "and 1 entry"
	}
	return fmt.Sprintf("and %d entries", n)
}

// CommandOf is the command that an output came from.
func CommandOf(y *raftdiag.Status) string {
	if y.Command != "" && len(y.Command) < 160 {
		return y.Command
	}
	return y.Format
}

// QuoteIndexes quote a leader's commit and last index.
func (s *Outputs) QuoteIndexes(l *Snapshot) []raftdiag.Quote {
	y := l.Commit.From.Status
	if !l.Last.Ok() || l.Last.From == l.Commit.From && len(y.Lines) == 0 {
		says := fmt.Sprintf("%s: commit %d", l.By.Name, l.Commit.N)
		if l.Last.Ok() {
			says += fmt.Sprintf(", last index %d", l.Last.N)
		}
		return s.Quote(l.Commit.From, "%s", says)
	}
	out := s.Quote(l.Commit.From, "%s: commit %d", l.By.Name, l.Commit.N)
	if l.Last.From == l.Commit.From {
		return check.AddQuotes(out, s.cite(l.Commit.From.Pos.Source, y.Lines[0], fmt.Sprintf("%s: last index %d", l.By.Name, l.Last.N))...)
	}
	return check.AddQuotes(out, s.Quote(l.Last.From, "%s: last index %d", l.By.Name, l.Last.N)...)
}

// A tally is how the voters stand towards an entry of the leader's.
type tally struct {
	match  map[*history.Member]uint64 // what the leader knows to be stored
	quorum uint64                     // the highest index that a majority has
	last   uint64
}

// majority is the highest index that more than half of the voters have.
func majority(voters []*history.Member, match map[*history.Member]uint64) uint64 {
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

// tallyMatches is what the leader's rows say of the voters; false if they do not say it of a
// majority's worth of them.
func (s *Outputs) tallyMatches(l *Snapshot) (tally, bool) {
	t := tally{match: map[*history.Member]uint64{}, last: l.Last.N}
	if len(s.Voters) == 0 || l.peers == nil {
		return t, false
	}
	for _, m := range s.Voters {
		p := l.peers[m]
		switch {
		case p != nil && p.Match != nil:
			t.match[m] = uint64(*p.Match)
		case m == l.By && l.Last.Ok():
			t.match[m] = l.Last.N
		default:
			return t, false
		}
	}
	t.quorum = majority(s.Voters, t.match)
	return t, true
}

// dependsOnLearners reports whether another verdict would follow if one of the rows were that of
// a learner, which some outputs do not tell from voters.
func (s *Outputs) dependsOnLearners(l *Snapshot, t tally) bool {
	above := t.quorum > l.Commit.N
	if above && s.unmarked && slices.ContainsFunc(s.Voters, func(m *history.Member) bool { return t.match[m] == 0 }) {
		return true // it may be half of a joint configuration that has no majority
	}
	if !s.unmarked || len(s.Voters) < 4 {
		return false
	}
	for i, m := range s.Voters {
		if m == l.By {
			continue
		}
		rest := slices.Delete(slices.Clone(s.Voters), i, i+1)
		if q := majority(rest, t.match); q >= l.Commit.N && (q > l.Commit.N) != above {
			return true
		}
	}
	return false
}

// decide says at which gate the entries wait that a leader has beyond its commit, from
// one look or from two that are far enough apart.
func (s *Outputs) decide(m *history.Member, first, last *Snapshot, twice bool) (StatusProof, bool) {
	r := StatusProof{From: first, Leader: m, Term: last.Term, Index: last.Commit.N + 1}
	r.Evidence = s.QuoteIndexes(last)
	if first != last {
		r.Evidence = check.AddQuotes(r.Evidence, s.QuoteIndexes(first)...)
	}
	span := "at that moment"
	if twice {
		span = "in two outputs"
		if d := last.At - first.At; first.At != raftdiag.NoStamp && d > 0 {
			span = "for " + phrase.Duration(time.Duration(d))
		}
	}
	if t, ok := s.tallyMatches(last); ok {
		switch {
		case s.dependsOnLearners(last, t):
			return r, false
		case t.quorum > last.Commit.N && s.isOfOwnTerm(first, last, t):
			r.Point = catalogue.NoCommitAdvance
			r.Summary = fmt.Sprintf("a majority of the voters has entry %d, and the commit index of leader %s stays at %d", t.quorum, m.Name, last.Commit.N)
			if own, ok := t.match[m]; ok && own < t.quorum {
				r.Causes = append(r.Causes, blamed{"leader-unmatched", []*history.Member{m}, fmt.Sprintf("the own match of leader %s is %d, behind what its followers have", m.Name, own), s.quoteRow(last, m)})
			}
			for _, v := range s.Voters {
				if t.match[v] >= t.quorum {
					r.Evidence = check.AddQuotes(r.Evidence, s.quoteRow(last, v)...)
				}
			}
			r.Behind = s.places(last, t)
			return r, true
		case t.quorum > last.Commit.N:
			return r, false
		}
		lost := s.findLost(last)
		if !twice && len(lost) <= len(s.Voters)-(len(s.Voters)/2+1) {
			return r, false
		}
		r.Point = catalogue.NoQuorum
		r.Summary = fmt.Sprintf("entry %d of leader %s is stored on less than a majority of the %d voters %s", r.Index, m.Name, len(s.Voters), span)
		r.Causes = s.findCauses(last, t, lost)
		r.Behind = s.places(last, t)
		if len(r.Causes) == 0 {
			s.leavePoint(&r, last, func(m *history.Member) bool { return t.match[m] > last.Commit.N })
		} else if r.Causes[0].Name == "partition" {
			r.Point = catalogue.NoDelivery
		}
		return r, true
	}
	return s.decideStored(r, last, twice, span)
}

// leavePoint leaves open at which gate the followers stop where nothing shows that they
// are lost: appends that are not sent, that get lost, or that are not answered or refused
// look the same in a status, for it has no messages.
func (s *Outputs) leavePoint(r *StatusProof, l *Snapshot, has func(*history.Member) bool) {
	var behind, unasked []*history.Member
	for _, m := range s.Voters {
		if m == l.By || has(m) {
			continue
		}
		behind = append(behind, m)
		if answered, silent := s.findLast(m); answered == nil && silent == nil {
			unasked = append(unasked, m)
		}
	}
	r.Point, r.Among = nil, []*catalogue.Hypothesis{catalogue.NoBroadcast, catalogue.NoDelivery, catalogue.NoResponse, catalogue.NoQuorum}
	r.Summary += fmt.Sprintf("; %s %s not acknowledge it", history.JoinNames(behind), chooseVerb(behind, "does", "do"))
	if r.Ask = "log the messages between " + l.By.Name + " and the others: a status has none (raftdiag explain logging says how)"; len(unasked) > 0 {
		r.Ask = "run the same command on " + history.JoinNames(unasked) + " too (" + CommandOf(l.Answers[0].Status) + "): whether they run and know the leader tells most"
		r.On = history.JoinNames(unasked)
	}
}

// isOfOwnTerm reports whether the entry that a majority has is of the leader's own term: a
// leader commits no other by counting. The last entry of a leader always is, for it
// begins its term with one.
func (s *Outputs) isOfOwnTerm(first, last *Snapshot, t tally) bool {
	switch {
	case last.lastTerm.Ok() && last.Term.Ok() && last.lastTerm.N != last.Term.N:
		return false
	case last.Last.Ok() && t.quorum >= last.Last.N:
		return true
	}
	return first != last && first.Last.Ok() && t.quorum >= first.Last.N
}

// quoteRow quotes what an output says of a member.
func (s *Outputs) quoteRow(l *Snapshot, m *history.Member) []raftdiag.Quote {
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
		says = append(says, describeContact(p.Contact))
	}
	name := m.Name
	if s.paired[m] {
		name = "a voter that gives no answer"
	}
	return s.cite(l.rows.Pos.Source, p.Line, name+": "+strings.Join(says, ", "))
}

func describeContact(c *raftdiag.Contact) string {
	if c.Never {
		return "never heard"
	}
	return "heard " + phrase.Duration(c.Ago) + " ago"
}

// findLost are the voters that the leader has not heard for so long that they count as
// lost, or has no connection to.
func (s *Outputs) findLost(l *Snapshot) []*history.Member {
	var out []*history.Member
	for _, m := range s.Voters {
		p := l.peers[m]
		if m == l.By || p == nil {
			continue
		}
		if p.Down || p.Unknown || p.Contact != nil && !p.Contact.Never && p.Contact.Ago >= s.silence(l) {
			out = append(out, m)
		}
	}
	return out
}

// findLast is what a member itself answered last, if it was asked.
func (s *Outputs) findLast(m *history.Member) (answered, silent *Snapshot) {
	return findLastIn(s.Snapshots, m)
}

func findLastIn(looks []*Snapshot, m *history.Member) (answered, silent *Snapshot) {
	for _, l := range looks {
		if l.By != m {
			continue
		}
		if l.Silent != nil {
			silent = l
		} else {
			answered = l
		}
	}
	return answered, silent
}

// findCauses finds out what the voters that lack an entry have in common; nothing if a status
// does not show it.
func (s *Outputs) findCauses(l *Snapshot, t tally, lost []*history.Member) []blamed {
	var down, cut []*history.Member
	var downLines, cutLines []raftdiag.Quote
	for _, m := range s.Voters {
		if m == l.By || t.match[m] > l.Commit.N {
			continue
		}
		answered, silent := s.findLast(m)
		switch {
		case answered != nil && answered.Term.Ok() && l.Term.Ok() && answered.Term.N > l.Term.N: // it ignores this leader
		case answered != nil && answered.noLeader != nil && answered.Term.Ok() && l.Term.Ok():
			cut = append(cut, m)
			cutLines = check.AddQuotes(check.AddQuotes(cutLines, s.quoteRow(l, m)...), s.quoteLeader(answered.noLeader, m.Name+" runs and knows no leader")...)
		case answered != nil && slices.Contains(lost, m):
			cut = append(cut, m)
			cutLines = check.AddQuotes(check.AddQuotes(cutLines, s.quoteRow(l, m)...), s.Quote(answered.Answers[0], "%s runs", m.Name)...)
		case answered != nil:
		case silent != nil || slices.Contains(lost, m):
			down = append(down, m)
			downLines = check.AddQuotes(downLines, s.quoteRow(l, m)...)
			if silent != nil {
				downLines = check.AddQuotes(downLines, s.Quote(silent.Silent, "%s gives no answer: %s", m.Name, phrase.Shorten(silent.Silent.Status.Failed))...)
			}
		}
	}
	least := len(s.Voters) - len(s.Voters)/2 // so many are missing where no quorum is left
	switch {
	case len(down) >= least:
		return []blamed{{"dead-voters", down, fmt.Sprintf("%d of %d voters do not answer (%s), so no quorum acknowledges: they are down or cut off", len(down), len(s.Voters), history.JoinNames(down)), downLines}}
	case len(cut) > 0 && len(cut)+len(down) >= least:
		return []blamed{{"partition", cut, fmt.Sprintf("%s %s, and leader %s and they do not hear one another: the network between them is cut", history.JoinNames(cut), chooseVerb(cut, "runs", "run"), l.By.Name), cutLines}}
	}
	return nil
}

func chooseVerb(list []*history.Member, one, many string) string {
	if len(list) == 1 {
		return one
	}
	return many
}

// places are the voters with how far they came.
func (s *Outputs) places(l *Snapshot, t tally) []raftdiag.Place {
	out := []raftdiag.Place{}
	for _, m := range s.Voters {
		p := raftdiag.Place{Node: m.Name, Leader: m == l.By, Voter: true, Gate: "matched", Status: "blocked", Passed: []string{}, Evidence: s.quoteRow(l, m)}
		if p.Evidence == nil {
			p.Evidence = []raftdiag.Quote{}
		}
		p.Summary = fmt.Sprintf("has entries up to %d", t.match[m])
		if t.match[m] > l.Commit.N {
			p.Status = "passed"
		}
		out = append(out, p)
	}
	return out
}

// decideStored is decide for systems that print no match: what a member's own log holds
// is at most more than the leader knows of it.
func (s *Outputs) decideStored(r StatusProof, last *Snapshot, twice bool, span string) (StatusProof, bool) {
	voters := len(s.Voters)
	if voters == 0 {
		if twice && last.waiting.Ok() { // nothing tells of the others
			r.Among = []*catalogue.Hypothesis{catalogue.NoBroadcast, catalogue.NoDelivery, catalogue.NoResponse, catalogue.NoQuorum, catalogue.NoCommitAdvance}
			r.Summary = fmt.Sprintf("proposals wait on leader %s, and its commit index stays at %d %s", r.Leader.Name, last.Commit.N, span)
			r.Ask, r.On = "run the command on every member that shows how far each is", "every member"
		}
		return r, len(r.Among) > 0
	}
	stored, have, gone := 0, 0, []*history.Member{}
	lost := s.findLost(last)
	var lines []raftdiag.Quote
	for _, m := range s.Voters {
		answered, silent := s.findLast(m)
		switch {
		case m == last.By:
			stored++
		case answered != nil && answered.Last.Ok():
			have++
			if answered.Last.N > last.Commit.N {
				stored++
			}
			lines = check.AddQuotes(lines, s.Quote(answered.Last.From, "%s: last index %d", m.Name, answered.Last.N)...)
		case last.peers[m] != nil && last.peers[m].Last != nil && !last.peers[m].Down:
			have++
			if uint64(*last.peers[m].Last) > last.Commit.N {
				stored++
			}
			lines = check.AddQuotes(lines, s.cite(last.rows.Pos.Source, last.peers[m].Line, fmt.Sprintf("%s: last index %d", m.Name, *last.peers[m].Last))...)
		case silent != nil:
			gone = append(gone, m)
			lines = check.AddQuotes(lines, s.Quote(silent.Silent, "%s gives no answer: %s", m.Name, phrase.Shorten(silent.Silent.Status.Failed))...)
		case slices.Contains(lost, m):
			gone = append(gone, m)
			lines = check.AddQuotes(lines, s.quoteRow(last, m)...)
		}
	}
	if have+len(gone)+1 < voters || !twice && 2*(voters-len(gone)) > voters {
		return r, false // some were not asked, or it may go on at once
	}
	if 2*stored > voters {
		return r, false // whether the leader knows is not printed
	}
	r.Point = catalogue.NoQuorum
	r.Summary = fmt.Sprintf("entry %d of leader %s is stored on %d of %d voters %s", r.Index, r.Leader.Name, stored, voters, span)
	r.Evidence = check.AddQuotes(r.Evidence, lines...)
	if 2*(voters-len(gone)) <= voters {
		r.Causes = append(r.Causes, blamed{"dead-voters", gone, fmt.Sprintf("%d of %d voters do not answer (%s)", len(gone), voters, history.JoinNames(gone)), lines})
		return r, true
	}
	s.leavePoint(&r, last, func(m *history.Member) bool {
		answered, _ := s.findLast(m)
		return answered != nil && answered.Last.N > last.Commit.N
	})
	return r, true
}

// refusing judges what members say is wrong with themselves.
func (s *Outputs) refusing() (out []StatusProof) {
	seen := map[string]int{}
	for _, l := range s.Snapshots {
		for _, e := range l.Answers {
			for _, t := range e.Status.Troubles {
				i, ok := seen[t]
				if !ok {
					i = len(out)
					seen[t] = i
					r := StatusProof{From: l, Point: catalogue.ProposalDropped, Summary: "writes are refused before Raft sees them: the store is over its quota"}
					switch t {
					case "quota-exceeded":
					case "overloaded", "disk-full":
						r.Summary = "writers are blocked before Raft sees their messages: " + catalogue.Title(t)
					default:
						r.Point, r.Summary = nil, "a member reports: "+catalogue.Title(t)
					}
					r.Causes = []blamed{{Name: t, Summary: r.Summary}}
					out = append(out, r)
				}
				ev := s.Quote(e, "%s", catalogue.Title(t))
				out[i].Evidence, out[i].Causes[0].Evidence = check.AddQuotes(out[i].Evidence, ev...), check.AddQuotes(out[i].Causes[0].Evidence, ev...)
				if l.By != nil && !slices.Contains(out[i].Causes[0].Who, l.By) {
					out[i].Causes[0].Who = append(out[i].Causes[0].Who, l.By)
				}
			}
		}
	}
	return out
}

// refusesAt is how far an etcd server may apply behind its commit before it refuses writes.
const refusesAt = 5000

// busyQueue is how many batches may wait for a state machine that keeps up with new commits.
const busyQueue = 16

// unapplied judges a state machine that stays behind the commit.
func (s *Outputs) unapplied(m *history.Member) (out []StatusProof) {
	looks := s.snapshotsOf(m)
	var behind []*Snapshot
	for _, l := range looks {
		if l.Commit.Ok() && l.Applied.Ok() && l.Applied.N < l.Commit.N || l.undone.Ok() && l.undone.N > 0 {
			behind = append(behind, l)
		} else if l.Commit.Ok() && l.Applied.Ok() || l.undone.Ok() {
			behind = nil
		}
	}
	if len(behind) == 0 {
		return nil
	}
	a, b := behind[0], behind[len(behind)-1]
	name, words := "state-machine-blocked", ""
	gap := func(l *Snapshot) uint64 { return l.Commit.N - l.Applied.N }
	switch {
	case !b.Applied.Ok():
		if a == b || !areApart(a, b) || b.undone.N == 0 || b.Commit.N > a.Commit.N && b.undone.N < busyQueue {
			return nil
		}
		words = fmt.Sprintf("committed entries wait for the state machine of %s in two outputs", m.Name)
	case a != b && areApart(a, b) && a.Applied.Ok() && a.Applied.N == b.Applied.N:
		words = fmt.Sprintf("%s has committed entry %d and its state machine stays at %d", m.Name, b.Commit.N, b.Applied.N)
	case a != b && areApart(a, b) && a.Applied.Ok() && b.Applied.N < a.Commit.N, s.system == raftdiag.Etcd && gap(b) > refusesAt:
		name, words = "slow-apply", fmt.Sprintf("%s applies, and stays behind: committed up to %d, applied up to %d", m.Name, b.Commit.N, b.Applied.N)
		if a == b || a.Applied.N == b.Applied.N {
			name, words = "state-machine-blocked", fmt.Sprintf("%s has committed up to %d and applied up to %d; that far behind, it refuses writes", m.Name, b.Commit.N, b.Applied.N)
		}
	default:
		return nil
	}
	ev := s.Quote(b.Answers[0], "%s: commit %d, applied %d", m.Name, b.Commit.N, b.Applied.N)
	if !b.Applied.Ok() {
		ev = s.Quote(b.undone.From, "%s: %d wait for the state machine", m.Name, b.undone.N)
	}
	if a != b {
		ev = check.AddQuotes(ev, s.Quote(a.Answers[0], "the same before")...)
	}
	r := StatusProof{Point: catalogue.ApplyStalled, Summary: words, From: a, Evidence: ev, Causes: []blamed{{name, []*history.Member{m}, words, ev}}, Slow: name == "slow-apply"}
	if b.IsLeader() {
		r.Leader, r.Term = m, b.Term
	} else if leader := s.findLeader(); leader != nil && leader != m {
		r.Slight = true // a follower's state machine holds up no write
	}
	if b.Applied.Ok() {
		r.Index = b.Applied.N + 1
	}
	return []StatusProof{r}
}

// findLeader is the member that leads by the newest look that tells.
func (s *Outputs) findLeader() *history.Member {
	for _, l := range slices.Backward(s.Snapshots) {
		switch {
		case l.IsLeader():
			return l.By
		case l.leader != nil:
			return l.leader
		}
	}
	return nil
}

// slowDisk judges a member whose disk took long for more than one in a hundred syncs
// between two looks.
func (s *Outputs) slowDisk(m *history.Member) []StatusProof {
	looks := slices.DeleteFunc(s.snapshotsOf(m), func(l *Snapshot) bool { return l.syncs == nil })
	if len(looks) < 2 {
		return nil
	}
	a, b := looks[0].syncs.Status.Syncs, looks[len(looks)-1].syncs.Status.Syncs
	if b.Count <= a.Count || b.Slow <= a.Slow || 100*(b.Slow-a.Slow) < b.Count-a.Count {
		return nil
	}
	words := fmt.Sprintf("%d of %d syncs of %s's log took half a second or longer", b.Slow-a.Slow, b.Count-a.Count, m.Name)
	ev := check.AddQuotes(s.Quote(looks[len(looks)-1].syncs, "%d syncs, %d slow", b.Count, b.Slow), s.Quote(looks[0].syncs, "%d syncs, %d slow", a.Count, a.Slow)...)
	return []StatusProof{{Slight: true, From: looks[0], Summary: words, Evidence: ev, Causes: []blamed{{"slow-disk", []*history.Member{m}, words, ev}}}}
}
