package remedies

const (
	natsAdmin   = "https://docs.nats.io/running-a-nats-service/configuration/clustering/jetstream_clustering/administration"
	natsRecover = "https://docs.nats.io/running-a-nats-service/nats_admin/jetstream_admin/disaster_recovery"
)

// nats has one Raft group for the cluster and one for each stream and consumer.
var nats = []entry{
	{causes: "node-down dead-voters quorum-lost no-quorum no-leader", remedy: remedy{
		Title: "Start nats-server on MISSING again, with the old store_dir and server_name; a majority of the servers is enough", Keep: "the store_dir of every server", Source: natsAdmin,
		Steps: []step{
			{Run: "nats server report jetstream --user SYSTEM_USER", Does: "as a user of the system account: shows the expected servers, those that answer, and the meta leader"},
			{Does: "read the last lines of the missing servers' logs, then start them. An emptied server may not start under its old name while the others are off: it could win the election"},
			{Run: "nats stream report", Does: "shows that it worked: every stream has a leader"},
		}}},
	{causes: "node-down disk-failed", size: spare, remedy: remedy{
		Title: "Only if NODE is lost for good: take it off the cluster, so that its streams are copied to other servers", Destroys: "streams whose only replica was on that server",
		NotWhen: "the server is only restarting: its replicas would be moved away", Keep: "the store_dir of the other servers", Source: natsAdmin,
		Steps: []step{
			{Run: "nats server report jetstream --user SYSTEM_USER", Does: "shows that there is a meta leader. Without one, stop here"},
			{Run: "nats server cluster peer-remove NODE --user SYSTEM_USER", Does: "removes it; a new server joins under a NEW server_name", Destroys: "its replicas"},
		}}},
	{causes: "log-lost log-corrupt", size: spare, remedy: remedy{
		Title: "If the other servers have a meta leader: start NODE with an empty store_dir and its old name; it copies its streams from the others", Destroys: "streams whose only replica is on that server",
		NotWhen: "a second server is down, or the streams have one replica", Keep: "the moved store_dir, until all streams are current", Source: natsAdmin,
		Steps: []step{
			{Run: "nats server report jetstream --user SYSTEM_USER", Does: "shows that there is a meta leader. Without one, stop here"},
			{Run: "mv STORE_DIR STORE_DIR.bad", Does: "on NODE, after the server was stopped"},
			{Does: "start it with its old server_name. Do not run peer-remove for it: a removed server may not come back under its name"},
			{Run: "nats stream info STREAM", Does: "shows that it worked: all replicas are current, and the number of messages is as before"},
		}}},
	{causes: "log-lost log-corrupt disk-failed", size: single, remedy: remedy{
		Title: "This is the only server: copy its store_dir, then restore the streams from a backup", Destroys: "messages since the backup",
		NotWhen: "its store_dir was not copied yet", Keep: "the copy of the store_dir", Source: natsRecover,
		Steps: []step{
			{Run: "mv STORE_DIR STORE_DIR.bad", Does: "after the server was stopped: keeps the data as it is"},
			{Does: "start the server"},
			{Run: "nats stream restore BACKUP_FOLDER", Does: "for each stream", Destroys: "messages since the backup"},
		}}},
	{causes: "leader-flapping election-storm", remedy: remedy{
		Title: "Find the stream that loses its leader, and what its servers wait for", Source: natsAdmin,
		Steps: []step{
			{Run: "nats stream report", Does: "shows leader and replicas of each stream"},
			{Run: "nats stream cluster step-down STREAM", Does: "elects another leader for one stream"},
			{Run: "iostat -x 1 5", Does: "on the servers: shows how busy the disks are"},
		}}},
	{causes: "quota-exceeded disk-full", remedy: remedy{
		Title: "Make room for JetStream: free disk space, delete messages, or raise its limits", Destroys: "the messages that you purge, if you do", Keep: "streams that somebody still reads",
		NotWhen: "the consumers have not read the messages yet", Source: natsAdmin,
		Steps: []step{
			{Run: "df -h STORE_DIR", Does: "on each server: shows the free space"},
			{Run: "nats server report jetstream --user SYSTEM_USER", Does: "shows how much each server and account uses"},
			{Run: "nats stream purge STREAM --keep NUMBER", Does: "deletes all but the newest messages of one stream", Destroys: "the purged messages"},
			{Does: "or raise max_file_store in the configuration, or the account's limit. Restart a server whose log says that JetStream was disabled"},
		}}},
	{causes: "duplicate-id", remedy: remedy{
		Title: "Give each server a server_name of its own", Destroys: "the store_dir of the renamed server, which is moved away",
		NotWhen: "you do not know which of the two has the data", Keep: "the server that had the name first", Source: natsAdmin,
		Steps: []step{
			{Run: "nats server ls --user SYSTEM_USER", Does: "shows the servers and their names"},
			{Does: "stop one of the two, give it a new server_name and an empty store_dir, and start it"},
		}}},
}
