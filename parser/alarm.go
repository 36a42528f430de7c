package parser

import (
	"slices"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag"
)

// An alarmKind is a kind of line that people take for the cause of their trouble, and
// that often is not.
type alarmKind struct {
	words   string             // that the text of its rules holds, in any case; the report names it by them
	system  raftdiag.System    // UnknownSystem where several write it
	only    raftdiag.Occasion  // when it is harmless
	errors  []raftdiag.Trouble // only with one of these errors; nil for any
	why     string
	counts  string // when it counts
	dialect dialect
}

// alarmKinds are those that reporters ask about most. A line counts for the first
// one whose words its rule holds.
var alarmKinds = []alarmKind{
	{words: "apply request took too long", dialect: etcdServer, system: raftdiag.Etcd, only: raftdiag.Rarely,
		why: "a few slow requests; a read of many keys is slow too", counts: "it comes many times a minute, or a request takes over a second"},
	{words: "failed to send out heartbeat on time", dialect: etcdServer, system: raftdiag.Etcd, only: raftdiag.Rarely,
		why: "a few late writes to the disk, after which the leader went on", counts: "elections follow"},
	{words: "waiting for ReadIndex response took too long", dialect: etcdServer, system: raftdiag.Etcd, only: raftdiag.Passing,
		why: "reads waited for an election, and went on", counts: "it goes on for over ten seconds"},
	{words: "prober detected unhealthy status", dialect: etcdServer, system: raftdiag.Etcd, only: raftdiag.Passing,
		why: "the peer was not up yet; the lines end while the log goes on", counts: "it goes on after the peer has started"},
	{words: "health check for peer", dialect: etcdServer, system: raftdiag.Etcd, only: raftdiag.Passing,
		why: "the peer was not up yet; the lines end while the log goes on", counts: "it goes on after the peer has started"},
	{words: "rejected connection", dialect: etcdServer, system: raftdiag.Etcd, only: raftdiag.AnyTime, errors: []raftdiag.Trouble{raftdiag.Closed, raftdiag.Reset},
		why: "something opened the port and closed it without sending data, as load balancers and TCP health checks do", counts: "the remote address is a member's"},
	{words: "failed to find remote peer in cluster", dialect: etcdServer, system: raftdiag.Etcd, only: raftdiag.Passing,
		why: "a peer connected before this member had read the list of members", counts: "it goes on: then the peer is not in the list"},
	{words: "lost TCP streaming connection", dialect: etcdServer, system: raftdiag.Etcd, only: raftdiag.Passing,
		why: "the peer restarted or the stream was renewed", counts: "no `established` line follows"},
	{words: "lost the TCP streaming connection", dialect: etcdServer, system: raftdiag.Etcd, only: raftdiag.Passing,
		why: "the peer restarted or the stream was renewed", counts: "no `established` line follows"},
	{words: "dropped internal Raft message since sending buffer is full", dialect: etcdServer, system: raftdiag.Etcd, only: raftdiag.Passing,
		why: "messages for a peer that was down; Raft sends them again", counts: "the peer is up"},
	{words: "failed to publish local member to cluster through raft", dialect: etcdServer, system: raftdiag.Etcd, only: raftdiag.Passing,
		why: "the member waited for a leader, and got one", counts: "it goes on: then there is no quorum"},
	{words: "grpc: addrConn.createTransport failed to connect", dialect: etcdServer, system: raftdiag.Etcd, only: raftdiag.Passing,
		why: "etcd's own client connected before its server listened", counts: "it goes on after the start"},
	{words: "found conflict at index", dialect: etcdRaft, only: raftdiag.AnyTime,
		why: "a follower drops entries that were never committed, as Raft has it", counts: "a panic follows"},
	{words: "prober found high clock drift", dialect: etcdServer, system: raftdiag.Etcd, only: raftdiag.AnyTime,
		why: "Raft uses no wall clock", counts: "certificates or leases misbehave"},
	{words: "the clock difference against peer", dialect: etcdServer, system: raftdiag.Etcd, only: raftdiag.AnyTime,
		why: "Raft uses no wall clock", counts: "certificates or leases misbehave"},

	{words: "no known peers, aborting election", dialect: hashiRaft, only: raftdiag.Passing,
		why: "a new server waited to be joined", counts: "the server had data before"},
	{words: "not part of stable configuration, aborting election", dialect: hashiRaft, only: raftdiag.Passing,
		why: "the server was not a voter yet", counts: "the list of peers names it as a voter"},
	{words: "heartbeat timeout reached, starting election", dialect: hashiRaft, only: raftdiag.Passing,
		why: "one election is normal after a start, or after a leader stopped", counts: "it comes again and again"},
	{words: "rejected, sending older logs", dialect: hashiRaft, only: raftdiag.Passing,
		why: "a restarted follower says how far its log goes", counts: "it goes on for minutes with the same `next`"},

	{words: "Waiting for routing to be established", dialect: natsRaft, system: raftdiag.NATS, only: raftdiag.Passing, why: "the servers start one after the other", counts: "it goes on after the start"},
	{words: "JetStream has not established contact with a meta leader", dialect: natsRaft, system: raftdiag.NATS, only: raftdiag.Passing, why: "the servers start one after the other", counts: "it goes on after the start"},
	{words: "JetStream is not current with the meta leader", dialect: natsRaft, system: raftdiag.NATS, only: raftdiag.Passing, why: "the server catches up after its start", counts: "it goes on"},
	{words: "JetStream cluster no metadata leader", dialect: natsRaft, system: raftdiag.NATS, only: raftdiag.Passing, why: "an election", counts: "no new leader follows"},
	{words: "Error trying to connect to route", dialect: natsRaft, system: raftdiag.NATS, only: raftdiag.Passing, why: "the other server was not up yet", counts: "the attempts go on"},
	{words: "has no checksum present", dialect: natsRaft, system: raftdiag.NATS, only: raftdiag.AnyTime, why: "an index file is rebuilt from the messages", counts: "the replicas have different numbers of messages"},

	{words: "poll interval", dialect: otherRaft, system: raftdiag.OVN, only: raftdiag.Rarely, why: "a large transaction or a compaction", counts: "it takes longer than the election timer"},
	{words: "Transferring leadership to write a snapshot", dialect: otherRaft, system: raftdiag.OVN, only: raftdiag.Rarely, why: "the leader hands over before it compacts its log", counts: "it comes several times a minute"},
	{words: "follower did not have entry at", dialect: rabbitRa, system: raftdiag.RabbitMQ, only: raftdiag.Passing, why: "a member catches up", counts: "it never ends"},
	{words: "No data for snapshot reader", dialect: otherRaft, system: raftdiag.Nacos, only: raftdiag.AnyTime, why: "there is no snapshot yet", counts: "the server had data before"},
	{words: "Fail to refresh leader for group", dialect: otherRaft, system: raftdiag.Nacos, only: raftdiag.Passing, why: "the groups had no leader yet", counts: "it goes on after the start"},
}

