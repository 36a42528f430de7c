package cluster

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/internal/base/eventlog"
	"go.etcd.io/raft/v3/raftpb"
)

// A Config describes a run. The zero value runs three healthy nodes with one group for five seconds, and discards their
// logs.
type Config struct {
	Nodes  int // 3
	Groups int // 1; named orders-0, orders-1 and so on

	IDs      []uint64 // 1, 2, 3 and so on
	Names    []string // of the groups, instead of orders-0 and so on
	Learners int      // the last Learners nodes do not vote

	// Dir holds the nodes' files. If it is empty, a temporary directory is made
	// and removed again.
	Dir string
	// Sync makes storage call fsync. Without it the files still survive a node's restart, and the run does not depend on
	// disk load.
	Sync bool

	PreVote     bool
	CheckQuorum bool
	AsyncWrites bool          // storage writes and applies run concurrently with the Raft loop
	Tick        time.Duration // 50ms
	Heartbeat   int           // 2; ticks between heartbeats
	Election    int           // 10; ticks without a leader before an election, up to twice as many
	Latency     time.Duration // 2ms; of the network, one way

	Rate    float64       // 10; proposals a second, over all groups
	Size    int           // 64; bytes of a proposal
	Timeout time.Duration // 1s; how long a client waits

	Duration time.Duration // 5s; negative: until the context ends
	Faults   []Fault

	// Disruptions are faults outside the catalogue.
	Disruptions []Disruption

	Voice Voice
	// Sink, if set, formats a node's log instead of Voice.
	Sink func(node uint64, w io.Writer) eventlog.Sink
	// Log returns the writer of a node's log, which receives whole lines. It is called once per node. Nil discards the logs.
	Log func(node uint64) io.Writer
	// Library, if set, receives the Raft library's own log lines until the node's process exits.
	Library func(node uint64, line LibraryLine)
	// Transport, if set, gets the lines of the voice Transport, whatever the
	// voice of the logs is. A line with several entries contains line ends.
	Transport func(node uint64, line LibraryLine)

	// Virtual, if set, runs the cluster on a virtual clock with an in-memory network and disks: deterministic, and much
	// faster than real time.
	Virtual *Virtual
}

// Virtual configures a simulated run. With the zero value, only the election timeouts are random.
type Virtual struct {
	Seed  uint64    // for all randomness
	Start time.Time // when the run begins

	Jitter  time.Duration // maximum extra latency
	Streams bool          // messages are not acknowledged, so senders do not notice losses
	Stray   time.Duration // maximum extra delay of a streamed message, which reorders messages
	Refused string        // format of the error for a closed port; its verb takes the address
	Late    string        // the error for a timeout
	Disk    time.Duration // duration of a disk write

	StartGap  time.Duration // from the start of one node to that of the next
	StopGap   time.Duration // the same for the graceful shutdown that follows the run
	IdleAfter time.Duration // when clients pause, from the start of the last node
	IdleFor   time.Duration // how long they pause

	Schedule Schedule

	// Clock maps true time to a node's local time. Nil means no skew.
	Clock func(node uint64, t time.Time) time.Time
	// Pace returns a node's tick rate relative to Config.Tick. Nil means 1.
	Pace func(node uint64) float64
}

// start returns when the run begins.
func (v *Virtual) start() time.Time {
	if v.Start.IsZero() {
		return time.Date(2025, 10, 20, 12, 0, 0, 0, time.UTC)
	}
	return v.Start
}

// options is a Config with defaults and the faults' build hooks applied.
type options struct {
	Config
	ids                         []uint64
	groups                      []string
	electionTick, heartbeatTick int
	sendTimeout                 time.Duration
	slow                        time.Duration // writes that take longer are logged
	maxInflight, queue          int
	maxUncommitted              uint64
	noForwarding                bool
	bootsEmpty                  bool // a new group has its voters, and no snapshot or entry
	watchTicks                  bool // late ticks are logged
	tls                         bool
	votersOf                    func(id uint64) []uint64
	raftID                      func(id uint64) uint64
	truth                       *truth
}

// bootstrapOf is the state with which a node is bootstrapped.
func (o *options) bootstrapOf(id uint64) persisted {
	if o.bootsEmpty {
		return persisted{conf: o.confOf(id)}
	}
	return bootstrapState(o.confOf(id))
}

