package cluster

import (
	"errors"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/raftdiag/raftdiag/model"
	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"
)

// harmless lists events in working clusters, which a diagnosis must not blame. Some take a node out briefly, but none fails
// a write.
func harmless() []FaultInfo {
	benign := func(name, doc string, params []Param, inject func(s *injection)) FaultInfo {
		return FaultInfo{
			Name: name, Doc: doc, Params: append(params, paramGroup), At: defaultAt, Verdict: model.Healthy,
			OrVerdict: []model.RunVerdict{model.Degraded}, Example: name, perGroup: true, leader: true, inject: inject,
		}
	}

	hurry := []Param{{"hurry", "no", "yes: it stops its heartbeats first, and a follower campaigns at once", word}}

	return []FaultInfo{
		benign("idle", "clients stop proposing", nil, func(s *injection) { s.pauseClient() }),
		benign("burst", "many proposals arrive at once", []Param{{"count", "60", "number of proposals", count}}, func(s *injection) {
			for range s.f.number("count") {
				s.c.ask()
			}
		}),
		benign("lost-heartbeat", "one heartbeat to each follower is lost", nil, func(s *injection) { s.loseOnce(raftpb.MsgHeartbeat) }),
		benign("lost-append", "one append to each follower is lost and resent", nil, func(s *injection) { s.loseOnce(raftpb.MsgApp) }),
		benign("lossy-link", "one message in thirty is lost, except forwarded proposals, which are never resent", nil, func(s *injection) {
			s.rule(func(_, _ uint64, m raftpb.Message) passage {
				return passage{lose: m.Type != raftpb.MsgProp && s.c.random.chance(1./30)}
			})
		}),
		benign("duplicates", "one message in five arrives twice", nil, func(s *injection) {
			s.rule(func(uint64, uint64, raftpb.Message) passage {
				if s.c.random.chance(0.2) {
					return passage{again: 1}
				}
				return passage{}
			})
		}),
		benign("rejected-once", "a follower rejects one append, and the next one matches",
			[]Param{on("follower", "the follower that rejects")}, func(s *injection) {
				for _, b := range s.hosts("on") {
					var asked atomic.Bool
					s.do(b, func(r *replica) {
						last, _ := r.store.LastIndex()
						r.store.wrongTerm = func(i, t uint64) uint64 {
							if i == last && asked.CompareAndSwap(false, true) {
								return t + 1
							}
							return t
						}
					})
				}
			}),
		benign("slow-follower", "messages to and from one follower are slow; the quorum does not need it",
			[]Param{on("other", "the slow follower"), {"delay", "150ms", "latency of each message", duration}}, func(s *injection) {
				d := s.f.duration("delay")
				s.rule(func(from, to uint64, _ raftpb.Message) passage {
					if s.in("on", from) || s.in("on", to) {
						return passage{delay: d}
					}
					return passage{}
				})
			}),
		benign("follower-cut-off", "no append reaches one follower; the quorum does not need it",
			[]Param{on("other", "the follower")}, func(s *injection) {
				s.rule(func(_, to uint64, m raftpb.Message) passage {
					return passage{lose: s.in("on", to) && m.Type == raftpb.MsgApp}
				})
			}).degrading(),
		benign("late-apply", "a follower's state machine stalls for a while, but no client uses that node",
			[]Param{on("other", "the follower")}, func(s *injection) {
				for _, b := range s.hosts("on") {
					b.avoided.Add(1)
					s.onHeal(func() { b.avoided.Add(-1) })
				}
				if !s.f.isFromBoot() {
					s.sleep(3 * s.c.o.Tick) // let pending proposals finish
				}
				s.blockApply()
			}).lasting(800 * time.Millisecond),
		benign("healed-before", "the network drops the followers' responses while the cluster is idle, and recovers before the next proposal",
			nil, func(s *injection) {
				s.pauseClient()
				if !s.sleep(4 * s.c.o.Tick) { // let pending proposals finish
					return
				}
				s.rule(func(_, to uint64, m raftpb.Message) passage {
					return passage{lose: to == s.lead && m.Type == raftpb.MsgAppResp}
				})
			}).lasting(time.Second),
		benign("noisy-transport", "the transport drops one heartbeat in eight and logs it", nil, func(s *injection) {
			for _, b := range s.c.hosts {
				s.onHeal(b.hooks.refuses.add(func(g string, m raftpb.Message) error {
					if g == s.group && m.Type == raftpb.MsgHeartbeat && s.c.random.chance(0.125) {
						return errors.New("write tcp: broken pipe")
					}
					return nil
				}))
			}
		}),
		benign("leader-restart", "the leader exits while idle, and restarts after a new leader is elected", hurry, func(s *injection) {
			s.pauseClient()

			// A response to its last heartbeat would be refused, which is reported as an absence.
			var isLeaving atomic.Bool
			if s.f.param("hurry") == "yes" {
				isLeaving.Store(true)
				s.rule(func(from, _ uint64, m raftpb.Message) passage {
					return passage{lose: isLeaving.Load() && from == s.lead && m.Type == raftpb.MsgHeartbeat}
				})
			}
			if !s.sleep(4 * s.c.o.Tick) {
				return
			}
			isLeaving.Store(false)

			b := s.c.host(s.lead)
			if n := b.running(); n != nil {
				n.stop("terminated")
			}
			if s.f.param("hurry") == "yes" {
				s.do(s.c.host(s.third(s.lead, s.lead)), func(r *replica) { _ = r.rn.Campaign() })
			}
			s.await(func() bool { return s.c.settled(s.group) })
			s.restart(b)
		}).lasting(4*time.Second).taking("no", "yes"),
		benign("snapshot-catch-up", "a follower is down while its entries are compacted, then catches up from a snapshot",
			[]Param{on("other", "the follower")}, func(s *injection) {
				down := s.hosts("on")
				for _, b := range down {
					if n := b.running(); n != nil {
						n.stop("terminated")
					}
				}

				s.sleep(30 * s.c.o.Tick)
				for _, b := range s.c.hosts {
					s.do(b, func(r *replica) {
						if err := r.compact(); err != nil {
							r.log.storageFailed(err)
						}
					})
				}

				for _, b := range down {
					s.restart(b)
				}
			}).lasting(4 * time.Second),
		benign("vain-campaign", "a follower campaigns once without success while the cluster is idle",
			[]Param{on("other", "the follower")}, func(s *injection) {
				s.pauseClient()
				if !s.sleep(4 * s.c.o.Tick) {
					return
				}
				for _, b := range s.hosts("on") {
					s.do(b, func(r *replica) {
						if r.rn.BasicStatus().RaftState == raft.StateFollower {
							_ = r.rn.Campaign() // a no-op on a non-voter
						}
					})
				}
			}).lasting(3 * time.Second),
		benign("joint-change", "a follower is demoted and promoted again, each time through a joint configuration",
			[]Param{on("other", "the follower")}, func(s *injection) {
				for _, id := range s.nodes["on"] {
					for _, t := range []raftpb.ConfChangeType{raftpb.ConfChangeAddLearnerNode, raftpb.ConfChangeAddNode} {
						if !s.jointly(t, id) || !s.sleep(5*s.c.o.Tick) {
							return
						}
					}
				}
			}),
		learnerPromoted(benign),
		skewedClock(benign),
		benign("log-ends", "the run ends immediately after some proposals", nil, func(s *injection) {
			for range 3 {
				s.c.ask()
			}
			s.sleep(s.c.o.Tick / 8)
			s.c.ctx.end()
		}),
	}
}

