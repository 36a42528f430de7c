package remedies

import (
	"slices"

	"github.com/raftdiag/raftdiag"
)

// A server is what the servers on hashicorp/raft call the same things.
type server struct {
	system    raftdiag.System
	service   string
	data      string // the folder that holds all data of a server
	raft      string // the folder in which peers.json is looked for
	port      string // of Raft
	id        string // where a server's id is found
	list      string // the command that lists the peers
	remove    string // the command that removes one
	leave     string // a gentler one; may be empty
	save      string // the command that saves a snapshot
	restore   string // the command that restores one
	recovered string // what shows that peers.json was read
	outage    string // page
}

// moveData is the command that moves a server's data away. A data directory that holds
// more than Raft's folder stays, with its owner: Vault does not make it again.
func (s server) moveData(suffix string) string {
	if s.data == s.raft {
		return "mv " + s.data + " " + s.data + suffix
	}
	return "mkdir " + s.data + suffix + " && mv " + s.data + "/* " + s.data + suffix + "/"
}

// only returns steps if the server is of the given system.
func (s server) only(system raftdiag.System, steps ...step) []step {
	if s.system != system {
		return nil
	}
	return steps
}

// table is the table of a system on hashicorp/raft. All recover from a lost
// quorum by the file peers.json.
func (s server) table() []entry {
	title := s.system.Info().Title
	unseal := func(does string) []step {
		return s.only(raftdiag.Vault, step{Run: "vault operator unseal", Does: does})
	}
	const keys = ", once for each key that is needed, unless it unseals itself: a sealed server takes no part"
	join := slices.Concat(s.only(raftdiag.Vault, step{Run: "vault operator raft join https://LEADER_HOST:8200", Does: "on the emptied server, unless its configuration has retry_join"}),
		unseal("on the emptied server, with the keys of the cluster that it joins"))
	look := step{Run: s.list, Does: "shows the servers of the configuration; each must exist"}
	hasLeader := step{Run: s.list, Does: "shows that it worked: there is a leader"}
	start := slices.Concat([]step{
		{Run: "journalctl -u " + s.service + " -n 50", Does: "on NODE: shows why it ended"},
		{Run: "systemctl start " + s.service, Does: "on NODE: starts it with its data"},
	}, unseal("on NODE"+keys), []step{hasLeader})
	startMissing, andUnseal := append([]step{look}, start...), ""
	if s.system == raftdiag.Vault { // list-peers needs a leader
		andUnseal = ", and unseal it"
		startMissing = slices.Concat([]step{
			{Run: "vault status", Does: "on every server: shows whether it runs, and whether it is sealed"},
			{Run: "systemctl start vault", Does: "on the servers that do not run. If one ends again, `journalctl -u vault -n 50` shows why"},
		}, unseal("on every sealed server"+keys), []step{hasLeader})
	}
	remove := []step{{Run: s.remove, Does: "on HEALTHY: takes it off the voters. This needs a leader"}}
	if s.leave != "" {
		remove = append([]step{{Run: s.leave, Does: "on HEALTHY: marks the server as gone for good; if it stays in the list, remove it by its id"}}, remove...)
	}
	return []entry{
		{causes: "node-down", remedy: remedy{
			Title: "Start " + title + " on NODE again, with the old data directory and address" + andUnseal, Keep: s.data + " on NODE", Source: s.outage,
			NotWhen: "its log ends with a full disk or a damaged file: repair that first", Steps: start}},
		{causes: "dead-voters quorum-lost no-quorum no-leader", remedy: remedy{
			Title: "Start " + title + " on MISSING again, with the old data" + andUnseal + "; a majority of the servers is enough", Keep: s.data + " on every server", Source: s.outage,
			Steps: startMissing}},
		{causes: "dead-voters quorum-lost ghost-voters", size: stuck, remedy: remedy{
			Title:    "Only if a majority of the servers is lost for good: name those that still have their data in peers.json",
			Destroys: "the last writes that only the lost servers had. Writes that clients were told had failed may be there afterwards",
			NotWhen:  "a lost server can be started with its data, or could come back by itself", Keep: "a copy of " + s.data + " of every server that has data", Source: s.outage,
			Steps: slices.Concat([]step{
				{Run: "systemctl stop " + s.service, Does: "on ALL servers that run"},
				{Run: "cp -a " + s.data + " " + s.data + ".copy", Does: "on every server, after it was stopped: copies its data"},
			}, s.only(raftdiag.Rqlite, step{Run: "mkdir -p DATA_DIR/raft && chown --reference=DATA_DIR DATA_DIR/raft", Does: "on each server that still has its old data: makes the folder for peers.json"}), []step{
				{Run: `echo '[{"id":"SERVER_ID","address":"SERVER_IP:` + s.port + `","non_voter":false}]' > ` + s.raft + "/peers.json",
					Does: "on EACH server that still has its old data the same file, with one object for each of them. A server that was started empty must not get the file or stand in it: it refuses to recover. " +
						"The id is in " + s.id + "; a wrong one leaves the cluster without a voter", Destroys: "the membership of the lost servers"},
				{Run: "systemctl start " + s.service, Does: "on the servers that got the file. " + s.recovered},
			}, unseal("on the same servers, once for each key that is needed, unless they unseal themselves. The log then says `raft recovery initiated`, and the file is gone"), []step{
				{Run: s.list, Does: "shows that it worked: a leader, and only servers that exist. Then join the empty and new ones, one at a time"},
			})}},
		{causes: "ghost-voters", size: spare, remedy: remedy{
			Title: "Remove the servers that no longer exist from the voters", NotWhen: "the server is only restarting", Source: s.outage,
			Steps: append([]step{look}, remove...)}},
		{causes: "log-lost log-corrupt disk-failed cluster-id-mismatch", size: spare, remedy: remedy{
			Title: "If the other servers have a leader: remove NODE, move its data away, and let it join again", Destroys: "the copy of the data that this server has",
			NotWhen: "the others have no leader", Keep: "the data of the servers that have a leader", Source: s.outage,
			Steps: slices.Concat([]step{look, {Run: "systemctl stop " + s.service, Does: "on NODE"}}, remove, []step{
				{Run: s.moveData(".bad"), Does: "on NODE: moves its data away; do not delete it yet"},
				{Run: "systemctl start " + s.service, Does: "on NODE: it joins by itself if its configuration names the others"},
			}, join, []step{{Run: s.list, Does: "shows that it worked: it is a voter again"}})}},
		{causes: "log-lost log-corrupt disk-failed", size: single, remedy: remedy{
			Title: "This is the only server, there are no peers to copy from: copy its data directory, then restore a snapshot into a new server", Destroys: "everything younger than the snapshot; without one, all data",
			NotWhen: "its data was not copied yet", Keep: "the copy of the data directory", Source: s.outage,
			Steps: slices.Concat([]step{
				{Run: "systemctl stop " + s.service, Does: "stops it"},
				{Run: s.moveData(".bad"), Does: "keeps the data as it is"},
				{Run: "systemctl start " + s.service, Does: "starts it empty, as a cluster of one"},
			}, s.only(raftdiag.Vault,
				step{Run: "vault operator init", Does: "an empty server takes no snapshot before this. It prints keys and a root token, which are needed only for the next steps"},
				step{Run: "vault operator unseal", Does: "with those new keys, once for each key that is needed, unless it unseals itself"},
				step{Run: "vault login", Does: "with the new root token"},
			), []step{
				{Run: s.restore, Does: "restores the newest snapshot", Destroys: "everything younger than the snapshot"},
			}, unseal("when the restore has sealed it: with the OLD keys, those of the snapshot. The old tokens hold again too"))}},
		{causes: "one-node-groups", remedy: remedy{
			Title: "Keep the server that clients used, and let the others join it", Destroys: "data that was written only to the others",
			NotWhen: "you do not know yet which server the clients used", Keep: "a snapshot of every server", Source: s.outage,
			Steps: append([]step{
				{Run: s.list, Does: "on each server: each shows only itself"},
				{Run: s.save, Does: "on each server: saves its data"},
				{Run: "systemctl stop " + s.service, Does: "on the servers that do not stay"},
				{Run: s.moveData(".old"), Does: "on the same servers: moves their data away"},
				{Run: "systemctl start " + s.service, Does: "on the same servers, after their configuration was changed: they join the one that stays, and do not bootstrap"},
			}, join...)}},
	}
}

