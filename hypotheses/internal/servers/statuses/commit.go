package statuses

import (
	"slices"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/internal/base/majority"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// findCommitPlateaus returns the runs of snapshots in which m leads with the same term and commit index.
func (s *outputSet) findCommitPlateaus(m *history.Member) [][]*snapshot {
	var out [][]*snapshot
	var run []*snapshot
	for _, l := range s.snapshotsOf(m) {
		if l.role == model.UnknownRole || l.isLeader() && !l.commit.ok() {
			continue
		}
		if len(run) > 0 && !l.continuesPlateau(run[0]) {
			out, run = append(out, run), nil
		}
		if l.isLeader() {
			run = append(run, l)
		}
	}

	if len(run) > 0 {
		out = append(out, run)
	}
	return out
}

func (l *snapshot) continuesPlateau(first *snapshot) bool {
	return l.isLeader() && l.commit.n == first.commit.n && !l.term.differsFrom(first.term)
}

// judgeWaiting judges a leader's entries above its commit index.
func (s *outputSet) judgeWaiting(m *history.Member) (out []draft, asks []Question) {
	runs := s.findCommitPlateaus(m)
	for i, run := range runs {
		last := run[len(run)-1]
		if !last.last.ok() && !last.waiting.ok() {
			continue
		}

		waits := func(l *snapshot) bool {
			t, ok := s.tallyMatches(l)
			hasPending := l.last.exceeds(l.commit) || l.waiting.n > 0
			return hasPending || ok && t.quorum > l.commit.n
		}

		if !waits(last) {
			continue
		}

		begins := slices.IndexFunc(run, waits)
		first := run[begins]
		twice := first != last && areApart(first, last)
		r, ok := s.decide(m, first, last, twice)
		if !ok {
			if i == len(runs)-1 && s.findNextCommit(last) == nil {
				q := s.askAgain(last)
				if twice {
					q.Says = say.Format("entries above commit index {} are pending on leader {} in two outputs, "+
						"which do not show which members are voters", last.commit.value(), nameOf(m))
					q.Ask = "add the member list (for etcd: etcdctl member list)"
				}
				asks = append(asks, q)
			}
			continue
		}

		r.until = s.findNextCommit(last)
		out = append(out, r)
	}
	return out, asks
}

// findNextCommit returns the first snapshot after l with a higher commit index, or nil.
func (s *outputSet) findNextCommit(l *snapshot) *snapshot {
	at := slices.Index(s.snapshots, l)
	for _, o := range s.snapshots[at+1:] {
		if o.commit.ok() && o.commit.n > l.commit.n {
			return o
		}
	}
	return nil
}

func (s *outputSet) askAgain(l *snapshot) Question {
	var pending number // unknown if only the followers' rows show them
	if l.last.exceeds(l.commit) {
		pending = number{l.last.n - l.commit.n, l.last.from}
	} else if l.waiting.n > 0 {
		pending = l.waiting
	}

	return Question{
		Says: say.Format("leader {} has commit index {} and [[{} ]]{} above it, which is briefly true of any busy leader",
			nameOf(l.by), l.commit.value(), pending.value(), say.Plural(int(pending.n), "entry", "entries")),
		Ask:   "repeat the command after 5 seconds, with the time before each output (date -u; " + commandOf(l.outputs[0].Status) + ")",
		Lines: check.AddQuotes(s.quoteIndexes(l), s.quote(pending.from, "")...),
		About: []*catalogue.Hypothesis{catalogue.NoQuorum, catalogue.NoCommitAdvance},
	}
}

// commandOf returns the command that an output came from.
func commandOf(y *model.Status) string {
	if y.Command != "" && len(y.Command) < 160 {
		return y.Command
	}
	return y.Format
}

// quoteIndexes quotes a leader's commit index and last index.
func (s *outputSet) quoteIndexes(l *snapshot) []model.Quote {
	y, name, commit, last := l.commit.from.Status, nameOf(l.by), l.commit.value(), l.last.value()
	if !l.last.ok() || l.last.from == l.commit.from && len(y.Lines) == 0 {
		return s.quote(l.commit.from, "{}: commit {}[[, last index {}]]", name, commit, last)
	}

	at := l.last.from.Pos
	if l.last.from == l.commit.from {
		at.Line = y.Lines[0]
	}
	return check.AddQuotes(s.quote(l.commit.from, "{}: commit {}", name, commit),
		s.cite(at.Source, at.Line, say.Format("{}: last index {}", name, last))...)
}

// A tally is the replication progress of the voters, as the leader sees it.
type tally struct {
	match  map[*history.Member]uint64
	quorum uint64 // the highest index that a majority has
}

// findQuorumIndex returns the highest index that more than half of the voters have. There must be a voter.
func findQuorumIndex(voters []*history.Member, match map[*history.Member]uint64) uint64 {
	list := make([]uint64, len(voters))
	for i, m := range voters {
		list[i] = match[m]
	}
	slices.Sort(list)
	return list[len(list)-majority.Of(len(list))]
}

// tallyMatches returns the voters' match indexes from the leader's snapshot, or false if any of them is missing.
func (s *outputSet) tallyMatches(l *snapshot) (tally, bool) {
	t := tally{match: map[*history.Member]uint64{}}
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

	t.quorum = findQuorumIndex(s.voters, t.match)
	return t, true
}

// dependsOnLearners reports whether the verdict would change if one of the presumed voters were a learner. Some outputs do
// not distinguish the two.
func (s *outputSet) dependsOnLearners(l *snapshot, t tally) bool {
	above := t.quorum > l.commit.n
	if above && s.unmarked && slices.ContainsFunc(s.voters, func(m *history.Member) bool { return t.match[m] == 0 }) {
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
		if q := findQuorumIndex(rest, t.match); q >= l.commit.n && (q > l.commit.n) != above {
			return true
		}
	}
	return false
}

// decide finds the failure point of a leader's uncommitted entries, or returns false. twice is true if first and last are
// far enough apart to show a stall.
func (s *outputSet) decide(m *history.Member, first, last *snapshot, twice bool) (draft, bool) {
	r := draft{from: first, leader: m, term: last.term, index: last.commit.n + 1}
	r.evidence = s.quoteIndexes(last)
	if first != last {
		r.evidence = check.AddQuotes(r.evidence, s.quoteIndexes(first)...)
	}

	span := say.Words("at that moment")
	if twice {
		span = say.Words("in two outputs")
		if d := last.at - first.at; first.at != model.NoStamp && d > 0 {
			span = say.Clause("for {}", say.Period(time.Duration(d)))
		}
	}

	if t, ok := s.tallyMatches(last); ok {
		switch {
		case s.dependsOnLearners(last, t):
			return r, false
		case t.quorum > last.commit.n && s.isOfOwnTerm(first, last, t):
			r.point = catalogue.NoCommitAdvance
			r.summary = say.Format("a majority of the voters has entry {}, but the commit index of leader {} is stuck at {}",
				say.Stated(last.rows.Pos, t.quorum), nameOf(m), last.commit.value())
			if own, ok := t.match[m]; ok && own < t.quorum {
				says := say.Format("leader {}'s own match index is {}, behind its followers", nameOf(m), say.Stated(last.rows.Pos, own))
				r.causes = append(r.causes, cause{causes.LeaderUnmatched, []*history.Member{m}, says, s.quoteRow(last, m)})
			}

			for _, v := range s.voters {
				if t.match[v] >= t.quorum {
					r.evidence = check.AddQuotes(r.evidence, s.quoteRow(last, v)...)
				}
			}

			r.behind = s.places(last, t)
			return r, true
		case t.quorum > last.commit.n:
			return r, false
		}

		lost := s.findLost(last)
		if !twice && majority.Reached(len(s.voters)-len(lost), len(s.voters)) {
			return r, false
		}

		r.point = catalogue.NoQuorum
		r.summary = say.Format("entry {} of leader {} is acknowledged by less than a majority of the {} voters {}",
			say.Stated(last.commit.from.Pos, r.index), nameOf(m), say.Count(len(s.voters)), span)
		r.causes = s.findCauses(last, t, lost)
		r.behind = s.places(last, t)

		if len(r.causes) == 0 {
			s.leavePointOpen(&r, last, func(m *history.Member) bool { return t.match[m] > last.commit.n })
		} else if r.causes[0].name == causes.Partition {
			r.point = catalogue.NoDelivery
		}
		return r, true
	}
	return s.decideStored(r, last, twice, span)
}

// leavePointOpen makes H1 to H4 suspects, for lagging followers that are not known to be down. A status output has no
// messages, so unsent, lost, unanswered and rejected appends all look the same.
func (s *outputSet) leavePointOpen(r *draft, l *snapshot, has func(*history.Member) bool) {
	var behind, unasked []*history.Member
	for _, m := range s.voters {
		if m == l.by || has(m) {
			continue
		}
		behind = append(behind, m)
		if answered, silent := s.findLast(m); answered == nil && silent == nil {
			unasked = append(unasked, m)
		}
	}

	r.point, r.among = nil, []*catalogue.Hypothesis{catalogue.NoBroadcast, catalogue.NoDelivery, catalogue.NoResponse, catalogue.NoQuorum}
	r.summary += say.Format("; {} {} not acknowledge it", namesOf(behind), say.Plural(len(behind), "does", "do"))
	r.ask = "log the messages between " + l.by.Name +
		" and the other members, since status output has none (see raftdiag explain logging)"
	if len(unasked) > 0 {
		r.ask = "run the same command on " + history.JoinNames(unasked) + " too (" + commandOf(l.outputs[0].Status) +
			") to see whether they are running and have a leader"
		r.on = history.JoinNames(unasked)
	}
}

// isOfOwnTerm reports whether the entry that a majority has is from the leader's own term, the only kind that it commits by
// counting replicas. A leader's last entry always is, because it appends one at the start of its term.
func (s *outputSet) isOfOwnTerm(first, last *snapshot, t tally) bool {
	switch {
	case last.lastTerm.differsFrom(last.term):
		return false
	case last.last.ok() && t.quorum >= last.last.n:
		return true
	}
	return first != last && first.last.ok() && t.quorum >= first.last.n
}

// quoteRow quotes the row for member m in l's table of peers.
func (s *outputSet) quoteRow(l *snapshot, m *history.Member) []model.Quote {
	p := l.peers[m]
	if p == nil || p.Line == 0 {
		return nil
	}

	var says []string
	if p.Match != nil {
		says = append(says, say.Format("match {}", say.Stated(l.rows.Pos, *p.Match)))
	}
	if p.Down {
		says = append(says, "no connection")
	}
	if p.Contact != nil && !p.Self {
		says = append(says, describeContact(p.Contact))
	}

	name := m.Name
	if s.paired[m] {
		name = "a voter that does not respond"
	}
	return s.cite(l.rows.Pos.Source, p.Line, name+": "+strings.Join(says, ", "))
}

func describeContact(c *model.Contact) string {
	if c.Never {
		return "no contact"
	}
	return say.Format("last contact {} ago", say.Period(c.Ago))
}

// findLost returns the voters that l reports as disconnected, never started, or out of contact for too long.
func (s *outputSet) findLost(l *snapshot) []*history.Member {
	var out []*history.Member
	for _, m := range s.voters {
		p := l.peers[m]
		if m == l.by || p == nil {
			continue
		}
		isOverdue := p.Contact != nil && !p.Contact.Never && p.Contact.Ago >= s.maxSilence(l)
		if p.Down || p.Unknown || isOverdue {
			out = append(out, m)
		}
	}
	return out
}

// findLast returns m's last successful and last failed snapshot. Either may be nil.
func (s *outputSet) findLast(m *history.Member) (answered, silent *snapshot) {
	return findLastIn(s.snapshots, m)
}

func findLastIn(snapshots []*snapshot, m *history.Member) (answered, silent *snapshot) {
	for _, l := range snapshots {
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

// isHung reports whether a member accepted the connection of a status command and then sent nothing.
func (s *outputSet) isHung(m *history.Member) bool {
	return slices.ContainsFunc(s.snapshots, func(l *snapshot) bool { return l.by == m && l.isHung })
}

// findCauses returns the common cause of the voters that lack an entry, or nil if the outputs do not show one.
func (s *outputSet) findCauses(l *snapshot, t tally, lost []*history.Member) []cause {
	var down, cut []*history.Member
	var downLines, cutLines []model.Quote
	for _, m := range s.voters {
		if m == l.by || t.match[m] > l.commit.n {
			continue
		}

		answered, silent := s.findLast(m)
		areTermsKnown := answered != nil && answered.term.ok() && l.term.ok()
		isLeaderless := answered != nil && answered.noLeader != nil
		switch {
		case areTermsKnown && answered.term.n > l.term.n: // it ignores this leader
		case isLeaderless && (areTermsKnown || slices.Contains(lost, m)):
			cut = append(cut, m)
			cutLines = check.AddQuotes(check.AddQuotes(cutLines, s.quoteRow(l, m)...),
				s.quoteLeader(answered.noLeader, m.Name+" is running but has no leader")...)
		case answered != nil: // a silent follower that keeps its leader may have a stalled loop or a hung disk
		case s.isHung(m) && s.logged >= len(s.voters): // so may one that accepts connections; its log decides whether it is down
		case silent != nil || slices.Contains(lost, m):
			down = append(down, m)
			downLines = check.AddQuotes(downLines, s.quoteRow(l, m)...)
			if silent != nil {
				downLines = check.AddQuotes(downLines, s.quoteFailure(silent)...)
			}
		}
	}

	switch {
	case majority.LostWithout(len(down), len(s.voters)):
		return []cause{{causes.DeadVoters, down,
			describeSilent(down, len(s.voters)) + ", so no quorum can acknowledge: they are down or unreachable", downLines}}
	case len(cut) > 0 && majority.LostWithout(len(cut)+len(down), len(s.voters)):
		return []cause{{causes.Partition, cut,
			say.Format("{} {} running but cannot exchange messages with leader {}: there is a network partition between them",
				namesOf(cut), say.Plural(len(cut), "is", "are"), nameOf(l.by)), cutLines}}
	}
	return nil
}

func describeSilent(silent []*history.Member, voters int) string {
	return say.Format("{} of {} voters do not respond ({})", say.Count(len(silent)), say.Count(voters), namesOf(silent))
}

// places returns each voter's replication progress, for the report.
func (s *outputSet) places(l *snapshot, t tally) []model.Place {
	out := []model.Place{}
	for _, m := range s.voters {
		p := model.Place{Node: m.Name, Leader: m == l.by, Voter: true, Gate: "matched",
			Status: "blocked", Passed: []string{}, Evidence: s.quoteRow(l, m)}
		if p.Evidence == nil {
			p.Evidence = []model.Quote{}
		}
		p.Summary = say.Format("has entries up to {}", say.Stated(l.rows.Pos, t.match[m]))
		if t.match[m] > l.commit.n {
			p.Status = "passed"
		}
		out = append(out, p)
	}
	return out
}

// decideStored is decide for systems that print no match index. It uses each member's last index, which is an upper bound
// for it.
func (s *outputSet) decideStored(r draft, last *snapshot, twice bool, span say.Value) (draft, bool) {
	voters := len(s.voters)
	if voters == 0 {
		if twice && last.waiting.ok() { // nothing is known about the other members
			r.among = []*catalogue.Hypothesis{catalogue.NoBroadcast, catalogue.NoDelivery,
				catalogue.NoResponse, catalogue.NoQuorum, catalogue.NoCommitAdvance}
			r.summary = say.Format("proposals are pending on leader {}, and its commit index is stuck at {} {}",
				nameOf(r.leader), last.commit.value(), span)
			r.ask, r.on = "run the command that shows each member's log position on every member", "every member"
		}
		return r, len(r.among) > 0
	}

	stored, have, gone := 0, 0, []*history.Member{}
	lost := s.findLost(last)
	var lines []model.Quote
	for _, m := range s.voters {
		answered, silent := s.findLast(m)
		switch {
		case m == last.by:
			stored++
		case answered != nil && answered.last.ok():
			have++
			if answered.last.n > last.commit.n {
				stored++
			}
			lines = check.AddQuotes(lines, s.quote(answered.last.from, "{}: last index {}", nameOf(m), answered.last.value())...)
		case last.peers[m] != nil && last.peers[m].Last != nil && !last.peers[m].Down:
			have++
			if uint64(*last.peers[m].Last) > last.commit.n {
				stored++
			}
			says := say.Format("{}: last index {}", nameOf(m), say.Stated(last.rows.Pos, *last.peers[m].Last))
			lines = check.AddQuotes(lines, s.cite(last.rows.Pos.Source, last.peers[m].Line, says)...)
		case silent != nil:
			gone = append(gone, m)
			lines = check.AddQuotes(lines, s.quoteFailure(silent)...)
		case slices.Contains(lost, m):
			gone = append(gone, m)
			lines = check.AddQuotes(lines, s.quoteRow(last, m)...)
		}
	}

	if have+len(gone)+1 < voters || !twice && majority.Reached(voters-len(gone), voters) {
		return r, false // some voters were not queried, or the entry may be about to commit
	}
	if majority.Reached(stored, voters) {
		return r, false // the outputs do not show whether the leader knows that
	}

	r.point = catalogue.NoQuorum
	r.summary = say.Format("entry {} of leader {} is known to be stored on {} of {} voters {}",
		say.Stated(last.commit.from.Pos, r.index), nameOf(r.leader), say.Count(stored), say.Count(voters), span)
	r.evidence = check.AddQuotes(r.evidence, lines...)
	if majority.LostWithout(len(gone), voters) {
		r.causes = append(r.causes, cause{causes.DeadVoters, gone, describeSilent(gone, voters), lines})
		return r, true
	}

	s.leavePointOpen(&r, last, func(m *history.Member) bool {
		answered, _ := s.findLast(m)
		return answered != nil && answered.last.n > last.commit.n
	})
	return r, true
}
