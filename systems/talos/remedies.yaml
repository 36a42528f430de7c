# Talos has no shell: everything goes through talosctl. Since 1.14, etcd's data can be on a partition of its own.

- causes: [node-down, dead-voters, quorum-lost, no-quorum, no-leader]
  title: Start MISSING with the existing disks to restore a quorum
  if: MISSING {is|are} not running
  keep: the EPHEMERAL and ETCD partitions of every control-plane node
  source: https://docs.siderolabs.com/talos/v1.13/build-and-extend-talos/cluster-operations-and-maintenance/disaster-recovery
  steps:
    - each: NODE
      run: talosctl -n PEER_HOST service etcd
      does: check the state of etcd on NODE. If it is running, check port 2380 between the nodes
    - does: start the missing machines with their existing disks; 2 of 3 are enough

- causes: [dead-voters, quorum-lost, ghost-voters]
  cluster: cannot-remove-voter
  title: "Only if MISSING {is|are} permanently lost or never started: recover from a snapshot of NEWEST"
  destroys: the last changes in Kubernetes, and the images, logs and local volumes on every control-plane node
  not_when: you have not downloaded a snapshot yet, or a majority can still be started. In that case, download one first, or start that majority instead
  keep: the snapshot file
  source: https://docs.siderolabs.com/talos/v1.13/build-and-extend-talos/cluster-operations-and-maintenance/disaster-recovery
  steps: &recover
    - unless: NEWEST
      run: talosctl -n IP logs etcd | grep newRaft | tail -n 1
      does: "for each node where etcd is running but `talosctl etcd status` fails: check its commit index. The highest commit or RAFT INDEX is the newest. If they are equal, use any"
    - each: NEWEST
      run: talosctl -n PEER_HOST etcd snapshot db.snapshot
      does: download a snapshot of NODE to your machine
    - each: NEWEST
      run: talosctl -n PEER_HOST cp /var/lib/etcd/member/snap/db . && mv db db.snapshot
      does: only if the snapshot fails or hangs, copy the database file instead
    - run: etcdutl snapshot status db.snapshot
      does: check the downloaded file. If the command fails or the key count is too low, stop here
    - &volume
      run: talosctl -n IP get volumestatus ETCD
      does: check whether etcd has its own partition, which is possible since Talos 1.14. If TYPE is partition, replace EPHEMERAL with ETCD in the next command
    - run: talosctl -n IP reset --graceful=false --reboot --system-labels-to-wipe=EPHEMERAL
      does: "on EACH control-plane node: wipe the EPHEMERAL partition"
      destroys: the etcd data, images, logs and local volumes of that node
    - each: NEWEST
      run: talosctl -n PEER_HOST bootstrap --recover-from=./db.snapshot
      does: restore the snapshot once etcd is in the Preparing state on all nodes. For a copied database file, add --recover-skip-hash-check. Never bootstrap without --recover-from, which would create an empty cluster

- causes: [log-lost, log-corrupt, disk-failed, member-removed]
  cluster: can-remove-voter
  title: "If the other members have a leader: remove NODE and wipe its etcd data; it rejoins automatically"
  destroys: the etcd replica, images, logs and local volumes of NODE
  not_when: the others have no leader. In that case, back up its data, and see `raftdiag explain quorum-lost --system talos`
  keep: the data of the other control-plane nodes
  source: https://docs.siderolabs.com/talos/v1.13/build-and-extend-talos/cluster-operations-and-maintenance/disaster-recovery
  steps:
    - run: talosctl -n HEALTHY_IP etcd members
      does: check the member list, and that the others have a leader. If the command fails, stop here
    - *volume
    - run: talosctl -n HEALTHY_IP etcd remove-member NODE_ID
      does: remove the member if it is still listed
    - run: talosctl -n PEER_HOST reset --graceful=false --reboot --system-labels-to-wipe=EPHEMERAL
      does: "on NODE: wipe the EPHEMERAL partition"
      destroys: the etcd replica, images, logs and local volumes of NODE

- causes: [log-lost, log-corrupt, disk-failed]
  cluster: one-voter
  title: "This is the only control-plane node, with no peer to recover from: copy its database file, then recover from that or from a snapshot"
  destroys: changes since the snapshot, and the node's images, logs and local volumes
  not_when: you have not downloaded a copy yet. In that case, download one first
  keep: the copied files
  source: https://docs.siderolabs.com/talos/v1.13/build-and-extend-talos/cluster-operations-and-maintenance/disaster-recovery
  steps:
    - run: talosctl -n IP cp /var/lib/etcd/member/snap/db .
      does: copy the database file to your machine
    - run: talosctl -n IP cp /var/lib/etcd etcd.copy
      does: copy the whole data directory too. If the database is corrupt, the WAL may still hold the data
    - run: etcdutl snapshot status db
      does: check the database file. If the command fails or panics, the file is corrupt; continue only if you have a snapshot
    - *volume
    - run: talosctl -n IP reset --graceful=false --reboot --system-labels-to-wipe=EPHEMERAL
      does: wipe the node's data
      destroys: the etcd data, images, logs and local volumes
    - run: talosctl -n IP bootstrap --recover-from=./db --recover-skip-hash-check
      does: restore the copy. For a snapshot, omit --recover-skip-hash-check