// foundPeers is what Consul and Nomad do with peers.json.
const foundPeers = "The log says `found peers.json file, recovering Raft configuration`, and the file is gone"

var consul = append(server{
	system: raftdiag.Consul, service: "consul", data: "DATA_DIR/raft", raft: "DATA_DIR/raft", recovered: foundPeers, port: "8300", id: "the file DATA_DIR/node-id",
	list: "consul operator raft list-peers -stale=true", remove: "consul operator raft remove-peer -id=NODE_ID", leave: "consul force-leave NODE",
	save: "consul snapshot save -stale backup.snap", restore: "consul snapshot restore backup.snap",
	outage: "https://developer.hashicorp.com/consul/tutorials/datacenter-operations/recovery-outage",
}.table(), entry{causes: "election-storm leader-flapping", remedy: remedy{
	Title: "Look for a slow disk or too little processor time; then give Raft longer timers", Source: "https://developer.hashicorp.com/consul/docs/install/performance",
	Steps: []step{
		{Run: "iostat -x 1 5", Does: "on the servers: shows how busy the disk is"},
		{Does: "look at raft_multiplier under performance in the configuration: 1 is for fast machines, 5 is the default, 10 waits longest before an election. Raise it on all servers alike, one restart at a time"},
	}}})

var nomad = server{
	system: raftdiag.Nomad, service: "nomad", data: "DATA_DIR/server/raft", raft: "DATA_DIR/server/raft", recovered: foundPeers, port: "4647", id: "the file DATA_DIR/server/node-id",
	list: "nomad operator raft list-peers -stale", remove: "nomad operator raft remove-peer -peer-id=NODE_ID", leave: "nomad server force-leave NODE",
	save: "nomad operator snapshot save -stale backup.snap", restore: "nomad operator snapshot restore backup.snap",
	outage: "https://developer.hashicorp.com/nomad/tutorials/manage-clusters/outage-recovery",
}.table()

