package statuses

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
)

// An outputSet holds the status outputs of one group, attributed to its members.
type outputSet struct {
	o            check.Options
	system       model.System
	logged       int // how many members have a log beside the outputs
	members      []*history.Member
	byAlias      map[string]*history.Member
	inferredSelf map[*model.Event][]string // the inferred aliases for outputs that do not name their member
	paired       map[*history.Member]bool  // matched arbitrarily to one of several unresponsive addresses
	snapshots    []*snapshot               // in order
	// voters are the voting members, as far as the outputs list them. unmarked is set if they may include learners.
	voters   []*history.Member
	unmarked bool
	listed   *model.Event // the output that lists the voters
}

// A snapshot is one member's state at one moment, from one or more commands.
type snapshot struct {
	by      *history.Member
	at      model.Stamp
	outputs []*model.Event

	role      model.Role
	term      number
	last      number
	commit    number
	applied   number
	lastTerm  number // of the entry at last
	waiting   number
	unapplied number
	leader    *history.Member
	noLeader  *model.Event
	peers     map[*history.Member]*model.Standing
	rows      *model.Event // the output that peers comes from
	silent    *model.Event // the command that failed, if any
	refused   bool
	isHung    bool // see outputSet.isHung
	healthy   *model.Event
	election  time.Duration
}

// A number is an optional value with the output that it comes from. If it is unknown, from is nil and n is 0.
type number struct {
	n    uint64
	from *model.Event
}

func (f number) ok() bool { return f.from != nil }

// value returns the number for a sentence, where it is missing if it is unknown.
func (f number) value() say.Value {
	if !f.ok() {
		return say.Value{}
	}
	return say.Stated(f.from.Pos, f.n)
}

// These comparisons are false unless both numbers are known.
func (f number) equals(o number) bool      { return f.ok() && o.ok() && f.n == o.n }
func (f number) differsFrom(o number) bool { return f.ok() && o.ok() && f.n != o.n }
func (f number) exceeds(o number) bool     { return f.ok() && o.ok() && f.n > o.n }

func (l *snapshot) isLeader() bool { return l.role == model.Leader }

// addOutput merges an output into the snapshot.
func (l *snapshot) addOutput(s *outputSet, e *model.Event) {
	y := e.Status
	l.outputs = append(l.outputs, e)
	set := func(f *number, bit model.Field, n uint64) {
		if e.Has(bit) {
			*f = number{n, e}
		}
	}

	set(&l.term, model.HasTerm, uint64(e.Term))
	set(&l.last, model.HasLast, uint64(e.Last))
	set(&l.commit, model.HasCommit, uint64(e.Commit))
	set(&l.applied, model.HasApplied, uint64(e.Applied))
	if e.Has(model.HasIndex|model.HasLogTerm|model.HasLast) && e.Index == e.Last {
		l.lastTerm = number{uint64(e.LogTerm), e}
	}
	if y.Waiting != nil {
		l.waiting = number{*y.Waiting, e}
	}
	if y.Undone != nil {
		l.unapplied = number{*y.Undone, e}
	}

	if e.Has(model.HasRole) {
		l.role = e.Role
	}
	if y.NoLeader {
		l.noLeader = e
	}
	if len(y.Leader) > 0 {
		l.leader = s.findMember(y.Leader)
	}

	if len(y.Peers) > 0 && (l.peers == nil || slices.ContainsFunc(y.Peers, func(p model.Standing) bool {
		return p.Match != nil || p.Last != nil || p.Contact != nil || p.Received != nil
	})) {
		was := l.peers
		l.peers, l.rows = map[*history.Member]*model.Standing{}, e
		for i := range y.Peers {
			if m := s.findMember(y.Peers[i].Words); m != nil {
				l.peers[m] = &y.Peers[i]
				if old := was[m]; old != nil {
					l.peers[m] = mergePeerRows(old, &y.Peers[i])
				}
			}
		}
	}

	if y.Failed != "" {
		l.silent, l.refused = e, l.refused || y.Refused
		l.isHung = l.isHung || strings.HasSuffix(y.Failed, "with 0 bytes received") // curl reports a connect timeout differently
	}
	if y.Healthy {
		l.healthy = e
	}

	l.election = max(l.election, y.Election)
	if l.at == model.NoStamp {
		l.at = e.Time
	}
}

