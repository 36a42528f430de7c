package raftdiagtest

import (
	"log/slog"
	"os"
	"path/filepath"
	"sync"
)

// A Node is the log of one node. It is safe for concurrent use, and discards writes after the test has ended.
type Node struct {
	r    *Recorder
	file string // its name

	mu     sync.Mutex
	out    *os.File // nil before the first write
	size   int64    // of the file
	err    error    // the first file error; later writes are discarded
	closed bool
}

// Write implements io.Writer. It never fails, so that a full disk does not change
// how the tested program runs. It does not buffer, so that a crash loses no line.
func (n *Node) Write(text []byte) (int, error) {
	n.mu.Lock()
	defer n.mu.Unlock()

	if n.closed || n.err != nil {
		return len(text), nil
	}

	if n.out == nil {
		n.out, n.err = n.create()
		if n.err != nil {
			return len(text), nil
		}
	}

	k, err := n.out.Write(text)
	n.size, n.err = n.size+int64(k), err
	return len(text), nil
}

// Handler returns a handler that writes records of all levels as JSON. Use it with raftlog.Slog to trace each write.
func (n *Node) Handler() slog.Handler {
	return slog.NewJSONHandler(n, &slog.HandlerOptions{Level: slog.LevelDebug})
}

func (n *Node) create() (*os.File, error) {
	dir, err := n.r.folder()
	if err != nil {
		return nil, err
	}
	return os.Create(filepath.Join(dir, n.file))
}

// close ends the log.
func (n *Node) close() {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.closed = true
	if n.out != nil {
		if err := n.out.Close(); n.err == nil {
			n.err = err
		}
	}
}

// state returns the size of the log's file, and the error that ended it early.
func (n *Node) state() (int64, error) {
	n.mu.Lock()
	defer n.mu.Unlock()
	return n.size, n.err
}
