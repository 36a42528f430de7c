package statuses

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
	"github.com/raftdiag/raftdiag/hypotheses/internal/serverlogs/history"
	"github.com/raftdiag/raftdiag/internal/phrase"
)

// Outputs is what status outputs say of one group.
type Outputs struct {
	o         check.Options
	system    raftdiag.System
	logged    int // how many members have a log beside the outputs
	members   []*history.Member
	byAlias   map[string]*history.Member
	whose     map[*raftdiag.Event][]string // who gave the answers that name nobody
	paired    map[*history.Member]bool     // those of which it is not known which of several addresses they have
	snapshots []*snapshot                  // in order
	// voters are the members with a vote, as far as the outputs list them. Where
	// learners stand among them without a mark, unmarked is set.
	voters   []*history.Member
	unmarked bool
	listed   *raftdiag.Event // what lists them
}

// A snapshot is what one member answered at one moment, to one command or to several.
type snapshot struct {
	by      *history.Member
	at      raftdiag.Stamp
	answers []*raftdiag.Event

	role     raftdiag.Role
	term     number
	last     number
	commit   number
	applied  number
	lastTerm number // of the entry at last
	waiting  number
	undone   number
	leader   *history.Member
	noLeader *raftdiag.Event
	peers    map[*history.Member]*raftdiag.Standing
	rows     *raftdiag.Event // of the peers
	silent   *raftdiag.Event // it gave no answer
	refused  bool
	isHung   bool // see Outputs.isHung
	healthy  *raftdiag.Event
	election time.Duration
}

// A number is a number with the answer that holds it.
type number struct {
	n    uint64
	from *raftdiag.Event
}

func (f number) ok() bool { return f.from != nil }

func (l *snapshot) isLeader() bool { return l.role == raftdiag.Leader }

// addAnswer adds what an answer says.
func (l *snapshot) addAnswer(s *Outputs, e *raftdiag.Event) {
	y := e.Status
	l.answers = append(l.answers, e)
	set := func(f *number, bit raftdiag.Field, n uint64) {
		if e.Has(bit) {
			*f = number{n, e}
		}
	}
	set(&l.term, raftdiag.HasTerm, uint64(e.Term))
	set(&l.last, raftdiag.HasLast, uint64(e.Last))
	set(&l.commit, raftdiag.HasCommit, uint64(e.Commit))
	set(&l.applied, raftdiag.HasApplied, uint64(e.Applied))
	if e.Has(raftdiag.HasIndex|raftdiag.HasLogTerm|raftdiag.HasLast) && e.Index == e.Last {
		l.lastTerm = number{uint64(e.LogTerm), e}
	}
	if y.Waiting != nil {
		l.waiting = number{*y.Waiting, e}
	}
	if y.Undone != nil {
		l.undone = number{*y.Undone, e}
	}
	if e.Has(raftdiag.HasRole) {
		l.role = e.Role
	}
	if y.NoLeader {
		l.noLeader = e
	}
	if len(y.Leader) > 0 {
		l.leader = s.findMember(y.Leader)
	}
	if len(y.Peers) > 0 && (l.peers == nil || slices.ContainsFunc(y.Peers, func(p raftdiag.Standing) bool {
		return p.Match != nil || p.Contact != nil || p.Last != nil || p.Received != nil
	})) {
		was := l.peers
		l.peers, l.rows = map[*history.Member]*raftdiag.Standing{}, e
		for i := range y.Peers {
			if m := s.findMember(y.Peers[i].Words); m != nil {
				l.peers[m] = &y.Peers[i]
				if old := was[m]; old != nil {
					l.peers[m] = mergeStandings(old, &y.Peers[i])
				}
			}
		}
	}
	if y.Failed != "" {
		l.silent, l.refused = e, l.refused || y.Refused
		l.isHung = l.isHung || strings.HasSuffix(y.Failed, "with 0 bytes received") // curl has other words for a connection that times out
	}
	if y.Healthy {
		l.healthy = e
	}
	l.election = max(l.election, y.Election)
	if l.at == raftdiag.NoStamp {
		l.at = e.Time
	}
}

// mergeStandings returns what two outputs of one snapshot say of a member.
func mergeStandings(a, b *raftdiag.Standing) *raftdiag.Standing {
	x := *b
	x.Match, x.Next, x.Last, x.Contact = cmp.Or(b.Match, a.Match), cmp.Or(b.Next, a.Next), cmp.Or(b.Last, a.Last), cmp.Or(b.Contact, a.Contact)
	x.Sent, x.Received, x.Down = cmp.Or(b.Sent, a.Sent), cmp.Or(b.Received, a.Received), a.Down || b.Down
	return &x
}

