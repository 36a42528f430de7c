package remedies

import "github.com/raftdiag/raftdiag"

// A server is what the servers on hashicorp/raft call the same things.
type server struct {
	system  raftdiag.System
	service string
	dir     string // the folder of Raft's files
	port    string // of Raft
	id      string // where a server's id is found
	list    string // the command that lists the peers, also without a leader
	remove  string // the command that removes one
	leave   string // a gentler one; may be empty
	save    string // the command that saves a snapshot, also without a leader; may be empty
	restore string // the command that restores one
	outage  string // page
}

// table is the table of a system on hashicorp/raft. All recover from a lost
// quorum by the file peers.json.
func (s server) table() []entry {
	title := s.system.Info().Title
	look := step{Run: s.list, Does: "shows the servers of the configuration; each must exist"}
	start := []step{
		{Run: "journalctl -u " + s.service + " -n 50", Does: "on NODE: shows why it ended"},
		{Run: "systemctl start " + s.service, Does: "on NODE: starts it with its data"},
		{Run: s.list, Does: "shows that it worked: there is a leader"},
	}
	backup := step{Run: "cp -a " + s.dir + " RAFT_COPY", Does: "on every server, after it was stopped: copies its data"}
	remove := []step{{Run: s.remove, Does: "on HEALTHY: takes it off the voters. This needs a leader"}}
	if s.leave != "" {
		remove = append([]step{{Run: s.leave, Does: "on HEALTHY: marks the server as gone for good; if it stays in the list, remove it by its id"}}, remove...)
	}
	out := []entry{
		{causes: "node-down", remedy: remedy{
			Title: "Start " + title + " on NODE again, with the old data directory and address", Keep: s.dir + " on NODE", Source: s.outage,
			NotWhen: "its log ends with a full disk or a damaged file: repair that first", Steps: start}},
		{causes: "dead-voters quorum-lost no-quorum no-leader", remedy: remedy{
			Title: "Start " + title + " on MISSING again, with the old data; a majority of the servers is enough", Keep: s.dir + " on every server", Source: s.outage,
			Steps: append([]step{look}, start...)}},
		{causes: "dead-voters quorum-lost ghost-voters", size: stuck, remedy: remedy{
			Title:    "Only if a majority of the servers is lost for good: name the remaining ones in peers.json",
			Destroys: "the last writes that only the lost servers had. Writes that clients were told had failed may be there afterwards",
			NotWhen:  "a lost server can be started with its data, or could come back by itself", Keep: "a copy of " + s.dir + " of every remaining server", Source: s.outage,
			Steps: []step{
				{Run: "systemctl stop " + s.service, Does: "on ALL remaining servers"},
				backup,
				{Run: `echo '[{"id":"SERVER_ID","address":"SERVER_IP:` + s.port + `","non_voter":false}]' > ` + s.dir + "/peers.json",
					Does: "on EACH remaining server the same file, with one object for each remaining server. The id is in " + s.id + "; a wrong one leaves the cluster without a voter", Destroys: "the membership of the lost servers"},
				{Run: "systemctl start " + s.service, Does: "on all of them. The log says `found peers.json file, recovering Raft configuration`, and the file is gone"},
				{Run: s.list, Does: "shows that it worked: a leader, and only servers that exist. Then join new ones with clean data directories, one at a time"},
			}}},
		{causes: "ghost-voters", size: spare, remedy: remedy{
			Title: "Remove the servers that no longer exist from the voters", NotWhen: "the server is only restarting", Source: s.outage,
			Steps: append([]step{look}, remove...)}},
		{causes: "log-lost log-corrupt disk-failed cluster-id-mismatch", size: spare, remedy: remedy{
			Title: "If the other servers have a leader: remove NODE, move its data away, and let it join again", Destroys: "the copy of the data that this server has",
			NotWhen: "the others have no leader", Keep: "the data of the servers that have a leader", Source: s.outage,
			Steps: append(append([]step{look, {Run: "systemctl stop " + s.service, Does: "on NODE"}}, remove...),
				step{Run: "mv " + s.dir + " " + s.dir + ".bad", Does: "on NODE: moves its data away; do not delete it yet"},
				step{Run: "systemctl start " + s.service, Does: "on NODE: it joins by itself if its configuration names the others"},
				step{Run: s.list, Does: "shows that it worked: it is a voter again"})}},
		{causes: "log-lost log-corrupt disk-failed", size: single, remedy: remedy{
			Title: "This is the only server, there are no peers to copy from: copy its data directory, then restore a snapshot into a new server", Destroys: "everything younger than the snapshot; without one, all data",
			NotWhen: "its data was not copied yet", Keep: "the copy of the data directory", Source: s.outage,
			Steps: []step{
				{Run: "systemctl stop " + s.service, Does: "stops it"},
				{Run: "mv " + s.dir + " " + s.dir + ".bad", Does: "keeps the data as it is"},
				{Run: "systemctl start " + s.service, Does: "starts it empty, as a cluster of one"},
				{Run: s.restore, Does: "restores the newest snapshot", Destroys: "everything younger than the snapshot"},
			}}},
		{causes: "one-node-groups", remedy: remedy{
			Title: "Keep the server that clients used, and let the others join it", Destroys: "data that was written only to the others",
			NotWhen: "you do not know yet which server the clients used", Keep: "a snapshot of every server", Source: s.outage,
			Steps: []step{
				{Run: s.list, Does: "on each server: each shows only itself"},
				{Run: s.save, Does: "on each server: saves its data"},
				{Run: "systemctl stop " + s.service, Does: "on the servers that do not stay"},
				{Run: "mv " + s.dir + " " + s.dir + ".old", Does: "on the same servers: moves their data away"},
				{Run: "systemctl start " + s.service, Does: "on the same servers, after their configuration was changed: they join the one that stays, and do not bootstrap"},
			}}},
	}
	return out
}

