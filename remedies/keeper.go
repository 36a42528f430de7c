package remedies

const keeperDoc = "https://clickhouse.com/docs/guides/sre/keeper/clickhouse-keeper"

// keeper answers four-letter words on its client port, 9181 or 2181.
var keeper = []entry{
	{causes: "node-down dead-voters quorum-lost no-quorum no-leader", remedy: remedy{
		Title: "Start Keeper on MISSING again, with the old log and snapshot folders; a majority is enough", Keep: "the coordination folder of every node", Source: keeperDoc,
		Steps: []step{
			{Run: "echo mntr | nc HOST 9181", Does: "for each node: shows whether it leads or follows"},
			{Does: "start the missing nodes with their folders. Tables are read-only meanwhile; their data is not in Keeper"},
		}}},
	{causes: "dead-voters quorum-lost", size: several, remedy: remedy{
		Title: "Only if a majority is lost for good: let the newest remaining node found a new quorum", Destroys: "changes that this node lacks",
		NotWhen: "a lost node could connect again", Keep: "a copy of the coordination folder of every node", Source: keeperDoc,
		Steps: []step{
			{Run: "echo lgif | nc HOST 9181", Does: "for each remaining node: the highest last_log_term, then the highest last_log_idx, is the newest"},
			{Does: "copy the folders, and write the new raft_configuration on all nodes that shall be used"},
			{Run: "echo rcvr | nc NEWEST_HOST 9181", Does: "on the newest node: starts the recovery", Destroys: "changes that this node lacks"},
			{Run: "echo mntr | nc HOST 9181", Does: "start the others one by one; the next only when this says that the last one follows"},
		}}},
}
