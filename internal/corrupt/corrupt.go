// Package corrupt tells errors that mean corrupt data. The parser classifies the errors
// of symptoms with it, and the judge those of panics and failed writes.
package corrupt

import (
	"slices"
	"strings"
)

// Words are parts of such errors, in lower case.
var Words = []string{
	"checksum", "crc mismatch", "crc32", "corrupt", "illegal tag", "proto: ", "unmarshal",
	// bbolt, in etcd and under hashicorp/raft
	"invalid database", "invalid page type", "invalid freelist page", "already freed", "failed to get all reachable pages",
	// etcd
	"does not match with snapshot", "recovering backend from snapshot", "snapshot file doesn't exist", "max entry size limit exceeded", "irreparable wal",
	// hashicorp/raft
	"failed to load any existing snapshots",
	// dqlite
	"load closed segment", "is past last snapshot",
	// ovsdb-server
	"skips past expected index", "but should have hash",
}

// In reports whether the text of an error has one of Words, in any case.
func In(text string) bool {
	text = strings.ToLower(text)
	return slices.ContainsFunc(Words, func(w string) bool { return strings.Contains(text, w) })
}
