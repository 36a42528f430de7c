package remedies

const redpandaRecovery = "https://docs.redpanda.com/current/manage/cluster-maintenance/nodewise-partition-recovery/"

// redpanda has one Raft group for each partition, and one for the controller.
var redpanda = []entry{
	{causes: "node-down dead-voters quorum-lost no-quorum no-leader", remedy: remedy{
		Title: "Start Redpanda on MISSING again, with the old disk; a majority of a partition's replicas is enough", Keep: "the data directory of every broker: an emptied one gets a new id, and the old one goes on counting", Source: redpandaRecovery,
		Steps: []step{
			{Run: "rpk cluster health", Does: "shows the brokers that are down and the partitions without a leader"},
			{Run: "systemctl start redpanda", Does: "on the missing brokers"},
		}}},
	{causes: "dead-voters quorum-lost", size: several, remedy: remedy{
		Title: "Only if the disks of most replicas are lost for good: recover the partitions from the remaining ones", Destroys: "the last records; partitions without any replica come back empty",
		NotWhen: "a lost broker could return under its id", Keep: "the disks of the lost brokers", Versions: "23.3 on", Source: redpandaRecovery,
		Steps: []step{
			{Run: "rpk cluster health", Does: "shows the ids of the lost brokers"},
			{Run: "rpk cluster partitions unsafe-recover --from-nodes BROKER_IDS --dry", Does: "shows the plan and changes nothing"},
			{Run: "rpk cluster partitions unsafe-recover --from-nodes BROKER_IDS", Does: "with ALL lost brokers: carries the plan out", Destroys: "records that the remaining replicas lack"},
		}}},
}
