# yaml-language-server: $schema=../../docs/bugs.schema.json
- says: A quorum queue member cannot recover after an unclean shutdown that left its snapshot's index file empty.
  affects: [{from: 4.3.0, fixed: 4.3.1}]
  signature: [pre_init failed in system]
  source: https://github.com/rabbitmq/ra/pull/629
- says: A follower crashes when a new leader overwrites an uncommitted membership change.
  affects: [{from: 3.10.0, fixed: 4.3.0}]
  signature: ['{badkey,previous_cluster}']
  source: https://github.com/rabbitmq/ra/commit/bb04b8667d94f842d6a7d977481452a580600de3
