package calltrace

import (
	"cmp"
	"regexp"
	"slices"

	"github.com/raftdiag/raftdiag"
)

// An Instance is one value of the library's node type, from its creation to its drop. A restart creates another.
type Instance struct {
	Boot
	ID       raftdiag.NodeID
	Creation *Call // nil if the trace begins later
	Conf     Conf  // the last
	Cluster  *Cluster

	Start, LastUse raftdiag.Stamp
	End            raftdiag.Stamp // its drop, its replacement, or the last line of its process
	Previous, Next *Instance      // with its ID in its cluster; may be nil
	TakesMessages  bool           // it moves messages out of a Ready, so where it only borrows them it may not send them

	started, used, ended moment // as Start, LastUse and End

	number             int // how many instances the trace had created before
	process            *process
	core               *Cluster // its cluster by unambiguous messages alone
	rank               int      // how many instances with its ID its test had created before
	calls              int
	ticks              int
	teardown, lastWork raftdiag.Stamp
	hasReadys          bool
	reportsApplied     bool
	peers              map[raftdiag.NodeID]bool
	written            map[raftdiag.Term][2]raftdiag.Index // the first and the last entry of each term
	created            Recent[uint64, bool]                // by Message.Key
	senders            map[raftdiag.NodeID]*link
}

const (
	usualElectionTick = 10   // where the trace lacks the creation
	mostCreated       = 1024 // messages of an instance that can identify it
	mostLinks         = 64   // for each instance, on average
)

// IsProvenPeer reports whether messages that no other instance could have sent connect n and o.
func (n *Instance) IsProvenPeer(o *Instance) bool { return n.core == o.core }

// SharesProcess reports whether one process has created both n and o.
func (n *Instance) SharesProcess(o *Instance) bool { return n.process == o.process }

func (n *Instance) isOfOtherTest(o *Instance) bool {
	return n.Test != "" && o.Test != "" && n.Test != o.Test
}

// A link says that one of the candidates belongs to the cluster of an instance.
type link struct {
	to         *Instance
	candidates []*Instance
	messages   int
}

// A census is the first pass over the calls. It finds the instances, and who may have sent what each has stepped.
type census struct {
	testOf    TestOf
	instances []*Instance
	byID      map[raftdiag.NodeID][]*Instance
	byRank    map[rankedID][]*Instance
	ranks     map[testedID]int            // the next
	creators  Recent[uint64, []*Instance] // by Message.Key; see noteCreated
	links     []*link
}

// A testedID is an ID within one test of one process.
type testedID struct {
	id      raftdiag.NodeID
	process *process
	test    string
}

func newCensus(testOf TestOf) *census {
	return &census{
		testOf:   testOf,
		byID:     map[raftdiag.NodeID][]*Instance{},
		byRank:   map[rankedID][]*Instance{},
		ranks:    map[testedID]int{},
		creators: Recent[uint64, []*Instance]{Size: mostIndexed},
	}
}

func (s *census) add(c *Call) {
	if c.instance == 0 || c.node == 0 {
		return
	}
	n := c.process.instances[c.instance]
	if n == nil {
		n = s.newInstance(c)
	}
	n.noteHashicorp(c)
	n.calls++

	if c.Op == Drop {
		n.ended, n.End = c.moment(), c.Time
		return
	}
	if c.Op == Overdue {
		return
	}

	// A late line is read before those that were written ahead of it.
	n.LastUse = c.written
	if n.used.isBefore(c.moment()) {
		n.used = c.moment()
	}

	switch c.Op {
	case Tick:
		n.ticks++
	case Ready:
		n.hasReadys = true
	case New:
		n.reportsApplied = !n.HasAccessors() // by advancing
	case AdvanceApply:
		n.reportsApplied = true
	case Take:
		n.TakesMessages = n.TakesMessages || c.Part == Messages || c.Part == PersistedMessages
	case Send:
		s.noteCreated(n, c.Message)
	case Step:
		s.narrowSenders(n, c.Message)
	}
	if c.Conf != nil {
		n.Conf = *c.Conf
		for _, id := range c.Conf.Members() {
			n.peers[id] = true
		}
	}
	for _, m := range slices.Concat(c.Messages, c.PersistedMessages) {
		s.noteCreated(n, &m)
	}
	if c.Snapshot != nil {
		n.noteWritten(c.Snapshot.Index, c.Snapshot.Term)
	}
	for _, e := range c.Entries {
		n.noteWritten(e.Index, e.Term)
	}
}

