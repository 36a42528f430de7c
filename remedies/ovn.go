package remedies

const ovsdbDoc = "https://docs.openvswitch.org/en/latest/ref/ovsdb.7/"

// ovn has two clusters: the northbound and the southbound database. CTL is the
// control socket, such as /var/run/ovn/ovnnb_db.ctl, and DB the database, such as
// OVN_Northbound.
var ovn = []entry{
	{causes: "node-down dead-voters quorum-lost no-quorum no-leader", remedy: remedy{
		Title: "Start ovsdb-server on MISSING again, with its database file; a majority of the servers is enough", Keep: "the database file of every server", Source: ovsdbDoc,
		Steps: []step{
			{Run: "ovs-appctl -t CTL cluster/status DB", Does: "on each server: shows its role and term, and the servers that it counts. Look at both databases: they are two clusters"},
			{Does: "start the missing servers with their files; do not delete a file: the server would join under a new id, and its old one would go on counting"},
		}}},
	{causes: "node-down log-lost log-corrupt disk-failed ghost-voters", size: spare, remedy: remedy{
		Title: "If the other servers have a leader: kick the old id, then join with a new file", Destroys: "the copy of the data that this server has",
		NotWhen: "the others have no leader: cluster/kick fails then", Keep: "the moved file, until the server is a member again", Source: ovsdbDoc,
		Steps: []step{
			{Run: "ovs-appctl -t CTL cluster/status DB", Does: "on another server: shows the ids of the servers; two at one address mean that the file was deleted"},
			{Run: "ovs-appctl -t CTL cluster/kick DB SERVER_ID", Does: "on another server: takes the old id off"},
			{Run: "mv DB_FILE DB_FILE.old", Does: "on this server, after ovsdb-server was stopped"},
			{Run: "ovsdb-tool join-cluster DB_FILE DB tcp:OWN_IP:PORT tcp:HEALTHY_IP:PORT", Does: "on this server; then start ovsdb-server"},
		}}},
	{causes: "dead-voters quorum-lost", size: several, remedy: remedy{
		Title: "Only if a majority of the files is lost for good: found a new cluster from the best file", Destroys: "transactions that this file lacks, and the ids of cluster and servers",
		NotWhen: "one more server could be started with its file", Keep: "a copy of every file", Source: ovsdbDoc,
		Steps: []step{
			{Does: "stop ALL ovsdb-servers of this database, also what restarts them, and copy every file"},
			{Run: "ovsdb-tool cluster-to-standalone standalone.db DB_FILE", Does: "from the file with the highest term and log index"},
			{Run: "mv DB_FILE DB_FILE.old", Does: "on that server"},
			{Run: "ovsdb-tool create-cluster DB_FILE standalone.db tcp:OWN_IP:PORT", Does: "then start ovsdb-server there, and count the rows", Destroys: "transactions that the file lacks"},
			{Run: "ovsdb-tool join-cluster DB_FILE DB tcp:OWN_IP:PORT tcp:FIRST_IP:PORT", Does: "on every other server, after its old file was moved away; then start it"},
		}}},
	{causes: "log-lost log-corrupt disk-failed", size: single, remedy: remedy{
		Title: "This is the only server: copy its file, then try to convert it into a new database", Destroys: "transactions that the damaged part held",
		NotWhen: "the file was not copied yet", Keep: "the copy of the file", Source: ovsdbDoc,
		Steps: []step{
			{Run: "cp -a DB_FILE DB_FILE.copy", Does: "after ovsdb-server was stopped"},
			{Run: "ovsdb-tool check-cluster DB_FILE.copy", Does: "says what is wrong with it"},
			{Run: "ovsdb-tool cluster-to-standalone standalone.db DB_FILE.copy", Does: "writes the data that can be read"},
			{Run: "mv DB_FILE DB_FILE.old", Does: "makes room for the new one"},
			{Run: "ovsdb-tool create-cluster DB_FILE standalone.db tcp:OWN_IP:PORT", Does: "then start ovsdb-server", Destroys: "transactions that could not be read"},
		}}},
	{causes: "cluster-id-mismatch one-node-groups", remedy: remedy{
		Title: "Find the cluster that holds the data, and join the other server to it", Destroys: "rows that only the other cluster has",
		NotWhen: "a controller has filled both since: compare the rows first", Keep: "the file of the cluster with the data, and a copy of the other", Source: ovsdbDoc,
		Steps: []step{
			{Run: "ovs-appctl -t CTL cluster/cid DB", Does: "on each server: shows which cluster it belongs to"},
			{Run: "ovsdb-client dump unix:DB_SOCKET DB", Does: "on each server: shows its rows. A start script may have founded an empty cluster when the file was gone"},
			{Run: "mv DB_FILE DB_FILE.odd", Does: "on the server with the newer, empty cluster, after ovsdb-server was stopped"},
			{Run: "ovsdb-tool join-cluster DB_FILE DB tcp:OWN_IP:PORT tcp:HEALTHY_IP:PORT", Does: "on that server; then start it, and kick its old id on another one"},
		}}},
	{causes: "election-storm leader-flapping", remedy: remedy{
		Title: "Give the election timer more time than the longest transaction or compaction needs", Versions: "2.12 on", Source: "https://docs.openvswitch.org/en/latest/ref/ovsdb-server.1/",
		NotWhen: "there is no leader: the timer can be changed only by it",
		Steps: []step{
			{Run: "ovs-appctl -t CTL cluster/status DB", Does: "shows the Election timer. The log's `Unreasonably long … poll interval` shows how long the server was frozen"},
			{Run: "ovs-appctl -t CTL cluster/change-election-timer DB MILLISECONDS", Does: "on the leader; at most double it each time"},
		}}},
}