// A harmlessMaker builds an entry of the harmless list.
type harmlessMaker func(name, doc string, params []Param, inject func(s *injection)) FaultInfo

func learnerPromoted(benign harmlessMaker) FaultInfo {
	i := benign("learner-promoted", "a learner that has caught up becomes a voter", nil, func(s *injection) {
		for _, id := range s.c.o.ids[len(s.c.o.ids)-s.c.o.Learners:] {
			s.reconfigure(raftpb.ConfChangeAddNode, id)
		}
	})

	i.build = func(_ *Fault, o *options) { o.Learners = max(1, o.Learners) }
	i.check = func(_ *Fault, o *options) error {
		if o.Nodes < 2 {
			return errors.New("needs two nodes, one of them a learner")
		}
		return nil
	}
	return i
}

func skewedClock(benign harmlessMaker) FaultInfo {
	i := benign("skewed-clock", "a node's clock has a large, constant offset",
		[]Param{on("other", "the node"), {"by", "1h0m0s", "how far ahead it is", duration}}, nil)
	i.first = func(f *Fault, c *cluster) {
		for _, id := range c.resolve(f.param("on"), c.groups[0], 0) {
			if b := c.host(id); b != nil {
				b.skew.Add(int64(f.duration("by")))
			}
		}
	}

	i.At, i.perGroup, i.leader = 0, false, false
	return i
}

