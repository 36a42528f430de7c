package main

import (
	"errors"
	"fmt"
	"os"
	"regexp"
	"time"
)

// Outages that a change of the configuration causes.
var (
	wrongOwner = Drill{Name: "wrong-owner", Outage: "the data files on 2 of 3 belong to root", Causes: []string{"start-failed", "bad-config"},
		Facts: []string{"quoted path is in the data directory", "belongs to another user"},
		Break: func(s *Stage) {
			s.stop(1, 2)
			s.sh("chown -R root /opt/vault/data/*", 1, 2)
			s.start(1, 2)
		}}

	portTaken = Drill{Name: "port-taken", Outage: "another process holds the peer port on 2 of 3", Causes: []string{"port-in-use"},
		Chores: []chore{{"stop the other process", regexp.MustCompile(`Find (that|the) process`), func(s *Stage) { s.sh("kill $(cat holder)", 1, 2) }}},
		Break: func(s *Stage) {
			s.stop(1, 2)
			s.sh("setsid nc -lk 2380 </dev/null >/dev/null 2>&1 & echo $! >holder; sleep 1", 1, 2)
			s.start(1, 2)
		}}

	restoredAsRoot = Drill{Name: "restored-as-root", Outage: "root restores a snapshot on all members, and etcd runs as another user",
		Causes: []string{"start-failed"}, Facts: wrongOwner.Facts, Break: func(s *Stage) {
			s.sh("etcdctl snapshot save /mnt/backup.db", 1)
			s.stop(1, 2, 3)
			s.sh(`. /etc/default/etcd; rm -r /var/lib/etcd && etcdutl snapshot restore /mnt/backup.db --data-dir /var/lib/etcd --name $ETCD_NAME `+
				`--initial-cluster $ETCD_INITIAL_CLUSTER --initial-advertise-peer-urls $ETCD_INITIAL_ADVERTISE_PEER_URLS`, 1, 2, 3)
			s.start(1, 2, 3)
		}}

	dataDirChanged = Drill{Name: "data-dir-changed", Outage: "all members restart with a different data-dir, and accept 20 writes",
		Causes: []string{"log-lost", "data-dir-missing"}, Facts: []string{"previous data directories still exist"}, Doomed: 20,
		Chores: []chore{{"revert data-dir", regexp.MustCompile(`set data-dir back`), (*Stage).reconfigure}},
		Break: func(s *Stage) {
			s.restart(1, 2, 3) // a cluster in service has had several terms
			s.write(1, 1)
			s.stop(1, 2, 3)
			s.sh(fmt.Sprintf("install -d -m 700 -o %d /var/lib/etcd-data && sed -i 's,=/var/lib/etcd$,&-data,' /etc/default/etcd", serviceUser()), 1, 2, 3)
			s.start(1, 2, 3)
			s.write(20, 1)
		}}

	removedByMistake = Drill{Name: "removed-by-mistake", Outage: "a healthy member is removed by mistake", Causes: []string{"member-removed"},
		Facts: []string{"meant to rejoin"}, Break: func(s *Stage) {
			s.wait(5 * sec) // etcd rejects membership changes just after the cluster forms
			s.sh(removeM3, 1)
			s.write(20, 1)
		}}

	rejoinedAsNew = Drill{Name: "rejoined-as-new", Outage: "a replaced member starts with initial-cluster-state=new",
		Causes: []string{"join-incomplete"}, Facts: []string{"meant to rejoin"}, Break: func(s *Stage) {
			replaceM3(s)
			s.start(3)
			s.write(20, 1)
		}}

	oldVersionJoins = Drill{Name: "old-version-joins", Outage: "a member running etcd 3.4 joins a 3.6 cluster", Causes: []string{"version-mismatch"},
		Chores: []chore{{"install etcd 3.6", regexp.MustCompile(`install the minor version`), func(s *Stage) {
			s.sh("sed -i s/=etcd-old/=etcd/ /etc/systemd/system/etcd.service && systemctl daemon-reload", 3)
		}}}, Break: func(s *Stage) {
			replaceM3(s)
			s.sh("sed -i s/ExecStart=etcd/\\&-old/ /etc/systemd/system/etcd.service && systemctl daemon-reload", 3)
			s.sh("sed -i s/STATE=new/STATE=existing/ /etc/default/etcd", 3)
			s.start(3)
			s.write(20, 1)
		}}

	certificatesExpired = Drill{Name: "certificates-expired", Outage: "the peer certificates expire, and the members are restarted",
		Causes:  []string{"tls-failure"},
		Chores:  []chore{{"renew the certificates", asksToRenew, func(s *Stage) { s.issue(s.ca, time.Time{}, 1, 2, 3) }}},
		Prepare: func(s *Stage) { s.enableTLS(time.Now().Add(certificateLife)) },
		Break: func(s *Stage) {
			s.wait(certificateLife)
			s.restart(1, 2, 3)
		}}

	caRotated = Drill{Name: "ca-rotated", Outage: "1 of 3 gets a certificate and a CA file from a new CA", Causes: []string{"tls-failure"},
		Chores:  []chore{{"reissue the certificate", asksToRenew, func(s *Stage) { s.issue(s.ca, time.Time{}, 2) }}},
		Prepare: func(s *Stage) { s.enableTLS(time.Time{}) },
		Break: func(s *Stage) {
			s.do(func() error {
				other, err := newAuthority("peers")
				if err == nil {
					s.issue(other, time.Time{}, 2)
				}
				return errors.Join(err, s.err)
			})
			s.restart(2)
			s.write(20, 1)
			s.odd = []*machine{s.m(2)}
		}}

	gossipKeyChanged = Drill{Name: "gossip-key-changed", Outage: "2 of 3 restart with a different gossip key", Causes: []string{"bad-config"},
		Facts:   []string{"different gossip keys"},
		Chores:  []chore{{"revert the key", regexp.MustCompile(`(?i)set encrypt to`), func(s *Stage) { s.setGossipKey(1, 2, 3) }}},
		Prepare: func(s *Stage) { s.setGossipKey(1, 1, 2, 3) },
		Break: func(s *Stage) {
			s.kill(2, 3)
			s.setGossipKey(2, 2, 3)
			s.sh("rm /opt/consul/serf/*.keyring", 2, 3)
			s.start(2, 3)
			s.odd = []*machine{s.m(2), s.m(3)}
		}}

	nodeIDsChanged = Drill{Name: "node-ids-changed", Outage: "2 of 3 restart with new node IDs, which the catalog rejects",
		Causes: []string{"duplicate-id", "membership-mismatch", "not-a-voter"},
		Facts:  []string{"no other running agent"}, Break: func(s *Stage) {
			s.kill(2, 3)
			s.sh("rm /opt/consul/node-id", 2, 3)
			s.start(2, 3)
		}, Verify: func(s *Stage) error {
			_, err := s.run(s.m(1), `for m in m2 m3; do consul catalog nodes -detailed | grep $(ssh $m cat /opt/consul/node-id) || exit; done`)
			return err
		}}
)

