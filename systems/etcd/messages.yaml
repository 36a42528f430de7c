# yaml-language-server: $schema=../../docs/messages.schema.json
- text: "mvcc: database space exceeded"
  also: ["etcdserver: no space"]
  means: >-
    A member's database has reached --quota-backend-bytes (2 GiB by default), and etcd has raised the NOSPACE alarm. The usual
    reason is revision history that is never compacted. The disk itself may have free space.
  impact: The whole cluster rejects writes until the alarm is disarmed. Reads and deletes still work, and restarting does not clear the alarm.
  step:
    says: Check the alarm and the size of each database. After recovery, set --auto-compaction-retention unless a client such as kube-apiserver compacts.
    run: [etcdctl alarm list]
  cause: quota-exceeded
  proves: true
- text: "etcdserver: no leader"
  means: The member that received the request does not know of a leader. Either an election is in progress, or the member cannot reach a majority.
  impact: Writes and linearizable reads through this member fail. A few seconds of this is normal during a leader change.
  step:
    says: Check that a majority of the members is running and reachable. Do not delete data or force a new cluster before that.
    run: [etcdctl endpoint status --cluster -w table]
  cause: quorum-lost
- text: "etcdserver: request timed out"
  means: >-
    The member did not commit and apply the request in time (7 s by default). The usual reasons are slow WAL fsync, CPU starvation
    and loss of quorum.
  impact: The request's outcome is unknown, since a write that timed out may still commit. Repeated timeouts mean that the cluster is degraded or down.
  step:
    says: Check that there is a leader. If there is, search the members' logs for "slow fdatasync" and "took too long".
    run: [etcdctl endpoint status --cluster -w table]
- text: "etcdserver: leader changed"
  means: The leader changed while a linearizable read was waiting for it, so etcd aborted the read.
  impact: None if it is rare, since the client can safely retry. Each election also blocks writes briefly.
  step:
    says: If it repeats without restarts, check the previous leader's disk latency and CPU, then the latency between members.
    run: [etcdctl endpoint status --cluster -w table]
  cause: leader-flapping
- text: "etcdserver: too many requests"
  means: The member's applied index is more than 5,000 entries behind its commit index, so it rejects new proposals until it catches up.
  impact: Writes through this member fail while it is behind.
  step:
    says: Compare RAFT INDEX with RAFT APPLIED INDEX. Reduce the write rate, and check the member's disk latency and CPU.
    run: [etcdctl endpoint status --cluster -w table]
  cause: slow-apply
- text: "etcdserver: request is too large"
  means: The request exceeds --max-request-bytes (1.5 MiB by default).
  impact: Only this request fails. The cluster is not affected.
  step: {says: "Make the value or the transaction smaller. If you raise the limit instead, use the same value on every member."}
- text: "etcdserver: unhealthy cluster"
  means: etcd rejected a membership change because it is not connected to enough members to make the change safely.
  impact: The membership is unchanged. At least one member is unreachable or has only just connected.
  step:
    says: Find the unreachable member. Restart it, or remove it before you add its replacement.
    run: [etcdctl endpoint health --cluster, etcdctl member list -w table]
- text: "etcdserver: corrupt cluster"
  means: A consistency check found that the members hold different data, and etcd has raised the CORRUPT alarm.
  impact: The whole cluster rejects key-value requests until the alarm is disarmed.
  step:
    says: Back up every member's data directory, then compare their hashes to find the one that differs. Do not disarm the alarm before that.
    run: [etcdctl alarm list, etcdctl endpoint hashkv --cluster -w table]
  cause: log-corrupt
- text: "mvcc: required revision is a future revision"
  means: The client asked for a revision newer than the member's. This typically follows a restore from an older snapshot.
  impact: The request fails. After a restore, clients may also hold cached data that no longer exists.
  step: {says: "If the cluster was restored, restart its clients so that they list the keys again. Otherwise, compare the members' revisions.", run: [etcdctl endpoint status --cluster -w json]}
- text: "wal: crc mismatch"
  also: ["walpb: crc mismatch"]
  means: >-
    A record in this member's write-ahead log does not match its checksum. The usual reasons are a failing disk, a power loss
    with an unsafe write cache, or a data directory that was copied while etcd was running.
  impact: This member cannot start, and restarting does not help. The cluster keeps working if a majority of the members is healthy.
  step: &check-others
    says: Back up the data directory, and do not delete individual WAL files. Check whether the other members have a quorum, which decides how to recover.
    run: [etcdctl endpoint health --cluster]
  cause: log-corrupt
  proves: true
- text: "wal: file not found"
  also: ["wal: snapshot not found"]
  means: The write-ahead log does not cover the member's latest snapshot. WAL files were deleted, or the data directory is an incomplete copy.
  impact: This member cannot start, and restarting does not help. The cluster keeps working if a majority of the members is healthy.
  step: *check-others
  cause: log-corrupt
  proves: true
- text: has already been bootstrapped
  means: >-
    The member started with an empty data directory and --initial-cluster-state new, but the cluster already knows it as a started
    member. Its data was lost, or --data-dir points to the wrong place.
  impact: This member cannot start. The cluster keeps working if a majority of the members is healthy.
  step:
    says: Check --data-dir and its mount. If the data is permanently lost, remove the member from the cluster and add it again.
    run: [etcdctl member list -w table]
  cause: log-lost
- text: member count is unequal
  also: [unmatched member while checking PeerURLs]
  means: The joining member's --initial-cluster does not match the cluster's member list.
  impact: The new member cannot start. If it was already added as a voter, it counts towards the quorum while it is down.
  step:
    says: Set --initial-cluster to exactly the members in the list, including the new one. Add the new member first if it is missing.
    run: [etcdctl member list -w table]
  cause: membership-mismatch
- text: the member has been permanently removed from the cluster
  means: The member's ID was removed from the cluster. etcd never accepts a removed ID again.
  impact: The removed member exits, and cannot rejoin with its current data directory.
  step:
    says: If the removal was intended, disable the service. Otherwise, add the machine as a new member with an empty data directory.
    run: [etcdctl member list -w table]
  cause: member-removed
