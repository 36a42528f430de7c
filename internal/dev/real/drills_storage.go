package main

import (
	"fmt"
	"regexp"
)

// Outages in which several members lose their data or their disk space.
var (
	twoStoresDamaged = Drill{Name: "two-stores-damaged", Outage: "raft.db is corrupt on 2 of 3", Causes: []string{"log-corrupt"}, Facts: []string{"undamaged servers are no majority"}, Break: func(s *Stage) {
		s.kill(1, 2)
		for _, n := range []int{1, 2} {
			s.damage(n, "raft.db", func(file string) error { return scribble(file, 0, 8192) })
		}
		s.start(1, 2)
	}}

	oneEmptied = Drill{Name: "one-emptied", Outage: "1 of 3 restarts with an empty data directory", Causes: []string{"log-lost"}, Facts: []string{"other members have a leader"}, Break: func(s *Stage) {
		s.stop(2)
		s.wipe(2)
		s.start(2)
		s.write(20, 1)
	}}

	readOnlyDisks = Drill{Name: "read-only-disks", Outage: "2 of 3 restart with their file system mounted read-only",
		Causes: []string{"disk-failed", "start-failed"},
		Chores: []chore{{"remount the volume", regexp.MustCompile(`(?i)check the mount|remount`), func(s *Stage) { s.sh("umount /opt/vault/data", 1, 2) }}},
		Break: func(s *Stage) {
			s.stop(1, 2)
			s.sh("mount --bind -o ro /opt/vault/data /opt/vault/data", 1, 2)
			s.start(1, 2)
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

	allLogsDamaged = Drill{Name: "all-logs-damaged", Outage: "the WAL of every member is corrupt", Causes: []string{"log-corrupt"},
		Facts: []string{"no member can be started"}, Chores: []chore{distribute("ssh m2 cat /var/lib/etcd/member/snap/db", "restore.db")},
		Break: func(s *Stage) {
			s.stop(1, 2, 3)
			for n := 1; n <= 3; n++ {
				s.damage(n, "*.wal", func(file string) error { return scribble(file, 0.5, 64) })
			}
			s.start(1, 2, 3)
		}}

	allFilesDamaged = Drill{Name: "all-files-damaged", Outage: "every member's WAL and database are corrupt; the backup lacks 20 writes",
		Causes: []string{"log-corrupt"}, Facts: []string{"no member can be started"}, Doomed: 20,
		Chores: []chore{distribute("cat /mnt/backup", "restore.db")}, Break: damageAfterBackup}

	onlyFilesDamaged = Drill{Name: "only-files-damaged", Outage: "the only member's WAL and database are corrupt; the backup lacks 20 writes",
		Machines: 1, Causes: []string{"log-corrupt"}, Facts: []string{"neither file is usable"}, Doomed: 20,
		Chores: allFilesDamaged.Chores, Break: damageAfterBackup}

	allStoresDamaged = Drill{Name: "all-stores-damaged", Outage: "raft.db is corrupt on every server; the snapshot lacks 20 writes",
		Causes: []string{"log-corrupt"}, Facts: []string{"no server has intact data"}, Doomed: 20,
		Chores: []chore{distribute("cat /mnt/backup", "backup.snap")}, Break: func(s *Stage) {
			s.sh("consul snapshot save /mnt/backup", 1)
			s.write(20, 1)
			s.kill(1, 2, 3)
			for n := 1; n <= 3; n++ {
				s.damage(n, "raft.db", func(file string) error { return scribble(file, 0, 8192) })
			}
			s.start(1, 2, 3)
		}}

	twoStoresEmptied = Drill{Name: "two-stores-emptied", Outage: "2 of 3 restart with an empty store", Causes: []string{"log-lost"},
		Facts: []string{"writes that only m1 has"}, Break: func(s *Stage) {
			s.kill(2, 3)
			s.wipe(2, 3)
			s.start(2, 3)
		}}

	quotaAndMemberDown = Drill{Name: "quota-and-member-down", Outage: "old revisions fill the quota while 1 of 3 is down with a corrupt WAL",
		Causes: []string{"quota-exceeded", "log-corrupt"}, Facts: logDamaged.Facts, Prepare: lowerQuota, Break: func(s *Stage) {
			logDamaged.Break(s)
			quotaByHistory.Break(s)
		}}

	allDisksFull = Drill{Name: "all-disks-full", Outage: "the disks of all servers are full", Causes: []string{"disk-full"},
		Facts:  []string{"no server becomes active"},
		Chores: []chore{{"free space", regexp.MustCompile(`(?i)delete old`), func(s *Stage) { s.sh("rm /opt/vault/core.dump", 1, 2, 3) }}},
		Prepare: func(s *Stage) {
			s.sh(fmt.Sprintf("mount -t tmpfs -o size=64m disk /opt/vault && install -d -m 700 -o %d /opt/vault/data", serviceUser()), 1, 2, 3)
		},
		Break: func(s *Stage) {
			s.sh("cat /dev/zero >/opt/vault/core.dump; true", 1, 2, 3)
			s.until("the disks are full", func() error { return s.writeKey(s.m(1), 64<<10) })
		}}
)

// distribute is the chore of copying what a command prints to a file in every home directory.
func distribute(command, file string) chore {
	return chore{"copy the file", regexp.MustCompile(`(?i)copy [^.]* to ~/` + regexp.QuoteMeta(file)), func(s *Stage) {
		for _, m := range s.remaining() {
			s.sh(command+" >"+file, m.index+1)
		}
	}}
}

// damageAfterBackup takes a snapshot of etcd, writes 20 more keys, and corrupts the WAL and the database of every member.
func damageAfterBackup(s *Stage) {
	s.sh("etcdctl snapshot save /mnt/backup", 1)
	s.write(20, 1)
	for _, m := range s.machines {
		s.stop(m.index + 1)
	}
	for _, m := range s.machines {
		s.damage(m.index+1, "*.wal", func(file string) error { return scribble(file, 0.5, 64) })
		s.sh("dd if=/dev/zero of=/var/lib/etcd/member/snap/db bs=4096 seek=2 count=8 conv=notrunc", m.index+1)
		s.start(m.index + 1)
	}
}
