package snapshots

import (
	"cmp"
	"fmt"
	"net"
	"slices"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/history"
)

// Outputs is what status outputs say of one group.
type Outputs struct {
	o         check.Options
	system    raftdiag.System
	Members   []*history.Member
	byAlias   map[string]*history.Member
	whose     map[*raftdiag.Event]string // who gave the answers that name nobody
	paired    map[*history.Member]bool   // those of which it is not known which of several addresses they have
	Snapshots []*Snapshot                // in order
	// Voters are the members with a vote, as far as the outputs list them. Where
	// learners stand among them without a mark, unmarked is set.
	Voters   []*history.Member
	unmarked bool
	listed   *raftdiag.Event // what lists them
}

// A Snapshot is what one member answered at one moment, to one command or to several.
type Snapshot struct {
	By      *history.Member
	At      raftdiag.Stamp
	Answers []*raftdiag.Event

	Role     raftdiag.Role
	Term     Number
	Last     Number
	Commit   Number
	Applied  Number
	lastTerm Number // of the entry at last
	waiting  Number
	undone   Number
	leader   *history.Member
	noLeader *raftdiag.Event
	peers    map[*history.Member]*raftdiag.Standing
	rows     *raftdiag.Event // of the peers
	contact  *raftdiag.Contact
	Silent   *raftdiag.Event // it gave no answer
	refused  bool
	healthy  *raftdiag.Event
	syncs    *raftdiag.Event // that says how often it synced its log
	election time.Duration
}

// A Number is a number with the answer that holds it.
type Number struct {
	N    uint64
	From *raftdiag.Event
}

func (f Number) Ok() bool { return f.From != nil }

func (l *Snapshot) IsLeader() bool { return l.Role == raftdiag.Leader }

// addAnswer adds what an answer says.
func (l *Snapshot) addAnswer(s *Outputs, e *raftdiag.Event) {
	y := e.Status
	l.Answers = append(l.Answers, e)
	set := func(f *Number, bit raftdiag.Field, n uint64) {
		if e.Has(bit) {
			*f = Number{n, e}
		}
	}
	set(&l.Term, raftdiag.HasTerm, uint64(e.Term))
	set(&l.Last, raftdiag.HasLast, uint64(e.Last))
	set(&l.Commit, raftdiag.HasCommit, uint64(e.Commit))
	set(&l.Applied, raftdiag.HasApplied, uint64(e.Applied))
	if e.Has(raftdiag.HasIndex|raftdiag.HasLogTerm|raftdiag.HasLast) && e.Index == e.Last {
		l.lastTerm = Number{uint64(e.LogTerm), e}
	}
	if y.Waiting != nil {
		l.waiting = Number{*y.Waiting, e}
	}
	if y.Undone != nil {
		l.undone = Number{*y.Undone, e}
	}
	if e.Has(raftdiag.HasRole) {
		l.Role = e.Role
	}
	if y.NoLeader {
		l.noLeader = e
	}
	if len(y.Leader) > 0 {
		l.leader = s.FindMember(y.Leader)
	}
	if len(y.Peers) > 0 && (l.peers == nil || slices.ContainsFunc(y.Peers, func(p raftdiag.Standing) bool {
		return p.Match != nil || p.Contact != nil || p.Last != nil || p.Received != nil
	})) {
		was := l.peers
		l.peers, l.rows = map[*history.Member]*raftdiag.Standing{}, e
		for i := range y.Peers {
			if m := s.FindMember(y.Peers[i].Words); m != nil {
				l.peers[m] = &y.Peers[i]
				if old := was[m]; old != nil {
					l.peers[m] = mergeStandings(old, &y.Peers[i])
				}
			}
		}
	}
	if y.Contact != nil {
		l.contact = y.Contact
	}
	if y.Failed != "" {
		l.Silent, l.refused = e, l.refused || y.Refused
	}
	if y.Syncs != nil {
		l.syncs = e
	}
	if y.Healthy {
		l.healthy = e
	}
	l.election = max(l.election, y.Election)
	if l.At == raftdiag.NoStamp {
		l.At = e.Time
	}
}

