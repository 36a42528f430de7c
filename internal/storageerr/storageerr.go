// Package storageerr tells the errors of storage apart. The parser classifies the errors
// of symptoms with it, and the judge those of panics and failed writes.
package storageerr

import (
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag"
)

// Parts of the errors of a disk that is full, and of one that fails, in lower case.
var (
	Full   = []string{"no space left", "disk full", "disk quota", "outofdiskspace", "enospc"}
	Broken = []string{"input/output error", "read-only file system", "stale file handle", "eio<", ",eio}", ",erofs}"} // the last three are SOFAJRaft's and Erlang's
)

// Corrupt are parts of the errors that mean corrupt data, in lower case.
var Corrupt = []string{
	"checksum", "crc mismatch", "crc32", "corrupt", "illegal tag", "proto: ", "unmarshal",
	// bbolt, in etcd and under hashicorp/raft
	"invalid database", "invalid page type", "invalid freelist page", "already freed", "failed to get all reachable pages",
	"but self identifies as", "has unexpected type/flags", "above high water mark", "invalid meta pages", "invalid page allocation", "cannot free page 0 or 1",
	// etcd
	"does not match with snapshot", "recovering backend from snapshot", "snapshot file doesn't exist", "max entry size limit exceeded", "irreparable wal",
	"failed to recover v3 backend", "unexpected smaller revision", "wal: file not found", "wal: snapshot not found", "wal: slice bounds out of range",
	// hashicorp/raft
	"failed to load any existing snapshots",
	// dqlite
	"load closed segment", "is past last snapshot",
	// ovsdb-server
	"skips past expected index", "but should have hash", "but last log index is",
}

// Of is the class of an error's text, in any case; NoTrouble if it is none of storage or memory.
func Of(text string) raftdiag.Trouble {
	text = strings.ToLower(text)
	has := func(w string) bool { return strings.Contains(text, w) }
	switch {
	case slices.ContainsFunc(Full, has):
		return raftdiag.DiskFull
	case slices.ContainsFunc(Broken, has):
		return raftdiag.DiskBroken
	case slices.ContainsFunc(Corrupt, has):
		return raftdiag.Corrupted
	case has("out of memory"):
		return raftdiag.OutOfMemory
	}
	return raftdiag.NoTrouble
}

// parts are words for what a node stores, and for the steps that open it, in lower case.
var parts = []string{
	"wal:", " wal ", "snapshot", "segment", "rocksdb", "bolt", "log store", "raft log", "raft.db", "manifest", "unstable.slice", "start raft", "high watermark",
	"write-ahead", "snap file", "keyindex",
}

// Mentions reports whether an error's text, in any case, names a part of a node's storage.
func Mentions(text string) bool {
	text = strings.ToLower(text)
	return slices.ContainsFunc(parts, func(w string) bool { return strings.Contains(text, w) })
}
