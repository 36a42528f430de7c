# yaml-language-server: $schema=../../docs/bugs.schema.json
- says: The active server panics when the Raft TLS key is more than a day old, and so does each server that takes over.
  affects: [{from: 1.8.10, fixed: 1.8.11}, {from: 1.9.5, fixed: 1.9.6}, {from: 1.10.1, fixed: 1.10.2}]
  signature: [non-positive interval for NewTicker, non-positive interval for Ticker.Reset]
  source: https://github.com/hashicorp/vault/pull/15156
- says: A write with a key larger than 32 KB is committed, and then crashes every server that applies it.
  affects: [{from: 1.2.0, fixed: 1.7.7}, {from: 1.8.0, fixed: 1.8.6}, {from: 1.9.0, fixed: 1.9.1}]
  signature: ['failed to store data{}key too large']
  source: https://github.com/hashicorp/vault/pull/13282
- says: A server panics on a Raft entry with an operation that only a newer version knows.
  affects: [{from: 1.2.0, fixed: 1.11.7}, {from: 1.12.0, fixed: 1.12.3}]
  signature: ['failed to store data{}is not a supported transaction operation']
  source: https://github.com/hashicorp/vault/pull/17732
