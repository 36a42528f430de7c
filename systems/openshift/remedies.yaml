# An operator runs etcd and replaces members by itself.

- causes: [node-down, dead-voters, quorum-lost, no-quorum, no-leader]
  title: Start MISSING again, with the old disks; a majority of the control-plane machines is enough
  keep: /var/lib/etcd on every control-plane node
  source: https://docs.okd.io/4.18/backup_and_restore/control_plane_backup_and_restore/disaster_recovery/quorum-restoration.html
  steps:
    - run: sudo crictl ps --name '^etcd$'
      does: "over ssh on each control-plane node: shows where etcd runs"
    - does: "start the missing machines with their disks: 2 of 3 are enough, and the operator does the rest"
    - run: oc get etcd -o=jsonpath='{range .items[0].status.conditions[?(@.type=="EtcdMembersAvailable")]}{.message}{"\n"}'
      does: shows that it worked

- causes: [dead-voters, quorum-lost]
  cluster: several-voters
  title: "Only if the disks of a majority are lost for good: restore the quorum from the newest remaining node"
  destroys: the last changes in the cluster that only the lost nodes had
  not_when: "the other members could form a quorum of their own: two clusters would go on"
  keep: a copy of /var/lib/etcd of every remaining node
  versions: "4.18 on; before, restore a backup with cluster-restore.sh"
  source: https://docs.okd.io/4.18/backup_and_restore/control_plane_backup_and_restore/disaster_recovery/quorum-restoration.html
  steps:
    - does: "switch etcd off on the other control-plane nodes: on 2 of 3, on 3 of 4 or 5"
    - run: sudo -E /usr/local/bin/quorum-restore.sh
      does: on the remaining node with the highest Raft index
      destroys: changes that this node lacks
    - run: oc adm wait-for-stable-cluster
      does: waits until all operators are available; then replace the lost machines one by one

- causes: [log-lost, log-corrupt, disk-failed, cluster-id-mismatch]
  cluster: can-remove-voter
  title: Replace the unhealthy etcd member, by the page of your exact version
  destroys: the copy of the data that this member has
  not_when: two members are unhealthy
  keep: an etcd backup, taken first
  source: https://docs.okd.io/latest/backup_and_restore/control_plane_backup_and_restore/replacing-unhealthy-etcd-member.html
  steps:
    - run: oc get pods -n openshift-etcd
      does: shows which member is unhealthy, and that the others run
    - does: "take a backup, then follow the page: the steps differ between versions"
