package paperraft

import (
	"slices"
	"time"
)

// A Scenario is a sequence of failures that a correct program survives. It needs three running voters, unless it is Steady.
type Scenario int

// The scenarios.
const (
	Steady Scenario = iota // nothing happens
	LeaderKilled
	BareMajority // the leader is killed, with as many followers as the quorum allows
	VotesSplit   // the leader is killed, and all followers campaign at once
	LeaderChallenged
	LeaderIsolated // it takes writes meanwhile
	RivalsCampaign // two followers campaign at once, and cannot reach each other
	VotersRestart  // between the requests of two such rivals
	AllRestart
	FollowerKilled
	FollowerRestarts
	FollowerMissesElection   // it is down during some writes and a change of leader
	FollowerFarBehind        // likewise, and misses more entries than the run has heartbeats left
	FollowerMissesCompaction // it is down while the others replace their logs by snapshots
	StaleFollowerReturns     // it is cut off during some writes, and campaigns as the partition heals
	FollowerCannotDial       // it is cut off for a while, and from then on only answers
)

var scenarios = [...]struct {
	name      string
	elections int // its length, in the longest election timeouts
	play      func(*playback)
}{
	Steady:                   {"steady", 0, nil},
	LeaderKilled:             {"leader-killed", 1, (*playback).killLeader},
	BareMajority:             {"bare-majority", 1, (*playback).leaveBareMajority},
	VotesSplit:               {"votes-split", 1, (*playback).splitVotes},
	LeaderChallenged:         {"leader-challenged", 1, (*playback).challengeLeader},
	LeaderIsolated:           {"leader-isolated", 3, (*playback).isolateLeader},
	RivalsCampaign:           {"rivals-campaign", 1, (*playback).startRivals},
	VotersRestart:            {"voters-restart", 1, (*playback).restartVoters},
	AllRestart:               {"all-restart", 2, (*playback).restartAll},
	FollowerKilled:           {"follower-killed", 0, (*playback).killFollower},
	FollowerRestarts:         {"follower-restarts", 1, (*playback).restartFollower},
	FollowerMissesElection:   {"follower-misses-election", 3, (*playback).missElection},
	FollowerFarBehind:        {"follower-far-behind", 3, (*playback).fallFarBehind},
	FollowerMissesCompaction: {"follower-misses-compaction", 2, (*playback).missCompaction},
	StaleFollowerReturns:     {"stale-follower-returns", 2, (*playback).returnStale},
	FollowerCannotDial:       {"follower-cannot-dial", 2, (*playback).blockDialling},
}

// missedWrites is how many writes a scenario adds while a node is away: more than one append in flight could hide.
const missedWrites = 6

func (sc Scenario) String() string { return scenarios[sc].name }

// Length returns how long the scenario takes, given the longest election timeout.
func (sc Scenario) Length(longestElection time.Duration) time.Duration {
	return time.Duration(scenarios[sc].elections) * longestElection
}

// A playback is a scenario in progress, with the nodes by their roles at its start.
type playback struct {
	*simulation
	length time.Duration

	oldLeader   NodeID
	followers   []NodeID // the running voters, at least two
	first, last NodeID   // of those
}

// playScenario starts the scenario as soon as the members are final, and a leader has two followers.
func (s *simulation) playScenario() {
	leader := s.leader()
	var followers []NodeID
	if leader != nil {
		isAway := func(id NodeID) bool { return !s.node(id).isUp || s.node(id).isPaused() }
		followers = slices.DeleteFunc(without(s.Members.Voters, leader.id), isAway)
	}
	if len(s.changes) > 0 || len(followers) < 2 {
		s.after(s.Heartbeat, s.playScenario)
		return
	}

	length := s.Scenario.Length(s.LongestElection())
	s.End = max(s.End, s.Duration+s.now-s.ScenarioAt)
	s.ScenarioEnd = s.now + length
	scenarios[s.Scenario].play(&playback{s, length, leader.id, followers, followers[0], followers[len(followers)-1]})
}

func (p *playback) killLeader() { p.kill(0, p.oldLeader) }