// mergePeerRows merges two outputs' rows for the same peer, preferring b.
func mergePeerRows(a, b *model.Standing) *model.Standing {
	x := *b
	x.Match, x.Next, x.Last, x.Contact = cmp.Or(b.Match, a.Match), cmp.Or(b.Next, a.Next), cmp.Or(b.Last, a.Last), cmp.Or(b.Contact, a.Contact)
	x.Sent, x.Received, x.Down = cmp.Or(b.Sent, a.Sent), cmp.Or(b.Received, a.Received), a.Down || b.Down
	return &x
}

// snapshotWithin is the longest time between consecutive outputs of one snapshot.
const snapshotWithin = model.Stamp(1500 * time.Millisecond)

// includes reports whether an output belongs to the snapshot: it comes from a different command, run at about the same time.
func (l *snapshot) includes(e *model.Event) bool {
	newest := l.outputs[len(l.outputs)-1]
	if slices.ContainsFunc(l.outputs, func(o *model.Event) bool { return o.Status.Format == e.Status.Format }) {
		return false
	}
	if e.Time != model.NoStamp && newest.Time != model.NoStamp {
		return e.Time-newest.Time <= snapshotWithin && newest.Time-e.Time <= snapshotWithin
	}
	return e.Pos.Source == newest.Pos.Source
}

// Read attributes the outputs of one group to members, and merges them into snapshots. Members that are among known, the
// nodes of the logs, keep their names from there.
func Read(outputs []*model.Event, known []model.NodeState, o check.Options) *outputSet {
	s := &outputSet{o: o, byAlias: map[string]*history.Member{}, paired: map[*history.Member]bool{}}
	sets := history.NewAliasSets()
	all := func(words []string) {
		words = withoutLocalAddresses(words)
		for i, w := range words {
			sets.Find(trimScheme(w))
			if i > 0 {
				sets.Join(trimScheme(words[0]), trimScheme(w))
			}
		}
	}

	named := map[string]string{} // the name in the logs, by host or alias
	for _, n := range known {
		if n.Logged {
			s.logged++
		}
		for _, w := range append([]string{n.Node}, n.Also...) {
			named[trimScheme(w)] = n.Node
			if host := hostOf(trimScheme(w)); host != "" && history.KindOf(trimScheme(w)) == history.AddressAlias {
				named[host] = n.Node
			}
		}
	}

	s.inferredSelf = identifyByCommand(outputs)
	s.identifyScrapes(outputs, known, named)
	for _, e := range outputs {
		all(s.self(e))
		all(e.Status.Leader)
		for _, p := range e.Status.Peers {
			all(p.Words)
		}
		s.system = cmp.Or(s.system, e.Status.System)
	}

	s.joinSameHost(sets)
	roots := map[string]*history.Member{}
	for _, w := range generic.SortedKeys(sets.Parent) {
		root := sets.Find(w)
		m := roots[root]
		if m == nil {
			m = &history.Member{}
			roots[root] = m
			s.members = append(s.members, m)
		}
		m.Aliases = append(m.Aliases, w)
		s.byAlias[w] = m
	}

	for _, m := range s.members {
		slices.Sort(m.Aliases)
		m.Name = m.ChooseName()
		for _, w := range m.Aliases {
			if name := cmp.Or(named[w], named[inDecimal(w)], named[hostOf(w)]); name != "" {
				m.Name = name
				break
			}
		}

		switch {
		case strings.HasPrefix(m.Name, unnamedLeader):
			m.Name = "the leader"
		case strings.HasPrefix(m.Name, unnamedFile):
			file, _, _ := strings.Cut(m.Name[len(unnamedFile):], "\x00")
			m.Name = strings.TrimLeft(strings.TrimPrefix(fileName(file), "status"), "-_. ")
			m.Name = cmp.Or(named[m.Name], m.Name, phrase.UnnamedNode)
		case m.Name == "" || m.Name[0] == 0:
			m.Name = phrase.UnnamedNode
		}
	}

	slices.SortFunc(s.members, func(a, b *history.Member) int { return strings.Compare(a.Name, b.Name) })
	for i, m := range s.members {
		m.Index = i
	}

	newest := map[*history.Member]*snapshot{}
	for _, e := range outputs {
		by := s.findMember(s.self(e))
		if l := newest[by]; by != nil && l != nil && l.includes(e) {
			l.addOutput(s, e)
			continue
		}
		l := &snapshot{by: by}
		l.addOutput(s, e)
		newest[by] = l
		s.snapshots = append(s.snapshots, l)
	}

	s.sortSnapshots()
	s.findVoters()
	s.deriveContacts()
	return s
}