// mergeStandings is what two outputs of one look say of a member.
func mergeStandings(a, b *raftdiag.Standing) *raftdiag.Standing {
	x := *b
	x.Match, x.Next, x.Last, x.Contact = cmp.Or(b.Match, a.Match), cmp.Or(b.Next, a.Next), cmp.Or(b.Last, a.Last), cmp.Or(b.Contact, a.Contact)
	x.Sent, x.Received, x.Down = cmp.Or(b.Sent, a.Sent), cmp.Or(b.Received, a.Received), a.Down || b.Down
	return &x
}

// together is how long the outputs of one look may be apart.
const snapshotWithin = raftdiag.Stamp(1500 * time.Millisecond)

// includes reports whether an answer belongs to the look: another command, at the same
// moment as far as one can tell.
func (l *Snapshot) includes(e *raftdiag.Event) bool {
	newest := l.Answers[len(l.Answers)-1]
	if slices.ContainsFunc(l.Answers, func(o *raftdiag.Event) bool { return o.Status.Format == e.Status.Format }) {
		return false
	}
	if e.Time != raftdiag.NoStamp && newest.Time != raftdiag.NoStamp {
		return e.Time-newest.Time <= snapshotWithin && newest.Time-e.Time <= snapshotWithin
	}
	return e.Pos.Source == newest.Pos.Source
}

// TrimScheme is a word for a node without what an address may have in front.
func TrimScheme(w string) string {
	for _, scheme := range []string{"https://", "http://", "tcp:", "ssl:", "unix://"} {
		w = strings.TrimPrefix(w, scheme)
	}
	return strings.TrimSuffix(w, "/")
}

// HostOf is the host of an address that others can reach, or a name; else empty.
func HostOf(w string) string {
	host, _, err := net.SplitHostPort(w)
	if err != nil {
		host = w
	}
	if ip := net.ParseIP(strings.Trim(host, "[]")); host == "localhost" || ip != nil && (ip.IsLoopback() || ip.IsUnspecified()) {
		return ""
	}
	return host
}

