# Talos has no shell: everything goes through talosctl.

- causes: [node-down, dead-voters, quorum-lost, no-quorum, no-leader]
  title: Start MISSING again, with the old disks; a majority of the control-plane nodes is enough
  if: MISSING {does|do} not run
  keep: the EPHEMERAL partition of every control-plane node
  source: https://docs.siderolabs.com/talos/v1.13/build-and-extend-talos/cluster-operations-and-maintenance/disaster-recovery
  steps:
    - each: NODE
      run: talosctl -n PEER_HOST service etcd
      does: shows what etcd does on NODE. If it runs, check port 2380 between the nodes
    - does: "start the missing machines with their disks: 2 of 3 are enough"

- causes: [dead-voters, quorum-lost, ghost-voters]
  cluster: cannot-remove-voter
  title: "Only if MISSING {is|are} lost for good or never ran: recover from a snapshot of NEWEST"
  destroys: the last changes in Kubernetes; on every control-plane node also images, logs and local volumes
  not_when: no snapshot is on your own machine yet, or a majority can still be started
  keep: the snapshot file
  source: https://docs.siderolabs.com/talos/v1.13/build-and-extend-talos/cluster-operations-and-maintenance/disaster-recovery
  steps: &recover
    - unless: NEWEST
      run: talosctl -n IP logs etcd | grep newRaft | tail -n 1
      does: "for each node whose etcd runs and does not answer `talosctl etcd status`: shows its commit. The node with the highest commit or RAFT INDEX is the newest. If they are equal, take any"
    - each: NEWEST
      run: talosctl -n PEER_HOST etcd snapshot db.snapshot
      does: saves the data of NODE to your machine
    - each: NEWEST
      run: talosctl -n PEER_HOST cp /var/lib/etcd/member/snap/db .
      does: "only if the snapshot fails or hangs: copies the database file"
    - run: talosctl -n IP reset --graceful=false --reboot --system-labels-to-wipe=EPHEMERAL
      does: on EACH control-plane node
      destroys: the etcd data, images, logs and local volumes of that node
    - each: NEWEST
      run: talosctl -n PEER_HOST bootstrap --recover-from=./db.snapshot
      does: "restores it, once all nodes show that etcd is preparing. For a copied database file add --recover-skip-hash-check. Never bootstrap without --recover-from: that founds an empty cluster"

- causes: [log-lost, log-corrupt, disk-failed, member-removed]
  cluster: can-remove-voter
  title: "If the other members have a leader: remove NODE and wipe its EPHEMERAL partition; it joins again by itself"
  destroys: the etcd copy, images, logs and local volumes of NODE
  not_when: the others have no leader
  keep: the data of the other control-plane nodes
  source: https://docs.siderolabs.com/talos/v1.13/build-and-extend-talos/cluster-operations-and-maintenance/disaster-recovery
  steps:
    - run: talosctl -n HEALTHY_IP etcd members
      does: shows the members, and that the others have a leader. If it fails, stop here
    - run: talosctl -n HEALTHY_IP etcd remove-member NODE_ID
      does: takes it off the members, if it is still listed
    - run: talosctl -n PEER_HOST reset --graceful=false --reboot --system-labels-to-wipe=EPHEMERAL
      does: on NODE
      destroys: the etcd copy, images, logs and local volumes of NODE

- causes: [log-lost, log-corrupt, disk-failed]
  cluster: one-voter
  title: "This is the only control-plane node, there are no peers to copy from: copy its database file, then recover from it or from a snapshot"
  destroys: changes since the snapshot; images, logs and local volumes of the node
  not_when: no copy is on your own machine yet
  keep: the copied files
  source: https://docs.siderolabs.com/talos/v1.13/build-and-extend-talos/cluster-operations-and-maintenance/disaster-recovery
  steps:
    - run: talosctl -n IP cp /var/lib/etcd/member/snap/db .
      does: copies the database file to your machine
    - run: talosctl -n IP cp /var/lib/etcd etcd.copy
      does: "copies the whole data directory too: if the database is damaged, the log there may still hold the data"
    - run: etcdutl snapshot status db
      does: "checks the database file. If this fails or panics, it is the damaged one: go on only if you have a snapshot"
    - run: talosctl -n IP reset --graceful=false --reboot --system-labels-to-wipe=EPHEMERAL
      does: empties the node's data
      destroys: the etcd data, images, logs and local volumes
    - run: talosctl -n IP bootstrap --recover-from=./db --recover-skip-hash-check
      does: restores it; a snapshot needs no --recover-skip-hash-check

- causes: [quota-exceeded]
  title: Defragment one node after the other, then clear the alarm
  not_when: "the database is as full as it is large: then raise quota-backend-bytes first"
  source: https://docs.siderolabs.com/talos/v1.13/build-and-extend-talos/cluster-operations-and-maintenance/etcd-maintenance
  steps:
    - run: talosctl -n IP etcd alarm list
      does: shows which node raised it. If none has, writes pass again
    - run: talosctl -n IP etcd defrag
      does: "on one node at a time: it serves nothing meanwhile"
    - run: talosctl -n IP etcd alarm disarm
      does: allows writes again

- causes: [ghost-voters]
  title: Boot the control-plane node that was added, or remove its member while a majority runs
  source: https://docs.siderolabs.com/talos/v1.13/build-and-extend-talos/cluster-operations-and-maintenance/disaster-recovery
  steps:
    - run: talosctl etcd members
      does: shows the members. If it fails, there is no quorum, and none can be removed. Else `talosctl etcd remove-member` takes the id

- causes: [wrong-peer-address]
  title: Give NODE {its|their} old address back in the machine configuration
  source: https://docs.siderolabs.com/talos/v1.13/build-and-extend-talos/cluster-operations-and-maintenance/disaster-recovery
  steps:
    - run: talosctl get addresses
      does: shows the addresses of a node. If the old one is among them, check cluster.etcd.advertisedSubnets

- causes: [wrong-peer-address]
  cluster: cannot-remove-voter
  title: "Only if the old addresses are gone: recover from a snapshot of NEWEST"
  destroys: the last changes in Kubernetes, if NEWEST lacks them
  not_when: a majority can have its old addresses back
  keep: the snapshot file
  source: https://docs.siderolabs.com/talos/v1.13/build-and-extend-talos/cluster-operations-and-maintenance/disaster-recovery
  steps: *recover

- causes: [tls-failure]
  title: Correct the clock and reboot one node at a time; Talos issues etcd's certificates when the node boots
  steps:
    - run: talosctl time
      does: shows the time of a node beside that of its time server. If they agree, compare cluster.etcd.ca in the machine configurations
    - does: reboot one control-plane node with `talosctl reboot`, and wait until `talosctl etcd status` answers before the next
