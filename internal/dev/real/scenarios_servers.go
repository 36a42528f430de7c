package main

import (
	"syscall"
	"time"
)

// bootTime is how long a new cluster may take to elect its first leader.
const bootTime = 90 * time.Second

// raftFiles are the patterns of the files that hold the Raft log.
var raftFiles = map[string]string{"consul": "raft.db", "nomad": "raft.db", "vault": "raft.db", "ovsdb": "*.db", "rabbitmq": "*.wal"}

// serverScenarios returns the scenarios for an installed server. The faults listed here persist to the end of the logs.
// version is that of the recordings in fixtures/real.
func serverScenarios(system, version, names string) []*Scenario {
	leaderAndFollower := func(r *Run) []int { return []int{r.Leading, r.follower(0)} }
	majority := func(r *Run) []int { return r.followers(r.Leading)[:3] }
	noQuorum := []string{"dead-voters", "quorum-lost"}
	list := []*Scenario{
		{Fault: "healthy", Variant: "plain", Healthy: true, Hold: 15 * sec},
		{Fault: "healthy", Variant: "rolling-restart", Healthy: true, Also: []string{"node-restart", "node-down"}, Hold: 10 * sec, Break: rollingRestart(20 * sec)},
		{Fault: "follower-killed", Cause: "node-down", Break: each(follower, kill)},
		{Fault: "leader-killed", Variant: "for-good", Cause: "node-down", Break: each(leader, kill)},
		{Fault: "two-killed", Cause: "node-down", Also: noQuorum, Break: each(bothOthers, kill)},
		{Fault: "two-killed", Variant: "with-leader", Cause: "node-down", Also: noQuorum, Break: each(leaderAndFollower, kill)},
		{Fault: "two-stopped", Cause: "node-down", Also: noQuorum, Break: each(leaderAndFollower, stop)},
		{Fault: "two-paused", Cause: "process-paused", Also: append([]string{"node-down"}, noQuorum...), Break: each(bothOthers, pause)},
		{Fault: "three-of-five-killed", Cause: "node-down", Also: noQuorum, Options: Options{Nodes: 5}, Break: each(majority, kill)},
		{Fault: "leader-partitioned", Cause: "partition", Break: each(leader, cut(dropped))},
		{Fault: "follower-partitioned", Cause: "partition", Break: each(follower, cut(Policy{Refuse: true}))},
		{Fault: "all-partitioned", Cause: "partition", Also: []string{"quorum-lost"}, Break: each(everyNode, cut(dropped))},
		{Fault: "one-way-to-leader", Cause: "one-way-partition", Also: []string{"partition"}, Break: each(leader, toNode(dropped))},
		{Fault: "packet-loss", Cause: "packet-loss", Also: []string{"slow-network", "flapping-link"}, Break: whole(Policy{Loss: 0.55})},
		{Fault: "slow-disk", Cause: "slow-disk", Options: Options{Disk: "fuse"}, Break: each(everyNode, slowSync(5*sec))},
		{Fault: "disk-full", Cause: "disk-full", Options: Options{Disk: "fuse"}, Break: each(leaderAndFollower, failWrites(syscall.ENOSPC))},
		{Fault: "disk-error", Cause: "disk-failed", Options: Options{Disk: "fuse"}, Break: each(leader, failWrites(syscall.EIO))},
		{Fault: "log-corrupt", Cause: "log-corrupt", Also: append([]string{"node-down"}, noQuorum...), Break: each(bothOthers, damage(raftFiles[system], func(file string) error { return cutTail(file, 0.01) }))},
		{Fault: "two-of-five-partitioned", Cause: "partition", Options: Options{Nodes: 5}, Break: each(leaderAndFollower, cut(dropped))},
		{Fault: "one-way-from-follower", Cause: "one-way-partition", Also: []string{"partition"}, Break: each(follower, fromNode(dropped))},
		{Fault: "packet-loss", Variant: "leader", Cause: "packet-loss", Also: []string{"slow-network", "flapping-link"}, Break: each(leader, cut(Policy{Loss: 0.6}))},
	}
	for _, s := range someOf(common(""), version, "follower-killed-healed", "leader-killed", "two-killed-healed", "crash-loop", "restart-of-all",
		"leader-paused", "follower-paused", "one-way-from-leader", "one-way-to-follower", "slow-network", "flapping-link") {
		s.Options, s.Hold, s.Tail = Options{}, max(2*s.Hold, 30*sec), 30*sec // their timers are longer
		list = append(list, s)
	}
	for k, s := range list {
		s.System, s.Version, s.Options.Net, s.Options.Names, s.Options.First = system, version, "ns", names, k%2
		if k%3 == 2 {
			s.Options.Format = "json" // where the system has it
		}
		if s.Hold == 0 {
			s.Hold = 35 * sec
		}
		processExits := s.Cause == "node-down" || s.Cause == "node-restart"
		if system == "rabbitmq" && !s.Healthy && !processExits {
			s.Hold = 85 * sec // Erlang detects a silent node after 45 to 75 s
		}
	}
	return list
}
