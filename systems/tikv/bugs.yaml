# yaml-language-server: $schema=../../docs/bugs.schema.json
# Each range is a branch that received the fix, from its first release. Older branches may have the bug too.
- says: A store panics when a replica just created by a split is removed while its snapshot is being checked.
  affects: [{from: 6.5.0, fixed: 6.5.11}, {from: 7.1.0, fixed: 7.1.6}, {from: 7.5.0, fixed: 7.5.4}, {from: 8.1.0, fixed: 8.1.2}, {from: 8.2.0, fixed: 8.4.0}]
  signature: ['no entry found for key{}raftstore/src/store/fsm/peer.rs']
  source: https://github.com/tikv/tikv/pull/17535
- says: A store that was partitioned during a merge panics when a snapshot covers a replica that is already being destroyed.
  affects: [{from: 6.5.0, fixed: 6.5.6}, {from: 7.1.0, fixed: 7.1.3}, {from: 7.5.0, fixed: 7.5.1}]
  signature: ['no entry found for key{}raftstore/src/store/fsm/peer.rs']
  source: https://github.com/tikv/tikv/pull/16112
- says: A store panics when an uninitialised replica is destroyed during the split that would create it.
  affects: [{from: 5.3.0, fixed: 5.3.2}, {from: 5.4.0, fixed: 5.4.2}, {from: 6.0.0, fixed: 6.1.0}]
  signature: ['failed to replace region {} alread exist in kv engine']
  source: https://github.com/tikv/tikv/pull/12386
- says: A store panics on a late message from an older replica of a region that has been merged.
  affects: [{from: 5.1.0, fixed: 5.1.5}, {from: 5.2.0, fixed: 5.2.4}, {from: 5.3.0, fixed: 5.3.2}, {from: 5.4.0, fixed: 5.4.1}]
  signature: ['assertion failed: `(left == right)`{}raftstore/src/store/fsm/store.rs']
  source: https://github.com/tikv/tikv/pull/12054
- says: A store panics when the host's monotonic clock goes backward.
  affects: [{from: 4.0.0, fixed: 4.0.14}, {from: 5.0.0, fixed: 5.0.4}, {from: 5.1.0, fixed: 5.1.1}]
  signature: [monotonic time jumped back]
  source: https://github.com/tikv/tikv/pull/10544
