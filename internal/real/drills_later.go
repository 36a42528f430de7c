package main

import (
	"regexp"
	"slices"
)

// laterDrills were written after the remedies, which were not changed for them.
func laterDrills() []*Drill {
	return slices.Concat(onProduct("vault", wrongOwner), onProduct("consul", twoStoresDamaged), onProduct("nomad", threeOfFiveLost),
		onProduct("etcd-3.6", oneEmptied), onProduct("etcd-3.5", portTaken))
}

var (
	wrongOwner = Drill{Name: "wrong-owner", Outage: "the files of 2 of 3 belong to another user", Causes: []string{"start-failed", "bad-config"},
		Chores: []chore{{"change the owner", regexp.MustCompile(`\bowner\b`), func(s *Stage) { s.sh("chown -R --reference=/opt/vault/data /opt/vault/data", 1, 2) }}},
		Break: func(s *Stage) {
			s.stop(1, 2)
			s.sh("chown -R root /opt/vault/data/*", 1, 2)
			s.start(1, 2)
		}}

	twoStoresDamaged = Drill{Name: "two-stores-damaged", Outage: "raft.db of 2 of 3 is damaged", Causes: []string{"log-corrupt"}, Facts: []string{"writes that only m3 has"}, Break: func(s *Stage) {
		s.kill(1, 2)
		for _, n := range []int{1, 2} {
			s.damage(n, "raft.db", func(file string) error { return scribble(file, 0, 8192) })
		}
		s.start(1, 2)
	}}

	threeOfFiveLost = Drill{Name: "three-of-five-lost", Outage: "3 of 5 machines are lost for good", Machines: 5, Causes: noQuorum, Break: func(s *Stage) { s.lose(1, 3, 5) }}

	oneEmptied = Drill{Name: "one-emptied", Outage: "1 of 3 is started with an empty data directory", Causes: []string{"log-lost"}, Facts: []string{"other members have a leader"}, Break: func(s *Stage) {
		s.stop(2)
		s.wipe(2)
		s.start(2)
		s.write(20, 1)
	}}

	portTaken = Drill{Name: "port-taken", Outage: "another process holds the peer port of 2 of 3", Causes: []string{"port-in-use"},
		Chores: []chore{{"end the other process", regexp.MustCompile(`Find (that|the) process`), func(s *Stage) { s.sh("kill $(cat holder)", 1, 2) }}},
		Break: func(s *Stage) {
			s.stop(1, 2)
			s.sh("setsid nc -lk 2380 </dev/null >/dev/null 2>&1 & echo $! >holder; sleep 1", 1, 2)
			s.start(1, 2)
		}}
)