var consul = append(server{
	system: raftdiag.Consul, service: "consul", dir: "DATA_DIR/raft", port: "8300", id: "the file DATA_DIR/node-id",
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
	system: raftdiag.Nomad, service: "nomad", dir: "DATA_DIR/server/raft", port: "4647", id: "the file DATA_DIR/server/node-id",
	list: "nomad operator raft list-peers -stale", remove: "nomad operator raft remove-peer -peer-id=NODE_ID", leave: "nomad server force-leave NODE",
	save: "nomad operator snapshot save -stale backup.snap", restore: "nomad operator snapshot restore backup.snap",
	outage: "https://developer.hashicorp.com/nomad/tutorials/manage-clusters/outage-recovery",
}.table()

var vault = server{
	system: raftdiag.Vault, service: "vault", dir: "STORAGE_PATH/raft", port: "8201", id: "the configuration, as node_id of storage \"raft\"",
	list: "vault operator raft list-peers", remove: "vault operator raft remove-peer NODE",
	save: "vault operator raft snapshot save backup.snap", restore: "vault operator raft snapshot restore -force backup.snap",
	outage: "https://developer.hashicorp.com/vault/tutorials/raft/raft-lost-quorum",
}.table()

var rqlite = server{
	system: raftdiag.Rqlite, service: "rqlite", dir: "DATA_DIR/raft", port: "4002", id: "the answer of HOST:4001/nodes",
	list: "curl 'http://localhost:4001/nodes?pretty'", remove: "curl -XDELETE http://localhost:4001/remove -d '{\"id\": \"NODE_ID\"}'",
	save: "curl 'http://localhost:4001/db/backup?noleader' -o backup.sqlite3", restore: "curl -XPOST http://localhost:4001/boot --upload-file backup.sqlite3",
	outage: "https://rqlite.io/docs/clustering/general-guidelines/",
}.table()
