package remedies

const kraft = "https://kafka.apache.org/documentation/#kraft"

// kafka keeps its metadata in the Raft group of the controllers.
var kafka = []entry{
	{causes: "node-down dead-voters quorum-lost no-quorum no-leader", remedy: remedy{
		Title: "Start the controllers of MISSING again, with the old metadata directory; a majority is enough", Keep: "the metadata.log.dir of every controller, and of the brokers: they hold the metadata too", Source: kraft,
		Steps: []step{
			{Run: "kafka-metadata-quorum.sh --bootstrap-controller HOST:9093 describe --status", Does: "shows the leader and the voters"},
			{Does: "start the missing controllers with their data. Do not format one while another is down: an emptied voter can elect a leader that lacks metadata"},
			{Run: "kafka-metadata-quorum.sh --bootstrap-controller HOST:9093 describe --replication", Does: "shows that it worked: the lag falls to 0"},
		}}},
}
