# etcd is a static pod of each control-plane node: the kubelet starts it, and moving its manifest aside stops it.

- causes: [node-down]
  title: Let the kubelet restart etcd on NODE with its existing data
  if: NODE {is|are} not running
  not_when: its log ends with a full disk or a corrupt file; fix that first
  keep: /var/lib/etcd on NODE
  source: https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/
  steps:
    - run: crictl ps -a --name etcd
      does: "on NODE: check whether the container is running. If it is, check port 2380 between the nodes"
    - run: crictl logs --tail 50 $(crictl ps -a --name etcd -q | head -n 1)
      does: "on NODE: check why etcd exited. If no error is logged, it was killed or the machine went down"
    - run: systemctl restart kubelet
      does: "on NODE: restart the kubelet if there is no container. /etc/kubernetes/manifests/etcd.yaml must exist"

- causes: [dead-voters, quorum-lost, no-quorum, no-leader]
  title: Start etcd on MISSING with the existing data to restore a quorum
  if: MISSING {is|are} not running
  keep: /var/lib/etcd on every control-plane node
  source: https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/
  steps:
    - run: crictl ps -a --name etcd
      does: "on MISSING: check whether etcd is running (kubectl does not work without a quorum). If it is, check port 2380 between the nodes"
    - run: crictl logs --tail 50 $(crictl ps -a --name etcd -q | head -n 1)
      does: "on MISSING: check why etcd exited. If there is no container, check the kubelet and /etc/kubernetes/manifests/etcd.yaml"
    - does: start the missing machines with their existing disks and addresses; 2 of 3 are enough. Workloads keep running, so there is no need to rush

- causes: [dead-voters, quorum-lost, ghost-voters]
  cluster: cannot-remove-voter
  title: "Only if MISSING {is|are} permanently lost or never started: restore a single-member cluster from NEWEST, then rejoin the others"
  destroys: the last changes in Kubernetes, including its records of volumes and load balancers created since then
  not_when: a second member's disk can be recovered
  keep: a backup of /var/lib/etcd from every control-plane node
  versions: --bump-revision and --mark-compacted need 3.4.27, 3.5.10 or later; omit them on older releases
  source: https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/
  steps: &restore
    - unless: NEWEST
      run: crictl stop $(crictl ps --name etcd -q)
      does: "on every surviving control-plane node: stop the container, and wait until the kubelet restarts etcd, which logs its position"
    - unless: NEWEST
      run: crictl logs $(crictl ps --name etcd -q) 2>&1 | grep newRaft
      does: "on the same nodes: print the log position. The highest commit is the newest data"
    - run: mkdir -p ~/aside && mv /etc/kubernetes/manifests/kube-apiserver.yaml /etc/kubernetes/manifests/etcd.yaml ~/aside/
      does: "on every control-plane node: stop the API server and etcd. No API server may run during a restore"
    - run: crictl ps --name etcd -q
      does: "on every control-plane node: repeat this until it prints nothing"
    - run: mv /var/lib/etcd /var/lib/etcd.old
      does: "on every control-plane node: move the data aside"
    - each: NEWEST
      run: etcdutl snapshot restore /var/lib/etcd.old/member/snap/db --skip-hash-check --name NODE --data-dir /var/lib/etcd --initial-cluster NODE=https://NODE_ADDR --initial-advertise-peer-urls https://NODE_ADDR --bump-revision 1000000000 --mark-compacted
      does: "on NODE only: restore a single-member cluster. To use a backup, pass that file and omit --skip-hash-check. etcdutl ships with etcd"
      destroys: changes missing from this copy
    - run: mv ~/aside/etcd.yaml /etc/kubernetes/manifests/
      does: "on NEWEST: start etcd. Once it is healthy, also move kube-apiserver.yaml back"
    - run: kubectl delete node OTHER
      does: "for each other control-plane node: delete the node, then run kubeadm reset and kubeadm join --control-plane on it"
      destroys: the other node's local state

- causes: [log-lost, log-corrupt]
  cluster: can-remove-voter
  title: "If the other control-plane nodes have a leader: reset NODE and rejoin it"
  destroys: the etcd replica and the local certificates on NODE
  not_when: the others have no leader
  keep: /var/lib/etcd on the other nodes
  source: https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/
  steps:
    - run: alias etcdctl='crictl exec $(crictl ps --name etcd -q) etcdctl --cacert /etc/kubernetes/pki/etcd/ca.crt --cert /etc/kubernetes/pki/etcd/server.crt --key /etc/kubernetes/pki/etcd/server.key'
      does: "on a control-plane node where etcd is running: as root, alias etcdctl to run inside the container. This works while the API server is down"
    - run: etcdctl endpoint status --cluster -w table
      does: "on a healthy control-plane node: check that the others have a leader. If not, stop here"
    - run: mv /etc/kubernetes/manifests/etcd.yaml ~/
      does: "on NODE: stop etcd"
    - run: mv /var/lib/etcd /var/lib/etcd.bad
      does: "on NODE: move the data aside"
    - run: etcdctl member remove NODE_ID
      does: "on a healthy node: remove the member"
    - run: kubeadm reset
      does: "on NODE: reset the node, then run kubeadm join with --control-plane"
      destroys: the local state of NODE

