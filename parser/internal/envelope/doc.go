// Package envelope removes what loggers and collectors put around a message: timestamp, level,
// logger, fields and the name of the process. Envelopes nest, as zap's JSON does within journald.
//
// [Reader.Open] turns a line into a [Record]. It knows nothing of what messages mean.
//
// Each envelope has a file with its reader and sample lines, a row in readers.go and a description
// in kind.go. servers.go is the fast path for the logs of etcd, Consul and NATS, unknown.go reads
// prefixes that no reader knows, and custom.go reads the envelopes of format files.
package envelope