var vault = server{
	system: raftdiag.Vault, service: "vault", data: "STORAGE_PATH", raft: "STORAGE_PATH/raft", recovered: "Vault reads it only when it is unsealed", port: "8201", id: "the configuration, as node_id of storage \"raft\", or else in the file STORAGE_PATH/node-id",
	list: "vault operator raft list-peers", remove: "vault operator raft remove-peer NODE",
	save: "vault operator raft snapshot save backup.snap", restore: "vault operator raft snapshot restore -force backup.snap",
	outage: "https://developer.hashicorp.com/vault/tutorials/raft/raft-lost-quorum",
}.table()

var rqlite = server{
	system: raftdiag.Rqlite, service: "rqlite", data: "DATA_DIR", raft: "DATA_DIR/raft", recovered: "The log says `attempting node recovery using`, and the file is renamed to peers.info", port: "4002", id: "the answer of HOST:4001/nodes",
	list: "curl 'http://localhost:4001/nodes?pretty'", remove: "curl -XDELETE http://localhost:4001/remove -d '{\"id\": \"NODE_ID\"}'",
	save: "curl 'http://localhost:4001/db/backup?noleader' -o backup.sqlite3", restore: "curl -XPOST http://localhost:4001/boot --upload-file backup.sqlite3",
	outage: "https://rqlite.io/docs/clustering/general-guidelines/",
}.table()
