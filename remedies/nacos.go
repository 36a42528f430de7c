package remedies

const nacosCluster = "https://nacos.io/en/docs/latest/guide/admin/cluster-mode-quick-start/"

// nacos has several Raft groups in each server, with SOFAJRaft.
var nacos = []entry{
	{causes: "partition one-way-partition packet-loss connection-refused", remedy: remedy{
		Title: "Open the Raft port between all servers, and make their cluster.conf the same", Source: nacosCluster,
		Steps: []step{
			{Run: "nc -vz PEER_IP 7848", Does: "from each server to each other: the Raft port is the main port minus 1000"},
			{Run: "cat NACOS_HOME/conf/cluster.conf", Does: "on each server: the list must be the same, with the addresses that the servers have today"},
		}}},
	{causes: "node-down dead-voters quorum-lost no-quorum no-leader", remedy: remedy{
		Title: "Start Nacos on MISSING again, with the old data and address; a majority of the servers is enough", Keep: "NACOS_HOME/data of every server", Source: nacosCluster,
		Steps: []step{
			{Run: "nc -vz PEER_IP 7848", Does: "from each server to each other: the Raft port is the main port minus 1000"},
			{Run: "cat NACOS_HOME/conf/cluster.conf", Does: "on each server: the list must be the same, with the addresses that the servers have today"},
			{Run: "tail -n 50 NACOS_HOME/logs/alipay-jraft.log", Does: "on each server: names the members that each group counts"},
		}}},
	{causes: "wrong-peer-address no-address not-a-voter ghost-voters member-removed", remedy: remedy{
		Title: "Give the servers their old addresses back: the Raft groups remember them", Source: nacosCluster,
		Steps: []step{
			{Run: "grep conf= NACOS_HOME/logs/alipay-jraft.log | tail -n 5", Does: "on each server: shows the addresses that the groups count"},
			{Does: "give the machines or pods these addresses again, or stable names, and restart them one by one"},
		}}},
	{causes: "wrong-peer-address not-a-voter ghost-voters member-removed", remedy: remedy{
		Title: "Only if the old addresses are gone for good: let the groups form again from the current list", Destroys: "persistent instances and service metadata; with embedded storage also configurations",
		NotWhen: "the configurations are in the embedded storage and were not exported", Keep: "a copy of NACOS_HOME/data of every server, and an export of the configurations", Source: nacosCluster,
		Steps: []step{
			{Does: "export the configurations in the console, and stop ALL servers"},
			{Run: "mv NACOS_HOME/data/protocol NACOS_HOME/data/protocol.old", Does: "on every server: moves the groups' logs away", Destroys: "what only the Raft groups held"},
			{Does: "start all servers; ephemeral instances register by themselves"},
		}}},
}
