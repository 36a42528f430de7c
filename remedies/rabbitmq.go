package remedies

const quorumQueues = "https://www.rabbitmq.com/docs/quorum-queues"

// rabbitmq has one Raft group for each quorum queue.
var rabbitmq = []entry{
	{causes: "node-down dead-voters quorum-lost no-quorum no-leader", remedy: remedy{
		Title: "Start RabbitMQ on MISSING again, with the old data and the same node name; a majority of a queue's members is enough", Keep: "the data directory of every node", Source: quorumQueues,
		Steps: []step{
			{Run: "rabbitmq-diagnostics cluster_status", Does: "shows which nodes run"},
			{Run: "rabbitmq-queues quorum_status QUEUE --vhost VHOST", Does: "shows leader and members of one queue"},
			{Does: "start the missing nodes with their data"},
		}}},
	{causes: "log-lost log-corrupt", size: spare, remedy: remedy{
		Title: "Remove the queue's member on NODE and add it again: it copies the queue from the leader", Destroys: "that node's copy of the queue",
		NotWhen: "the queue has no leader: start its other members first", Keep: "the data directory of every node", Source: quorumQueues,
		Steps: []step{
			{Run: "rabbitmq-queues quorum_status QUEUE --vhost VHOST", Does: "shows whether the queue has a leader"},
			{Run: "rabbitmq-queues delete_member QUEUE rabbit@HOST --vhost VHOST", Does: "takes the member off the queue", Destroys: "its copy of the queue"},
			{Run: "rabbitmq-queues add_member QUEUE rabbit@HOST --vhost VHOST", Does: "adds it as an empty member"},
		}}},
	{causes: "node-down disk-failed", size: spare, remedy: remedy{
		Title: "Only if NODE is lost for good: add a new node, let the queues grow onto it, then forget the lost one", Destroys: "queues whose only copy was on that node",
		NotWhen: "the node can be started with its data, or the queues have lost their majority", Keep: "the data of the nodes that run", Source: quorumQueues,
		Steps: []step{
			{Run: "rabbitmq-queues check_if_node_is_quorum_critical", Does: "on each running node: says whether queues depend on it"},
			{Run: "rabbitmq-queues grow rabbit@NEW_HOST all", Does: "after the new node has joined: copies the queues to it"},
			{Run: "rabbitmqctl forget_cluster_node rabbit@OLD_HOST", Does: "last: takes the lost node off the cluster and its queues", Destroys: "its copies of the queues"},
		}}},
	{causes: "dead-voters quorum-lost", size: several, remedy: remedy{
		Title: "Only if a majority of a queue's members is lost for good: delete the queue and declare it again", Destroys: "all messages of that queue",
		NotWhen: "one more member can be started with its data", Keep: "a copy of the data directory of every node that runs", Source: quorumQueues,
		Steps: []step{
			{Run: "rabbitmq-queues quorum_status QUEUE --vhost VHOST", Does: "shows whether the queue has lost its majority"},
			{Run: "rabbitmqctl delete_queue QUEUE --vhost VHOST", Does: "deletes it; the application declares it again", Destroys: "all messages of that queue"},
		}}},
}