// together is how long the outputs of one snapshot may be apart.
const snapshotWithin = raftdiag.Stamp(1500 * time.Millisecond)

// includes reports whether an answer belongs to the snapshot: another command, at the same
// moment as far as one can tell.
func (l *snapshot) includes(e *raftdiag.Event) bool {
	newest := l.answers[len(l.answers)-1]
	if slices.ContainsFunc(l.answers, func(o *raftdiag.Event) bool { return o.Status.Format == e.Status.Format }) {
		return false
	}
	if e.Time != raftdiag.NoStamp && newest.Time != raftdiag.NoStamp {
		return e.Time-newest.Time <= snapshotWithin && newest.Time-e.Time <= snapshotWithin
	}
	return e.Pos.Source == newest.Pos.Source
}

// trimScheme returns an alias of a node without what an address may have in front.
func trimScheme(w string) string {
	for _, scheme := range []string{"https://", "http://", "tcp:", "ssl:", "unix://"} {
		w = strings.TrimPrefix(w, scheme)
	}
	return strings.TrimSuffix(w, "/")
}

// hostOf returns the host of an address that others can reach, or a name; else empty.
func hostOf(w string) string {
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
			sets.Find(trimScheme(w))
			if i > 0 {
				sets.Join(trimScheme(words[0]), trimScheme(w))
			}
		}
	}
	named := map[string]string{} // by host or word, as the logs call it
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
	s.whose = identifyByCommand(answers)
	s.identifyScrapes(answers, known, named)
	for _, e := range answers {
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
	for _, e := range answers {
		by := s.findMember(s.self(e))
		if l := newest[by]; by != nil && l != nil && l.includes(e) {
			l.addAnswer(s, e)
			continue
		}
		l := &snapshot{by: by}
		l.addAnswer(s, e)
		newest[by] = l
		s.snapshots = append(s.snapshots, l)
	}
	s.sortSnapshots()
	s.findVoters()
	s.deriveContacts()
	return s
}

// deriveContacts finds by the bytes that came from each peer between two snapshots whom a member did
// not hear for so long, though it sent to it.
func (s *Outputs) deriveContacts() {
	for _, m := range s.members {
		var before *snapshot
		for _, l := range s.snapshotsOf(m) {
			if before != nil && before.at != raftdiag.NoStamp && l.at > before.at {
				for who, p := range l.peers {
					was := before.peers[who]
					if was == nil || was.Received == nil || was.Sent == nil || p.Received == nil || p.Sent == nil || *p.Received != *was.Received || *p.Sent <= *was.Sent {
						continue
					}
					heard := *p
					heard.Contact = &raftdiag.Contact{Ago: time.Duration(l.at - before.at)}
					l.peers[who] = &heard
				}
			}
			before = l
		}
	}
}

// unnamedFile begins the alias of a node that only the file of its answers names.
const unnamedFile = "\x00file "

// identifyByCommand finds who gave the answers that name nobody: one command of curl in one file
// asks one node, whatever comes back, and so does a command that is repeated by a loop.
func identifyByCommand(answers []*raftdiag.Event) map[*raftdiag.Event][]string {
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
	out := map[*raftdiag.Event][]string{}
	for i, e := range answers {
		if key[i] != "" && len(e.Status.Self) == 0 {
			out[e] = []string{cmp.Or(named[key[i]], key[i])}
		}
	}
	return out
}

// fileName returns the name of a file without its directory and its ending.
func fileName(path string) string {
	path = path[strings.LastIndexAny(path, "/\\")+1:]
	name, _, _ := strings.Cut(path, ".")
	return name
}

// inDecimal returns an id in hexadecimal digits as Raft's library writes it in logs.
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

// self returns the aliases of the node that answered.
func (s *Outputs) self(e *raftdiag.Event) []string {
	if words := s.whose[e]; words != nil {
		return words
	}
	words := selfOf(e)
	if len(words) > 0 && len(withoutLocalAddresses(words)) == 0 {
		return []string{unnamedFile + e.Pos.Source + "\x00" + words[0]} // each host has this address
	}
	return words
}

// withoutLocalAddresses are aliases of a node without the addresses that every host has.
func withoutLocalAddresses(words []string) []string {
	return slices.DeleteFunc(slices.Clone(words), func(w string) bool { return w != "" && w[0] != 0 && hostOf(trimScheme(w)) == "" })
}

// selfOf returns the aliases in an answer of the node that gave it. Where nothing names it, a leader is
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

