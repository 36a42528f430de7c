package main

import (
	"regexp"
	"slices"
)

// drills returns all drills, those of slow products first.
func drills() []*Drill {
	return slices.Concat(
		onProduct("rabbitmq", majorityLost),
		swarmDrills(),
		onProduct("vault", sealed, majorityLost, twoKilled, storeDamaged, wrongOwner, allDisksFull, readOnlyDisks),
		onProduct("consul", twoPaused, replacedEmpty, recoveryRefused, storeDamaged, twoStoresDamaged, allStoresDamaged,
			gossipKeyChanged, nodeIDsChanged, emptyServerLeads),
		onProduct("nomad", majorityLost, threeOfFiveLost, readdressed, wrongPeersID, storeDamaged),
		onProduct("nats", twoKilled, replacedEmpty, twoStoresEmptied),
		onProduct("etcd-3.6", twoKilled, oneKilled, majorityLost, survivorRestarted, survivorLags, newestRestarted, oneEmptied, twoEmpty,
			addedToOne, addedWithTypo, rejoinedAsNew, readdressed, dataDirChanged, certificatesExpired, caRotated,
			quotaByKeys, quotaByHistory, quotaAndMemberDown, logDamaged, allLogsDamaged, allFilesDamaged,
			onlyLogCut, onlyDatabaseDamaged, onlyFilesDamaged, restoredAlone, restoredAsRoot, twoFaults, forcedLagging,
			removedByMistake, clonedDisk, twoLogsDeleted, leaderDiskSlow, leaderLinkSlow, largePacketsDropped,
			restoredApart, oneReaddressed, addedBeforeRemoval, twoDatabasesDamaged, serverOnlyCertificates, schemeChanged, firewallAfterRestart),
		onProduct("etcd-mixed", oldVersionJoins),
		onProduct("etcd-3.5", survivorRestarted, newestRestarted, logDamaged, quotaByHistory, portTaken),
		onProduct("etcd-debian", twoKilled, survivorRestarted, quotaByHistory),
		kafkaDrills(), // last, since they run one at a time
	)
}

func onProduct(name string, outages ...Drill) (list []*Drill) {
	for _, d := range outages {
		d.Product = name
		list = append(list, &d)
	}
	return list
}

var noQuorum = []string{"quorum-lost", "dead-voters", "node-down", "unreachable"}

// Outages of every product.
var (
	twoKilled = Drill{Name: "two-killed", Outage: "2 of 3 servers are killed with SIGKILL", Causes: noQuorum, Break: func(s *Stage) { s.kill(1, 2) }}

	oneKilled = Drill{Name: "one-killed", Outage: "1 of 3 servers is killed with SIGKILL", Causes: noQuorum, Break: func(s *Stage) { s.kill(2) }}

	majorityLost = Drill{Name: "majority-lost", Outage: "2 of 3 machines are permanently lost", Causes: noQuorum, Break: func(s *Stage) { s.lose(1, 2) }}

	threeOfFiveLost = Drill{Name: "three-of-five-lost", Outage: "3 of 5 machines are permanently lost", Machines: 5, Causes: noQuorum, Break: func(s *Stage) { s.lose(1, 3, 5) }}

	twoPaused = Drill{Name: "two-paused", Outage: "2 of 3 processes are paused with SIGSTOP", Causes: append([]string{"process-paused"}, noQuorum...),
		Chores: []chore{{"resume the processes", regexp.MustCompile(`(?i)\b(paused|SIGCONT|frozen)\b`), func(s *Stage) { s.signal("CONT", 1, 2) }}},
		Break:  func(s *Stage) { s.signal("STOP", 1, 2) }}

	readdressed = Drill{Name: "readdressed", Outage: "all machines get new IP addresses", Causes: []string{"address-changed", "wrong-peer-address"},
		Facts: []string{"old addresses cannot be restored"}, Break: func(s *Stage) {
			s.stop(1, 2, 3)
			s.readdress()
			s.start(1, 2, 3)
		}}

	replacedEmpty = Drill{Name: "replaced-empty", Outage: "2 of 3 are lost and replaced by empty servers with new names", Causes: noQuorum, Break: replaceTwo}
)

func replaceTwo(s *Stage) {
	s.lose(1, 2)
	s.add()
	s.add()
	s.start(4, 5)
}

