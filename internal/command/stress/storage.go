package stress

import (
	"bytes"
	"errors"
	"io"
	"os"
	"path/filepath"
	"slices"

	"github.com/raftdiag/raftdiag/internal/base/process/exit"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
)

// A full disk is no fault of the cluster, whether it has the run's own files or the nodes' $DATA.

// explainStorage returns the error for a file of the run that cannot be written.
func explainStorage(err error) error {
	if err == nil {
		return nil
	}
	return exit.Usagef("%w (hint: free some space, or choose other folders with --out and TMPDIR)", err)
}

// blameFullDisk returns a usage error in place of a failure, if the nodes have run out of space in the folder data.
func (r *run) blameFullDisk(err error, data string) error {
	f, hasFailed := errors.AsType[*failure](err)
	if !hasFailed {
		return err
	}

	// A server that fails to preallocate a segment may remove it again. The largest usual one is Badger's value log, of 2 GiB.
	const largestSegment = 2 << 30
	free, isKnown := measureFreeSpace(data)
	lacksRoom := isKnown && free < largestSegment*int64(len(r.nodes)) && slices.ContainsFunc(r.processes, (*node).hasLoggedFullDisk)
	if !lacksRoom && !isFull(data) {
		return err
	}

	return exit.Usagef("the nodes' $DATA has run out of space, with %s free in %s, so this failure may be no fault of theirs: %s "+
		"(hint: free some space, or set TMPDIR to a folder on another disk)", phrase.Bytes(free), filepath.Dir(data), f.Summary)
}

// isFull tries to write a file, which also shows a quota, and a lack of inodes.
func isFull(dir string) bool {
	const probeBytes = 16 << 10

	// No node's name has a dot.
	path := filepath.Join(dir, ".probe")
	defer os.Remove(path)
	return isOutOfSpace(os.WriteFile(path, make([]byte, probeBytes), 0o600))
}

// hasLoggedFullDisk reports whether the end of a node's log has the text of ENOSPC or EDQUOT. A stack dump may follow that.
func (n *node) hasLoggedFullDisk() bool {
	const mostRead = 1 << 20
	size := n.log.size().bytes
	end, _ := io.ReadAll(io.NewSectionReader(n.log.file, max(size-mostRead, 0), mostRead)) // what was read is enough

	end = bytes.ToLower(end)
	return slices.ContainsFunc([]string{"no space left", "enospc", "quota exceeded"}, func(text string) bool {
		return bytes.Contains(end, []byte(text))
	})
}