func (n *Instance) noteWritten(i raftdiag.Index, t raftdiag.Term) {
	n.written[t] = [2]raftdiag.Index{cmp.Or(n.written[t][0], i), max(n.written[t][1], i)}
}

func (s *census) newInstance(c *Call) *Instance {
	p := c.process
	n := &Instance{
		ID:      c.node,
		Start:   c.Time,
		started: c.moment(),
		used:    c.moment(),
		number:  len(s.instances),
		process: p,
		peers:   map[raftdiag.NodeID]bool{},
		written: map[raftdiag.Term][2]raftdiag.Index{},
		created: Recent[uint64, bool]{Size: mostCreated},
		senders: map[raftdiag.NodeID]*link{},
	}
	n.Cluster = &Cluster{Instances: []*Instance{n}}

	if c.Op == New {
		c.Instance = n
		n.Creation, n.Boot = c, *c.Boot
		if c.State == nil { // the creation failed
			n.endAt(c.moment())
		}
	}
	n.ElectionTick = cmp.Or(n.ElectionTick, usualElectionTick)
	if n.Test == "" {
		n.Test = s.testOf(int(c.pid), int(c.instance), n.Thread)
	}

	tested := testedID{n.ID, p, n.Test}
	n.rank = s.ranks[tested]
	s.ranks[tested]++

	p.instances[c.instance] = n
	p.firstID = cmp.Or(p.firstID, n.ID)
	p.hasManyIDs = p.hasManyIDs || n.ID != p.firstID

	ranked := rankedID{n.ID, n.rank}
	s.instances = append(s.instances, n)
	s.byID[n.ID] = append(s.byID[n.ID], n)
	s.byRank[ranked] = append(s.byRank[ranked], n)
	return n
}

var (
	testName   = regexp.MustCompile(`^\w+(::\w+)*$`)
	nodeThread = regexp.MustCompile(`^(main|(?i:raft|node|peer|replica|server|store|worker|thread|loop|n|_)+\d*)$`)
)

// A TestOf returns the test that created an instance on the named thread, or "" if that is unknown.
type TestOf func(pid, instance int, thread string) string

// TestOfThread is the TestOf that goes by the form of the name. Rust's test harness names each thread after its test.
func TestOfThread(_, _ int, thread string) string {
	if testName.MatchString(thread) && !nodeThread.MatchString(thread) {
		return thread
	}
	return ""
}

// narrowSenders keeps the instances that have created every message that n stepped from one ID.
// If none is left, the sender has restarted, and a new link begins.
func (s *census) narrowSenders(n *Instance, m *Message) {
	if m.From == n.ID {
		return
	}
	isSender := func(o *Instance) bool { return o.created.Get(m.Key) && !o.isOfOtherTest(n) }
	l := n.senders[m.From]
	if l == nil || !slices.ContainsFunc(l.candidates, isSender) {
		senders := filter(s.findCreators(m, n), isSender)
		if senders == nil || len(s.links) > mostLinks*len(s.instances) {
			return
		}
		l = &link{to: n, candidates: senders}
		n.senders[m.From] = l
		s.links = append(s.links, l)
	}

	l.messages++
	if slices.ContainsFunc(l.candidates, func(o *Instance) bool { return !isSender(o) }) {
		l.candidates = filter(l.candidates, isSender)
	}
}

func filter(all []*Instance, keeps func(*Instance) bool) (kept []*Instance) {
	for _, n := range all {
		if keeps(n) {
			kept = append(kept, n)
		}
	}
	return kept
}