// Outages of Vault, Consul and Nomad.
var (
	sealed = Drill{Name: "sealed", Outage: "2 of 3 restart and stay sealed", Causes: []string{"sealed"}, Break: func(s *Stage) { s.restart(2, 3) }}

	storeDamaged = Drill{Name: "store-damaged", Outage: "raft.db is corrupt on 1 of 3", Causes: []string{"log-corrupt"}, Facts: []string{"other servers have a leader"}, Break: func(s *Stage) {
		s.kill(2)
		s.damage(2, "raft.db", func(file string) error { return scribble(file, 0, 8192) })
		s.start(2)
		s.write(20, 1)
	}}

	recoveryRefused = Drill{Name: "recovery-refused", Outage: "2 of 3 are replaced by empty servers, and peers.json is written on those too", Causes: []string{"recovery-refused"},
		Facts: []string{"started empty"}, Break: func(s *Stage) {
			replaceTwo(s)
			s.wait(10 * sec)
			s.stop(3, 4, 5)
			s.sh(`for m in m3 m4 m5; do ssh $m 'printf "{\"id\":\"%s\",\"address\":\"%s:8300\"}\n" $(cat /opt/consul/node-id) $(hostname -i)'; done | paste -sd, | sed 's/.*/[&]/' >/opt/consul/raft/peers.json`, 3, 4, 5)
			s.start(3, 4, 5)
		}}

	wrongPeersID = Drill{Name: "wrong-peers-id", Outage: "2 of 3 are lost, and peers.json has a wrong node ID", Causes: []string{"not-a-voter", "membership-mismatch"},
		Facts: []string{"recovery with peers.json"}, Break: func(s *Stage) {
			s.lose(1, 2)
			s.wait(10 * sec)
			s.stop(3)
			s.sh(`echo '[{"id":"5f0c1b7e-52d3-4a19-8c66-0d9e7a41b2c8","address":"`+s.m(3).ip+`:4647"}]' >/opt/nomad/data/server/raft/peers.json`, 3)
			s.start(3)
		}}
)

