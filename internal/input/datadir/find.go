package datadir

import (
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/parser/intake"
)

// Is reports whether dir has the contents of etcd's member/ or contains a raft.db. Its name is irrelevant.
func Is(dir string) bool { return isEtcd(dir) || isFile(dir, "raft.db") }

func isEtcd(dir string) bool {
	return isFile(dir, "snap", "db") || len(listFiles(dir, "wal", ".wal")) > 0 && !hasRaftWAL(dir)
}

// hasRaftWAL reports whether dir uses HashiCorp's raft-wal, whose files also end in .wal.
func hasRaftWAL(dir string) bool { return isFile(dir, "wal", "wal-meta.db") }

// maxSearchDepth limits how many levels below an input are searched for data directories.
const maxSearchDepth = 6

// companions are server files next to a data directory, which must not be parsed as logs.
var companions = []string{"vault.db", "node-id", "serf", "keystore", "checkpoint-signature", "server_metadata.json"}

// Find returns the data directories at or below path, or the one that contains it, and the other paths below it that may be
// logs. If there is no data directory, both results are nil.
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

	entries, _ := os.ReadDir(dir) // the log reader reports unreadable directories
	for _, e := range entries {
		path := filepath.Join(dir, e.Name())
		switch {
		case strings.HasPrefix(e.Name(), ".") || slices.Contains(companions, e.Name()):
		case e.Type().IsRegular():
			if !intake.NoLog(filepath.Ext(path)) {
				others = append(others, path)
			}
		case !e.IsDir() && !isDirectory(path) && !isFile(path): // a socket, a pipe or a dangling link
		case depth == 0:
			others = append(others, path)
		default:
			below, rest := findBelow(path, depth-1)
			dirs = append(dirs, below...)
			if len(below) > 0 {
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
