package remedies

const openshiftQuorum = "https://docs.okd.io/4.18/backup_and_restore/control_plane_backup_and_restore/disaster_recovery/quorum-restoration.html"

// openshift runs etcd under an operator, which replaces members by itself.
var openshift = []entry{
	{causes: "node-down dead-voters quorum-lost no-quorum no-leader", remedy: remedy{
		Title: "Start MISSING again, with the old disks; a majority of the control-plane machines is enough", Keep: "/var/lib/etcd on every control-plane node", Source: openshiftQuorum,
		Steps: []step{
			{Run: "sudo crictl ps --name '^etcd$'", Does: "over ssh on each control-plane node: shows where etcd runs"},
			{Does: "start the missing machines with their disks: 2 of 3 are enough, and the operator does the rest"},
			{Run: "oc get etcd -o=jsonpath='{range .items[0].status.conditions[?(@.type==\"EtcdMembersAvailable\")]}{.message}{\"\\n\"}'", Does: "shows that it worked"},
		}}},
	{causes: "dead-voters quorum-lost", size: several, remedy: remedy{
		Title:    "Only if the disks of a majority are lost for good: restore the quorum from the newest remaining node",
		Destroys: "the last changes in the cluster that only the lost nodes had", Versions: "4.18 on; before, restore a backup with cluster-restore.sh",
		NotWhen: "the other members could form a quorum of their own: two clusters would go on", Keep: "a copy of /var/lib/etcd of every remaining node", Source: openshiftQuorum,
		Steps: []step{
			{Does: "switch etcd off on the other control-plane nodes: on 2 of 3, on 3 of 4 or 5"},
			{Run: "sudo -E /usr/local/bin/quorum-restore.sh", Does: "on the remaining node with the highest Raft index", Destroys: "changes that this node lacks"},
			{Run: "oc adm wait-for-stable-cluster", Does: "waits until all operators are available; then replace the lost machines one by one"},
		}}},
	{causes: "log-lost log-corrupt disk-failed cluster-id-mismatch", size: spare, remedy: remedy{
		Title: "Replace the unhealthy etcd member, by the page of your exact version", Destroys: "the copy of the data that this member has",
		NotWhen: "two members are unhealthy", Keep: "an etcd backup, taken first", Source: "https://docs.okd.io/latest/backup_and_restore/control_plane_backup_and_restore/replacing-unhealthy-etcd-member.html",
		Steps: []step{
			{Run: "oc get pods -n openshift-etcd", Does: "shows which member is unhealthy, and that the others run"},
			{Does: "take a backup, then follow the page: the steps differ between versions"},
		}}},
}
