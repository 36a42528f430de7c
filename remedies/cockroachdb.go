package remedies

const cockroachNodes = "https://www.cockroachlabs.com/docs/stable/node-shutdown"

// cockroachdb has one Raft group for each range.
var cockroachdb = []entry{
	{causes: "node-down dead-voters quorum-lost no-quorum no-leader", remedy: remedy{
		Title: "Start CockroachDB on MISSING again, with the old store; a majority of a range's replicas is enough", Keep: "the store directory of every node", Source: cockroachNodes,
		Steps: []step{
			{Run: "cockroach node status --host HOST", Does: "shows which nodes are live"},
			{Does: "start the missing ones with their stores. If most replicas of a range are lost for good, restore a backup into a new cluster, or ask support"},
		}}},
}