// Outages of etcd.
var (
	survivorRestarted = Drill{Name: "survivor-restarted", Outage: "2 of 3 are permanently lost, and the third is restarted", Causes: noQuorum, Break: func(s *Stage) {
		s.lose(1, 2)
		s.wait(4 * sec)
		s.restart(3)
	}}

	survivorLags = Drill{Name: "survivor-lags", Outage: "3 of 5 are permanently lost, and a survivor lags by 100 writes", Machines: 5, Causes: noQuorum, Break: loseThreeOfFive}

	newestRestarted = Drill{Name: "newest-restarted", Outage: "3 of 5 are lost, a survivor lags, and the other is restarted", Machines: 5, Causes: noQuorum, Break: func(s *Stage) {
		loseThreeOfFive(s)
		s.wait(4 * sec)
		s.restart(5)
	}}

	twoEmpty = Drill{Name: "two-empty", Outage: "2 of 3 restart empty while the third is down, and accept 20 writes", Causes: []string{"log-lost"},
		Facts: []string{"writes that only m3 has"}, Doomed: 20, Break: func(s *Stage) {
			s.stop(3, 2, 1)
			s.wipe(1, 2)
			s.start(1, 2)
			s.write(20, 1)
		}}

	addedToOne = Drill{Name: "added-to-one", Outage: "a member is added to a single-member cluster and never started", Machines: 1, Causes: append([]string{"ghost-voters"}, noQuorum...),
		Break: func(s *Stage) { s.sh("etcdctl member add m2 --peer-urls=http://"+s.router.ip(1)+":2380", 1) }}

	addedWithTypo = Drill{Name: "added-with-typo", Outage: "a third member is added with a wrong peer port, and fails to start", Machines: 2,
		Causes: []string{"ghost-voters", "membership-mismatch", "join-incomplete", "wrong-peer-address"}, Facts: []string{"wrong peer URL"}, Break: func(s *Stage) {
			s.wait(5 * sec) // etcd rejects membership changes just after the cluster forms
			s.sh("etcdctl member add m3 --peer-urls=http://"+s.router.ip(2)+":2381", 1)
			s.founders = 3
			s.add()
			s.sh("echo ETCD_INITIAL_CLUSTER_STATE=existing >>/etc/default/etcd", 3)
			s.start(3)
		}}

	quotaByKeys = Drill{Name: "quota-by-keys", Outage: "live keys fill the quota", Causes: []string{"quota-exceeded"}, Facts: []string{"live keys"},
		Prepare: lowerQuota, Break: func(s *Stage) {
			s.until("the quota is full", func() error { return s.writeKey(s.m(1), 64<<10) })
		}}

	quotaByHistory = Drill{Name: "quota-by-history", Outage: "old revisions fill the quota", Causes: []string{"quota-exceeded"}, Prepare: lowerQuota, Break: func(s *Stage) {
		s.until("the quota is full", func() error { return s.product.write(s.Site, s.m(1), "busy", 64<<10) })
	}}

	logDamaged = Drill{Name: "log-damaged", Outage: "the WAL is corrupt on 1 of 3", Causes: []string{"log-corrupt"}, Facts: []string{"other members have a leader"}, Break: func(s *Stage) {
		s.stop(2)
		s.damage(2, "*.wal", func(file string) error { return scribble(file, 0.5, 64) })
		s.start(2)
		s.write(20, 1)
	}}

	onlyLogCut = Drill{Name: "only-log-cut", Outage: "the only member's WAL is truncated", Machines: 1, Causes: []string{"log-lost", "log-corrupt"},
		Facts: []string{"database file is intact"}, Break: func(s *Stage) {
			s.stop(1)
			s.damage(1, "*.wal", func(file string) error { return cutTail(file, 0.3) })
			s.start(1)
		}}

	onlyDatabaseDamaged = Drill{Name: "only-database-damaged", Outage: "the only member's database is corrupt", Machines: 1, Causes: []string{"log-corrupt"},
		Facts: []string{"database file is corrupt"}, Break: func(s *Stage) {
			s.stop(1)
			s.sh("dd if=/dev/zero of=/var/lib/etcd/member/snap/db bs=4096 seek=2 count=8 conv=notrunc", 1)
			s.start(1)
		}}

	restoredAlone = Drill{Name: "restored-alone", Outage: "1 of 3 is restored from a stale snapshot", Causes: []string{"cluster-id-mismatch"}, Break: func(s *Stage) {
		s.sh("etcdctl snapshot save old.db", 2)
		s.write(100, 1)
		s.stop(2)
		s.wipe(2)
		s.sh(`. /etc/default/etcd; etcdutl snapshot restore old.db --data-dir new --name m2 --initial-cluster $ETCD_INITIAL_CLUSTER --initial-cluster-token other `+
			`--initial-advertise-peer-urls $ETCD_INITIAL_ADVERTISE_PEER_URLS && mv new/member /var/lib/etcd && chown -R --reference /var/lib/etcd /var/lib/etcd`, 2)
		s.start(2)
		s.odd = []*machine{s.m(2)}
	}}

	twoFaults = Drill{Name: "two-faults", Outage: "one member's disk is full, and a firewall partitions another", Causes: []string{"disk-full", "partition", "unreachable"},
		Chores: []chore{
			{"free space", regexp.MustCompile(`(?i)free space|delete old`), func(s *Stage) { s.sh("rm /var/lib/core.dump", 1) }},
			{"open the firewall", regexp.MustCompile(`(check|look at|then) [^.]*firewall`), func(s *Stage) { s.link(Policy{}, 3) }},
		}, Break: func(s *Stage) {
			s.link(dropped, 3)
			s.write(20, 2)
			s.sh("mount -o remount,size=160m /var/lib; cat /dev/zero >/var/lib/core.dump; true", 1)
			s.until("m1 fails", func() error { return s.writeKey(s.m(2), 64<<10) })
		}}

	forcedLagging = Drill{Name: "forced-lagging", Outage: "--force-new-cluster on a member that lags by 50 writes, then the others restart", Causes: []string{"forced-new-cluster"},
		Facts: []string{"writes that only m1 has", "writes that only m2 has"}, Break: func(s *Stage) {
			s.stop(3)
			s.write(50, 1)
			s.stop(1, 2)
			s.sh("systemctl set-environment ETCD_FORCE_NEW_CLUSTER=true && systemctl start etcd && systemctl unset-environment ETCD_FORCE_NEW_CLUSTER", 3)
			s.start(1, 2)
		}}
)

// loseThreeOfFive leaves m5 with all writes, and m4 without the last 100.
func loseThreeOfFive(s *Stage) {
	s.link(dropped, 4)
	s.write(100, 1)
	s.lose(1, 2, 3)
	s.router.Set(3, 4, Policy{})
	s.router.Set(4, 3, Policy{})
}

func lowerQuota(s *Stage) {
	s.product.variables = "ETCD_QUOTA_BACKEND_BYTES=4194304"
	s.reconfigure()
}
