package remedies

import "slices"

// The pages of etcd's documentation.
const (
	etcdFailures    = "https://etcd.io/docs/v3.6/op-guide/failures/"
	etcdRecovery    = "https://etcd.io/docs/v3.6/op-guide/recovery/"
	etcdMembers     = "https://etcd.io/docs/v3.6/op-guide/runtime-configuration/"
	etcdMaintenance = "https://etcd.io/docs/v3.6/op-guide/maintenance/"
	etcdCorruption  = "https://etcd.io/docs/v3.6/op-guide/data_corruption/"
	etcdTuning      = "https://etcd.io/docs/v3.6/tuning/"
	etcdFAQ         = "https://etcd.io/docs/v3.6/faq/"
)

// etcdStatus asks every member by itself. A member serves clients only after it has
// had a leader once since its start.
var etcdStatus = step{Run: "etcdctl --endpoints URL1,URL2,URL3 endpoint status -w table",
	Does: "shows which members answer, who leads, and how far each is (RAFT INDEX). A member that was restarted after the quorum was lost runs, but does not answer"}

// bumpVersions says which releases have the flags that keep the revision from going back.
const bumpVersions = "--bump-revision and --mark-compacted exist from 3.4.27 and from 3.5.10 on; leave them out on older releases"

// etcdNewest are the steps that find the member with the newest data without a quorum.
// They end with all members stopped.
var etcdNewest = []step{
	{Run: "systemctl stop etcd", Does: "on every remaining member"},
	{Run: "cp -a DATA_DIR DATA_DIR.copy", Does: "on every remaining member: copies its data"},
	{Run: "systemctl start --no-block etcd", Does: "on every remaining member: it reads its log and prints how far that goes. Wait half a minute"},
	{Run: "journalctl -u etcd | grep newRaft | tail -n 1", Does: "on every remaining member: the one with the highest commit has the newest data. Do not choose by `endpoint status`: the newest member may be one that does not answer"},
	{Run: "systemctl stop etcd", Does: "on every remaining member"},
}

var etcdCount = step{Run: `etcdctl get "" --prefix --count-only --write-out=fields`, Does: "shows the number of keys: compare it with what you expect"}

// etcdReplace are the steps that put a new member in the place of one. The other
// members must have a leader.
func etcdReplace(after ...step) []step {
	return append([]step{
		{Run: "etcdctl endpoint status --cluster -w table", Does: "on HEALTHY: shows that the others have a leader. If they have none, stop here"},
		{Run: "etcdctl member list", Does: "shows the members with their ids, names and peer URLs"},
		{Run: "etcdctl member remove NODE_ID", Does: "takes NODE off the members; with 3 members there is no spare until the new one has caught up"},
		{Run: "systemctl stop etcd", Does: "on NODE"},
		{Run: "mv DATA_DIR DATA_DIR.bad", Does: "on NODE: moves its data away; delete it when the new member has caught up"},
		{Run: "etcdctl member add NODE --peer-urls=PEER_URL", Does: "on HEALTHY: prints the ETCD_INITIAL_CLUSTER that the next step needs"},
		{Does: "on NODE: start etcd with that --initial-cluster and with --initial-cluster-state existing"},
		{Run: "etcdctl endpoint status --cluster -w table", Does: "shows that it worked: its RAFT INDEX follows the leader's"},
	}, after...)
}