- causes: [log-lost, log-corrupt, disk-failed]
  cluster: one-voter
  title: "This is the only etcd member, with no peer to recover from: keep its data, then restore from a backup, or from its own database file if that is intact"
  destroys: changes since the backup, or the last changes before the crash if you restore its own database file
  not_when: other control-plane nodes have the data
  keep: /var/lib/etcd.bad until you have verified the cluster
  versions: --bump-revision and --mark-compacted need 3.4.27, 3.5.10 or later; omit them on older releases
  source: https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/
  steps:
    - run: mkdir -p ~/aside && mv /etc/kubernetes/manifests/kube-apiserver.yaml /etc/kubernetes/manifests/etcd.yaml ~/aside/
      does: stop the API server and etcd
    - run: mv /var/lib/etcd /var/lib/etcd.bad
      does: wait until `crictl ps --name etcd -q` prints nothing, then move the data aside
    - run: etcdutl snapshot status /var/lib/etcd.bad/member/snap/db
      does: check the database file. If the command fails or panics, or etcd's log mentions bbolt or a page, the file is corrupt; restore a backup instead
    - run: etcdutl snapshot restore /var/lib/etcd.bad/member/snap/db --skip-hash-check --name NODE --data-dir /var/lib/etcd --initial-cluster NODE=https://NODE_ADDR --initial-advertise-peer-urls https://NODE_ADDR --bump-revision 1000000000 --mark-compacted
      does: create a new data directory from the database file. To use a backup, pass that file and omit --skip-hash-check
      destroys: changes that were only in the WAL
    - run: mv ~/aside/*.yaml /etc/kubernetes/manifests/
      does: start the API server and etcd

- causes: [tls-failure]
  title: Renew the certificates of this control-plane node
  not_when: the CA itself has expired
  versions: Kubernetes 1.20 and later
  source: https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-certs/
  steps:
    - run: kubeadm certs check-expiration
      does: "on each control-plane node: check which certificates have expired. If none has, compare the nodes' clocks and their etcd/ca.crt"
    - run: kubeadm certs renew all
      does: renew them from the same CA
    - does: restart the static pods by moving their manifests out of /etc/kubernetes/manifests for 20 seconds. This node's API server is down during that time

- causes: [ghost-voters]
  cluster: can-remove-voter
  title: Remove the member of a control-plane node that no longer exists
  not_when: the ID belongs to a machine that still runs etcd
  source: https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/
  steps:
    - run: alias etcdctl='crictl exec $(crictl ps --name etcd -q) etcdctl --cacert /etc/kubernetes/pki/etcd/ca.crt --cert /etc/kubernetes/pki/etcd/server.crt --key /etc/kubernetes/pki/etcd/server.key'
      does: "on a control-plane node where etcd is running: as root, alias etcdctl to run inside the container. This works while the API server is down"
    - run: etcdctl member list -w table
      does: check the member list, which has every control-plane node that joined and was never reset. If all the machines still exist, start the one that is off
    - run: etcdctl member remove NODE_ID
      does: remove the member whose machine no longer exists. This needs a quorum of the current members
    - run: kubectl delete node OLD_NODE
      does: remove the node from Kubernetes too

- causes: [ghost-voters]
  cluster: cannot-remove-voter
  title: Finish `kubeadm join` on the added node; its member cannot be removed without a quorum
  steps:
    - run: crictl ps -a --name etcd
      does: "on the added node: check whether etcd has started. If it is running, check port 2380 between the nodes"

- causes: [wrong-peer-address]
  title: Restore the old address of NODE, which is in both the certificates and the member list
  source: https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/
  steps:
    - run: ip -brief address
      does: "on NODE: check its addresses. If it still has the old one, compare that with /etc/kubernetes/manifests/etcd.yaml"
    - does: if the address cannot be restored and the others have a leader, run `kubeadm reset` on that node and rejoin it

- causes: [wrong-peer-address]
  cluster: cannot-remove-voter
  title: "Only if the old addresses cannot be restored: issue certificates and manifests for the new addresses, then restore from NEWEST"
  destroys: the last changes in Kubernetes, if NEWEST lacks them
  not_when: a majority can get its old addresses back
  keep: a backup of /var/lib/etcd and /etc/kubernetes from every control-plane node
  source: https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/
  steps: *restore