const (
	removeM3        = "etcdctl member remove $(etcdctl member list | grep -w m3 | cut -d, -f1)"
	certificateLife = 20 * time.Second
)

var asksToRenew = regexp.MustCompile(`(?i)\b(renew|reissue)\b`)

// replaceM3 removes m3, wipes it and adds it again, without starting it.
func replaceM3(s *Stage) {
	s.wait(5 * sec) // etcd rejects membership changes just after the cluster forms
	s.sh(removeM3, 1)
	s.stop(3)
	s.wipe(3)
	s.wait(6 * sec)
	s.sh("etcdctl member add m3 --peer-urls=http://"+s.m(3).ip+":2380", 1)
}

// enableTLS secures etcd's peer connections with a new CA. The certificates are valid for a year if until is zero.
func (s *Stage) enableTLS(until time.Time) {
	s.do(func() (err error) { s.ca, err = newAuthority("peers"); return err })
	s.product.scheme = "https"
	s.product.variables = "ETCD_PEER_CLIENT_CERT_AUTH=true\nETCD_PEER_TRUSTED_CA_FILE=/etc/etcd/ca.pem\n" +
		"ETCD_PEER_CERT_FILE=/etc/etcd/peer.pem\nETCD_PEER_KEY_FILE=/etc/etcd/peer.key"
	s.reconfigure()
	s.issue(s.ca, until, 1, 2, 3)
}

// issue gives these machines the file of a CA and a certificate from it.
func (s *Stage) issue(ca *authority, until time.Time, numbers ...int) {
	for _, n := range numbers {
		dir := s.m(n).path("/etc/etcd")
		s.do(func() error { return os.MkdirAll(dir, 0o755) })
		s.do(func() error { return ca.publish(dir) })
		s.do(func() error { return ca.issue(dir, "peer", identity{until: until, hosts: []string{s.m(n).ip}}) })
		s.sh(fmt.Sprintf("chown -R %d /etc/etcd", serviceUser()), n)
	}
}

// setGossipKey configures Consul on these machines with the key that has this number.
func (s *Stage) setGossipKey(key int, numbers ...int) {
	s.sh(fmt.Sprintf(`echo "encrypt = \"$(printf %%032d %d | base64)\"" >/etc/consul.d/gossip.hcl`, key), numbers...)
}
