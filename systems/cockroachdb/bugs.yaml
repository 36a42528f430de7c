# yaml-language-server: $schema=../../docs/bugs.schema.json
# Where the release notes name only the fix, a range begins with the first release of that branch.
- says: With encryption at rest, the key record of one file can be lost, so the store is unreadable after the next restart.
  affects: [{from: 21.2.0, fixed: 22.1.22}, {from: 22.2.0, fixed: 22.2.13}, {from: 23.1.0, fixed: 23.1.8}]
  signature: ['pebble/table: invalid table{}bad magic number']
  loses_data: true
  source: https://www.cockroachlabs.com/docs/advisories/a106617
- says: A transient read error is treated as replica corruption, and the node exits.
  affects: [{from: 24.3.0, fixed: 24.3.33}, {from: 25.2.0, fixed: 25.2.18}, {from: 25.4.0, fixed: 25.4.10}, {from: 26.1.0, fixed: 26.1.4}, {from: 26.2.0, fixed: 26.2.1}]
  signature: ['replica is corrupted: {}could not read from AbortSpan']
  source: https://www.cockroachlabs.com/docs/releases/v25.2#v25-2-18
- says: A node panics after a lease transfer while an overloaded node misses its liveness heartbeats.
  affects: [{from: 23.1.0, fixed: 23.1.27}, {from: 23.2.0, fixed: 23.2.11}, {from: 24.1.0, fixed: 24.1.1}]
  signature: [side-transport update saw closed timestamp regression]
  source: https://www.cockroachlabs.com/docs/releases/v24.1#v24-1-1
- says: A node exits during startup if it has not yet learned through gossip where a range's replicas are.
  affects: [{from: 23.1.0, fixed: 23.1.5}]
  signature: ['migration-job-find-already-completed{}no replica node information available via gossip']
  source: https://www.cockroachlabs.com/docs/releases/v23.1#v23-1-5
