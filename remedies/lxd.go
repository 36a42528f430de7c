package remedies

const (
	lxdRecover       = "https://documentation.ubuntu.com/lxd/latest/howto/cluster_recover/"
	canonicalRecover = "https://documentation.ubuntu.com/canonical-kubernetes/latest/snap/howto/restore-quorum/"
)

// lxd keeps its database in dqlite, on some members of the cluster.
var lxd = []entry{
	{causes: "node-down dead-voters quorum-lost no-quorum no-leader", remedy: remedy{
		Title: "Start LXD on MISSING again, with the old database; a majority of the database members is enough", Keep: "the database folder of every member", Source: lxdRecover,
		Steps: []step{
			{Run: "sudo lxd cluster list-database", Does: "on a member that runs: shows which members hold the database"},
			{Run: "sudo snap start lxd", Does: "on the missing ones"},
			{Run: "lxc cluster list", Does: "shows that it worked"},
		}}},
	{causes: "dead-voters quorum-lost", size: several, remedy: remedy{
		Title: "Only if a majority of the database members is lost for good: recover from one that is left", Destroys: "the last changes that only the lost members had",
		NotWhen: "two or more database members are left, or a lost one can be started: follow the page instead", Keep: "a copy of the database folder of every member", Source: lxdRecover,
		Steps: []step{
			{Run: "sudo snap stop lxd", Does: "on the member that is left; copy /var/snap/lxd/common/lxd/database"},
			{Run: "sudo lxd cluster recover-from-quorum-loss", Does: "on that member", Destroys: "the database role of all others"},
			{Run: "sudo snap start lxd", Does: "then look at `lxc cluster list`"},
		}}},
}

// canonicalKubernetes has two dqlite databases, which are mended together.
var canonicalKubernetes = []entry{
	{causes: "dead-voters quorum-lost no-quorum no-leader node-down", remedy: remedy{
		Title: "Start MISSING again, with the old data; if a majority is lost for good, follow the page for both databases", Keep: "/var/snap/k8s/common/var/lib of every node", Source: canonicalRecover,
		Steps: []step{
			{Run: "sudo k8s status", Does: "on each node: shows whether the cluster answers"},
			{Run: "sudo snap start k8s", Does: "on the missing nodes: a majority is enough"},
		}}},
}
