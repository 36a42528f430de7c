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

// Overlaps reports whether both existed at the same time.
func (n *Instance) Overlaps(o *Instance) bool { return n.Start <= o.End && o.Start <= n.End }

// precedes reports whether o can be the restart of n. An assignment drops the old value after it has created the new one.
func (n *Instance) precedes(o *Instance) bool {
	return n.End < o.Start || n.hasReadys && n.LastUse < o.Start
}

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
	links     []*link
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
	if n.calls++; c.Op == Drop {
		n.End = c.Time
		return
	} else if c.Op == Overdue {
		return
	}
	n.LastUse = c.written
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
		n.peers[m.To] = true
		n.created.Put(m.Key, true)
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
	n := &Instance{ID: c.node, Start: c.Time, process: c.process, peers: map[raftdiag.NodeID]bool{},
		written: map[raftdiag.Term][2]raftdiag.Index{}, created: Recent[uint64, bool]{Size: mostCreated}, senders: map[raftdiag.NodeID]*link{}}
	if c.Op == New {
		if n.Creation, n.Boot, c.Instance = c, *c.Boot, n; c.State == nil {
			n.End = c.Time
		}
	}
	if n.ElectionTick = cmp.Or(n.ElectionTick, usualElectionTick); n.Test == "" {
		n.Test = s.testOf(int(c.pid), int(c.instance), n.Thread)
	}
	for _, o := range slices.Backward(s.byID[n.ID]) {
		if o.process == n.process && o.Test == n.Test {
			n.rank = o.rank + 1
			break
		}
	}
	n.Cluster = &Cluster{Instances: []*Instance{n}}
	c.process.instances[c.instance], s.instances, s.byID[n.ID] = n, append(s.instances, n), append(s.byID[n.ID], n)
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
		if !slices.ContainsFunc(s.byID[m.From], isSender) || len(s.links) > mostLinks*len(s.instances) {
			return
		}
		l = &link{to: n, candidates: slices.Clone(s.byID[m.From])}
		n.senders[m.From], s.links = l, append(s.links, l)
	}
	if l.messages++; slices.ContainsFunc(l.candidates, func(o *Instance) bool { return !isSender(o) }) {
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
