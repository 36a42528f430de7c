package main

import (
	"regexp"
	"slices"
)

// laterDrills were written after the remedies, which were not changed for them.
func laterDrills() []*Drill {
	return slices.Concat(onProduct("vault", readOnlyDisks), onProduct("consul", twoPaused),
		onProduct("etcd-3.6", removedByMistake, clonedDisk, twoLogsDeleted))
}

var (
	readOnlyDisks = Drill{Name: "read-only-disks", Outage: "2 of 3 restart with their file system mounted read-only",
		Causes: []string{"disk-failed", "start-failed"},
		Chores: []chore{{"remount the volume", regexp.MustCompile(`(?i)check the mount|remount`), func(s *Stage) { s.sh("umount /opt/vault/data", 1, 2) }}},
		Break: func(s *Stage) {
			s.stop(1, 2)
			s.sh("mount --bind -o ro /opt/vault/data /opt/vault/data", 1, 2)
			s.start(1, 2)
		}}

	twoPaused = Drill{Name: "two-paused", Outage: "2 of 3 processes are paused with SIGSTOP", Causes: append([]string{"process-paused"}, noQuorum...),
		Chores: []chore{{"resume the processes", regexp.MustCompile(`(?i)\b(paused|SIGCONT|frozen)\b`), func(s *Stage) { s.signal("CONT", 1, 2) }}},
		Break:  func(s *Stage) { s.signal("STOP", 1, 2) }}

	removedByMistake = Drill{Name: "removed-by-mistake", Outage: "a healthy member is removed by mistake", Causes: []string{"member-removed"},
		Facts: []string{"other members have a leader", "meant to rejoin", "not intended"}, Break: func(s *Stage) {
			s.wait(5 * sec) // etcd changes no member of a cluster that has just formed
			s.sh(removeM3, 1)
			s.write(20, 1)
		}}

	clonedDisk = Drill{Name: "cloned-disk", Outage: "the disk of m3 is replaced by a clone of m2's", Causes: []string{"duplicate-id"},
		Facts: []string{"other members have a leader"}, Break: func(s *Stage) {
			s.stop(3)
			s.wipe(3)
			s.sh("ssh m2 tar -C /var/lib/etcd -c member | tar -C /var/lib/etcd -x", 3)
			s.start(3)
			s.write(20, 1)
		}}

	twoLogsDeleted = Drill{Name: "two-logs-deleted", Outage: "a cleanup job deletes the WAL files of 2 of 3, which then restart",
		Causes: []string{"log-lost", "log-corrupt"}, Facts: []string{"writes that only m3 has"}, Break: func(s *Stage) {
			s.sh("rm /var/lib/etcd/member/wal/*.wal", 1, 2)
			s.stop(1, 2)
			s.start(1, 2)
		}}
)
