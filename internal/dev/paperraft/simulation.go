package paperraft

import (
	"math/rand/v2"
	"slices"
	"sort"
	"time"
)

// A simulation is a run in progress.
type simulation struct {
	*Run
	rng    *rand.Rand
	now    time.Duration
	timers []timer // by time, and then in the order in which they were set
	nodes  []*node

	configs  []configEntry               // of all leaders, in the order of time
	changes  []Change                    // those that are not yet committed
	arrivals map[[2]NodeID]time.Duration // of the latest message from one node to another

	active         []*activeFault
	awaitingLeader []Fault
	isWriteWaiting bool // for a leader
	lastWrite      WriteID
	relays         map[WriteID]*relay

	work int // of a mutant in this step; see [node.ActiveMutant]
}

type timer struct {
	at   time.Duration
	fire func()
}

// Simulate runs a cluster to its end.
func Simulate(c Config) *Run {
	s := newSimulation(c)
	if c.Mutation.Number > 0 {
		s.runBounded()
	} else {
		for s.step() {
		}
	}

	return s.finish()
}

// finish records the state at the end of the run.
func (s *simulation) finish() *Run {
	s.EndLogs = map[NodeID][]Entry{}
	for _, n := range s.nodes {
		s.EndLogs[n.id] = n.log
	}
	if leader := s.leader(); leader != nil {
		s.EndLeader = leader.id
	}
	if s.Linger > 0 {
		s.tearDown()
	}
	return s.Run
}

// newStoppedCluster returns a simulation in which no node has started, and nothing is scheduled.
func newStoppedCluster(c Config) *simulation {
	s := &simulation{Run: &Run{Config: c, End: c.Duration}, rng: rand.New(rand.NewPCG(c.Seed, 1))}
	s.Members = c.bootstrap()
	s.configs = []configEntry{{members: s.Members}}
	s.changes, s.relays = c.Changes, map[WriteID]*relay{}
	s.arrivals = map[[2]NodeID]time.Duration{}

	for i := range c.Nodes {
		s.nodes = append(s.nodes, &node{sim: s, id: NodeID(i + 1), members: s.Members})
	}
	return s
}

func newSimulation(c Config) *simulation {
	s := newStoppedCluster(c)
	for _, id := range s.Members.all() {
		s.node(id).start()
	}
	s.after(c.ChangesAt, s.changeMembers)

	for _, f := range c.Faults {
		s.after(f.At, func() { s.inject(f) })
	}
	s.ScenarioEnd = c.ScenarioAt
	if c.Scenario != Steady {
		s.after(c.ScenarioAt, s.playScenario)
	}

	if c.WriteEvery > 0 {
		s.after(c.LongestElection(), s.requestWrite)
	}
	for _, at := range c.Writes {
		s.after(at, s.write)
	}
	return s
}

// step fires the next timer, and reports whether there was one before the end.
func (s *simulation) step() bool {
	if len(s.timers) == 0 || s.timers[0].at > s.End {
		return false
	}

	t := s.timers[0]
	s.timers = s.timers[1:]
	s.now = t.at
	t.fire()
	return true
}

func (s *simulation) after(d time.Duration, fire func()) {
	at := s.now + d
	i := sort.Search(len(s.timers), func(i int) bool { return s.timers[i].at > at })
	s.timers = slices.Insert(s.timers, i, timer{at, fire})
}

// upTo returns a random duration from 0 to d.
func (s *simulation) upTo(d time.Duration) time.Duration {
	return time.Duration(s.rng.Int64N(int64(d) + 1))
}

// phase returns the present speed of the network and the disks.
func (s *simulation) phase() Phase {
	for _, p := range slices.Backward(s.Phases) {
		if p.From <= s.now {
			return p
		}
	}
	return Phase{Latency: s.Latency, Jitter: s.Jitter}
}

func (s *simulation) node(id NodeID) *node { return s.nodes[id-1] }

// leader returns the running leader with the highest term, or nil.
func (s *simulation) leader() (leader *node) {
	for _, n := range s.nodes {
		if isRunning(n) && n.role == Leader && (leader == nil || n.term > leader.term) {
			leader = n
		}
	}
	return leader
}

// injectAwaiting starts the faults that needed a leader.
func (s *simulation) injectAwaiting() {
	faults := s.awaitingLeader
	s.awaitingLeader = nil
	for _, f := range faults {
		s.inject(f)
	}
}

// requestWrite is the client. It does not wait for a commit, so writes keep arriving during a stall.
func (s *simulation) requestWrite() {
	if s.WritesUntil > 0 && s.now > s.WritesUntil {
		return
	}

	if isIdle := s.IdleFrom <= s.now && s.now < s.IdleUntil; !isIdle {
		s.write()
	}
	s.after(s.WriteEvery*3/4+s.upTo(s.WriteEvery/2), s.requestWrite)
}

func (s *simulation) write() {
	s.Records = append(s.Records, Record{At: s.now, Kind: Requested})
	if !s.isWriteWaiting {
		s.submitWrite()
	}
}

// submitWrite retries until there is a leader.
func (s *simulation) submitWrite() {
	leader := s.leader()
	s.isWriteWaiting = leader == nil
	if leader == nil {
		s.after(s.Heartbeat, s.submitWrite)
		return
	}

	switch {
	case !s.HasService:
		leader.propose(0)
	case !s.forwardsWrite(leader):
		leader.serveWrite()
	}
}