// alarmOf is the number of the kind of alarm that a rule's lines are, from 1; 0 if none.
func alarmOf(r *rule) uint8 {
	text := strings.ToLower(r.text)
	i := slices.IndexFunc(alarmKinds, func(w alarmKind) bool {
		return w.dialect == r.of.dialect && strings.Contains(text, strings.ToLower(w.words))
	})
	return uint8(i + 1)
}

// An alarmCount is how often a source has lines of one kind, and when.
type alarmCount struct {
	times, minute, busiest int64
	first                  int64 // line
	from, to, begun        raftdiag.Stamp
	gap, longest           time.Duration
	level                  raftdiag.Level
	other                  bool // some had another error than the harmless ones
}

// alarm counts a line of a kind of alarm.
func (s *source) alarm(n uint8, e *raftdiag.Event) {
	if s.alarms == nil {
		s.alarms = map[uint8]*alarmCount{}
	}
	w := s.alarms[n]
	if w == nil {
		w = &alarmCount{first: e.Pos.Line, from: e.Time, to: e.Time, begun: e.Time}
		s.alarms[n] = w
	}
	w.times++
	if e.Time != raftdiag.NoStamp {
		w.gap = max(w.gap, time.Duration(e.Time-w.to))
		w.to = max(w.to, e.Time)
		if time.Duration(e.Time-w.begun) > time.Minute {
			w.begun, w.minute = e.Time, 0
		}
	}
	w.minute++
	w.busiest = max(w.busiest, w.minute)
	if e.Has(raftdiag.HasDuration) {
		w.longest = max(w.longest, e.Duration)
	}
	w.level = max(w.level, e.Symptom.Level)
	if errors := alarmKinds[n-1].errors; errors != nil && !slices.Contains(errors, e.Symptom.Trouble) {
		w.other = true
	}
}

// Alarms lists the lines of the inputs that look alarming and are often
// harmless. Those that another error makes serious are left out.
func (r *Result) Alarms() []raftdiag.Alarm {
	var out []raftdiag.Alarm
	for _, in := range r.Inputs {
		if s := r.sources[in.Source]; s != nil {
			out = append(out, s.alarmList()...)
		}
	}
	return out
}

func (s *source) alarmList() []raftdiag.Alarm {
	if s.restored != nil {
		return s.restored.alarms
	}
	var out []raftdiag.Alarm
	for i, k := range alarmKinds {
		w := s.alarms[uint8(i+1)]
		if w == nil || w.other {
			continue
		}
		out = append(out, raftdiag.Alarm{
			Harmless: raftdiag.Harmless{System: k.system, Kind: k.words, Level: w.level.String(), Times: w.times,
				First: raftdiag.Quote{Source: s.name, Line: w.first}, Why: k.why, Unless: k.counts},
			Only: k.only, From: w.from, To: w.to, End: s.last, Gap: w.gap, Busiest: w.busiest, Longest: w.longest,
		})
	}
	return out
}