// jointly changes one member through a joint configuration, and waits until the leader has left it.
func (s *injection) jointly(t raftpb.ConfChangeType, id uint64) bool {
	cc := raftpb.ConfChangeV2{Transition: raftpb.ConfChangeTransitionJointImplicit, Changes: []raftpb.ConfChangeSingle{{Type: t, NodeID: id}}}
	for {
		s.change(cc)
		for range 40 { // then retry: Raft ignores a change while another is pending
			l := s.leader()
			var done bool
			if l != nil && s.do(l, func(r *replica) {
				conf := r.rn.Status().Config
				_, votes := conf.Voters[0][id]
				done = len(conf.Voters[1]) == 0 && votes == (t == raftpb.ConfChangeAddNode)
			}) && done {
				return true
			}
			if !s.sleep(s.c.o.Tick) {
				return false
			}
		}
	}
}

// lasting returns the fault with a default duration of d.
func (i FaultInfo) lasting(d time.Duration) FaultInfo {
	i.For = d
	return i
}

// pauseClient stops proposals until the fault heals.
func (s *injection) pauseClient() {
	s.c.clientPauses.Add(1)
	s.onHeal(func() { s.c.clientPauses.Add(-1) })
}

// drainClients pauses the clients until resume is called, and waits until no entry is in flight. On the real clock, a proposal may
// arrive between the idle moment at which a fault is due and the start of its script.
func (s *injection) drainClients() (resume func()) {
	if s.c.o.Virtual != nil || s.f.isFromBoot() {
		return func() {}
	}

	s.c.clientPauses.Add(1)
	timeout := s.c.within(s.ctx, 20*s.c.o.Tick) // another fault may keep the entries from committing
	defer timeout.end()

	s.c.clock.Sleep(timeout, 2*s.c.o.Tick) // for a proposal that is on its way to the leader
	s.c.await(timeout, func() bool { return s.c.isIdle(s.group) })
	return func() { s.c.clientPauses.Add(-1) }
}

// loseOnce loses the next message of the type to each node.
func (s *injection) loseOnce(t raftpb.MessageType) {
	var mu sync.Mutex
	var lost []uint64
	s.rule(func(_, to uint64, m raftpb.Message) passage {
		mu.Lock()
		defer mu.Unlock()
		if m.Type != t || slices.Contains(lost, to) {
			return passage{}
		}
		lost = append(lost, to)
		return passage{lose: true}
	})
}

// degrading returns the event with degraded as its usual verdict: one member is affected for long enough to be reported.
func (i FaultInfo) degrading() FaultInfo {
	i.Verdict, i.OrVerdict = model.Degraded, []model.RunVerdict{model.Healthy}
	return i
}

// taking returns the event with the values of its parameter of kind word.
func (i FaultInfo) taking(words ...string) FaultInfo {
	i.words = words
	return i
}
