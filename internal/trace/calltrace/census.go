package calltrace

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/model"
)

const (
	usualElectionTick = 10   // where the trace lacks the creation
	mostCreated       = 1024 // messages of an instance that can identify it
	mostLinks         = 64   // for each instance, on average
)

// A census is the first pass over the calls. It finds the instances, and who may have sent what each has stepped.
type census struct {
	testOf    TestOf
	instances []*Instance
	byID      map[model.NodeID][]*Instance
	byRank    map[rankedID][]*Instance
	nextRanks map[testedID]int
	creators  Recent[uint64, []*Instance] // by Message.Key; see noteCreated
	links     []*link
}

// A link says that one of the candidates belongs to the cluster of an instance.
type link struct {
	to         *Instance
	candidates []*Instance
	messages   int
}

// A testedID is an ID within one test of one process.
type testedID struct {
	id      model.NodeID
	process *process
	test    string
}

func newCensus(testOf TestOf) *census {
	return &census{
		testOf:    testOf,
		byID:      map[model.NodeID][]*Instance{},
		byRank:    map[rankedID][]*Instance{},
		nextRanks: map[testedID]int{},
		creators:  Recent[uint64, []*Instance]{Size: mostIndexed},
	}
}

func (s *census) add(c *Call) {
	if c.instance == 0 || c.node == 0 {
		return
	}

	n := c.Instance
	if n == nil {
		n = s.newInstance(c)
	}
	n.noteHashicorp(c)
	n.calls++
	n.hasPanicked = n.hasPanicked || c.Panic != ""

	switch c.Op {
	case Drop:
		n.ended = c.moment()
		n.End = c.Time
		n.droppedAt = c.Time
		return
	case Overdue:
		return
	}

	// A late line is read before those that were written ahead of it.
	n.LastUse = c.writtenAt
	if n.used.isBefore(c.moment()) {
		n.used = c.moment()
	}

	switch c.Op {
	case Tick:
		n.ticks++
	case Ready:
		n.hasReadys = true
		n.inferLibrary(c)
	case New:
		n.reportsApplied = !n.HasAccessors() // by advancing
	case AdvanceApply:
		n.reportsApplied = true
	case Take:
		n.TakesMessages = n.TakesMessages || c.Part == Messages || c.Part == PersistedMessages
	case SetCommit:
		n.Commit = max(n.Commit, c.Index)
	case Step:
		n.lastHeard[c.Message.From] = c.Time
		s.narrowSenders(n, c.Message)
	}
	s.noteResults(n, c)
}

// inferLibrary takes a Ready of an instance whose creation may be missing. Of the libraries for Go, only etcd's has Readys.
func (n *Instance) inferLibrary(c *Call) {
	if n.Creation == nil && c.Site != nil && strings.HasSuffix(c.Site.File, ".go") {
		n.Library = string(model.EtcdRaft)
	}
}

// noteResults takes the members, the messages and the entries that a call of n has returned.
func (s *census) noteResults(n *Instance, c *Call) {
	if c.Conf != nil {
		n.Conf = *c.Conf
		for _, id := range c.Conf.Members() {
			n.peers[id] = true
		}
	}

	if c.State != nil {
		n.Commit = max(n.Commit, c.State.Commit)
	}
	for m := range c.created {
		s.noteCreated(n, m)
	}

	if c.Snapshot != nil {
		n.noteWritten(c.Snapshot.Index, c.Snapshot.Term)
	}
	for _, e := range c.Entries {
		n.noteWritten(e.Index, e.Term)
	}
}

func (s *census) newInstance(c *Call) *Instance {
	p := c.process
	n := &Instance{
		ID:              c.node,
		Start:           c.Time,
		process:         p,
		numberInProcess: c.instance,
		lastHeard:       map[model.NodeID]model.Stamp{},
		number:          len(s.instances),
		started:         c.moment(),
		used:            c.moment(),
		peers:           map[model.NodeID]bool{},
		writtenByTerm:   map[model.Term]indexRange{},
		createdKeys:     Recent[uint64, bool]{Size: mostCreated},
		linksBySender:   map[model.NodeID]*link{},
	}

	if c.Op == New {
		c.Instance = n
		n.Creation = c
		n.Boot = *c.Boot
		if c.State == nil { // the creation failed
			n.endAt(c.moment())
		}
	}
	if c.State != nil {
		n.initial.include(c.State.Term, c.State.Last)
	}
	n.ElectionTick = cmp.Or(n.ElectionTick, usualElectionTick)
	if n.Test == "" {
		n.Test = s.testOf(int(c.pid), int(c.instance), n.Thread)
	}
	n.Cluster = &Cluster{Test: n.Test, Instances: []*Instance{n}}

	tested := testedID{n.ID, p, n.Test}
	n.rank = s.nextRanks[tested]
	s.nextRanks[tested]++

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
	isSender := func(o *Instance) bool { return o.createdKeys.Get(m.Key) && !o.isOfOtherTest(n) }

	if l := n.linksBySender[m.From]; l != nil && slices.ContainsFunc(l.candidates, isSender) {
		l.messages++
		if len(l.candidates) > 1 {
			l.candidates = slices.DeleteFunc(l.candidates, func(o *Instance) bool { return !isSender(o) })
		}
		return
	}

	senders := filter(s.findCreators(m, n), isSender)
	if senders == nil || len(s.links) > mostLinks*len(s.instances) {
		return
	}

	l := &link{to: n, candidates: senders, messages: 1}
	n.linksBySender[m.From] = l
	s.links = append(s.links, l)
}