func (p *playback) leaveBareMajority() {
	majority := len(p.Members.Voters)/2 + 1
	p.kill(0, p.oldLeader)
	p.kill(0, p.followers[min(majority, len(p.followers)):]...)
}

func (p *playback) splitVotes() {
	p.kill(0, p.oldLeader)
	p.startCampaigns(p.followers...)
}

func (p *playback) challengeLeader() { p.startCampaigns(p.first) }

func (p *playback) isolateLeader() {
	p.isolate(p.length, p.oldLeader)
	p.addWrites(missedWrites, p.Election/2)
}

func (p *playback) startRivals() {
	p.cut(p.Election, []NodeID{p.first}, []NodeID{p.last})
	p.startCampaigns(p.first, p.last)
}

// restartVoters has the second rival ask before it times out, and before the winner's entries make its log stale.
func (p *playback) restartVoters() {
	all := p.Members.all()
	p.cut(p.Election, []NodeID{p.first}, []NodeID{p.last})
	p.lose(p.Election*3/4, []NodeID{p.first}, all, Append, Heartbeat)
	p.startCampaigns(p.first)

	// A round trip takes at most a third of the election timeout.
	voters := append(slices.Clone(p.followers[1:len(p.followers)-1]), p.oldLeader)
	p.after(p.Election/3, func() { p.kill(p.Election/10, voters...) })
	p.after(p.Election/2, func() { p.startCampaigns(p.last) })
}

func (p *playback) restartAll() {
	isDown := func(id NodeID) bool { return !p.node(id).isUp }
	p.kill(p.Election/2, slices.DeleteFunc(p.Members.all(), isDown)...)
}

func (p *playback) killFollower() { p.kill(0, p.last) }

func (p *playback) restartFollower() { p.kill(p.length, p.last) }

func (p *playback) missElection() { p.missWritesAndElection(missedWrites) }

func (p *playback) fallFarBehind() {
	heartbeatsLeft := int((p.End - p.now) / p.Heartbeat)
	p.missWritesAndElection(heartbeatsLeft * 3 / 2)
}

func (p *playback) missWritesAndElection(writes int) {
	p.kill(p.length, p.last)
	p.addWrites(writes, p.Election)
	p.after(p.LongestElection(), func() { p.startCampaigns(p.first) })
}

func (p *playback) missCompaction() {
	p.kill(p.length, p.last)
	p.addWrites(missedWrites, p.Election)
	p.after(p.length*3/4, func() {
		for _, n := range p.nodes {
			if n.isUp {
				n.compact()
			}
		}
	})
}

func (p *playback) returnStale() {
	p.isolate(p.length, p.last)
	p.addWrites(missedWrites, p.Election)
	p.after(p.length, func() { p.startCampaigns(p.last) })
}

func (p *playback) blockDialling() {
	p.isolate(p.length, p.last)
	p.lose(0, []NodeID{p.last}, p.Members.all(), Vote)
}

// startCampaigns fires the election timers of some nodes.
func (s *simulation) startCampaigns(ids ...NodeID) {
	for _, id := range ids {
		if n := s.node(id); n.isUp {
			n.locked(n.campaign)
		}
	}
}

// addWrites spreads writes over the given time from now.
func (s *simulation) addWrites(count int, over time.Duration) {
	for i := range count {
		s.after(over*time.Duration(i)/time.Duration(count), s.write)
	}
}

// kill stops nodes for some time, or for good if that is 0.
func (s *simulation) kill(d time.Duration, ids ...NodeID) {
	s.activate(&activeFault{Fault: Fault{Effect: Kill, For: d}, on: ids})
}

// lose drops the messages of the given types, or all, for some time, or for good if that is 0.
func (s *simulation) lose(d time.Duration, from, to []NodeID, types ...Type) {
	s.activate(&activeFault{Fault: Fault{Effect: DropOnWire, For: d, Types: types}, on: from, to: to})
}

func (s *simulation) cut(d time.Duration, these, those []NodeID) {
	s.lose(d, these, those)
	s.lose(d, those, these)
}

func (s *simulation) isolate(d time.Duration, id NodeID) {
	s.cut(d, []NodeID{id}, without(s.Members.all(), id))
}
