# An operator runs etcd and replaces members by itself.

- causes: [node-down, dead-voters, quorum-lost, no-quorum, no-leader]
  title: Start MISSING with the existing disks to restore a quorum
  keep: /var/lib/etcd on every control-plane node
  source: https://docs.okd.io/4.18/backup_and_restore/control_plane_backup_and_restore/disaster_recovery/quorum-restoration.html
  steps:
    - run: sudo crictl ps --name '^etcd$'
      does: "on each control-plane node: check over ssh whether etcd is running"
    - does: start the missing machines with their existing disks; 2 of 3 are enough. The etcd operator does the rest
    - run: oc get etcd -o=jsonpath='{range .items[0].status.conditions[?(@.type=="EtcdMembersAvailable")]}{.message}{"\n"}'
      does: check that the API server responds

- causes: [dead-voters, quorum-lost]
  cluster: several-voters
  title: "Only if the disks of a majority are permanently lost: restore the quorum from the newest surviving node"
  destroys: the last changes in the cluster that only the lost nodes had
  not_when: the other members could form their own quorum, which would cause a split brain. In that case, start them instead, or shut them down permanently first
  keep: a backup of /var/lib/etcd from every surviving node
  versions: 4.18 and later; on older releases, restore a backup with cluster-restore.sh
  source: https://docs.okd.io/4.18/backup_and_restore/control_plane_backup_and_restore/disaster_recovery/quorum-restoration.html
  steps:
    - does: stop etcd on the other control-plane nodes (2 of 3, or 3 of 4 or 5)
    - run: sudo -E /usr/local/bin/quorum-restore.sh
      does: "on the surviving node with the highest Raft index: restore the quorum"
      destroys: changes missing from this node
    - run: oc adm wait-for-stable-cluster
      does: wait until all operators are available, then replace the lost machines one at a time

- causes: [log-lost, log-corrupt, disk-failed, cluster-id-mismatch]
  cluster: can-remove-voter
  title: Replace the unhealthy etcd member, following the documentation for your exact version
  destroys: this member's replica
  not_when: two members are unhealthy. In that case, see `raftdiag explain quorum-lost --system openshift`
  keep: an etcd backup, taken first
  source: https://docs.okd.io/latest/backup_and_restore/control_plane_backup_and_restore/replacing-unhealthy-etcd-member.html
  steps:
    - run: oc get pods -n openshift-etcd
      does: check which member is unhealthy, and that the others are running
    - does: take a backup, then follow the documentation. The steps differ between versions

- causes: [log-lost, log-corrupt]
  cluster: all-damaged
  title: "Only if no member has intact data: restore the latest etcd backup on one control-plane node"
  destroys: all changes since the backup
  not_when: any member can still be started with its data, or the backup is from another z-stream release. In that case, start that member and see `raftdiag explain quorum-lost --system openshift`, or find a backup of this release
  keep: a copy of /var/lib/etcd from every control-plane node
  source: https://docs.okd.io/latest/backup_and_restore/control_plane_backup_and_restore/disaster_recovery/scenario-2-restoring-cluster-state.html
  steps:
    - does: copy the backup directory, with both the snapshot and the static pod resources, to one control-plane node
    - does: stop etcd on the other control-plane nodes as the documentation for your exact version describes
    - run: sudo -E /usr/local/bin/cluster-restore.sh BACKUP_DIR
      does: "on the node with the backup: restore it, then follow the rest of that documentation"
      destroys: all changes since the backup

# The API server compacts the history every five minutes, but cannot while the alarm is raised.
- causes: [quota-exceeded]
  title: Defragment one member at a time, the leader last, then disarm the alarm
  not_when: nearly all of the database is in use, so that there is no space to reclaim. In that case, compact the history first, as the next procedure does
  source: https://docs.redhat.com/en/documentation/red_hat_openshift/4.21/configure-etcd_defrag
  steps:
    - &list-pods
      run: oc get pods -n openshift-etcd -l k8s-app=etcd -o wide
      does: check the names and addresses of the etcd pods
    - &check-sizes
      run: oc exec -n openshift-etcd -c etcdctl POD -- etcdctl endpoint status --cluster -w table
      does: check each member's database size, how much of it is in use, and which one is the leader
    - &defragment
      run: oc exec -n openshift-etcd -c etcdctl POD -- env -u ETCDCTL_ENDPOINTS etcdctl defrag --endpoints=https://localhost:2379 --command-timeout=5m
      does: "for each pod, at least a minute apart: free the space of the compacted history. The member blocks requests until it finishes"
    - &disarm
      run: oc exec -n openshift-etcd -c etcdctl POD -- etcdctl alarm disarm
      does: disarm the alarm to allow writes again

- causes: [quota-exceeded]
  title: "Only if nearly all of the database is in use: compact the history, then defragment and disarm the alarm"
  destroys: old revisions of keys, not their current values. Watches restart
  not_when: free disk space is smaller than the database, since defragmentation writes a second copy. In that case, free disk space first
  keep: an etcd backup, taken first
  source: https://etcd.io/docs/v3.6/op-guide/maintenance/
  steps:
    - *list-pods
    - *check-sizes
    - run: oc exec -n openshift-etcd -c etcdctl POD -- df -h /var/lib/etcd
      does: "for each pod: check that the disk has room for a second copy of the database. If not, stop here"
    - run: oc exec -n openshift-etcd -c etcdctl POD -- sh -c 'etcdctl compact --physical $(etcdctl endpoint status -w fields | grep -m 1 Revision | tr -dc 0-9)'
      does: "for one pod: compact the history up to the current revision"
      destroys: all revisions before the current one
    - *defragment
    - *disarm
    - does: if the alarm returns, live keys fill the quota. Count them by resource with `etcdctl get / --prefix --keys-only`, and ask your vendor's support which to delete
