package remedies

import "github.com/raftdiag/raftdiag"

// k3sCall gives etcdctl the certificates of k3s.
var k3sCall = step{Run: `alias etcdctl='etcdctl --cacert /var/lib/rancher/k3s/server/tls/etcd/server-ca.crt --cert /var/lib/rancher/k3s/server/tls/etcd/client.crt --key /var/lib/rancher/k3s/server/tls/etcd/client.key'`,
	Does: "as root on a server: gives etcdctl the certificates; etcdctl itself does not come with k3s"}

var (
	k3s = rancher(distribution{
		system: raftdiag.K3s, command: "k3s", service: "k3s", dir: "/var/lib/rancher/k3s/server", port: "6443",
		restore: "https://docs.k3s.io/cli/etcd-snapshot", certificates: "https://docs.k3s.io/cli/certificate", versions: "1.19.1 on",
	})
	rke2 = rancher(distribution{
		system: raftdiag.RKE2, command: "rke2", service: "rke2-server", dir: "/var/lib/rancher/rke2/server", port: "9345",
		restore: "https://docs.rke2.io/datastore/backup_restore", certificates: "https://docs.rke2.io/security/certificates",
	})
)

// A distribution is what k3s and RKE2 call the same things.
type distribution struct {
	system                raftdiag.System
	command, service, dir string
	port                  string // at which a server lets others join
	restore, certificates string // pages
	versions              string
}

// rancher is the table of k3s and RKE2, which run etcd in the same way: as a part
// of their server, which can reset the membership by itself.
func rancher(d distribution) []entry {
	title := d.system.Info().Title
	stop := step{Run: "systemctl stop " + d.service, Does: "on EVERY server: none may run during the reset"}
	keep := step{Run: "cp -a " + d.dir + " ~/" + d.command + "-server.copy", Does: "on every server: copies the database, the token and the certificates"}
	reset := step{Run: d.command + " server --cluster-reset", Does: "on the server with the newest data: makes it the only member, and ends by itself. " +
		"First take the line `server:` out of /etc/rancher/" + d.command + "/config.yaml", Destroys: "the membership of all other servers, and what only they had"}
	start := step{Run: "systemctl start " + d.service, Does: "on that server; wait until `kubectl get nodes` answers"}
	rejoin := []step{
		{Run: "mv " + d.dir + "/db " + d.dir + "/db.old", Does: "on each other server, one after the other: its old data may not come back"},
		{Run: "systemctl start " + d.service, Does: "on the same server. Its config.yaml must name the first one (`server: https://FIRST:" + d.port + "`) and have no cluster-init: else it founds a cluster of its own"},
	}
	return []entry{
		{causes: "node-down", remedy: remedy{
			Title: "Start " + title + " on NODE again, with the old data", Keep: d.dir + " on NODE", Source: d.restore,
			NotWhen: "its log ends with a full disk or a damaged file: repair that first",
			Steps: []step{
				{Run: "journalctl -u " + d.service + " -n 50", Does: "on NODE: shows why it ended"},
				{Run: "systemctl start " + d.service, Does: "on NODE: starts it with its data"},
				{Run: "kubectl get nodes", Does: "shows that it worked: NODE is Ready"},
			}}},
		{causes: "dead-voters quorum-lost no-quorum no-leader", remedy: remedy{
			Title: "Start " + title + " on MISSING again, with the old data; a majority of the servers is enough", Keep: d.dir + " on every server", Source: d.restore,
			Steps: []step{
				{Run: "journalctl -u " + d.service + " -n 50", Does: "on each server: shows which of them run, and why the others ended"},
				{Run: "systemctl start " + d.service, Does: "on the missing servers: 2 of 3 are enough"},
				{Run: "kubectl get nodes", Does: "shows that it worked"},
			}}},
		{causes: "dead-voters quorum-lost", size: several, remedy: remedy{
			Title:    "Only if the disks of a majority are lost for good: reset the cluster to the server with the newest data, then join the others again",
			Destroys: "the last changes in Kubernetes that only the lost servers had", Versions: d.versions,
			NotWhen: "a majority of the servers can still be started with its data", Keep: "the copies of " + d.dir + ", with the token: snapshots are useless without it", Source: d.restore,
			Steps: append([]step{stop, keep, reset, start}, rejoin...)}},
		{causes: "log-lost log-corrupt cluster-id-mismatch", size: spare, remedy: remedy{
			Title: "If the other servers have a leader: move the data of the odd server away and let it join again", Destroys: "the copy of the data that the odd server has",
			NotWhen: "the others do not answer, or the odd server is the one that was just reset", Keep: "the data of the servers that answer", Source: d.restore,
			Steps: append([]step{
				{Run: "kubectl get nodes", Does: "on another server: shows that the others have a leader. If it does not answer, stop here"},
				{Run: "systemctl stop " + d.service, Does: "on the odd server"},
				{Run: "kubectl delete node ODD", Does: "on another server: takes it off the members too"},
			}, rejoin...)}},
		{causes: "log-lost log-corrupt disk-failed", size: single, remedy: remedy{
			Title:    "This is the only server, there are no peers to copy from: copy its data, then restore the newest snapshot",
			Destroys: "everything younger than the snapshot", Versions: d.versions,
			NotWhen: "other servers have the data", Keep: "the copy of " + d.dir + ", with the token", Source: d.restore,
			Steps: []step{
				{Run: "systemctl stop " + d.service, Does: "stops it; each further start can damage the data more"},
				keep,
				{Run: "ls -l " + d.dir + "/db/snapshots", Does: "shows the snapshots; one is made every 12 hours unless that was turned off"},
				{Run: d.command + " server --cluster-reset --cluster-reset-restore-path=SNAPSHOT", Does: "restores it, and ends by itself", Destroys: "everything younger than the snapshot"},
				start,
			}}},
		{causes: "wrong-peer-address no-address", remedy: remedy{
			Title: "Give NODE its old address back", Source: d.restore,
			Steps: []step{
				{Run: "ip -brief address", Does: "on NODE: shows its addresses. The log says which one the cluster expects"},
				{Does: "give the machine its old address, or name it as node-ip in /etc/rancher/" + d.command + "/config.yaml, and restart the server"},
			}}},
		{causes: "wrong-peer-address", size: single, remedy: remedy{
			Title: "If the old address is gone: reset the membership of this only server", Destroys: "the old membership, no data", NotWhen: "there are other servers", Keep: "the copy of " + d.dir,
			Versions: d.versions, Source: d.restore,
			Steps: []step{{Run: "systemctl stop " + d.service, Does: "stops it"}, keep, {Run: d.command + " server --cluster-reset", Does: "takes the new address, and ends by itself"}, start}}},
		{causes: "tls-failure", remedy: remedy{
			Title: "Renew the certificates of " + title + ", one server at a time", Source: d.certificates, NotWhen: "the authority itself has expired",
			Steps: []step{
				{Run: "systemctl stop " + d.service, Does: "on one server"},
				{Run: d.command + " certificate rotate", Does: "renews its certificates from the same authority"},
				{Run: "systemctl start " + d.service, Does: "on the same server; wait until it is Ready before the next one"},
			}}},
	}
}
