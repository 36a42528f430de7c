package remedies

const talosRecovery = "https://docs.siderolabs.com/talos/v1.13/build-and-extend-talos/cluster-operations-and-maintenance/disaster-recovery"

// talos has no shell: everything goes through talosctl.
var talos = []entry{
	{causes: "node-down dead-voters quorum-lost no-quorum no-leader", remedy: remedy{
		Title: "Start MISSING again, with the old disks; a majority of the control-plane nodes is enough", Keep: "the EPHEMERAL partition of every control-plane node", Source: talosRecovery,
		Steps: []step{
			{Run: "talosctl -n IP1,IP2,IP3 etcd status", Does: "shows which members answer and how far each is. A member that was restarted after the quorum was lost runs, but does not answer"},
			{Run: "talosctl -n IP service etcd", Does: "on a node that does not answer there: shows what its etcd does"},
			{Does: "start the missing machines with their disks: 2 of 3 are enough"},
		}}},
	{causes: "dead-voters quorum-lost", size: several, remedy: remedy{
		Title:    "Only if the disks of a majority are lost for good: recover from a snapshot of the newest remaining node",
		Destroys: "the last changes in Kubernetes; on every control-plane node also images, logs and local volumes",
		NotWhen:  "no snapshot is on your own machine yet, or a majority can still be started", Keep: "the snapshot file", Source: talosRecovery,
		Steps: []step{
			{Run: "talosctl -n IP logs etcd | grep newRaft | tail -n 1", Does: "for each node whose etcd runs and does not answer `talosctl etcd status`: shows its commit. The node with the highest commit or RAFT INDEX is the newest"},
			{Run: "talosctl -n IP etcd snapshot db.snapshot", Does: "saves the data of the newest node to your machine"},
			{Run: "talosctl -n IP cp /var/lib/etcd/member/snap/db .", Does: "only if the snapshot fails or hangs: copies the database file"},
			{Run: "talosctl -n IP reset --graceful=false --reboot --system-labels-to-wipe=EPHEMERAL", Does: "on EACH control-plane node", Destroys: "the etcd data, images, logs and local volumes of that node"},
			{Run: "talosctl -n IP bootstrap --recover-from=./db.snapshot", Does: "on one node, when all show that etcd is preparing. For a copied database file add --recover-skip-hash-check. Never bootstrap without --recover-from: that founds an empty cluster"},
		}}},
	{causes: "log-lost log-corrupt disk-failed member-removed", size: spare, remedy: remedy{
		Title: "If the other members have a leader: remove NODE and wipe its EPHEMERAL partition; it joins again by itself", Destroys: "the etcd copy, images, logs and local volumes of NODE",
		NotWhen: "the others have no leader", Keep: "the data of the other control-plane nodes", Source: talosRecovery,
		Steps: []step{
			{Run: "talosctl -n HEALTHY_IP etcd members", Does: "shows the members, and that the others have a leader. If it fails, stop here"},
			{Run: "talosctl -n HEALTHY_IP etcd remove-member NODE_ID", Does: "takes it off the members, if it is still listed"},
			{Run: "talosctl -n NODE_IP reset --graceful=false --reboot --system-labels-to-wipe=EPHEMERAL", Does: "on NODE", Destroys: "the etcd copy, images, logs and local volumes of NODE"},
		}}},
	{causes: "log-lost log-corrupt disk-failed", size: single, remedy: remedy{
		Title:    "This is the only control-plane node, there are no peers to copy from: copy its database file, then recover from it or from a snapshot",
		Destroys: "changes since the snapshot; images, logs and local volumes of the node", NotWhen: "no copy is on your own machine yet", Keep: "the copied files", Source: talosRecovery,
		Steps: []step{
			{Run: "talosctl -n IP cp /var/lib/etcd/member/snap/db .", Does: "copies the database file to your machine"},
			{Run: "talosctl -n IP cp /var/lib/etcd etcd.copy", Does: "copies the whole data directory too: if the database is damaged, the log there may still hold the data"},
			{Run: "etcdutl snapshot status db", Does: "checks the database file. If this fails or panics, it is the damaged one: go on only if you have a snapshot"},
			{Run: "talosctl -n IP reset --graceful=false --reboot --system-labels-to-wipe=EPHEMERAL", Does: "empties the node's data", Destroys: "the etcd data, images, logs and local volumes"},
			{Run: "talosctl -n IP bootstrap --recover-from=./db --recover-skip-hash-check", Does: "restores it; a snapshot needs no --recover-skip-hash-check"},
		}}},
	{causes: "quota-exceeded", remedy: remedy{
		Title: "Defragment one node after the other, then clear the alarm", Source: "https://docs.siderolabs.com/talos/v1.13/build-and-extend-talos/cluster-operations-and-maintenance/etcd-maintenance",
		NotWhen: "the database is as full as it is large: then raise quota-backend-bytes first", Steps: []step{
			{Run: "talosctl -n IP etcd alarm list", Does: "shows which node raised it"},
			{Run: "talosctl -n IP etcd defrag", Does: "on one node at a time: it serves nothing meanwhile"},
			{Run: "talosctl -n IP etcd alarm disarm", Does: "allows writes again"},
		}}},
}