// confOf is the configuration with which a node is bootstrapped.
func (o *options) confOf(id uint64) raftpb.ConfState {
	voters := o.votersOf(id)
	conf := raftpb.ConfState{}
	learners := o.ids[len(o.ids)-o.Learners:]
	for _, v := range voters {
		if slices.Contains(learners, v) {
			conf.Learners = append(conf.Learners, v)
		} else {
			conf.Voters = append(conf.Voters, v)
		}
	}
	return conf
}

// write returns the simulated duration of a disk write that begins at t.
func (o *options) write(t time.Time) time.Duration {
	if o.Virtual == nil {
		return 0 // real disks have their own latency
	}
	return o.speedAt(t).Disk
}

// tickOf is the time of one tick on a node.
func (o *options) tickOf(id uint64) time.Duration {
	if o.Virtual == nil || o.Virtual.Pace == nil {
		return o.Tick
	}
	return time.Duration(float64(o.Tick) / o.Virtual.Pace(id))
}

func (c Config) options() (*options, error) {
	set := func(d *time.Duration, to time.Duration) {
		*d = cmp.Or(*d, to)
	}
	c.Nodes = cmp.Or(c.Nodes, 3)
	c.Groups = cmp.Or(c.Groups, 1)
	c.Rate = cmp.Or(c.Rate, 10)
	c.Size = cmp.Or(c.Size, 64)
	c.Heartbeat = cmp.Or(c.Heartbeat, 2)
	c.Election = cmp.Or(c.Election, 10)
	set(&c.Tick, 50*time.Millisecond)
	set(&c.Latency, 2*time.Millisecond)
	set(&c.Timeout, time.Second)
	set(&c.Duration, 5*time.Second)
	if c.Log == nil {
		c.Log = func(uint64) io.Writer { return io.Discard }
	}

	hasWrongIDCount := c.IDs != nil && len(c.IDs) != c.Nodes
	hasWrongNameCount := c.Names != nil && len(c.Names) != c.Groups
	hasNegativeDuration := min(c.Latency, c.Timeout) < 0 || c.Virtual != nil && c.Virtual.Disk < 0
	switch {
	case c.Nodes < 1 || c.Nodes > 15:
		return nil, fmt.Errorf("invalid number of nodes: %d (hint: 1 to 15)", c.Nodes)
	case c.Groups < 1 || c.Groups > 64 && c.Virtual == nil:
		return nil, fmt.Errorf("invalid number of groups: %d (hint: 1 to 64)", c.Groups)
	case c.Rate < 0 || c.Rate > 10000:
		return nil, fmt.Errorf("invalid rate: %g proposals per second (hint: at most 10000)", c.Rate)
	case c.Heartbeat < 1 || c.Election <= c.Heartbeat:
		return nil, fmt.Errorf("a heartbeat interval of %d ticks with an election timeout of %d (hint: the election timeout must be longer)",
			c.Heartbeat, c.Election)
	case c.Learners < 0 || c.Learners >= c.Nodes:
		return nil, fmt.Errorf("%d learners among %d nodes (hint: at least one node must be a voter)", c.Learners, c.Nodes)
	case hasWrongIDCount || hasWrongNameCount:
		return nil, fmt.Errorf("there must be one ID per node and one name per group")
	case c.Tick < time.Millisecond:
		return nil, fmt.Errorf("tick of %v (hint: at least 1ms)", c.Tick)
	case hasNegativeDuration || c.Size < 0:
		return nil, fmt.Errorf("latency, timeout, size and write duration must not be negative")
	}

	o := &options{
		Config: c, ids: c.IDs, groups: c.Names, electionTick: c.Election, heartbeatTick: c.Heartbeat,
		sendTimeout: 10 * c.Tick, slow: 100 * time.Millisecond, maxInflight: 256, queue: 256,
		raftID: func(id uint64) uint64 { return id },
		truth:  &truth{traces: c.Virtual != nil},
	}

	if o.ids == nil {
		for i := range c.Nodes {
			o.ids = append(o.ids, uint64(i+1))
		}
	}

	if o.groups == nil {
		for g := range c.Groups {
			o.groups = append(o.groups, fmt.Sprintf("orders-%d", g))
		}
	}

	o.votersOf = func(uint64) []uint64 { return slices.DeleteFunc(slices.Clone(o.ids), o.joins) }
	return o, nil
}