// deriveContacts infers the time since a peer's last contact from byte counters: between two snapshots, the member sent to
// the peer but received nothing.
func (s *outputSet) deriveContacts() {
	for _, m := range s.members {
		var before *snapshot
		for _, l := range s.snapshotsOf(m) {
			if before != nil && before.at != model.NoStamp && l.at > before.at {
				for who, p := range l.peers {
					if !isUnresponsive(before.peers[who], p) {
						continue
					}
					heard := *p
					heard.Contact = &model.Contact{Ago: time.Duration(l.at - before.at)}
					l.peers[who] = &heard
				}
			}
			before = l
		}
	}
}

// isUnresponsive reports whether bytes were sent to a peer between two of its rows, and none received.
func isUnresponsive(before, after *model.Standing) bool {
	hasCounters := func(p *model.Standing) bool { return p != nil && p.Sent != nil && p.Received != nil }
	if !hasCounters(before) || !hasCounters(after) {
		return false
	}
	return *after.Sent > *before.Sent && *after.Received == *before.Received
}

// sortSnapshots sorts the snapshots by time. If any lacks a timestamp, it orders those of each member by term and indexes,
// which only rise.
func (s *outputSet) sortSnapshots() {
	timed := !slices.ContainsFunc(s.snapshots, func(l *snapshot) bool { return l.at == model.NoStamp })
	slices.SortStableFunc(s.snapshots, func(a, b *snapshot) int {
		if timed {
			return cmp.Compare(a.at, b.at)
		}
		if a.by != b.by || a.silent != nil || b.silent != nil {
			return 0
		}
		both := func(x, y number) int {
			if !x.ok() || !y.ok() {
				return 0
			}
			return cmp.Compare(x.n, y.n)
		}
		return cmp.Or(both(a.term, b.term), both(a.applied, b.applied), both(a.commit, b.commit), both(a.last, b.last))
	})
}

// findVoters sets s.voters from the newest reliable member list.
func (s *outputSet) findVoters() {
	learners, lists := map[*history.Member]bool{}, map[*history.Member]bool{}
	for _, l := range s.snapshots {
		for _, e := range l.outputs {
			for _, p := range e.Status.Peers {
				if m := s.findMember(p.Words); m != nil && p.Learner {
					learners[m] = true
				}
			}

			if !e.Status.Complete {
				continue
			}

			marked := marksLearners(e.Status.Format)
			if s.listed != nil && !marked && !s.unmarked {
				continue // prefer a list that marks learners
			}
			if s.listed != nil && marked != s.unmarked && lagsBehindLeader(e, s.listed) {
				continue
			}

			clear(lists)
			for _, p := range e.Status.Peers {
				if m := s.findMember(p.Words); m != nil {
					lists[m] = true
				}
			}
			s.listed, s.unmarked = e, !marked
		}
	}

	for _, m := range s.members {
		if lists[m] && !learners[m] {
			s.voters = append(s.voters, m)
		}
	}

	if len(learners) > 0 {
		s.unmarked = false
	}
	s.identifySilent()
}

