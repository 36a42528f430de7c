# etcd is a static pod of each control-plane node: the kubelet starts it, and moving its manifest
# away stops it.

- causes: [node-down]
  title: Let the kubelet start etcd on NODE again, with the old data
  if: NODE {does|do} not run
  not_when: "its log ends with a full disk or a damaged file: repair that first"
  keep: /var/lib/etcd on NODE
  source: https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/
  steps:
    - run: crictl ps -a --name etcd
      does: "on NODE: shows whether the container runs. If it does, check port 2380 between the nodes"
    - run: crictl logs --tail 50 $(crictl ps -a --name etcd -q | head -n 1)
      does: "on NODE: shows why it ended. If it shows no error, it was killed or the machine went down"
    - run: systemctl restart kubelet
      does: on NODE, if no container is there; /etc/kubernetes/manifests/etcd.yaml must exist

- causes: [dead-voters, quorum-lost, no-quorum, no-leader]
  title: Start etcd on MISSING again, with the old data; a majority of the control-plane nodes is enough
  if: MISSING {does|do} not run
  keep: /var/lib/etcd on every control-plane node
  source: https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/
  steps:
    - run: crictl ps -a --name etcd
      does: "on MISSING: shows whether etcd runs; kubectl does not answer without a quorum. If it runs, check port 2380 between the nodes"
    - run: crictl logs --tail 50 $(crictl ps -a --name etcd -q | head -n 1)
      does: "on MISSING: shows why it ended. If there is no container, check the kubelet and /etc/kubernetes/manifests/etcd.yaml"
    - does: "start the missing machines with their disks and old addresses: 2 of 3 are enough. Workloads go on meanwhile, there is time"

- causes: [dead-voters, quorum-lost, ghost-voters]
  cluster: cannot-remove-voter
  title: "Only if MISSING {is|are} lost for good or never ran: restore the copy of NEWEST as a cluster of one, then join the others again"
  destroys: the last changes in Kubernetes; volumes and load balancers made since then are unknown to it
  not_when: a second disk can be brought back
  keep: a copy of /var/lib/etcd of every control-plane node
  versions: --bump-revision and --mark-compacted exist from 3.4.27 and from 3.5.10 on; leave them out on older releases
  source: https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/
  steps: &restore
    - unless: NEWEST
      run: crictl stop $(crictl ps --name etcd -q)
      does: "on every remaining control-plane node: the kubelet starts etcd again, which prints how far its log goes. Wait until it runs"
    - unless: NEWEST
      run: crictl logs $(crictl ps --name etcd -q) 2>&1 | grep newRaft
      does: "on the same nodes: the one with the highest commit has the newest data"
    - run: mkdir -p ~/aside && mv /etc/kubernetes/manifests/kube-apiserver.yaml /etc/kubernetes/manifests/etcd.yaml ~/aside/
      does: "on every control-plane node: stops the API server and etcd. No API server may run during a restore"
    - run: crictl ps --name etcd -q
      does: "on every control-plane node: wait until it prints nothing"
    - run: mv /var/lib/etcd /var/lib/etcd.old
      does: "on every control-plane node: keeps the data"
    - each: NEWEST
      run: etcdutl snapshot restore /var/lib/etcd.old/member/snap/db --skip-hash-check --name NODE --data-dir /var/lib/etcd --initial-cluster NODE=https://NODE_ADDR --initial-advertise-peer-urls https://NODE_ADDR --bump-revision 1000000000 --mark-compacted
      does: "on NODE only: makes a cluster of one. With a backup give that file, without --skip-hash-check. etcdutl comes with etcd's release"
      destroys: changes that this copy lacks
    - run: mv ~/aside/etcd.yaml /etc/kubernetes/manifests/
      does: "on NEWEST: starts etcd. When it is healthy, move kube-apiserver.yaml back too"
    - run: kubectl delete node OTHER
      does: "for each other control-plane node; then on it: kubeadm reset, and kubeadm join with --control-plane"
      destroys: the other node's local state

- causes: [log-lost, log-corrupt]
  cluster: can-remove-voter
  title: "If the other control-plane nodes have a leader: reset NODE and join it again"
  destroys: the etcd copy and the local certificates of NODE
  not_when: the others have no leader
  keep: /var/lib/etcd of the other nodes
  source: https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/
  steps:
    - run: alias etcdctl='crictl exec $(crictl ps --name etcd -q) etcdctl --cacert /etc/kubernetes/pki/etcd/ca.crt --cert /etc/kubernetes/pki/etcd/server.crt --key /etc/kubernetes/pki/etcd/server.key'
      does: "as root on a control-plane node whose etcd runs: calls etcdctl inside its container, also while the API server is down"
    - run: etcdctl endpoint status --cluster -w table
      does: "on a healthy control-plane node: shows that the others have a leader. If they have none, stop here"
    - run: mv /etc/kubernetes/manifests/etcd.yaml ~/
      does: "on NODE: stops its etcd"
    - run: mv /var/lib/etcd /var/lib/etcd.bad
      does: "on NODE: moves its data away"
    - run: etcdctl member remove NODE_ID
      does: "on a healthy node: takes it off the members"
    - run: kubeadm reset
      does: on NODE; then kubeadm join with --control-plane
      destroys: the local state of NODE

