// Package fetch downloads the logs of a time range from a log store into files that raftdiag reads, one file per process.
//
// A [Source] is a store: [Loki], [Elastic] (Elasticsearch and OpenSearch), [Kafka] or [S3]. A [Sink] receives the results:
// [Dir] writes files, and [Stream] writes one stream with the writer's name before each line. The program raftdiag-fetch
// connects the two.
//
// The lines of one writer keep the store's order. No line is lost or duplicated at a page boundary; if a store cannot
// guarantee that, the source returns an error.
//
// The package is a separate module, so that raftdiag itself makes no network connections.
package fetch