// lagsBehindLeader reports whether e comes from a member that may not have the leader's configuration yet.
func lagsBehindLeader(e, leader *model.Event) bool {
	return e.Has(model.HasCommit) && e.Commit < leader.Commit && leader.Role == model.Leader && e.Term <= leader.Term
}

// marksLearners reports whether a format distinguishes learners from voters.
func marksLearners(format string) bool {
	return format != "etcd /debug/vars" && format != "etcd /metrics" && format != "raft status"
}

// snapshotsOf returns the snapshots of one member in which it answered, in order.
func (s *outputSet) snapshotsOf(m *history.Member) []*snapshot {
	return generic.Filter(s.snapshots, func(l *snapshot) bool { return l.by == m && m != nil && l.silent == nil })
}

// minDistance is how far apart two snapshots must be to show a stall.
func (l *snapshot) minDistance() model.Stamp {
	return max(model.Stamp(2*l.election), model.Stamp(2*time.Second))
}

// areApart reports whether two snapshots of one member are at least two election timeouts apart. Without timestamps it uses
// the growth of a peer's time since last contact, separately typed commands, or the times at which the files were saved.
func areApart(a, b *snapshot) bool {
	least := a.minDistance()
	if a.at != model.NoStamp && b.at != model.NoStamp {
		return b.at-a.at >= least
	}

	for m, p := range a.peers {
		q := b.peers[m]
		haveContacts := q != nil && p.Contact != nil && q.Contact != nil
		if haveContacts && model.Stamp(q.Contact.Ago-p.Contact.Ago) >= least {
			return true
		}
	}

	x, y := a.outputs[0], b.outputs[0]
	if x.Pos.Source == y.Pos.Source {
		return x.Status.Typed && y.Status.Typed
	}
	return y.Status.Saved-x.Status.Saved >= least || x.Status.Saved-y.Status.Saved >= least
}

// maxSilence returns how long a member may be out of contact before it counts as lost.
func (s *outputSet) maxSilence(l *snapshot) time.Duration {
	switch {
	case l.election > 0:
		return 2 * l.election
	case s.system == model.NATS || s.system == model.Kafka:
		return 10 * time.Second
	}
	return 5 * time.Second
}

// quote cites the main line of an output.
func (s *outputSet) quote(e *model.Event, says say.Phrase, values ...say.Value) []model.Quote {
	if e == nil {
		return nil
	}
	return s.cite(e.Pos.Source, e.Pos.Line, say.Format(says, values...))
}

// quoteFailure cites the command of a snapshot that has failed.
func (s *outputSet) quoteFailure(l *snapshot) []model.Quote {
	return s.quote(l.silent, "{} does not respond: {}", nameOf(l.by), say.Input(phrase.Shorten(l.silent.Status.Failed)))
}

func nameOf(m *history.Member) say.Value { return say.Input(m.Name) }

func namesOf(members []*history.Member) say.Value { return say.Input(history.JoinNames(members)) }

// quoteLeader cites the output's line about the leader.
func (s *outputSet) quoteLeader(e *model.Event, says string) []model.Quote {
	return s.cite(e.Pos.Source, cmp.Or(e.Status.LeaderLine, e.Pos.Line), says)
}

func (s *outputSet) cite(source string, line int64, says string) []model.Quote {
	q := model.Quote{Source: source, Line: line, Says: says}
	if s.o.Text != nil {
		q.Text = s.o.Text(model.Position{Source: source, Line: line})
	}
	return []model.Quote{q}
}