- causes: [log-lost, log-corrupt, disk-failed]
  cluster: one-voter
  title: "This is the only etcd member, there are no peers to copy from: keep its data, then restore from a backup or, if that file is intact, from its own database file"
  destroys: changes since the backup; from its own database file, the last ones before the crash
  not_when: other control-plane nodes have the data
  keep: /var/lib/etcd.bad, until the cluster has been checked
  versions: --bump-revision and --mark-compacted exist from 3.4.27 and from 3.5.10 on; leave them out on older releases
  source: https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/
  steps:
    - run: mkdir -p ~/aside && mv /etc/kubernetes/manifests/kube-apiserver.yaml /etc/kubernetes/manifests/etcd.yaml ~/aside/
      does: stops the API server and etcd
    - run: mv /var/lib/etcd /var/lib/etcd.bad
      does: "once `crictl ps --name etcd -q` prints nothing: keeps the data as it is"
    - run: etcdutl snapshot status /var/lib/etcd.bad/member/snap/db
      does: "checks the database file. If this fails or panics, or etcd's log names bbolt or a page, that file is the damaged one: restore a backup instead"
    - run: etcdutl snapshot restore /var/lib/etcd.bad/member/snap/db --skip-hash-check --name NODE --data-dir /var/lib/etcd --initial-cluster NODE=https://NODE_ADDR --initial-advertise-peer-urls https://NODE_ADDR --bump-revision 1000000000 --mark-compacted
      does: makes a new data directory from its database file; with a backup give that file, without --skip-hash-check
      destroys: changes that were only in the log
    - run: mv ~/aside/*.yaml /etc/kubernetes/manifests/
      does: starts both again

- causes: [tls-failure]
  title: Renew the certificates of this control-plane node
  not_when: the authority itself has expired
  versions: Kubernetes 1.20 on
  source: https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-certs/
  steps:
    - run: kubeadm certs check-expiration
      does: "on each control-plane node: shows which certificates have expired. If none has, compare the clocks and the file etcd/ca.crt of the nodes"
    - run: kubeadm certs renew all
      does: renews them from the same authority
    - does: "restart the static pods: move their manifests out of /etc/kubernetes/manifests, wait 20 seconds, move them back. This node has no API meanwhile"

- causes: [ghost-voters]
  cluster: can-remove-voter
  title: Remove the member of a control-plane node that no longer exists
  not_when: the id belongs to a machine that still runs etcd
  source: https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/
  steps:
    - run: alias etcdctl='crictl exec $(crictl ps --name etcd -q) etcdctl --cacert /etc/kubernetes/pki/etcd/ca.crt --cert /etc/kubernetes/pki/etcd/server.crt --key /etc/kubernetes/pki/etcd/server.key'
      does: "as root on a control-plane node whose etcd runs: calls etcdctl inside its container, also while the API server is down"
    - run: etcdctl member list -w table
      does: "shows the members: one for each control-plane node that ever joined without being reset. If each has its machine, start the one that is off"
    - run: etcdctl member remove NODE_ID
      does: takes off the one whose machine is gone. It needs a majority that counts it
    - run: kubectl delete node OLD_NODE
      does: removes the machine from Kubernetes too

- causes: [ghost-voters]
  cluster: cannot-remove-voter
  title: Finish `kubeadm join` on the node that was added; without a quorum its member cannot be removed
  steps:
    - run: crictl ps -a --name etcd
      does: "on the node that was added: shows whether its etcd was started. If it runs, check port 2380 between the nodes"

- causes: [wrong-peer-address]
  title: Give NODE {its|their} old address back; the certificates and the list of members both have it
  source: https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/
  steps:
    - run: ip -brief address
      does: "on NODE: shows its addresses. If the old one is among them, compare it with /etc/kubernetes/manifests/etcd.yaml"
    - does: if it is gone and the others have a leader, run `kubeadm reset` on that node and join it again

- causes: [wrong-peer-address]
  cluster: cannot-remove-voter
  title: "Only if the old addresses are gone: issue the certificates and manifests for the new addresses, then restore the copy of NEWEST"
  destroys: the last changes in Kubernetes, if NEWEST lacks them
  not_when: a majority can have its old addresses back
  keep: a copy of /var/lib/etcd and /etc/kubernetes of every control-plane node
  source: https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/
  steps: *restore
