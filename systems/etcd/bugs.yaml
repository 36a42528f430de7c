# The versions are the first tags that contain the fixing commits.
- says: A member that crashes under load can skip committed transactions, so that its data differs from the others'.
  affects: [{from: 3.5.0, fixed: 3.5.3}]
  signature: &hashes-differ [found hash mismatch, found different hash values from remote peer, found data inconsistency with peers]
  loses_data: true
  source: https://github.com/etcd-io/etcd/pull/13908
- says: A member that crashes during a defragmentation applies some entries twice, so that its revision differs from the others'.
  affects: [{from: 3.5.0, fixed: 3.5.6}]
  signature: *hashes-differ
  loses_data: true
  source: https://github.com/etcd-io/etcd/pull/14733
- says: Listing alarms does not advance the database's index, so a member without other writes does not start after a power loss.
  affects: [{from: 3.5.0, fixed: 3.5.5}]
  signature: ['failed to recover v3 backend from snapshot{}failed to find database snapshot file']
  source: https://github.com/etcd-io/etcd/pull/14429
- says: A member that recovers its database from a received snapshot at startup keeps using the closed database, and panics.
  affects: [{from: 3.5.0, fixed: 3.5.2}]
  signature: ['assertion failed: tx closed']
  source: https://github.com/etcd-io/etcd/pull/13501
- says: An entry of over 10 MB is written to the WAL and cannot be read back, so the member does not start although the WAL is intact.
  affects: [{from: 3.3.23, fixed: 3.5.5}]  # 3.4.0 to 3.4.9 have no limit, and never log the signature
  signature: ['wal: max entry size limit exceeded']
  source: https://github.com/etcd-io/etcd/pull/14127
- says: A member does not start if its log contains the promotion of a learner that was later removed.
  affects: [{from: 3.6.0, fixed: 3.6.4}]
  signature: [failed to nodeToMember, 'discovery failed{}membership: too many learner members in cluster']
  source: https://github.com/etcd-io/etcd/pull/20387
- says: Starting with --force-new-cluster panics if a learner was ever added to the cluster.
  affects: [{from: 3.4.0, fixed: 3.4.14}]
  signature: ['unknown ConfChange Type{}ConfChangeAddLearnerNode']
  source: https://github.com/etcd-io/etcd/pull/12288