- causes: [log-lost, log-corrupt]
  cluster: all-damaged
  title: "Only if no control-plane node has intact data: recover from one intact database file or snapshot"
  destroys: the changes that are missing from that file, and the images, logs and local volumes on every control-plane node
  not_when: you have no intact file on your own machine yet. In that case, download one first, and wipe nothing until then
  keep: the copied files
  source: https://docs.siderolabs.com/talos/v1.13/build-and-extend-talos/cluster-operations-and-maintenance/disaster-recovery
  steps:
    - run: talosctl -n IP cp /var/lib/etcd etcd-IP
      does: "for each control-plane node: copy its data directory to your machine"
    - run: etcdutl snapshot status FILE -w table
      does: "for each copied member/snap/db and each of your snapshots: check the file. Copy the intact one with the highest REVISION to db.snapshot. If there is none, stop here"
    - *volume
    - run: talosctl -n IP reset --graceful=false --reboot --system-labels-to-wipe=EPHEMERAL
      does: "on EACH control-plane node: wipe the EPHEMERAL partition"
      destroys: the etcd data, images, logs and local volumes of that node
    - run: talosctl -n IP bootstrap --recover-from=./db.snapshot --recover-skip-hash-check
      does: "on one node: restore the file once etcd is in the Preparing state on all nodes. For a snapshot, omit --recover-skip-hash-check"

# The API server compacts the history, and Talos documents no manual compaction.
- causes: [quota-exceeded]
  title: Defragment one node at a time, then disarm the alarm
  not_when: the database has no free space to reclaim. In that case, raise quota-backend-bytes first
  source: https://docs.siderolabs.com/talos/v1.13/build-and-extend-talos/cluster-operations-and-maintenance/etcd-maintenance
  steps:
    - run: talosctl -n IP etcd alarm list
      does: check which node raised the alarm. If there is no alarm, writes succeed again
    - run: talosctl -n IP etcd status
      does: check how much of the database is in use. Defragmentation frees the rest, which the API server has compacted. If nearly all is in use, raise the quota instead
    - run: talosctl -n IP etcd defrag
      does: "on one node at a time: defragment. The node blocks requests until it finishes"
    - run: talosctl -n IP etcd alarm disarm
      does: disarm the alarm to allow writes again

- causes: [quota-exceeded]
  title: "Only if the database does not shrink: raise the quota, to at most 8 GiB"
  source: https://docs.siderolabs.com/talos/v1.13/build-and-extend-talos/cluster-operations-and-maintenance/etcd-maintenance
  steps:
    - does: set quota-backend-bytes under cluster.etcd.extraArgs in the machine configuration of every control-plane node
    - run: talosctl -n IP reboot
      does: "on one node at a time: reboot, and wait until `talosctl etcd status` responds before you move to the next"
    - run: talosctl -n IP etcd alarm disarm
      does: disarm the alarm to allow writes again

- causes: [ghost-voters]
  title: Boot the added control-plane node, or remove its member while the cluster has a quorum
  source: https://docs.siderolabs.com/talos/v1.13/build-and-extend-talos/cluster-operations-and-maintenance/disaster-recovery
  steps:
    - run: talosctl etcd members
      does: check the member list. If the command fails, there is no quorum and no member can be removed. Otherwise pass the ID to `talosctl etcd remove-member`

- causes: [wrong-peer-address]
  title: Restore the old address of NODE in the machine configuration
  source: https://docs.siderolabs.com/talos/v1.13/build-and-extend-talos/cluster-operations-and-maintenance/disaster-recovery
  steps:
    - run: talosctl get addresses
      does: check the node's addresses. If it still has the old one, check cluster.etcd.advertisedSubnets

- causes: [wrong-peer-address]
  cluster: cannot-remove-voter
  title: "Only if the old addresses cannot be restored: recover from a snapshot of NEWEST"
  destroys: the last changes in Kubernetes, if NEWEST lacks them
  not_when: a majority can get its old addresses back. In that case, restore those addresses instead
  keep: the snapshot file
  source: https://docs.siderolabs.com/talos/v1.13/build-and-extend-talos/cluster-operations-and-maintenance/disaster-recovery
  steps: *recover

- causes: [tls-failure]
  title: Correct the clock and reboot one node at a time; Talos issues etcd's certificates when the node boots
  steps:
    - run: talosctl time
      does: check the node's clock against its time server. If they agree, compare cluster.etcd.ca in the machine configurations
    - does: reboot one control-plane node with `talosctl reboot`, and wait until `talosctl etcd status` responds before you move to the next
