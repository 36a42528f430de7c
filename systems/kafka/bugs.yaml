# yaml-language-server: $schema=../../docs/bugs.schema.json
- says: Retention deletes segments of the metadata log that no snapshot covers yet (KAFKA-14238).
  affects: [{from: 3.0.0, fixed: 3.3.0}]
  signature: ['partition=__cluster_metadata-0{}Deleting segment {} due to retention ']
  loses_data: true
  source: https://github.com/apache/kafka/commit/b166ac43cb646d9589623abfe283874d59ce923b
- says: A snapshot of more than about 40 MB cannot be written because the buffer pool is exhausted (KAFKA-14222).
  affects: [{from: 3.0.0, fixed: 3.3.0}]
  signature: [Append failed because we failed to allocate memory to write the batch]
  source: https://github.com/apache/kafka/commit/c5954175a487639faf5e82d8e96c1364e5861c69
- says: On Windows, the quorum-state file is moved while it is still open, which fails (KAFKA-14273).
  affects: [{from: 3.2.3, fixed: 3.6.0}]
  signature: ['quorum-state: The process cannot access the file because it is being used by another process']
  source: https://github.com/apache/kafka/commit/7b669e8806ce9d122233afeec03eb4e15bde808a
- says: Under a metadata version without directory IDs, a partition is assigned such IDs when its replicas change, and the metadata can then no longer be written (KAFKA-16583).
  affects: [{from: 3.7.0, fixed: 3.7.1}]
  signature: ['could not be represented in metadata version {}: the directory assignment state of one or more replicas']
  source: https://github.com/apache/kafka/commit/16359e70d3ae1daa82c2e1fffe79ebfd6a63e8e4
