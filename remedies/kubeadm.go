package remedies

const kubernetesEtcd = "https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/"

// kubeadmCall calls etcdctl inside the container, since kubectl needs a quorum.
var kubeadmCall = step{Run: `alias etcdctl='crictl exec $(crictl ps --name etcd -q) etcdctl --cacert /etc/kubernetes/pki/etcd/ca.crt --cert /etc/kubernetes/pki/etcd/server.crt --key /etc/kubernetes/pki/etcd/server.key'`,
	Does: "as root on a control-plane node whose etcd runs: calls etcdctl inside its container, also while the API server is down"}

// kubeadm runs etcd as a static pod of each control-plane node: the kubelet
// starts it, and moving its manifest away stops it.
var kubeadm = []entry{
	{causes: "node-down", remedy: remedy{
		Title: "Let the kubelet start etcd on NODE again, with the old data", Keep: "/var/lib/etcd on NODE", Source: kubernetesEtcd,
		NotWhen: "its log ends with a full disk or a damaged file: repair that first",
		Steps: []step{
			{Run: "crictl ps -a --name etcd", Does: "on NODE: shows whether the container runs, and its id"},
			{Run: "crictl logs --tail 50 CONTAINER_ID", Does: "on NODE: shows why it ended"},
			{Run: "systemctl restart kubelet", Does: "on NODE, if no container is there; /etc/kubernetes/manifests/etcd.yaml must exist"},
		}}},
	{causes: "dead-voters quorum-lost no-quorum no-leader", remedy: remedy{
		Title: "Start etcd on MISSING again, with the old data; a majority of the control-plane nodes is enough", Keep: "/var/lib/etcd on every control-plane node", Source: kubernetesEtcd,
		Steps: []step{
			{Run: "crictl ps -a --name etcd", Does: "on each control-plane node: shows where etcd runs. kubectl does not answer without a quorum"},
			{Run: "crictl logs --tail 50 CONTAINER_ID", Does: "where it does not run: shows why"},
			{Does: "start the missing machines with their disks and old addresses: 2 of 3 are enough. Workloads go on meanwhile, there is time"},
		}}},
	{causes: "dead-voters quorum-lost", size: several, remedy: remedy{
		Title:    "Only if the disks of a majority are lost for good: restore the newest remaining copy as a cluster of one, then join the others again",
		Destroys: "the last changes in Kubernetes; volumes and load balancers made since then are unknown to it",
		NotWhen:  "a second disk can be brought back", Keep: "a copy of /var/lib/etcd of every control-plane node", Source: kubernetesEtcd, Versions: bumpVersions,
		Steps: []step{
			{Run: "crictl stop $(crictl ps --name etcd -q)", Does: "on every remaining control-plane node: the kubelet starts etcd again, which prints how far its log goes. Wait until it runs"},
			{Run: "crictl logs $(crictl ps --name etcd -q) 2>&1 | grep newRaft", Does: "on the same nodes: the one with the highest commit has the newest data"},
			{Run: "mkdir -p ~/aside && mv /etc/kubernetes/manifests/kube-apiserver.yaml /etc/kubernetes/manifests/etcd.yaml ~/aside/", Does: "on every control-plane node: stops the API server and etcd. No API server may run during a restore"},
			{Run: "crictl ps --name etcd -q", Does: "on every control-plane node: wait until it prints nothing"},
			{Run: "mv /var/lib/etcd /var/lib/etcd.old", Does: "on every control-plane node: keeps the data"},
			{Run: "etcdutl snapshot restore /var/lib/etcd.old/member/snap/db --skip-hash-check --name NODE_NAME --data-dir /var/lib/etcd --initial-cluster NODE_NAME=https://NODE_IP:2380 --initial-advertise-peer-urls https://NODE_IP:2380 --bump-revision 1000000000 --mark-compacted",
				Does: "on the node with the newest data only; with a backup give that file, without --skip-hash-check. etcdutl comes with etcd's release", Destroys: "changes that this copy lacks"},
			{Run: "mv ~/aside/etcd.yaml /etc/kubernetes/manifests/", Does: "on that node: starts etcd. When it is healthy, move kube-apiserver.yaml back too"},
			{Run: "kubectl delete node OTHER", Does: "for each other control-plane node; then on it: kubeadm reset, and kubeadm join with --control-plane", Destroys: "the other node's local state"},
		}}},
	{causes: "log-lost log-corrupt", size: spare, remedy: remedy{
		Title: "If the other control-plane nodes have a leader: reset NODE and join it again", Destroys: "the etcd copy and the local certificates of NODE",
		NotWhen: "the others have no leader", Keep: "/var/lib/etcd of the other nodes", Source: kubernetesEtcd,
		Steps: []step{
			kubeadmCall,
			{Run: "etcdctl endpoint status --cluster -w table", Does: "on a healthy control-plane node: shows that the others have a leader. If they have none, stop here"},
			{Run: "mv /etc/kubernetes/manifests/etcd.yaml ~/", Does: "on NODE: stops its etcd"},
			{Run: "mv /var/lib/etcd /var/lib/etcd.bad", Does: "on NODE: moves its data away"},
			{Run: "etcdctl member remove NODE_ID", Does: "on a healthy node: takes it off the members"},
			{Run: "kubeadm reset", Does: "on NODE; then kubeadm join with --control-plane", Destroys: "the local state of NODE"},
		}}},
	{causes: "log-lost log-corrupt disk-failed", size: single, remedy: remedy{
		Title:    "This is the only etcd member, there are no peers to copy from: keep its data, then restore from a backup or, if that file is intact, from its own database file",
		Destroys: "changes since the backup; from its own database file, the last ones before the crash",
		NotWhen:  "other control-plane nodes have the data", Keep: "/var/lib/etcd.bad, until the cluster has been checked", Source: kubernetesEtcd, Versions: bumpVersions,
		Steps: []step{
			{Run: "mkdir -p ~/aside && mv /etc/kubernetes/manifests/kube-apiserver.yaml /etc/kubernetes/manifests/etcd.yaml ~/aside/", Does: "stops the API server and etcd"},
			{Run: "mv /var/lib/etcd /var/lib/etcd.bad", Does: "once `crictl ps --name etcd -q` prints nothing: keeps the data as it is"},
			{Run: "etcdutl snapshot status /var/lib/etcd.bad/member/snap/db", Does: "checks the database file. If this fails or panics, or etcd's log names bbolt or a page, that file is the damaged one: restore a backup instead"},
			{Run: "etcdutl snapshot restore /var/lib/etcd.bad/member/snap/db --skip-hash-check --name NODE_NAME --data-dir /var/lib/etcd --initial-cluster NODE_NAME=https://NODE_IP:2380 --initial-advertise-peer-urls https://NODE_IP:2380 --bump-revision 1000000000 --mark-compacted",
				Does: "makes a new data directory from its database file; with a backup give that file, without --skip-hash-check", Destroys: "changes that were only in the log"},
			{Run: "mv ~/aside/*.yaml /etc/kubernetes/manifests/", Does: "starts both again"},
		}}},
	{causes: "tls-failure", remedy: remedy{
		Title: "Renew the certificates of this control-plane node", NotWhen: "the authority itself has expired", Versions: "Kubernetes 1.20 on",
		Source: "https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-certs/",
		Steps: []step{
			{Run: "kubeadm certs check-expiration", Does: "on each control-plane node: shows which certificates have expired"},
			{Run: "kubeadm certs renew all", Does: "renews them from the same authority"},
			{Does: "restart the static pods: move their manifests out of /etc/kubernetes/manifests, wait 20 seconds, move them back. This node has no API meanwhile"},
		}}},
	{causes: "ghost-voters", remedy: remedy{
		Title: "Remove the member of a control-plane node that no longer exists", NotWhen: "the id belongs to a machine that still runs etcd", Source: kubernetesEtcd,
		Steps: []step{
			kubeadmCall,
			{Run: "etcdctl member list -w table", Does: "shows the members: one for each control-plane node that ever joined without being reset"},
			{Run: "etcdctl member remove NODE_ID", Does: "takes off the one whose machine is gone. It needs a majority that counts it"},
			{Run: "kubectl delete node OLD_NODE", Does: "removes the machine from Kubernetes too"},
		}}},
}
