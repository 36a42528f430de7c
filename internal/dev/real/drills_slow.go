package main

import (
	"fmt"
	"regexp"
	"slices"
	"time"
)

// Outages of etcd in which small writes still succeed.
var (
	leaderDiskSlow = Drill{Name: "slow-disk", Outage: "the leader's fsync takes 350 ms", FuseDisk: true, Causes: []string{"slow-disk"},
		Facts: []string{"m1 is still slow"}, Verify: checkLatency, Break: func(s *Stage) {
			makeM1Leader(s)
			s.m(1).disk.syncDelay.Store(int64(350 * time.Millisecond))
			s.write(40, 1)
		}}

	leaderLinkSlow = Drill{Name: "slow-network", Outage: "the leader's link has 230 ms of latency each way", Causes: []string{"slow-network"},
		Facts: leaderDiskSlow.Facts, Verify: checkLatency, Break: func(s *Stage) {
			makeM1Leader(s)
			s.link(Policy{Delay: 230 * time.Millisecond}, 1)
			s.write(80, 1)
		}}

	largePacketsDropped = Drill{Name: "mtu", Outage: "the network drops packets over 1400 bytes", Causes: []string{"packet-loss", "partition"},
		Chores: []chore{{"correct the MTU", regexp.MustCompile(`\bMTU\b|large packets`), func(s *Stage) { s.link(Policy{}, 1, 2, 3) }}},
		Verify: writeLargeValue, Break: func(s *Stage) {
			s.link(Policy{MTU: 1400}, 1, 2, 3)
			for range 5 {
				writeLargeValue(s) // it is expected to fail
			}
		}}
)

func makeM1Leader(s *Stage) {
	s.sh(`etcdctl --endpoints=$(etcdctl member list | cut -d, -f5 | tr -d ' ' | paste -sd,) `+
		`move-leader $(etcdctl member list | grep -w m1 | cut -d, -f1)`, 1)
}

// checkLatency returns an error unless the median write through m2 is faster than the staged delays allow.
func checkLatency(s *Stage) error {
	var took []time.Duration
	for range 9 {
		began := time.Now()
		if err := s.product.write(s.Site, s.m(2), "check", 16); err != nil {
			return err
		}
		took = append(took, time.Since(began))
	}
	slices.Sort(took)
	if took[len(took)/2] > 200*time.Millisecond {
		return fmt.Errorf("the median write takes %v", took[len(took)/2])
	}
	return nil
}

func writeLargeValue(s *Stage) error { return s.product.write(s.Site, s.m(1), "large", 4<<10) }
