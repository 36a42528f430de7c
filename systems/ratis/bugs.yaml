# yaml-language-server: $schema=../../docs/bugs.schema.json
- says: A truncation deletes segments in an order that leaves a gap in the log if the process exits partway through (RATIS-1887).
  affects: [{from: 2.3.0, fixed: 3.0.0}]
  signature: ['Found a gap between logs: the last log segment ']
  source: https://github.com/apache/ratis/commit/05f39221102abc00b2934e279da872d06f6a1811
- says: A follower rejects the first entries after its snapshot if the leader no longer has the preceding entry (RATIS-1707).
  affects: [{from: 2.0.0, fixed: 2.4.0}]
  signature: ['Unexpected Index: previous is null but entries[']
  source: https://github.com/apache/ratis/commit/89853ea72bf8357d1a6983b8b52419d0ec6ccf1e
- says: Leader changes in quick succession throw a NullPointerException while the new leader is recorded (RATIS-2321).
  affects: [{from: 3.0.0, fixed: 3.2.1}]
  signature: ['Timestamp.elapsedTimeMs()" because "previous" is null']
  source: https://github.com/apache/ratis/commit/6d471e649ccac643cd21d48cd3347fcaf6a40fb1
