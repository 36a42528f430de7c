package disk

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"syscall"
	"time"

	"github.com/hanwen/go-fuse/v2/fs"

	"github.com/raftdiag/raftdiag/model"
)

// mostKept bounds the memory for the replaced data of one folder. A file that exceeds it is taken as written back, as the kernel may do
// at any time.
const mostKept = 128 << 20

// A Disk is a mounted folder, with what it takes to undo its unsynced writes.
type Disk struct {
	dir        string
	mountPoint string // dir as the command sees it, by a path for other processes
	timeout    time.Duration
	ended      chan struct{} // closed once the mount has ended
	flusher    flusher

	mu       sync.Mutex
	files    map[uint64]*file // by inode; being open, a file keeps its number
	mappable map[*fs.LoopbackFile]bool
	room     int // what is left of mostKept
	isCut    bool

	hasWritten, hasSynced, seesSyncs bool // as in a [Loss]
}

// find needs d.mu. It returns nil for a folder, or a file that cannot be opened. That then loses nothing.
func (d *Disk) find(n *node, handle fs.FileHandle) *file {
	id := n.StableAttr()
	if f := d.files[id.Ino]; f != nil || id.Mode&syscall.S_IFMT != syscall.S_IFREG {
		return f
	}

	open, err := os.OpenFile(n.findPath(handle), os.O_RDWR, 0)
	if err != nil {
		return nil
	}
	d.files[id.Ino] = &file{File: open, room: &d.room, pages: map[int64][]byte{}}
	return d.files[id.Ino]
}

func (d *Disk) sync(n *node, handle fs.FileHandle) {
	d.mu.Lock()
	defer d.mu.Unlock()

	d.hasSynced = true
	if f := d.find(n, handle); f != nil && !d.isCut {
		f.wasSynced = true
		f.forget()
	}
}

func (d *Disk) dropIfDeleted(inode uint64) {
	d.mu.Lock()
	defer d.mu.Unlock()

	if f := d.files[inode]; f != nil && f.isDeleted() {
		f.forget()
		f.Close()
		delete(d.files, inode)
	}
}

// Cut keeps the syncs that are under way from taking effect. Each process must have got SIGKILL, so that none sees them succeed.
func (d *Disk) Cut() {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.isCut = true
}

// Undo returns each file to its content at its last sync, and closes the disk. The command and its children must have ended.
func (d *Disk) Undo() (Loss, error) {
	defer d.Close()

	// The dirty pages of a mapped file arrive as writes while its process exits.
	select {
	case <-d.ended:
	case <-time.After(d.timeout):
		return Loss{}, fmt.Errorf("a process still uses the mount of %s", d.dir)
	}

	d.mu.Lock()
	defer d.mu.Unlock()

	loss := Loss{HasWritten: d.hasWritten, HasSynced: d.hasSynced, SeesSyncs: d.seesSyncs}
	for _, f := range d.files {
		if f.writes == 0 || f.isDeleted() {
			continue
		}

		path, err := d.findName(int(f.Fd()))
		if err = cmp.Or(err, f.undo()); err != nil {
			return Loss{}, fmt.Errorf("undo the writes in %s: %w", d.dir, err)
		}
		loss.Files = append(loss.Files, model.StressFile{Path: path, Writes: f.writes, WasSynced: f.wasSynced})
	}

	slices.SortFunc(loss.Files, func(a, b model.StressFile) int { return cmp.Or(b.Writes-a.Writes, cmp.Compare(a.Path, b.Path)) })
	return loss, nil
}

// findName returns the present path of an open file within the folder.
func (d *Disk) findName(descriptor int) (string, error) {
	path, err := os.Readlink(pathOfDescriptor(descriptor))
	if err != nil {
		return "", err
	}
	return filepath.Rel(d.dir, path)
}

// Close keeps all writes. The mount itself ends with the last process of the command.
func (d *Disk) Close() {
	d.flusher.close()

	d.mu.Lock()
	defer d.mu.Unlock()

	for inode, f := range d.files {
		f.Close()
		delete(d.files, inode)
	}
}