// unnamedLeader begins the alias of a leader that no output names.
const unnamedLeader = "\x00leader"

// joinSameHost joins aliases of one host, unless it has several nodes.
func (s *Outputs) joinSameHost(sets *history.AliasSets) {
	hosts := map[string][]string{}
	for w := range sets.Parent {
		if host := hostOf(w); host != "" && w[0] != 0 {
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

// findMember returns the member that has one of the aliases, or nil.
func (s *Outputs) findMember(words []string) *history.Member {
	for _, w := range words {
		if m := s.byAlias[trimScheme(w)]; m != nil {
			return m
		}
	}
	return nil
}

// sortSnapshots puts the snapshots into the order of time. Where an output has none, its numbers
// tell: terms and indexes rise.
func (s *Outputs) sortSnapshots() {
	timed := !slices.ContainsFunc(s.snapshots, func(l *snapshot) bool { return l.at == raftdiag.NoStamp })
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

// findVoters finds the voters.
func (s *Outputs) findVoters() {
	learners, lists := map[*history.Member]bool{}, map[*history.Member]bool{}
	for _, l := range s.snapshots {
		for _, e := range l.answers {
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
				continue // a list that tells them apart decides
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

// lagsBehindLeader reports whether an output is of a member that may not have the leader's configuration yet.
func lagsBehindLeader(e, leader *raftdiag.Event) bool {
	isBehind := e.Has(raftdiag.HasCommit) && e.Commit < leader.Commit
	return isBehind && leader.Role == raftdiag.Leader && e.Term <= leader.Term
}

// identifySilent finds out who the members are that never answer, where the leader lists ids
// and the commands name addresses: as many voters are unheard of as addresses are silent.
// Which is which is not known, unless there is one.
func (s *Outputs) identifySilent() {
	seen, silent := map[*history.Member]bool{}, []*history.Member{}
	for _, l := range s.snapshots {
		if l.by == nil || seen[l.by] {
			continue
		}
		seen[l.by] = true
		if len(s.snapshotsOf(l.by)) == 0 && !slices.Contains(s.voters, l.by) {
			silent = append(silent, l.by)
		}
	}
	var unheard []*history.Member
	for _, m := range s.voters {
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
		for _, l := range s.snapshots {
			if l.by == silent[i] {
				l.by = m
			}
		}
		s.paired[m] = len(unheard) > 1
	}
	s.members = slices.DeleteFunc(s.members, func(m *history.Member) bool { return slices.Contains(silent, m) })
}

// marksLearners reports whether a format tells learners from voters.
func marksLearners(format string) bool {
	return format != "etcd /debug/vars" && format != "etcd /metrics" && format != "raft status"
}

// snapshotsOf returns the snapshots of one member in which it answered, in order.
func (s *Outputs) snapshotsOf(m *history.Member) []*snapshot {
	var out []*snapshot
	for _, l := range s.snapshots {
		if l.by == m && m != nil && l.silent == nil {
			out = append(out, l)
		}
	}
	return out
}

// minDistance is how far apart two snapshots must be to show that something stands still.
func (l *snapshot) minDistance() raftdiag.Stamp {
	return max(raftdiag.Stamp(2*l.election), raftdiag.Stamp(2*time.Second))
}

// areApart reports whether two snapshots of one member are at least two election timeouts
// apart: by their times, by how long ago somebody was heard, or because they were typed
// one after the other.
func areApart(a, b *snapshot) bool {
	least := a.minDistance()
	if a.at != raftdiag.NoStamp && b.at != raftdiag.NoStamp {
		return b.at-a.at >= least
	}
	for m, p := range a.peers {
		if q := b.peers[m]; q != nil && p.Contact != nil && q.Contact != nil && raftdiag.Stamp(q.Contact.Ago-p.Contact.Ago) >= least {
			return true
		}
	}
	x, y := a.answers[0], b.answers[0]
	if x.Pos.Source == y.Pos.Source {
		return x.Status.Typed && y.Status.Typed
	}
	return y.Status.Saved-x.Status.Saved >= least || x.Status.Saved-y.Status.Saved >= least
}

// silence is how long a member of a system may not be heard before it counts as lost.
func (s *Outputs) silence(l *snapshot) time.Duration {
	switch {
	case l.election > 0:
		return 2 * l.election
	case s.system == raftdiag.NATS || s.system == raftdiag.Kafka:
		return 10 * time.Second
	}
	return 5 * time.Second
}

// quote cites the line of an answer that holds its main number.
func (s *Outputs) quote(e *raftdiag.Event, says string, args ...any) []raftdiag.Quote {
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