var etcd = []entry{
	{causes: "node-down", remedy: remedy{
		Title: "Start etcd on NODE again, with the old data directory and address",
		Keep:  "the data directory of NODE", NotWhen: "its log ends with a full disk or a damaged file: repair that first", Source: etcdFailures,
		Steps: []step{
			{Run: "journalctl -u etcd -n 50", Does: "on NODE: shows why it ended (or read the log of its container)"},
			{Run: "systemctl start etcd", Does: "on NODE: starts it with its data; do not empty its data directory"},
			{Run: "etcdctl endpoint health --cluster", Does: "shows that it worked: every member is healthy"},
		}}},
	{causes: "node-down disk-failed", size: spare, remedy: remedy{
		Title: "Only if the disk of NODE is lost: put a new member in its place", Destroys: "the copy of the data that NODE has",
		NotWhen: "another member is down too: removing one then stops all writes", Keep: "the data of the members that run", Source: etcdMembers,
		Steps: etcdReplace()}},
	{causes: "dead-voters quorum-lost no-quorum no-leader", remedy: remedy{
		Title: "Start etcd on MISSING again, with the old data; a majority of the members is enough",
		Keep:  "the data directory of every member", Source: etcdFailures,
		Steps: []step{
			etcdStatus,
			{Run: "journalctl -u etcd -n 50", Does: "on each member that does not answer: shows whether it runs, or why it ended"},
			{Run: "systemctl start etcd", Does: "on the members that do not run. 2 of 3 are enough, 3 of 5. Leave the membership as it is: without a quorum it cannot change"},
			{Run: "etcdctl endpoint health --cluster", Does: "shows that it worked"},
		}}},
	{causes: "dead-voters quorum-lost", size: several, remedy: remedy{
		Title:    "Only if the disks of a majority are lost for good: start a new cluster from the newest remaining member",
		Destroys: "the last writes before the outage; leases and watches restart",
		NotWhen:  "a majority can still be started with its old data", Source: etcdRecovery,
		Keep: "the data directory of every remaining member, until the new cluster has been checked", Versions: bumpVersions,
		Steps: slices.Concat(etcdNewest, []step{
			{Run: "cp DATA_DIR/member/snap/db backup.db", Does: "on the member with the newest data; then copy backup.db to every machine of the new cluster"},
			{Run: "mv DATA_DIR DATA_DIR.old", Does: "on every member: moves the old data away; do not delete it"},
			{Run: "etcdutl snapshot restore backup.db --skip-hash-check --name NAME --data-dir DATA_DIR --initial-advertise-peer-urls PEER_URL --initial-cluster NAME1=PEER_URL1,NAME2=PEER_URL2,NAME3=PEER_URL3 --initial-cluster-token NEW_TOKEN --bump-revision 1000000000 --mark-compacted",
				Does: "on every member, from the same file. On 3.4 it is called etcdctl", Destroys: "writes that the saved member lacks"},
			{Run: "chown -R ETCD_USER: DATA_DIR", Does: "on every member: gives the new directory to the user that runs etcd (User= in `systemctl cat etcd`, mostly etcd)"},
			{Run: "systemctl start etcd", Does: "on every member"},
			{Run: "etcdctl endpoint status --cluster -w table", Does: "shows that it worked: one leader, equal RAFT INDEX. Write a test key too"},
		})}},
	{causes: "dead-voters quorum-lost ghost-voters", size: stuck, remedy: remedy{
		Title:    "Only if the missing members can never run: make the newest remaining member a cluster of one, in its own data directory",
		Destroys: "the membership of all other members, and writes that this member does not know as committed",
		NotWhen:  "another member runs or could start again: the cluster id stays the same, so its newer writes would be lost", Source: etcdMembers,
		Keep: "the copy of every data directory, until the cluster has been checked",
		Steps: slices.Concat(etcdNewest, []step{
			{Run: "systemctl disable etcd", Does: "on all other members: they must not come back with their old data"},
			{Does: "on the member with the newest data: start etcd with its usual flags and --force-new-cluster", Destroys: "writes that this member does not know as committed"},
			{Run: "etcdctl member list", Does: "shows that it worked: one member"},
			{Does: "take --force-new-cluster out and restart etcd: with that flag, each start removes all other members again"},
			{Run: "etcdctl member add NAME --learner --peer-urls=PEER_URL", Does: "for one new member at a time. Start it with an empty data directory and --initial-cluster-state existing, then run `etcdctl member promote` with its id"},
		})}},
	{causes: "log-lost", size: spare, remedy: remedy{
		Title: "If the other members have a leader: put a new member in the place of NODE", Destroys: "the copy of the data that NODE has",
		NotWhen: "the others have no leader: then copy every data directory first, NODE's too", Keep: "the data of the members that have a leader", Source: etcdMembers,
		Steps: etcdReplace()}},
	{causes: "log-corrupt", size: spare, remedy: remedy{
		Title: "If the other members have a leader: put a new member in the place of NODE", Destroys: "the copy of the data that NODE has",
		NotWhen: "the others have no leader, or two members disagree and nobody knows which is right", Keep: "the data of the members that agree", Source: etcdCorruption,
		Steps: append([]step{{Run: "etcdctl endpoint hashkv --cluster", Does: "shows which member's data differs from the others'"}},
			etcdReplace(step{Run: "etcdctl alarm disarm", Does: "clears the alarm CORRUPT, if `etcdctl alarm list` shows one"})...)}},
	{causes: "log-lost log-corrupt disk-failed", size: single, remedy: remedy{
		Title:    "This is the only member, there are no peers to copy from: copy its data directory, then restore from a backup or, if that file is intact, from its own database file",
		Destroys: "writes since the backup; from its own database file, the last ones before the crash",
		NotWhen:  "the cluster has other members with the data", Keep: "DATA_DIR.bad, until the number of keys has been checked", Source: etcdRecovery, Versions: bumpVersions,
		Steps: []step{
			{Run: "systemctl stop etcd", Does: "stops it; each further start can damage the data more"},
			{Run: "mv DATA_DIR DATA_DIR.bad", Does: "keeps the data as it is"},
			{Run: "etcdutl snapshot status DATA_DIR.bad/member/snap/db", Does: "checks the database file. If this fails or panics, or etcd's log names bbolt or a page, that file is the damaged one: do not restore from it. On 3.4 it is called etcdctl"},
			{Run: "etcdutl snapshot restore DATA_DIR.bad/member/snap/db --skip-hash-check --name NAME --data-dir DATA_DIR --initial-cluster NAME=PEER_URL --initial-advertise-peer-urls PEER_URL --bump-revision 1000000000 --mark-compacted",
				Does: "makes a new data directory from its database file; with a backup give that file instead, without --skip-hash-check", Destroys: "writes that were only in the log"},
			{Run: "chown -R --reference=DATA_DIR.bad DATA_DIR", Does: "gives the new directory to the user that runs etcd"},
			{Run: "systemctl start etcd", Does: "starts it with the new data directory"},
			etcdCount,
		}}},
	{causes: "log-corrupt", size: single, remedy: remedy{
		Title:    "If the database file is the damaged one, and etcd has made no snapshot yet: let it build the database again from its log",
		Destroys: "nothing if the log is intact; else the writes after the damage in the log",
		NotWhen:  "DATA_DIR/member/snap holds a .snap file: then only a backup helps", Keep: "DATA_DIR.copy, until the number of keys has been checked",
		Steps: []step{
			{Run: "systemctl stop etcd", Does: "stops it. If its data directory was moved away, move it back"},
			{Run: "cp -a DATA_DIR DATA_DIR.copy", Does: "copies its data"},
			{Run: "ls DATA_DIR/member/snap", Does: "if this lists a .snap file, stop here: etcd reads its log only from that snapshot on"},
			{Run: "mv DATA_DIR/member/snap/db DATA_DIR.db.bad", Does: "moves the damaged database away"},
			{Run: "systemctl start etcd", Does: "it applies its whole log to a new database"},
			etcdCount,
		}}},
	{causes: "ghost-voters not-a-voter", remedy: remedy{
		Title:   "Start the member that was added and never started, or remove it from the members",
		NotWhen: "the id belongs to a machine that still has its data", Source: etcdMembers,
		Steps: []step{
			{Run: "etcdctl member list", Does: "shows a member that never ran as unstarted"},
			{Does: "start it, with exactly the peer URL that was added and with --initial-cluster-state existing"},
			{Run: "etcdctl member remove NODE_ID", Does: "or remove it. This needs a majority that counts it: a cluster of one is stuck from the `member add` on"},
		}}},
	{causes: "member-removed", remedy: remedy{
		Title:   "If the removal was meant: stop etcd on NODE for good",
		NotWhen: "nobody removed it: then another member was started with --force-new-cluster, and NODE may have newer data. Copy it first",
		Keep:    "the data directory of NODE, until the cluster has been checked", Source: etcdMembers,
		Steps: []step{
			{Run: "etcdctl member list", Does: "on another member: NODE is missing there if it was removed"},
			{Run: "systemctl disable --now etcd", Does: "on NODE: stops it for good; with its old data it ends itself at each start"},
		}}},
	{causes: "quota-exceeded", remedy: remedy{
		Title: "Compact the history, defragment one member after the other, then clear the alarm", Destroys: "old revisions of keys, not their current values", Keep: "a snapshot, if old revisions matter to you",
		NotWhen: "the disk has less free room than the database is large: defragmenting writes a second copy", Source: etcdMaintenance,
		Steps: []step{
			{Run: "etcdctl endpoint status --cluster -w json", Does: "shows the size of each database and the current revision"},
			{Run: "etcdctl compact REVISION", Does: "marks older history as free", Destroys: "the history before that revision"},
			{Run: "etcdctl --endpoints ONE_URL defrag", Does: "gives the room back. One member at a time, the leader last: a member serves nothing meanwhile"},
			{Run: "etcdctl alarm disarm", Does: "allows writes again. By itself, without the steps before, the alarm comes back with the next write"},
			{Run: "etcdctl alarm list", Does: "shows that it worked: it prints nothing"},
		}}},
	{causes: "cluster-id-mismatch", remedy: remedy{
		Title: "Find the odd member first: compare the cluster id of every member", Keep: "the data of the members that agree with the majority", Source: etcdFAQ,
		Steps: []step{
			{Run: "etcdctl --endpoints URL1,URL2,URL3 endpoint status -w json", Does: "shows cluster_id for each member: the one that differs from the majority is odd. The log of one member cannot tell"},
			{Does: "if processes of another cluster use an old address of a member, stop them; no data is wrong then"},
		}}},
	{causes: "cluster-id-mismatch", size: spare, remedy: remedy{
		Title: "Then move the odd member's data away and let it join as a new one", Destroys: "writes that only the odd member has",
		NotWhen: "the members are split evenly, or only one of them was asked", Keep: "the moved directory, until you know that nothing in it is needed", Source: etcdMembers,
		Steps: []step{
			{Run: "systemctl stop etcd", Does: "on the odd member"},
			{Run: "mv DATA_DIR DATA_DIR.odd", Does: "on the odd member: moves its data away; do not delete it"},
			{Run: "etcdctl member remove ODD_ID", Does: "on one of the others, if `etcdctl member list` has the odd one"},
			{Run: "etcdctl member add ODD_NAME --peer-urls=PEER_URL", Does: "on one of the others: prints the ETCD_INITIAL_CLUSTER that the next step needs"},
			{Does: "on the odd member: start etcd with that --initial-cluster and with --initial-cluster-state existing"},
		}}},
	{causes: "one-node-groups", remedy: remedy{
		Title: "Keep the member that clients wrote to, and let the others join it", Destroys: "keys that were written only to the others",
		NotWhen: "you do not know yet which member the clients used", Keep: "a snapshot of every member", Source: etcdMembers,
		Steps: []step{
			{Run: `etcdctl --endpoints URL get "" --prefix --count-only --write-out=fields`, Does: "for each member: shows its revision and number of keys"},
			{Run: "etcdctl --endpoints URL snapshot save NAME.db", Does: "for each member: saves its data"},
			{Run: "systemctl stop etcd", Does: "on the members that do not stay"},
			{Run: "mv DATA_DIR DATA_DIR.old", Does: "on the same members: moves their data away"},
			{Run: "etcdctl member add NAME --peer-urls=PEER_URL", Does: "on the member that stays, for one of the others; start that one with --initial-cluster-state existing, wait, then add the next"},
		}}},
	{causes: "wrong-peer-address no-address", remedy: remedy{
		Title:   "Give NODE its old address back, or correct its address in the list of members",
		NotWhen: "several addresses changed at once: without a quorum the list cannot be changed, so give the old ones back", Source: etcdMembers,
		Steps: []step{
			{Run: "etcdctl member list", Does: "shows the peer URLs that the members use for one another. Restarting with other flags does not change them"},
			{Run: "etcdctl member update NODE_ID --peer-urls=PEER_URL", Does: "corrects one address; then restart that member, and wait before the next one"},
		}}},
	{causes: "slow-disk", remedy: remedy{
		Title: "Take other load off etcd's disk, or give the log a disk of its own", Source: etcdFAQ,
		Steps: []step{
			{Run: "curl -s METRICS_URL/metrics | grep -E 'wal_fsync_duration|backend_commit_duration'", Does: "on NODE: 99 % of the syncs should take less than 10 ms, of the commits less than 25 ms"},
			{Run: "iostat -x 1 5", Does: "on NODE: shows how busy the disk is; look for backups, defragmentation and other programs on it"},
			{Does: "do not run `etcdctl check perf` or a disk benchmark while it serves: both write load"},
		}}},
	{causes: "election-storm leader-flapping split-vote", remedy: remedy{
		Title: "Measure disk and network first; raise the election timeout only when both are in order", Source: etcdTuning,
		Steps: []step{
			{Run: "curl -s METRICS_URL/metrics | grep -E 'wal_fsync_duration|peer_round_trip_time|leader_changes_seen'", Does: "on every member: shows slow syncs, slow links and the number of leader changes"},
			{Does: "set --heartbeat-interval to about the round trip and --election-timeout to ten times that, in milliseconds, equal on all members; restart one at a time"},
		}}},
	{causes: "disruptive-node", remedy: remedy{
		Title: "Turn on pre-vote on every member, and repair the link or disk of the one that campaigns", Source: etcdTuning, Versions: "3.4; from 3.5 on pre-vote is the default",
		Steps: []step{
			etcdStatus,
			{Does: "start every member with --pre-vote=true, one restart at a time"},
		}}},
	{causes: "snapshot-loop", remedy: remedy{
		Title: "Keep more log behind each snapshot, so that the member can catch up", Source: "https://etcd.io/docs/v3.6/op-guide/configuration/",
		NotWhen: "memory is short: the entries are kept there",
		Steps: []step{
			{Does: "write less until the member has caught up: that needs no restart"},
			{Does: "else raise --snapshot-catchup-entries (5000 by default) on the other members and restart one at a time. On 3.5 it is called --experimental-snapshot-catchup-entries. --snapshot-count keeps more log only up to 3.5"},
			{Run: "etcdctl endpoint status --cluster -w table", Does: "shows that it worked: the RAFT INDEX of NODE follows the leader's"},
		}}},
	{causes: "disk-full", remedy: remedy{
		Title: "Make room by deleting files that are not etcd's, then start etcd and compact", Keep: "everything under DATA_DIR/member: old wal and snap files too", Source: etcdMaintenance,
		Steps: []step{
			{Run: "df -h DATA_DIR; df -i DATA_DIR", Does: "on every member: shows space and free inodes"},
			{Does: "delete old system logs, images and core dumps, or enlarge the volume"},
			{Run: "systemctl start etcd", Does: "on NODE, if it ended"},
			{Run: "etcdctl endpoint status --cluster -w table", Does: "shows whether the database itself is large (DB SIZE). Then compact and defragment it: raftdiag explain quota-exceeded --system etcd"},
		}}},
}
