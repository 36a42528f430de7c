package datadir

import (
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/intake"
)

// Is reports whether a directory is etcd's member/, or holds a raft.db, whatever it is called.
func Is(dir string) bool { return isEtcd(dir) || isFile(dir, "raft.db") }

func isEtcd(dir string) bool {
	return isFile(dir, "snap", "db") || len(listFiles(dir, "wal", ".wal")) > 0 && !hasRaftWAL(dir)
}

// hasRaftWAL reports whether a directory is of HashiCorp's raft-wal, whose files also end in .wal.
func hasRaftWAL(dir string) bool { return isFile(dir, "wal", "wal-meta.db") }

// deepest is how many folders below an input a data directory is looked for.
const maxSearchDepth = 6

// companions stand beside a data directory, belong to it and are no logs.
var companions = []string{"vault.db", "node-id", "serf", "keystore", "checkpoint-signature", "server_metadata.json"}

// Find returns the data directories that a path is, holds or is a file of, and the paths below it
// that may be logs. Without a data directory it returns nothing.
func Find(path string) (dirs, others []string) {
	if !isFile(path) {
		return findBelow(path, maxSearchDepth)
	}
	dir := filepath.Dir(path)
	switch base := filepath.Base(path); {
	case base == "vault.db":
		dir = filepath.Join(dir, "raft")
	case base == "db" || strings.HasSuffix(base, ".wal") || strings.HasSuffix(base, ".snap"):
		dir = filepath.Join(dir, "..")
	case base != "raft.db":
		return nil, nil
	}
	if !Is(dir) {
		return nil, nil
	}
	return []string{dir}, nil
}

func findBelow(dir string, depth int) (dirs, others []string) {
	if Is(dir) || hasRaftWAL(dir) {
		return []string{dir}, nil
	}
	entries, _ := os.ReadDir(dir) // the reader of logs reports what cannot be read
	for _, e := range entries {
		path := filepath.Join(dir, e.Name())
		switch {
		case strings.HasPrefix(e.Name(), ".") || slices.Contains(companions, e.Name()):
		case e.Type().IsRegular():
			if !intake.NoLog(filepath.Ext(path)) {
				others = append(others, path)
			}
		case !e.IsDir() && !isDirectory(path) && !isFile(path): // a socket, a pipe or a link to nothing
		case depth == 0:
			others = append(others, path)
		default:
			below, rest := findBelow(path, depth-1)
			if dirs = append(dirs, below...); len(below) > 0 {
				others = append(others, rest...)
			} else if !isEmpty(path) {
				others = append(others, path)
			}
		}
	}
	if len(dirs) == 0 {
		return nil, nil
	}
	return dirs, others
}

func isDirectory(path string) bool {
	info, err := os.Stat(path)
	return err == nil && info.IsDir()
}

func isEmpty(dir string) bool {
	entries, err := os.ReadDir(dir)
	return err == nil && len(entries) == 0
}