// Read puts the answers of one group together. known are the nodes that the logs
// show, whose names are taken over.
func Read(answers []*raftdiag.Event, known []raftdiag.NodeState, o check.Options) *Outputs {
	s := &Outputs{o: o, byAlias: map[string]*history.Member{}, paired: map[*history.Member]bool{}}
	sets := history.NewAliasSets()
	all := func(words []string) {
		words = withoutLocalAddresses(words)
		for i, w := range words {
			sets.Find(TrimScheme(w))
			if i > 0 {
				sets.Join(TrimScheme(words[0]), TrimScheme(w))
			}
		}
	}
	s.whose = identifyByCommand(answers)
	for _, e := range answers {
		all(s.Self(e))
		all(e.Status.Leader)
		for _, p := range e.Status.Peers {
			all(p.Words)
		}
		s.system = cmp.Or(s.system, e.Status.System)
	}
	named := map[string]string{} // by host or word, as the logs call it
	for _, n := range known {
		for _, w := range append([]string{n.Node}, n.Also...) {
			named[TrimScheme(w)] = n.Node
			if host := HostOf(TrimScheme(w)); host != "" && history.KindOf(TrimScheme(w)) == history.AddressAlias {
				named[host] = n.Node
			}
		}
	}
	s.joinSameHost(sets)
	roots := map[string]*history.Member{}
	for _, w := range generic.SortedKeys(sets.Parent) {
		root := sets.Find(w)
		m := roots[root]
		if m == nil {
			m = &history.Member{}
			roots[root] = m
			s.Members = append(s.Members, m)
		}
		m.Aliases = append(m.Aliases, w)
		s.byAlias[w] = m
	}
	for _, m := range s.Members {
		slices.Sort(m.Aliases)
		m.Name = m.ChooseName()
		for _, w := range m.Aliases {
			if name := cmp.Or(named[w], named[inDecimal(w)], named[HostOf(w)]); name != "" {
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
			m.Name = cmp.Or(named[m.Name], m.Name, "the node that was asked")
		case m.Name == "" || m.Name[0] == 0:
			m.Name = "the node that was asked"
		}
	}
	slices.SortFunc(s.Members, func(a, b *history.Member) int { return strings.Compare(a.Name, b.Name) })
	for i, m := range s.Members {
		m.Index = i
	}
	newest := map[*history.Member]*Snapshot{}
	for _, e := range answers {
		by := s.FindMember(s.Self(e))
		if l := newest[by]; by != nil && l != nil && l.includes(e) {
			l.addAnswer(s, e)
			continue
		}
		l := &Snapshot{By: by}
		l.addAnswer(s, e)
		newest[by] = l
		s.Snapshots = append(s.Snapshots, l)
	}
	s.sortSnapshots()
	s.findVoters()
	s.deriveContacts()
	return s
}

// deriveContacts finds by the bytes that came from each peer between two looks whom a member did
// not hear for so long, though it sent to it.
func (s *Outputs) deriveContacts() {
	for _, m := range s.Members {
		var before *Snapshot
		for _, l := range s.snapshotsOf(m) {
			if before != nil && before.At != raftdiag.NoStamp && l.At > before.At {
				for who, p := range l.peers {
					was := before.peers[who]
					if was == nil || was.Received == nil || was.Sent == nil || p.Received == nil || p.Sent == nil || *p.Received != *was.Received || *p.Sent <= *was.Sent {
						continue
					}
					heard := *p
					heard.Contact = &raftdiag.Contact{Ago: time.Duration(l.At - before.At)}
					l.peers[who] = &heard
				}
			}
			before = l
		}
	}
}

// unnamedFile begins the word for a node that only the file of its answers names.
const unnamedFile = "\x00file "

// identifyByCommand finds who gave the answers that name nobody: one command of curl in one file
// asks one node, whatever comes back, and so does a command that is repeated by a loop.
func identifyByCommand(answers []*raftdiag.Event) map[*raftdiag.Event]string {
	key := make([]string, len(answers))
	named := map[string]string{}
	for i, e := range answers {
		y := e.Status
		switch {
		case y.Command == "":
			continue
		case strings.Contains(y.Command, "curl ") && strings.Count(y.Command, "://") == 1:
			key[i] = unnamedFile + e.Pos.Source + "\x00" + y.Command
		case i > 0 && !y.Typed && answers[i-1].Pos.Source == e.Pos.Source && answers[i-1].Status.Command == y.Command && len(y.Self) == 0 && len(answers[i-1].Status.Self) == 0 && y.Begin != answers[i-1].Status.Begin:
			if key[i-1] == "" {
				key[i-1] = fmt.Sprintf("%s%s\x00%d", unnamedFile, e.Pos.Source, answers[i-1].Status.Begin)
			}
			key[i] = key[i-1]
		}
		if key[i] != "" && len(y.Self) > 0 && named[key[i]] == "" {
			named[key[i]] = y.Self[0]
		}
	}
	out := map[*raftdiag.Event]string{}
	for i, e := range answers {
		if key[i] != "" && len(e.Status.Self) == 0 {
			out[e] = cmp.Or(named[key[i]], key[i])
		}
	}
	return out
}

// fileName is the name of a file without its directory and its ending.
func fileName(path string) string {
	path = path[strings.LastIndexAny(path, "/\\")+1:]
	name, _, _ := strings.Cut(path, ".")
	return name
}

// inDecimal is an id in hexadecimal digits as Raft's library writes it in logs.
func inDecimal(w string) string {
	var n uint64
	if len(w) < 8 || len(w) > 16 {
		return ""
	}
	if _, err := fmt.Sscanf(w, "%x", &n); err != nil || fmt.Sprintf("%x", n) != w {
		return ""
	}
	return fmt.Sprint(n)
}

// Self are the words for the node that answered.
func (s *Outputs) Self(e *raftdiag.Event) []string {
	if w := s.whose[e]; w != "" {
		return []string{w}
	}
	words := selfOf(e)
	if len(words) > 0 && len(withoutLocalAddresses(words)) == 0 {
		return []string{unnamedFile + e.Pos.Source + "\x00" + words[0]} // each host has this address
	}
	return words
}

// withoutLocalAddresses are words for a node without the addresses that every host has.
func withoutLocalAddresses(words []string) []string {
	return slices.DeleteFunc(slices.Clone(words), func(w string) bool { return w != "" && w[0] != 0 && HostOf(TrimScheme(w)) == "" })
}

// selfOf are the words of an answer for the node that gave it. Where nothing names it, a leader is
// known by its term, for there is one in each.
func selfOf(e *raftdiag.Event) []string {
	switch {
	case len(e.Status.Self) > 0:
		return e.Status.Self
	case e.Writer != "":
		return []string{e.Writer}
	case e.Role == raftdiag.Leader && e.Has(raftdiag.HasTerm):
		return []string{fmt.Sprintf("%s of term %d", unnamedLeader, e.Term)}
	}
	return []string{fmt.Sprintf("\x00%s:%d", e.Pos.Source, e.Pos.Line)} // it may be any
}

// unnamedLeader begins the word for a leader that no output names.
const unnamedLeader = "\x00leader"

// joinSameHost joins words for one host, unless it has several nodes.
func (s *Outputs) joinSameHost(sets *history.AliasSets) {
	hosts := map[string][]string{}
	for w := range sets.Parent {
		if host := HostOf(w); host != "" && w[0] != 0 {
			hosts[host] = append(hosts[host], w)
		}
	}
	for _, host := range generic.SortedKeys(hosts) {
		ids := map[string]bool{}
		for _, w := range hosts[host] {
			for _, o := range sets.AliasesOf(w) {
				if history.KindOf(o) == history.IDAlias {
					ids[o] = true
				}
			}
		}
		if len(ids) > 1 {
			continue
		}
		for _, w := range hosts[host][1:] {
			sets.Join(hosts[host][0], w)
		}
	}
}

// FindMember is the one that words mean; nil without words.
func (s *Outputs) FindMember(words []string) *history.Member {
	for _, w := range words {
		if m := s.byAlias[TrimScheme(w)]; m != nil {
			return m
		}
	}
	return nil
}

// sortSnapshots puts the looks into the order of time. Where an output has none, its numbers
// tell: terms and indexes rise.
func (s *Outputs) sortSnapshots() {
	timed := !slices.ContainsFunc(s.Snapshots, func(l *Snapshot) bool { return l.At == raftdiag.NoStamp })
	slices.SortStableFunc(s.Snapshots, func(a, b *Snapshot) int {
		if timed {
			return cmp.Compare(a.At, b.At)
		}
		if a.By != b.By || a.Silent != nil || b.Silent != nil {
			return 0
		}
		both := func(x, y Number) int {
			if !x.Ok() || !y.Ok() {
				return 0
			}
			return cmp.Compare(x.N, y.N)
		}
		return cmp.Or(both(a.Term, b.Term), both(a.Applied, b.Applied), both(a.Commit, b.Commit), both(a.Last, b.Last))
	})
}

// findVoters finds the voters.
func (s *Outputs) findVoters() {
	learners, lists := map[*history.Member]bool{}, map[*history.Member]bool{}
	for _, l := range s.Snapshots {
		for _, e := range l.Answers {
			for _, p := range e.Status.Peers {
				if m := s.FindMember(p.Words); m != nil && p.Learner {
					learners[m] = true
				}
			}
			if !e.Status.Complete {
				continue
			}
			marked := marksLearners(e.Status.Format)
			if s.listed != nil && !marked && !s.unmarked {
				continue // a list that tells them apart decides
			}
			clear(lists)
			for _, p := range e.Status.Peers {
				if m := s.FindMember(p.Words); m != nil {
					lists[m] = true
				}
			}
			s.listed, s.unmarked = e, !marked
		}
	}
	for _, m := range s.Members {
		if lists[m] && !learners[m] {
			s.Voters = append(s.Voters, m)
		}
	}
	if len(learners) > 0 {
		s.unmarked = false
	}
	s.identifySilent()
}

// identifySilent finds out who the members are that never answer, where the leader lists ids
// and the commands name addresses: as many voters are unheard of as addresses are silent.
// Which is which is not known, unless there is one.
func (s *Outputs) identifySilent() {
	seen, silent := map[*history.Member]bool{}, []*history.Member{}
	for _, l := range s.Snapshots {
		if l.By == nil || seen[l.By] {
			continue
		}
		seen[l.By] = true
		if len(s.snapshotsOf(l.By)) == 0 && !slices.Contains(s.Voters, l.By) {
			silent = append(silent, l.By)
		}
	}
	var unheard []*history.Member
	for _, m := range s.Voters {
		if !seen[m] {
			unheard = append(unheard, m)
		}
	}
	if len(silent) == 0 || len(silent) != len(unheard) {
		return
	}
	for i, m := range unheard {
		m.Aliases = append(m.Aliases, silent[i].Aliases...)
		m.Name = silent[i].Name
		for _, l := range s.Snapshots {
			if l.By == silent[i] {
				l.By = m
			}
		}
		s.paired[m] = len(unheard) > 1
	}
	s.Members = slices.DeleteFunc(s.Members, func(m *history.Member) bool { return slices.Contains(silent, m) })
}

// marksLearners reports whether a format tells learners from voters.
func marksLearners(format string) bool {
	return format != "etcd /debug/vars" && format != "etcd /metrics" && format != "raft status"
}

// snapshotsOf are the looks at one member in which it answered, in order.
func (s *Outputs) snapshotsOf(m *history.Member) []*Snapshot {
	var out []*Snapshot
	for _, l := range s.Snapshots {
		if l.By == m && m != nil && l.Silent == nil {
			out = append(out, l)
		}
	}
	return out
}

// minDistance is how far apart two looks must be to show that something stands still.
func (l *Snapshot) minDistance() raftdiag.Stamp {
	return max(raftdiag.Stamp(2*l.election), raftdiag.Stamp(2*time.Second))
}

// areApart reports whether two looks at one member are at least two election timeouts
// apart: by their times, by how long ago somebody was heard, or because they were typed
// one after the other.
func areApart(a, b *Snapshot) bool {
	least := a.minDistance()
	if a.At != raftdiag.NoStamp && b.At != raftdiag.NoStamp {
		return b.At-a.At >= least
	}
	for m, p := range a.peers {
		if q := b.peers[m]; q != nil && p.Contact != nil && q.Contact != nil && raftdiag.Stamp(q.Contact.Ago-p.Contact.Ago) >= least {
			return true
		}
	}
	x, y := a.Answers[0], b.Answers[0]
	if x.Pos.Source == y.Pos.Source {
		return x.Status.Typed && y.Status.Typed
	}
	return y.Status.Saved-x.Status.Saved >= least || x.Status.Saved-y.Status.Saved >= least
}

// silence is how long a member of a system may not be heard before it counts as lost.
func (s *Outputs) silence(l *Snapshot) time.Duration {
	switch {
	case l.election > 0:
		return 2 * l.election
	case s.system == raftdiag.NATS || s.system == raftdiag.Kafka:
		return 10 * time.Second
	}
	return 5 * time.Second
}

// Quote cites the line of an answer that holds its main number.
func (s *Outputs) Quote(e *raftdiag.Event, says string, args ...any) []raftdiag.Quote {
	if e == nil {
		return nil
	}
	return s.cite(e.Pos.Source, e.Pos.Line, fmt.Sprintf(says, args...))
}

// quoteLeader cites the line that tells of the leader.
func (s *Outputs) quoteLeader(e *raftdiag.Event, says string) []raftdiag.Quote {
	return s.cite(e.Pos.Source, cmp.Or(e.Status.LeaderLine, e.Pos.Line), says)
}

func (s *Outputs) cite(source string, line int64, says string) []raftdiag.Quote {
	q := raftdiag.Quote{Source: source, Line: line, Says: says}
	if s.o.Text != nil {
		q.Text = s.o.Text(raftdiag.Position{Source: source, Line: line})
	}
	return []raftdiag.Quote{q}
}
