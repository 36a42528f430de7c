package main

import (
	"regexp"
	"time"
)

// Outages that a mistake during maintenance causes, or that show when the servers start again.
var (
	restoredApart = Drill{Name: "restored-apart", Outage: "all are restored without --initial-cluster, and each accepts writes",
		Causes: []string{"one-node-groups"}, Facts: []string{"chosen the side"}, Doomed: 15,
		Chores: []chore{distribute("ssh m1 'cat side-*.db'", "restore.db")},
		Break: func(s *Stage) {
			s.sh("etcdctl snapshot save /mnt/backup.db", 1)
			s.stop(1, 2, 3)
			s.wipe(1, 2, 3)
			s.sh("etcdutl snapshot restore /mnt/backup.db --data-dir new && mv new/member /var/lib/etcd && chown -R --reference /var/lib/etcd /var/lib/etcd", 1, 2, 3)
			s.start(1, 2, 3)
			s.write(20, 1)
			s.write(10, 2)
			s.write(5, 3)
		},
		Verify: func(s *Stage) error {
			_, err := s.run(s.m(1), "ssh m2 'ls side-*.db' && ssh m3 'ls side-*.db'")
			return err
		}}

	emptyServerLeads = Drill{Name: "empty-server-leads", Outage: "an empty server with bootstrap_expect = 1 takes over",
		Causes: []string{"committed-conflict"}, Facts: []string{"keep the earlier data"},
		Chores: []chore{{"edit the settings", regexp.MustCompile(`set bootstrap_expect`), (*Stage).reconfigure}},
		Break: func(s *Stage) {
			// The leader stays, so that both sides are in the same term.
			n, peer := 3, 1
			if _, err := s.run(s.m(3), "consul info | grep 'leader = true'"); err == nil {
				n = 2
			}
			s.sh("consul leave", n)
			s.stop(n)
			s.wipe(n)
			s.sh("sed -i -e '/^retry_join/d' -e 's/^bootstrap_expect.*/bootstrap_expect = 1/' /etc/consul.d/consul.hcl", n)
			s.start(n)
			s.wait(15 * sec)
			s.sh("consul join "+s.m(peer).ip, n)
		}}

	oneReaddressed = Drill{Name: "one-readdressed", Outage: "1 of 3 gets a new IP address, and cannot listen on the old one",
		Causes: []string{"address-changed", "wrong-peer-address"}, Facts: []string{"old address cannot be restored"},
		Chores: []chore{{"edit the settings", regexp.MustCompile(`new address into --listen-peer-urls`), (*Stage).reconfigure}},
		Break: func(s *Stage) {
			s.stop(3)
			s.sh("sed -i s/0.0.0.0:2380/"+s.m(3).ip+":2380/ /etc/default/etcd", 3)
			s.move(s.m(3))
			s.start(3)
			s.write(20, 1)
		},
		Verify: func(s *Stage) error {
			_, err := s.run(s.m(1), "etcdctl member list | grep -F "+s.m(3).ip+":2380")
			return err
		}}

	addedBeforeRemoval = Drill{Name: "added-before-removal", Outage: "a lost member's replacement is added first, and omits it from its list",
		Causes: []string{"membership-mismatch"}, Facts: []string{"was already added"}, After: "impaired",
		Break: func(s *Stage) {
			s.wait(6 * sec) // etcd rejects membership changes just after the cluster forms
			s.sh("etcdctl member add m4 --peer-urls=http://"+s.router.ip(3)+":2380", 1)
			s.lose(3)
			s.founders = 4
			s.add()
			s.sh("sed -i -e 's/m3=[^,]*,//' -e s/STATE=new/STATE=existing/ /etc/default/etcd", 4)
			s.start(4)
		}}

	twoDatabasesDamaged = Drill{Name: "two-databases-damaged", Outage: "a power cut corrupts the databases of 2 of 3",
		Causes: []string{"log-corrupt"}, Facts: []string{"m1 and m2 cannot start"},
		Break: func(s *Stage) {
			s.kill(1, 2, 3)
			s.sh("dd if=/dev/zero of=/var/lib/etcd/member/snap/db bs=4096 seek=2 count=32 conv=notrunc", 1, 2)
			s.start(1, 2, 3)
		}, Doomed: 1}

	serverOnlyCertificates = Drill{Name: "server-only-certificates", Outage: "new peer certificates lack clientAuth",
		Causes: []string{"tls-failure"}, Facts: []string{"extended key usages"},
		Chores:  []chore{{"reissue the certificates", regexp.MustCompile(`serverAuth and clientAuth`), func(s *Stage) { s.issue(s.ca, time.Time{}, 1, 2, 3) }}},
		Prepare: func(s *Stage) { s.enableTLS(time.Time{}) },
		Break: func(s *Stage) {
			s.stop(1, 2, 3)
			for _, m := range s.machines {
				s.do(func() error {
					return s.ca.issue(m.path("/etc/etcd"), "peer", identity{hosts: []string{m.ip}, isServerOnly: true})
				})
			}
			s.start(1, 2, 3)
		}}

	schemeChanged = Drill{Name: "scheme-changed", Outage: "peer TLS is enabled without updating the member list",
		Causes: []string{"tls-failure"}, Facts: []string{"other side is a member"},
		Chores: []chore{{"edit the settings", regexp.MustCompile(`back to their previous scheme`), func(s *Stage) {
			s.product.scheme, s.product.variables = "http", ""
			s.reconfigure()
			s.restart(1, 2, 3)
		}}},
		Break: func(s *Stage) {
			s.enableTLS(time.Time{})
			s.restart(1, 2, 3)
		}}

	firewallAfterRestart = Drill{Name: "firewall-after-restart", Outage: "a firewall blocks the peer port after a clean restart",
		Causes: append([]string{"partition"}, noQuorum...), After: "recovered",
		Chores: []chore{{"open the firewall", regexp.MustCompile(`firewall`), func(s *Stage) { s.link(Policy{}, 1, 2, 3) }}},
		Break: func(s *Stage) {
			s.stop(1, 2, 3)
			s.link(dropped, 1, 2, 3)
			s.start(1, 2, 3)
			s.wait(70 * sec)
		}}
)
