# The versions are the first tags that contain the fixing commits.
- says: With encryption at rest, messages that are written after a restart and before any read are stored unencrypted, and cannot be read back.
  affects: [{from: 2.10.0, fixed: 2.11.6}]
  signature: [indexCacheBuf corrupt record state]
  loses_data: true
  source: https://github.com/nats-io/nats-server/pull/7008
- says: A store whose only block was truncated to zero messages deletes that block at startup, and then rejects every write.
  affects: [{from: 2.10.0, fixed: 2.11.12}, {from: 2.12.0, fixed: 2.12.4}]
  signature: ['error opening msg block file [""]']
  source: https://github.com/nats-io/nats-server/pull/7704
- says: A block key file that was truncated by a crash prevents an encrypted store from starting.
  affects: [{from: 2.14.0, fixed: 2.14.4}]
  signature: [encryption bad key size]
  source: https://github.com/nats-io/nats-server/pull/8365
- says: A request to delete a message beyond the end of a stream resets the stream's Raft state, and causes an election.
  affects: [{from: 2.10.0, fixed: 2.11.10}, {from: 2.12.0, fixed: 2.12.1}]
  signature: ['Error applying entries to {}: stream store EOF']
  source: https://github.com/nats-io/nats-server/pull/7348
- says: The server can panic while it resets a replica of a stream or consumer.
  affects: [{from: 2.12.0, fixed: 2.12.9}, {from: 2.14.0, fixed: 2.14.1}]
  signature: [WaitGroup is reused before previous Wait has returned]
  source: https://github.com/nats-io/nats-server/pull/8158
